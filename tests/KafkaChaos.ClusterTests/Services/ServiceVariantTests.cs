using KafkaChaos.Checking;
using KafkaChaos.Tests;
using NUnit.Framework;

namespace KafkaChaos.ClusterTests;

/// <summary>The verdict on a service must not depend on its commit interval, key, input, output, speed, writes or neighbors.</summary>
[OnlyWithAll]
internal sealed class ServiceVariantTests : ClusterTest
{
    private const int FixedSeed = 1;

    [Test]
    public Task Variant_OfTheFixedSeed_FailsOnlyWithItsBug([Range(0, 15)] int index) => JudgeAsync(FixedSeed, index);

    [Test, NewSeed]
    public Task Variant_OfANewSeed_FailsOnlyWithItsBug([Range(0, 11)] int index) =>
        JudgeAsync(NewSeedAttribute.Value, index);

    private async Task JudgeAsync(int seed, int index)
    {
        var variant = ServiceVariant.Draw(seed, index);
        var arguments = string.Join(' ', variant.Arguments.Prepend(variant.Options));
        await TestContext.Out.WriteLineAsync($"Seed {seed}, number {index}: {variant.Failure} {arguments}");

        var judgement = await new PlantedService(Runs)
            .JudgeAsync(variant.Failure, variant.ExitCodes, variant.Options, variant.Arguments);

        var risk = judgement.Findings.Single(finding => finding.Property == "service-risk");
        await TestContext.Out.WriteLineAsync($"{judgement.Verdict}: {risk.Statement}");
        if (judgement.Verdict == Verdict.Inconclusive)
        {
            Assert.That(RunSummary.Of(judgement).Why, Does.Contain("The service filters"));
        }
        else if (variant.Check is null)
        {
            Assert.That((risk.Verdict, risk.NotTested), Is.EqualTo((Verdict.Passed, false)), risk.Statement);
        }
        else
        {
            var failed = judgement.Findings.Where(finding => finding.Verdict == Verdict.Failed);
            Assert.That(failed.Select(finding => finding.Property), Has.Member(variant.Check), judgement.ToString());
        }
    }
}
