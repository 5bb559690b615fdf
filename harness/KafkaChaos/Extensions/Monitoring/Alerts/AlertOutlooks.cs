using System.Text.RegularExpressions;

namespace KafkaChaos.Extensions.Monitoring;

/// <summary>Tells which alerts could fire at all, by the series that a monitored run had.</summary>
/// <param name="groups">All rules: alerts may ask for what others record.</param>
/// <param name="names">Of every series of the run.</param>
/// <param name="exists">Whether the run had a series that a selector finds.</param>
internal sealed class AlertOutlooks(IReadOnlyList<RuleGroup> groups, IReadOnlyCollection<string> names, Func<Selector, bool> exists)
{
    // More than a rule has that is not built from itself.
    private const int MostRecords = 10;

    private readonly HashSet<string> _subjects = [.. names.Select(SubjectOf)];
    private readonly ILookup<string, AlertRule> _records = groups.SelectMany(group => group.Rules).Where(rule => !rule.IsAlert).ToLookup(rule => rule.Name);

    public IReadOnlyList<AlertOutlook> All => [.. groups.SelectMany(group => group.Rules).Where(rule => rule.IsAlert).Select(Of)];

    private static string SubjectOf(string name) => name.Split('_', ':')[0].ToLowerInvariant();

    /// <summary>The selectors that find nothing, if the rule can't do without them.</summary>
    public List<Selector> MissedBy(AlertRule rule)
    {
        var wanted = Wanted(rule, MostRecords).DistinctBy(selector => selector.Text).ToList();
        var missing = wanted.FindAll(selector => !exists(selector));

        // One side of an "or" is enough.
        return missing.Count < wanted.Count && Alternative.IsMatch(rule.Expression) ? [] : missing;
    }

    private AlertOutlook Of(AlertRule rule)
    {
        var missing = MissedBy(rule);
        if (missing.Count == 0)
        {
            return new(rule, AlertChance.CanFire, null);
        }

        var foreign = missing.Find(selector => selector.Name is { } name && !_subjects.Contains(SubjectOf(name)));
        return foreign is not null ? new(rule, AlertChance.NotJudged, $"This run has no series {foreign.Name}.")
            : new(rule, missing[0].IsAbsence ? AlertChance.AlwaysFires : AlertChance.NeverFires, Reason(missing[0]));
    }

    private IEnumerable<Selector> Wanted(AlertRule rule, int most) => rule.Selectors.SelectMany(selector =>
        selector.Name is { } name && most > 0 && _records.Contains(name) ? _records[name].SelectMany(record => Wanted(record, most - 1)) : [selector]);

    private string Reason(Selector missing)
    {
        if (missing.Name is not { } name)
        {
            return $"No series has {missing.Text}.";
        }

        if (names.Contains(name))
        {
            var equal = missing.Labels.Where(label => label.Operator == "=").ToList();
            return $"{name} exists, but not with {string.Join(" and ", missing.Labels.Select(label => $"{label.Label}{label.Operator}\"{label.Value}\""))}.{(equal.Count > 0 ? $" If your cluster has such labels, add {string.Join(' ', equal.Select(label => $"--label {label.Label}={label.Value}"))}." : "")}";
        }

        return $"Nothing makes {name}.{(MetricNames.Near(name, names) is { } near ? $" Did you mean {near}?" : "")}";
    }

    private static Regex Alternative => field ??= new(
        @"\)?\s+or\s+", RegexOptions.IgnoreCase | RegexOptions.CultureInvariant);
}
