using System.Text.RegularExpressions;
using KafkaChaos.Clusters;
using KafkaChaos.Planning;
using KafkaChaos.Probing;

namespace KafkaChaos.Nemeses;

/// <summary>Changes the voters of KRaft's dynamic quorum, one at a time.</summary>
internal sealed class KRaftVoters(MemberWork work) : IVoterChanges
{
    public async Task MakeDynamicAsync(MemberStep step)
    {
        var asked = work.AnyUp(work.Voters, "controller");
        if (!work.IsDynamic)
        {
            await work.Tools.RunAsync(asked, ToolCall.MakeDynamic(asked.ControllerEndpoint), step.Token);
        }

        await work.UntilAsync(step, "kraft.version to be finalized at level 1", async token =>
        {
            var features = await work.Tools.TryAsync(asked, ToolCall.DescribeFeatures(asked.ControllerEndpoint), token);
            return new(DynamicLevel.IsMatch(features.Output), features.Gist);
        });
        work.IsDynamic = true;
    }

    public async Task ChangeAsync(MemberStep step, IReadOnlyList<INode> joining, IReadOnlyList<INode> leaving)
    {
        foreach (var node in joining)
        {
            await AddAsync(step, node);
        }

        foreach (var node in leaving)
        {
            await RemoveAsync(step, node);
        }

        await work.QuorumWholeAsync(step);
    }

    /// <summary>Finds a voter's directory id in the output of <c>describe --replication</c>.</summary>
    /// <exception cref="FaultException">It lists no such voter.</exception>
    internal static string DirectoryOf(int id, string description) =>
        description.Split('\n').Select(line => line.Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries))
            .FirstOrDefault(columns => columns is [var node, _, .., "Leader" or "Follower"] && node == $"{id}")?[1]
        ?? throw new FaultException($"kafka-metadata-quorum.sh lists no voter {id}: {description.Trim()}");

    private async Task AddAsync(MemberStep step, INode node)
    {
        // A combined node may run as a broker already.
        if (!work.Members.Nodes.Contains(node.Name))
        {
            await work.StartAsync(step, [node], work.Announced);
        }

        var asked = work.AnyUp(work.Voters, "controller");
        var call = ToolCall.AddController(asked.ControllerEndpoint, KafkaConfiguration.File);
        await RequestAsync(step, node, call, [.. work.Voters, node]);
    }

    private async Task RemoveAsync(MemberStep step, INode node)
    {
        var staying = work.Voters.FindAll(voter => voter != node);
        var asked = work.AnyUp(staying, "other controller");
        var describe = ToolCall.DescribeQuorum(ToolCall.ByController, asked.ControllerEndpoint);
        var directory = DirectoryOf(node.Node.Id, await work.Tools.RunAsync(asked, describe, step.Token));
        await RequestAsync(step, asked, ToolCall.RemoveController(asked.ControllerEndpoint, node.Node.Id, directory), staying);
        await work.StopAsync(step, node.Node.IsBroker ? [] : [node]);
    }

    // Without a live majority of the new voters, the change is never committed and the tool waits in vain. It takes
    // effect all the same, which only the leader can tell before it resigns.
    private async Task RequestAsync(MemberStep step, INode node, ToolCall call, List<INode> voters)
    {
        var canCommit = voters.Count(work.IsUp) >= Quorum.Majority(voters.Count);
        using var confirmed = CancellationTokenSource.CreateLinkedTokenSource(step.Token);
        Task request = work.Tools.RunAsync(node, call, confirmed.Token);
        try
        {
            await (canCommit ? request : Task.CompletedTask);
            await ConfirmAsync(step, voters);
            work.BecomeVoters(voters);
        }
        finally
        {
            await confirmed.CancelAsync();
            await request.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    private Task ConfirmAsync(MemberStep step, List<INode> voters)
    {
        var wanted = voters.Select(voter => voter.Node.Id).Order().ToList();
        var asked = work.Voters.Union(voters).Where(work.IsUp).ToList();
        return work.UntilAsync(step, $"the leader to have the voters {string.Join(", ", wanted)}", async token =>
        {
            var answers = await Task.WhenAll(asked.Select(node => QuorumDescription.AskAsync(node.ControllerEndpoint, token)));
            var seen = answers.OfType<QuorumDescription>().MaxBy(quorum => quorum.Epoch)?.Voters
                .Select(voter => voter.Id).Order();
            return new(seen?.SequenceEqual(wanted) == true, seen is null ? "nobody leads" : $"it has {string.Join(", ", seen)}");
        });
    }

    private static Regex DynamicLevel => field ??= new(@"kraft\.version\s.*FinalizedVersionLevel: [1-9]");
}
