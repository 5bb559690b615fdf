using System.Text.Json.Nodes;
using KafkaChaos.Model;

namespace KafkaChaos.Scenarios;

/// <summary>Reads a topology in place, from a file named relative to the scenario's, or from the file for the metadata mode that is asked for.</summary>
internal sealed class TopologyOrFileReader : Reader<Topology>
{
    private readonly ModeFilesReader modes = new();

    internal TopologyReader Inline { get; } = new();

    internal override string Expected => $"{Inline.Expected}, or the name of a file with such a map";

    internal override JsonObject Schema(Definitions definitions) => Shape.AnyOf(Shape.AnyText(), modes.Schema(definitions), Inline.Schema(definitions));

    internal override Placed<Topology>? Read(YamlNode node, string key, Reading reading)
    {
        switch (node)
        {
            case YamlMap map when ModeFilesReader.IsMeant(map):
                reading.HasBothModes = true;
                return modes.Read(node, key, reading)?.Value.Of(reading.Mode) is { } file ? ReadFile(file.Node, $"{key}.{ModeFiles.Word(reading.Mode)}", reading) : null;
            case YamlMap:
                return Inline.Read(node, key, reading);
            case YamlScalar { IsNothing: false }:
                return ReadFile(node, key, reading);
            default:
                return Refuse(node, key, reading);
        }
    }

    private Placed<Topology>? ReadFile(YamlNode node, string key, Reading reading)
    {
        var name = ((YamlScalar)node).Value;
        if (name.Contains('\0') || name.Contains('\n'))
        {
            return Refuse(node, key, reading);
        }

        var path = Path.Combine(Path.GetDirectoryName(reading.File) ?? "", name);
        var isKept = reading.TopologyFile is not null;
        reading.TopologyFile ??= reading.IsBuiltIn
            ? BuiltInScenarios.OpenTopology(path)
            : TopologyReference.Open((YamlScalar)node, reading.File, key, reading.Problems);
        var root = reading.TopologyFile is { } file ? YamlDocument.Parse(file.Text, isKept ? path : file.Path, reading.Problems) : null;
        var topology = root is null ? null : Inline.Read(reading.Secrets.Read(root), key, reading);
        if (topology is not null && reading.HasBothModes && !isKept && topology.Value.IsKRaft != (reading.Mode == MetadataMode.KRaft))
        {
            reading.Problems.Error(node.At, key, $"the topology in this file is not for {ModeFiles.Word(reading.Mode)}", name);
            return null;
        }

        return topology;
    }
}
