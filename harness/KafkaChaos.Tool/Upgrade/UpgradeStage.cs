namespace KafkaChaos.Tool;

/// <summary>One stage of an upgrade, as its platform does it.</summary>
/// <param name="Work">What changes.</param>
/// <param name="From">The release before it: Kafka's, or in ZooKeeper's stage, ZooKeeper's.</param>
/// <param name="To">The release after it.</param>
/// <param name="Do">The title of its actions, or what a vendor's manual asks for.</param>
/// <param name="Back">The same of its rollback; null if there is none.</param>
internal sealed record UpgradeStage(UpgradeWork Work, string From, string To, string Do, string? Back)
{
    /// <summary>Whether nobody has seen that rollback work with these releases.</summary>
    public bool IsBackUnproven { get; init; }

    /// <summary>How long the rollback works, in a clause that begins with "until"; null if only a later stage ends it.</summary>
    public string? BackCondition { get; init; }

    /// <summary>The plan prints these, and the rehearsal carries them out. A vendor's plan has none.</summary>
    public IReadOnlyList<Instruction> Actions { get; init; } = [];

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
