using KafkaChaos.Importing;

namespace KafkaChaos.Tool;

/// <summary>Asks the user at a terminal. A typed answer is its option, and no code gets it in any other way.</summary>
internal static class Prompt
{
    public static bool IsPossible => !Console.IsInputRedirected;

    /// <summary>Asks for an option. After an answer, the command starts again with it, and this doesn't return.</summary>
    /// <remarks>So ask before anything is written or launched. It returns if nobody can answer, or wants to.</remarks>
    public static void Ask(OpenQuestion question) => Interview.Current?.Ask(question);

    /// <summary>Prints a line on the standard error, unless the command did so before it started again.</summary>
    public static void Tell(string line)
    {
        if (Interview.Current?.IsNews(line) != false)
        {
            Console.Error.WriteLine(SafeText.Line(line));
        }
    }
}
