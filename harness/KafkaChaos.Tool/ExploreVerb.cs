using System.CommandLine;
using System.Diagnostics;
using System.Globalization;
using System.Text.RegularExpressions;
using KafkaChaos.Model;
using KafkaChaos.Planning;
using KafkaChaos.Reports;
using KafkaChaos.Runs;
using KafkaChaos.Scenarios;

namespace KafkaChaos.Tool;

/// <summary><c>explore TOPOLOGY --for 8h</c>: runs random scenarios, and finds the smallest that shows what nobody predicted.</summary>
internal static partial class ExploreVerb
{
    public const string Name = "explore";

    public static Command Create()
    {
        var file = new Argument<string>("topology") { Description = $"A topology file, a name from {ToolName.Here} list, or a file or folder to import." };
        var time = new Option<TimeSpan>("--for") { Description = "How long new runs may begin, such as 30m or 8h.", Required = true, CustomParser = given => Time(given.Tokens[0].Value, given.AddError) };
        var within = new Option<string?>("--within") { Description = "site: hit one site at a time, so that the cluster has to survive every scenario." };
        within.AcceptOnlyFromAmong("site");
        var to = new Option<string?>("--to") { Description = "A later release of Kafka: some scenarios upgrade brokers to it.", HelpName = "version" };
        var seed = new Option<int?>("--seed") { Description = "Run the scenario of this seed first." };
        var failFast = new Option<bool>("--fail-fast") { Description = "End once the smallest scenario of a new find is known." };
        var runs = Home.RunsOption();
        var verb = new Command(Name, "Run random scenarios on your layout, and find the smallest one that shows what the plan doesn't predict.") { file, time, within, to, seed, failFast, runs };
        var answers = new AnswerOptions();
        answers.AddTo(verb);
        verb.SetAction(async (parsed, token) =>
        {
            var path = BuiltIns.Find(parsed.GetValue(file)!);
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
                Say($"The layout is too large for this machine. A smaller copy runs, for which `plan` gives the same answers. It leaves out {Names.And(leftOut)}.");
            }

            var maker = new IdeaMaker(layout, parsed.GetValue(within) is not null, parsed.GetValue(to));
            if (maker.Objection is { } objection)
            {
                throw new ScenarioException([new Problem(path, 0, 0, parsed.GetValue(to) is null ? file.Name : to.Name, objection, null, [])]);
            }

            var first = parsed.GetValue(seed) is { } number ? maker.Of(number) : null;
            InputCheck.StopHere(needsDocker: true);
            var all = Path.GetFullPath(parsed.GetValue(runs)!);
            await Platforms.RequireAsync(Home.Options(all, keep: false, agent: true), token);
            var folder = Path.Combine(all, $"{Name}-{layout.Name}");
            var log = ExplorationLog.Open(folder);
            var (began, known) = (Stopwatch.GetTimestamp(), Finds());
            var process = new ScenarioProcess(Home.Run, folder) { Progress = Say };
            var exploration = new Exploration(layout, maker, log, folder, process.RunAsync, Say) { First = first };
            await exploration.ExecuteAsync(() => Stopwatch.GetElapsedTime(began) >= parsed.GetValue(time) || (parsed.GetValue(failFast) && Finds() > known), token);

            var (summary, page) = (ExplorationTable.Of(log.Seeds, folder, topology, exploration.Stopped), Path.Combine(folder, "explore.html"));
            WholeFile.Write(page, ExplorationPage.Of(summary, folder));
            ExplorationConsole.Write(StandardOutput.Console(), summary, page);
            return token.IsCancellationRequested ? ExitCode.Cancelled : exploration.Stopped is not null ? ExitCode.Environment : summary.Finds.Count > 0 ? ExitCode.Failed : log.Seeds.Any(one => one.Code == ExitCode.Passed) ? ExitCode.Passed : ExitCode.Inconclusive;

            int Finds() => log.Seeds.Count(one => one.Find is not null);
        });
        return verb;
    }

    private static void Say(string line) => Console.Error.WriteLine(Printable.Line(line));

    private static TimeSpan Time(string text, Action<string> refuse)
    {
        if (Duration().Match(text) is { Success: true } match)
        {
            var number = double.Parse(match.Groups[1].Value, CultureInfo.InvariantCulture);
            return match.Groups[2].Value switch { "s" => TimeSpan.FromSeconds(number), "m" => TimeSpan.FromMinutes(number), _ => TimeSpan.FromHours(number) };
        }

        refuse($"--for: expected a time such as 30m or 8h; given {text}");
        return default;
    }

    [GeneratedRegex(@"^([0-9]{1,4}(?:\.[0-9]{1,3})?)(s|m|h)\z", RegexOptions.CultureInvariant)]
    private static partial Regex Duration();
}
