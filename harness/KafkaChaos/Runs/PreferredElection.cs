using KafkaChaos.Clusters;
using KafkaChaos.Histories;
using KafkaChaos.Workloads;

namespace KafkaChaos.Runs;

/// <summary>Takes the step <c>elect-leaders</c>.</summary>
internal sealed class PreferredElection(RunObservers observers)
{
    /// <param name="step">Its index.</param>
    /// <param name="timeout">How long the poller may take to see the new leaders.</param>
    /// <param name="token">Ends the wait.</param>
    /// <exception cref="EnvironmentException">The brokers did not answer.</exception>
    /// <exception cref="WaitException">The poller did not see what they answered.</exception>
    public async Task TakeAsync(int step, TimeSpan timeout, CancellationToken token)
    {
        var (recorder, state) = (observers.Recorder, observers.State);
        var before = state.Partitions.ToDictionary();
        var sent = recorder.Now;
        var answers = await new TopicSetup(observers.Cluster).ElectPreferredLeadersAsync().WaitAsync(token);
        var elected = answers.FindAll(answer => !answer.Error.IsError);

        // The next step must find the new leaders, and the end of the run must wait for writes that they acknowledge.
        var polled = elected.Select(answer => (answer.Topic, Partition: answer.Partition.Value)).Where(before.ContainsKey).ToList();
        await Wait.UntilAsync("the preferred leaders to be seen", timeout, _ => Task.FromResult(Poll()), token);
        recorder.Record(new LeadersElected(step, sent, elected.Count, answers.Count - elected.Count) { At = recorder.Now });

        Look Poll()
        {
            var unchanged = polled.FindAll(key => state.Partitions.GetValueOrDefault(key)?.LeaderEpoch == before[key].LeaderEpoch);
            return unchanged is [var first, ..] ? new(false, $"{first.Topic}/{first.Partition} has its old leader") : new(true, "");
        }
    }
}
