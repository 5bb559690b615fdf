using System.Text.RegularExpressions;

namespace KafkaChaos.Model;

/// <summary>Stands for what a runbook doesn't know. A shell refuses a command with one until its variable is set.</summary>
internal static class Placeholder
{
    public const string Config = "CONFIG";
    public const string Unit = "UNIT";
    public const string ClientConfig = "CLIENT_CONFIG";
    public const string ControllerClientConfig = "CONTROLLER_CLIENT_CONFIG";
    public const string Chroot = "CHROOT";
    public const string ClusterId = "CLUSTER_ID";
    public const string Throttle = "THROTTLE";
    public const string SuperPassword = "SUPER_PASSWORD";
    public const string SuperDigest = "SUPER_DIGEST";
    public const string BrokerPort = "BROKER_PORT";
    public const string ControllerPort = "CONTROLLER_PORT";
    public const string ZooKeeperPort = "ZOOKEEPER_PORT";
    public const string QuorumPort = "QUORUM_PORT";
    public const string ElectionPort = "ELECTION_PORT";
    public const string MetadataDir = "METADATA_DIR";
    public const string BackupDir = "BACKUP_DIR";
    public const string ControllerPassword = "CONTROLLER_PASSWORD";
    public const string NodeUsers = "NODE_USERS";
    public const string ZooKeeperServers = "ZOOKEEPER_SERVERS";
    public const string JaasFile = "JAAS_FILE";
    public const string ZooKeeperTlsConfig = "ZOOKEEPER_TLS_CONFIG";

    public static string IdOf(Node node) => $"{Prefix(node)}_ID";

    /// <summary>A combined node has two, because clients and controllers may know it by different names.</summary>
    public static string HostOf(Node node, bool forClients) =>
        forClients && node.Role == NodeRole.Combined ? $"{Prefix(node)}_CLIENT_HOST" : $"{Prefix(node)}_HOST";

    public static string For(string variable) => $"${{{variable}:?}}";

    /// <summary>A variable as a word of a shell.</summary>
    public static string Word(string variable) => Quoted(For(variable));

    public static IEnumerable<string> VariablesIn(string text) =>
        Pattern.Matches(text).Select(match => match.Groups[1].Value);

    public static string Fill(string text, Func<string, string> valueOf) =>
        Pattern.Replace(text, match => valueOf(match.Groups[1].Value));

    /// <summary>Makes one word of a shell, in which only the placeholders are expanded.</summary>
    public static string Quoted(string word)
    {
        // Literal parts and the names of variables take turns.
        var parts = Pattern.Split(word);
        var escaped = parts.Select((part, index) => index % 2 == 1 ? For(part) : Special.Replace(part, @"\$0"));
        return parts.Length == 1 ? ShellText.Quoted(word) : $"\"{string.Concat(escaped)}\"";
    }

    private static string Prefix(Node node) => $"{(char.IsAsciiDigit(node.Name[0]) ? "NODE_" : "")}{PlaceNames.KeyOf(node.Name)}";

    private static Regex Pattern => field ??= new(@"\$\{([A-Z][A-Z0-9_]*):\?\}");

    private static Regex Special => field ??= new(@"[""$`\\]");
}
