using System.CommandLine;
using KafkaChaos.Importing;

namespace KafkaChaos.Tool;

/// <summary>The part of <c>init</c> that chooses the cluster and imports its topology.</summary>
internal sealed class InitCluster
{
    private const int MostListed = 10;

    private const string Purpose =
        "# A snapshot of your cluster's files. The suite reads those files, and the gate compares them with this one.\n"
        + $"# Commit it. To write it again, run init {InitVerb.Accept}.\n\n";

    private readonly AnswerOptions _answers = new();

    private readonly Argument<string[]> _files = new("files")
    {
        Description = "Your cluster's files, or a topology. [default: search the current folder]",
        CompletionSources = { BuiltIns.LayoutNames },
    };

    public InitCluster(Verb verb)
    {
        verb.Add(_files);
        verb.Add(Details.Option());
        _answers.AddTo(verb);
    }

    /// <summary>The files below the current folder, without the excluded ones.</summary>
    public RepositoryFiles ReadRepository(ParseResult parsed) =>
        RepositoryFiles.In(["."], named: [], parsed.GetValue(_files) is [] ? _answers.Of(parsed).Excluded : []);

    /// <param name="parsed">With the options.</param>
    /// <param name="repository">Searched if no file is given.</param>
    /// <param name="draft">Gets the topology.</param>
    /// <param name="isOptional">Whether there is a service to test even without a cluster of the team's own.</param>
    /// <returns>Null if the team has none.</returns>
    public Layout? Add(ParseResult parsed, RepositoryFiles repository, InitDraft draft, bool isOptional)
    {
        var ofSuite = ImportOfSuite(parsed, draft);
        if (Path.Exists(draft.TopologyPath))
        {
            var kept = OpenSnapshot(draft);
            ImportSnapshot.Warnings(kept).ToList().ForEach(warning => Prompt.Tell($"{warning}"));
            draft.Source = ImportSnapshot.Of(kept)?.Source;
            draft.Notes.Add($"{kept.Path} exists already, and stays as it is. To import again, add {InitVerb.Accept}.");
            return Read(kept);
        }

        // A snapshot that is written again has the answers that were given for the first one.
        var given = parsed.GetValue(_files)!.Select(path => path == "-" ? path : BuiltIns.FindTopology(path)).ToList();
        var file = given.Count > 0 ? Open(parsed, given, draft)
            : ofSuite is not null ? Snapshot(draft, ofSuite, Require(ofSuite, draft))
            : Search(parsed, repository, draft, isOptional);
        if (file is not null)
        {
            // A topology that the user gave is the team's own, and so is its copy.
            var isImported = file.Path == draft.TopologyPath;
            var redacted = new StoredScenario(new()) { TypedSection = KeyedText.Topology };
            draft.Add(draft.TopologyPath, isImported ? SnapshotFile.Of(file.Path, file.Text).Text : redacted.Of(file.Text));
            redacted.TellVariables(draft.Notes.Add);
        }

        return file is null ? null : Read(file);
    }

    /// <summary>Writes the snapshot again from today's files.</summary>
    /// <returns>What to tell the user.</returns>
    public string Accept(ParseResult parsed, InitDraft draft)
    {
        var old = File.Exists(draft.TopologyPath) ? ImportSnapshot.Of(OpenSnapshot(draft)) : null;
        var stored = ImportOfSuite(parsed, draft, canConfirm: true) ?? old?.Source
            ?? throw Refusal.Of(InitVerb.Accept,
                $"{draft.Folder} has no suite or snapshot that imports your files; run init first");
        var renewed = _answers.Of(parsed).Confirmed;
        ConfirmedValues.Check(renewed);
        var source = stored with { Answers = new ImportAnswers { Confirmed = renewed }.Or(stored.Answers) };
        var imported = Require(source, draft);
        AskToConfirm(imported);
        var changes = old?.ChangesIn(imported.Topology) ?? [];
        var unrendered = changes is [] && ChangedInputs(old, imported, draft) is [_, ..] inputs
            ? $"{Names.Some(inputs)} changed, but the rendered cluster did not. Be sure that you have rendered it again."
            : "";
        var suite = SuiteAnswers.Amended(draft.SuitePath, stored, source);
        var hasImage = SnapshotFile.Renew(draft.TopologyPath, Snapshot(draft, source, imported, old, renewed).Text);
        TeamFolder.Write(suite);
        var kept = hasImage ? "It keeps the image that you added, so see that this is still the right one." : "";
        var written = Names.And([draft.TopologyPath, .. suite.Select(file => file.Path)]);
        var commit = $"Commit {(suite.Length == 0 ? "it" : "both")} with your change.";
        return Checking.FactText.Sentences($"Wrote {written}.", LayoutFacts.Tell(changes), unrendered, kept, commit);
    }

