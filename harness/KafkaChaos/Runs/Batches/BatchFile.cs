using KafkaChaos.Scenarios;

namespace KafkaChaos.Runs;

/// <summary>A file that lists what a batch runs.</summary>
/// <param name="Scenarios">Files, folders and names, as they stand in it.</param>
/// <param name="Topologies">Layouts, each in place of the scenarios' own topologies; empty for those.</param>
/// <param name="Versions">Of Kafka, each in place of a scenario's own; empty for that.</param>
/// <param name="Rounds">How often each scenario is run; null where it does not say.</param>
/// <param name="Known">What may fail for a while.</param>
internal sealed record BatchFile(IReadOnlyList<Placed<string>> Scenarios, IReadOnlyList<Placed<LayoutSource>> Topologies, IReadOnlyList<string> Versions, int? Rounds, IReadOnlyList<Placed<PlacedFailure>> Known)
{
    /// <summary>The same as read.</summary>
    public IReadOnlyList<Layout> Layouts { get; private init; } = [];

    /// <summary>Whether it compares its layouts instead of testing them.</summary>
    public bool IsSpread { get; init; }

    /// <summary>For editors.</summary>
    public static SourceFile Schema { get; } = Schemas.Write("batch.schema.json", "A KafkaChaos batch", new BatchFileReader().WrittenOut);

    /// <summary>Reads it with all that it lists.</summary>
    /// <param name="file">Paths in it are relative to its folder.</param>
    /// <param name="builtIn">Finds a built-in file by its name; null where there is none.</param>
    public static (BatchInput Input, BatchFile? File) Read(SourceFile file, Func<string, string?> builtIn)
    {
        var reading = new Reading(file.Path);
        var root = YamlDocument.Parse(file.Text, file.Path, reading.Problems);
        if (root is null || new BatchFileReader().Read(root, "", reading) is not { Value: var batch })
        {
            return (new BatchInput([], reading.Problems.InOrder()), null);
        }

        var folder = Path.GetDirectoryName(file.Path) ?? "";
        var input = BatchInput.Read([.. batch.Scenarios.Select(one => Find(one.Value, one.At, ScenarioReader.BatchKey, folder, builtIn, reading.Problems)).OfType<string>()]);
        var layouts = batch.Topologies.Select(source => LayoutOf(source, folder, builtIn, reading.Problems)).OfType<Layout>().ToList();
        if (batch.IsSpread && !input.HasErrors && (layouts.Count == 0 || input.Items.Select(item => item.Read.Text).Distinct().Count() != 1 || SiteLoss.SitesOf(input.Items[0].Read.Required).Count != 1))
        {
            reading.Problems.Error(batch.Scenarios[0].At, BatchFileReader.SpreadKey, $"needs {BatchFileReader.TopologiesKey}, and one scenario whose steps name one site");
        }

        if (!reading.Problems.HasErrors && !input.HasErrors)
        {
            input = input with { Items = batch.WithKnown(input.Items, reading.Problems) };
        }

        return (input with { Problems = [.. reading.Problems.InOrder(), .. input.Problems] }, batch with { Layouts = layouts });
    }

    private static Layout? LayoutOf(Placed<LayoutSource> source, string folder, Func<string, string?> builtIn, Problems problems)
    {
        if (source.Value.Files is { } own)
        {
            return own.Read(source.At, folder, problems);
        }

        if (Find(source.Value.Topology!, source.At, BatchFileReader.TopologiesKey, folder, builtIn, problems) is not { } path)
        {
            return null;
        }

        var layout = Layout.Read(path, out var found);
        found.ToList().ForEach(problems.Add);
        return layout;
    }

    private static string? Find(string given, Position at, string key, string folder, Func<string, string?> builtIn, Problems problems)
    {
        var path = Path.Combine(folder, given);
        if (Path.Exists(path))
        {
            return path;
        }

        if (builtIn(given) is { } found)
        {
            return found;
        }

        problems.Error(at, key, $"there is no such file or folder in {(folder.Length == 0 ? "the current folder" : folder)}, and no built-in one has that name", given);
        return null;
    }

    private IReadOnlyList<BatchItem> WithKnown(IReadOnlyList<BatchItem> items, Problems problems)
    {
        var names = items.Select(item => item.Name).ToList();
        foreach (var known in Known.Where(known => !names.Contains(known.Value.Failure.Scenario)))
        {
            problems.Error(known.Value.At, BatchFileReader.KnownKey, "the batch has no such scenario", known.Value.Failure.Scenario, names);
        }

        return [.. items.Select(item => item with { Known = [.. Known.Select(known => known.Value.Failure).Where(known => known.Scenario == item.Name)] })];
    }
}
