using System.Collections.Immutable;
using KafkaChaos.Clusters;
using KafkaChaos.Histories;
using KafkaChaos.Model;
using KafkaChaos.Workloads;

namespace KafkaChaos.Extensions.Survey;

/// <summary>Has a Java program do its part of each round, with the client of the release that the run began with.</summary>
/// <remarks>The process lasts for the run, because its start is slow. <c>Round.java</c> is its other end.</remarks>
internal sealed class JavaWork(IClientContainers containers, ClientLaunch launch, ClientLog log) : IAsyncDisposable
{
    // The longest part has about this many requests that could each be slow.
    private const int TimeoutsOfRound = 4;

    private IClientContainer? _process;

    /// <param name="release">In whose image it runs.</param>
    /// <param name="command">What follows the class path.</param>
    /// <param name="file">The full path of what it reads.</param>
    /// <param name="content">Of that file.</param>
    public static ClientLaunch LaunchOf(Release release, IEnumerable<string> command, string file, string content)
    {
        var files = new Dictionary<string, string>(JavaTools.LogFiles) { [file] = content };
        var environment = ImmutableDictionary<string, string>.Empty;
        return new(Scenario.Worker, new(ClientLibrary.Java), [.. JavaTools.LogFlags, .. command], environment, files)
        {
            RunsIn = release,
            OwnClasses = ClientLaunches.OwnClasses,
            ReadsInput = true,
        };
    }

    public async Task StartAsync(CancellationToken cancellationToken) =>
        _process ??= await containers.StartAsync(launch, cancellationToken);

    /// <param name="all">Gets the answers.</param>
    /// <param name="number">Of the round.</param>
    /// <param name="order">What the program needs to know, by name.</param>
    public async Task WorkAsync(WorkPart all, int number, Dictionary<string, IEnumerable<string>> order)
    {
        const string Request = "the whole round";
        var common = FormattableString.Invariant($"number={number}\ttimeout={(int)all.Timeout.TotalMilliseconds}");
        var fields = order.Select(item => $"\t{item.Key}={string.Join(',', item.Value)}");
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(all.Token);
        limit.CancelAfter(TimeoutsOfRound * all.Timeout);
        try
        {
            await StartAsync(all.Token);
            await _process!.WriteLineAsync(common + string.Concat(fields), limit.Token);
            if (await ReadAnswersAsync(all, limit.Token))
            {
                return;
            }

            all.Add(Request, WorkOutcome.Broken, $"the client has exited. {log.LastLines}");
        }
        catch (OperationCanceledException) when (!all.Token.IsCancellationRequested)
        {
            all.Add(Request, WorkOutcome.TimedOut, $"it did not end. {log.LastLines}");
        }

        await EndAsync();
    }

    public async ValueTask DisposeAsync()
    {
        await EndAsync();
        log.Dispose();
    }

    /// <returns>Whether the round has ended, and not the process.</returns>
    private async Task<bool> ReadAnswersAsync(WorkPart all, CancellationToken cancellationToken)
    {
        while (await _process!.ReadLineAsync(cancellationToken) is { } line)
        {
            if (line.Split('\t') is ["answer", var part, var request, var outcome, var via, var text])
            {
                (all with { Name = part, Via = via == "" ? null : via }).Add(request, Enum.Parse<WorkOutcome>(outcome), text);
            }
            else if (line == "done")
            {
                return true;
            }
            else if (!log.IsFull)
            {
                log.Add(line, isMessage: true);
            }
        }

        return false;
    }

    private ValueTask EndAsync() => Interlocked.Exchange(ref _process, null)?.DisposeAsync() ?? ValueTask.CompletedTask;
}
