using KafkaChaos.Model;
using KafkaChaos.Scenarios;

namespace KafkaChaos.Importing;

/// <summary>Reads Ansible inventories: with a team's own roles, or for Confluent's playbooks, or by names alone.</summary>
internal static class InventoryReader
{
    public static IReadOnlyList<FoundCluster> Read(
        IReadOnlyList<Source> inventories, IReadOnlyList<Source> variables, ImportContext context)
    {
        if (inventories.Count == 0)
        {
            return [];
        }

        var inventory = Parse(inventories);
        inventory.Playbook = Playbook.Near(inventories[0].Path, folder => VariableFolder.In(folder, inventory, context.Problems));
        AddVariables(inventory, inventories, variables, context);
        var groups = new InventoryRoles(inventory);
        inventory.RefuseLongRanges([.. groups.Brokers, .. groups.Controllers, .. groups.ZooKeepers]);
        context.Remarks.AddRange([.. groups.Guesses, .. MergedFiles(inventories), .. UnreadLines(inventory)]);
        context.Override(
            groups.Brokers.Concat(groups.Controllers).SelectMany(host => inventory.VariablesOf(host).Overridden));

        var uses = inventory.IsOfConfluent ? [] : RoleUse.All(inventory);
        var (files, topics) = (new NodeFiles(inventory, uses), new TopicTasks(inventory, context));

        // Only what these tasks and templates read counts as used.
        inventory.Use.IsForTopics = true;
        topics.Read(uses, groups.Brokers);
        inventory.Use.IsForTopics = false;
        files.Write(groups);
        inventory.Use.IsForTopics = null;

        var ensemble = new InventoryZooKeepers(inventory, files, groups.ZooKeepers);
        var zooKeepers = ensemble.Read();
        var kafkas = new InventoryKafkas(inventory, files, groups).Read();
        if (kafkas is [var first, ..])
        {
            kafkas[0] = first with { Topics = topics.Topics, Places = first.Places.Concat(topics.Places).ToDictionary() };
        }

        Explain(inventory, files, ensemble.AreWritten, context);

        // A host's own server line by itself says whether it votes, and not how many members there are.
        context.Ineffective.Add(mention => mention.Kind == Decider.Ensemble && zooKeepers.Exists(server =>
            mention.At.Name == $"server.{server.Id}" && mention.At.Value == server.Setting(mention.At.Name)));
        var mounts = MountTasks.Of(inventory.Playbook);
        var services = new NodeServices(inventory.Playbook, uses, inventories);
        var servers =
            from server in zooKeepers.Concat(kafkas)
            let own = mounts.ConvertAll(mount => mount with { Target = inventory.VariablesOf(server.Name).Fill(mount.Target) })
            let role = server.Role == NodeRole.Combined ? NodeRole.Broker : server.Role
            select server with
            {
                MachineMounts = own,
                Service = services.Of(server, files.Of(server.Name, role)),
                Remarks = [.. files.LeftOut(server.Name, role), .. server.Remarks],
            };
        return ServerClusters.Of([.. servers]);
    }

    private static Inventory Parse(params IEnumerable<Source> files)
    {
        var inventory = new Inventory();
        foreach (var file in files)
        {
            if (file.Root is { } root)
            {
                InventoryYaml.Add(inventory, root);
            }
            else
            {
                InventoryIni.Add(inventory, file.File);
            }
        }

        return inventory;
    }

    private static void Explain(Inventory inventory, NodeFiles files, bool hasMembers, ImportContext context)
    {
        var playbook = inventory.Playbook;
        var paths = playbook.KafkaTemplates.Concat(playbook.ZooKeeperTemplates).SelectMany(template => template.Files).ToHashSet();
        var open = files.All.SelectMany(written => written.Values).Where(setting => Expressions.Is(setting.Value))
            .Select(setting => setting.Key).ToHashSet();
        context.Include([.. paths, .. inventory.Use.Files]);
        inventory.Use.Evaluated.Add(mention => paths.Contains(mention.At.FullPath) && files.All.Any()
            && (mention.Kind == Decider.Ensemble ? hasMembers : mention.Setting.Length > 0 && !open.Contains(mention.Setting)));
        context.Ineffective.Add(inventory.Use.Explained(context));
    }

    // The text of such a line may be a password.
    private static IEnumerable<Remark> UnreadLines(Inventory inventory) =>
        Assignment.Places(inventory.UnreadLines.Select(at => $"{Path.GetFileName(at.File)}:{at.Line}")) is { } places
            ? [Remark.Unconfirmed(Part.Whole, $"{places} was not read. Write NAME=VALUE, with closed quotes and ordinary spaces.")]
            : [];

    // A folder often has an inventory for each stage.
    private static IEnumerable<Remark> MergedFiles(IReadOnlyList<Source> files)
    {
        var each = files.Select(file => new InventoryRoles(Parse(file))).ToList();
        var names = Remark.List(files.Select(file => Path.GetFileName(file.Path)));
        return Differ(roles => roles.Brokers) || Differ(roles => roles.ZooKeepers) || Differ(roles => roles.Controllers)
            ? [Remark.Unconfirmed(
                Part.Zones, $"Several inventories ({names}) are read as one cluster. If they are not, give only one.")]
            : [];

        bool Differ(Func<InventoryRoles, IReadOnlyList<string>> hostsOf) =>
            each.Select(hostsOf).Where(hosts => hosts.Count > 0).DistinctBy(Remark.List).Count() > 1;
    }

    // Ansible reads the variables beside an inventory and beside a playbook by itself, and no others.
    private static void AddVariables(
        Inventory inventory, IReadOnlyList<Source> inventories, IReadOnlyList<Source> given, ImportContext context)
    {
        var beside = inventories.Select(file => Path.GetDirectoryName(file.FullPath) ?? "").Distinct();
        inventory.Folders.AddRange(beside.Select(folder => VariableFolder.In(folder, inventory, context.Problems)));
        var loaded = inventory.Folders.Concat(inventory.Playbook.Folders).SelectMany(folder => folder.Files).ToList();
        var further = new List<Source>();
        foreach (var file in given.ExceptBy(loaded.Select(file => file.FullPath), file => file.FullPath))
        {
            if (PathWords.Parts(file.FullPath) is [.., "defaults", "main.yml" or "main.yaml"])
            {
                InventoryYaml.AddVariables(inventory.RoleDefaults, file.Root);
            }
            else if (file.IsNamed || VariableFolder.FolderOf(file.FullPath) is not { } folder || Playbook.IsIn(folder))
            {
                further.Add(file);
            }
            else
            {
                var name = Path.GetRelativePath(Path.GetDirectoryName(folder) ?? folder, file.FullPath);
                context.Remarks.Add(new(Part.Whole, $"{name} is left out, because it lies beside neither the inventory nor a playbook."));
            }
        }

        inventory.Folders.AddRange(further.Select(file => new VariableFolder([file])));
        context.Include(loaded.Concat(given).Select(file => file.Path));
        foreach (var file in loaded.Concat(further).DistinctBy(file => file.FullPath).Where(VariableFolder.IsEncrypted))
        {
            inventory.HasHiddenVariables = true;
            context.Problems.Warning(
                Position.Whole(file.Path), "", "not read: it is encrypted; ansible-inventory --list prints its variables");
        }
    }
}
