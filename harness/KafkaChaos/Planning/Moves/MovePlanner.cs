using KafkaChaos.Model;

namespace KafkaChaos.Planning;

/// <summary>Puts the stages of a move in order, and tells what the cluster survives after each.</summary>
/// <remarks>The replicas move first, and then the votes.</remarks>
internal sealed class MovePlanner
{
    private readonly MoveRequest _request;
    private readonly MovedNodes _nodes;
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
        (_request, _nodes) = (request, new MovedNodes(request.Today, request.Wanted));
        (_replicas, _risk) = (new MovedReplicas(request, _nodes), new MoveRisk(_nodes, request.Today.HidesVoters));
        (_ofReplicas, _voters) = (_risk.OfReplicas(_replicas.Before), [.. _nodes.Today.Where(node => node.CanVote)]);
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
        var (brokers, replicas) = (new BrokerStages(_request, _nodes), new ReplicaStages(_request, _nodes, _replicas));
        var canSwap = !IsKRaft && _request.Method == VoterMethod.Reconfig;
        var changes = VoterOrder.Of(_nodes, canSwap, voters => MoveRisk.Worse(_risk.OfVoters(voters), _today, _end).Count > 0);
        if (IsKRaft && changes.Count > 0)
        {
            Add(KRaftStages.MakeDynamic(_voters), new(Fault.MakeDynamic, []));
        }

        if (_nodes.Joining.Where(node => node.IsBroker).ToList() is { Count: > 0 } joining)
        {
            _running.AddRange(joining);
            Add(brokers.Start(joining), new(Fault.AddBroker, joining));
        }

        MoveReplicas(replicas);
        Stop(NodeRole.Broker, brokers);
        if (changes.Any(change => change.Joins is not null)
            && _running.Except(_nodes.Joining).Where(node => node.Kind == NodeKind.Kafka).ToList() is { Count: > 0 } uninformed)
        {
            Add(brokers.Repoint(uninformed), new(Fault.AnnounceVoters, []));
        }

