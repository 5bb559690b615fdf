using KafkaChaos.Checking;
using KafkaChaos.Histories;
using KafkaChaos.Model;
using NUnit.Framework;
using static KafkaChaos.Tests.Checking.FaultStory;
using static KafkaChaos.Tests.Checking.Moment;
using static KafkaChaos.Tests.Checking.StepStory;

namespace KafkaChaos.Tests.Checking;

/// <summary>What the injector of a fault must have recorded before the fault counts.</summary>
internal sealed class InjectorProofGuardTests
{
    [TestCase(8)]
    [TestCase(7, NodeGap.NoFileChanged)]
    public void Damage_OfTwoFiles_MustChangeAChecksum(long checksum, params NodeGap[] gaps)
    {
        var file = new FileChanged(1, A, "data/log") { At = S(25), ChecksumBefore = 7, ChecksumAfter = 7 };
        var story = new StepStory().Take(20, Fault.Kill, A).Take(25, Fault.Damage, A);

        story.Add(file).Add(file with { Path = "data/index", ChecksumAfter = checksum });

        Assert.That(story.GapsOf(1), Is.EqualTo(gaps));
    }

    [TestCase(5, false)]
    [TestCase(0, false, NodeGap.NoPacketDropped)]
    [TestCase(5, true, NodeGap.NoPacketDropped)]
    public void Isolation_DropsNothingAtFirst_IsProvedByAHealThatEndsNothingElse(
        long packets, bool isAlsoSlow, params NodeGap[] gaps)
    {
        var story = new StepStory().Isolate(20, Peers.Clients, A).Proof(applied => applied with { Packets = 0 });
        if (isAlsoSlow)
        {
            story.Take(25, Fault.Slow, A);
        }

        story.Take(40, Fault.Heal, A).Proof(applied => applied with { Packets = packets });

        Assert.That(story.GapsOf(0), Is.EqualTo(gaps));
    }

    [TestCase(Fault.HideName, "", ExpectedResult = null)]
    [TestCase(Fault.HideName, "10.0.0.2", ExpectedResult = C)]
    [TestCase(Fault.RestoreName, "10.0.0.2", ExpectedResult = null)]
    [TestCase(Fault.RestoreName, "", ExpectedResult = C)]
    [TestCase(Fault.NewAddress, "10.0.0.2", ExpectedResult = null)]
    [TestCase(Fault.NewAddress, "10.0.0.1", ExpectedResult = C)]
    public string? Name_IsLookedUpOnTwoNodes_BothMustGetTheRightAnswer(Fault fault, string answer)
    {
        var answers = new Dictionary<string, string> { [B] = fault == Fault.HideName ? "" : "10.0.0.2", [C] = answer };
        var story = new StepStory().Take(20, fault, A);

        story.Add(new NameResolved(0, A, "10.0.0.2", answers) { At = S(20.1), Before = "10.0.0.1" });

        return story.EffectOf(0).MissingProofs.OfType<ProofGap.WrongAddress>().SingleOrDefault()?.AskedOn;
    }

    [TestCase(19.7, ExpectedResult = true)]
    [TestCase(19.8, ExpectedResult = false)]
    [TestCase(21.2, ExpectedResult = false)]
    [TestCase(21.3, ExpectedResult = true)]
    public bool Effect_IsDatedByDocker_MustLieBetweenRequestAndProofWithinTheClockTolerance(double effect) => new StepStory()
        .Take(20, Fault.Kill, A).Proof(applied => applied with { Effect = S(effect), Seen = S(21), At = S(21) })
        .EffectOf(0).Misdated.Any();

    [TestCase(Fault.Kill, false, ExpectedResult = true)]
    [TestCase(Fault.Kill, true, ExpectedResult = false)]
    [TestCase(Fault.Pause, false, ExpectedResult = false)]
    public bool SkewOfDeaths_NoDeathIsRecorded_IsKnownOnlyOfAKillWithoutAFreeze(Fault fault, bool wasFrozen)
    {
        var story = new StepStory().Take(20, fault, A, B);

        story.Proof(applied => applied with { Freezing = wasFrozen ? S(20) : null });

        return Skew.OfDeaths(story.EffectOf(0).Applied) is not null;
    }

