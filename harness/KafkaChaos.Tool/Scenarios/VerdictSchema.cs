using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.Json.Schema;
using KafkaChaos.Checking;

namespace KafkaChaos.Tool;

/// <summary>The JSON schema (draft 7) of <c>verdict.json</c>. Made from what the file is written from. A later version may add members, which it allows.</summary>
internal static class VerdictSchema
{
    public const string FileName = "verdict.schema.json";

    private static readonly JsonSerializerOptions Format = new() { WriteIndented = true, NewLine = "\n", Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping };

    private static readonly Dictionary<string, string> Meanings = new()
    {
        ["Judgement.format"] = "Number of this format. It grows if an older reader would misread the file.",
        ["Judgement.verdict"] = "The most severe of the findings.",
        ["Judgement.run"] = "The run's id.",
        ["Judgement.scenario"] = "The scenario's name.",
        ["Judgement.question"] = "What the run was to answer.",
        ["Judgement.findings"] = "One or more for each check.",
        ["Judgement.derivations"] = "How KafkaChaos derived the limits that the scenario leaves out.",
        ["Judgement.notChecked"] = "What the verdict says nothing about.",
        ["Judgement.restsOn"] = "What makes the times shorter than with stock settings: a tuned client, or shortened timeouts.",
        ["Judgement.impact"] = "What clients suffered, whatever the verdict. Times are in nanoseconds.",
        ["RunImpact.acknowledgedRecords"] = "How many records Kafka acknowledged.",
        ["RunImpact.lostRecords"] = "How many of them are proven to be gone. Null if that is unknown.",
        ["RunImpact.unreadRecords"] = "How many of them could not be read, although nothing shows that they are gone.",
        ["RunImpact.longestWriteStall"] = "The longest time without an acknowledgement from a partition.",
        ["RunImpact.longestReadStall"] = "The longest time for which an acknowledged record waited for a consumer.",
        ["RunImpact.quorumOutage"] = "The longest time without a write of the quorum, if it was longer than an election.",
        ["RunImpact.longestConsumerGap"] = "The longest time in which a group got no record. Null if none had to wait.",
        ["RunImpact.starvedConsumer"] = "Who had that gap.",
        ["RunImpact.longestPartitionGap"] = "The longest gap of a reader in a partition that had an outage of writing.",
        ["PartitionGap.consumer"] = "A group, or a consumer without one.",
        ["PartitionGap.partition"] = "Such as orders/0.",
        ["PartitionGap.length"] = "How long it got no record from there.",
        ["RunImpact.recordsReadAgain"] = "How often consumers got a record again after they had gone back.",
        ["RunImpact.failedClients"] = "The producers and consumers of which a client failed for good.",
        ["RunImpact.stalledTime"] = "The sum of all stalls, of every client and partition.",
        ["RunImpact.unexplainedTime"] = "The part of that for which the history shows no cause.",
        ["RunImpact.unexplainedRecords"] = "The lost records for which the history shows no cause.",
        ["RunImpact.lossCause"] = "Why records were lost.",
        ["RunImpact.remedy"] = "A change that would have avoided the damage.",
        ["RunImpact.stalls"] = "Up to 200 stalls that are outages or longer than a second, the longest first.",
        ["RunImpact.faults"] = "What became of each fault.",
        ["RunImpact.interventions"] = "What KafkaChaos did although no step asked for it, in order.",
        ["Intervention.kind"] = "What it did.",
        ["Intervention.at"] = "Since the run began.",
        ["Intervention.subjects"] = "The nodes or the client that it did this to.",
        ["Intervention.text"] = "The same in sentences.",
        ["Intervention.isWorkaround"] = "Whether a node could not go on by itself.",
        ["Intervention.exits"] = "The exits after which it started a node again.",
        ["NodeExit.at"] = "Since the run began.",
        ["NodeExit.exitCode"] = "Null if it is not known.",
        ["NodeExit.error"] = "The exception or error in the node's log. Null if it logged none.",
        ["StallResult.kind"] = "For what the client waited.",
        ["StallResult.client"] = "A producer, a group, a consumer without one, or the quorum probe.",
        ["StallResult.partition"] = "Such as orders/0. Null for the quorum.",
        ["StallResult.from"] = "Since the run began.",
        ["StallResult.length"] = "How long it waited.",
        ["StallResult.why"] = "The main causes with their times.",
        ["StallResult.isOpen"] = "Whether it lasted to the end of the load.",
        ["StallResult.ordinaryFailover"] = "How long an ordinary failover may stall this client.",
        ["StallResult.isDamage"] = "Whether it was longer than that, or lasted until an undo.",
        ["StallResult.unexplained"] = "The part of it for which the history shows no cause.",
        ["StallResult.causes"] = "Every cause. With unexplained, they add up to the length.",
        ["StallCause.length"] = "How much of the stall it explains.",
        ["StallCause.text"] = "The node or link that was in the way, and the faults that were on it.",
        ["RunImpact.areStallsIntended"] = "True if the scenario tests a release, so that its stalls are no damage.",
        ["RunImpact.isQuorumOnly"] = "True if the cluster has no brokers, and so no records.",
        ["RunImpact.service"] = "What the scenario's service did with its inputs.",
        ["ServiceResult.name"] = "As its scenario calls it.",
        ["ServiceResult.accepted"] = "Inputs that Kafka acknowledged, or that got a 2xx.",
        ["ServiceResult.refused"] = "Inputs that got an error or no answer.",
        ["ServiceResult.unanswered"] = "Those of the refused that got no answer at all.",
        ["ServiceResult.lost"] = "Accepted inputs that it has gone past without an output; absent if unknown.",
        ["ServiceResult.stuck"] = "Accepted inputs that it had not got to at the end.",
        ["ServiceResult.late"] = "Inputs that arrived after too long a pause of its own.",
        ["ServiceResult.duplicated"] = "Inputs that it passed on more than once; absent if unknown.",
        ["ServiceResult.diverted"] = "Inputs that reached another output than the usual ones, such as dead letters.",
        ["ServiceResult.longestWait"] = "The longest time from an input to its output, in nanoseconds.",
        ["ServiceResult.ownPause"] = "The longest wait beyond the outages, in nanoseconds.",
        ["ServiceResult.exits"] = "How often it ended by itself.",
        ["ServiceResult.restarts"] = "How often it started again after that.",
        ["ServiceResult.slowestAnswer"] = "The longest wait of an HTTP request, in nanoseconds.",
        ["FaultResult.step"] = "From 1.",
        ["FaultResult.fault"] = "The fault and its nodes.",
        ["FaultResult.outcome"] = "What it cost, and how it ended.",
        ["FaultResult.causedDamage"] = "Whether it took records, or had a part in an outage.",
        ["FaultResult.acknowledgedBefore"] = "Of a power failure: how many records had been acknowledged by then.",
        ["Judgement.leftOut"] = "Names the steps that the run never took. Absent before format 21.",
        ["Judgement.outage"] = "Says that the quorum was lost, or that clients waited for an undo or for too long.",
        ["Judgement.outageCause"] = "Why, if the history shows it.",
        ["Judgement.workaround"] = "Says which nodes KafkaChaos had to restart because they exited or hung, and with which errors.",
        ["Judgement.summary"] = "The story that the terminal and every report tell. Absent before format 12.",
        ["RunSummary.sentence"] = "What came of the run.",
        ["RunSummary.why"] = "The main cause, in brief. Null if nothing went wrong, or nothing shows why.",
        ["RunSummary.remedy"] = "What to do. Null if there is nothing to do.",
        ["RunSummary.check"] = "The check that the sentence is about. Null if all passed.",
        ["RunSummary.steps"] = "The steps whose faults the why rests on, from 1.",
        ["RunSummary.timeline"] = "Up to 8 events that matter most, in order.",
        ["TimelineEntry.at"] = "Nanoseconds since the run began. A fault has the time of its effect, to within a second.",
        ["TimelineEntry.text"] = "What happened.",
        ["TimelineEntry.rank"] = "From 0. A report with little room leaves out the highest first.",
        ["Finding.reasonCode"] =
            "checker-error, guarantee-broken, host-overloaded, known-defect, lucky-kill, node-down or start-refused. "
            + "Absent for any other cause.",
        ["Finding.property"] = "The check, as docs/checks.md names it.",
        ["Finding.verdict"] = "Its result.",
        ["Finding.statement"] = "What it saw, in full, as --verbose and the page show it.",
        ["Finding.measured"] = "What was measured against which limit.",
        ["Finding.nodes"] = "Nodes that it is about.",
        ["Finding.partitions"] = "Partitions that it is about, such as orders/0.",
        ["Finding.clients"] = "Producers and consumers that it is about.",
        ["Finding.cause"] = "Why it is so. Absent if the cause is not known.",
        ["Finding.remedy"] = "What to do about it.",
        ["Finding.note"] = "What a person must be told even if it passed.",
        ["Finding.notTested"] = "True if nothing was at risk. The verdict is then inconclusive if the scenario asked for the test, and else passed.",
        ["Finding.alerts"] = "What Prometheus' alerts did for one fault, or before the first.",
        ["Finding.figures"] = "Numbers, for programs.",
        ["Finding.evidence"] = "Up to 32 examples.",
        ["AlertOutcome.alert"] = "Its name.",
        ["AlertOutcome.fate"] = "fired; silent, although what it watches for was there; unexplained: it fired without a fault; or dead: it can never fire, or always does.",
        ["AlertOutcome.fault"] = "The step and what it did. Null if there was none.",
        ["AlertOutcome.after"] = "Seconds from the fault until it fired.",
        ["AlertOutcome.why"] = "What a silent one missed, or what is wrong with a dead one.",
        ["Measure.seen"] = "The measured value.",
        ["Measure.expected"] = "How it must compare with the limit.",
        ["Measure.limit"] = "The limit.",
        ["Measure.unit"] = "Of both values.",
        ["Figure.name"] = "Unique in its finding.",
        ["Figure.id"] = "What is measured, such as write-pause. It never changes, and several figures of a finding can share it.",
        ["Figure.value"] = "The number.",
        ["Figure.unit"] = "Such as s, ms or records.",
        ["Evidence.at"] = "Nanoseconds since the run began; null if it belongs to no moment.",
        ["Evidence.source"] = "Where it comes from.",
        ["Evidence.text"] = "What it says.",
        ["Evidence.lines"] = "Lines of history.jsonl that show it, from 1.",
        ["Evidence.fault"] = "The faults in effect at that time.",
    };

