using KafkaChaos.Importing;

namespace KafkaChaos.Tool;

/// <summary>Withdraws a gate's yes after an edit that it doesn't understand, or that a stored answer would hide.</summary>
/// <param name="planned">A suite, a snapshot, or any other file.</param>
/// <param name="suite">What that suite imports; null if it is none.</param>
/// <param name="gate">Judges other readings of the files.</param>
internal sealed class SnapshotGate(SourceFile planned, OwnFiles? suite, ImportGate gate)
{
    private readonly ImportSnapshot? _snapshot =
        suite is null ? ImportSnapshot.Of(planned) : ImportSnapshot.Beside(planned.Path, suite);

    private readonly List<string> _reasons = [];
    private readonly List<string> _lapsed = [];

    /// <summary>Adds to a hint the way out that always exists.</summary>
    /// <param name="hint">Null if there is no other.</param>
    /// <param name="open">The values that can be confirmed.</param>
    /// <param name="planned">The path of what was planned.</param>
    /// <param name="suite">What it imports; null if it is no suite.</param>
    public static string? WithConfirming(string? hint, Deciding open, string planned, OwnFiles? suite)
    {
        if (open == Deciding.None)
        {
            return hint;
        }

        var values = string.Join(',', ConfirmedValues.FormsOf(open));
        var option = $"{ConfirmedValues.Option} {values}";
        var how = suite is null ? $"with {option}"
            : InitDraft.IsItsSuite(planned, suite) ? $"once {ImportSnapshot.HowToWrite(planned)} {option}"
            : $"with confirm: [{values}] in {suite.Place}";
        return hint is null ? $"Next, check that, and confirm it {how}" : $"{hint}\n  Or check it yourself, and confirm it {how}";
    }

    /// <param name="demand">For today's files with the stored answers, or for the snapshot itself.</param>
    /// <param name="today">Null if the snapshot itself was planned.</param>
    public SurvivalDemand Decide(SurvivalDemand demand, ImportResult? today)
    {
        var needsSnapshot = suite is not null && InitDraft.IsItsSuite(planned.Path, suite);
        if (demand.Answer == Answer.No || (_snapshot is null && !needsSnapshot))
        {
            return demand;
        }

        if (_snapshot?.Fingerprints is not { } fingerprints)
        {
            var path = _snapshot?.File.Path ?? ImportSnapshot.PathBeside(planned.Path, suite!);
            var lack = File.Exists(path) ? "has no fingerprints of your files" : "is missing";
            _reasons.Add($"{path} {lack}, so no edit can be judged.");
        }
        else if ((today ?? ImportOf(_snapshot)) is { } files)
        {
            Compare(_snapshot, fingerprints, files);
        }

        // An edit that has made a value unknown is best settled by that value.
        if (_reasons.Count == 0 || demand.Answer == Answer.Conditional)
        {
            return demand with { Reasons = [.. demand.Reasons, .. _reasons] };
        }

        var confirming = _lapsed.Count == 0 ? "" : $" {ConfirmedValues.Option} {ShellText.Quoted(string.Join(',', _lapsed))}";
        return new(Answer.Conditional, _reasons)
        {
            Next = $"Next, check that, and accept it {ImportSnapshot.HowToWrite(planned.Path)}{confirming}",
        };
    }

    private bool Survives(Topology topology) => gate.DemandOf(topology).Answer == Answer.Yes;

    private ImportResult? ImportOf(ImportSnapshot snapshot)
    {
        if (snapshot.Import() is not { } today)
        {
            _reasons.Add($"The files of {snapshot.File.Path} can no longer be imported.");
            return null;
        }

        if (snapshot.ChangesIn(today.Topology, onlyDeciding: true) is [_, ..] changes && !Survives(today.Topology))
        {
            _reasons.Add($"The snapshot is outdated. {LayoutFacts.Tell(changes)}");
        }

        return today;
    }

