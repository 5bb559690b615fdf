using KafkaChaos.Model;

namespace KafkaChaos.Histories;

/// <summary>Finds the consumer group of a service, which nobody has to name.</summary>
internal static class ServiceGroup
{
    /// <returns>Null if none was seen.</returns>
    public static string? Of(TeamService service, History history) => service.Group
        ?? history.Of<OffsetCommitted>().FirstOrDefault(commit => commit.Topic == (service.Input.Topic ?? commit.Topic))?.Group
        ?? history.Of<GroupChanged>().Select(change => change.Group)
            .Except(history.Of<GroupIdle>().Select(idle => idle.Group))
            .FirstOrDefault();

    /// <returns>The longest time between two commits of one partition; null until a partition has two.</returns>
    public static TimeSpan? CommitInterval(string? group, History history, TimeSpan since = default) => history
        .Of<OffsetCommitted>()
        .Where(commit => commit.Group == group && commit.At >= since)
        .GroupBy(commit => (commit.Topic, commit.Partition))
        .SelectMany(commits => commits.Zip(commits.Skip(1), (earlier, later) => (TimeSpan?)(later.At - earlier.At)))
        .Max();
}
