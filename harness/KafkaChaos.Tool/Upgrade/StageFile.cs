namespace KafkaChaos.Tool;

/// <summary>A line that a stage of a migration writes into a file, or deletes.</summary>
/// <param name="Name">The setting's name.</param>
/// <param name="Value">Its new value. Null deletes the line.</param>
internal sealed record MigrationEdit(string Name, string? Value)
{
    /// <summary>Where the brokers have this setting today; null if they don't, or if no file is known.</summary>
    public string? Place { get; init; }

    /// <summary>Whether it follows from a setting of this cluster. Every migration has the others.</summary>
    public bool IsSpecific { get; init; }
}

/// <summary>
/// Sums up for programs what the actions of a migration's stage do to the first broker or controller.
/// </summary>
/// <param name="Stage">The number of the stage, from 1.</param>
/// <param name="Nodes">Either <c>brokers</c> or <c>controllers</c>.</param>
/// <param name="Edits">The lines that the stage writes or deletes.</param>
internal sealed record StageFile(int Stage, string Nodes, IReadOnlyList<MigrationEdit> Edits)
{
    public static IEnumerable<StageFile> Of(UpgradeFacts facts, IEnumerable<UpgradeStage> stages) =>
        from stage in stages.Index()
        where stage.Item.Migration is not null
        from node in (Node[])[facts.Controllers[0], facts.Brokers[0]]
        let edits = EditsOf(stage.Item.Actions.Where(action => action.Nodes.Contains(node.Name)), facts.Files.Shared)
        where edits.Count > 0
        select new StageFile(stage.Index + 1, node.IsBroker ? "brokers" : "controllers", edits);

    private static List<MigrationEdit> EditsOf(IEnumerable<Instruction> actions, OriginalSettings today)
    {
        var values = new Dictionary<string, string?>();
        var copied = today.OfBrokers.Where(_ => actions.OfType<Instruction.Copy>().Any());
        foreach (var setting in copied)
        {
            values.TryAdd(setting.Name, (setting.IsJaas ? null : setting.Shown) ?? "<as on the brokers>");
        }

        foreach (var edit in actions.OfType<Instruction.Edit>())
        {
            var removed = today.OfBrokers.Select(setting => setting.Name).Where(edit.IsRemoved)
                .Union(edit.Removes.Where(key => !key.EndsWith('*')));
            removed.ToList().ForEach(name => values[name] = null);
            JavaProperties.Parse(string.Join('\n', edit.Lines)).ToList().ForEach(line => values[line.Key] = line.Value);
        }

        return
        [
            .. from line in values
               let stated = today.Find(line.Key)
               let isSpecific = stated is not null && MigrationSettings.IsReadByControllers(line.Key)
               select new MigrationEdit(line.Key, line.Value) { Place = stated?.Place, IsSpecific = isSpecific },
        ];
    }
}
