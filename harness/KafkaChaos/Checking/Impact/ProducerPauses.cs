using KafkaChaos.Histories;

namespace KafkaChaos.Checking;

/// <summary>A time in which a producer got no acknowledgement from a partition.</summary>
/// <param name="From">The acknowledgement before it, or the start of the load.</param>
/// <param name="To">The next acknowledgement, or the end of the measurement.</param>
/// <param name="IsOpen">Whether no acknowledgement ended it, so that its length is only a lower bound.</param>
internal readonly record struct ProducerPause(TimeSpan From, TimeSpan To, bool IsOpen)
{
    public TimeSpan Length => To - From;
}

/// <summary>Measures the pauses of one producer in one partition, from the start of the load to its end.</summary>
internal sealed class ProducerPauses
{
    private readonly List<(TimeSpan From, TimeSpan To)> _absences;

    private ProducerPauses(PartitionWriter writer, Span load, TimeSpan wroteUntil, List<(TimeSpan, TimeSpan)> absences)
    {
        var (began, ended) = load;
        (Writer, From, _absences) = (writer, began, absences);
        Acknowledgements = writer.Acknowledged(began, ended);

        // While the producers are flushed, only records without an outcome are still waited for.
        Until = Span.Earlier(Span.Later(writer.LastOutcome, wroteUntil), ended);
        Longest = All.Prepend(new ProducerPause(began, began, IsOpen: false)).MaxBy(pause => pause.Length);
    }

    public PartitionWriter Writer { get; }

    public TimeSpan From { get; }

    public TimeSpan Until { get; }

    /// <summary>When its records were acknowledged, or its transactions committed; ascending.</summary>
    public IReadOnlyList<TimeSpan> Acknowledgements { get; }

    /// <summary>Every pause, however short, in order. Times in which the client was lost with its zone are left out.</summary>
    public IEnumerable<ProducerPause> All
    {
        get
        {
            var all = Acknowledgements.Prepend(From)
                .Zip(Acknowledgements, (from, to) => new ProducerPause(from, to, IsOpen: false))
                .Append(Last);
            return _absences.Count == 0 ? all : all.SelectMany(WhilePresent).DefaultIfEmpty(new(From, From, IsOpen: false));
        }
    }

    public ProducerPause Longest { get; }

    /// <summary>The time after the last acknowledgement. It is zero if no record was still waited for.</summary>
    public ProducerPause Last
    {
        get
        {
            var from = Acknowledgements.Count > 0 ? Acknowledgements[^1] : From;
            return new(from, Until, IsOpen: Until > from);
        }
    }

    /// <summary>One for each producer and partition with a send that asked for an acknowledgement.</summary>
    /// <param name="trial">The run.</param>
    /// <param name="whyNone">Why nothing could be measured, in a sentence; null if the list has entries.</param>
    public static IReadOnlyList<ProducerPauses> Of(Trial trial, out string? whyNone)
    {
        var all = RunAnalysis.PartOf(trial, Measure);
        whyNone = all.Count > 0 ? null
            : trial.Scenario.Load is null ? "The scenario has no load."
            : Timeline.Of(trial).Began is null ? "The load never began."
            : "No record was sent that asked for an acknowledgement.";
        return all;
    }

    private static List<ProducerPauses> Measure(Trial trial)
    {
        var (timeline, history) = (Timeline.Of(trial), trial.History);
        if (trial.Scenario.Load is not { } load || timeline.Began is not { } began)
        {
            return [];
        }

        // A run that was cut off may lack the outcomes of its last records. The probe shows how long its load went on.
        var isCutOff = history.Began(Phase.FinalRead) is null;
        var wroteUntil = isCutOff
            ? history.Of<QuorumWrite>().Select(write => write.Invoked).DefaultIfEmpty().Max()
            : TimeSpan.Zero;
        var absences = load.Producers
            .ToDictionary(
                producer => producer.Name,
                producer => ClientPresence.Absences(trial.Scenario, producer.Program, history));
        return
        [
            .. from partition in timeline.Partitions
               from writer in PartitionWriter.Of(partition, load, Ledger.Of(history))
               select new ProducerPauses(writer, new Span(began, timeline.Ended), wroteUntil, absences[writer.Load.Name]),
        ];
    }

    private IEnumerable<ProducerPause> WhilePresent(ProducerPause pause)
    {
        var rest = pause;
        foreach (var (from, to) in _absences)
        {
            if (from >= rest.To || to <= rest.From)
            {
                continue;
            }

            if (from > rest.From)
            {
                yield return new(rest.From, from, IsOpen: false);
            }

            if (to >= rest.To)
            {
                yield break;
            }

            rest = rest with { From = to };
        }

        yield return rest;
    }
}
