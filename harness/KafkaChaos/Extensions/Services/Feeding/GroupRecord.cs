using System.Text;
using KafkaChaos.Probing;

namespace KafkaChaos.Extensions.Services;

/// <summary>Reads from a record of <c>__consumer_offsets</c> where the members of a group connect from.</summary>
internal static class GroupRecord
{
    // The first versions of a classic group's record that have each of these.
    private const short WithRebalanceTimeout = 1;
    private const short WithTimestamp = 2;
    private const short WithInstanceId = 3;
    private const short WithCompactFields = 4;

    public static string? Text(KafkaReader reader) =>
        reader.Int16() is >= 0 and var length ? Encoding.UTF8.GetString(reader.Bytes(length)) : null;

    /// <summary>The address of one member of the new consumer protocol.</summary>
    public static string AddressOfMember(KafkaReader value)
    {
        // The version and the ids of the instance, the rack and the client come first.
        value.Skip(sizeof(short));
        _ = (value.Text(), value.Text(), value.Text());
        return AddressIn(value.Text());
    }

    /// <summary>The addresses of all members of a classic group; none if they are not consumers.</summary>
    public static List<string> AddressesOfGroup(KafkaReader value)
    {
        var version = value.Int16();
        var isCompact = version >= WithCompactFields;
        if (NextText() != "consumer")
        {
            return [];
        }

        // The generation, the protocol and the leader come before the members.
        _ = (value.Int32(), NextText(), NextText());
        value.Skip(version >= WithTimestamp ? sizeof(long) : 0);
        return [.. Enumerable.Range(0, NextLength()).Select(_ => NextMember())];

        string? NextText() => isCompact ? value.Text() : Text(value);

        int NextLength() => isCompact ? value.Count() : value.Int32();

        string NextMember()
        {
            // The ids of the member, the instance and the client come first.
            _ = (NextText(), version >= WithInstanceId ? NextText() : null, NextText());
            var address = AddressIn(NextText());

            // The timeouts, the subscription and the assignment follow.
            value.Skip(version >= WithRebalanceTimeout ? 2 * sizeof(int) : sizeof(int));
            value.Skip(NextLength());
            value.Skip(NextLength());
            if (isCompact)
            {
                value.Tagged();
            }

            return address;
        }
    }

    // Java writes a host as "name/address", and the name is usually empty.
    private static string AddressIn(string? host) => (host ?? "").Split('/')[^1];
}
