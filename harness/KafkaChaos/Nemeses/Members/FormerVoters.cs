using KafkaChaos.Clusters;
using KafkaChaos.Histories;
using KafkaChaos.Model;
using KafkaChaos.Probing;

namespace KafkaChaos.Nemeses;

/// <summary>Deals with the voters that a rebuild has left out, so that they can form no second quorum.</summary>
/// <remarks>
/// After old voters have started, the run waits for the time of two elections to see a second quorum. After the last
/// step, it kills them, so that it can count the records.
/// </remarks>
internal sealed class FormerVoters(MemberWork work)
{
    /// <summary>Erases one of them and gives it its vote back, as the manual says.</summary>
    /// <remarks>One empty voter can't be elected, because it needs the vote of another that has the data.</remarks>
    public async Task RejoinAsync(MemberStep step, INode returning)
    {
        await work.KillAsync(step, work.Cluster.OustedVoters);
        var leaders = await work.LeadersAsync(work.Voters, step.Token);
        var voters = work.Voters.OrderBy(leaders.Contains).ToList();
        var quorum = new QuorumList([.. work.Members.Voters, returning.Name], work.IsDynamic) { IsForced = true };

        // A single voter and its second need each other, so the newcomer starts together with the first restart.
        var first = work.AnyUp(voters, "voter");
        await work.StopAsync(step, [first]);
        work.Configure(first, quorum);
        work.Erase(step, returning, quorum);
        await work.StartAsync(step, [first, returning]);
        work.BecomeVoters([.. work.Voters, returning]);
        foreach (var member in voters.Union(work.Cluster.Ensemble).Except([first, returning]))
        {
            await AwaitWriteAsync(step);
            await work.InSyncAsync(step);
            await work.RestartAsync(step, member, quorum);
        }

        (work.Metadata as ZooKeeperMetadata)?.AskCurrentMembers();
        await work.QuorumWholeAsync(step);
        await AwaitWriteAsync(step);
    }

    /// <summary>After the last step, leaves one quorum, so that the records can be counted.</summary>
    public async Task RetireAsync(MemberStep step)
    {
        var ousted = work.Cluster.OustedVoters.ToList();
        await work.KillAsync(step, ousted);

        // A combined node is still needed for its replicas, and comes back as a broker.
        foreach (var broker in ousted.Intersect(work.Cluster.Brokers))
        {
            work.Erase(step, broker, work.Announced);
        }
    }

    // A small quorum pauses with each restart, and its clients must find it again before the next.
    private async Task AwaitWriteAsync(MemberStep step)
    {
        var (began, isAccepted) = (work.Recorder.Now, false);
        work.Recorder.Recorded += Note;
        try
        {
            await work.UntilAsync(step, "the quorum to accept a write", _ => Task.FromResult(new Look(isAccepted, "none")));
        }
        finally
        {
            work.Recorder.Recorded -= Note;
        }

        void Note(HistoryEvent recorded)
        {
            if (recorded is QuorumWrite { Outcome: Outcome.Ok, Session: null } write && write.Invoked >= began)
            {
                isAccepted = true;
            }
        }
    }
}
