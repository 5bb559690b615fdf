using KafkaChaos.Checking;
using KafkaChaos.Tests.Outages;
using NUnit.Framework;
using NUnit.Framework.Constraints;
using NUnit.Framework.Internal;
using static KafkaChaos.Tests.Testing.ProofAnswers;

namespace KafkaChaos.Tests.Testing;

/// <summary>Holds the constraints against <c>proofs.txt</c>, and against the damage that each stored run reports.</summary>
internal sealed class ProofTableTests
{
    private static readonly Proves[] Columns =
    [
        Proves.QuorumSurvived, Proves.QuorumLost, Proves.QuorumLeaderElected, Proves.ControllerElected,
        Proves.PartitionLeadersElected, Proves.ProducersContinued, Proves.ProducersContinuedWithin(TimeSpan.FromSeconds(12)),
        Proves.NoRecordLost, Proves.NoDamage,
    ];

    private static readonly Dictionary<string, string[]> Table = File
        .ReadLines(Path.Combine(Repository.Root, "tests", "KafkaChaos.Tests", "Testing", "proofs.txt"))
        .Where(line => !line.StartsWith('#'))
        .Select(line => line.Split(' ', StringSplitOptions.RemoveEmptyEntries))
        .ToDictionary(cells => cells[0], cells => cells[1..]);

    private static IEnumerable<string> Runs => Table.Keys;

    [TestCaseSource(nameof(Runs))]
    public async Task Constraints_OnAStoredRun_GiveTheAnswersOfTheTable(string name)
    {
        var run = await StoredOutages.JudgeAsync(name);

        var answers = Columns.Select(constraint => Of(constraint, run));

        Assert.That(string.Join(' ', answers), Is.EqualTo(string.Join(' ', Table[name])));
    }

    [Test]
    public void Table_ForEachConstraint_HasAllThreeAnswers()
    {
        var answers = Columns.Select((_, column) => Table.Values.Select(row => row[column]).Distinct());

        Assert.That(answers, Has.All.EquivalentTo((string[])[Yes, No, NotProved]));
    }

    [TestCaseSource(typeof(EveryStoredRunTests), nameof(EveryStoredRunTests.Histories))]
    public async Task Damage_WhateverTheVerdict_MakesItsConstraintFalse(string history)
    {
        var run = await StoredOutages.JudgeHistoryAsync(history);
        var stalls = run.Trial!.Incidents.Outages.Select(explained => explained.Stall.Kind).ToList();
        var stoppedWriting = stalls.Exists(kind => kind is StallKind.Write or StallKind.SlowWrite);
        var lostQuorum = stalls.Contains(StallKind.Quorum) || run.Trial!.Incidents.QuorumLostAt.Count > 0;
        var lostRecords = run.Impact!.LostRecords > 0;
        var isDamaged = lostRecords || stalls.Count > 0 || lostQuorum || run.Outage is not null || run.Verdict == Verdict.Failed;

        Proves[] claims = [Proves.QuorumSurvived, Proves.ProducersContinued, Proves.NoRecordLost, Proves.NoDamage];

        Assert.That(
            claims.Select(claim => Of(claim, run) == No),
            Is.EqualTo([lostQuorum, stoppedWriting, lostRecords, isDamaged]));
    }

    [Test]
    public async Task OrInconclusive_UnprovedClaimOfAFailedRun_StaysRed()
    {
        var run = await StoredOutages.JudgeAsync("stalled-disks-fail");

        Assert.Throws<InconclusiveRunException>(() => Proves.ControllerElected.OrInconclusive.ApplyTo(run));
    }

    [Test]
    public async Task Message_OfARedTestWhoseRunPassed_HasTheWhyAndNoHeadingPassed([Values] bool isNegated)
    {
        using var message = new TextMessageWriter();
        Constraint constraint = isNegated ? !Proves.QuorumLost : Proves.QuorumSurvived;

        constraint.ApplyTo(await StoredOutages.JudgeAsync("killed-voters-pass")).WriteMessageTo(message);

        Assert.That($"{message}", Does.Contain("Survived = False").And.Contain("why: ").And.Not.Contain("PASSED"));
    }
}
