using System.Collections.Concurrent;
using System.Text.RegularExpressions;
using KafkaChaos.Clusters;
using KafkaChaos.Histories;
using KafkaChaos.Model;

namespace KafkaChaos.Nemeses;

/// <summary>Damages the files of stopped nodes, starts these nodes, and repairs those that refuse to start.</summary>
/// <remarks>A node that comes to serve is never repaired: what it made of the damage is what the checks must see.</remarks>
/// <param name="cluster">Where the nodes are.</param>
/// <param name="starter">Starts nodes, and says when they serve.</param>
/// <param name="undamaged">Starts the nodes of which nobody has to see whether they refuse.</param>
/// <param name="states">Says which nodes are without power.</param>
/// <param name="recorder">Gets what was seen.</param>
internal sealed class DamageFaults(
    ICluster cluster, SupervisedStart starter, NodeStarter undamaged, NodeStates states, Recorder recorder)
{
    private const int LogLines = 1000;
    private const int MostNamed = 3;
    private const int LongestError = 200;

    // The nodes that have not served since their damage, and whether each has refused to start.
    private readonly ConcurrentDictionary<INode, bool> _damaged = new();

    private INodeFiles Files => cluster.Files ?? throw new FaultException("no file can be damaged here");

    public bool IsDamaged(INode node) => _damaged.ContainsKey(node);

    /// <exception cref="EnvironmentException">A node has no such file.</exception>
    public Task DamageAsync(Injection due, CancellationToken token) => Task.WhenAll(due.Nodes.Select(async node =>
    {
        var sent = recorder.Now;
        if (states[node.Name].HasFlag(NodeState.Off))
        {
            await cluster.Power!.AwaitDisksAsync(due.Step, [node], token);
        }

        var damage = due.Required<FaultOptions.FileDamage>();
        var changes = await Files.DamageAsync(due.Step, node, damage, IsDamaged(node), token);
        _damaged[node] = false;
        if (damage.IsOfCheckpoint)
        {
            starter.OnProbation[node] = true;
        }

        Record(changes);

        var more = changes.Count > MostNamed ? $"; {changes.Count - MostNamed} more files" : "";
        var proof = string.Join("; ", changes.Take(MostNamed).Select(change => change.Describe())) + more;
        recorder.Record(new FaultApplied(due.Step, Fault.Damage, node.Name, sent, recorder.Now, recorder.Now, proof) { At = recorder.Now });
    }));

    /// <summary>Starts any nodes. One that refuses its damaged files stays down, and the run goes on.</summary>
    /// <exception cref="NotServingException">A node does not serve for another reason.</exception>
    public Task StartAsync(Injection due, CancellationToken token) => Task.WhenAll(due.Nodes.Select(async node =>
    {
        var sent = recorder.Now;
        var waits = due.Options is not FaultOptions.Replacement { WaitForInSync: false };
        var (started, seen) = await StartAsync(due.Step, node, waits, token);
        recorder.Record(new FaultApplied(due.Step, Fault.Start, node.Name, sent, recorder.Now, started, seen)
        {
            At = recorder.Now,
            Unready = undamaged.IsUnready(node),
        });
    }));

    /// <summary>The same for one node, without a record of the step.</summary>
    /// <exception cref="NotServingException">It does not serve for another reason.</exception>
    public Task<(TimeSpan Started, string Seen)> StartAsync(int step, INode node, bool waitsForSlowDisk, CancellationToken token) =>
        IsDamaged(node) ? TryStartAsync(step, node, token) : undamaged.StartAsync(node, waitsForSlowDisk, token);

    /// <exception cref="NotServingException">A node does not serve even with its original files.</exception>
    public Task RepairAsync(Injection due, Func<INode, FaultRequested> request, CancellationToken token) =>
        Task.WhenAll(due.Nodes.Select(async node =>
        {
            var sent = recorder.Now;
            var (started, seen) = (sent, "it runs, so there is nothing to repair");
            if (!_damaged.GetValueOrDefault(node) && !(await node.StateAsync(token)).Running)
            {
                (started, seen) = await TryStartAsync(due.Step, node, token);

                // The time that recovery may take begins anew, because an operator acts only now.
                if (IsDamaged(node))
                {
                    recorder.Record(request(node));
                }
            }

            if (Forget(node))
            {
                var restored = await Files.RestoreAsync(due.Step, node, token);
                Record(restored);
                (started, seen) = await starter.StartAsync(node, token);
                seen = $"{restored.Count} original {(restored.Count == 1 ? "file" : "files")} put back; {seen}";
            }

            recorder.Record(new FaultApplied(due.Step, Fault.Repair, node.Name, sent, recorder.Now, started, seen) { At = recorder.Now });
        }));

    /// <summary>The innermost exception of the first error in a log that has one, or else its first error; null if it has none.</summary>
    internal static string? ErrorIn(IReadOnlyList<string> log)
    {
        var errors = log.Index().Where(line => ErrorLine.IsMatch(line.Item)).ToList();
        var found = errors.Select(error => ExceptionAfter(error.Index)).FirstOrDefault(match => match is not null)
            ?? errors.Select(error => ErrorLine.Match(error.Item)).FirstOrDefault();
        var text = found?.Groups["text"].Value.Trim();
        return text?.Length > LongestError ? $"{text[..LongestError]}..." : text;

        Match? ExceptionAfter(int index) => log.Skip(index + 1)
            .TakeWhile(line => !line.StartsWith('['))
            .Select(line => ExceptionLine.Match(line))
            .LastOrDefault(match => match.Success);
    }

    private async Task<(TimeSpan Started, string Seen)> TryStartAsync(int step, INode node, CancellationToken token)
    {
        try
        {
            undamaged.Forget(node);
            var served = await starter.StartAsync(node, token);
            Forget(node);
            return served;
        }
        catch (NotServingException exited) when (exited.ExitCode is { } code && IsDamaged(node))
        {
            _damaged[node] = true;
            var started = (await node.StateAsync(token)).Started;
            var log = (await node.LastLinesAsync(LogLines, token)).Where(line => line.At >= started).Select(line => line.Text);
            recorder.Record(new StartRefused(step, node.Name, code) { At = recorder.Now, Error = ErrorIn([.. log]) });
            return (recorder.OnClock(started), $"it refused to start on its damaged files, exit code {code}");
        }
    }

    /// <returns>Whether the node had damaged files until now.</returns>
    private bool Forget(INode node)
    {
        starter.OnProbation.TryRemove(node, out _);
        return _damaged.TryRemove(node, out _);
    }

    private void Record(IEnumerable<FileChanged> changes)
    {
        foreach (var change in changes)
        {
            recorder.Record(change with { At = recorder.Now });
        }
    }

    // By the pattern that every node is given (LogConfiguration).
    private static Regex ErrorLine => field ??= new(
        @"^\[[^\]]*\] (ERROR|FATAL) \[(?:[^\[\]]|\[[^\]]*\])*\] (?<text>.*)");

    private static Regex ExceptionLine => field ??= new(
        @"^(Caused by: )?([a-z]\w*\.)+(?<text>[\w$]*(Exception|Error)\b.*?)(: null)?\s*$");
}
