using System.IO.Compression;
using System.Text.RegularExpressions;
using KafkaChaos.Checking;
using KafkaChaos.Histories;
using KafkaChaos.Model;

namespace KafkaChaos.Tests.Outages;

/// <summary>Changes a stored run in ways that can't matter. It reads the events itself, and not the ledger.</summary>
/// <remarks>New steps go to the end of the scenario, because the numbers of the others seed random targets.</remarks>
internal static class HarmlessChanges
{
    private static readonly TimeSpan Tick = TimeSpan.FromTicks(1);
    private static readonly FaultOptions.Slowness OneMillisecond = new(null, TimeSpan.FromMilliseconds(1), null, null, null);

    /// <summary>Whether a heal at the end of this time could end more than a new delay.</summary>
    public static bool HasNetworkFault(History history, string node, Span time)
    {
        var requests = history.Of<FaultRequested>()
            .Where(request => request.Fault is Fault.Isolate or Fault.Slow or Fault.Heal && request.Nodes.Contains(node));
        var lastHeal = history.Of<FaultApplied>()
            .LastOrDefault(heal => heal.Fault == Fault.Heal && heal.Node == node && heal.At < time.From);
        return requests.Any(request => request.At <= time.To && !(request.At <= lastHeal?.At));
    }

    /// <summary>Makes a node's network 1 ms slower for a time.</summary>
    public static RecordedRun WithDelay(RecordedRun run, string node, Span time)
    {
        var slow = run.Scenario.Steps.Count;
        var events = run.History.Events.ToList();
        AddStep(slow, Fault.Slow, time.From);
        AddStep(slow + 1, Fault.Heal, time.To);
        Insert(events, new FaultChecked(slow, Fault.Slow, node, "") { At = time.To - Tick, Holds = true, Last = true });
        return With(run, events, [StepOn(node, Fault.Slow) with { Options = OneMillisecond }, StepOn(node, Fault.Heal)]);

        void AddStep(int step, Fault fault, TimeSpan at)
        {
            var effect = new FaultApplied(step, fault, node, at, at, at, "") { At = at };
            Insert(events, new FaultRequested(step, fault, [node], "", "") { At = at });
            Insert(events, effect with { Packets = 10, Delayed = 10, Undelayed = 0, Remains = [] });
        }
    }

    /// <summary>Replaces an undo of several nodes by one request for each, at the same moment.</summary>
    public static RecordedRun WithSplitUndo(RecordedRun run, FaultRequested undo)
    {
        var steps = run.Scenario.Steps.ToList();
        var stepOf = undo.Nodes.ToDictionary(node => node, _ => undo.Step);

        // The undos at the end of a run, and the starts within a restart, have no step of their own.
        if (steps.ElementAtOrDefault(undo.Step)?.Fault == undo.Fault)
        {
            steps[undo.Step] = steps[undo.Step] with { Target = new Target.Nodes([undo.Nodes[0]]) };
            foreach (var node in undo.Nodes.Skip(1))
            {
                stepOf[node] = steps.Count;
                steps.Add(StepOn(node, undo.Fault));
            }
        }

        var events = run.History.Events.SelectMany(Split).ToList();
        return With(run with { Scenario = run.Scenario with { Steps = steps } }, events, []);

        IEnumerable<HistoryEvent> Split(HistoryEvent recorded) => recorded switch
        {
            FaultRequested request when request == undo =>
                undo.Nodes.Select(node => undo with { Step = stepOf[node], Nodes = [node] }),
            FaultApplied effect => [effect with { Step = NewStep(effect.Step, effect.Node) }],
            FaultFailed failure => [failure with { Step = NewStep(failure.Step, failure.Node) }],
            FaultEvidence evidence => [evidence with { Step = NewStep(evidence.Step, evidence.Node) }],
            _ => [recorded],
        };

        int NewStep(int step, string node) => step == undo.Step ? stepOf.GetValueOrDefault(node, step) : step;
    }

    /// <summary>Renames the zones, and the nodes that are not named after their ids. That also changes their order.</summary>
    public static async Task<RecordedRun> RenamedAsync(string history, Topology topology, Random random)
    {
        var names = topology.Zones.ToDictionary(zone => zone.Name, _ => NewName());
        foreach (var node in topology.Nodes)
        {
            var inNewZone = Regex.Replace(node.Name, $@"-{Regex.Escape(node.Zone)}(?=-\d+$)", $"-{names[node.Zone]}");
            var isNamedAfterItsId = Regex.IsMatch(node.Name, @"^(kafka|zookeeper|controller|combined)-\d+$");
            names[node.Name] = inNewZone != node.Name || isNamedAfterItsId ? inNewZone : NewName();
        }

        var nodes = string.Join('|', topology.Nodes.Select(node => Regex.Escape(node.Name)));
        var zones = string.Join('|', topology.Zones.Select(zone => Regex.Escape(zone.Name)));
        var folder = Directory.CreateTempSubdirectory("kafkachaos-renamed-");
        try
        {
            foreach (var file in Directory.GetFiles(Path.GetDirectoryName(history)!, "*.yaml"))
            {
                await CopyAsync(file, Path.GetFileName(file), $@"(?<![\w./-])({nodes}|{zones})(?![\w.-])");
            }

            await CopyAsync(history, "history.jsonl", $@"(?<![\w-])({nodes})(?![\w-])|(?<="")({zones})(?=""[^:])");
            return await RecordedRun.ReadAsync(folder.FullName, CancellationToken.None);
        }
        finally
        {
            folder.Delete(recursive: true);
        }

        string NewName() => random.GetString("abcdefghijklmnopqrstuvwxyz", 7);

        async Task CopyAsync(string source, string file, string oldNames)
        {
            await using var stored = File.OpenRead(source);
            var isPacked = Path.GetExtension(source) == ".gz";
            using var reader = new StreamReader(isPacked ? new GZipStream(stored, CompressionMode.Decompress) : stored);
            var text = Regex.Replace(await reader.ReadToEndAsync(), oldNames, name => names[name.Value]);
            await File.WriteAllTextAsync(Path.Combine(folder.FullName, file), text);
        }
    }

    private static Step StepOn(string node, Fault fault) => new(null, TimeSpan.Zero, fault, new Target.Nodes([node]));

    private static void Insert(List<HistoryEvent> events, HistoryEvent added) =>
        events.Insert(events.FindIndex(recorded => recorded.At > added.At), added);

    private static RecordedRun With(RecordedRun run, List<HistoryEvent> events, Step[] moreSteps)
    {
        // A real run asks the kernel after each step whether the node's other faults still hold.
        var checks =
            from fault in events.OfType<FaultApplied>()
            where moreSteps.Length > 0 && FaultKind.Of(fault.Fault).IsRechecked
            from later in events.OfType<FaultRequested>()
            where later.At > fault.At && later.Nodes.Contains(fault.Node)
            select new FaultChecked(fault.Step, fault.Fault, fault.Node, "") { At = later.At, Holds = true };
        checks.ToList().ForEach(check => Insert(events, check));

        // The lines that count the other lines are written anew.
        var history = new History(events.Where(recorded => recorded is not Contents));
        return run with
        {
            Scenario = run.Scenario with { Steps = [.. run.Scenario.Steps, .. moreSteps] },
            History = events.Exists(recorded => recorded is Contents) ? history.EndedBy() : history,
        };
    }
}
