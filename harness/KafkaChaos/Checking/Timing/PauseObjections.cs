namespace KafkaChaos.Checking;

/// <summary>What speaks against the pauses of a run: the worst is told first, and its reason is that of the whole.</summary>
internal sealed class PauseObjections
{
    private const int MostNamed = 3;

    private readonly List<(Verdict Verdict, string Subject, string Text, Reason? Reason, TimeSpan Length)> _all = [];

    public Verdict Verdict => _all.Select(one => one.Verdict).DefaultIfEmpty(Verdict.Passed).Max();

    /// <summary>Of the worst that has one. A cause that was found goes before the remark that none was.</summary>
    public Reason? Reason => Worst.Where(objection => objection.Verdict == Verdict)
        .Select(objection => objection.Reason)
        .OfType<Reason>()
        .MinBy(reason => reason.Remedy == LimitCauses.KeepLimit);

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

    private IEnumerable<(Verdict Verdict, string Subject, string Text, Reason? Reason, TimeSpan Length)> Worst => _all.OrderByDescending(one => one.Verdict).ThenByDescending(one => one.Length);

    /// <param name="verdict">Failed or inconclusive.</param>
    /// <param name="subject">A partition, or a producer on it: of each only the worst is told.</param>
    /// <param name="text">What it did, without a period.</param>
    /// <param name="reason">Why, and what to do; null where that is not known.</param>
    /// <param name="length">The length of the pause, where there is one.</param>
    public void Add(Verdict verdict, string subject, string text, Reason? reason, TimeSpan length = default) => _all.Add((verdict, subject, text, reason, length));
}
