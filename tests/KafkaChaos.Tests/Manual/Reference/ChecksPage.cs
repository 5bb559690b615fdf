using System.Reflection;
using KafkaChaos.Checking;
using static KafkaChaos.Tests.Manual.ReferencePage;

namespace KafkaChaos.Tests.Manual;

/// <summary>Writes every check of the catalog, with the rule that its comment states.</summary>
internal static class ChecksPage
{
    private const BindingFlags Constants = BindingFlags.Public | BindingFlags.Static;

    // The values of the tag "group".
    private static readonly (string Name, string Introduction)[] Groups =
    [
        ("Records", "[Records](check-rules.md#records) says what the final read proves."),
        ("Clients", "[Consumers](check-rules.md#consumers) defines a reader and a turn."),
        ("Your service",
            "[A service](check-rules.md#a-service) says when an input is accepted, and when it has arrived."),
        ("The quorum", "Voters are ZooKeeper's servers or KRaft's controllers."),
        ("The cluster", "See also [Leaders](check-rules.md#leaders), "
            + "and [Your topics](check-rules.md#your-topics-in-a-running-cluster)."),
        ("The test itself", "These checks never fail. They make a run inconclusive, or only report."),
    ];

    public static string Write()
    {
        var page = new ReferencePage("Checks", "the row and the comment of each check");
        page.Add("Results show a check's title, and `--verbose` adds its id if it didn't pass. "
            + "`verdict.json`, `junit.xml` and `known-failures` use the ids. "
            + "[Rules of the checks](check-rules.md) has what all checks share.");
        page.Add("A check is [not tested](check-rules.md#not-tested) without what its pass needs, "
            + "and inconclusive without its [events](history-events.md). "
            + "It is skipped if the scenario has no load, brokers or voters for it to judge.");

        var checks = Property.All.ToLookup(check => TagOf(check, "group"));
        if (checks.Select(group => group.Key).Except(Groups.Select(group => group.Name)).FirstOrDefault() is { } unknown)
        {
            throw new InvalidOperationException($"The page of checks has no group \"{unknown}\".");
        }

        foreach (var (name, introduction) in Groups)
        {
            page.Add($"## {name}");
            page.Add(introduction);
            page.AddTable(["Id", "Title", "In short"], checks[name].Select(check => new[]
            {
                Link(Code(check.Name), check.Name), check.Title, Plain(check.Meaning),
            }));
        }

        page.Add("## The rules");
        page.Add("Under *Events*, \"those of\" names other checks, whose events this one needs, too.");
        foreach (var check in Groups.SelectMany(group => checks[group.Name]))
        {
            AddRule(page, check);
        }

        return page.ToString();
    }

    private static void AddRule(ReferencePage page, Property check)
    {
        var keys = check.Requests.Select(request => request.Key).OfType<string>().Distinct();
        string[][] facts =
        [
            ["A pass needs", NeedOf(check)],
            ["Keys under `expect`", Codes(keys)],
            ["[Excuses](check-rules.md#excuses)", string.Join(", ", ExcusesOf(check.ExcusedBy))],
            ["Events", TagOf(check, "events")],
        ];
        page.Add($"### {Code(check.Name)}");
        page.Add(TagOf(check, "summary"));
        page.Add(string.Join("<br>\n",
            facts.Where(fact => fact[1].Length > 0).Select(fact => $"**{fact[0]}:** {fact[1]}")));
    }

    private static string NeedOf(Property check)
    {
        var shared = typeof(PassNeed).GetProperties(Constants)
            .Single(need => ReferenceEquals(need.GetValue(null), check.Need));
        return check.Need == PassNeed.OwnProof
            ? TagOf(check, "pass")
            : Comments.Find(SourceOf(check), "pass") ?? Comments.Of(shared);
    }

    private static IEnumerable<string> ExcusesOf(ExcusedBy allowed)
    {
        var exit = allowed.HasFlag(ExcusedBy.AnyHostExit) ? "a host-caused exit of any node" : "a host-caused exit";
        (ExcusedBy Flag, string Name)[] excuses =
        [
            (ExcusedBy.BusyMachine, "a busy machine"),
            (ExcusedBy.HostExit, exit),
            (ExcusedBy.NoProof, "an unproven fault"),
            (ExcusedBy.Twin, "a twin's predicted outage"),
            (ExcusedBy.Accepted, "accepted damage"),
        ];
        return excuses.Where(excuse => allowed.HasFlag(excuse.Flag)).Select(excuse => excuse.Name);
    }

    private static string TagOf(Property check, string tag) =>
        Comments.Find(SourceOf(check), tag) ?? Comments.Lacking(SourceOf(check), tag);

    // Most checks have a class of their own. The others are a scan or a method in a class with several.
    private static MemberInfo SourceOf(Property check) => check.Rule switch
    {
        { Target: AnomalyScan scan } => typeof(LogAnomalies).GetProperties(Constants)
            .Concat(typeof(ConsumedAnomalies).GetProperties(Constants))
            .Single(property => ReferenceEquals(property.GetValue(null), scan)),
        { Method: { Name: nameof(Lost.Check), DeclaringType: { } owner } } => owner,
        var rule => rule.Method,
    };
}