    private void Compare(ImportSnapshot snapshot, List<Fingerprint> fingerprints, ImportResult today)
    {
        var watched = today.Watch!(snapshot.Root);
        var edits = new UnknownEdits(fingerprints, watched);
        if (!edits.IsEmpty)
        {
            _reasons.Add($"The plan can't judge these edits: {edits}.");
            _reasons.AddRange(OfCopies(edits, watched, today.Answers));
        }

        var stored = today.Answers.Confirmed.Intersect(today.Answers.Stored?.Confirmed ?? []);
        var bases = snapshot.Bases;
        _lapsed.AddRange(stored.Where(answer => watched.BasisOf(answer) is { } basis && basis != bases.GetValueOrDefault(answer)));
        if (_lapsed.Count > 0)
        {
            _reasons.Add($"Nobody has confirmed {Names.And(_lapsed)} for today's text of your files.");
        }

        if (snapshot.DefaultsOfTopics is { } defaults && OfDefaults(defaults, today) is { } hidden)
        {
            _reasons.Add(hidden);
            _lapsed.Add(ConfirmedValues.TopicSettings);
        }

        _reasons.AddRange(snapshot.Saved is { } saved ? OfNewZones(saved, today) : []);
    }

    private IEnumerable<string> OfCopies(UnknownEdits edits, WatchedParts watched, ImportAnswers answers)
    {
        if (edits.Files.Any(watched.RenderedFrom.Contains))
        {
            yield return "The gate reads only a rendered copy, so render it again.";
        }

        string[] copied = ["zones", "machines", "brokers", "zookeepers", "controllers", "topics"];
        if (suite is not null && copied.Where(key => OwnFilesReader.Has(answers, key)).ToList() is [_, ..] keys)
        {
            yield return $"Your answers in {suite.Place} ({string.Join(", ", keys)}) don't follow an edit, "
                + "so see that they still hold.";
        }
    }

    // A description prints what a topic inherits as if it were its own, and an answer usually repeats it, too.
    private string? OfDefaults(Dictionary<string, string> before, ImportResult today)
    {
        var topology = today.Topology;
        var now = ImportSnapshot.DefaultsOf(topology);
        var changes = LayoutFacts.Changes(before, now, LayoutFacts.PlacesOf(topology));
        var followers = topology.Topics.Select(topic => today.CopiedTopics.Contains(topic.Name) ? Following(topic) : topic);
        return changes.Count == 0 || today.CopiedTopics.Count == 0 || Survives(topology with { Topics = [.. followers] })
            ? null
            : $"{LayoutFacts.Tell(changes)} Your stored topics still have the old value, which holds only if "
                + "it is their own. Otherwise, correct them under topics in the suite, or in the saved description.";

        TopicLayout Following(TopicLayout topic)
        {
            var replicas = Math.Min(NewNumber(Mention.DefaultReplication, topic.Replication), topology.Brokers.Count());
            var inherited = KeyValuePair.Create(Mention.Unclean, before.GetValueOrDefault(Mention.Unclean, ""));
            return topic with
            {
                Replication = replicas,
                Placement = replicas == topic.Replication ? topic.Placement : null,
                MinInsyncReplicas = Math.Min(NewNumber(Mention.Minimum, topic.MinInsyncReplicas), replicas),
                Settings = topic.Settings.Except([inherited]).ToDictionary(),
            };
        }

        // A topic may have been corrected to any value that the default has had since.
        int NewNumber(string name, int own) =>
            (Numbers.Count(before.GetValueOrDefault(name)), Numbers.Count(now[name])) is ({ } old, { } value)
            && own >= Math.Min(old, value) && own <= Math.Max(old, value)
                ? value
                : own;
    }

    private IEnumerable<string> OfNewZones(Topology saved, ImportResult today)
    {
        var answers = today.Answers;

        // The answer zones may name a new zone, too, but says nothing about its site.
        var known = saved.Zones.Select(zone => zone.Name).Concat(SiteAnswers.Parse(answers.SameSite).SelectMany(site => site.Zones));
        var added = today.Topology.Zones.Select(zone => zone.Name).Except(known).ToList();
        if (gate.Unit == Unit.Domain && added.Count > 0 && answers.SameSite.Count > 0)
        {
            var zones = $"{Plurals.Noun(added.Count, "zone")} {Names.And(added)}";
            var share = Plurals.Agree(added.Count, "shares", "share");
            yield return answers.SameSite is [SiteAnswers.None]
                ? $"By the stored answer same-site, the new {zones} {share} a site with no other zone."
                : $"The stored answer same-site may not fit the new {zones}.";
        }
    }
}
