using System.CommandLine;
using KafkaChaos.Importing;

namespace KafkaChaos.Tool;

/// <summary><c>advise TOPOLOGY</c>: the fewest changes with which any one site can be lost.</summary>
internal static class AdviseVerb
{
    public static Command Create()
    {
        var file = new Argument<string[]>("topology")
        {
            Description = "A topology, a scenario, a built-in name, or files to import. [default: search the current folder]",
            CompletionSources = { BuiltIns.LayoutNames },
            Arity = ArgumentArity.ZeroOrMore,
        };
        var voters = new Option<int?>("--voters")
        {
            Description = "The number of voters. It must be odd. [default: the topology's, or more if that can't survive]",
        };
        var brokers = new Option<int?>("--brokers")
        {
            Description = "The number of brokers. [default: the topology's, or more if that can't survive]",
        };
        var replication = new Option<int?>("--replication")
        {
            Description = "The replication factor of all topics. [default: each topic's, or 3 if that can't survive]",
        };
        var minInsync = new Option<int?>("--min-insync")
        {
            Description = "min.insync.replicas of all topics. [default: each topic's, or --replication less one]",
        };
        var top = Counts.Option("--top", "How many placements --verbose compares at most.", 5, most: 1000);
        var reasons = new Option<bool>("--reasons", "--verbose", "-v")
        {
            Description = "Give the reason for every answer.",
        };
        var format = FormatOption.ForPlans();
        var write = new Option<string?>("--write")
        {
            Description = "Also write the target to this file, for plan --move-to.",
            HelpName = "wanted.yaml",
        };
        var verb = new Verb(
            "advise",
            "Find the fewest changes with which you can lose any one site.",
            "advise spread-over-a-and-c",
            "advise my-cluster.yaml --zones a,b,c,d",
            "advise my-cluster.yaml --brokers 6 --voters 5 --write wanted.yaml") { file, voters, brokers, replication, minInsync, top, reasons, format, write };
        var answers = new AnswerOptions { TakesFurtherZones = true };
        answers.AddTo(verb);
        verb.SetAction(parsed =>
        {
            var paths = parsed.GetValue(file)!.Select(given => given == "-" ? given : BuiltIns.FindTopology(given))
                .DefaultIfEmpty(".").ToList();
            var (source, imported) = answers.Open(parsed, paths, remark => remark.Option == ZoneAnswers.Option);
            var read = ScenarioReader.ReadTopologyText(source.Text, source.Path);
            var topology = read.Topology ?? throw new ScenarioException(read.Problems);
            topology = topology with { Zones = ZonesOf(topology, imported?.Answers ?? answers.Of(parsed)) };
            var (replicas, least) = (parsed.GetValue(replication), parsed.GetValue(minInsync));

            // Whoever asks for fewer brokers than a topic has replicas asks for fewer replicas, too.
            var fewer = parsed.GetValue(brokers);
            replicas ??= fewer > 0 && topology.Topics.Any(topic => topic.Replication > fewer) ? Math.Min(fewer.Value, 3) : null;
            var question = new TargetQuestion(Acks.All)
            {
                Voters = parsed.GetValue(voters),
                Brokers = parsed.GetValue(brokers) ?? (replicas > topology.AtLaunch.Brokers.Count() ? replicas : null),
                Replicas = (replicas ?? least) is null
                    ? null
                    : new(replicas, least ?? Math.Max(1, replicas!.Value - 1)) { MayLower = true },
            };
            if (ProblemsOf(question, topology).ToList() is [_, ..] problems)
            {
                problems.ForEach(Console.Error.WriteLine);
                return ExitCode.BadInput;
            }

            var target = new TargetLayout(topology, question);
            if (parsed.GetValue(write) is { } wanted)
            {
                Write(source, target, wanted);
            }

            var advice = Advice.Of(topology, target, imported, parsed.GetValue(top));
            PlanOutput.Write(advice.Document, advice, parsed.GetValue(format), parsed.GetValue(reasons));
            return ExitCode.Passed;
        });
        return verb;
    }

    /// <summary>What is wrong with the numbers, each in one sentence with what was given and what is expected.</summary>
    internal static IEnumerable<string> ProblemsOf(TargetQuestion question, Topology topology)
    {
        const int MostNodes = 999;
        var factors = topology.Topics.Select(topic => question.Replicas?.Replication ?? topic.Replication).DefaultIfEmpty(1).ToList();
        var fewestBrokers = Math.Max(1, factors.Max());
        if (question.Voters is { } voters && (voters is < 1 or > MostNodes || voters % 2 == 0))
        {
            yield return $"voters: given {voters}, expected an odd number from 1 to {MostNodes}; an even one survives no more than one less";
        }

        if (question.Replicas?.Replication is < 1 and var replication)
        {
            yield return $"replication: given {replication}, expected at least 1";
        }

        if (question.Brokers is { } brokers && (topology.Kafka is null || brokers < fewestBrokers || brokers > MostNodes))
        {
            yield return topology.Kafka is null
                ? $"brokers: given {brokers}, but the topology has no Kafka"
                : $"brokers: given {brokers}, expected {fewestBrokers} to {MostNodes}, because each replica needs its own broker";
        }

        if (question.Replicas?.MinInSync is { } least && (least < 1 || least > factors.Min()))
        {
            yield return $"min-insync: given {least}, expected 1 to {factors.Min()}, the replication";
        }
    }

    // A list of as many zones, none of which is known, has other names for today's, which must not pass for further sites.
    private static List<Zone> ZonesOf(Topology topology, ImportAnswers answers)
    {
        var given = answers.Zones.Where(word => !word.Contains('=', StringComparison.Ordinal)).ToList();
        var known = topology.Zones.Select(zone => zone.Name).ToList();
        var further = given.Except(known).ToList();
        if (further.Count < given.Count || further.Count < known.Count)
        {
            return [.. topology.Zones, .. further.Select(name => FurtherZone(topology, name))];
        }

        Prompt.Tell($"- No node is placed in {Names.Or(further)}. To add a zone, name {Names.Zones(known)} in --zones, too.");
        return [.. topology.Zones];
    }

    private static Zone FurtherZone(Topology topology, string name) => topology.Zones.Any(zone => zone.Domain == name)
        ? throw new ScenarioException([Problem.Of(ZoneAnswers.Option, $"{name} is a site; a further zone needs a name of its own")])
        : new(name, name);

    private static void Write(SourceFile source, TargetLayout target, string wanted)
    {
        var path = source.Path;
        if (Path.GetFullPath(wanted) == Path.GetFullPath(path) || Layout.Read(source, out _) is not { } layout)
        {
            const string Refusal = "--write needs a topology's own file, not a scenario, and another name for the new one";
            throw new ScenarioException([Problem.Of(path, Refusal)]);
        }

        // Settings that name today's nodes, such as machines, no longer fit.
        var redacted = new StoredScenario(new());
        var text = redacted.Of(AdvisedLayout.Of(layout, target));
        if (ScenarioReader.ReadTopologyText(text, wanted) is { Topology: null } broken)
        {
            throw new ScenarioException(broken.Problems);
        }

        TeamFolder.Write(TeamFile.Renewable(wanted, text, "advise --write"));
        Console.Error.WriteLine(SafeText.Line($"Wrote {wanted}."));
        redacted.TellVariables(Console.Error.WriteLine);
    }
}
