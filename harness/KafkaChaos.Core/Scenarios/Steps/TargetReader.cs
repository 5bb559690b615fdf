using KafkaChaos.Model;

namespace KafkaChaos.Scenarios;

/// <summary>Reads where a fault goes.</summary>
internal sealed class TargetReader : SectionReader<Target>
{
    private static readonly Field<IReadOnlyList<Placed<string>>> Node = new(
        "node",
        new NamesReader("a node or a list of nodes", new PlaceNameReader(Unit.Node)),
        "These nodes, by name.");
    private static readonly Field<IReadOnlyList<Placed<string>>> Machine = new(
        "machine",
        new NamesReader("a machine or a list of machines", new PlaceNameReader(Unit.Machine)),
        "Every node on these machines. A node without a named machine is one by itself.");
    private static readonly Field<IReadOnlyList<Placed<string>>> Zone = new("zone", new NamesReader("a zone or a list of zones"),
        "Every node of these zones.");
    private static readonly Field<IReadOnlyList<Placed<string>>> Domain = new(
        "domain",
        new NamesReader("a site or a list of sites", new PlaceNameReader(Unit.Domain)),
        "Every node of these sites.")
    {
        Alias = "site",
    };

    // Who leads the quorum is another role in each metadata mode.
    private static readonly Field<Target?> RoleField = new(
        "role",
        Words.Choice<Target?>(
            ("zookeeper-leader", new Target.HolderOf(Role.ZooKeeperLeader)),
            ("controller", new Target.HolderOf(Role.Controller)),
            ("quorum-leader", null),
            ("controllers", Target.Controllers()),
            ("voters", new Target.Voters(OnlyControllers: false))),
        "The node with this role when the step is due. On KRaft, controller is the active controller. "
        + "quorum-leader is that, or ZooKeeper's leader. controllers means all KRaft controllers, and voters also "
        + "those of ZooKeeper.");

    private static readonly Field<Target> FollowersOf = new(
        "followers-of", new PartitionReader(),
            "That partition's other replicas, even if they are out of sync or down.");

    private static readonly Field<Target.LeaderOf> LeaderOf = new("leader-of", new LeaderOfReader(),
        "The broker that leads a partition, such as orders/0, when the step is due. Without a quorum, it is the "
        + "last one that was seen.");

    private static readonly Field<Unit> Random = new(
        "random",
        Words.Choice(("node", Unit.Node), ("machine", Unit.Machine), ("zone", Unit.Zone), ("domain", Unit.Domain), ("site", Unit.Domain)),
        "One node, machine, zone or site. The same seed always chooses the same one. If it is already down, the "
        + "run is inconclusive.");

    private static readonly Field<Unit> Each = new(
        "each",
        Words.Choice(("node", Unit.Node), ("machine", Unit.Machine), ("zone", Unit.Zone), ("domain", Unit.Domain), ("site", Unit.Domain)),
        "The one whose round it is, in repeat: each-zone and the like.");

    private static readonly Field<IReadOnlyList<Placed<string>>> Part = new(
        "part", new NamesReader("a part or a list of parts"), "The nodes that play these parts of a repetition in this round.");

    private static readonly Field<string> SameAs = new("same-as", Words.Text("the name of an earlier step"),
        "The nodes of the earlier step with this name. Undo a fault with it, because a role moves during the "
        + "outage.");

    private static readonly Field<NodeKind> Only = new(
        "only",
        Words.Choice(("kafka", NodeKind.Kafka), ("zookeeper", NodeKind.ZooKeeper)),
        "Narrows any target to nodes of one kind, before a random choice.");

    // A target stands inside another: these refer to this reader itself.
    private readonly Field<Target> machineOf;
    private readonly Field<Target> zoneOf;
    private readonly Field<Target> domainOf;

    internal TargetReader()
    {
        machineOf = new("machine-of", this, "Every node on the machines of another target.");
        zoneOf = new("zone-of", this, "Every node of the zones of another target.");
        domainOf = new("domain-of", this, "Every node of the sites of another target.") { Alias = "site-of" };
        ExactlyOneOf =
        [
            Node, Machine, Zone, Domain, RoleField, LeaderOf, FollowersOf, .. CoordinatorFields.All, OutputLeaderField.Field,
            Random, Each, Part, machineOf, zoneOf, domainOf, SameAs,
        ];
        Fields = [.. ExactlyOneOf, Only];
    }

    internal override IReadOnlyList<Field> Fields { get; }

    internal override IReadOnlyList<Field> ExactlyOneOf { get; }

    internal override string Expected => "a target such as { zone: a }";

    /// <summary>Reads the target of a section that has these fields, and more of its own.</summary>
    internal Target? Of(Section section)
    {
        var only = section.Get(Only);
        return Whole(section) is { } target ? Narrowed(target, only?.Value, section) : null;
    }

    protected override Target? Build(Section section) => Of(section);

