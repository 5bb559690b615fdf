using KafkaChaos.Histories;
using KafkaChaos.Workloads;
using NUnit.Framework;

namespace KafkaChaos.Tests.Workloads;

public sealed class ScheduleTests
{
    private string _path = "";
    private Recorder _recorder = null!;

    [SetUp]
    public void Begin() => _recorder = new Recorder(_path = Path.GetTempFileName(), FileMode.Create);

    [TearDown]
    public async Task End()
    {
        await _recorder.DisposeAsync();
        File.Delete(_path);
    }

    [TestCase(60, new[] { 0, 0, 0, 50, 50, 50, 100 }, Description = "a round in 50 ms")]
    [TestCase(30, new[] { 0, 0, 0, 100, 100, 100, 200 }, Description = "a round in 100 ms")]
    [TestCase(20, new[] { 0, 50, 100, 150, 200, 250, 300 }, Description = "a round in 150 ms")]
    public void ARecordToEachPartitionIsDueAtOnceWhereTheyAreWithinATenthOfASecond(int rate, int[] milliseconds)
    {
        var schedule = new Schedule(rate, 3, _recorder);
        schedule.Begin(TimeSpan.Zero);
        var due = new List<double>();
        for (; due.Count < milliseconds.Length; schedule.Take())
        {
            due.Add(schedule.Due!.Value.TotalMilliseconds);
        }

        Assert.That(due, Is.EqualTo(milliseconds));
    }

    [Test]
    public void ChangeRate_WithABacklog_KeepsWhatWasDueBefore()
    {
        var schedule = new Schedule(1, 1, _recorder);
        schedule.Begin(TimeSpan.FromSeconds(-10));
        schedule.ChangeRate(4, TimeSpan.FromSeconds(-8.5));

        var due = new List<double>();
        for (; due.Count < 5 && schedule.Wait(CancellationToken.None); schedule.Take())
        {
            due.Add(schedule.Due!.Value.TotalSeconds);
        }

        Assert.That(due, Is.EqualTo((double[])[-10, -9, -8.5, -8.25, -8]));
    }

    [Test]
    public void WhatWasNotSentBeforeTheLoadBeganIsDueFromThenOn()
    {
        var schedule = new Schedule(10, 3, _recorder);
        var began = schedule.Due;
        schedule.Take();
        Assert.That(schedule.Due - began, Is.EqualTo(TimeSpan.FromSeconds(0.1)));
        schedule.Begin(TimeSpan.FromSeconds(50));
        Assert.That((schedule.Number, schedule.Due), Is.EqualTo((1L, TimeSpan.FromSeconds(50))));
        schedule.Take();
        schedule.Take();
        Assert.That((schedule.Number, schedule.Due), Is.EqualTo((3L, TimeSpan.FromSeconds(50.2))));
    }
}
