using System.Text.RegularExpressions;
using KafkaChaos.Model;
using KafkaChaos.Scenarios;

namespace KafkaChaos.Importing;

/// <summary>Lists every setting of a cluster with its place, and with its value unless that may be a secret.</summary>
internal sealed class FoundSettings
{
    private readonly FoundCluster _cluster;
    private readonly List<Server> _files;
    private readonly SettingPlaces _places;
    private readonly string? _firstFile;
    private readonly TextAudit? _audit;

    /// <param name="cluster">As the readers have left it.</param>
    /// <param name="audit">Null if a running cluster was asked.</param>
    public FoundSettings(FoundCluster cluster, TextAudit? audit)
    {
        var shared =
            cluster.KafkaSettings.ExceptBy(cluster.Kafkas.SelectMany(node => node.Settings.Keys), line => line.Key);
        var ofAll = Defaults.Over(new(shared), cluster.Implied);
        _audit = audit;
        _files = [.. cluster.Kafkas, new(cluster.Name, NodeRole.Broker) { Settings = ofAll }];
        (_cluster, _places, _firstFile) = (cluster, new(audit?.OwnAssignments ?? []), audit?.Text.FirstName);
    }

    /// <summary>Those of the brokers and controllers.</summary>
    public IEnumerable<StatedSetting> OfNodes =>
        from node in _files
        from line in LinesOf(node)
        let isController = node.Role == NodeRole.Controller
        let setting = new StatedSetting(line.Key, line.Value.Trim()) { IsOfControllers = isController }
        where IsSetting(setting)
        let place = PlaceOfImplied(line.Key) ?? _places.Of(setting, node.Name) ?? _cluster.SupplierOf(line.Key)
            ?? node.File ?? _firstFile
        group place by WithoutSecret(setting) into same
        select same.Key with { Place = Assignment.Places(same.OfType<string>()) };

    public OriginalSettings Of(Draft draft, bool withTopics)
    {
        var ofTopics =
            from topic in _cluster.Topics
            where withTopics
            from line in topic.Original
            let setting = new StatedSetting(line.Key, line.Value.Trim()) { Topic = topic.Name }
            select WithoutSecret(setting) with { Place = _places.Of(setting, topic.Name) };
        var configs = _audit?.Context.Configs ?? new();
        var dynamic = _cluster.DynamicSettings.Where(IsSetting).Select(WithoutSecret).Distinct().ToList();
        var ofNodes =
            OfNodes.Where(line => !dynamic.Exists(same => (same.Name, same.Value) == (line.Name, line.Value)));
        List<StatedSetting> stated = [.. ofNodes, .. dynamic, .. ofTopics.Where(IsSetting)];
        var described = _cluster.Topics.Select(topic => topic.Name).Concat(configs.Topics);
        return new([.. stated, .. Further(configs, stated)])
        {
            Unread = [.. Unread(draft)],
            Facts = [.. _cluster.Facts.Select(WithPlace), .. FactsOfNodes(), .. FactsOfText(draft)],
            LacksTopicSettings = draft.Topics.Select(topic => topic.Name).Except(described).Any(),
        };
    }

    /// <summary>What holds for an ensemble without brokers, too.</summary>
    public OriginalSettings OnlyFacts(Draft draft) =>
        new([]) { Facts = [.. _cluster.Facts.Select(WithPlace), .. FactsOfNodes(), .. FactsOfText(draft)] };

    // The description repeats the lines of the files, but hides the values of some.
    private static IEnumerable<StatedSetting> Further(DescribedConfigs configs, List<StatedSetting> stated)
    {
        var known = stated.Concat(stated.Select(setting => setting with { Value = null }));
        return configs.Settings.Where(IsSetting).Select(WithoutSecret).ExceptBy(known.Select(Unplaced), Unplaced);

        static StatedSetting Unplaced(StatedSetting setting) => setting with { Place = null };
    }

    private string? PlaceOfImplied(string setting)
    {
        string[] keys = ["Kafka", _cluster.Name, "spec", "kafka", StrimziSecurity.KeyOf(setting)];
        return _cluster.Implied.ContainsKey(setting)
            ? _audit?.OwnAssignments.FirstOrDefault(line => line.Parents.Take(keys.Length).SequenceEqual(keys))?.Place
            : null;
    }

    private StatedSetting WithPlace(StatedSetting fact) => fact with
    {
        Place = fact.Place ?? _audit?.OwnAssignments.FirstOrDefault(line => line.Value == fact.Value)?.Place
            ?? _firstFile,
    };

    private List<StatedSetting> FactsOfNodes()
    {
        var brokers = _cluster.Kafkas.FindAll(node => node.Role != NodeRole.Controller && node.Settings.Count > 0);
        var onlyOnSome =
            from count in brokers.SelectMany(broker => broker.Settings.Keys).CountBy(name => name)
            where count.Value < brokers.Count && IsSetting(new(count.Key, null))
            select new StatedSetting(FactNames.OnlyOnSome, count.Key);
        return
        [
            .. MixedReleases(NodeKind.Kafka, _cluster.Kafkas),
            .. MixedReleases(NodeKind.ZooKeeper, _cluster.ZooKeepers),
            .. _cluster.Servers.Select(node => new NodeStorage(node, _audit).Risk(_places)).OfType<StatedSetting>().Distinct(),
            .. ImagesOf(NodeKind.Kafka, _cluster.Kafkas),
            .. ImagesOf(NodeKind.ZooKeeper, _cluster.ZooKeepers),
            .. onlyOnSome,
        ];
    }

    private static IEnumerable<StatedSetting> ImagesOf(NodeKind kind, List<Server> nodes) =>
        nodes.SelectMany(node => node.Image?.FactsOf(kind) ?? []).Distinct();

