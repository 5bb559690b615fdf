using System.Diagnostics;
using System.Text.Json.Nodes;
using KafkaChaos.Checking;
using KafkaChaos.Clusters;
using KafkaChaos.Model;
using KafkaChaos.Runs;
using NUnit.Framework;

namespace KafkaChaos.ClusterTests;

/// <summary>What tests do to their cluster beside what they should: none of it leaves anything behind.</summary>
public sealed class TestClusterTests : ClusterTest
{
    private const string ThreeMembers = """
        zones:
          a: { zookeeper: 1 }
          b: { zookeeper: 1 }
          c: { zookeeper: 1 }
        zookeeper: { version: 3.9.4, settings: { tickTime: 500 } }
        """;

    private TestClusterOptions Options => new() { Runs = Runs, Progress = TestContext.Out };

    private Task<TestCluster> StartAsync(params IReadOnlyList<Fault> faults) => TestCluster.StartAsync(Scenario(ThreeMembers), faults, Options);

    [Test]
    public async Task AFaultThatCannotBeIsRefusedAndOneThatNobodyUndidIsUndone()
    {
        await using var cluster = await StartAsync(Fault.Kill);
        Assert.That(async () => await cluster.InjectAsync(Fault.Pause, Target.Zone("a")), Throws.InvalidOperationException.With.Message.Contains("Pause wasn't named at the start"));
        Assert.That(async () => await cluster.InjectAsync(Fault.Kill, Target.Zone("d")), Throws.TypeOf<ScenarioException>().With.Message.Contains("unknown zone; given d"));
        await cluster.InjectAsync(Fault.Kill, Target.Zone("a"));
        Assert.That(async () => await cluster.InjectAsync(Fault.Kill, Target.Zone("a")), Throws.TypeOf<ScenarioException>().With.Message.Contains("down since an earlier step"));
        await ServedSinceAsync(cluster);

        var judgement = await cluster.JudgeAsync();
        Assert.That(judgement.Verdict, Is.EqualTo(Verdict.Passed), judgement.ToString());
        Assert.That(await cluster.JudgeAsync(), Is.EqualTo(judgement), "asked again");
        Assert.That(async () => await cluster.InjectAsync(Fault.Kill, Target.Zone("b")), Throws.InvalidOperationException.With.Message.Contains("JudgeAsync has ended this run"));
        await NothingIsLeftAsync(judgement.Run);

        var again = await Recheck.RunAsync(StoredRun.Find(cluster.Folder, null, out _)!, CancellationToken.None);
        Assert.That(again.Verdict, Is.EqualTo(Verdict.Passed), again.ToString());
    }

    // A kill that is undone before anybody wrote shows nothing of the quorum.
    private static Task ServedSinceAsync(TestCluster cluster) => Wait.UntilAsync("a write of the quorum that began after the kill", TimeSpan.FromMinutes(1), async token =>
    {
        var events = (await File.ReadAllLinesAsync(Path.Combine(cluster.Folder, "history.jsonl"), token)).Where(line => line.EndsWith('}')).Select(line => JsonNode.Parse(line)!).ToList();
        var killed = events.Where(one => (string?)one["type"] == "fault-applied").Select(one => (long)one["effect"]!).DefaultIfEmpty(long.MaxValue).Max();
        return new Look(events.Exists(one => (string?)one["type"] == "quorum-write" && (string?)one["outcome"] == "ok" && (long)one["invoked"]! > killed), $"{events.Count} events");
    }, CancellationToken.None);

    [Test]
    public async Task ATestThatThrowsLeavesNothingBehind()
    {
        var folder = "";
        async Task TestAsync()
        {
            await using var cluster = await StartAsync(Fault.Pause);
            folder = cluster.Folder;
            await cluster.InjectAsync(Fault.Pause, Target.Zone("a"));
            throw new InvalidDataException("the test's own");
        }

        Assert.That(TestAsync, Throws.TypeOf<InvalidDataException>());
        await NothingIsLeftAsync(ScenarioTests.RunOf(folder));
        var judgement = await Recheck.RunAsync(StoredRun.Find(folder, null, out _)!, CancellationToken.None);
        Assert.That(judgement.Verdict, Is.EqualTo(Verdict.Inconclusive));
        Assert.That(judgement.ToString(), Does.Contain("the test ended without a judgement"));
    }

    [Test]
    public async Task ACallThatIsCancelledEndsTheRun()
    {
        await using var cluster = await StartAsync(Fault.Kill);
        using var cancelled = new CancellationTokenSource();
        await cluster.InjectAsync(Fault.Kill, Target.Zone("a"));
        var starting = cluster.InjectAsync(Fault.Start, Target.Zone("a"), cancelled.Token);
        await cancelled.CancelAsync();
        Assert.That(async () => await starting, Throws.InstanceOf<OperationCanceledException>());
        var judgement = await cluster.JudgeAsync();
        Assert.That(judgement.Verdict, Is.EqualTo(Verdict.Inconclusive));
        Assert.That(judgement.Findings[0].Statement, Does.StartWith("The run was cancelled"));
        await NothingIsLeftAsync(judgement.Run);
    }

    [Test]
    public void AStartThatIsCancelledLeavesNothingBehind()
    {
        using var cancelled = new CancellationTokenSource();
        var starting = TestCluster.StartAsync(Scenario(ThreeMembers), [Fault.Kill], Options, cancelled.Token);
        Assert.That(async () =>
        {
            await Wait.UntilAsync("the cluster to be started", TimeSpan.FromMinutes(2), _ => Task.FromResult(new Look(Directory.GetDirectories(Runs).Length > 0, "no run folder")), CancellationToken.None);
            await cancelled.CancelAsync();
            await starting;
        }, Throws.InstanceOf<OperationCanceledException>());
        Assert.That(async () => await NothingIsLeftAsync(ScenarioTests.RunOf(RunFolder)), Throws.Nothing);
    }

    [TestCase(Signal.Interrupt)]
    [TestCase(Signal.Terminate)]
    [OnlyWithAll]
    public async Task AProgramThatIsEndedRemovesItsClusterFirst(Signal signal)
    {
        var start = new ProcessStartInfo("env", ["--default-signal=INT", "dotnet", typeof(HeldCluster).Assembly.Location, Scenario(ThreeMembers), Runs]) { RedirectStandardOutput = true };
        using var holder = Process.Start(start)!;
        Assert.That(await holder.StandardOutput.ReadLineAsync(), Is.EqualTo(HeldCluster.Ready));
        ToolProcess.Send(holder.Id, signal);
        await holder.WaitForExitAsync();
        await NothingIsLeftAsync(ScenarioTests.RunOf(RunFolder));
    }
}
