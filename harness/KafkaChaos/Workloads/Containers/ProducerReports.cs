using System.Globalization;
using KafkaChaos.Clusters;
using KafkaChaos.Histories;
using KafkaChaos.Model;

namespace KafkaChaos.Workloads;

/// <summary>Records the sends of one process of a verifiable producer.</summary>
/// <remarks>Its records are numbered over all partitions, from 0. One without a report was perhaps sent.</remarks>
internal sealed class ProducerReports : IClientReports
{
    private const int MaxErrorLength = 100;

    // A client may send in bursts, this much ahead of its schedule.
    private static readonly TimeSpan Burst = TimeSpan.FromSeconds(10);

    private readonly ProducerLoad _load;
    private readonly string _session;
    private readonly Recorder _recorder;
    private readonly TopicLayout _topic;
    private readonly string _prefix;
    private readonly double _rate;
    private readonly HashSet<long> _reported = [];
    private readonly TransactionReports? _transactions;

    // The ways from a record's number to its partition that no acknowledgement has contradicted.
    private readonly List<Func<long, int>> _routes = [];
    private readonly TimeSpan _launched;
    private TimeSpan _began;
    private long _highest = -1;
    private long? _sent;
    private bool _hasFailed;

    /// <param name="stage">Of the run.</param>
    /// <param name="load">How it writes.</param>
    /// <param name="session">Its name, with a number if it isn't the first process.</param>
    public ProducerReports(ClientStage stage, ProducerLoad load, string session)
    {
        (_load, _session, _recorder, _rate) = (load, session, stage.Recorder, Math.Ceiling(load.Rate));
        _topic = stage.Scenario.Topology.Topics.Single(topic => load.Writes(topic.Name));
        _prefix = _recorder.NumberProducer(session).ToString(CultureInfo.InvariantCulture);
        _transactions = load.TransactionRecords > 0 ? new(session, load.TransactionRecords, _recorder) : null;
        var (program, keys) = (load.Program!, JavaKeys.Count(_topic.Partitions));
        if (program.Library != ClientLibrary.Java)
        {
            _routes.Add(number => (int)(number % _topic.Partitions));
        }

        if (program.MayUseKeys)
        {
            _routes.Add(number => JavaKeys.PartitionOf(number % keys, _topic.Partitions));
        }

        var task = ClientTask.Of(stage.Access, load, _topic, _prefix);
        Launch = ClientLaunches.Of(task);
        _began = _launched = _recorder.Now;
        _recorder.Record(task.Started(session, _launched));
    }

    public ClientLaunch Launch { get; }

    public bool HasWorked { get; private set; }

    public ReportUse Add(VerifiableLine line)
    {
        switch (line.Kind)
        {
            case VerifiableKind.Started when _reported.Count == 0:
                _began = StartOf(line);
                return ReportUse.Noted;
            case VerifiableKind.Totals when line.Count >= 0:
                _sent = line.Count <= DueBy(_recorder.Now + Burst) ? line.Count : null;
                return _sent is null ? ReportUse.Excess : ReportUse.Noted;
            case VerifiableKind.Acknowledged or VerifiableKind.SendFailed:
                return AddOutcome(line);
            case VerifiableKind.TransactionEnding or VerifiableKind.TransactionEnded when _transactions is not null:
                return _transactions.Add(line);
            default:
                return line.Kind == VerifiableKind.Other ? ReportUse.Noted : ReportUse.Foreign;
        }
    }

    public void Fail(ProducerFailure failure, string reason)
    {
        _hasFailed = true;
        _recorder.Record(new ProducerFailed(_session, failure, reason) { At = _recorder.Now });
    }

    public void End()
    {
        var due = Math.Min(DueBy(_recorder.Now), _transactions?.MostSent ?? long.MaxValue);
        var sent = Math.Max(_highest + 1, _sent ?? due);
        var error = _sent is null ? SendOperation.CutOff : SendOperation.Unanswered;
        for (var number = 0L; number < sent; number++)
        {
            if (!_reported.Contains(number))
            {
                Record(number, Route(number), null, error);
            }
        }

        _transactions?.End(sent);
    }

    // A wrong clock must not make up a schedule of years.
    private TimeSpan StartOf(VerifiableLine line)
    {
        var now = _recorder.Now;
        var ago = DateTimeOffset.UtcNow.ToUnixTimeMilliseconds() - (double?)line.Timestamp;
        return ago >= 0 && ago <= (now - _launched).TotalMilliseconds ? now - TimeSpan.FromMilliseconds(ago.Value) : _launched;
    }

    private ReportUse AddOutcome(VerifiableLine line)
    {
        var isAcknowledged = line.Kind == VerifiableKind.Acknowledged;
        var isComplete = !isAcknowledged || line is { Partition: not null, Offset: not null };
        var isOfTopic = (line.Topic ?? _topic.Name) == _topic.Name && !(line.Partition >= _topic.Partitions);
        if (line.Numbered is not var (prefix, number) || prefix != _prefix || !isComplete || !isOfTopic)
        {
            return ReportUse.Foreign;
        }

        if (number > DueBy(_recorder.Now + Burst))
        {
            return ReportUse.Excess;
        }

        if (!_reported.Add(number))
        {
            return ReportUse.Foreign;
        }

        _highest = Math.Max(_highest, number);
        HasWorked |= isAcknowledged;
        if (line.Partition is { } partition)
        {
            _routes.RemoveAll(route => route(number) != partition);
        }

        var offset = isAcknowledged && line.Offset >= 0 && _load.Acks != Acks.None ? line.Offset : null;
        Record(number, line.Partition ?? Route(number), offset, offset is null ? ErrorOf(line) : null);
        return ReportUse.Recorded;
    }

    private string ErrorOf(VerifiableLine line) =>
        line.Kind == VerifiableKind.Acknowledged
            ? _load.Acks == Acks.None ? "acks=0: nothing is answered" : "acknowledged without an offset"
            : line.Error is { Length: > 0 } error ? error[..Math.Min(error.Length, MaxErrorLength)] : "no error named";

    // In the wrong partition, a record that arrived after all would look like one that nobody sent.
    private int Route(long number)
    {
        if (_routes.Count == 0 && !_hasFailed)
        {
            Fail(ProducerFailure.Fatal, $"it reported no partition for record {number}, and doesn't take its partitions in turn");
        }

        return _routes.Count > 0 ? _routes[0](number) : 0;
    }

    private void Record(long number, int partition, long? offset, string? error)
    {
        // No report says when a record was sent. Kafka's own tool sends it when the one before it is due.
        var turn = _load.Program!.MayUseKeys ? Math.Max(0, number - 1) : number;
        var (now, due) = (_recorder.Now, _began + TimeSpan.FromSeconds(turn / _rate));
        var scheduled = due < now ? due : now;
        _recorder.Record(new RecordOrigin(null, _session, _topic.Name, partition), new RecordFields
        {
            Sequence = number,
            Transaction = _transactions?.NumberOf(number),
            Scheduled = scheduled,
            Invoked = _transactions?.Opened > scheduled ? _transactions.Opened : scheduled,
            Outcome = offset is null ? Outcome.Unknown : Outcome.Ok,
            Offset = offset,
            Error = error,
            At = now,
        });
    }

    private long DueBy(TimeSpan at) => (long)Math.Ceiling((at - _began).TotalSeconds * _rate) + 1;
}
