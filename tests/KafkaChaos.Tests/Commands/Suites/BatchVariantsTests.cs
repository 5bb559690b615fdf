using KafkaChaos.Model;
using KafkaChaos.Runs;
using KafkaChaos.Scenarios;
using KafkaChaos.Tool;
using NUnit.Framework;

namespace KafkaChaos.Tests.Commands;

public sealed class BatchVariantsTests
{
    // The first mode of a scenario that has both.
    private static BatchItem Shipped(string name) => BatchInput.Read([Path.Combine(Repository.Root, "scenarios", $"{name}.yaml")]).Items[0];

    [Test]
    public void AScenarioRunsAnotherVersionAndNamesBoth()
    {
        var own = Shipped("lose-one-zone-of-three");
        var item = BatchVariants.WithVersions([own], ["3.7.0"]).Single();
        var (was, now) = (own.Read.Scenario!, item.Read.Scenario!);
        Assert.That(item.Name, Is.EqualTo($"lose-one-zone-of-three, Kafka 3.7.0 instead of {was.Topology.Kafka!.Version}"));
        Assert.That(now.Question, Is.EqualTo($"{was.Question} (Kafka 3.7.0 instead of {was.Topology.Kafka.Version})"));
        Assert.That((now.Name, now.Topology.Kafka!.Version, now.Topology.ZooKeeper!.Version), Is.EqualTo((was.Name, "3.7.0", was.Topology.ZooKeeper!.Version)));
        Assert.That(now.Steps, Is.EqualTo(was.Steps));
        Assert.That(ScenarioReader.ReadText(item.Read.Text, "kept.yaml").Scenario!.Topology.Kafka!.Version, Is.EqualTo("3.7.0"), "what the run keeps");
    }

    [Test]
    public void Versions_OfBothSoftwares_AreCombined()
    {
        var items = BatchVariants.WithVersions([Shipped("lose-one-zone-of-three")], ["3.7.0", "zookeeper:3.8.6", "zookeeper:3.6.4"]);

        var launched = items.Select(item => string.Join(", ", item.Read.Required.Topology.Releases));
        Assert.That(launched, Is.EqualTo((string[])["ZooKeeper 3.8.6, Kafka 3.7.0", "ZooKeeper 3.6.4, Kafka 3.7.0"]));
        Assert.That(items[1].Arguments.Skip(1), Is.EqualTo((string[])["--version", "3.7.0", "--version", "zookeeper:3.6.4"]));
    }

    [TestCase("lose-one-zone-of-three", ExitCode.Inconclusive)]
    [TestCase("lose-one-zone-of-three lose-one-zone-of-three-kraft", ExitCode.Passed)]
    public async Task Batch_WithANamedRelease_PassesOnlyIfSomethingRanOnIt(string names, int code)
    {
        var items = BatchVariants.WithVersions([.. names.Split(' ').Select(Shipped)], ["3.9.2", "4.3.1"]);
        var plan = new BatchPlan("nightly", items) { Rounds = 2, Shard = Shard.Of(1, 1, items) };
        var folder = Directory.CreateTempSubdirectory("kafkachaos-shards-");

        var result = BatchRunner.Save(plan, await new FakeRuns().RunAsync(plan), folder.FullName);
        var merged = ShardMerge.Of([folder.FullName], pipeline: null);

        folder.Delete(recursive: true);
        Assert.That((ExitCode.Of(result), ExitCode.Of(merged)), Is.EqualTo((code, code)));
    }

    [Test]
    public void ZooKeeperVersion_OnKRaft_SkipsTheScenario() => Assert.That(
        BatchVariants.WithVersions([Shipped("lose-one-zone-of-three-kraft")], ["zookeeper:3.8.6"]).Single().Skipped,
        Is.EqualTo("Its topology has no ZooKeeper."));

    [Test]
    public void EachSaysWithWhichArgumentsItRunsAlone()
    {
        var scenario = Path.Combine(Repository.Root, "scenarios", "lose-each-zone-in-turn.yaml");
        var items = BatchInput.Read([scenario]).Items;
        Assert.That(items.Select(item => item.Arguments), Is.EqualTo((string[][])[[scenario], [scenario, "--only", "kraft"]]));
        var layout = Layout("spread-over-a-and-b");
        Assert.That(BatchVariants.WithVersions(BatchVariants.On(items, [layout]), ["3.7.0"]).Single().Arguments, Is.EqualTo((string[])[scenario, "--topology", layout.Path!, "--version", "3.7.0"]));
    }

    [Test]
    public void ATopologyOfItsOwnFileIsChangedToo()
    {
        var item = BatchVariants.WithVersions([Shipped("lose-power-of-one-of-two-sites")], ["3.7.0"]).Single();
        Assert.That(item.Skipped, Is.Null);
        Assert.That(item.Read.Scenario!.Topology.Kafka!.Version, Is.EqualTo("3.7.0"));
    }

