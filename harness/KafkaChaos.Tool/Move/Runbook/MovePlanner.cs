namespace KafkaChaos.Tool;

/// <summary>Puts the stages of a move in order, and tells what the cluster survives after each.</summary>
/// <remarks>
/// <para>The replicas move first, and then the votes.</para>
/// <para>The runbook starts the new brokers, reassigns the partitions, and stops the drained brokers. It then tells
/// Kafka's nodes of the new voters, and changes the voters one at a time. Kafka's own topics move, too, and get more
/// replicas if another topic does.</para>
/// </remarks>
internal sealed class MovePlanner
{
    private readonly MoveRequest _request;
    private readonly MovedNodes _nodes;
    private readonly MoveFacts _facts;
    private readonly MovedReplicas _replicas;
    private readonly MoveRisk _risk;
    private readonly Dictionary<string, Harm> _today;
    private readonly Dictionary<string, Harm> _end;
    private readonly List<MoveStage> _stages = [];

    // What a loss does after the stages so far.
    private Dictionary<string, Harm> _ofReplicas;
    private IReadOnlyList<Node> _voters;
    private List<Node> _running;

    private MovePlanner(MoveRequest request)
    {
        (_request, _nodes) = (request, new MovedNodes(request.Today, request.Wanted, request.HidesAddresses));
        (_replicas, _risk) = (new MovedReplicas(request, _nodes), new MoveRisk(_nodes, request.Today.HidesVoters));
        (_ofReplicas, _voters) = (_risk.OfReplicas(_replicas.Before), [.. _nodes.Today.Where(node => node.CanVote)]);
        _facts = new MoveFacts(request, _nodes);
        _running = [.. _nodes.Today];
        _today = Now;
        _end = MoveRisk.Both(_risk.OfReplicas(_replicas.After), _risk.OfVoters([.. _nodes.Wanted.Where(node => node.CanVote)]));
    }

    private Dictionary<string, Harm> Now => MoveRisk.Both(_ofReplicas, _risk.OfVoters(_voters));

    private bool IsKRaft => _request.Today.IsKRaft;

    /// <param name="from">The name of today's layout.</param>
    /// <param name="to">The name of the wanted one.</param>
    /// <param name="request">One against which <see cref="MoveObjections"/> has none.</param>
    public static Runbook Of(string from, string to, MoveRequest request) => new MovePlanner(request).Plan(from, to);

    private Runbook Plan(string from, string to)
    {
        var (brokers, replicas) = (new BrokerStages(_facts), new ReplicaStages(_facts, _replicas));
        if (IsKRaft && _nodes.ChangesVoters && _facts.Deployment.IsDynamic != true)
        {
            Add(new KRaftStages(_facts).MakeDynamic(_voters));
        }

        if (_nodes.Joining.Where(node => node.IsBroker).ToList() is { Count: > 0 } joining)
        {
            _running.AddRange(joining);
            Add(brokers.Add(joining, [.. _nodes.Today]));
        }

        MoveReplicas(replicas);
        Stop(NodeRole.Broker, brokers);
        if (_nodes.ChangesVoters)
        {
            MoveVoters(brokers);
        }

        Stop(NodeRole.Combined, brokers);
        var sites = _nodes.Zones.Where(zone => _nodes.Wanted.Any(node => node.Zone == zone.Name)).Select(zone => zone.Domain);
        var checks = _stages.Count == 0 ? [] : Assumptions.Of(_facts);
        var instructions = _stages.SelectMany(stage => stage.Do.Concat(stage.Verify).Concat(stage.Rollback));
        var commands = NodeCommands.Of([.. _nodes.All], instructions);
        return new(from, to, [.. Answer()], _stages.Count == 0 ? [] : [.. Notes()], _stages, replicas.Files)
        {
            Checks = checks,
            Variables = UnknownFacts.In([.. checks, .. commands, .. instructions], _facts),
            NodeCommands = commands,
            Nodes = [.. _nodes.All],
            ExpendableZones = Expendable(_today, _nodes.Today),
            Sites = [.. sites.Distinct().Select(site => (site, MoveRisk.GoesOnWithoutSite(_end, site)))],
        };
    }

