using System.Globalization;
using KafkaChaos.Clusters;
using KafkaChaos.Histories;
using KafkaChaos.Probing;

namespace KafkaChaos.Workloads;

/// <summary>Creates znodes with ACLs through one server, and watches each creation across a reconnect.</summary>
/// <remarks>It stays with its server, so a leader that is cut off has a creation in its log that it must drop.</remarks>
internal sealed class WatchedZnodes(INode server, TimeSpan sessionTimeout, Recorder recorder) : IAsyncDisposable
{
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(250);

    private readonly WatchSession _session = new(EnsembleAddress.Parse(server.Endpoint), sessionTimeout);
    private readonly string _parent = $"/kafkachaos-watched-{server.Name}";
    private readonly List<CreatedZnode> _created = [];

    /// <summary>Those that were acknowledged. Only to be read when <see cref="RunAsync"/> has ended.</summary>
    public IReadOnlyList<CreatedZnode> Created => _created;

    /// <exception cref="WaitException">The server did not serve in time.</exception>
    public Task PrepareAsync(TimeSpan timeout, CancellationToken cancellationToken) =>
        Wait.UntilAsync($"{server.Name} to create {_parent}", timeout, cancelled => _session.AskAsync(async connection =>
        {
            await connection.CreateAsync(_parent, "", [ZnodeAcl.Open], isEphemeral: false, cancelled);
            return new Look(true, "created");
        }), cancellationToken);

    public async Task RunAsync(CancellationToken stop)
    {
        for (var number = 0; !stop.IsCancellationRequested; number++)
        {
            try
            {
                await TakeTurnAsync(number, stop);
            }
            catch (NoQuorumException)
            {
                // A notification may be lost with its connection, so this turn shows nothing.
            }

            await Task.Delay(Interval, stop).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    public ValueTask DisposeAsync() => _session.DisposeAsync();

    // Servers keep each distinct ACL in a table, which must then grow while they write snapshots.
    private static ZnodeAcl[] AclOf(int number) =>
    [
        ZnodeAcl.Open with { Rights = "r" },
        new("ip", string.Create(CultureInfo.InvariantCulture, $"192.0.2.{number % 256}"), "w"),
    ];

    private async Task TakeTurnAsync(int number, CancellationToken stop)
    {
        var child = string.Create(CultureInfo.InvariantCulture, $"{_parent}/{number}");
        var seen = await _session.AskAsync(async connection =>
        {
            await connection.ReadAsync([_parent], stop);
            return connection.LastZxid;
        });
        _session.Disconnect();
        var fired = await _session.AskAsync(async connection =>
        {
            // A server must fire a watch whose change the client has missed, and keep one whose change is yet to come.
            var isChangedFirst = number % 2 == 0;
            await (isChangedFirst ? ChangeAsync(connection) : Task.CompletedTask);
            await connection.RestoreWatchesAsync(seen, _parent, child, stop);
            await (isChangedFirst ? Task.CompletedTask : ChangeAsync(connection));
            await connection.SyncAsync(stop);
            return connection.Fired.ToList();
        });
        recorder.Record(new WatchesRestored(server.Name, [.. Enum.GetValues<WatchKind>().Except(fired)]) { At = recorder.Now });

        async Task ChangeAsync(WatchConnection connection)
        {
            await connection.CreateAsync(child, "", AclOf(number), isEphemeral: false, stop);
            _created.Add(new(child, AclOf(number), recorder.Now));
            await connection.WriteAsync(_parent, child, stop);
        }
    }
}

/// <summary>A znode with the ACL that it was created with, and the time of the acknowledgement.</summary>
internal sealed record CreatedZnode(string Path, ZnodeAcl[] Acl, TimeSpan At);
