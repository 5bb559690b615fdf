using System.Reflection;
using KafkaChaos.Model;
using KafkaChaos.Planning;
using KafkaChaos.Scenarios;
using NUnit.Framework;

namespace KafkaChaos.Tests.Planning;

/// <summary>Advice is applied to the scenario file as it reads, and the planner then predicts a better result.</summary>
/// <remarks>The tests with containers run the same cases.</remarks>
internal sealed class FollowedAdviceTests
{
    // Each is followed in the scenario of a stored run that it is for.
    private static readonly (string Run, string Advice, Func<Scenario, bool> IsFollowed)[] OfReplays =
    [
        ("replays/both-brokers-stop-one-returns", Remedies.WaitBefore("step 2", "replicas"), scenario =>
            scenario.Steps is [_, { Fault: Fault.Start }, { Fault: Fault.Stop, When.Condition: Condition.FullInSync }, _]),
        ("replays/both-brokers-stop-one-returns", Remedies.StartFirst("kafka-b-1"), scenario =>
            scenario.Steps is [_, _, { Target: Target.SameAs("second") }, { Target: Target.SameAs("first") }]),
        ("replays/controllers-on-ephemeral-disks", $"{Remedies.LastingDisks} {Remedies.OneAtATime("step 2", "voters")}", scenario =>
            scenario.Steps is [_, { Fault: Fault.Restart, Options: FaultOptions.Replacement(Rolling.NodeByNode, true, _) }, _]),
        ("replays/controllers-on-slow-disks", Remedies.FasterDisks("all 3 controllers"), scenario => scenario.Steps is []),
        ("replays/only-disk-fills", Remedies.MoreDiskSpace("combined-a-1"), scenario => scenario.Steps is []),
        ("replays/transactions-on-a-lossy-link", $"{Remedies.RepairNetwork("combined-a-1")} {Remedies.LongerTransactions}", scenario =>
            scenario.Steps is [] && scenario.Load!.Producers[0].Settings["transaction.timeout.ms"] == "60000"),
        ("replays/transactions-on-a-lossy-link", Remedies.ReplicateTransactions(3), scenario =>
            scenario.Topology.Kafka!.Settings.GetValueOrDefault("transaction.state.log.replication.factor") == "3"),
        ("replays/unclean-election-rewinds-a-group", Remedies.IgnoreRepeats, scenario =>
            scenario.Expect.ReadAgain?.Allows(182) == true),
        ("others/wan-cut-with-a-witness", Remedies.KillCutNode("kafka-b-1", "kafka-b-2"), scenario =>
            scenario.Steps is [_, { Fault: Fault.Kill, Target: Target.Nodes { Names: ["kafka-b-1", "kafka-b-2"] } }, _]),
        ("killed-voters-pass", Remedies.SpreadOverMachines(3, "voter", ["worker-7"]), scenario =>
            scenario.Topology.Nodes.Count(node => node.Machine == "worker-7") == 1),
        ("failover-called-until-undo", Remedies.LowerClientTimeout("request.timeout.ms"), scenario =>
            scenario.Load!.Producers[0].Settings.GetValueOrDefault("request.timeout.ms") == "5000"),
        ("failover-called-until-undo", Remedies.AllowRetries("retries"), scenario =>
            scenario.Load!.Producers[0].Settings["retries"] != "0"),
        ("shared-storage-stalls", Remedies.SeparateStorage, scenario =>
            scenario.Steps is [{ Fault: Fault.Kill }, { Fault: Fault.Start }]),
    ];

    private static IEnumerable<string> ReplayAdvice => OfReplays.Select(replay => replay.Advice);

    private static IEnumerable<string> Cases => AdviceCase.All.Select(example => example.Name);

