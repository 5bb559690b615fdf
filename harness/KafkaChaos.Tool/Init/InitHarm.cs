using System.CommandLine;
using KafkaChaos.Importing;

namespace KafkaChaos.Tool;

/// <summary>The part of <c>init</c> that says what the cluster can't survive, and lets the team accept that for now.</summary>
internal sealed class InitHarm
{
    public const string Accept = "--accept-harm";
    public const string NoTransactions = "--no-transactions";

    private readonly Option<bool> _accept = new(Accept)
    {
        Description = "List in the suite what the cluster can't survive today, so that the jobs fail only for other damage. "
            + "With a suite as the only file, change nothing else.",
    };

    private readonly Option<bool> _noTransactions = new(NoTransactions)
    {
        Description = "Say in the suite that no application uses transactions, so that it is no damage if they stop.",
    };

    private readonly InitBugs _bugs;

    public InitHarm(Verb verb)
    {
        verb.Add(_accept);
        verb.Add(_noTransactions);
        _bugs = new(verb);
    }

    /// <returns>An option that accepts a harm or a bug; null if none is given.</returns>
    public string? GivenOption(ParseResult parsed) => parsed.GetValue(_accept) ? Accept
        : parsed.GetValue(_noTransactions) ? NoTransactions
        : _bugs.IsGiven(parsed) ? InitBugs.Accept
        : null;

    /// <param name="parsed">With the option.</param>
    /// <param name="draft">Gets what the gate demands, and the lines that are accepted.</param>
    /// <param name="layout">The team's cluster.</param>
    public void Add(ParseResult parsed, InitDraft draft, Layout layout)
    {
        // A suite that exists may have other answers than the snapshot by now, and the gate reads the suite.
        var suite = File.Exists(draft.SuitePath) ? RepositoryFiles.Open([draft.SuitePath])[0] : null;
        var batch = suite is null ? null : BatchFile.Read(suite, BuiltIns.Named).File;
        var ofSuite = batch?.Layouts is [var own] ? own : null;
        var topology = (ofSuite ?? layout).Read();
        var readings = (ofSuite ?? draft.OwnLayout)?.OtherReadings ?? [];
        draft.MustSurvive = UnitOf(topology).Noun();
        var gate = "the gate";
        if (SurvivalDemand.HasSharedSite(topology))
        {
            var ofGates = ZoneOnlyFiles.OfGates(draft);
            draft.Notes.AddRange([.. ofGates, .. ZoneOnlyFiles.OfSuite(draft, batch)]);
            gate = ofGates.Count > 0 ? "a gate for sites" : gate;
        }

        var accepted = AddHarms(parsed, draft, [topology, .. readings], (suite, batch), gate);
        Forewarn(draft, gate, accepted is null ? null : DemandOf(topology, accepted).Answer);
        _bugs.Add(parsed, draft, topology, (suite, batch));
    }

    /// <summary>Accepts harm in the suite that is given as the only file, whatever its name and its layouts are.</summary>
    /// <returns>Null if the command asks for something else.</returns>
    public InitDraft? AmendGivenSuite(ParseResult parsed)
    {
        if (GivenOption(parsed) is null || parsed.GetValue<string[]>("files") is not [var path] || !File.Exists(path)
            || RepositoryFiles.Open([path]) is not [var suite] || !ScenarioReader.IsBatch(suite.Text))
        {
            return null;
        }

        var readable = suite with { Text = AcceptedLines.WithoutPlaces(suite) ?? suite.Text };
        var (input, rest) = BatchFile.Read(readable, BuiltIns.Named);
        if (rest is null || input.HasErrors)
        {
            // Only the file itself has the right numbers of lines.
            throw new ScenarioException(BatchFile.Read(suite, BuiltIns.Named).Input.Problems);
        }

        var draft = new InitDraft(".") { SuitePath = path };
        draft.Add(path, suite.Text);
        var topologies = SuiteAcceptance.TopologiesOf(rest, input.Items);
        var existing = (suite, rest with { Accepted = BatchFile.AcceptedIn(suite) });
        AddHarms(parsed, draft, topologies, existing, "the gate");
        if (_bugs.IsGiven(parsed))
        {
            topologies.DistinctBy(topology => string.Join(' ', topology.Releases)).ToList()
                .ForEach(topology => _bugs.Add(parsed, draft, topology, existing));
        }

        return draft;
    }

    private static Unit UnitOf(Topology topology) => topology.Unknown.Contains(Unit.Domain) ? Unit.Zone : Unit.Domain;

    private static SurvivalDemand DemandOf(Topology topology, IReadOnlyList<AcceptedHarm> accepted) =>
        new ImportGate(UnitOf(topology), Acks.All, accepted).DemandOf(topology);

