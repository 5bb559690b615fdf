using System.Globalization;
using System.Text.RegularExpressions;
using KafkaChaos.Histories;
using KafkaChaos.Model;

namespace KafkaChaos.Tests.Outages;

/// <summary>Reads one line of a timeline as a person would, and looks for it in the events. An unknown line is not true.</summary>
/// <param name="blur">How much later than its line an event may be.</param>
internal sealed class LineOracle(RawRun run, TimeSpan at, string text, TimeSpan blur)
{
    private static readonly TimeSpan Merged = TimeSpan.FromSeconds(3);
    private static readonly TimeSpan Rounding = TimeSpan.FromMilliseconds(51);

    // The longest come first, because one may begin with another.
    private static readonly string Deeds = string.Join('|', FaultKind.All.Select(kind => kind.Did).OrderByDescending(did => did.Length));

    private static readonly (Regex Form, Func<LineOracle, string[], bool> IsTrue)[] Forms =
    [
        (new(@"^(.+) (left|joined) the ISR of (.+)$"), (line, part) =>
            line.ChangedIsr(part[1], part[2] == "joined", part[3])),
        (new(@"^(.+) (?:took over|became the leader of|led) (\S+/\d+|\d+ partitions)"), (line, part) =>
            line.Leads(part[1], part[2])),
        (new(@"^(.+) went to (.+), which no longer ran$"), (line, part) => line.Leads(part[2], part[1], isDown: true)),
        (new(@"^(.+) had no leader$"), (line, part) => line.Leads("broker -1", part[1])),
        (new(@"^[Ss]tep \d+ moved "), (line, _) =>
            line.Run.All<LeadersElected>().Any(election => line.IsNow(election.Sent))),
        (new(@"election moved (.+) back to (.+)$"), (line, part) => line.Leads(part[2], part[1])),
        (new(@"^(\S+) (?:became the quorum's leader(?: again)?|leads the quorum)$"), (line, part) => line.LeadsQuorum(part[1])),
        (new(@"^(\S+) is the controller$"), (line, part) =>
            line.Saw<ControllerSeen>(seen => line.Run.NameOf(seen.Broker ?? -1) == part[1])),
        (new(@"^(.+?) (?:exited|refused to start(?: on the damaged files)?)(?: (\d+) times)?(?: by (\S+) s)?"), (line, part) =>
            line.Exited(part[1], part[2], part[3])),
        (new(@"^(.+?) logged "".*"" ([\d,]+) times(?: by (\S+) s)?$"), (line, part) =>
            line.Logged(part[1], part[2], part[3])),
        (new(@"^KafkaChaos restarted (\S+)$"), (line, part) =>
            line.Saw<NodeProcess>(process => process.Node == part[1] && process.Change == ProcessChange.Started)),
        (new(@"^(\S+) hung, "), (line, part) => line.Saw<BrokerHung>(hung => hung.Node == part[1])),
        (new(@"^(\S+) was ready, "), (line, part) => line.Run.IsReady(line.Run.Topology.NodeNamed(part[1]), line.Now)),
        (new(@"erased the old metadata of (.+)$"), (line, part) => line.Erased(part[1])),
        (new(@"replaced the failed client"), (line, _) =>
            line.Saw<ClientStarted>(client => client.Kind == ClientKind.Producer)),
        (new(@"^(?:step \d+ set|The rate of) (\S+) (?:to|is now) "), (line, part) =>
            line.Saw<RateChanged>(rate => rate.Producer == part[1])),
        (new(@"^[Aa]fter the grace period, step \d+ killed (.+)$"), (line, part) =>
            line.Covers(part[1], line.Run.Topology.Nodes.Select(node => node.Name).Where(node => line.Run.IsDown(node, line.Now)))),
        (new($@"^(?:step \d+|KafkaChaos) ({Deeds}|\S+ began on) (.+?)(?: from (.+)| (?:by|to|with|toward) .*|, (?:with|because|but) .*)?$"),
            (line, part) => line.Did(part[1], part[2], part[3])),
        (new(@"^the quorum took writes again$"), (line, _) => line.Saw<QuorumWrite>(write => write.Outcome == Outcome.Ok)),
        (new(@"^the quorum was lost(?: \d+ times by \S+ s)?$"), (line, _) => !line.Run.All<QuorumWrite>().Any(write =>
            write.Outcome == Outcome.Ok && write.Invoked > line.Now && write.At < line.Now + TimeSpan.FromSeconds(1))),
        (new(@"(\S+/\d+) (?:took writes again|was answered)$|writing is back"), (line, part) => line.Wrote(part[1])),
        (new(@"^Writing stops"), (line, _) => !line.Run.All<SendOperation>().Any(send =>
            send.Outcome == Outcome.Ok && (send.At - line.Now).TotalSeconds is > 0.1 and < 1)),
        (new(@"got the delayed records of (\S+)$"), (line, part) =>
            line.Saw<ConsumedRecord>(got => $"{got.Topic}/{got.Partition}" == part[1])),
        (new(@"^(\S+) committed again$"), (line, part) =>
            line.Saw<GroupCommit>(commit => commit.Group == part[1] && commit.Outcome == Outcome.Ok)
            || line.Saw<OffsetCommitted>(commit => commit.Group == part[1])),
        (new(@"passed on the delayed input$"), (line, _) => line.Saw<ServiceOutput>(_ => true)),
        (new(@"when the (?:load|run) ended$"), (line, _) =>
            !line.Run.All<FaultRequested>().Any(request => request.At > line.Now)),
        (new(@"^The (load|final read) begins$"), (line, part) =>
            line.Saw<PhaseBegan>(began => began.Phase == (part[1] == "load" ? Phase.Load : Phase.FinalRead))),
        (new(@"^(.+): the (.+) is under way$"), (line, part) =>
            line.Saw<FaultRequested>(request => FaultKind.Of(request.Fault).Noun == part[2] && line.Covers(part[1], request.Nodes))),
        (new(@": the .+ is done$"), (line, _) => line.Run.All<FaultApplied>().Any(applied => line.IsNow(applied.Seen))),
        (new(@"was cut off from (\S+)$|^(\S+) was within reach"), (line, part) =>
            line.Saw<ServiceFault>(fault => part.Contains(fault.Instance))),
        (new(@"^(The whole cluster|(?:Site |Zone )?(?:\S+, )*\S+) \S+ (.+)$"), (line, part) =>
            line.Underwent(part[1], part[2])),
    ];

