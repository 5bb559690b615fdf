using System.Globalization;
using KafkaChaos.Clusters;

namespace KafkaChaos.Tool;

/// <summary>Has the user's own commands do it, such as <c>ssh {host} sudo systemctl stop kafka</c>.</summary>
/// <param name="commands">By what they do.</param>
internal sealed class CommandControl(IReadOnlyDictionary<Fault, CommandTemplate> commands) : INodeControl
{
    private Action<ControlledNode, int> _report = (_, _) => { };

    public string Means => string.Join(", ", commands.Values.Select(command => command.Program).Distinct());

    public IReadOnlySet<Fault> Faults { get; } = commands.Keys.ToHashSet();

    public IEnumerable<string> Cautions => commands.Values.SelectMany(UserCommand.UnsetVariables).Distinct()
        .Select(name => $"${{{name}}} has no value here, so it is left to the shell that your command starts.");

    public string? Refusal(Fault fault) => fault == Fault.Isolate ? "only nodes that are containers or pods can be isolated, by compose, containers or kubernetes in place of faults" : null;

    /// <summary>Without a look at the hosts: each would need another command.</summary>
    public Task FindAsync(IReadOnlyList<ControlledNode> nodes, CancellationToken token)
    {
        UserCommand.Require([.. commands.Values], "breaks or heals nodes", "cluster.faults");
        return Task.CompletedTask;
    }

    /// <summary>Only the undos are needed now, and only their programs and variables.</summary>
    public Task FindBrokenAsync(IReadOnlyList<ControlledNode> nodes, CancellationToken token)
    {
        var undos = commands.Where(command => command.Key.IsUndo()).Select(command => command.Value);
        UserCommand.Require([.. undos], "heals nodes", "cluster.faults");
        return Task.CompletedTask;
    }

    public void ReportProcessesTo(Action<ControlledNode, int> report) => _report = report;

    public Task DoAsync(Fault fault, ControlledNode node, TimeSpan patience, CancellationToken token)
    {
        var limits = fault.IsUndo()
            ? new CommandLimits(patience) { MayStay = fault == Fault.Start }
            : new CommandLimits(patience) { Starting = process => _report(node, process) };
        return UserCommand.RunAsync(Fill(fault, node), $"{FaultKind.Of(fault).Key} {node}", limits, token);
    }

    public Task<ProcessState?> StateAsync(ControlledNode node, CancellationToken token) => Task.FromResult<ProcessState?>(null);

    public string CommandOf(Fault fault, ControlledNode node) => Fill(fault, node).Text;

    public string Shown(string command) => UnhealedRun.Shortened(command);

    public void Dispose()
    {
    }

    private FilledCommand Fill(Fault fault, ControlledNode node) => commands[fault].For(new Dictionary<string, string>
    {
        ["host"] = node.Host,
        ["node"] = node.Name,
        ["id"] = node.Id.ToString(CultureInfo.InvariantCulture),
        ["service"] = node.Service,
    });
}