        MoveVoters(changes, brokers);
        Stop(NodeRole.Combined, brokers);
        var sites = _nodes.Zones.Where(zone => _nodes.Wanted.Any(node => node.Zone == zone.Name)).Select(zone => zone.Domain);
        return new(from, to, [.. Answer()], _stages.Count == 0 ? [] : [.. Notes()], _stages, replicas.Files)
        {
            ExpendableZones = Expendable(_today, _nodes.Today),
            Sites = [.. sites.Distinct().Select(site => (site, MoveRisk.GoesOnWithoutSite(_end, site)))],
        };
    }

    private void Stop(NodeRole role, BrokerStages stages)
    {
        if (_nodes.Leaving.Where(node => node.Role == role).ToList() is { Count: > 0 } leaving)
        {
            _running.RemoveAll(leaving.Contains);
            Add(stages.Stop(leaving), new(Fault.RemoveBroker, leaving));
        }
    }

    // A lower minimum comes before fewer replicas, and a higher one after more.
    private void MoveReplicas(ReplicaStages stages)
    {
        var changes = _replicas.MinInSyncChanges;
        var (lowered, raised) =
            (changes.FindAll(change => change.To < change.From), changes.FindAll(change => change.To > change.From));
        if (lowered.Count > 0)
        {
            _ofReplicas = _risk.OfReplicas(
                WithMinInSync(_replicas.Before, lowered.Select(change => (change.Topic, change.To))));
            Add(stages.SetMinInSync("Lower", lowered), _replicas.Moves.Count + raised.Count == 0 ? Reassignment() : null);
        }

        if (_replicas.Moves.Count > 0)
        {
            _ofReplicas = _risk.OfReplicas(
                WithMinInSync(_replicas.After, raised.Select(change => (change.Topic, change.From))));
            Add(stages.Reassign(), raised.Count == 0 ? Reassignment() : null);
        }

        if (raised.Count > 0)
        {
            _ofReplicas = _risk.OfReplicas(_replicas.After);
            Add(stages.SetMinInSync("Raise", raised), Reassignment());
        }
    }

    // One step does what up to three stages do.
    private StageStep Reassignment()
    {
        var before = _replicas.Before.Topics.ToDictionary(topic => topic.Name);
        var stated = _request.Wanted.Topics.Where(topic => topic.Placement is not null).Select(topic => topic.Name).ToHashSet();
        var changed = from topic in _replicas.After.Topics
                      let old = before[topic.Name]
                      where stated.Contains(topic.Name)
                          || (old.Replication, old.MinInsyncReplicas) != (topic.Replication, topic.MinInsyncReplicas)
                      select stated.Contains(topic.Name) ? topic : topic with { Placement = null };
        var options = new FaultOptions.Reassignment([.. changed], FaultOptions.Reassignment.UsualThrottle, Waits: true);
        return new(Fault.Reassign, [.. _nodes.Wanted.Where(node => node.IsBroker)], options);
    }

    private void MoveVoters(IReadOnlyList<VoterChange> changes, BrokerStages brokers)
    {
        var zooKeeper = new ZooKeeperStages([.. _nodes.Staying.Where(node => node.Role == NodeRole.Observer)]);
        var byReconfig = !IsKRaft && _request.Method == VoterMethod.Reconfig;
        if (byReconfig && changes.Count > 0)
        {
            Add(ZooKeeperStages.EnableReconfig(_voters), new(Fault.MakeDynamic, []));
        }

        foreach (var change in changes)
        {
            _voters = change.After;
            _running = [.. _running.Where(node => node.IsBroker || !node.CanVote).Union(_voters)];
            var stage = IsKRaft ? KRaftStages.Change(change, brokers.Launch)
                : byReconfig ? zooKeeper.ByReconfig(change)
                : zooKeeper.ByRestart(change);
            Add(stage, change.Joins is { } joins
                ? new(Fault.AddVoter, [joins], new FaultOptions.NewVoters(change.Leaves is { } leaves ? [leaves.Name] : [], AtOnce: false))
                : new(Fault.RemoveVoter, [change.Leaves!]));
        }
    }

    private static Topology WithMinInSync(Topology layout, IEnumerable<(string Topic, int Value)> values)
    {
        var byTopic = values.ToDictionary();
        return layout with
        {
            Topics = [.. layout.Topics.Select(topic => topic with { MinInsyncReplicas = byTopic.GetValueOrDefault(topic.Name, topic.MinInsyncReplicas) })],
        };
    }

    private void Add(MoveStage stage, StageStep? step)
    {
        var now = Now;
        _stages.Add(stage with
        {
            CanLose = _risk.Sentences(now, _nodes.All),
            WorseFor = MoveRisk.Worse(now, _today, _end),
            Step = step,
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

        yield return $"Today: {string.Join(' ', _risk.Sentences(_today, _nodes.Today))}";
        yield return $"After {_stages.Count} stage{(_stages.Count == 1 ? "" : "s")}: "
            + $"{string.Join(' ', _risk.Sentences(_end, _nodes.Wanted))}";
        var worse = Numbered(stage => stage.WorseFor.Count > 0);
        yield return worse is null
            ? "On the way, no loss is worse than it is today or in the end."
            : $"No order avoids that the cluster survives less after {worse}. Go on from there without a break.";
        if (Numbered(stage => stage.Restarts) is { } restarts)
        {
            yield return $"In {restarts}, one node at a time restarts, and any failure meanwhile is a second one.";
        }

        if (_replicas.MinInSyncChanges.FindAll(change => change.To < change.From) is { Count: > 0 } lowered)
        {
            var topics = Names.Some([.. lowered.Select(change => change.Topic)]);
            yield return $"The wanted layout lowers min.insync.replicas of {topics}, "
                + "so fewer copies have each acknowledged record.";
        }
    }

    private string? Numbered(Func<MoveStage, bool> which)
    {
        var numbers = _stages.Index().Where(stage => which(stage.Item)).Select(stage => $"{stage.Index + 1}").ToList();
        return numbers.Count == 0 ? null : $"stage{(numbers.Count == 1 ? "" : "s")} {Names.And(numbers)}";
    }

    private IEnumerable<string> Notes()
    {
        var today = _request.Today;
        yield return "Host names and voters' ids are those of the files, and ports are Apache's usual ones. "
            + "Compare them with yours. "
            + "With TLS or SASL, add --command-config.";
        if (_replicas.Moves.Count > 0 && (today.Brokers.Any(broker => broker.ExistingId is null) || today.Topics.Any(topic => topic.Placement is null)))
        {
            yield return "Today's layout doesn't say which brokers have the replicas, so the files guess the brokers' ids, "
                + "move more than is needed, and miss any topic that it leaves out. Import it with --bootstrap HOST:PORT first.";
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
            yield return $"Only the wanted layout has {Names.Some([.. added.Select(topic => topic.Name)])}. "
                + "A move creates no topic.";
        }
    }
}
