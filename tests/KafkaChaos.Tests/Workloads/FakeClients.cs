using System.Collections.Concurrent;
using System.Threading.Channels;
using KafkaChaos.Clusters;

namespace KafkaChaos.Tests.Workloads;

/// <summary>Client containers that print what a test gives them.</summary>
/// <param name="lines">What each prints at once, by its launch.</param>
internal sealed class FakeClients(Func<ClientLaunch, IEnumerable<string>> lines) : IClientContainers
{
    /// <summary>What they print after SIGTERM; null if they exit by themselves after their first lines.</summary>
    public IEnumerable<string>? LastLines { get; init; } = [];

    public ConcurrentQueue<ClientLaunch> Launches { get; } = [];

    public ConcurrentQueue<string> Input { get; } = [];

    public ConcurrentQueue<ClientSignal> Signals { get; } = [];

    public Task<IClientContainer> StartAsync(ClientLaunch launch, CancellationToken cancellationToken)
    {
        Launches.Enqueue(launch);
        return Task.FromResult<IClientContainer>(new Container(this, lines(launch).GetEnumerator()));
    }

    private sealed class Container(FakeClients owner, IEnumerator<string> first) : IClientContainer
    {
        private readonly Channel<string> _last = Channel.CreateUnbounded<string>();
        private readonly TaskCompletionSource _allRead = new(TaskCreationOptions.RunContinuationsAsynchronously);

        public async ValueTask<string?> ReadLineAsync(CancellationToken cancellationToken)
        {
            var line = await NextLineAsync(cancellationToken);
            if (line is null)
            {
                _allRead.TrySetResult();
            }

            return line;
        }

        private async ValueTask<string?> NextLineAsync(CancellationToken cancellationToken) =>
            first.MoveNext() ? first.Current
            : owner.LastLines is not null && await _last.Reader.WaitToReadAsync(cancellationToken) ? await _last.Reader.ReadAsync(cancellationToken)
            : null;

        public Task WriteLineAsync(string line, CancellationToken cancellationToken)
        {
            owner.Input.Enqueue(line);
            return Task.CompletedTask;
        }

        public Task SignalAsync(ClientSignal signal)
        {
            owner.Signals.Enqueue(signal);
            foreach (var line in signal == ClientSignal.Terminate ? owner.LastLines ?? [] : [])
            {
                _last.Writer.TryWrite(line);
            }

            if (signal is ClientSignal.Terminate or ClientSignal.Kill)
            {
                _last.Writer.TryComplete();
            }

            // As with Docker, a kill waits until the output is read.
            return signal == ClientSignal.Kill ? _allRead.Task.WaitAsync(TimeSpan.FromMinutes(1)) : Task.CompletedTask;
        }

        public Task<long?> ExitCodeAsync() => Task.FromResult<long?>(1);

        public ValueTask DisposeAsync() => ValueTask.CompletedTask;
    }
}
