using System.Diagnostics;
using System.Globalization;
using System.Net;
using KafkaChaos.Clusters;

namespace KafkaChaos.Tool;

/// <summary>Starts a <see cref="FenceKeeper"/>, and tells it which processes have the cluster's addresses.</summary>
internal sealed class UpFence : IAsyncDisposable
{
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(500);

    private readonly Process _keeper;
    private readonly IPNetwork _subnet;
    private readonly Action<string> _say;
    private readonly PeriodicTimer _timer = new(PollInterval);
    private Task _following = Task.CompletedTask;

    private UpFence(Process keeper, IPNetwork subnet, Action<string> say) => (_keeper, _subnet, _say) = (keeper, subnet, say);

    /// <exception cref="EnvironmentException">The keeper failed.</exception>
    public static async Task<UpFence> RaiseAsync(FencePlan plan, Action<string> say)
    {
        string[] command = [.. Home.FenceKeeper, plan.Run, plan.Subnet, plan.Image];
        var keeper = WatcherProcess.Start(command, start => start.WorkingDirectory = "/").Process;
        var answer = await keeper.StandardOutput.ReadLineAsync();
        if (answer == FenceKeeper.Ready)
        {
            return new(keeper, IPNetwork.Parse(plan.Subnet), say);
        }

        using (keeper)
        {
            throw new EnvironmentException(
                "The cluster's addresses can't be closed for the time after its end.",
                plan.Subnet,
                answer ?? (await keeper.StandardError.ReadToEndAsync()).Trim(),
                "a container that holds a route to nowhere",
                "let Docker's containers have the host's network with the capabilities NET_ADMIN and SYS_ADMIN");
        }
    }

    /// <summary>Keeps the fence until that process has ended, however this one ends.</summary>
    public void KeepFor(int process)
    {
        try
        {
            _keeper.StandardInput.WriteLine(process.ToString(CultureInfo.InvariantCulture));
        }
        catch (IOException)
        {
            _say($"the keeper of {_subnet} was killed, so end your clients before the cluster");
        }
    }

    /// <summary>Does the same for each process that connects to a node from now on.</summary>
    public void KeepForWhoeverConnects() => _following = Task.Run(async () =>
    {
        HashSet<int> known = [Environment.ProcessId];
        HashSet<string> before = [];
        while (await _timer.WaitForNextTickAsync())
        {
            var sockets = SocketTable.SocketsTo(_subnet).ToHashSet();

            // The search through all processes is slow, so it is only for sockets that no known one has.
            var strange = sockets.Except(before).Except(known.SelectMany(SocketTable.FilesOf)).ToHashSet();
            var others = strange.Count > 0 ? ProcessTable.Ids().Except(known).ToList() : [];
            foreach (var process in others.Where(process => SocketTable.FilesOf(process).Any(strange.Contains)))
            {
                known.Add(process);
                KeepFor(process);
            }

            before = sockets;
        }
    });

    /// <summary>Returns when the fence is gone, or when it is clear that it stays for a client.</summary>
    public async ValueTask DisposeAsync()
    {
        _timer.Dispose();
        await _following;
        using (_keeper)
        {
            // A keeper that was killed takes no more input.
            await _keeper.StandardInput.DisposeAsync().AsTask().ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            if (await _keeper.StandardOutput.ReadLineAsync() is { } clients)
            {
                _say($"a small container keeps the cluster's addresses closed until these clients have ended: {clients}");
            }
        }
    }
}
