using Confluent.Kafka;
using KafkaChaos.Probing;
using KafkaChaos.Tool;
using NUnit.Framework;

namespace KafkaChaos.Tests.Probing;

/// <summary>Which end offsets of a team's topic mean that records are lost.</summary>
public sealed class OffsetTrackerTests
{
    private static readonly TopicPartition Audit = new("audit", 0);

    /// <param name="polls">Each is the leader and the end offset that it reports.</param>
    [TestCase("1:50 1:50 2:50 2:80", "", Description = "a clean election")]
    [TestCase("1:50 1:0", "50>0", Description = "an empty disk")]
    [TestCase("1:50 1:0 1:700", "50>0", Description = "and new records soon after")]
    [TestCase("1:50 2:40 2:40", "50>40", Description = "an unclean election")]
    [TestCase("1:50 2:40 2:90", "50>40", Description = "and new records soon after")]
    [TestCase("1:50 2:40 3:40 3:90", "50>40", Description = "and another election")]
    [TestCase("1:40 2:50 1:40 1:40 1:40 2:60", "", Description = "a former leader wakes up")]
    [TestCase("1:50 1:0 1:9 1:9 1:3", "50>0 9>3", Description = "twice")]
    public void Losses_OfASeriesOfEndOffsets_AreOnlyThoseThatWentBack(string polls, string losses)
    {
        var rounds = new Rounds();
        foreach (var poll in polls.Split(' ').Select(poll => Array.ConvertAll(poll.Split(':'), int.Parse)))
        {
            rounds.Poll("id", poll[0], poll[1]);
        }

        Assert.That(rounds.Finish("id"), Is.EqualTo(losses));
    }

    [Test]
    public void Losses_TopicIsCreatedAnewBetweenTwoPolls_AreNone()
    {
        var rounds = new Rounds().Poll("old", 1, 50).Poll("old", 1, 0).Poll("new", 1, 0);
        Assert.That(rounds.Finish("new"), Is.Empty);
        Assert.That(rounds.Tracker.Deleted, Is.EqualTo((string[])["audit"]));
    }

    [TestCase("", "")]
    [TestCase("id", "50>0")]
    public void Losses_TopicWasAbsentFromTheMetadata_CountOnlyIfItsIdIsTheSame(string id, string losses)
    {
        var rounds = new Rounds().Poll(id, 1, 50);
        rounds.Tracker.List([]);
        Assert.That(rounds.Poll(id, 1, 0).Finish(id), Is.EqualTo(losses));
    }

    [Test]
    public void Losses_AnUpgradeGivesTheTopicAnId_StillCount() =>
        Assert.That(new Rounds().Poll("", 1, 50).Poll("id", 1, 0).Finish("id"), Is.EqualTo("50>0"));

    [TestCase(0, 1000, "", Description = "the same record")]
    [TestCase(30, 2000, "", Description = "retention or compaction")]
    [TestCase(-1, -1, "", Description = "retention took all")]
    [TestCase(0, 2000, "50>700", Description = "another record at its offset")]
    public void Losses_LogIsLongerThanBefore_ShowByItsFirstRecord(long offset, long timestamp, string losses)
    {
        var rounds = new Rounds().Poll("id", 1, 50);
        rounds.Tracker.Find(Audit)!.SeeFirstRecord(new PolledOffset(0, 1000));
        rounds.Poll("id", 1, 700).Tracker.Find(Audit)!.SeeFirstRecord(new PolledOffset(offset, timestamp));
        Assert.That(rounds.Finish("id"), Is.EqualTo(losses));
    }

    [Test]
    public void FirstRecord_LeaderKeepsFailingToFindIt_IsGivenUp()
    {
        var end = new Rounds().Poll("id", 1, 50).Tracker.Find(Audit)!;
        end.MissFirstRecord();
        end.MissFirstRecord();
        Assert.That(end.NeedsFirstRecord, Is.True);
        end.MissFirstRecord();
        Assert.That(end.NeedsFirstRecord, Is.False);
    }

    private sealed class Rounds
    {
        private readonly List<string> _losses = [];
        private int _second;

        public OffsetTracker Tracker { get; } = new();

        public Rounds Poll(string id, int leader, long end)
        {
            Identify(id);
            Tracker.Find(Audit)!.SeeEnd(leader, end, TimeSpan.FromSeconds(++_second));
            Confirm(isSettled: false);
            return this;
        }

        public string Finish(string id)
        {
            Identify(id);
            Confirm(isSettled: true);
            return string.Join(' ', _losses);
        }

        private void Identify(string id)
        {
            Tracker.List([Audit.Topic]);
            Tracker.Identify(Audit.Topic, id, TimeSpan.FromSeconds(++_second));
        }

        private void Confirm(bool isSettled) =>
            _losses.AddRange(Tracker.ConfirmLosses(isSettled).Select(loss => $"{loss.Before}>{loss.After}"));
    }
}