    private static List<string> ChangedInputs(ImportSnapshot? old, ImportResult imported, InitDraft draft) =>
        old?.Fingerprints is { } before && imported.Watch!(draft.Root) is { RenderedFrom.Count: > 0 } watched
            ? [.. new UnknownEdits(before, watched).Files.Where(watched.RenderedFrom.Contains)]
            : [];

    private static void AskToConfirm(ImportResult imported, bool areDoubtsShown = false)
    {
        var open = ConfirmedValues.OpenIn(imported.Topology) & SurvivalDemand.UnknownFor(imported.Topology, Unit.Domain);
        if (open == Deciding.None || !Prompt.IsPossible)
        {
            return;
        }

        foreach (var doubt in areDoubtsShown ? [] : imported.Topology.Unconfirmed)
        {
            Prompt.Tell($"- Unconfirmed: {doubt}");
        }

        var forms = string.Join(' ', ConfirmedValues.FormsOf(open));
        Prompt.Ask(new(Askable.Confirm, $"The gate can't pass while that is unconfirmed. Type what you have checked, of: {forms}")
        {
            Assumed = "nothing",
            AddsToOption = true,
        });
    }

    private static void AskForSiteNames(ImportResult imported)
    {
        foreach (var (_, zones) in SiteAnswers.Parse(imported.Answers.SameSite).Where(site => site is { Name: null, Zones.Count: > 1 }))
        {
            if (imported.Topology.Zones.FirstOrDefault(zone => zone.Name == zones[0]) is { Domain: var usual })
            {
                var question = $"What do you call the site of {Names.Zones(zones)}?";
                Prompt.Ask(new(Askable.SiteName, question) { Assumed = usual, AddsToOption = true, Suffix = $"={string.Join(',', zones)}" });
            }
        }
    }

    private static Layout Read(SourceFile file) => Layout.Read(file, out var problems) ?? throw new ScenarioException(problems);

    private static SourceFile OpenSnapshot(InitDraft draft) => RepositoryFiles.Open([draft.TopologyPath]) is [var only]
        ? only
        : throw Refusal.Of(draft.TopologyPath, "is a folder; give another --folder");

    private static ImportResult Require(OwnFiles source, InitDraft draft)
    {
        var problems = new Problems();
        return source.Import(draft.Folder, problems) ?? throw new ScenarioException(problems.InOrder());
    }

    private static SourceFile Snapshot(
        InitDraft draft, OwnFiles source, ImportResult imported, ImportSnapshot? old = null, IReadOnlyList<string>? renewed = null)
    {
        draft.Source = source;
        var text = ImportSnapshot.Write(imported, draft.Root, draft.TopologyPath, source, old, renewed ?? []);
        return new(draft.TopologyPath, Purpose + text);
    }

    // CI reads only the suite, which stays as it is. So an option that it lacks would be lost in silence.
    private OwnFiles? ImportOfSuite(ParseResult parsed, InitDraft draft, bool canConfirm = false)
    {
        if (!File.Exists(draft.SuitePath) || BatchFile.ImportOf(RepositoryFiles.Open([draft.SuitePath])[0]) is not { } own)
        {
            return null;
        }

        var typed = _answers.Of(parsed);
        var given = (canConfirm ? typed with { Confirmed = [] } : typed).Or(own.Answers);
        if (OwnFilesReader.Differences(given, own.Answers) is [_, ..] keys && !HasSameEffect())
        {
            throw Refusal.Of(
                own.Place!, $"the suite exists already, and stays as it is. Write this into its line: {string.Join(", ", keys)}");
        }

        return own;

        bool HasSameEffect()
        {
            var (stored, asked) = (own.Import(draft.Folder, new()), (own with { Answers = given }).Import(draft.Folder, new()));
            return stored is not null && asked is not null && asked.Files[0].FullPath == stored.Files[0].FullPath
                && SiteAnswers.Parse(typed.SameSite).All(site => site.Name is null || stored.Topology.Zones.Any(zone => zone.Domain == site.Name))
                && OpenAnswers.OutlineOf(asked, given) == OpenAnswers.OutlineOf(stored, own.Answers);
        }
    }

    private SourceFile Open(ParseResult parsed, List<string> paths, InitDraft draft)
    {
        var (file, imported) = _answers.OpenQuietly(parsed, paths);
        ImportSnapshot.Warn(file);
        return imported is null ? file : Follow(parsed, paths, imported, draft);
    }

