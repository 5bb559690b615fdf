using System.Collections.Concurrent;
using KafkaChaos.Histories;
using KafkaChaos.Planning;

namespace KafkaChaos.Checking;

/// <summary>Cuts a stall wherever the cluster's state changes, and finds what was in the way in each piece.</summary>
/// <remarks>
/// The history has no view into a client, so its own wait is inferred from its settings. A failover that takes longer
/// than the cluster's timeouts allow stays unexplained.
/// </remarks>
internal sealed class StallExplainer
{
    private const string Overdue = "A failover should have been over.";

    // A poll sees a change late, and a client's last success comes a little before the fault.
    private static readonly TimeSpan Blur = TimeSpan.FromMilliseconds(500);

    private readonly RunAnalysis _run;
    private readonly Timeline _timeline;
    private readonly SortedTimes _changes = new();
    private readonly List<Span> _failovers;
    private readonly TimeSpan? _firstSilence;
    private readonly ConcurrentDictionary<Stall, ExplainedStall> _explained = [];

    public StallExplainer(RunAnalysis run)
    {
        (_run, _timeline) = (run, run.Timeline);
        var history = run.History;

        // The cluster has the time of one failover after each fault, undo or exit, and a node has its start.
        var actions = run.Disruptions;
        _firstSilence = run.Faults.Actions.Where(action => action.Kind.IsSilent).Min(action => (TimeSpan?)action.Requested);
        var upsets = actions.SelectMany(action => action.Effects, (_, effect) => new Span(effect.Sent, effect.Seen))
            .Concat(actions.Select(action => new Span(action.Requested, action.Requested)))
            .Concat(_timeline.Exits.Select(exit => new Span(exit.At, exit.At)));
        _failovers = [.. upsets.Select(upset => upset with { To = upset.To + run.FailoverAt(upset.To) })];

        List<TimeSpan> changes =
        [
            .. actions.SelectMany(action => action.Effects.Select(effect => effect.Effect).Append(action.Requested)),
            .. history.Others.Select(other => other.One).Where(ChangesState).Select(change => change.At),
            .. history.Of<NameResolved>().Select(name => name.At + LinkHealth.OldAddressLasts),
            .. run.ClientImpact.QuorumStalls.SelectMany(stall => new[] { stall.Span.From, stall.Span.To }),
            .. run.NodeHealth.Changes,
            .. _failovers.Select(failover => failover.To).Where(end => !_failovers.Exists(other => other.Contains(end))),
        ];
        changes.Sort();
        changes.ForEach(_changes.Add);
    }

    /// <remarks>The answer is kept, because it is asked again for each undo within the stall.</remarks>
    public ExplainedStall Explain(Stall stall) => _explained.GetOrAdd(stall, ExplainAnew);

    private ExplainedStall ExplainAnew(Stall stall)
    {
        var (span, path) = (stall.Span, new RequestPath(_run, stall));
        var ordinary = stall.Timeouts?.OrdinaryFailover(_run, span.From) ?? _run.ElectionAt(span.From);

        var pieces = Sharpen(Cut(path, span), Blur + (stall.Timeouts?.Interval ?? TimeSpan.Zero));

        // A client may still wait for what was in its way before this stall began.
        var causes = pieces is [{ IsExplained: false }, ..] ? LastCauses(path, new Span(span.From - ordinary, span.From)) : [];
        var waits = new ClientWaits(_run, stall, path);
        var explained = new List<StallPiece>();
        foreach (var piece in pieces)
        {
            if (piece.IsExplained)
            {
                causes.Add(piece);
            }

            var wait = piece.IsExplained || piece.Blocker.IsLasting || stall.IsOfService
                ? null
                : waits.Of(piece.Span, causes.LastOrDefault(), LastUnresponsive(causes));
            explained.Add(piece with { Blocker = wait ?? WithHint(piece) });
        }

        // The request timeout is the client's share. It doesn't give the cluster more time to stay broken.
        var result = new ExplainedStall(stall, explained, ordinary);
        var ofCluster = ordinary - (stall.Timeouts is { } client ? client.Request.In(client.Settings) : TimeSpan.Zero);
        return result.TimeOf(BlockerKind.Broken) > ofCluster ? result with { Ordinary = ofCluster } : result;
    }

