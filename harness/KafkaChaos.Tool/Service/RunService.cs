using System.CommandLine;
using KafkaChaos.Extensions.Services;
using KafkaChaos.Importing;

namespace KafkaChaos.Tool;

/// <summary><c>run service</c>: a team's own service in five failures.</summary>
internal sealed class RunService : RunSubcommand
{
    private readonly ServiceOptions _service = new();

    private readonly Option<string?> _write = new("--write")
    {
        Description = "Only write the scenarios, for a suite.",
        HelpName = "folder",
    };

    private readonly Option<string?> _outage = new("--outage")
    {
        Description = "How long its output is down in the fifth failure, 21s to 1h. "
            + $"[default: {LongOutage.Default.Time}, or more if its settings have a longer delivery timeout]",
        HelpName = "time",
    };

    public RunService()
        : base(
            ServiceScenarios.Name,
            "Check that your own service loses nothing when Kafka fails.",
            "run service docker-compose.yml --service billing --input orders --output invoices",
            "run service compose.yml --input orders --output invoices -- ./mvnw spring-boot:run",
            "run service --image shop:1.4 --input http://localhost:8080/orders --output orders")
    {
        _service.AddTo(this);
        Add(_outage);
        Add(_write);
    }

    protected override string TopologyHelp =>
        "Your topology, or a file or folder to import. [default: three zones, with the release of your file's broker]";

    public override string? GroupOf(Option option) =>
        option == _outage || _service.Rare.Contains(option) ? "The service" : base.GroupOf(option);

    protected override async Task<int> RunAsync(RunInvocation run, CancellationToken token)
    {
        var layouts = run.Layouts();
        if (layouts.Count > 1)
        {
            throw Refusal("tries a service on one cluster; give one --topology");
        }

        var given = run.Parsed.GetValue(_write);
        var folder = given ?? Path.Combine(run.Options.Runs, "service-scenarios");
        await RequireServiceAsync(run.Parsed, token);
        var (layout, section) = (FirstOrDefault(layouts), _service.Read(run.Parsed, given));
        var service = Read(new ServiceScenarios(layout, section), folder).Input.Items[0].Read.Required.Service!;

        // What Compose or a missing consent refuses, all runs would.
        var project = await ServiceProject.ReadAsync(service, token);
        var broker = ReplacedBroker.Read(project);
        var asked = Shared.Batch.Releases(run.Parsed).ToList();
        var followed = layouts.Count == 0 ? broker?.Under(asked) : null;
        layout = followed is null ? layout : LayoutLike(followed, asked);
        var replacement = broker is null
            ? null
            : new BrokerReplacement(project, broker, layout.Read(), isOwnLayout: layouts.Count > 0);
        var scenarios = new ServiceScenarios(replacement?.Apply(layout) ?? layout, section, project)
        {
            LongOutage = run.Parsed.GetValue(_outage) is { } time ? ReadOutage(time) : LongOutage.Of(project),
        };
        var (files, input) = Read(scenarios, folder);
        var plan = run.PlanLaidOut(Name, input);

        // The program on the user's machine has come this far, too, before it has handed over.
        if (UserEnvironment.IsHere)
        {
            var differences = (replacement?.Notes ?? []).Prepend(followed?.Remark).OfType<string>();
            var notes = differences.Concat(Warnings(service).Select(warning => $"warning: {warning}"));
            var overview = new ServiceOverview(project, scenarios.IsKillPlain ? null : scenarios.LongOutage);
            foreach (var line in overview.Lines().Concat(notes))
            {
                await Console.Error.WriteLineAsync(SafeText.Line(line), CancellationToken.None);
            }
        }

        var redacted = new StoredScenario(project.Secrets) { TypedSection = given is null ? null : ServiceReader.Key };
        if (given is not null)
        {
            var chosen = plan.Items.Select(item => item.Read.Required.Name).ToList();
            var written = files.Where(file => chosen.Contains(Path.GetFileNameWithoutExtension(file.Path)))
                .Select(file => TeamFile.Renewable(file.Path, redacted.Of(file.Text), "run service --write"));
            return WriteOnly([.. written], given, redacted);
        }

        var stored = files.Zip(input.Items, (file, item) => TeamFile.Renewable(file.Path, redacted.Of(item.Read.Text), "run service"))
            .ToList();
        TeamFolder.Check(stored);
        InputCheck.StopHere(needsDocker: true);
        TeamFolder.Write(stored);
        run.AreCommandsTyped = true;
        run.Options = run.Options with { Extensions = run.Options.Extensions with { WarmUp = new() } };
        var code = await run.RunAsync(plan with { EndsAfter = NeverWorked }, token);
        await Console.Error.WriteLineAsync(
            $"Scenarios: {SafeText.Line(folder)} (--write FOLDER puts them into your repository)",
            CancellationToken.None);
        return code;
    }

