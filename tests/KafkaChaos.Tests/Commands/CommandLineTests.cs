using System.CommandLine;
using System.CommandLine.Parsing;
using KafkaChaos.Tool;
using NUnit.Framework;

namespace KafkaChaos.Tests.Commands;

/// <summary>How command lines are parsed, refused and explained.</summary>
public sealed class CommandLineTests
{
    private static IEnumerable<string> Commands => CommandTree.Visible(new CommandTree()).Select(NameOf);

    [TestCase("run", "run")]
    [TestCase("run upgrade --from 3.6.0 --to=3.9.2", "run upgrade")]
    [TestCase("run --from 3.6.0 --observe upgrade --to 3.9.2 --format json", "run upgrade")]
    [TestCase("run --move-to move --rollbacks move --topology move", "run move")]
    [TestCase("run --only spread spread --throughput 1MB/s --yes", "run spread")]
    [TestCase("run clients --no-agent", "run clients")]
    [TestCase("run service compose.yml --input orders -- ./gradlew -q run --args=--help", "run service")]
    [TestCase("run --only upgrade", "run")]
    [TestCase("run scenarios --skip clients", "run")]
    [TestCase("run a.yaml upgrade", "run")]
    [TestCase("run upgrade a.yaml", "run")]
    [TestCase("watch cluster.yaml ls --all", "watch")]
    [TestCase("watch cluster.yaml -- ls --format long", "watch")]
    [TestCase("show -kraft", "show")]
    [TestCase("plan - --format Json", "plan")]
    [TestCase("plan --nothing --help", "plan")]
    public void Parse_ReleasedCommandLine_ReachesItsCommand(string line, string command)
    {
        var parsed = Parse(line);

        Assert.That(UsageErrors.Of(parsed), Is.Empty);
        Assert.That(NameOf(parsed.CommandResult.Command), Is.EqualTo(command));
    }

    [Test]
    public void Parse_ValueThatBeginsWithAnAtSign_StaysText()
    {
        var parsed = Parse("run service compose.yml --template @order:{id}");

        Assert.That(UsageErrors.Of(parsed), Is.Empty);
        Assert.That(parsed.GetValue<string>("--template"), Is.EqualTo("@order:{id}"));
    }

    [Test]
    public void Parse_FileOfArguments_IsRead()
    {
        var file = Path.GetTempFileName();
        try
        {
            File.WriteAllText(file, "upgrade --from 3.6.0 --to 3.9.2");

            Assert.That(NameOf(Parse($"run @{file}").CommandResult.Command), Is.EqualTo("run upgrade"));
        }
        finally
        {
            File.Delete(file);
        }
    }

    [TestCase("run a.yaml --from 3.6.0", "--from belongs to run upgrade, which takes no scenario")]
    [TestCase("plan three-zones --json", "plan has no option --json. Did you mean --format json?")]
    [TestCase("run --topolgy=three-zones", "run has no option --topolgy. Did you mean --topology?")]
    [TestCase("run upgrade --form 3.6.0", "run upgrade has no option --form. Did you mean --from?")]
    [TestCase("run upgrade --rollbacks", "run upgrade has no option --rollbacks.")]
    [TestCase("run a.yaml --rollbacks", "--rollbacks belongs to run move, which takes no scenario")]
    [TestCase("show --verb", "show has no option --verb. Did you mean --verbose?")]
    [TestCase("watch cluster.yaml --quite -- ls", "watch has no option --quite. Did you mean --quiet?")]
    [TestCase("show --format jsno", "did you mean json?; allowed: table, json, markdown")]
    [TestCase("run --repeat twice", "--repeat: expected a whole number; given twice")]
    [TestCase("paln three-zones", "has no command paln. Did you mean plan?")]
    [TestCase("upgrade --to 4.3.1", "has no command upgrade. Did you mean run upgrade?")]
    [TestCase("bench plan", "bench needs a clone of KafkaChaos. There, type ./kafkachaos bench.")]
    [TestCase("shwo plan", "has no command shwo. Did you mean show?")]
    [TestCase("version", "has no command version. Did you mean --version?")]
    public void Parse_Typo_GivesOneErrorWithWhatWasMeant(string line, string error) =>
        Assert.That(UsageErrors.Of(Parse(line)).Single(), Does.EndWith(error));

    [TestCaseSource(nameof(Commands))]
    [Slow]
    public void Parse_AnyOptionWithAWrongOrMissingValue_DoesNotThrow(string name)
    {
        foreach (var option in CommandNamed(name).Options)
        {
            foreach (var rest in new[] { "", "?", $"1 {option.Name} 2" })
            {
                var line = $"{name} {option.Name} {rest}";
                Assert.That(() => UsageErrors.Of(Parse(line)), Throws.Nothing, line);
            }
        }
    }

