using KafkaChaos.Checking;
using KafkaChaos.Clusters;
using KafkaChaos.Model;
using KafkaChaos.Reports;
using NUnit.Framework;

namespace KafkaChaos.ClusterTests;

/// <summary>Real services in real outages.</summary>
internal sealed class ServiceTests : ClusterTest
{
    private const string Records = $"{PlantedService.Records} --output shipped --pause-at-most 25s";
    private const string Requests = $"{PlantedService.Requests} --output shipped --pause-at-most 25s";

    private static readonly string Example = Path.Combine(ToolProcess.Home, "docs/examples/billing/docker-compose.yml");

    private PlantedService Service => new(Runs);

    [Test]
    public async Task Service_ThatCommitsEarly_LosesInputsAndTouchesNothingOutsideTheRun()
    {
        await PlantedService.PrepareAsync();

        // A database of the team's, on another network of this machine.
        var neighbor = (await Command.DockerAsync(
            "", "run", "--detach", PlantedService.Image, "python", "-m", "http.server", "5432")).Trim();
        try
        {
            var address = await Command.DockerAsync(
                "", "inspect", "--format={{.NetworkSettings.Networks.bridge.IPAddress}}", neighbor);

            var judgement = await Service.JudgeAsync(
                "killed-in-outage", 1, $"{Records} --env BUG=commits-early --env NEIGHBOR={address.Trim()}");

            AssertFails(judgement, "service-lost", "committed offset");
            var log = await File.ReadAllTextAsync(
                Path.Combine(Service.LastRun, "logs/services/shipping.log"));
            Assert.That(log, Does.Contain("starting with ***").And.Contain("neighbor: Network is unreachable"));
            var stored = Directory.EnumerateFiles(Runs, "*", SearchOption.AllDirectories);
            Assert.That(
                stored.Where(file => File.ReadAllText(file).Contains("not-for-the", StringComparison.Ordinal)),
                Is.Empty);
        }
        finally
        {
            await Command.DockerAsync("", "rm", "--force", neighbor);
        }
    }

    [OnlyWithAll]
    [TestCase($"{Records} --env BUG=consumer-dies", "coordinator-dies", "service-progress", "never came back")]
    [TestCase(
        $"{Requests} --env BUG=answers-early --answers-within 5s", "killed-in-outage", "service-lost", "answered 202")]
    [TestCase(
        $"{Records} --env BUG=commits-early --env COMMIT_SECONDS=30", "killed-in-outage", "service-lost", "committed offset")]
    [TestCase(
        $"{Requests} --env BUG=answers-early --env PARTITION_BY=constant", "killed-in-outage", "service-lost", "answered 202")]
    [TestCase($"{Records} --env BUG=commits-stop", "coordinator-dies", "service-commits", "coordinator moved")]
    [TestCase(
        $"{Records} --env BUG=commits-pause --env COMMIT_SECONDS=15", "coordinator-dies", "service-commits", "coordinator moved")]
    [TestCase($"{Requests} --env BUG=blocks --answers-within 10s", "starts-in-outage", "service-answers", "held its answer")]
    [TestCase($"{Records} --env BUG=needs-kafka", "starts-in-outage", "service-exits", "can't start during an outage")]
    [TestCase($"{Records} --env BUG=commits-early --env WAITS=True", "killed-in-outage", "service-lost", "committed offset")]
    [TestCase($"{Records} --env BUG=finishes-later --env RECORDS=2", "killed-in-outage", "service-lost", "committed offset")]
    [TestCase($"{Records} --env BUG=remembers-early --env RECORDS=2", "killed-in-outage", "service-lost", "committed offset")]
    [TestCase($"{Records} --env BUG=skips --env GIVES_UP_SECONDS=15 --outage 30s", "long-outage", "service-lost", "committed offset")]
    [TestCase("--service rsyslog --input parcels --output shipped --pause-at-most 25s",
        "killed-in-outage", "service-lost", "committed offset")]
    public async Task Service_WithAUsualBug_FailsTheCheckOfThatBug(string options, string scenario, string check, string why) =>
        AssertFails(await Service.JudgeAsync(scenario, 1, options), check, why);

    [Test]
    public async Task Service_ThatHangsUntilTheBrokerIsBack_FailsItsProgress()
    {
        var options = $"{PlantedService.Records} --output shipped --pause-at-most 15s --env BUG=needs-every-broker";

        var judgement = await Service.JudgeAsync("coordinator-dies", 1, options);

        var failed = judgement.Findings.Where(finding => finding.Verdict == Verdict.Failed);
        Assert.That(failed.Select(finding => finding.Property), Is.EqualTo(["service-progress"]), judgement.ToString());
    }