    [Test]
    public void OnAnotherLayoutAScenarioAsksWhetherItSurvives()
    {
        var item = BatchVariants.On([Shipped("lose-the-controller")], [Layout("spread-over-a-and-b")]).Single();
        Assert.That((item.Name, item.Skipped), Is.EqualTo(("lose-the-controller on spread-over-a-and-b", (string?)null)));
        var kept = ScenarioReader.ReadText(item.Read.Text, "kept.yaml");
        Assert.That(kept.Problems.Where(problem => problem.Severity == Severity.Error), Is.Empty);
        Assert.That(kept.Scenario!.Topology.Nodes.Select(node => node.Zone).Distinct(), Is.EqualTo((string[])["a", "b"]));
        Assert.That(kept.Scenario.Expect.MayStop.IsEmpty);
        Assert.That(
            kept.Scenario.Expect with { MayStop = MayStop.Nothing },
            Is.EqualTo(new Expectations(Lost: Limit.AtMost(0L)) { RecoversByItself = true }));
    }

    [Test]
    public void ClientsCutOffFromALeader_OnAnyLayout_MayStopOnlyTopics()
    {
        var item = BatchVariants.On([Shipped("cut-clients-off-from-a-leader")], [Layout("three-zones")]).Single();

        var named = MayStop.NamedBy(item.Read.Required);
        Assert.That((named.HasTopic("orders"), named.Quorum), Is.EqualTo((true, false)));
    }

    [Test]
    public void AScenarioOfBothMetadataModesRunsOnceOnAnotherLayout()
    {
        var own = BatchInput.Read([Path.Combine(Repository.Root, "scenarios", "lose-each-zone-in-turn.yaml")]).Items;
        Assert.That(own.Select(item => item.Name), Is.EqualTo((string[])["lose-each-zone-in-turn", "lose-each-zone-in-turn-kraft"]));
        var item = BatchVariants.On(own, [Layout("spread-over-a-and-b")]).Single();
        Assert.That((item.Name, item.Skipped), Is.EqualTo(("lose-each-zone-in-turn on spread-over-a-and-b", (string?)null)));
        Assert.That(item.Read.Scenario!.Steps.Select(step => step.Target).OfType<Target.Zones>().SelectMany(zones => zones.Names), Is.EqualTo((string[])["a", "b"]), "its zones");
    }

    [TestCase("lose-one-zone-zookeeper-only", "It writes no records")]
    [TestCase("lose-power-of-every-voter-zookeeper-only", "It ")]
    [TestCase("lose-power-of-two-zones-of-one-site", "It is a negative control")]
    public void WhatSaysNothingOfALayoutIsSkipped(string name, string reason) =>
        Assert.That(BatchVariants.On([Shipped(name)], [Layout("spread-over-a-b-and-c")]).Single().Skipped, Does.StartWith(reason));

    [Test]
    public void AScenarioThatNamesWhatALayoutLacksIsSkipped()
    {
        var read = ScenarioReader.ReadText("""
            question: Does the cluster survive the loss of the attic?
            topology:
              zones: { attic: { combined: 1 } }
              kafka: { version: 3.9.2, metadata: kraft }
              topics: { orders: { partitions: 1, replication: 1, min.insync.replicas: 1 } }
            load: { rate: 10/s }
            steps: [{ after: 1s, kill: { zone: attic } }]
            """, "x.yaml");
        Assert.That(BatchVariants.On([new BatchItem("x", read)], [Layout("spread-over-a-b-and-c")]).Single().Skipped, Does.StartWith("It doesn't fit: steps[0].kill.zone: "));
    }

    [TestCase("migrate-to-kraft")]
    [TestCase("lose-a-zone-in-each-stage-of-a-migration")]
    public void AMigrationIsSkippedOnALayoutThatIsOnKRaftAlready(string name) =>
        Assert.That(BatchVariants.On([Shipped(name)], [Layout("three-zones-kraft")]).Single().Skipped, Is.EqualTo("It needs ZooKeeper."));

    [TestCase("cut-clients-off-from-a-leader", "other", "audit")]
    [TestCase("cut-clients-off-from-a-leader", "orders", "orders")]
    [TestCase("crash-leaders-that-restart-at-once", "other", "audit")]
    public void TheOnlyTopicOfAScenarioIsTheFirstOfALayoutThatLacksIt(string name, string second, string hit)
    {
        var topology = (YamlMap)YamlDocument.Parse($$"""
            zones: { a: { combined: 1 }, b: { combined: 1 }, c: { combined: 1 } }
            kafka: { version: 3.9.2, metadata: kraft }
            topics: { audit: &topic { partitions: 3, replication: 3, min.insync.replicas: 2 }, {{second}}: *topic }
            """, "own.yaml", new Problems())!;
        var item = BatchVariants.On([Shipped(name)], [new Layout("own", null, topology)]).Single();
        Assert.That(item.Skipped, Is.Null);
        Assert.That(ScenarioReader.ReadText(item.Read.Text, "kept.yaml").Required.Steps[0].Target, Is.EqualTo(new Target.LeaderOf(hit, 0)));
    }

    private static Layout Layout(string name) => KafkaChaos.Scenarios.Layout.Read(Path.Combine(Repository.Root, "scenarios", "topologies", $"{name}.yaml"), out _)!;

    [TestCase("lose-one-zone-zookeeper-only", "Its topology has no Kafka.")]
    [TestCase("lose-one-zone-of-three", "It doesn't fit: topology.kafka.metadata: ")]
    public void WhatDoesNotFitIsSkippedWithTheReason(string name, string reason) =>
        Assert.That(BatchVariants.WithVersions([Shipped(name)], ["4.3.1"]).Single().Skipped, Does.StartWith(reason));
}
