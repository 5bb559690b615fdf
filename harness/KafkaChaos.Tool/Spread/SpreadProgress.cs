using KafkaChaos.Histories;

namespace KafkaChaos.Tool;

/// <summary>Tells how long a spread will take, and compares its first two layouts as soon as their runs are done.</summary>
/// <param name="plan">What is run.</param>
/// <param name="runs">The folder that keeps the runs and the page.</param>
/// <param name="writer">For progress. Standard output has only the final result.</param>
internal sealed class SpreadProgress(BatchPlan plan, string runs, TextWriter writer)
{
    // What a run takes beside the waits of its steps on 2 idle cores: the start, the recovery, the count, the cleanup.
    private static readonly TimeSpan Overhead = TimeSpan.FromSeconds(23);

    private readonly List<BatchItem> _first = FirstOf(plan);
    private int _hasAnswered;

    /// <summary>Whether a file or a pipe gets every event of each run, too.</summary>
    public bool IsVerbose { get; init; }

    public void Begin()
    {
        var all = plan.Order.Select(turn => turn.Item).ToList();
        var first = all[..(_first.Select(item => all.IndexOf(item)).DefaultIfEmpty(-1).Max() + 1)];
        var early = first.Count < all.Count ? $" The first answer comes after about {Minutes(first)}." : "";
        writer.WriteLine($"{Plurals.Count(all.Count, "run")} will take about {Minutes(all)}.{early}");
    }

    /// <summary>A terminal keeps its panel. Elsewhere, each run would bury the answer under a dozen lines.</summary>
    public IProgressView Shorten(IProgressView view) => IsVerbose || view is LiveProgress ? view : new WithoutEvents(view);

    /// <summary>Gives the first answer once, if its runs have ended and others have not.</summary>
    public async Task AfterRunAsync(BatchResult soFar)
    {
        var ended = soFar.Entries.ToDictionary(entry => entry.Name, entry => entry.Runs);
        var left = plan.Order.Where(turn => ended[turn.Item.Name].All(run => run.Round != turn.Round))
            .Select(turn => turn.Item)
            .ToList();
        var isDue = left.Count > 0 && _first.TrueForAll(item => ended[item.Name].Count > 0);
        if (!isDue || Interlocked.Exchange(ref _hasAnswered, 1) == 1)
        {
            return;
        }

        var columns = await Spread.ReadAsync(plan, soFar, CancellationToken.None, BuiltIns.Layouts);
        var page = Spread.WritePage(columns, runs, plan.Throughput);
        var rest = $"{Plurals.Count(left.Count, "more run")} will take about {Minutes(left, PaceOf(soFar))}.";
        var answer = new Document()
            .Heading("First answer")
            .Append(new SpreadDocument(columns, page, plan.Throughput).SoFar())
            .Paragraph($"{rest} Ctrl-C ends with what is known by then.");
        await writer.WriteLineAsync();
        TerminalRenderer.Write(StandardOutput.Plain(writer), answer);
    }

    private static List<BatchItem> FirstOf(BatchPlan plan)
    {
        var layouts = plan.Items.Where(item => item.Skipped is null).GroupBy(item => item.Layout);
        return [.. layouts.Take(2).SelectMany(items => items)];
    }

    private static TimeSpan EstimateOf(BatchItem item) => Overhead + item.ExpectedWaits;

    // How much slower this machine was than the estimate. The median leaves out a run that had to get the images.
    private double PaceOf(BatchResult soFar)
    {
        var paces =
            from item in plan.Items
            join entry in soFar.Entries on item.Name equals entry.Name
            from run in entry.Runs
            where run.Judgement is not null
            select run.Took / EstimateOf(item);
        return paces.Order().ToList() is [_, ..] sorted ? sorted[(sorted.Count - 1) / 2] : 1;
    }

    private string Minutes(List<BatchItem> items, double pace = 1)
    {
        var atOnce = Math.Max(1, Math.Min(plan.AtOnce, items.Count));
        var minutes = items.Sum(item => EstimateOf(item).TotalMinutes) * pace / atOnce;
        return Plurals.Count(Math.Max(1, (long)Math.Ceiling(minutes)), "minute");
    }

    /// <summary>Still tells what holds a run up before it begins, such as the build of an image.</summary>
    private sealed class WithoutEvents(IProgressView view) : IProgressView
    {
        public void Say(string line) => view.Say(line);

        public void Follow(Scenario scenario, Recorder recorder)
        {
        }

        public void Dispose() => view.Dispose();
    }
}
