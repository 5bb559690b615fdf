namespace KafkaChaos.Extensions.Monitoring;

/// <summary>What an alert can do with the series that exist.</summary>
internal enum AlertChance
{
    /// <summary>All that it asks for exists.</summary>
    CanFire,

    /// <summary>It asks for something that is not made, or not with these labels.</summary>
    NeverFires,

    /// <summary>It fires because something does not exist that never did.</summary>
    AlwaysFires,

    /// <summary>It is about things that a run does not have, such as Kubernetes' volumes.</summary>
    NotJudged,
}

/// <param name="Rule">The alert.</param>
/// <param name="Chance">What it can do.</param>
/// <param name="Reason">A sentence; null where it can fire.</param>
internal sealed record AlertOutlook(AlertRule Rule, AlertChance Chance, string? Reason);
