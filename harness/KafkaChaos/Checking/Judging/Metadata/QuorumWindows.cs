using KafkaChaos.Histories;
using KafkaChaos.Model;

namespace KafkaChaos.Checking;

/// <summary>The quorum probe shows too little of the load to judge it.</summary>
/// <param name="StoppedAt">When the probe stopped; null if none of its writes succeeded.</param>
internal sealed record SilentProbeFact(TimeSpan? StoppedAt) : Fact(QuorumWindows.Property, Verdict.Inconclusive);

/// <summary>The times in which no quorum write succeeded.</summary>
/// <param name="Verdict">How the check stands.</param>
/// <param name="OfAllSessions">A write through any session proves a quorum, so these decide.</param>
/// <param name="OfRoamingSession">Those of the one session that may use any server.</param>
internal sealed record QuorumWindowsFact(Verdict Verdict, WriteWindows OfAllSessions, WriteWindows OfRoamingSession)
    : Fact(QuorumWindows.Property, Verdict)
{
    /// <summary>The longest window that is held against the quorum; null if there is none.</summary>
    public WriteWindow? Outage => Deciding<WriteWindow>().FirstOrDefault();

    /// <summary>The longest window in which only the roaming session wrote nothing for too long; null if there is none.</summary>
    public WriteWindow? SessionStall { get; init; }
}

/// <summary>During the load, and at its end, the quorum never goes without a write for longer than an election may take.</summary>
internal static class QuorumWindows
{
    public const string Property = "quorum-windows";

    private static readonly TimeSpan MaxSilence = TimeSpan.FromSeconds(5);

    public static IEnumerable<Fact> Check(Trial trial)
    {
        if (!trial.Scenario.Topology.Members.Any())
        {
            return [];
        }

        var timeline = Timeline.Of(trial);
        var writes = trial.History.Of<QuorumWrite>().ToList();
        var roaming = writes.FindAll(write => write.Session is null);
        if (timeline.Began is not { } began || !roaming.Exists(write => write.Outcome == Outcome.Ok))
        {
            return [new SilentProbeFact(StoppedAt: null)];
        }

        // The probe may rest while the producers are flushed at the end. Before that, its silence hides something.
        var load = new Span(began, roaming.Max(write => write.At));
        if (load.To < timeline.Recovering - MaxSilence)
        {
            return [new SilentProbeFact(load.To)];
        }

        var limit = trial.Expect.QuorumElectedWithin!.Value;
        return [Decide(trial, new(writes, load, limit), new(roaming, load, limit))];
    }

    private static QuorumWindowsFact Decide(Trial trial, WriteWindows all, WriteWindows roaming)
    {
        List<Span> ofAllSessions = [.. ProbeCuts.Of(trial), .. Hindrances(trial, MetadataMode.KRaft)];
        var outages =
            from window in all.TooLong.OrderByDescending(window => window.Length)
            let outage = new Objection(HarmKind.Outage, new(window.From, window.To), all.Limit)
            select window.IsExplainedBy(ofAllSessions, all.Limit)
                ? outage with { Verdict = Verdict.Inconclusive }
                : outage with { Harm = window.Next is null ? HarmKind.Outage : HarmKind.Delay, Subject = window };
        var stall = all.TooLong.Count == 0 ? LongestStall(trial, roaming) : null;
        return new(stall is null ? Verdict.Passed : Verdict.Inconclusive, all, roaming)
        {
            Objections = [.. outages],
            SessionStall = stall,
            When = stall is null ? null : new Span(stall.From, stall.To),
            IsLimitStated = trial.Scenario.Expect.QuorumElectedWithin is not null,
        };
    }

    // One session may hang on a ZooKeeper that the scenario cuts off from clients. The others speak for the quorum.
    private static WriteWindow? LongestStall(Trial trial, WriteWindows roaming)
    {
        var cutOff = Hindrances(trial, MetadataMode.ZooKeeper);
        return roaming.TooLong.Where(window => !window.IsExplainedBy(cutOff, roaming.Limit)).MaxBy(window => window.Length);
    }

    /// <summary>When the probe may not reach a voter of a healthy quorum, or on KRaft not be answered in time.</summary>
    private static List<Span> Hindrances(Trial trial, MetadataMode mode)
    {
        var modes = Timeline.Of(trial).Modes;
        return
        [
            .. from fault in Disruptions.Of(trial).SelectMany(action => action.Entries)
               where modes.At(fault.Requested) == mode && HindersProbe(fault.Action.Request, mode)
               where modes.MembersAt(fault.Requested).Any(voter => voter.Name == fault.Node)
               select new Span(fault.Requested, fault.ReadyAgain ?? TimeSpan.MaxValue),
        ];
    }

    private static bool HindersProbe(FaultRequested request, MetadataMode mode) => request.Fault switch
    {
        Fault.Isolate => request.From?.Any(peers => peers.HasFlag(Peers.Clients)) == true,
        Fault.Slow => mode == MetadataMode.KRaft,
        _ => false,
    };
}
