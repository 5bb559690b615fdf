using System.CommandLine;

namespace KafkaChaos.Tool;

/// <summary><c>list</c>: the built-in scenarios, each with the question that it answers.</summary>
internal static class ListVerb
{
    public static Command Create()
    {
        var format = FormatOption.ForListings();
        var verb = new Verb("list", "Show the built-in scenarios and topologies.", "list") { format };
        verb.SetAction(parsed =>
        {
            if (parsed.GetValue(format) == FormatOption.Json)
            {
                WriteJson();
            }
            else
            {
                WriteText();
            }

            return ExitCode.Passed;
        });
        return verb;
    }

    private static void WriteJson() => FormatOption.WriteJson(new ListJson(
        Read(BuiltIns.Scenarios).Select(JsonOf), Read(BuiltIns.KnownBugs).Select(JsonOf), BuiltIns.LayoutNames));

    private static ListJson.Entry JsonOf(Scenario scenario) => new(scenario.Name, scenario.Question, scenario.Tags);

    private static void WriteText()
    {
        Console.Out.WriteLine($"Scenarios ({ToolName.Here} run NAME):");
        foreach (var group in ScenarioGroups.Of(Read(BuiltIns.Scenarios)))
        {
            Write(group.Key, group);
        }

        Write("Known bugs, which fail on their own release and run only if you ask for them", Read(BuiltIns.KnownBugs));
        Console.Out.WriteLine($"\nRehearsals and comparisons ({ToolName.Here} help run NAME):\n");
        foreach (var subcommand in RunVerb.CreateSubcommands())
        {
            Console.Out.WriteLine($"  run {subcommand.Name}\n      {subcommand.Description}");
        }

        Console.Out.WriteLine($"\nTopologies ({ToolName.Here} plan NAME, or topology: NAME in a scenario):\n");
        Console.Out.WriteLine($"  {string.Join("\n  ", BuiltIns.LayoutNames)}");
    }

    private static IEnumerable<Scenario> Read(IEnumerable<string> files) =>
        files.Select(file => ScenarioReader.Read(file).Scenario).OfType<Scenario>();

    private static void Write(string title, IEnumerable<Scenario> scenarios)
    {
        Console.Out.WriteLine($"\n{title}\n");
        foreach (var scenario in scenarios)
        {
            Console.Out.WriteLine($"  {scenario.Name}\n      {scenario.Question}");
        }
    }
}
