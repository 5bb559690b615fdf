using System.Text.RegularExpressions;
using KafkaChaos.Model;

namespace KafkaChaos.Scenarios;

/// <summary>Reads and writes <c>deployment:</c>. Reading gives the nodes their real ids and addresses.</summary>
internal sealed class DeploymentReader : SectionReader<Deployment>
{
    private static readonly Regex ChrootPattern = new(@"^(/|(/[A-Za-z0-9._-]+)+)\z", RegexOptions.CultureInvariant);

    public const string Key = "deployment";

    private static readonly Field<string> Chroot = new(
        "chroot",
        Words.Matching("a path such as /kafka, or / for none", ChrootPattern),
        "The path at the end of zookeeper.connect, or / for none.");

    private static readonly Field<bool> Quorum = new(
        "quorum",
        Words.Choice(("static", false), ("dynamic", true)),
        "It is dynamic with ZooKeeper's reconfigEnabled=true, or with KRaft's kraft.version 1. This also decides "
        + "whether an ordinary run has a dynamic KRaft quorum. Default: static.");

    private static readonly Field<bool> ClientPort = new(
        "client-port",
        Words.Choice(("setting", false), ("server-line", true)),
        "It is setting if zoo.cfg has clientPort, and server-line if its server lines end in ;2181.");

    private static readonly Field<bool> Login = new(
        "login", Words.YesNo, "Whether Kafka's tools need a client's properties, for TLS or SASL.");

    private static readonly Field<string> Operator = new(
        "operator",
        Words.Text("a name"),
        "The Kubernetes operator that runs the cluster, or Amazon MSK. With an operator, a move gets no runbook. "
        + "Strimzi and Amazon MSK choose the platform of an upgrade, and Amazon MSK lets the gate trust voters that "
        + "it can't see.");

    private static readonly Field<IReadOnlyList<Named<DeployedNode>>> Nodes = new(
        "nodes",
        new NamedReader<DeployedNode>("ids and addresses", new PlaceNameReader(Unit.Node), new DeployedNodeReader()),
        "The id and the address of each node.");

    internal override IReadOnlyList<Field> Fields { get; } = [Chroot, Quorum, ClientPort, Login, Operator, Nodes];

    public static bool IsChroot(string text) => ChrootPattern.IsMatch(text);

    /// <returns>The key with all that is known; empty if nothing is.</returns>
    public static string Write(Deployment deployment, IEnumerable<(string Name, DeployedNode Facts)> nodes)
    {
        var entries = nodes.Select(node => (node.Name, Values: DeployedNodeReader.Write(node.Facts).ToList()))
            .Where(node => node.Values.Count > 0)
            .Select(node => $"  {node.Name}: {YamlText.Map(node.Values)}")
            .ToList();
        string?[] lines =
        [
            deployment.Chroot is { } chroot ? $"{Chroot.Name}: {YamlText.Word(chroot)}" : null,
            deployment.IsDynamic is { } isDynamic ? $"{Quorum.Name}: {(isDynamic ? "dynamic" : "static")}" : null,
            deployment.HasPortsInServerLines is { } has ? $"{ClientPort.Name}: {(has ? "server-line" : "setting")}" : null,
            deployment.NeedsLogin ? $"{Login.Name}: true" : null,
            deployment.Operator is { } name ? $"{Operator.Name}: {YamlText.Word(name)}" : null,
            entries.Count > 0 ? $"{Nodes.Name}:" : null,
            .. entries,
        ];
        var text = string.Concat(lines.OfType<string>().Select(line => $"  {line}\n"));
        return text.Length == 0 ? "" : $"{Key}:\n{text}";
    }

    protected override Deployment Build(Section section)
    {
        var entries = section.Get(Nodes)?.Value ?? [];
        if (section.Reading.Places is { Complete: true } places)
        {
            var nodes = places.Nodes.ToList();
            foreach (var entry in entries.Where(entry => entry.Value is not null))
            {
                Apply(entry, nodes, $"{section.KeyOf(Nodes)}.{entry.Name.Value}", section.Reading.Problems);
            }

            var usesIds = section.Reading.FollowsRunbook && nodes.TrueForAll(node => node.ExistingId is not null);
            section.Reading.Places = places with
            {
                Nodes = usesIds ? nodes.ConvertAll(node => node with { Id = node.ExistingId!.Value }) : nodes,
            };
        }

        return new()
        {
            Chroot = section.Get(Chroot)?.Value,
            IsDynamic = section.Get(Quorum)?.Value,
            HasPortsInServerLines = section.Get(ClientPort)?.Value,
            NeedsLogin = section.Get(Login)?.Value ?? false,
            Operator = section.Get(Operator)?.Value,
            IsRehearsed = section.Reading.FollowsRunbook,
        };
    }

    private static void Apply(Named<DeployedNode> entry, List<Node> nodes, string key, Problems problems)
    {
        var index = nodes.FindIndex(node => node.Name == entry.Name.Value);
        if (index < 0)
        {
            // People change the counts of an imported file to try another layout.
            problems.Warning(entry.Name.At, key, "no node has this name, so this is ignored; remove it, "
                + "or, to keep that node in a move, write its id or host under a name that this topology has");
            return;
        }

        var (named, (id, address)) = (nodes[index], entry.Value!.Value);
        var twin = nodes.Find(other => other.Name != named.Name && other.Kind == named.Kind && other.ExistingId == id);
        if (id is not null && twin is not null)
        {
            problems.Error(entry.Value.At, key, $"{twin.Name} has the id {id}, too; correct one of them");
        }
        else if (id is not null && named.ExistingId is { } stated && stated != id)
        {
            problems.Error(entry.Value.At, key, $"its zone gives it the id {stated}; leave one of the two out");
        }

        nodes[index] = named with { ExistingId = id ?? named.ExistingId, Address = address, Resources = entry.Value.Value.Resources };
    }
}
