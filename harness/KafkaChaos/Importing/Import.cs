using System.Globalization;
using KafkaChaos.Model;
using KafkaChaos.Scenarios;

namespace KafkaChaos.Importing;

/// <summary>A topology made from files of other programs.</summary>
/// <param name="Text">A topology's own file.</param>
/// <param name="Remarks">What was assumed, left out or guessed, each as in a comment of the text.</param>
/// <param name="Problems">What may be wrong with the files that were read.</param>
internal sealed record ImportResult(string Text, IReadOnlyList<Remark> Remarks, IReadOnlyList<Problem> Problems);

/// <summary>Makes a topology from the files that describe a cluster.</summary>
internal static class Import
{
    /// <param name="paths">Files, or folders of them.</param>
    /// <param name="answers">What the user says beside them.</param>
    /// <param name="variable">The value of an environment variable, as docker compose would see it.</param>
    /// <exception cref="Runs.ScenarioException">A file cannot be read, or none describes a cluster; it says why.</exception>
    public static ImportResult Read(IReadOnlyList<string> paths, ImportAnswers answers, Func<string, string?> variable)
    {
        var problems = new Problems();
        return Of(Sources.Read(paths, problems), paths, answers, variable, problems);
    }

    /// <summary>Opens a topology or a scenario, or imports a topology if the paths are a team's own files.</summary>
    /// <returns>The text to read as one of our own files, and the result of the import if there was one.</returns>
    /// <exception cref="Runs.ScenarioException">A file cannot be read, or none describes a cluster; it says why.</exception>
    public static (SourceFile File, ImportResult? Result) OpenOrRead(IReadOnlyList<string> paths, ImportAnswers answers, Func<string, string?> variable)
    {
        // Each file is opened once, because it may be a pipe.
        var problems = new Problems();
        var files = Sources.Read(paths, problems);
        if (paths is [var path] && !Directory.Exists(path) && files is [var only] && !Formats.IsForeign(only))
        {
            return (only, null);
        }

        var result = Of(files, paths, answers, variable, problems);
        return (new SourceFile(paths[0], result.Text), result);
    }

    private static ImportResult Of(
        IReadOnlyList<SourceFile> files, IReadOnlyList<string> paths, ImportAnswers answers, Func<string, string?> variable, Problems problems)
    {
        var context = new ImportContext(problems);
        if (problems.HasErrors)
        {
            throw new Runs.ScenarioException(problems.InOrder());
        }

        var clusters = Formats.Read(files, variable, context);
        if (problems.HasErrors)
        {
            var all = problems.InOrder();
            var last = all.Last(problem => problem.Severity == Severity.Error);
            var advised = last with { Message = $"{last.Message}. {Refusal.WaysOut}" };
            throw new Runs.ScenarioException([.. all.Select(problem => problem == last ? advised : problem)]);
        }

        if (clusters.Count == 0 && context.Described.Count > 0)
        {
            clusters = [DescribedTopics.ClusterOf(context.Described, answers)];
        }

        if (clusters.Count == 0)
        {
            const string Nothing = "no Kafka or ZooKeeper cluster is described here; give a docker compose file, Kubernetes resources, "
                + "an Ansible inventory, Helm values, server.properties, zoo.cfg, or Terraform or CloudFormation for Amazon MSK";
            var seen = context.Remarks.Select(remark => remark.Text.TrimEnd('.')).Distinct();
            throw Refusal.Of(string.Join(", ", paths), string.Join(". ", seen.Prepend(Nothing).Append(Refusal.WaysOut)));
        }

        var cluster = ClusterChoice.Of(clusters, answers);
        cluster.Add(context.Remarks);
        if (context.Described.Count > 0)
        {
            DescribedTopics.Add(cluster, context.Described, answers);
        }

        context.Include(Sources.OtherText(paths));
        var audit = new TextAudit(context, cluster, clusters);
        return Of(cluster, [.. paths.Select(Sources.NameOf)], answers, problems.InOrder(), audit);
    }

