using System.Diagnostics;
using k8s.Models;
using KafkaChaos.Clusters;

namespace KafkaChaos.Tool;

/// <summary>The process of a node that is a pod.</summary>
/// <remarks>When a pod is deleted, its controller makes another one of the same name at once. Where the node is to stay down, Chaos Mesh keeps that one from running it.</remarks>
/// <param name="api">To whom the pod belongs.</param>
/// <param name="mesh">Null where it isn't installed: then a node that ends comes back.</param>
/// <param name="found">The pod as it is while the node is well.</param>
internal sealed class PodProcess(KubernetesApi api, ChaosMesh? mesh, V1Pod found)
{
    private const long KilledBySignal = 137;

    private static readonly TimeSpan Patience = TimeSpan.FromMinutes(1);

    // Volumes may have to be moved, and a process that began be asked to end.
    private static readonly TimeSpan Beginning = TimeSpan.FromMinutes(3);

    private readonly HashSet<string> _images = [.. (found.Status?.ContainerStatuses ?? []).Select(container => container.ImageID)];
    private readonly Lock _lock = new();
    private string? _ended;
    private bool _isHeld;
    private long _exitCode;
    private bool _isUp = true;
    private DateTimeOffset _since = DateTimeOffset.MinValue;

    public string Name => found.Name();

    /// <summary>Ends it and, where that can be done, keeps it down.</summary>
    /// <param name="target">The pod that was identified.</param>
    /// <param name="grace">After which it is killed.</param>
    public async Task EndAsync(V1Pod target, TimeSpan grace)
    {
        _exitCode = await ReplaceAsync(target, grace) > grace && grace > TimeSpan.Zero ? KilledBySignal : 0;
        lock (_lock)
        {
            // Keeping it down takes longer.
            (_isUp, _since) = (false, DateTimeOffset.UtcNow);
        }

        if (mesh is not null)
        {
            await UntilAsync("another pod to take its place", pod => Task.FromResult(pod is null ? "there is none" : null), "look at its controller; a StatefulSet needs podManagementPolicy: Parallel for several pods at once");
            await mesh.HoldAsync(Name);
            await UntilAsync("Chaos Mesh to keep it down", async pod => await mesh.MissingAsync(Name, CancellationToken.None) ?? (RunsNode(pod) ? "its containers still run" : IsBeginning(pod) ? "its containers may still begin" : null), $"look at kubectl describe {ChaosMesh.Pods} {ChaosMesh.NameOf(Name)} -n {api.Namespace}", Beginning);
            _isHeld = true;
        }
    }

    /// <summary>Lets the node come back; of one that is up, nothing is to be done.</summary>
    /// <param name="patience">For its containers to run: a machine may have to be found, and volumes to be moved there.</param>
    /// <exception cref="EnvironmentException">It could not be done, or was done by somebody else while the node was to be down.</exception>
    public async Task StartAsync(TimeSpan patience)
    {
        // Tried again where Kubernetes is only busy: nobody else heals the node.
        bool? cameBack = null;
        await UntilAsync("the pod to be let go", async pod =>
        {
            cameBack ??= _isHeld && RunsNode(pod);
            await ReleaseAsync(cameBack.Value);
            return null;
        }, $"look whether kubectl get pods -n {api.Namespace} works");
        if (cameBack == true)
        {
            throw new EnvironmentException($"{Name} came back while it was to be down.", $"namespace {api.Namespace}", "somebody else replaced the pod", "a pod that nobody else touches", "pause the operator that looks after it, and run this again");
        }

        try
        {
            await Wait.UntilAsync($"{Name} to run", patience, async token => new((await StateAsync(token)).Running, "it doesn't"), CancellationToken.None);
        }
        catch (WaitException)
        {
            // Whoever asked for it looks whether it serves, and says what is missing.
        }
    }

    public async Task<ProcessState> StateAsync(CancellationToken token)
    {
        var pod = await api.PodAsync(Name, token);
        var isUp = _ended is null
            ? pod is { Metadata.DeletionTimestamp: null, Status.ContainerStatuses: { Count: > 0 } containers } && containers.All(container => container.State?.Running is not null)
            : pod?.Uid() == _ended || (_isHeld && RunsNode(pod));
        lock (_lock)
        {
            // By our own clock: the machines' may differ, and Kubernetes only tells seconds.
            if (_isUp != isUp)
            {
                (_isUp, _since) = (isUp, DateTimeOffset.UtcNow);
            }

            return isUp ? new(true, false, 0, _since, null) : new(false, false, _exitCode, DateTimeOffset.MinValue, _since) { Sign = "its pod is gone" };
        }
    }

    private async Task ReleaseAsync(bool cameBack)
    {
        // Once the fault has expired, the pod runs the node again, and must stay.
        var isDown = !cameBack && mesh is not null && (_isHeld || await mesh.MissingAsync(Name, CancellationToken.None) is null);
        if (mesh is not null && (await mesh.ReleaseAsync(Name) || _isHeld))
        {
            await UntilAsync("Chaos Mesh to let it go", async _ => await mesh.IsHeldAsync(Name, CancellationToken.None) ? "it still holds it" : null, "look at its controller's log");
            if (isDown)
            {
                // What ran in the place of a container that prepares the others is not started again.
                await ReplaceAsync(await api.PodAsync(Name, CancellationToken.None), TimeSpan.Zero);
            }
        }

        (_ended, _isHeld) = (null, false);
    }

    private bool RunsNode(V1Pod? pod) => pod?.Status?.ContainerStatuses?.Any(container => container.State?.Running is not null && _images.Contains(container.ImageID)) == true;

    // What its machine began to start before it was told otherwise still comes up, and is ended then.
    private static bool IsBeginning(V1Pod? pod) =>
        pod?.Spec.NodeName is not null && (pod.Status?.ContainerStatuses is not { Count: > 0 } containers || containers.Any(container => container.State?.Waiting?.Reason == "ContainerCreating"));

    /// <returns>How long the old pod took to end.</returns>
    private async Task<TimeSpan> ReplaceAsync(V1Pod? pod, TimeSpan grace)
    {
        var began = Stopwatch.GetTimestamp();
        _ended = pod?.Uid() ?? "";
        if (pod is not null)
        {
            await api.DeleteAsync(pod, grace);
            await UntilAsync("its process to end", now => Task.FromResult(now?.Uid() == _ended ? "it is still there" : null), "look at the machine on which it runs", grace);
        }

        return Stopwatch.GetElapsedTime(began);
    }

    private async Task UntilAsync(string condition, Func<V1Pod?, Task<string?>> missing, string remedy, TimeSpan more = default)
    {
        try
        {
            await Wait.UntilAsync(condition, Patience + more, async token => await missing(await api.PodAsync(Name, token)) is { } seen ? new(false, seen) : new(true, ""), CancellationToken.None);
        }
        catch (WaitException late)
        {
            throw new EnvironmentException($"Kubernetes didn't do what was asked of pod {Name}.", $"namespace {api.Namespace}", late.Message, condition, remedy, late);
        }
    }
}
