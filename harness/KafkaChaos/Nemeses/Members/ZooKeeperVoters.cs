using KafkaChaos.Clusters;
using KafkaChaos.Model;
using KafkaChaos.Planning;
using KafkaChaos.Probing;

namespace KafkaChaos.Nemeses;

/// <summary>Changes ZooKeeper's voters: by <c>reconfig</c> once the ensemble is dynamic, else by a rolling restart.</summary>
internal sealed class ZooKeeperVoters(MemberWork work) : IVoterChanges
{
    // An old leader steps down within its syncLimit, so a leader that stays for longer has a quorum of its own.
    private TimeSpan SplitLasts => ClusterSettings.Of(work.Cluster.Topology).SyncLimit + TimeSpan.FromSeconds(1);

    public async Task MakeDynamicAsync(MemberStep step)
    {
        work.IsDynamic = true;
        await RestartAsync(step, work.Cluster.Ensemble, ListOf(work.Voters));
        await work.QuorumWholeAsync(step);
    }

    public async Task ChangeAsync(MemberStep step, IReadOnlyList<INode> joining, IReadOnlyList<INode> leaving)
    {
        List<INode> after = [.. work.Voters.Except(leaving), .. joining];
        await (work.IsDynamic ? ReconfigAsync(step, joining, leaving, after) : RestartAsync(step, joining, leaving, after));
        work.BecomeVoters(after);
        await work.StopAsync(step, leaving);
        await work.QuorumWholeAsync(step);
    }

    private async Task ReconfigAsync(
        MemberStep step, IReadOnlyList<INode> joining, IReadOnlyList<INode> leaving, List<INode> after)
    {
        await StartAsync(step, joining, ListOf([.. work.Voters, .. joining]));
        var ports = $"{NodeConfiguration.QuorumPort}:{NodeConfiguration.ElectionPort}:participant;{NodeConfiguration.ZooKeeperPort}";
        var request = "reconfig"
            + (joining is [var joins] ? $" -add server.{joins.Node.Id}={joins.Node.HostName}:{ports}" : "")
            + (leaving is [var leaves] ? $" -remove {leaves.Node.Id}" : "");
        var asked = work.AnyUp(work.Voters.OrderBy(leaving.Contains), "voter");

        // A request that removes the leader loses its connection and succeeds, so only the servers can tell.
        var answer = await ApacheTools.AskZooKeeperAsync(asked, request, step.Token);
        await ConfirmAsync(step, after, $"; the client said: {answer.Gist}");
        foreach (var member in work.Cluster.Ensemble.Union(joining))
        {
            work.Note(member, ListOf(after));
        }
    }

    private async Task RestartAsync(
        MemberStep step, IReadOnlyList<INode> joining, IReadOnlyList<INode> leaving, List<INode> after)
    {
        // Nobody follows a leader that is not in their list.
        foreach (var leader in (await work.LeadersAsync(leaving, step.Token)).Where(_ => joining.Count < 2))
        {
            await work.RestartAsync(step, leader, ListOf(work.Voters));
        }

        await StartAsync(step, joining, ListOf(after));
        await RestartAsync(step, work.Cluster.Ensemble.Except(leaving), ListOf(after));
        await ConfirmAsync(step, after, "");
    }

    // The leader goes last, so that there is one election.
    private async Task RestartAsync(MemberStep step, IEnumerable<INode> members, QuorumList quorum)
    {
        var all = members.ToList();
        var leaders = await work.LeadersAsync(all, step.Token);
        foreach (var member in all.OrderBy(leaders.Contains))
        {
            await work.RestartAsync(step, member, quorum);
        }
    }

    /// <exception cref="StalledException">The newcomers elected one of themselves. They are stopped again.</exception>
    private async Task StartAsync(MemberStep step, IReadOnlyList<INode> joining, QuorumList quorum)
    {
        if (joining.Count == 0)
        {
            return;
        }

        await work.StartAsync(step, joining, quorum);
        var (began, leaders) = (work.Recorder.Now, new List<INode>());
        await work.UntilAsync(step, "the newcomers to follow the ensemble's leader", async token =>
        {
            leaders = await work.LeadersAsync([.. work.Voters, .. joining], token);
            var isSplit = leaders.Count > 1 && work.Recorder.Now - began > SplitLasts;
            return new(leaders.Count == 1 || isSplit, $"{leaders.Count} lead");
        });
        if (leaders.Count > 1)
        {
            await work.StopAsync(step, joining);
            throw new StalledException(
                $"{Names.And(leaders.Select(leader => leader.Name))} lead an ensemble each, so the newcomers were stopped");
        }
    }

    private Task ConfirmAsync(MemberStep step, List<INode> voters, string hint)
    {
        var wanted = voters.Select(voter => voter.Node.Id).Order().ToList();
        return work.UntilAsync(step, $"every running voter to have the participants {string.Join(", ", wanted)}", async token =>
        {
            foreach (var voter in voters.Where(work.IsUp))
            {
                var listed = await MemberStatus.ParticipantsAsync(voter.Endpoint, token);

                // ZooKeeper 3.4 lists none. It has read them from its file, and serves.
                if (listed is null || (listed.Count > 0 && !listed.SequenceEqual(wanted)))
                {
                    var seen = listed is null ? "doesn't serve" : $"has {string.Join(", ", listed)}";
                    return new(false, $"{voter.Name} {seen}{hint}");
                }
            }

            return new(true, "");
        });
    }

    private QuorumList ListOf(List<INode> voters) => new(voters.ConvertAll(voter => voter.Name), work.IsDynamic);
}
