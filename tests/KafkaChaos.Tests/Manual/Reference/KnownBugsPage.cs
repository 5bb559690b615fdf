using KafkaChaos.Model;
using static KafkaChaos.Tests.Manual.ReferencePage;

namespace KafkaChaos.Tests.Manual;

/// <summary>Writes the table of known bugs.</summary>
internal static class KnownBugsPage
{
    public static string Write()
    {
        var page = new ReferencePage("Known bugs", "`KnownBug.All`");
        AddScenarios(page);
        AddSymptoms(page);
        AddRecoveries(page);
        AddWarnings(page);
        AddSettings(page);
        return page.ToString();
    }

    private static void AddScenarios(ReferencePage page)
    {
        page.Add("## Scenarios");
        page.Add("Each of these scenarios fails on a release with the bug, and passes on one with the fix. "
            + "The checks judge behavior, not version numbers. "
            + "So a scenario also shows whether [your own image](scenarios.md#your-own-image) has the fix.");
        page.Add("```bash\n./kafkachaos run zookeeper-2332-empty-log --version zookeeper:3.9.4\n```");
        page.Add("Without `--version`, a scenario uses the release with the bug. Suites leave these scenarios out. "
            + $"To include them, name them, or use `run scenarios --only {KnownBug.Tag}`.");
        page.AddTable(["Scenario", "Bug", "Fixed in", "Fails on", "Passes on"], KnownBug.Shown.Select(bug => new[]
        {
            $"[{bug.Scenario}](../scenarios/{KnownBug.Folder}/{bug.Scenario}.yaml)",
            Plain(bug.Rule.What), bug.Fix?.ToString() ?? "no later release", bug.Affected, bug.Fixed ?? "",
        }));
        page.Add("The last two columns name the tested releases.");
    }

    private static void AddSymptoms(ReferencePage page)
    {
        page.Add("## Bugs that results name");
        page.Add("A failed run names these if its [evidence fits](check-rules.md#known-bugs), "
            + "and a suite can [accept them](nightly.md#accept-a-known-bug).");
        page.AddTable(["Bug", "Evidence", "`init` warns of it"], KnownBug.Recognized.Select(bug => new[]
        {
            bug.Id, Plain(bug.Symptom!), bug.IsMetByReleaseScenarios ? "yes" : "no",
        }));
    }

    private static void AddRecoveries(ReferencePage page)
    {
        page.Add("## Bugs without a fix");
        page.Add("[Test a release](releases.md#two-bugs-without-a-fix) explains them, and what to check before you recover.");
        page.AddTable(["Bug", "From", "To recover"], KnownBug.Recognized.Where(bug => bug.Fix is null).Select(bug => new[]
        {
            bug.Id, $"{bug.Rule.Software} {bug.Rule.Since}", Plain(bug.Recovery!),
        }));
    }

    private static void AddWarnings(ReferencePage page)
    {
        page.Add("## Bugs that plans warn of");
        page.Add("Plans assume that every release before the fix has the bug, unless they know when it began.");
        var bugs = KnownBug.All.Where(bug => bug.Harm != BugHarm.Other);
        page.AddTable(["Bug", "Effect", "From", "Fixed in", "Named by"], bugs.Select(bug => new[]
        {
            bug.Id, Plain(bug.Rule.What), $"{bug.Rule.Since}", FixesOf(bug),
            Code(bug.Harm == BugHarm.BrokenUpgrade ? "plan --to" : "plan"),
        }));
    }

    private static void AddSettings(ReferencePage page)
    {
        page.Add("## Bugs and changes that depend on a setting");
        page.Add("`plan --to` names these if your cluster has the setting. "
            + "If a system property is needed and none of your files sets it, the plan says \"Can't tell\".");
        var bugs = KnownBug.All.OfType<SettingBug>().DistinctBy(bug => bug.Rule.What);
        page.AddTable(["Source", "Effect", "From Kafka", "Fixed in", "What to do"], bugs.Select(bug => new[]
        {
            bug.Id, Plain(bug.Rule.What), $"{bug.Rule.Since}", FixesOf(bug), Plain(bug.Remedy),
        }));
    }

    private static string FixesOf(KnownBug bug) => string.Join(", ", bug.Rule.Until);
}
