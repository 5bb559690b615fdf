using KafkaChaos.Model;
using KafkaChaos.Planning;
using KafkaChaos.Runs;
using KafkaChaos.Scenarios;
using KafkaChaos.Tests.Planning;
using KafkaChaos.Tool;
using NUnit.Framework;

namespace KafkaChaos.Tests.Commands;

/// <summary>What the gate makes of an edit, once a team has accepted all that <c>init</c> found.</summary>
internal sealed class AcceptedCauseTests
{
    private const string Orders = "orders: { partitions: 12, replication: 3, min.insync.replicas: 2";
    private const string Coupons = "coupons: { partitions: 6, replication: 2, min.insync.replicas: 1";
    private const string Unclean = "unclean.leader.election.enable: true";
    private const string Zones = "x: { zookeeper: 2, kafka: 2 }, y: { zookeeper: 1, kafka: 1 }, z: { zookeeper: 2, kafka: 1 }";

    private const string TwoBuildings = $$"""
        sites: { main: [x, y], annex: [z] }
        zones: { {{Zones}} }
        zookeeper: { version: 3.9.4 }
        kafka: { version: 3.6.0, metadata: zookeeper, settings: { min.insync.replicas: 2 } }
        topics:
          {{Orders}} }
          {{Coupons}} }

        """;

    private const string ThreeSites = """
        zones: { a: { controllers: 1, kafka: 1 }, b: { controllers: 1, kafka: 1 }, c: { controllers: 1, kafka: 1 } }
        kafka: { version: 3.9.2, metadata: kraft, settings: { min.insync.replicas: 2 } }
        topics:
          orders: { partitions: 6, replication: 3, min.insync.replicas: 2 }
          debug-log: { partitions: 3, replication: 1, min.insync.replicas: 1 }
        """;

    [Test]
    public void Lines_OfTwoBuildingsWithAWeakTopic_AreOneForEachCause() => Assert.That(
        Written(TwoBuildings),
        Is.EqualTo(
        [
            "{ cluster: quorum, harm: stops, without: site main, left: 2 of 5 }",
            "{ cluster: [groups, transactions], harm: stops, without: site main, left: 1 of 3 }",
            "{ topic: coupons, harm: loses-records, without: any node, left: 1 of 2, min.insync.replicas: 1 }",
            "{ topic: coupons, harm: [stops, loses-records], without: site main, left: 0 of 2, min.insync.replicas: 1 }",
            "{ topic: orders, harm: [stops, loses-records], without: site main, left: 1 of 3, min.insync.replicas: 2 }",
        ]));

    [Test]
    public void Lines_OfATopicWithOneReplica_AreOne() => Assert.That(
        Written(ThreeSites),
        Is.EqualTo(["{ topic: debug-log, harm: [stops, loses-records], without: any node, left: 0 of 1, min.insync.replicas: 1 }"]));

    [TestCase("settings: {", $"settings: {{ {Unclean},", "orders and coupons can lose records without any node, because of unclean")]
    [TestCase(Coupons, $"{Coupons}, settings: {{ {Unclean} }}", "coupons can lose records without any node, because of unclean")]
    [TestCase("3, min.insync.replicas: 2", "3, min.insync.replicas: 1", "orders can lose records without any node")]
    [TestCase("3, min.insync.replicas: 2", "3, min.insync.replicas: 3", "orders stops without any node")]
    [TestCase("replication: 3", "replication: 2", "orders stops without any node")]
    [TestCase("replication: 2", "replication: 1", "coupons stops and can lose records without any node, with 0 of 1")]
    [TestCase("coupons:", "vouchers:", "vouchers can lose records")]
    [TestCase("settings: {", "settings: { offsets.topic.replication.factor: 1,", "consumer groups can't start")]
    [TestCase("settings: {", "settings: { transaction.state.log.min.isr: 3,", "transactions stop without any node")]
    [TestCase("2, kafka: 2 }, y: { zookeeper: 1,", "3, kafka: 2 }, y: {", "the quorum stops without zone x")]
    [TestCase("main: [x, y], annex: [z]", "main: [x, y, z]", "the quorum stops without site main, with 0 of 5")]
    [TestCase("zookeeper, settings", "zookeeper, racks: false, settings", "without zone x")]
    public void Gate_AnotherOrAWorseHarm_Fails(string before, string after, string reason)
    {
        var demand = DemandAfter(TwoBuildings, before, after);

        Assert.That(demand.Answer, Is.EqualTo(Answer.No));
        Assert.That(demand.Reasons, Has.Some.Contains(reason));
    }

