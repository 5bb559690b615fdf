namespace KafkaChaos.Extensions.Services;

/// <summary>Tells by their addresses whether clients of Kafka are the service's processes or those of a neighbor.</summary>
/// <param name="project">Of the service.</param>
/// <param name="addressOf">Gives the address of a sandbox, by the name of the container that it is for.</param>
/// <param name="hostAddress">From which the commands on the user's machine connect.</param>
internal sealed class ClientOwners(ServiceProject project, Func<string, string> addressOf, string hostAddress)
{
    private string Service => project.Service.Name;

    /// <returns>The service if one client is its own, a neighbor if none can be, and otherwise null.</returns>
    public string? Of(IEnumerable<string> addresses)
    {
        var owners = addresses.Select(At).ToList();
        if (owners.Contains(Service))
        {
            return Service;
        }

        return owners.Contains(null) ? null : owners.FirstOrDefault();
    }

    private string? At(string address)
    {
        if (project.Service.IsOnHost && address == hostAddress)
        {
            return Service;
        }

        var names = project.Containers
            .Where(container => addressOf(container.Entry.NetworkOwner ?? container.Name) == address)
            .Select(container => container.Entry.Name)
            .Distinct()
            .ToList();

        // A container that shares the service's network can't be told from it.
        return names.Count > 1 && names.Contains(Service) ? null : names.FirstOrDefault();
    }
}
