using KafkaChaos.Histories;
using KafkaChaos.Model;
using static KafkaChaos.Model.Durations;

namespace KafkaChaos.Checking;

/// <summary>Puts into words what clients suffered, why, and what would have avoided it.</summary>
internal sealed class DamageText(Trial trial, IReadOnlyList<StoryPart> story)
{
    private readonly Incidents _incidents = trial.Incidents;

    /// <summary>A sentence for each kind of outage; null if there was none, or if it was made to test a release.</summary>
    public string? Outage
    {
        get
        {
            if (trial.Scenario.TestsRelease)
            {
                return null;
            }

            var twins = new TwinText(trial);
            string?[] sentences =
            [
                SplitBrainWords.Headline(trial),
                CapacityWords.Headline(trial),
                PrefillWords.Headline(trial),
                OfLostQuorum() ?? OfLong(StallKind.Quorum),
                UntilUndo(StallKind.Write),
                OfLong(StallKind.Write) ?? OfLong(StallKind.SlowWrite),
                OutageText.Repeats(trial, StallKind.Write),
                twins.Stall,
                twins.Loss,
                UntilUndo(StallKind.Read),
                OfLong(StallKind.Read),
                UntilUndo(StallKind.Commit) ?? OfLong(StallKind.Commit),
                UntilUndo(StallKind.Service),
                OfLong(StallKind.Service),
                TopicText.Outages(TopicOutage.All(trial.History)),
            ];
            return string.Join(' ', sentences.OfType<string>()) is { Length: > 0 } all ? all : null;
        }
    }

    /// <summary>The cause of the worst outage; null if there was none.</summary>
    public string? OutageCause =>
        story.FirstOrDefault(part => part is { IsDamage: true, IsLoss: false, Reason: not null })?.Reason!.Cause;

    public RunImpact Impact
    {
        get
        {
            var (clients, stalls, losses) = (trial.ClientImpact, trial.Incidents.Stalls, trial.Losses);
            var (ledger, reads) = (trial.Ledger, trial.FinalReads);
            var (prefilled, tracked) = (trial.PrefilledRecords, TrackedRecords.Of(trial));
            var trackedWaits = TrackedProducers.Of(trial).SelectMany(sender => sender.Waits, (_, wait) => (TimeSpan?)(wait.Until - wait.From));
            var lost = losses.Records + tracked.Lost;
            var unread = ledger.Logs.Sum(log => LostRecords.Unseen(reads, log).LongCount())
                + tracked.Unread
                + prefilled.Where(partition => partition.Log is null).Sum(partition => partition.Fill.Records);

            // However many there are, the longest of each kind is among those that are kept.
            var told = _incidents.All.Where(incident => incident.IsOutage || incident.IsNotable).ToList();
            var kept = told.DistinctBy(incident => incident.Kind).Union(told).Take(RunImpact.MostStalls);
            var change = new RunAdvice(trial).For([.. story.Where(part => part.IsDamage)]);
            return new RunImpact
            {
                AcknowledgedRecords = ledger.Acknowledged + tracked.Acknowledged + prefilled.Sum(partition => partition.Fill.Records),
                LostRecords = lost == 0 && unread > 0 ? null : lost,
                UnreadRecords = unread,
                LongestWriteStall = trackedWaits.Append(clients.LongestWriteStall).Max(),
                LongestReadStall = clients.LongestReadStall,
                QuorumOutage = _incidents.QuorumOutage?.Span.Length,
                LongestConsumerGap = clients.Starved?.LongestGap.Length,
                StarvedConsumer = clients.Starved?.Name,
                LongestPartitionGap = LongestPartitionGap(),
                RecordsReadAgain = clients.Intakes.Sum(intake => intake.ReadAgain),
                FailedClients = trial.Scenario.Load is { } load ? [.. FailedClients(load)] : [],
                StalledTime = Span.Total(stalls.Select(explained => explained.Length)),
                UnexplainedTime = Span.Total(stalls.Select(explained => explained.Unexplained)),
                UnexplainedRecords = losses.Unexplained,
                LossCause = losses.Reason?.Cause,
                Remedy = change?.Advice,
                Change = change,
                Stalls = [.. kept.OrderByDescending(incident => incident.Length).Select(ResultOf)],
                Faults = [.. new FaultText(trial).All()],
                Interventions = new Interventions(trial).All,
                Service = ServiceResult.Of(trial),
                AreStallsIntended = trial.Scenario.TestsRelease,
                IsQuorumOnly = !trial.Scenario.Topology.Brokers.Any(),
            };
        }
    }

    private string? OfLostQuorum() => _incidents.QuorumLostAt switch
    {
        [] => null,
        [var only] => $"The quorum was lost at {Seconds(only)}.",
        var all => $"The quorum was lost {all.Count} times, first at {Seconds(all[0])}.",
    };

    private PartitionGap? LongestPartitionGap()
    {
        var outages = _incidents.Outages.Select(outage => outage.Stall)
            .Where(stall => stall.Kind == StallKind.Write)
            .ToLookup(stall => $"{stall.Partition}", stall => stall.Span);
        var gaps =
            from delays in outages.Count > 0 ? trial.Consumption.Delays : []
            let gap = delays.PartitionIntake.LongestGap
            where outages[delays.Log.Name].Any(outage => outage.Overlap(gap) > LongWaits.Notable)
            select new PartitionGap(delays.Reader.Name, delays.Log.Name, gap.Length);
        return gaps.MaxBy(gap => gap.Length);
    }

    private List<string> FailedClients(Load load)
    {
        var producers = load.Producers.Where(producer =>
            trial.History.Of<ProducerFailed>().Any(failed => load.IsOf(producer, failed.Producer)));
        var consumers = load.Consumers.Where(consumer =>
            trial.History.Of<ConsumerFailed>().Any(failed => load.IsOf(consumer, failed.Consumer)));
        return [.. producers.Select(producer => producer.Name), .. consumers.Select(consumer => consumer.Name)];
    }

    private StallResult ResultOf(Incident incident)
    {
        var (stall, explained) = (incident.Stall, incident.Explained);
        var causes = explained.Parts.Where(part => part.Blocker.Kind != BlockerKind.Unexplained);
        var stray = stall.Gap?.StraySuccess is { } at ? $"One write succeeded meanwhile, at {Seconds(at)}." : null;
        var why = FactText.Sentences(explained.Why, stray);
        return new(stall.Kind, stall.Client, stall.Partition?.ToString(), stall.Span.From, explained.Length, why)
        {
            IsOpen = stall.IsOpen,
            OrdinaryFailover = explained.Ordinary,
            IsDamage = incident.IsOutage && !trial.Scenario.TestsRelease,
            Unexplained = explained.Unexplained,
            Causes = [.. causes.Select(part => new StallCause(part.Length, part.Blocker.Text))],
        };
    }

    private string? UntilUndo(StallKind kind) => OutageText.UntilUndo(trial, _incidents.UntilUndo(kind));

    // What needed an undo has a sentence of its own.
    private string? OfLong(StallKind kind) =>
        _incidents.Outages.FirstOrDefault(outage => outage.Kind == kind && !outage.NeededUndo) is { } longest
            ? OutageText.Describe(trial, longest)
            : null;
}
