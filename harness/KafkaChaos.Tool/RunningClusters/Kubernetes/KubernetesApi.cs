using System.Net;
using k8s;
using k8s.Autorest;
using k8s.Models;
using KafkaChaos.Clusters;

namespace KafkaChaos.Tool;

/// <summary>The API of Kubernetes, for the pods of one namespace.</summary>
internal sealed class KubernetesApi : IDisposable
{
    public const string ZoneLabel = "topology.kubernetes.io/zone";

    // With less, Kubernetes forgets a pod while its process still runs, and another one begins beside it.
    private const long ShortestGrace = 1;

    private readonly KubernetesPlace _place;

    internal KubernetesApi(KubernetesPlace place, KubernetesClientConfiguration configuration) =>
        (_place, Context, Client) = (place, configuration.CurrentContext, new Kubernetes(configuration));

    public string Namespace => _place.Namespace;

    /// <summary>Of the kubeconfig; null with the service account of a pod.</summary>
    public string? Context { get; }

    public Kubernetes Client { get; }

    /// <exception cref="EnvironmentException">Nobody says where it is.</exception>
    public static KubernetesApi Connect(KubernetesPlace place) => new(place, KubeConfig.Read(place.Context));

    /// <summary>All pods that the user may mean.</summary>
    public async Task<IReadOnlyList<V1Pod>> PodsAsync(CancellationToken token) =>
        [.. (await AskAsync("list pods", () => Client.CoreV1.ListNamespacedPodAsync(Namespace, labelSelector: _place.Selector, cancellationToken: token))).Items];

    /// <returns>Null where there is none.</returns>
    public Task<V1Pod?> PodAsync(string name, CancellationToken token) =>
        FindAsync("get pods", () => Client.CoreV1.ReadNamespacedPodAsync(name, Namespace, cancellationToken: token));

    /// <summary>Deletes this pod, and none that has taken its place. It is there until its process has ended.</summary>
    public Task DeleteAsync(V1Pod pod, TimeSpan grace) => FindAsync("delete pods", async () =>
    {
        var options = new V1DeleteOptions { GracePeriodSeconds = Math.Max(ShortestGrace, (long)grace.TotalSeconds), Preconditions = new() { Uid = pod.Uid() } };
        try
        {
            return await Client.CoreV1.DeleteNamespacedPodAsync(pod.Name(), Namespace, options);
        }
        catch (HttpOperationException other) when (other.Response.StatusCode == HttpStatusCode.Conflict)
        {
            return pod;
        }
    });

    /// <summary>The zone of the machine on which a pod runs.</summary>
    /// <returns>Null where its machine has no label for it.</returns>
    public async Task<string?> ZoneAsync(V1Pod pod, CancellationToken token) =>
        (await AskAsync("get nodes", () => Client.CoreV1.ReadNodeAsync(pod.Spec.NodeName, cancellationToken: token))).Labels()?.TryGetValue(ZoneLabel, out var zone) == true ? zone : null;

    /// <param name="rights">What the login must be allowed to do in the namespace: each with a verb, such as <c>delete</c>; a group, which is empty for Kubernetes' own; and a resource, such as <c>pods</c>.</param>
    /// <param name="token">Ends the questions.</param>
    /// <exception cref="EnvironmentException">It lacks some.</exception>
    public async Task RequireAsync(IEnumerable<(string Verb, string Group, string Resource)> rights, CancellationToken token)
    {
        var missing = new List<string>();
        foreach (var (verb, group, resource) in rights)
        {
            missing.AddRange(await MayAsync(verb, group, resource, token) ? [] : [$"{verb} {resource}"]);
        }

        if (missing.Count > 0)
        {
            throw KubernetesFailure.Forbidden(missing, Namespace, "Kubernetes says so");
        }
    }

    private async Task<bool> MayAsync(string verb, string group, string resource, CancellationToken token)
    {
        var parts = resource.Split('/');
        var attributes = new V1ResourceAttributes
        {
            NamespaceProperty = Namespace,
            Verb = verb,
            Group = group,
            Resource = parts[0],
            Subresource = parts.ElementAtOrDefault(1),
        };
        var question = new V1SelfSubjectAccessReview { Spec = new() { ResourceAttributes = attributes } };
        return (await AskAsync("create selfsubjectaccessreviews", () => Client.AuthorizationV1.CreateSelfSubjectAccessReviewAsync(question, cancellationToken: token))).Status.Allowed;
    }

    /// <summary>Asks for something, and reports what fails in the form that ends a run.</summary>
    /// <param name="right">That the login needs, as <c>kubectl auth can-i</c> has it.</param>
    /// <param name="ask">The request.</param>
    /// <exception cref="EnvironmentException">It failed.</exception>
    public async Task<T> AskAsync<T>(string right, Func<Task<T>> ask)
    {
        try
        {
            return await ask();
        }
        catch (Exception failed) when (KubernetesFailure.Is(failed))
        {
            throw KubernetesFailure.Wrap(failed, right, Namespace, Client.BaseUri);
        }
    }

    /// <summary>The same of something that may not be there.</summary>
    /// <returns>Null where it isn't.</returns>
    public Task<T?> FindAsync<T>(string right, Func<Task<T>> ask)
        where T : class => AskAsync<T?>(right, async () =>
        {
            try
            {
                return await ask();
            }
            catch (HttpOperationException missing) when (missing.Response.StatusCode == HttpStatusCode.NotFound)
            {
                return null;
            }
        });

    public void Dispose() => Client.Dispose();
}
