namespace KafkaChaos.Checking;

/// <summary>What a group, or a consumer without one, got from one partition, or from all of them together.</summary>
/// <param name="reader">Its name.</param>
/// <param name="load">The time in which there was something to get.</param>
/// <param name="absences">When none of its members was there.</param>
internal sealed class Intake(string reader, Span load, List<(TimeSpan From, TimeSpan To)> absences)
{
    // A fast load has millions of records.
    private static readonly TimeSpan ReadResolution = TimeSpan.FromMilliseconds(20);

    private TimeSpan _last = load.From;
    private Delivery? _latest;

    public string Name => reader;

    /// <summary>Null if it got no record.</summary>
    public TimeSpan? LastRead => _latest?.Handed.At;

    /// <summary>The longest time in which it got no record at all.</summary>
    public Span LongestGap { get; private set; }

    /// <summary>When it got records, to within a few milliseconds; null if that is not kept.</summary>
    public SortedTimes? Reads { get; init; }

    /// <summary>All such times that are long.</summary>
    public LongWaits Gaps { get; } = new();

    /// <summary>The record that ended the longest, or else the last before it; null if it got none.</summary>
    public Delivery? NextToGap { get; private set; }

    /// <summary>How often it got a record again because it had gone back in a partition.</summary>
    public long ReadAgain { get; private set; }

    /// <summary>The first of those; null if there was none.</summary>
    public Delivery? FirstAgain { get; private set; }

    public void Add(Delivery delivery, bool isReadAgain)
    {
        _latest = delivery;
        if (Reads is not null && !(delivery.Handed.At - Reads.Last < ReadResolution))
        {
            Reads.Add(delivery.Handed.At);
        }

        EndGap(Span.Earlier(delivery.Handed.At, load.To));
        if (isReadAgain)
        {
            ReadAgain++;
            FirstAgain ??= delivery;
        }
    }

    /// <summary>Counts the time after its last record.</summary>
    public void Close() => EndGap(load.To);

    private void EndGap(TimeSpan at)
    {
        foreach (var (left, returned) in absences)
        {
            if (left < at)
            {
                Measure(left);
                _last = Span.Later(_last, returned);
            }
        }

        Measure(at);
        _last = Span.Later(_last, at);
    }

    private void Measure(TimeSpan until)
    {
        Gaps.Add(new(_last, until));
        if (until - _last > LongestGap.Length)
        {
            (LongestGap, NextToGap) = (new(_last, until), _latest);
        }
    }
}