    // A node's own file never names a release, but a tag such as latest may hide another one.
    private static List<StatedSetting> MixedReleases(NodeKind kind, List<Server> nodes)
    {
        var releases = nodes.Where(node => node.Release is not null || node.File is null)
            .Select(node => node.Release?.Version ?? "an unnamed release")
            .Distinct().Order(StringComparer.Ordinal).ToList();
        return releases.Count > 1 ? [new(FactNames.MixedReleases, $"{kind} {string.Join(" and ", releases)}")] : [];
    }

    private List<StatedSetting> FactsOfText(Draft draft)
    {
        var seen = new StatedSetting(FactNames.DynamicSettings, null);
        if (_audit is not { Context: var context })
        {
            return [seen];
        }

        var facts = new StartOptions(_audit).Facts().ToList();
        var brokers = context.Configs.Brokers;
        if (brokers.Contains(StatedSetting.AllBrokers) && brokers.Count > draft.Cluster.Brokers.Count())
        {
            facts.Add(seen);
        }

        // While the brokers are on ZooKeeper, the controllers of a migration are no nodes of the topology.
        var flags = _audit.OwnAssignments.Where(line =>
            (SettingNames.Of(line.Name) ?? line.Name) == MigrationSettings.Flag && EnsembleSettings.IsTrue(line.Value));
        if (!OfNodes.Any(line => line.Name == MigrationSettings.Flag)
            && Assignment.Places(flags.Select(line => line.Place)) is { } flagged)
        {
            facts.Add(new(FactNames.Migrating, null, flagged));
        }

        if (Assignment.Places(context.NotUnderstood) is { } places)
        {
            facts.Add(new(FactNames.NotUnderstood, null, places));
        }

        return facts;
    }

    // A broker whose own file has no id has Kafka's default, with which it generates one.
    private static IEnumerable<KeyValuePair<string, string>> LinesOf(Server node)
    {
        var isOwnFile = node is { IsTemplate: false, IsPod: false, Id: null }
            && (node.File is not null || node.Hosts.Count > 0);
        var lacksId = node.Setting("zookeeper.connect") is not null
            && (node.Setting("broker.id") ?? node.Setting("node.id")) is null;
        return isOwnFile && lacksId ? node.Settings.Append(new("broker.id", "-1")) : node.Settings;
    }

    // A line of a key or a password that lacks its backslash reads as a name, but has no dot.
    private static bool IsSetting(StatedSetting setting) => StatedSettingReader.IsName(setting.Name)
        && setting.Topic is not "" && (setting.Known is not null || setting.Name.Contains('.', StringComparison.Ordinal));

    private static StatedSetting WithoutSecret(StatedSetting setting)
    {
        var value = setting.Value!;
        if (setting.IsJaas)
        {
            return setting with { Value = LoginModule.Match(value) is { Success: true } module ? module.Value : null };
        }

        var isClass = setting.TakesClass && setting.Classes.SequenceEqual(setting.Items);

        // Text that no release takes there may be anything.
        var isPlausible = long.TryParse(value, out _) || setting.Table.Expected(setting.BaseName, value, null) is null;
        var isHarmless = setting.Known is { IsPassword: false }
            && isPlausible && !Expressions.Is(value) && !Credentials.IsMatch(value);
        var isKept = isClass || isHarmless || OfAuthorizer.IsMatch(setting.Line);
        return isKept && StatedSettingReader.IsValue(value) ? setting : setting with { Value = null };
    }

    private IEnumerable<string> Unread(Draft draft)
    {
        if (draft.Origins.GetValueOrDefault("--version") == Draft.Assumed)
        {
            yield return OriginalSettings.RealRelease;
        }

        NodeRole[] voting = [NodeRole.Controller, NodeRole.Combined];
        var described = _cluster.Kafkas.Where(node => voting.Contains(node.Role)).Sum(node => node.Copies);
        var lacksSome = described == 0
            ? draft.Nodes.Exists(node => node.Role == NodeRole.Controller)
            : _cluster.Kafkas[0].File is not null && described < draft.Nodes.Count(node => voting.Contains(node.Role));
        if (lacksSome && _cluster.Kafkas.Count > 0 && !_cluster.HasUnknownVoters)
        {
            yield return "the settings of every controller";
        }
    }

    // Kafka doesn't declare the settings of its own authorizers. A user is one word or a certificate's name,
    // because anything else may be a comment, or the next line after a stray backslash.
    private static Regex OfAuthorizer => field ??= new(
        @"^(allow\.everyone\.if\.no\.acl\.found=(?i:true|false)"
        + @"|super\.users=( *User:([\w.@/*-]+ *"
        + @"|((?i:CN|OU|O|L|ST|C|DC|UID|STREET|EMAILADDRESS)=[\w .@*-]+(, *|(?=;|\z)))+)(;|\z))+)\z");

    // Of Java's own modules, only those matter that Kafka forbids.
    private static Regex LoginModule => field ??= new(
        @"^(?!com\.sun\.(?!\S*\.(Jndi|Ldap)))([a-z0-9_]+\.)+[A-Z][A-Za-z0-9_]*"
        + @"(?=\s+(required|requisite|sufficient|optional))");

    // A URL may have a user in front of its host, or a key behind it. An argument or a comment may be anything.
    private static Regex Credentials => field ??= new(
        @"//[^,\s]*[@?]|^[^@,\s]*:[^@,\s]*@[^,\s]*:[0-9]|(password|passwd|pwd|secret|token|credentials?|key)[""']?\s*="
        + @"|://[^/,\s]+[/#;][^,\s]|[^,\s]\s+[^,\s]",
        RegexOptions.IgnoreCase);
}
