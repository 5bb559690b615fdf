using static KafkaChaos.Planning.MoveFacts;
using static KafkaChaos.Tool.Instructions;

namespace KafkaChaos.Tool;

/// <summary>Proves that a restart took effect. These ask the running nodes, because a file may have changed since.</summary>
internal sealed class RunningNodeChecks(UpgradeFacts facts)
{
    // A machine may have several nodes. The one that is meant has its file as a whole argument.
    // Apache's image has BusyBox's grep, which has no option for arguments that end in a zero byte.
    private static readonly string[] ForItsProcess =
    [
        "for process in /proc/[0-9]*; do",
        $@"  grep -qxF -- {Config} < <(tr '\0' '\n' 2>/dev/null <$process/cmdline) || continue",
    ];

    private const string WhoAsks = "Only its user sees the process, and the path must be as in its command line.";

    /// <summary>What comes before a step that has no rollback.</summary>
    /// <param name="nodes">All that the stages before have restarted.</param>
    /// <param name="release">Which they must have by now.</param>
    public IEnumerable<Instruction> BeforeFinalStep(IReadOnlyList<Node> nodes, string release) =>
    [
        new Instruction.Note("First let production run for a while, such as a week, and see that it has no new fault."),
        .. facts.Healthy,
        RunsRelease(nodes, release),
    ];

    /// <summary>Kafka ends a migration although a broker is still on ZooKeeper (KAFKA-20960).</summary>
    public Instruction.Shell BrokersAreOnKRaft()
    {
        var describe = facts.Commands.Ask(KafkaTool.Configs, "--describe", "--all", "--entity-type", "brokers");
        const string Pairs = @"grep -oE 'for broker [0-9]+|^ *process\.roles=[^ ]*' | paste - -";
        const string Modes = @"sed -E 's/^for (broker [0-9]+).*=/\1 /; s/ [a-z,]+$/ KRaft/; s/ $/ ZooKeeper/'";
        var legend = Names.And(facts.Brokers.Select(broker => $"{IdOf(broker)} is {Labels(broker)}"));
        var text = $"Every broker says that it runs in KRaft mode. Broker {legend}.";
        return Run(NodeKind.Kafka, text, $"{describe} | {Pairs} | {Modes}")
            .MustPrint(facts.Brokers.Select(broker => $"broker {IdOf(broker)} KRaft"))
            .Else("Stop here, and repeat the stage before for each broker that is missing or says ZooKeeper.");
    }

    /// <summary>ZooKeeper's client has a thread of this name. The other name proves that names can be seen.</summary>
    public Instruction.Shell ControllersHaveLeftZooKeeper() => RunOn(
        facts.Controllers,
        "Its process has no client of ZooKeeper, which would be a SendThread.",
        [.. ForItsProcess, "  cat $process/task/*/comm 2>/dev/null", "done | grep -oE 'data-plane|SendThread' | sort -u"])
        .MustPrint("data-plane")
        .Else($"Repeat the edit and the restart there. {WhoAsks} Java 8 names no threads, so there use jstack.");

    // A process keeps its jars open, also those that an upgrade of the package has replaced.
    private static Instruction.Shell RunsRelease(IReadOnlyList<Node> nodes, string release)
    {
        var numbers = ProjectVersion.Numbers(release);
        var pattern = $@"/kafka_2\.[0-9]+-[0-9]+(\.[0-9]+){{{numbers.Count(letter => letter == '.')}}}";
        return RunOn(
            nodes,
            $"Its process runs {ProjectVersion.Name(NodeKind.Kafka, release)}.",
            [.. ForItsProcess, "  ls -l $process/fd 2>/dev/null", $"done | grep -oE '{pattern}' | cut -d- -f2 | sort -u"])
            .MustPrint(numbers)
            .Else($"Stop here, and restart that node with this release. {WhoAsks}");
    }
}
