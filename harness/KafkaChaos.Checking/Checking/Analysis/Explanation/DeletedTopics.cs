using KafkaChaos.Histories;
using KafkaChaos.Model;
using KafkaChaos.Planning;

namespace KafkaChaos.Checking;

/// <summary>Finds that somebody deleted a topic of KafkaChaos's own, as a test does that cleans up all topics.</summary>
internal static class DeletedTopics
{
    /// <returns>Null if nobody did.</returns>
    public static Reason? Of(RunAnalysis run)
    {
        var own = OwnTopics.Of(run.Scenario.Topology).ToHashSet();
        var logged = run.History.Of<OwnTopicDeleted>().Select(deleted => (deleted.Topic, deleted.At));

        // ZooKeeper shows only that a topic is gone, which a wipe or a migration can cause, too.
        var missed =
            from assigned in run.History.Of<ReplicaAssignment>()
            where assigned.Replicas.Count == 0 && own.Contains(assigned.Topic) && KeptData.ByVoters(run)
            select (assigned.Topic, assigned.At);
        if (logged.Concat(missed).OrderBy(deleted => deleted.At).ToList() is not [var first, ..] all)
        {
            return null;
        }

        var topics = Names.And(all.Select(deleted => deleted.Topic).Distinct());
        return new(
            $"At {Durations.Seconds(first.At)}, someone deleted {topics}, which KafkaChaos needs to judge the cluster.",
            "Leave the topics alone whose names begin with kafkachaos-.");
    }
}
