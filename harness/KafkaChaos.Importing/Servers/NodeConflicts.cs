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
        foreach (var erased in cluster.Servers.Where(server => new NodeStorage(server, audit).IsErasedAtStart()).Take(1))
        {
            var text = $"A script removes the data folder of {erased.Name} before it starts, so no record may outlive a restart.";
            cluster.Doubt(Part.Zones, text, Deciding.Other, "a start that keeps the data folder");
        }

        // Of a chart, the pods have the names, and one server stands for each set of them.
        var kafkas = cluster.OperatedPods.FindAll(pod => pod.Hosts.Count > 0) is [_, ..] pods ? pods : cluster.Kafkas;
        var controllers = kafkas.FindAll(server => server.Role != NodeRole.Broker);
        Conflict[] conflicts =
        [
            .. OfNames(cluster.ZooKeepers, cluster.ZooKeepers.SelectMany(NodeIdentity.VotersOf)),
            .. OfNames(controllers, kafkas.SelectMany(NodeIdentity.VotersOf)),
            .. OfCalls(CallsAmong(cluster.ZooKeepers, kafkas, controllers)),
            .. OfClusterIds(cluster.Kafkas),
            .. OfAdvertisedAddresses(cluster.Kafkas),
        ];
        foreach (var conflict in conflicts)
        {
            cluster.Doubt(Part.Zones, conflict.Text, conflict.About, conflict.Remedy);
        }

        cluster.Facts.AddRange(conflicts.Length > 0 ? [new(FactNames.NodeOutOfService, null)] : []);
    }

    // Each entry of a node's lists that means exactly one node, with the ports that this one has for it.
    private static IEnumerable<Call> CallsAmong(List<Server> zooKeepers, List<Server> kafkas, List<Server> controllers)
    {
        var ofVoters =
            from caller in zooKeepers.Concat(kafkas).Where(server => !server.IsTemplate)
            from member in NodeIdentity.VotersOf(caller)
            from callee in Only(caller.IsZooKeeper ? zooKeepers : controllers, voter => member.IsLocal
                ? voter is { Container: null, Id: not null } && voter.Id == member.Id
                : MayBe(voter, member))
            select new Call(caller, member, callee, NodeIdentity.VotingPortsOf(callee));
        var ofBrokers =
            from caller in kafkas.Where(server => !server.IsTemplate)
            from address in MemberLists.Addresses(caller.Setting("zookeeper.connect")).Where(address => !address.IsLocal)
            from callee in Only(zooKeepers, server => server.IsReachedAs(address.Host))
            select new Call(caller, address, callee, NodeIdentity.ClientPortsOf(callee));
        var ofReplicas =
            from caller in kafkas.Where(server => server.Role != NodeRole.Controller && server.Unreachable.Count > 0)
            from callee in kafkas
            let addresses = NodeIdentity.AdvertisedBy(callee).ToList()
            where addresses.TrueForAll(address => callee.IsReachedAs(address.Host))
            from address in addresses.Take(1)
            select new Call(caller, address, callee, []);
        return ofVoters.Concat(ofBrokers).Concat(ofReplicas).Where(call => !call.Callee.IsTemplate);

        static Server[] Only(List<Server> servers, Predicate<Server> isMeant) => servers.FindAll(isMeant) is [var only] ? [only] : [];
    }

    private static IEnumerable<Conflict> OfCalls(IEnumerable<Call> all)
    {
        var calls = all.ToList();
        var ports = calls.Where(call => call.HasWrongPort)
            .Select(call => $"{call.Address.Host}:{NodeIdentity.PortsOf(call.Address)}");
        if (Remark.List(ports) is { Length: > 0 } addresses)
        {
            yield return new(
                $"Nodes are listed with ports on which they don't listen: {addresses}.", "the port of its node for each entry");
        }

        var cutOff = calls.Where(call => call.IsCutOff)
            .Select(call => string.Join(" and ", new[] { call.Caller.Name, call.Callee.Name }.Order(StringComparer.Ordinal)));
        if (Remark.List(cutOff) is { Length: > 0 } pairs)
        {
            yield return new($"These nodes must reach each other, but share no network: {pairs}.", "one network for all nodes");
        }

        var unnamed = calls.Where(call => call.Callee.LacksSubdomain && call.Address.Host.Split('.') is [_, var service, ..]
            && service == call.Callee.Subdomain.Service);
        foreach (var service in unnamed.Select(call => call.Callee.Subdomain.Service).Distinct())
        {
            yield return new(
                $"The voters are listed under the Service {service}, but no Service of that name selects their pods.",
                "the name of the pods' headless Service in serviceName and in the list of voters");
        }
    }

    private static IEnumerable<Conflict> OfClusterIds(List<Server> kafkas)
    {
        var ids = kafkas.GroupBy(NodeIdentity.ClusterIdOf).Where(alike => alike.Key is not null)
            .OrderByDescending(alike => alike.Count());
        if (Remark.List(ids.Skip(1).SelectMany(alike => alike).Select(server => server.Name)) is { Length: > 0 } names)
        {
            yield return new($"These nodes have another cluster id than the rest, and can't join: {names}.", "one cluster id for all nodes")
            {
                About = Deciding.Brokers | Deciding.Voters,
            };
        }
    }

    private static IEnumerable<Conflict> OfAdvertisedAddresses(List<Server> kafkas) =>
        from broker in kafkas
        from address in NodeIdentity.AdvertisedBy(broker)
        let rivals = kafkas.FindAll(other => Advertises(other, address) || IsOnlyOthers(address, broker, other))
        let names = rivals.Select(rival => rival.Name).Append(broker.Name).Distinct().ToList()
        where names.Count > 1
        select new Conflict(
            $"{Remark.List(names)} have one address, {address.Host}:{address.Port}, which leads to only one of them.",
            $"an address of its own in the {Listener.Advertised} of each broker")
        {
            About = Deciding.Brokers,
        };

    private static bool Advertises(Server server, Member address) => NodeIdentity.AdvertisedBy(server)
        .Any(own => own.Port == address.Port && own.Host.Equals(address.Host, StringComparison.OrdinalIgnoreCase));

    // The name of a container leads to that container, unless the port is one that the broker publishes on a machine.
    private static bool IsOnlyOthers(Member address, Server broker, Server other) => broker is { Container: not null, IsPod: false }
        && other.IsReachedAs(address.Host) && !broker.IsReachedAs(address.Host) && !Publishes(broker, address);

    private static bool Publishes(Server server, Member address) => server.Hosts.Contains($"localhost:{address.Port}");

    private static void ReportSharedFolders(Draft draft, ImportAnswers answers, TextAudit? audit)
    {
        var folders =
            from set in draft.Cluster.Servers
            from server in set is { Container: not null, CopiesInDoubt: null }
                ? ServerClusters.Copies(set).Select(copy => set with { Name = copy.Name })
                : [set]
            let scope = ScopeOf(server, answers)
            where scope is not null && !HasMachineOfAnother(server, draft.Cluster.Kafkas)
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
            var value = string.Join(',', nodes.Select(new ShownNames(draft).Of));
            draft.Cluster.Facts.Add(new(FactNames.SharedFolder, StatedSettingReader.IsValue(value) ? value : null, places));
            draft.Cluster.Facts.AddRange(sharing.First().IsAssumed ? [new(FactNames.MachineAssumed, null, places)] : []);
        }
    }

    // A file of properties tells its machine by the address that it advertises, which may be the mistake.
    private static bool HasMachineOfAnother(Server server, List<Server> kafkas) => server.File is not null
        && NodeIdentity.AdvertisedBy(server).Any(address =>
            kafkas.Exists(other => Advertises(other, address) && !other.Hosts.SequenceEqual(server.Hosts)));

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
    private static IEnumerable<Conflict> OfNames(List<Server> voters, IEnumerable<Member> listed)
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
            yield return new(text, "the name of its node for each voter in that list");
        }
    }

    /// <summary>A node that is not what the others expect of it.</summary>
    private sealed record Conflict(string Text, string Remedy)
    {
        public Deciding About { get; init; } = Deciding.Voters;
    }

    /// <summary>An address by which one node expects to reach another.</summary>
    /// <param name="Caller">Lists the address.</param>
    /// <param name="Address">As it is listed.</param>
    /// <param name="Callee">Has its name.</param>
    /// <param name="Ports">On which the callee takes such calls; empty if they are not known.</param>
    private sealed record Call(Server Caller, Member Address, Server Callee, List<string> Ports)
    {
        // A Service in front of a pod and a published port may each lead to another port.
        public bool HasWrongPort => Ports.Count > 0 && Address.Port.Length > 0 && !Ports.Contains(NodeIdentity.PortsOf(Address))
            && !IsOfMachine && (!Callee.IsPod || Address.Host.Split('.')[0] == Callee.Hosts[0]);

        public bool IsCutOff => Callee.Hosts is [var service, ..] && Caller.Unreachable.Contains(service) && !IsOfMachine;

        // Within one network of Compose, a plain name is that of a container, whatever ports that publishes.
        private bool IsOfMachine => Publishes(Callee, Address) && Address.Host != Callee.Name;
    }
}