    [TestCaseSource(nameof(Commands))]
    public void Help_EveryCommand_FitsAScreenAndStartsWithExamplesThatParse(string name)
    {
        var command = CommandNamed(name);

        var lines = HelpText.Of(command, width: 100, isComplete: false).TrimEnd().Split('\n');

        Assert.That(lines, Has.Length.AtMost(37).And.All.Length.AtMost(100));
        Assert.That(lines[2], Is.EqualTo("Examples:"));
        var examples = lines.Skip(3).TakeWhile(line => line.Length > 0).Select(line => line.Trim().Split(' ', 2)[1]).ToList();
        Assert.That(examples, Is.Not.Empty);
        foreach (var example in examples)
        {
            Assert.That(UsageErrors.Of(Parse(example.Split([" > ", " -- "], StringSplitOptions.None)[0])), Is.Empty, example);
        }
    }

    [Test]
    public void Help_Subcommand_ShowsSharedOptionsOnlyOnRequest()
    {
        var upgrade = CommandNamed("run upgrade");

        Assert.That(HelpText.Of(upgrade, 100, isComplete: false), Does.Contain("--platform").And.Not.Contain("--repeat"));
        Assert.That(HelpText.Of(upgrade, 100, isComplete: true), Does.Contain("--repeat").And.Not.Contain("--move-to"));
    }

    [TestCase("com", "compare completion")]
    [TestCase("run upgrade --p", "--platform")]
    [TestCase("run --only upgrade --p", "")]
    [TestCase("run sp", "spread")]
    [TestCase("run lose-the-cont", "lose-the-controller")]
    [TestCase("run --topology five", "five-voters five-voters-kraft")]
    [TestCase("run --alerts READ", "README.md")]
    [TestCase("run --repeat READ", "")]
    [TestCase("check --format = j", "json junit")]
    [TestCase("help run m", "move")]
    public async Task Completion_InBash_OffersWhatFits(string typed, string offers)
    {
        var script = $$"""
            {{CompletionVerb.Script(new CommandTree(), "bash")}}
            set +e
            COMP_WORDS=(kafkachaos {{typed}}) COMP_CWORD={{typed.Split(' ').Length}}
            _kafkachaos
            echo "${COMPREPLY[*]}"
            """;

        Assert.That(await Bash.RunAsync(Repository.Root, script), Is.EqualTo(offers));
    }

    [TestCase("upgrade --from 3.6.0 --to 3.9.2 --version zookeeper:3.8.6,zookeeper:3.9.4 --only whole-way", 2)]
    [TestCase("upgrade --from 3.6.0 --to 3.9.2 --version 3.6.0 --version 3.8.1", 10)]
    [TestCase("upgrade --from 3.6.0 --to 3.9.2 --version 3.8.1 --skip release", 3)]
    [TestCase("move --topology six-servers-in-a-and-b --move-to seven-servers-with-a-tiebreaker --version 3.6.0,3.9.2", 4)]
    [SecondTier]
    public async Task Rehearsal_WithSeveralReleasesOfOneSoftware_HasRunsForEachVersion(string line, int runs)
    {
        using var folder = new ReadersFolder(Repository.Root);

        var ended = await folder.TypeAsync($"./kafkachaos needs-docker run {line} --keep");

        Assert.That(ended.Output, Does.Contain($"these are {runs} runs"));
    }

    [TestCase("echo 'nothing: here' > upgrade", "upgrade", 64, "upgrade:1:1")]
    [TestCase("echo 'nothing: here' > upgrade", "upgrade --from 3.6.0", 64, "needs --to")]
    [TestCase("mkdir move && cp scenarios/lose-the-controller.yaml move", "move --keep", 64, "these are 2 runs")]
    [TestCase("mkdir move", "move", 64, "needs one --topology and --move-to")]
    [SecondTier]
    public async Task Run_PathWithASubcommandsName_GoesFirstWithoutItsOptions(string setup, string line, int code, string text)
    {
        using var folder = new ReadersFolder(Repository.Root);

        var ended = await folder.TypeAsync($"{setup} && ./kafkachaos needs-docker run {line}");

        Assert.That(ended.Output, Does.Contain(text));
        Assert.That(ended.Code, Is.EqualTo(code));
    }

    [TestCase("needs-docker up --topology three-zone")]
    [TestCase("needs-docker run --topology three-zone")]
    [TestCase("plan three-zone")]
    [TestCase("plan three-zones --move-to three-zone")]
    [TestCase("advise --voters 3 --brokers 3 three-zone")]
    [SecondTier]
    public async Task Topology_UnknownName_IsNotCalledAScenario(string line)
    {
        using var folder = new ReadersFolder(Repository.Root);

        var ended = await folder.TypeAsync($"./kafkachaos {line}");

        Assert.That(ended.Output, Does.StartWith("topology: there is no such file, and no built-in topology has that name"));
        Assert.That(ended.Output, Does.Contain("did you mean three-zones?"));
        Assert.That(ended.Code, Is.EqualTo(64));
    }

    private static ParseResult Parse(string line) =>
        RunVerb.Parse(new CommandTree(), [.. CommandLineParser.SplitCommandLine(line)]);

    private static string NameOf(Command command) => string.Join(' ', CommandTree.PathOf(command));

    private static Command CommandNamed(string name) =>
        CommandTree.Visible(new CommandTree()).Single(command => NameOf(command) == name);
}
