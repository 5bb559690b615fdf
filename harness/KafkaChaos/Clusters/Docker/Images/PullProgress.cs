using System.Globalization;
using Docker.DotNet.Models;
using KafkaChaos.Model;

namespace KafkaChaos.Clusters;

/// <summary>Turns what the engine says while it pulls, many times a second, into a line every few seconds.</summary>
/// <param name="image">Name and tag.</param>
/// <param name="every">The shortest time between two lines.</param>
internal sealed class PullProgress(string image, TimeSpan every)
{
    private readonly Dictionary<string, Layer> _layers = [];
    private readonly Dictionary<(string? Id, string Status), long> _counts = [];
    private TimeSpan _said;

    /// <summary>Whether the registry has answered. The engine reports no status until it has the image's manifest.</summary>
    public bool HasBegun => _counts.Count > 0;

    /// <summary>Notes a message, and says whether it has news. The containerd store repeats itself while a layer stalls.</summary>
    public bool Advances(JSONMessage message)
    {
        if (message.Status is not { Length: > 0 } status)
        {
            return false;
        }

        var count = message.Progress?.Current ?? 0;
        var isRepeated = _counts.TryGetValue((message.ID, status), out var before) && before == count;
        _counts[(message.ID, status)] = count;
        return !isRepeated;
    }

    /// <param name="message">What the engine says.</param>
    /// <param name="at">Time since the pull began.</param>
    /// <returns>What to tell a person; null where it is too early.</returns>
    public string? Hear(JSONMessage message, TimeSpan at)
    {
        // The tag has a message with an id, too: a layer is what begins as one.
        if (message is { ID: { } id, Status: { } status } && (_layers.ContainsKey(id) || status is "Pulling fs layer" or "Already exists"))
        {
            _layers[id] = Next(_layers.GetValueOrDefault(id, new Layer(0, false)), status, message.Progress);
        }

        if (_layers.Count == 0 || at - _said < every)
        {
            return null;
        }

        _said = at;
        return string.Create(
            CultureInfo.InvariantCulture,
            $"image {image}: {_layers.Values.Count(layer => layer.Whole)} of {_layers.Count} layers, {ByteSize.Text(_layers.Values.Sum(layer => layer.Bytes))} after {Durations.WholeSeconds(at)}");
    }

    private static Layer Next(Layer layer, string status, JSONProgress? progress) => status switch
    {
        "Downloading" => layer with { Bytes = progress?.Current ?? layer.Bytes },
        "Pull complete" or "Already exists" => layer with { Whole = true },
        _ => layer,
    };

    private sealed record Layer(long Bytes, bool Whole);
}
