namespace KafkaChaos.Tool;

/// <summary>Gives each stage of an upgrade its instructions. The plan prints them, and a rehearsal follows them.</summary>
internal static class UpgradeRunbook
{
    private static readonly string[] Notes =
    [
        "Commands are for bash, with the scripts of Kafka's and ZooKeeper's folders bin in the PATH.",
        "A check may print errors while a node starts. If it makes no progress, read that node's log, and don't go on.",
        "An edit takes effect at the next start, and needs no restart of its own.",
        "An edit leaves one line for each of its keys. If a tool or a container writes the file, make it there.",
        "To roll back a stage that is half done, leave out what wasn't reached, and begin with a node that is down.",
    ];

    private static readonly RunbookVariables Backups =
        new([Placeholder.BackupDir], "On each ZooKeeper, a folder with room for a copy of its data, best on another disk.");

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

    public static List<RunbookVariables> VariablesOf(UpgradeFacts facts, IEnumerable<UpgradeStage> stages) =>
        UnknownFacts.In(
            stages.SelectMany(stage => stage.Actions.Concat(stage.Rollback)),
            facts.Commands,
            [Backups, .. UnfinishedMigration.Remaining(facts.Today).Length == 0 ? [] : OfMigration(facts)]);

    public static IEnumerable<RunbookChapter> ChaptersOf(
        IEnumerable<UpgradeStage> stages, IReadOnlyList<RunbookVariables> variables)
    {
        var notes = Notes.Select(note => new Instruction.Note(note));
        yield return new("Prepare.", [new("Read", notes), .. RunbookText.SectionsOf(variables)]);
        foreach (var stage in stages)
        {
            var limit = stage.IsBackUnproven ? ", which is not known to work"
                : stage.BackCondition is { } condition ? $", which works only {condition}"
                : "";
            yield return stage.Back is null
                ? new(stage.Do, [new("Do. There is no rollback from this stage", stage.Actions)])
                : new(stage.Do, new("Do", stage.Actions), new($"Rollback{limit}", stage.Rollback));
        }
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
        new([Placeholder.ClusterId], "Run this on a broker:", $"sed -n 's/^cluster\\.id=//p' {MoveFacts.MetaProperties}"),
        new([Placeholder.ZooKeeperServers], "The brokers' zookeeper.connect without its chroot."),
        new([Placeholder.JaasFile], "The JAAS file with which the brokers log in to ZooKeeper; /dev/null if they don't."),
        new([Placeholder.ZooKeeperTlsConfig], "A file with a broker's zookeeper.ssl.* and zookeeper.clientCnxnSocket."),
    ];
}
