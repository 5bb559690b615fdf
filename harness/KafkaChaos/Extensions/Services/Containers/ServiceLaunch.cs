using System.Text.Json.Nodes;
using Docker.DotNet;
using Docker.DotNet.Models;
using KafkaChaos.Clusters;
using KafkaChaos.Model;

namespace KafkaChaos.Extensions.Services;

/// <summary>Gets the images of a service, and starts its containers: by Compose, or from one image without it.</summary>
internal sealed class ServiceLaunch(DockerEngine engine, ComposeProject project, RunIdentity run, RunLock held)
{
    // Compose waits for health checks and for jobs, such as a migration, and has no limit of its own.
    private static readonly TimeSpan StartTimeout = TimeSpan.FromMinutes(10);

    private readonly Dictionary<string, string> _images = [];

    public ComposeProject Project => project;

    public IsolatedProject Isolated { get; } = new(project, run.Id, run.Labels(held));

    public ServiceNetwork Network { get; } = new(engine, project, run, held);

    private string Subject =>
        project is ServiceProject { Service.IsOnHost: true } ? $"the containers of {project.Subject}" : project.Subject;

    /// <summary>Gets the images. Built ones belong to the run, so call it only when the watcher would remove them.</summary>
    /// <exception cref="EnvironmentException">One can't be pulled or built.</exception>
    public static async Task<ServiceLaunch> PrepareAsync(DockerRun docker, ComposeProject project, CancellationToken token)
    {
        var launch = new ServiceLaunch(docker.Engine, project, docker.Identity, docker.Lock);
        await launch.GetImagesAsync(docker.ClientImages, docker.Say, token);
        return launch;
    }

    public async Task GetImagesAsync(ClientImages images, Action<string> say, CancellationToken cancellationToken)
    {
        var pulled = project.Started.Where(entry => project.BuilderOf(entry) is null).OrderByDescending(IsPulledAnew);
        foreach (var entry in pulled.DistinctBy(entry => entry.Image))
        {
            _images[entry.Image!] = await PullAsync(entry, images, say, cancellationToken);
        }

        if (project.Builds is [_, ..] builds)
        {
            say($"Docker Compose builds {string.Join(", ", builds.Select(entry => entry.Name))}");
            if (await ComposeAsync(["build"], Isolated.WriteBuilds(), cancellationToken) is { } error)
            {
                throw Failure("build", error);
            }
        }
    }

    /// <summary>Starts the services of the Compose files.</summary>
    /// <exception cref="EnvironmentException">One could not be started.</exception>
    public async Task StartAsync(CancellationToken cancellationToken)
    {
        if (!project.Started.Any(project.IsOfFiles))
        {
            return;
        }

        using var timeout = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        timeout.CancelAfter(StartTimeout);
        try
        {
            string[] command = ["up", "--detach", "--no-build", "--pull=never"];
            if (await ComposeAsync(command, Isolated.Write(Network.ModeOf, _images), timeout.Token) is { } error)
            {
                throw Failure("start", error);
            }
        }
        catch (OperationCanceledException) when (!cancellationToken.IsCancellationRequested)
        {
            throw Failure(
                "start", $"after {StartTimeout.TotalMinutes} minutes, Compose still waited for a service in depends_on");
        }
    }

    /// <summary>Starts the instances of a service that is only an image, if the project has one.</summary>
    /// <exception cref="EnvironmentException">One could not be started.</exception>
    public async Task StartImageAsync(Action<string> say, CancellationToken cancellationToken)
    {
        if (project is not ServiceProject { Service.Image: { } name } alone)
        {
            return;
        }

        try
        {
            var exposed = (await engine.Client.Images.InspectImageAsync(_images[name], cancellationToken)).Config?.ExposedPorts;
            foreach (var port in alone.PortsForImage.Where(port => exposed?.ContainsKey($"{port.Number}/tcp") == true))
            {
                say($"warning: {name} exposes port {port.Number}, but can't listen there, because it leads to {port.Service.Name}");
            }

            await Task.WhenAll(alone.Service.InstanceNames.Select(instance => StartAsync(alone, instance, _images[name])));
        }
        catch (DockerApiException refused)
        {
            throw Failure("start", EngineFailure.Said(refused));
        }
    }

