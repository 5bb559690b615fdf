namespace KafkaChaos.Tool;

/// <summary>Asks whether a cluster that somebody else runs may be broken.</summary>
internal static class Agreement
{
    private const string Word = "yes";

    /// <summary>Whether a person on a terminal gets the question. Only then may it show whole commands.</summary>
    public static bool AsksPerson(bool isGiven) => !isGiven && !Console.IsInputRedirected && !Console.IsErrorRedirected;

    /// <param name="warning">What will be broken.</param>
    /// <param name="isGiven">Whether the user agreed by an option: then he is told all the same.</param>
    /// <param name="input">Gets the answer.</param>
    /// <param name="output">For people.</param>
    /// <param name="token">Ends the question.</param>
    /// <returns>Only true where somebody typed the whole word.</returns>
    public static async Task<bool> GivenAsync(string warning, bool isGiven, TextReader input, TextWriter output, CancellationToken token)
    {
        await output.WriteLineAsync($"{SafeText.Lines(warning)}\n", CancellationToken.None);
        if (isGiven)
        {
            return true;
        }

        await output.WriteAsync($"Type {Word} to begin: ", CancellationToken.None);
        await output.FlushAsync(token);

        // A console has no line that could be waited for and given up.
        var answer = await Task.Run(input.ReadLine, CancellationToken.None).WaitAsync(token);
        if (answer?.Trim() == Word)
        {
            return true;
        }

        var outcome = answer is null ? "\nnothing was changed: nobody can type here; give --yes" : "nothing was changed";
        await output.WriteLineAsync(outcome, CancellationToken.None);
        return false;
    }
}
