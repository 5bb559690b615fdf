using KafkaChaos.Scenarios;

namespace KafkaChaos.Importing;

/// <summary>One group of an inventory.</summary>
internal sealed class InventoryGroup
{
    public List<string> Hosts { get; } = [];

    public List<string> Children { get; } = [];

    public Dictionary<string, YamlNode> Variables { get; } = new(StringComparer.Ordinal);
}

/// <summary>Hosts in groups, with their variables.</summary>
internal sealed class Inventory
{
    private const string All = "all";
    private const int Deepest = 20;

    private static readonly string[] ConfluentsNames =
    [
        "confluent_", "kafka_broker_custom_", "kafka_broker_default_inter", "kafka_controller", "schema_registry",
        "control_center",
        "kafka_rest", "kafka_connect", "ksql", "sasl_protocol",
    ];

    private readonly Dictionary<string, Dictionary<string, YamlNode>> _ofHosts = new(StringComparer.Ordinal);

    private readonly Dictionary<string, string> _longRanges = new(StringComparer.Ordinal);

    /// <summary>In the order of the files.</summary>
    public Dictionary<string, InventoryGroup> Groups { get; } = new(StringComparer.Ordinal) { [All] = new() };

    /// <summary>The defaults of roles, which every other variable replaces.</summary>
    public Dictionary<string, YamlNode> RoleDefaults { get; } = new(StringComparer.Ordinal);

    /// <summary>The playbook's own; null for each that is not known.</summary>
    public (RoleTemplate? Kafka, RoleTemplate? ZooKeeper) Templates { get; set; }

    public InventoryGroup Group(string name) => Groups.TryGetValue(name, out var group) ? group : Groups[name] = new();

    public Dictionary<string, YamlNode> Host(string name) => _ofHosts.TryGetValue(name, out var variables) ? variables : _ofHosts[name] = new(StringComparer.Ordinal);

    /// <summary>The hosts that a name stands for. Of more than any cluster has, the first stands for all.</summary>
    public IReadOnlyList<string> Expand(string written)
    {
        var hosts = HostRange.Of(written).Take(Numbers.MostNodes + 1).ToList();
        if (hosts.Count <= Numbers.MostNodes)
        {
            return hosts;
        }

        _longRanges[hosts[0]] = written;
        return [hosts[0]];
    }

    /// <summary>Such a range is only wrong for the nodes of a cluster, and not for other machines.</summary>
    public void RefuseLongRanges(IEnumerable<string> nodes)
    {
        if (nodes.FirstOrDefault(_longRanges.ContainsKey) is { } first)
        {
            throw Refusal.Of(_longRanges[first], $"more than {Numbers.MostNodes} nodes; check the range");
        }
    }

    /// <summary>Of a group and those below it, each once.</summary>
    public IReadOnlyList<string> HostsOf(string group) => [.. Below(group, 0).SelectMany(name => Groups[name].Hosts).Distinct()];

    /// <summary>Every layer of variables that a host has, the weakest first: of all, of groups from the outermost in, its own.</summary>
    public IReadOnlyList<Dictionary<string, YamlNode>> LayersOf(string host) =>
    [
        RoleDefaults,
        Groups[All].Variables,
        .. Groups.Where(group => group.Key != All && HostsOf(group.Key).Contains(host)).OrderByDescending(group => Below(group.Key, 0).Count()).Select(group => group.Value.Variables),
        Host(host),
    ];

    /// <summary>Whether it is for Confluent's playbooks, which only run with <c>hash_behaviour=merge</c>.</summary>
    /// <remarks>Any playbook may have a group <c>kafka_broker</c>, so that alone doesn't tell.</remarks>
    public bool IsOfConfluent =>
        VariableNames.Contains("zookeeper_custom_properties") || (Groups.ContainsKey("kafka_broker")
        && Groups.Keys.Concat(VariableNames)
            .Any(name => ConfluentsNames.Any(start => name.StartsWith(start, StringComparison.Ordinal))));

    private IEnumerable<string> VariableNames =>
        Groups.Values.Select(group => group.Variables).Concat(_ofHosts.Values).SelectMany(variables => variables.Keys);

    private List<string> Hosts => field ??= [.. Groups.Values.SelectMany(group => group.Hosts).Distinct()];

    private Dictionary<string, string> Addresses => field ??= Hosts.ToDictionary(host => host, AddressOf);

    public HostVariables VariablesOf(string host) => new(LayersOf(host), mergesMaps: IsOfConfluent) { Templates = Templates };

    /// <summary>Names the machine of a host. Several hosts with one address and port are one machine.</summary>
    public string MachineOf(string host) => Hosts.First(other => Addresses[other] == Addresses[host]);

    // Ansible connects to a host's name unless it has an address, which may in turn be the name of another host.
    private string AddressOf(string host)
    {
        List<string> names = [host];
        while (Hosts.Contains(names[^1]) && Connection(names[^1], "host") is { } address)
        {
            var name = Hosts.FirstOrDefault(
                other => other.Equals(address, StringComparison.OrdinalIgnoreCase), address.ToLowerInvariant());
            if (names.Contains(name))
            {
                // Hosts that name each other must come to the same one.
                names.Add(names.Skip(names.IndexOf(name)).Min(StringComparer.Ordinal)!);
                break;
            }

            names.Add(name);
        }

        return $"{names[^1]}:{Connection(host, "port") ?? "22"}";
    }

    private string? Connection(string host, string part)
    {
        var variables = VariablesOf(host);
        var text = variables.Text($"ansible_{part}") ?? variables.Text($"ansible_ssh_{part}");
        return Expressions.Literal(text) is { Length: > 0 } plain ? plain : null;
    }

    private IEnumerable<string> Below(string group, int depth) =>
        depth > Deepest || !Groups.TryGetValue(group, out var own) ? [] : [group, .. own.Children.SelectMany(child => Below(child, depth + 1))];
}
