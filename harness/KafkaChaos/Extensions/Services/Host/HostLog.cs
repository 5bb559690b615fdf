using System.Collections.Concurrent;
using System.Text.RegularExpressions;
using KafkaChaos.Clusters;
using KafkaChaos.Model;

namespace KafkaChaos.Extensions.Services;

/// <summary>What a command on the host has printed, in bounded memory.</summary>
/// <param name="secrets">They are hidden in all that is shown or kept.</param>
/// <param name="isOutput">Whether the run looks for its inputs here, and so must get every line.</param>
internal sealed class HostLog(KnownSecrets secrets, bool isOutput = false)
{
    private const int MaxCharacters = 16 * 1024 * 1024;

    private readonly ConcurrentQueue<(DateTime At, string Text)> _kept = [];
    private readonly ConcurrentQueue<string> _unread = [];
    private int _characters;

    /// <summary>Its recent error, or else its last message; null if it has printed none.</summary>
    public string? LastLine
    {
        get
        {
            var tail = _kept.TakeLast(ExitMessage.TailLines).ToList();
            var recent = tail.Where(line => DateTime.UtcNow - line.At < ExitMessage.Recently).Select(line => line.Text);
            var last = ExitMessage.ErrorIn(recent) ?? ExitMessage.LastIn(tail.Select(line => line.Text));
            return last is null ? null : secrets.Excerpt(last);
        }
    }

    public void Add(HostLine line)
    {
        var text = Color.Replace(line.Text, "");
        if (isOutput)
        {
            _unread.Enqueue(text);
        }

        _kept.Enqueue((DateTime.UtcNow, text));
        _characters += text.Length + 1;
        while (_characters > MaxCharacters && _kept.TryDequeue(out var oldest))
        {
            _characters -= oldest.Text.Length + 1;
        }
    }

    /// <summary>Passes on the lines since the last call.</summary>
    public void ReadNew(Action<string> onLine)
    {
        while (_unread.TryDequeue(out var line))
        {
            onLine(line);
        }
    }

    public Task KeepAsync(string folder, string name)
    {
        Directory.CreateDirectory(folder);
        var filter = new LogFilter(secrets);
        var lines = _kept.Select(line => $"{line.At:O} {filter.Hide(line.Text)}");
        return File.WriteAllLinesAsync(Path.Combine(folder, $"{name}.log"), lines);
    }

    // Many programs print colors even without a terminal.
    private static Regex Color => field ??= new(@"\x1B\[[0-9;]*[A-Za-z]");
}
