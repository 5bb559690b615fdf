using System.Text.Json.Serialization;
using KafkaChaos.Model;

namespace KafkaChaos.Clusters;

/// <summary>What a run asks of <see cref="HostProcesses"/>. It is plain data, because the run may be on Docker's machine.</summary>
[JsonDerivedType(typeof(Start), "start")]
[JsonDerivedType(typeof(Read), "read")]
[JsonDerivedType(typeof(Apply), "apply")]
[JsonDerivedType(typeof(FindUsers), "users")]
internal closed record HostRequest
{
    /// <summary>Starts a command, and answers with its number.</summary>
    public sealed record Start(HostCommand Command) : HostRequest;

    /// <summary>Answers with a <see cref="HostOutput"/> as soon as the command has printed or ended.</summary>
    public sealed record Read(int Number) : HostRequest;

    /// <summary>Kills, stops, pauses or resumes all processes of the command.</summary>
    public sealed record Apply(int Number, Fault Fault) : HostRequest;

    /// <summary>Answers with the <see cref="PortUsers"/> of Kafka's ports, and of the port that takes the requests.</summary>
    public sealed record FindUsers(int Number, IReadOnlyList<int> KafkaPorts, int? InputPort) : HostRequest;
}

/// <summary>A command on the user's machine.</summary>
/// <param name="Words">Program and arguments.</param>
/// <param name="Folder">Its working directory.</param>
/// <param name="Variables">On top of the user's own.</param>
internal sealed record HostCommand(IReadOnlyList<string> Words, string Folder, IReadOnlyDictionary<string, string> Variables)
{
    /// <summary>A migration or a query needs the addresses that the service has, unless those are a container's.</summary>
    public static HostCommand OfShell(string line, TeamService service) =>
        new(["sh", "-c", line], service.Folder, service.IsOnHost ? VariablesOf(service) : []);

    /// <summary>All that a service would run there, its own command first.</summary>
    /// <param name="service">Has the commands.</param>
    /// <param name="textOf">Gives each word or line; null for what really runs.</param>
    public static IEnumerable<HostCommand> AllOf(TeamService service, Func<PrivateText, string>? textOf = null)
    {
        textOf ??= text => text.Reveal();
        PrivateText?[] lines = [service.SetUp, service.IsOutputOnHost ? service.OutputCommand : null];
        var ofShell = lines.OfType<PrivateText>().Select(line => OfShell(textOf(line), service));
        var own = new HostCommand([.. service.HostCommand.Select(textOf)], service.Folder, VariablesOf(service));
        return service.IsOnHost ? ofShell.Prepend(own) : ofShell;
    }

    public bool RunsTheSameAs(HostCommand other) => Folder == other.Folder && Words.SequenceEqual(other.Words);

    // GuardedCommand fills their variables in.
    private static Dictionary<string, string> VariablesOf(TeamService service) =>
        service.Environment.ToDictionary(variable => variable.Key, variable => variable.Value.AsWritten());
}

internal sealed record HostLine(string Text, bool IsError);

/// <param name="Lines">What a command has printed since the last request.</param>
/// <param name="ExitCode">Null until it has ended, and all its lines were read.</param>
internal sealed record HostOutput(IReadOnlyList<HostLine> Lines, int? ExitCode);

/// <param name="Connections">How many connections to Kafka the processes of a command hold.</param>
/// <param name="Strangers">Processes that use the ports and belong to no command, such as <c>java (process 4711)</c>.</param>
internal sealed record PortUsers(int Connections, IReadOnlyList<string> Strangers);
