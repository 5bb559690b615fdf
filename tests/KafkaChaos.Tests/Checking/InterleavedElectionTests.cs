using KafkaChaos.Checking;
using KafkaChaos.Histories;
using KafkaChaos.Model;
using NUnit.Framework;
using static KafkaChaos.Tests.Checking.MetadataStory;

namespace KafkaChaos.Tests.Checking;

/// <summary>A leader belongs to the right event when two of them come close together.</summary>
internal sealed class InterleavedElectionTests
{
    private const string Spare = "voter-4";

    [TestCase(1, Verdict.Failed, Description = "It doesn't know the old ensemble's epoch.")]
    [TestCase(5, Verdict.Passed, Description = "It is a successor.")]
    public void NewVoter_ThatLeadsWhileTheOldVotersElect_SplitsTheBrainWithALowEpoch(int epoch, Verdict expected)
    {
        var story = NewVoterLeads(epoch).Leads(23, V2, 4);

        Assert.That(SplitBrain.Check(story.Trial).Single().Verdict, Is.EqualTo(expected));
    }

    [TestCase(24, Verdict.Failed)]
    [TestCase(30, Verdict.Passed, Description = "The old voters elect only after it has stepped down.")]
    public void NewVoter_ThatLeadsForAWhile_SplitsTheBrainOnlyBesideAnotherLeader(double elected, Verdict expected)
    {
        var story = NewVoterLeads(epoch: 1).Follows(27, Spare).Leads(elected, V2, 4);

        Assert.That(SplitBrain.Check(story.Trial).Single().Verdict, Is.EqualTo(expected));
    }

    [TestCase(25, Verdict.Passed)]
    [TestCase(38, Verdict.Failed, Description = "The partition had no leader for 18 s.")]
    public void Leader_ReinstatedAndLaterKilledAgain_IsTimedToItsReturn(double registered, Verdict expected)
    {
        var story = new MetadataStory(isKRaft: true).Down(20, 21, B2).Registers(registered, 2);
        story.Do(40, Fault.Kill, B2).Expires(47, 2).Partition(47, 3, 1, 1, 3);

        Assert.That(Leaders.Check(story.Trial).Select(fact => fact.Verdict), Is.EquivalentTo([expected, Verdict.Passed]));
    }

    // The old leader steps down at 21 s, and the new voter leads from 22 s.
    private static MetadataStory NewVoterLeads(int epoch)
    {
        var spare = new Node(Spare, NodeKind.ZooKeeper, 4, "z1") { IsSpare = true };
        var story = new MetadataStory().WithTopology(topology => topology with { Nodes = [.. topology.Nodes, spare] });
        story.Without<MemberRole>(role => role.Node == V1).Leads(5, V1, 3).Do(20, Fault.AddVoter, Spare);
        Enumerable.Range(5, 57).ToList().ForEach(at => story.Add(new ObserverLooked(Spare) { At = Moment.S(at) }));
        return story.Role(21, V1, MemberMode.NotServing).Leads(22, Spare, epoch);
    }
}
