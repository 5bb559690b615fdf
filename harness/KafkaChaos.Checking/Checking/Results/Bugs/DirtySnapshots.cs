using System.Globalization;
using System.Text.RegularExpressions;
using KafkaChaos.Histories;

namespace KafkaChaos.Checking;

/// <summary>Finds ZOOKEEPER-1549: a truncation cuts a server's log, but not its snapshot, which it then loads again.</summary>
/// <remarks>
/// Here, a <i>carrier</i> is a server that read a snapshot beyond the zxid to which it had just truncated. It stays one
/// until a leader sends it a snapshot. Once it leads, it gives everybody its digests, and its tree to those that need a
/// snapshot.
/// <para>The bug is named only if no acknowledged write is lost, if only carriers find wrong digests until one leads,
/// and if the servers differ only by writes that the truncation should have undone. A session's
/// reads may contradict each other only by a value from before the truncation that was never acknowledged, and
/// only a carrier's next watch for children may fail to fire.</para>
/// </remarks>
internal sealed class DirtySnapshots(Trial trial)
{
    private readonly List<LogLine> _catchUps = CatchUps.All(trial.History);

    private List<Carrier> Carriers => field ??= [.. _catchUps.Select(CarrierAfter).OfType<Carrier>()];

    private static Regex Zxid => field ??= new(@"(?:leader 0x|/snapshot\.)([0-9a-f]{1,16})\b");

    public BugSighting? Find(Fact fact)
    {
        var mayFit = fact switch
        {
            SessionReadsFact reads => reads.Contradicting.All(Explains),
            WatchesFact watches => watches.Misses.All(Explains),
            _ => fact is InvariantsFact or ZnodeAgreementFact,
        };
        if (!mayFit || Carriers is not [var first, ..] || !ExplainsAll())
        {
            return null;
        }

        var step = trial.Faults.Steps.LastOrDefault(taken =>
            taken.Requested < first.Span.From && !taken.Kind.IsUndo && taken.Nodes.Contains(first.Node))?.Step;
        var how = $"{first.Node} truncated its log, and then loaded a snapshot that had those uncommitted writes.";
        return new(first.Node, first.Span.From, how, step is null ? [] : [step.Value]);
    }

    private bool ExplainsAll() =>
        KeptData.ByVoters(trial)
        && !ZnodeLoss.Check(trial).Any(found => found.Verdict == Verdict.Failed)
        && Invariants.Check(trial).SelectMany(found => found.Reports).All(Explains)
        && ZnodeAgreement.Check(trial).All(trees =>
            trees.Compared.Differences.Count(znode => IsUncommitted(znode, trees)) == trees.Compared.Differing);

    private bool Explains(LogLine report) => WrongDigest.In(report) is { } digest && Carriers.Exists(carrier =>
        digest.Zxid > carrier.Kept
        && (report.At >= carrier.Led || (carrier.Node == report.Node && carrier.Span.Contains(report.At))));

    // A parent that has counted an uncommitted child doesn't note the next one as a change.
    private bool Explains(WatchesRestored miss) => miss.Missed is [WatchKind.Children] && Carriers.Exists(carrier =>
        carrier.Span.Contains(miss.At)
        && trial.History.Of<WatchesRestored>()
            .FirstOrDefault(turn => turn.Server == carrier.Node && turn.At > carrier.Span.From) == miss);

    // A read that is older than what its session knew has another cause, unless that knowledge was wrong.
    private bool Explains(ContradictingRead found) =>
        (!found.Known.IsOfWrite && ShowsUncommitted(found.Read.Session, found.Known))
        || (!found.WentBack && ShowsUncommitted(found.Read.Session, ZnodeView.Of(found.Read)));

    private bool ShowsUncommitted(string? session, ZnodeView read) => Carriers.Exists(carrier =>
        (session is null || session == carrier.Node)
        && carrier.Span.Contains(read.At)
        && trial.History.Of<QuorumWrite>().Any(write =>
            (write.Session, write.Sequence, write.Outcome) == (session, read.Sequence, Outcome.Unknown)
            && write.Invoked < carrier.Span.From));

    private bool IsUncommitted(ZnodeDifference znode, ZnodeAgreementFact trees)
    {
        var sources = Carriers.FindAll(carrier => znode.Mzxid > carrier.Kept && znode.Mzxid <= carrier.Loaded);
        var copies = trees.ReadNodes.ToLookup(
            node => sources.Exists(carrier => HasTreeOf(node, carrier)), znode.Copies.GetValueOrDefault);
        return copies[true].Distinct().ToList() is [not null]
            && copies[false].Distinct().ToList() is [var sound]
            && (sound is not null || (znode.Acknowledged != true && sources.Exists(carrier => znode.Czxid > carrier.Kept)));
    }

    private bool HasTreeOf(string node, Carrier carrier) =>
        SnapshotsSentTo(node).LastOrDefault() is { } sent && sent.At > carrier.Span.From
            ? sent.At >= carrier.Led
            : node == carrier.Node;

    /// <returns>Null unless it is a truncation that the server's snapshot has undone.</returns>
    private Carrier? CarrierAfter(LogLine catchUp)
    {
        if (catchUp.Sign != LogSign.CatchUpByTruncation)
        {
            return null;
        }

        // A later start reads a snapshot, too, which may rightly be newer.
        var later = trial.History.Of<LogLine>().Where(line => line.Node == catchUp.Node && line.At > catchUp.At).ToList();
        var read = later.Where(line => line.Sign == LogSign.SnapshotRead).MinBy(line => line.At);
        if (read is null
            || trial.Timeline.Exits.Any(exit => exit.Node == read.Node && exit.At > catchUp.At && exit.At < read.At)
            || (ZxidIn(catchUp), ZxidIn(read)) is not ({ } kept, { } loaded)
            || loaded <= kept)
        {
            return null;
        }

        var healed = SnapshotsSentTo(read.Node).FirstOrDefault(sent => sent.At > read.At)?.At ?? TimeSpan.MaxValue;
        var led = later.Where(line => line.Sign == LogSign.ElectionWon && line.At < healed).Min(line => (TimeSpan?)line.At);
        return new(read.Node, new(read.At, healed), kept, loaded, led);
    }

    private IEnumerable<LogLine> SnapshotsSentTo(string node) =>
        _catchUps.Where(line => line.Node == node && line.Sign == LogSign.CatchUpBySnapshot);

    private static long? ZxidIn(LogLine line) => Zxid.Match(line.Text) is { Success: true } found
        ? long.Parse(found.Groups[1].ValueSpan, NumberStyles.HexNumber, CultureInfo.InvariantCulture)
        : null;

    /// <param name="Node">The server.</param>
    /// <param name="Span">While it had the uncommitted writes.</param>
    /// <param name="Kept">The zxid to which it truncated its log.</param>
    /// <param name="Loaded">The zxid of its snapshot.</param>
    /// <param name="Led">When it first won an election in that time; null if it never did.</param>
    private sealed record Carrier(string Node, Span Span, long Kept, long Loaded, TimeSpan? Led);
}
