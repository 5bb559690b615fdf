using System.Collections.Concurrent;
using k8s;
using k8s.Models;
using KafkaChaos.Clusters;

namespace KafkaChaos.Tool;

/// <summary>Freezes the processes of pods. For each, a pod on the same machine stops them (SIGSTOP), and lets them go on when it is deleted.</summary>
/// <param name="api">To whom the pods belong.</param>
/// <param name="healCommand">By which a person deletes such a pod.</param>
internal sealed class PodFreezer(KubernetesApi api, Func<ControlledNode, string> healCommand)
{
    // Sees the processes of the whole machine, and finds those of a container by their control group. Should nobody delete it, it ends by itself.
    private const string Script = """
        processes() { for file in $(grep -lE "$0" /proc/[0-9]*/cgroup 2>/dev/null); do file=${file%/cgroup}; echo "${file#/proc/}"; done; }
        trap 'kill -CONT $(processes)' EXIT
        trap exit TERM
        kill -STOP $(processes) && echo >/tmp/frozen || exit
        sleep 86400 &
        wait
        """;

    private const string Container = "freezer";

    private static readonly TimeSpan Patience = TimeSpan.FromMinutes(1);

    // By node, the containers that were frozen: later ones of the same pod aren't.
    private readonly ConcurrentDictionary<string, string> _frozen = new();

    public static string NameOf(string pod) => $"kafkachaos-{pod}";

    /// <summary>Looks whether Kubernetes would take such a pod for each node, and that none of an earlier run stands; makes none.</summary>
    /// <exception cref="EnvironmentException">It wouldn't.</exception>
    public async Task PrepareAsync(IReadOnlyList<ControlledNode> nodes, CancellationToken token)
    {
        foreach (var node in nodes)
        {
            if (await api.PodAsync(NameOf(node.Host), token) is { } existing)
            {
                var seen = $"an earlier run left pod {existing.Name()} behind";
                throw !IsOurs(existing)
                    ? KubernetesFailure.NameTaken("pod", existing.Name(), api.Namespace)
                    : Unfit(node, seen, "a pod to which nothing is done", $"heal it with this command: {healCommand(node)}");
            }

            await CreateAsync(await PodAsync(node, token), isTrial: true);
        }
    }

    public async Task FreezeAsync(ControlledNode node, V1Pod pod)
    {
        // An empty id would match every process of the machine.
        if (ContainersOf(pod).Split('|').Contains(""))
        {
            var remedy = $"look at kubectl describe pod {node.Host} -n {api.Namespace}";
            throw Unfit(node, $"a container of pod {node.Host} has no id", "a pod whose containers all run", remedy);
        }

        _frozen[node.Name] = ContainersOf(pod);
        await CreateAsync(pod, isTrial: false);
        await UntilAsync(node, "its processes to stand still", freezer => Task.FromResult(freezer?.Status.ContainerStatuses?.FirstOrDefault() switch
        {
            { Ready: true } => null,
            { State.Terminated: { } ended } => throw Unfit(node, $"pod {NameOf(node.Host)} ended: {ended.Message?.Trim() ?? ended.Reason}", "a pod that may stop the processes of others", "look at what it says"),
            _ => $"pod {NameOf(node.Host)} is {freezer?.Status.Phase ?? "gone"}",
        }));
    }

    /// <summary>Of a pod that isn't frozen, nothing is to be done.</summary>
    /// <exception cref="EnvironmentException">It could not be done, or somebody else had done so before.</exception>
    public async Task ThawAsync(ControlledNode node)
    {
        if (await ReleaseAsync(node) is { } frozen && ContainersOf(await PodAsync(node, CancellationToken.None)) != frozen)
        {
            throw Unfit(node, "it was started again while it was paused", "a pod that nobody else touches", "look whether a probe had Kubernetes restart it, and run this again");
        }
    }

    /// <summary>Deletes the pod that freezes a node; where there is none, nothing is to be done.</summary>
    /// <returns>The containers that it froze; null where it was none.</returns>
    public async Task<string?> ReleaseAsync(ControlledNode node)
    {
        await UntilAsync(node, "its processes to go on", async freezer =>
        {
            // Tried again where Kubernetes is only busy: nobody else heals the node.
            if (freezer is { Metadata.DeletionTimestamp: null })
            {
                await api.DeleteAsync(freezer, Patience);
            }

            return freezer is null ? null : $"pod {freezer.Name()} is still there";
        });
        return _frozen.TryRemove(node.Name, out var containers) ? containers : null;
    }

    public async Task<bool> IsFrozenAsync(ControlledNode node, CancellationToken token) =>
        _frozen.TryGetValue(node.Name, out var containers) && await api.PodAsync(node.Host, token) is { } pod && ContainersOf(pod) == containers;

    // A pod of the team's may have the same name.
    private static bool IsOurs(V1Pod pod) =>
        pod.Spec.Containers.Any(container => container is { Name: Container, Command: ["sh", "-c", Script, _] });

    private async Task<V1Pod?> FreezerAsync(ControlledNode node, CancellationToken token) =>
        await api.PodAsync(NameOf(node.Host), token) is { } pod && IsOurs(pod) ? pod : null;

    private static string ContainersOf(V1Pod pod) => string.Join('|', (pod.Status.ContainerStatuses ?? []).Select(container => container.ContainerID?.Split("//")[^1]));

    private Task<V1Pod> CreateAsync(V1Pod pod, bool isTrial) => api.AskAsync("create pods", () => api.Client.CoreV1.CreateNamespacedPodAsync(
        new()
        {
            Metadata = new() { Name = NameOf(pod.Name()) },
            Spec = new()
            {
                NodeName = pod.Spec.NodeName,
                HostPID = true,
                HostNetwork = true,
                RestartPolicy = "Never",
                AutomountServiceAccountToken = false,
                ImagePullSecrets = pod.Spec.ImagePullSecrets,
                Tolerations = [new() { OperatorProperty = "Exists" }],
                Containers =
                [
                    new()
                    {
                        Name = Container,

                        // The machine has that one.
                        Image = pod.Spec.Containers[0].Image,
                        Command = ["sh", "-c", Script, ContainersOf(pod)],
                        SecurityContext = new() { Privileged = true, RunAsUser = 0, RunAsGroup = 0 },
                        ReadinessProbe = new() { PeriodSeconds = 1, Exec = new() { Command = ["test", "-e", "/tmp/frozen"] } },
                        TerminationMessagePolicy = "FallbackToLogsOnError",
                    },
                ],
            },
        },
        api.Namespace,
        dryRun: isTrial ? "All" : null));

    private async Task<V1Pod> PodAsync(ControlledNode node, CancellationToken token) =>
        await api.PodAsync(node.Host, token) ?? throw Unfit(node, "there is no such pod", $"pod {node.Host}", "look at its controller");

    private async Task UntilAsync(ControlledNode node, string condition, Func<V1Pod?, Task<string?>> missing)
    {
        try
        {
            await Wait.UntilAsync(condition, Patience, async token =>
                await missing(await FreezerAsync(node, token)) is { } seen ? new(false, seen) : new(true, ""), CancellationToken.None);
        }
        catch (WaitException late)
        {
            throw Unfit(node, late.Message, condition, $"look at kubectl describe pod {NameOf(node.Host)} -n {api.Namespace}");
        }
    }

    private EnvironmentException Unfit(ControlledNode node, string seen, string expected, string remedy) => new($"{node} can't be paused or resumed.", $"namespace {api.Namespace}", seen, expected, remedy);
}
