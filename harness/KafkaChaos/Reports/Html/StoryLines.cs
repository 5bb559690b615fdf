using System.Globalization;
using KafkaChaos.Checking;
using KafkaChaos.Histories;

namespace KafkaChaos.Reports;

/// <summary>What happened, in order: a line for each turn that a reader needs.</summary>
internal static class StoryLines
{
    private const int Most = 14;

    // What lies so close together is told as one.
    private const long AtOnce = 150;

    // An outage that is shorter belongs to how a cluster works.
    private const long LeastOutage = 2000;

    public static IReadOnlyList<(long At, string Text)> Of(PageData data, Trial trial)
    {
        var told = new List<(long At, string Text)>();
        foreach (var (at, text) in Lines(data, trial).OrderBy(line => line.At))
        {
            if (told.Count > 0 && at - told[^1].At < AtOnce)
            {
                told[^1] = (told[^1].At, $"{told[^1].Text}. {text}");
            }
            else
            {
                told.Add((at, text));
            }
        }

        return told.Count <= Most ? told : [.. told.Take(Most - 1), told[^1]];
    }

    private static IEnumerable<(long At, string Text)> Lines(PageData data, Trial trial)
    {
        var history = trial.History;
        if (history.Began(Phase.Load) is not null)
        {
            yield return (data.Load.From, "The load begins");
        }

        foreach (var fault in data.Faults)
        {
            yield return (fault.From, $"{fault.Label} {fault.Deed}");
            if (fault.IsOver && fault.To - fault.From > AtOnce)
            {
                yield return (fault.To, $"{fault.Label}: {(fault.Nodes.Count == 1 ? "the node is" : "all nodes are")} back");
            }
        }

        foreach (var change in history.Of<RateChanged>())
        {
            var text = FormattableString.Invariant($"The rate of {change.Producer} is now {change.Rate}/s");
            yield return (FaultBands.Milliseconds(change.At), text);
        }

        var first = data.Faults.Count > 0 ? data.Faults[0].From : data.End;
        foreach (var line in OfWriting(data, trial, first))
        {
            yield return line;
        }

        foreach (var change in data.Quorum.Where(change => change.At > first))
        {
            yield return (change.At, $"{change.Node} leads the quorum");
        }

        foreach (var change in data.Controller.Where(change => change.At > first && change.Node is not null))
        {
            yield return (change.At, $"{change.Node} is the controller");
        }

        if (history.Began(Phase.FinalRead) is not null)
        {
            yield return (data.Load.To, "The final read begins");
        }
    }

    private static IEnumerable<(long At, string Text)> OfWriting(PageData data, Trial trial, long firstFault)
    {
        var pauses = ProducerPauses.Of(trial, out _).SelectMany(writer => writer.All)
            .Where(pause => pause.Length.TotalMilliseconds > LeastOutage)
            .Select(pause => (
                From: FaultBands.Milliseconds(pause.From), To: FaultBands.Milliseconds(pause.To), pause.IsOpen))
            .ToList();
        foreach (var gap in data.Silent.Where(gap => gap.To - gap.From > LeastOutage && gap.To > firstFault))
        {
            // The last acknowledgement comes a moment before the fault that ends them.
            var cause = data.Faults.FirstOrDefault(fault => fault.From >= gap.From && fault.From - gap.From < LeastOutage / 2);
            yield return (cause?.From + 1 ?? gap.From, "Writing stops");
            if (gap.To >= data.Load.To)
            {
                continue;
            }

            // Other producers and partitions may wait much longer than the first.
            var during = pauses.FindAll(pause => pause.From < gap.To && pause.To > gap.From);
            var allBack = during.Select(pause => pause.To).Append(gap.To).Max();
            var isAllBack = !during.Exists(pause => pause.IsOpen);
            if (!isAllBack || allBack - gap.To > LeastOutage)
            {
                yield return (gap.To, $"The first write succeeds again after {Seconds(gap.To - gap.From)}");
            }

            if (isAllBack)
            {
                yield return (allBack, $"All writing is back after {Seconds(allBack - gap.From)}");
            }
        }
    }

    private static string Seconds(long milliseconds) =>
        string.Create(CultureInfo.InvariantCulture, $"{milliseconds / 1000.0:0.0} s");
}
