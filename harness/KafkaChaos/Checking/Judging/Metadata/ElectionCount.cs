namespace KafkaChaos.Checking;

/// <summary>The elections of the quorum during the load.</summary>
/// <param name="Verdict">Inconclusive if no leader was seen before the load.</param>
/// <param name="Elected">The terms that began since.</param>
/// <param name="Limit">How many the scenario allows.</param>
internal sealed record ElectionCountFact(Verdict Verdict, IReadOnlyList<LeaderTerm> Elected, long Limit)
    : Fact(ElectionCount.Property, Verdict);

/// <summary>The quorum elected no more leaders than the scenario allows. Each election stops all changes of the metadata.</summary>
internal static class ElectionCount
{
    public const string Property = "elections";

    public static IEnumerable<ElectionCountFact> Check(Trial trial) =>
        trial.Scenario.Expect.ElectionsAtMost is { } limit ? [Decide(Timeline.Of(trial), limit) with { IsLimitStated = true }] : [];

    private static ElectionCountFact Decide(Timeline timeline, long limit)
    {
        // A leader that did not answer for a while has two terms in one epoch.
        var terms = LeaderTerm.All(timeline).OrderBy(term => term.At).DistinctBy(term => (term.Quorum, term.Epoch)).ToList();
        if (!terms.Exists(term => term.At <= timeline.Began && term.Epoch is not null))
        {
            return new(Verdict.Inconclusive, [], limit);
        }

        var elected = terms.FindAll(term => term.At > timeline.Began);
        var tooMany = elected.Where((_, index) => index >= limit)
            .Select(term => new Objection(HarmKind.Outage, new(timeline.Began!.Value, term.At)));
        return new(Verdict.Passed, elected, limit) { Objections = [.. tooMany] };
    }
}
