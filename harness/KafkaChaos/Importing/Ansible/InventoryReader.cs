using System.Globalization;
using KafkaChaos.Model;
using KafkaChaos.Scenarios;

namespace KafkaChaos.Importing;

/// <summary>Reads Ansible inventories: those of Confluent's playbooks, and others by the names of their groups.</summary>
internal static class InventoryReader
{
    private const string Zookeeper = "zookeeper.connect";
    private const string Voters = "controller.quorum.voters";

    private static readonly string[] VariableFolders = ["group_vars", "host_vars"];

    public static IReadOnlyList<FoundCluster> Read(
        IReadOnlyList<Source> inventories, IReadOnlyList<Source> variables, ImportContext context)
    {
        var problems = context.Problems;
        if (inventories.Count == 0)
        {
            return [];
        }

        var inventory = Parse(inventories);
        foreach (var file in Beside(inventories, variables, problems).Concat(variables))
        {
            if (file.File.Text.StartsWith("$ANSIBLE_VAULT", StringComparison.Ordinal))
            {
                problems.Warning(Position.Whole(file.Path), "", "not read: it is encrypted; ansible-inventory --list prints its variables");
            }

            context.Include(file.Path);
            AddVariables(inventory, file);
        }

        // Confluent's playbooks are known, also where a repository has a copy of them.
        inventory.Templates = inventory.IsOfConfluent ? default : RoleTemplate.Near(inventories[0].Path);
        context.Include(new[] { inventory.Templates.Kafka?.Path, inventory.Templates.ZooKeeper?.Path }.OfType<string>());

        var roles = new InventoryRoles(inventory);
        inventory.RefuseLongRanges([.. roles.Brokers, .. roles.Controllers, .. roles.ZooKeepers]);
        context.Remarks.AddRange([.. roles.Guesses, .. MergedFiles(inventories), .. OtherEnsemble(inventory, roles)]);
        context.Override(
            roles.Brokers.Concat(roles.Controllers).SelectMany(host => inventory.VariablesOf(host).Overridden));
        var zooKeepers = ZooKeepers(inventory, roles.ZooKeepers).ToList();

        // A host's own server line by itself says whether it votes, and not how many members there are.
        context.Ineffective.Add(mention => mention.Kind == Decider.Ensemble && zooKeepers.Exists(server =>
            mention.At.Name == $"server.{server.Id}" && mention.At.Value == server.Setting(mention.At.Name)));
        var mounts = MountTasks.Near(inventories[0].Path);
        var servers =
            from server in zooKeepers.Concat(Kafkas(inventory, roles.Brokers, roles.Controllers, roles.ZooKeepers))
            let own = mounts.ConvertAll(mount => mount with { Target = inventory.VariablesOf(server.Name).Fill(mount.Target) })
            select server with { MachineMounts = own };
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

    private static IEnumerable<Remark> OtherEnsemble(Inventory inventory, InventoryRoles roles)
    {
        var names = roles.ZooKeepers.SelectMany(host =>
            new[] { host, inventory.VariablesOf(host).Text("ansible_host") }).ToList();
        var addresses = roles.Brokers.Take(1).Select(inventory.VariablesOf)
            .SelectMany(variables => MemberLists.Addresses(
                Expressions.Literal(variables.KafkaSettings("kafka_broker").GetValueOrDefault(Zookeeper))))
            .ToList();
        var isKnown = addresses.Exists(address =>
            address.IsLocal || names.Contains(address.Host) || names.Contains(address.Host.Split('.')[0]));
        return names.Count == 0 || addresses.Count == 0 || isKnown
            ? []
            : [Remark.Unconfirmed(Part.Zones,
                $"{Zookeeper} names none of the inventory's ZooKeepers. They are taken for the brokers' all the same.")];
    }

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

    // Ansible reads these by itself.
    private static IEnumerable<Source> Beside(IReadOnlyList<Source> inventories, IReadOnlyList<Source> given, Problems problems)
    {
        var known = given.Select(file => Path.GetFullPath(file.Path)).ToList();
        return from folder in inventories.Select(file => Path.GetDirectoryName(Path.GetFullPath(file.Path)) ?? "").Distinct()
               from name in VariableFolders
               let place = Path.Combine(folder, name)
               where Directory.Exists(place)
               from path in Directory.EnumerateFiles(place, "*", SearchOption.AllDirectories).Order(StringComparer.Ordinal)
               where Path.GetExtension(path) is ".yml" or ".yaml" or "" or ".json" && !known.Contains(path)
               let file = Sources.Open(path, problems)
               where file is not null
               select new Source(file, Format.InventoryVariables, YamlDocument.ParseForeign(file.Text, path, problems));
    }

    // group_vars/kafka.yml and group_vars/kafka/anything.yml are of the group kafka; any other file is of all.
    private static void AddVariables(Inventory inventory, Source file)
    {
        var parts = Path.GetFullPath(file.Path).Split(Path.DirectorySeparatorChar);
        if (parts is [.., "defaults", "main.yml" or "main.yaml"])
        {
            InventoryYaml.AddVariables(inventory.RoleDefaults, file.Root);
            return;
        }

        var place = Array.FindLastIndex(parts, VariableFolders.Contains);
        var name = place < 0 || place + 1 >= parts.Length ? "all" : Path.GetFileNameWithoutExtension(parts[place + 1]);
        InventoryYaml.AddVariables(place >= 0 && parts[place] == "host_vars" ? inventory.Host(place + 2 == parts.Length ? name : parts[place + 1]) : inventory.Group(name).Variables, file.Root);
    }

    private static IEnumerable<Server> Kafkas(Inventory inventory, IReadOnlyList<string> brokers, IReadOnlyList<string> controllers, IReadOnlyList<string> zooKeepers)
    {
        var own = brokers.ToDictionary(host => host, host => inventory.VariablesOf(host));
        var isKRaft = controllers.Count > 0 || (zooKeepers.Count == 0 && own.Values.Any(variables => variables.KafkaSettings("kafka_broker").GetValueOrDefault("process.roles")?.Contains("controller", StringComparison.Ordinal) == true
            || variables.Voters is not null
                || (variables.Kafka is { } release && VersionRule.NoZooKeeper.Holds(release.Version))));
        var listed = controllers.Count > 0
            ? null
            : own.Values.Select(variables => Expressions.Literal(variables.Voters)).FirstOrDefault();
        var roles = own.ToDictionary(host => host.Key, host =>
            isKRaft && controllers.Count == 0 ? RoleOf(host.Key, host.Value, listed) : NodeRole.Broker);
        var voting = controllers.Concat(brokers.Where(host => roles[host] != NodeRole.Broker)).ToList();
        var voters = listed ?? string.Join(
            ',', voting.Select((host, place) => string.Create(CultureInfo.InvariantCulture, $"{place + 1}@{host}:9093")));
        Remark[] guesses = isKRaft && voting.Count == 0
            ? [Remark.Unconfirmed(Part.Zones,
                "No host of the inventory is among the voters, so they are assumed to have machines of their own.")]
            : [];
        foreach (var (host, variables) in own)
        {
            var settings = variables.KafkaSettings("kafka_broker");
            var rack = settings.GetValueOrDefault("broker.rack") ?? variables.Rack;
            settings[isKRaft ? Voters : Zookeeper] = isKRaft ? voters : ConnectOf(variables, settings, zooKeepers);
            settings["process.roles"] = isKRaft ? roles[host] == NodeRole.Broker ? "broker" : "broker,controller" : "";
            settings["broker.rack"] = rack ?? "";
            settings = settings.Where(setting => setting.Value.Length > 0).ToDictionary();
            var defaults = AddDefaults(inventory, variables, settings, brokers.Count);
            yield return new Server(host, roles[host])
            {
                IsTemplate = true,
                ConfiguredId = PropertiesReader.IdOf(settings),
                Hosts = [.. new[] { host, variables.Text("ansible_host") }.OfType<string>().Distinct()],
                Machine = inventory.MachineOf(host),
                Zone = variables.Zone ?? rack,
                Release = variables.Kafka,
                Settings = settings,
                Remarks = [.. Lost(variables, "kafka"), .. Security(variables), .. defaults, .. guesses,
                    .. variables.Templates.Kafka?.Doubts(variables) ?? [], .. variables.Unread()],
            };
        }

        foreach (var (host, place) in controllers.Select((host, place) => (host, place)))
        {
            var variables = inventory.VariablesOf(host);
            yield return new Server(host, NodeRole.Controller)
            {
                IsTemplate = true,
                Hosts = [host],
                Machine = inventory.MachineOf(host),
                Id = (place + 1).ToString(CultureInfo.InvariantCulture),
                Zone = variables.Zone
                    ?? own.GetValueOrDefault(host)?.KafkaSettings("kafka_broker").GetValueOrDefault("broker.rack")
                    ?? variables.KafkaSettings("kafka_controller").GetValueOrDefault("broker.rack"),
                Release = variables.Kafka,
                Settings = new Dictionary<string, string>(variables.KafkaSettings("kafka_controller")) { [Voters] = voters, ["process.roles"] = "controller" },
            };
        }
    }

    // A playbook usually lists the whole group. But a broker that is given only some of its hosts can use no other.
    private static string ConnectOf(HostVariables variables, Dictionary<string, string> settings, IReadOnlyList<string> zooKeepers)
    {
        var stated = settings.GetValueOrDefault(Zookeeper);
        if (zooKeepers.Count == 0)
        {
            return variables.Connect ?? stated ?? "";
        }

        var hosts = MemberLists.Addresses(Expressions.Literal(stated)).Select(address => address.Host).ToList();
        return hosts.Count > 0 && hosts.TrueForAll(zooKeepers.Contains) ? stated! : string.Join(',', zooKeepers);
    }

    // Without a group of controllers, a host says itself whether it votes, or the list of voters does.
    private static NodeRole RoleOf(string host, HostVariables variables, string? voters)
    {
        var settings = variables.KafkaSettings("kafka_broker");
        if (Expressions.Literal(settings.GetValueOrDefault("process.roles")) is { } roles)
        {
            return PropertiesReader.RoleOf(roles);
        }

        var votes = voters is null || MemberLists.Voters(voters)
            .Any(voter => voter.Host == host || voter.Host == variables.Text("ansible_host")
                || voter.Id == PropertiesReader.IdOf(settings));
        return votes ? NodeRole.Combined : NodeRole.Broker;
    }

    private static IEnumerable<Remark> AddDefaults(Inventory inventory, HostVariables variables, Dictionary<string, string> settings, int brokers)
    {
        var replicas = variables.InternalReplicas is { } written ? Numbers.Count(written) : Math.Min(Numbers.UsualNodes, brokers);
        return inventory.IsOfConfluent && replicas is > 0
            ? Vendor.ConfluentPlaybooksWith(replicas.Value).Fill(settings)
            : Vendor.Unknown("the playbook", settings, Path.GetFileName(inventory.Templates.Kafka?.Path));
    }

    private static IEnumerable<Server> ZooKeepers(Inventory inventory, IReadOnlyList<string> hosts)
    {
        var all = hosts.Select(host => (Host: host, Variables: inventory.VariablesOf(host))).ToList();
        var members = all.Select((node, index) =>
        {
            // ZooKeeper takes a server's role from its server line, whatever peerType says.
            var id = Expressions.Literal(node.Variables.Text("zookeeper_id"))
                ?? (index + 1).ToString(CultureInfo.InvariantCulture);
            var line = node.Variables.ZooKeeperSettings().GetValueOrDefault($"server.{id}", "");
            return new Member(id, node.Host, Observes: line.Contains(":observer", StringComparison.OrdinalIgnoreCase));
        }).ToList();
        var doubts = members.ConvertAll(member => InventoryObservers.Doubt(inventory, member.Host, member.Id));
        var guessed = members.Zip(doubts, (member, doubt) => doubt is null ? member : member with { Observes = true }).ToList();

        // A sign that all hosts have doesn't tell which of them are meant.
        members = guessed.TrueForAll(member => member.Observes) ? members : guessed;
        foreach (var ((host, variables), member, doubt) in all.Zip(members, doubts))
        {
            Remark[] ofVote = doubt is null ? [] : [doubt];
            var settings = variables.ZooKeeperSettings();
            var defaults = inventory.IsOfConfluent ? Vendor.ConfluentPlaybooks.Fill(settings) : [];
            yield return new Server(host, NodeRole.Voter)
            {
                IsTemplate = true,
                Hosts = [host],
                Machine = inventory.MachineOf(host),
                Id = member.Id,
                Zone = variables.Zone,
                Release = variables.ZooKeeper ?? (variables.Kafka is { Remark: not null } kafka ? new FoundRelease(ProjectVersion.ZooKeeperWith(kafka.Version), $"Confluent's playbooks install the ZooKeeper that comes with Kafka {kafka.Version}.") : null),
                Settings = settings,
                Resources = ZooKeeperResources.OfInventory(variables),
                Start = variables.ZooKeeperStart,
                Members = hosts.Count == 1 ? [] : members,
                Remarks = [.. Lost(variables, "zookeeper"), .. defaults, .. ofVote, .. variables.Unread()],
            };
        }
    }

    private static IEnumerable<Remark> Lost(HostVariables variables, string group) => variables.Replaced
        .Where(replaced => replaced.Variable.StartsWith(group, StringComparison.Ordinal)).GroupBy(replaced => replaced.Variable, replaced => replaced.Key)
        .SelectMany(keys => SettingRules.Unread(
            group == "zookeeper" ? Part.ZooKeeper : Part.Kafka, $"the hosts' own {keys.Key} replaces that of their groups, unless hash_behaviour is merge", keys));

    private static IEnumerable<Remark> Security(HostVariables variables) =>
        variables.Text("ssl_enabled")?.ToUpperInvariant() == "TRUE" || variables.Text("sasl_protocol") is not (null or "none") ? [SettingRules.PrivateLeftOut] : [];
}
