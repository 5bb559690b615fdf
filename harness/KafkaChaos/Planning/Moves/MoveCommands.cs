using KafkaChaos.Model;

namespace KafkaChaos.Planning;

/// <summary>What the commands of all stages share: the nodes' addresses, with the ports that Apache's manuals use.</summary>
internal static class MoveCommands
{
    public const int ClientPort = 2181;
    public const int ControllerPort = 9093;
    public const int BrokerPort = 9092;

    public static int IdOf(Node node) => node.ExistingId!.Value;

    public static string HostOf(Node node) => node.Machine ?? node.Name;

    public static string Endpoint(Node node, int port) => $"{HostOf(node)}:{port}";

    /// <summary>As one word of a shell.</summary>
    public static string Address(Node node, int port) => FilledCommand.Quoted(Endpoint(node, port));

    /// <summary>A broker that runs in every stage but the first.</summary>
    public static string Broker(MovedNodes nodes) => Endpoint(nodes.Wanted.First(node => node.IsBroker), BrokerPort);

    public static string Bootstrap(MovedNodes nodes) => $"{ToolCall.ByBroker} {FilledCommand.Quoted(Broker(nodes))}";

    /// <summary>What ZooKeeper's command line client is told, after the super user has logged in.</summary>
    /// <param name="joins">The id and the host of a newcomer; null if there is none.</param>
    /// <param name="leaves">The id of a voter that leaves; null if none does.</param>
    public static string ReconfigRequest((int Id, string Host)? joins, int? leaves)
    {
        var add = joins is var (id, host) ? $" -add {ServerLine(id, host)}:participant;{ClientPort}" : "";
        return $"reconfig{add}{(leaves is null ? "" : $" -remove {leaves}")}";
    }

    public static string ServerLine(int id, string host) => $"server.{id}={host}:2888:3888";

    public static string Names(IEnumerable<Node> nodes) => Planning.Names.And(nodes.Select(node => node.Name));

    /// <summary>The setting by which brokers find these members of the quorum.</summary>
    public static string QuorumSetting(IEnumerable<Node> members, bool isKRaft)
    {
        var addresses = string.Join(
            ',', members.Select(member => $"{HostOf(member)}:{(isKRaft ? ControllerPort : ClientPort)}"));
        return isKRaft ? $"controller.quorum.bootstrap.servers={addresses}" : $"zookeeper.connect={addresses}";
    }

    public static Instruction AllInSync(MovedNodes nodes, string when) => new(
        $"{when}, this must print nothing:",
        $"kafka-topics.sh {Bootstrap(nodes)} --describe --under-replicated-partitions");
}
