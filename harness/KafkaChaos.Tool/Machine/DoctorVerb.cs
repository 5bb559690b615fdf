using System.CommandLine;
using KafkaChaos.Clusters;

namespace KafkaChaos.Tool;

/// <summary><c>doctor [scenario]</c>: what this machine can do.</summary>
internal static class DoctorVerb
{
    public static Command Create()
    {
        var scenario = new Argument<string>("scenario")
        {
            Description = "The scenario that you want to run.",
            CompletionSources = { BuiltIns.ScenarioNames },
            DefaultValueFactory = _ => BuiltIns.Default,
        };
        var runs = Home.RunsOption();
        var verb = new Verb(
            "doctor",
            "Check that this machine can run a scenario.",
            "doctor",
            "doctor lose-power-of-each-zone-in-turn") { scenario, runs, Details.Option("Also show what is good.") };
        verb.SetAction(async (parsed, token) =>
        {
            var read = ScenarioReader.Read(BuiltIns.Find(parsed.GetValue(scenario)!));
            var whose = read.Scenario ?? throw new ScenarioException(read.Problems);
            var folder = parsed.GetValue(runs)!;
            var facts = await MachineReport.InspectAsync(whose, Home.Files, folder, Console.Error.WriteLine, token);
            if (DiskSpeed.Look(folder, HardwareAdvice.SlowestSync) is { } speed)
            {
                facts = [.. facts, speed];
            }

            var advice = HardwareAdvice.Of(whose.Topology).Select(sentence => $"Advice for your servers: {sentence}");
            var document = DoctorDocument.Of(facts, whose.Name).Paragraph(advice);
            TerminalRenderer.Write(StandardOutput.Console(), document, Details.AreWanted(parsed));
            return MachineReport.CanRun(facts) ? ExitCode.Passed : ExitCode.Environment;
        });
        return verb;
    }
}
