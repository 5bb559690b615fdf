using KafkaChaos.Histories;
using KafkaChaos.Model;

namespace KafkaChaos.Checking;

/// <summary>Every partition whose leader was killed has a live leader at a higher epoch in time, and every partition has a live leader at the end.</summary>
internal sealed class Leaders : IChecker
{
    private const string Property = "leaders";

    public IEnumerable<Finding> Check(Trial trial)
    {
        var timeline = Timeline.Of(trial);
        if (timeline.Partitions.Count == 0)
        {
            yield break;
        }

        // From outside, a stop is seen when the leaders have moved.
        foreach (var kill in timeline.Strikes.Where(kill => !trial.History.IsWatched && timeline.BrokersOf(kill).Count > 0))
        {
            yield return Check(trial, timeline, kill);
        }

        yield return LeadersAtEnd.Check(trial, timeline);
    }

    private static Finding Check(Trial trial, Timeline timeline, NodeLoss kill)
    {
        var bound = trial.Expect.LeadersElectedWithin!.Value;
        var killed = timeline.BrokersOf(kill);
        var before = timeline.Partitions.Select(partition => (Partition: partition, State: timeline.StateAt(partition, kill.Requested.At))).ToList();
        if (before.Where(one => one.State is null).Select(one => one.Partition).ToList() is { Count: > 0 } unseen)
        {
            return FindingText.Inconclusive(Property, $"KafkaChaos did not see who led {FindingText.List(unseen.Take(8).Select(one => one.ToString()))} before the {kill.Name}.", evidence: [kill.Shown]).For(RunCauses.Of(trial.History) ?? new("The observer of the metadata had not seen it yet.", "Wait longer before the first step."));
        }

        // A broker that is back before its session ends leads on, at the same epoch.
        var sessions = new Sessions(trial, timeline);
        var until = timeline.After(kill).FirstOrDefault()?.Requested.At ?? timeline.End;
        var orphans = before.Where(one => killed.Contains(one.State!.Leader)).ToList();
        var kept = orphans.RemoveAll(one => sessions.Stood(kill, timeline.NameOf(one.State!.Leader)) && timeline.StatesAfter(one.Partition, kill.Requested.At)
            .TakeWhile(state => state.At <= until).All(state => state.Leader == one.State.Leader && state.LeaderEpoch == one.State.LeaderEpoch));
        var survived = before.Count - orphans.Count;
        if (orphans.Count == 0 && kept > 0)
        {
            return FindingText.Passed(Property, $"The {kill.Name} was undone before its brokers lost their sessions, so all {FindingText.Count(survived, "partition")} kept their leaders.",
                [new("led through it", kept, "partitions"), new("kept their leader", survived, "partitions")]);
        }

        if (orphans.Count == 0)
        {
            if (timeline.Strikes.Any(other => other != kill && Orphans(timeline, other).Any()))
            {
                return FindingText.Passed(Property, $"The {kill.Name} hit no partition leader, so none of {FindingText.Count(before.Count, "partition")} needed a new one.", [new("kept their leader", survived, "partitions")]);
            }

            return FindingText.Inconclusive(Property, $"The {kill.Name} hit no partition leader, so this run did not test whether new ones are elected.", [new("kept their leader", survived, "partitions")],
                before.Select(one => On(timeline, one.State!, one.Partition, $"leader {timeline.NameOf(one.State!.Leader)}")).Prepend(kill.Shown)).For(new($"Every partition was led by another broker: {FindingText.List(before.Select(one => timeline.NameOf(one.State!.Leader)).Distinct())}.", $"Aim the step at a leader: leader-of: {before[0].Partition}."));
        }

        var verdict = Verdict.Passed;
        var slowest = new Bracket();
        var excuses = new List<Excuse>();
        var figures = new List<Figure> { new("lost their leader", orphans.Count, "partitions"), new("kept their leader", survived, "partitions") };
        var evidence = new List<Evidence> { kill.Shown };
        var bad = new List<string>();
        var doubts = new SortedSet<string>(StringComparer.Ordinal);
        var late = new List<(PartitionName Partition, TimeSpan Effect)>();
        var (proof, casualties) = (new BiteEvidence(trial, timeline), Casualties.Of(trial));
        var reinstated = 0;
        foreach (var (partition, old) in orphans)
        {
            var next = timeline.StatesAfter(partition, kill.Requested.At)
                .FirstOrDefault(state => state.Leader >= 0 && state.LeaderEpoch > old!.LeaderEpoch && timeline.IsUp(state.Leader, state.At));
            if (next is null && timeline.Reinstated(partition, killed, kill.Requested.At) is { } back)
            {
                var led = Bracket.From(kill.EffectOn(timeline.NameOf(old!.Leader)), back.Since, back.At);
                Take(partition, old, led);
                reinstated++;
                evidence.Add(new(back.At, timeline.SourcesAt(back.At).Registrations, $"{partition} is led by {timeline.NameOf(old.Leader)} at leader epoch {old.LeaderEpoch} as before: its brokers were back when a controller was elected, {led} after the kill") { On = [old] });
                continue;
            }

            if (next is null)
            {
                var had = timeline.HadTime(kill.EffectOn(timeline.NameOf(old!.Leader)), bound);
                Object(had ? Verdict.Failed : Verdict.Inconclusive, partition, old, had ? $"{partition} never got one" : $"{partition} had none when the run ended");
                evidence.Add(On(timeline, old, partition, $"leader {timeline.NameOf(old.Leader)} at leader epoch {old.LeaderEpoch}; no live one at a higher epoch after it"));
                continue;
            }

            var bracket = Bracket.From(kill.EffectOn(timeline.NameOf(old!.Leader)), next.Since, next.At);
            Take(partition, old, bracket);
            evidence.Add(new(next.At, timeline.SourcesAt(next.At).StateOf(partition), $"leader {timeline.NameOf(old.Leader)} at leader epoch {old.LeaderEpoch}, then {timeline.NameOf(next.Leader)} at {next.LeaderEpoch}, in sync [{string.Join(", ", next.InSync)}], {bracket} after the kill") { On = [old, next] });
        }

        figures.Add(FindingText.Figure("slowest", slowest.Most));
        figures.AddRange(Excuse.FiguresOf(verdict, excuses));
        var when = Standstills.Of(trial).NeededUndo(kill.Last, kill.Last + slowest.Most)
            ? "only after the undo"
            : $"after {FindingText.Limited(slowest.Most, bound)}";
        return FindingText.Found(verdict, Property, bad.Count == 0
            ? $"{(orphans.Count == 1 ? "The one partition" : $"All {FindingText.Count(orphans.Count)} partitions")} that lost the leader in the {kill.Name} had one again {when}.{(reinstated > 0 ? $" {FindingText.Count(reinstated)} got the old one back." : "")}"
            : $"{FindingText.Count(bad.Count)} of {FindingText.Count(orphans.Count, "partition")} that lost the leader in the {kill.Name} had no new one within {FindingText.Seconds(bound)}: {FindingText.List(bad.Take(8))}.{(doubts.Count > 0 ? $" But {FindingText.List(doubts)}." : "")}", figures, evidence)
            .Against(slowest.Most, bound).WhereFailed(Why).WhereInDoubt(Doubted());

        Reason? Why() => late.Select(one => new OutageCauses(trial, timeline).OfPartition(one.Partition, Acks.Leader, one.Effect + bound)).FirstOrDefault(reason => reason is not null)
            ?? LimitCauses.Of(trial, "expect.leaders.elected-within", expect => expect.LeadersElectedWithin, slowest.Most);

        Reason Doubted() => casualties.Of(kill.First, kill.First + bound)
            ?? (doubts.Count > 0 ? new($"It is not proven that the {kill.Name} took effect: {doubts.First()}.", Reason.Again)
                : excuses.MaxBy(one => one.Starved)?.Reason
                ?? RunCauses.Of(trial.History) ?? new("KafkaChaos looks ten times a second, and the leader may have come just in time.", Reason.Again));

        void Take(PartitionName partition, PartitionState old, Bracket bracket)
        {
            slowest = bracket.Most > slowest.Most ? bracket : slowest;
            if (bracket.Within(bound) is var within and not Verdict.Passed)
            {
                var excuse = timeline.Starvation.ExcuseOf(kill.EffectOn(timeline.NameOf(old.Leader)), bracket, bound);
                excuses.AddRange(excuse is null ? [] : [excuse]);
                Object(excuse is null ? within : Verdict.Inconclusive, partition, old, $"{partition} got one after {FindingText.Seconds(bracket.Most)}{(excuse is null ? "" : $" (but {excuse.Words})")}");
            }

            figures.Add(FindingText.Figure($"{partition} elected", bracket.Most));
        }

        // Of a leader that may never have been struck nothing had to follow.
        void Object(Verdict why, PartitionName partition, PartitionState old, string text)
        {
            if ((proof.Doubt(kill, timeline.NameOf(old.Leader)) ?? casualties.Between(kill.First, kill.First + bound)) is { } doubt)
            {
                doubts.Add(doubt);
                why = Verdict.Inconclusive;
            }

            verdict = why > verdict ? why : verdict;
            bad.Add(text);
            late.Add((partition, kill.EffectOn(timeline.NameOf(old.Leader))));
        }
    }

    internal static Evidence On(Timeline timeline, PartitionState state, PartitionName partition, string text) => new(state.At, timeline.SourcesAt(state.At).StateOf(partition), text) { On = [state] };

    private static IEnumerable<PartitionName> Orphans(Timeline timeline, NodeLoss strike)
    {
        var lost = timeline.BrokersOf(strike);
        return timeline.Partitions.Where(partition => timeline.StateAt(partition, strike.Requested.At) is { } state && lost.Contains(state.Leader));
    }
}
