using NUnit.Framework;
using static KafkaChaos.Tests.Scenarios.FaultPairTable;

namespace KafkaChaos.Tests.Scenarios;

/// <summary>Which pairs <c>validate</c> refuses. The cluster tests run all the others.</summary>
internal sealed class FaultPairRefusalTests
{
    private const string Restarts = "wipe restart hard-restart new-address upgrade downgrade";
    private const string OnRunningDisk = "fill-disk stall-disk slow-disk";
    private const string NeedAProcess = $"kill stop pause power-off {OnRunningDisk} damage {Restarts}";
    private const string Stall = $"stall-disk: {{ node: {Victim} }}";

    private static readonly Dictionary<string, string> Refused = new()
    {
        ["kill"] = NeedAProcess,
        ["stop"] = NeedAProcess,
        ["pause"] = NeedAProcess,
        ["power-off"] = NeedAProcess,
        ["damage"] = NeedAProcess,
        ["isolate"] = "isolate damage new-address",
        ["isolate (link)"] = "damage new-address",
        ["slow"] = "slow new-address",
        ["slow (loss)"] = "new-address",
        ["hide-name"] = "hide-name",
        ["new-address"] = "",
        ["fill-disk"] = $"pause {OnRunningDisk} damage wipe",
        ["stall-disk (writes)"] = $"{OnRunningDisk} damage",
        ["stall-disk (syncs)"] = $"{OnRunningDisk} damage",
        ["slow-disk"] = OnRunningDisk,
    };

    [TestCaseSource(typeof(FaultPairTable), nameof(Lasting))]
    public void Validate_LastingFaultWithEachStep_RefusesOnlyThePairsThatCannotWork(FaultForm fault) => Assert.That(
        Repeatable.Where(step => Refusal(StepsOf(fault, step)) is not null).Select(step => step.Name),
        Is.EquivalentTo(Refused[fault.Name].Split(' ', StringSplitOptions.RemoveEmptyEntries)));

    [TestCase("is paused", $"pause: {{ node: {Victim} }}", "restart: { zone: [a, c] }")]
    [TestCase("in vain", Stall, "restart: { zone: [a, c] }")]
    [TestCase("in vain", Stall, "make-dynamic: {}")]
    [TestCase("in vain", $"isolate: {{ node: {Victim} }}", "add-voter: { zone: d }")]
    [TestCase("in vain", $"pause: {{ node: {Peer} }}", "announce-voters: {}")]
    [TestCase("would not show", Stall, "kill: { zone: a }", "damage: { zone: a, how: torn }", "start: { zone: a }")]
    [TestCase("during isolate", "isolate: { zone: a }", "isolate: { zone: c }", "heal: { zone: a }", "new-address: { zone: a }")]
    public void Validate_OneNodeOfAStepHasAFaultThatRulesItOut_Refuses(string reason, params string[] steps) =>
        Assert.That(Refusal(steps), Does.Contain(reason));

    [TestCase(Stall, "restart: { zone: [a, c], wait: nothing }")]
    [TestCase(Stall, "kill: { zone: a }", "start: { zone: a }", Stall)]
    [TestCase("slow-disk: { zone: a }", "restart: { zone: [a, c] }", "slow-disk: { zone: a, iops: 2 }")]
    [TestCase("slow-disk: { zone: a }", "make-dynamic: {}")]
    public void Validate_StepsThatWorkOnAHeldDisk_AreAccepted(params string[] steps) => Assert.That(Refusal(steps), Is.Null);
}
