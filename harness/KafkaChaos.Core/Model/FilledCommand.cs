namespace KafkaChaos.Model;

/// <summary>A <see cref="CommandTemplate"/> that is ready to run. Only its <see cref="Words"/> have secrets.</summary>
/// <param name="words">Program and arguments.</param>
/// <param name="text">As a person pastes it into a shell, with variables by their names.</param>
/// <param name="secrets">The values of the variables that it names.</param>
internal sealed class FilledCommand(IReadOnlyList<string> words, string text, IReadOnlyDictionary<string, string> secrets)
{
    public IReadOnlyList<string> Words => words;

    /// <summary>For the journal and <c>heal.txt</c>, and never for a message.</summary>
    public string Text => text;

    /// <summary>Puts the names of the variables in place of their values, in what the command printed.</summary>
    /// <remarks>Longer values come first, because one may contain another.</remarks>
    public string HideSecrets(string output) => secrets
        .Where(secret => secret.Value.Trim().Length > 0)
        .OrderByDescending(secret => secret.Value.Length)
        .Aggregate(output, (shown, secret) => shown.Replace(secret.Value.Trim(), $"${{{secret.Key}}}", StringComparison.Ordinal));

    public override string ToString() => Harmless.Command(text);
}
