namespace KafkaChaos.Checking;

/// <summary>What the final read found of the records of KafkaChaos's producers, and of tracked ones.</summary>
/// <remarks>
/// A test's own records count only with <c>TestCluster.Track</c>, and not in the values of one step.
/// In the result of a reset, <see cref="Acknowledged"/> counts from the cluster's start, <see cref="Lost"/> has only
/// the losses since the previous reset, and <see cref="Duplicated"/> isn't measured.
/// </remarks>
public sealed class RecordsResult
{
    private const string Subject = "the records";

    private readonly ResultScope _scope;
    private readonly Ledger _ledger;
    private readonly TrackedRecordsFact _tracked;

    internal RecordsResult(ResultScope scope)
    {
        (_scope, _ledger, _tracked) = (scope, scope.Trial.Ledger, TrackedRecords.Of(scope.Trial));
        if (scope.Trial.Scenario.Load is null && _tracked.Reads.Count == 0)
        {
            throw scope.NotMeasured(Subject, "The scenario has no load.");
        }

        var losses = scope.Trial.Losses;
        if ((scope.Step is { } step ? losses.TakenBy(step) : losses.Records + _tracked.Lost) == 0)
        {
            RequireWholeRead();
        }
    }

    /// <summary>How many Kafka acknowledged.</summary>
    public long Acknowledged => _scope.Step is null
        ? _ledger.Acknowledged + _tracked.Acknowledged
            + _scope.Trial.PrefilledRecords.Sum(partition => partition.Fill.Records)
        : Sessions.Sum(session => session.Records.LongCount(record =>
            record.Outcome == Histories.Outcome.Ok && _scope.Includes(record.At)));

    /// <summary>How many acknowledged records are gone. Of a step, those that its fault took, whenever they were written.</summary>
    public long Lost
    {
        get
        {
            var losses = _scope.Trial.Losses;
            return _scope.Step is not { } step ? losses.Records + _tracked.Lost
                : losses.AreAllByFaults && _tracked.Lost == 0 ? losses.TakenBy(step)
                : throw _scope.NotMeasured("the lost records", "The history doesn't show which fault took them.");
        }
    }

    /// <summary>How many are in the log more than once, even if their producer has no idempotence.</summary>
    /// <remarks>Those that KafkaChaos's own producer duplicated by librdkafka's known defect don't count.</remarks>
    public long Duplicated => _scope.WasChecked(AnomalyIds.Duplicated)
        ? CountDuplicates()
        : throw _scope.NotMeasured("the duplicates", "They are counted only at the end of the run.");

    /// <summary>The main values, with their names.</summary>
    public override string ToString() => ResultScope.Print(
        (nameof(Acknowledged), () => Acknowledged),
        (nameof(Lost), () => Lost),
        (nameof(Duplicated), () => Duplicated));

    private IEnumerable<ProducerSession> Sessions => _ledger.Logs.SelectMany(log => log.Sessions);

    private void RequireWholeRead() => _scope.RequireAllRead(
        Subject, Checking.Lost.Property, Unseen.Property, LostOnDisk.Property, AnomalyIds.Duplicated, PrefillCheck.Property);

    private long CountDuplicates()
    {
        RequireWholeRead();
        var duplicates =
            from log in _ledger.Logs
            from session in log.Sessions
            from record in session.Odd
            where record.Copies > 1 && (_scope.Step is null || _scope.Includes(record.At))
            where !_scope.Trial.ResentBatches.IsOwn(log, session, record)
            select record;
        return duplicates.LongCount() + (_scope.Step is null ? _tracked.Duplicated : 0);
    }
}
