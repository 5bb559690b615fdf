using System.Text.Json.Nodes;
using KafkaChaos.Model;

namespace KafkaChaos.Scenarios;

/// <summary>Reads a text that may hold a secret.</summary>
internal sealed class PrivateReader(Reader<string> text) : Reader<PrivateText>
{
    internal override string Expected => text.Expected;

    internal override JsonObject Schema(Definitions definitions) => text.Schema(definitions);

    internal override Placed<PrivateText>? Read(YamlNode node, string key, Reading reading) =>
        text.Read(node, key, reading) is { } read ? new(new(read.Value, ((YamlScalar)node).Written), node) : null;
}
