using KafkaChaos.Checking;

namespace KafkaChaos.Tool;

/// <summary>A folder among the stored runs, whatever is in it.</summary>
/// <param name="Path">The folder.</param>
/// <param name="Id">The run's; null where its history doesn't tell.</param>
/// <param name="Started">Null where neither its history nor its name tells.</param>
/// <param name="Verdict">Null where there is none, or none that can be read.</param>
/// <param name="Sentence">The first line of its result, or why there is none.</param>
internal sealed record KeptRun(string Path, string? Id, DateTimeOffset? Started, Verdict? Verdict, string Sentence)
{
    public string Name => System.IO.Path.GetFileName(Path);

    /// <summary>Whether its program still runs, so that it has no result yet.</summary>
    public bool GoesOn { get; init; }

    /// <summary>Whether it passed although it lost records or had an outage.</summary>
    public bool HasExpectedDamage { get; init; }
}
