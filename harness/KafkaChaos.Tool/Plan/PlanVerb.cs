using System.CommandLine;
using System.Globalization;
using KafkaChaos.Importing;

namespace KafkaChaos.Tool;

/// <summary><c>plan FILE</c>: what survives which loss, or what stands in the way of an upgrade, from the topology alone.</summary>
internal static class PlanVerb
{
    private const string Site = "site";

    private static readonly string[] AcksNames = ["all", "1", "0"];
    private static readonly string[] Places = ["machine", "zone", Site];

    public static Command Create()
    {
        var file = new Argument<string[]>("files")
        {
            Description = "A topology, a scenario, a built-in name, or files to import. [default: search the current folder]",
            CompletionSources = { BuiltIns.ScenarioNames, BuiltIns.LayoutNames },
            Arity = ArgumentArity.ZeroOrMore,
        };
        var pairs = new Option<bool>("--pairs")
        {
            Description = "Also lose every pair of nodes, machines, zones and sites.",
        };
        var transient = new Option<bool>("--transient")
        {
            Description = "Also show every loss while one other node restarts.",
        };
        var reasons = new Option<bool>("--reasons", "--verbose", "-v")
        {
            Description = "Give every reason, all remarks of an import, and the runbook of --to.",
        };
        var format = FormatOption.ForPlans();
        var acks = new Option<string?>("--acks")
        {
            Description = "The producers' acks: all, 1 or 0. Without it, the scenario's, or all.",
        };
        acks.AcceptOnlyFromAmong(AcksNames);
        var survive = new Option<string?>("--must-survive")
        {
            Description = "Exit with 1 if losing any one machine, zone or site does damage, and with 2 if that is unknown.",
            HelpName = "place",
        };
        survive.AcceptOnlyFromAmong(Places);
        var noTransactions = new Option<bool>(InitHarm.NoTransactions)
        {
            Description = "With --must-survive: nobody uses transactions, so they may stop.",
        };
        var fix = new Option<string?>("--fix")
        {
            Description = "Write the smallest partition reassignment that fixes the placement.",
            HelpName = "moves.json",
        };
        var verb = new Verb(
            "plan",
            "Predict what survives each failure, or plan an upgrade or a move.",
            "plan",
            "plan docker-compose.yml --zones a,b,c --same-site a,b",
            "plan my-cluster.yaml --must-survive site",
            "plan my-cluster.yaml --to 4.3",
            "plan my-cluster.yaml --move-to wanted.yaml") { file, pairs, transient, reasons, format, acks, survive, noTransactions, fix };
        var upgrade = new UpgradeOptions(verb, pairs, transient, acks, survive, noTransactions, fix);
        var move = new MoveOptions(verb, [.. verb.Options.Except([format, reasons])]);
        var answers = new AnswerOptions { Acks = acks };
        answers.AddTo(verb);
        verb.SetAction(parsed =>
        {
            using var heartbeat = new Heartbeat("reading the files");

            // A plan of losses has what is unconfirmed by itself, and for a person nothing may come before its answer.
            var isOfLosses = !upgrade.Asks(parsed) && !move.Asks(parsed) && parsed.GetValue(fix) is null;
            var paths = parsed.GetValue(file)!.Select(given => given == "-" ? given : BuiltIns.FindTopology(given))
                .DefaultIfEmpty(".").ToList();
            var ((path, text), imported) = answers.OpenQuietly(parsed, paths, isOfLosses);
            if (imported is not null && !isOfLosses && !upgrade.Asks(parsed))
            {
                AnswerOptions.Show(parsed, imported, _ => true);
            }

            var read = ScenarioReader.ReadTopologyText(text, path);
            var topology = read.Topology ?? throw new ScenarioException(read.Problems);

            // Warnings on an imported topology would name lines that the team's files don't have. The plan has its own.
            List<Problem> warnings = imported is null ? [.. ImportSnapshot.Warnings(new(path, text)), .. read.Problems] : [];
            var place = isOfLosses ? parsed.GetValue(survive) : null;
            if (place is null)
            {
                warnings.ForEach(Console.Error.WriteLine);
            }

            heartbeat.Activity = "planning";
            var name = read.Scenario?.Name ?? answers.OfSuite?.Name ?? AnswerOptions.NameOf(path);
            if (move.Asks(parsed))
            {
                return move.Show(parsed, name, topology, parsed.GetValue(format));
            }

            if (upgrade.Asks(parsed))
            {
                var code = upgrade.Show(parsed, name, topology, parsed.GetValue(format), parsed.GetValue(reasons));
                if (imported is not null)
                {
                    AnswerOptions.Show(parsed, imported, _ => parsed.GetValue(reasons));
                }

                return code;
            }

            if (parsed.GetValue(fix) is { } moves)
            {
                return Fix(name, path, topology, moves);
            }

            var scope = new PlanScope(parsed.GetValue(pairs), parsed.GetValue(transient));
            if (Make(name, topology, AcksOf(parsed.GetValue(acks), read.Scenario), scope, heartbeat) is not { } plan)
            {
                return ExitCode.BadInput;
            }

            var sends = SendsOf(topology, read.Scenario, new(path, text), imported, answers);
            var planned = new PlanDocument(plan, topology, imported)
            {
                Next = Hint(~Deciding.None),
                OfClients = [.. sends.Damage, .. sends.Doubts, .. sends.Warnings],
            };
            var (shape, isVerbose) = (parsed.GetValue(format), parsed.GetValue(reasons));
            if (place is null)
            {
                var title = $"Plan of {plan.Name}, for acks={Names.And(plan.TopicAcks.Values.Select(TopicAcks.NameOf))}";
                var document = new Document().Heading(shape == ReportFormat.Markdown ? title : "");
                Show(parsed, planned, document.Append(planned.Of(isBrief: !isVerbose && shape == ReportFormat.Table)), shape);
                return ExitCode.Passed;
            }

            var accepted = parsed.GetValue(noTransactions) ? [.. answers.Accepted, AcceptedHarm.NoTransactions] : answers.Accepted;
            var question = new TargetQuestion(plan.TopicAcks) { Unit = UnitOf(place), Accepted = accepted };
            var gate = new Gate(planned, new(path, text), answers, question, sends);
            var verdict = gate.Describe(Hint);

            // JSON is for a program, and Markdown for a file, so the log gets the verdict, too.
            foreach (var line in shape == ReportFormat.Table ? [] : verdict.Quote())
            {
                Console.Error.WriteLine(SafeText.Line(line));
            }

            Show(parsed, planned, verdict, shape);
            warnings.ForEach(Console.Error.WriteLine);
            return gate.Demand.Answer switch
            {
                Answer.Yes => ExitCode.Passed,
                Answer.No => ExitCode.Failed,
                _ => ExitCode.Inconclusive,
            };

            string? Hint(Deciding wanted) =>
                imported?.Steps.For(wanted, answers.ForRendered(parsed, acks, survive), answers.OfSuite?.Place);
        });
        return verb;
    }

