using System.CommandLine;
using KafkaChaos.Importing;

namespace KafkaChaos.Tool;

/// <summary>The part of <c>init</c> that says which known bugs the night may meet, and lets the team accept them.</summary>
internal sealed class InitBugs
{
    public const string Accept = "--accept-bugs";

    private readonly Option<bool> _accept = new(Accept)
    {
        Description = "List in the suite the known bugs of your releases that the nightly job may meet, so that they don't fail it.",
    };

    public InitBugs(Verb verb) => verb.Add(_accept);

    public bool IsGiven(ParseResult parsed) => parsed.GetValue(_accept);

    /// <param name="parsed">With the option.</param>
    /// <param name="draft">Gets the lines that are accepted.</param>
    /// <param name="topology">The team's cluster, as the night will run it.</param>
    /// <param name="existing">The suite, if there is one already.</param>
    public void Add(ParseResult parsed, InitDraft draft, Topology topology, (SourceFile? File, BatchFile? Batch) existing)
    {
        var accepted = existing.Batch?.Accepted.OfType<AcceptedBug>() ?? [];
        var missing = (
            from bug in KnownBug.All
            where bug.IsMetByReleaseScenarios && !accepted.Any(line => line.Bug == bug && line.IsIn(topology))
            let release = bug.ReleaseIn(topology)
            where release is not null
            select new AcceptedBug(bug, release.QualifiedVersion)).ToList();
        if (missing.Count == 0)
        {
            draft.Notes.AddRange(IsGiven(parsed) ? [$"The nightly job meets no further known bug, so {Accept} adds nothing."] : []);
            return;
        }

        var descriptions = missing.Select(line => Describe(line, topology));
        var bugs = Names.And(missing.Select(line => $"{line}"));
        if (IsGiven(parsed))
        {
            AcceptedLines.Record(draft, existing.File, missing);
            draft.Notes.Add($"The suite accepts {bugs}.");
            draft.Explanations.AddRange(descriptions.Append("Any failure with other evidence still fails the nightly job."));
            return;
        }

        var lines = string.Concat(SuiteLinesReader.Write(missing).Select(line => $"\n  - {line}"));
        draft.Explain(descriptions.Append($"That fails the nightly job, unless {draft.SuitePath} has this under {AcceptedHarmsReader.Key}:{lines}"));
        Prompt.Ask(new(Askable.AcceptBugs, "Accept these bugs?"));
        var command = InitDraft.CommandLine(["init", Accept, .. InitWorkflow.WordsOf(parsed).Skip(1)]);
        draft.Notes.Add($"Some nights may fail because of {bugs}. To accept that:\n  {command}");
    }

    private static string Describe(AcceptedBug line, Topology topology)
    {
        var bug = line.Bug;
        var guess = BugAcceptance.IsAssumed(bug, topology) ? ", which is only assumed" : "";
        var release = $"{ProjectVersion.Name(bug.Rule.Software, line.Version)}{guess}";
        return $"The nightly job tests {release}, and may meet its bug {bug.Id}: {bug.Rule.What}. {bug.Outlook}";
    }
}
