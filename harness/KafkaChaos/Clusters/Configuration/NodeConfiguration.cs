using System.Collections.Immutable;
using System.Globalization;
using System.Text;
using KafkaChaos.Model;

namespace KafkaChaos.Clusters;

/// <summary>What the harness writes into a node before it starts, and the command that starts it.</summary>
/// <param name="Files">Path in the container and content.</param>
/// <param name="Command">In exec form.</param>
internal sealed record NodeConfiguration(IReadOnlyDictionary<string, string> Files, IReadOnlyList<string> Command)
{
    /// <summary>The same for what is on no disk but the node's own: keys and passwords.</summary>
    public IReadOnlyDictionary<string, string> Secrets { get; init; } = ImmutableDictionary<string, string>.Empty;

    /// <summary>What must run before the command where a file is not there yet; null where nothing must.</summary>
    public Preparation? First { get; init; }

    /// <summary>What else a shell does before the command, each part with a semicolon at its end.</summary>
    public string Then { get; init; } = "";

    public const int ZooKeeperPort = 2181;
    public const int QuorumPort = 2888;
    public const int ElectionPort = 3888;
    public const int KafkaPort = 9092;

    /// <summary>Of KRaft's controllers.</summary>
    public const int ControllerPort = 9093;

    /// <summary>Of ZooKeeper's super user, who may reconfigure. A run's ZooKeeper is open to its whole network anyway.</summary>
    public const string SuperPassword = "kafkachaos";

    public const string SuperDigest = "Q9NIvnc82YmepEcUU7JFKICC4lw=";

    private const string SuperUserFlag = $"-Dzookeeper.DigestAuthenticationProvider.superDigest=super:{SuperDigest}";

    public const string ZooKeeperFile = $"{Folder}/zoo.cfg";

    /// <summary>What a node logs once its metadata is gone, before its process starts.</summary>
    public const string ErasedLine = "KafkaChaos has erased the metadata of this node";

    /// <summary>Where a container finds its files.</summary>
    public const string Folder = "/kafkachaos";

    /// <summary>Where a container has its node's disk, where the node has one of its own.</summary>
    public const string Disk = $"{Folder}/disk";

    /// <summary>Where its process keeps its data: below the disk, because a new file system is not empty.</summary>
    public const string Data = $"{Disk}/data";

    /// <summary>Writes the files in the container and becomes the process: an archive to unpack would cost the engine a process and a mount for every node.</summary>
    /// <remarks>What is there already stays: what somebody changed for a look, and the identity on a disk that is full.</remarks>
    public IReadOnlyList<string> Entrypoint => ["sh", "-c", $"set -e; {string.Concat(Files.Concat(Secrets).Select(Written))}{First?.Script}{Then}exec \"$@\"", "sh", .. Command];

    /// <param name="node">Whose.</param>
    /// <param name="topology">The other nodes' names and settings.</param>
    /// <param name="image">Where its Java archives are.</param>
    /// <param name="address">The node's address, for a broker to advertise: clients on this host do not know the nodes' names.</param>
    /// <param name="logins">Of the cluster; null where its brokers take anybody.</param>
    public static NodeConfiguration Of(Node node, Topology topology, NodeImage image, string address, ClusterLogins? logins = null) => node.Kind switch
    {
        NodeKind.ZooKeeper => OfZooKeeper(node, topology, image),
        _ when topology.FollowsUpgradeRunbook => new RehearsedKafka(node, topology).Configure(image, address, logins),
        _ => KafkaConfiguration.Of(KafkaConfiguration.InItsRole(node), topology, image, address, logins),
    };

    /// <summary>Writes the files, and no secret, below a folder of this host, as they shall stand below <see cref="Folder"/>.</summary>
    /// <exception cref="IOException">The folder cannot be written.</exception>
    public DirectoryInfo WriteTo(string folder, KnownSecrets secrets)
    {
        foreach (var (path, text) in Files)
        {
            var file = Path.Combine(folder, Path.GetRelativePath(Folder, path));
            Directory.CreateDirectory(Path.GetDirectoryName(file)!);
            var isOfLogs = Path.GetFileName(path).StartsWith("log", StringComparison.Ordinal);
            var hasSettings = Path.GetExtension(path) is ".properties" or ".cfg" && !isOfLogs;
            File.WriteAllText(file, hasSettings ? string.Join('\n', text.Split('\n').Select(Hide)) : secrets.Hide(text));
        }

        return new DirectoryInfo(folder);

        string Hide(string line) =>
            line.Split('=', 2) is [var name, var value] ? $"{name}={secrets.Hide(name, Harmless.Value(name, value))}" : line;
    }

