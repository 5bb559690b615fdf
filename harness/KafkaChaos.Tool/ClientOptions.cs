using System.CommandLine;
using KafkaChaos.Runs;
using KafkaChaos.Scenarios;

namespace KafkaChaos.Tool;

/// <summary>The options of <c>run clients</c>.</summary>
internal sealed class ClientOptions
{
    private const string UsualLayout = "three-zones";

    private readonly Option<string?> _config = new("--client-config")
    {
        Description = "With run clients: your producer's .properties file, application.yml or appsettings.json.",
        HelpName = "file",
    };

    public void AddTo(Command verb) => verb.Add(_config);

    /// <summary>Whether the comparison of clients is meant. A folder of that name usually holds a team's code, and doesn't count.</summary>
    /// <exception cref="ScenarioException">Something else is meant, which would ignore the team's file.</exception>
    public bool AreMeant(ParseResult parsed, string[] given)
    {
        var isMeant = RehearsalName.IsMeant(given, ClientBatch.Name);
        return isMeant || parsed.GetValue(_config) is null
            ? isMeant
            : throw Refusal(_config.Name, "only run clients takes it; in a scenario, give a client's file as its config");
    }

    /// <param name="parsed">With the options.</param>
    /// <param name="layouts">Given with <c>--topology</c>.</param>
    /// <exception cref="ScenarioException">The layout or the team's file can't be used.</exception>
    public (BatchInput Input, ClientComparison Comparison) Compare(ParseResult parsed, IReadOnlyList<Layout> layouts)
    {
        if (layouts.Count > 1)
        {
            throw Refusal("--topology", "run clients compares clients on one cluster; give one");
        }

        var notes = new Problems();
        var layout = layouts.Count > 0 ? layouts[0] : Layout.Read(BuiltIns.Find(UsualLayout), out _)!;
        var comparison = ClientBatch.Of(layout, parsed.GetValue(_config), notes);
        return (new BatchInput([comparison.Item], notes.InOrder()), comparison);
    }

    /// <exception cref="ScenarioException">The options ask for more than one run.</exception>
    public static BatchPlan Single(BatchPlan plan) => plan.Order.Count > 1
        ? throw Refusal("run clients", "compares clients in one run; leave out --repeat, and give at most one --version")
        : plan;

    private static ScenarioException Refusal(string where, string message) => new([Problem.Of(where, message)]);
}
