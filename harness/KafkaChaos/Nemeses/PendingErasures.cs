using System.Collections.Concurrent;
using KafkaChaos.Clusters;
using KafkaChaos.Histories;

namespace KafkaChaos.Nemeses;

/// <summary>The voters that are to erase their metadata at their next start, until their logs show it.</summary>
internal sealed class PendingErasures(Recorder recorder)
{
    // The line is among the first of a new container, and Java may have logged its whole configuration since.
    private const int LogLines = 10_000;

    private readonly ConcurrentDictionary<INode, int> _steps = new();

    public TimeSpan Timeout { get; set; } = TimeSpan.FromSeconds(30);

    public void Expect(int step, INode node) => _steps[node] = step;

    /// <summary>Records the erasure of a node that was just started, if one is due.</summary>
    /// <exception cref="FaultException">The node did not show it.</exception>
    public async Task ProveAsync(INode node, CancellationToken cancellationToken)
    {
        if (!_steps.TryRemove(node, out var step))
        {
            return;
        }

        try
        {
            await Wait.UntilAsync($"{node.Name} to erase its metadata", Timeout, PollAsync, cancellationToken);
        }
        catch (WaitException)
        {
            throw new FaultException($"{node.Name} was not seen to erase its old metadata")
            {
                Remedy = "read its log in the run folder",
            };
        }

        recorder.Record(new VoterErased(step, node.Name) { At = recorder.Now });

        async Task<Look> PollAsync(CancellationToken token)
        {
            var log = await node.LastLinesAsync(LogLines, token);
            return new(log.Any(line => line.Text == NodeConfiguration.ErasedLine), "its log doesn't say so");
        }
    }
}
