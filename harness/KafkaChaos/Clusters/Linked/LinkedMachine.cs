using System.Collections.Concurrent;
using System.Text;

namespace KafkaChaos.Clusters;

/// <summary>The user's machine, as this program sees it from a container on Docker's.</summary>
/// <remarks>The program that started the container is the other end.</remarks>
internal sealed class LinkedMachine
{
    private readonly ChannelLink _link = new(isFirst: false);
    private readonly ConcurrentDictionary<int, Func<IRelayEnd, Task>> _listeners = [];
    private readonly ConcurrentDictionary<string, string?> _variables = [];
    private int _lastListener;

    public LinkedMachine(Stream input, Stream output) =>
        Gone = _link.RunAsync(input, frame => output.WriteAsync(frame).AsTask(), AcceptAsync);

    /// <summary>Null where this program runs on the user's machine.</summary>
    public static LinkedMachine? Current { get; set; }

    /// <summary>Ends when the program on that machine has, however it ended.</summary>
    public Task Gone { get; }

    /// <summary>Writes to that program's standard output.</summary>
    public TextWriter OpenOutput() => new OutputWriter(this);

    /// <inheritdoc cref="LoopbackListener.Start"/>
    /// <returns>The port's number. It stays open until <see cref="LinkRequest.StopListening"/>, or as long as the link does.</returns>
    public Task<int> ListenAsync(int port, string purpose, Func<IRelayEnd, Task> serve, CancellationToken cancellationToken)
    {
        var id = Interlocked.Increment(ref _lastListener);
        _listeners[id] = serve;
        return AskAsync<int>(new LinkRequest.Listen(id, port, purpose), cancellationToken);
    }

    /// <summary>Opens a port here that leads to one of that machine's <c>localhost</c>.</summary>
    public LoopbackListener RelayTo(int port) =>
        LoopbackListener.Start(0, "the requests", client => _link.RelayAsync<LinkRequest>(client, new LinkRequest.Connect(port)));

    public async Task<(string Output, string? Error)> ComposeAsync(
        IReadOnlyList<string> arguments, string input, CancellationToken cancellationToken)
    {
        var answer = await AskAsync<string?[]>(new LinkRequest.Compose(arguments, input), cancellationToken);
        return (answer[0]!, answer[1]);
    }

    /// <summary>An environment variable of the user; null if it isn't set. Only the first call for a name waits.</summary>
    public string? Variable(string name) => _variables.GetOrAdd(name, _ =>
        AskAsync<string?[]>(new LinkRequest.ReadVariable(name), CancellationToken.None).GetAwaiter().GetResult()[0]);

    /// <exception cref="EnvironmentException">It failed there.</exception>
    /// <exception cref="OperationCanceledException">The token was canceled, or that program is gone.</exception>
    public async Task<T> AskAsync<T>(LinkRequest request, CancellationToken cancellationToken)
    {
        using var channel = _link.Open();
        await using var cancellation = cancellationToken.Register(channel.Dispose);
        try
        {
            await channel.WriteMessageAsync(request);
            var reply = await channel.ReadMessageAsync<LinkReply<T>>();
            return reply.Failure is [var what, var where, var seen, var expected, var remedy]
                ? throw new EnvironmentException(what, where, seen, expected, remedy)
                : reply.Value!;
        }
        catch (IOException closed)
        {
            throw new OperationCanceledException(closed.Message, closed, cancellationToken);
        }
    }

    private async Task AcceptAsync(LinkChannel channel)
    {
        using (channel)
        {
            await _listeners[await channel.ReadMessageAsync<int>()](channel);
        }
    }

    // Each write waits until it is printed, so it keeps its place among the lines of the user's command.
    private sealed class OutputWriter(LinkedMachine user) : TextWriter
    {
        public override Encoding Encoding => Encoding.UTF8;

        public override void Write(char value) => Write(value.ToString());

        public override void Write(char[] buffer, int index, int count) => Write(new string(buffer, index, count));

        public override void WriteLine(string? value) => Write(value + NewLine);

        public override void Write(string? value)
        {
            Task printing = user.AskAsync<bool>(new LinkRequest.Print(value ?? ""), CancellationToken.None);
            printing.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing).GetAwaiter().GetResult();
        }
    }
}
