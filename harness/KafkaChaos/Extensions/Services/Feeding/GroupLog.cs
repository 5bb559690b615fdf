using System.Collections.Concurrent;
using System.Text;
using KafkaChaos.Histories;
using KafkaChaos.Probing;

namespace KafkaChaos.Extensions.Services;

/// <summary>Records commits and members from the records of <c>__consumer_offsets</c>.</summary>
/// <remarks>Unlike a poll, this misses no commit, and needs neither the group's name nor a live coordinator.</remarks>
/// <param name="ownGroups">Those of the scenario's consumers, which are left out.</param>
/// <param name="recorder">Gets each change.</param>
internal sealed class GroupLog(IReadOnlyCollection<string> ownGroups, Recorder recorder)
{
    private const short LegacyCommit = 0;
    private const short Commit = 1;
    private const short ClassicGroup = 2;
    private const short ConsumerMember = 5;
    private const short FirstFlexibleVersion = 4;

    private readonly ConcurrentDictionary<(string Group, string Topic, int Partition), long> _offsets = [];
    private readonly ConcurrentDictionary<string, string> _firstGroups = [];
    private readonly Dictionary<string, HashSet<string>> _members = [];

    /// <param name="group">Null for the first that has committed an offset of the topic.</param>
    public long? OffsetOf(string? group, string topic, int partition) =>
        _offsets.TryGetValue((group ?? _firstGroups.GetValueOrDefault(topic, ""), topic, partition), out var offset)
            ? offset
            : null;

    /// <param name="key">Begins with the record's type.</param>
    /// <param name="value">Null if the key was deleted.</param>
    public void Add(byte[] key, byte[]? value)
    {
        var names = new KafkaReader(key, "a key of __consumer_offsets");
        var type = names.Int16();
        if (type is not (LegacyCommit or Commit or ClassicGroup or ConsumerMember) || Text(names) is not { } group
            || ownGroups.Contains(group))
        {
            return;
        }

        var content = value is null ? null : new KafkaReader(value, "a value of __consumer_offsets");
        var isFlexible = content?.Int16() >= FirstFlexibleVersion;
        if (type == ConsumerMember)
        {
            SetMember(group, Text(names)!, content is not null);
        }
        else if (type == ClassicGroup)
        {
            SetMember(group, "", content is not null && HasLeader(content, isFlexible));
        }
        else if (content is not null)
        {
            SetOffset(group, Text(names)!, names.Int32(), content.Int64());
        }
    }

    private static string? Text(KafkaReader reader, bool isFlexible = false) => isFlexible ? reader.Text()
        : reader.Int16() is >= 0 and var length ? Encoding.UTF8.GetString(reader.Bytes(length))
        : null;

    // The protocol's type, the generation and the protocol come before the leader.
    private static bool HasLeader(KafkaReader group, bool isFlexible)
    {
        var isOfConsumers = Text(group, isFlexible) == "consumer";
        group.Skip(sizeof(int));
        _ = Text(group, isFlexible);
        return isOfConsumers && Text(group, isFlexible) is not null;
    }

    private void SetOffset(string group, string topic, int partition, long offset)
    {
        if (OffsetOf(group, topic, partition) != offset)
        {
            recorder.Record(new OffsetCommitted(group, topic, partition, offset) { At = recorder.Now });
            _offsets[(group, topic, partition)] = offset;
            _firstGroups.TryAdd(topic, group);
        }
    }

    private void SetMember(string group, string member, bool isPresent)
    {
        _members.TryAdd(group, []);
        var members = _members[group];
        var isNews = isPresent ? members.Add(member) && members.Count == 1 : members.Remove(member) && members.Count == 0;
        if (isNews)
        {
            recorder.Record(new GroupChanged(group, isPresent) { At = recorder.Now });
        }
    }
}
