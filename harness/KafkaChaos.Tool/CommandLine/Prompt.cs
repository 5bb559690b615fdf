namespace KafkaChaos.Tool;

/// <summary>Asks the user at a terminal.</summary>
internal static class Prompt
{
    public static bool IsPossible => !Console.IsInputRedirected;

    /// <returns>Null without an answer or a terminal.</returns>
    public static string? Ask(string question, string? assumed)
    {
        if (!IsPossible)
        {
            return null;
        }

        Console.Error.Write(SafeText.Line(assumed is null ? question : $"{question} [{assumed}]") + " ");
        Heartbeat.IsPaused = true;
        var answer = Console.ReadLine()?.Trim();
        Heartbeat.IsPaused = false;
        return answer is { Length: > 0 } ? answer : null;
    }

    /// <summary>Asks until the answer is a choice or its number.</summary>
    /// <returns>Its index; 0 without an answer or a terminal.</returns>
    public static int Choose(string question, List<string> choices)
    {
        if (IsPossible)
        {
            Tell(question);
            foreach (var (index, choice) in choices.Index())
            {
                Tell($"  {index + 1}  {choice}");
            }
        }

        while (Ask($"Type a number from 1 to {choices.Count}.", "1") is { } answer)
        {
            var index = int.TryParse(answer, out var number) ? number - 1 : choices.IndexOf(answer);
            if (index >= 0 && index < choices.Count)
            {
                return index;
            }
        }

        return 0;
    }

    public static void Tell(string line) => Console.Error.WriteLine(SafeText.Line(line));
}
