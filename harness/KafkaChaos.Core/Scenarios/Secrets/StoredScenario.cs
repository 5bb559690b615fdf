using KafkaChaos.Model;

namespace KafkaChaos.Scenarios;

/// <summary>Writes scenarios and topologies for storing: a variable takes the place of all that is not harmless.</summary>
/// <remarks>Such a file is judged as the original is, and runs as it does once those variables are set.</remarks>
/// <param name="secrets">They are also taken out of the texts that stay.</param>
internal sealed class StoredScenario(KnownSecrets secrets)
{
    private readonly Dictionary<string, string> _nameOfValue = [];
    private readonly HashSet<string> _taken = [];

    /// <summary>The variables that it has put into the files so far, with the texts that they stand for.</summary>
    public OrderedDictionary<string, string> Needed { get; } = [];

    /// <summary>The section that a user has typed for this very file. It loses only the secrets that are recognized.</summary>
    public string? TypedSection { get; init; }

    /// <param name="text">A scenario or a topology's own file.</param>
    /// <returns>If nothing is left out, the text keeps its lines.</returns>
    public string Of(string text)
    {
        if (YamlDocument.Parse(text, "", new Problems()) is not YamlMap root)
        {
            return text;
        }

        _taken.UnionWith(VariableReferences.In(text));
        if (TypedSection is not null)
        {
            var reading = new Reading("") { IsStored = true };
            reading.Secrets.Read(root);
            secrets.Add(reading.Secrets.Complete(null).Content);
        }

        // A value that a merge overrides is in no part, and so would stay in the text.
        var changed = (YamlMap)SecretKeys.Change(root, WithoutSecrets);
        return !ReferenceEquals(changed, root) || text.Contains("<<", StringComparison.Ordinal) ? YamlText.Of(changed)
            : TypedSection is not null && secrets.HideInLog(text) == text ? text
            : YamlDocument.WithoutComments(text);
    }

    /// <summary>Says what a run of the files needs, if anything.</summary>
    public void TellVariables(Action<string> say)
    {
        if (Needed.Count > 0)
        {
            say($"Some values were left out. A run takes them from these environment variables: {string.Join(", ", Needed.Keys)}");
        }
    }

    private string WithoutSecrets(KeyedText text) => text.Kind switch
    {
        TextKind.Sentence => secrets.Hide(text.Value),
        TextKind.Search => secrets.Replace(text.Value, ReferenceTo),
        _ when text.Section != TypedSection || !text.IsPrivate => text.Withhold(part => ReferenceTo(text.Key, part)),
        TextKind.Setting or TextKind.Variable when SecretPatterns.IsSecretVariable(text.Key, text.Value) =>
            ReferenceTo(text.Key, text.Value),
        _ => SecretPatterns.Replace(secrets.Replace(text.Value, ReferenceTo), secret => ReferenceTo(text.Key, secret)),
    };

    // Two keys may have the same ordinary word by chance, and must not depend on one variable for that.
    private string ReferenceTo(string holder, string value)
    {
        var identity = SecretPatterns.IsOrdinary(value) ? $"{holder}={value}" : value;
        var name = _nameOfValue.GetValueOrDefault(identity) ?? NewName(holder);
        (Needed[name], _nameOfValue[identity]) = (value, name);
        return $"${{{name}}}";
    }

    private string NewName(string holder)
    {
        var letters = holder.ToUpperInvariant().Select(letter => char.IsAsciiLetterOrDigit(letter) ? letter : '_');
        var stem = VariableReferences.IsOwn(holder) ? holder : VariableReferences.OwnPrefix + string.Concat(letters).Trim('_');
        return FreeName.Of(stem, "_", _taken.Add);
    }
}