    private Target? Whole(Section section)
    {
        var places = section.Reading.Places;
        var nodes = Known(section, Node, places is { Complete: true } ? places.NodeNames : null);
        var machines = Known(section, Machine, places is { Complete: true } ? places.MachineNames : null);
        var zones = Known(section, Zone, places?.ZoneNames);
        var domains = Known(section, Domain, places?.DomainNames);
        var role = section.Get(RoleField);
        var leader = section.Get(LeaderOf);
        var followed = section.Get(FollowersOf);
        var random = section.Get(Random);
        var each = section.Get(Each);
        var onMachineOf = section.Get(machineOf);
        var inZoneOf = section.Get(zoneOf);
        var inDomainOf = section.Get(domainOf);
        if (places is { HasUnknownDomains: true } && (domains is not null || inDomainOf is not null || random?.Value == Unit.Domain || each?.Value == Unit.Domain))
        {
            section.Error( "the topology doesn't say which zones share a site; give sites in place of unknown");
            return null;
        }

        return section switch
        {
            _ when nodes is not null => new Target.Nodes(nodes),
            _ when machines is not null => new Target.Machines(machines),
            _ when zones is not null => new Target.Zones(zones),
            _ when domains is not null => new Target.Domains(domains),
            _ when role is not null => role.Value ?? QuorumLeader(places),
            _ when leader is not null => leader.Value,
            _ when followed is not null => new Target.FollowersOf(followed.Value),
            _ when random is not null => new Target.Random(random.Value),
            _ when each is not null => ThisRounds(each.Value, section),
            _ when section.Has(Part) => Players(section),
            _ when onMachineOf is not null => new Target.MachineOf(onMachineOf.Value),
            _ when inZoneOf is not null => new Target.ZoneOf(inZoneOf.Value),
            _ when inDomainOf is not null => new Target.DomainOf(inDomainOf.Value),
            _ => CoordinatorFields.Read(section) ?? OutputLeaderField.Read(section) ?? Earlier(section),
        };
    }

    private static Target.HolderOf QuorumLeader(Places? places) =>
        new(places?.Nodes.Any(node => node.IsController) == true ? Role.Controller : Role.ZooKeeperLeader);

    private static Target? ThisRounds(Unit unit, Section section)
    {
        if (section.Reading.Steps.Scope.This(unit) is not { } name)
        {
            section.Error(Each, $"stands only in a repetition with repeat: each-{unit.Word()}");
            return null;
        }

        return unit switch
        {
            Unit.Node => new Target.Nodes([name]),
            Unit.Machine => new Target.Machines([name]),
            Unit.Zone => new Target.Zones([name]),
            _ => new Target.Domains([name]),
        };
    }

    private static Target.Nodes? Players(Section section)
    {
        var players = section.Reading.Steps.Scope.Parts;
        if (players.Count == 0)
        {
            section.Error(Part, "stands only in a repetition with parts");
            return null;
        }

        return Known(section, Part, [.. players.Keys]) is { } parts ? new([.. parts.Select(part => players[part])]) : null;
    }

    private static Target.SameAs? Earlier(Section section)
    {
        var scope = section.Reading.Steps.Scope;
        var named = section.Get(SameAs);
        var full = named is null ? null : scope.Find(named.Value);
        if (named is not null && full is null)
        {
            section.Error(SameAs, "no step above this one has that name", scope.Names);
        }

        return full is null ? null : new Target.SameAs(full);
    }

    private static Target? Narrowed(Target target, NodeKind? only, Section section)
    {
        var whole = PossibleNodes.Of(target, section.Reading);
        var narrowed = target with { Only = only };
        if (whole is { Nodes.Count: 0 } && target is Target.HolderOf holder)
        {
            section.Error(RoleField, $"no node can hold this role; the topology has no {(holder.Role == Role.ZooKeeperLeader ? "zookeeper node with a vote" : "kafka node")}");
            return null;
        }

        if (whole is { Nodes.Count: 0 } && target is Target.Voters { OnlyControllers: true })
        {
            section.Error(RoleField, "the topology has no KRaft controllers; write voters for those of ZooKeeper");
            return null;
        }

        if (PossibleNodes.Of(narrowed, section.Reading) is { Nodes.Count: 0 })
        {
            section.Error("this target matches no node");
            return null;
        }

        return narrowed;
    }

    // Names as they are declared; null where one is not, or where the field is absent.
    private static List<string>? Known(Section section, Field<IReadOnlyList<Placed<string>>> field, IReadOnlyList<string>? declared)
    {
        var names = section.Get(field)?.Value;
        var unknown = (names ?? []).Where(name => declared is not null && !declared.Contains(name.Value)).ToList();
        foreach (var name in unknown)
        {
            var isAbsent = field == Node && section.Reading.Launched?.Nodes.Any(node => node.Name == name.Value) == true;
            var message = isAbsent
                ? "this node is spare or removed by then; add it first"
                : $"unknown {section.NameOf(field)}";
            section.Reading.Problems.Error(name.At, section.KeyOf(field), message, name.Value, isAbsent ? null : declared);
        }

        return unknown.Count > 0 ? null : names?.Select(name => name.Value).ToList();
    }
}