    private RawRun Run => run;

    private TimeSpan Now => at + blur;

    public bool IsTrue() => Array.Find(Forms, known => known.Form.IsMatch(text)) is ({ } form, var isTrue)
        && isTrue(this, [.. form.Match(text).Groups.Values.Select(part => part.Value)]);

    private static double Number(string digits) => double.Parse(digits, CultureInfo.InvariantCulture);

    /// <returns>Null unless the words count things, as <c>all 3 brokers</c> does.</returns>
    private static int? CountIn(string words) =>
        Regex.Match(words, @"^(?:all )?(\d+) ") is { Success: true } count ? (int)Number(count.Groups[1].Value) : null;

    private bool IsNow(TimeSpan time) => time >= at && time <= Now;

    private bool Saw<T>(Func<T, bool> matches)
        where T : HistoryEvent => run.All<T>().Any(seen => IsNow(seen.At) && matches(seen));

    private TimeSpan Until(string seconds) => seconds.Length == 0 ? Now + (2 * Rounding) : TimeSpan.FromSeconds(Number(seconds)) + Rounding;

    /// <summary>Whether all that the words name are among these, or as many as they count.</summary>
    private bool Covers(string words, IEnumerable<string> actual) =>
        CountIn(words) is { } count ? actual.Distinct().Count() >= count : NamesIn(words) is [_, ..] names && names.TrueForAll(actual.Contains);

    private List<string> NamesIn(string words)
    {
        var names = Regex.Split(Regex.Replace(words, "^([Ss]ite|[Zz]one)s? ", ""), ", | and ");
        var zones = words.Split(' ')[0] switch
        {
            "The" => run.Topology.Zones,
            "site" or "sites" or "Site" => run.Topology.Zones.Where(zone => names.Contains(zone.Domain)),
            "zone" or "zones" or "Zone" => run.Topology.Zones.Where(zone => names.Contains(zone.Name)),
            _ => run.Topology.Zones.Where(zone => words == zone.Domain || words == zone.Name),
        };
        var nodes = run.Topology.Nodes.Where(node => zones.Any(zone => zone.Name == node.Zone)).ToList();

        // A place means its members, unless it has none yet, or none any more.
        var members = run.Last<MembersChanged>(at, _ => true)?.Nodes;
        var meant = nodes.FindAll(node => members?.Contains(node.Name) ?? !node.IsSpare) is [_, ..] present ? present : nodes;
        return meant.Count == 0 ? [.. names] : meant.ConvertAll(node => node.Name);
    }

    /// <summary>The state of each partition at the line's time, with each state that it had just before.</summary>
    private IEnumerable<(string Name, PartitionState Before, PartitionState After)> Changes() =>
        from states in run.Partitions
        let past = states.TakeWhile(state => state.At <= Now).ToList()
        from change in past.Zip(past.Skip(1))
        where change.Second.At >= at - Merged
        select (states.Key, change.First, past[^1]);

    private bool Leads(string brokers, string partitions, bool isDown = false)
    {
        var elected = Changes().Where(change => change.Before.Leader != change.After.Leader)
            .Select(change => (change.Name, Leader: run.NameOf(change.After.Leader)))
            .Where(change => run.IsDown(change.Leader, Now) == isDown)
            .Where(change => CountIn(brokers) is not null || NamesIn(brokers).Contains(change.Leader))
            .ToList();
        return Covers(brokers, elected.Select(change => change.Leader)) && Covers(partitions, elected.Select(change => change.Name));
    }