    // Another release or metadata mode may accept a client that the team's broker refuses.
    private static Layout LayoutLike(ReplacedBroker broker, IReadOnlyList<Release> asked)
    {
        Release[] own = broker.Version is { } version ? [new(NodeKind.Kafka, version)] : [];
        return UpgradeLayout.With(BuiltIns.ThreeZones([.. asked, .. own], broker.Mode), own);
    }

    private static (List<SourceFile> Files, BatchInput Input) Read(ServiceScenarios scenarios, string folder)
    {
        var files = scenarios.Write().Select(scenario => new SourceFile(Path.Combine(folder, scenario.File), scenario.Text)).ToList();
        var input = BatchInput.Of([.. files.Select(file => (file.Path, ScenarioReader.ReadText(file.Text, file.Path)))], []);
        return input.HasErrors ? throw new ScenarioException(input.Problems) : (files, input);
    }

    private static IEnumerable<string> Warnings(TeamService service)
    {
        if (service.ComposeFiles is [var only]
            && Path.ChangeExtension(only, $".override{Path.GetExtension(only)}") is var beside && File.Exists(beside))
        {
            yield return $"{beside} is left out; to use it, name it after the first file";
        }

        if (!InputIds.AreIn(service.Input.Value))
        {
            yield return "the template has no {id}, {id32} or {uuid}, so the service must copy the id from elsewhere";
        }

        if (service is { Input.Sample: not null, SetUp: null })
        {
            yield return "there is no --set-up, so the service or one of its containers must write the sample";
        }

        if (service is { StatedAnswerLimit: not null, Input.Url: null })
        {
            yield return "--answers-within has no effect, because the input is no URL";
        }
    }

    private static bool NeverWorked(BatchRun run) => run.Judgement is null or { Impact.Service.Accepted: 0 };

    private LongOutage ReadOutage(string given)
    {
        var time = Units.Duration.Read(YamlScalar.Of(given), "", new Reading(_outage.Name))?.Value;
        return time > OutputCuts.Brief && time <= LongOutage.Longest
            ? new(given, "as you asked")
            : throw Refusal($"give --outage a time over {Durations.WholeSeconds(OutputCuts.Brief)} and up to an hour, such as 310s or 6m");
    }

    private async Task RequireServiceAsync(ParseResult parsed, CancellationToken token)
    {
        if (_service.FilesWithoutService(parsed) is [_, ..] files && files.All(File.Exists))
        {
            var model = await ComposeModel.ReadAsync(files, token);
            throw Refusal(MissingService.Explain(null, ComposeEntry.AllIn(model.Json), string.Join(", ", files)).Summary);
        }
    }

    private static int WriteOnly(List<TeamFile> files, string folder, StoredScenario redacted)
    {
        InputCheck.StopHere(needsDocker: false);
        TeamFolder.Write(files);
        Console.WriteLine(
            $"Wrote {Plurals.Count(files.Count, "scenario")}. Run them with: {ToolName.Here} run {ShellText.Quoted(folder)}");
        Console.WriteLine("They have the commands, variables and templates that you typed, so read them before you commit.");
        redacted.TellVariables(Console.WriteLine);
        return ExitCode.Passed;
    }
}