    [Test]
    [OnlyWithAll]
    public async Task Service_ThatCommitsOnlyAfterManyInputs_GetsThemAndPasses()
    {
        var judgement = await Service.JudgeAsync("coordinator-dies", 0, $"{Records} --env COMMIT_RECORDS=300");

        Assert.That(judgement.Findings.Single(finding => finding.Property == "service-commits").Verdict, Is.EqualTo(Verdict.Passed));
    }

    [Test]
    [OnlyWithAll]
    public async Task Service_ThatDropsWritesAfterLibrdkafkasStockTimeout_FailsTheDefaultOutage()
    {
        var judgement = await Service.JudgeAsync("long-outage", 1, Records, PlantedService.PathOf("stock-retries.yml"));

        AssertFails(judgement, "service-lost", "committed offset");
    }

    [Test]
    [OnlyWithAll]
    public async Task Service_InItsDatabasesNetworkNamespace_LosesTheWriteThatWasUnderWay()
    {
        var judgement = await Service.JudgeAsync(
            "killed-in-outage",
            1,
            $"{PlantedService.Records} --env BUG=commits-early --pause-at-most 25s",
            [PlantedService.Database[0], PlantedService.PathOf("shared-network.yml"), .. PlantedService.Database.Skip(1)]);

        AssertFails(judgement, "service-lost", "committed offset");
    }

    [OnlyWithAll]
    [TestCase("skips", false, 1)]
    [TestCase("skips", true, 1)]
    [TestCase("none", false, 0)]
    public async Task Service_WhoseDatabaseIsDown_FailsOnlyIfItSkipsFailedWrites(string bug, bool sharesNetwork, int exitCode)
    {
        string[] shared = sharesNetwork ? [PlantedService.PathOf("shared-network.yml")] : [];

        var judgement = await Service.JudgeAsync(
            "long-outage",
            exitCode,
            $"{PlantedService.Records} --env BUG={bug} --outage 25s --pause-at-most 45s",
            [PlantedService.Database[0], .. shared, .. PlantedService.Database.Skip(1)]);

        Assert.That(judgement.Service.Lost > 0, Is.EqualTo(exitCode == 1));
        Assert.That(VerdictWords.Notes(judgement), Has.One.StartsWith("Writes to the database failed"));
    }

    [OnlyWithAll]
    [TestCase("commits-early", 1)]
    [TestCase("none", 0)]
    public async Task Chain_FromItsFirstInputToItsLastOutput_FailsOnlyWithABugInItsMiddle(string bug, int exitCode)
    {
        var judgement = await Service.JudgeAsync(
            "killed-in-outage",
            exitCode,
            $"--service labeling --with packing,shipping --input parcels --output labeled,shipped --pause-at-most 25s --env BUG={bug}",
            PlantedService.PathOf("chain.yml"));

        Assert.That(judgement.Service.Lost > 0, Is.EqualTo(exitCode == 1));
    }

    [OnlyWithAll]
    [Test]
    public async Task Service_BesideNeighborsWhoseGroupsStandStill_Passes()
    {
        await TestImages.LookAlikeAsync(NodeKind.Kafka, "3.9.2");
        string[] neighbors = [PlantedService.PathOf("endless-job.yml"), .. PlantedService.Neighbor];

        var judgement = await Service.JudgeAsync("coordinator-dies", 0, $"{Records} --env COMMIT_SECONDS=5", neighbors);

        Assert.That(judgement.Findings.Select(finding => finding.Statement), Has.One.StartsWith("Group shipping-v2 went on"));
    }

    [OnlyWithAll]
    [TestCase("--env BUG=commits-early --with rsyslog", "Also running: rsyslog")]
    [TestCase("--env FILTERS=True", "The service filters")]
    public async Task Service_WhoseLossesCannotBeSeen_IsInconclusive(string options, string why) =>
        Assert.That(RunSummary.Of(await Service.JudgeAsync("killed-in-outage", 2, $"{Records} {options}")).Why, Does.Contain(why));