    /// <summary>Lets the suite import these files each night, with the answers that they leave open.</summary>
    private static SourceFile Follow(ParseResult parsed, IReadOnlyList<string> paths, ImportResult imported, InitDraft draft)
    {
        var canFollow = draft.CanFollow(paths);

        // Unless a question may follow them, the warnings come after the answer.
        Action<string> tell = Prompt.IsPossible ? Prompt.Tell : draft.Warnings.Add;
        AnswerOptions.Show(parsed, imported, _ => true, canFollow ? draft.SuitePath : null, tell);
        AskForSiteNames(imported);
        AskToConfirm(imported, areDoubtsShown: true);
        if (!canFollow)
        {
            return new(draft.TopologyPath, imported.Text);
        }

        var (answers, settled) = OpenAnswers.Of(imported, imported.Answers);
        if (settled.Count > 0)
        {
            draft.Notes.Add(
                $"The suite doesn't store {Names.And(settled)}. Your files settle that, and the gate follows them.");
        }

        var name = Path.GetFileNameWithoutExtension(draft.TopologyPath);
        var source = new OwnFiles([.. paths.Select(path => Path.GetRelativePath(draft.Folder, path))], name, answers);
        var (inputs, commands) = RenderedCopy.InputsOf(imported.Files, draft.Root);
        if (inputs.Concat(commands.Select(script => script.File.Path)).ToList() is [_, ..] all)
        {
            var names = Names.Some([.. all.Select(input => Path.GetRelativePath(".", input))]);
            draft.Notes.Add($"The suite reads a rendered copy. After a change of {names}, the gate fails until you have "
                + $"rendered it again, and run init {InitVerb.Accept}.");
        }

        return Snapshot(draft, source, imported.TryWith(answers.AsStored()) ?? imported);
    }

    // The search and the import are those of plan, so that both come to the same cluster.
    private SourceFile? Search(ParseResult parsed, RepositoryFiles repository, InitDraft draft, bool isOptional)
    {
        var answers = _answers.Of(parsed);
        var search = new ClusterSearch(repository, Environment.GetEnvironmentVariable);
        var choices = ClusterChoice.In(search);

        // A single broker is for development, and survives no failure.
        if (isOptional && answers.Cluster is null && !choices.Exists(choice => choice.Brokers > 1))
        {
            return null;
        }

        if (choices.Count == 0)
        {
            Refusal.ThrowIfAny(search.Unreadable);
            throw Refusal.Of(
                "init",
                $"found no Kafka cluster in this folder. {((search.InTerraform ?? search.Hint) is { } hint ? $"{hint}. " : "")}"
                + "Give its files, a topology from import --bootstrap, or a built-in one such as three-zones. "
                + "To test only a service, give --service");
        }

        if (answers.Cluster is null)
        {
            RequireChoice(choices, parsed);
        }

        var chosen = answers.Cluster is null ? choices[0] : ClusterChoice.Of(choices, answers, search);
        var files = chosen.Files.Set.Sources.Prepend(chosen.Files.Set.Main).Select(file => Path.GetRelativePath(".", file.Path)).ToList();
        draft.Cluster = $"the cluster in {files[0]} ({Plurals.Count(chosen.Brokers, "broker")})";
        draft.Explain($"Using the cluster in {Assignment.Places(files, mostNamed: 2)}.");
        return Follow(parsed, repository.Paths, Import.Of(search, answers), draft);
    }

    // Returns if only the first one comes into question. The import then notes the others.
    private static void RequireChoice(List<ClusterChoice> choices, ParseResult parsed)
    {
        var rivals = choices.FindAll(choice => choice == choices[0] || choices[0].HasRival(choice));
        if (rivals.Count == 1)
        {
            return;
        }

        Prompt.Ask(new(Askable.ClusterName, "Which cluster do you want to test?")
        {
            Choices = rivals.ConvertAll(choice => (choice.Name, choice.Description)),
        });
        if (rivals.FindAll(choice => choice.Brokers > 1) is [var only] && only == choices[0])
        {
            return;
        }

        var first = rivals.Count > MostListed ? $" of them, such as these {MostListed}" : "";
        throw new ScenarioException(
        [
            Problem.Of("init", $"found {rivals.Count} clusters; choose one{first}"),
            .. rivals.Take(MostListed).Select(choice => Problem.Of(
                $"  {Plurals.Count(choice.Brokers, "broker")} in {choice.Files.Path}",
                InitDraft.CommandLine([.. InitWorkflow.WordsOf(parsed), "--cluster", choice.Name]))),
        ]);
    }
}
