using System.Collections.Immutable;
using System.Globalization;

namespace KafkaChaos.Tool.Explore;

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

    // A fault that few targets suit would be rare if each draft had new faults.
    private const int DraftsOfSameFaults = 10;
    private const int MostDrafts = 1000;

    // These take minutes, so only one scenario in so many has one.
    private const int LastingOneIn = 8;

    private readonly Fault[] _faults =
    [
        .. from kind in FaultKind.All
           where !kind.IsUndo && kind.Needs is not (Ability.Releases or Ability.Members)
           where kind.HasNodes && kind.Fault != Fault.Finalize
           select kind.Fault,
        .. release is null ? Array.Empty<Fault>() : [Fault.Upgrade],
    ];

    private readonly Topology _topology = layout.Read();

    /// <summary>Why the layout can't run, or can't be upgraded to the release; null if it can.</summary>
    public string? Objection => Simplest.Objection(layout) ?? (release is null
        ? null
        : Alone(new(Fault.Upgrade, Aim.InTurn(_topology), How(Fault.Upgrade, new Random(0), false))).Objection(layout));

    private Idea Simplest => Alone(new(Fault.Kill, Aim.Of([_topology.Nodes[0]]), ""));

    private string Rate => string.Create(
        CultureInfo.InvariantCulture, $"rate: {Math.Clamp(10 * _topology.Topics.Sum(topic => topic.Partitions), 30, MostRecords)}/s");

    private Timetable Timetable => field ??= new(_topology);

    private List<Aim> Aims => field ??= [.. Aim.All(_topology).Where(aim => !withinSite || aim.Site is not null)];

    // Those that the layout permits, by their fault. Only a scenario's topology has the spare nodes.
    private Move[][] Lasting => field ??=
    [
        .. from move in new LastingChanges(Simplest.Read(layout, "idea").Scenario?.Topology ?? _topology, release).All
           where !(withinSite && move.Fault == Fault.RebuildQuorum) && Alone(move).Objection(layout) is null
           group move by move.Fault into alike
           select alike.ToArray(),
    ];

    /// <summary>The scenario of the next seeds that tries most that is new.</summary>
    /// <param name="first">The next seed that nobody had.</param>
    /// <param name="tried">How often each cell was tried.</param>
    public Idea Next(int first, IReadOnlyDictionary<Cell, int> tried) => Enumerable.Range(0, Candidates)
        .Select(offset => Of(unchecked(first + offset)))
        .MaxBy(idea => idea.Cells.Distinct().Sum(cell => 1.0 / (1 + tried.GetValueOrDefault(cell))))!;

    /// <summary>The first of a seed's drafts that can run. There is one unless <see cref="Objection"/> says why not.</summary>
    public Idea Of(int seed) =>
        Drafts(seed).Take(MostDrafts).FirstOrDefault(idea => DryRun.Objection(idea, _topology) is null && idea.Objection(layout) is null)
        ?? Simplest with { Seed = seed };

    private IEnumerable<Idea> Drafts(int seed)
    {
        var random = new Random(seed);
        var moments = withinSite ? null : new MomentAims(_topology, new Random(~seed));
        while (true)
        {
            var isLasting = random.Next(LastingOneIn) == 0 && Lasting.Length > 0;
            var faults = isLasting
                ? random.GetItems(_faults, 1)
                : moments?.ChooseFaults() ?? random.GetItems(_faults, random.One(1, 2, 2, 2, 3));
            for (var draft = 0; draft < DraftsOfSameFaults; draft++)
            {
                var moves = new List<Move>();
                foreach (var fault in faults)
                {
                    moves.Add(MoveAfter(moves, fault, Aims, random));
                }

                // It comes last, because the other faults aim at the cluster as it was launched.
                var idea = Draft(seed, isLasting ? [.. moves, random.One<Move>(random.One<Move[]>(Lasting))] : moves, random);
                yield return moments?.AddTo(idea) ?? idea;
            }
        }
    }

    private Idea Alone(Move move) => Draft(0, [move], new Random(0)) with
    {
        Load = _topology.Topics.Count == 0 ? "" : $"{{ {Rate} }}",
        Settings = ImmutableDictionary<string, string>.Empty,
    };

    private Idea Draft(int seed, List<Move> moves, Random random)
    {
        var turns = withinSite ? Timetable.SiteBySite(moves, random) : Timetable.Mixed(moves, random);
        var idea = new Idea(seed, moves, turns, Load(random), Settings(random))
        {
            Topics = [.. _topology.Topics.Select(topic => topic.Name)],
            SyncTimeout = Timetable.SyncTimeout,
            MustSurvive = withinSite,
            BearsRestarts = _topology.Topics.All(topic => Planner.Needed(topic, Acks.All) < topic.Replication),
        };
        return idea with { Moves = [.. moves.Zip(idea.Cells, (move, cell) => cell.While == Idea.Broken ? move.WithoutWaiting() : move)] };
    }

    private Move MoveAfter(List<Move> before, Fault fault, List<Aim> aims, Random random)
    {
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
        return fault == Fault.Isolate ? Isolation(aim, random) : new(fault, aim, How(fault, random, true));
    }

    private Move Isolation(Aim aim, Random random)
    {
        // A cut link hits two sites at once.
        var farEnds = Aims.FindAll(other => !withinSite && other.Kind == "zone" && !other.MayMeet(aim));
        if (farEnds.Count > 0 && random.One(true, false))
        {
            var direction = random.One("both", "both", "in", "out");
            return new(Fault.Isolate, aim, $"from: {{ {random.One([.. farEnds]).Text} }}, direction: {direction}");
        }

        var (from, how) = random.One(
            (Peers.All, ""),
            (Peers.All, ""),
            (Peers.Nodes, "from: peers"),
            (Peers.Nodes, "from: peers, direction: in"),
            (Peers.Clients, "from: clients"),
            _topology.IsKRaft ? (Peers.Nodes, "from: peers") : (Peers.ZooKeeper, "from: zookeeper"));
        return new(Fault.Isolate, aim, how) { From = from };
    }

    private string How(Fault fault, Random random, bool mayHurry)
    {
        var wait = mayHurry && FaultKind.Of(fault).IsRolling ? random.One("", Move.Hurry) : "";
        return fault switch
        {
            Fault.Slow => random.One("delay: 50ms", "delay: 200ms, jitter: 50ms", "loss: 5%", "rate: 2Mbit/s"),
            Fault.SlowDisk => random.One("iops: 5", "iops: 10"),
            Fault.Damage => random.One("how: torn", "how: torn", "how: empty", "how: changed", "how: missing")
                + random.One("", "", ", file: metadata-log"),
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

        var topic = YamlText.Word(_topology.Topics[0].Name);
        var writer = random.One(Rate, Rate, Rate, LargeRecords, $"topic: {topic}, {Rate}, transactions: 10");
        var group = $"readers: {{ topic: {topic}, group: readers, members: {random.One("1", "2")} }}";
        var twoGroups = $"{group}, auditors: {{ topic: {topic}, group: auditors }}";
        var consumers = random.One(group, group, group, twoGroups, twoGroups, $"reader: {{ topic: {topic} }}");
        return $"{{ producers: {{ writer: {{ {writer} }} }}, consumers: {{ {consumers} }} }}";
    }

    private ImmutableDictionary<string, string> Settings(Random random)
    {
        var none = ImmutableDictionary<string, string>.Empty;
        if (_topology.Kafka is null)
        {
            return none;
        }

        // A longer session than the layout's would outlast the outages of the timetable.
        var session = _topology.IsKRaft ? "broker.session.timeout.ms" : "zookeeper.session.timeout.ms";
        var isShorter = ClusterSettings.Of(_topology with { Exists = false }).Session > TimeSpan.FromSeconds(9);
        return random.One(none, none, isShorter ? none.Add(session, "9000") : none, none.Add("replica.lag.time.max.ms", "10000"));
    }
}
