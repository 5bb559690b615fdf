namespace KafkaChaos.Benchmarks;

/// <summary>How often the runs of one defect caught it.</summary>
internal sealed record CatchCount(Defect Defect, int Runs, int Catches)
{
    private const int MostRuns = 3;

    /// <summary>One catch of a real bug may be luck, so it takes two, unless a request is all that it needs.</summary>
    public bool IsCaught => Catches >= (Defect.IsReal && Defect.Need != BugNeed.Request ? 2 : 1);

    /// <summary>Runs once, and repeats a catch that may be luck until two of three runs are decided.</summary>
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

    /// <summary>A line each for the planted defects, the real bugs, and those of each need, if any were run.</summary>
    public static IEnumerable<string> Summarize(IReadOnlyList<CatchCount> counts)
    {
        (string Title, Func<Defect, bool> Includes)[] lines =
        [
            ("Planted defects caught", defect => !defect.IsReal),
            ("Real bugs caught", defect => defect.IsReal),
            .. BugNeed.All.Select(LineOf),
        ];
        return from line in lines
               let run = counts.Where(count => line.Includes(count.Defect)).ToList()
               where run.Count > 0
               select $"{line.Title}: {run.Count(count => count.IsCaught)} of {run.Count}.";

        static (string, Func<Defect, bool>) LineOf(BugNeed need) =>
            ($"  of those that need {need.Description}", defect => defect.Need == need);
    }
}
