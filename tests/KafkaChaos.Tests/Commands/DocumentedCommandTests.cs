using NUnit.Framework;

namespace KafkaChaos.Tests.Commands;

/// <summary>Readers copy commands: each that a page shows and that needs no containers is run as it stands.</summary>
[SecondTier]
[Parallelizable(ParallelScope.All)]
public sealed class DocumentedCommandTests
{
    private static IEnumerable<DocumentedCommand> All => DocumentedCommand.Below(Repository.Root).Where(command => command is { IsTest: false, NeedsContainers: false });

    private static IEnumerable<string> Pages => All.Select(command => command.Page).Distinct();

    [TestCaseSource(nameof(Pages))]
    public async Task CommandsWithoutContainers_TypedInTheirOrder_DoWhatThePageSays(string page)
    {
        using var reader = new ReadersFolder(Repository.Root);
        foreach (var command in All.Where(command => command.Page == page))
        {
            var (code, output) = await reader.FollowAsync(command);

            Assert.That(code, Is.EqualTo(command.Code), $"{command}\n{output}");
            foreach (var passage in ShownOutput(command).Split("[...]"))
            {
                Assert.That(Unwrapped(output), Does.Contain(Unwrapped(passage)), $"{command}\n{output}");
            }
        }
    }

    // The cluster tests type these commands again, but a new run has other times and counts.
    [TestCase("all-brokers-lose-power")]
    [TestCase("two-faults/broker-dies-while-replicas-move")]
    public void ExampleResult_OfAStoredRun_HasItsScenarioAndItsOutput(string run)
    {
        var stored = Path.Combine(Repository.Root, "tests", "KafkaChaos.Tests", "Outages", run);
        var example = $"docs/examples/{Path.GetFileName(run)}.yaml";
        var command = DocumentedCommand.Below(Repository.Root).Single(shown => shown.Words.Contains(example));

        Assert.That(
            File.ReadAllText(Path.Combine(Repository.Root, example)),
            Is.EqualTo(File.ReadAllText(Path.Combine(stored, "scenario.yaml"))));
        Assert.That(
            Unwrapped(File.ReadAllText(Path.Combine(stored, "result.txt"))),
            Does.StartWith(Unwrapped(ShownOutput(command).Split("[...]")[0])));
    }

    [Test]
    public void The_pages_show_commands_of_both_kinds() =>
        Assert.That(DocumentedCommand.Below(Repository.Root).Select(command => command.NeedsContainers).Distinct().Count(), Is.EqualTo(2));

    [Test]
    public void A_command_is_read_without_its_prompt_and_comment_and_with_its_exit_code()
    {
        string[] page =
        [
            "Not `./kafkachaos run`,", "./kafkachaos nor this;", "```console", "$ ./kafkachaos validate a.yaml   # no such file", "a.yaml: there is no such file", "(exit code 64)", "```",
            "```yaml", "./kafkachaos: no", "```", "```bash", "cp a.yaml b.yaml", "  ./kafkachaos plan 'x#1.yaml' | head -3", "./kafkachaos plan [--pairs] FILE",
            "~/kafkachaos/kafkachaos init", "```",
        ];
        Assert.That(DocumentedCommand.On("page.md", page), Is.EqualTo(new DocumentedCommand[]
        {
            new("page.md", 4, "./kafkachaos validate a.yaml", 64),
            new("page.md", 12, "cp a.yaml b.yaml", 0),
            new("page.md", 13, "./kafkachaos plan 'x#1.yaml' | head -3", 0),
            new("page.md", 15, "~/kafkachaos/kafkachaos init", 0),
        }));
    }

    // Only a command behind a prompt has its output below it.
    private static string ShownOutput(DocumentedCommand command)
    {
        var lines = File.ReadAllLines(Path.Combine(Repository.Root, command.Page));
        var below = lines.Skip(command.Line).TakeWhile(line => line is not ("```" or ['$', ..]));
        return lines[command.Line - 1].StartsWith('$') ? string.Join('\n', below) : "";
    }

    private static string Unwrapped(string text) =>
        string.Join(' ', text.Split([' ', '\n'], StringSplitOptions.RemoveEmptyEntries));
}
