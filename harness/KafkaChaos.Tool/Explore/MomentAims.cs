namespace KafkaChaos.Tool.Explore;

/// <summary>Aims some faults of a random scenario at a moment that the step before them brings about.</summary>
/// <remarks>A moment may not come, or be missed. The run then proves less, but that is no finding.</remarks>
internal sealed class MomentAims(Topology topology, Random random)
{
    // These act at one instant, or at least begin to.
    private static readonly Fault[] Prompt = [Fault.Kill, Fault.PowerOff, Fault.Stop, Fault.Pause, Fault.Isolate];

    // The others follow the loss of a node, and not its return.
    private static readonly string[] OfReturn = ["catch-up", "diff", "truncation", "snapshot", "log-loading", "log-truncation"];

    /// <summary>For one scenario in three, faults that can aim at each other's moments. By chance, few would.</summary>
    public Fault[]? ChooseFaults() => random.Next(3) == 0 ? random.GetItems(Prompt, random.One(2, 2, 3)) : null;

    public Idea AddTo(Idea idea)
    {
        var (moves, turns) = (idea.Moves.ToArray(), idea.Turns.ToArray());
        for (var place = 1; place < turns.Length; place++)
        {
            var (before, turn) = (turns[place - 1], turns[place]);
            var (cause, move) = (moves[before.Move], moves[turn.Move]);
            if (turn.IsUndo || !Prompt.Contains(cause.Fault) || !Prompt.Contains(move.Fault) || move.IsLasting)
            {
                continue;
            }

            // The node that recovers is the one that is most worth hitting. No lookup of a role would be in time.
            var aim = before.IsUndo && random.One(true, true, false) ? cause.Aim : move.Aim;
            if (!aim.IsChosen && MomentsAfter(cause, before.IsUndo) is [_, ..] moments)
            {
                moves[turn.Move] = move with { Aim = aim };
                turns[place] = turn with { After = 0, Moment = random.One(moments) };
            }
        }

        return idea with { Moves = moves, Turns = turns };
    }

    private string[] MomentsAfter(Move cause, bool isUndone) =>
    [
        .. from moment in ProtocolMoment.All
           where OfReturn.Contains(moment.Name) == isUndone && (moment.Name != "log-loading" || cause.Fault.EndsProcesses())
           where cause.Aim.Nodes.Any(node => Has(node, moment))
           select moment.Name,
    ];

    private bool Has(Node node, ProtocolMoment moment) =>
        moment.SignOf(node) is { } sign && sign.Needs?.Holds(topology.ReleaseOf(node).QualifiedVersion) != false;
}
