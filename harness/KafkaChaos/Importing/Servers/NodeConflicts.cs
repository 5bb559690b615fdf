using KafkaChaos.Model;

namespace KafkaChaos.Importing;

/// <summary>Doubts the nodes that the files describe, but that couldn't start or be reached, for every format.</summary>
internal static class NodeConflicts
{
    public static void Report(FoundCluster cluster, ImportAnswers answers)
    {
        ReportSharedFolders(cluster, cluster.Kafkas, answers);
        ReportSharedFolders(cluster, cluster.ZooKeepers, answers);
        ReportNames(cluster, cluster.ZooKeepers, cluster.ZooKeepers.SelectMany(server => server.Members));
        ReportNames(
            cluster,
            cluster.Kafkas.FindAll(server => server.Role != NodeRole.Broker),
            cluster.Kafkas.SelectMany(server => MemberLists.Voters(server.Setting("controller.quorum.voters"))));
    }

    private static void Doubt(FoundCluster cluster, string text, Deciding about, string change)
    {
        cluster.Doubt(Part.Zones, text, about, change);
        cluster.Facts.Add(new(FactNames.NodeOutOfService, null));
    }

    private static void ReportSharedFolders(FoundCluster cluster, List<Server> servers, ImportAnswers answers)
    {
        var folders =
            from server in servers
            let scope = ScopeOf(server, answers)
            where scope is not null
            from own in new NodeStorage(server).SharableFolders().DistinctBy(own => own.Folder)
            group (server.Name, own.Place) by (scope, own.Folder);
        foreach (var sharing in folders.Where(sharing => sharing.Count() > 1))
        {
            var places = Assignment.Places(sharing.Select(node => node.Place).OfType<string>());
            var text = $"{Remark.List(sharing.Select(node => node.Name))} have the same data folder ({places}). "
                + "Each counts as a node here, but only one could run.";
            Doubt(cluster, text, Deciding.Brokers | Deciding.Voters, "a data folder of its own for each node");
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
            Doubt(cluster, text, Deciding.Voters, "the name of its node for each voter in that list");
        }
    }
}
