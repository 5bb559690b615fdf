using KafkaChaos.Clusters;

namespace KafkaChaos.Tool;

/// <summary>What a user can do with a cluster that was kept, as the last thing of a run.</summary>
internal static class NextStepsConsole
{
    /// <summary>On standard error, because it is no part of the result. Lines are not wrapped, so that commands can be pasted.</summary>
    public static void Write(IReadOnlyList<NextStep> steps)
    {
        if (steps.Count > 0)
        {
            Console.Error.WriteLine("\nThe cluster is still running.");
        }

        foreach (var step in steps)
        {
            Console.Error.WriteLine($"\n  {step.Purpose}:\n    {step.Text}");
        }
    }
}
