using KafkaChaos.Histories;
using KafkaChaos.Model;
using static KafkaChaos.Checking.FindingText;
using static KafkaChaos.Model.Durations;
using static KafkaChaos.Model.Plurals;

namespace KafkaChaos.Checking;

/// <summary>The words of the <see cref="SurvivalCell"/>s of one fault.</summary>
internal sealed class SurvivalCellWords(Trial trial, Span window)
{
    private readonly Timeline _timeline = trial.Timeline;

    /// <summary>Such as <c>the quorum; the leader of orders/0, orders/1 (2 of 3 replicas alive)</c>.</summary>
    public static string Listed(IEnumerable<SurvivalCell> cells) => string.Join(
        "; ",
        from parts in cells.Select(PartsOf)
        group parts.Subject by (parts.What, parts.Basis) into alike
        select FactText.Sentences(alike.Key.What, ListFew([.. alike]), alike.Key.Basis));

    /// <summary>Names only what matters most: the quorum, else writing, else leaders, else commits.</summary>
    /// <param name="cells">At least one.</param>
    /// <returns>Such as <c>writing to 3 partitions</c>.</returns>
    public static string Foremost(IReadOnlyList<SurvivalCell> cells)
    {
        if (cells.Any(cell => cell is QuorumCell))
        {
            return "the quorum";
        }

        var written = cells.OfType<WriterCell>().Select(cell => cell.Writer.Partition.ToString()).ToList();
        var led = cells.OfType<LeaderCell>().Select(cell => cell.Partition.ToString()).ToList();
        return (written, led) switch
        {
            ([_, ..], _) => $"writing to {LimitText.NamedOrCounted(written, "partition")}",
            (_, [_, ..]) => $"the {Noun(led.Count, "leader")} of {LimitText.NamedOrCounted(led, "partition")}",
            _ => $"{PartsOf(cells[0]).What} {PartsOf(cells[0]).Subject}",
        };
    }

    /// <summary>Why the first of them did not survive that the nodes that were down explain; null if they explain none.</summary>
    public Reason? Why(IEnumerable<SurvivalCell> cells) => cells.Select(Why).FirstOrDefault(reason => reason is not null);

    public IReadOnlyList<Evidence> Shown(IEnumerable<SurvivalCell> cells) =>
        Examples.Of(trial.History, "run", [.. cells.Take(Finding.MostEvidence).Select(FlawOf)]);

    private static (string What, string Subject, string Basis) PartsOf(SurvivalCell cell) => cell switch
    {
        LeaderCell leader =>
            ("the leader of", $"{leader.Partition}", $"({leader.LiveReplicas} of {leader.AllReplicas} replicas alive)"),
        WriterCell writing => ("writing to", writing.Writer.Name, $"({BasisOf(writing)})"),
        CoordinatorCell { IsOfGroup: true } group => ("the commits of", group.Client, $"(in {group.Partition})"),
        CoordinatorCell producer => ("the transactions of", producer.Client, $"(in {producer.Partition})"),
        _ => ("the quorum", "", ""),
    };

    private static string BasisOf(WriterCell cell) =>
        $"acks={cell.Writer.Load.Acks.ToString().ToLowerInvariant()} "
        + $"needs {Count(cell.NeededReplicas, "replica")}, {cell.LiveReplicas} alive";

    private Reason? Why(SurvivalCell cell) => cell switch
    {
        { Stall: { } stall } when trial.StallExplainer.Explain(stall) is { Pieces: var pieces } explained
            && pieces.Any(piece => piece.IsExplained) => explained.Reason,
        CoordinatorCell coordinated => PartitionPath.At(trial, coordinated.Partition, window.To)?.OfRequest(Acks.All)?.Reason,
        LeaderCell leader => PartitionPath.At(trial, leader.Partition, window.To)?.OfRequest(Acks.Leader)?.Reason,
        WriterCell { Writer: var writer } => PartitionPath.At(trial, writer.Partition, window.To)?.OfRequest(writer.Load.Acks)?.Reason,
        _ => new QuorumPath(trial, window.To).OfProbe()?.Reason,
    };

    private Flaw FlawOf(SurvivalCell cell) => cell switch
    {
        QuorumCell quorum => OfQuorum(quorum),
        LeaderCell leader => OfLeader(leader) with { Until = window.To },
        WriterCell writing => OfWriter(writing),
        CoordinatorCell coordinated => OfCoordinated(coordinated),
    };

    private Flaw OfCoordinated(CoordinatorCell cell)
    {
        var span = cell.Survived == false ? cell.Stall?.Span ?? window : window;
        var did = cell.Survived == true ? "went on committing" : "committed nothing";
        return new(span.From, $"{cell.Client} {did} for {Seconds(span.Length)}") { Until = span.To };
    }

    private Flaw OfQuorum(QuorumCell cell)
    {
        var probe = _timeline.SourcesAt(window.From).Probe;
        if (cell.Accepted is { } write)
        {
            return new(write.At, $"write {write.Sequence} of the {probe} succeeded, begun at {Seconds(write.Invoked)}", MarkOf(write));
        }

        EventSubject[] marks = cell.FirstFailed is { } failed ? [MarkOf(failed)] : [];
        var stall = cell.Stall?.Span ?? new(cell.FailingSince, window.To);
        return new(stall.From, $"no write of the {probe} succeeded for {Seconds(stall.Length)}", marks) { Until = stall.To };

        static EventSubject MarkOf(QuorumWrite tried) => EventSubject.QuorumWrite(tried.Session, tried.Sequence);
    }

    private Flaw OfLeader(LeaderCell cell)
    {
        var (partition, state) = (cell.Partition, cell.LastState);
        EventSubject[] marks = state is null ? [] : [EventSubject.State(partition.Topic, partition.Partition, state.At)];
        return cell.Survived == true
            ? new(state!.At, $"{partition} was led by {_timeline.NameOf(state.Leader)}", marks)
            : new(window.To, $"{partition} still had no live leader", marks);
    }

    private Flaw OfWriter(WriterCell cell)
    {
        var writer = cell.Writer;
        if (cell.Acknowledged.Count > 0)
        {
            var (first, last) = (cell.Acknowledged[0], cell.Acknowledged[^1]);
            var count = Count(cell.Acknowledged.Count, "acknowledgement");
            var got = $"{writer.Name} got {count} from {Seconds(first)} to {Seconds(last)}";
            return new(first, got, [.. writer.MarksOf(first), .. writer.MarksOf(last)]) { Until = last };
        }

        // The check looks only at a part of the pause. The evidence has all of it, as the rest of the result does.
        var pause = cell.Stall?.Span ?? (cell.Since < window.To ? new Span(cell.Since, window.To) : window);
        var none = $"{writer.Name} had no acknowledgement for {Seconds(pause.Length)}";
        return new(pause.From, none, [.. writer.MarksOf(pause.From), .. writer.MarksOf(pause.To)]) { Until = pause.To };
    }
}
