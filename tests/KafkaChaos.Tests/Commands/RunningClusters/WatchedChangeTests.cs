using System.Runtime.Versioning;
using KafkaChaos.Clusters;
using KafkaChaos.Runs;
using KafkaChaos.Tool;
using NUnit.Framework;

namespace KafkaChaos.Tests.Commands;

/// <summary>What Ctrl-C does to the command that changes a watched cluster.</summary>
[SupportedOSPlatform("linux")]
public sealed class WatchedChangeTests
{
    private static readonly RunStage Stage = new(null!, null!, null!, _ => Task.CompletedTask);

    [Test]
    public async Task Command_GetsSigint_GoesOn()
    {
        var change = new WatchedChange(["sh", "-c", "kill -INT $$; exit 0"], _ => { });
        await change.TakeAsync(Stage, CancellationToken.None);
        Assert.That(change.Reservation, Is.Null);
    }

    [Test]
    public async Task Command_FailsAfterCtrlC_IsSaidToBeInterrupted()
    {
        var change = new WatchedChange(["false"], _ => { });
        change.End();
        await change.TakeAsync(Stage, CancellationToken.None);
        Assert.That(change.Reservation, Does.Contain("exit code 1 after Ctrl-C"));
    }

    [Test]
    public async Task Command_AfterASecondCtrlC_IsStopped()
    {
        var folder = Directory.CreateTempSubdirectory("kafkachaos-").FullName;
        const string Script = "cd \"$0\"; trap 'touch stopped; exit' TERM; touch ready; while [ -e ready ]; do sleep 0.1; done";
        var change = new WatchedChange(["sh", "-c", Script, folder], _ => { });
        using var run = new CancellationTokenSource();
        try
        {
            var following = change.TakeAsync(Stage, run.Token);
            await ExistsAsync(Path.Combine(folder, "ready"));

            change.Interrupt();
            await run.CancelAsync();

            Assert.That(() => following, Throws.InstanceOf<OperationCanceledException>());
            await ExistsAsync(Path.Combine(folder, "stopped"));
        }
        finally
        {
            Directory.Delete(folder, recursive: true);
        }
    }

    private static Task ExistsAsync(string file) => Wait.UntilAsync(
        file, TimeSpan.FromMinutes(1), _ => Task.FromResult(new Look(File.Exists(file), "no such file")), CancellationToken.None);
}