    // A migration makes the controllers the quorum, with the leader that they have.
    private bool LeadsQuorum(string node) =>
        Saw<MemberRole>(role => role.Node == node && role.Mode is MemberMode.Leader or MemberMode.Standalone)
        || (Saw<MetadataMoved>(_ => true) && run.Last<MemberRole>(Now, role => role.Node == node)?.Mode == MemberMode.Leader);

    private bool ChangedIsr(string brokers, bool hasJoined, string partitions) => Covers(
        brokers,
        from change in Changes()
        from broker in hasJoined ? change.After.InSync.Except(change.Before.InSync) : change.Before.InSync.Except(change.After.InSync)
        group change.Name by broker into own
        where Covers(partitions, own)
        select run.NameOf(own.Key));

    private bool Exited(string nodes, string times, string until)
    {
        var exits = run.All<NodeProcess>().Where(process => process.Change == ProcessChange.Exited).Select(exit => (exit.Node, exit.At))
            .Concat(run.All<ServiceProcess>().Where(process => process.Change == ServiceChange.Exited).Select(exit => (Node: exit.Instance, exit.At)))
            .Where(exit => exit.At >= at && exit.At <= Until(until))
            .ToList();
        var restart = Regex.Match(text, @"restarted \w+(?: within (\S+) s)?$");
        var delay = restart.Groups[1].Success ? Until(restart.Groups[1].Value) : TimeSpan.FromSeconds(1);
        var told = exits.Where(exit => !restart.Success
            || run.Last<NodeProcess>(exit.At + delay, seen => seen.Node == exit.Node && seen.Change == ProcessChange.Started)?.At > exit.At);
        return exits.Exists(exit => IsNow(exit.At)) && exits.Count >= Number($"0{times}") && Covers(nodes, told.Select(exit => exit.Node));
    }

    private bool Logged(string nodes, string times, string until)
    {
        var errors = run.All<RepeatedError>().Where(error => error.At >= at && error.Until <= Until(until)).ToList();
        return errors.Sum(error => error.Count) >= Number(times) && Covers(nodes, errors.Select(error => error.Node));
    }

    private bool Wrote(string partition) =>
        Saw<SendOperation>(send => send.Outcome == Outcome.Ok && (partition.Length == 0 || $"{send.Topic}/{send.Partition}" == partition))
        || Saw<TransactionEnded>(_ => true);

    private bool Erased(string nodes) => Saw<VoterErased>(_ => true)
        && Covers(nodes, run.All<VoterErased>().Where(erased => erased.At <= Now).Select(erased => erased.Node));

    private bool Did(string deed, string nodes, string others) => run.All<FaultRequested>().Any(request =>
        deed == $"({FaultKind.Of(request.Fault).Key}) began on"
            ? IsNow(request.At) && Covers(nodes, request.Nodes)
            : deed == FaultKind.Of(request.Fault).Did && TookEffect(request, nodes)
                && (request.Others is null || Covers(others, request.Others)));

    /// <summary>Whether the last of the nodes got the fault within a second from the line's time.</summary>
    private bool TookEffect(FaultRequested request, string nodes)
    {
        var effects = EffectsOf(request)
            .Where(effect => request.Nodes.Contains(effect.Node) && effect.At <= Now + TimeSpan.FromSeconds(1))
            .ToList();
        return request.At <= Now
            && effects.Exists(effect => effect.At >= at - Rounding)
            && Covers(nodes, effects.Select(effect => effect.Node));
    }

    private IEnumerable<(string Node, TimeSpan At)> EffectsOf(FaultRequested request)
    {
        var proofs = run.All<FaultApplied>().Where(proof => (proof.Step, proof.Fault) == (request.Step, request.Fault))
            .Select(proof => (proof.Node, proof.Effect));
        return request.Fault switch
        {
            Fault.Wipe => run.All<FaultRequested>().Where(part => part.Step == request.Step && part.Fault.IsUndo())
                .SelectMany(start => start.Nodes, (start, node) => (node, start.At)),
            Fault.RebuildQuorum => run.All<QuorumRebuilt>()
                .SelectMany(_ => request.Nodes, (done, node) => (node, done.At)),
            Fault.Start or Fault.PowerOn or Fault.HardRestart => run.All<NodeProcess>()
                .Where(process => process.Change == ProcessChange.Started && process.At >= request.At)
                .Select(process => (process.Node, process.At))
                .Concat(proofs),
            _ => proofs,
        };
    }

    /// <param name="deed">Without its first word, which has a plural.</param>
    private bool Underwent(string subject, string deed)
    {
        return Saw<ServiceFault>(fault => fault.Instance == subject && IsDeed(fault.Fault))
            || run.All<FaultRequested>().Any(request => IsDeed(request.Fault) && TookEffect(request, subject));

        bool IsDeed(Fault fault) =>
            !FaultKind.Of(fault).HasParts && deed.StartsWith(FaultKind.Of(fault).Done.Split(' ', 2)[^1], StringComparison.Ordinal);
    }
}
