using System.Collections.Immutable;
using System.Globalization;
using KafkaChaos.Model;
using KafkaChaos.Planning;
using KafkaChaos.Scenarios;

namespace KafkaChaos.Runs;

/// <summary>Makes random scenarios for a layout: the same seed always makes the same one.</summary>
/// <param name="layout">On which they run.</param>
/// <param name="withinSite">Whether no more than one site is hit at a time, so that the cluster has to survive.</param>
/// <param name="release">Of Kafka, to which some of them upgrade; null where none does.</param>
internal sealed class IdeaMaker(Layout layout, bool withinSite, string? release)
{
    /// <summary>Records a second that one of them writes at most.</summary>
    public const int MostRecords = 300;

    // Of so many, the one goes first that tries most that is new.
    private const int Candidates = 40;

    // Its replicas need a while to catch up over a slow network.
    private const string LargeRecords = "rate: 60/s, record: 10000B";

    private readonly Fault[] _faults =
    [
        .. from kind in FaultKind.All
           where !kind.IsUndo && kind.Needs is not (Ability.Releases or Ability.Members) && kind.Fault != Fault.Finalize
           select kind.Fault,
        .. release is null ? Array.Empty<Fault>() : [Fault.Upgrade],
    ];

    private readonly Topology _topology = layout.Read();

    /// <summary>Why no scenario can upgrade the layout to the release; null where one can, or none is to.</summary>
    public string? Objection => release is null ? null
        : new Idea(0, [new(Fault.Upgrade, Aim.InTurn(_topology), How(Fault.Upgrade, new Random(0), false))], [new(0, false, 1)], Load(new Random(0)), ImmutableDictionary<string, string>.Empty) { Topics = Topics }.Objection(layout);

    private IReadOnlyList<string> Topics => [.. _topology.Topics.Select(topic => topic.Name)];

    /// <summary>The scenario of the next seeds that tries most that is new.</summary>
    /// <param name="first">The next seed that nobody had.</param>
    /// <param name="tried">How often each cell was tried.</param>
    public Idea Next(int first, IReadOnlyDictionary<Cell, int> tried)
    {
        var all = Enumerable.Range(first, int.MaxValue - first).Select(Of).Where(idea => idea.Objection(layout) is null).Take(Candidates);
        return all.MaxBy(idea => idea.Cells.Distinct().Sum(cell => 1.0 / (1 + tried.GetValueOrDefault(cell))))!;
    }

    /// <summary>The scenario of a seed, which may be one that cannot be.</summary>
    public Idea Of(int seed)
    {
        var random = new Random(seed);
        var aims = Aim.All(_topology).Where(aim => !withinSite || aim.Site is not null).ToList();
        var moves = new List<Move>();
        for (var left = random.One(1, 1, 2, 2, 3); left > 0; left--)
        {
            moves.Add(MoveAfter(moves, aims, random));
        }

        var idea = new Idea(seed, moves, withinSite ? Timetable.SiteBySite(moves, _topology, random) : Timetable.Mixed(moves, random), Load(random), Settings(random))
        {
            Topics = Topics,
            MustSurvive = withinSite,
            BearsRestarts = _topology.Topics.All(topic => Planner.Needed(topic, Acks.All) < topic.Replication),
        };
        return idea with { Moves = [.. moves.Zip(idea.Cells, (move, cell) => cell.While == Idea.Broken ? move.WithoutWaiting() : move)] };
    }

    private Move MoveAfter(List<Move> before, List<Aim> aims, Random random)
    {
        var fault = random.One(_faults);
        if (FaultKind.Of(fault).IsRolling && _topology.Brokers.Any() && random.One(true, false))
        {
            // A cluster need not survive who doesn't wait.
            return new(fault, Aim.InTurn(_topology), How(fault, random, !withinSite));
        }

        // A broker with a stalled disk keeps its ZooKeeper session, so that would only find the same again and again.
        if (withinSite && FaultKind.Of(fault).Blocks)
        {
            var voters = aims.FindAll(aim => !aim.HasBroker);
            (fault, aims) = voters.Count > 0 ? (fault, voters) : (Fault.SlowDisk, aims);
        }

        // A site that is hit already is hit again as often as all the others.
        var again = withinSite && before is [.., { Aim.Site: { } site }] && random.One(true, false) ? aims.FindAll(aim => aim.Site == site) : aims;
        again = again.Count > 0 ? again : aims;
        var aim = again[random.Next(again.Count)];

        // A cut link hits two sites at once.
        var farEnds = aims.FindAll(other => !withinSite && other.Kind == "zone" && !other.MayMeet(aim));
        return fault == Fault.Isolate && farEnds.Count > 0 && random.One(true, false)
            ? new(fault, aim, $"from: {{ {random.One([.. farEnds]).Text} }}, direction: {random.One("both", "both", "in", "out")}")
            : new(fault, aim, How(fault, random, true));
    }

    private string How(Fault fault, Random random, bool mayHurry)
    {
        var wait = mayHurry && FaultKind.Of(fault).IsRolling ? random.One("", Move.Hurry) : "";
        return fault switch
        {
            Fault.Isolate => random.One("", "", "from: peers", "from: clients", _topology.IsKRaft ? "from: peers" : "from: zookeeper", "from: peers, direction: in"),
            Fault.Slow => random.One("delay: 50ms", "delay: 200ms, jitter: 50ms", "loss: 5%", "rate: 2Mbit/s"),
            Fault.SlowDisk => random.One("iops: 5", "iops: 10"),
            Fault.Damage => random.One("how: torn", "how: torn", "how: empty", "how: changed", "how: missing"),
            Fault.Upgrade => $"only: kafka, to: {YamlText.Word(release!)}{(wait.Length > 0 ? $", {wait}" : "")}",
            _ => wait,
        };
    }

    private string Load(Random random)
    {
        if (_topology.Topics.Count == 0)
        {
            return "";
        }

        var (topic, rate) = (YamlText.Word(_topology.Topics[0].Name), string.Create(CultureInfo.InvariantCulture, $"rate: {Math.Clamp(10 * _topology.Topics.Sum(one => one.Partitions), 30, MostRecords)}/s"));
        return random.One(
            $"{{ {rate}, acks: all }}",
            $"{{ {rate}, acks: all, consumers: 1 }}",
            $"{{ {LargeRecords}, acks: all }}",
            $"{{ producers: {{ writer: {{ {rate} }} }}, consumers: {{ readers: {{ topic: {topic}, group: readers, members: 2 }} }} }}",
            $"{{ producers: {{ writer: {{ topic: {topic}, {rate}, transactions: 10 }} }} }}");
    }

    private ImmutableDictionary<string, string> Settings(Random random)
    {
        var session = _topology.IsKRaft ? "broker.session.timeout.ms" : "zookeeper.session.timeout.ms";
        return _topology.Kafka is null ? ImmutableDictionary<string, string>.Empty : random.One<(string, string)?>(null, null, (session, "9000"), ("replica.lag.time.max.ms", "10000")) is var (name, value)
            ? ImmutableDictionary<string, string>.Empty.Add(name, value) : ImmutableDictionary<string, string>.Empty;
    }
}
