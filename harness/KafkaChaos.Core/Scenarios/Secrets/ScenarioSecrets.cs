using KafkaChaos.Model;

namespace KafkaChaos.Scenarios;

/// <summary>Fills in the variables of a scenario that is being read, and notes what its programs must not print.</summary>
internal sealed class ScenarioSecrets(Reading reading)
{
    private readonly List<YamlNode> _files = [];
    private readonly List<KeyedText> _undoCommands = [];
    private readonly List<string> _missing = [];
    private readonly KnownSecrets _known = new();

    /// <summary>The variables that a run needs, and that are not set.</summary>
    public IReadOnlyList<string> Missing => [.. _missing.Distinct()];

    /// <param name="root">A scenario, or its topology's file.</param>
    public YamlNode Read(YamlNode root)
    {
        _files.Add(root);
        reading.Problems.Withhold(SecretKeys.PrivateTextsIn(root));
        return SecretKeys.Change(root, text =>
        {
            if (text.Kind is TextKind.Name or TextKind.Sentence)
            {
                return text.Value;
            }

            // If nothing will run, the result must not depend on the environment.
            Note(text);
            var willRun = !reading.IsStored && !reading.StartsNothing;
            return willRun && !text.IsOfRunbook && text.Section != RootReader.ClusterKey ? FillIn(text) : text.Value;
        });
    }

    /// <summary>Protects the names of all that was read, and refuses a password in a running cluster's commands.</summary>
    /// <param name="topology">Has the names that its file doesn't spell out.</param>
    public KnownSecrets Complete(Topology? topology)
    {
        if (!_known.IsEmpty || _known.Content.Words.Count > 0)
        {
            var nodes = topology?.Nodes.Select(node => node.Name) ?? [];
            _known.Keep(_files.SelectMany(SecretKeys.NamesIn).Concat(nodes).Append(TeamService.Localhost));
        }

        // These commands are stored whole, because whoever heals the cluster after a crash needs them.
        const string Message = "has a password, which the run's folder would keep for healing; "
            + "write ${NAME} in its place, and set that environment variable";
        foreach (var command in _undoCommands.Where(command => _known.HideInLog(command.Value) != command.Value))
        {
            reading.Problems.Error(command.At, $"{command.Section}.{command.Parent}.{command.Key}", Message);
        }

        return _known;
    }

    private static bool IsPassword(KeyedText text) => text.Kind is TextKind.Setting or TextKind.Variable
        && SecretPatterns.IsSecretName(text.Key) && !Harmless.IsSetting(text.Key, text.Value);

    // A service fills its other variables in when it uses them. In a command, those are for its shell.
    private string FillIn(KeyedText text)
    {
        var takesAny = text.Section != ServiceReader.Key && (text.Kind == TextKind.Variable || IsPassword(text));
        var filled = VariableReferences.Expand(text.Value, VariableReferences.IsOwn);
        filled = takesAny ? VariableReferences.Expand(filled) : filled;
        if (filled != text.Value)
        {
            reading.Problems.Withhold(filled.Split(SecretPatterns.WordSeparator));
            RefuseIfJudged(text, filled);
        }

        return filled;
    }

    // Without such a value, the stored run could not be judged again.
    private void RefuseIfJudged(KeyedText text, string filled)
    {
        var known = SettingTable.Brokers.Find(text.Key) ?? SettingTable.Topics.Find(text.Key)
            ?? ZooKeeperKeys.Table.Find(text.Key) ?? SettingTable.Librdkafka.Find(text.Key);
        var isTyped = known?.Expected(text.Value) is not null || double.TryParse(filled, out _);
        if (text.Kind == TextKind.Setting && Harmless.IsSetting(text.Key, filled) && isTyped)
        {
            const string Message = "checks may read this setting, and a run stores no variable's value; write the value here";
            reading.Problems.Error(text.At, text.Key, Message);
        }
    }

    private void Note(KeyedText text)
    {
        text.Withhold(part =>
        {
            OriginalFiles.Note(text.At.File);
            _known.AddWords(part);
            return part;
        });
        if (text is { Kind: TextKind.Setting or TextKind.Variable, IsPrivate: true })
        {
            _known.AddVariable(text.Key, text.Value);
        }
        else if (text.IsPrivate)
        {
            _known.AddText(text.Key, text.Value);
        }

        if (text is { Section: RootReader.ClusterKey, Kind: TextKind.Command })
        {
            _undoCommands.Add(text);
        }

        foreach (var name in VariableReferences.In(text.IsOfRunbook ? "" : text.Value))
        {
            NoteVariable(name, text);
        }
    }

    private void NoteVariable(string name, KeyedText text)
    {
        var isNeeded = IsPassword(text) || VariableReferences.IsOwn(name);
        if (UserEnvironment.Variable(name) is not { } value)
        {
            _missing.AddRange(isNeeded && text.Section != RootReader.ClusterKey ? [name] : []);
            return;
        }

        // A command's other variables are for its shell. Our messages name folders that one such as HOME has, too.
        if (isNeeded || (text.Kind == TextKind.Variable && !Path.IsPathRooted(value)))
        {
            _known.Add(name, value);
            _known.Add(text.Kind is TextKind.Setting or TextKind.Variable ? text.Key : name, value);
        }

        _known.AddVariable(name, value);
        _known.AddWords(value);

        // Our own messages repeat such a text, so even an ordinary word must go.
        var isRepeated = text.Kind == TextKind.Search || (text.Kind == TextKind.Setting && Harmless.IsSetting(text.Key, value));
        if (isNeeded && isRepeated && value.Length > 3)
        {
            _known.Add(new SecretList { Spellings = { [value] = name } });
        }
    }
}
