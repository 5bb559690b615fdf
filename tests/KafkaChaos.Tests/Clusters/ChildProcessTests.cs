using System.Globalization;
using KafkaChaos.Clusters;
using KafkaChaos.Model;
using NUnit.Framework;

namespace KafkaChaos.Tests.Clusters;

[Platform("Linux")]
internal sealed class ChildProcessTests
{
    // This is more than a pipe holds, so writing and reading must overlap.
    private static readonly string LongInput = new('ä', 500_000);

    [TestCase("cat; echo wrong >&2; exit 7", true)]
    [TestCase("echo wrong >&2; exit 7", false)]
    public async Task Run_WithALongInput_CapturesBothStreamsWhetherItIsReadOrNot(string script, bool isRead)
    {
        var ended = await ChildProcess.RunAsync(new("sh", ["-c", script]), LongInput, CancellationToken.None);

        Assert.That(ended.StandardOutput, Is.EqualTo(isRead ? LongInput : ""));
        Assert.That((ended.StandardError, ended.ExitStatus.ExitCode), Is.EqualTo(("wrong\n", 7)));
    }

    [Test]
    public async Task Run_IsCanceled_KillsTheProgramsChildToo()
    {
        var file = Path.GetTempFileName();
        using var cancel = new CancellationTokenSource();
        var running = ChildProcess.RunAsync("sh", ["-c", "sleep 600 & echo $! >\"$0\"; wait", file], cancel.Token);
        await UntilAsync("the child to start", () => new FileInfo(file).Length > 0);
        var child = int.Parse(await File.ReadAllTextAsync(file), CultureInfo.InvariantCulture);
        File.Delete(file);

        await cancel.CancelAsync();

        Assert.That(() => running, Throws.InstanceOf<OperationCanceledException>());
        await UntilAsync("the child to end", () => !ProcessTable.Read().Any(process => process.Id == child));
    }

    [Test]
    public async Task Watcher_FromItsStart_LeadsASessionOfItsOwn()
    {
        await using var watcher = WatcherProcess.Start(["cat"]);

        Assert.That(watcher.Process.SessionId, Is.EqualTo(watcher.Process.Id));
    }

    private static Task UntilAsync(string what, Func<bool> isTrue) => Wait.UntilAsync(
        what, TimeSpan.FromMinutes(1), _ => Task.FromResult(new Look(isTrue(), "not yet")), CancellationToken.None);
}
