using KafkaChaos.Histories;
using static KafkaChaos.Checking.FindingText;
using static KafkaChaos.Checking.MetadataText;
using static KafkaChaos.Model.Durations;

namespace KafkaChaos.Checking;

/// <summary>The words of <see cref="QuorumWindows"/>.</summary>
internal static class QuorumWindowsWords
{
    private const string NotTheQuorum = "so this may not be the quorum's fault.";

    private static readonly Reason SlowProbe = new("The probe's own connection may have been the slow part.", Reason.Again);

    private static readonly Reason CutOff = new(
        "A step cut the voters off from clients, and KafkaChaos's probe is one of those.",
        "Let clients reach a voter that can serve them. A test in C# can cut off only its own, with ConnectAsync.");

    public static Finding Describe(Fact fact, Trial trial) => fact switch
    {
        QuorumWindowsFact windows => Measured(windows, trial),
        SilentProbeFact { StoppedAt: { } stopped } => ProbeStopped(fact, trial, stopped),
        _ => NoWrite(fact, trial),
    };

    private static Finding NoWrite(Fact fact, Trial trial)
    {
        var outage = Timeline.Of(trial).Began is { } began ? new QuorumPath(trial, began).OfProbe()?.Lasting : null;
        var reason = RunCauses.Of(trial.History)
            ?? outage
            ?? new("Without one, nothing shows how long the quorum was away.", Reason.Again);
        return fact.Say("No quorum write succeeded during the load.").For(reason);
    }

    private static Finding ProbeStopped(Fact fact, Trial trial, TimeSpan stopped)
    {
        var timeline = Timeline.Of(trial);
        var statement = $"The {timeline.SourcesAt(timeline.Ended).Probe} stopped at {Seconds(stopped)}, "
            + $"before the last undo at {Seconds(timeline.Recovering)}.";
        return fact.Say(statement).For(AbortedOr(trial, "What the quorum did after that is not known."));
    }

    private static Finding Measured(QuorumWindowsFact fact, Trial trial)
    {
        var all = fact.OfAllSessions;
        return fact.Say(FactText.Sentences(Longest(trial, all), Doubt(fact)), Figures(fact, trial), Show(fact, trial))
            .Against(all.Longest.Length, all.Limit)
            .WhereFailed(() => WhyFailed(trial, fact.Outage!))
            .WhereInDoubt(WasCutOff(fact, trial) ? CutOff : SlowProbe)
            .InBrief(Brief(fact, trial));
    }

    private static bool WasCutOff(QuorumWindowsFact fact, Trial trial) =>
        fact is { Outage: null, OfAllSessions: { TooLong.Count: > 0 } all }
        && all.Longest.IsExplainedBy(ProbeCuts.Of(trial), all.Limit);

    private static string Longest(Trial trial, WriteWindows windows)
    {
        var (longest, limit) = (windows.Longest, windows.Limit);
        var from = Seconds(longest.From);
        var isTooLong = windows.TooLong.Count > 0;
        if (longest.Next is not null && Standstills.Of(trial).NeededUndo(longest.From, longest.To))
        {
            var over = isTooLong ? $", over the {Seconds(limit)} limit" : "";
            return $"The quorum accepted no write from {from} until the undo ({Seconds(longest.Length)}{over}).";
        }

        return isTooLong
            ? $"The quorum accepted no write for {Limited(longest.Length, limit)}, from {from}."
            : $"The longest gap between quorum writes was {Limited(longest.Length, limit)}, at {from}.";
    }

    private static string? Doubt(QuorumWindowsFact fact) => fact switch
    {
        { Verdict: Verdict.Passed } or { Outage: not null } => null,
        { SessionStall: { } stall } =>
            $"One client wrote nothing for {Seconds(stall.Length)} from {Seconds(stall.From)} while others did, {NotTheQuorum}",
        _ => $"But a step kept the probe from the voters then, or slowed it, {NotTheQuorum}",
    };

    // The brief names the limit as the scenario states it, without the margin for the probe's pace.
    private static string Brief(QuorumWindowsFact fact, Trial trial)
    {
        if (fact.SessionStall is { } stall)
        {
            return $"One client could not write to the quorum for {Seconds(stall.Length)}, while others could.";
        }

        if (WasCutOff(fact, trial))
        {
            return $"Nothing shows what the quorum did for {Seconds(fact.OfAllSessions.Longest.Length)}.";
        }

        var (window, limit) = (fact.Outage ?? fact.OfAllSessions.Longest, trial.Expect.QuorumElectedWithin!.Value);
        return window.Next is null
            ? $"The quorum accepted no write for the last {Seconds(window.Length)} of the load."
            : $"The quorum accepted no write for {Seconds(window.Length)}. {fact.Allowance(limit)}";
    }

    private static Figure[] Figures(QuorumWindowsFact fact, Trial trial)
    {
        var (all, roaming) = (fact.OfAllSessions, fact.OfRoamingSession);
        var succeeded = roaming.Tried.Count(write => write.Outcome == Outcome.Ok);
        return
        [
            Figure("longest", all.Longest.Length, FigureIds.LongestQuorumGap),
            Figure("trailing", all.All[^1].Length),
            Figure("usual", all.Usual),
            Figure("longest across all members", roaming.Longest.Length),
            new("windows", all.Notable.Count(), "windows"),
            new("succeeded", succeeded, "writes"),
            new("not succeeded", roaming.Tried.Count - succeeded, "writes"),
            .. from session in all.Tried.Where(write => write.Session is not null).GroupBy(write => write.Session)
               orderby session.Key
               select Figure($"longest through {session.Key}", WriteWindows.Between(session, all.Load).Max(window => window.Length)),
            new("sessions expired", trial.History.Of<SessionExpired>().Count(), "sessions"),
        ];
    }

    private static IEnumerable<Evidence> Show(QuorumWindowsFact fact, Trial trial)
    {
        var flaws = fact.OfAllSessions.Notable.OrderByDescending(window => window.Length)
            .Select(window => Show(window, "no write succeeded"));
        if (fact.SessionStall is not null)
        {
            flaws = flaws.Prepend(Show(fact.OfRoamingSession.Longest, "no write succeeded through the session across all members"));
        }

        var (timeline, faults) = (Timeline.Of(trial), FaultSpan.All(trial.History));
        var source = timeline.SourcesAt(timeline.Ended).Probe;
        var expiries =
            from expiry in trial.History.Of<SessionExpired>()
            let session = expiry.Session is null ? "across all members" : $"to {expiry.Session}"
            select new Evidence(expiry.At, source, $"its session {session} expired") { Fault = FaultSpan.At(faults, expiry.At) };
        return Examples.Of(trial.History, source, [.. flaws.Take(Finding.MostEvidence)]).Concat(expiries);
    }

    private static Flaw Show(WriteWindow window, string what)
    {
        var marks = new[] { window.Last, window.Next }.OfType<QuorumWrite>()
            .Select(write => EventSubject.QuorumWrite(write.Session, write.Sequence));
        return new(window.From, $"{what} for {Seconds(window.Length)}", [.. marks]) { Until = window.To };
    }

    private static Reason WhyFailed(Trial trial, WriteWindow outage) =>
        (outage.Next is null ? WhyNeverAgain(trial, outage) : null)
        ?? LimitCauses.Of(trial, Stall.OfQuorum(new Span(outage.From, outage.To)));

    private static Reason? WhyNeverAgain(Trial trial, WriteWindow outage) =>
        EmptyEnsemble.Of(trial) is { } empty && empty.At < outage.To ? empty.Reason : RemovedPartitions.Of(trial.History).WhyVanished;
}
