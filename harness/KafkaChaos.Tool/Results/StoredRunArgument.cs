using System.CommandLine;

namespace KafkaChaos.Tool;

/// <summary>The stored run that a verb is about: the latest, where none is named.</summary>
internal sealed class StoredRunArgument
{
    public static string Meaning { get; } = $"A run's folder, its id, or its name from {ToolName.Here} runs. A part of the name is enough if no other run has it.";

    private readonly Argument<string?> _run = new("run") { Description = $"{Meaning} [default: the latest]", Arity = ArgumentArity.ZeroOrOne };
    private readonly Option<string> _folder = Home.RunsOption();

    public void AddTo(Command verb)
    {
        verb.Add(_run);
        verb.Add(_folder);
    }

    public Task<string> FindAsync(ParseResult parsed, CancellationToken token) => new KeptRuns(parsed.GetValue(_folder)!).FindAsync(parsed.GetValue(_run), token);
}
