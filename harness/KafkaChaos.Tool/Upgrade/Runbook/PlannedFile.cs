namespace KafkaChaos.Tool;

/// <summary>Follows what a role's file has from stage to stage, so that each edit is relative to that.</summary>
/// <param name="lines">What it has at first.</param>
internal sealed class PlannedFile(IEnumerable<StatedSetting> lines)
{
    // Where nodes differ, no one value can be printed for all.
    private readonly Dictionary<string, StatedSetting> _lines = lines.GroupBy(line => line.Name).ToDictionary(
        same => same.Key, same => same.Count() == 1 ? same.First() : same.First() with { Value = null });

    public IEnumerable<StatedSetting> Lines => _lines.Values;

    public StatedSetting? Find(string key) => _lines.GetValueOrDefault(key);

    /// <summary>A setting's value for use in another line; null if the file lacks it.</summary>
    /// <remarks>What is secret or differs among the nodes is referred to by its key.</remarks>
    public string? ValueOf(string key) => Find(key) switch
    {
        null => null,
        { Shown: { } value } => Instructions.Literal(value),
        _ => Instruction.Edit.ValueOf(key),
    };

    /// <summary>The file of a new node that begins as a copy of this one.</summary>
    public PlannedFile Copy() => new(Lines.Select(line => line with { Place = null }));

    /// <summary>Adds the lines that the file lacks, and changes the others.</summary>
    public List<Instruction> Set(IReadOnlyList<Node> nodes, params IReadOnlyList<(string Key, string Value)> settings)
    {
        var edits = settings.GroupBy(setting => _lines.ContainsKey(setting.Key)).OrderBy(alike => alike.Key)
            .Select(alike => EditOf(nodes, [.. alike], isChange: alike.Key))
            .ToList<Instruction>();
        foreach (var (key, _) in settings)
        {
            _lines[key] = new(key, null, Find(key)?.Place);
        }

        return edits;
    }

    /// <summary>Adds a line to the files that lack it. In the others, it must have that value already.</summary>
    public Instruction Complete(IReadOnlyList<Node> nodes, (string Key, string Value) setting) =>
        EditOf(nodes, [setting], "add this line if it is missing");

    /// <inheritdoc cref="Instruction.Edit.Removes"/>
    public Instruction Remove(IReadOnlyList<Node> nodes, params IReadOnlyList<string> keys)
    {
        var edit = (Instruction.Edit)Instructions.Edit(nodes, keys);
        _lines.Keys.Where(edit.IsRemoved).ToList().ForEach(key => _lines.Remove(key));
        return edit;
    }

    private Instruction.Edit EditOf(IReadOnlyList<Node> nodes, List<(string Key, string Value)> settings, bool isChange)
    {
        var places = settings.Select(setting => Find(setting.Key)?.Place).OfType<string>().ToList();
        var where = places.Count == 0 ? "" : $" (see {string.Join("; ", places)})";
        var verb = isChange ? $"change the {Plurals.Noun(settings.Count, "setting")}{where} to" : "add";
        return EditOf(nodes, settings, verb);
    }

    private Instruction.Edit EditOf(IReadOnlyList<Node> nodes, List<(string Key, string Value)> settings, string verb)
    {
        var written = settings.ConvertAll(setting => $"{setting.Key}={setting.Value}");
        var read = _lines.Keys.Where(key => written.Exists(line => Instruction.Edit.RefersTo(line, key))).ToList();
        var legend = read.Count == 0 ? "" : $"{Instruction.Edit.ValueOf("KEY")} is the value of KEY in the same file. ";
        return new($"{legend}In {Instructions.FileOf(nodes)}, {verb}:", [])
        {
            Nodes = Instructions.NamesOf(nodes),
            Lines = written,
            Reads = read.Count > 0 ? read : null,
        };
    }
}
