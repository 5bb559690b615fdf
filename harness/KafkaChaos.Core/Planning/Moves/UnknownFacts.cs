using KafkaChaos.Model;
using static KafkaChaos.Planning.MoveFacts;

namespace KafkaChaos.Planning;

/// <summary>Variables that the operator sets before the first command.</summary>
/// <param name="Names">The variables that you find out in the same way.</param>
/// <param name="Text">What they are.</param>
/// <param name="Command">The command that finds them out. Null if they are your choice.</param>
internal sealed record RunbookVariables(IReadOnlyList<string> Names, string Text, string? Command = null);

/// <summary>Explains the placeholders of a runbook.</summary>
internal static class UnknownFacts
{
    /// <param name="instructions">All of the runbook.</param>
    /// <param name="facts">Of its cluster.</param>
    /// <param name="own">Further variables, or other explanations of the usual ones.</param>
    public static List<RunbookVariables> In(
        IEnumerable<Instruction> instructions, MoveFacts facts, params IReadOnlyList<RunbookVariables> own)
    {
        var used = instructions.SelectMany(instruction => instruction.WithAllParts())
            .SelectMany(instruction => instruction.Lines.Concat((instruction as Instruction.Shell)?.Prints ?? []))
            .SelectMany(Placeholder.VariablesIn)
            .ToHashSet();
        RunbookVariables[] usual = [.. OfAccess(), .. OfNodes(facts), .. OfCluster(facts)];
        var explained = own.SelectMany(group => group.Names);
        var all = usual.Select(group => group with { Names = [.. group.Names.Except(explained)] }).Concat(own).ToList();
        var commands = all.Where(group => used.Overlaps(group.Names)).Select(group => group.Command ?? "").ToList();
        used.UnionWith(commands.SelectMany(Placeholder.VariablesIn));
        return [.. all.Select(group => group with { Names = [.. group.Names.Intersect(used)] }).Where(group => group.Names.Count > 0)];
    }

    private static RunbookVariables[] OfAccess() =>
    [
        new(
            [Placeholder.Config],
            "On each node, the path of its zoo.cfg or properties file. It ends a running node's command line:",
            "pgrep -af 'QuorumPeerMain|kafka.Kafka'"),
        new([Placeholder.Unit], "On each node, its systemd unit. If it has none, stop and start it in your own way."),
        new([Placeholder.ClientConfig], "A properties file with which an administrator logs in to the brokers."),
        new([Placeholder.ControllerClientConfig], "A properties file for the controllers' listener; /dev/null if it has no login."),
    ];

    private static IEnumerable<RunbookVariables> OfNodes(MoveFacts facts)
    {
        var today = facts.Nodes.Today.ToLookup(node => node.Kind);
        yield return new(
            Ids(today[NodeKind.ZooKeeper]), "Run this on that node:", On(today[NodeKind.ZooKeeper], $"cat \"$({DataDir})/myid\""));
        yield return new(
            [.. Hosts(today[NodeKind.ZooKeeper]), Placeholder.QuorumPort, Placeholder.ElectionPort, Placeholder.ZooKeeperPort],
            "As in server.ID=HOST:QUORUM_PORT:ELECTION_PORT;ZOOKEEPER_PORT, or in clientPort. Run this on a ZooKeeper:",
            $"grep -hE '^ *(server\\.|clientPort)' {Config} $(sed -n 's/^ *dynamicConfigFile *= *//p' {Config})");
        yield return new(
            Ids(today[NodeKind.Kafka]),
            "Run this on that node:",
            On(today[NodeKind.Kafka], $"grep -E '^(broker|node)\\.id' {MetaProperties}"));
        yield return new(
            [.. Hosts(today[NodeKind.Kafka]), Placeholder.BrokerPort, Placeholder.ControllerPort],
            "Where clients reach a broker, and the other voters a controller. Run this on that node:",
            $"grep -E '^ *(listeners|advertised\\.listeners|controller\\.quorum\\.voters)' {Config}; hostname -f");
        yield return new(Hosts(facts.Nodes.Joining), "Of the new nodes. Run this on that machine:", "hostname -f");
        var limit = facts.IsKRaft ? "" : $" A broker's is at most {Deployment.HighestBrokerId(facts.Request.Today)}.";
        yield return new(Ids(facts.Nodes.Joining), $"Choose ids that no node of the same software has or had.{limit}");
    }

    private static RunbookVariables[] OfCluster(MoveFacts facts) =>
    [
        new(
            [Placeholder.Chroot],
            "The path at the end of this line, or / if there is none. Run this on a broker:",
            $"grep '^ *zookeeper\\.connect *=' {Config}"),
        new([Placeholder.ClusterId], "This shows it:", $"{facts.Ask(KafkaTool.MetadataQuorum, "describe", "--status")} | grep ClusterId"),
        new(
            [Placeholder.Throttle],
            $"Bytes per second for copying replicas, such as {FaultOptions.Reassignment.UsualThrottle}. "
            + "It must be above what producers write to a broker."),
        new(
            [Placeholder.SuperPassword],
            "The password of ZooKeeper's user super, as in DigestAuthenticationProvider.superDigest. "
            + (facts.Deployment.IsDynamic == true ? "Every member must have that, the new ones too." : "Choose one if there is none.")),
        new(
            [Placeholder.SuperDigest],
            "This computes it:",
            $"login=\"super:{Placeholder.For(Placeholder.SuperPassword)}\" && printf %s \"$login\" | openssl dgst -sha1 -binary | base64"),
    ];

    private static List<string> Ids(IEnumerable<Node> nodes) => [.. nodes.Select(Placeholder.IdOf)];

    private static List<string> Hosts(IEnumerable<Node> nodes) =>
        [.. nodes.SelectMany(node => new[] { Placeholder.HostOf(node, forClients: false), Placeholder.HostOf(node, forClients: true) })];
}
