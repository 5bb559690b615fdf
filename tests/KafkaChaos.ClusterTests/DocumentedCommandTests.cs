using KafkaChaos.Tests.Commands;
using NUnit.Framework;

namespace KafkaChaos.ClusterTests;

/// <summary>The commands of README and docs that need containers, as they stand there.</summary>
public sealed class DocumentedCommandTests : ClusterTest
{
    private static IEnumerable<DocumentedCommand> All =>
        DocumentedCommand.Below(ToolProcess.Home).Where(command => !command.IsTest);

    // Together, the pages would be longer than a shard.
    private static IEnumerable<string> Pages => All.Where(IsDue).Select(command => command.Page).Distinct();

    [TestCaseSource(nameof(Pages))]
    public async Task Commands_OfAPage_DoWhatItSays(string page)
    {
        using var reader = new ReadersFolder(ToolProcess.Home);
        var wrong = new List<string>();

        // The commands without containers write the files that the others read.
        var typed = All.Where(command => command.Page == page && (IsDue(command) || !command.NeedsContainers));
        foreach (var command in typed)
        {
            var (code, output) = await OnceMore.IfInDoubtAsync(() => reader.FollowAsync(command), command.Code);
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
        [_, "run", "scenarios"] => false,
        // ServiceTests runs the example, with substitutes for its images.
        [_, "run", "service", ..] => false,
        // The same page makes the same nine runs again with --topology.
        [_, "run", "spread"] => false,
        // MoveTests and KnownBugTests type the same commands.
        [_, "run", "move", ..] or [_, "run", _, "--version", _] => false,
        [_, "run", var scenario] when ScenarioTests.Files.Contains($"{Path.GetFileNameWithoutExtension(scenario)}.yaml") => false,
        _ => OnlyWithAllAttribute.IsAll,
    };
}
