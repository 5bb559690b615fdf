using System.Text.RegularExpressions;
using KafkaChaos.Histories;
using KafkaChaos.Model;

namespace KafkaChaos.Checking;

/// <summary>Every node ran the software that the scenario asks for. An ensemble alone may run on another ZooKeeper where there is no distribution; the verdict then says so.</summary>
internal sealed partial class Software : IChecker
{
    private const string Property = "software";

    // Earlier formats let a recording leave out the versions that nodes log.
    private const int FirstFormatWithReleases = 5;

    public IEnumerable<Finding> Check(Trial trial)
    {
        if (trial.History.Of<ClusterDescribed>().LastOrDefault() is not { } described)
        {
            return [FindingText.Inconclusive(Property, "The history does not say which versions the nodes ran.").For(RunCauses.Of(trial.History) ?? new("The history has no cluster event.", "Record that event."))];
        }

        var topology = trial.Scenario.Topology;
        var nodes = topology.Nodes.Select(node => Measure(trial, node, described)).ToList();
        var others = nodes.FindAll(node => node.Ran != node.Asked);
        Figure[] figures = [new("nodes", nodes.Count, "nodes"), new("not as asked", others.Count, "nodes")];
        if (others.Count == 0)
        {
            return [WithCaveats(AsRequested(trial, nodes, figures), trial.Scenario)];
        }

        var evidence = others.Select(node => node.Logged is { } line
            ? new Evidence(line.At, $"log of {node.Name}", line.Text) { On = [line] }
            : new Evidence(described.At, "description of the cluster", $"{node.Name} {node.Difference}"));
        var told = FindingText.List(others.GroupBy(node => node.Difference, node => node.Name)
            .Select(names => $"{FindingText.List(names)} {names.Key}"));

        // Only a substitute that the run chose itself passes, and never an image that isn't what its name says.
        var isSubstitute = !topology.Brokers.Any() && others.TrueForAll(node =>
            node.Ran == described.Software.GetValueOrDefault(node.Name)
            && node.Ran?.StartsWith("ZooKeeper ", StringComparison.Ordinal) == true);
        if (isSubstitute)
        {
            var caveat = $"{told}, so this run says nothing about the requested version.";
            return [FindingText.Passed(Property, caveat, figures, evidence)];
        }

        var statement = $"{told}, so this run proves nothing about the requested version.";
        var reason = new Reason(
            "The images that were found have other versions.", "Load images of the requested versions into Docker.");
        return [FindingText.Inconclusive(Property, statement, figures, evidence).For(reason)];
    }

    private static Finding WithCaveats(Finding finding, Scenario scenario)
    {
        var caveats = scenario.NodeReleases
            .Select(release => SupportedReleases.Caveat(release, scenario.Topology)).OfType<string>().ToList();
        return caveats.Count == 0 ? finding : finding with
        {
            Statement = $"{finding.Statement} {string.Join(". ", caveats)}.",
            Note = string.Join("; ", caveats.Prepend(finding.Note).OfType<string>()),
        };
    }

    private static Finding AsRequested(Trial trial, List<NodeSoftware> nodes, Figure[] figures)
    {
        var releases = nodes.GroupBy(node => node.Asked).ToList();
        var unconfirmed = releases.FindAll(release => release.All(node => node.Logged is null));
        if (unconfirmed.Count == 0)
        {
            var all = FindingText.List(releases.Select(Named));
            var logged = nodes.Count(node => node.Logged is not null);
            var who = logged == nodes.Count ? "Every node ran" : $"{logged} of {nodes.Count} nodes logged";
            var finding = FindingText.Passed(Property, $"{who} the requested version: {all}.", figures);

            // The name of a team's image needn't tell what is in it.
            var topology = trial.Scenario.Topology;
            var hasTeamImage = topology.Releases.Any(release => TeamImage.Of(topology, release) is not null);
            return hasTeamImage ? finding with { Note = $"The nodes ran {all}" } : finding;
        }

        var statement = $"No node's log confirms {FindingText.List(unconfirmed.Select(release => release.Key))}.";
        if (trial.History.Of<RunStarted>().FirstOrDefault() is not { Format: >= FirstFormatWithReleases })
        {
            return FindingText.Passed(Property, $"The history describes the requested versions. {statement}", figures);
        }

        var reason = new Reason("The history has no log line with that version.", Reason.Again);
        return FindingText.Inconclusive(Property, statement, figures).For(RunCauses.Of(trial.History) ?? reason);
    }

    // A vendor's build logs a version of its own, such as 7.5.1-ccs for Kafka 3.5.
    private static string Named(IGrouping<string, NodeSoftware> release)
    {
        var logged = release.Select(node => node.Logged).OfType<LogLine>().Select(FullVersionIn).Distinct().ToList();
        var isAsWritten = logged.TrueForAll(version => release.Key.EndsWith($" {version}", StringComparison.Ordinal));
        return isAsWritten ? release.Key : $"{release.Key} (logged as {FindingText.List(logged)})";
    }

    private static NodeSoftware Measure(Trial trial, Node node, ClusterDescribed described)
    {
        var asked = trial.Scenario.Topology.ReleaseOf(node);
        var image = described.Software.GetValueOrDefault(node.Name);

        // A recording names Confluent Platform 5 and 6 as its scenario does, without the suffix.
        image = image == $"{asked.Kind} {asked.Version}" ? asked.ToString() : image;

        // The proof of an upgrade checks the version from then on.
        var replaced = trial.History.Of<FaultRequested>()
            .FirstOrDefault(step => step.Fault.Replaces() && step.Nodes.Contains(node.Name))?.At ?? TimeSpan.MaxValue;
        var lines = trial.History.Of<LogLine>()
            .Where(line => line.Sign == LogSign.Release && line.Node == node.Name && line.At < replaced)
            .Where(line => VersionIn(line).Length > 0)
            .ToList();

        var tag = image?.Split(' ').ElementAtOrDefault(1) ?? "";
        var other = lines.Find(line => !FoundVersion.Matches(node.Kind, VersionIn(line), tag));
        var ran = other is null ? image : $"{node.Kind} {VersionIn(other)}";
        return new(node.Name, asked.ToString(), ran, other ?? lines.FirstOrDefault());
    }

    internal static string VersionIn(LogLine line) => LoggedVersion().Match(line.Text).Value;

    private static string FullVersionIn(LogLine line) => VersionIn(line) + VendorSuffix().Match(line.Text).Value;

    // ZooKeeper's suffix is only the id of a commit.
    [GeneratedRegex(@"(?<=Kafka version ?: \d+(\.\d+)+)[.-][A-Za-z][\w.-]*")]
    private static partial Regex VendorSuffix();

    [GeneratedRegex(@"(?<=version ?[:=] ?)\d+(\.\d+)+")]
    private static partial Regex LoggedVersion();

    private sealed record NodeSoftware(string Name, string Asked, string? Ran, LogLine? Logged)
    {
        public string Difference => $"ran {Ran ?? "an unknown version"} instead of {Asked}";
    }
}
