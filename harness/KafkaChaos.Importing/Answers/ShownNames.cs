using System.Net;
using System.Text.RegularExpressions;
using KafkaChaos.Model;
using KafkaChaos.Scenarios;

namespace KafkaChaos.Importing;

/// <summary>What the topology calls the nodes: by the shortest part of the team's name that tells them apart.</summary>
internal sealed class ShownNames
{
    private readonly Dictionary<FoundNode, string> _names = new(ReferenceEqualityComparer.Instance);
    private readonly List<FoundNode> _inOrder = [];

    /// <param name="draft">Every node has its zone.</param>
    /// <param name="reserved">The names of other nodes and zones.</param>
    public ShownNames(Draft draft, params IEnumerable<string> reserved)
    {
        var words = HostWords.Of(draft.Zones);
        foreach (var alike in draft.Nodes.GroupBy(node => (node.Zone, node.Role)))
        {
            // A zone counts its nodes of a role, or lists brokers by their ids.
            var hasIds = alike.All(node => node.Id is not null);
            foreach (var (index, node) in alike.OrderBy(node => hasIds ? node.Id : 0).Index())
            {
                var place = hasIds ? $"{node.Id}" : $"{words[node.Zone!]}-{index + 1}";
                _names[node] = $"{RoleWords.Word(node.Role)}-{place}";
                _inOrder.Add(node);
            }
        }

        // A generated name must go on meaning its own node.
        var generated = _names.Values.Select(PlaceNames.KeyOf).ToHashSet();
        var taken = draft.Zones.Concat(reserved).Append(SiteDistance.Clients).Select(PlaceNames.KeyOf).ToHashSet();
        var named = draft.Cluster.Managed is null ? _inOrder.FindAll(node => node.KnownAs is not null) : [];
        var hosts = ShortHosts([.. named.Select(node => node.KnownAs!).Distinct()]);
        var nodesOnHost = named.CountBy(node => node.KnownAs!).ToDictionary();
        foreach (var node in named)
        {
            var (host, own) = (hosts[node.KnownAs!], PlaceNames.KeyOf(_names[node]));
            var withRole = $"{host}-{(node.Role == NodeRole.Broker ? "broker" : RoleWords.Word(node.Role))}";
            string[] choices = nodesOnHost[node.KnownAs!] == 1 ? [host, withRole] : [withRole, $"{withRole}-{node.Deployed.Id}"];
            if (choices.FirstOrDefault(name => IsFree(name, own)) is { } free && free != _names[node])
            {
                taken.Add(PlaceNames.KeyOf(free));
                (_names[node], AreGiven) = (free, true);
            }
        }

        bool IsFree(string name, string own) => TeamNames.IsName(name) && !name.EndsWith('-')
            && PlaceNames.KeyOf(name) is var key && !taken.Contains(key) && (key == own || !generated.Contains(key));
    }

    /// <summary>Whether any differs from the generated one.</summary>
    public bool AreGiven { get; }

    public string Of(FoundNode node) => _names[node];

    /// <summary>The value of the topology's <c>names</c>.</summary>
    public YamlMap Write() => TeamNames.Write(_inOrder.Select(node => (node.Zone!, node.Role, Of(node))));

    // Equal first labels, as in kafka01.seoul.example and kafka01.busan.example, take as many more as tell them apart.
    private static Dictionary<string, string> ShortHosts(List<string> hosts)
    {
        var forms = hosts.ToDictionary(host => host, FormsOf);
        var uses = forms.Values.SelectMany(own => own).CountBy(PlaceNames.KeyOf).ToDictionary();
        return hosts.ToDictionary(
            host => host,
            host => forms[host].FirstOrDefault(form => uses[PlaceNames.KeyOf(form)] == 1 && TeamNames.IsName(form), forms[host][^1]));
    }

    private static List<string> FormsOf(string host)
    {
        var text = Odd.Replace(host, "-").Trim('-', '.', '_');
        var labels = IPAddress.TryParse(host.Split(':')[0], out _) ? [text] : text.Split('.');
        return [.. Enumerable.Range(1, labels.Length).Select(count => string.Join('.', labels.Take(count)))];
    }

    private static Regex Odd => field ??= new("[^A-Za-z0-9._-]+");
}