    [Test]
    public void Remedies_EveryKind_IsFollowedByATest()
    {
        var members = typeof(Remedies).GetMembers(BindingFlags.Public | BindingFlags.Static | BindingFlags.DeclaredOnly);
        var kinds = members.Select(member => member.Name).ToList();
        var advice = AdviceCase.All.Select(example => example.Advice).Concat(ReplayAdvice);
        var followed = advice.SelectMany(AdviceFollower.KindsIn).Distinct();

        Assert.That(AdviceFollower.Kinds, Is.EquivalentTo(kinds));
        Assert.That(followed.Concat(AdviceCase.NotOnDemand), Is.EquivalentTo(kinds));
    }

    [TestCaseSource(nameof(Cases))]
    public void Advice_Followed_GivesAValidScenarioThatThePlannerPrefers(string name)
    {
        var example = AdviceCase.All.Single(example => example.Name == name);

        var (before, after) = (Read(example.Text), Read(AdviceFollower.Follow(example.Text, example.Advice)));

        Assert.That(after, Is.Not.EqualTo(before).UsingPropertiesComparer());
        if (example.IsDoomed is { } isDoomed)
        {
            Assert.That((isDoomed(before), isDoomed(after)), Is.EqualTo((true, false)));
        }
    }

    // The runs of these cases are rare, so another order of the search must show here.
    [TestCase("BothReplicasInOneSite")]
    [TestCase("OnlyReplicaLosesPower")]
    [TestCase("OffsetsHaveOneReplica")]
    [TestCase("MajorityInOneZone")]
    [TestCase("OnlyVoterDies")]
    [TestCase("TwoReplicasArePlacedInOneSite")]
    [TestCase("ReplicasIgnoreTheZones")]
    public void Advice_OfACaseWithOneLoss_IsWhatTheSearchFindsFirst(string name)
    {
        var example = AdviceCase.All.Single(example => example.Name == name);
        var scenario = Read(example.Text);
        var (step, nodes) = AdviceCase.FirstOutage(scenario);
        var lost = new LostNodes(scenario.Topology, nodes, step.Target.IsOfPlaces ? [] : nodes);
        var search = new ChangeSearch(scenario.Topology, Acks.All, lost);

        var fix = example.Check switch
        {
            "lost" => search.ForRecords(wiped: false),
            "quorum" => search.ForQuorum(),
            "consumer-delay" => search.ForGroups(),
            _ => search.ForWrites(),
        };

        Assert.That(new FixCosts(scenario, fix!).Priced.Advice, Is.EqualTo(example.Advice));
    }

    [TestCaseSource(nameof(ReplayAdvice))]
    public void Advice_FollowedInAReplay_MakesTheChangeThatItNames(string advice)
    {
        var (run, _, isFollowed) = OfReplays.Single(replay => replay.Advice == advice);
        var text = File.ReadAllText(Path.Combine(Outages.OutageAnswers.FolderOf(Repository.Root, run), "scenario.yaml"));

        var followed = AdviceFollower.Follow(text, advice);

        Assert.That((isFollowed(Read(text)), isFollowed(Read(followed))), Is.EqualTo((false, true)), followed);
    }

    [Test]
    public void Advice_AgainstARace_GivesAValidScenario()
    {
        var text = AdviceCase.All[0].Text;

        var careful = Read(AdviceFollower.Follow(text, Remedies.OneRequestInFlight));
        var restarted = Read(AdviceFollower.Follow(text, Remedies.RestartBroker("kafka-a-1")));

        Assert.That(careful.Load!.Producers[0].Settings, Does.ContainKey("max.in.flight").WithValue("1"));
        Assert.That(restarted.Steps[^1].Fault, Is.EqualTo(Fault.Restart));
    }

    [TestCase("kraft-starts-before-dns", Remedies.ResolveNamesFirst, Fault.HideName)]
    [TestCase("zookeeper-logs-not-on-the-volume", Remedies.RestoreVoterData, Fault.Damage)]
    public void Advice_AboutTheClustersSurroundings_GivesAValidScenario(string run, string advice, Fault cause)
    {
        var folder = Outages.OutageAnswers.FolderOf(Repository.Root, Path.Combine("two-faults", run));

        var followed = Read(AdviceFollower.Follow(File.ReadAllText(Path.Combine(folder, "scenario.yaml")), advice));

        Assert.That(followed.Steps.Select(step => step.Fault), Does.Contain(Fault.Kill).And.Not.Contain(cause));
    }

