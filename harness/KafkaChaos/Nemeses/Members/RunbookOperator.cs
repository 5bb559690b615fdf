using KafkaChaos.Clusters;
using KafkaChaos.Model;
using KafkaChaos.Probing;

namespace KafkaChaos.Nemeses;

/// <summary>Does what a part of a runbook says, and waits for nothing that it doesn't say.</summary>
internal sealed class RunbookOperator(MemberWork work, MemberStep step, RunbookPart part, RunbookShell shell, RunbookFiles files)
{
    // Kafka's tools take this long to give up on a node.
    private static readonly TimeSpan ToolTimeout = TimeSpan.FromSeconds(60);

    // One poll of a node may time out on a busy machine.
    private static readonly TimeSpan PollerLag = TimeSpan.FromSeconds(3);

    // A tool takes seconds of processor time, which a starting node needs more.
    private static readonly TimeSpan PauseDuringStart = TimeSpan.FromSeconds(5);

    private List<INode> _starting = [];
    private Task _start = Task.CompletedTask;

    /// <summary>Is told of each node that a restart has brought back: its name, when that began, and what was done.</summary>
    public Action<string, TimeSpan, string> Restarted { get; init; } = (_, _, _) => { };

    /// <summary>May act between two nodes of a rolling restart.</summary>
    public IReadOnlyList<IStepHooks> Extensions { get; init; } = [];

    public async Task WriteFilesAsync()
    {
        foreach (var (name, text) in part.Files)
        {
            var path = ShellText.Quoted($"{NodeConfiguration.Folder}/{name}");
            await ApacheTools.WriteAsync(Workstation(NodeKind.Kafka), path, text, step.Token);
        }
    }

    /// <exception cref="FaultException">A command failed, or a check did not hold.</exception>
    /// <exception cref="WaitException">A check that is repeated did not come to hold.</exception>
    public async Task FollowAsync(IEnumerable<Instruction> instructions)
    {
        foreach (var instruction in instructions)
        {
            List<INode> nodes = [.. instruction.Nodes.Select(work.Cluster.Named)];
            await (instruction switch
            {
                Instruction.Shell command => ExecuteAsync(command, step.Token),
                Instruction.OnlyIf branch => BranchAsync(branch),
                Instruction.Copy copy =>
                    EachAsync(nodes, node => files.CopyAsync(work.Cluster.Named(copy.From), node, step.Token)),
                Instruction.Edit edit => EachAsync(nodes, node => files.EditAsync(node, shell.Fill(edit), step.Token)),
                Instruction.Backup backup => EachAsync(nodes, node => files.BackUpAsync(node, backup.Name, step.Token)),
                Instruction.Restore backup => EachAsync(nodes, node => files.RestoreAsync(node, backup.Name, step.Token)),
                Instruction.Start start => StartAsync(nodes, start.Waits),
                Instruction.Stop => StopAsync(nodes),
                Instruction.Restart restart => RestartAsync(nodes, restart),
                _ => Task.CompletedTask,
            });
        }
    }

    /// <param name="restart">As it is printed.</param>
    /// <param name="nodes">Its nodes.</param>
    /// <param name="found">The output of its command that finds the leader or the controller, who goes last.</param>
    public static IEnumerable<INode> OrderOf(Instruction.Restart restart, IEnumerable<INode> nodes, IReadOnlyList<string> found) =>
        (restart.Controller, found) switch
        {
            (null, _) => nodes.Index().OrderBy(node => found.ElementAtOrDefault(node.Index) == "Mode: leader").Select(node => node.Item),
            (_, [var id]) => nodes.OrderBy(node => $"{node.Node.Id}" == id),
            var (finder, _) => throw new FaultException($"{finder.Lines[0]} printed no controller"),
        };

    private static async Task EachAsync<T>(IEnumerable<T> items, Func<T, Task> action)
    {
        foreach (var item in items)
        {
            await action(item);
        }
    }

    private async Task ExecuteAsync(Instruction.Shell command, CancellationToken token)
    {
        foreach (var node in command.Nodes.Count > 0 ? command.Nodes.Select(work.Cluster.Named) : [Workstation(command.Tools)])
        {
            if (command.Prints is { } expected)
            {
                await CheckAsync(node, command, [.. expected.Select(shell.Fill)], token);
            }
            else if (work.IsUp(node))
            {
                await RunAsync(node, command);
            }
            else
            {
                files.RunBeforeStart(node, shell.CommandOf(node, command));
            }
        }
    }

    private async Task<IReadOnlyList<string>> RunAsync(INode node, Instruction command)
    {
        var output = await shell.RunAsync(node, command, step.Token);
        return output.Failure is null || command is Instruction.Shell { MayFail: true }
            ? output.Lines
            : throw new FaultException($"in {part.Title}, {string.Join("; ", command.Lines)} failed on {node.Name}, and printed {output}");
    }

