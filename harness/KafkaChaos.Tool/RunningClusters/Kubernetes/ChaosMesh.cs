using System.Text.Json;
using System.Text.Json.Nodes;
using k8s;
using k8s.Models;

namespace KafkaChaos.Tool;

/// <summary>Has Chaos Mesh do to pods what Kubernetes can't: one kind of its faults, and of these one for each pod.</summary>
/// <param name="api">Where it is installed.</param>
/// <param name="resource">The kind: <see cref="Pods"/> or <see cref="Networks"/>.</param>
internal sealed class ChaosMesh(KubernetesApi api, string resource)
{
    public const string Group = "chaos-mesh.org";
    public const string Pods = "podchaos";
    public const string Networks = "networkchaos";

    private const string Version = "v1alpha1";

    // Should nobody be left to heal it, the node is well again after that.
    private const string Longest = "24h";

    private static readonly string[] Verbs = ["create", "get", "delete"];

    private static readonly string[] Conditions = ["Selected", "AllInjected"];

    private string Action => resource == Pods ? "pod-failure" : "partition";

    /// <returns>Null where it isn't installed, or has no such faults.</returns>
    public static async Task<ChaosMesh?> FindAsync(KubernetesApi api, string resource, CancellationToken token) =>
        await api.FindAsync("get apis", () => api.Client.CustomObjects.GetAPIResourcesAsync(Group, Version, token)) is { } known && known.Resources.Any(one => one.Name == resource) ? new(api, resource) : null;

    /// <summary>What the login must be allowed to do with its resource.</summary>
    public static IEnumerable<(string Verb, string Group, string Resource)> RightsOn(string resource) => Verbs.Select(verb => (verb, Group, resource));

    /// <summary>What keeps a pod down or its packets away, while it does.</summary>
    public static string NameOf(string pod) => $"kafkachaos-{pod}";

    public async Task<bool> IsHeldAsync(string pod, CancellationToken token) => await LookAsync(pod, token) is not null;

    /// <exception cref="Clusters.EnvironmentException">Something of the team's has the name that the pod's fault needs.</exception>
    public async Task RequireFreeNameAsync(string pod, CancellationToken token)
    {
        if (await GetAsync(pod, token) is { } found && !IsOurs(found, pod))
        {
            throw KubernetesFailure.NameTaken(resource, NameOf(pod), api.Namespace);
        }
    }

    /// <summary>Asks for a pod's containers to run a program that does nothing; <see cref="MissingAsync"/> says when it is done.</summary>
    public Task HoldAsync(string pod) => CreateAsync(pod, "PodChaos", new() { ["action"] = Action });

    /// <summary>Asks for an end of all packets between a pod and others; as <see cref="HoldAsync"/>.</summary>
    /// <param name="pod">Its name.</param>
    /// <param name="others">Ranges of their addresses.</param>
    public Task CutAsync(string pod, IEnumerable<string> others) => CreateAsync(pod, "NetworkChaos", new()
    {
        ["action"] = Action,
        ["direction"] = "both",
        ["externalTargets"] = new JsonArray([.. others.Select(range => JsonValue.Create(range))]),
    });

    /// <returns>What it hasn't done yet; null where it does what was asked for.</returns>
    public async Task<string?> MissingAsync(string pod, CancellationToken token)
    {
        var told = (await LookAsync(pod, token))?["status"]?["conditions"]?.AsArray() ?? [];
        var missing = Conditions.Where(type => !told.Any(one => (string?)one?["type"] == type && (string?)one["status"] == "True")).ToList();
        return missing.Count == 0 ? null : $"{NameOf(pod)} isn't {string.Join(", ", missing)}";
    }

    /// <summary>Asks for the end of it.</summary>
    /// <returns>Whether there was anything to end.</returns>
    public async Task<bool> ReleaseAsync(string pod)
    {
        if (await LookAsync(pod, CancellationToken.None) is not { } fault)
        {
            return false;
        }

        var options = new V1DeleteOptions { Preconditions = new() { Uid = (string?)fault["metadata"]!["uid"] } };
        await api.FindAsync($"delete {resource}", () =>
            api.Client.CustomObjects.DeleteNamespacedCustomObjectAsync(Group, Version, api.Namespace, resource, NameOf(pod), options));
        return true;
    }

    private async Task CreateAsync(string pod, string kind, JsonObject fault)
    {
        fault["mode"] = "all";
        fault["selector"] = new JsonObject { ["pods"] = Selected(pod) };
        fault["duration"] = Longest;
        var made = new JsonObject { ["apiVersion"] = $"{Group}/{Version}", ["kind"] = kind, ["metadata"] = new JsonObject { ["name"] = NameOf(pod) }, ["spec"] = fault };
        await api.AskAsync($"create {resource}", () => api.Client.CustomObjects.CreateNamespacedCustomObjectAsync(made, Group, Version, api.Namespace, resource));
    }

    // The name is not enough: it must also be the very fault that a run asks for.
    private bool IsOurs(JsonNode fault, string pod) =>
        fault["spec"] is { } spec
        && ((string?)spec["action"], (string?)spec["mode"], (string?)spec["duration"]) == (Action, "all", Longest)
        && JsonNode.DeepEquals(spec["selector"]?["pods"], Selected(pod));

    private JsonObject Selected(string pod) => new() { [api.Namespace] = new JsonArray(pod) };

    private async Task<JsonNode?> LookAsync(string pod, CancellationToken token) =>
        await GetAsync(pod, token) is { } found && IsOurs(found, pod) ? found : null;

    private async Task<JsonNode?> GetAsync(string pod, CancellationToken token) =>
        await api.FindAsync($"get {resource}", () => api.Client.CustomObjects.GetNamespacedCustomObjectAsync(Group, Version, api.Namespace, resource, NameOf(pod), token)) is JsonElement found ? JsonObject.Create(found) : null;
}
