using System.Text;
using KafkaChaos.Clusters;
using KafkaChaos.Model;
using KafkaChaos.Planning;

namespace KafkaChaos.Nemeses;

/// <summary>How a runbook's command ended.</summary>
/// <param name="Lines">Its standard output without empty lines, and with single spaces between the words.</param>
/// <param name="Failure">Its exit code and its errors; null if it succeeded.</param>
internal sealed record ShellOutput(IReadOnlyList<string> Lines, string? Failure)
{
    private const int MostLines = 12;

    public static ShellOutput Of(string output, string? failure)
    {
        var lines = output.Split('\n').Select(line => string.Join(' ', line.Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries)));
        return new([.. lines.Where(line => line.Length > 0)], failure);
    }

    public bool Is(IEnumerable<string> expected) =>
        Lines.Order(StringComparer.Ordinal).SequenceEqual(expected.Order(StringComparer.Ordinal));

    public override string ToString() => (Lines.Count == 0 ? "nothing" : $"[{string.Join("; ", Lines.Take(MostLines))}]")
        + (Failure is null ? "" : $" ({new ToolResult(false, Failure).Gist})");
}

/// <summary>The operator's shell in a rehearsal: bash in a node's container, whose network leads nowhere else.</summary>
/// <param name="cluster">Every placeholder stands for one of its containers.</param>
/// <param name="throttle">What the operator chooses for a reassignment.</param>
/// <param name="clusterId">Null if the run has chosen it.</param>
internal sealed class RunbookShell(ICluster cluster, long throttle, string? clusterId = null)
{
    // Images have Apache's jars, but not all have its scripts, or nc. Releases differ in a script's main class.
    private const string Functions = """
        apache() {
          local found=/tmp/$1.class class
          [ -s "$found" ] || for class in $2; do
            [ "$class" = "${2##* }" ] || "${java[@]}" --dry-run "$class" >/dev/null 2>&1 && echo "$class" >"$found" && break
          done
          "${java[@]}" "$(<"$found")" "${@:3}"
        }
        zkCli.sh() { "${java[@]}" org.apache.zookeeper.ZooKeeperMain "$@"; }
        zookeeper-shell.sh() (
          java+=($KAFKA_OPTS) main=org.apache.zookeeper.ZooKeeperMain
          apache zookeeper-shell.sh "${main}WithTlsSupportForKafka $main" -server "$@"
        )
        nc() { timeout "$2" bash -c 'exec 3<>"/dev/tcp/$0/$1" && cat >&3 && cat <&3' "$3" "$4" || [ $? = 1 ]; }
        """;

    // A command may hide its errors, and a missing program would then look like a check that doesn't hold.
    private const string TellMissingPrograms = """
        exec 9>&2
        command_not_found_handle() { echo "$1: command not found" >&9; return 127; }
        """;

    private readonly Dictionary<string, string> _values = ValuesOf(cluster, throttle, clusterId);

    public static string ConfigOf(INode node) =>
        node.Node.Kind == NodeKind.Kafka ? KafkaConfiguration.File : NodeConfiguration.ZooKeeperFile;

    /// <summary>Lines of bash that define Apache's scripts, for a Java with its jars.</summary>
    public static IEnumerable<string> Scripts(IEnumerable<string> java) =>
    [
        $"java=({string.Join(' ', java.Select(ShellText.Quoted))})",
        Functions,
        .. KafkaTool.All.Select(tool => $"{tool.Script}() {{ apache {tool.Script} '{string.Join(' ', tool.Classes)}' \"$@\"; }}"),
    ];

    public string Fill(string text) => Placeholder.Fill(text, variable =>
        _values.GetValueOrDefault(variable) ?? throw new FaultException($"the runbook needs {variable}, which a run doesn't know"));

    public Instruction.Edit Fill(Instruction.Edit edit) =>
        edit with { Removes = [.. edit.Removes.Select(Fill)], Lines = [.. edit.Lines.Select(Fill)] };

    /// <summary>The commands of an instruction in exec form. All but checks end at the first error.</summary>
    public IReadOnlyList<string> CommandOf(INode node, Instruction instruction)
    {
        string[] script =
        [
            ApacheTools.FirstToDie,
            TellMissingPrograms,
            .. Scripts(ApacheTools.Java(node, heap: "96m")),
            .. _values.Select(variable => $"{variable.Key}={ShellText.Quoted(variable.Value)}"),
            $"{Placeholder.Config}={ConfigOf(node)}",
            $"unset KAFKA_OPTS; cd {NodeConfiguration.Folder}",
            instruction is Instruction.Shell { Prints: not null } ? "set -o pipefail" : "set -eo pipefail",
            .. instruction.Lines,
        ];
        return ["bash", "-c", string.Join('\n', script)];
    }