    public static string Text { get; } = Write();

    private static string Write()
    {
        var made = VerdictFile.Options.GetJsonSchemaAsNode(typeof(Judgement), new JsonSchemaExporterOptions { TreatNullObliviousAsNonNullable = true, TransformSchemaNode = Described });
        var schema = new JsonObject
        {
            ["$schema"] = "http://json-schema.org/draft-07/schema#",
            ["$comment"] = "Generated from the verdict's types by ./kafkachaos schema --write; a test compares.",
            ["title"] = "A verdict of KafkaChaos (verdict.json)",
        };
        foreach (var (key, value) in made.AsObject())
        {
            schema[key] = value?.DeepClone();
        }

        return schema.ToJsonString(Format) + "\n";
    }

    private static JsonObject Described(JsonSchemaExporterContext context, JsonNode node)
    {
        // Times have a converter of their own, of which the exporter knows nothing.
        var type = Nullable.GetUnderlyingType(context.TypeInfo.Type) ?? context.TypeInfo.Type;
        var schema = type != typeof(TimeSpan) ? node as JsonObject ?? []
            : new JsonObject { ["type"] = type == context.TypeInfo.Type ? "integer" : new JsonArray("integer", "null") };
        if (context.PropertyInfo is { } property)
        {
            schema.Insert(0, "description", Meanings[$"{property.DeclaringType.Name}.{property.Name}"]);
        }

        return schema;
    }
}
