using System.Collections.Concurrent;
using System.Net.Sockets;
using KafkaChaos.Clusters;
using KafkaChaos.Extensions.Services;

namespace KafkaChaos.Extensions.Localhost;

/// <summary>Does on the user's machine what a <see cref="LinkedMachine"/> asks for.</summary>
/// <param name="dockerHost">How Compose finds the engine from here.</param>
/// <param name="answerAsync">Answers the requests that only the tool knows. The token says that nobody waits any longer.</param>
internal sealed class LinkServer(string? dockerHost, Func<LinkRequest, CancellationToken, Task<object>> answerAsync)
{
    private readonly ChannelLink _link = new(isFirst: true);
    private readonly ConcurrentDictionary<int, LoopbackListener> _listeners = [];
    private readonly ConcurrentDictionary<Task, bool> _answers = [];

    /// <summary>Serves until the other program is gone, and what it asked for has ended.</summary>
    public async Task RunAsync(Stream input, Func<byte[], Task> writeAsync)
    {
        await _link.RunAsync(input, writeAsync, TrackAsync);
        try
        {
            await Task.WhenAll(_answers.Keys);
        }
        finally
        {
            foreach (var listener in _listeners.Values)
            {
                listener.Dispose();
            }
        }
    }

    // An answer that fails with a bug stays in the list, so that RunAsync throws it.
    private async Task TrackAsync(LinkChannel channel)
    {
        var answer = AnswerAsync(channel);
        _answers[answer] = true;
        await answer;
        _answers.TryRemove(answer, out _);
    }

    private async Task AnswerAsync(LinkChannel channel)
    {
        using (channel)
        {
            try
            {
                var request = await channel.ReadMessageAsync<LinkRequest>();
                await (request is LinkRequest.Connect connect
                    ? ConnectAsync(channel, connect.Port)
                    : channel.WriteMessageAsync(await ReplyAsync(request, channel.Closed)).AsTask());
            }
            catch (Exception gone) when (gone is IOException or OperationCanceledException && channel.Closed.IsCancellationRequested)
            {
                // Nobody waits for the answer any longer.
            }
        }
    }

    private async Task<LinkReply<object>> ReplyAsync(LinkRequest request, CancellationToken cancellationToken)
    {
        try
        {
            var value = request switch
            {
                LinkRequest.Listen listen => Listen(listen),
                LinkRequest.StopListening stop => StopListening(stop.Port),
                LinkRequest.OnHost host => await HostProcesses.AnswerHereAsync(host.Request).WaitAsync(cancellationToken),
                LinkRequest.Compose compose => await ComposeAsync(compose, cancellationToken),
                LinkRequest.ReadProject project => await ComposeModel.ReadHereAsync(project.Files, cancellationToken),
                LinkRequest.ReadVariable variable => new[] { Environment.GetEnvironmentVariable(variable.Name) },
                LinkRequest.Print print => await PrintAsync(print.Text),
                _ => await answerAsync(request, cancellationToken),
            };
            return new(value, null);
        }
        catch (EnvironmentException failed)
        {
            return new(null, [failed.What, failed.Where, failed.Seen, failed.Expected, failed.Remedy]);
        }
    }

    private static async Task ConnectAsync(LinkChannel channel, int port)
    {
        using var server = new TcpClient { NoDelay = true };
        try
        {
            await server.ConnectAsync("localhost", port, channel.Closed);
        }
        catch (SocketException)
        {
            // The client sees a reset when its channel is closed.
            return;
        }

        await Relay.JoinAsync(channel, new SocketEnd(server.Client));
    }

    private static async Task<bool> PrintAsync(string text)
    {
        await Console.Out.WriteAsync(text);
        return true;
    }

    private async Task<string?[]> ComposeAsync(LinkRequest.Compose compose, CancellationToken cancellationToken)
    {
        var (output, error) = await ComposeProgram.RunAsync(compose.Arguments, compose.Input, dockerHost, cancellationToken);
        return [output, error];
    }

    private bool StopListening(int port)
    {
        _listeners.TryRemove(port, out var listener);
        listener?.Dispose();
        return listener is not null;
    }

    private int Listen(LinkRequest.Listen listen)
    {
        var listener = LoopbackListener.Start(listen.Port, listen.Purpose, client => _link.RelayAsync(client, listen.Id));
        _listeners[listener.Port] = listener;
        return listener.Port;
    }
}
