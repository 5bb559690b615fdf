using System.Text;
using KafkaChaos.Clusters;
using KafkaChaos.Histories;
using KafkaChaos.Model;

namespace KafkaChaos.Tests.Runs;

/// <summary>A platform that launches nothing: it notes what a run asks of it.</summary>
internal sealed class PaperPlatform : IPlatform
{
    public string Run => "0badcafe";

    /// <summary>In their order.</summary>
    public List<string> Asked { get; } = [];

    /// <summary>What is still there after the run.</summary>
    public IReadOnlyList<string> Left { get; set; } = [];

    /// <summary>What the nodes printed, by node; null where it cannot be had.</summary>
    public Dictionary<string, string>? Logs { get; set; } = [];

    public Task<PlatformFacts> PrepareAsync(Scenario scenario, CancellationToken token) => throw new NotSupportedException();

    public Task<ICluster> OpenAsync(Scenario scenario, PlatformFiles files, Recorder recorder, CancellationToken token) => throw new NotSupportedException();

    public Task GuardAsync(Func<CancellationToken, Task> act, CancellationToken token) => act(token);

    public Task EndFaultsAsync(CancellationToken token)
    {
        Asked.Add("end faults");
        return Task.CompletedTask;
    }

    public Task<IReadOnlyList<INodeOutput>> OutputsAsync(CancellationToken token)
    {
        Asked.Add("logs");
        return Logs is null
            ? throw new EnvironmentException("The engine failed.", "its API", "no answer", "", "")
            : Task.FromResult<IReadOnlyList<INodeOutput>>([.. Logs.Select(one => new Output(one.Key, one.Value))]);
    }

    public Task<IReadOnlyList<string>> CloseAsync(bool keep, CancellationToken token)
    {
        Asked.Add(keep ? "keep" : "remove");
        return Task.FromResult(Left);
    }

    public ValueTask DisposeAsync() => ValueTask.CompletedTask;

    private sealed record Output(string Node, string Text) : INodeOutput
    {
        public async Task CopyAsync(Stream target, CancellationToken token) => await target.WriteAsync(Encoding.UTF8.GetBytes(Text), token);
    }
}
