using KafkaChaos.Clusters;
using KafkaChaos.Histories;
using KafkaChaos.Model;

namespace KafkaChaos.Nemeses;

/// <summary>The injector of every fault. One that is made of others needs none: <see cref="RollingStep"/> does its parts.</summary>
internal sealed class FaultInjectors
{
    private const string Start = "supervised start";

    private readonly Dictionary<Fault, FaultInjector> _all = [];
    private readonly ICluster _cluster;
    private readonly DamageFaults _damage;
    private readonly HeldDiskFaults _heldDisks;

    public FaultInjectors(ICluster cluster, SupervisedStart starter, NodeStates states, Recorder recorder)
    {
        _cluster = cluster;
        Starter = new NodeStarter(starter, states, recorder);
        Disks = new DiskFaults(cluster, starter, states, recorder);
        Names = new NameFaults(cluster, starter, Starter, states, recorder);
        (_damage, _heldDisks) = (new(cluster, starter, Starter, states, recorder), new(cluster, Starter, states, recorder));
        starter.HasDamagedFiles = _damage.IsDamaged;
        AddProcessFaults(states, recorder);
        AddPowerFaults(new PowerFault(cluster, Starter, _damage, recorder), states);
        AddNetworkFaults(new NetworkFaults(cluster, Starter, states, recorder));
        AddDiskFaults();
        AddFileFaults(recorder);
        AddNameFaults();

        var finalizer = new FinalizeFault(cluster, recorder);
        _all[Fault.Finalize] = new(
            new(Injector.Other, "a request to the controllers (UpdateFeatures)"),
            (due, token) => finalizer.ApplyAsync(due.Step, due.Required<FaultOptions.Finalization>(), due.Nodes, token));
    }

    public NodeStarter Starter { get; }

    public DiskFaults Disks { get; }

    public NameFaults Names { get; }

    /// <summary>Of a fault that is made of others, the injector of its first part.</summary>
    public FaultInjector this[Fault fault] => _all[FaultKind.Of(fault).BeginsWith ?? fault];

    public FaultMeans MeansOf(Fault fault)
    {
        if (fault.ChangesMembers())
        {
            return new(Injector.Other, "Apache's own tools, and restarts by Docker");
        }

        var (kind, means) = (FaultKind.Of(fault), this[fault].Means);
        if (kind.BeginsWith is not null)
        {
            var whileDown = kind.Harm == DataHarm.All ? "the agent: a new file system; "
                : fault == Fault.NewAddress ? "the agent: a new address, and packets to the old one dropped; every hosts file rewritten; "
                : fault.Replaces() ? "another container on the same disk; "
                : "";
            means = means with { Text = $"{means.Text}; {whileDown}{Start}" };
        }

        return _cluster.MeansOf(fault, means);
    }

    private void AddProcessFaults(NodeStates states, Recorder recorder)
    {
        var kill = new KillFault(_cluster, recorder);
        var stop = new StopFault(_heldDisks, recorder);
        var pause = new PauseFault(_cluster, Starter, recorder);
        _all[Fault.Kill] = new(
            ByAgentIfAny("control groups frozen, SIGKILL to every process, thawed"),
            async (due, token) => await kill.ApplyAsync(due.Step, await Disks.SkipExitedAsync(Fault.Kill, due, token), token));
        _all[Fault.Stop] = new(
            new(Injector.Docker, $"SIGTERM by {FaultMeans.ParallelCalls.Text}"),
            async (due, token) =>
                await stop.ApplyAsync(due.Step, await Disks.SkipExitedAsync(Fault.Stop, due, token), due.Options?.GraceOfStop, token));
        _all[Fault.Start] = Starting(new(Injector.Docker, Start), _damage.StartAsync, states);
        _all[Fault.Pause] = new(
            ByAgentIfAny("control groups frozen"),
            (due, token) => pause.ApplyAsync(due.Step, due.Nodes, token))
        {
            CheckAsync = pause.CheckAsync,
        };
        _all[Fault.Resume] = new(
            ByAgentIfAny("control groups thawed"),
            (due, token) => pause.UndoAsync(due.Step, due.Nodes, token));

        FaultMeans ByAgentIfAny(string how) => _cluster.OneInstant is null ? FaultMeans.ParallelCalls : FaultMeans.OfAgent(how);
    }

