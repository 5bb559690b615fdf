namespace KafkaChaos.Tool.Explore;

/// <summary>Puts the faults of a random scenario in an order in time. <see cref="DryRun"/> tells whether that works.</summary>
/// <param name="layout">Its timeouts decide how long an outage must last.</param>
internal sealed class Timetable(Topology layout)
{
    /// <summary>The shortest time in which a cluster has to recover before anything is undone, in seconds.</summary>
    public const int MinOutage = 25;

    // The seconds from a failover until clients have found the new leaders.
    private const int Clients = 8;

    private static readonly int[] Waits = [1, 3, 6, 12];

    private readonly int _failover = FailoverSeconds(layout with { Exists = false });

    /// <summary>How long replicas may take to be in sync again, in seconds.</summary>
    public int SyncTimeout => 60 + (2 * _failover);

    /// <summary>Faults may overlap anywhere, and end in any order.</summary>
    public IReadOnlyList<Turn> Mixed(IReadOnlyList<Move> moves, Random random) =>
        Arrange(moves, random, _failover + 1, overlaps: (_, _) => random.One(true, true, false), mayHurry: true);

    /// <summary>Faults of one site may overlap, for the others have to do without it anyhow. The next site's turn comes when the cluster is whole again.</summary>
    public IReadOnlyList<Turn> SiteBySite(IReadOnlyList<Move> moves, Random random) => Arrange(
        moves,
        random,
        Math.Max(MinOutage, _failover + Clients),
        overlaps: (open, next) => open.Aim.Site == next.Aim.Site,
        mayHurry: false);

    // A shorter fault than an election may take proves nothing about the quorum.
    private static int FailoverSeconds(Topology run)
    {
        var failover = LayoutWaits.Failover(run, isSilent: true, run.Brokers.Any());
        var election = Bounds.Election(run, ClusterSettings.Of(run), silent: true);
        return (int)Math.Ceiling(Math.Max(failover.TotalSeconds, election.TotalSeconds));
    }

    private static List<Turn> Arrange(
        IReadOnlyList<Move> moves, Random random, int outage, Func<Move, Move, bool> overlaps, bool mayHurry)
    {
        var (turns, open) = (new List<Turn>(), new List<int>());
        foreach (var (index, move) in moves.Index())
        {
            if (open.Count > 0 && (move.IsLasting || !overlaps(moves[open[0]], move)))
            {
                UndoAll();
            }

            turns.Add(new(index, false, WaitBefore(move)));
            if (FaultKind.Of(move.Fault).Undo is not null)
            {
                open.Add(index);
            }
        }

        UndoAll();
        return turns;

        int? WaitBefore(Move move)
        {
            // A role that is just moving can't be shown to have been hit.
            if (open.Count > 0)
            {
                return move.Aim.IsChosen ? outage : random.One(Waits);
            }

            var hurries = mayHurry && !move.IsLasting && random.One(true, true, false);
            return turns.Count == 0 ? Waits[1] : hurries ? random.One(Waits) : null;
        }

        // An undo before a failover is due would leave open whether there was going to be one.
        void UndoAll()
        {
            var between = mayHurry ? random.One(Waits) : 1;
            var shuffled = open.OrderBy(_ => random.Next());
            turns.AddRange(shuffled.Select((move, place) => new Turn(move, true, place == 0 ? outage : between)));
            open.Clear();
        }
    }
}
