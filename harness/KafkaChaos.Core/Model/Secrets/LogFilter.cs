using System.Text.RegularExpressions;

namespace KafkaChaos.Model;

/// <summary>Hides the secrets in the lines of one log, and the lines of a private key.</summary>
internal sealed class LogFilter(KnownSecrets secrets)
{
    private bool _isInKey;

    public string Hide(string line)
    {
        // Docker puts a time before each line, so only its last word belongs to the key.
        var ofKey = _isInKey ? LastWord.Match(line) : Match.Empty;
        _isInKey = ofKey.Success || StartOfKey.IsMatch(line);
        return ofKey.Success ? line[..ofKey.Index] + Harmless.Hidden : secrets.HideInLog(line);
    }

    private static Regex StartOfKey => field ??= new(@"-----BEGIN [A-Z ]*PRIVATE KEY-----\s*\z");

    private static Regex LastWord => field ??= new(@"(?<!\S)(?>[A-Za-z0-9+/=]+)\s*\z");
}