    /// <exception cref="EnvironmentException">The node's image can't run the commands, so no wait could help.</exception>
    public async Task<ShellOutput> RunAsync(INode node, Instruction instruction, CancellationToken cancellationToken)
    {
        using var output = new MemoryStream();
        EnvironmentException? failure = null;
        try
        {
            await node.ExecuteAsync(CommandOf(node, instruction), output, cancellationToken);
        }
        catch (EnvironmentException failed)
        {
            failure = failed;
        }

        // Docker says on the standard output that it can't start bash.
        var printed = Encoding.UTF8.GetString(output.ToArray());
        var result = new ToolResult(failure is null, $"{failure?.CommandErrors}\n{printed}");
        return result.WhyItCannotRun is { } error
            ? throw CannotRun(node, instruction, error)
            : ShellOutput.Of(printed, failure?.Seen);
    }

    private static EnvironmentException CannotRun(INode node, Instruction instruction, string error) => new(
        $"A command of the runbook can't run in the image of {node.Software}.",
        string.Join("; ", instruction.Lines),
        $"It said \"{error}\"",
        "bash, GNU's coreutils, and a grep and a sed such as BusyBox's",
        "use an image whose programs can run it. A rehearsal needs bash, coreutils, grep and sed");

    private static Dictionary<string, string> ValuesOf(ICluster cluster, long throttle, string? clusterId)
    {
        var values = new Dictionary<string, string>
        {
            [Placeholder.ClientConfig] = cluster.Topology.Security is null ? "/dev/null" : SecurityConfiguration.ClientFile,
            [Placeholder.ControllerClientConfig] = "/dev/null",
            [Placeholder.Chroot] = cluster.Topology.Deployment.Chroot ?? Deployment.NoChroot,
            [Placeholder.ClusterId] = clusterId ?? KafkaConfiguration.ClusterId,
            [Placeholder.Throttle] = $"{throttle}",
            [Placeholder.SuperPassword] = NodeConfiguration.SuperPassword,
            [Placeholder.SuperDigest] = NodeConfiguration.SuperDigest,
            [Placeholder.BrokerPort] = $"{NodeConfiguration.KafkaPort}",
            [Placeholder.ControllerPort] = $"{NodeConfiguration.ControllerPort}",
            [Placeholder.ZooKeeperPort] = $"{NodeConfiguration.ZooKeeperPort}",
            [Placeholder.QuorumPort] = $"{NodeConfiguration.QuorumPort}",
            [Placeholder.ElectionPort] = $"{NodeConfiguration.ElectionPort}",
        };
        foreach (var node in cluster.AllNodes)
        {
            // A run's brokers advertise their addresses, and its voters know each other by name.
            values[Placeholder.IdOf(node.Node)] = $"{node.Node.Id}";
            values[Placeholder.HostOf(node.Node, forClients: false)] = node.Node.HostName;
            values[Placeholder.HostOf(node.Node, forClients: true)] = node.Node.IsBroker ? node.Endpoint.Split(':')[0] : node.Node.HostName;
        }

        return cluster.Topology.FollowsUpgradeRunbook ? Defaults.Over(values, OfUpgrade(cluster.Topology)) : values;
    }

    private static Dictionary<string, string> OfUpgrade(Topology topology) => new()
    {
        [Placeholder.ControllerPort] = $"{RehearsedKafka.QuorumPort}",
        [Placeholder.MetadataDir] = NodeConfiguration.Data,
        [Placeholder.BackupDir] = "/tmp",
        [Placeholder.ControllerPassword] = NodeConfiguration.SuperPassword,
        [Placeholder.NodeUsers] =
            string.Join(';', NodeRights.Certified(topology, topology.Brokers.Union(topology.Controllers))),
        [Placeholder.ZooKeeperServers] = KafkaConfiguration.ZooKeeperConnect(topology),
        [Placeholder.JaasFile] = SecurityConfiguration.LoginFile,
        [Placeholder.ZooKeeperTlsConfig] = SecurityConfiguration.ZooKeeperClientFile,
    };
}
