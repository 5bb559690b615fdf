using KafkaChaos.Histories;
using KafkaChaos.Model;

namespace KafkaChaos.Observing;

/// <summary>Tells a moment that a fault cut short from one whose <c>until</c> is mistyped. Neither has an end.</summary>
internal static class MomentEnds
{
    /// <summary>Records each such step as a hit if a node of the same software logged that text at any time.</summary>
    /// <param name="topology">Knows of which kind a node is.</param>
    /// <param name="recorder">Has the moments.</param>
    /// <param name="folder">With the nodes' whole logs.</param>
    /// <param name="token">Ends the search.</param>
    public static async Task RecordHitsAsync(Topology topology, Recorder recorder, string folder, CancellationToken token)
    {
        var endless =
            from awaited in recorder.Snapshot().Of<MomentAwaited>()
            where awaited.UnseenEnd is not null
            group awaited by (Text: awaited.UnseenEnd!, topology.NodeNamed(awaited.Node!).Kind);
        var logged = endless.ToAsyncEnumerable().Where((alike, cancelled) => IsLoggedAsync(alike.Key.Text, alike.Key.Kind, cancelled));
        await foreach (var hit in logged.SelectMany(alike => alike.AsEnumerable()).WithCancellation(token))
        {
            recorder.Record(hit with { Inside = true, UnseenEnd = null, At = recorder.Now });
        }

        ValueTask<bool> IsLoggedAsync(string text, NodeKind kind, CancellationToken cancelled) => topology.Nodes
            .Where(node => node.Kind == kind && File.Exists(LogFiles.PathOf(folder, node.Name)))
            .ToAsyncEnumerable()
            .SelectMany(node => File.ReadLinesAsync(LogFiles.PathOf(folder, node.Name), cancelled))
            .AnyAsync(line => line.Contains(text, StringComparison.Ordinal), cancelled);
    }
}
