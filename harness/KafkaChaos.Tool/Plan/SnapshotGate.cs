using KafkaChaos.Importing;

namespace KafkaChaos.Tool;

/// <summary>Withdraws a gate's yes that rests on an answer or a saved copy whose question has changed.</summary>
/// <param name="snapshot">As <c>init</c> wrote it.</param>
/// <param name="unit">What may be lost.</param>
/// <param name="acks">Of the producers.</param>
/// <param name="accepted">The harms that don't count.</param>
internal sealed class SnapshotGate(ImportSnapshot snapshot, Unit unit, TopicAcks acks, IReadOnlyList<AcceptedHarm> accepted)
{
    private const string Minimum = "min.insync.replicas";
    private const string Replication = "default.replication.factor";
    private const string Unclean = "unclean.leader.election.enable";

    /// <summary>The file and the line of the stored answers; null if no suite was planned.</summary>
    public string? Suite { get; init; }

    /// <param name="demand">For today's files with the stored answers, or for the snapshot itself.</param>
    /// <param name="today">Null if the snapshot itself was planned.</param>
    public SurvivalDemand Decide(SurvivalDemand demand, ImportResult? today)
    {
        List<string> moved = today is null ? [] : [.. OfMovedNodes(today)];
        if (demand.Answer != Answer.Yes)
        {
            return demand with { Reasons = [.. demand.Reasons, .. moved] };
        }

        List<string> hidden = [.. today is null ? OfSnapshotItself() : OfFiles(today), .. moved];
        return hidden.Count == 0
            ? demand with { Caveats = [.. demand.Caveats, .. today is null ? [] : OfOwnSettings(today)] }
            : new(Answer.Conditional, hidden) { Next = $"Next, check that, and accept it {snapshot.HowToAccept}" };
    }

    private static Dictionary<string, string> DefaultsOf(Topology topology)
    {
        var stated = topology.Kafka?.Settings ?? new Dictionary<string, string>();
        var ofControllers = topology.Kafka is { HasEligibleLeaders: true, ControllerMinimum: { } own } ? $"{own}" : null;
        return new()
        {
            [Minimum] = ofControllers ?? stated.GetValueOrDefault(Minimum, "1"),
            [Replication] = stated.GetValueOrDefault(Replication, "1"),
            [Unclean] = stated.GetValueOrDefault(Unclean, "false"),
        };
    }

    private bool Survives(Topology topology) =>
        new ImportGate(unit, acks, accepted).DemandOf(topology).Answer == Answer.Yes;

    private IEnumerable<string> OfSnapshotItself()
    {
        if (snapshot.Import() is not { } today)
        {
            return [$"The files of {snapshot.File.Path} can no longer be imported."];
        }

        var changes = snapshot.ChangesIn(today.Topology, onlyDeciding: true);
        return changes.Count > 0 && !Survives(today.Topology)
            ? [$"The snapshot is outdated. {LayoutFacts.Tell(changes)}"]
            : OfFiles(today);
    }

    private IEnumerable<string> OfFiles(ImportResult today) =>
    [
        .. snapshot.Saved is { } saved ? OfDefaults(saved, today).Concat(OfNewZones(saved, today)) : [],
        .. OfNewStorage(today),
        .. OfNewQuestions(today),
        .. OfLoosePods(today),
        .. OfRenderedCopy(today),
    ];

    // A description prints what a topic inherits as if it were its own, and an answer usually repeats it, too.
    private IEnumerable<string> OfDefaults(Topology saved, ImportResult today)
    {
        var topology = today.Topology;
        var (before, now) = (DefaultsOf(saved), DefaultsOf(topology));
        var changes = LayoutFacts.Changes(before, now, LayoutFacts.PlacesOf(topology));
        var followers = topology.Topics.Select(topic => today.CopiedTopics.Contains(topic.Name) ? Following(topic) : topic);
        if (changes.Count > 0 && !Survives(topology with { Topics = [.. followers] }))
        {
            yield return $"{LayoutFacts.Tell(changes)} Your stored topics still have the old value, which holds only if "
                + "it is their own. Otherwise, correct them under topics in the suite, or in the saved description.";
        }

        TopicLayout Following(TopicLayout topic)
        {
            var replicas = Math.Min(NewNumber(Replication, topic.Replication), topology.Brokers.Count());
            var inherited = KeyValuePair.Create(Unclean, before[Unclean]);
            return topic with
            {
                Replication = replicas,
                Placement = replicas == topic.Replication ? topic.Placement : null,
                MinInsyncReplicas = Math.Min(NewMinimum(topic.MinInsyncReplicas), replicas),
                Settings = topic.Settings.Except([inherited]).ToDictionary(),
            };
        }

        int NewNumber(string name, int own) => $"{own}" == before[name] && int.TryParse(now[name], out var value) ? value : own;

        // After a change that was accepted, a topic that inherits no longer has the snapshot's value.
        int NewMinimum(int own) => Numbers.Count(now[Minimum]) is { } lower && lower < Numbers.Count(before[Minimum])
            ? Math.Min(lower, own)
            : NewNumber(Minimum, own);
    }

