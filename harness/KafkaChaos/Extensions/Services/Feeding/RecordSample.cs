using System.Text;
using Confluent.Kafka;
using KafkaChaos.Histories;
using KafkaChaos.Model;

namespace KafkaChaos.Extensions.Services;

/// <summary>A record that the team's own code has written, as the template of all inputs.</summary>
/// <remarks>Avro and Protobuf keep a text as its length and its bytes, so an id of the same length needs no schema.</remarks>
internal sealed class RecordSample(Message<byte[]?, byte[]?> record, string marker)
{
    private readonly byte[] _marker = Encoding.ASCII.GetBytes(marker);

    public bool HasMarker => OutputSearch.PartsOf(record).Any(IsMarked);

    public bool IsKeyMarked => IsMarked(record.Key);

    public ServiceSampled Describe(TimeSpan at) => new(IsKeyMarked, IsMarked(record.Value)) { At = at };

    /// <summary>A copy in which each marker ends with the id. So a marker that is a UUID stays one.</summary>
    public Message<byte[]?, byte[]?> With(string id) => new()
    {
        Key = Fill(record.Key, id),
        Value = Fill(record.Value, id),
        Headers = [.. record.Headers.Select(header => new Header(header.Key, Fill(header.GetValueBytes(), id)))],
    };

    private bool IsMarked(byte[]? part) => part.AsSpan().IndexOf(_marker) >= 0;

    private byte[]? Fill(byte[]? part, string id)
    {
        var copy = part?.ToArray();
        var rest = copy.AsSpan();
        while (rest.IndexOf(_marker) is >= 0 and var start)
        {
            var end = start + _marker.Length;
            Encoding.ASCII.GetBytes(id, rest[(end - id.Length)..end]);
            rest = rest[end..];
        }

        return copy;
    }
}
