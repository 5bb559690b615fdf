namespace KafkaChaos.Checking;

/// <summary>One thing that the planner predicts of a fault, and what the run showed of it.</summary>
/// <param name="What">Such as <c>writing to</c>.</param>
/// <param name="Subject">Such as <c>orders/0</c>; empty where there is only one.</param>
/// <param name="Basis">What the prediction follows from; empty where that needs no words.</param>
/// <param name="Predicted">Whether it must survive.</param>
/// <param name="Survived">Null where the run did not try it, or did not show it.</param>
/// <param name="Shown">What was seen.</param>
internal sealed record SurvivalCell(string What, string Subject, string Basis, bool Predicted, bool? Survived, Flaw Shown)
{
    private const int MostNamed = 3;

    /// <summary>The scenario itself states the contrary of the prediction.</summary>
    public bool Expected { get; init; }

    /// <summary>Seen too seldom to be sure of.</summary>
    public bool Thin { get; init; }

    /// <summary>Of what was predicted to survive and did not: why it may not have had the time for it; null where there is no such reason.</summary>
    public Excuse? Excuse { get; init; }

    /// <summary>Of what did not survive: why; null where the nodes that were down do not explain it.</summary>
    public Func<Reason?> Why { get; init; } = () => null;

    /// <summary>Whether it refutes the prediction for certain, if it does.</summary>
    public bool Certain => !Thin && Excuse is null;

    public bool Refuted => Survived is { } survived && survived != Predicted && !Expected;

    /// <summary>Several in words, those that are alike together.</summary>
    public static string Say(IEnumerable<SurvivalCell> cells) => string.Join("; ", cells.GroupBy(cell => (cell.What, cell.Basis)).Select(alike =>
        string.Join(' ', new[] { alike.Key.What, Named([.. alike.Select(cell => cell.Subject)]), alike.Key.Basis.Length > 0 ? $"({alike.Key.Basis})" : "" }.Where(part => part.Length > 0))));

    private static string Named(IReadOnlyList<string> subjects) =>
        string.Join(", ", subjects.Take(MostNamed)) + (subjects.Count > MostNamed ? $" and {subjects.Count - MostNamed} more" : "");
}
