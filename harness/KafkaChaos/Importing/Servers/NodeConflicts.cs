using KafkaChaos.Model;
using KafkaChaos.Scenarios;

namespace KafkaChaos.Importing;

/// <summary>Doubts the nodes that the files describe, but that couldn't start or be reached, for every format.</summary>
internal static class NodeConflicts
{
    public static void Report(Draft draft, ImportAnswers answers, TextAudit? audit)
    {
        var cluster = draft.Cluster;
        ReportSharedFolders(draft, answers, audit);
        ReportNames(cluster, cluster.ZooKeepers, cluster.ZooKeepers.SelectMany(server => server.Members));

        // Of a chart, the pods have the names, and one server stands for each set of them.
        var kafkas = cluster.OperatedPods.FindAll(pod => pod.Hosts.Count > 0) is [_, ..] pods ? pods : cluster.Kafkas;
        ReportNames(
            cluster,
            kafkas.FindAll(server => server.Role != NodeRole.Broker),
            kafkas.SelectMany(server => MemberLists.Voters(server.Setting("controller.quorum.voters"))));
    }

    private static void ReportSharedFolders(Draft draft, ImportAnswers answers, TextAudit? audit)
    {
        var folders =
            from set in draft.Cluster.Servers
            from server in set is { Container: not null, CopiesInDoubt: null }
                ? ServerClusters.Copies(set).Select(copy => set with { Name = copy.Name })
                : [set]
            let scope = ScopeOf(server, answers)
            where scope is not null
            from own in new NodeStorage(server, audit).SharableFolders().DistinctBy(own => own.Folder)
            group (server.Name, own.Place, IsAssumed: scope == server.Limits.MayShareMachine) by (Kind: RoleWords.KindOf(server.Role), scope, own.Folder);
        foreach (var sharing in folders.Where(sharing => sharing.Count() > 1))
        {
            var names = sharing.Select(node => node.Name).ToHashSet();
            var places = Assignment.Places(sharing.Select(node => node.Place).OfType<string>());
            var text = $"{Remark.List(names)} have the same data folder ({places}). Only one can run, so they count as one.";
            draft.Cluster.Doubt(Part.Zones, text, Deciding.Other, "a data folder of its own for each node");

            // The nodes stay in the topology, because the others still count their votes and give them replicas.
            var nodes = draft.Nodes.Where(node => names.Contains(node.Name) && RoleWords.KindOf(node.Role) == sharing.Key.Kind);
            var value = string.Join(',', nodes.Select(draft.NameOf));
            draft.Cluster.Facts.Add(new(FactNames.SharedFolder, StatedSettingReader.IsValue(value) ? value : null, places));
            draft.Cluster.Facts.AddRange(sharing.First().IsAssumed ? [new(FactNames.MachineAssumed, null, places)] : []);
        }
    }

    // A folder's name means the same only within this. A playbook may give two roles of a host different folders.
    private static string? ScopeOf(Server server, ImportAnswers answers)
    {
        var answered = answers.Machines.Select(word => word.Split('=')).FirstOrDefault(pair => pair[0] == server.Name);
        return server switch
        {
            { IsTemplate: true } => null,
            { IsPod: true } => "Kubernetes",
            _ when answers.Machines.Count > 0 => answered?[^1] ?? server.Machine,
            _ => server.Machine ?? server.Limits.MayShareMachine,
        };
    }

    private static bool MayBe(Server voter, Member member) => voter.IsReachedAs(member.Host)
        && (voter.IsTemplate || Expressions.Literal(voter.Id) is null || voter.Id == member.Id);

    // Kubernetes calls a pod POD.SERVICE.NAMESPACE.svc.DOMAIN. A tool may replace the namespace, but then that of all.
    private static IEnumerable<Member> OutsideTheirSubdomain(List<Server> voters, List<Member> members)
    {
        var pods = voters.Where(voter => Expressions.Literal(voter.Subdomain.Service) is not null).ToLookup(pod => pod.Hosts[0]);
        var names =
            from member in members
            let labels = member.Host.TrimEnd('.').Split('.')
            from pod in pods[labels[0]].Take(1)
            where labels.Length > 1 && labels[1] != pod.Subdomain.Namespace
            group (Member: member, IsOfService: labels[1] == pod.Subdomain.Service, Tail: labels[2..]) by pod.Subdomain.Namespace;
        return
            from near in names
            where near.Any(name => name.IsOfService || name.Tail is [_, "svc", ..])
            let usual = near.MaxBy(name => (near.Count(other => Agree(name.Tail, other.Tail)) > 1, name.Tail.Length)).Tail
            from name in near
            where !name.IsOfService || !Agree(name.Tail, usual)
            select name.Member;

        static bool Agree(string[] labels, string[] others) => labels.Zip(others).All(pair => pair.First == pair.Second);
    }

    // Where no name is that of a node, the team has names of its own. A voter without a file is doubted elsewhere.
    private static void ReportNames(FoundCluster cluster, List<Server> voters, IEnumerable<Member> listed)
    {
        var members = listed.Where(member => !member.IsLocal && !Expressions.Is(member.Host))
            .DistinctBy(member => (member.Id, member.Host)).ToList();
        var isReached = members.ToLookup(member => voters.Exists(voter => MayBe(voter, member)));
        var wrong = OutsideTheirSubdomain(voters, members).Union(isReached[true].Any() ? isReached[false] : []).ToList();
        var areAllDescribed = voters.Count >= members.DistinctBy(member => member.Id).Count()
            && voters.TrueForAll(voter => voter.Hosts.Count > 0);
        if (areAllDescribed && wrong.Count > 0)
        {
            var names = Remark.List(wrong.Select(member => $"{member.Host} for id {member.Id}"));
            var text = $"The list of voters has {names}, but no node has both that name and that id.";
            cluster.Doubt(Part.Zones, text, Deciding.Voters, "the name of its node for each voter in that list");
            cluster.Facts.Add(new(FactNames.NodeOutOfService, null));
        }
    }
}
