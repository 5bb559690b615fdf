using System.Text;
using KafkaChaos.Clusters;
using KafkaChaos.Histories;
using KafkaChaos.Model;

namespace KafkaChaos.Workloads;

/// <summary>Records what one process of a verifiable consumer receives, and which partitions it has.</summary>
internal sealed class ConsumerReports : IClientReports
{
    // After each rebalance, a group may read some records again.
    private const int MaxReadsOfARecord = 10;

    // Changes of the assignment are objects in memory, unlike records.
    private const int MaxAssignments = 10_000;

    // A value begins with its producer and number. The rest is padding.
    private const int MaxIdentityLength = 64;

    private readonly string _member;
    private readonly ClientTask _task;
    private readonly Recorder _recorder;
    private readonly TopicLayout _topic;
    private readonly double _rate;
    private readonly Action<int, long> _reached;
    private readonly HashSet<PartitionReference> _assigned = [];
    private long _received;
    private long _polls;
    private int _assignments;

    /// <param name="stage">Of the run.</param>
    /// <param name="load">How it reads.</param>
    /// <param name="member">Its name in the history.</param>
    /// <param name="reached">Called with a partition that it read, and the next offset there.</param>
    public ConsumerReports(ClientStage stage, ConsumerLoad load, string member, Action<int, long> reached)
    {
        (_member, _recorder, _reached) = (member, stage.Recorder, reached);
        _topic = stage.Scenario.Topology.Topics.Single(topic => load.Reads(topic.Name));
        _rate = stage.Scenario.Load!.Producers.Sum(producer => producer.Writes(_topic.Name) ? Math.Ceiling(producer.Rate) : 0)
            + stage.Scenario.Steps.Sum(step => (step.Options as FaultOptions.NewRate)?.Rate ?? 0);
        _task = ClientTask.Of(stage.Access, load, _topic, member);
        Launch = ClientLaunches.Of(_task);
        _recorder.Record(_task.Started(member, _recorder.Now));
    }

    public ClientLaunch Launch { get; }

    public bool HasWorked => _received + _assignments > 0;

    public ReportUse Add(VerifiableLine line) => line.Kind switch
    {
        VerifiableKind.Received => Receive(line),
        VerifiableKind.Assigned => Change(AssignmentChange.Assigned, line.Partitions),
        VerifiableKind.Revoked => Change(AssignmentChange.Revoked, line.Partitions),
        VerifiableKind.Polled => ++_polls <= _received + 1 ? ReportUse.Routine : ReportUse.Noted,
        VerifiableKind.Committed when _task.CommitInterval is not null => Commit(line),
        VerifiableKind.Started or VerifiableKind.Committed or VerifiableKind.Other => ReportUse.Noted,
        _ => ReportUse.Foreign,
    };

    public void Fail(ProducerFailure failure, string reason) =>
        _recorder.Record(new ConsumerFailed(_member, reason) { At = _recorder.Now, Failure = failure });

    public void End()
    {
        if (_assigned.Count > 0)
        {
            Change(AssignmentChange.Lost, [.. _assigned]);
        }
    }

    private ReportUse Receive(VerifiableLine line)
    {
        if (line is not { Partition: { } partition, Offset: >= 0 and < long.MaxValue and { } offset }
            || !IsOfTopic(new(line.Topic ?? _topic.Name, partition)))
        {
            return ReportUse.Foreign;
        }

        if (++_received > MaxReadsOfARecord * _rate * (_recorder.Now.TotalSeconds + 1))
        {
            return ReportUse.Excess;
        }

        var text = line.Value ?? "";
        var value = RecordValue.Read(Encoding.ASCII.GetBytes(text, 0, Math.Min(text.Length, MaxIdentityLength)), _recorder.NumberedProducers);
        _recorder.Record(new ConsumedRecord(_member, _topic.Name, partition, offset, value?.Producer, value?.Sequence)
        {
            At = _recorder.Now,
        });
        _reached(partition, offset + 1);
        return ReportUse.Recorded;
    }

    private ReportUse Commit(VerifiableLine line)
    {
        _recorder.Record(GroupCommit.Of(_member, _task.Consumer!.Group!, line.Error, _recorder.Now));
        return ReportUse.Recorded;
    }

    private ReportUse Change(AssignmentChange change, IReadOnlyList<PartitionReference> partitions)
    {
        if (!partitions.All(IsOfTopic))
        {
            return ReportUse.Foreign;
        }

        if (++_assignments > MaxAssignments)
        {
            return ReportUse.Excess;
        }

        _assigned.ExceptWith(partitions);
        _assigned.UnionWith(change == AssignmentChange.Assigned ? partitions : []);
        _recorder.Record(new AssignmentChanged(_member, change, [.. partitions.Distinct()]) { At = _recorder.Now });
        return ReportUse.Noted;
    }

    private bool IsOfTopic(PartitionReference partition) =>
        partition.Topic == _topic.Name && partition.Partition >= 0 && partition.Partition < _topic.Partitions;
}
