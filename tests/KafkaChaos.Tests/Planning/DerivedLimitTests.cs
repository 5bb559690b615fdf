using KafkaChaos.Checking;
using KafkaChaos.Histories;
using KafkaChaos.Model;
using KafkaChaos.Planning;
using KafkaChaos.Scenarios;
using NUnit.Framework;

namespace KafkaChaos.Tests.Planning;

/// <summary>No derived limit is shorter than a healthy cluster needs, whatever the faults are.</summary>
internal sealed class DerivedLimitTests
{
    [TestCase("zookeeper", "zookeeper")]
    [TestCase("kraft", "controllers")]
    [BothTiers]
    public void Limits_OfEachFaultAloneAndInPairs_LeaveRoomForAHealthyCluster(string mode, string voters)
    {
        var layout = Read(mode, voters);
        var (first, second) = (StepsIn(layout, "north"), StepsIn(layout, "south"));
        var pairs = first.SelectMany(step => second.Select(next => new[] { step, next }));
        var cases = first.Select(step => new[] { step }).Concat(RandomCases.From(pairs, seed: 1));

        var tooShort =
            from steps in cases
            from limit in Limits(layout with { Steps = steps })
            where !(limit.Derived >= limit.Needed)
            select $"{string.Join(", ", steps.Select(step => $"{step.Fault} {NodeOf(step)}"))}: {limit}";

        Assert.That(tooShort.ToList(), Is.Empty);
    }

    private static (string Name, TimeSpan? Derived, TimeSpan Needed)[] Limits(Scenario scenario)
    {
        var derived = Trials.Prepare(scenario, new History(Events(scenario))).Trial.Expect;
        var (session, election) = (ClusterSettings.Of(scenario.Topology).Session, TimeSpan.FromSeconds(2));

        // Any fault that lasts on a broker may cost it its session, and it registers again only after that has ended.
        var hitsBroker = scenario.Steps.Any(step =>
            FaultKind.Of(step.Fault) is { Lasts: true, Running: not false } && scenario.Topology.NodeNamed(NodeOf(step)).IsBroker);
        return
        [
            ("quorum", derived.QuorumElectedWithin, election),
            ("leaders", derived.LeadersElectedWithin, session),
            ("writing", derived.UnavailableAtMost, TimeSpan.FromSeconds(1)),
            ("reading", derived.DeliveredWithin, TimeSpan.FromSeconds(1)),
            ("recovery", derived.RecoveredWithin, hitsBroker ? session : election),
        ];
    }

    private static List<Step> StepsIn(Scenario layout, string zone) =>
    [
        .. from kind in FaultKind.All
           where !kind.IsUndo
           from node in layout.Topology.Nodes
           where node.Zone == zone
           select new Step(null, TimeSpan.FromSeconds(5), kind.Fault, Target.Node(node.Name))
           {
               Options = kind.Fault == Fault.Slow ? layout.Steps[0].Options : null,
           },
    ];

    private static string NodeOf(Step step) => ((Target.Nodes)step.Target).Names[0];

    private static IEnumerable<HistoryEvent> Events(Scenario scenario)
    {
        var now = TimeSpan.FromSeconds(10);
        yield return new PhaseBegan(Phase.Load) { At = now };
        foreach (var (index, step) in scenario.Steps.Index())
        {
            yield return new FaultRequested(index, step.Fault, [NodeOf(step)], "", "") { At = now += step.After };
            yield return new FaultApplied(index, step.Fault, NodeOf(step), now, now, now, "") { At = now };
        }

        yield return new PhaseBegan(Phase.Recovering) { At = now + TimeSpan.FromSeconds(20) };
    }

    private static Scenario Read(string mode, string voters)
    {
        var zone = $"{{ {voters}: 1, kafka: 1 }}";
        var text = $$"""
            question: Are the limits long enough?
            topology:
              zones: { north: {{zone}}, south: {{zone}}, west: {{zone}} }
              {{(mode == "kraft" ? "" : "zookeeper: { version: 3.9.4 }")}}
              kafka: { version: 3.9.2, metadata: {{mode}} }
              topics: { trips: { partitions: 3, replication: 3, min.insync.replicas: 2 } }
            load:
              producers: { cars: { topic: trips, rate: 30/s } }
              consumers: { fares: { topic: trips, group: fares } }
            steps: [ { after: 1s, slow: { zone: north, loss: 30% } } ]
            """;
        return ScenarioReader.ReadText(text, "limits.yaml").Required;
    }
}