    private async Task CheckAsync(INode node, Instruction.Shell check, List<string> expected, CancellationToken token)
    {
        var subject = $"the check \"{shell.Fill(check.Text)}\" of {part.Title}";
        if (check.Repeats)
        {
            await Wait.UntilAsync(subject, work.RecoveryTimeout + ToolTimeout, PollAsync, token);
        }
        else if (await PollAsync(token) is { Holds: false } failed)
        {
            // The node that only lends its tools to a check is not to blame.
            var where = check.Nodes.Count > 0 ? $" on {node.Name}" : "";
            throw new FaultException($"{subject} failed{where}: {failed.Seen}") { Remedy = check.Otherwise };
        }

        async Task<Look> PollAsync(CancellationToken cancellationToken)
        {
            var output = await shell.RunAsync(node, check, cancellationToken);
            if (!output.Is(expected) && step.Fault.IsStageOfUpgrade())
            {
                await Task.WhenAny(_start, Task.Delay(PauseDuringStart, cancellationToken));
            }

            return new(output.Is(expected), $"it printed {output} in place of [{string.Join("; ", expected)}]");
        }
    }

    private async Task BranchAsync(Instruction.OnlyIf branch) =>
        await FollowAsync((await RunAsync(Workstation(branch.Tools), branch)).Count > 0 ? branch.Then : []);

    private async Task StopAsync(List<INode> nodes)
    {
        await EachAsync(nodes, node => files.KeepAsync(node, step.Token));
        await work.StopAsync(step, nodes);
    }

    private async Task RestartAsync(List<INode> nodes, Instruction.Restart restart)
    {
        var finder = restart.Modes ?? restart.Controller;
        var found = finder is null ? [] : await RunAsync(Workstation(finder.Tools), finder);
        foreach (var (place, node) in OrderOf(restart, nodes, found).Index())
        {
            var (began, software) = (work.Recorder.Now, node.Software);
            await work.StopAsync(step, [node]);
            if (restart.Release is { } version)
            {
                await work.Cluster.Releases!.ReplaceAsync(node, new(node.Node.Kind, version), null, step.Token);
            }

            await StartAsync([node], restart.Waits);
            var replaced = restart.Release is null ? "" : $"{software} replaced by {node.Software}, ";
            Restarted(node.Name, began, $"stopped, {replaced}serves again");
            var due = place < nodes.Count - 1 ? Extensions : [];
            await EachAsync(due, hooks => hooks.BetweenNodesAsync(step.Index, node, step.Token));
        }

        await FollowAsync(restart.Election is { } election ? [election] : []);
    }

    // The run's own wait for a node goes on beside the printed ones. Before them, it would hide that they are too weak.
    private async Task StartAsync(List<INode> nodes, IReadOnlyList<Instruction.Shell> waits)
    {
        using var failed = CancellationTokenSource.CreateLinkedTokenSource(step.Token);
        _starting = nodes;
        _start = work.StartAsync(step with { Token = failed.Token }, nodes);
        Task[] both = [_start, WaitAsPrintedAsync(nodes, waits, failed.Token)];
        try
        {
            await await Task.WhenAny(both);
            await Task.WhenAll(both);
        }
        catch (WaitException)
        {
            // If a node doesn't get ready, its own words say more than the check's.
            await _start;
            throw;
        }
        finally
        {
            await failed.CancelAsync();
            await Task.WhenAll(both).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            _starting = [];
        }
    }

    private async Task WaitAsPrintedAsync(List<INode> nodes, IReadOnlyList<Instruction.Shell> waits, CancellationToken token)
    {
        await EachAsync(waits, check => ExecuteAsync(check, token));

        // Nothing relies yet on the controllers that a migration starts together.
        var needed = nodes.Where(node => !node.Node.IsController || work.Cluster.Metadata == MetadataMode.KRaft);
        var readiness = new Readiness(work.Cluster, work.Metadata);
        await EachAsync(needed, node => Wait.UntilAsync(
            $"{node.Name} to be ready, as the checks of {part.Title} said that it is",
            PollerLag,
            cancellationToken => readiness.LookAsync(node, cancellationToken),
            token));
    }

    // Only brokers have a client's login. The choice is stable, because a stage keeps its files there.
    private INode Workstation(NodeKind tools) => work.Cluster.AllNodes
        .Where(node => node.Node.Kind == tools && (work.IsUp(node) || _starting.Contains(node)))
        .MinBy(node => (!node.Node.IsBroker, _starting.Contains(node)))
        ?? throw new FaultException($"no {tools} node runs, so there is no place for the commands of {part.Title}");
}
