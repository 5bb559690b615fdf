using KafkaChaos.Histories;

namespace KafkaChaos.Checking;

/// <summary>A time in which no quorum write succeeded.</summary>
/// <param name="From">When it began.</param>
/// <param name="To">When it ended.</param>
/// <param name="Last">The write before it; null at the start of the load.</param>
/// <param name="Next">The write that ended it; null at the end of the load.</param>
internal sealed record WriteWindow(TimeSpan From, TimeSpan To, QuorumWrite? Last, QuorumWrite? Next)
{
    public TimeSpan Length => To - From;

    /// <inheritdoc cref="Span.IsExplainedBy"/>
    public bool IsExplainedBy(List<Span> hindrances, TimeSpan limit) => new Span(From, To).IsExplainedBy(hindrances, limit);
}

/// <summary>Measures the windows between the quorum writes that succeeded.</summary>
internal sealed class WriteWindows
{
    private static readonly TimeSpan MinNotable = TimeSpan.FromMilliseconds(200);

    public WriteWindows(IReadOnlyList<QuorumWrite> tried, Span load, TimeSpan electionLimit)
    {
        (Tried, Load) = (tried, load);
        All = Between(tried, load);
        Longest = All.MaxBy(window => window.Length)!;
        Usual = MeasureUsual();

        // Writes don't come at every instant, so the usual time between two of them is no outage.
        Limit = electionLimit + (2 * Usual);
        TooLong = All.FindAll(window => window.Length > Limit);
    }

    public IReadOnlyList<QuorumWrite> Tried { get; }

    public Span Load { get; }

    public List<WriteWindow> All { get; }

    public WriteWindow Longest { get; }

    /// <summary>The time between two writes when nothing is wrong.</summary>
    public TimeSpan Usual { get; }

    public TimeSpan Limit { get; }

    public List<WriteWindow> TooLong { get; }

    public IEnumerable<WriteWindow> Notable => All.Where(window => window.Length > 3 * Usual && window.Length > MinNotable);

    /// <summary>The windows between these writes, with those at the start and the end of the load.</summary>
    public static List<WriteWindow> Between(IEnumerable<QuorumWrite> tried, Span load)
    {
        var accepted = tried.Where(write => write.Outcome == Outcome.Ok && write.At > load.From && write.At < load.To);
        var windows = new List<WriteWindow>();
        var open = new WriteWindow(load.From, load.To, null, null);
        foreach (var write in accepted.OrderBy(write => write.At))
        {
            windows.Add(open with { To = write.At, Next = write });
            open = new WriteWindow(write.At, load.To, write, null);
        }

        return [.. windows, open];
    }

    // If few writes succeeded, the median window is the outage itself. Then the pace of the attempts is what is usual.
    private TimeSpan MeasureUsual()
    {
        var between = Median([.. All.Select(window => window.Length)]);
        var starts = Tried.Where(write => write.Session is null).Select(write => write.Invoked).Order().ToList();
        var pace = Median([.. starts.Zip(starts.Skip(1), (start, next) => next - start).DefaultIfEmpty(between)]);
        return between > 2 * pace ? pace : between;

        static TimeSpan Median(List<TimeSpan> times) => times.Order().ElementAt(times.Count / 2);
    }
}
