using Docker.DotNet;
using Docker.DotNet.Models;
using KafkaChaos.Clusters;

namespace KafkaChaos.Extensions.Services;

/// <summary>Runs a command in one of a service's containers.</summary>
internal sealed class ServiceCommand(DockerEngine engine, ServiceLaunch launch)
{
    /// <returns>Its exit code, null if Docker refused it; and why it failed, null if it didn't.</returns>
    public async Task<(long? ExitCode, string? Error)> RunAsync(
        string container, IList<string> command, Action<string> onLine, CancellationToken cancellationToken)
    {
        var exec = engine.Client.Exec;
        var parameters = new ContainerExecCreateParameters { Cmd = command, AttachStdout = true, AttachStderr = true };
        try
        {
            var name = launch.Isolated.ContainerOf(container);
            var id = (await exec.CreateContainerExecAsync(name, parameters, cancellationToken)).ID;
            using var output = await exec.StartContainerExecAsync(id, new(), cancellationToken);
            string? firstError = null;
            await foreach (var (text, isError) in output.LinesAsync(cancellationToken))
            {
                firstError ??= isError ? text : null;
                onLine(isError ? "" : text);
            }

            var code = (await exec.InspectContainerExecAsync(id, cancellationToken)).ExitCode;
            var message = launch.Project.Secrets.Excerpt(firstError ?? "no message");
            return (code, code == 0 ? null : $"exit code {code}: {message}");
        }
        catch (DockerApiException refused)
        {
            return (null, EngineFailure.Said(refused));
        }
    }
}
