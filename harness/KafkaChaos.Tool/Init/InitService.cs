using System.CommandLine;
using KafkaChaos.Importing;

namespace KafkaChaos.Tool;

/// <summary>A team's service with the topics that it reads and writes.</summary>
internal sealed record ChosenService(ComposeApplication Application, string Input, IReadOnlyList<string> Outputs);

/// <summary>The part of <c>init</c> that chooses the service to test.</summary>
internal sealed class InitService
{
    private const string None = "none";

    private readonly Option<string?> _name =
        new("--service") { Description = "The Compose service to test, or none.", HelpName = "name" };

    private readonly Option<string?> _input = new("--input") { Description = "The topic that it reads.", HelpName = "topic" };

    private readonly Option<string[]> _outputs =
        new("--output") { Description = "The topics that it writes.", HelpName = "topics" };

    private readonly Option<string?> _compose =
        new("--compose") { Description = "Its Compose file, if there are several.", HelpName = "file" };

    public InitService(Verb verb) => Array.ForEach(All, verb.Add);

    private Option[] All => [_name, _input, _outputs, _compose];

    /// <returns>Null if no service is to be tested.</returns>
    public ChosenService? Choose(ParseResult parsed, RepositoryFiles repository, InitDraft draft)
    {
        var name = parsed.GetValue(_name);
        if (name == None)
        {
            return null;
        }

        var all = Applications(repository, parsed.GetValue(_compose));
        var candidates = all.Where(application => name is null ? application.UsesKafka : application.Name == name).ToList();
        var isAskedFor = All.Any(option => parsed.GetResult(option) is not null);
        if (isAskedFor && candidates.Count == 0)
        {
            throw Refusal.Of(
                _name.Name, "name a service of a Compose file", name, [.. all.Select(application => application.Name).Distinct()]);
        }

        if (candidates.Count > (isAskedFor ? 1 : 0))
        {
            AskForService(candidates);
        }

        if (!isAskedFor)
        {
            Offer(candidates, draft);
            return null;
        }

        var chosen = candidates is [var only] ? only : throw Refusal.Of(
            "init", $"found {Remark.List(candidates.Select(Describe))}; choose with {_name.Name} and {_compose.Name}");
        var input = parsed.GetValue(_input)
            ?? throw Missing(Askable.Input, $"Which topic does {chosen.Name} read?", chosen.LikelyInput);
        var outputs = parsed.GetValue(_outputs) is { Length: > 0 } given ? given : throw Missing(
            Askable.Output, $"Which topics does {chosen.Name} write? Separate them with commas.", chosen.LikelyOutput);
        return new(chosen, input, AnswerOptions.Split(outputs));
    }

    private IReadOnlyList<ComposeApplication> Applications(RepositoryFiles repository, string? file)
    {
        var found = ComposeApplication.In(file is null ? repository : RepositoryFiles.In(file));
        return file is null || found.Count > 0
            ? found
            : throw Refusal.Of(_compose.Name, "expected a Compose file with a service of your own", file);
    }

    private void Offer(List<ComposeApplication> candidates, InitDraft draft)
    {
        if (candidates is not [var first, ..])
        {
            return;
        }

        var command = InitDraft.CommandLine(
            "init", _name.Name, first.Name, _input.Name, first.LikelyInput ?? "TOPIC", _outputs.Name, first.LikelyOutput ?? "TOPIC");
        draft.Notes.Add($"These services use Kafka: {Remark.List(candidates.Select(Describe))}. To test one:\n  {command}");
    }

    // The second question is reached once the name is given, and several files have a service of that name.
    private static void AskForService(List<ComposeApplication> candidates)
    {
        var services = candidates.GroupBy(application => application.Name)
            .Select(namesakes => (namesakes.Key, Remark.List(namesakes.Select(Describe))));
        Prompt.Ask(new(Askable.Service, "Which service do you want to test?") { Choices = [.. services, (None, None)] });
        Prompt.Ask(new(Askable.Compose, $"Which file has the {candidates[0].Name} that you want to test?")
        {
            Choices = [.. candidates.Select(application => (application.Files[0], application.Files[0])).Distinct()],
        });
    }

    // A guess counts only if somebody has seen it.
    private static ScenarioException Missing(Askable topic, string question, string? likely)
    {
        Prompt.Ask(new(topic, question) { Default = likely });
        return Refusal.Of(OpenQuestion.OptionOf(topic), $"missing. {question}");
    }

    private static string Describe(ComposeApplication application) => $"{application.Name} in {application.Files[0]}";
}
