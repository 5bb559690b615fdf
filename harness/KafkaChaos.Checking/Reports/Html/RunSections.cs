using System.Globalization;
using KafkaChaos.Checking;
using KafkaChaos.Histories;
using KafkaChaos.Model;
using KafkaChaos.Planning;

namespace KafkaChaos.Reports;

/// <summary>The parts of a run's page that only some runs have. Each is empty for the others.</summary>
internal static class RunSections
{
    private const int MaxServiceEvents = 40;
    private const int MaxTopicRows = 500;

    /// <summary>The events of a team's service from its first start on, and the link to its log.</summary>
    public static Document Service(Trial trial)
    {
        if (trial.Scenario.Service is not { } service || !trial.History.Of<ServiceProcess>().Any())
        {
            return new();
        }

        var events =
            from other in trial.History.Others
            let text = ServiceWords.Of(other.One) ?? OfCluster(other.One)
            where text is not null
            select new ListItem(text, Moment(other.One.At));
        return Section($"The service {service.Name}", new Document()
            .Details("its events", new Document().List(events.Take(MaxServiceEvents)))
            .Paragraph(new Phrase("Its log", Link: $"logs/services/{service.Name}.log")));
    }

    /// <summary>What became of each fault, and every stall with its causes.</summary>
    public static Document FaultsAndStalls(RunImpact? impact)
    {
        if (impact is null)
        {
            return new();
        }

        var faults = impact.Faults.Select(fault => new ListItem(fault.Outcome, $"Step {fault.Step}: {fault.Fault}"));
        var unasked = impact.Interventions.Select(done => new ListItem(done.Text, "Without a step"));
        ListItem[] loss = impact.LossCause is { } cause ? [new(cause, "Lost records")] : [];
        var stalls =
            from stall in impact.Stalls
            let when = $"{Durations.Seconds(stall.Length)} from {Durations.Seconds(stall.From)} on"
            select new ListItem(stall.Why, Names.Sentence($"{stall.Subject}: {when}"));
        var count = Plurals.Count(impact.Stalls.Count, "stall");
        var title = impact.Stalls.Count < RunImpact.MostStalls ? count : $"the longest {count}";
        return Section("Faults and stalls", new Document()
            .List([.. faults, .. unasked, .. loss])
            .Details($"{title}, and why", new Document().List(stalls)));
    }

    /// <summary>The times in which the cluster looked better than it was. Among the passed checks, nobody would see them.</summary>
    public static Document Health(Judgement judgement) => Section("Healthy but not working", new Document().List(
        from finding in judgement.Findings
        where finding is { Property: FalseHealth.Property or StaleLeader.Property, Verdict: Verdict.Passed }
        where finding.Figures is [{ Value: > 0 }, ..]
        select finding.Statement));

    /// <summary>The partitions of the team's own topics that lost records or stopped.</summary>
    public static Document Topics(History history)
    {
        var losses = history.Of<TopicTruncated>()
            .Select(loss => Row(loss.Topic, [loss.Partition], loss.Seen, $"lost records: {TopicOffsetsWords.Truncation(loss)}"));
        var outages =
            from outage in TopicOutage.All(history)
            let length = $"{Durations.Seconds(outage.Length)}{(outage.IsOver ? "" : ", until the end")}"
            select Row(outage.Topic, outage.Partitions, outage.Began.At, $"{TopicText.State(outage)} for {length}");
        var rows = losses.Concat(outages).ToList();
        return Section("Your topics", new Document()
            .Table(["Topic", "Partitions", "When", "What happened"], rows.Take(MaxTopicRows))
            .Paragraph(Phrase.Faint(rows.Count > MaxTopicRows ? $"{rows.Count - MaxTopicRows} more in history.jsonl" : null)));

        static Phrase[] Row(string topic, IEnumerable<int> partitions, TimeSpan at, string text) =>
            [topic, string.Join(", ", partitions), Moment(at), text];
    }

    /// <summary>A row for each alert, a column for each fault, and the alerts that can never fire.</summary>
    public static Document Alerts(Judgement judgement)
    {
        var told = judgement.Findings.Select(finding => finding.Alerts ?? []).Where(alerts => alerts.Count > 0).ToList();
        var dead = told.SelectMany(alerts => alerts).Where(alert => alert.Fate == AlertFate.Dead).ToList();
        var faults = told.FindAll(alerts => alerts[0].Fate != AlertFate.Dead);
        var rows =
            from name in faults.SelectMany(alerts => alerts).Select(alert => alert.Alert).Distinct()
            select (Phrase[])[name, .. faults.Select(alerts => Fate(alerts.FirstOrDefault(alert => alert.Alert == name)))];
        return Section("Alerts", new Document()
            .Table(["Alert", .. faults.Select(alerts => alerts[0].Fault ?? "without a fault")], rows)
            .Paragraph(dead.Count > 0 ? "These can't tell anything:" : null)
            .List(dead.Select(alert => new ListItem(alert.Why ?? "", alert.Alert))));
    }

    /// <summary>How long each node's disk took to sync a small write, beside the advice for hardware.</summary>
    public static Document Disks(History history, Topology topology)
    {
        var measured = history.Of<DiskMeasured>().Where(disk => disk.Sync is not null).ToLookup(disk => disk.Node);
        var rows =
            from node in topology.Nodes
            from sync in measured[node.Name].TakeLast(1).Select(disk => disk.Sync!.Value)
            let seen = string.Create(CultureInfo.InvariantCulture, $"{sync.TotalMilliseconds:0.0} ms")
            select new Phrase[] { node.Name, seen, sync <= HardwareAdvice.SlowestSync ? "" : "slower" };
        var disks = new Document()
            .Paragraph(
                "Each write of the quorum waits until a majority has synced it. "
                + $"A good disk needs {HardwareAdvice.SlowestSync.Milliseconds} ms or less. "
                + "The nodes of a run share this machine's disk, so measure your own servers with kafkachaos doctor.")
            .Table(["Node", "Seen", "Against the advice"], rows)
            .List(HardwareAdvice.Of(topology));
        return measured.Count == 0 ? new() : new Document().Details("disks: how long a small write takes", disks);
    }

    private static Document Section(string title, Document body) =>
        body.Blocks.Count == 0 ? body : new Document().Heading(title, level: 2).Append(body);

    // In these words, the page links it to the time axis.
    private static string Moment(TimeSpan at) => $"at {Durations.Tenths(at)}";

    private static string? OfCluster(HistoryEvent happened) =>
        happened is FaultRequested fault ? $"cluster: {StepWords.Of(fault.Fault)} {string.Join(", ", fault.Nodes)}" : null;

    private static string Fate(AlertOutcome? alert) => alert switch
    {
        null => "",
        { Fate: AlertFate.Fired } => string.Create(CultureInfo.InvariantCulture, $"after {alert.After:0.0} s"),
        { Fate: AlertFate.Silent } => $"silent: {alert.Why}",
        _ => "fired",
    };
}
