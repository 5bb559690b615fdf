using KafkaChaos.Histories;

namespace KafkaChaos.Tool;

/// <summary>What was predicted for a fault, and what has happened since.</summary>
/// <param name="request">The fault.</param>
/// <param name="subject">Its nodes in words, such as <c>site east</c>.</param>
/// <param name="predicted">With the faults that were open then.</param>
/// <param name="partitions">How many the run's producer writes to.</param>
/// <param name="lostBefore">What the last count before it found.</param>
internal sealed class FaultCourse(FaultRequested request, string subject, Consequences predicted, int partitions, long lostBefore)
{
    public FaultRequested Request => request;

    public WriteGaps Quorum { get; } = new(request.At, 1, predicted.Quorum.Pause);

    public WriteGaps Writing { get; } = new(request.At, partitions, predicted.Writing.Pause, predicted.Writing.UsualPause);

    /// <summary>The last count after it; null before the first.</summary>
    public RecordCount? Count { get; set; }

    /// <summary>Whether it was not proved on some node.</summary>
    public bool HasFailed { get; set; }

    /// <summary>Such as <c>the power loss of site east</c>.</summary>
    public string Name => $"the {FaultKind.Of(request.Fault).Noun} of {subject}";

    public long LostBefore => lostBefore;

    public FaultComparison Compare(TimeSpan now)
    {
        var kind = FaultKind.Of(request.Fault);
        var deed = HasFailed ? $"({kind.Key}) failed on" : kind.Did;
        var happened = new Consequences(Quorum.Describe(now), Writing.Describe(now), Records());
        return new($"Step {request.Step + 1} {deed} {subject}", predicted, happened);
    }

    private LiveWords Records()
    {
        if (Count is not { } count)
        {
            return LiveWords.Unknown("Not counted yet", "Undo everything to count them.");
        }

        var earlier = lostBefore > 0 ? $", besides {Plurals.Count(lostBefore)} lost before" : "";
        var unread = count.Unread > 0 ? $"; {Plurals.Count(count.Unread)} could not be checked ({count.Doubt})" : "";
        var detail = $"of {Plurals.Count(count.Acknowledged)} acknowledged{earlier}{unread}";
        return (count.Lost - lostBefore, count.Unread) switch
        {
            ( > 0 and var lost, _) => LiveWords.Bad($"{Plurals.Count(lost)} lost", detail),
            (_, > 0) => LiveWords.Doubtful("Not known", detail),
            _ => LiveWords.Good("None lost", detail),
        };
    }
}
