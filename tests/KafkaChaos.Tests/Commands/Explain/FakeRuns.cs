using System.Text.RegularExpressions;
using KafkaChaos.Checking;
using KafkaChaos.Histories;
using KafkaChaos.Model;
using KafkaChaos.Planning;
using KafkaChaos.Scenarios;
using KafkaChaos.Tool.Explain;

namespace KafkaChaos.Tests.Commands.Explaining;

/// <summary>Runs without containers: their histories have only the steps, and a test says what the clients suffered.</summary>
internal static class FakeRuns
{
    public const string ThreeNodes = """
        topology:
          zones: { a: { combined: 1 }, b: { combined: 1 }, c: { combined: 1 } }
          kafka: { version: 3.9.2, metadata: kraft }
          topics: { orders: { min.insync.replicas: 2, placement: [A B C, B C A, C A B] } }
        load: { rate: 30/s }

        """;

    public const string TwoSites = """
        topology:
          sites: { east: [a, b], west: [c] }
          zones: { a: { zookeeper: 1, kafka: 1 }, b: { kafka: 1 }, c: { zookeeper: 2 } }
          zookeeper: { version: 3.9.4 }
          kafka: { version: 3.9.2, metadata: zookeeper }
          topics: { orders: { min.insync.replicas: 2, placement: [kafka-a-1 kafka-b-1] } }
        load: { rate: 30/s }
        steps:
          - { after: 5s, power-off: { site: east } }
          - { after: 20s, power-on: { zone: a } }
          - { after: 1s, power-on: { zone: b } }
        expect: { producer: { lost: { at-least: 1 } } }
        """;

    public const string BrokerDiesInAMove = """
        topology:
          zones: { a: { controllers: 1, kafka: 1 }, b: { kafka: 1 }, c: { kafka: 1 } }
          kafka: { version: 3.9.2, metadata: kraft }
          topics: { orders: { min.insync.replicas: 2, placement: [kafka-a-1 kafka-b-1] } }
        load: { rate: 30/s }
        steps:
          - { after: 5s, reassign: { node: [kafka-a-1, kafka-c-1], wait: nothing } }
          - { after: 2s, kill: { node: kafka-b-1 } }
          - { after: 9s, reassign: { node: [kafka-a-1, kafka-c-1] } }
        """;

    /// <param name="yaml">A scenario without its question, in which A, B and C stand for the combined nodes of those zones.</param>
    /// <param name="leader">Of the quorum; null if none was seen.</param>
    /// <param name="impact">Left out, writing stopped for 30 s.</param>
    public static ExplainedRun First(string yaml, string? leader = null, RunImpact? impact = null)
    {
        var text = "ABC".Aggregate(yaml, (rest, zone) =>
            Regex.Replace(rest, $@"\b{zone}\b", $"combined-{char.ToLowerInvariant(zone)}-1"));
        var read = ScenarioReader.ReadText($"question: Does it hold?\n{text}", "first.yaml");
        return new("first", read, Judged(read.Required, impact ?? Stalled(30), leader));
    }

    /// <summary>The impact of a run in which writing stopped for so many seconds. A failover takes up to 10.</summary>
    public static RunImpact Stalled(double seconds, long lost = 0)
    {
        var length = TimeSpan.FromSeconds(seconds);
        return new()
        {
            LostRecords = lost,
            LongestWriteStall = length,
            Stalls = [new(StallKind.Write, "producer", "orders/0", TimeSpan.Zero, length, "") { IsDamage = seconds > 10 }],
        };
    }

    public static Judgement Judged(Scenario scenario, RunImpact impact, string? leader = null) =>
        new(Verdict.Passed, "run", scenario.Name, scenario.Question, [])
        {
            Impact = impact,
            Trial = new(scenario, new History(Events(scenario, leader)), scenario.Expect),
        };

    /// <summary>Such as <c>5s kill kafka-a-1</c>, for each step.</summary>
    public static IEnumerable<string> Steps(ReadResult read)
    {
        var targets = new StepTargets(read.Required.Topology);
        return read.Required.Steps.Select(step => $"{step.After.TotalSeconds}s {FaultKind.Of(step.Fault).Key} "
            + string.Join(" or ", targets.Take(step).Select(nodes => string.Join(' ', nodes.Select(node => node.Name)))));
    }

    // A restart takes 10 s, and every other step no time. A target that the run chooses is the last that it may be.
    private static IEnumerable<HistoryEvent> Events(Scenario scenario, string? leader)
    {
        var (now, targets) = (TimeSpan.FromSeconds(10), new StepTargets(scenario.Topology));
        yield return new RunStarted("run", scenario.Name, DateTimeOffset.UnixEpoch, "test") { At = TimeSpan.Zero };
        if (leader is not null)
        {
            yield return new MemberRole(leader, TimeSpan.Zero, MemberMode.Leader, 1) { At = TimeSpan.Zero };
        }

        yield return new PhaseBegan(Phase.Load) { At = now };
        foreach (var (index, step) in scenario.Steps.Index())
        {
            var nodes = targets.Take(step)[^1].Select(node => node.Name).ToList();
            yield return new FaultRequested(index, step.Fault, nodes, "", "") { At = now += step.After };
            now += TimeSpan.FromSeconds(step.Fault == Fault.Restart ? 10 : 0);
            foreach (var node in nodes)
            {
                yield return new FaultApplied(index, step.Fault, node, now, now, now, "") { At = now };
            }
        }
    }
}
