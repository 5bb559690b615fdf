using System.Diagnostics;
using System.Runtime.CompilerServices;
using KafkaChaos.Model;
using KafkaChaos.Runs;
using KafkaChaos.Scenarios;

namespace KafkaChaos;

// This part reads the cluster's state, and waits for it to change.
public sealed partial class TestCluster
{
    // A failover with Kafka's stock timeouts fits into this.
    private static readonly TimeSpan DefaultTimeout = TimeSpan.FromSeconds(90);
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(100);

    private SeenLeaders _leaders = new();

    /// <summary>Tells who leads, which nodes are up, and the replicas of all partitions, also of your own topics.</summary>
    /// <param name="token">Ends the wait.</param>
    public async Task<ClusterSnapshot> GetStateAsync(CancellationToken token = default)
    {
        RequireRunning();
        var state = await _worker.AskAsync<ClusterSnapshot>(new WorkerOrder.Snapshot(), token);
        _leaders.Note(state);
        return state with { Topology = _layout.Topology };
    }

    /// <summary>Waits for a condition.</summary>
    /// <param name="until">Such as <see cref="Until.WritesSucceed"/>.</param>
    /// <param name="within">How long it may take; null for 90 seconds.</param>
    /// <param name="token">Ends the wait.</param>
    /// <exception cref="TimeoutException">It didn't hold in time. The message says what was seen last.</exception>
    public async Task WaitAsync(Condition until, TimeSpan? within = null, CancellationToken token = default)
    {
        ArgumentNullException.ThrowIfNull(until);
        RequireRunning();
        var timeout = within ?? DefaultTimeout;
        WorkerOrder order = until is Condition.GroupSize size
            ? new WorkerOrder.WaitForGroup(size, timeout)
            : new WorkerOrder.WaitFor(YamlText.Map([("when", StepText.Word(until)), ("within", StepText.Duration(timeout))]));
        var answer = await _worker.AskAsync<StepAnswer>(order, token);
        if (answer.Outcome == StepOutcome.Impossible)
        {
            throw new TimeoutException(Planning.Names.Sentence(answer.Error!));
        }

        await RequireDoneAsync(answer, "The wait failed.", token);
    }

    /// <summary>Waits for a state, as in <c>state => state.Partition("orders", 0).Isr.Count == 2</c>.</summary>
    /// <param name="until">A partition that doesn't exist yet counts as false.</param>
    /// <param name="within">How long it may take; null for 90 seconds.</param>
    /// <param name="description">For the message of a timeout. The compiler gives the predicate's text.</param>
    /// <param name="token">Ends the wait.</param>
    /// <returns>The first state that fits.</returns>
    /// <exception cref="TimeoutException">None did in time. The message says what was seen last.</exception>
    public async Task<ClusterSnapshot> WaitAsync(
        Func<ClusterSnapshot, bool> until,
        TimeSpan? within = null,
        [CallerArgumentExpression(nameof(until))] string description = "a state",
        CancellationToken token = default)
    {
        ArgumentNullException.ThrowIfNull(until);
        var (timeout, waited) = (within ?? DefaultTimeout, Stopwatch.StartNew());
        while (true)
        {
            // The time may have passed at a breakpoint, so only a poll that began after it can fail the wait.
            var isLastPoll = waited.Elapsed > timeout;
            var state = await GetStateAsync(token);
            if (Mismatch(state, until) is not { } seen)
            {
                return state;
            }

            if (isLastPoll)
            {
                throw new TimeoutException($"Waited {Durations.Seconds(timeout)} for {description}. Last seen: {seen}");
            }

            await Task.Delay(PollInterval, token);
        }
    }

    /// <summary>Waits until a node that is up has taken over a role.</summary>
    /// <param name="role"><see cref="The.QuorumLeader"/>, <see cref="The.Controller"/> or <see cref="The.LeaderOf"/>.</param>
    /// <param name="formerLeader">The node that doesn't count, such as the one that a fault has hit.</param>
    /// <param name="within">How long it may take; null for 90 seconds.</param>
    /// <param name="token">Ends the wait.</param>
    /// <returns>The new leader's name.</returns>
    /// <exception cref="ArgumentException">That is no role, or the node didn't have it.</exception>
    /// <exception cref="TimeoutException">Nobody took over in time.</exception>
    public async Task<string> WaitForNewLeaderAsync(
        Target role, string? formerLeader, TimeSpan? within = null, CancellationToken token = default)
    {
        ArgumentNullException.ThrowIfNull(role);
        formerLeader = _layout.Topology.Resolve(Unit.Node, formerLeader ?? "");
        if (!_layout.Topology.Nodes.Any(node => node.Name == formerLeader))
        {
            throw new ArgumentException($"The topology has no node \"{formerLeader}\".", nameof(formerLeader));
        }

        var led = SeenLeaders.RoleOf(role);
        var isKnown = _leaders.Of(led).Count > 0;
        await GetStateAsync(token);
        if (isKnown && _leaders.Of(led) is var holders && !holders.Contains(formerLeader!))
        {
            var message = $"{formerLeader} didn't have that role. It was seen with {Planning.Names.And(holders)}.";
            throw new ArgumentException(message, nameof(formerLeader));
        }

        return LeaderIn(await WaitAsync(HasNewLeader, within, $"another leader than {formerLeader}", token))!;

        bool HasNewLeader(ClusterSnapshot state) => LeaderIn(state) != formerLeader && state.IsUp(LeaderIn(state));

        string? LeaderIn(ClusterSnapshot state) => SeenLeaders.LeaderIn(state, led);
    }

    private Task<ClusterSnapshot> NoteLeadersAnewAsync(CancellationToken token)
    {
        _leaders = new();
        return GetStateAsync(token);
    }

    /// <returns>What was seen; null if the state fits.</returns>
    private static string? Mismatch(ClusterSnapshot state, Func<ClusterSnapshot, bool> fits)
    {
        try
        {
            return fits(state) ? null : $"{state}.";
        }
        catch (KeyNotFoundException unknown)
        {
            return unknown.Message;
        }
    }
}
