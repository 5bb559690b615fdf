using System.Diagnostics;
using KafkaChaos.Clusters;
using KafkaChaos.Model;

namespace KafkaChaos.Extensions.Services;

/// <summary>Repeats a service's set-up command until it succeeds, because what it talks to may still be starting.</summary>
internal sealed class HostSetUp(ServiceProject project)
{
    // A shell has these codes for a program that it can't run, which no further try changes.
    private const int NotExecutable = 126;
    private const int NotFound = 127;

    private static readonly TimeSpan Timeout = TimeSpan.FromMinutes(10);
    private static readonly TimeSpan RetryInterval = TimeSpan.FromSeconds(1);

    private readonly TeamService _service = project.Service;

    public HostLog Log { get; } = new(project.Secrets);

    /// <param name="isAliveAsync">Whether the service still runs. If not, its exit is the better message.</param>
    /// <param name="cancellationToken">Kills the command.</param>
    /// <exception cref="EnvironmentException">It never succeeded.</exception>
    public async Task RunAsync(Func<CancellationToken, Task<bool>> isAliveAsync, CancellationToken cancellationToken)
    {
        var command = HostCommand.OfShell(_service.SetUp!.Reveal(), _service);
        var trying = Stopwatch.StartNew();
        await Wait.UntilAsync("the set-up command to succeed", Timeout, TryAsync, cancellationToken);

        async Task<Look> TryAsync(CancellationToken cancelled)
        {
            var code = await HostRun.RunAsync(command, Log.Add, cancelled);
            if (code == 0 || !await isAliveAsync(cancelled))
            {
                return new(true, "");
            }

            var seen = $"exit code {code}: {Log.LastLine ?? "no message"}";
            if (code is NotExecutable or NotFound || trying.Elapsed > _service.StartLimit)
            {
                throw new EnvironmentException(
                    "The set-up command failed, so nothing was judged.",
                    Harmless.Command(_service.SetUp!.AsWritten()),
                    seen,
                    "exit code 0",
                    "read logs/services in the run folder; the command finds the services at the ports that their file publishes");
            }

            await Task.Delay(RetryInterval, cancelled);
            return new(false, seen);
        }
    }
}
