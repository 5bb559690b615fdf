using KafkaChaos.Histories;
using KafkaChaos.Model;
using KafkaChaos.Planning;

namespace KafkaChaos.Checking;

/// <summary>Makes a trial of a scenario and what was recorded, with the planner's expectations for what the scenario leaves open.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public static class Trials
{
    /// <returns>The trial, and one sentence for each prediction and each bound that was derived.</returns>
    public static (Trial Trial, IReadOnlyList<string> Derivations) Prepare(Scenario scenario, History history)
    {
        // From outside, a node is seen to start when it listens, which is almost when it serves.
        var settings = history.IsWatched && scenario.Steps.Count > 0 ? SettingsOf(scenario, history) : Starts.Measured(SettingsOf(scenario, history), scenario.Topology, history);
        var (expect, derivations, bounds) = Expected(scenario, new MetadataModes(scenario.Topology, history), history, settings);
        var trial = new Trial(scenario, history, expect) { Stalls = bounds is [var only] ? only.Stalls : null, Bounds = bounds };
        return scenario.Expect.Lost is null && WipedRecords.Of(trial) is { } wiped
            ? (trial with { Expect = expect with { Lost = Limit.AtMost(wiped.Records) } }, [.. derivations, wiped.Derivation])
            : (trial, derivations);
    }

    /// <summary>The settings that were in effect. A run that ended before it described them wrote those of its scenario; of another tool's recording, all but these are the software's own.</summary>
    public static ClusterSettings SettingsOf(Scenario scenario, History history) => RunSettings.Of(scenario, history);

    // Each place of the metadata has its own limits; of a run that saw several, the longest hold.
    private static (Expectations Expect, IReadOnlyList<string> Derivations, List<Bounds> Bounds) Expected(Scenario scenario, MetadataModes modes, History history, ClusterSettings settings)
    {
        var outages = RecordedOutages.Of(scenario, modes, history);
        var replicas = new ReplicaHistory(history).AllAt(TimeSpan.MaxValue);
        var parts = modes.All.Select(mode => Planner.FillWithStalls(
            scenario.Expect,
            scenario with { Topology = mode.Topology },
            settings with { IsKRaft = modes.All.Count == 1 ? settings.IsKRaft : mode.Topology.IsKRaft },
            modes.All.Count == 1 ? outages : [.. outages.Where(outage => modes.SinceWhen(outage.Began) == mode.Since)],
            replicas)).ToList();
        var derivations = parts is [var only] ? only.Derivations : [.. parts.SelectMany(part => part.Derivations).Distinct()];
        return (parts.Select(part => part.Expect).Aggregate(Wider), derivations, parts.ConvertAll(part => part.Bounds));
    }

    private static Expectations Wider(Expectations one, Expectations other) => one with
    {
        QuorumSurvives = one.QuorumSurvives == true && other.QuorumSurvives == true,
        QuorumElectedWithin = Longer(one.QuorumElectedWithin, other.QuorumElectedWithin),
        LeadersElectedWithin = Longer(one.LeadersElectedWithin, other.LeadersElectedWithin),
        UnavailableAtMost = Longer(one.UnavailableAtMost, other.UnavailableAtMost),
        RecoveredWithin = Longer(one.RecoveredWithin, other.RecoveredWithin),
        DeliveredWithin = Longer(one.DeliveredWithin, other.DeliveredWithin),
    };

    private static TimeSpan? Longer(TimeSpan? one, TimeSpan? other) => one > other ? one : other;
}
