using KafkaChaos.Histories;
using KafkaChaos.Planning;

namespace KafkaChaos.Checking;

/// <summary>How late a reader was handed the acknowledged records of a partition, each as it came first.</summary>
/// <param name="reader">Who reads.</param>
/// <param name="log">The partition.</param>
/// <param name="limit">How late they may be; null where nobody says.</param>
/// <param name="from">What was acknowledged before counts from then on.</param>
internal sealed class Delays(Reader reader, PartitionLog log, StallLimit? limit, TimeSpan from)
{
    private readonly List<Delay> _late = [];
    private TimeSpan _lastHanded;

    public Reader Reader { get; } = reader;

    public PartitionLog Log { get; } = log;

    public Histogram All { get; } = new();

    /// <summary>The long times in which it received nothing, although a record was waiting.</summary>
    public List<Span> Pauses { get; } = [];

    /// <summary>How many came later than they may.</summary>
    public long Late { get; private set; }

    /// <summary>The first of them, and the latest of all.</summary>
    public IEnumerable<Delay> Shown => Latest is { } latest ? _late.Append(latest).Distinct() : _late;

    /// <summary>That by which a limit was broken most; null where none was.</summary>
    public Delay? Latest { get; private set; }

    public void Add(Delivery one)
    {
        if (one.Sent is not { Outcome: Outcome.Ok } sent)
        {
            return;
        }

        // Who reads committed records is shown those of a transaction from its commit on.
        var known = sent.InTransaction ? one.Session!.Commits.First(sent.At) ?? sent.At : sent.At;
        var since = known > from ? known : from;
        var took = one.Handed.At > since ? one.Handed.At - since : TimeSpan.Zero;
        All.Add(took);
        var waitingSince = since > _lastHanded ? since : _lastHanded;
        _lastHanded = one.Handed.At;
        if (_lastHanded - waitingSince > Standstills.MinWait)
        {
            Pauses.Add(new Span(waitingSince, _lastHanded));
        }

        if (took > limit?.Usual && limit.Of(since, one.Handed.At) is var allowed && took > allowed)
        {
            Late++;
            var delay = new Delay(one, since, allowed);
            Latest = Latest is { } latest && latest.Beyond >= delay.Beyond ? latest : delay;
            if (_late.Count < Finding.MostEvidence)
            {
                _late.Add(delay);
            }
        }
    }
}

/// <summary>One record that came late.</summary>
/// <param name="Of">Which.</param>
/// <param name="Since">When it was acknowledged, or the load began.</param>
/// <param name="Allowed">The longest that it may take from then on.</param>
internal sealed record Delay(Delivery Of, TimeSpan Since, TimeSpan Allowed)
{
    public TimeSpan Took => Of.Handed.At - Since;

    public TimeSpan Beyond => Took - Allowed;
}