    private static Plan? Make(string name, Topology topology, TopicAcks acks, PlanScope scope, Heartbeat heartbeat)
    {
        try
        {
            var plan = Plans.Of(name, topology, acks, scope, (done, all) => Count(heartbeat, done, all));
            heartbeat.Activity = "writing the plan";
            return plan;
        }
        catch (FormatException problem)
        {
            Console.Error.WriteLine(SafeText.Line($"{name}: {problem.Message}"));
            return null;
        }
    }

    private static void Show(ParseResult parsed, PlanDocument planned, Document document, ReportFormat format)
    {
        var (plan, isVerbose) = (planned.Plan, Details.AreWanted(parsed));
        PlanOutput.Write(document, plan with { Notes = [.. plan.Notes, .. planned.OfClients] }, format, isVerbose);
        if (planned.Imported is { } imported)
        {
            var showsAll = isVerbose || format != ReportFormat.Table;
            AnswerOptions.Show(parsed, imported, remark =>
                showsAll ? !remark.IsUnconfirmed : imported.Contradictions.Any(found => found.Text == remark.Text));
        }
    }

    private static int Fix(string name, string path, Topology topology, string file)
    {
        if (PlacementFix.Objection(topology) is { } objection)
        {
            throw new ScenarioException([new Problem(path, 0, 0, "", objection, null, [])]);
        }

        var moves = PlacementFix.Of(topology);
        var after = Plans.Of(name, PlacementFix.After(topology, moves), Acks.All, new PlanScope(Pairs: false, Transient: false));
        if (moves.Count > 0)
        {
            MovesFile.Write(file, moves);
        }

        Console.Out.Write(SafeText.Lines(MovesFile.Said(moves, file, after)) + "\n");
        return MovesFile.IsMended(after) ? ExitCode.Passed : ExitCode.Failed;
    }

    private static Unit UnitOf(string place) => place switch { Site => Unit.Domain, "zone" => Unit.Zone, _ => Unit.Machine };

    private static ExpiringSends SendsOf(
        Topology topology, Scenario? scenario, SourceFile planned, ImportResult? imported, AnswerOptions answers)
    {
        var listed = answers.Suite is { } suite ? BatchFile.ClientsIn(suite) : [];

        // While the cluster is not chosen, nobody knows whose clients they are.
        var files = imported is { Candidates.Count: 0 } ? imported.ClientFiles : [];
        List<HeldProducer> producers = [.. HeldProducer.Of(listed, files, answers.IsSuite), .. HeldProducer.Of(scenario, planned)];
        return new(producers, [topology], answers.AcceptedLines);
    }

    // A large cluster has a million pairs, and whoever waits for them should see that they are looked at.
    private static void Count(Heartbeat heartbeat, long done, long all)
    {
        if (done % 64 == 0)
        {
            heartbeat.Activity =
                string.Create(CultureInfo.InvariantCulture, $"planning: looked at {done:N0} of {all:N0} losses");
        }
    }

    private static TopicAcks AcksOf(string? asked, Scenario? scenario) => asked switch
    {
        null => TopicAcks.Of(scenario?.Load),
        "0" => Acks.None,
        "1" => Acks.Leader,
        _ => Acks.All,
    };
}
