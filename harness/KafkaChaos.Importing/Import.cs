using KafkaChaos.Model;
using KafkaChaos.Scenarios;

namespace KafkaChaos.Importing;

/// <summary>A topology made from files of other programs.</summary>
/// <param name="Text">A topology's own file.</param>
/// <param name="Remarks">What was assumed, left out or guessed, each as in a comment of the text.</param>
/// <param name="Problems">What may be wrong with the files that were read.</param>
internal sealed record ImportResult(string Text, IReadOnlyList<Remark> Remarks, IReadOnlyList<Problem> Problems)
{
    /// <summary>Where each deciding value comes from.</summary>
    public required IReadOnlyDictionary<Deciding, ValueOrigin> Origins { get; init; }

    /// <summary>Finds where a value of a topic, or of the brokers if that is null, comes from.</summary>
    public Func<string?, string, string?> SourceOf { get; init; } = (_, _) => null;

    /// <summary>The topics that have fewer replicas than they ask for, because brokers are missing.</summary>
    public IReadOnlyList<string> CappedTopics { get; init; } = [];

    public required NextStep Steps { get; init; }

    /// <summary>What settles the most unknown values; null if there are none.</summary>
    public string? Next => Steps.For(~Deciding.None);

    /// <inheritdoc cref="MissingRules.Caveat"/>
    public string? LoosePods { get; init; }

    /// <summary>The advice for topics that have fewer replicas than they ask for; null if there are enough brokers.</summary>
    public string? MissingBrokers { get; init; }

    public IReadOnlyList<Contradiction> Contradictions { get; init; } = [];

    public Topology Topology => field ??= ScenarioReader.ReadOwnTopology(Text, "the imported topology").Topology!;

    public required ImportAnswers Answers { get; init; }

    /// <summary>The topics that an answer or a saved description gives, and so don't follow the brokers' settings.</summary>
    public IReadOnlySet<string> CopiedTopics { get; init; } = new HashSet<string>();

    /// <summary>Finds the parts of the files that the gate must watch, below a repository's top folder.</summary>
    public Func<string, WatchedParts>? Watch { get; init; }

    /// <summary>Those that may have the settings of its clients. They are searched only on request.</summary>
    public IEnumerable<ClientFile> ClientFiles { get; init; } = [];

    /// <summary>Those that describe the cluster.</summary>
    public IReadOnlyList<Source> Files { get; init; } = [];

    /// <summary>A name by which a suite finds the cluster among later ones; null if the choice is open or was confirmed.</summary>
    public string? ClusterKey { get; init; }

    /// <summary>Imports the same cluster with other answers; null for a running cluster.</summary>
    public Func<ImportAnswers, ImportResult>? With { private get; init; }

    /// <summary>If nobody chose among several clusters and all can be read, imports each by its name.</summary>
    public IReadOnlyList<(string Name, Func<ImportResult> Import)> Candidates { get; init; } = [];

    /// <summary>How many files of the given folders have nothing to do with a cluster.</summary>
    public int Skipped { get; init; }

    /// <summary>The one line for all of these; null if there are none.</summary>
    public string? SkippedFiles => Skipped == 0 ? null : $"Skipped {Plurals.Count(Skipped, "unrelated file")}.";

    /// <returns>Null if those answers don't fit the files.</returns>
    public ImportResult? TryWith(ImportAnswers answers)
    {
        try
        {
            return With?.Invoke(answers);
        }
        catch (Runs.ScenarioException)
        {
            return null;
        }
    }
}

/// <summary>Makes a topology from the files that describe a cluster.</summary>
internal static class Import
{
    /// <param name="paths">Files, or folders of them.</param>
    /// <param name="answers">What the user says beside them.</param>
    /// <param name="variable">The value of an environment variable, as docker compose would see it.</param>
    /// <exception cref="Runs.ScenarioException">A file cannot be read, or none describes a cluster; it says why.</exception>
    public static ImportResult Read(IReadOnlyList<string> paths, ImportAnswers answers, Func<string, string?> variable) =>
        Of(new ClusterSearch(RepositoryFiles.In(paths, RepositoryFiles.Open(paths), answers.Excluded), variable), answers);

    /// <summary>Opens a topology or a scenario, or imports a topology if the paths are a team's own files.</summary>
    /// <returns>The text to read as one of our own files, and the result of the import if there was one.</returns>
    /// <exception cref="Runs.ScenarioException">A file cannot be read, or none describes a cluster; it says why.</exception>
    public static (SourceFile File, ImportResult? Result) OpenOrRead(IReadOnlyList<string> paths, ImportAnswers answers, Func<string, string?> variable)
    {
        var files = RepositoryFiles.Open(paths);
        if (paths is ["-"] && files is [var piped] && string.IsNullOrWhiteSpace(piped.Text))
        {
            throw Refusal.Of("-", "the input is empty; see what the command before the pipe printed");
        }

        if (paths.Count == 1 && files is [var only] && !Formats.IsForeign(only))
        {
            return (only, null);
        }

        var result = Of(new ClusterSearch(RepositoryFiles.In(paths, files, answers.Excluded), variable), answers);
        return (new SourceFile(paths[0], result.Text), result);
    }

