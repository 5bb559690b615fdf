using KafkaChaos.Histories;
using KafkaChaos.Model;

namespace KafkaChaos.Checking;

/// <summary>The longest time without an acknowledgement of each producer in each partition, from the load's begin to its end; a partition that stays silent is not overlooked.</summary>
internal sealed class Availability : IChecker
{
    private const string Property = "availability";

    private static readonly (Lot Lot, string Those, string This)[] Lots =
    [
        (Lot.LostLeader, "that lost their leader", "which lost its leader,"),
        (Lot.LostFollower, "that lost a follower", "which lost a follower,"),
        (Lot.Untouched, "that lost no replica", "which lost no replica,"),
    ];

    private static readonly Reason NotWritten = new("Nothing shows that it could be written before, so nothing shows what the fault changed.", "Wait longer before the first step.");
    private static readonly Reason Idle = Reason.Overloaded("KafkaChaos gave its client nothing to send for a while, so the pause may be its own.");

    private enum Lot
    {
        LostLeader,
        LostFollower,
        Untouched,
    }

    public IEnumerable<Finding> Check(Trial trial)
    {
        if (trial.Scenario.Load is not { } load)
        {
            return [];
        }

        var timeline = Timeline.Of(trial);
        if (timeline.Began is not { } began)
        {
            return [FindingText.Inconclusive(Property, "The load never began.").For(RunCauses.Of(trial.History) ?? RunCauses.NoLoad)];
        }

        var ledger = Ledger.Of(trial.History);
        var bound = trial.Expect.UnavailableAtMost!.Value;
        var least = trial.Expect.UnavailableAtLeast!.Value;
        var fault = timeline.Strikes.Count > 0 ? timeline.Strikes[0].First : timeline.FirstFault ?? timeline.Ended;
        var casualties = Casualties.Of(trial);
        var objections = new PauseObjections();
        var outages = new OutageCauses(trial, timeline);
        var excuses = new List<Excuse>();
        var partitions = timeline.Partitions.Where(partition => load.Acknowledges(partition.Topic)).ToList();
        if (partitions.Count == 0)
        {
            return [FindingText.Inconclusive(Property, "No producer asks for acknowledgements.").For(new("With acks=0, nobody answers, so an outage does not show.", "Use acks=1 or acks=all."))];
        }

        var writers = new List<(PartitionWriter Writer, List<TimeSpan> Times, TimeSpan Ended)>();
        foreach (var partition in partitions)
        {
            var own = PartitionWriter.Of(partition, load, ledger);
            if (own.Count == 0)
            {
                objections.Add(Verdict.Inconclusive, partition.ToString(), "got no acknowledgement before the first fault", NotWritten);
            }

            // While the producers are flushed, only what has no outcome yet is still waited for.
            writers.AddRange(own.Select(writer => (writer, writer.Acknowledged(began, timeline.Ended), writer.LastOutcome > timeline.Ended ? timeline.Ended : writer.LastOutcome)));
        }

        var gaps = writers.Select(one => Longest(one.Writer, one.Times, began, one.Ended) with { Lot = LotOf(timeline, one.Writer.Partition) }).ToList();
        var limits = partitions.Select(partition => partition.Topic).Distinct().ToDictionary(topic => topic, topic => WaitLimits.OfProducers(trial, topic));
        var silences = writers.Select(one => Silences(one.Writer, one.Times, began, one.Ended, Shorter(least, limits[one.Writer.Partition.Topic].Usual), fault)).ToList();
        var tried = InFlight.Of(trial, [.. silences.SelectMany(one => one)]);
        foreach (var ((writer, times, ended), own) in writers.Zip(silences))
        {
            if (times.Count == 0 || times[0] > fault)
            {
                objections.Add(Verdict.Inconclusive, writer.Name, "got no acknowledgement before the first fault", NotWritten);
            }

            if (times.Count > 0 && times[^1] <= fault && timeline.FirstFault is not null)
            {
                var due = writer.LastOutcome > fault;
                var blamed = due && own.TrueForAll(one => one.From != times[^1] || tried[one].Longest == one.To - one.From);
                var fallen = casualties.Between(times[^1], ended);
                objections.Add(blamed && fallen is null && timeline.HadTime(fault, bound) ? Verdict.Failed : Verdict.Inconclusive, writer.Name, due ? $"got no acknowledgement after the first fault{(fallen is null ? "" : $", but {fallen}")}" : "had no record due after the first fault",
                    blamed && fallen is null ? outages.OfClient(writer.Partition, writer.Load.Acks, fault + bound)
                        : casualties.Of(times[^1], ended) ?? RunCauses.Of(trial.History) ?? (due ? Idle : new("Nothing was written after the fault, so an outage would not show.", "Wait longer after the fault, or raise the rate.")),
                    ended - times[^1]);
            }

            // A client that cannot keep to its schedule gives what was due long ago, to the end.
            var early = timeline.Recovering - TimeSpan.FromSeconds(Math.Max(5, 3 * load.IntervalOn(trial.Scenario.Topology).TotalSeconds));
            if (writer.LastOutcome < early)
            {
                objections.Add(Verdict.Inconclusive, writer.Name, $"was given its last record at {FindingText.Seconds(writer.LastInvoked)}, before the load's end", Idle);
            }

            var limit = limits[writer.Partition.Topic];
            foreach (var silence in own.Where(_ => times.Count > 0))
            {
                // Records that stand in the client behind those of another topic may wait for as long as that topic.
                var (whole, parts) = (new Span(silence.From, silence.To), tried[silence]);
                var behind = limits.Where(one => writer.Load.Writes(one.Key)).Select(one => one.Value).ToList();
                var broken = Worst(parts.Own, limit.Of) ?? Worst(parts.All, (from, to) => behind.Max(one => one.Of(from, to)));
                if (broken is null && (whole.Length <= limit.Of(whole.From, whole.To) || parts.Longest == whole.Length))
                {
                    continue;
                }

                var allowed = broken?.Allowed ?? limit.Of(whole.From, whole.To);
                var pause = $"paused for {FindingText.Seconds(whole.Length)} (limit {FindingText.Seconds(allowed)}{(allowed < bound && allowed == limit.Usual ? ", as no fault explains it" : "")})";
                if (casualties.Between(silence.From, silence.To) is { } fallen)
                {
                    objections.Add(Verdict.Inconclusive, writer.Name, $"{pause}, but {fallen}", casualties.Of(silence.From, silence.To));
                }
                else if (broken is null)
                {
                    objections.Add(Verdict.Inconclusive, writer.Name, $"{pause}, but for all but {FindingText.Seconds(parts.Longest)} of it KafkaChaos had sent nothing", Idle);
                }
                else if ((silence.To < ended || !timeline.SeenThrough) && timeline.Starvation.ExcuseOf(broken.Value.Part.From, broken.Value.Part.To, allowed) is { } excuse)
                {
                    // Nothing excuses an acknowledgement that never came, unless the run broke off before it could.
                    excuses.Add(excuse);
                    objections.Add(Verdict.Inconclusive, writer.Name, pause, excuse.Reason, whole.Length);
                }
                else
                {
                    var cause = outages.OfClient(writer.Partition, writer.Load.Acks, broken.Value.Part.From + allowed) ?? LimitCauses.Of(trial, "expect.producer.unavailable-at-most", expect => expect.UnavailableAtMost, whole.Length);
                    objections.Add(Verdict.Failed, writer.Name, pause, cause, whole.Length);
                }
            }
        }

        if (gaps.Count > 0 && gaps.Max(gap => gap.Length) < least)
        {
            objections.Add(timeline.SeenThrough ? Verdict.Failed : Verdict.Inconclusive, "No partition", $"paused for at least {FindingText.Seconds(least)}", timeline.SeenThrough ? null : RunCauses.Of(trial.History));
        }
        else if (least > TimeSpan.Zero && tried.Values.Select(one => one.Longest).DefaultIfEmpty().Max() < least)
        {
            objections.Add(Verdict.Inconclusive, "No partition", $"paused for {FindingText.Seconds(least)}, not counting times in which KafkaChaos had sent nothing", Idle);
        }

        var figures = gaps.SelectMany(gap => new[]
        {
            FindingText.Figure($"{gap.Writer.Name} unavailable", gap.Length),
            FindingText.Figure($"{gap.Writer.Name} until the first", gap.Leading),
            FindingText.Figure($"{gap.Writer.Name} after the last", gap.Following),
        }).ToList();
        figures.AddRange(Excuse.FiguresOf(objections.Verdict, excuses));
        foreach (var (lot, words) in Lots.Select(one => (one.Lot, one.Those)))
        {
            var group = gaps.Where(gap => gap.Lot == lot).ToList();
            if (group.Count > 0)
            {
                var worst = group.MaxBy(gap => gap.Length)!;
                figures.Add(FindingText.Figure($"longest of those {words}", worst.Length));
            }
        }

        var longest = gaps.Select(gap => gap.Length).DefaultIfEmpty().Max();
        var told = objections.Sentence
            ?? StandstillText.OfProducers(trial)
            ?? (gaps.Count > 0 ? Describe(trial, gaps.MaxBy(gap => gap.Length)!, bound) : "No record was sent that asked for an acknowledgement.");
        return [FindingText.Found(objections.Verdict, Property, told, figures, Examples.Of(trial.History, "delivery reports", [.. gaps.OrderByDescending(gap => gap.Length).Take(Finding.MostEvidence).Select(Shown)]))
            .Against(longest, bound).For(objections.Reason)];
    }

