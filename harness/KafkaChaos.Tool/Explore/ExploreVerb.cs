using System.CommandLine;
using System.Diagnostics;
using System.Globalization;
using System.Text.RegularExpressions;

namespace KafkaChaos.Tool.Explore;

/// <summary><c>explore TOPOLOGY --for 8h</c>: runs random scenarios, and finds the smallest that shows what nobody predicted.</summary>
internal static class ExploreVerb
{
    public const string Name = "explore";

    public static Command Create()
    {
        var file = new Argument<string>("topology")
        {
            Description = "A topology, a built-in name, or a file or folder to import.",
            CompletionSources = { BuiltIns.LayoutNames },
        };
        var time = new Option<TimeSpan>("--for")
        {
            Description = "How long to keep starting runs, such as 30m or 8h.",
            HelpName = "time",
            Required = true,
            CustomParser = given => Time(given.Tokens[0].Value, given.AddError),
        };
        var within = new Option<string?>("--within")
        {
            Description = "With the word site, break only one site at a time, so the cluster must survive every scenario.",
            HelpName = "scope",
        };
        within.AcceptOnlyFromAmong("site");
        var to = new Option<string?>("--to") { Description = "A later release of Kafka: some scenarios upgrade brokers to it.", HelpName = "version" };
        var seed = new Option<int?>("--seed") { Description = "Run the scenario of this seed first." };
        var failFast = new Option<bool>("--fail-fast")
        {
            Description = "Stop after the first new finding has been reduced to its smallest scenario.",
        };
        var runs = Home.RunsOption();
        var verb = new Verb(
            Name,
            "Run random scenarios to find failures that nobody predicted.",
            "explore three-zones --for 30m",
            "explore my-cluster.yaml --for 8h --within site") { file, time, within, to, seed, failFast, runs };
        verb.Add(Details.Option("Also show what was tried, and the smallest scenario of each finding."));
        var answers = new AnswerOptions();
        answers.AddTo(verb);
        verb.SetAction(async (parsed, token) =>
        {
            var path = BuiltIns.FindTopology(parsed.GetValue(file)!);
            var whole = answers.Layouts(parsed, [path])[0];
            var topology = whole.Read();
            if (topology.Brokers.Any() && topology.Topics.Count == 0)
            {
                throw new ScenarioException([new Problem(path, 0, 0, "topics", "missing; random scenarios write to them", null, [])]);
            }

            var (small, leftOut) = SmallerCopies.Of(whole, IdeaMaker.MostRecords, Platforms.HasRoomFor);
            var layout = LeadingBrokers.In(small);
            if (leftOut.Count > 0)
            {
                Say($"The topology is too large for this machine. A smaller copy runs, for which `plan` gives the same answers. It leaves out {Names.And(leftOut)}.");
            }

            var maker = new IdeaMaker(layout, parsed.GetValue(within) is not null, parsed.GetValue(to));
            if (maker.Objection is { } objection)
            {
                throw new ScenarioException([new Problem(path, 0, 0, parsed.GetValue(to) is null ? file.Name : to.Name, objection, null, [])]);
            }

            var first = parsed.GetValue(seed) is { } number ? maker.Of(number) : null;
            var all = Path.GetFullPath(parsed.GetValue(runs)!);
            var folder = Path.Combine(all, $"{Name}-{layout.Name}");
            var page = Path.Combine(folder, "explore.html");
            TeamFolder.Check(TeamFile.Page(page));
            InputCheck.StopHere(needsDocker: true);
            Elsewhere.Continues(folder, folder);
            await Platforms.RequireAsync(Home.Options(all, keep: false, agent: true), token);
            await Platforms.GetLinkedImagesAsync(topology, parsed.GetValue(to), Home.Files, Say, token);
            var log = ExplorationLog.Open(folder);
            var (began, known) = (Stopwatch.GetTimestamp(), Finds());
            var process = new ScenarioProcess(Home.Run, folder) { Progress = Say };
            var exploration = new Exploration(layout, maker, log, folder, process.RunAsync, Say) { First = first };
            await exploration.ExecuteAsync(() => Stopwatch.GetElapsedTime(began) >= parsed.GetValue(time) || (parsed.GetValue(failFast) && Finds() > known), token);

            var summary = ExplorationTable.Of(log.Seeds, folder, topology, exploration.Stopped);
            var document = ExplorationDocument.Of(summary, folder).File("Report", page);
            WholeFile.Write(page, HtmlRenderer.Page(document));
            TerminalRenderer.Write(StandardOutput.Console(), document, Details.AreWanted(parsed));
            return token.IsCancellationRequested ? ExitCode.Cancelled : exploration.Stopped is not null ? ExitCode.Environment : summary.Finds.Count > 0 ? ExitCode.Failed : log.Seeds.Any(one => one.Code == ExitCode.Passed) ? ExitCode.Passed : ExitCode.Inconclusive;

            int Finds() => log.Seeds.Count(one => one.Find is not null);
        });
        return verb;
    }

    private static void Say(string line) => Console.Error.WriteLine(SafeText.Line(line));

    private static TimeSpan Time(string text, Action<string> refuse)
    {
        if (Duration.Match(text) is { Success: true } match)
        {
            var number = double.Parse(match.Groups[1].Value, CultureInfo.InvariantCulture);
            return match.Groups[2].Value switch { "s" => TimeSpan.FromSeconds(number), "m" => TimeSpan.FromMinutes(number), _ => TimeSpan.FromHours(number) };
        }

        refuse($"--for: expected a time such as 30m or 8h; given {text}");
        return default;
    }

    private static Regex Duration => field ??= new(
        @"^([0-9]{1,4}(?:\.[0-9]{1,3})?)(s|m|h)\z", RegexOptions.CultureInvariant);
}
