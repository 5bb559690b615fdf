using System.CommandLine;
using KafkaChaos.Importing;

namespace KafkaChaos.Tool;

/// <summary>The part of <c>init</c> that says what the cluster can't survive, and lets the team accept that for now.</summary>
internal sealed class InitHarm
{
    public const string Accept = "--accept-harm";

    private readonly Option<bool> _accept = new(Accept)
    {
        Description = "List in the suite what the cluster can't survive today, so that the jobs fail only for other harm.",
    };

    private readonly InitBugs _bugs;

    public InitHarm(Verb verb)
    {
        verb.Add(_accept);
        _bugs = new(verb);
    }

    /// <returns>The option that accepts a harm or a bug; null if neither is given.</returns>
    public string? GivenOption(ParseResult parsed) => IsGiven(parsed) ? Accept : _bugs.IsGiven(parsed) ? InitBugs.Accept : null;

    /// <param name="parsed">With the option.</param>
    /// <param name="draft">Gets what the gate demands, and the lines that are accepted.</param>
    /// <param name="layout">The team's cluster.</param>
    public void Add(ParseResult parsed, InitDraft draft, Layout layout)
    {
        // A suite that exists may have other answers than the snapshot by now, and the gate reads the suite.
        var suite = File.Exists(draft.SuitePath) ? RepositoryFiles.Open([draft.SuitePath])[0] : null;
        var batch = suite is null ? null : BatchFile.Read(suite, BuiltIns.Named).File;
        var topology = (batch?.Layouts is [var own] ? own : layout).Read();
        AddPlaces(parsed, draft, topology, layout.Name, (suite, batch));
        _bugs.Add(parsed, draft, topology, (suite, batch));
    }

    private bool IsGiven(ParseResult parsed) => parsed.GetValue(_accept);

    private void AddPlaces(
        ParseResult parsed, InitDraft draft, Topology topology, string name, (SourceFile? File, BatchFile? Batch) existing)
    {
        var (suite, batch) = existing;
        var unit = topology.Unknown.Contains(Unit.Domain) ? Unit.Zone : Unit.Domain;
        draft.MustSurvive = unit.Noun();
        var gate = "the gate";
        if (SurvivalDemand.HasSharedSite(topology))
        {
            var ofGates = ZoneOnlyFiles.OfGates(draft);
            draft.Notes.AddRange([.. ofGates, .. ZoneOnlyFiles.OfSuite(draft, batch)]);
            gate = ofGates.Count > 0 ? "a gate for sites" : gate;
        }

        var plan = Plans.Of(name, topology, Acks.All, new PlanScope(Pairs: false, Transient: false));
        List<AcceptedHarm> accepted = [.. batch?.Accepted.OfType<AcceptedHarm>() ?? []];
        var demand = SurvivalDemand.Of(topology, plan, unit, accepted);
        var missing = demand.Answer == Answer.No ? new PlaceHarms(topology, accepted).Missing(plan, unit) : [];
        if (missing.Count == 0)
        {
            Forewarn(draft, gate, demand.Answer);
            draft.Notes.AddRange(IsGiven(parsed) ? [$"The plan shows no further harm, so {Accept} adds nothing."] : []);
            return;
        }

        Explain(draft, demand, plan, missing);
        Prompt.Ask(new(Askable.AcceptHarm, "Accept that for now?"));
        if (IsGiven(parsed))
        {
            Record(draft, suite, missing);
            Forewarn(draft, gate, SurvivalDemand.Of(topology, plan, unit, [.. accepted, .. missing]).Answer);
            return;
        }

        var command = InitDraft.CommandLine(["init", Accept, .. parsed.Tokens.Skip(1).Select(token => token.Value)]);
        draft.Notes.Add($"The suite may fail, and {gate} will, because this cluster can't lose every {unit.Noun()}. "
            + $"To accept that for now:\n  {command}");
    }

    private static void Explain(InitDraft draft, SurvivalDemand demand, Plan plan, List<AcceptedHarm> missing)
    {
        string?[] lines =
        [
            string.Join(' ', demand.Reasons.Prepend($"This cluster has a {draft.MustSurvive} that it can't lose.")),
            plan.Advice,
            $"Until you have fixed that, the gate and the night can fail only for other harm, if {draft.SuitePath} has this:",
            .. AcceptedLines.Section(missing).Select(line => $"  {line}"),
        ];
        foreach (var line in lines.OfType<string>())
        {
            Prompt.Tell(line);
        }
    }

    private static void Record(InitDraft draft, SourceFile? suite, List<AcceptedHarm> missing)
    {
        AcceptedLines.Record(draft, suite, missing);
        var harms = Names.Some(missing.ConvertAll(line => $"{line}"));
        draft.Notes.Add($"The suite accepts {harms}. A measured loss of records still fails the night.");
    }

    private static void Forewarn(InitDraft draft, string gate, Answer answer)
    {
        var place = draft.MustSurvive!;
        var warning = answer switch
        {
            Answer.Yes => null,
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