    [TestCase(0, ExpectedResult = 0)]
    [TestCase(3, ExpectedResult = 1)]
    [TestCase(null, ExpectedResult = 1)]
    public int PowerOn_CountsWhatTheNodeSentMeanwhile_NeedsNone(int? packets) => new StepStory()
        .Take(20, Fault.PowerOff, A).Take(40, Fault.PowerOn, A).Proof(applied => applied with { Packets = packets })
        .EffectOf(1).MissingProofs.Count;

    [TestCase(ExpectedResult = 0)]
    [TestCase("a rule", ExpectedResult = 1)]
    public int Heal_ListsWhatRemains_NeedsNothingToRemain(params string[] rules) => new StepStory()
        .Isolate(20, Peers.Clients, A).Take(40, Fault.Heal, A).Proof(applied => applied with { Remains = rules })
        .EffectOf(1).MissingProofs.Count;

    [Test]
    public void Isolation_OfANodeThatIsDown_NeedsNoDroppedPacket()
    {
        var story = new StepStory().Take(15, Fault.Kill, A).Isolate(20, Peers.All, A);

        Assert.That(story.Proof(applied => applied with { Packets = 0 }).GapsOf(1), Is.Empty);
    }

    [TestCase(99, 1, ExpectedResult = null)]
    [TestCase(98, 1, ExpectedResult = typeof(ProofGap.DelayEscaped))]
    public Type? Delay_SomePacketsEscape_AllowsOnePercent(long delayed, long escaped) => new StepStory()
        .Take(20, Fault.Slow, A).With(new FaultOptions.Slowness(null, S(0.1), null, null, null))
        .Proof(applied => applied with { Delayed = delayed, Undelayed = escaped })
        .EffectOf(0).MissingProofs.SingleOrDefault()?.GetType();

    [TestCase(5, false, ExpectedResult = null)]
    [TestCase(0, false, ExpectedResult = typeof(ProofGap.NoPacketAffected))]
    [TestCase(0, true, ExpectedResult = null)]
    [TestCase(null, true, ExpectedResult = typeof(ProofGap.PacketsUncounted))]
    public Type? Loss_OnTwoNodes_MustHitPacketsOfEachUnlessItIsTowardAThird(int? lostByB, bool isToward) => new StepStory()
        .Take(20, Fault.Slow, A, B).With(new FaultOptions.Slowness(isToward ? Target.Node(C) : null, null, null, 0.1, null))
        .Proof(applied => applied with { Lost = applied.Node == A ? 5 : lostByB })
        .EffectOf(0).MissingProofs.SingleOrDefault()?.GetType();

    [Test]
    public void SkewOfDeaths_OnlyOneOfTwoIsSeen_IsUnknown()
    {
        var story = new StepStory().Take(20, Fault.Kill, A, B)
            .Proof(applied => applied with { Freezing = S(20), Died = applied.Node == A ? S(20.2) : null });

        Assert.That(Skew.OfDeaths(story.EffectOf(0).Applied), Is.Null);
    }

    [TestCase(null, false, ExpectedResult = Verdict.Passed)]
    [TestCase(null, true, ExpectedResult = Verdict.Failed)]
    [TestCase(StartOutcome.Either, true, ExpectedResult = Verdict.Passed)]
    [TestCase(StartOutcome.Refuses, true, ExpectedResult = Verdict.Passed)]
    [TestCase(StartOutcome.Refuses, false, ExpectedResult = Verdict.Failed)]
    public Verdict Damage_EmptiesTheNewestLog_NodeMustStartUnlessTheStepSaysOtherwise(StartOutcome? outcome, bool refuses)
    {
        var story = new Story().DamageLog(outcome: outcome);
        if (refuses)
        {
            story.Add(new StartRefused(1, DiskStory.Damaged, 1) { At = S(41) });
        }

        return DamagedStarts.Check(story.Trial).Single().Verdict;
    }
}
