using KafkaChaos.Agents;
using KafkaChaos.Histories;

namespace KafkaChaos.Clusters;

/// <summary>By the agents: fills, wipes, stalls and slows the file systems that they made for the nodes.</summary>
/// <param name="agents">Do it.</param>
/// <param name="recorder">Has the run's clock.</param>
internal sealed class AgentDisks(RunAgents agents, Recorder recorder) : IDisks, IDiskHolds, IDiskProbe
{
    public async Task<DiskRoom> FillAsync(int step, INode node, CancellationToken token) =>
        Room(await DoAsync(step, node, own => new AgentRequest.FillDisk(own.Name, own.Group), token));

    public async Task<DiskRoom> EmptyAsync(int step, INode node, CancellationToken token) =>
        Room(await DoAsync(step, node, own => new AgentRequest.EmptyDisk(own.Name, own.Group), token));

    public async Task<(string? Before, string? After)> WipeAsync(int step, INode node, CancellationToken token)
    {
        var answer = await DoAsync(step, node, own => new AgentRequest.WipeDisk(own.Name), token);
        return (answer.FileSystemBefore, answer.FileSystemAfter);
    }

    public async Task<(TimeSpan Done, string Device)> HoldAsync(int step, INode node, DiskHold hold, CancellationToken token)
    {
        var answer = await DoAsync(step, node, own => RequestOf(hold, own), token);
        return (recorder.OnClock(answer.Done), answer.Devices[node.Name]);
    }

    public async Task<(string Thread, TimeSpan Waited, string? Function)?> FindWaitingAsync(
        INode node, TimeSpan least, CancellationToken token)
    {
        var request = new AgentRequest.FindWaiting(((ClusterNode)node).Group, (long)least.TotalNanoseconds);
        var answers = await agents.LookAsync([(ClusterNode)node], _ => request, token);
        return answers.Values.Single().Waiting is { } found ? (found.Name, HistoryFormat.Time(found.Waited), found.Function) : null;
    }

    // What waited goes on while the agent still answers, so the release counts from its beginning.
    public async Task<TimeSpan> ReleaseAsync(int step, INode node, CancellationToken token) =>
        recorder.OnClock((await DoAsync(step, node, own => new AgentRequest.ReleaseDisk(own.Name), token)).Began);

    public Task<FaultReading> CheckFullAsync(INode node, CancellationToken cancellationToken) =>
        agents.CheckAsync(node, own => new AgentRequest.CheckBallast(own.Name, own.Group), cancellationToken);

    public Task<FaultReading> CheckHeldAsync(INode node, DiskHold hold, CancellationToken cancellationToken) =>
        agents.CheckAsync(node, own => new AgentRequest.CheckHold(RequestOf(hold, own)), cancellationToken);

    private static AgentRequest.HoldDisk RequestOf(DiskHold hold, ClusterNode node) =>
        new(node.Name, node.Group, hold.Freezes, hold.WritesPerSecond);

    private async Task<AgentAnswer> DoAsync(int step, INode node, Func<ClusterNode, AgentRequest> request, CancellationToken token) =>
        (await agents.DoAsync(step, [(ClusterNode)node], own => request(own[0]), token)).Values.Single();

    private DiskRoom Room(AgentAnswer answer) => new(recorder.OnClock(answer.Done), answer.Filled, answer.RoomBefore, answer.RoomAfter);
}
