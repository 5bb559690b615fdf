using System.Text;
using Docker.DotNet;

namespace KafkaChaos.Clusters;

/// <summary>The container of a client's process, with its output attached.</summary>
internal sealed class ClientContainer : IClientContainer
{
    // The output ends a moment before the engine knows how the process did.
    private static readonly TimeSpan ExitTimeout = TimeSpan.FromSeconds(5);

    private readonly DockerEngine _engine;
    private readonly string _id;
    private readonly MultiplexedStream _stream;
    private readonly byte[] _buffer = new byte[16 * 1024];
    private readonly Queue<string> _lines = [];
    private readonly LineSplitter _output;
    private readonly LineSplitter _errors;
    private bool _hasEnded;

    public ClientContainer(DockerEngine engine, string id, MultiplexedStream stream) =>
        (_engine, _id, _stream, _output, _errors) = (engine, id, stream, new(_lines), new(_lines));

    public async ValueTask<string?> ReadLineAsync(CancellationToken cancellationToken)
    {
        while (_lines.Count == 0 && !_hasEnded)
        {
            try
            {
                var read = await _stream.ReadOutputAsync(_buffer, 0, _buffer.Length, cancellationToken);
                _hasEnded = read.EOF;
                (read.Target == MultiplexedStream.TargetStream.StandardOut ? _output : _errors).Add(_buffer.AsSpan(0, read.Count));
            }
            // An engine that ends breaks the stream off.
            catch (IOException)
            {
                _hasEnded = true;
            }

            if (_hasEnded)
            {
                _output.End();
                _errors.End();
            }
        }

        return _lines.TryDequeue(out var line) ? line : null;
    }

    public async Task WriteLineAsync(string line, CancellationToken cancellationToken)
    {
        try
        {
            var bytes = Encoding.UTF8.GetBytes($"{line}\n");
            await _stream.WriteAsync(bytes, 0, bytes.Length, cancellationToken);
        }
        // It has ended, which its output shows.
        catch (IOException)
        {
        }
    }

    public async Task SignalAsync(ClientSignal signal)
    {
        var containers = _engine.Client.Containers;
        try
        {
            await (signal switch
            {
                ClientSignal.Freeze => containers.PauseContainerAsync(_id),
                ClientSignal.Thaw => containers.UnpauseContainerAsync(_id),
                _ => containers.KillContainerAsync(_id, new() { Signal = signal == ClientSignal.Kill ? "KILL" : "TERM" }),
            });
        }
        // It has ended, which its output shows, or the engine has, which the run notices.
        catch (Exception refused) when (EngineFailure.Is(refused))
        {
        }
    }

    public async Task<long?> ExitCodeAsync()
    {
        using var timeout = new CancellationTokenSource(ExitTimeout);
        try
        {
            return (await _engine.Client.Containers.WaitContainerAsync(_id, timeout.Token)).StatusCode;
        }
        catch (Exception unknown) when (unknown is OperationCanceledException || EngineFailure.Is(unknown))
        {
            return null;
        }
    }

    public async ValueTask DisposeAsync()
    {
        _stream.Dispose();
        try
        {
            await _engine.RemoveAsync(_id);
        }
        // The run's cleanup tries again, and reports what is left.
        catch (Exception refused) when (EngineFailure.Is(refused))
        {
        }
    }
}
