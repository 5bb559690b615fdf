using KafkaChaos.Model;

namespace KafkaChaos.Histories;

/// <summary>Finds the consumer group of a service, which nobody has to name.</summary>
internal static class ServiceGroup
{
    /// <returns>Null if none was seen.</returns>
    public static string? Of(TeamService service, History history) => service.Group
        ?? history.Of<OffsetCommitted>().FirstOrDefault(commit => commit.Topic == (service.Input.Topic ?? commit.Topic))?.Group
        ?? history.Of<GroupChanged>().FirstOrDefault()?.Group;

    /// <summary>In a target, the service's name stands for its group.</summary>
    public static string Resolve(string name, Scenario scenario, History history) =>
        scenario.Service is { } service && service.Name == name ? Of(service, history) ?? name : name;
}
