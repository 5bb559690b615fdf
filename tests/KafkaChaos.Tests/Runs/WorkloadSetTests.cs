using System.Collections.Concurrent;
using KafkaChaos.Histories;
using KafkaChaos.Runs;
using KafkaChaos.Workloads;
using NUnit.Framework;

namespace KafkaChaos.Tests.Runs;

internal sealed class WorkloadSetTests
{
    [TestCase(false, "prepare WarmingUp warm run begin Load steps catch-up stopped FinalRead read")]
    [TestCase(true, "prepare WarmingUp warm run begin Load steps break-off stopped")]
    public async Task Workload_InARun_IsStartedAndStoppedInOrder(bool doesStepFail, string order)
    {
        await using var recorder = new Recorder("/dev/null", FileMode.Open);
        var calls = new ConcurrentQueue<string>();
        recorder.Recorded += happened => calls.Enqueue($"{((PhaseBegan)happened).Phase}");

        var run = new WorkloadSet([new FakeWorkload(calls)], recorder).RunAsync(TakeStepsAsync, CancellationToken.None);
        await run.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);

        Assert.That(string.Join(' ', calls), Is.EqualTo(order));
        Assert.That(run.Exception?.InnerException, doesStepFail ? Is.TypeOf<TimeoutException>() : Is.Null);

        Task TakeStepsAsync()
        {
            calls.Enqueue("steps");
            return doesStepFail ? throw new TimeoutException() : Task.CompletedTask;
        }
    }

    private sealed class FakeWorkload(ConcurrentQueue<string> calls) : IWorkload
    {
        public Task PrepareAsync(CancellationToken cancellationToken) => NoteAsync("prepare");

        public Task WarmUpAsync(CancellationToken cancellationToken) => NoteAsync("warm");

        public async Task RunAsync(CancellationToken stop, CancellationToken abort)
        {
            calls.Enqueue("run");
            await Task.Delay(Timeout.Infinite, stop).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            calls.Enqueue("stopped");
        }

        public void Begin(TimeSpan at) => calls.Enqueue("begin");

        public Task CatchUpAsync(CancellationToken cancellationToken) => NoteAsync("catch-up");

        public void BreakOff(bool isCancelled) => calls.Enqueue("break-off");

        public Task FinalReadAsync(CancellationToken cancellationToken) => NoteAsync("read");

        private Task NoteAsync(string call)
        {
            calls.Enqueue(call);
            return Task.CompletedTask;
        }
    }
}
