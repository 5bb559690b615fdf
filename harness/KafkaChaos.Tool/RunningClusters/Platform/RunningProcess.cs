using KafkaChaos.Clusters;
using KafkaChaos.Histories;

namespace KafkaChaos.Tool;

/// <summary>The process of a node that may be broken: what was done to it, what is seen of it, and what heals it.</summary>
/// <param name="node">Which, with its endpoint.</param>
/// <param name="control">Does what is asked for.</param>
/// <param name="journal">Gets the undo of each fault first.</param>
/// <param name="safeguards">For healing.</param>
internal sealed class RunningProcess(ControlledNode node, INodeControl control, UndoJournal journal, Safeguards safeguards)
{
    private readonly NodeHealer _healer = new(node, control, safeguards.Admin, journal, safeguards.Times);
    private readonly Lock _lock = new();
    private bool _isUp = true;
    private DateTimeOffset _since = DateTimeOffset.MinValue;
    private string _seen = "";
    private bool _isHealing;

    public ControlledNode Node => node;

    /// <summary>What heals it; null where nothing was done to it, or it is seen to run again.</summary>
    public Fault? Cure { get; private set; }

    /// <summary>Whether packets to and from it are dropped.</summary>
    public bool IsIsolated => Cure == Fault.Heal;

    /// <summary>Whatever becomes of a fault that was asked for: the node counts as broken from then on.</summary>
    public Task BreakAsync(Fault fault, TimeSpan patience, CancellationToken token)
    {
        Begin(fault, token);
        return control.DoAsync(fault, node, patience, token);
    }

    /// <summary>The same for its network.</summary>
    /// <param name="network">Of the same control.</param>
    /// <param name="together">The nodes that go on hearing it.</param>
    /// <param name="token">The run was cancelled before.</param>
    public Task IsolateAsync(INodeNetwork network, IReadOnlyList<ControlledNode> together, CancellationToken token)
    {
        Begin(Fault.Isolate, token);
        return network.CutAsync(node, together);
    }

    /// <summary>Ends once the cure was given, not when the node serves.</summary>
    public async Task CureAsync(Fault undo, TimeSpan patience, CancellationToken token)
    {
        await _healer.UndoAsync(undo, patience, token);
        lock (_lock)
        {
            // A start leaves a node isolated. One that is healed hears others, whatever its process does.
            (_isHealing, Cure) = (undo == Cure, undo == Fault.Heal && IsIsolated ? null : Cure);
            if (undo == Fault.Start && _isUp)
            {
                // A supervisor was quicker.
                _since = DateTimeOffset.UtcNow;
            }
        }
    }

    public bool Can(Fault fault) => control.Faults.Contains(fault);

    public string CommandOf(Fault fault) => control.CommandOf(fault, node);

    /// <summary>What its host says of it, and else its port.</summary>
    public async Task<ProcessState> StateAsync(CancellationToken token)
    {
        if (await control.StateAsync(node, token) is { } told)
        {
            Healed(told is { Running: true, Paused: false });
            return told;
        }

        var refusal = await Port.RefusalAsync(node.Endpoint!, token);
        lock (_lock)
        {
            if (_isUp != refusal is null)
            {
                (_isUp, _since) = (refusal is null, DateTimeOffset.UtcNow);
            }

            _seen = refusal ?? "";
            var isPaused = Cure == Fault.Resume && !_isHealing;
            Healed(_isUp && !isPaused);
            return new(_isUp, isPaused, 0, _isUp ? _since : DateTimeOffset.MinValue, _isUp ? null : _since) { Sign = $"it {_seen}" };
        }
    }

    /// <inheritdoc cref="NodeHealer.HealAsync"/>
    public async Task<UnhealedNode?> HealAsync(Action<string> say)
    {
        var unhealed = await _healer.HealAsync(say);
        lock (_lock)
        {
            Cure = unhealed is null ? null : Cure;
        }

        return unhealed;
    }

    private void Begin(Fault fault, CancellationToken token)
    {
        token.ThrowIfCancellationRequested();
        var undo = FaultKind.Of(fault).Undo!.Value;
        journal.Need(node, undo, CommandOf(undo));
        lock (_lock)
        {
            (Cure, _isHealing) = (undo, false);
        }
    }

    private void Healed(bool runs)
    {
        lock (_lock)
        {
            if (runs && _isHealing)
            {
                Cure = null;
            }
        }
    }
}
