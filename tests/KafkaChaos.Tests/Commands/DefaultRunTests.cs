using KafkaChaos.Checking;
using KafkaChaos.Clusters;
using KafkaChaos.Tool;
using NUnit.Framework;

namespace KafkaChaos.Tests.Commands;

/// <summary>When a bare <c>run</c> takes ZooKeeper alone, and what it then says.</summary>
internal sealed class DefaultRunTests
{
    [TestCase("run", null, true)]
    [TestCase("run", "false", true)]
    [TestCase("run", "true", false)]
    [TestCase("run lose-one-zone-of-three", null, false)]
    [TestCase("run --topology three-zones", null, false)]
    [TestCase("run --quiet", null, false)]
    public void Fallback_IsOnlyForABareRunOutsideOfCi(string line, string? ci, bool expected)
    {
        var parsed = RunVerb.Parse(new CommandTree(), line.Split(' '));

        Assert.That(DefaultRun.MayFallBack(parsed, name => name == "CI" ? ci : null), Is.EqualTo(expected));
    }

    [TestCase("TF_BUILD", null, false)]
    [TestCase("JENKINS_URL", "", false)]
    [TestCase("TEAMCITY_VERSION", null, false)]
    [TestCase("TF_BUILD", "false", true)]
    public void Fallback_InAJobThatSetsOnlyItsOwnVariable_IsOffUnlessCiIsFalse(string own, string? ci, bool expected)
    {
        var parsed = RunVerb.Parse(new CommandTree(), ["run"]);
        var variables = new Dictionary<string, string?> { [own] = "True", ["CI"] = ci };

        Assert.That(DefaultRun.MayFallBack(parsed, variables.GetValueOrDefault), Is.EqualTo(expected));
    }

    [Test]
    public async Task Run_WithoutKafka_SaysSoFirstAndLastAndHasZooKeepersCode([Values(0, 1)] int code)
    {
        using var output = new StringWriter();

        var ended = await DefaultRun.ExecuteAsync(name => RunAsync(name, Prerequisite.KafkaImage, code), output);

        Assert.That(ended, Is.EqualTo(code));
        Assert.That(output.ToString(), Does.StartWith("Kafka does not run").And.Contain("ZooKeeper 3.9.4").And.EndWith(
            "Kafka did not run, so this result is only about ZooKeeper. There is no image for Kafka.\nTo get it, pull it.\n"));
    }

    [TestCase(Prerequisite.Engine)]
    [TestCase(Prerequisite.ZooKeeperImage)]
    [TestCase(null)]
    public async Task Run_FailsForAnotherCause_DoesNotFallBack(Prerequisite? missing) =>
        await Assert.ThrowsAsync<EnvironmentException>(() =>
            DefaultRun.ExecuteAsync(name => RunAsync(name, missing, 0), TextWriter.Null));

    private static Task<(int Code, Judgement Judgement)> RunAsync(string name, Prerequisite? missing, int code) =>
        name == "lose-one-zone-zookeeper-only"
            ? Task.FromResult((code, Checking.ClusterTests.ZooKeeperOnly().Judge()))
            : throw new EnvironmentException("There is no image for Kafka.", "", "", "", "")
            {
                Unavailable = missing is { } prerequisite ? new(prerequisite, "pull it") : null,
            };
}
