namespace KafkaChaos.Tool;

/// <summary>Gives each stage of an upgrade its instructions. The plan prints them, and a rehearsal follows them.</summary>
internal static class UpgradeRunbook
{
    private static readonly string[] Notes =
    [
        "An edit leaves one line for each of its keys, and takes effect at the next start.",
        "While a node starts, a Wait may print errors. If it makes no progress, read that node's log.",
        "To roll back half a stage, leave out what wasn't reached, and begin with a node that is down.",
    ];

    private static readonly RunbookVariables[] OfZooKeeper =
    [
        new([Placeholder.BackupDir], "On each ZooKeeper, a folder with room for a copy of its data, best on another disk."),
        new([Placeholder.ZooKeeperServers], "The brokers' zookeeper.connect without its chroot."),
        new([Placeholder.JaasFile], "The JAAS file with which the brokers log in to ZooKeeper; /dev/null if they don't."),
        new([Placeholder.ZooKeeperTlsConfig], "A file with a broker's zookeeper.ssl.* and zookeeper.clientCnxnSocket."),
    ];

    public static List<UpgradeStage> StagesOf(UpgradeFacts facts, UpgradeGoal goal)
    {
        // Every broker has an id, also if no file was seen.
        var stated = facts.Files.Shared.OfBrokers.Where(line => line.Name != "broker.id").Append(new("broker.id", null));
        var file = new PlannedFile(stated);
        var (releases, migration) = (new ReleaseStages(facts, file), new MigrationStages(facts, file));
        List<UpgradeStage> stages = [];
        foreach (var stage in UpgradeRoute.ByHand(facts.Today, goal, facts.Platform))
        {
            var isOnKRaft = facts.Today.IsKRaft || stages.Exists(earlier => earlier.Work == UpgradeWork.End);
            stages.Add(stage.Work switch
            {
                UpgradeWork.ZooKeeper => releases.ZooKeeper(stage),
                UpgradeWork.Software => releases.Software(stage, isOnKRaft),
                UpgradeWork.Protocol => releases.RaiseProtocol(stage),
                UpgradeWork.Bridge => migration.Bridge(stage),
                UpgradeWork.KRaft => migration.KRaft(stage),
                UpgradeWork.End => migration.End(stage),
                _ => releases.RaiseMetadata(stage),
            });
        }

        return facts.Platform.HasRollbacks ? stages : stages.ConvertAll(stage => stage with { Back = null, Rollback = [] });
    }

    public static RunbookSetup SetupOf(UpgradeFacts facts, IEnumerable<UpgradeStage> stages)
    {
        var actions = stages.SelectMany(stage => stage.Actions.Concat(stage.Rollback)).ToList();
        List<Node> nodes = [.. facts.Today.Nodes.UnionBy(facts.Controllers, node => node.Name)
            .IntersectBy(actions.SelectMany(action => action.Nodes), node => node.Name)];
        var commands = NodeCommands.Of(nodes, actions);
        RunbookVariables[] own = [.. OfZooKeeper, .. UnfinishedMigration.Remaining(facts.Today).Length == 0 ? [] : OfMigration(facts)];
        return new(nodes, UnknownFacts.In([.. commands, .. actions], facts.Commands, own), commands);
    }

    public static Document DocumentOf(RunbookSetup setup, IEnumerable<UpgradeStage> stages) => RunbookDocument.Of(
        setup, stages.Select(ChapterOf).Prepend(new("Prepare", [new("Read", Notes.Select(note => new Instruction.Note(note)))])));

    private static RunbookChapter ChapterOf(UpgradeStage stage)
    {
        var actions = stage.TakesAway.Select(loss => new Instruction.Note(loss)).Concat(stage.Actions);
        var limit = stage.IsBackUnproven ? ", which is not known to work"
            : stage.BackCondition is { } condition ? $", which works only {condition}"
            : "";
        return stage.Back is null
            ? new(stage.Do, [new("Do. There is no rollback from this stage", actions)])
            : new(stage.Do, new("Do", actions), new($"Rollback{limit}", stage.Rollback));
    }

    private static RunbookVariables[] OfMigration(UpgradeFacts facts) =>
    [
        new(
            [.. facts.Controllers.Select(node => Placeholder.HostOf(node, forClients: false)), Placeholder.ControllerPort],
            "Where all nodes will reach the new controllers. Choose a free port."),
        new([.. facts.Controllers.Select(Placeholder.IdOf)], "Choose ids that no broker has or had, such as 3000."),
        new([Placeholder.MetadataDir], "On each controller, a new folder for its metadata that no broker uses."),
        new([Placeholder.ControllerPassword], "One password of letters and digits for all nodes:", "openssl rand -hex 24"),
        new(
            [Placeholder.NodeUsers],
            "The principals in the certificates of all brokers and controllers, such as User:CN=one;User:CN=two."),
        new(
            [Placeholder.ClusterId],
            "Run this on a broker:",
            MoveFacts.On(facts.Brokers, $"sed -n 's/^cluster\\.id=//p' {MoveFacts.MetaProperties}")),
    ];
}
