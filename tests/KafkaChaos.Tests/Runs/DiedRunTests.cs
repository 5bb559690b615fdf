using KafkaChaos.Checking;
using KafkaChaos.Histories;
using KafkaChaos.Runs;
using KafkaChaos.Tests.Promises;
using NUnit.Framework;

namespace KafkaChaos.Tests.Runs;

public sealed class DiedRunTests
{
    private string _folder = null!;

    [SetUp]
    public void KillARun()
    {
        _folder = Directory.CreateTempSubdirectory("kafkachaos-died-").FullName;
        File.Copy(Path.Combine(FirstVersion.Run, "scenario.yaml"), Path.Combine(_folder, "scenario.yaml"));
        var history = File.ReadAllText(Path.Combine(FirstVersion.Run, "history.jsonl"));
        File.WriteAllText(Path.Combine(_folder, "history.jsonl"), history[..(history.Length / 2)]);
    }

    [TearDown]
    public void Remove() => Directory.Delete(_folder, recursive: true);

    [Test]
    public async Task APageTellsHowFarItGot()
    {
        await DiedRun.ReportAsync(_folder);
        Assert.That(File.ReadAllText(Path.Combine(_folder, "report.html")), Does.Contain("The run was cut off at ").And.Contain("kafka-b-1 was killed"));
        Assert.That(File.Exists(Path.Combine(_folder, "junit.xml")), Is.True);
    }

    [Test]
    public async Task Run_KilledBeforeItsFirstEvent_IsInconclusive()
    {
        await File.WriteAllTextAsync(Path.Combine(_folder, "history.jsonl"), "");

        var judgement = await DiedRun.JudgeAsync(_folder, CancellationToken.None);

        Assert.That(ExitCode.Of(judgement), Is.EqualTo(ExitCode.Inconclusive));
        Assert.That(RunSummary.Of(judgement).Sentence, Is.EqualTo(DiedRun.NothingRecorded));
    }

    [Test]
    public async Task ARunWithAVerdictKeepsItsPage()
    {
        File.WriteAllText(Path.Combine(_folder, "verdict.json"), "{}");
        await DiedRun.ReportAsync(_folder);
        Assert.That(File.Exists(Path.Combine(_folder, "report.html")), Is.False);
    }

    [Test]
    public async Task AHistoryThatCannotBeReadLeavesWhatIsThere()
    {
        File.WriteAllText(Path.Combine(_folder, "report.html"), "no verdict yet");
        File.WriteAllText(Path.Combine(_folder, "history.jsonl"), "nonsense\n");
        await DiedRun.ReportAsync(_folder);
        Assert.That(File.ReadAllText(Path.Combine(_folder, "report.html")), Is.EqualTo("no verdict yet"));
    }

    [TestCase("\"type\":\"run-ended\"", "The run was cut off at ", "before the run did")]
    [TestCase("\"type\":\"log-line\"", "The run was cut off at ", "during the clean-up")]
    [TestCase("\"type\":\"leftovers\"", "The run was cut off at ", "during the clean-up")]
    [TestCase("\"observers\"", "history is incomplete", "missing")]
    public async Task Read_LastLineIsCut_IsInconclusiveAndSaysWhy(string cutAfter, string sentence, string why)
    {
        var history = await StorePassingRunAsync();
        var cut = history[..(history.LastIndexOf(cutAfter, StringComparison.Ordinal) + cutAfter.Length)];
        await File.WriteAllTextAsync(Path.Combine(_folder, "history.jsonl"), cut);

        var judgement = await JudgeAsync();

        Assert.That(judgement.Verdict, Is.EqualTo(Verdict.Inconclusive));
        Assert.That(RunSummary.Of(judgement).Sentence, Does.Contain(sentence));
        Assert.That(RunSummary.Of(judgement).Why, Does.Contain(why));
    }

    [Test]
    public async Task Read_HalfALineFollowsAWholeHistory_IsRefused()
    {
        await File.WriteAllTextAsync(Path.Combine(_folder, "history.jsonl"), await StorePassingRunAsync() + "{\"type\":");

        await Assert.ThrowsAsync<HistoryFormatException>(JudgeAsync);
    }

    [Test]
    public async Task Read_HistoryOfARunWithAVerdictIsCut_IsRefused()
    {
        await File.WriteAllTextAsync(Path.Combine(_folder, "verdict.json"), "{}");

        await Assert.ThrowsAsync<HistoryFormatException>(JudgeAsync);
    }

    [Test]
    public async Task Read_DiskWasFull_NamesItAndNeverPasses([Values] bool isHistoryWhole)
    {
        await (isHistoryWhole ? StorePassingRunAsync() : Task.CompletedTask);
        await File.WriteAllTextAsync(Path.Combine(_folder, "disk-full"), "");

        var judgement = await JudgeAsync();

        Assert.That(judgement.Verdict, Is.EqualTo(Verdict.Inconclusive));
        Assert.That(RunSummary.Of(judgement).Why, Is.EqualTo("The disk of the run folder was full."));
    }

    [Test, SecondTier]
    public async Task Open_WatcherDiedToo_ReplacesThePageOfTheBeginning()
    {
        var page = Path.Combine(_folder, "report.html");
        await File.WriteAllTextAsync(page, "no verdict yet");

        await Bash.RunAsync(AppContext.BaseDirectory, "dotnet KafkaChaos.Tool.dll open \"$run\"", ("run", _folder), ("CI", "true"));

        Assert.That(await File.ReadAllTextAsync(page), Does.Contain("The run was cut off at "));
    }

    [Test]
    public async Task KeepLogs_RunHadKeptSomeItself_AddsToThemAndShortensNone()
    {
        var logs = Directory.CreateDirectory(Path.Combine(_folder, "logs")).FullName;
        await File.WriteAllTextAsync(Path.Combine(logs, "kafka-a-1.log"), "first\nsecond\n");
        await File.WriteAllTextAsync(Path.Combine(logs, "kafka-b-1.log"), "first\n");
        await using var platform = new PaperPlatform();
        platform.Logs = new() { ["kafka-a-1"] = "second\n", ["kafka-b-1"] = "first\nsecond\n", ["kafka-c-1"] = "first\nsecond\n" };

        await DiedRun.KeepLogsAsync(_folder, platform.OutputsAsync, new(), CancellationToken.None);

        var texts = Directory.GetFiles(logs).Select(File.ReadAllText).ToList();
        Assert.That(texts, Has.Count.EqualTo(3).And.All.EqualTo("first\nsecond\n"));
        Assert.That(Directory.GetDirectories(_folder), Is.EqualTo([logs]));
    }

    private async Task<Judgement> JudgeAsync() => DiedRun.Judge(await RecordedRun.ReadAsync(_folder, CancellationToken.None), _folder);

    private async Task<string> StorePassingRunAsync()
    {
        var stored = RunFiles.In(Path.Combine(FirstVersion.Folder, "..", "format-23"));
        using var packed = HistoryReader.Open(stored.History);
        var history = await packed.ReadToEndAsync();
        File.Copy(stored.Scenario, Path.Combine(_folder, "scenario.yaml"), overwrite: true);
        await File.WriteAllTextAsync(Path.Combine(_folder, "history.jsonl"), history);
        Assert.That((await JudgeAsync()).Verdict, Is.EqualTo(Verdict.Passed));
        return history;
    }
}
