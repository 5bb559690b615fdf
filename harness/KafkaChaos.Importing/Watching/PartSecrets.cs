using System.Text.RegularExpressions;
using KafkaChaos.Model;
using KafkaChaos.Scenarios;

namespace KafkaChaos.Importing;

/// <summary>Takes the secrets out of parts, because even a hash of a password lets anybody try guesses.</summary>
internal sealed class PartSecrets
{
    private readonly KnownSecrets _known = new();

    /// <param name="units">All that are watched, because one may repeat the password of another.</param>
    public PartSecrets(IEnumerable<FileUnit> units)
    {
        foreach (var part in units.SelectMany(unit => unit.Parts).DistinctBy(part => (part.Name, part.Value)))
        {
            if (IsSecret(part))
            {
                _known.Add(part.Name, TextParts.Unquoted(part.Value));
            }

            _known.AddText(part.Name, part.Value);
        }
    }

    /// <summary>Whether its keys or its form say so.</summary>
    public static bool IsSecret(FilePart part)
    {
        var isInList = part.Keys is [.., var parent, _] && Plural.IsMatch(parent);
        var isCalledSo = (isInList || SecretPatterns.IsSecretName(part.Name)) && !OfPlaces.IsMatch(part.Name);

        // JAAS names a password after its user.
        var isOfUser = part.Name.StartsWith("user_", StringComparison.Ordinal) && part.Value is ['"', ..];
        var isSecret = isCalledSo || isOfUser || SecretPatterns.IsRandom(part.Name, part.Value);
        return (isSecret && SecretPatterns.IsLiteral(part.Value)) || part.Value.StartsWith("!vault", StringComparison.Ordinal);
    }

    /// <summary>Whether all text of a file that no reader knows may be a secret.</summary>
    public static bool IsSecretFile(string name) => SecretFile.IsMatch(name);

    /// <summary>The parts of a unit, with a mark in place of each secret.</summary>
    public IEnumerable<FilePart> Hide(FileUnit unit) => unit.Kind is "Secret" or "SealedSecret"
        ? unit.Parts.Select(OfSecretResource).DistinctBy(part => (string.Join('/', part.Keys), part.Value))
        : unit.Parts.Select(part => part with { Value = IsSecret(part) ? Harmless.Hidden : _known.HideInLog(part.Value) });

    // A Secret may hold a whole server.properties. Below the kind and the name stand a section and its key.
    private static FilePart OfSecretResource(FilePart part) =>
        part.Keys is [_, _, "apiVersion" or "kind"] or [_, _, "metadata", "name" or "namespace"]
        || (KnownSettings.Kafka.Find(part.Name) is { IsPassword: false } && !IsSecret(part))
            ? part with { Value = KnownSecrets.HideOwn(part.Value) }
            : new(part.Line, [.. part.Keys.Take(4)], Harmless.Hidden);

    // The rules for pods have keys, and networks are private, but neither is a secret.
    private static Regex OfPlaces => field ??= new("^key$|topology.?key|LabelKeys|subnet|zone|cidr", RegexOptions.IgnoreCase);

    private static Regex Plural => field ??= new("(passwords|secrets|credentials|tokens)$", RegexOptions.IgnoreCase);

    private static Regex SecretFile => field ??= new(
        @"\.(pem|key|crt|cer|jks|p12|pfx|keytab|htpasswd)$"
        + @"|(^|[/._-])(secrets?|passw(or)?ds?|pass|pw|creds|credentials?|tokens?|id_\w+)"
        + @"([/._-](?!.*\.(ya?ml|sh|j2|tf|properties|env)$)|$)",
        RegexOptions.IgnoreCase);
}
