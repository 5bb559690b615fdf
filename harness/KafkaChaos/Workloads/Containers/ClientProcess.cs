using System.Globalization;
using KafkaChaos.Clusters;
using KafkaChaos.Histories;

namespace KafkaChaos.Workloads;

/// <summary>One process of a client, from its start to its end: reads all that it prints.</summary>
internal sealed class ClientProcess
{
    private readonly IClientContainer _container;
    private readonly IClientReports _reports;
    private readonly ClientLog _log;
    private readonly Task _reading;
    private volatile bool _isEnding;
    private volatile string? _failure;

    public ClientProcess(IClientContainer container, IClientReports reports, ClientLog log)
    {
        (_container, _reports, _log) = (container, reports, log);
        _reading = Task.Run(ReadAsync);
    }

    /// <summary>Why it is of no use any more; null while it runs, and if it was told to end.</summary>
    public string? Failure => _failure;

    public bool IsFrozen { get; private set; }

    public async Task FreezeAsync(bool frozen)
    {
        if (frozen != IsFrozen)
        {
            IsFrozen = frozen;
            await _container.SignalAsync(frozen ? ClientSignal.Freeze : ClientSignal.Thaw);
        }
    }

    /// <summary>Ends it, and removes its container.</summary>
    /// <param name="gracePeriod">How long it may take to finish after SIGTERM; zero to kill it at once.</param>
    /// <param name="cancellationToken">Cuts the grace period short.</param>
    public async Task EndAsync(TimeSpan gracePeriod, CancellationToken cancellationToken)
    {
        _isEnding = true;
        await FreezeAsync(false);
        if (gracePeriod > TimeSpan.Zero && !_reading.IsCompleted)
        {
            await _container.SignalAsync(ClientSignal.Terminate);
            await _reading.WaitAsync(gracePeriod, cancellationToken).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }

        await using (_container)
        {
            await _container.SignalAsync(ClientSignal.Kill);
            await _reading;
        }
    }

    private async Task ReadAsync()
    {
        var excess = await ReadLinesAsync();
        if (excess is not null)
        {
            await Task.WhenAll(_container.SignalAsync(ClientSignal.Kill), DiscardOutputAsync());
            Fail(ProducerFailure.Flooded, excess);
        }
        else if (!_isEnding)
        {
            var code = (await _container.ExitCodeAsync())?.ToString(CultureInfo.InvariantCulture) ?? "unknown";
            Fail(ProducerFailure.Exited, $"exit code {code}");
        }

        _reports.End();
    }

    /// <returns>How it flooded its output; null if that ended.</returns>
    private async Task<string?> ReadLinesAsync()
    {
        while (await _container.ReadLineAsync(CancellationToken.None) is { } text)
        {
            var use = VerifiableLine.Parse(text) is { } line ? _reports.Add(line) : ReportUse.Foreign;
            if (use is ReportUse.Recorded or ReportUse.Routine)
            {
                continue;
            }

            _log.Add(text, isMessage: use != ReportUse.Noted);
            if (use == ReportUse.Excess)
            {
                return "it reported more records than the load's rate allows";
            }

            if (_log.IsFull)
            {
                return $"it printed more than {ClientLog.MaxMebibytes} MiB besides its records";
            }
        }

        return null;
    }

    // Docker doesn't finish a kill while output that nobody reads fills its buffers.
    private async Task DiscardOutputAsync()
    {
        while (await _container.ReadLineAsync(CancellationToken.None) is not null)
        {
        }
    }

    private void Fail(ProducerFailure failure, string what)
    {
        var reason = $"{what}. {_log.LastLines}";
        _reports.Fail(failure, reason);
        _failure = reason;
    }
}
