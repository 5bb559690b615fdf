using KafkaChaos.Clusters;
using KafkaChaos.Histories;
using KafkaChaos.Model;

namespace KafkaChaos.Nemeses;

/// <summary>A moment that has begun on a node.</summary>
internal sealed record BegunMoment(INode Node, MomentSign Sign, StampedLine Line, TimeSpan At);

/// <summary>Follows the logs of nodes for the moment that a step aims at, and records whether its fault fell inside.</summary>
internal sealed class MomentWatch(Recorder recorder) : IDisposable
{
    private const int LongestLine = 300;

    // The log of a process ends with it, and the supervisor may start another.
    private static readonly TimeSpan ReopenAfter = TimeSpan.FromMilliseconds(100);

    private readonly FirstWrites _writes = new(recorder);
    private DateTimeOffset _since = DateTimeOffset.UtcNow;

    /// <summary>Lets only those moments count that begin from now on.</summary>
    public void Reset()
    {
        _since = DateTimeOffset.UtcNow;
        _writes.Forget();
    }

    /// <summary>Waits for the first of these nodes to have the moment. That may have been before the call.</summary>
    /// <exception cref="WaitException">None had it in time, which is recorded.</exception>
    public async Task<BegunMoment> WaitAsync(
        int step, ProtocolMoment moment, IEnumerable<INode> nodes, TimeSpan within, CancellationToken token)
    {
        var begun = new TaskCompletionSource<BegunMoment>(TaskCreationOptions.RunContinuationsAsynchronously);
        using var following = CancellationTokenSource.CreateLinkedTokenSource(token);
        foreach (var node in nodes.Where(node => moment.SignOf(node.Node) is not null))
        {
            _ = FollowAsync(node, moment.SignOf(node.Node)!, begun, following.Token);
        }

        try
        {
            var awaited = $"the moment when {moment.Clause}, before step {step + 1}";
            await Wait.UntilAsync(awaited, within, async timeout => new(await begun.Task.WaitAsync(timeout) is not null, ""), token);
            return await begun.Task;
        }
        catch (WaitException)
        {
            recorder.Record(new MomentAwaited(step, Inside: false) { At = recorder.Now });
            throw;
        }
        finally
        {
            await following.CancelAsync();
        }
    }

    /// <summary>Records the moment of a step that is done.</summary>
    /// <returns>Whether the step's fault fell inside, as far as the log tells by now.</returns>
    public async Task<bool> RecordAsync(int step, BegunMoment begun, CancellationToken token)
    {
        var ended = begun.Sign.Ends is null ? begun.At + ProtocolMoment.UsualLength : await FindEndAsync(begun, token);
        var effect = EffectOf(step);
        var isInside = !(ended <= effect);

        // A mistyped end never comes either. MomentEnds records the hit once the logs show that the text exists.
        var unseenEnd = ended is null ? begun.Sign.TypedEnd : null;
        recorder.Record(new MomentAwaited(step, isInside && unseenEnd is null)
        {
            At = recorder.Now,
            Node = begun.Node.Name,
            Line = begun.Line.Text.Length > LongestLine ? $"{begun.Line.Text[..LongestLine]}..." : begun.Line.Text,
            Began = begun.At,
            Ended = ended,
            Effect = effect,
            UnseenEnd = unseenEnd,
        });
        return isInside;
    }

    public void Dispose() => _writes.Dispose();

    private async Task FollowAsync(INode node, MomentSign sign, TaskCompletionSource<BegunMoment> begun, CancellationToken token)
    {
        var since = _since;
        try
        {
            while (true)
            {
                await foreach (var line in node.ReadLogAsync(since, follows: true, token))
                {
                    if (sign.Begins.IsMatch(line.Text))
                    {
                        Note(new(node, sign, line, recorder.OnClock(line.Written)), recorder.OnClock(since), begun);
                    }
                }

                await Task.Delay(ReopenAfter, token);
            }
        }
        catch (Exception failure)
        {
            _ = token.IsCancellationRequested || begun.TrySetException(failure);
        }
    }

    private void Note(BegunMoment logged, TimeSpan since, TaskCompletionSource<BegunMoment> begun)
    {
        if (!logged.Sign.AwaitsWrite)
        {
            begun.TrySetResult(logged);
        }
        else if (NewlyLed(logged, since) is { } log)
        {
            _writes.WhenFirst(log, logged.At, written => begun.TrySetResult(logged with { At = written }));
        }
    }

    /// <returns>Null if the node led that partition before. A broker logs the same line for each new epoch.</returns>
    private (string Topic, int Partition)? NewlyLed(BegunMoment logged, TimeSpan since)
    {
        if (logged.Sign.Begins.Match(logged.Line.Text).Groups["log"] is not { Success: true, Value: var log })
        {
            return FirstWrites.Quorum;
        }

        var before = recorder.Snapshot().Of<PartitionState>()
            .LastOrDefault(state => state.At <= since && $"{state.Topic}-{state.Partition}" == log);
        return before is null || before.Leader == logged.Node.Node.Id ? null : (before.Topic, before.Partition);
    }

    private async Task<TimeSpan?> FindEndAsync(BegunMoment begun, CancellationToken token)
    {
        var end = await begun.Node.ReadLogAsync(begun.Line.At, follows: false, token)
            .SkipWhile(line => line != begun.Line)
            .Skip(1)
            .FirstOrDefaultAsync(line => begun.Sign.IsEndOf(begun.Line.Text, line.Text), token);
        return end is null ? null : recorder.OnClock(end.Written);
    }

    // Of a restart, only the first stop or kill can be meant. A step without nodes has no effect of its own.
    private TimeSpan EffectOf(int step)
    {
        var faults = recorder.Snapshot().Faults;
        var first = faults.EffectsOf(step).FirstOrDefault();
        return first is null ? recorder.Now : faults.EntryOf(first).Action.Effects.Max(node => node.Effect);
    }
}
