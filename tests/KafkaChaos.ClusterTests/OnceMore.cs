using System.Text.RegularExpressions;
using KafkaChaos.Runs;
using NUnit.Framework;

namespace KafkaChaos.ClusterTests;

/// <summary>Takes a run once more, alone, if it says nothing of KafkaChaos.</summary>
internal static partial class OnceMore
{
    // A run that a busy machine left in doubt can meet Kafka's hang the next time.
    private const int MostRepeats = 2;

    /// <param name="run">Runs it once.</param>
    /// <param name="expected">The exit code that needs no other run.</param>
    /// <param name="clear">Removes what the first run left to read.</param>
    public static async Task<(int Code, string Output)> IfInDoubtAsync(Func<Task<(int Code, string Output)>> run, int expected = ExitCode.Passed, Action? clear = null)
    {
        var ended = await run();
        for (var more = MostRepeats; more > 0 && ended.Code != expected && (ended.Code == ExitCode.Inconclusive || KnownDefect().IsMatch(ended.Output)); more--)
        {
            // Told now: the report of a test that fails is to end with the run that failed it.
            await TestContext.Progress.WriteLineAsync($"{TestContext.CurrentContext.Test.Name}: this run was in doubt, or met a known defect of Kafka or its client, so it is taken once more, alone:\n{ended.Output}");
            clear?.Invoke();
            ended = await Lanes.AloneAsync(run);
        }

        return ended;
    }

    // Kafka's hang in a migration, and librdkafka's duplicate: runs meet them now and then, and KafkaChaos is right to call them failures.
    [GeneratedRegex(@"Kafka\s+can\s+hang\s+like\s+this|librdkafka\s+then\s+sends\s+what\s+is\s+in\s+flight\s+again", RegexOptions.CultureInvariant)]
    private static partial Regex KnownDefect();
}
