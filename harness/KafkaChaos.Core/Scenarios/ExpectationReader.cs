using System.Collections.Immutable;
using KafkaChaos.Model;

namespace KafkaChaos.Scenarios;

/// <summary>Reads <c>expect:</c>. What it leaves out stays null, for the planner to fill.</summary>
internal sealed class ExpectationReader : SectionReader<Expectations>
{
    public const string ByItselfKey = "recovers-by-itself";

    private static readonly Field<QuorumExpectation> Quorum = new("quorum", new QuorumReader(),
        "Whether the quorum must survive the faults. By default, it must if most voters do.");
    private static readonly Field<LeadersExpectation> Leaders = new("leaders", new LeadersReader(),
        "How soon partitions must have new leaders.");
    private static readonly Field<ProducerExpectation> Producer = new("producer", new ProducerReader(), "What the producer may suffer.");
    private static readonly Field<ConsumerExpectation> Consumer = new("consumer", new ConsumerExpectationReader(), "What consumers may suffer.");
    private static readonly Field<TimeSpan> Recovered = new("recovered-within", Units.Duration,
        "The longest time from the last undo until all replicas are in sync.");
    private static readonly Field<bool> ByItself = new(ByItselfKey, Words.YesNo,
        "With true, the run must show that the quorum and all writes return before the undo. "
        + "With false, anything may stop, unless may-stop names less.");
    private static readonly Field<bool> Restarts = new("restarts", Words.Choice(("harmless", true)),
        "With harmless, no restart or upgrade may leave too few replicas in sync to write, for 1s or more.");
    private static readonly Field<IReadOnlyList<Named<TimeSpan?>>> Alerts = new("alerts", new NamedReader<TimeSpan?>("what each alert must do", Words.Text("the name of an alert"), new AlertReader()), "Alerts that must fire, or stay silent.");

    private static readonly Field<IReadOnlyList<Named<ClientLimits>>> Clients = new(
        "clients", new NamedReader<ClientLimits>("limits", Words.Name, new ClientLimitsReader()), "What single producers and consumers may suffer.");

    private static readonly Field<MayStop> MayStop = new(
        MayStopReader.Key, new MayStopReader(), "What may have an outage. Any other outage fails the run. A list names topics.");

    private static readonly Field<bool> Replicas = new(
        "replicas", Words.Choice(("agree", true)),
            "With agree, the in-sync replicas are compared even if no fault touched a disk.");

    private static readonly Field<TimeSpan> FalseHealth = new(
        "false-health-at-most", Units.Duration, "How long nodes may look healthy while clients get nothing.");

    private static readonly Field<TimeSpan> StaleLeader = new(
        "stale-leader-at-most", Units.Duration, "How long a deposed quorum leader may still claim to lead.");

    private static readonly Field<int> Elections = new(
        "elections-at-most", Units.Count(0, int.MaxValue), "How often the quorum may elect a leader once the load has begun.");

    private static readonly Field<bool> SplitBrain = new(
        "split-brain", Words.YesNo,
            "With true, new or returning voters must form a second quorum. With false, they must not.");

    private static readonly Field<bool> Capacity = new(
        "capacity",
        Words.Choice(("enough", false), ("exceeded", true)),
        "With exceeded, a node must reach its stated cpu, memory or heap.");

    private static readonly Field<IReadOnlyList<Placed<AcceptedHarm>>> Accepted = new(
        AcceptedHarmsReader.Key, new AcceptedHarmsReader(),
            "The outages and lost records that the plan predicts, and that don't fail the run.");

    internal override IReadOnlyList<Field> Fields { get; } =
    [
        Quorum, Leaders, Producer, Consumer, Clients, Recovered, ByItself, Restarts, Replicas, FalseHealth, StaleLeader,
        Elections, SplitBrain, Capacity, MayStop, Accepted, Alerts,
    ];

