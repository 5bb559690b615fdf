using KafkaChaos.Checking;
using KafkaChaos.Reports;

namespace KafkaChaos.Runs;

/// <summary>How the tool ends.</summary>
internal static class ExitCode
{
    public const int Passed = 0;
    public const int Failed = 1;
    public const int Inconclusive = 2;

    /// <summary>Docker, an image, the machine, or a node that was never ready.</summary>
    public const int Environment = 3;

    /// <summary>A scenario or an argument that cannot be understood (EX_USAGE of sysexits.h).</summary>
    public const int BadInput = 64;

    /// <summary>A mistake in this program (EX_SOFTWARE of sysexits.h).</summary>
    public const int Internal = 70;

    /// <summary>Ended by Ctrl-C, SIGTERM or SIGHUP before a failure was proved, as shells report SIGINT.</summary>
    public const int Cancelled = 130;

    public static int Of(Verdict verdict) => verdict switch
    {
        Verdict.Passed => Passed,
        Verdict.Failed => Failed,
        _ => Inconclusive,
    };

    /// <summary>A node that was left broken calls the cluster's owner, whatever the verdict is.</summary>
    internal static int Of(Judgement judgement) => judgement.NodeDown is null ? Of(judgement.Verdict) : Environment;

    /// <summary>Of a batch: the worst of its runs decides. Where nothing ran, nothing is proved.</summary>
    internal static int Of(BatchResult batch) => batch.Outcome switch
    {
        BatchOutcome.Failed => Failed,
        _ when batch.IsCancelled => Cancelled,
        BatchOutcome.NotStarted => Environment,
        BatchOutcome.Inconclusive when batch.Entries.SelectMany(entry => entry.Runs).Any(HasLostItsVerdict) => Environment,
        BatchOutcome.Passed or BatchOutcome.Damaged or BatchOutcome.Known => Passed,
        _ => Inconclusive,
    };

    private static bool HasLostItsVerdict(BatchRun run) =>
        run is { Outcome: BatchOutcome.Inconclusive, Judgement: null, WasNeverDue: false };
}