    private void Stop(NodeRole role, BrokerStages stages)
    {
        if (_nodes.Leaving.Where(node => node.Role == role).ToList() is { Count: > 0 } leaving)
        {
            _running.RemoveAll(leaving.Contains);
            Add(stages.Remove(leaving, _running));
        }
    }

    // A lower minimum comes before fewer replicas, and a higher one after more.
    private void MoveReplicas(ReplicaStages stages)
    {
        var changes = _replicas.MinInSyncChanges;
        var lowest = changes.ConvertAll(change => (change.Topic, Math.Min(change.From, change.To)));
        var (lowered, moved) = (WithMinInSync(_replicas.Before, lowest), WithMinInSync(_replicas.After, lowest));
        if (changes.Exists(change => change.To < change.From))
        {
            _ofReplicas = _risk.OfReplicas(lowered);
            Add(stages.SetMinInSync("Lower", _replicas.Before, lowered));
        }

        if (_replicas.Moves.Count > 0)
        {
            _ofReplicas = _risk.OfReplicas(moved);
            Add(stages.Reassign(lowered, moved));
        }

        if (changes.Exists(change => change.To > change.From))
        {
            _ofReplicas = _risk.OfReplicas(_replicas.After);
            Add(stages.SetMinInSync("Raise", moved, _replicas.After));
        }
    }

    private void MoveVoters(BrokerStages brokers)
    {
        // Also if voters only leave, because a node's list may name none of those that stay.
        if (_running.Except(_nodes.Joining).Where(node => node.Kind == NodeKind.Kafka).ToList() is { Count: > 0 } uninformed)
        {
            Add(brokers.Repoint(uninformed, _running, _voters));
        }

        if (_request.UsesReconfig && _facts.Deployment.IsDynamic != true)
        {
            Add(new ZooKeeperStages(_facts).EnableReconfig(_voters));
        }

        foreach (var change in VoterOrder.Of(_nodes, _request.UsesReconfig, IsFragile))
        {
            _voters = change.After;
            _running = [.. _running.Where(node => node.IsBroker || !node.CanVote).Union(_voters)];
            Add(IsKRaft ? new KRaftStages(_facts).Change(change) : new ZooKeeperStages(_facts).Change(change));
        }

        bool IsFragile(IReadOnlyList<Node> voters) => MoveRisk.Worse(_risk.OfVoters(voters), _today, _end).Count > 0;
    }

    private static Topology WithMinInSync(Topology layout, IEnumerable<(string Topic, int Value)> values)
    {
        var byTopic = values.ToDictionary();
        return layout with
        {
            Topics = [.. layout.Topics.Select(topic => topic with { MinInsyncReplicas = byTopic.GetValueOrDefault(topic.Name, topic.MinInsyncReplicas) })],
        };
    }

    private void Add(MoveStage stage)
    {
        var now = Now;
        _stages.Add(stage with
        {
            CanLose = _risk.Sentences(now, _nodes.All),
            WorseFor = MoveRisk.Worse(now, _today, _end),
            ExpendableZones = Expendable(now, _running),
        });
    }

    private List<string> Expendable(Dictionary<string, Harm> harms, IEnumerable<Node> running) =>
    [
        .. from zone in _nodes.Zones
           where running.Any(node => node.Zone == zone.Name) && MoveRisk.GoesOnWithoutZone(harms, zone)
           select zone.Name,
    ];

