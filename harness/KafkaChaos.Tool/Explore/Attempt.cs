using KafkaChaos.Checking;

namespace KafkaChaos.Tool.Explore;

/// <summary>What became of one run of a random scenario.</summary>
/// <param name="Code">The exit code of the program that ran it.</param>
/// <param name="Took">From its start to its end.</param>
/// <param name="Said">Why it proved nothing; of one that did not run, the last that it printed.</param>
/// <param name="Folder">Of the run; null where it made none.</param>
/// <param name="Find">Null where nothing was found.</param>
internal sealed record Attempt(int Code, TimeSpan Took, string Said, string? Folder, Find? Find)
{
    /// <summary>What it left on the machine, in a sentence; null where the next run begins as this one did.</summary>
    public string? Left { get; init; }

    /// <summary>How well KafkaChaos answered; null if the run has no verdict.</summary>
    public ResultAudit? Audit { get; init; }

    /// <param name="code">The exit code of the program that ran it.</param>
    /// <param name="took">From its start to its end.</param>
    /// <param name="printed">The last that the program printed.</param>
    /// <param name="folder">Of the run; null where it made none.</param>
    /// <param name="run">What it recorded; null where it has no verdict.</param>
    public static Attempt Of(int code, TimeSpan took, string printed, string? folder, RecordedRun? run)
    {
        var left = run is null ? null : Find.OfLeftovers(run);
        var find = code switch
        {
            ExitCode.Passed or ExitCode.Environment or ExitCode.Cancelled => null,
            ExitCode.Failed or ExitCode.Inconclusive when run is not null => Find.In(run),
            _ => new(Find.Error, $"KafkaChaos ended with exit code {code}: {printed}"),
        };
        var doubt = code == ExitCode.Inconclusive && run is not null ? RunSummary.Of(run.Judge()) : null;
        return new(code, took, doubt is null ? printed : $"{doubt.Sentence} {doubt.Why}".TrimEnd(), folder, find ?? left)
        {
            Left = left?.Told,
            Audit = run is null || code == ExitCode.Cancelled ? null : ResultAudit.Of(run.Judge(), folder),
        };
    }
}