    [Seeded(1)]
    [Slow]
    public void Cures_FollowedOnRandomLayouts_ImproveThePlan(int seed)
    {
        var random = new Random(seed);
        var followed = new HashSet<string>();
        for (var left = RandomCases.Of(1600); left > 0; left--)
        {
            var text = RandomLayout(random);
            var layout = Read(text).Topology;
            var site = layout.DomainOf(layout.Nodes[random.Next(layout.Nodes.Count)]);
            var search = new ChangeSearch(layout, Acks.All, new LostNodes(layout, NodesIn(layout, site), []));
            (string? Advice, Func<PlanRow, int> Harm)[] offers =
            [
                (search.OfQuorum()?.Advice, row => (int)row.Quorum!.Answer),
                (search.OfGroups()?.Advice, row => (int)row.Groups!.Answer),
                (search.OfWrites()?.Advice, row => (int)row.Topics[0].Writable.Answer),
                (search.ForRecords(wiped: false)?.Remedy, row => -(int)row.Topics[0].LostByPowerLoss.Answer),
            ];
            foreach (var (advice, harm) in offers.Where(offer => offer.Advice is not null))
            {
                var changed = Read(AdviceFollower.Follow(text, advice!)).Topology;
                var context = $"loss of {site}: {advice}\n{text}";
                Assert.That(harm(RowOf(changed, site)), Is.LessThan(harm(RowOf(layout, site))), context);
                Assert.That(advice!.Split(' '), Has.Length.AtMost(36), context);
                followed.UnionWith(AdviceFollower.KindsIn(advice));
            }
        }

        Assert.That(followed, Has.Count.AtLeast(5), "moves and spreads of brokers and of voters, replicas and offsets");
    }

    [Seeded(1)]
    public void PlanAdvice_FollowedOnRandomLayouts_SurvivesEverySite(int seed)
    {
        var random = new Random(seed);
        for (var left = RandomCases.Of(400); left > 0; left--)
        {
            var text = RandomLayout(random);
            var layout = Read(text).Topology;
            var fix = Change.Of(PlanChanges.Followed(layout, Acks.All));

            var changed = fix.Apply(layout);

            var fatal = changed.Nodes.Select(changed.DomainOf).Distinct().Where(site => !LossEffect.IsHarmless(RowOf(changed, site)));
            Assert.That(fatal, Is.Empty, $"{fix.Remedy}\n{text}");
        }
    }

    [Test]
    public void SpreadReplicas_FollowedWithMoreReplicasThanSites_KeepsThemAll()
    {
        const string Text = """
            question: Does the advice help?
            topology:
              zones: { a: { controllers: 1, kafka: 2 }, b: { kafka: 2 }, c: { kafka: 1 } }
              kafka: { version: 3.9.2, metadata: kraft }
              topics: { orders: { partitions: 1, replication: 4, min.insync.replicas: 3 } }
            load: { rate: 60/s }
            steps: [ { after: 1s, kill: { zone: b } } ]
            """;

        var followed = Read(AdviceFollower.Follow(Text, Remedies.SpreadReplicas)).Topology.Topics[0];

        Assert.That(followed.Placement![0], Is.EqualTo(["kafka-a-1", "kafka-b-1", "kafka-c-1", "kafka-a-2"]));
    }

    // A plan first advises a third site for a voter, and then moves a broker there. The records need only the broker.
    [Test]
    public void Cure_WithoutThePlansNewVoter_NamesNoZoneThatIsMissing([Values(2, 3)] int replicas, [Values] bool isFirst)
    {
        var text = $$"""
            question: Does the advice help?
            topology:
              domains: { east: [a], west: [b] }
              zones: { a: { controllers: 1, kafka: 2 }, b: { controllers: 1, kafka: 1 } }
              kafka: { version: 3.9.2, metadata: kraft, settings: { offsets.topic.replication.factor: 1 } }
              topics: { orders: { partitions: 6, replication: {{replicas}}, min.insync.replicas: 1 } }
            load: { rate: 60/s }
            steps: [ { after: 1s, kill: { zone: a } } ]
            """;
        var layout = Read(text).Topology;
        var search = new ChangeSearch(layout, Acks.All, new LostNodes(layout, NodesIn(layout, isFirst ? "east" : "west"), []));

        var followed = Read(AdviceFollower.Follow(text, search.ForRecords(wiped: false)!.Remedy)).Topology;

        Assert.That(RowOf(followed, isFirst ? "east" : "west").Topics[0].LostByPowerLoss.Answer, Is.EqualTo(Answer.No));
    }

