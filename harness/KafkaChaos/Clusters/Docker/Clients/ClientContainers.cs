using System.Text;
using Docker.DotNet;
using Docker.DotNet.Models;
using KafkaChaos.Model;

namespace KafkaChaos.Clusters;

/// <summary>The place of a client in the run's network. It outlives the client's processes.</summary>
/// <param name="Id">Of its container.</param>
/// <param name="Zone">Null if the client is outside of all zones.</param>
internal sealed record ClientSandbox(string Id, string? Zone, string Address, string SandboxGroup) : ISandbox;

/// <summary>Asks for a sandbox.</summary>
/// <param name="Host">Unique in the run.</param>
/// <param name="Zone">Null outside of all zones.</param>
internal sealed record ClientPlace(string Host, string? Zone)
{
    /// <summary>Its other names among the sandboxes that are made with it.</summary>
    public IReadOnlyList<string> Aliases { get; init; } = [];
}

/// <summary>Runs the clients of a load in containers, each in a sandbox of its own.</summary>
internal sealed class ClientContainers(
    DockerEngine engine, Scenario scenario, RunIdentity run, RunLock held, ClientImages images) : IClientContainers
{
    // They share the cores with a cluster.
    private static readonly string[] FrugalJava = ["-Xmx128m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"];

    private readonly Dictionary<string, ClientSandbox> _sandboxes = [];
    private int _started;

    public IReadOnlyCollection<ClientSandbox> All => _sandboxes.Values;

    /// <summary>Gives every client its address, after those of the nodes.</summary>
    /// <param name="network">Of the nodes.</param>
    /// <param name="nodes">Clients know their names, and a sandbox runs from the image of one.</param>
    /// <param name="cancellationToken">Ends the wait.</param>
    /// <exception cref="EnvironmentException">The engine refused a sandbox, or the network is full.</exception>
    public Task LinkAsync(RunNetwork network, IReadOnlyList<ClusterNode> nodes, CancellationToken cancellationToken)
    {
        var places =
            (scenario.Load?.Programs ?? []).Select(client => new ClientPlace(HostName(client.Name), client.Program.Zone));
        ClientPlace[] worker = scenario.DoesEverydayWork ? [new(HostName(Scenario.Worker), Zone: null)] : [];
        return AddAsync([.. places, .. worker], network, nodes, [], cancellationToken);
    }

    /// <summary>Makes sandboxes at the next free addresses. They know each other, the nodes, and the other hosts.</summary>
    /// <exception cref="EnvironmentException">The engine refused a sandbox, or the network is full.</exception>
    public async Task<ClientSandbox[]> AddAsync(
        IReadOnlyList<ClientPlace> places,
        RunNetwork network,
        IReadOnlyList<ClusterNode> nodes,
        IEnumerable<(string Name, string Address)> otherHosts,
        CancellationToken cancellationToken)
    {
        var taken = nodes.Count + _sandboxes.Count;
        if (taken + places.Count > RunNetwork.MostNodes)
        {
            throw new EnvironmentException(
                "The run's network has too few addresses.",
                scenario.Name,
                $"{nodes.Count} nodes and {_sandboxes.Count + places.Count} clients in containers",
                $"at most {RunNetwork.MostNodes} together",
                "use fewer clients");
        }

        var hosts = places
            .SelectMany((place, index) =>
                place.Aliases.Prepend(place.Host).Select(name => (Name: name, Address: network.Address(taken + index))))
            .Concat(otherHosts)
            .Concat(nodes.Select(node => (Name: node.Node.HostName, node.Address)))
            .DistinctBy(host => host.Name)
            .ToDictionary();
        var sandboxes = new Sandboxes(engine, run, network, hosts) { AreSealed = Sandboxes.MustSeal(scenario.Topology) };
        var parent = ControlGroups.PathOf(sandboxes.ControlGroup, engine.SystemdDriver);
        var linked = await Task.WhenAll(places.Select(async place =>
        {
            var node = new Node(place.Host, NodeKind.Kafka, 0, place.Zone ?? "");
            var id = (await sandboxes.StartAsync(node, nodes[0].Image, run.Labels(held), cancellationToken)).Id;
            return new ClientSandbox(
                id, place.Zone, hosts[place.Host], ControlGroups.OfContainer(parent, id, engine.SystemdDriver));
        }));
        foreach (var (place, sandbox) in places.Zip(linked))
        {
            _sandboxes[place.Host] = sandbox;
        }

        return linked;
    }

    /// <summary>The clients in the zones that a step hits as a whole.</summary>
    public List<ClientSandbox> HitBy(int step, IEnumerable<INode> nodes) =>
        Within(scenario.Steps.ElementAtOrDefault(step)?.Target, nodes);

    /// <summary>The clients in the zones that a target stands for.</summary>
    public List<ClientSandbox> Within(Target? target, IEnumerable<INode> nodes) =>
        [.. All.Where(client => ZoneTargets.Covers(scenario, target, nodes.Select(node => node.Name), client.Zone))];

    public Task<IClientContainer> StartAsync(ClientLaunch launch, CancellationToken cancellationToken) =>
        EngineFailure.ReportAsync<IClientContainer>(async () =>
        {
            var containers = engine.Client.Containers;
            var files = launch.Files.ToDictionary(file => file.Key, file => Encoding.UTF8.GetBytes(file.Value));
            if (launch.OwnClasses is { } own)
            {
                files[own.Path] = own.Content;
            }

            // Not to be cancelled half way: the engine would make it all the same, after the cleanup had looked.
            var id = (await containers.CreateContainerAsync(Parameters(launch), CancellationToken.None)).ID;
            await ContainerFiles.PutAsync(containers, id, files, CancellationToken.None);
            var attach = new ContainerAttachParameters { Stream = true, Stdin = launch.ReadsInput, Stdout = true, Stderr = true };
            var stream = await containers.AttachContainerAsync(id, attach, CancellationToken.None);
            var container = new ClientContainer(engine, id, stream);
            try
            {
                await containers.StartContainerAsync(id, new ContainerStartParameters(), CancellationToken.None);
                return container;
            }
            catch (DockerApiException refused)
            {
                await container.DisposeAsync();
                throw new EnvironmentException(
                    $"Docker could not start the client {launch.Client}.",
                    launch.Program.Image ?? launch.Client,
                    EngineFailure.Said(refused),
                    "a command that the image has",
                    "correct the client's image or command",
                    refused);
            }
        });

    // No node has a dot in its name.
    private static string HostName(string client) => $"{client}.client";

    private CreateContainerParameters Parameters(ClientLaunch launch)
    {
        var java = images.JavaOf(launch);
        java = launch.OwnClasses is { } own ? java?.WithClassesIn(own.Path) : java;
        IReadOnlyList<string> command = java is null
            ? launch.Command
            : ["java", .. FrugalJava, .. java.ClassPath, .. java.JavaFlags, .. launch.Command];
        var variables = java?.Environment ?? launch.Environment;
        var parameters = new CreateContainerParameters
        {
            Image = java?.RunsAs ?? images.Of(launch.Program),
            Env = [.. variables.Select(variable => $"{variable.Key}={variable.Value}")],
            Name = $"{run.Name}-{HostName(launch.Client)}-{Interlocked.Increment(ref _started)}",
            Labels = run.Labels(held),
            OpenStdin = launch.ReadsInput,
            AttachStdin = launch.ReadsInput,
            AttachStdout = true,
            AttachStderr = true,
            Healthcheck = new() { Test = ["NONE"] },
            HostConfig = new HostConfig
            {
                NetworkMode = $"container:{_sandboxes[HostName(launch.Client)].Id}",
                SecurityOpt = ["no-new-privileges"],
                RestartPolicy = new RestartPolicy { Name = RestartPolicyKind.No },

                // The run keeps the log, up to a limit. Docker's copy would have none.
                LogConfig = new LogConfig { Type = "none" },
            },
        };
        if (command.Count > 0)
        {
            parameters.Entrypoint = [.. command];
        }

        return parameters;
    }
}
