namespace KafkaChaos.Extensions.Monitoring;

/// <summary>What an expression asks for: series of a name, with some labels.</summary>
/// <param name="Name">Null where only labels are asked for.</param>
/// <param name="Text">As written, with its labels: <c>up{job="kafka"}</c>.</param>
/// <param name="Labels">The conditions on labels.</param>
/// <param name="IsAbsence">Whether the expression holds where no such series exists.</param>
internal sealed record Selector(string? Name, string Text, IReadOnlyList<LabelMatch> Labels, bool IsAbsence)
{
    /// <summary>What must exist for the alert to be able to fire. Labels that must not have a value are left out: as with a state, they may only change when something is wrong.</summary>
    public string Needed => Name is null || !Labels.Any(label => label.Operator[0] == '!') ? Text
        : $"{Name}{{{string.Join(',', Labels.Where(label => label.Operator[0] != '!').Select(label => $"{label.Label}{label.Operator}\"{label.Value}\""))}}}";
}

/// <param name="Label">Its name.</param>
/// <param name="Operator"><c>=</c>, <c>!=</c>, <c>=~</c> or <c>!~</c>.</param>
/// <param name="Value">Without its quotes.</param>
internal sealed record LabelMatch(string Label, string Operator, string Value);