    /// <summary>Imports the cluster that the user chooses among those of some files.</summary>
    /// <exception cref="Runs.ScenarioException">There is none, or an answer is wrong.</exception>
    public static ImportResult Of(ClusterSearch search, ImportAnswers answers)
    {
        var choices = ClusterChoice.In(search);
        var choice = choices.Count > 0 ? ClusterChoice.Of(choices, answers, search) : OfTopicsAlone(search, answers);
        return Of(search, choice, choices, answers);
    }

    private static ImportResult Of(
        ClusterSearch search, ClusterChoice choice, List<ClusterChoice> choices, ImportAnswers answers)
    {
        var paths = search.Files.Paths;
        var (cluster, context) = (choice.Found, choice.Files.Context);
        Refusal.ThrowIfAny(context.Problems.InOrder());
        cluster.Managed?.AddDefaults(cluster, answers);
        context.Files = search.Files;
        context.Root = paths.Except(["-"]).ToList() is [var folder] && Directory.Exists(folder)
            ? Path.TrimEndingDirectorySeparator(Path.GetFullPath(folder))
            : null;
        var isOpen = cluster.Remarks.Exists(remark => remark is { IsUnconfirmed: true, About: Deciding.Cluster });
        var unreadFiles = new SideFiles(search, choice.Files, answers).Add();
        var unread = Assignment.Places(unreadFiles.Select(file => context.NameOf(file.Path)));
        if (unread is not null && (answers.Cluster is null || choice.IsChosenByKey))
        {
            var text =
                $"There is a cluster in {unread} that can't be read. This is {choice.Name}; confirm it with --cluster.";
            cluster.Doubt(Part.Whole, text, Deciding.Cluster, choice.AsOption);
        }

        cluster.Add(context.Remarks);
        context.Include(cluster.ZooKeepers.SelectMany(server => server.Start?.Files ?? []));
        if (context.Described.Count > 0)
        {
            RefuseTooManyPartitions(context.Described, answers, paths);
            DescribedTopics.Add(cluster, context.Described, answers);
        }

        var audit = new TextAudit(context, cluster, [.. choice.Files.Clusters.Union([cluster])]);
        var render = choice.Files.Format == Format.HelmValues ? HelmSets.RenderCommand(choice.Files.Set, context.Layers) : null;
        var draft = new Draft(cluster);
        var result = Of(draft, [.. paths.Select(Sources.NameOf)], answers, context.Problems.InOrder(), audit, render);
        var origins = new Dictionary<Deciding, ValueOrigin>(result.Origins);
        if (choices.Count > 1)
        {
            var isNamed = answers.Cluster is not null && !choice.IsChosenByKey;
            origins[Deciding.Cluster] = new(isNamed ? "--cluster" : choice.Files.Path) { Note = choice.Name };
        }

        var read = context.Given.Concat(context.Layers.Select(layer => layer.File)).Select(file => file.Path);
        var skipped = search.Files.Others.Except(read).Count(path => !search.IsReadByCluster(path));
        var rivals = choices.Where(other => isOpen && unread is null && (other == choice || choice.HasRival(other)));
        return result with
        {
            Origins = origins,
            Skipped = skipped,
            Files = choice.Files.Set.Sources,
            Watch = root => new(search, choice.Files, draft, new(draft, audit, answers), root),
            ClientFiles = new ClientFiles(search, choice.Files, answers).WithSettings(),
            ClusterKey = isOpen || unread is not null ? null : choice.KeyIn(search),
            With = given => Again(choice, given)(),
            Candidates = [.. rivals.Select(other => (other.Name, Again(other, answers)))],
        };

        // Answers change a cluster, so its files are read once more.
        Func<ImportResult> Again(ClusterChoice other, ImportAnswers given) => () =>
        {
            var fresh = choices.Count > 0 ? other.ReadAgain(search) : OfTopicsAlone(search, given);
            return Of(search, fresh, choices, given with { Ask = null });
        };
    }

    // The topology would be refused for this, but only after it was written and read.
    private static void RefuseTooManyPartitions(List<FoundTopic> described, ImportAnswers answers, IEnumerable<string> paths)
    {
        const int Most = TopologyReader.MostPartitions;
        var partitions = described.Where(topic => Words.IsTopicName(topic.Name)).DistinctBy(topic => topic.Name)
            .Sum(topic => (long)(topic.Partitions ?? 0));
        if (partitions > Most && answers.Topics.Count == 0)
        {
            throw Refusal.Of(string.Join(", ", paths), $"{partitions} partitions in all topics together; at most {Most}");
        }
    }