    private static string Describe(Trial trial, Gap longest, TimeSpan limit)
    {
        const string Timeout = "socket.timeout.ms";
        var producer = longest.Writer.Load.Name;
        var whose = trial.Scenario.Load!.Producers.Count > 1 ? $" Producer {producer} waited longest." : "";

        // A broker that falls silent closes no connection, so the client notices only by its own timeouts.
        var isAfterSilence = Timeline.Of(trial).Strikes.Any(loss =>
            loss.Requested.Fault.IsSilent() && (longest.From - loss.First).Duration() < longest.Length);
        var client = trial.History.Of<ClientStarted>().FirstOrDefault(started => started.Client == producer);
        var setting = isAfterSilence && client?.Settings.GetValueOrDefault(Timeout) is { } value
            ? $" The pause depends on the client's {Timeout} ({value})."
            : "";
        return $"Writing to a partition paused for up to {FindingText.Limited(longest.Length, limit)}.{whose}{setting}";
    }

    /// <summary>The part that is furthest beyond the longest that it may last; null where none is.</summary>
    private static (Span Part, TimeSpan Allowed)? Worst(IReadOnlyList<Span> parts, Func<TimeSpan, TimeSpan, TimeSpan> allowed)
    {
        var worst = parts.Select(part => (Part: part, Allowed: allowed(part.From, part.To))).MaxBy(one => one.Part.Length - one.Allowed);
        return worst.Part.Length > worst.Allowed ? worst : null;
    }

