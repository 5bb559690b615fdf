using KafkaChaos.Histories;
using KafkaChaos.Model;

namespace KafkaChaos.Checking;

/// <summary>Every acknowledged record reached each consumer of its topic in time. What never did is undelivered, and judged as that.</summary>
internal sealed class ConsumerDelay : IChecker
{
    private const string Property = "consumer-delay";

    public IEnumerable<Finding> Check(Trial trial)
    {
        if (trial.Scenario.Load is not { } load || (load.Consumers.Count == 0 && trial.History.HandedCount == 0))
        {
            return [];
        }

        var readers = Consumption.Of(trial).Delays.GroupBy(one => one.Reader.Name).OrderBy(one => one.Key, StringComparer.Ordinal).ToList();
        if (readers.Sum(reader => reader.Sum(one => one.All.Count)) == 0)
        {
            return [FindingText.Inconclusive(Property, "No consumer received an acknowledged record.").For(RunCauses.Of(trial.History) ?? new("Without one, there is no delay to judge.", "Let the load run longer."))];
        }

        var figures = readers.SelectMany(reader => new[]
        {
            FindingText.Figure($"{reader.Key} longest", reader.Max(one => one.All.Most), FigureIds.LongestDelivery),
            new Figure($"{reader.Key} late", reader.Sum(one => one.Late), "records"),
        });
        var slowest = FindingText.List(readers.Select(reader => $"{reader.Key} after at most {FindingText.Seconds(reader.Max(one => one.All.Most))}"));
        var late = readers.SelectMany(reader => reader).Where(one => one.Latest is not null).Select(one => one.Latest!).ToList();
        if (late.Count == 0)
        {
            var limit = trial.Expect.DeliveredWithin is { } within ? $" (limit {FindingText.Seconds(within)})" : "";
            var inTime = $"Every record reached its consumers in time: {slowest}{limit}.";
            return [FindingText.Passed(Property, StandstillText.OfConsumers(trial) ?? inTime, figures)];
        }

        // One that nothing excuses decides.
        var excuses = late.Select(one => (Delay: one, Why: Excused(trial, one))).ToList();
        var worst = excuses.OrderBy(one => one.Why is not null).ThenByDescending(one => one.Delay.Beyond).First();
        var but = worst.Why is null ? "" : $" But {worst.Why}.";
        var count = readers.Sum(reader => reader.Sum(one => one.Late));
        var evidence = Examples.Of(trial.History, "consumer", [.. readers.SelectMany(reader => reader).SelectMany(one => one.Shown).OrderByDescending(one => one.Beyond).Take(Finding.MostEvidence).Select(Shown)]);
        return [FindingText.Found(worst.Why is null ? Verdict.Failed : Verdict.Inconclusive, Property,
            $"{FindingText.Count(count, "record")} reached {FindingText.List(late.Select(one => one.Of.Reader.Name).Distinct())} too late: {worst.Delay.Of.Log.Name} offset {worst.Delay.Of.Handed.Offset} {Describe(trial, worst.Delay)}.{but}",
            figures, evidence).Against(worst.Delay.Took, worst.Delay.Allowed).WhereFailed(() => Why(trial, worst.Delay)).WhereInDoubt(
                Casualties.Of(trial).Of(worst.Delay.Since, worst.Delay.Of.Handed.At) ?? Timeline.Of(trial).Starvation.ExcuseOf(worst.Delay.Since, worst.Delay.Of.Handed.At, worst.Delay.Allowed)?.Reason)
            with { Partitions = [.. late.Select(one => one.Of.Log.Name).Distinct()], Clients = [.. late.Select(one => one.Of.Reader.Name).Distinct()] }];
    }

    private static string Describe(Trial trial, Delay delay)
    {
        var neededUndo = Standstills.Of(trial).Consumers.Any(standstill =>
            standstill.Client == delay.Of.Reader.Name
            && standstill.Undo.Requested > delay.Since
            && standstill.Undo.Requested < delay.Of.Handed.At);
        var undo = neededUndo ? "only after the undo, " : "";
        return $"came {undo}{FindingText.Limited(delay.Took, delay.Allowed)} after its acknowledgement";
    }

    private static Reason? Why(Trial trial, Delay delay)
    {
        var (timeline, log) = (Timeline.Of(trial), delay.Of.Log);
        return (timeline.Partitions.FirstOrDefault(one => one.Topic == log.Topic && one.Partition == log.Partition) is { } partition ? new OutageCauses(trial, timeline).OfReader(delay.Of.Reader.Name, partition, delay.Since + delay.Allowed) : null)
            ?? LimitCauses.Of(trial, "expect.consumer.delivered-within", expect => expect.DeliveredWithin, delay.Took);
    }

    private static string? Excused(Trial trial, Delay delay) =>
        Casualties.Of(trial).Between(delay.Since, delay.Of.Handed.At)
        ?? Timeline.Of(trial).Starvation.ExcuseOf(delay.Since, delay.Of.Handed.At, delay.Allowed)?.Words;

    private static Flaw Shown(Delay delay) =>
        delay.Of.Flaw($"came {FindingText.Limited(delay.Took, delay.Allowed)} after its acknowledgement") with { At = delay.Since, Until = delay.Of.Handed.At };
}
