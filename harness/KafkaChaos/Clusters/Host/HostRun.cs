using KafkaChaos.Model;

namespace KafkaChaos.Clusters;

/// <summary>One execution of a command on the user's machine, as a run sees it.</summary>
internal sealed class HostRun
{
    private readonly int _number;

    private HostRun(int number, Action<HostLine> onLine)
    {
        _number = number;
        Exit = FollowAsync(onLine);
    }

    /// <summary>Gives the exit code when all its processes have ended, and all lines were passed on.</summary>
    public Task<int> Exit { get; }

    /// <exception cref="EnvironmentException">It is not agreed to, or its folder is missing.</exception>
    public static async Task<HostRun> StartAsync(HostCommand command, Action<HostLine> onLine) =>
        new(await HostProcesses.AskAsync<int>(new HostRequest.Start(command)), onLine);

    /// <summary>Runs it to its end. The token kills it.</summary>
    /// <returns>Its exit code.</returns>
    public static async Task<int> RunAsync(HostCommand command, Action<HostLine> onLine, CancellationToken cancellationToken)
    {
        var run = await StartAsync(command, onLine);
        try
        {
            return await run.Exit.WaitAsync(cancellationToken);
        }
        catch (OperationCanceledException)
        {
            await run.KillAsync();
            throw;
        }
    }

    public Task ApplyAsync(Fault fault) => HostProcesses.AskAsync<bool>(new HostRequest.Apply(_number, fault));

    /// <summary>Returns when all its processes have ended.</summary>
    public async Task KillAsync()
    {
        await ApplyAsync(Fault.Kill);
        await Exit;
    }

    public Task<PortUsers> FindUsersAsync(IReadOnlyList<int> kafkaPorts, int? inputPort) =>
        HostProcesses.AskAsync<PortUsers>(new HostRequest.FindUsers(_number, kafkaPorts, inputPort));

    private async Task<int> FollowAsync(Action<HostLine> onLine)
    {
        while (true)
        {
            var output = await HostProcesses.AskAsync<HostOutput>(new HostRequest.Read(_number));
            foreach (var line in output.Lines)
            {
                onLine(line);
            }

            if (output.ExitCode is { } code)
            {
                return code;
            }
        }
    }
}
