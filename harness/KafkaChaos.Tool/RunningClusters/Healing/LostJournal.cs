using Confluent.Kafka;
using KafkaChaos.Clusters;

namespace KafkaChaos.Tool;

/// <summary>Heals a cluster after a run whose journal is gone with its machine, by what the cluster shows.</summary>
/// <param name="file">Describes the cluster.</param>
/// <param name="say">Told how it goes.</param>
internal sealed class LostJournal(SourceFile file, Action<string> say)
{
    private static readonly Fault[] Undos = [Fault.Heal, Fault.Resume, Fault.Start];

    private readonly Healing _healing = new(file, say);

    /// <summary>Whether a person reads the question, and no log keeps it.</summary>
    public bool ShowsCommands { get; init; }

    private ClusterPlace Place => _healing.Place;

    /// <param name="agree">Asks the user, who alone knows whether the run is gone and nobody stopped a node on purpose.</param>
    /// <param name="token">Ends it.</param>
    /// <returns>Null if the user did not agree.</returns>
    /// <exception cref="EnvironmentException">The run still goes on, or the nodes can't be found.</exception>
    public async Task<HealingResult?> HealAsync(Func<string, Task<bool>> agree, CancellationToken token)
    {
        var owner = await _healing.TryReadOwnerAsync([]);
        if (owner?.Machine == Environment.MachineName && UnhealedRun.IsBusy(owner.Folder))
        {
            throw Healing.StillRuns(owner.Folder);
        }

        var header = new JournalHeader(owner?.Run ?? "", file.Path, string.Join(',', Place.Bootstrap));
        using var nodes = UndoJournal.InMemory(header);
        var metadata = await _healing.AdminOf([]).TryDescribeAsync();
        if (metadata is null)
        {
            await RequireBrokersDownAsync(token);
        }

        var topics = await TopicsAsync(metadata);
        await FindBrokenAsync(nodes, owner, token);
        if (nodes.State.Broken.IsEmpty && topics is { Removable: [] })
        {
            return new([], []);
        }

        if (!await agree(Warning(header.Bootstrap, owner, nodes.State, topics)))
        {
            return null;
        }

        var result = await _healing.HealAsync(nodes, token);
        return result.IsHealed ? await RemoveTopicsAsync(header, topics, token) : result;
    }

    private string Shown(string command) => ShowsCommands || Place.Commands is null ? command : Harmless.Command(command);

    private string Warning(string bootstrap, ClaimOwner? owner, JournalState journal, LeftTopics? topics)
    {
        string[] lines =
        [
            $"This heals the cluster at {bootstrap}{(owner is null ? "" : $" ({owner})")}:",
            .. journal.Broken.Values.Select(node => $"  {node.Node} isn't ready: {Shown(node.Last.Command)}"),
            .. topics?.Removable.Select(topic => $"  remove topic {topic}") ?? ["  remove the topics that runs of KafkaChaos made"],
            "Go on only if no run of KafkaChaos uses the cluster, and nobody stopped these nodes on purpose.",
        ];
        return string.Join('\n', lines);
    }

    // Only what the user agreed to is removed. A cluster that was too broken to tell is asked again.
    private async Task<HealingResult> RemoveTopicsAsync(JournalHeader header, LeftTopics? topics, CancellationToken token)
    {
        topics ??= await TopicsAsync(await _healing.AdminOf([]).TryDescribeAsync()) ?? throw new EnvironmentException(
            "The cluster doesn't tell which topics runs of KafkaChaos made.",
            header.Bootstrap,
            $"no metadata, or a topic {RunningPlatform.TopicPrefix}* that can't be read",
            "a cluster that answers",
            "check cluster.bootstrap, cluster.client and the user's ACLs");
        var found = header with { Run = topics.Owner?.Run ?? "", Topics = topics.Proved, Claims = topics.Owner is not null };
        using var journal = UndoJournal.InMemory(found);
        return await _healing.HealAsync(journal, token);
    }

    // With a wrong login, every broker would seem to need a start.
    private async Task RequireBrokersDownAsync(CancellationToken token)
    {
        foreach (var address in Place.Bootstrap)
        {
            if (await Port.RefusalAsync(address, token) is null)
            {
                throw new EnvironmentException(
                    "A broker accepts connections, but none answers, so KafkaChaos can't tell which nodes are broken.",
                    address,
                    "no metadata",
                    "a login that the brokers accept",
                    "check cluster.client. If this broker is paused, add another one to cluster.bootstrap");
            }
        }
    }

    /// <returns>Null if the cluster is too broken to tell.</returns>
    private async Task<LeftTopics?> TopicsAsync(Metadata? metadata)
    {
        if (metadata is null)
        {
            return null;
        }

        try
        {
            var left = await LeftTopics.FindAsync(_healing.AdminOf([]), metadata.Topics.Select(topic => topic.Topic));
            foreach (var topic in left.Unproved)
            {
                say($"topic {topic} stays, because nothing in it shows that a run of KafkaChaos made it");
            }

            return left;
        }
        catch (KafkaException)
        {
            return null;
        }
    }

    private async Task FindBrokenAsync(UndoJournal journal, ClaimOwner? owner, CancellationToken token)
    {
        if (!Place.SaysHowToBreak)
        {
            return;
        }

        var nodes = (await ListedAsync(owner, token)).Select(node => Controlled(node, owner)).ToList();
        using var control = await _healing.ControlAsync(Place, token);
        await control.FindBrokenAsync(nodes, token);
        var admin = _healing.AdminOf([]);
        var probes = nodes.ConvertAll(node => new NodeProbe(node, control, admin));
        var health = await Task.WhenAll(probes.Select(probe => probe.HealthAsync()));
        foreach (var (node, probe, _) in nodes.Zip(probes, health).Where(node => node.Third == NodeHealth.NotReady))
        {
            RequireId(node);
            foreach (var undo in Undos.Where(control.Faults.Contains))
            {
                journal.Need(node with { Endpoint = probe.Endpoint }, undo, control.CommandOf(undo, node));
            }
        }
    }

    // A selector also finds pods that are no nodes, and only the claim says which are.
    private async Task<IEnumerable<BreakableNode>> ListedAsync(ClaimOwner? owner, CancellationToken token) =>
        Place is { Nodes.Count: 0, Kubernetes: { Selector: not null } place }
            ? (await PodSearch.FindAsync(place, token))
                .Where(pod => owner?.Nodes.ContainsKey(pod.Name) == true)
                .Select(pod => new BreakableNode(pod.Name, pod.Zone, pod.Name, null, null) { Namespace = place.Namespace })
            : Place.Nodes;

    private ControlledNode Controlled(BreakableNode node, ClaimOwner? owner)
    {
        var zooKeeper = Place.ZooKeeperOf(node);
        var id = node.Id ?? owner?.Nodes.GetValueOrDefault(node.Name, ControlledNode.UnknownId) ?? ControlledNode.UnknownId;
        var kind = zooKeeper is null ? NodeKind.Kafka : NodeKind.ZooKeeper;
        return Experiment.Controlled(node, kind, id) with { Endpoint = zooKeeper };
    }

    private void RequireId(ControlledNode node)
    {
        var needsId = Place.Commands?.Values.Any(command => command.Text.Contains("{id}", StringComparison.Ordinal)) == true;
        if (needsId && node.Id == ControlledNode.UnknownId)
        {
            var message = "the commands need {id}, and the cluster doesn't list this node now; give its id";
            throw new ScenarioException([new Problem(file.Path, 0, 0, $"cluster.nodes.{node}", message, null, [])]);
        }
    }
}
