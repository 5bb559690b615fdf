using System.CommandLine;
using KafkaChaos.Importing;

namespace KafkaChaos.Tool;

/// <summary>The part of <c>init</c> that chooses the team's clients, which the night runs beside its own.</summary>
internal sealed class InitClients
{
    private const string None = "none";

    // Each is a container in every run.
    private const int MostByDefault = 3;

    private readonly Option<string[]> _clients = new("--client")
    {
        Description = "A file with a client's settings, a stock library, or none. Repeat it for each. [default: the files found]",
        HelpName = "file or library",
        Arity = ArgumentArity.OneOrMore,
    };

    public InitClients(Verb verb) => verb.Add(_clients);

    private static List<string> Libraries => [.. ClientLibrary.All.Select(library => library.Name)];

    /// <param name="parsed">With the option.</param>
    /// <param name="draft">Gets the clients, if its suite is new.</param>
    /// <param name="topology">The team's cluster.</param>
    public void Add(ParseResult parsed, InitDraft draft, Topology topology)
    {
        var given = parsed.GetValue(_clients) ?? [];
        var isKept = File.Exists(draft.SuitePath);
        var hasClients = isKept && !InitDraft.IsKeptWithout(draft.SuitePath, $"\n{SuiteClientsReader.Key}:");
        if (!topology.Brokers.Any() || given is [None] || (hasClients && given is []))
        {
            return;
        }

        var entries = given is [] ? Choose(draft, mayAsk: !isKept) : Given(given);
        var written = entries.ConvertAll(entry => FromFolder(entry, draft.Folder));
        if (isKept)
        {
            draft.Notes.AddRange(written is [] ? [] :
                [$"To test your clients every night, {draft.SuitePath} needs this:\n{SuiteClientsReader.Write(written).TrimEnd()}"]);
            return;
        }

        var reading = new Reading(draft.SuitePath);
        var clients = written.Select(entry => SuiteClient.Read(entry, reading)).OfType<SuiteClient>().ToList();
        var errors = reading.Problems.InOrder().Where(problem => problem.Severity == Severity.Error).ToList();
        if (given is not [] && errors.Count > 0)
        {
            throw new ScenarioException([.. errors.Select(error => error with { File = _clients.Name, Line = 0, Column = 0, Key = "" })]);
        }

        draft.Notes.AddRange(errors.Select(error => $"The nightly job leaves a client out: {error.Given} {error.Message}."));
        draft.Clients = clients;
        draft.ClientLines = SuiteClientsReader.Write(written.FindAll(entry => clients.Exists(client => client.Name == entry.Name)));
        (clients is [] ? draft.Notes : draft.Explanations).Add(clients is []
            ? $"The nightly job runs none of your clients. To add one, see docs/nightly.md#your-clients."
            : $"The nightly job also runs {Names.And(clients.Select(Describe))}.");
    }

    private static List<ClientEntry> Choose(InitDraft draft, bool mayAsk)
    {
        var taken = new HashSet<string>();
        var files = (draft.OwnLayout?.ClientFiles ?? []).OrderByDescending(file => file.IsTied);
        var found = files.SelectMany(file => FoundClients.In(file, taken)).OrderBy(entry => !entry.IsProducer).ToList();
        var chosen = found.Take(MostByDefault).ToList();
        if (mayAsk && found is [])
        {
            Prompt.Ask(new(Askable.Client, "No file has a client's settings. Which library do your producers use?")
            {
                Choices = [.. Libraries.Append(None).Select(library => (library, library))],
            });
        }
        else if (mayAsk)
        {
            draft.Explain($"These files have a client's settings: {string.Join(' ', found.Select(ConfigOf).Distinct())}");
            Prompt.Ask(new(Askable.Client, "Which should the nightly job run? Type files, a library, or none.")
            {
                Assumed = string.Join(' ', chosen.Select(ConfigOf).Distinct()),
            });
        }

        if (found.Except(chosen).Select(ConfigOf).OfType<string>().Distinct().ToList() is [_, ..] rest)
        {
            draft.Notes.Add($"The nightly job leaves out the clients in {Names.Some(rest)}. You can add them to {draft.SuitePath}.");
        }

        return chosen;
    }

    private List<ClientEntry> Given(string[] words)
    {
        var taken = new HashSet<string>();
        return [.. words.Distinct().SelectMany(Of)];

        List<ClientEntry> Of(string word) =>
            Libraries.Contains(word)
                ? [ClientEntry.Of(FoundClients.Unique($"stock-{word}", taken), isProducer: true, ClientProgramFields.Client, word)]
            : !File.Exists(new ClientChoice(word, isProducer: true).File)
                ? throw Refusal.Of(_clients.Name, $"expected a file with a client's settings, a library, or only {None}", word, Libraries)
            : FoundClients.In(new(word, IsTied: true), taken) is [_, ..] entries ? entries
            : [FoundClients.Entry(word, isProducer: true, taken)];
    }

    private static string? ConfigOf(ClientEntry entry) => YamlEdit.ValueOf(entry.Keys, ClientProgramFields.Properties.Name)?.Said;

    private static ClientEntry FromFolder(ClientEntry entry, string folder) => ConfigOf(entry) is { } config
        ? ClientEntry.Of(entry.Name, entry.IsProducer, ClientProgramFields.Properties, Path.GetRelativePath(folder, config))
        : entry;

    private static string Describe(SuiteClient client)
    {
        var library = YamlEdit.ValueOf(client.Keys, ClientProgramFields.Client.Name)!.Said;
        return client.Config is null ? $"a stock {library} producer" : $"{client.Name} ({library}, with {client.Config})";
    }
}