    [TestCase("kafka: 2 }", "kafka: 3 }")]
    [TestCase("2, kafka: 1 }", "2, kafka: 2 }")]
    [TestCase("partitions: 6", "partitions: 600")]
    [TestCase("partitions: 12", "partitions: 1")]
    [TestCase("replication: 2", "replication: 3")]
    [TestCase("2, min.insync.replicas: 1", "3, min.insync.replicas: 2")]
    [TestCase("main: [x, y], annex: [z]", "main: [x], annex: [z], third: [y]")]
    public void Gate_GrowthOrARepair_Passes(string before, string after) =>
        Assert.That(DemandAfter(TwoBuildings, before, after).Reasons, Is.Empty);

    [TestCase("3, min.insync.replicas: 2", "1, min.insync.replicas: 1", Answer.No)]
    [TestCase("zones: {", "sites: { a: [a, b, c] }\nzones: {", Answer.No)]
    [TestCase("zones: {", "zones: { d: { kafka: 2 },", Answer.Yes)]
    [TestCase("topics:", "topics:\n  payments: { partitions: 6, replication: 3, min.insync.replicas: 2 }", Answer.Yes)]
    public void Gate_WhereOneTopicIsAcceptedEverywhere_StillJudgesTheRest(string before, string after, Answer answer) =>
        Assert.That(DemandAfter(ThreeSites, before, after).Answer, Is.EqualTo(answer));

    [Test]
    public void Gate_ProducersWithAcksOne_FailsForTheTopicThatIsAcceptedForItsMinimum()
    {
        var topology = Read(TwoBuildings);
        var plan = Plans.Of("ours", topology, Acks.Leader, new PlanScope(Pairs: false, Transient: false));

        var demand = SurvivalDemand.Of(topology, plan, Unit.Domain, Lines(Written(TwoBuildings)));

        Assert.That(demand.Reasons, Has.Some.Contains("orders and coupons can lose records without any node, because of acks=1"));
    }

    [TestCase("unconfirmed: [It is assumed.]\nunconfirmed-values: [min.insync.replicas]")]
    [TestCase("unknown: [topics]")]
    public void Gate_AllKnownHarmIsAcceptedButAValueIsUnknown_DoesNotPass(string unknown) =>
        Assert.That(Demand(TwoBuildings + unknown, Lines(Written(TwoBuildings))).Answer, Is.EqualTo(Answer.Conditional));

    [TestCase(-1, ExpectedResult = Answer.No)]
    [TestCase(1, ExpectedResult = Answer.Yes)]
    public Answer Gate_LineWithALastDay_CountsUntilThen(int days)
    {
        var day = LineRemarks.TextOf(DateOnly.FromDateTime(DateTime.UtcNow).AddDays(days));

        return Demand(ThreeSites, Lines([$"{Written(ThreeSites).Single()[..^2]}, until: {day} }}"])).Answer;
    }

    [TestCase("", ExpectedResult = Answer.No)]
    [TestCase("transactions: none", ExpectedResult = Answer.Yes)]
    [TestCase("accepted: [{ cluster: transactions, harm: stops, without: any node, left: 0 of 1 }]", ExpectedResult = Answer.Yes)]
    public Answer Gate_TransactionsWithOneReplica_FailsUnlessTheSuiteSaysSo(string line)
    {
        const string Settings = "settings: { transaction.state.log.replication.factor: 1, transaction.state.log.min.isr: 1,";
        var layout = ThreeSites.Replace("settings: {", Settings, StringComparison.Ordinal).Split("\n  debug-log")[0];

        return Demand(layout, [.. BatchFile.AcceptedIn(new("nightly.yaml", $"scenarios: x\n{line}")).Cast<AcceptedHarm>()]).Answer;
    }

