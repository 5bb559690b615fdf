using KafkaChaos.Model;
using Spectre.Console;

namespace KafkaChaos.Reports;

/// <summary>The progress view that fits where it is shown.</summary>
internal static class ProgressView
{
    /// <summary>On standard error, so that standard output holds nothing but the verdict.</summary>
    public static IProgressView Create(bool isVerbose = false) => For(AnsiConsole.Create(new AnsiConsoleSettings
    {
        Out = new AnsiConsoleOutput(Console.Error),
        // By itself the console library asks whether standard output is a terminal, and the verdict may well go to a file.
        Interactive = Console.IsErrorRedirected ? InteractionSupport.No : InteractionSupport.Yes,
    }), isVerbose);

    /// <summary>A live panel where a person sits at a terminal that can draw it; else plain lines.</summary>
    public static IProgressView For(IAnsiConsole console, bool isVerbose = false) =>
        console.Profile.Out.IsTerminal && console.Profile.Capabilities is { Interactive: true, Ansi: true } && !IsAutomation()
            ? new LiveProgress(console)
            : new PlainProgress(console.Profile.Out.Writer) { IsVerbose = isVerbose };

    // The console library knows only some CI systems by name.
    private static bool IsAutomation() => CiVariables.IsJob(Environment.GetEnvironmentVariable);
}
