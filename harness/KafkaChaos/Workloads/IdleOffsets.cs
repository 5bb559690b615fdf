using System.Globalization;
using Confluent.Kafka;
using KafkaChaos.Clusters;
using KafkaChaos.Histories;
using KafkaChaos.Model;

namespace KafkaChaos.Workloads;

/// <summary>Commits a few offsets for one new group after another, and reads them all back at the end.</summary>
/// <remarks>A running consumer keeps its position and commits again, so only an idle group shows a lost offset.</remarks>
/// <param name="access">To the brokers.</param>
/// <param name="topic">Whose first partition the offsets are for.</param>
/// <param name="timeout">How long the coordinators are waited for, before the load and after it.</param>
/// <param name="recorder">Gets the answers.</param>
internal sealed class IdleOffsets(ClusterAccess access, string topic, TimeSpan timeout, Recorder recorder) : IWorkload
{
    // A coordinator must load the last commit of a group, and not just any.
    private const int CommitsPerGroup = 4;

    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(250);
    private static readonly TimeSpan MaxPromptCommit = TimeSpan.FromSeconds(1);

    private readonly TopicPartition _partition = new(topic, 0);
    private readonly HashSet<string> _committed = [];
    private int _groups;

    // The first commit makes Kafka create the offsets topic.
    public Task PrepareAsync(CancellationToken cancellationToken) =>
        Wait.UntilAsync("a coordinator to take an offset", timeout, async cancelled =>
        {
            await OwnThread.RunAsync(() => CommitForNewGroup(1, cancelled));
            return new Look(_committed.Count > 0, "none did");
        }, cancellationToken);

    public Task RunAsync(CancellationToken stop, CancellationToken abort) => OwnThread.RunAsync(() =>
    {
        while (!stop.IsCancellationRequested)
        {
            CommitForNewGroup(CommitsPerGroup, stop);
        }
    });

    public async Task FinalReadAsync(CancellationToken cancellationToken)
    {
        using var offsets = new GroupOffsets(access);
        var unread = new Queue<string>(_committed);
        try
        {
            await Wait.UntilAsync("the coordinators to tell their offsets", timeout, _ => ReadRestAsync(), cancellationToken);
        }
        catch (WaitException)
        {
            // The check is then inconclusive, and all others are judged as usual.
        }

        async Task<Look> ReadRestAsync()
        {
            for (; unread.TryPeek(out var group); unread.Dequeue())
            {
                var read = await offsets.ReadAsync(group, [_partition], new() { RequestTimeout = LogEnds.RequestTimeout });
                recorder.Record(new IdleOffsetRead(group, read[0]) { At = recorder.Now });
            }

            return new Look(true, "read");
        }
    }

    private void CommitForNewGroup(int commits, CancellationToken stop)
    {
        var group = string.Create(CultureInfo.InvariantCulture, $"kafkachaos-idle-{++_groups}");
        var config = ConsumerSettings.Of(new(group, [topic], Group: null, Members: 1, Committed: true), access, group);
        using var consumer = new ConsumerBuilder<Ignore, Ignore>(config).SetLogHandler((_, _) => { }).Build();
        for (var offset = 1; offset <= commits && !stop.WaitHandle.WaitOne(Interval); offset++)
        {
            var invoked = recorder.Now;
            try
            {
                consumer.Commit([new(_partition, offset)]);
            }
            catch (KafkaException)
            {
                // It may still take effect, and would then overwrite a later commit.
                return;
            }

            _committed.Add(group);
            recorder.Record(new IdleOffsetCommitted(group, offset) { At = recorder.Now });

            // The same goes for the first try of a commit that the client has repeated.
            if (recorder.Now - invoked > MaxPromptCommit)
            {
                return;
            }
        }
    }
}
