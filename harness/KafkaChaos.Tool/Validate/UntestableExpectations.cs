namespace KafkaChaos.Tool;

/// <summary>Finds the stated expectations that no run of a scenario can test, whoever leads.</summary>
internal sealed class UntestableExpectations
{
    private readonly Scenario _scenario;
    private readonly bool _isRunning;

    // Each fault with all nodes that it may hit.
    private readonly List<(FaultKind Kind, IReadOnlyList<Node> Nodes)> _faults;

    private UntestableExpectations(Scenario scenario, bool isRunning)
    {
        (_scenario, _isRunning) = (scenario, isRunning);
        var targets = new StepTargets(scenario.Topology);
        _faults =
        [
            .. from step in scenario.Steps
               let nodes = targets.Take(step).SelectMany(set => set).ToList()
               where !step.Fault.IsUndo() && step.Fault.HasNodes()
               let isOpen = nodes.Count == 0 || step.Fault is Fault.Migrate or Fault.Isolate || step.Fault.ChangesMembers()
               select (FaultKind.Of(step.Fault), isOpen ? scenario.Topology.Nodes : nodes),
        ];
    }

    private string? NoFault => _faults.Count == 0 ? "no step breaks the cluster" : null;

    private string? NoStep => _scenario.Steps.Count == 0 ? NoFault : null;

    private string? NoProducer => _scenario.Load is null ? "the scenario has no load" : null;

    private string? NoConsumer => _scenario.Load is { Consumers.Count: > 0 } ? null : "the load has no consumer";

    private string? Unseen => _isRunning ? "KafkaChaos can't see this in a running cluster" : null;

    private string? NoVoter => VoterFaults.Any() ? null : "no step hits a voter";

    private string? NoDeposedLeader => VoterFaults.All(kind => (kind.BeginsWith ?? kind.Fault) is Fault.Kill or Fault.PowerOff)
        ? "a leader that is killed or powered off claims nothing"
        : null;

    private string? NoLostBroker => _faults.Exists(fault => !fault.Kind.Degrades && fault.Nodes.Any(node => node.IsBroker))
        ? null
        : "no step takes a broker out of the cluster";

    private string? NoRestart => _faults.Exists(fault => fault.Kind.IsRolling && fault.Nodes.Any(node => node.IsBroker))
        ? null
        : "no step restarts a broker";

    private string? NoNewVoter =>
        _faults.Exists(fault => fault.Kind.Fault is Fault.AddVoter or Fault.RebuildQuorum) ? null : "no step adds a voter";

    private string? NoCopy => _scenario.Topology.Topics.Any(topic => topic.Replication > 1) ? null : "no topic has two replicas";

    private IEnumerable<FaultKind> VoterFaults =>
        from fault in _faults
        where fault.Nodes.Any(node => !node.IsBroker || _scenario.Topology.Members.Contains(node))
        select fault.Kind;

    /// <param name="scenario">As read.</param>
    /// <param name="isRunning">Whether it breaks a cluster that runs already, whose nodes are not known yet.</param>
    /// <returns>The keys under <c>expect:</c>, each with the reason.</returns>
    public static IEnumerable<(string Key, string Reason)> Of(Scenario scenario, bool isRunning) =>
        from row in new UntestableExpectations(scenario, isRunning).Rows(scenario.Expect)
        where row.IsStated && row.Reason is not null
        select (row.Key, row.Reason);

    private (string Key, bool IsStated, string? Reason)[] Rows(Expectations stated) =>
    [
        ("quorum", stated.QuorumSurvives == true, Unseen ?? NoFault),
        ("quorum", stated.QuorumSurvives == false, Unseen ?? NoVoter),
        ("quorum.elected-within", stated.QuorumElectedWithin is not null, Unseen ?? NoVoter),
        ("leaders.elected-within", stated.LeadersElectedWithin is not null, Unseen ?? NoLostBroker),
        ("producer", StatesProducerLimit(stated), NoProducer ?? NoStep),
        ("consumer", stated.LimitsConsumers, NoConsumer ?? NoStep),
        ("clients", stated.Clients.Count > 0, NoStep),
        ("recovered-within", stated.RecoveredWithin is not null, NoFault),
        ("recovers-by-itself", stated.RecoversByItself, NoFault),
        ("restarts", stated.RestartsAreHarmless, NoProducer ?? (_isRunning ? null : NoRestart)),
        ("replicas", stated.ReplicasAgree, NoProducer ?? NoCopy ?? NoStep),
        ("false-health-at-most", stated.FalseHealthAtMost is not null, NoStep),
        ("stale-leader-at-most", stated.StaleLeaderAtMost is not null, NoVoter ?? NoDeposedLeader),
        ("elections-at-most", stated.ElectionsAtMost is not null, NoStep),
        ("split-brain", stated.SplitBrain || stated.ForbidsSplitBrain, NoNewVoter),
    ];

    private static bool StatesProducerLimit(Expectations stated) =>
        (stated.UnavailableAtMost ?? stated.UnavailableAtLeast) is not null
        || (stated.Lost ?? stated.Duplicated ?? stated.Reordered ?? stated.Failed) is not null;
}