    private IEnumerable<string> Answer()
    {
        if (_stages.Count == 0)
        {
            yield return "Nothing has to move.";
            yield break;
        }

        if (KRaftChecks.WrongAddress(_facts) is { } wrong)
        {
            yield return $"Don't begin: {wrong}.";
        }

        foreach (var difference in UnmetFacts())
        {
            yield return difference;
        }

        yield return $"Today: {string.Join(' ', _risk.Sentences(_today, _nodes.Today))}";
        yield return $"After {Plurals.Count(_stages.Count, "stage")}: "
            + $"{string.Join(' ', _risk.Sentences(_end, _nodes.Wanted))}";
        var worse = Numbered(stage => stage.WorseFor.Count > 0);
        yield return worse is null
            ? "No stage adds a risk beyond those of the current and the wanted topology."
            : $"No order avoids that the cluster survives less after {worse}. Go on from there without a break.";
        if (Numbered(stage => stage.Restarts) is { } restarts)
        {
            yield return $"In {restarts}, one node at a time restarts, so a failure then finds one node already down.";
        }

        if (_replicas.MinInSyncChanges.FindAll(change => change.To < change.From) is { Count: > 0 } lowered)
        {
            var topics = Names.Some([.. lowered.Select(change => change.Topic)]);
            yield return $"The wanted topology lowers min.insync.replicas of {topics}, "
                + "so fewer copies have each acknowledged record.";
        }
    }

    private IEnumerable<string> UnmetFacts()
    {
        foreach (var asked in _request.Wanted.Nodes)
        {
            var node = _nodes.OfWanted(asked.Name);
            if (_nodes.Joining.Contains(node) && asked.ExistingId is { } id && id != node.ExistingId)
            {
                yield return $"The new node {node.Name} can't have the id {id}, which is in use. Give it the runbook's.";
            }

            if (asked.Address.Port is { } wanted && node.Address.Port is { } port && wanted != port)
            {
                yield return $"{node.Name} keeps its port {port}, because a move changes no address of a node that stays.";
            }
        }

        if (_request.Wanted.Deployment.Chroot is { } other && _facts.Deployment.Chroot is { } chroot && other != chroot)
        {
            yield return $"The chroot stays {chroot}, because the cluster's metadata is there.";
        }
    }

    private string? Numbered(Func<MoveStage, bool> which)
    {
        var numbers = _stages.Index().Where(stage => which(stage.Item)).Select(stage => $"{stage.Index + 1}").ToList();
        return numbers.Count == 0 ? null : $"{Plurals.Noun(numbers.Count, "stage")} {Names.And(numbers)}";
    }

    private IEnumerable<string> Notes()
    {
        var today = _request.Today;
        yield return "Each rollback is for a stage that is complete. Roll the later stages back first.";
        foreach (var node in _nodes.Leaving.Where(node => node is { Address.Host: null, Machine: not null }))
        {
            yield return $"{node.Name}, which leaves, runs on the machine {node.Machine}.";
        }

        if (today.Kafka is not null && !_facts.NeedsLogin)
        {
            yield return "With TLS or SASL, write login: true under deployment in today's topology, and plan again.";
        }

        if (_nodes.ChangesVoters && _facts.Deployment.IsDynamic is null)
        {
            yield return "Today's topology doesn't say whether the quorum is static or dynamic. "
                + "This runbook is for a static one, and stage 0 checks that.";
        }

        if (_replicas.Moves.Count > 0 && today.Topics.Any(topic => topic.Placement is null))
        {
            yield return "Today's topology doesn't say which brokers have the replicas, so the files move more than is needed, "
                + "and miss any topic that it leaves out. Import it with --bootstrap HOST:PORT first.";
        }

        if (_replicas.Moves.Count > 0)
        {
            yield return "Work in the folder that --files has written.";
        }

        if (_nodes.Joining.Any(node => node.CanVote))
        {
            yield return "The names of the new voters must resolve from stage 1 on, before those run.";
        }

        if (!IsKRaft && _nodes.Leaving.Any(node => node.CanVote))
        {
            yield return "Before voters are removed, ZooKeeper's other clients must know the new ones, too.";
        }

        if (_nodes.Leaving.Any(node => node.IsBroker))
        {
            yield return "Before brokers stop, every client's bootstrap.servers must name a broker that stays.";
        }

        if (_request.Wanted.Topics.ExceptBy(today.Topics.Select(topic => topic.Name), topic => topic.Name).ToList() is { Count: > 0 } added)
        {
            yield return $"Only the wanted topology has {Names.Some([.. added.Select(topic => topic.Name)])}. "
                + "A move creates no topic.";
        }
    }
}
