using KafkaChaos.Probing;
using NUnit.Framework;

namespace KafkaChaos.Tests.Probing;

public sealed class ObserverGroupTests
{
    private static readonly TimeSpan Limit = TimeSpan.FromMinutes(1);

    [Test]
    public async Task RunDuring_OneObserverFails_EndsTheWorkWithItsError()
    {
        var run = ObserverGroup.RunDuringAsync(
            stop => [Forever(stop), Task.FromException(new InvalidDataException())], Forever, CancellationToken.None);

        await Assert.ThrowsAsync<InvalidDataException>(() => run.WaitAsync(Limit));
    }

    [Test]
    public async Task RunDuring_WorkFails_ThrowsItsError()
    {
        var run = ObserverGroup.RunDuringAsync(
            stop => [Forever(stop), Task.CompletedTask], _ => Task.FromException(new IOException()), CancellationToken.None);

        await Assert.ThrowsAsync<IOException>(() => run.WaitAsync(Limit));
    }

    private static Task Forever(CancellationToken stop) => Task.Delay(Timeout.Infinite, stop);
}
