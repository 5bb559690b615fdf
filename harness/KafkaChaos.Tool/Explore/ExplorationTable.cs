using System.Globalization;
using KafkaChaos.Importing;

namespace KafkaChaos.Tool.Explore;

/// <summary>Sums up what a folder has of all explorations of a layout.</summary>
internal static class ExplorationTable
{
    /// <param name="seeds">All that ran.</param>
    /// <param name="folder">Has their scenarios.</param>
    /// <param name="topology">Of the layout.</param>
    /// <param name="stopped">Why the last one ended before its time; null where it did not.</param>
    public static ExplorationSummary Of(IReadOnlyList<ExploredSeed> seeds, string folder, Topology topology, string? stopped)
    {
        var finds = seeds.Select(one => one.Find).OfType<FoundScenario>().OrderBy(find => find.Steps).Select(find =>
        {
            var file = Path.Combine(folder, find.File);
            return new ExploredFind(find.Told, file, File.Exists(file) ? File.ReadAllText(file) : "", string.Create(CultureInfo.InvariantCulture, $"{find.Shown} of {Plurals.Count(find.Runs, "run")}"), find.Folder is { } run ? Path.Combine(run, "report.html") : null);
        }).ToList();
        var targets = Aim.All(topology).Select(aim => aim.Kind).Distinct().Count();
        var rows = seeds.SelectMany(one => one.Cells).GroupBy(cell => cell.Fault).OrderBy(fault => fault.Key, StringComparer.Ordinal)
            .Select(fault => new ExploredFault(fault.Key, [.. Idea.Moments.Select(moment => fault.Where(cell => cell.While == moment).Select(cell => cell.Aim).Distinct().Count())], targets + (FaultKind.Of(fault.Key).IsRolling ? 1 : 0)));
        var audits = seeds.Select(seed => seed.Audit).OfType<ResultAudit>().ToList();
        return new(HeadlineOf(seeds, finds.Count, stopped), finds, Idea.Moments, [.. rows])
        {
            Explained = ResultAudit.Sum(audits),
            Gaps = [.. audits.Where(audit => audit.Gap is not null).Select(audit => (audit.Gap!, audit.Folder))],
        };
    }

    private static string HeadlineOf(IReadOnlyList<ExploredSeed> seeds, int finds, string? stopped)
    {
        var hasResult = seeds.ToLookup(seed => seed.Find is not null || seed.Code is ExitCode.Passed or ExitCode.Failed);
        var judged = hasResult[true].Count(seed => seed.Cells.Count > 0);
        var inconclusive = hasResult[false].Count();
        var predicted = seeds.Count(seed => seed is { Code: ExitCode.Failed, Find: null });
        var found = finds == 0 ? "nothing that was not predicted" : Plurals.Count(finds, "surprise");
        var isEmpty = judged == 0 && finds == 0;
        string?[] sentences =
        [
            isEmpty ? "No random scenario had a result." : $"{Plurals.Count(judged, "random scenario")} found {found}.",
            predicted == 0 ? null : $"{Plurals.Count(predicted)} lost records, as predicted.",
            inconclusive == 0 ? null : $"{Plurals.Count(inconclusive)}{(isEmpty ? "" : " more")} proved nothing.",
            stopped,
        ];
        return string.Join(' ', sentences.OfType<string>());
    }
}
