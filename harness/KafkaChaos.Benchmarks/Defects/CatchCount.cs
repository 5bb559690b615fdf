namespace KafkaChaos.Benchmarks;

/// <summary>How often the runs of one defect caught it.</summary>
internal sealed record CatchCount(Defect Defect, int Runs, int Catches)
{
    private const int MostRuns = 3;

    /// <summary>A real bug needs a race, so one catch may be luck. It takes two.</summary>
    public bool IsCaught => Catches >= (Defect.IsReal ? 2 : 1);

    /// <summary>Runs once, and repeats a real bug that was caught until two of three runs are decided.</summary>
    /// <param name="defect">What the runs are for.</param>
    /// <param name="run">Makes one run, and tells whether it caught the defect.</param>
    public static async Task<CatchCount> MeasureAsync(Defect defect, Func<Task<bool>> run)
    {
        var count = new CatchCount(defect, Runs: 0, Catches: 0);
        do
        {
            var isCatch = await run();
            count = new(defect, count.Runs + 1, count.Catches + (isCatch ? 1 : 0));
        }
        while (count is { IsCaught: false, Catches: > 0, Runs: < MostRuns });

        return count;
    }

    /// <summary>One line for the planted defects, and one for the real bugs, if any were run.</summary>
    public static IEnumerable<string> Summarize(IEnumerable<CatchCount> counts) => counts
        .GroupBy(count => count.Defect.IsReal ? "Real bugs" : "Planted defects")
        .Select(kind => $"{kind.Key} caught: {kind.Count(count => count.IsCaught)} of {kind.Count()}.");
}
