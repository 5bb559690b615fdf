using Docker.DotNet.Models;
using DotNet.Testcontainers.Builders;
using DotNet.Testcontainers.Containers;
using KafkaChaos.Model;
using Microsoft.Extensions.Logging.Abstractions;

namespace KafkaChaos.Clusters;

/// <summary>The container of a node's process, in its sandbox.</summary>
internal static class NodeContainers
{
    /// <summary>A node with a limit of CPU gets its share anew this often.</summary>
    public static TimeSpan CpuPeriod { get; } = TimeSpan.FromMilliseconds(100);

    /// <summary>Starts the node's process in its sandbox, in the control group of its zone.</summary>
    public static IContainer Process(NodePlace place, NodeImage image, string name) => Common(place.Engine, image, name, place.Labels)
        .WithLabel(RunIdentity.NodeLabel, place.Node.Name)
        .WithEntrypoint([.. place.Configuration(image).Entrypoint])
        .WithCreateParameterModifier(parameters => Place(parameters, place.Sandbox, place.ControlGroup, place.Topology.HardwareOf(place.Node).MemoryBytes, place.Disk, place.Exporter?.Volume))
            .WithCreateParameterModifier(parameters => LimitCpu(parameters, place))
        .Build();

    // Docker's --cpus would refuse the limit of a server that is larger than this machine.
    private static void LimitCpu(CreateContainerParameters parameters, NodePlace place)
    {
        if (place.Topology.HardwareOf(place.Node).Cpu is { } processors)
        {
            parameters.HostConfig ??= new HostConfig();
            parameters.HostConfig.CPUPeriod = (long)CpuPeriod.TotalMicroseconds;
            parameters.HostConfig.CPUQuota = (long)(processors * CpuPeriod.TotalMicroseconds);
        }
    }

    /// <param name="memoryBytes">The most that it may use, without any swap; null for no limit.</param>
    internal static void Place(CreateContainerParameters parameters, string sandbox, string controlGroup, long? memoryBytes, string? disk, string? exporter = null)
    {
        parameters.User = "0:0";
        parameters.HostConfig ??= new HostConfig();
        parameters.HostConfig.NetworkMode = $"container:{sandbox}";
        parameters.HostConfig.CgroupParent = controlGroup;
        parameters.HostConfig.RestartPolicy = new RestartPolicy { Name = RestartPolicyKind.No };
        string?[] mounts = [disk is null ? null : $"{disk}:{NodeConfiguration.Disk}:nocopy", exporter is null ? null : $"{exporter}:{NodeMetrics.Folder}:ro,nocopy"];
        parameters.HostConfig.Binds = [.. mounts.OfType<string>()];

        if (memoryBytes is { } limit)
        {
            parameters.HostConfig.Memory = limit;
            parameters.HostConfig.MemorySwap = limit;
        }
    }

    internal static ContainerBuilder Common(DockerEngine engine, NodeImage image, string name, IReadOnlyDictionary<string, string> labels) =>
        new ContainerBuilder(image.Reference)
            .WithDockerEndpoint(engine.Access)
            .WithImagePullPolicy(DotNet.Testcontainers.Images.PullPolicy.Never)
            .WithName(name)
            .WithLogger(NullLogger.Instance)
            .WithLabel(labels)
            .WithCommand()
            .WithEnvironment(image.Environment)
            // Testcontainers puts the mirror's name before every name without a host, and so before that of an image built here.
            .WithCreateParameterModifier(parameters => parameters.Image = engine.CopiedImages.GetValueOrDefault(image.RunsAs, image.RunsAs))
            // A team's health check would probe its own ports and files, also in a frozen container.
            .WithCreateParameterModifier(parameters => parameters.Healthcheck = new() { Test = ["NONE"] })
            .WithCleanUp(false)
            .WithAutoRemove(false);

    public static async Task StartAsync(Node node, IContainer container)
    {
        try
        {
            // Not to be cancelled half way: the engine would start it all the same, after the clean-up had looked.
            await container.StartAsync(CancellationToken.None);
        }
        // A process that exits at once is not the engine's failure: whoever waits for the node to be ready finds it, with its log.
        catch (ContainerNotRunningException)
        {
        }
        catch (Docker.DotNet.DockerApiException refused)
        {
            throw NotStarted(node, container.Image.FullName, refused);
        }
    }

    /// <summary>The engine's refusal to start a node's container, such as of a disk that cannot be mounted.</summary>
    public static EnvironmentException NotStarted(Node node, string where, Docker.DotNet.DockerApiException refused) => new(
        $"The engine could not start {node.Name}.",
        where,
        EngineFailure.Said(refused),
        "a container that starts",
        $"look at the engine's message; {ToolName.Here} doctor shows what this machine can do",
        refused);
}
