using KafkaChaos.Checking;
using KafkaChaos.Model;
using KafkaChaos.Runs;
using KafkaChaos.Tests;
using NUnit.Framework;
using static KafkaChaos.Tests.Commands.TwoBuildingTeam;

namespace KafkaChaos.ClusterTests;

/// <summary>The first night of a team in two buildings, after the day that <c>FirstDayTests</c> plays.</summary>
internal sealed class FirstNightTests : ClusterTest
{
    private const string Tool = "kafkachaos() { dotnet \"$tool\" \"$@\"; }";
    private const string Night = "kafkachaos run resilience/nightly.yaml";

    private string Team => Path.Combine(Runs, "team");

    private string Results => Path.Combine(Runs, "results");

    private string Page => Path.Combine(Results, "suite.html");

    [Test]
    public async Task Night_WithTheAcceptedOutageOfOneSite_TestsBothAndPasses()
    {
        await InitAsync();

        var (code, output) = await NightAsync(ExitCode.Passed);

        Assert.That(code, Is.Zero, output);
        Assert.That(output, Does.Contain("accepted risk"));
        Assert.That(await File.ReadAllTextAsync(Page), Does.Contain($"stop without site {Building}"));
        var run = await RecordedRun.ReadAsync(Directory.GetDirectories(Results).Max()!, CancellationToken.None);
        var failures = run.History.Faults.Steps.Where(step => step.Fault == Fault.PowerOff);
        Assert.That(failures.Select(step => step.Nodes.Count), Is.EquivalentTo([4, 2]));
        var judgement = run.Judge();
        Assert.That(judgement.Trial!.Incidents.Outages, Is.Not.Empty);

        // The team's release of ZooKeeper sometimes meets this bug after a power loss, and its suite accepts that.
        var others = judgement.Findings.Where(finding => finding.KnownBugs is not ["ZOOKEEPER-4394"]);
        Assert.That(others.Where(finding => finding.Verdict != Verdict.Passed), Is.Empty, output);
    }

    [Test]
    [OnlyWithAll]
    public async Task Night_AfterAnEditThatHarmsTheOtherSite_Fails()
    {
        await InitAsync();
        await TypeAsync(HarmfulEdit);

        var (code, output) = await NightAsync(ExitCode.Failed);

        Assert.That(code, Is.EqualTo(ExitCode.Failed), output);
        Assert.That(output, Does.Contain("depot"));
        Assert.That(await File.ReadAllTextAsync(Page), Does.Contain($"stop without site {Building}"));
    }

    [Test]
    [OnlyWithAll]
    public async Task Night_WithAProducerThatGivesUpEarly_FailsUntilItsAdviceIsFollowed()
    {
        const string Producer = "shop/producer.properties";
        await WriteAsync([.. Files, (Producer, "request.timeout.ms=5000\ndelivery.timeout.ms=10000\n")]);
        await TypeAsync($"{Init} {Options}");

        var (code, output) = await NightAsync(ExitCode.Failed, "lose-the-controller");

        Assert.That(code, Is.EqualTo(ExitCode.Failed), output);
        Assert.That(output, Does.Contain("sends of shop failed").And.Contain($"Set delivery.timeout.ms=120000 in {Producer}:2."));

        await TypeAsync($"sed -i 2s/10000/120000/ {Producer}");
        Directory.Move(Results, Aside());
        (code, output) = await NightAsync(ExitCode.Passed, "lose-the-controller");

        Assert.That(code, Is.Zero, output);
        Assert.That(output, Does.Contain("shop waited"));
    }

    private async Task InitAsync()
    {
        await WriteAsync(Files);
        var (code, screen) = await Terminal.RunAsync(Team, $"{Tool}\n{Init}", Dialog, Variables);
        Assert.That(code, Is.Zero, screen);
    }

    private async Task WriteAsync((string Name, string Text)[] files)
    {
        foreach (var (name, text) in files)
        {
            Directory.CreateDirectory(Path.GetDirectoryName(Path.Combine(Team, name))!);
            await File.WriteAllTextAsync(Path.Combine(Team, name), text);
        }
    }

    private Task<(int Code, string Output)> NightAsync(int expected, string scenario = "lose-power-of-each-site-in-turn") =>
        OnceMore.IfInDoubtAsync(
            () => TypeAsync($"{Night} --only {scenario} --runs \"$results\""), expected, () => Directory.Move(Results, Aside()));

    private Task<(int Code, string Output)> TypeAsync(string command) => Bash.TryAsync(Team, $"{Tool}\n{command}", Variables);

    private (string, string)[] Variables => [("tool", ToolProcess.Tool), ("results", Results), ("KAFKACHAOS_HOME", ToolProcess.Home)];

    private static string Aside() => Path.Combine(Directory.CreateTempSubdirectory("kafkachaos-repeated-").FullName, "results");
}
