using Docker.DotNet.Models;
using KafkaChaos.Clusters;

namespace KafkaChaos.Tool;

/// <summary>Breaks nodes that are containers of somebody else, such as those of a compose project.</summary>
/// <param name="engine">Runs them; disposed with this.</param>
/// <param name="labels">What all of them have, and no container of another cluster.</param>
internal sealed class ContainerControl(DockerEngine engine, IReadOnlyDictionary<string, string> labels) : INodeControl
{
    private const string ServiceLabel = "com.docker.compose.service";

    private readonly Dictionary<string, (ContainerProcess Process, string Name)> _containers = [];

    private ContainerNetwork Packets => new(engine, node => (_containers[node.Name].Process.Container, _containers[node.Name].Name));

    public string Means => "Docker";

    public IReadOnlySet<Fault> Faults { get; } = new HashSet<Fault> { Fault.Kill, Fault.Stop, Fault.Start, Fault.Pause, Fault.Resume, Fault.Isolate, Fault.Heal };

    public INodeNetwork Network => Packets;

    /// <exception cref="EnvironmentException">No engine answers.</exception>
    public static async Task<ContainerControl> ConnectAsync(IReadOnlyDictionary<string, string> labels, CancellationToken token) =>
        new(await DockerEngine.ConnectAnywhereAsync(await DockerEndpoint.FindAsync(token), token), labels);

    /// <summary>By the container's name, or by the name of its compose service.</summary>
    public async Task FindAsync(IReadOnlyList<ControlledNode> nodes, CancellationToken token)
    {
        var wanted = string.Join(", ", labels.Select(label => $"{label.Key}={label.Value}"));
        var filters = new Dictionary<string, IDictionary<string, bool>> { ["label"] = labels.ToDictionary(label => $"{label.Key}={label.Value}", _ => true) };
        var found = await EngineFailure.ReportAsync(() => engine.Client.Containers.ListContainersAsync(new ContainersListParameters { All = true, Filters = filters }, token));
        var names = found.Select(container => (container.ID, Name: container.Names[0].TrimStart('/'), Service: container.Labels?.TryGetValue(ServiceLabel, out var service) == true ? service : null)).ToList();
        foreach (var node in nodes)
        {
            var own = names.Where(container => container.Name == node.Host || container.Service == node.Host).ToList();
            if (own.Count != 1)
            {
                throw new EnvironmentException(
                    own.Count == 0 ? $"{node} has no container." : $"{own.Count} containers may be {node}.", wanted,
                    string.Join(", ", (own.Count == 0 ? names : own).Select(container => container.Name)) is { Length: > 0 } there ? there : "no container has these labels",
                    $"one container that is called {node.Host}, or whose compose service is", $"give {node} a host that is the name of its container");
            }

            _containers[node.Name] = (new(engine, own[0].ID), own[0].Name);
        }
    }

    // The run's token is left out: what was begun is to be over when healing begins.
    public async Task DoAsync(Fault fault, ControlledNode node, TimeSpan patience, CancellationToken token)
    {
        token.ThrowIfCancellationRequested();
        var process = _containers[node.Name].Process;
        switch (fault)
        {
            case Fault.Kill:
                await process.KillAsync(CancellationToken.None);
                break;
            case Fault.Stop:
                await process.StopAsync(patience, CancellationToken.None);
                break;
            case Fault.Start:
                await EngineFailure.ReportAsync(() => engine.Client.Containers.StartContainerAsync(process.Container, new ContainerStartParameters(), CancellationToken.None));
                break;
            case Fault.Pause:
                await process.PauseAsync(CancellationToken.None);
                break;
            case Fault.Resume when (await StateAsync(node, token))!.Paused:
                await process.UnpauseAsync(CancellationToken.None);
                break;
            case Fault.Heal:
                await Packets.HealAsync(node);
                break;
        }
    }

    public async Task<ProcessState?> StateAsync(ControlledNode node, CancellationToken token) => await _containers[node.Name].Process.StateAsync(token) ?? throw new EnvironmentException(
        $"The container of {node} is gone.", _containers[node.Name].Name, "the engine knows it no more", "a container that nobody removes while KafkaChaos breaks it", "start the cluster again");

    public string CommandOf(Fault fault, ControlledNode node) => fault == Fault.Heal ? Packets.HealCommand(node) : $"docker {(fault == Fault.Resume ? "unpause" : FaultKind.Of(fault).Key)} {_containers[node.Name].Name}";

    public void Dispose() => engine.Dispose();
}
