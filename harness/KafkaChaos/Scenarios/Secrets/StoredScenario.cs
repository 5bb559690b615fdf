using KafkaChaos.Model;

namespace KafkaChaos.Scenarios;

/// <summary>Writes scenarios and topologies for storing: a variable takes the place of each secret.</summary>
/// <remarks>Such a file is judged as the original is, and runs as it does once those variables are set.</remarks>
/// <param name="secrets">Those that are known from elsewhere. The files' own are added to them.</param>
internal sealed class StoredScenario(KnownSecrets secrets)
{
    private const string Prefix = "KAFKACHAOS_SECRET_";

    private readonly Dictionary<string, string> _needed = [];
    private readonly HashSet<string> _taken = [];

    /// <summary>The variables that it has put into the files so far, with their values.</summary>
    public IReadOnlyDictionary<string, string> Needed => _needed;

    public static bool IsOwnVariable(string name) => name.StartsWith(Prefix, StringComparison.Ordinal);

    /// <param name="text">A scenario, or a topology's own file.</param>
    /// <returns>The text itself if it has no secret.</returns>
    public string Of(string text)
    {
        if (YamlDocument.Parse(text, "", new Problems()) is not YamlMap root)
        {
            return text;
        }

        var own = new ScenarioSecrets();
        own.Read(root, fillsIn: false);
        secrets.Add(own.Known.Content);
        _taken.UnionWith(VariableReferences.In(text));

        // A comment may have a password, too. Writing the file anew drops all comments.
        if (secrets.Hide(text) == text && own.Known.IsEmpty && !SecretPatterns.In(text).Any())
        {
            return text;
        }

        secrets.Keep(SecretKeys.NamesIn(root));
        return YamlText.Of((YamlMap)SecretKeys.Change(root, WithoutSecrets));
    }

    /// <summary>Says what a run of the files needs, if anything.</summary>
    public void TellVariables(Action<string> say)
    {
        if (_needed.Count > 0)
        {
            say($"Secrets were left out. A run takes them from these environment variables: {string.Join(", ", _needed.Keys)}");
        }
    }

    private static bool IsSecret(KeyedText text) => SecretPatterns.IsLiteral(text.Value) && (text.Kind == TextKind.Setting
        ? SecretPatterns.IsSecretSetting(text.Key)
        : SecretPatterns.IsSecretVariable(text.Key));

    // Checks read these, so a password such as "compact" must leave them alone.
    private static bool IsOfSoftware(KeyedText setting) =>
        double.TryParse(setting.Value, out _)
        || (SettingTable.Brokers.Find(setting.Key) ?? SettingTable.Topics.Find(setting.Key)) is not null
        || (ZooKeeperKeys.Table.Find(setting.Key) ?? KnownSettings.Producer.Find(setting.Key)) is not null;

    private string WithoutSecrets(KeyedText text) => text.Kind switch
    {
        TextKind.Name => text.Value,
        TextKind.Sentence => secrets.Hide(text.Value),
        TextKind.Setting or TextKind.Variable when IsSecret(text) => ReferenceTo(new(text.Key, "", text.Value)),
        TextKind.Setting when IsOfSoftware(text) =>
            secrets.Replace(text.Value, secret => secret.IsCertain ? ReferenceTo(secret) : secret.Value),
        _ => secrets.Replace(text.Value, ReferenceTo),
    };

    private string ReferenceTo(Secret secret)
    {
        var name = _needed.FirstOrDefault(variable => variable.Value == secret.Value).Key ?? NewName(secret.Name);
        _needed[name] = secret.Value;
        return $"${{{name}}}";
    }

    private string NewName(string holder)
    {
        var letters = holder.ToUpperInvariant().Select(letter => char.IsAsciiLetterOrDigit(letter) ? letter : '_');
        var stem = IsOwnVariable(holder) ? holder : Prefix + string.Concat(letters).Trim('_');
        return Enumerable.Range(1, int.MaxValue).Select(number => number == 1 ? stem : $"{stem}_{number}").First(_taken.Add);
    }
}
