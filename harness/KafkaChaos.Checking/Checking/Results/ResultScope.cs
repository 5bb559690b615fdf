using KafkaChaos.Model;

namespace KafkaChaos.Checking;

/// <summary>The part of a run that results are about: all of it, or one fault. It refuses what is in doubt.</summary>
/// <remarks>Only good news needs a conclusive run. An outage or a loss that was measured is a value in any.</remarks>
internal sealed class ResultScope
{
    private readonly Judgement _judgement;

    public ResultScope(Trial trial, Judgement judgement)
    {
        (Trial, Timeline, _judgement) = (trial, trial.Timeline, judgement);
        Window = new Span(Timeline.Began ?? TimeSpan.Zero, Timeline.End);
    }

    private ResultScope(ResultScope run, int step, Span window) =>
        (Trial, Timeline, _judgement, Step, Window) = (run.Trial, run.Timeline, run._judgement, step, window);

    public Trial Trial { get; }

    public Timeline Timeline { get; }

    /// <summary>From 0; null for the whole run.</summary>
    public int? Step { get; }

    /// <summary>Of a step, from its fault until the first fault that began after this one was undone.</summary>
    public Span Window { get; }

    public ResultScope OfStep(int number)
    {
        var spans = FaultSpan.All(Trial.History);
        if (spans.FirstOrDefault(span => span.Step == number - 1) is not { } own)
        {
            var faults = FindingText.List(spans.Select(span => span.ToString()).DefaultIfEmpty("none"));
            var message = $"Step {number} injected no fault. The faults were {faults}.";
            throw new ArgumentOutOfRangeException(nameof(number), message);
        }

        var next = spans.FirstOrDefault(span => span.Step > own.Step && span.From >= own.Until);
        var end = next is null ? Timeline.End : RequestOf(next);
        return new ResultScope(this, own.Step, new Span(RequestOf(own), end));

        TimeSpan RequestOf(FaultSpan span) => Trial.Faults.Step(span.Step)!.Requested;
    }

    public int NumberOf(string name)
    {
        var names = Trial.Scenario.Steps.Select(step => step.Name).ToList();
        if (names.IndexOf(name) is >= 0 and var index)
        {
            return index + 1;
        }

        var known = string.Join(", ", names.OfType<string>().DefaultIfEmpty("none"));
        throw new ArgumentException($"No step has `as: {name}`. The names are: {known}.", nameof(name));
    }

    public bool Includes(NodeLoss loss) => Step is null || loss.Requested.Step == Step;

    public bool Includes(TimeSpan moment) => moment >= Window.From && moment < Window.To;

    /// <summary>The longest of the pauses that reach into the window; zero if there is none.</summary>
    public TimeSpan Longest(IEnumerable<Span> pauses) => pauses.Select(LengthOf).DefaultIfEmpty().Max();

    /// <summary>How much of a pause counts here; zero if it doesn't reach into the window.</summary>
    public TimeSpan LengthOf(Span pause) => pause.To > Window.From && pause.From < Window.To ? OwnLengthOf(pause) : TimeSpan.Zero;

    /// <summary>The outages that belong here.</summary>
    public IEnumerable<Incident> Outages(params StallKind[] kinds) =>
        Trial.Incidents.Outages.Where(outage => kinds.Contains(outage.Kind) && Includes(outage));

    public bool WasChecked(string check) => _judgement.Findings.Any(finding => finding.Property == check);

    /// <summary>Throws if the run or one of these checks is inconclusive.</summary>
    public void RequireConclusive(string subject, params string[] checks) =>
        Refuse(subject, checks, verdict => verdict == Verdict.Inconclusive);

    /// <summary>Throws if a doubt touches the records, or if some were not read back.</summary>
    /// <remarks>A time limit that may have been missed says nothing about what the final read found.</remarks>
    public void RequireAllRead(string subject, params string[] checks)
    {
        var doubts = _judgement.Findings.Where(finding => finding.Verdict == Verdict.Inconclusive).ToList();
        if (doubts.Count == 0 || !doubts.TrueForAll(IsOnlyLate))
        {
            RequireConclusive(subject, checks);
        }

        if (_judgement.Impact is { LostRecords: null, UnreadRecords: var unread })
        {
            throw NotMeasured(subject, $"The read didn't reach {Plurals.Count(unread, "record")}.");
        }
    }

    /// <summary>The values of a result, for the message of a test.</summary>
    public static string Print(params (string Name, Func<object> Read)[] values) =>
        string.Join(", ", values.Select(value => $"{value.Name} = {Print(value.Read)}"));

    /// <summary>Throws unless all of these checks passed.</summary>
    public void RequirePassed(string subject, params string[] checks) =>
        Refuse(subject, checks, verdict => verdict != Verdict.Passed);

    public InvalidOperationException NotMeasured(string subject, string reason) =>
        new($"There is no result for {subject}{(Step is null ? "" : $" in step {Step + 1}")}. {reason}");

    private static bool IsOnlyLate(Finding finding) =>
        finding.Fact is { Objections: [_, ..] objections } fact
        && (fact with { Objections = [] }).Verdict == Verdict.Passed
        && objections.All(objection => objection.Harm == HarmKind.Delay);

    private static string Print(Func<object> read)
    {
        try
        {
            return read() switch
            {
                TimeSpan time => Durations.Seconds(time),
                IEnumerable<string> names => $"[{string.Join(", ", names)}]",
                var other => $"{other}",
            };
        }
        catch (InvalidOperationException)
        {
            return "not measured";
        }
    }

    private void Refuse(string subject, string[] checks, Func<Verdict, bool> isObstacle)
    {
        if (_judgement.Verdict == Verdict.Inconclusive)
        {
            throw new InvalidOperationException($"The run is inconclusive, so it has no result for {subject}.\n{_judgement}");
        }

        var foundation = Property.With(CheckTraits.Foundation).Select(check => check.Name).ToList();
        var obstacles = _judgement.Findings.Where(finding => foundation.Contains(finding.Property)
            ? finding.Verdict == Verdict.Inconclusive
            : checks.Contains(finding.Property) && isObstacle(finding.Verdict));
        if (obstacles.FirstOrDefault() is { } obstacle)
        {
            throw NotMeasured(subject, obstacle.Statement);
        }
    }

    // Of overlapping faults, the last one has stopped the quorum. One that cuts only the probe off has not.
    private bool Includes(Incident outage) => outage switch
    {
        { QuorumLosses: [_, ..] losses } => losses.Any(Includes),
        _ when LengthOf(outage.Span) != outage.Length => false,
        { Kind: not StallKind.Quorum } => true,
        _ => outage.Explained.Faults.MaxBy(fault => fault.Step) is var last
            && (outage.HasStopped || last?.Request.From is not [Peers.Clients])
            && (Step is null || last?.Step == Step),
    };

    // The pause that the next fault causes begins with the last record before it, and is not this fault's.
    private TimeSpan OwnLengthOf(Span pause)
    {
        var untilNextFault = Window.To - pause.From;
        var isOfNextFault = Step is not null && pause.To > Window.To && untilNextFault < LongWaits.Stalled;
        return isOfNextFault ? untilNextFault : pause.Length;
    }
}
