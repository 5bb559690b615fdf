using KafkaChaos.Checking;
using KafkaChaos.Histories;
using NUnit.Framework;

namespace KafkaChaos;

/// <summary>Tells each test of a fixture which of its own cuts had no effect.</summary>
internal sealed class CutReview
{
    // A final verdict has the cuts of earlier results again.
    private readonly HashSet<TimeSpan> _reviewed = [];

    /// <summary>Warns of the cuts that held nothing back, or ended at once.</summary>
    /// <returns>Why a cut fails the test; null if none does.</returns>
    public string? Review(IEnumerable<Judgement> results)
    {
        string? failure = null;
        var cuts = results.SelectMany(run => run.Trial?.History.Of<ConnectionCut>() ?? []);
        foreach (var cut in cuts.Where(cut => _reviewed.Add(cut.From)))
        {
            if (ConnectionCutsWords.ProblemOf(cut) is not { } problem)
            {
                continue;
            }

            var message = $"{problem.Cause} {problem.Remedy}";
            if (ConnectionCuts.EffectOf(cut) == CutEffect.HadNoClient)
            {
                failure ??= message;
            }
            else
            {
                Warn(message);
            }
        }

        return failure;
    }

    // VSTest shows only the name of a test that warns, and Microsoft.Testing.Platform hides what a green test prints.
    private static void Warn(string message)
    {
        TestContext.Error.WriteLine($"{TestContext.CurrentContext.Test.Name}: {message}");
        Assert.Warn(message);
    }
}