    protected override Expectations Build(Section section)
    {
        var quorum = section.Get(Quorum)?.Value;
        var leaders = section.Get(Leaders)?.Value;
        var producer = section.Get(Producer)?.Value;
        var consumer = section.Get(Consumer)?.Value;
        var recovered = section.Get(Recovered);
        var byItself = section.Get(ByItself);
        var restarts = section.Get(Restarts);
        var alerts = section.Get(Alerts);
        var mayStop = section.Get(MayStop);
        var clients = ClientLimitsReader.Check(section.Get(Clients)?.Value ?? [], section.KeyOf(Clients), section.Reading);
        var noBroker = section.Reading.Places is { Complete: true } places && places.Brokers.Count == 0;
        foreach (var field in new Field[] { Leaders, Producer, Consumer, Clients, Restarts, Replicas }.Where(field => noBroker && section.Has(field)))
        {
            section.Error(field, "the topology has no broker; leave it out");
        }

        var isRunning = section.Reading is { Running: not null } or { StartsNothing: true, OnlyPlanned: false };
        Field[] needLaunch = [Replicas, FalseHealth, StaleLeader, Elections, SplitBrain, Capacity, Accepted];
        foreach (var field in needLaunch.Where(field => isRunning && section.Has(field)))
        {
            section.Error(field, "only with a cluster that KafkaChaos launches; leave it out");
        }

        var exceedsCapacity = section.Get(Capacity)?.Value ?? false;
        if (section.Has(Capacity) && section.Reading.Launched is { StatesLimits: false })
        {
            section.Error(Capacity, "no node has a limit; give cpu, memory or heap in the topology");
        }

        var falseHealth = section.Get(FalseHealth)?.Value;
        if (falseHealth < Expectations.ShortestFalseHealth)
        {
            section.Error(FalseHealth, "must be at least 1s; a client's retry may explain a shorter stall");
        }

        return new Expectations(
            quorum?.Survives,
            quorum?.ElectedWithin,
            leaders?.ElectedWithin,
            producer?.AtMost,
            producer?.AtLeast,
            producer?.Lost,
            producer?.Duplicated,
            producer?.Reordered,
            recovered?.Value)
        {
            Clients = clients.Count == 0 ? ImmutableDictionary<string, ClientLimits>.Empty : clients,
            Failed = producer?.Failed,
            DeliveredWithin = consumer?.DeliveredWithin,
            ConsumerUnavailableAtMost = consumer?.UnavailableAtMost,
            ReadAgain = consumer?.ReadAgain,
            RecoversByItself = byItself?.Value ?? false,
            NeedsNoRecovery = byItself?.Value == false,
            Accepted = AcceptedOutages(section),
            RestartsAreHarmless = restarts?.Value ?? false,
            ReplicasAgree = section.Get(Replicas)?.Value ?? false,
            FalseHealthAtMost = falseHealth,
            StaleLeaderAtMost = section.Get(StaleLeader)?.Value,
            ElectionsAtMost = section.Get(Elections)?.Value,
            SplitBrain = section.Get(SplitBrain)?.Value ?? false,
            ForbidsSplitBrain = section.Get(SplitBrain)?.Value == false,
            ExceedsCapacity = exceedsCapacity,
            MayStop = mayStop?.Value ?? Model.MayStop.Nothing,
            Alerts = (alerts?.Value ?? []).Where(alert => alert.Value is not null).ToImmutableDictionary(alert => alert.Name.Value, alert => alert.Value!.Value),
        };
    }

    private static AcceptedHarm[] AcceptedOutages(Section section)
    {
        var (lines, key, problems) = (section.Get(Accepted)?.Value ?? [], section.KeyOf(Accepted), section.Reading.Problems);
        foreach (var (line, node) in lines)
        {
            if (line is { Subject: null, Harm: not PlaceHarm.Outage })
            {
                problems.Error(node.At, key, "a place alone can accept only an outage; for lost records, name the topic and the cause");
            }
            else if (line.Until is not null)
            {
                problems.Error(node.At, key, "only a suite's line has a last day, because a stored run keeps its verdict; leave until out");
            }
            else if (section.Reading.Launched is { } topology && !line.IsIn(topology))
            {
                var known = AcceptedHarm.PlacesIn(topology, line.Unit);
                problems.Error(node.At, key, $"the topology has no such {line.Unit.Noun()}", line.Place, known);
            }
        }

        return [.. lines.Select(line => section.Reading.Launched is { } topology ? line.Value.NamedAsIn(topology) : line.Value)];
    }
}
