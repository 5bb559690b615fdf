using KafkaChaos.Checking;
using KafkaChaos.Histories;
using KafkaChaos.Model;
using NUnit.Framework;
using static KafkaChaos.Tests.Checking.FaultStory;
using static KafkaChaos.Tests.Checking.Moment;

namespace KafkaChaos.Tests.Checking;

/// <summary>A node at its CPU limit is overloaded only if clients wait for that node.</summary>
internal sealed class OverloadGuardTests
{
    private const string Voter = "zookeeper-b-1";

    [Test]
    public void Capacity_WithOnlyAMemoryLimit_NeedsNoSampleOfTheCpu()
    {
        var story = Limited(new Story(), A, new(null, null, null, null) { MemoryBytes = 512 << 20 });
        story.Add(new NodeUsage(A, S(28), null, 0.5) { At = S(29) });

        Assert.That(Check(story).Verdict, Is.EqualTo(Verdict.Passed));
    }

    // Broker 1 leads the partition that falls behind. No write needs a voter.
    [TestCase(A, false, ExpectedResult = Verdict.Failed)]
    [TestCase(Voter, false, ExpectedResult = Verdict.Inconclusive)]
    [TestCase(Voter, true, ExpectedResult = Verdict.Passed)]
    public Verdict Backlog_WhileANodeIsAtItsLimit_IsAnOverloadOnlyOfANodeOnItsWay(string node, bool hasSlowLink)
    {
        var story = AtCpuLimit(hasSlowLink ? Calm().Slow(A, delay: 1.5) : Calm(), node, from: 15);
        story.Change<SendOperation>(
            send => send.Partition == 0 && send.Scheduled > S(20),
            send => send with { At = send.At + Span.Earlier((send.Scheduled - S(20)) / 2, S(2.5)) });
        return Check(story).Verdict;
    }

    // The voter has the id of a broker, whose start is none of its own.
    [Test]
    public void Voter_AtItsLimitBeforeABrokerRegisters_IsOverloadedAfter10Seconds()
    {
        var story = AtCpuLimit(Calm(), Voter, from: 15);
        story.Change<BrokerRegistration>(seen => seen.Broker == 2, seen => seen with { Since = S(29.9), At = S(30) });
        story.Change<QuorumWrite>(
            write => write.Invoked > S(26) && write.Invoked < S(29), write => write with { At = S(29.01) });

        Assert.That(Check(story).Verdict, Is.EqualTo(Verdict.Failed));
        Assert.That(Overloads.Of(story.Trial).Single().ProvenAt, Is.EqualTo(S(25)));
    }

    private static Story Calm()
    {
        var story = Quiet();
        story.Change<SendOperation>(_ => true, send => send with { At = send.Scheduled + S(0.005) });
        return story;
    }

    private static Story Limited(Story story, string name, Hardware limits)
    {
        var topology = story.Scenario.Topology;
        var nodes = topology.Nodes.Select(node => node.Name == name ? node with { Hardware = limits } : node);
        story.Scenario = story.Scenario with { Topology = topology with { Nodes = [.. nodes] } };
        story.Change<RunStarted>(_ => true, start => start with { Format = 10 });
        return story;
    }

    private static Story AtCpuLimit(Story story, string node, int from)
    {
        for (var second = 10; second < 51; second++)
        {
            story.Add(new NodeUsage(node, S(second), second >= from ? 1 : 0.4, null) { At = S(second + 1) });
        }

        return Limited(story, node, new(null, null, null, null) { Cpu = 0.5 });
    }

    private static Fact Check(Story story) => Capacity.Check(story.Trial).Single();
}
