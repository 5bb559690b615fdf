using System.Text;

namespace KafkaChaos.Probing;

/// <summary>One entry of a znode's ACL.</summary>
/// <param name="Scheme">Such as <c>digest</c>.</param>
/// <param name="Id">Whom it is for.</param>
/// <param name="Rights">Some of the letters <c>rwcda</c>.</param>
internal sealed record ZnodeAcl(string Scheme, string Id, string Rights)
{
    /// <summary>In the order of their bits.</summary>
    public const string AllRights = "rwcda";

    public static ZnodeAcl Open { get; } = new("world", "anyone", AllRights);

    public static ZnodeAcl Read(KafkaReader reader)
    {
        var bits = reader.Int32();
        return new(ReadText(), ReadText(), string.Concat(AllRights.Where((_, bit) => (bits & (1 << bit)) != 0)));

        string ReadText() => Encoding.UTF8.GetString(reader.Bytes(reader.Int32()));
    }

    public byte[] ToBytes()
    {
        var bits = Rights.Sum(right => 1 << AllRights.IndexOf(right, StringComparison.Ordinal));
        return [.. new KafkaWriter().Int32(bits).Written, .. ZooKeeperWire.Text(Scheme), .. ZooKeeperWire.Text(Id)];
    }

    public override string ToString() => $"{Scheme}:{Id}:{Rights}";
}