    // The engine's copy may be old, or for another processor.
    private static bool IsPulledAnew(ComposeEntry entry) => entry.Text("platform") is not null
        || entry.Text("pull_policy") is not (null or "never" or "missing" or "if_not_present" or "build");

    // Without one, Docker's API pulls every tag.
    private static string WithTag(string image) =>
        image.Split('/')[^1].Contains(':', StringComparison.Ordinal) ? image : $"{image}:latest";

    /// <returns>The name under which the engine has the image.</returns>
    private async Task<string> PullAsync(
        ComposeEntry entry, ClientImages images, Action<string> say, CancellationToken cancellationToken)
    {
        var image = WithTag(entry.Image!);
        var served = ImageMirror.Parse(Environment.GetEnvironmentVariable(ImageMirror.Variable)).Serving(image);
        if (IsPulledAnew(entry))
        {
            say($"Docker Compose pulls {served}");
            if (await PullByComposeAsync() is not { } error)
            {
                return served;
            }

            say($"warning: {served} can't be pulled, so Docker's copy is used if it has one: {project.Secrets.Excerpt(error)}");
        }

        try
        {
            return await images.PullAsync(image, $"service {entry.Name}", say, cancellationToken);
        }
        catch (EnvironmentException) when (LinkedMachine.Current is not null && !IsPulledAnew(entry))
        {
            // Only the user's own machine has their logins.
            return await PullByComposeAsync() is { } error ? throw Failure("pull an image of", error) : served;
        }

        Task<string?> PullByComposeAsync() => ComposeAsync(["pull", "--quiet"], Isolated.WritePull(entry, served), cancellationToken);
    }

    /// <returns>Why it failed; null if it didn't.</returns>
    private async Task<string?> ComposeAsync(string[] command, JsonObject model, CancellationToken cancellationToken)
    {
        var folder = project.Files.Take(1).Select(file => $"--project-directory={Path.GetDirectoryName(file)}");
        string[] arguments = [$"--project-name={Isolated.Name}", .. folder, "--file=-", .. command];
        var dockerHost = engine.Endpoint.Variable.Value;
        return (await ComposeProgram.RunAsync(arguments, model.ToJsonString(), dockerHost, cancellationToken)).Error;
    }

    private async Task StartAsync(ServiceProject alone, string instance, string image)
    {
        var parameters = new CreateContainerParameters
        {
            Image = image,
            Name = Isolated.ContainerOf(instance),
            Labels = Isolated.LabelsOf(instance),
            Env = [.. alone.Main.Variables.Select(variable => $"{variable.Name}={variable.Value}")],
            Cmd = [.. alone.Service.Command.Select(word => word.Reveal())],
            HostConfig = new HostConfig
            {
                NetworkMode = Network.ModeOf(instance),
                // An orchestrator would restart it, too.
                RestartPolicy = new RestartPolicy { Name = RestartPolicyKind.UnlessStopped },
                LogConfig = new LogConfig
                {
                    Type = "json-file",
                    Config = new Dictionary<string, string>
                    {
                        ["max-size"] = IsolatedProject.MaxLogSize,
                        ["max-file"] = IsolatedProject.MaxLogFiles,
                    },
                },
            },
        };
        // Not to be cancelled half way: the engine would make it all the same, after the cleanup had looked.
        var made = await engine.Client.Containers.CreateContainerAsync(parameters, CancellationToken.None);
        await engine.Client.Containers.StartContainerAsync(made.ID, new ContainerStartParameters(), CancellationToken.None);
    }

    private EnvironmentException Failure(string purpose, string seen) => new(
        $"Docker could not {purpose} {Subject}.",
        project.Source,
        project.Secrets.HideInQuote(seen),
        "a service that also runs without KafkaChaos",
        "correct what Docker reports; the logs of containers that started are in logs/services of the run folder");
}
