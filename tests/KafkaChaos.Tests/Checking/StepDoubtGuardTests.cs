using KafkaChaos.Checking;
using KafkaChaos.Histories;
using KafkaChaos.Model;
using NUnit.Framework;
using static KafkaChaos.Tests.Checking.FaultStory;
using static KafkaChaos.Tests.Checking.Moment;
using static KafkaChaos.Tests.Checking.StepStory;

namespace KafkaChaos.Tests.Checking;

/// <summary>Each reason to doubt a step is enough by itself to keep the check <c>bite</c> from passing.</summary>
internal sealed class StepDoubtGuardTests
{
    private static readonly Target Controller = new Target.HolderOf(Role.Controller);

    [TestCase(null)]
    [TestCase(StepDoubt.OtherFault)]
    [TestCase(StepDoubt.InjectionFailed)]
    [TestCase(StepDoubt.Misdated)]
    [TestCase(StepDoubt.WrongNodes)]
    [TestCase(StepDoubt.NotHeld)]
    public void Bite_OneThingIsWrong_HasOnlyThatDoubt(StepDoubt? doubt)
    {
        var story = new StepStory().Take(20, Fault.Pause, B).Register(30, 2, null);
        _ = doubt switch
        {
            StepDoubt.OtherFault => story.Edit(scenario =>
                scenario with { Steps = [scenario.Steps[0] with { Fault = Fault.Kill }] }),
            StepDoubt.InjectionFailed => story.Add(new FaultFailed(0, Fault.Pause, B, "") { At = S(21) }),
            StepDoubt.Misdated => story.Proof(applied => applied with { Effect = S(25) }),
            StepDoubt.WrongNodes => Aim(story, Target.Node(C)),
            StepDoubt.NotHeld => story.Take(40, Fault.Resume, B),
            _ => story,
        };

        Assert.That(DoubtsOf(story.Trial), Is.EqualTo(doubt is { } only ? [only] : Array.Empty<StepDoubt>()));
    }

    [Test]
    public void Bite_TargetMatchedNoNode_IsInDoubt() =>
        Assert.That(DoubtsOf(new StepStory().Ask(20, Fault.Kill).Trial), Is.EqualTo([StepDoubt.NoTarget]));

    [TestCase(20.25)]
    [TestCase(22, StepDoubt.RoleMoved)]
    public void Bite_ControllerMovesAfterTheRequest_IsInDoubtIfNoNodeWasHitYet(double firstSent, params StepDoubt[] doubts)
    {
        var story = KillZone(new Target.ZoneOf(Controller), firstSent).Add(new ControllerSeen(S(20.9), 3, 2) { At = S(21) });

        Assert.That(DoubtsOf(story.Trial), Is.EqualTo(doubts));
    }

    // The session timeout is 10 s, and the first node is hit at 20.25 s.
    [TestCase(Role.Controller, 0, 23, StepDoubt.RoleMovedTooSoon)]
    [TestCase(Role.Controller, 0, 24)]
    [TestCase(Role.Controller, 1, 23)]
    [TestCase(Role.ZooKeeperLeader, 0, 23)]
    public void Bite_AnotherNodeHasTheRoleSoonAfter_IsInDoubtIfNoSessionCouldHaveEnded(
        Role role, int step, double at, params StepDoubt[] doubts)
    {
        var story = KillZone(new Target.ZoneOf(new Target.HolderOf(role)), firstSent: 20.25).Take(22.5, Fault.Kill, C);

        Assert.That(DoubtsOf(story.Add(new RoleChecked(step, false, "") { At = S(at) }).Trial), Is.EqualTo(doubts));
    }

    [Test]
    public void Bite_KRaftHasAnotherControllerAtOnce_IsNotInDoubt()
    {
        var story = KRaftStory.Of();
        story.Add(new RoleChecked(0, false, "") { At = S(22.5) });

        Assert.That(DoubtsOf(story.Trial), Is.Empty);
    }

    [TestCase(Fault.Kill, Injector.Docker, ExpectedResult = 12)]
    [TestCase(Fault.Kill, Injector.Agent, ExpectedResult = null)]
    [TestCase(Fault.Stop, Injector.Docker, ExpectedResult = null)]
    public double? MissingAgent_FailedToStartTwice_IsNamedIfDockerDidItsWork(Fault fault, Injector injector) => new StepStory()
        .Add(new AgentMissing("") { At = S(11) }).Add(new AgentMissing("") { At = S(12) })
        .Take(20, fault, B).Change<FaultRequested>(request => request with { Injector = injector })
        .EffectOf(0).MissingAgent?.At.TotalSeconds;

    private static IReadOnlyList<StepDoubt> DoubtsOf(Trial trial) => Bite.Check(trial).OfType<StepFact>().First().Doubts;

    private static StepStory Aim(StepStory story, Target target) =>
        story.Edit(scenario => scenario with { Steps = [scenario.Steps[0] with { Target = target }] });

    // The voter is hit at 22 s.
    private static StepStory KillZone(Target target, double firstSent)
    {
        var story = new StepStory().Take(20, Fault.Kill, B, VoterB).Proof(applied =>
        {
            var at = S(applied.Node == B ? firstSent : 22);
            return applied with { Sent = at, Effect = at, Seen = at, At = at };
        });
        return Aim(story, target).Poll(22.5, VoterB, MemberMode.Silent).Register(30, 2, null);
    }
}
