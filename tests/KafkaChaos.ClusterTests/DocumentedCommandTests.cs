using KafkaChaos.Tests.Commands;
using KafkaChaos.Tests.Outages;
using NUnit.Framework;

namespace KafkaChaos.ClusterTests;

/// <summary>The commands of README and docs that need containers, as they stand there.</summary>
public sealed class DocumentedCommandTests : ClusterTest
{
    private static IEnumerable<DocumentedCommand> Due => DocumentedCommand.Below(ToolProcess.Home).Where(IsDue);

    // Together, the pages would be longer than a shard.
    private static IEnumerable<string> Pages => Due.Select(command => command.Page).Distinct();

    [TestCaseSource(nameof(Pages))]
    public async Task Commands_OfAPage_DoWhatItSays(string page)
    {
        using var reader = new ReadersFolder(ToolProcess.Home);
        var commands = Due.Where(command => command.Page == page).ToList();
        if (commands.Exists(command => command.Words is [_, "explain"]))
        {
            // It explains its reader's latest run with damage. This is the one that the page shows.
            var folder = OutageAnswers.FolderOf(ToolProcess.Home, "two-faults/broker-dies-while-replicas-move");
            await reader.TypeAsync($"./kafkachaos run '{folder}/scenario.yaml'");
        }

        var wrong = new List<string>();
        foreach (var command in commands)
        {
            var (code, output) = await OnceMore.IfInDoubtAsync(() => reader.TypeAsync(command.Typed), command.Code);
            if (code != command.Code)
            {
                wrong.Add($"{command}: exit code {code} in place of {command.Code}\n{output}");
            }
        }

        Assert.That(wrong, Is.Empty);
    }

    // Those that take seconds always, those that take minutes with --all. What only runs a scenario of the project is among ScenarioTests.
    private static bool IsDue(DocumentedCommand command) => command is { NeedsContainers: true } && command.Words switch
    {
        [_, "doctor" or "clean", ..] => true,
        [_, "run"] or [_, "run", "scenarios"] => false,
        // ServiceTests runs the example, with substitutes for its images.
        [_, "run", "service", ..] => false,
        // MoveTests and KnownBugTests type the same commands.
        [_, "run", "move", ..] or [_, "run", _, "--version", _] => false,
        [_, "run", var scenario] when ScenarioTests.Files.Contains($"{Path.GetFileNameWithoutExtension(scenario)}.yaml") => false,
        _ => OnlyWithAllAttribute.IsAll,
    };
}
