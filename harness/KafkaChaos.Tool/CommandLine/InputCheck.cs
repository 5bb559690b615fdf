using System.CommandLine;

namespace KafkaChaos.Tool;

/// <summary><c>needs-docker ARGUMENTS</c>: tells the launcher whether to set Docker up for a command, and does nothing.</summary>
/// <remarks>The exit code is 3 if the command's input is right and it launches containers.</remarks>
internal static class InputCheck
{
    public const string Name = "needs-docker";

    private static bool IsOn { get; set; }

    public static async Task<int> InvokeAsync(ParseResult parsed, InvocationConfiguration configuration, CancellationToken token)
    {
        if (!CommandTree.ChecksInput(parsed))
        {
            return ExitCode.Environment;
        }

        IsOn = true;
        try
        {
            return await parsed.InvokeAsync(configuration, token);
        }
        catch (InputCheckedException end)
        {
            return end.NeedsDocker ? ExitCode.Environment : ExitCode.Passed;
        }
    }

    /// <summary>Ends a check. A command calls it before it writes a file or contacts anything.</summary>
    public static void StopHere(bool needsDocker)
    {
        if (IsOn)
        {
            throw new InputCheckedException(needsDocker);
        }
    }

    private sealed class InputCheckedException(bool needsDocker) : Exception
    {
        public bool NeedsDocker => needsDocker;
    }
}
