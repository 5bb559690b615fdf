using static KafkaChaos.Model.Placeholder;
using static KafkaChaos.Tool.Instructions;

namespace KafkaChaos.Tool;

/// <summary>The commands with which a migration reads and changes znodes and the controllers' disks.</summary>
internal sealed class MigrationCommands(UpgradeFacts facts)
{
    private static readonly string Folder = Word(Placeholder.MetadataDir);

    public Instruction.Shell IsOurs => Ask(
        "This address leads to your cluster's znodes.",
        $"{Shell} get /cluster/id | grep -cF -- {Word(Placeholder.ClusterId)}")
        .MustPrint("1")
        .Else("Correct the chroot or the cluster's id.");

    public Instruction.Shell NoEarlierCopy => Ask(
        "No znode is left from an earlier try. With it, the controllers would delete every topic.",
        $"{Shell} get /migration 2>&1 | grep -o 'Node does not exist'")
        .MustPrint("Node does not exist")
        .Else("Stop here, and finish the rollback of that try.");

    // Without --ignore-formatted, the tool refuses the disk of an earlier try.
    public Instruction.Shell Format(Version line)
    {
        string[] arguments =
        [
            "format", $"--cluster-id={Placeholder.For(Placeholder.ClusterId)}", "--release-version", $"{line}",
            "--config", Placeholder.For(Placeholder.Config),
        ];
        const string Text = "Format its folder. If that is formatted already, erase it as the rollback says. "
            + "Never add --ignore-formatted, because old metadata loses topics.";
        return RunOn(facts.Controllers, Text, $"{new ToolCall(KafkaTool.Storage, arguments)}");
    }

    public Instruction.Shell Erase => RunOn(
        facts.Controllers,
        "Erase its metadata. With it, another try would skip the copy, and lose every topic that is newer.",
        $"rm -rf {Folder}/{{__cluster_metadata-0,bootstrap.checkpoint,meta.properties}}");

    public Instruction.Shell KnowsLeader => RunOn(
        facts.Controllers, "It knows a leader.", $"grep -c '\"leaderId\":[0-9]' {Folder}/__cluster_metadata-0/quorum-state")
        .Until("1");

    // The offset is -1 until the copy is complete, and rises only once the brokers were told of the new controller.
    public Instruction.Shell WritesToZooKeeper =>
        CountOffsets("The copy is complete, and the controller keeps ZooKeeper up to date: its offset there rises.")
            .Until("2")
            .Else("Read the active controller's log. It must have \"Completed migration of metadata\" from this try.");

    public Instruction.Shell HasLeftZooKeeper =>
        CountOffsets("No controller writes to ZooKeeper any more: the offset there stands still.").Until("1");

    public IEnumerable<Instruction> HandBack() =>
    [
        Ask(
            "Go on at once, because the cluster has no controller now. Raise ZooKeeper's controller epoch to KRaft's, "
            + "or partitions get no new leaders (KAFKA-20488). If it is high enough, this prints nothing.",
            $"""kraft=$({Shell} get /controller | sed -nE 's/.*"kraftControllerEpoch":([0-9]+).*/\1/p')""",
            $"epoch=$({Shell} get /controller_epoch | grep -xE '[0-9]+')",
            $$"""[ "${kraft:-0}" -le "${epoch:?}" ] || {{Shell}} set /controller_epoch "$kraft" """.TrimEnd()),
        Ask("Delete what the controllers have left.", $"{Shell} delete /controller", $"{Shell} delete /migration"),
        Ask("A broker is the controller.", $"{Shell} get /controller | grep -c '\"kraftControllerEpoch\":-1'").Until("1"),
    ];

    private string Shell => facts.ZooKeeperShell;

    private static Instruction.Shell Ask(string text, params IEnumerable<string> lines) => Run(NodeKind.Kafka, text, lines);

    // An idle controller writes two records a second. If either read fails, nothing is counted.
    private Instruction.Shell CountOffsets(string text) => Ask(
        text,
        $"offset() {{ {Shell} get /migration | grep -oE '\"kraft_metadata_offset\":[0-9]+'; }}",
        """offsets=$(offset && sleep 1 && offset) && sort -u <<<"$offsets" | grep -c .""");
}