    /// <returns>All that the suite accepts then; null if it leaves harm open, which the user has been told.</returns>
    private List<AcceptedHarm>? AddHarms(
        ParseResult parsed, InitDraft draft, List<Topology> topologies, (SourceFile? File, BatchFile? Batch) existing, string gate)
    {
        var (suite, batch) = existing;
        var files = batch?.Layouts.SelectMany(layout => layout.ClientFiles) ?? draft.OwnLayout?.ClientFiles ?? [];
        var producers = HeldProducer.Of(batch?.Clients ?? draft.Clients, files, isSuite: true);
        var sends = new ExpiringSends(producers, topologies, batch?.Accepted ?? []);
        var expiring = sends.MissingIn(draft.SuitePath);
        var stated = batch?.Accepted.OfType<AcceptedHarm>().ToList() ?? [];
        var old = new PlaceLines(stated);
        var accepted = stated.FindAll(line => line.Subject is not null);
        if (parsed.GetValue(_noTransactions) && !accepted.Contains(AcceptedHarm.NoTransactions))
        {
            accepted.Add(AcceptedHarm.NoTransactions);
            AcceptedLines.Record(draft, suite, [AcceptedHarm.NoTransactions]);
        }

        var (missing, beyond) = (new List<AcceptedHarm>(), new List<AcceptedHarm>());
        foreach (var topology in topologies)
        {
            // A second line would undo the last day of one that has expired.
            List<AcceptedHarm> known = [.. accepted.Select(line => line with { Until = null }), .. missing];
            if (old.Exist || DemandOf(topology, known).Answer == Answer.No)
            {
                var (harms, unit) = (new PlaceHarms(topology, Acks.All, known), CertainHarm.LargestKnown(topology, UnitOf(topology)));
                missing.AddRange(old.Replace(topology, harms, unit));
                beyond.AddRange(old.Beyond(topology, harms, unit));
            }
        }

        if (missing.Count == 0 && !old.Exist && expiring.Count == 0)
        {
            draft.Notes.AddRange(parsed.GetValue(_accept) ? [$"The plan shows no further damage, so {Accept} adds nothing."] : []);
            return accepted;
        }

        if (missing.Exists(line => line.Subject == HarmSubject.Transactions))
        {
            Prompt.Ask(new(Askable.NoTransactions, "A failure can stop transactions, which exactly-once needs. Do you do without them?"));
        }

        if (!parsed.GetValue(_accept))
        {
            Explain(draft, topologies, missing, sends);
            Prompt.Ask(new(Askable.AcceptHarm, "Accept that for now?"));
            var command = InitDraft.CommandLine(["init", Accept, .. InitWorkflow.WordsOf(parsed).Skip(1)]);
            var stopsGate = sends.Damage.Count + sends.Doubts.Count > 0;
            var outlook = missing.Count > 0 || old.Exist
                ? $"The suite may fail, and {gate} will, because this cluster can't lose every {draft.MustSurvive ?? "site"}."
                : $"The suite may fail{(stopsGate ? $", and {gate} will," : "")} because sends can expire in a failover.";
            var worst = HarmWords.Of(missing).Select(harm => $"Today, {harm}.").FirstOrDefault();
            draft.Notes.Add($"{Checking.FactText.Sentences(worst, outlook)} To accept that for now:\n  {command}");
            return null;
        }

        Record(draft, suite, [.. missing, .. expiring], old.Exist ? old.Describe(missing, beyond) : null);
        return [.. accepted, .. missing];
    }

    private static void Explain(InitDraft draft, List<Topology> topologies, List<AcceptedHarm> missing, ExpiringSends sends)
    {
        string?[] lines =
        [
            .. HarmWords.Of(missing).Select(harm => $"Today, {harm}."),
            .. topologies.Take(missing.Count > 0 ? 1 : 0).Select(topology => new TargetLayout(topology, new(Acks.All)).Sentence),
            .. sends.Damage,
            .. sends.Doubts,
            .. sends.Warnings,
            $"Until you have fixed that, the gate and the nightly job fail only for other or worse damage, if {draft.SuitePath} has this:"
                + string.Concat(AcceptedLines.Section([.. missing, .. sends.MissingIn(draft.SuitePath)]).Select(line => $"\n  {line}")),
        ];
        draft.Explain(lines.OfType<string>());
    }

    /// <param name="draft">Gets the lines.</param>
    /// <param name="suite">Null if there is none yet.</param>
    /// <param name="missing">The new lines.</param>
    /// <param name="replaced">What became of the lines that named only a place; null if the suite has none.</param>
    private static void Record(InitDraft draft, SourceFile? suite, List<AcceptedLine> missing, string? replaced)
    {
        if (replaced is not null)
        {
            AcceptedLines.RemovePlaces(draft, suite!);
        }

        AcceptedLines.Record(draft, suite, missing);
        var lines = SuiteLinesReader.Write(missing).Select(line => $"\n  - {line}");
        draft.Explanations.Add($"The suite now accepts this:{string.Concat(lines)}");
        var losing = missing.OfType<AcceptedHarm>()
            .Where(line => line is { Harm: PlaceHarm.RecordLoss, Subject.Kind: SubjectKind.Topic })
            .Select(line => line.Subject!.Name)
            .Distinct()
            .ToList();
        draft.Notes.Add(replaced ?? "The suite now accepts today's damage, and fails for any other or worse.");
        if (losing.Count > 0)
        {
            draft.Notes.Add($"So a night passes even if it loses records of {Names.Some(losing)} that way.");
        }
    }

    private static void Forewarn(InitDraft draft, string gate, Answer? answer)
    {
        var place = draft.MustSurvive!;
        var warning = answer switch
        {
            null or Answer.Yes => null,
            Answer.No => $"The suite may fail, and {gate} will, because this cluster can't lose every {place}.",
            _ => $"Your files don't tell whether you can lose a {place}, so {gate} will fail.",
        };
        if (warning is not null)
        {
            var command = InitDraft.CommandLine("plan", draft.SuitePath, "--must-survive", place);
            draft.Notes.Add($"{warning} To see why:\n  {command}");
        }
    }
}
