namespace KafkaChaos.Tool;

/// <summary>One stage of an upgrade, as its platform does it.</summary>
/// <param name="Work">What changes.</param>
/// <param name="From">The release before it: Kafka's, or in ZooKeeper's stage, ZooKeeper's.</param>
/// <param name="To">The release after it.</param>
/// <param name="Do">The title of its actions, or what a vendor's manual asks for.</param>
/// <param name="Back">The title of its rollback. Null if there is none.</param>
internal sealed record UpgradeStage(UpgradeWork Work, string From, string To, string Do, string? Back)
{
    /// <summary>Whether nobody has seen that rollback work with these releases.</summary>
    public bool IsBackUnproven { get; init; }

    /// <summary>Present if the rollback works only for a time. It is a clause that begins with "until".</summary>
    public string? BackCondition { get; init; }

    /// <summary>The answers of <c>plan</c> that are worse after this stage than before it, in sentences.</summary>
    public IReadOnlyList<string> TakesAway { get; init; } = [];

    /// <summary>What to do, step by step. The rehearsal carries these out. A vendor's plan has none.</summary>
    public IReadOnlyList<Instruction> Actions { get; init; } = [];

    /// <summary>The actions that take the stage back.</summary>
    public IReadOnlyList<Instruction> Rollback { get; init; } = [];

    /// <summary>The release of Strimzi that it installs; null if it installs none.</summary>
    internal Version? Operator { get; init; }

    internal NodeKind Software => Work == UpgradeWork.ZooKeeper ? NodeKind.ZooKeeper : NodeKind.Kafka;

    /// <summary>How far it takes a migration; null if it is no part of one.</summary>
    internal MigrationStage? Migration => Work switch
    {
        UpgradeWork.Bridge => MigrationStage.Bridge,
        UpgradeWork.KRaft => MigrationStage.KRaft,
        UpgradeWork.End => MigrationStage.Done,
        _ => null,
    };

    /// <summary>The same with a rollback that nobody has seen work, if it has one.</summary>
    public UpgradeStage WithUnprovenRollback() =>
        Back is null ? this : this with { Back = $"Not known to work. {Back}", IsBackUnproven = true };
}
