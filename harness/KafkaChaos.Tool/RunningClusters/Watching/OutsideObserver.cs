namespace KafkaChaos.Tool;

/// <summary>Observes what only a team's cluster has: topics of its own, and brokers that restart without a step.</summary>
internal sealed class OutsideObserver : IFurtherObserver
{
    private readonly RunObservers _run;
    private readonly TopicWatch _topics;
    private readonly RestartWatch? _restarts;

    private OutsideObserver(RunObservers run, bool hasSteps)
    {
        _run = run;
        _topics = new(run.Cluster, run.Recorder);
        _restarts = hasSteps ? null : new(run.Cluster.Topology, run.Recorder) { HasReplicas = MayHaveReplicas };
    }

    public IEnumerable<string> AwayBrokers => _restarts?.Away ?? [];

    /// <summary>The same run on a cluster that runs already.</summary>
    public static RunPlan Attach(RunPlan plan, RunningOptions cluster, Action<string> say)
    {
        // The scenario that is run no longer has the section with the login.
        foreach (var (name, value) in cluster.Access.Security)
        {
            plan.Read.Secrets.AddVariable(name, value);
        }

        return plan with
        {
            Platform = new RunningPlatform(cluster, say),
            CreateObserver = run => new OutsideObserver(run, hasSteps: plan.Scenario.Steps.Count > 0),
        };
    }

    public IEnumerable<Task> Start(CancellationToken stop) =>
        _restarts is null ? [_topics.RunAsync(stop)] : [_topics.RunAsync(stop), _restarts.RunAsync(stop)];

    public Task WaitForBaselineAsync(CancellationToken cancellationToken) =>
        _topics.WaitForBaselineAsync(Deadlines.Ensemble(_run.Cluster), cancellationToken);

    public Task FinishAsync(TimeSpan timeout, CancellationToken cancellationToken) =>
        _topics.FinishAsync(timeout, cancellationToken);

    public void Dispose() => _topics.Dispose();

    private bool MayHaveReplicas(int broker) =>
        _topics.HasReplicasOn(broker)
        || _run.State.Assignments.Count == 0
        || _run.State.Assignments.Values.Any(assignment => assignment.Replicas.Contains(broker));
}
