using System.Globalization;
using KafkaChaos.Model;
using KafkaChaos.Scenarios;

namespace KafkaChaos.Importing;

/// <summary>Reads <c>server.properties</c> and <c>zoo.cfg</c>, a file for each node.</summary>
internal static class PropertiesReader
{
    private static readonly string[] OfKafka = ["process.roles", "broker.id", "node.id", "zookeeper.connect", "controller.quorum.voters", "log.dirs", "log.dir"];
    private static readonly string[] OfClients = ["bootstrap.servers", "group.id", "kafkastore.topic"];
    private static readonly string[] Addresses = ["advertised.listeners", "listeners", "advertised.host.name", "host.name"];
    private static readonly string[] OfZooKeeper = ["dataDir", "tickTime", "initLimit", "syncLimit"];

    /// <summary>Whether settings are those of a node, and not of a client.</summary>
    public static bool IsMeant(IReadOnlyDictionary<string, string> settings) => IsKafka(settings) || IsZooKeeper(settings);

    public static IReadOnlyList<FoundCluster> Read(IReadOnlyList<Source> files)
    {
        var names = NamesOf([.. files.Select(file => file.Path)]);
        var servers = WithDynamicMembers([.. files.Zip(names, Read)]).ConvertAll(WithDefaultTick);

        // A trial on one machine, however many processes it has.
        if (servers.Count > 1 && servers.TrueForAll(IsLocal))
        {
            var remark = new Remark(Part.Zones, "All nodes are on localhost, so they are in one zone. Say --zones NODE=ZONE for another place.");
            servers = servers.ConvertAll(server => server with
            {
                Zone = server.Zone ?? "localhost",
                Limits = new() { MayShareMachine = "all nodes are on localhost" },
                Remarks = [.. server.Remarks, remark],
            });
        }

        return ServerClusters.Of(servers);
    }

    /// <summary>What a broker or controller is by its own settings.</summary>
    public static NodeRole RoleOf(string? roles)
    {
        var words = (roles ?? "").Split(',', StringSplitOptions.TrimEntries);
        return !words.Contains("controller") ? NodeRole.Broker : words.Contains("broker") ? NodeRole.Combined : NodeRole.Controller;
    }

    public static bool IsKafka(IReadOnlyDictionary<string, string> settings) =>
        OfKafka.Any(settings.ContainsKey) && !OfClients.Any(settings.ContainsKey);

    public static bool IsZooKeeper(IReadOnlyDictionary<string, string> settings) =>
        OfZooKeeper.Any(settings.ContainsKey) || MemberLists.OfSettings(settings).Any(member => Numbers.Count(member.Id) is not null);

    /// <summary>The id of a broker or controller; null if it gets one at its start.</summary>
    public static string? IdOf(IReadOnlyDictionary<string, string> settings) =>
        (settings.GetValueOrDefault("node.id") ?? settings.GetValueOrDefault("broker.id")) is { } id && Numbers.Count(id) is not null ? id : null;

    private static Server Read(Source file, string name)
    {
        var settings = file.Root is { } root ? root.Values() : JavaProperties.Parse(file.File.Text);
        var server = IsKafka(settings)
            ? Kafka(settings, name)
            : ZooKeeper(settings, name) with
            {
                Resources = ZooKeeperResources.OfServer(file.Path),
                Start = ZooKeeperStart.OfServer(file.Path),
            };
        var id = server.IsZooKeeper ? IdBeside(file.Path) ?? server.Id : server.Id;
        return server with { Id = id, File = Path.GetFileName(file.Path) };
    }

    private static Server WithDefaultTick(Server server)
    {
        var settings = new Dictionary<string, string>(server.Settings);
        var remarks = server.IsZooKeeper ? Vendor.ZooKeeper.Fill(settings) : [];
        return server with { Settings = settings, Remarks = [.. server.Remarks, .. remarks] };
    }

    // Beside the files of several members, one myid can't be that of all.
    private static string? IdBeside(string path)
    {
        var folder = Path.GetDirectoryName(Path.GetFullPath(path))!;
        var id = Path.GetFileName(path) == "zoo.cfg" ? ImportContext.TextOf(Path.Combine(folder, "myid"))?.Trim() : null;
        return Numbers.Count(id) is null ? null : id;
    }

    // With dynamicConfigFile, the members of an ensemble are in a file of their own.
    private static List<Server> WithDynamicMembers(List<Server> servers)
    {
        var lists = servers.FindAll(server => server.Members.Count > 0 && server.Settings.Keys.All(name => name == "version" || SettingRules.DescribesNode(name)));
        if (lists.Count == 0 || !servers.Exists(IsDynamic))
        {
            return servers;
        }

        return [.. servers.Except(lists).Select(server => IsDynamic(server) ? WithList(server, lists[0]) : server)];

        static bool IsDynamic(Server server) => server.Members.Count == 0 && server.Setting("dynamicConfigFile") is not null;

        static Server WithList(Server server, Server list) =>
            server with { Members = list.Members, Settings = Defaults.Over(new(server.Settings), list.Settings) };
    }

    // Only an address says which machine a node is on. The name of its file doesn't.
    private static Server Kafka(Dictionary<string, string> settings, string name)
    {
        var hosts = Addresses
            .SelectMany(key => (settings.GetValueOrDefault(key) ?? "").Split(',', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries))
            .SelectMany(address => MemberLists.Addresses(address.Split("//")[^1]))
            .Where(address => !address.IsLocal && !Expressions.Is(address.Host))
            .Select(address => address.Host).Distinct().ToList();
        return new Server(name, RoleOf(settings.GetValueOrDefault("process.roles")))
        {
            Hosts = hosts,
            Machine = hosts.FirstOrDefault(),
            Id = IdOf(settings),
            Zone = settings.GetValueOrDefault("broker.rack"),
            Settings = settings,
        };
    }

    // Which of the members it is, a member says in a file beside its data. But most write themselves as 0.0.0.0.
    internal static Server ZooKeeper(Dictionary<string, string> settings, string name)
    {
        var members = MemberLists.OfSettings(settings);
        var own = members.Where(member => member.IsAnywhere).ToList();
        return new Server(name, NodeRole.Voter) { Hosts = [name], Id = own.Count == 1 ? own[0].Id : null, Members = members, Settings = settings };
    }

    private static bool IsLocal(Server server) =>
        server.Machine is null
        && MemberLists.Voters(server.Setting("controller.quorum.voters")).All(member => member.IsLocal)
        && MemberLists.Addresses(server.Setting("zookeeper.connect")).All(member => member.IsLocal)
        && server.Members.All(member => member.IsLocal);

    // Files of one name stand in folders that tell them apart.
    private static IReadOnlyList<string> NamesOf(IReadOnlyList<string> paths)
    {
        var stems = paths.Select(Path.GetFileNameWithoutExtension).ToList();
        var folders = paths.Select(path => Path.GetFileName(Path.GetDirectoryName(Path.GetFullPath(path)))).ToList();
        return [.. paths.Select((path, place) => stems.Count(stem => stem == stems[place]) == 1 ? stems[place]!
            : stems.Zip(folders).Count(file => file == (stems[place], folders[place])) == 1 && folders[place] is { Length: > 0 } own
                ? NameIn(own, stems[place]!)
            : string.Create(CultureInfo.InvariantCulture, $"{stems[place]}-{place + 1}"))];

        // A broker and a ZooKeeper in one folder need different names.
        string NameIn(string folder, string stem) =>
            stems.Zip(folders).First(file => file.Second == folder && stems.Count(other => other == file.First) > 1).First == stem
                ? folder
                : $"{folder}-{stem}";
    }
}
