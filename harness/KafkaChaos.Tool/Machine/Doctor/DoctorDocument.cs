namespace KafkaChaos.Tool;

/// <summary>What a machine can do, for a person: whether it can run a scenario, and what needs an action.</summary>
internal static class DoctorDocument
{
    /// <param name="facts">As found.</param>
    /// <param name="scenario">What would be run.</param>
    public static Document Of(IReadOnlyList<MachineFact> facts, string scenario)
    {
        var byState = facts.ToLookup(fact => fact.State);
        var (missing, limited) = (Subjects(byState[FactState.Missing]), Subjects(byState[FactState.Limited]));
        Phrase answer = missing.Length > 0 ? new($"This machine can't run {scenario}: {missing}.", Emphasis.Bad)
            : limited.Length > 0 ? new($"This machine can run {scenario}, with limits: {limited}.", Emphasis.Doubtful)
            : new($"This machine can run {scenario}.", Emphasis.Good);

        // Each fault with its own needs would be a page of good news.
        var faults = string.Join(", ", facts.Select(fact => fact.PossibleFault).OfType<string>());
        var good = new Document()
            .List(byState[FactState.Good].Where(fact => fact.PossibleFault is null).Select(Item))
            .Paragraph(faults.Length > 0 ? $"Possible faults: {faults}." : null);
        return new Document()
            .Heading(answer)
            .List(byState[FactState.Missing].Concat(byState[FactState.Limited]).Select(Item))
            .Details("what is good", good);
    }

    private static ListItem Item(MachineFact fact)
    {
        Phrase state = fact.State switch
        {
            FactState.Good => new("good", Emphasis.Good),
            FactState.Limited => new("limited", Emphasis.Doubtful),
            _ => new("MISSING", Emphasis.Bad),
        };
        var needed = fact.Needed.Length > 0 ? $" (needed: {fact.Needed})" : "";
        var remedy = fact.State == FactState.Good ? null : fact.Remedy;
        return new($"{fact.Subject}: {fact.Seen}{needed}", state, new Document().Diagnosis(null, remedy));
    }

    private static string Subjects(IEnumerable<MachineFact> facts) => string.Join(", ", facts.Select(fact => fact.Subject));
}
