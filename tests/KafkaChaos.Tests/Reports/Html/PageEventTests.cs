using KafkaChaos.Checking;
using KafkaChaos.Histories;
using KafkaChaos.Reports;
using KafkaChaos.Tests.Checking;
using KafkaChaos.Tests.Outages;
using NUnit.Framework;
using static KafkaChaos.Tests.Checking.Moment;

namespace KafkaChaos.Tests.Reports;

/// <summary>The events, bands and series of a run's page.</summary>
public sealed class PageEventTests
{
    [Test]
    public async Task Faults_TakeEffectLater_HaveTheTimesOfTheirRequests()
    {
        var trial = await TrialOfAsync("shared-storage-stalls");
        var requests = trial.History.Of<FaultRequested>().Select(request => (long)request.At.TotalMilliseconds).ToList();

        var data = RunData.Of(trial);

        Assert.That(
            data.Faults.Select(fault => (fault.From, fault.To)),
            Is.EqualTo(((long, long)[])[(requests[0], requests[2]), (requests[1], requests[3])]));
        Assert.That(StoryLines.Of(data, trial).Select(line => line.At), Is.SupersetOf(requests));
    }

    [Test]
    public async Task Page_FilesAreDamagedDuringAPowerLoss_KeepsBothFaultsApart()
    {
        var trial = await TrialOfAsync("replays/hall-comes-back");

        Assert.That(RunData.Of(trial).Faults.Select(fault => fault.To / 1000), Is.EqualTo((long[])[30, 61]));
        Assert.That(
            EventsOf(trial),
            Does.Contain("Writing stops\nSite basement has damaged files").And.Contain("All writing is back after 45.4 s"));
    }

    [Test]
    public async Task Events_ASpareBrokerIsAdded_DoNotCallItStartedAgain() => Assert.That(
        EventsOf(await TrialOfAsync("../Members/site-lost-for-good-kraft")),
        Does.Contain("kafka-d-1: the addition").And.Not.Contain("kafka-d-1 was started again"));

    [Test]
    public async Task WritingBar_PartitionsReturnMomentsApart_HasTheLengthOfTheHeadline() => Assert.That(
        RunData.Of(await TrialOfAsync("all-brokers-lose-power")).Silent.Single().Label, Is.EqualTo("stopped for 13.2 s"));

    [Test]
    public void Heading_NothingWasLost_GoesOnToWhatFailed() => Assert.That(
        SummaryHtml.Heading(new("Nothing was lost. shop exited. It was late.", null, null)),
        Is.EqualTo("Nothing was lost. shop exited."));

    [Test]
    public void Fault_JustBeforeATenthIsRoundedUp_HasTheTerminalsTime() =>
        Assert.That(Html.Moment(FaultBands.Milliseconds(S(21.8496))), Does.Contain(">21.8<"));

    [TestCase("limit-all-brokers", "kafka-a-1, kafka-b-1, kafka-c-1 are healed")]
    [TestCase("coordinator-loses-power", "kafka-west-1 has a working disk again")]
    [TestCase("names-vanish-with-the-kill", "The whole cluster has a name in DNS again")]
    [TestCase("pods-replaced-without-waiting", "the address change is done")]
    public async Task Events_AFaultEnds_SayWhatWasDone(string outage, string expected) =>
        Assert.That(EventsOf(await TrialOfAsync(outage)), Does.Contain(expected).And.Not.Match("(node is|nodes are) back"));

    [TestCase("limit-all-brokers", "31.3 s")]
    [TestCase("shared-storage-stalls", "32.8 s")]
    public async Task Events_WritingComesInBursts_TellOneStopAndOneReturn(string outage, string length)
    {
        var events = EventsOf(await TrialOfAsync(outage)).Replace(". ", "\n", StringComparison.Ordinal).Split('\n');

        Assert.That(
            events.Where(text => text.Contains("writing", StringComparison.OrdinalIgnoreCase)),
            Is.EqualTo((string[])["Writing stops, except for short bursts", $"All writing is back after {length}"]));
    }

    [Test]
    public void Events_WritingNeverResumes_DoNotSayThatItIsBack()
    {
        var story = new Story();
        story.Change<SendOperation>(send => send.At > S(20), send => send with { Outcome = Outcome.Unknown });

        Assert.That(EventsOf(story.Trial), Does.Contain("Writing stops").And.Not.Contain("back after"));
    }

    [Test]
    public void Delay_AConsumerReceivesNothingForAWhile_GrowsThroughTheGap()
    {
        var reader = new ReaderBuckets(new Buckets(0, 6500));

        foreach (var (acknowledged, received) in ((int, int)[])[(500, 510), (1500, 4200), (6100, 9000)])
        {
            reader.AddRecord(received);
            reader.AddWait(acknowledged, received);
        }

        var series = reader.Series("readers");
        Assert.That(series.Delay, Is.EqualTo((double?[])[10, 500, 1500, 2500, 2700, null, 400]));
        Assert.That(series.Handed, Is.EqualTo((long[])[1, 0, 0, 0, 1, 0, 0]));
    }

    private static async Task<Trial> TrialOfAsync(string outage)
    {
        var run = await StoredOutages.ReadAsync(outage);
        return Trials.Prepare(run.Scenario, run.History).Trial;
    }

    private static string EventsOf(Trial trial) =>
        string.Join('\n', StoryLines.Of(RunData.Of(trial), trial).Select(line => line.Text));
}
