using KafkaChaos.Clusters;
using KafkaChaos.Model;

namespace KafkaChaos.Extensions.Services;

/// <summary>Helps a user whose Compose files lack the service under test.</summary>
internal static class MissingService
{
    /// <param name="name">Null if the user gave none.</param>
    /// <param name="all">The services of the files.</param>
    /// <param name="source">The files.</param>
    public static EnvironmentException Explain(string? name, IReadOnlyList<ComposeEntry> all, string source)
    {
        var roles = new ComposeRoles(all);
        List<string> own = [.. all.Where(entry => !roles.IsInfrastructure(entry)).Select(entry => entry.Name)];
        var what = name is null ? "No service is named." : $"There is no service {name}.";
        var hint = own.Count == 0 ? " This file has only infrastructure." : Suggestion(name, own);
        string[] remedy =
        [
            own.Count == 0
                ? "add your service in one of these ways:"
                : $"use --service {string.Join(" or ", own)}, or add your service in one of these ways:",
            "after --, the command that starts it on your machine, such as -- ./mvnw spring-boot:run (in a scenario: host-command);",
            "--image with its image, which finds the file's published ports on its own localhost;",
            $"a second Compose file with its Dockerfile: services: {{ {name ?? "app"}: {{ build: ., depends_on: [...] }} }}",
        ];
        return new(
            what + hint,
            source,
            string.Join(", ", all.Select(entry => entry.Name)),
            "your service, in the file or beside it",
            string.Join("\n            ", remedy));
    }

    /// <returns>A sentence to append, or nothing.</returns>
    public static string Suggestion(string? name, IReadOnlyList<string> names) =>
        name is not null && NearMiss.Of(name, names) is { } meant ? $" Did you mean {meant}?" : "";
}