    /// <summary>The node's own settings over those that all of its kind share.</summary>
    internal static Dictionary<string, string> SettingsOf(Node node, Topology topology)
    {
        var settings = new Dictionary<string, string>(Defaults.Effective(topology, node.Kind));

        // Each file has the value that the team's has, so that Kafka decides which one holds, and not our prediction.
        if (node.Role is NodeRole.Controller or NodeRole.Broker && topology.Kafka is { ControllerMinimum: { } minimum } kafka)
        {
            const string Name = "min.insync.replicas";
            var ofBrokers = kafka.Settings.GetValueOrDefault(Name, Defaults.Theirs(Name));
            settings[Name] = node.Role == NodeRole.Controller ? Text(minimum) : ofBrokers;
        }

        return Defaults.Over(settings, node.Settings);
    }

    /// <summary>A ZooKeeper's <c>zoo.cfg</c>, unless a runbook has installed another.</summary>
    internal static Dictionary<string, string> ZooKeeperLines(Node node, Topology topology)
    {
        var lines = topology.Rehearsal?.Ensemble is { } rehearsed
            ? RehearsedLines(node, rehearsed)
            : SettingsOf(node, topology);
        (lines["dataDir"], lines["clientPort"]) = (Data, Text(ZooKeeperPort));
        Ensemble(lines, node, topology.KnownTo(node));
        return lines;
    }

    private static Dictionary<string, string> RehearsedLines(Node node, EnsembleSetup ensemble)
    {
        var lines = ensemble.Settings[node.Name].Where(line => !ZooKeeperKeys.IsOption(line.Key)).ToDictionary();
        lines[ZooKeeperKeys.Whitelist] = "*";
        EnsembleSecurity.Add(lines, ensemble);
        return Defaults.Over(lines, node.Settings);
    }

    // The survey of a rehearsal reads protected znodes as the super user.
    private static IEnumerable<string> ZooKeeperOptions(Node node, Topology topology)
    {
        if (topology.Rehearsal?.Ensemble is not { } ensemble)
        {
            return IsDynamic(node, topology) ? [SuperUserFlag] : [];
        }

        var theirs = ensemble.Settings[node.Name].Where(line => ZooKeeperKeys.IsOption(line.Key))
            .Select(option => $"{option.Key}={option.Value}");
        return [.. theirs, .. EnsembleSecurity.FlagsOf(ensemble), SuperUserFlag];
    }

    private static NodeConfiguration OfZooKeeper(Node node, Topology topology, NodeImage image)
    {
        const string Identity = $"{Data}/myid";
        var lines = (node.Installation?.Settings ?? ZooKeeperLines(node, topology)).ToDictionary();

        // The last of several servers keeps its setting, because a new release must also start without a snapshot.
        var isSpared = topology.Ensemble.Skip(1).LastOrDefault()?.Name == node.Name;
        if (topology.Rehearsal?.Replaces(NodeKind.ZooKeeper) == true && !isSpared)
        {
            lines[ReplacedSettings.ZooKeeperSnapshots] = "40";
        }

        var files = new Dictionary<string, string>
        {
            [ZooKeeperFile] = Properties(lines),
            [Identity] = Text(node.Id) + "\n",
            [$"{Folder}/logback.xml"] = LogConfiguration.Logback,
            [$"{Folder}/log4j.properties"] = LogConfiguration.Log4J,
        };
        var java = Java(image, Heap(node, topology), LogConfiguration.Log4JFlag, $"-Dlogback.configurationFile={Folder}/logback.xml");
        const string Main = "org.apache.zookeeper.server.quorum.QuorumPeerMain";
        string[] command = [.. java, .. ZooKeeperOptions(node, topology), Main, ZooKeeperFile];
        var secrets = topology.Rehearsal?.Ensemble is { } ensemble ? EnsembleSecurity.SecretsOf(node, ensemble) : [];
        var erasure = node.Quorum is { ErasesMetadata: true } ? EraseOnce($"{Data}/version-2") : "";
        var provider = topology.Rehearsal is not null && lines.ContainsKey(NodeMetrics.ProviderKey)
            ? NodeMetrics.WithoutMissingProvider(ZooKeeperFile, image)
            : "";
        return new NodeConfiguration(files, command) { Secrets = secrets, Then = erasure + provider }
            .WithIdentityBy(node.Installation, Identity);
    }

    /// <summary>A node that a runbook installs has only the identity that the runbook's command gives it.</summary>
    internal NodeConfiguration WithIdentityBy(Installation? installation, string identity) => installation is null ? this : this with
    {
        Files = Files.Where(file => file.Key != identity).ToDictionary(),
        First = installation.Command is { } command ? new(identity, command) : null,
    };

    /// <summary>For the container of a launch: a broker's first process waits longer for ZooKeeper, and no later one.</summary>
    /// <remarks>After a fault, a longer wait would save a broker that exits in production.</remarks>
    internal NodeConfiguration AtLaunch(Node node, Topology topology)
    {
        // A rehearsal compares the brokers' settings before and after each stage.
        if (!node.IsBroker || topology.IsKRaft || topology.FollowsUpgradeRunbook)
        {
            return this;
        }

        var wait = Text((int)Defaults.ZooKeeperWaitAtLaunch.TotalMilliseconds);
        return this with { Then = Then + AtFirstStart($"set -- \"$@\" --override {Defaults.ZooKeeperWait}={wait}") };
    }

