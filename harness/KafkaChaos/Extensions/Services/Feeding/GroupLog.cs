using KafkaChaos.Histories;
using KafkaChaos.Probing;

namespace KafkaChaos.Extensions.Services;

/// <summary>Records commits and members from the records of <c>__consumer_offsets</c>.</summary>
/// <remarks>Unlike a poll, this misses no commit, and needs neither the group's name nor a live coordinator.</remarks>
/// <param name="ownGroups">Those of the scenario's consumers, which are left out.</param>
/// <param name="ownerOf">Tells the owner of a group from the addresses of its members.</param>
/// <param name="recorder">Gets each change.</param>
internal sealed class GroupLog(
    IReadOnlyCollection<string> ownGroups, Func<IEnumerable<string>, string?> ownerOf, Recorder recorder)
{
    private const short LegacyCommit = 0;
    private const short Commit = 1;
    private const short ClassicGroup = 2;
    private const short ConsumerMember = 5;

    private readonly Dictionary<(string Group, string Topic, int Partition), long> _offsets = [];
    private readonly Dictionary<string, (bool HasMembers, string? Owner)> _states = [];

    // By group and member. A classic group has all of its members in one record, and so under one empty name.
    private readonly Dictionary<string, Dictionary<string, List<string>>> _addresses = [];

    /// <param name="key">Begins with the record's type.</param>
    /// <param name="value">Null if the key was deleted.</param>
    public void Add(byte[] key, byte[]? value)
    {
        var names = new KafkaReader(key, "a key of __consumer_offsets");
        var type = names.Int16();
        if (type is not (LegacyCommit or Commit or ClassicGroup or ConsumerMember) || GroupRecord.Text(names) is not { } group
            || ownGroups.Contains(group))
        {
            return;
        }

        var content = value is null ? null : new KafkaReader(value, "a value of __consumer_offsets");
        if (type == ConsumerMember)
        {
            SetMember(group, GroupRecord.Text(names)!, content is null ? [] : [GroupRecord.AddressOfMember(content)]);
        }
        else if (type == ClassicGroup)
        {
            SetMember(group, "", content is null ? [] : GroupRecord.AddressesOfGroup(content));
        }
        else if (content is not null)
        {
            // The offset follows the version.
            content.Skip(sizeof(short));
            SetOffset(group, GroupRecord.Text(names)!, names.Int32(), content.Int64());
        }
    }

    private void SetOffset(string group, string topic, int partition, long offset)
    {
        if (!_offsets.TryGetValue((group, topic, partition), out var last) || last != offset)
        {
            recorder.Record(new OffsetCommitted(group, topic, partition, offset) { At = recorder.Now });
            _offsets[(group, topic, partition)] = offset;
        }
    }

    private void SetMember(string group, string member, List<string> addresses)
    {
        _addresses.TryAdd(group, []);
        _addresses[group][member] = addresses;
        var all = _addresses[group].Values.SelectMany(ofMember => ofMember).ToList();
        var state = (HasMembers: all.Count > 0, Owner: ownerOf(all));
        if (state != _states.GetValueOrDefault(group))
        {
            _states[group] = state;
            recorder.Record(new GroupChanged(group, state.HasMembers) { At = recorder.Now, Owner = state.Owner });
        }
    }
}
