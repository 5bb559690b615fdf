using NUnit.Framework;

namespace KafkaChaos.ClusterTests;

/// <summary>Docker inside a privileged container, as in a job of GitLab or in <c>docker:dind</c>.</summary>
[OnlyWithAll]
internal sealed class EngineInContainerTests : ClusterTest
{
    [Test]
    public Task PowerLoss_OnAnEngineThatSeesNoNewLoopDevice_Passes() => Lanes.AloneAsync(async () =>
    {
        await using var engine = await OwnEngine.StartWithFixedDevicesAsync();
        var scenario = Scenario(Topologies.OneMember + """
            steps:
              - { after: 1s, power-off: { zone: a } }
              - { after: 2s, power-on: { zone: a } }
            expect: { quorum: lost }
            """);
        await EngineImages.CopyAsync(Engine, engine.Address, scenario);

        var (code, output) = await ToolProcess.RunWithinAsync(
            [.. engine.Inside, "env", $"DOCKER_HOST={engine.Address}"], "run", scenario, "--runs", Runs);

        Assert.That(code, Is.Zero, output);
        return true;
    });
}
