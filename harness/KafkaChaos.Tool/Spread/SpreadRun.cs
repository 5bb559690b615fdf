using KafkaChaos.Checking;
using KafkaChaos.Histories;

namespace KafkaChaos.Tool;

/// <summary>What the loss of a site did to a layout in one run.</summary>
/// <param name="Down">The nodes that were lost.</param>
/// <param name="Acknowledged">Records that Kafka had confirmed.</param>
/// <param name="Lost">Those of them that were gone in the end.</param>
/// <param name="Pause">The longest time for which a partition took no record.</param>
/// <param name="Waits">Whether a partition took none until the site was back.</param>
/// <param name="KeepsQuorum">Whether the rest had a quorum before the site was back.</param>
internal sealed record SpreadRun(IReadOnlyList<string> Down, long Acknowledged, long Lost, TimeSpan Pause, bool Waits, bool KeepsQuorum)
{
    // Servers that have just begun to write are slower than they will be.
    private static readonly TimeSpan Settled = TimeSpan.FromSeconds(10);

    /// <summary>How long half of all writes took in the last seconds before the accident.</summary>
    public TimeSpan Write { get; init; }

    /// <summary>The records that were acknowledged before the power failed; null after another kind of fault.</summary>
    public long? AtRisk { get; init; }

    /// <summary>Whether its verdict is inconclusive, or the site was back before an ordinary failover had ended.</summary>
    public bool IsInconclusive { get; init; }

    /// <summary>Why the damage came, as the run's own result says; null if it doesn't.</summary>
    public string? Cause { get; init; }

    /// <returns>Null unless a site was lost and came back, and the run came to its end with a count of the lost records.</returns>
    public static SpreadRun? Of(RecordedRun run)
    {
        // A run that is cut off undoes its faults early, and reads no record back.
        if (RunCauses.Of(run.History) is not null)
        {
            return null;
        }

        var judgement = run.Judge();
        var trial = judgement.Trial!;
        if (trial.Faults.Actions is not [{ Request: var loss, Undone: not null }, ..]
            || judgement.Impact is not { LostRecords: { } lost } impact)
        {
            return null;
        }

        var pauses = trial.Writers.SelectMany(writer => writer.Gaps).Where(pause => pause.To > loss.At);
        var atUndo = trial.Incidents.AtUndo.Where(wait => wait.Stall.Kind is StallKind.Write or StallKind.Quorum).ToList();
        var waits = atUndo.Exists(wait => wait.Stall.Kind == StallKind.Write);
        var keepsQuorum = trial.Incidents.QuorumLostAt.Count == 0;
        var hasFailover = trial.QuorumOutcomes.Any(quorum => quorum.Survived is null);
        var wasUndoneEarly = hasFailover || (atUndo.Count > 0 && !atUndo.Exists(wait => wait.NeededUndo));
        return new SpreadRun(
            loss.Nodes,
            impact.AcknowledgedRecords,
            lost,
            pauses.Select(pause => pause.Length).DefaultIfEmpty().Max(),
            waits,
            keepsQuorum)
        {
            Write = Writes(trial.History, loss.At).PerMille(500),
            Cause = judgement.Summary?.Why,
            AtRisk = impact.AcknowledgedBeforePowerFailure,
            IsInconclusive = judgement.Verdict == Verdict.Inconclusive || wasUndoneEarly,
        };
    }

    private static Histogram Writes(History history, TimeSpan accident)
    {
        var (writes, sends) = (new Histogram(), history.Sends());
        var loadBegan = history.Began(Phase.Load) ?? TimeSpan.Zero;
        var from = loadBegan > accident - Settled ? loadBegan : accident - Settled;
        while (sends.Next(out var send))
        {
            if (send.Outcome == Outcome.Ok && send.Scheduled >= from && send.At <= accident)
            {
                writes.Add(send.At - send.Scheduled);
            }
        }

        return writes;
    }
}
