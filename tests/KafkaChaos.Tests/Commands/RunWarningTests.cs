using NUnit.Framework;

namespace KafkaChaos.Tests.Commands;

/// <summary><c>run</c> warns of all that <c>validate</c> does, before it needs Docker.</summary>
[SecondTier]
internal sealed class RunWarningTests
{
    private const string Scenario = "{ question: Q, topology: three-zones, load: { rate: 60/s }, "
        + "steps: [{ after: 1s, wipe: { zone: [a, b, c], only: kafka } }] }";

    [TestCase("own/wipe.yaml")]
    [TestCase("own/wipe.yaml --repeat 2")]
    [TestCase("own")]
    public async Task Run_ScenarioWithAWarning_RepeatsItOnce(string arguments)
    {
        using var folder = new ReadersFolder(Repository.Root);
        await folder.TypeAsync($"mkdir own && echo '{Scenario}' > own/wipe.yaml");

        var validated = await folder.TypeAsync("./kafkachaos validate own");
        var run = await folder.TypeAsync($"./kafkachaos needs-docker run {arguments}");

        Assert.That(WarningsIn(run.Output), Is.Not.Empty.And.EqualTo(WarningsIn(validated.Output)));
    }

    private static List<string> WarningsIn(string output) =>
        [.. output.Split('\n').Where(line => line.Contains(": warning: ", StringComparison.Ordinal))];
}