    /// <summary>Asks a running cluster in place of files, and changes nothing.</summary>
    /// <param name="bootstrap">Such as <c>kafka-1:9092</c>; several with commas.</param>
    /// <param name="client">A <c>client.properties</c>; null where the cluster needs none.</param>
    /// <param name="answers">What the user says beside it.</param>
    /// <param name="token">Ends the questions.</param>
    /// <exception cref="Clusters.EnvironmentException">The cluster does not answer; it says why.</exception>
    /// <exception cref="Runs.ScenarioException">An answer or the client's file is wrong.</exception>
    public static async Task<ImportResult> AskAsync(string bootstrap, string? client, ImportAnswers answers, CancellationToken token)
    {
        var security = client is null ? new Dictionary<string, string>() : ClientProperties.Read(client);
        using var questions = new ClusterQuestions(bootstrap, security, AccessWords.Options);
        var told = await QuorumQuestions.AskAsync(await questions.AskAsync(token), token);
        told = told with { NeedsLogin = security.GetValueOrDefault("security.protocol")?.ToUpperInvariant() is not (null or "PLAINTEXT") };
        return Of(told, string.Create(CultureInfo.InvariantCulture, $"{bootstrap} on {DateTime.UtcNow:yyyy-MM-dd}"), answers);
    }

    /// <param name="told">What the cluster says of itself.</param>
    /// <param name="source">For a comment: who was asked, and when.</param>
    /// <param name="answers">What the user says beside it.</param>
    internal static ImportResult Of(ClusterAnswers told, string source, ImportAnswers answers) => Of(RunningCluster.Of(told, answers), [source], answers, [], audit: null);

    private static ImportResult Of(
        FoundCluster cluster, IReadOnlyList<string> names, ImportAnswers answers, IReadOnlyList<Problem> problems,
        TextAudit? audit)
    {
        cluster.PlacementConstraints = cluster.KafkaSettings.Remove(ObserverPlacement.Setting, out var constraints) ? constraints : null;
        SettingRules.Apply(cluster);
        var draft = new Draft(cluster);
        NodeCounts.Settle(draft, answers);
        SharedMachines.OfFleets(draft);
        ZoneAnswers.Settle(draft, answers);
        VersionAnswers.Settle(draft, answers);
        TopicAnswers.Settle(draft, answers);
        SiteAnswers.Settle(draft, answers);
        if (draft.Nodes.Count == 0)
        {
            throw new Runs.ScenarioException([new Problem(string.Join(", ", names), 0, 0, "", $"the cluster {SafeText.Line(cluster.Name)} has no node; import files that give it brokers. {Refusal.WaysOut}", null, [])]);
        }

        if (audit is not null)
        {
            new UnusedValues(audit, draft, answers).Report();
        }

        var sources = new ValueSources(draft, audit, audit is null ? "the cluster" : Assignment.Places(names)!);
        var text = TopologyText.Of(draft, names, sources);
        var errors = Errors(text);
        if (errors.Count > 0)
        {
            DropRefused(cluster, errors);
            text = TopologyText.Of(draft, names, sources);
            errors = Errors(text);
        }

        // Such as groups of voters that leave one out: the files say so, and no ensemble would start.
        return errors.Count > 0 ? throw new Runs.ScenarioException([.. errors.Select(error => error with { File = string.Join(", ", names), Line = 0, Column = 0 })]) : new ImportResult(text, cluster.Remarks, problems);
    }

    // What is written must be what this program reads.
    private static List<Problem> Errors(string text) =>
        [.. ScenarioReader.ReadOwnTopology(text, "the imported topology").Problems.Where(problem => problem.Severity == Severity.Error)];

    // Predictions follow from some settings, whose values must be plain.
    private static void DropRefused(FoundCluster cluster, List<Problem> errors)
    {
        foreach (var (part, settings) in new[] { (Part.Kafka, cluster.KafkaSettings), (Part.ZooKeeper, cluster.ZooKeeperSettings) })
        {
            var prefix = $"{part.ToString().ToLowerInvariant()}.settings.";
            foreach (var problem in errors.Where(problem => problem.Key.StartsWith(prefix, StringComparison.Ordinal) && settings.Remove(problem.Key[prefix.Length..])))
            {
                var name = problem.Key[prefix.Length..];
                cluster.Add(new Remark(part, $"{name} is left out: {problem.Message}.") { IsUnconfirmed = SettingRules.Decides(name) });
            }
        }
    }
}
