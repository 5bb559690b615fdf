namespace KafkaChaos.Checking;

/// <summary>What speaks against the pauses of a run: the worst is told first, and its reason is that of the whole.</summary>
internal sealed class PauseObjections
{
    private const int MostNamed = 3;

    private readonly List<Objection> _all = [];

    public Verdict Verdict => _all.Select(one => one.Verdict).DefaultIfEmpty(Verdict.Passed).Max();

    /// <summary>Of the worst that has one. Only that one is explained, because finding a remedy takes time.</summary>
    public Reason? ReasonIn(Trial trial) => Worst.Where(objection => objection.Verdict == Verdict)
        .Select(objection => objection.Stall is { } stall ? LimitCauses.Of(trial, stall) : objection.Reason)
        .FirstOrDefault(reason => reason is not null);

    /// <summary>Null where nothing was objected to.</summary>
    public string? Sentence
    {
        get
        {
            var each = Worst.DistinctBy(one => one.Subject).ToList();
            var others = each.Skip(1).Take(MostNamed).Select(one => one.Subject).ToList();
            return each.Count == 0 ? null
                : $"{each[0].Subject} {each[0].Text}.{(others.Count == 0 ? "" : $" Also {string.Join(", ", others)}{(each.Count > MostNamed + 1 ? $" and {each.Count - MostNamed - 1} more" : "")}.")}";
        }
    }

    private IEnumerable<Objection> Worst => _all.OrderByDescending(one => one.Verdict).ThenByDescending(one => one.Length);

    /// <param name="verdict">Failed or inconclusive.</param>
    /// <param name="subject">A partition, or a producer on it: of each only the worst is told.</param>
    /// <param name="text">What it did, without a period.</param>
    /// <param name="reason">Why, and what to do; null where that is not known.</param>
    /// <param name="length">The length of the pause, where there is one.</param>
    public void Add(Verdict verdict, string subject, string text, Reason? reason, TimeSpan length = default) =>
        _all.Add(new(verdict, subject, text, length, reason, null));

    /// <summary>The same for a stall that the cluster has to answer for.</summary>
    public void Add(Verdict verdict, string subject, string text, Stall stall) =>
        _all.Add(new(verdict, subject, text, stall.Span.Length, null, stall));

    private sealed record Objection(Verdict Verdict, string Subject, string Text, TimeSpan Length, Reason? Reason, Stall? Stall);
}
