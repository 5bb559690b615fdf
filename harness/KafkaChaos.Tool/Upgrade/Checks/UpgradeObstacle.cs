namespace KafkaChaos.Tool;

/// <summary>When an obstacle matters.</summary>
internal enum UpgradeUrgency
{
    /// <summary>Something stops unless it is changed first.</summary>
    MustChange,

    /// <summary>It may stop the upgrade, and no file can tell.</summary>
    Unknown,

    /// <summary>Something works differently afterwards.</summary>
    Changes,

    /// <summary>The file doesn't tell, so its owner has to look.</summary>
    Check,
}

/// <summary>What stands in the way of an upgrade, and what to do about it.</summary>
/// <param name="Urgency">When it matters.</param>
/// <param name="What">The obstacle, in one sentence.</param>
/// <param name="Do">What to do about it.</param>
/// <param name="Source">Where it is documented, such as a KIP.</param>
internal sealed record UpgradeObstacle(UpgradeUrgency Urgency, string What, string Do, string Source)
{
    /// <summary>The files and lines that cause it; null if none is known.</summary>
    public string? Place { get; init; }

    /// <summary>Whether only the verbose plan has it, because it is harmless, or the same for every cluster.</summary>
    public bool IsDetail { get; init; }

    /// <summary>Whether it is a bug that no stage fixes, so that it is nothing that the upgrade changes.</summary>
    internal bool IsKnownBug { get; init; }

    /// <summary>The same at the places of its causes, or nothing if there are none.</summary>
    public IEnumerable<UpgradeObstacle> IfAny(IEnumerable<StatedSetting> causes) =>
        causes.ToList() is [_, ..] all ? [At(all)] : [];

    /// <summary>The same, at the places of some settings.</summary>
    public UpgradeObstacle At(IEnumerable<StatedSetting> settings)
    {
        var places = settings.Select(setting => setting.Place).OfType<string>().Distinct().ToList();
        return this with { Place = places.Count == 0 ? null : Names.Some(places) };
    }
}
