using KafkaChaos.Histories;
using KafkaChaos.Model;

namespace KafkaChaos.Checking;

/// <summary>Every window of the load in which no quorum write succeeded, that at the end included.</summary>
internal sealed class QuorumWindows : IChecker
{
    private const string Property = "quorum-windows";

    private static readonly TimeSpan MostSilence = TimeSpan.FromSeconds(5);

    public IEnumerable<Finding> Check(Trial trial)
    {
        if (!trial.Scenario.Topology.Members.Any())
        {
            return [];
        }

        var timeline = Timeline.Of(trial);
        var source = timeline.SourcesAt(timeline.Ended).Probe;
        var all = trial.History.Of<QuorumWrite>().ToList();
        var across = all.Where(write => write.Session is null).ToList();
        var done = across.Where(write => write.Outcome == Outcome.Ok).ToList();
        if (timeline.Began is not { } began || done.Count == 0)
        {
            return [FindingText.Inconclusive(Property, "No quorum write succeeded during the load.").For(RunCauses.Of(trial.History) ?? (timeline.Began is null ? null : new OutageCauses(trial, timeline).OfQuorum(timeline.Began.Value)) ?? new("Without one, nothing shows how long the quorum was away.", Reason.Again))];
        }

        // The probe may rest while the producers are flushed at the end; before that, its silence hides something.
        var ended = across.Max(write => write.At);
        if (ended < timeline.Recovering - MostSilence)
        {
            return [FindingText.Inconclusive(Property, $"The {source} stopped at {FindingText.Seconds(ended)}, before the last undo at {FindingText.Seconds(timeline.Recovering)}.").For(RunCauses.Of(trial.History) ?? new("What the quorum did after that is not known.", Reason.Again))];
        }

        // A write through any session proves a quorum.
        var own = Windows(done, began, ended);
        var windows = Windows(all.Where(write => write.Outcome == Outcome.Ok), began, ended);
        var usual = Usual(windows, all);
        var (longest, alone) = (windows.MaxBy(window => window.Length)!, own.MaxBy(window => window.Length)!);

        // Writes do not come at every instant: what is between two of them on a quiet day is no outage.
        var elected = trial.Expect.QuorumElectedWithin!.Value;
        var bound = elected + (2 * usual);
        var hindrances = Hindrances(trial, timeline.Modes);
        var beyond = windows.Where(window => window.Length > bound).ToList();
        var fallen = beyond.Select(window => Casualties.Of(trial).Between(window.From, window.To)).FirstOrDefault(one => one is not null);
        var objected = beyond.Where(window => !window.IsHindered(hindrances, bound) && Casualties.Of(trial).Between(window.From, window.To) is null).ToList();
        var verdict = objected.Count > 0 ? Verdict.Failed : beyond.Count > 0 || alone.Length > elected + (2 * Usual(own, across)) ? Verdict.Inconclusive : Verdict.Passed;
        // Of several that are too long, one that nothing excuses decides; and nothing excuses a write that never came.
        var excuses = objected.Select(window => window.Next is null ? null : timeline.Starvation.ExcuseOf(window.From, window.To, bound)).ToList();
        var excuse = excuses.Contains(null) ? null : excuses.MaxBy(one => one!.Starved);
        var notable = windows.Where(window => window.Length > 3 * usual && window.Length > TimeSpan.FromMilliseconds(200)).ToList();
        var failed = across.LongCount(write => write.Outcome != Outcome.Ok);
        var expired = trial.History.Of<SessionExpired>().ToList();
        Figure[] figures =
        [
            FindingText.Figure("longest", longest.Length, FigureIds.LongestQuorumGap), FindingText.Figure("trailing", windows[^1].Length), FindingText.Figure("usual", usual), FindingText.Figure("longest across all members", alone.Length),
            new("windows", notable.Count, "windows"), new("succeeded", done.Count, "writes"), new("not succeeded", failed, "writes"),
            .. Bound(trial, began, ended), new("sessions expired", expired.Count, "sessions"),
        ];
        var spans = FaultSpan.All(trial.History);
        var shown = notable.OrderByDescending(window => window.Length).Select(window => window.Shown("no write succeeded"));
        if (verdict == Verdict.Inconclusive && beyond.Count == 0)
        {
            shown = shown.Prepend(alone.Shown("no write succeeded through the session across all members"));
        }

        var evidence = Examples.Of(trial.History, source, [.. shown.Take(Finding.MostEvidence)])
            .Concat(expired.Select(one => new Evidence(one.At, source, $"its session {(one.Session is null ? "across all members" : $"to {one.Session}")} expired") { Fault = FaultSpan.At(spans, one.At) }));
        var client = verdict != Verdict.Inconclusive ? ""
            : fallen is not null ? $" But {fallen}."
            : beyond.Count > 0 ? " But a controller was cut off from clients then, or slow, so this may not be the quorum's fault."
            : $" One client wrote nothing for {FindingText.Seconds(alone.Length)} from {FindingText.Seconds(alone.From)} while others did, so this may not be the quorum's fault.";
        var causes = new OutageCauses(trial, timeline);
        var finding = FindingText.Found(verdict, Property, Describe(trial, longest, bound) + client, figures, evidence);
        return [Excuse.Weigh(finding.Against(longest.Length, bound).WhereFailed(() => RefusedByEmptyEnsemble(trial, objected[0]) ?? causes.OfQuorum(objected[0].From + bound) ?? causes.OfFullVoter(objected[0].From + bound) ?? LimitCauses.Of(trial, "expect.quorum.elected-within", expect => expect.QuorumElectedWithin, objected[0].Length - (2 * usual)))
            .WhereInDoubt(beyond.Select(window => Casualties.Of(trial).Of(window.From, window.To)).FirstOrDefault(one => one is not null) ?? SlowProbe(beyond.Count > 0)), excuse)];
    }

