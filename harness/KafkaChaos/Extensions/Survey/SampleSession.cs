using System.Diagnostics;
using KafkaChaos.Clusters;
using KafkaChaos.Histories;
using KafkaChaos.Probing;

namespace KafkaChaos.Extensions.Survey;

/// <summary>A session with an ephemeral znode, which moves from server to server as any client's does.</summary>
internal sealed class SampleSession(ICluster cluster) : IAsyncDisposable
{
    private const string Ephemeral = $"{SampleZnodes.Root}/ephemeral";

    private static readonly TimeSpan PingInterval = TimeSpan.FromMilliseconds(250);

    // The servers grant at most their maxSessionTimeout.
    private readonly WatchSession _session =
        new(EnsembleAddress.Parse(cluster.ZooKeeperConnect), TimeSpan.FromSeconds(40));
    private readonly PeriodicTimer _timer = new(PingInterval);

    private Task _pinging = Task.CompletedTask;
    private long _id;
    private bool _wasLate;

    /// <exception cref="WaitException">The ensemble did not take the znode.</exception>
    public async Task<SurveyQuestion> CreateAsync(TimeSpan timeout, CancellationToken cancellationToken)
    {
        const string Condition = "ZooKeeper to create an ephemeral znode";
        await Wait.UntilAsync(Condition, timeout, cancelled => _session.AskAsync(async connection =>
        {
            await connection.CreateAsync(Ephemeral, "", [ZnodeAcl.Open], isEphemeral: true, cancelled);
            return new Look(true, "");
        }), cancellationToken);
        _id = _session.Granted.Id;
        _pinging = PingAsync(_session.Granted.Timeout);
        return new(SurveySubject.Session, null, (_, _) => AskAsync());
    }

    public async ValueTask DisposeAsync()
    {
        _timer.Dispose();
        await _session.DisposeAsync();
        await _pinging;
    }

    private async Task<SurveyValues> AskAsync()
    {
        var isAlive = await _session.ReadAsync([Ephemeral]) is [not null] && _session.Granted.Id == _id;
        return !isAlive && _wasLate
            ? throw new TimeoutException("this machine was too busy to keep the session alive")
            : new SurveyValues().AddStated("the session with an ephemeral znode", isAlive ? "alive" : null);
    }

    private async Task PingAsync(TimeSpan sessionTimeout)
    {
        var idle = Stopwatch.StartNew();
        while (await _timer.WaitForNextTickAsync())
        {
            _wasLate |= idle.Elapsed > PingInterval + (sessionTimeout / 3);

            // After a failure, the next request goes to the next server.
            Task ping = _session.ReadAsync([Ephemeral]);
            await ping.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            idle.Restart();
        }
    }
}
