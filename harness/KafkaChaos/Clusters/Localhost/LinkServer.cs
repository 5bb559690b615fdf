using System.Collections.Concurrent;

namespace KafkaChaos.Clusters;

/// <summary>Does on the user's machine what a <see cref="LinkedMachine"/> asks for.</summary>
/// <param name="dockerHost">How Compose finds the engine from here.</param>
/// <param name="answerAsync">Answers the requests that only the tool knows. The token says that nobody waits any longer.</param>
internal sealed class LinkServer(string? dockerHost, Func<LinkRequest, CancellationToken, Task<object>> answerAsync)
{
    private readonly ChannelLink _link = new(isFirst: true);
    private readonly ConcurrentBag<LoopbackListener> _listeners = [];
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
            foreach (var listener in _listeners)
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
                await channel.WriteMessageAsync(await ReplyAsync(await channel.ReadMessageAsync<LinkRequest>(), channel.Closed));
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
                LinkRequest.Compose compose => await ComposeAsync(compose, cancellationToken),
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

    private int Listen(LinkRequest.Listen listen)
    {
        var listener = LoopbackListener.Start(listen.Port, listen.Purpose, async client =>
        {
            using (client)
            {
                var channel = _link.Open();
                await channel.WriteMessageAsync(listen.Id);
                await Relay.JoinAsync(client, channel);
            }
        });
        _listeners.Add(listener);
        return listener.Port;
    }
}
