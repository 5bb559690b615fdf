using KafkaChaos.Checking;
using KafkaChaos.Reports;
using KafkaChaos.Runs;
using KafkaChaos.Tests.Promises;
using KafkaChaos.Tool;
using NUnit.Framework;

namespace KafkaChaos.Tests.Commands;

public sealed class KeptRunsTests
{
    private string _folder = "";

    [SetUp]
    public void Make() => _folder = Directory.CreateTempSubdirectory("kafkachaos-kept-").FullName;

    [TearDown]
    public void Remove() => Directory.Delete(_folder, recursive: true);

    [Test]
    public async Task AFolderThatIsEmptyOrMissingHasNoRuns()
    {
        Assert.That(await Runs(_folder).AllAsync(CancellationToken.None), Is.Empty);
        Assert.That(await Runs(Path.Combine(_folder, "none")).AllAsync(CancellationToken.None), Is.Empty);
    }

    [Test]
    public async Task NothingIsHiddenAndTheLatestComesFirst()
    {
        Keep("20261221T062829Z-old-format", "aaaa1111");
        Keep("20261223T062829Z-cut-off", "bbbb2222", "verdict.json");
        Keep("20261224T062829Z-alive", "cccc3333", "verdict.json");
        Keep("20261222T062829Z-damaged", "dddd4444");
        File.WriteAllText(Path.Combine(_folder, "20261222T062829Z-damaged", "verdict.json"), "{");
        Directory.CreateDirectory(Path.Combine(_folder, "notes"));
        var runs = await Runs(_folder).AllAsync(CancellationToken.None);
        Assert.That(runs.Select(run => (run.Name, run.Id, run.Verdict)), Is.EqualTo(((string, string?, Verdict?)[])
        [
            ("20261224T062829Z-alive", "cccc3333", null), ("20261223T062829Z-cut-off", "bbbb2222", null), ("20261222T062829Z-damaged", "dddd4444", null),
            ("20261221T062829Z-old-format", "aaaa1111", Verdict.Passed), ("notes", null, null),
        ]));
        Assert.That(runs.Select(run => run.Sentence.Split(':')[0]), Is.EqualTo((string[])
        [
            "The run goes on.", "The run ended before its verdict. To judge what it recorded",
            "The run can't be read", "Every check passed.", "This folder holds no run.",
        ]));

        using var text = new StringWriter();
        TerminalRenderer.Write(StandardOutput.Plain(text), KeptRunsDocument.Of(runs, _folder));
        var shown = text.ToString();
        Assert.That(runs.Where(run => !shown.Contains(run.Name, StringComparison.Ordinal)), Is.Empty);
        Assert.That(shown, Does.Contain("2026-12-21 06:28 UTC  passed  20261221T062829Z-old-format"));
    }

    [Test]
    public async Task ARunIsFoundByPathNameIdAndPartOfThem()
    {
        var old = Keep("20261221T062829Z-outage", "aaaa1111");
        var latest = Keep("20261222T062829Z-upgrade", "bbbb2222");
        Keep("20261224T062829Z-alive", "cccc3333", "verdict.json");
        foreach (var given in new[] { old, "20261221T062829Z-outage", "aaaa1111", "aaaa", "outage" })
        {
            Assert.That(await Runs(_folder).FindAsync(given, CancellationToken.None), Is.EqualTo(old), given);
        }

        Assert.That(await Runs(_folder).FindAsync(null, CancellationToken.None), Is.EqualTo(latest), "the latest that has ended");
    }

    [Test]
    public void ARunThatIsNotMeantForCertainIsRefused()
    {
        Assert.That(() => Runs(_folder).FindAsync(null, CancellationToken.None), Throws.InstanceOf<ScenarioException>().With.Message.Contains("has ended"));
        Keep("20261221T062829Z-outage", "aaaa1111");
        Keep("20261222T062829Z-outage", "bbbb2222");
        Assert.That(() => Runs(_folder).FindAsync("outage", CancellationToken.None), Throws.InstanceOf<ScenarioException>().With.Message.Contains("several runs").And.Message.Contains("20261222T062829Z-outage"));
        Assert.That(() => Runs(_folder).FindAsync("none", CancellationToken.None), Throws.InstanceOf<ScenarioException>().With.Message.Contains("kafkachaos runs"));
        Assert.That(() => Runs(_folder).FindAllAsync(["aaaa", "aaaa1111"], CancellationToken.None), Throws.InstanceOf<ScenarioException>().With.Message.Contains("given twice"));
    }

    private static KeptRuns Runs(string folder) => new(folder, run => run == "cccc3333");

    // The run of the first version, as if it had been made at the time in the name.
    private string Keep(string name, string id, string? without = null)
    {
        var folder = Directory.CreateDirectory(Path.Combine(_folder, name)).FullName;
        foreach (var file in Directory.GetFiles(FirstVersion.Run).Where(file => Path.GetFileName(file) != without))
        {
            File.WriteAllText(Path.Combine(folder, Path.GetFileName(file)), File.ReadAllText(file)
                .Replace("39da7a13", id, StringComparison.Ordinal).Replace("2026-12-21T06", $"2026-12-{name[6..8]}T06", StringComparison.Ordinal));
        }

        return folder;
    }
}
