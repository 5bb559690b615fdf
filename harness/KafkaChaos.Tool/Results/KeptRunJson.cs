using KafkaChaos.Checking;

namespace KafkaChaos.Tool;

/// <summary><c>runs</c> prints a list of these objects, with the latest run first.</summary>
/// <param name="Name">The name of the run's folder.</param>
/// <param name="Folder">The path of that folder.</param>
/// <param name="Id">The run's id. Absent if nothing in the folder tells it.</param>
/// <param name="Started">When the run began. Absent if nothing in the folder tells it.</param>
/// <param name="Verdict">How the run ended. Absent if it has no verdict.</param>
/// <param name="ExpectedDamage">Whether it passed although it lost records or had an outage.</param>
/// <param name="Running">Whether its program still runs.</param>
/// <param name="Sentence">The first sentence of its result, or why it has none.</param>
/// <output>runs</output>
internal sealed record KeptRunJson(
    string Name, string Folder, string? Id, DateTimeOffset? Started, Verdict? Verdict, bool ExpectedDamage, bool Running,
    string Sentence)
{
    public static KeptRunJson Of(KeptRun run) =>
        new(run.Name, run.Path, run.Id, run.Started, run.Verdict, run.HasExpectedDamage, run.GoesOn, run.Sentence);
}