    internal static bool IsDynamic(Node node, Topology topology) =>
        node.Quorum?.IsDynamic ?? (topology.StartsDynamic || topology.Deployment is { IsRehearsed: true, IsDynamic: true });

    /// <summary>A shell's command that deletes a path at the first start of a container, and at no later one.</summary>
    internal static string DeleteOnce(string path) => AtFirstStart($"rm -rf {path}");

    /// <summary>The same for a voter's metadata. It logs <see cref="ErasedLine"/> if the folder was there.</summary>
    internal static string EraseOnce(string folder) =>
        AtFirstStart($"if rm -r {folder}; then echo {ShellText.Quoted(ErasedLine)}; fi");

    private static string AtFirstStart(string command)
    {
        const string Marker = $"{Folder}/forced";
        return $"[ -e {Marker} ] || {{ {command}; : >{Marker}; }}; ";
    }

    // Who the members are, which of them vote, and in which groups with how many votes.
    private static void Ensemble(Dictionary<string, string> lines, Node node, Topology topology)
    {
        var clientPort = "";
        if (topology.Deployment is { IsRehearsed: true, HasPortsInServerLines: true })
        {
            lines.Remove("clientPort");
            clientPort = $";{ZooKeeperPort}";
        }

        foreach (var member in topology.Ensemble)
        {
            var role = member.Role == NodeRole.Observer ? ":observer" : "";
            lines[$"server.{member.Id}"] = $"{member.HostName}:{QuorumPort}:{ElectionPort}{role}{clientPort}";
        }

        if (node.Role == NodeRole.Observer)
        {
            lines["peerType"] = "observer";
        }

        // A single voter would run alone: it would refuse observers and newcomers, and begin no new epoch.
        var isAlone = topology.Voters.Count() == 1 && (topology.Ensemble.Count() > 1 || node.Quorum is not null);
        if (isAlone || IsDynamic(node, topology))
        {
            lines["standaloneEnabled"] = "false";
        }

        if (IsDynamic(node, topology))
        {
            lines["reconfigEnabled"] = "true";
        }

        foreach (var (group, number) in (topology.ZooKeeper?.Groups ?? []).Select((group, place) => (group, place + 1)))
        {
            lines[$"group.{Text(number)}"] = string.Join(':', group.Members.Select(member => Text(topology.NodeNamed(member).Id)));

            // ZooKeeper gives only voters a default weight, and doesn't start if a member of a group has none.
            foreach (var observer in group.Members.Select(topology.NodeNamed).Where(member => !member.CanVote))
            {
                lines[$"weight.{Text(observer.Id)}"] = "1";
            }
        }

        foreach (var (member, votes) in topology.ZooKeeper?.Weights ?? new Dictionary<string, int>())
        {
            lines[$"weight.{Text(topology.NodeNamed(member).Id)}"] = Text(votes);
        }
    }

    // Begun small, it is used again and again from the start, and each page that is touched for the first time costs a fault.
    internal static IReadOnlyList<string> Heap(Node node, Topology topology)
    {
        if (topology.HardwareOf(node).HeapBytes is { } bytes)
        {
            return [string.Create(CultureInfo.InvariantCulture, $"-Xmx{bytes / 1024}k")];
        }

        var mebibytes = (int)(new PartitionCounts(topology).HeapOf(node.Kind) / ByteSize.Mebibyte);
        return [$"-Xms{Text(mebibytes / 4)}m", $"-Xmx{Text(mebibytes)}m"];
    }

    // A test node lives for minutes on a shared core: what counts is its start, so the first compiler and the simplest collector.
    internal static IEnumerable<string> Java(NodeImage image, IReadOnlyList<string> heap, params string[] more) =>
    [
        "java",
        .. image.ClassPath,
        .. heap,
        // A fault for 2 MiB in place of one for 4 KiB, where the kernel gives such pages.
        "-XX:+UseTransparentHugePages",
        "-XX:+UseSerialGC",
        "-XX:TieredStopAtLevel=1",
        "-XX:-UsePerfData",
        .. image.JavaFlags,
        "-Xshare:auto",
        .. more,
    ];

    private static string Written(KeyValuePair<string, string> file)
    {
        var (path, text) = (ShellText.Quoted(file.Key), ShellText.Quoted(file.Value));
        return $"[ -s {path} ] || {{ mkdir -p {ShellText.Quoted(Path.GetDirectoryName(file.Key)!)}; printf %s {text} >{path}; }}; ";
    }

    internal static string Properties(IReadOnlyDictionary<string, string> lines) =>
        lines.Aggregate(new StringBuilder(), (text, line) => text.Append(line.Key).Append('=').Append(JavaProperties.Escape(line.Value)).Append('\n')).ToString();

    internal static string Text(int number) => number.ToString(CultureInfo.InvariantCulture);
}
