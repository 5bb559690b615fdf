using KafkaChaos.Model;
using KafkaChaos.Scenarios;

namespace KafkaChaos.Importing;

/// <summary>Doubts the nodes that the files describe, but that couldn't start or be reached, for every format.</summary>
internal static class NodeConflicts
{
    public static void Report(Draft draft, ImportAnswers answers)
    {
        var cluster = draft.Cluster;
        ReportSharedFolders(draft, answers);
        ReportNames(cluster, cluster.ZooKeepers, cluster.ZooKeepers.SelectMany(server => server.Members));
        ReportNames(
            cluster,
            cluster.Kafkas.FindAll(server => server.Role != NodeRole.Broker),
            cluster.Kafkas.SelectMany(server => MemberLists.Voters(server.Setting("controller.quorum.voters"))));
    }

    private static void ReportSharedFolders(Draft draft, ImportAnswers answers)
    {
        var folders =
            from server in draft.Cluster.Servers
            let scope = ScopeOf(server, answers)
            where scope is not null
            from own in new NodeStorage(server).SharableFolders().DistinctBy(own => own.Folder)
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

    // Where no name is that of a node, the team has names of its own. A voter without a file is doubted elsewhere.
    private static void ReportNames(FoundCluster cluster, List<Server> voters, IEnumerable<Member> listed)
    {
        var members = listed.Where(member => !member.IsLocal && !Expressions.Is(member.Host)).ToList();
        var isReached = members.DistinctBy(member => (member.Id, member.Host))
            .ToLookup(member => voters.Exists(voter => MayBe(voter, member)));
        var areAllDescribed = voters.Count >= members.DistinctBy(member => member.Id).Count()
            && voters.TrueForAll(voter => voter.Hosts.Count > 0);
        if (areAllDescribed && isReached[true].Any() && isReached[false].Any())
        {
            var names = Remark.List(isReached[false].Select(member => $"{member.Host} for id {member.Id}"));
            var text = $"The list of voters has {names}, but no node has both that name and that id.";
            cluster.Doubt(Part.Zones, text, Deciding.Voters, "the name of its node for each voter in that list");
            cluster.Facts.Add(new(FactNames.NodeOutOfService, null));
        }
    }
}
