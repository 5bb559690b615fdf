using KafkaChaos.Checking;
using KafkaChaos.Clusters;

namespace KafkaChaos.Tool.Explain;

/// <summary>Runs controls within a budget, and decides whether each proves anything.</summary>
/// <param name="first">The run that they are compared with.</param>
/// <param name="aim">Knows what its faults hit.</param>
/// <param name="mostRuns">The budget.</param>
/// <param name="run">Does one run.</param>
internal sealed class ControlRunner(
    ExplainedRun first, FaultAim aim, int mostRuns, Func<BatchItem, int, CancellationToken, Task<RunResult>> run)
{
    // How the repetition differed from the first run; null unless it had the damage, too.
    private List<OtherAim>? _aimsOfRepeat;

    public int Done { get; private set; }

    public int Left => mostRuns - Done;

    /// <summary>Why the first run's own scenario didn't start, so that no other will; null if it did.</summary>
    public EnvironmentException? Obstacle { get; private set; }

    public bool HasRoom(int runs, CancellationToken token) => runs <= Left && !token.IsCancellationRequested;

    /// <returns>Null if the user ended it.</returns>
    public async Task<ControlRun?> RunAsync(Control control, CancellationToken token)
    {
        var row = new ControlRun(control.Kind, control.Label, null);
        if (control.Read.Scenario is null)
        {
            var problem = control.Read.Problems.First(problem => problem.Severity == Scenarios.Severity.Error);
            return row with { Doubt = $"The other steps need this one ({problem.Message})." };
        }

        try
        {
            var result = await run(new(control.Label, control.Read), ++Done, token);
            return result.Cancelled ? null : Judge(row with { Folder = result.Folder.Path }, control, result.Judgement);
        }
        catch (Exception) when (token.IsCancellationRequested)
        {
            return null;
        }
        catch (EnvironmentException problem)
        {
            Obstacle = control.Kind == ControlKind.Repeat ? problem : Obstacle;
            return row with { Doubt = $"{problem.What} {problem.Where}: {problem.Seen}" };
        }
    }

    private ControlRun Judge(ControlRun row, Control control, Judgement judgement)
    {
        var damage = RunDamage.Of(judgement, first.Scenario.Expect);
        var hasDamage = damage.Repeats(first.Damage.Symptoms()[0], first.Damage);

        var doubt = DoubtOf(control, judgement, hasDamage);

        // Damage may have come from a role that was hit only now, or stayed away because one was missed.
        // The faults of a placement go to every place, and so to every role.
        List<OtherAim> aims = judgement.Trial is { } trial && control.Place is null ? [.. aim.Differences(control.Steps, trial)] : [];
        var isRepeated = control.Kind == ControlKind.Repeat && hasDamage;
        if (isRepeated && doubt is null)
        {
            _aimsOfRepeat = aims;
        }

        // Either of the two damaged runs will do for a comparison.
        var isLikeRepeat = DifferencesFromRepeat(control, aims)?.Any(Misleads) == false;
        var misleading = isRepeated || isLikeRepeat ? null : aims.Find(Misleads);
        var news = isRepeated ? aims : aims.Except(_aimsOfRepeat ?? []);
        return row with
        {
            Damage = damage,
            Doubt = doubt?.Brief ?? doubt?.Statement ?? misleading?.Sentence,
            Note = news.FirstOrDefault(other => other.Matters)?.Sentence,
        };

        bool Misleads(OtherAim other) => other.Matters && (other.IsHitNow == hasDamage || other.CanHelp);
    }

    /// <summary>Turns a run's differences from the first run into those from its repetition; null without a damaged one.</summary>
    private IEnumerable<OtherAim>? DifferencesFromRepeat(Control control, List<OtherAim> aims) => _aimsOfRepeat?.Except(aims)
        .Where(other => control.Steps.Any(step => step.Index == other.Step))
        .Select(other => other with { IsHitNow = !other.IsHitNow })
        .Concat(aims.Except(_aimsOfRepeat));

    private static Finding? DoubtOf(Control control, Judgement judgement, bool hasDamage)
    {
        var doubts = judgement.Findings.Where(finding => finding.Verdict == Verdict.Inconclusive).ToList();
        var hasFailed = judgement.Verdict == Verdict.Failed;

        // Only a conclusive run in which every step took effect can refute a fix.
        if (control.Kind == ControlKind.Fix && hasDamage)
        {
            return doubts.Find(finding => !hasFailed || finding.Property == Bite.Property);
        }

        // A check that had nothing at risk is to be expected without a fault. A failure stands, whatever else is in doubt.
        return hasFailed && hasDamage ? null : doubts.Find(finding => !finding.NotTested);
    }
}
