namespace KafkaChaos.Tool;

/// <summary>One change of the voters. With both a node that joins and one that leaves, it is one request.</summary>
/// <param name="Joins">Null if none does.</param>
/// <param name="Leaves">Null if none does.</param>
/// <param name="Before">The voters before it.</param>
internal sealed record VoterChange(Node? Joins, Node? Leaves, IReadOnlyList<Node> Before)
{
    public IReadOnlyList<Node> After { get; } = [.. Before.Where(voter => voter != Leaves).Append(Joins).OfType<Node>()];

    public IEnumerable<Node> Staying => Before.Where(voter => voter != Leaves);

    private string Title => (Joins, Leaves) switch
    {
        ({ } joins, { } leaves) => $"Replace the voter {MoveFacts.Labels(leaves)} with {MoveFacts.Labels(joins)}",
        ({ } joins, _) => $"Add the voter {MoveFacts.Labels(joins)}",
        _ => $"Remove the voter {MoveFacts.Labels(Leaves!)}",
    };

    private StageStep Step => Joins is null
        ? new(Fault.RemoveVoter, [Leaves!])
        : new(Fault.AddVoter, [Joins], new FaultOptions.NewVoters(Leaves is null ? [] : [Leaves.Name], AtOnce: false));

    /// <summary>Makes its stage. The rollback is the opposite change, made in the same way.</summary>
    public MoveStage ToStage(Func<VoterChange, IEnumerable<Instruction>> make, Func<VoterChange, IEnumerable<Instruction>> confirm)
    {
        var back = new VoterChange(Leaves, Joins, After);
        return new(Title, [.. make(this)], [.. confirm(this)], [.. make(back), .. confirm(back)])
        {
            Step = Step,
            RollbackStep = back.Step,
        };
    }
}