    [Test]
    public void PlanAdvice_ThreeZonesShareASite_AlsoProtectsTheOffsets()
    {
        var layout = Sketch.Of("a=x:2/2 b=x:0/2 c=x:0/2 d=y:1/2", Sketch.Topic(4, 3));

        var changed = Change.Of(PlanChanges.Followed(layout, Acks.All)).Apply(layout);

        Assert.That(RowOf(changed, "x").Groups!.Answer, Is.EqualTo(Answer.Yes));
    }

    [Test]
    public void Advice_OneOfTwoProducersHasWeakAcks_NamesIt()
    {
        var text = AdviceCase.All[0].Text.Replace(
            "{ rate: 20/s, acks: leader }",
            "{ producers: { web: { rate: 20/s }, mobile: { rate: 20/s, acks: leader } } }",
            StringComparison.Ordinal);

        var advice = AcksAll.For(Read(text).Load).Remedy;

        Assert.That(advice, Is.EqualTo("Use acks=all in the producer mobile."));
        Assert.That(Read(AdviceFollower.Follow(text, advice)).Load!.Acks, Is.EqualTo(Acks.All));
    }

    private static string RandomLayout(Random random)
    {
        var zones = "abcd"[..random.Next(2, 5)].Select((name, index) => (
            Name: name,
            Site: random.Next(3),
            Voters: random.Next(index == 0 ? 1 : 0, 3),
            Brokers: random.Next(index == 1 ? 1 : 0, 3))).ToList();
        var (isKRaft, brokers) = (random.Next(2) == 0, zones.Sum(zone => zone.Brokers));
        var replicas = random.Next(1, Math.Min(4, brokers) + 1);
        var sites = zones.GroupBy(zone => zone.Site, zone => zone.Name).Select(site => $"site-{site.Key}: [{string.Join(", ", site)}]");
        var nodes = zones.Select(zone => $"{zone.Name}: {{ {(isKRaft ? "controllers" : "zookeeper")}: {zone.Voters}, kafka: {zone.Brokers} }}");
        return $$"""
            question: Does the advice help?
            topology:
              domains: { {{string.Join(", ", sites)}} }
              zones: { {{string.Join(", ", nodes)}} }
              {{(isKRaft ? "" : "zookeeper: { version: 3.9.4 }")}}
              kafka:
                version: 3.9.2
                metadata: {{(isKRaft ? "kraft" : "zookeeper")}}
                settings: { offsets.topic.replication.factor: {{random.Next(1, brokers + 1)}} }
              topics: { orders: { partitions: 6, replication: {{replicas}}, min.insync.replicas: {{random.Next(1, replicas + 1)}} } }
            load: { rate: 60/s }
            steps: [ { after: 1s, kill: { leader-of: orders/0 } } ]
            """;
    }

    private static Scenario Read(string text)
    {
        var read = ScenarioReader.ReadText(text, "advice.yaml");
        Assert.That(read.Scenario, Is.Not.Null, $"{string.Join('\n', read.Problems)}\n{text}");
        return read.Scenario!;
    }

    private static List<string> NodesIn(Topology layout, string site) =>
        [.. layout.Nodes.Where(node => layout.DomainOf(node) == site).Select(node => node.Name)];

    private static PlanRow RowOf(Topology layout, string site) =>
        new LossTable(layout, Acks.All).Row(LossKind.Single, Unit.Domain, site, NodesIn(layout, site), 1);
}
