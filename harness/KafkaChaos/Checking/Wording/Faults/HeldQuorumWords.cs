using KafkaChaos.Histories;
using static KafkaChaos.Checking.FindingText;
using static KafkaChaos.Model.Durations;

namespace KafkaChaos.Checking;

/// <summary>The words of <see cref="HeldQuorum"/>.</summary>
internal static class HeldQuorumWords
{
    public static Finding Describe(HeldQuorumFact fact, Trial trial)
    {
        var episode = fact.Episode;
        var name = episode.Loss?.Name ?? NameOf(episode.Holdups, trial.History);
        HistoryEvent fault = episode.Loss is { } loss ? loss.Requested : episode.Holdups[0].Applied;
        var evidence = new Evidence(episode.Writes.From, "nemesis", name) { On = [fault] };
        var finding = fact.Say(Statement(fact, name), evidence: [evidence]) with { Brief = Brief(fact, trial) };
        return fact.Outcome switch
        {
            HeldOutcome.TooShort => finding.For(new(Election(episode), "Wait longer.")),
            HeldOutcome.LostUnexpectedly => finding.For(new QuorumPath(trial, episode.End).OfWrite()?.Reason),
            _ => finding,
        };
    }

    private static string Statement(HeldQuorumFact fact, string fault)
    {
        var episode = fact.Episode;
        var lasted = Seconds(episode.Writes.FaultLasted);
        return fact.Outcome switch
        {
            HeldOutcome.Survived => $"The quorum survived and {Accepted()}.",
            HeldOutcome.SurvivedUnexpectedly => $"The quorum should have been lost, but it {Accepted()}.",
            HeldOutcome.TooShort => $"The next step came {lasted} after the {fault}, so this run did not test the quorum.",
            HeldOutcome.LostAsExpected => $"The quorum was lost in the {fault}, as expected: no write succeeded for {lasted}.",
            _ => FactText.Sentences(
                $"The quorum did not survive the {fault}: no write succeeded for {lasted}.",
                episode.LeftMajority ? Election(episode) : null),
        };

        string Accepted() => $"accepted a write {Seconds(episode.Writes.Took!.Value)} after the {fault}";
    }

    private static string? Brief(HeldQuorumFact fact, Trial trial) => fact.Outcome switch
    {
        HeldOutcome.SurvivedUnexpectedly => "The quorum should have been lost, but it still accepted writes.",
        HeldOutcome.TooShort => "The fault was too short to test the quorum.",
        HeldOutcome.LostUnexpectedly => $"The quorum accepted no write for {Outage(fact.Episode.Writes, trial)}.",
        _ => null,
    };

    private static string Outage(ProbeWrites writes, Trial trial)
    {
        var stall = ClientImpact.Of(trial).QuorumStallIn(new Span(writes.From, writes.From + writes.FaultLasted));
        return LimitText.LengthOf(stall) ?? $"at least {Seconds(writes.FaultLasted)}";
    }

    private static string Election(HeldEpisode episode) => $"An election may take {Seconds(episode.Election)}.";

    private static string NameOf(IReadOnlyList<Holdup> holdups, History history)
    {
        var first = holdups[0];
        var requested = history.Faults.EntryOf(first.Applied).Requested;
        return $"{first.Kind.Noun} of {List(holdups.Select(holdup => holdup.Node))} at {Seconds(requested)}";
    }
}
