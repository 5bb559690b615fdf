using System.Text.RegularExpressions;
using Docker.DotNet;
using DotNet.Testcontainers.Builders;
using DotNet.Testcontainers.Containers;
using DotNet.Testcontainers.Images;
using Microsoft.Extensions.Logging.Abstractions;

namespace KafkaChaos.Clusters;

/// <summary>Pulls an image with the credentials of <c>docker login</c>.</summary>
/// <remarks>
/// Testcontainers reads Docker's configuration and asks its credential helpers, but only to start a container. So this
/// starts one that ends at once. Such a pull reports no progress, and so is only the second try.
/// </remarks>
internal static class AuthenticatedPull
{
    private static readonly TimeSpan Timeout = TimeSpan.FromMinutes(30);

    /// <summary>Whether a registry's refusal says that credentials could help.</summary>
    public static bool CouldHelp(string refusal) => AsksForCredentials.IsMatch(refusal);

    /// <returns>Why the image could not be pulled; null if it was.</returns>
    public static async Task<string?> PullAsync(DockerEngine engine, string reference, CancellationToken token)
    {
        var run = RunIdentity.New();
        using var held = RunLock.Take(run);
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(token);
        limit.CancelAfter(Timeout);
        var name = $"{run.Name}-pull";
        var container = new ContainerBuilder(reference)
            .WithDockerEndpoint(engine.Access)
            .WithImagePullPolicy(PullPolicy.Always)
            .WithName(name)
            .WithLabel(run.Labels(held))
            .WithLogger(NullLogger.Instance)
            .WithEntrypoint("true")
            .WithCleanUp(false)
            .WithCreateParameterModifier(parameters => (parameters.HostConfig ??= new()).NetworkMode = "none")
            .Build();
        string? failure = null;
        try
        {
            await container.StartAsync(limit.Token);
        }
        catch (DockerApiException refused)
        {
            failure = EngineFailure.Said(refused);
        }
        catch (OperationCanceledException) when (limit.IsCancellationRequested && !token.IsCancellationRequested)
        {
            failure = "the pull didn't end within 30 minutes";
        }
        // A credential helper may be missing or fail, and the container may end before Testcontainers has seen it run.
        catch (Exception failed) when (failed is ContainerNotRunningException or InvalidOperationException
            or System.ComponentModel.Win32Exception or System.Text.Json.JsonException or FormatException)
        {
            failure = failed.Message;
        }
        finally
        {
            await engine.RemoveAsync(name);
        }

        // Only the image counts, whatever became of the container.
        return await ImageSource.IsHereAsync(engine, reference, token) ? null : failure ?? "Docker doesn't have it";
    }

    private static Regex AsksForCredentials => field ??= new(
        @"unauthori[sz]ed|denied|forbidden|credentials|authenticat|docker login|toomanyrequests|\b40[13]\b",
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant);
}
