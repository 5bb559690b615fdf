namespace KafkaChaos.Tool.Explore;

/// <summary>One fault of a random scenario.</summary>
/// <param name="Fault">What is done.</param>
/// <param name="Aim">To whom.</param>
/// <param name="How">Its options, such as <c>from: peers</c>; empty where it has none.</param>
internal sealed record Move(Fault Fault, Aim Aim, string How)
{
    /// <summary>The option of a rolling fault that goes on whatever the cluster is like.</summary>
    public const string Hurry = "wait: nothing";

    // Without a quorum, a KRaft broker would wait for five minutes.
    private const string Grace = "grace: 20s";

    /// <summary>The steps that it needs before it, as a downgrade needs an upgrade. None of them is undone.</summary>
    public IReadOnlyList<Move> Preparations { get; init; } = [];

    /// <summary>Whether it is one of the <see cref="LastingChanges"/>.</summary>
    public bool IsLasting { get; init; }

    /// <summary>Of an isolation: from whom; null if it is from another target.</summary>
    public Peers? From { get; init; }

    public string Key => FaultKind.Of(Fault).Key;

    /// <summary>Whether its nodes must be down, so that a kill comes first.</summary>
    public bool BeginsWithKill => FaultKind.Of(Fault).Running == false;

    /// <summary>Rolling from node to node without a wait until the cluster is whole, which it cannot become while another fault lasts.</summary>
    public Move WithoutWaiting() => !FaultKind.Of(Fault).IsRolling || How.EndsWith(Hurry, StringComparison.Ordinal) ? this
        : this with { How = How.Length > 0 ? $"{How}, {Hurry}" : Hurry };

    /// <summary>As a step writes it.</summary>
    /// <param name="target">In place of its own.</param>
    public string Written(string? target = null)
    {
        string[] parts = [target ?? Aim.Text, How, FaultKind.Of(Fault).ShutsDown ? Grace : ""];
        return $"{Key}: {{ {string.Join(", ", parts.Where(part => part.Length > 0))} }}";
    }

    public override string ToString() =>
        $"{Key} of {(Aim.Text.Length > 0 ? Aim.Text : "the cluster")}{(How.Length > 0 ? $" ({How})" : "")}";
}

/// <summary>When a fault is done or undone.</summary>
/// <param name="Move">Index of the fault.</param>
/// <param name="IsUndo">Whether it ends.</param>
/// <param name="After">Seconds since the turn before; null to wait until every replica is in sync.</param>
internal sealed record Turn(int Move, bool IsUndo, int? After)
{
    /// <summary>The name of the moment that it aims at, which the turn before brings about; null if it aims at none.</summary>
    public string? Moment { get; init; }
}

/// <summary>What was tried: which fault, where, and what the cluster was doing.</summary>
/// <param name="Fault">By its key.</param>
/// <param name="Aim">By its kind.</param>
/// <param name="While">One of <see cref="Idea.Moments"/>.</param>
internal sealed record Cell(string Fault, string Aim, string While);
