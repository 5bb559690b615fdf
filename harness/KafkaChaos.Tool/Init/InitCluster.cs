using System.CommandLine;
using KafkaChaos.Importing;

namespace KafkaChaos.Tool;

/// <summary>The part of <c>init</c> that chooses the cluster and imports its topology.</summary>
internal sealed class InitCluster
{
    private const int MostListed = 10;

    private readonly AnswerOptions _answers = new();

    private readonly Argument<string[]> _files = new("files")
    {
        Description = "Your cluster's files, or a topology. [default: search the current folder]",
        CompletionSources = { BuiltIns.LayoutNames },
    };

    public InitCluster(Verb verb)
    {
        verb.Add(_files);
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
        if (Path.Exists(draft.TopologyPath))
        {
            var kept = RepositoryFiles.Open([draft.TopologyPath]) is [var only]
                ? only
                : throw Refusal.Of(draft.TopologyPath, "is a folder; give another --folder");
            ImportSnapshot.Warn(kept);
            draft.Source = ImportSnapshot.SourceOf(kept);
            draft.Notes.Add($"{kept.Path} exists already, and stays as it is. To import again, delete it first.");
            return Read(kept);
        }

        var given = parsed.GetValue(_files)!.Select(path => path == "-" ? path : BuiltIns.FindTopology(path)).ToList();
        var file = given.Count > 0
            ? Open(parsed, given, draft)
            : ImportAsSuiteDoes(parsed, draft) ?? Search(parsed, repository, draft, isOptional);
        if (file is null)
        {
            return null;
        }

        var (layout, place) = (Read(file), Path.GetRelativePath(draft.Root, draft.TopologyPath));
        draft.Add(draft.TopologyPath, draft.Source is { } source ? ImportSnapshot.Write(file.Text, place, source) : file.Text);
        return layout;
    }

    private static Layout Read(SourceFile file) => Layout.Read(file, out var problems) ?? throw new ScenarioException(problems);

    // A snapshot that is written again has the answers that were given for the first one.
    private SourceFile? ImportAsSuiteDoes(ParseResult parsed, InitDraft draft)
    {
        if (!File.Exists(draft.SuitePath) || BatchFile.ImportOf(RepositoryFiles.Open([draft.SuitePath])[0]) is not { } own)
        {
            return null;
        }

        var file = _answers.Open(parsed, [draft.SuitePath], _ => true).File;
        draft.Source = own with { Answers = _answers.WithTyped(parsed).Or(own.Answers) };
        return file;
    }

    private SourceFile Open(ParseResult parsed, List<string> paths, InitDraft draft)
    {
        var (file, imported) = _answers.Open(parsed, paths, _ => true);
        if (imported is not null)
        {
            draft.Follow(paths, _answers.WithTyped(parsed));
        }

        return file;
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
                $"found no Kafka cluster in this folder. {(search.Hint is { } hint ? $"{hint}. " : "")}"
                + "Give its files, a topology from import --bootstrap, or a built-in one such as three-zones. "
                + "To test only a service, give --service");
        }

        answers = answers with { Cluster = answers.Cluster ?? Choose(choices) };
        var chosen = answers.Cluster is null ? choices[0] : ClusterChoice.Of(choices, answers);
        var files = chosen.Files.Set.Sources.Prepend(chosen.Files.Set.Main);
        var paths = Assignment.Places(files.Select(file => Path.GetRelativePath(".", file.Path)), mostNamed: 2);
        Prompt.Tell($"Using the cluster in {paths} ({Plurals.Count(chosen.Brokers, "broker")}).");
        var result = Import.Of(search, answers);
        AnswerOptions.Show(result, _ => true);
        draft.Follow(repository.Paths, _answers.WithTyped(parsed).Or(answers));
        return new SourceFile(chosen.Files.Path, result.Text);
    }

    // Returns null if only the first one comes into question. The import then notes the others.
    private static string? Choose(List<ClusterChoice> choices)
    {
        var rivals = choices.FindAll(choice => choice == choices[0] || choices[0].HasRival(choice));
        var replicated = rivals.FindAll(choice => choice.Brokers > 1);
        if (rivals.Count == 1 || (!Prompt.IsPossible && replicated is [var only] && only == choices[0]))
        {
            return null;
        }

        if (Prompt.IsPossible)
        {
            return rivals[Prompt.Choose("Which cluster do you want to test?", rivals.ConvertAll(choice => choice.Description))].Name;
        }

        var first = rivals.Count > MostListed ? $" of them, such as these {MostListed}" : "";
        throw new ScenarioException(
        [
            Problem.Of("init", $"found {rivals.Count} clusters; choose one{first}"),
            .. rivals.Take(MostListed).Select(choice => Problem.Of(
                $"  {Plurals.Count(choice.Brokers, "broker")} in {choice.Files.Path}",
                InitDraft.CommandLine("init", "--cluster", choice.Name))),
        ]);
    }
}