    // A busy machine delays anything a little, so it is only a hint.
    private Blocker WithHint(StallPiece piece) =>
        piece.Blocker.Text.Length == 0 && _timeline.Starvation.Of(piece.Span.From, piece.Span.To) > piece.Span.Length / 2
            ? piece.Blocker with { Text = "The history shows no broken node or link, but the machine was short of CPU or disk." }
            : piece.Blocker;

    private static bool ChangesState(HistoryEvent happened) => happened
        is NodeProcess or MemberRole or BrokerRegistration or ControllerSeen or NameResolved
        or StartRefused or MembersChanged or MetadataMoved or TopicLaidOut or ServiceFault or ServiceProcess or GroupChanged
        or FetchSourceChanged or RateChanged;

    private static Trouble? LastUnresponsive(List<StallPiece> causes) => causes
        .Select(piece => piece.Blocker.Troubles.FirstOrDefault(trouble => trouble.IsSilent))
        .LastOrDefault(trouble => trouble is not null);

    private IEnumerable<Span> PartsOf(RequestPath path, Span span)
    {
        var ofPartitions = path.Partitions
            .SelectMany(partition => _timeline.StatesAfter(partition, span.From).TakeWhile(state => state.At < span.To));
        var cuts = _changes.Between(span.From, span.To).Concat(ofPartitions.Select(state => state.At));
        return span.CutAt(cuts).Where(part => part.Length > TimeSpan.Zero);
    }

    /// <summary>The causes in a time, in order, from the last one that left requests without an answer, or else only the last.</summary>
    private List<StallPiece> LastCauses(RequestPath path, Span span)
    {
        var latestFirst = PartsOf(path, span).Where(part => part.To > _timeline.Began).Reverse()
            .Select(part => new StallPiece(part, BlockerAt(path, part.Middle)));
        var causes = new List<StallPiece>();
        foreach (var cause in latestFirst.Where(piece => piece.IsExplained))
        {
            causes.Insert(0, cause);
            var mayFollowSilence = _firstSilence <= cause.Span.From;
            if (!mayFollowSilence || LastUnresponsive([cause]) is not null)
            {
                break;
            }
        }

        return causes;
    }

    private List<StallPiece> Cut(RequestPath path, Span span)
    {
        var pieces = new List<StallPiece>();
        foreach (var part in PartsOf(path, span))
        {
            var piece = new StallPiece(part, BlockerAt(path, part.Middle));
            if (pieces is [.., { IsExplained: false } last] && !piece.IsExplained)
            {
                pieces[^1] =
                    new(last.Span with { To = part.To }, last.Blocker.Text.Length > 0 ? last.Blocker : piece.Blocker);
            }
            else
            {
                pieces.Add(piece);
            }
        }

        return pieces;
    }

    private Blocker BlockerAt(RequestPath path, TimeSpan at)
    {
        var blocker = _run.Origins.Trace(path.At(at) ?? Blocker.Unexplained, path.Stall, at);
        var isOverdue = blocker.Kind == BlockerKind.Failover && !_failovers.Exists(failover => failover.Contains(at));
        return isOverdue
            ? blocker.After(Overdue, Overdue) with { Kind = BlockerKind.Unexplained, Remedy = () => null }
            : blocker;
    }

    /// <summary>Gives each gap that is too short to measure to the cause that follows it.</summary>
    private static List<StallPiece> Sharpen(List<StallPiece> pieces, TimeSpan beforeFirst) =>
    [
        .. pieces.Select((piece, index) =>
        {
            var isBlur = !piece.IsExplained && index + 1 < pieces.Count
                && piece.Span.Length <= (index == 0 ? beforeFirst : Blur);
            return isBlur ? piece with { Blocker = pieces[index + 1].Blocker } : piece;
        }),
    ];
}
