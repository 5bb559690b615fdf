using System.Text.RegularExpressions;

namespace KafkaChaos.Histories;

/// <summary>Which evidence a history has. Checks ask here, because only the reader knows the numbers of formats.</summary>
/// <remarks>
/// What older formats lack, by the first format that has it. The same holds for a recording of a later format that
/// leaves an optional field out. Evidence needs a property here only if its absence would otherwise prove something.
/// <list type="bullet">
/// <item>5: <c>exitCode</c> of an exit, <c>injector</c>, and <c>seen</c> and <c>remedy</c> of <c>run-ended</c>, which
/// <see cref="SentenceFields"/> reads from texts. Without <c>oomKilled</c> and <c>host-error</c>, the exit code alone decides. There is no
/// <c>wait-timed-out</c>. Without <c>release</c> lines, <c>software</c> passes and says that no log confirms the
/// version.</item>
/// <item>9: Kafka's internal topics, <c>waiting</c>, <c>node-error</c> and <c>log-cut</c>.</item>
/// <item>10: the events of services, load and data, and the fields <c>lostCreated</c>, <c>idle</c>, <c>prefilled</c>
/// and <c>eligible</c>.</item>
/// <item>11: <c>batch-read</c>, <c>serviceStep</c> and <c>fault-checked</c>. Before, a stalled or slow disk ended with
/// the first kill, stop, pause or power loss of its node.</item>
/// <item>12: <c>repeated-error</c>. Before, results quote only the errors of exits.</item>
/// <item>13: <c>leaders-elected</c>, <c>group-idle</c>, and the field <c>connections</c>.</item>
/// <item>14: <c>survey</c> and <c>metrics-compared</c>.</item>
/// <item>15: <c>service-sampled</c>, <c>service-absent</c>, <c>node-left-down</c>, and the fields <c>times</c> and
/// <c>records</c> of a service.</item>
/// <item>16: <c>twins-missing</c>, <c>start-deferred</c>, <c>start-completed</c>, <c>start-given-up</c>,
/// <c>voter-erased</c>, <c>quorum-split</c>, the subjects <c>znodes</c>, <c>session</c> and
/// <c>topic-after-rollback</c>, the field <c>keptRunning</c>, and the key <c>twin-of</c>.</item>
/// <item>17: the field <c>owner</c> of <c>group-changed</c>.</item>
/// <item>18: the signs <c>digest-mismatch</c> and <c>unmatched-commit</c>, and <c>missing</c> and <c>fromSnapshot</c>
/// of <c>quorum-read</c>.</item>
/// <item>19: <c>watches-restored</c>, <c>acls-read</c>, <c>idle-offset-committed</c> and
/// <c>idle-offset-read</c>.</item>
/// <item>20: the field <c>earlierSteps</c>. Format 21 adds no event.</item>
/// <item>22: <c>group-commit</c>, the field <c>commitInterval</c> of a client, and the direction
/// <c>connections-in</c>.</item>
/// <item>23: <c>moment-awaited</c>, <c>round-undone</c>, the field <c>asked</c> of <c>start-deferred</c>,
/// <c>limited</c> for a <c>heal</c>, and <c>acknowledged</c> and <c>czxid</c> for a znode that differs.</item>
/// <item>25: <c>untracked-writes</c>, and the field <c>unseenEnd</c>.</item>
/// <item>28: <c>work</c>, <c>own-topic-deleted</c>, the field <c>mzxid</c>, and the signs <c>catch-up-by-diff</c>,
/// <c>catch-up-by-truncation</c>, <c>catch-up-by-snapshot</c>, <c>snapshot-read</c> and <c>metadata-unwritable</c>.</item>
/// </list>
/// </remarks>
internal sealed class RecordedEvidence
{
    private readonly int _format;

    private RecordedEvidence(int format) => _format = format;

    /// <summary>All that this version records.</summary>
    public static RecordedEvidence All { get; } = new(HistoryFormat.Version);

    /// <summary>Whether it ends with a count of its lines.</summary>
    public bool LineCounts => _format >= 2;

    /// <summary>Whether it has the version that each node logged.</summary>
    public bool LoggedVersions => _format >= 5;

    /// <summary>Whether a team's own topics were polled, if the cluster was theirs.</summary>
    public bool TeamTopics => _format >= 6;

    /// <summary>Whether the times in which a node misled its observers were measured without a limit, too.</summary>
    public bool HealthTimes => _format >= 7;

    /// <summary>Whether a node's own limits can be told from the machine's.</summary>
    public bool NodeLimits => _format >= 10;

    /// <summary>Whether it can prove that something was at risk.</summary>
    public bool Exposure => _format >= 11;

    /// <summary>Whether lasting faults were checked again, and applied again to a node's new process.</summary>
    public bool FaultChecks => _format >= 11;

    /// <summary>Whether the run could have a quorum whose voters change.</summary>
    public bool DynamicQuorums => _format >= 16;

    /// <summary>Whether it says when a voter's metadata was erased.</summary>
    public bool ErasedVoters => _format >= 16;

    /// <summary>Whether the survey after a rollback created a topic.</summary>
    public bool TopicsAfterRollback => _format >= 16;

    /// <summary>Whether rehearsals and release scenarios did rounds of everyday work.</summary>
    public bool EverydayWork => _format >= 28;

    /// <summary>Whether it says how ZooKeeper's servers caught up.</summary>
    public bool CatchUps => _format >= 28;

    /// <summary>If a later version recorded it: its format and ours, in words. Else null.</summary>
    public string? NewerFormat => _format > HistoryFormat.Version
        ? $"it has format {_format}, and this version of KafkaChaos reads formats up to {HistoryFormat.Version}"
        : null;

    /// <param name="start">The history's first line; null if it has none.</param>
    public static RecordedEvidence Of(RunStarted? start) => start switch
    {
        { Format: { } format } => new(format),
        not null when FirstFormatRun.IsMatch($"{start.Run} {start.Tool}") => new(1),
        _ => All,
    };

    // KafkaChaos left the number out only in format 1, when all its runs had such an id and such a version.
    private static Regex FirstFormatRun => field ??= new(@"^[0-9a-f]{8} 0\.1\.0(\+[0-9a-f]{40})?$");
}