    // An accepted change leaves the stored topics as they are, so each yes says what it takes from them on trust.
    private IEnumerable<string> OfOwnSettings(ImportResult today)
    {
        var topology = today.Topology;
        var defaults = DefaultsOf(topology);
        var lowest = Numbers.Count(defaults[Minimum]) ?? 1;
        (string Setting, Func<TopicLayout, TopicLayout> Inherit)[] settings =
        [
            (Minimum, topic => topic.MinInsyncReplicas > lowest ? topic with { MinInsyncReplicas = lowest } : topic),
            (Unclean, topic => defaults[Unclean] == "true" && topic.Settings.ContainsKey(Unclean)
                ? topic with { Settings = topic.Settings.Where(own => own.Key != Unclean).ToDictionary() }
                : topic),
        ];
        foreach (var (setting, inherit) in settings)
        {
            var topics = topology.Topics.Select(topic => today.CopiedTopics.Contains(topic.Name) ? inherit(topic) : topic).ToList();
            var names = topics.Except(topology.Topics).Select(topic => topic.Name).ToList();
            if (names.Count > 0 && !Survives(topology with { Topics = topics }))
            {
                var source = today.Origins[DecidingNames.OfSetting(setting)].Source;
                yield return $"That holds only if {Names.Some(names)} {Plurals.Agree(names.Count, "has", "have")} "
                    + $"{setting} as a topic setting, which the gate takes from your stored topics. "
                    + $"The brokers have {defaults[setting]} ({source}).";
            }
        }
    }

    // An answer that was edited after the snapshot was given for today's files.
    private IEnumerable<string> OfMovedNodes(ImportResult today)
    {
        var moves = snapshot.ZonesOfFiles
            .Select(node => (Name: node.Key, From: node.Value, To: today.ZonesOfFiles.GetValueOrDefault(node.Key, node.Value)))
            .Where(node => node.From != node.To)
            .Select(node => $"{node.Name} went from zone {node.From} to {node.To ?? "none"}")
            .ToList();
        if (moves.Count > 0 && unit != Unit.Machine && today.Answers.Zones.SequenceEqual(snapshot.Source.Answers.Zones))
        {
            yield return $"In your files, {Names.Some(moves)}. The stored answer zones in {Suite} did not change, "
                + "so edit it if it no longer says where the nodes are.";
        }
    }

    private IEnumerable<string> OfNewQuestions(ImportResult today)
    {
        var answers = snapshot.Source.Answers;
        if (snapshot.Open is not { } wasOpen || today.TryWith(answers.OnlyChoice()) is not { } bare)
        {
            yield break;
        }

        var opened = SurvivalDemand.UnknownFor(bare.Topology, unit) & ~wasOpen;
        if (opened == Deciding.None)
        {
            yield break;
        }

        // An answer that came after the snapshot was given for today's question.
        var hidden = opened & ~(today.TryWith(answers)?.Topology.UnknownValues ?? opened);
        if (hidden != Deciding.None)
        {
            var causes = bare.Remarks.Where(remark => remark.IsUnconfirmed && remark.About.HasAny(hidden));
            var places = snapshot.PlacesOf(hidden);
            var where = places.Count == 0 ? "" : $", as {Names.And(places)} did";
            var what = $"Your files no longer settle the {Names.And(hidden.Names())}{where}. Only a stored answer does.";
            yield return Checking.FactText.Sentences([what, .. causes.Select(remark => remark.Text)]);
        }
    }

    private IEnumerable<string> OfNewZones(Topology saved, ImportResult today)
    {
        var answers = today.Answers;

        // The answer zones may name a new zone, too, but says nothing about its site.
        var known = saved.Zones.Select(zone => zone.Name).Concat(answers.SameSite.SelectMany(site => site.Split(',')));
        var added = today.Topology.Zones.Select(zone => zone.Name).Except(known).ToList();
        if (unit == Unit.Domain && added.Count > 0 && answers.SameSite.Count > 0)
        {
            var zones = $"{Plurals.Noun(added.Count, "zone")} {Names.And(added)}";
            var share = Plurals.Agree(added.Count, "shares", "share");
            yield return answers.SameSite is [SiteAnswers.None]
                ? $"By the stored answer same-site, the new {zones} {share} a site with no other zone."
                : $"The stored answer same-site may not fit the new {zones}.";
        }
    }

    // A possible loss that was accepted for another reason would hide this one.
    private IEnumerable<string> OfNewStorage(ImportResult today)
    {
        var now = new VolatileData(today.Topology);
        return snapshot.Saved is { } saved && now.IsWorseThan(new(saved))
            ? [.. now.Warnings, .. now.Caveats, "That storage is new."]
            : [];
    }

    // A rule without minDomains needs the answer about zones, too, so its loss opens no new question.
    private IEnumerable<string> OfLoosePods(ImportResult today)
    {
        var loosened = today.LooseSets.Except(snapshot.LooseSets).ToList();
        if (unit != Unit.Machine && snapshot.Open is not null && today.LoosePods is not null && loosened.Count > 0)
        {
            yield return $"No rule spreads the pods of {Names.And(loosened)} over the zones, and that is new.";
        }
    }

    private IEnumerable<string> OfRenderedCopy(ImportResult today) => snapshot.ChangedInputs(today) is [_, ..] changed
        ? [$"{Names.Some(changed)} changed, and the gate reads only a rendered copy. Render it again."]
        : [];
}
