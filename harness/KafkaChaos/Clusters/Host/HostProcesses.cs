using System.Collections.Concurrent;
using System.Diagnostics;
using KafkaChaos.Model;

namespace KafkaChaos.Clusters;

/// <summary>Runs commands on the user's machine. It is the only way there, and runs only what the user has agreed to.</summary>
/// <param name="guard">Program and arguments of a <see cref="CommandGuard"/>.</param>
/// <param name="agreed">What the user has typed, or has been shown and has agreed to.</param>
internal sealed class HostProcesses(IReadOnlyList<string> guard, IReadOnlyList<HostCommand> agreed)
{
    private readonly ConcurrentDictionary<int, GuardedCommand> _running = [];
    private int _lastNumber;

    /// <summary>It refuses every command until the user has agreed to some. No file can set it.</summary>
    public static HostProcesses Current { get; set; } = new([], []);

    /// <summary>Asks the user's machine, whether that is this one or a <see cref="LinkedMachine"/>.</summary>
    /// <exception cref="EnvironmentException">A command is not agreed to, or its folder is missing.</exception>
    public static async Task<T> AskAsync<T>(HostRequest request) => LinkedMachine.Current is { } user
        ? await user.AskAsync<T>(new LinkRequest.OnHost(request), CancellationToken.None)
        : (T)await AnswerHereAsync(request);

    public static Task<object> AnswerHereAsync(HostRequest request) => Current.AnswerAsync(request);

    /// <summary>Refuses before anything starts what would be refused later.</summary>
    /// <exception cref="EnvironmentException">A command is not agreed to, or its folder is missing.</exception>
    public static void Require(TeamService service)
    {
        foreach (var command in LinkedMachine.Current is null ? HostCommand.AllOf(service) : [])
        {
            Current.Require(command);
        }
    }

    public async Task<object> AnswerAsync(HostRequest request) => request switch
    {
        HostRequest.Start start => Start(start.Command),
        HostRequest.Read read => await ReadAsync(read.Number),
        HostRequest.Apply apply => Apply(apply),
        HostRequest.FindUsers find => FindUsers(find),
    };

    private void Require(HostCommand command)
    {
        if (!agreed.Any(command.RunsTheSameAs))
        {
            throw new EnvironmentException(
                "The scenario has a command for this machine, and nobody has agreed to it.",
                command.Folder,
                Harmless.Command(UserCommand.Text(command.Words)),
                "a typed yes, or --yes",
                $"run the scenario with {ToolName.Here} run, which shows its commands and asks");
        }

        if (!Directory.Exists(command.Folder))
        {
            throw new EnvironmentException(
                "The folder of a command is missing.", command.Folder, "no such folder", "a folder", "correct the key folder");
        }
    }

    private int Start(HostCommand command)
    {
        Require(command);
        var number = Interlocked.Increment(ref _lastNumber);
        _running[number] = new(guard, command);
        return number;
    }

    private async Task<HostOutput> ReadAsync(int number)
    {
        var output = await _running[number].ReadAsync();
        if (output.ExitCode is not null && _running.TryRemove(number, out var ended))
        {
            ended.Dispose();
        }

        return output;
    }

    /// <returns>False if the command had ended.</returns>
    private bool Apply(HostRequest.Apply request)
    {
        var command = _running.GetValueOrDefault(request.Number);
        command?.Apply(request.Fault);
        return command is not null;
    }

    // A command for the output or the set-up may use Kafka, too.
    private PortUsers FindUsers(HostRequest.FindUsers request)
    {
        var (owners, table) = new SocketTable(request.KafkaPorts, request.InputPort).ReadAround(ProcessTable.Read);
        var own = _running.GetValueOrDefault(request.Number)?.Family.MembersIn(table) ?? [];
        var known = _running.Values.SelectMany(command => command.Family.MembersIn(table)).ToHashSet();
        var connections = owners.Where(owner => !owner.IsListener && own.Contains(owner.Process)).DistinctBy(owner => owner.Socket);
        var strangers = owners.Where(owner => !known.Contains(owner.Process)).Select(owner => owner.ToString());
        return new(connections.Count(), [.. strangers.Distinct()]);
    }
}