    private static ClusterChoice OfTopicsAlone(ClusterSearch search, ImportAnswers answers)
    {
        var topics = search.Rest.Where(set => set.Format == Format.TopicDescriptions).Select(set => set.Set).ToList();
        if (topics.Count > 0)
        {
            var files = ClusterFiles.Read(topics[0].With(topics), _ => null);
            var cluster = DescribedTopics.ClusterOf(files.Context.Described, answers);
            return new(cluster.Name, cluster, files);
        }

        const string Nothing = "no Kafka or ZooKeeper cluster is described here; give a docker compose file, Kubernetes resources, "
            + "an Ansible inventory, Helm values, server.properties, zoo.cfg, or Terraform or CloudFormation for Amazon MSK";
        const int MostShown = 3;
        Refusal.ThrowIfAny(search.Unreadable);
        if (search.InTerraform is { } advice)
        {
            throw Refusal.Of(string.Join(", ", search.Files.Paths), advice);
        }

        var seen = search.Rest.SelectMany(set => set.Context.Remarks.Where(remark => remark.IsUnconfirmed || set.Set.Main.IsNamed))
            .Select(remark => remark.Text.TrimEnd('.')).Distinct().Take(MostShown);
        string?[] sentences = [Nothing, search.Hint, .. seen, Refusal.WaysOut];
        throw Refusal.Of(string.Join(", ", search.Files.Paths), string.Join(". ", sentences.OfType<string>()));
    }

    /// <summary>Completes a cluster by the answers, and writes its topology.</summary>
    public static ImportResult Of(
        Draft draft, IReadOnlyList<string> names, ImportAnswers answers, IReadOnlyList<Problem> problems,
        TextAudit? audit, string? render = null)
    {
        var cluster = draft.Cluster;
        var found = new FoundSettings(cluster, audit);
        ObserverPlacement.TakeConstraints(cluster);
        SettingRules.Apply(cluster);
        var confirmed = new ConfirmedValues(draft, answers);
        confirmed.State();
        NodeCounts.Settle(draft, answers);
        new PodSpread(draft).Pin();
        SharedMachines.OfFleets(draft);
        SharedMachines.Place(draft, answers);
        ZoneAnswers.Settle(draft, answers);
        SharedMachines.Settle(draft, answers);
        VersionAnswers.Settle(draft, answers, audit?.Context);
        TopicAnswers.Settle(draft, answers);
        SiteAnswers.Settle(draft, answers);
        NodeConflicts.Report(draft, answers, audit);
        draft.Original = draft.KafkaVersion is null ? null : found.Of(draft, withTopics: !answers.IsOnlyForLosses);
        if (draft.ZooKeeperVersion is not null)
        {
            draft.Original = new FoundEnsemble(draft, audit).AddTo(draft.Original ?? found.OnlyFacts(draft));
        }

        if (draft.Nodes.Count == 0)
        {
            throw new Runs.ScenarioException([new Problem(string.Join(", ", names), 0, 0, "", $"the cluster {SafeText.Line(cluster.Name)} has no node; import files that give it brokers. {Refusal.WaysOut}", null, [])]);
        }

        if (audit is not null)
        {
            HiddenKeys.Report(audit, cluster);
            new UnusedValues(audit, draft, answers).Report();
            new UnreadTopics(audit, draft, answers).Report();
            new UnmergedLayers(audit, draft).Report();
            Autoscalers.Report(audit.Context, cluster);
            new MachineLimits(audit.Context, draft, answers).Report();
        }

        confirmed.Settle();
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
        if (errors.Count > 0)
        {
            throw new Runs.ScenarioException(
                [.. errors.Select(error => error with { File = string.Join(", ", names), Line = 0, Column = 0 })]);
        }

        var table = new ValueSources(draft, audit, audit?.Text.FirstName ?? "the cluster", mostNamed: 1);
        ZoneAnswers.SayWhichAreUnused(draft, answers, table.ZoneRules());
        var rules = new MissingRules(draft, path => audit?.Context.NameOf(path) ?? path);
        return new ImportResult(text, cluster.Remarks, problems)
        {
            Origins = table.OfDecidingValues(),
            SourceOf = (topic, setting) => topic is null ? table.OfSetting(setting) : table.OfTopic(topic, setting),
            CappedTopics = [.. draft.UnmetReplicas.Keys],
            Steps = new NextStep(draft, answers, rules, render),
            MissingBrokers = TopicAnswers.MissingBrokers(draft),
            LoosePods = rules.Caveat,
            Contradictions = draft.Contradictions,
            Answers = answers,
            CopiedTopics = TopicAnswers.Copied(cluster, answers),
        };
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
                var remark = new Remark(part, $"{name} is left out: {problem.Message}.");
                cluster.Add(remark with { IsUnconfirmed = SettingRules.Decides(name), Names = [name] });
            }
        }
    }
}