    private static Reason? RefusedByEmptyEnsemble(Trial trial, Window window) =>
        window.Next is null && EmptyEnsemble.Of(trial) is { } empty && empty.At < window.To ? empty.Reason : null;

    private static string Describe(Trial trial, Window longest, TimeSpan limit)
    {
        var (from, length) = (FindingText.Seconds(longest.From), FindingText.Seconds(longest.Length));
        var isTooLong = longest.Length > limit;
        if (longest.Next is not null && Standstills.Of(trial).NeededUndo(longest.From, longest.To))
        {
            var over = isTooLong ? $", over the {FindingText.Seconds(limit)} limit" : "";
            return $"The quorum accepted no write from {from} until the undo ({length}{over}).";
        }

        return isTooLong
            ? $"The quorum accepted no write for {FindingText.Limited(longest.Length, limit)}, from {from}."
            : $"The longest gap between quorum writes was {FindingText.Limited(longest.Length, limit)}, at {from}.";
    }

    // A fault that hinders the probe does so in every run. One session that is slow without one may not be again.
    private static Reason SlowProbe(bool isByFault) => new(
        "The probe's own connection may have been the slow part.",
        Reason.Again,
        isByFault ? null : ReasonCodes.HostOverloaded);

    /// <summary>When KRaft's probe may not reach the controller that leads a whole quorum, or not be answered in time.</summary>
    private static List<(TimeSpan From, TimeSpan Until)> Hindrances(Trial trial, MetadataModes modes) =>
        [.. from request in trial.History.Of<FaultRequested>()
            where modes.At(request.At) == MetadataMode.KRaft && (request.Fault == Fault.Slow || (request.Fault == Fault.Isolate && request.From?.Any(one => one.HasFlag(Peers.Clients)) == true))
            from member in modes.MembersAt(request.At)
            where request.Nodes.Contains(member.Name)
            let healed = trial.History.Of<FaultApplied>().FirstOrDefault(one => one.Node == member.Name && one.Seen > request.At && FaultSpan.Ends(one, request))
            select (request.At, healed?.Seen ?? TimeSpan.MaxValue)];

    /// <summary>The stretches between writes that succeeded, those at the begin and at the end included.</summary>
    private static List<Window> Windows(IEnumerable<QuorumWrite> done, TimeSpan began, TimeSpan ended)
    {
        var windows = new List<Window>();
        var last = new Window(began, ended, null, null);
        foreach (var write in done.Where(write => write.At > began && write.At < ended).OrderBy(write => write.At))
        {
            windows.Add(last with { To = write.At, Next = write });
            last = new Window(write.At, ended, write, null);
        }

        return [.. windows, last];
    }

    // If few writes succeeded, the median window is the outage itself. Then the pace of the attempts is what is usual.
    private static TimeSpan Usual(List<Window> windows, List<QuorumWrite> tried)
    {
        var between = Median([.. windows.Select(window => window.Length)]);
        var starts = tried.Where(write => write.Session is null).Select(write => write.Invoked).Order().ToList();
        var pace = Median([.. starts.Zip(starts.Skip(1), (start, next) => next - start).DefaultIfEmpty(between)]);
        return between > 2 * pace ? pace : between;

        static TimeSpan Median(List<TimeSpan> times) => times.Order().ElementAt(times.Count / 2);
    }

    /// <summary>The longest stretch without a write through each member that has a session of its own.</summary>
    private static IEnumerable<Figure> Bound(Trial trial, TimeSpan began, TimeSpan ended) =>
        from session in trial.History.Of<QuorumWrite>().Where(write => write.Session is not null).GroupBy(write => write.Session)
        let marks = session.Where(write => write.Outcome == Outcome.Ok && write.At > began && write.At < ended).Select(write => write.At).Order().Prepend(began).Append(ended).ToList()
        orderby session.Key
        select FindingText.Figure($"longest through {session.Key}", marks.Zip(marks.Skip(1), (one, next) => next - one).Max());

    /// <param name="From">Where it begins.</param>
    /// <param name="To">Where it ends.</param>
    /// <param name="Last">The write that ended there; null at the load's begin.</param>
    /// <param name="Next">The write that ended it; null at the end.</param>
    private sealed record Window(TimeSpan From, TimeSpan To, QuorumWrite? Last, QuorumWrite? Next)
    {
        public TimeSpan Length => To - From;

        /// <summary>Whether some of it lies within such stretches, and what lies before and behind them keeps to the bound.</summary>
        public bool IsHindered(List<(TimeSpan From, TimeSpan Until)> stretches, TimeSpan bound)
        {
            var within = stretches.Where(one => one.From < To && one.Until > From).ToList();
            return within.Count > 0 && within.Min(one => one.From) - From <= bound && To - within.Max(one => one.Until) <= bound;
        }

        public Flaw Shown(string what) =>
            new(From, $"{what} for {FindingText.Seconds(Length)}", [.. new[] { Last, Next }.OfType<QuorumWrite>().Select(write => EventSubject.QuorumWrite(write.Session, write.Sequence))]) { Until = To };
    }
}