    private void AddPowerFaults(PowerFault power, NodeStates states)
    {
        _all[Fault.PowerOff] = new(
            FaultMeans.OfAgent(
                $"control groups frozen, disks shut without a flush (EXT4_IOC_SHUTDOWN; this kernel {WriteBack.Told(WriteBack.Age)}), "
                + "every packet dropped and every queue emptied, SIGKILL to every process, thawed"),
            (due, token) => power.ApplyAsync(due.Step, due.Nodes, token));
        _all[Fault.PowerOn] = Starting(
            FaultMeans.OfAgent($"packets pass again; {Start} on the recovered disk"),
            (due, token) => power.UndoAsync(due.Step, due.Nodes, token),
            states);
    }

    // A node that is started may refuse its damaged files.
    private FaultInjector Starting(FaultMeans means, Func<Injection, CancellationToken, Task> start, NodeStates states) =>
        new(means, start)
        {
            StaysBroken = _damage.IsDamaged,
            Objection = (_, node) => FaultPairs.OfStart(states[node.Name]) is { } why ? $"it {why}" : null,
        };

    private void AddNameFaults()
    {
        _all[Fault.HideName] = new(
            new(Injector.Docker, "the name taken out of every node's hosts file"),
            (due, token) => Names.HideAsync(due.Step, due.Nodes, token))
        {
            CheckAsync = Names.CheckHiddenAsync,
        };
        _all[Fault.RestoreName] = new(
            new(Injector.Docker, $"the name put back into every node's hosts file; {Start} where a process ended"),
            (due, token) => Names.RestoreAsync(due.Step, due.Nodes, token));
    }

    private void AddNetworkFaults(NetworkFaults network)
    {
        _all[Fault.Isolate] = new(
            FaultMeans.OfAgent("iptables, a chain of its own in each node's network namespace"),
            (due, token) => network.IsolateAsync(due.Step, due.Nodes, due.Required<FaultOptions.Isolation>(), due.Toward, token))
        {
            Objection = (due, node) =>
                due.Options is FaultOptions.Isolation isolation ? network.Objection(node, due.Nodes, isolation, due.Toward) : null,
            CheckAsync = network.CheckAsync,
        };
        _all[Fault.Slow] = new(
            FaultMeans.OfAgent(
                "iptables' statistic match for loss, a packet queue (NFQUEUE) for delay, packet classes (htb, u32) for rate"),
            (due, token) => network.SlowAsync(due.Step, due.Nodes, due.Required<FaultOptions.Slowness>(), due.Toward, token))
        {
            CheckAsync = network.CheckAsync,
        };
        _all[Fault.Heal] = new(
            FaultMeans.OfAgent("the chains and classes removed, what waited let go on"),
            (due, token) => network.HealAsync(due.Step, due.Nodes, token));
    }

    private void AddDiskFaults()
    {
        _all[Fault.FillDisk] = new(
            FaultMeans.OfAgent("a file that takes all the room there is"),
            (due, token) => Disks.FillAsync(due.Step, due.Nodes, token))
        {
            CheckAsync = Disks.CheckFullAsync,
            ReapplyAsync = Disks.RefillAsync,
        };
        _all[Fault.Empty] = new(
            FaultMeans.OfAgent($"that file removed; {Start} where the process ended"),
            (due, token) => Disks.EmptyAsync(due.Step, due.Nodes, token));
        _all[Fault.StallDisk] = Holding(
            Fault.StallDisk, "the file system frozen (FIFREEZE), or its writes throttled to a stop by the cgroup");
        _all[Fault.SlowDisk] = Holding(Fault.SlowDisk, "the disk's writes throttled by the cgroup");
        _all[Fault.ReleaseDisk] = new(FaultMeans.OfAgent("the file system thawed, the throttle removed"), _heldDisks.ReleaseAsync);

        FaultInjector Holding(Fault fault, string how) =>
            new(FaultMeans.OfAgent(how), (due, token) => _heldDisks.HoldAsync(fault, due, token))
            {
                CheckAsync = _heldDisks.CheckAsync,
                ReapplyAsync = _heldDisks.HoldAgainAsync,
            };
    }

    private void AddFileFaults(Recorder recorder)
    {
        var repair = new FaultMeans(Injector.Docker, $"{Start}; if the node refuses, its original files are put back first");
        _all[Fault.Damage] = new(new(Injector.Docker, "a container that has only the node's disk"), _damage.DamageAsync);
        _all[Fault.Repair] = new(repair, (due, token) => _damage.RepairAsync(due, node => AfterRefusal(due, node), token));

        FaultRequested AfterRefusal(Injection due, INode node) =>
            new(due.Step, Fault.Repair, [node.Name], "it refused to start", repair.Text) { At = recorder.Now, Injector = repair.By };
    }
}
