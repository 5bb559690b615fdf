using KafkaChaos.Model;

namespace KafkaChaos.Importing;

/// <summary>One process as its own configuration describes it: a service of a compose file, a properties file, a host of an inventory.</summary>
/// <param name="Name">By which people know it.</param>
/// <param name="Role">What it does.</param>
internal sealed record Server(string Name, NodeRole Role)
{
    /// <summary>Names and addresses by which others reach it.</summary>
    public IReadOnlyList<string> Hosts { get; init; } = [];

    /// <summary>Its <c>node.id</c>, <c>broker.id</c> or <c>myid</c>; null where it makes its own or nobody says.</summary>
    public string? Id { get; init; }

    /// <summary>
    /// An id that only names it in a placement. An inventory's may be a default that the playbook replaces.
    /// </summary>
    public string? ConfiguredId { get; init; }

    public string? Zone { get; init; }

    /// <summary>On which it must run; null where nothing binds it.</summary>
    public string? Machine { get; init; }

    /// <summary>See <see cref="FoundNode.Fleet"/>.</summary>
    public string? Fleet { get; init; }

    /// <summary>Why the number of copies is in doubt; null where it is said.</summary>
    public string? CopiesInDoubt { get; init; }

    /// <summary>How many alike there are, all under one name.</summary>
    public int Copies { get; init; } = 1;

    public FoundRelease? Release { get; init; }

    /// <summary>The file that describes it, if it has one of its own.</summary>
    public string? File { get; init; }

    /// <summary>Whether it is a pod of Kubernetes, where a name may be followed by a service, a namespace and a domain.</summary>
    public bool IsPod { get; init; }

    /// <summary>The service that gives the pods of its set their names, and its namespace if the files have one.</summary>
    public (string? Service, string? Namespace) Subdomain { get; init; }

    /// <summary>Whether the files have a Service for its pods, or one of that name, but none that is both.</summary>
    public bool LacksSubdomain { get; init; }

    /// <summary>The names of the services of its Compose file with which it shares no network.</summary>
    public IReadOnlyList<string> Unreachable { get; init; } = [];

    /// <summary>What a playbook mounts on its machine.</summary>
    public IReadOnlyList<Mount> MachineMounts { get; init; } = [];

    /// <summary>Whether a playbook makes its real id and addresses, so that those here only stand in for them.</summary>
    public bool IsTemplate { get; init; }

    /// <summary>Whether its storage is formatted with the voters of a dynamic quorum.</summary>
    public bool HasInitialControllers { get; init; }

    /// <summary>Of a ZooKeeper; null if no file describes them.</summary>
    public DeployedResources? Resources { get; init; }

    /// <summary>Of a ZooKeeper; null if no file describes it.</summary>
    public ZooKeeperStart? Start { get; init; }

    /// <summary>In which it runs; null if the files describe none.</summary>
    public Container? Container { get; init; }

    public NodeService Service { get; init; } = new();

    /// <summary>Null if it is no container.</summary>
    public ImageName? Image { get; init; }

    public PlaceLimits Limits { get; init; } = PlaceLimits.None;

    /// <summary>Under the names of <c>server.properties</c> or <c>zoo.cfg</c>.</summary>
    public IReadOnlyDictionary<string, string> Settings { get; init; } = new Dictionary<string, string>();

    /// <summary>Where the variable stands that decides a setting or a <c>topic NAME</c>, if a template or a task has told.</summary>
    public Dictionary<string, Scenarios.Position> Places { get; init; } = [];

    /// <summary>The members of its ensemble, as it lists them; empty for a ZooKeeper that stands alone.</summary>
    public IReadOnlyList<Member> Members { get; init; } = [];

    public IReadOnlyList<FoundTopic> Topics { get; init; } = [];

    public IReadOnlyList<Remark> Remarks { get; init; } = [];

    public bool IsZooKeeper => Role is NodeRole.Voter or NodeRole.Observer;

    public string? Setting(string name) => Settings.GetValueOrDefault(name) is { } value && value.Trim() is { Length: > 0 } text ? text : null;

    /// <summary>The entries of a setting that is a list.</summary>
    public string[] Items(string name) =>
        (Setting(name) ?? "").Split(',', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries);

    public bool IsReachedAs(string host) => Hosts.Contains(IsPod ? host.Split('.')[0] : host, StringComparer.OrdinalIgnoreCase);
}

/// <summary>One entry of a list of members or voters.</summary>
/// <param name="Id">As the list has it, or its place in the list from 1.</param>
/// <param name="Host">Without the port.</param>
/// <param name="Observes">Whether it has no vote.</param>
/// <param name="Port">The first one that the list names; tells members on one machine apart.</param>
internal sealed record Member(string Id, string Host, bool Observes = false, string Port = "")
{
    /// <summary>The second port of a server line.</summary>
    public string? ElectionPort { get; init; }

    /// <summary>The address for clients at the end of a server line; null if it has none.</summary>
    public Member? Client { get; init; }

    /// <summary>A member often writes itself so, as it listens everywhere.</summary>
    public bool IsAnywhere => Host is "0.0.0.0" or "::" or "*" or "";

    public bool IsLocal => IsAnywhere || Host is "localhost" or "127.0.0.1" or "::1";
}
