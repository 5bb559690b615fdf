namespace KafkaChaos.Tool;

/// <summary>The same rehearsal from several releases, as one batch. Each has the runbook for its own releases.</summary>
internal sealed class RehearsalVariants : IRehearsal
{
    private readonly List<(string Label, IRehearsal Rehearsal)> _planned = [];
    private readonly List<(string Label, ScenarioException Error)> _refused = [];

    private RehearsalVariants()
    {
    }

    public string Name => _planned[0].Rehearsal.Name;

    public IReadOnlyList<BatchItem> Items =>
    [
        .. from variant in _planned
           from item in variant.Rehearsal.Items
           select Labeled(item, variant.Label),
        .. from variant in _refused
           let item = Labeled(_planned[0].Rehearsal.Items[0], variant.Label)
           select item with { Skipped = $"It doesn't fit: {WhyOf(variant.Error)}." },
    ];

    /// <param name="own">The releases that the cluster has.</param>
    /// <param name="releases">Those that take their place. Each of Kafka is combined with each of ZooKeeper.</param>
    /// <param name="plan">Plans the rehearsal for at most one release of each software.</param>
    /// <exception cref="ScenarioException">No combination can be rehearsed.</exception>
    public static IRehearsal Of(IEnumerable<Release> own, IEnumerable<Release> releases, Func<Release[], IRehearsal> plan)
    {
        List<Release[]> combinations = [[]];
        foreach (var ofSoftware in releases.Distinct().GroupBy(release => release.Kind))
        {
            combinations = [.. from before in combinations from next in ofSoftware select before.Append(next).ToArray()];
        }

        if (combinations is [var only])
        {
            return plan(only);
        }

        var variants = new RehearsalVariants();
        var today = own.ToList();
        foreach (var combination in combinations)
        {
            var label = string.Join(", ", combination.Select(release => LabelOf(release, today)));
            try
            {
                variants._planned.Add((label, plan(combination)));
            }
            catch (ScenarioException misfit)
            {
                variants._refused.Add((label, misfit));
            }
        }

        return variants._planned.Count > 0 ? variants : throw variants._refused[0].Error;
    }

    public async Task<UpgradeTable> ReadAsync(BatchResult result, CancellationToken token)
    {
        List<UpgradeTable> tables = [];
        foreach (var (label, rehearsal) in _planned)
        {
            // A rehearsal finds its runs by the names that it gave them.
            var entries =
                from item in rehearsal.Items
                join entry in result.Entries on Labeled(item.Name, label) equals entry.Name
                select entry with { Name = item.Name };
            var table = await rehearsal.ReadAsync(result with { Entries = [.. entries] }, token);
            tables.Add(table with
            {
                Headline = $"With {label}: {table.Headline}",
                Rows = [.. table.Rows.Select(row => row with { Stage = $"{row.Stage} (from {label})" })],
                Runs = [.. table.Runs.Select(run => run with { Name = Labeled(run.Name, label) })],
                Runbooks = [.. table.Runbooks.Select(runbook => runbook with { Title = $"{runbook.Title} from {label}" })],
            });
        }

        var refusals = _refused.Select(variant => $"Not rehearsed with {variant.Label}: {WhyOf(variant.Error)}.");
        return tables[0] with
        {
            Headline = string.Join(' ', refusals.Concat(tables.Select(table => table.Headline))),
            IsUnsafe = tables.Exists(table => table.IsUnsafe),
            IsIncomplete = _refused.Count > 0 || tables.Exists(table => table.IsIncomplete),
            Rows = [.. tables.SelectMany(table => table.Rows)],
            Runs = [.. tables.SelectMany(table => table.Runs)],
            Facts =
                [.. tables.SelectMany(table => table.Facts).Distinct().GroupBy(fact => fact.Label).SelectMany(alike => alike)],
            Runbooks = [.. tables.SelectMany(table => table.Runbooks)],
            NotChecked = [.. tables.SelectMany(table => table.NotChecked).Distinct()],
        };
    }

    private static string LabelOf(Release release, List<Release> today)
    {
        var own = today.Find(other => other.Kind == release.Kind)
            ?? throw new ScenarioException([Problem.Of("--version", $"the topology has no {release.Kind}; leave it out")]);
        return own == release ? $"{release}" : $"{release} instead of {own.QualifiedVersion}";
    }

    private static string WhyOf(ScenarioException error) =>
        error.Problems.First(problem => problem.Severity == Severity.Error).Message.TrimEnd('.');

    private static string Labeled(string name, string label) => $"{name}, {label}";

    private static BatchItem Labeled(BatchItem item, string label) =>
        item with { Name = Labeled(item.Name, label), VariantOf = item.Name };
}
