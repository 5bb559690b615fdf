using KafkaChaos.Histories;
using KafkaChaos.Model;

namespace KafkaChaos.Clusters;

/// <summary>By what means faults are done to a cluster of Docker's, for the history.</summary>
internal static class DockerMeans
{
    private const string Together = "parallel Docker API calls";
    private const string Stop = $"SIGTERM by {Together}";
    private const string Start = "supervised start";

    private static readonly string PowerOff =
        $"the agent: control groups frozen, disks shut without a flush (EXT4_IOC_SHUTDOWN; this kernel {WriteBack.Told(WriteBack.Age)}), every packet dropped and every queue emptied, SIGKILL to every process, thawed";

    /// <param name="fault">What is done.</param>
    /// <param name="agent">Whether there is an agent: without, kills and pauses go through the engine.</param>
    /// <param name="hosts">That lose their power as a whole.</param>
    public static string Of(Fault fault, bool agent, IReadOnlyList<RunHost> hosts) => fault is Fault.PowerOff or Fault.PowerOn && hosts.Count > 0
        ? $"the command of host {string.Join(", ", hosts.Select(host => host.Host!.Name))} ({string.Join(", ", hosts.Select(host => (fault == Fault.PowerOff ? host.Host!.Power!.Off : host.Host!.Power!.On).Program).Distinct())}); elsewhere {Of(fault, agent)}"
        : Of(fault, agent);

    /// <inheritdoc cref="Of(Fault, bool, IReadOnlyList{RunHost})" path="/param"/>
    public static Injector InjectorOf(Fault fault, bool agent, IReadOnlyList<RunHost> hosts) =>
        (FaultKind.Of(fault).BeginsWith ?? fault) switch
        {
            Fault.PowerOff or Fault.PowerOn when hosts.Count > 0 => Injector.Other,
            Fault.Finalize => Injector.Other,
            Fault.Stop or Fault.Start => Injector.Docker,
            _ => agent ? Injector.Agent : Injector.Docker,
        };

    private static string Of(Fault fault, bool agent) => fault switch
    {
        Fault.Kill or Fault.Pause or Fault.Resume when !agent => Together,
        Fault.Kill => "the agent: control groups frozen, SIGKILL to every process, thawed",
        Fault.Pause => "the agent: control groups frozen",
        Fault.Resume => "the agent: control groups thawed",
        Fault.Stop => Stop,
        Fault.PowerOff => PowerOff,
        Fault.PowerOn => $"the agent: packets pass again; {Start} on the recovered disk",
        Fault.Isolate => "the agent: iptables, a chain of its own in each node's network namespace",
        Fault.Slow => "the agent: iptables' statistic match for loss, a packet queue (NFQUEUE) for delay, packet classes (htb, u32) for rate",
        Fault.Heal => "the agent: the chains and classes removed, what waited let go on",
        Fault.FillDisk => "the agent: a file that takes all the room there is",
        Fault.Empty => $"the agent: that file removed; {Start} where the process ended",
        Fault.Start => Start,
        Fault.Finalize => "a request to the controllers (UpdateFeatures)",
        _ when FaultKind.Of(fault).BeginsWith is { } first => $"{Of(first, agent)}; {Between(fault)}{Start}",
        _ => throw new ArgumentOutOfRangeException(nameof(fault), fault, "nothing does this fault"),
    };

    private static string Between(Fault fault) => fault == Fault.Wipe ? "the agent: a new file system; " : fault.Replaces() ? "another container on the same disk; " : "";
}