    // Of one that is not zero.
    private static TimeSpan Shorter(TimeSpan one, TimeSpan other) => one > TimeSpan.Zero && one < other ? one : other;

    private static Flaw Shown(Gap gap)
    {
        var text = $"{gap.Writer.Name}, {Lots.Single(one => one.Lot == gap.Lot).This} had no acknowledgement for {FindingText.Seconds(gap.Length)}{(gap.Trailing ? ", up to the end of the load" : "")}";
        var until = gap.From + gap.Length;
        return new Flaw(gap.From, text, [.. gap.Writer.MarksOf(gap.From), .. gap.Writer.MarksOf(until)]) { Until = until };
    }

    /// <summary>Those that are longer than a bound, and the last where it began before the first fault.</summary>
    private static List<Silence> Silences(PartitionWriter writer, List<TimeSpan> times, TimeSpan began, TimeSpan ended, TimeSpan bound, TimeSpan fault) =>
        [.. times.Prepend(began).Zip(times.Append(ended), (from, to) => new Silence(writer, from, to)).Where(one => one.To - one.From >= bound || (one.To == ended && one.From <= fault && one.To > one.From))];

    private static Gap Longest(PartitionWriter writer, List<TimeSpan> times, TimeSpan began, TimeSpan ended)
    {
        var longest = new Gap(writer, began, TimeSpan.Zero, false, Lot.Untouched, times.Append(ended).First() - began, ended - times.Prepend(began).Last());
        var last = began;
        foreach (var at in times.Append(ended))
        {
            if (at - last > longest.Length)
            {
                longest = longest with { From = last, Length = at - last };
            }

            last = at;
        }

        return longest with { Trailing = longest.From + longest.Length == ended };
    }

    private static Lot LotOf(Timeline timeline, PartitionName partition)
    {
        var lot = Lot.Untouched;
        foreach (var kill in timeline.Strikes)
        {
            var killed = timeline.BrokersOf(kill);
            var state = timeline.StateAt(partition, kill.Requested.At);
            if (state is not null && killed.Contains(state.Leader))
            {
                return Lot.LostLeader;
            }

            if ((partition.Replicas ?? state?.InSync ?? []).Any(killed.Contains))
            {
                lot = Lot.LostFollower;
            }
        }

        return lot;
    }

    private sealed record Gap(PartitionWriter Writer, TimeSpan From, TimeSpan Length, bool Trailing, Lot Lot, TimeSpan Leading, TimeSpan Following);
}
