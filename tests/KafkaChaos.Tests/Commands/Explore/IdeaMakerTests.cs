using System.Collections.Immutable;
using KafkaChaos.Model;
using KafkaChaos.Runs;
using KafkaChaos.Scenarios;
using KafkaChaos.Tool.Explore;
using NUnit.Framework;

namespace KafkaChaos.Tests.Commands;

public sealed class IdeaMakerTests
{
    private const string Topics = "\ntopics: { events: { partitions: 6, replication: 3, min.insync.replicas: 2 } }";
    private const string ZooKeeper = "\nzookeeper: { version: 3.9.4 }";
    private const string OnZooKeeper = ZooKeeper + "\nkafka: { version: 3.9.2, metadata: zookeeper }" + Topics;

    private const string Stock = """
        domains: { dc1: [eu-1a], dc2: [eu-1b], dc3: [eu-1c] }
        zones: { eu-1a: { combined: 1 }, eu-1b: { combined: 1 }, eu-1c: { combined: 1 } }
        kafka: { version: 4.3.1, metadata: kraft }
        """ + Topics;

    private const string WithSpares = "zones: { a: &z { zookeeper: 1, kafka: 1 }, b: *z, c: *z, d: *z }\nspare: [d]" + OnZooKeeper;
    private const string OneZone = "zones: { a: { controllers: 1, kafka: 3 } }\nkafka: { version: 3.9.2, metadata: kraft }" + Topics;
    private const string Ensemble = "zones: { a: &z { zookeeper: 1 }, b: *z, c: *z }" + ZooKeeper;

    [Seeded(90417)]
    [Slow]
    public void Seeds_OnAnyLayout_GiveValidScenariosWithBoundedShutdowns(int seed)
    {
        var seeds = Enumerable.Range(seed, RandomCases.Of(320));
        var cases = from layout in new[] { Stock, WithSpares, OneZone, Ensemble }.Select(LayoutOf)
                    from withinSite in (bool[])[false, true]
                    from idea in seeds.Select(new IdeaMaker(layout, withinSite, null).Of)
                    select idea.Read(layout, "one");
        foreach (var read in cases)
        {
            Assert.That(read.Scenario, Is.Not.Null, read.Text);
            Assert.That(NotYet.Of(read.Required), Is.Empty, read.Text);
            var shutdowns = read.Required.Steps.Where(step => FaultKind.Of(step.Fault).ShutsDown);
            Assert.That(shutdowns.Where(step => step.Options?.GraceOfStop is null), Is.Empty, read.Text);
        }
    }

    [Test, Slow]
    public void Seeds_OnLayoutsThatPermitThem_HaveEveryFault()
    {
        var scenarios = Scenarios(WithSpares, 400).Concat(Scenarios(OneZone, 100, "4.3.1"));

        var faults = scenarios.SelectMany(scenario => scenario.Steps).Select(step => step.Fault).ToHashSet();

        // A migration needs controllers beside ZooKeeper, which no topology file may have.
        // An election of preferred leaders breaks nothing, and proves something only after certain other faults.
        Assert.That(faults, Is.EquivalentTo(Enum.GetValues<Fault>().Except([Fault.Migrate, Fault.ElectLeaders])));
    }

    [Test, Slow]
    public void Seeds_OnLayoutsThatHaveThem_AimAtEveryMomentAndWaitForNoUndoBeforeIt()
    {
        var aimed = (
            from scenario in Scenarios(WithSpares, 200).Concat(Scenarios(Ensemble, 100))
            from pair in scenario.Steps.Zip(scenario.Steps.Skip(1))
            where pair.Second.Moment is not null
            select (Before: pair.First, pair.Second.Moment!.Moment.Name)).ToList();

        Assert.That(aimed.Select(step => step.Name).Distinct(), Is.EquivalentTo(ProtocolMoment.All.Select(moment => moment.Name)));
        Assert.That(
            aimed.Where(step => step.Before.Fault.IsUndo()).Select(step => step.Before.Options),
            Is.Not.Empty.And.All.TypeOf<FaultOptions.Unawaited>());
    }

    [Test, Slow]
    public void Seeds_Mostly_HaveConsumersInGroups() => Assert.That(
        Scenarios(Stock, 100).Count(scenario => scenario.Load!.Consumers.Any(consumer => consumer.Group is not null)),
        Is.GreaterThan(70));

    [TestCase(1, null)]
    [TestCase(2, "restart of node: kafka-c-1: another fault keeps its nodes from serving again")]
    public void DryRun_BrokerRestartsWhileVotersAreDown_ObjectsIfTheQuorumIsLost(int voters, string? objection)
    {
        var topology = LayoutOf(WithSpares).Read();
        Move[] moves =
        [
            new(Fault.Kill, Aim.Of([.. topology.Voters.Take(voters)]), ""),
            new(Fault.Restart, Aim.Of([topology.NodeNamed("kafka-c-1")]), ""),
        ];
        var idea = new Idea(0, moves, [new(0, false, 1), new(1, false, 1)], "", ImmutableDictionary<string, string>.Empty)
        {
            Topics = [],
            SyncTimeout = 60,
        };

        Assert.That(DryRun.Objection(idea, topology), Is.EqualTo(objection));
    }

    private static IEnumerable<Scenario> Scenarios(string text, int count, string? release = null)
    {
        var layout = LayoutOf(text);
        return Enumerable.Range(1, count).Select(new IdeaMaker(layout, false, release).Of)
            .Select(idea => idea.Read(layout, "one").Required);
    }

    private static Layout LayoutOf(string text) => new("layout", null, (YamlMap)YamlDocument.Parse(text, "", new Problems())!);
}