    // Both partitions have the same leader, so no broker could be cut off from just the output.
    [OnlyWithAll]
    [TestCase("3.9.2", "zookeeper", "zookeeper")]
    [TestCase("4.3.1", "kraft", "controllers")]
    public async Task Service_WhoseOutputIsWithItsInput_GetsAnotherLeaderAndIsBlocked(
        string version, string mode, string voters)
    {
        var topology = Path.Combine(Runs, "one-leader.yaml");
        await File.WriteAllTextAsync(topology, $$"""
            zones: { east: { {{voters}}: 1, kafka: 1 }, west: { kafka: 1 }, north: { kafka: 1 } }
            {{(mode == "kraft" ? "" : "zookeeper: { version: 3.9.4 }")}}
            kafka: { version: {{version}}, metadata: {{mode}} }
            topics:
              parcels: &topic { min.insync.replicas: 2, placement: [[kafka-west-1, kafka-east-1, kafka-north-1]] }
              shipped: *topic
            """);

        var judgement =
            await Service.JudgeAsync("killed-in-outage", 1, $"{Records} --env BUG=commits-early", "--topology", topology);

        AssertFails(judgement, "service-lost", "committed offset");
        Assert.That(judgement.Impact!.Interventions.Select(done => done.Kind), Is.EqualTo([InterventionKind.LeaderMove]));
    }

    [OnlyWithAll]
    [TestCase($"{Records} --env SECONDS_PER_INPUT=0.5 --rate 10/s", @"can't follow the stated rate.*--rate 0\.[56]/s")]
    [TestCase($"{Requests} --env BUG=listens-early", @"exited with code 7, [0-9.]+ m?s after its start.*TypeError")]
    public async Task WarmUp_ThatFails_IsInconclusiveAndSaysWhy(string options, string pattern)
    {
        var summary = RunSummary.Of(await Service.JudgeAsync("starts-in-outage", 2, options));

        Assert.That($"{summary.Sentence} {summary.Why} {summary.Remedy}", Does.Match(pattern));
    }

    [OnlyWithAll]
    [TestCase($"{Requests} --env BUG=listens-early --ready-after 5s", "starts-in-outage", "all brokers were down")]
    [TestCase($"{Records} --env COMMIT_SECONDS=0", "coordinator-dies", "stood in for a coordinator")]
    [TestCase($"{Requests} --env BUG=blocks", "starts-in-outage", "--answers-within sets a limit")]
    [TestCase($"{Records} --env SECONDS_PER_INPUT=1", "killed-in-outage", "so it got 0.3/s")]
    [TestCase($"{Records} --env GIVES_UP_SECONDS=15 --outage 30s", "long-outage", "that no step asked for")]
    public async Task Service_ThatIsUnusualButCorrect_Passes(string options, string failure, string note) =>
        Assert.That(VerdictWords.Notes(await Service.JudgeAsync(failure, 0, options)), Has.One.Contains(note));

    [OnlyWithAll]
    [TestCase("false", 1)]
    [TestCase("true", 0)]
    public async Task Example_InTheFiveFailures_PassesOnlyWithItsFix(string isFixed, int exitCode)
    {
        using var tool =
            await Service.StartAsync(Example, $"--service billing --input orders --output invoices --env FIXED={isFixed}");

        Assert.That(await tool.ExitAsync(), Is.EqualTo(exitCode), tool.Output);
    }

    [Test]
    [OnlyWithAll]
    public async Task Run_KilledWithABuiltServiceAndMonitoring_LeavesNothing()
    {
        using var tool = await Service.StartAsync(Example, "--service billing --input orders --output invoices --observe");
        await tool.PrintedAsync("db runs");
        var trace = (await tool.TraceAsync(Engine))!;
        Assert.That(trace.Items, Has.Some.StartsWith("image ").And.Some.EndsWith("_invoices"));
        Assert.That(trace.Items, Has.Some.Contains("-prometheus"));

        tool.Signal(Signal.Kill);

        await MonitoringTests.ExporterEndsAsync(trace.Run);
        await Wait.UntilAsync(
            "the watcher to remove everything", TimeSpan.FromMinutes(1), PollAsync, CancellationToken.None);

        async Task<Look> PollAsync(CancellationToken cancellationToken)
        {
            var left = await new Cleaner(Engine).LeftoversAsync(trace.Run, cancellationToken);
            return new(left.Count == 0, string.Join(", ", left));
        }
    }

    private static void AssertFails(Judgement judgement, string check, string why)
    {
        var failed = judgement.Findings.Where(finding => finding.Verdict == Verdict.Failed).ToList();
        Assert.That(failed.Select(finding => finding.Property), Is.EqualTo([check]), judgement.ToString());
        Assert.That(failed[0].Cause, Does.Contain(why));
    }
}
