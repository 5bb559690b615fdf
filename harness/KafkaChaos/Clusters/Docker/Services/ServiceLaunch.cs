using Docker.DotNet;
using Docker.DotNet.Models;
using KafkaChaos.Model;

namespace KafkaChaos.Clusters;

/// <summary>Gets the images of a service, and starts its containers: by Compose, or from one image without it.</summary>
internal sealed class ServiceLaunch(DockerEngine engine, ComposeProject project, RunIdentity run, RunLock held)
{
    // Compose waits for health checks and for jobs, such as a migration, and has no limit of its own.
    private static readonly TimeSpan StartTimeout = TimeSpan.FromMinutes(10);

    private readonly Dictionary<string, string> _images = [];

    public ComposeProject Project => project;

    public IsolatedProject Isolated { get; } = new(project, run.Id, run.Labels(held));

    public ServiceNetwork Network { get; } = new(engine, project, run, held);

    /// <exception cref="EnvironmentException">One can't be pulled or built.</exception>
    public async Task GetImagesAsync(ClientImages images, Action<string> say, CancellationToken cancellationToken)
    {
        var pulled = project.Started.Where(entry => Isolated.BuilderOf(entry) is null).ToList();
        foreach (var entry in pulled)
        {
            _images[entry.Image!] =
                await images.PullAsync(WithTag(entry.Image!), $"service {entry.Name}", say, cancellationToken);
        }

        if (pulled.Count < project.Started.Count)
        {
            say($"Docker Compose builds {string.Join(", ", project.Started.Except(pulled).Select(entry => entry.Name))}");
            await ComposeAsync("build", ["build"], _ => "none", cancellationToken);
        }
    }

    /// <exception cref="EnvironmentException">One could not be started.</exception>
    public async Task StartAsync(CancellationToken cancellationToken)
    {
        if (project.Started.Count == 0)
        {
            return;
        }

        using var timeout = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        timeout.CancelAfter(StartTimeout);
        try
        {
            await (project is ServiceProject { Service.Image: { } image } alone
                ? Task.WhenAll(alone.Service.InstanceNames.Select(instance => StartAsync(alone, instance, _images[image])))
                : ComposeAsync("start", ["up", "--detach", "--no-build", "--pull=never"], Network.ModeOf, timeout.Token));
        }
        catch (DockerApiException refused)
        {
            throw Failure("start", EngineFailure.Said(refused));
        }
        catch (OperationCanceledException) when (!cancellationToken.IsCancellationRequested)
        {
            throw Failure(
                "start", $"after {StartTimeout.TotalMinutes} minutes, Compose still waited for a service in depends_on");
        }
    }

    // Without one, Docker's API pulls every tag.
    private static string WithTag(string image) =>
        image.Split('/')[^1].Contains(':', StringComparison.Ordinal) ? image : $"{image}:latest";

    private async Task ComposeAsync(
        string purpose, string[] command, Func<string, string> networkMode, CancellationToken cancellationToken)
    {
        var folder = Path.GetDirectoryName(project.Files[0]);
        string[] arguments = [$"--project-name={Isolated.Name}", $"--project-directory={folder}", "--file=-", .. command];
        var model = Isolated.Write(networkMode, _images).ToJsonString();
        if (await ComposeProgram.RunAsync(arguments, model, engine.Endpoint.Variable.Value, cancellationToken) is (_, { } error))
        {
            throw Failure(purpose, error);
        }
    }

    private async Task StartAsync(ServiceProject alone, string instance, string image)
    {
        var parameters = new CreateContainerParameters
        {
            Image = image,
            Name = Isolated.ContainerOf(instance),
            Labels = Isolated.LabelsOf(instance),
            Env = [.. alone.Main.Variables.Select(variable => $"{variable.Name}={variable.Value}")],
            Cmd = [.. alone.Service.Command],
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
        $"Docker could not {purpose} {project.Subject}.",
        project.Source,
        project.Secrets.Hide(seen),
        "a service that also runs without KafkaChaos",
        "correct what Docker reports; the logs of containers that started are in logs/services of the run folder");
}
