using Spectre.Console;

namespace KafkaChaos.Reports;

/// <summary>The console on standard output.</summary>
internal static class StandardOutput
{
    // Wide enough for a table with sentences in it, and narrow enough for the log page of a CI system.
    private const int WidthOfFiles = 120;

    private const int Unwrapped = 100_000;

    public static IAnsiConsole Console() => On(System.Console.Out, AnsiSupport.Detect);

    /// <param name="widest">Columns that are used where there are more.</param>
    public static IAnsiConsole Console(int widest)
    {
        var console = Console();
        console.Profile.Width = Math.Min(console.Profile.Width, widest);
        return console;
    }

    /// <summary>In a log or a pipe, a sentence stays on one line, where a search finds it.</summary>
    /// <param name="widest">Columns that a terminal uses where it has more.</param>
    public static IAnsiConsole Searchable(int widest = Unwrapped)
    {
        var console = Console(widest);
        console.Profile.Width = console.Profile.Out.IsTerminal ? console.Profile.Width : Unwrapped;
        return console;
    }

    /// <summary>The console on a writer that goes to no terminal, as it would be on standard output.</summary>
    public static IAnsiConsole Plain(TextWriter writer) => On(writer, AnsiSupport.No);

    private static IAnsiConsole On(TextWriter writer, AnsiSupport ansi)
    {
        var console = AnsiConsole.Create(new AnsiConsoleSettings { Out = new AnsiConsoleOutput(writer), Ansi = ansi });
        if (!console.Profile.Out.IsTerminal)
        {
            console.Profile.Width = WidthOfFiles;
        }

        return console;
    }

    /// <summary>One line that is not broken to the console's width, so that a path in it can be copied and a last line can be searched for.</summary>
    public static void Line(IAnsiConsole console, string text) => console.Profile.Out.Writer.WriteLine(text);
}
