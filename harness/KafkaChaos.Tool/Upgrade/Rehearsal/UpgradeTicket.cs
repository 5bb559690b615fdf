using System.Globalization;
using System.Text.RegularExpressions;
using KafkaChaos.Checking;

namespace KafkaChaos.Tool;

/// <summary>What a change ticket must know of a rehearsal beside its result.</summary>
/// <param name="layout">As the team gave it, and not the smaller copy.</param>
/// <param name="stages">Of the runbook.</param>
internal sealed class UpgradeTicket(Layout layout, IReadOnlyList<UpgradeStage> stages)
{
    private readonly Topology _today = layout.Read();

    /// <summary>Whether the import had to deal the nodes out to the zones.</summary>
    public bool HasGuessedZones => _today.Unknown.Contains(Unit.Zone);

    /// <param name="result">Of the batch.</param>
    /// <param name="missing">What the runs lacked of the cluster.</param>
    public List<RehearsalFact> FactsOf(BatchResult result, IReadOnlyList<string> missing)
    {
        var started = result.Started.ToUniversalTime().ToString("yyyy-MM-dd HH:mm 'UTC'", CultureInfo.InvariantCulture);
        return
        [
            new("Cluster", $"{layout.Name}: {NodesOf(_today)}"),
            new("Files", FilesOf(_today)),
            new("Date", $"{started}, with KafkaChaos {RunEnvironment.ToolVersion}"),
            new("Before", Describe(_today.Releases, _today.IsKRaft)),
            new("After", After()),
            new("Compared", Compared(result)),
            new("Guessed", string.Join(' ', UnknownPlaces.Of(_today).DefaultIfEmpty("Nothing."))),
            new("Missing", FactText.Sentences(
                missing.Count == 0 ? null : $"The rehearsal lacked {Names.And(missing)}.",
                "No rehearsal has your applications, your amount of data, or the scripts that start your nodes.")),
        ];
    }

    private static string NodesOf(Topology topology)
    {
        (int Count, string Noun)[] roles =
        [
            (topology.Brokers.Count(), "broker"),
            (topology.Controllers.Count(), "controller"),
            (topology.Ensemble.Count(), "ZooKeeper server"),
        ];
        var zones = topology.Nodes.Select(node => node.Zone).Distinct().ToList();
        var nodes = Names.And(roles.Where(role => role.Count > 0).Select(role => Plurals.Count(role.Count, role.Noun)));
        return $"{nodes}, in the {Plurals.Noun(zones.Count, "zone")} {Names.Zones(zones)}";
    }

    private static string Describe(IEnumerable<Release> releases, bool isKRaft) => Names.And(releases
        .OrderBy(release => release.Kind != NodeKind.Kafka)
        .Select(release => ProjectVersion.Name(release.Kind, release.QualifiedVersion) + (isKRaft ? " on KRaft" : "")));

    // The check of each run names what it compared, or what differed.
    private static string Compared(BatchResult result)
    {
        var findings = result.Entries.SelectMany(entry => entry.Decisive?.Judgement?.Findings ?? []);
        var comparison = findings.FirstOrDefault(finding => finding.Property == UpgradeComparison.Property);
        var work = findings.FirstOrDefault(finding => finding.Property == EverydayWork.Property);
        return comparison is null
            ? "Nothing, because no run came so far."
            : "The acknowledged writes with what was read in the end, and the settings and samples after each stage with "
                + FactText.Sentences("those before the first.", comparison.Statement, work?.Statement);
    }

    private static Regex FileOfPlace => field ??= new(@"(?<=^|, )([^,]+?):\d+(?=,| and |$)");

    private string After()
    {
        var isKRaft = _today.IsKRaft || stages.Any(stage => stage.Work == UpgradeWork.End);
        var releases =
            from release in _today.Releases
            where !isKRaft || release.Kind == NodeKind.Kafka
            let last = stages.LastOrDefault(stage => stage.Software == release.Kind)
            select new Release(release.Kind, last?.To ?? release.QualifiedVersion);
        return Describe(releases, isKRaft);
    }

    private string FilesOf(Topology topology)
    {
        var stated = topology.Original is { } original ? original.All.Concat(original.OfZooKeeper) : [];
        var files = stated.SelectMany(setting => FileOfPlace.Matches(setting.Place ?? ""))
            .Select(match => match.Groups[1].Value).Distinct().ToList();
        var answers = layout.Answers.Count == 0 ? "" : $" ({string.Join(' ', layout.Answers)})";
        var sources = files.Count == 0 ? "" : $", with the settings of {Names.And(files)}";
        return layout.Path is null ? "None. This topology is built in." : $"{layout.Path}{answers}{sources}";
    }
}