    // The harms are found apart from the plan's cells, so a rule that only one of them has would let an edit pass.
    [Test, BothTiers, Seeded(7)]
    [Slow]
    public void Harms_OfRandomLayouts_AreThoseOfThePlanAndEachLineIsNeeded(int seed)
    {
        var random = new Random(seed);
        for (var round = 0; round < RandomCases.Of(800); round++)
        {
            var (text, acks) = (RandomLayout(random), Enum.GetValues<Acks>()[random.Next(3)]);
            var topology = Read(text);
            var plan = Plans.Of("ours", topology, acks, new PlanScope(Pairs: false, Transient: false));
            var harms = new PlaceHarms(topology, acks, []);
            foreach (var row in plan.Rows)
            {
                var found = harms.Of(row.Nodes)!.ToLookup(harm => harm.Harm);
                var stops = LossEffect.Stops(row) is not null || row.Transactions is { Answer: not Answer.Yes };
                var losing = row.Topics.Where(topic => topic.LostByPowerLoss.Answer != Answer.No).SelectMany(topic => topic.Topics);
                Assert.That(found.Contains(PlaceHarm.Outage), Is.EqualTo(stops), $"{row.Name}, {acks}\n{text}");
                Assert.That(found[PlaceHarm.RecordLoss].Select(harm => harm.Subject!.Name).Distinct(), Is.EquivalentTo(losing), text);
            }

            var lines = Lines(AcceptedHarmsReader.Write(harms.Missing(Unit.Domain)));
            Assert.That(SurvivalDemand.Of(topology, plan, Unit.Domain, lines).Answer, Is.EqualTo(Answer.Yes), text);
            var openWithout = lines.Select(line => new PlaceHarms(topology, acks, [.. lines.Except([line])]).Open(Unit.Domain));
            Assert.That(openWithout, Has.None.Empty, text);
        }
    }

    private static string RandomLayout(Random random)
    {
        var zones = "abcd"[..random.Next(2, 5)].Select((name, index) =>
            (Name: name, Site: random.Next(3), Voters: random.Next(index == 0 ? 1 : 0, 3), Brokers: random.Next(1, 3))).ToList();
        var (isKRaft, brokers) = (random.Next(2) == 0, zones.Sum(zone => zone.Brokers));
        var sites = zones.GroupBy(zone => zone.Site, zone => zone.Name).Select(site => $"site-{site.Key}: [{string.Join(", ", site)}]");
        var voters = isKRaft ? "controllers" : "zookeeper";
        return $$"""
            sites: { {{string.Join(", ", sites)}} }
            zones: { {{string.Join(", ", zones.Select(zone => $"{zone.Name}: {{ {voters}: {zone.Voters}, kafka: {zone.Brokers} }}"))}} }
            {{(isKRaft ? "" : "zookeeper: { version: 3.9.4 }")}}
            kafka:
              version: {{(random.Next(2) == 0 ? "3.6.0" : "3.9.2")}}
              metadata: {{(isKRaft ? "kraft" : "zookeeper")}}
              racks: {{Sometimes("false", "true")}}
              settings:
                offsets.topic.replication.factor: {{random.Next(1, brokers + 1)}}
                unclean.leader.election.enable: {{Sometimes("true", "false")}}
                log.flush.interval.messages: {{Sometimes("1", "1000")}}
            topics: { one: {{Topic()}}, two: {{Topic()}} }
            """;

        string Sometimes(string rare, string usual) => random.Next(4) == 0 ? rare : usual;

        string Topic()
        {
            var replicas = random.Next(1, Math.Min(5, brokers) + 1);
            return $"{{ partitions: {random.Next(1, 9)}, replication: {replicas}, min.insync.replicas: {random.Next(1, replicas + 1)} }}";
        }
    }

    private static List<string> Written(string layout) =>
        [.. AcceptedHarmsReader.Write(new PlaceHarms(Read(layout), Acks.All, []).Missing(Unit.Domain))];

    private static List<AcceptedHarm> Lines(IEnumerable<string> lines) =>
        [.. BatchFile.AcceptedIn(new("nightly.yaml", $"scenarios: x\naccepted: {YamlText.List(lines)}")).Cast<AcceptedHarm>()];

    private static SurvivalDemand DemandAfter(string layout, string before, string after)
    {
        Assert.That(layout, Does.Contain(before));
        return Demand(layout.Replace(before, after, StringComparison.Ordinal), Lines(Written(layout)));
    }

    private static SurvivalDemand Demand(string layout, List<AcceptedHarm> lines)
    {
        var topology = Read(layout);
        return SurvivalDemand.Of(topology, topology.Plan(), Unit.Domain, lines);
    }

    private static Topology Read(string text)
    {
        var read = ScenarioReader.ReadOwnTopology(text, "ours.yaml");
        return read.Topology ?? throw new ScenarioException(read.Problems);
    }
}
