using System.Text.RegularExpressions;

namespace KafkaChaos.Model;

/// <summary>The only keys of a Kafka node's file for which a rehearsal has other values without saying so.</summary>
internal static class ReplacedSettings
{
    /// <summary>A broker fills that buffer at its start, and Kafka's default would take half of a run's heap.</summary>
    public const string Memory = "log.cleaner.dedupe.buffer.size";

    /// <summary>With these, each release writes snapshots for the other to read, as a real cluster does in time.</summary>
    public const string KRaftSnapshots = "metadata.log.max.record.bytes.between.snapshots";

    /// <inheritdoc cref="KRaftSnapshots"/>
    public const string ZooKeeperSnapshots = "snapCount";

    /// <summary>The authorizer of a file whose plug-in can't run. Kafka's own takes its place.</summary>
    public const string StandInAuthorizer = "stand-in";

    public static bool Has(string key) => key == Memory || IsAddressOrPath(key) || IsCredential(key);

    public static bool IsAddressOrPath(string key) => AddressOrPath.IsMatch(key);

    public static bool IsCredential(string key) => Credential.IsMatch(key);

    private static Regex AddressOrPath => field ??= new(
        @"^((broker|node)\.id|broker\.rack|(advertised\.)?(listeners|host\.name|port)|(metadata\.)?log\.dirs?"
        + @"|zookeeper\.connect|controller\.quorum\.(voters|bootstrap\.servers))$");

    private static Regex Credential => field ??= new(
        @"(^|\.)(ssl\.(key|keystore|truststore|principal)\.|sasl\.jaas\.config$)");
}
