using KafkaChaos.Checking;
using KafkaChaos.Histories;
using NUnit.Framework;

namespace KafkaChaos.Tests.Checking;

/// <summary>Of a recording of clients alone, without faults, the records are judged.</summary>
public sealed class ClientsOnlyTests
{
    private static readonly string[] OfRecords = ["lost", "unseen", "moved", "duplicated", "reordered", "inconsistent-offsets", "aborted-read", "phantom", "recording"];

    [Test]
    public void WhatOnlyClientsDidProvesSomethingOfRecordsAndLacksTheClusterForOneCause()
    {
        // Later formats say in their last line that nobody observed the cluster, which is then not judged.
        var story = new Story().InFormat(1);
        story.Scenario = story.Scenario with { Steps = [] };
        story.Keep(story.Events.Where(one => one is RunStarted or PhaseBegan or RunEnded or SendOperation or ReadRecord or ReadEnded));
        story.Change<SendOperation>(_ => true, send => send with { At = send.Scheduled + TimeSpan.FromMilliseconds(5) });
        var findings = story.Judge().Findings;
        Assert.That(findings.Where(finding => OfRecords.Contains(finding.Property)), Has.Exactly(OfRecords.Length).Property(nameof(Finding.Verdict)).EqualTo(Verdict.Passed));
        Assert.That(findings.Where(finding => finding.Verdict != Verdict.Passed).Select(finding => finding.Cause).Distinct().Single(), Does.StartWith("The history has only what clients did"));

        // With one look at the cluster, each check says what it lacks.
        story.Add(new ControllerSeen(TimeSpan.FromSeconds(7), 2, 1) { At = TimeSpan.FromSeconds(8) });
        Assert.That(story.Find("placement").Cause, Is.EqualTo("The observer of the metadata recorded no assignment."));
    }
}
