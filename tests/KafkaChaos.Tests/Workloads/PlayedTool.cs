using KafkaChaos.Clusters;
using KafkaChaos.Model;

namespace KafkaChaos.Tests.Workloads;

/// <summary>A program of Kafka that prints what a test has it print, and ends when it is asked to, or never.</summary>
internal sealed class PlayedTool : IKafkaTools, IKafkaTool
{
    private readonly TaskCompletionSource _asked = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly Queue<string> _lines;
    private readonly Queue<string>? _last;

    /// <param name="lines">At once.</param>
    /// <param name="last">Once it is asked to end; null for one that dies by itself.</param>
    public PlayedTool(IEnumerable<string> lines, IEnumerable<string>? last) => (_lines, _last) = (new(lines), last is null ? null : new(last));

    public string ErrorOutput { get; init; } = "";

    public IReadOnlyList<string> Arguments { get; private set; } = [];

    public IReadOnlyDictionary<string, string> Files { get; private set; } = new Dictionary<string, string>();

    public Task<IKafkaTool> StartAsync(Release release, string name, IReadOnlyList<string> arguments, IReadOnlyDictionary<string, string> files, CancellationToken token)
    {
        (Arguments, Files) = (arguments, files);
        return Task.FromResult<IKafkaTool>(this);
    }

    public async Task<string?> ReadLineAsync(CancellationToken token)
    {
        if (_lines.TryDequeue(out var line) || _last is null)
        {
            return line;
        }

        await _asked.Task.WaitAsync(token);
        return _last.TryDequeue(out var late) ? late : null;
    }

    public Task StopAsync(CancellationToken token)
    {
        _asked.TrySetResult();
        return Task.CompletedTask;
    }

    public ValueTask DisposeAsync() => ValueTask.CompletedTask;
}
