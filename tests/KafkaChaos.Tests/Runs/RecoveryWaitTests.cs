using KafkaChaos.Clusters;
using KafkaChaos.Histories;
using KafkaChaos.Runs;
using KafkaChaos.Scenarios;
using KafkaChaos.Tests.Nemeses;
using NUnit.Framework;

namespace KafkaChaos.Tests.Runs;

internal sealed class RecoveryWaitTests
{
    // Otherwise the load could end before any write was tried after the last step, which proves nothing of that step.
    [Test]
    public async Task Wait_AfterTheAnswerToAnEarlierQuorumWrite_GoesOnUntilANewWriteSucceeds()
    {
        await using var cluster = new PaperCluster { Topics = [] };
        var read = ScenarioReader.Read(Path.Combine(Repository.Root, "scenarios", "lose-one-zone-zookeeper-only.yaml"));
        await using var observers = new RunObservers(RunPlan.Of(read, read.Scenario!), cluster, cluster.Recorder);
        var beforeTheWait = cluster.Recorder.Now;
        var wait = new RecoveryWait(read.Scenario!, observers).WaitAsync(hasWaitedAlready: false, CancellationToken.None);

        observers.State.Add(new QuorumWrite(0, beforeTheWait, Outcome.Ok, 1, null) { At = cluster.Recorder.Now });
        await AwaitMorePollsAsync(cluster, wait);
        Assert.That(wait.IsCompleted, Is.False);

        observers.State.Add(new QuorumWrite(1, cluster.Recorder.Now, Outcome.Ok, 2, null) { At = cluster.Recorder.Now });
        await wait;
    }

    private static Task AwaitMorePollsAsync(PaperCluster cluster, Task wait)
    {
        // A poll asks each of the three voters once, and the leader twice.
        const int QuestionsOfThreePolls = 12;
        var enough = cluster.Asked + QuestionsOfThreePolls;
        return Wait.UntilAsync(
            "three more polls",
            TimeSpan.FromMinutes(1),
            _ => Task.FromResult(new Look(wait.IsCompleted || cluster.Asked >= enough, $"{cluster.Asked} questions")),
            CancellationToken.None);
    }
}
