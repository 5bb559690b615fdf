using System.CommandLine;
using KafkaChaos.Runs;
using KafkaChaos.Scenarios;

namespace KafkaChaos.Tool;

/// <summary>The options of <c>run move</c>.</summary>
internal sealed class MoveRehearsalOptions
{
    private readonly Option<string?> _wanted = new("--move-to")
    {
        Description = "With run move: the layout that you want. --topology is the one that you have.",
        HelpName = "file or name",
    };

    private readonly Option<string?> _method = MoveOptions.MethodOption();

    private readonly Option<bool> _rollbacks = new("--rollbacks")
    {
        Description = "With run move: one more run, which takes each stage forward, back, and forward again.",
    };

    /// <param name="verb">Gets the options.</param>
    /// <param name="scenarios">What it is to run.</param>
    public MoveRehearsalOptions(Command verb, Argument<string[]> scenarios)
    {
        Option[] own = [_wanted, _method, _rollbacks];
        Array.ForEach(own, verb.Options.Add);
        verb.Validators.Add(given =>
        {
            var words = given.GetResult(scenarios)?.Tokens.Select(token => token.Value).ToArray() ?? [];
            if (!AreMeant(words) && Array.Find(own, option => given.GetResult(option) is { Implicit: false }) is { } misplaced)
            {
                given.AddError($"{misplaced.Name} belongs to run {MoveBatch.Name}, which takes no scenario");
            }
        });
    }

    /// <summary>Whether the rehearsal of a move is meant, and no file of that name.</summary>
    public static bool AreMeant(string[] given) => RehearsalName.IsMeant(given, MoveBatch.Name);

    /// <param name="parsed">With the options.</param>
    /// <param name="layouts">Given with <c>--topology</c>.</param>
    /// <exception cref="ScenarioException">A layout is missing or wrong, or no run can follow the runbook.</exception>
    public MoveRehearsal Rehearsal(ParseResult parsed, IReadOnlyList<Layout> layouts)
    {
        if (layouts is not [var today] || parsed.GetValue(_wanted) is not { } path)
        {
            const string Needs = "needs one --topology and --move-to, "
                + "such as --topology six-servers-in-a-and-b --move-to seven-servers-with-a-tiebreaker";
            throw new ScenarioException([Problem.Of("run move", Needs)]);
        }

        var wanted = Layout.Read(BuiltIns.Find(path), out var problems) ?? throw new ScenarioException(problems);
        var method = MoveOptions.MethodOf(parsed.GetValue(_method));
        return MoveBatch.Of(today, wanted, method, Platforms.HasRoomFor, parsed.GetValue(_rollbacks));
    }
}
