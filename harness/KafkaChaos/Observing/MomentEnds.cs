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
    public static void RecordHits(Topology topology, Recorder recorder, string folder)
    {
        var endless =
            from awaited in recorder.Snapshot().Of<MomentAwaited>()
            where awaited.UnseenEnd is not null
            group awaited by (Text: awaited.UnseenEnd!, topology.NodeNamed(awaited.Node!).Kind);
        foreach (var hit in endless.Where(alike => IsLogged(alike.Key.Text, alike.Key.Kind)).SelectMany(alike => alike))
        {
            recorder.Record(hit with { Inside = true, UnseenEnd = null, At = recorder.Now });
        }

        bool IsLogged(string text, NodeKind kind) => topology.Nodes
            .Where(node => node.Kind == kind)
            .Select(node => LogFiles.PathOf(folder, node.Name))
            .Where(File.Exists)
            .SelectMany(path => File.ReadLines(path))
            .Any(line => line.Contains(text, StringComparison.Ordinal));
    }
}
