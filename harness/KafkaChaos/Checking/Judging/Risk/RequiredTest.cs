using KafkaChaos.Model;

namespace KafkaChaos.Checking;

/// <summary>A test that a scenario asks for. A run in which it didn't take place is inconclusive.</summary>
/// <param name="Check">The check that reports it.</param>
/// <param name="Key">The stated key under <c>expect:</c>; null if the steps or the load ask for it.</param>
/// <param name="Needs">What the history must show. The first that it doesn't is the reason.</param>
internal sealed record RequiredTest(string Check, string? Key, params Need[] Needs)
{
    /// <summary>Whether its check may have nothing to report although the test took place.</summary>
    public bool MayBeSilent { get; init; }

    /// <summary>Only what the scenario states counts, and nothing that the planner filled in.</summary>
    public static IEnumerable<RequiredTest> Of(Scenario scenario) =>
        OfQuorum(scenario.Expect)
            .Concat(OfCluster(scenario.Expect))
            .Concat(OfAllClients(scenario.Expect))
            .Concat(OfStepsAndLoad(scenario))
            .Where(row => row.IsAskedFor)
            .Select(row => row.Test)
            .Concat(OfSingleClients(scenario));

    private static (bool IsAskedFor, RequiredTest Test)[] OfQuorum(Expectations stated) =>
    [
        (stated.QuorumSurvives == true, new("quorum", "quorum", Need.ClusterFault) { MayBeSilent = true }),
        (stated.QuorumSurvives == false, new("quorum", "quorum", Need.VoterFault)),
        (stated.QuorumElectedWithin is not null,
            new("quorum", "quorum.elected-within", Need.QuorumElection) { MayBeSilent = true }),
        (stated.ElectionsAtMost is not null, new(ElectionCount.Property, "elections-at-most", Need.Stress)),
        (stated.StaleLeaderAtMost is not null, new(StaleLeader.Property, "stale-leader-at-most", Need.DeposedLeader)),
        (stated.ForbidsSplitBrain, new(SplitBrain.Property, "split-brain", Need.NewVoter)),
    ];

    private static (bool IsAskedFor, RequiredTest Test)[] OfCluster(Expectations stated) =>
    [
        (stated.LeadersElectedWithin is not null, new("leaders", "leaders.elected-within", Need.LeaderFailover)),
        (stated.RecoveredWithin is not null, new("recovery", "recovered-within", Need.Lapse)),
        (stated.RecoversByItself,
            new("survival", "recovers-by-itself", Need.ClusterFault, Need.LastingFault) { MayBeSilent = true }),
        (stated.RestartsAreHarmless, new("restarts", "restarts", Need.Producers, Need.BrokerRestart)),
        (stated.ReplicasAgree, new(ReplicaAgreement.Property, "replicas", Need.Stress)),
        (stated.FalseHealthAtMost is not null, new(FalseHealth.Property, "false-health-at-most", Need.ChanceOfFalseHealth)),
    ];

    private static (bool IsAskedFor, RequiredTest Test)[] OfAllClients(Expectations stated) =>
    [
        (stated.UnavailableAtMost is not null, new("availability", "producer.unavailable-at-most", Need.Producers, Need.Sends)),
        (stated.UnavailableAtLeast is not null, new("availability", "producer.unavailable-at-least", Need.Producers)),
        (stated.Lost is not null, new("lost", "producer.lost", Need.Producers, Need.Stress)),
        (stated.Duplicated is not null, new("duplicated", "producer.duplicated", Need.Producers, Need.Sends)),
        (stated.Reordered is not null, new("reordered", "producer.reordered", Need.Producers, Need.Sends)),
        (stated.Failed is not null, new("failed-sends", "producer.failed", Need.Producers, Need.Sends)),
        (stated.DeliveredWithin is not null, new("consumer-delay", "consumer.delivered-within", Need.Consumers, Need.Deliveries)),
    ];

    private static (bool IsAskedFor, RequiredTest Test)[] OfStepsAndLoad(Scenario scenario) =>
    [
        (scenario.BreaksCluster, new("leaders", null, Need.ClusterFault) { MayBeSilent = true }),
        (scenario.Locks is not null, new(LockSafety.Property, null, Need.Contention)),
    ];

    private static IEnumerable<RequiredTest> OfSingleClients(Scenario scenario)
    {
        foreach (var producer in scenario.Load?.Producers ?? [])
        {
            var limits = scenario.Expect.Clients.GetValueOrDefault(producer.Name);
            if (limits?.UnavailableAtMost is not null)
            {
                yield return new("availability", $"clients.{producer.Name}.unavailable-at-most", Need.SendsOf(producer));
            }

            if (limits?.P99AtMost is not null)
            {
                yield return new("latency", $"clients.{producer.Name}.p99-at-most", Need.SendsOf(producer));
            }
        }

        foreach (var consumer in scenario.Load?.Consumers ?? [])
        {
            if (scenario.Expect.Clients.GetValueOrDefault(consumer.Name)?.DeliveredWithin is not null)
            {
                yield return new("consumer-delay", $"clients.{consumer.Name}.delivered-within", Need.DeliveriesTo(consumer));
            }
        }
    }
}
