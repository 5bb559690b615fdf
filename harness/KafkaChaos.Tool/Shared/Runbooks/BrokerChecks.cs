using static KafkaChaos.Planning.MoveFacts;
using static KafkaChaos.Tool.Instructions;

namespace KafkaChaos.Tool;

/// <summary>Read-only commands about brokers and replicas. Each must print something, so a tool that fails passes none.</summary>
internal sealed class BrokerChecks(MoveFacts facts)
{
    public Instruction.Shell InSync => Ask(
        "All replicas are in sync.",
        $"behind=$({facts.Ask(KafkaTool.Topics, "--describe", "--under-replicated-partitions")})"
        + " && echo \"${behind:-all in sync}\"")
        .Until("all in sync");

    public Instruction.Shell NoReassignment =>
        Ask("No reassignment is under way.", facts.Ask(KafkaTool.Reassign, "--list")).Until("No partition reassignments found.");

    /// <summary>The only one here that changes anything.</summary>
    public Instruction.Shell Election =>
        Ask("In the end, let the preferred replicas lead.", facts.Line(ToolCall.Elect(facts.Bootstrap, "preferred")));

    /// <summary>Prints the id of the broker that is the controller.</summary>
    /// <param name="shell">ZooKeeper's shell, with its address.</param>
    public static string Controller(string shell) => $$"""{{shell}} get /controller | sed -nE 's/.*"brokerid":([0-9]+).*/\1/p'""";

    public Instruction.Shell Listed(IEnumerable<Node> nodes) => Ask(
        "Exactly these brokers answer, with these ids.",
        $@"{facts.Ask(KafkaTool.ApiVersions)} | sed -nE 's/^(.*) \(id: ([0-9]+) .*-> \(?/\2 \1 /p'")
        .Until(nodes.Where(node => node.IsBroker).Select(broker => $"{IdOf(broker)} {ClientHostOf(broker)}:{ClientPortOf(broker)}"));

    public Instruction.Shell Answering(int count) =>
        Ask("All brokers answer.", $"{facts.Ask(KafkaTool.ApiVersions)} | grep -c -- '-> ($'").Until($"{count}");

    public Instruction.Shell Chroot(Node broker)
    {
        var describe = facts.Ask(KafkaTool.Configs, "--describe", "--all", "--entity-type", "brokers", "--entity-name", IdOf(broker));
        return Ask("The brokers have this chroot.", $@"{describe} | sed -nE 's|^ *zookeeper\.connect=[^/ ]*/?([^ ]*) .*|/\1|p'")
            .MustPrint(facts.Chroot);
    }

    public Instruction.Shell Drained(IReadOnlyList<Node> brokers)
    {
        var describe = facts.Ask(KafkaTool.LogDirs, "--describe", "--broker-list", string.Join(',', brokers.Select(IdOf)));
        return Ask($"No replica is on {Labels(brokers)}.", $"{describe} | grep -oE '\"(broker|partition)\":[^,}}]*'")
            .Until(brokers.Select(broker => $"\"broker\":{IdOf(broker)}"))
            .Else("A partition that stays belongs to a topic that this runbook doesn't know. Import and plan again.");
    }

    private static Instruction.Shell Ask(string text, string line) => Run(NodeKind.Kafka, text, line);
}
