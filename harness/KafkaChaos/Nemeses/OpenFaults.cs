using KafkaChaos.Clusters;
using KafkaChaos.Histories;
using KafkaChaos.Model;

namespace KafkaChaos.Nemeses;

/// <summary>A fault on one node that nothing has ended yet.</summary>
/// <param name="Step">The step that applied it.</param>
internal sealed record OpenFault(int Step, FaultKind Kind, FaultOptions? Options, INode Node);

/// <summary>Keeps lasting faults in force while other steps come to their nodes, and records the proof of that.</summary>
internal sealed class OpenFaults(FaultInjectors injectors, Recorder recorder)
{
    // Nodes are started in parallel, and some in the background.
    private readonly Lock _lock = new();
    private readonly List<OpenFault> _open = [];
    private readonly HashSet<INode> _touched = [];

    /// <summary>Takes note of a step, or of a part of one.</summary>
    public void Take(int step, Fault fault, FaultOptions? options, IReadOnlyList<INode> nodes)
    {
        var kind = FaultKind.Of(fault);
        lock (_lock)
        {
            _touched.UnionWith(nodes);
            _open.RemoveAll(open => nodes.Contains(open.Node) && kind.Ends(open.Kind));
            _open.AddRange(nodes.Where(_ => kind.IsRechecked).Select(node => new OpenFault(step, kind, options, node)));
        }

        foreach (var node in nodes.Where(_ => kind.IsReapplied))
        {
            node.AfterEachStart(() => ReapplyAsync(node));
        }
    }

    /// <summary>Checks the faults that a step is about to end.</summary>
    public async Task CheckBeforeAsync(Fault fault, IReadOnlyList<INode> nodes, CancellationToken cancellationToken)
    {
        var ending = Find(open => nodes.Contains(open.Node) && FaultKind.Of(fault).Ends(open.Kind));
        await Task.WhenAll(ending.Select(open => CheckAsync(open, isLast: true, cancellationToken)));
        lock (_lock)
        {
            _touched.Clear();
            _touched.UnionWith(nodes);
        }
    }

    /// <summary>Checks the faults of earlier steps on all nodes that a step went to.</summary>
    public Task CheckAfterAsync(int step, CancellationToken cancellationToken) => Task.WhenAll(
        Find(open => open.Step != step && _touched.Contains(open.Node))
            .Select(open => CheckAsync(open, isLast: false, cancellationToken)));

    private List<OpenFault> Find(Predicate<OpenFault> matches)
    {
        lock (_lock)
        {
            return _open.FindAll(matches);
        }
    }

    // This can't be cancelled, because a process that has started must not run without its faults.
    private async Task ReapplyAsync(INode node)
    {
        foreach (var open in Find(open => open.Node == node && open.Kind.IsReapplied))
        {
            try
            {
                await injectors[open.Kind.Fault].ReapplyAsync(open, CancellationToken.None);
            }
            // The process may have exited at once. If it runs, the check finds the fault missing.
            catch (EnvironmentException)
            {
            }

            await CheckAsync(open, isLast: false, CancellationToken.None);
        }

        injectors.Starter.NoteStart(node);
    }

    // A check that fails must not keep the run from its undos. The check `bite` reports it.
    private async Task CheckAsync(OpenFault open, bool isLast, CancellationToken cancellationToken)
    {
        try
        {
            if (await injectors[open.Kind.Fault].CheckAsync(open, cancellationToken) is { } reading)
            {
                Record(reading.Holds, reading.Seen);
            }
        }
        catch (EnvironmentException failed)
        {
            await RecordFailureAsync(failed);
        }

        async Task RecordFailureAsync(EnvironmentException failed)
        {
            // A disk is read through its node's process, which may exit just then.
            var hasExited = open.Kind.IsReapplied && await HasExitedAsync(open.Node, cancellationToken);
            Record(hasExited ? true : null, hasExited ? "its process has exited" : $"{failed.What} {failed.Seen}");
        }

        void Record(bool? holds, string seen) => recorder.Record(new FaultChecked(open.Step, open.Kind.Fault, open.Node.Name, seen)
        {
            At = recorder.Now,
            Holds = holds,
            Last = isLast ? true : null,
        });
    }

    private static async Task<bool> HasExitedAsync(INode node, CancellationToken cancellationToken)
    {
        try
        {
            return !await DiskFaults.RunsOnAsync(node, TimeSpan.FromSeconds(1), cancellationToken);
        }
        catch (EnvironmentException)
        {
            return false;
        }
    }
}
