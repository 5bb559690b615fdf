using NUnit.Framework;

namespace KafkaChaos.Tests.Commands;

/// <summary>What a command takes if the user says nothing, or only presses Enter.</summary>
[SecondTier]
internal sealed class DefaultAnswerTests
{
    private static readonly (string, string) Cluster = ("hosts.ini", """
        [zookeeper]
        z1 az=x
        z2 az=y
        z3 az=z
        z4 az=x
        z5 az=z
        [kafka]
        k1 az=x
        k2 az=y
        k3 az=z
        k4 az=x
        """);

    [Test]
    public async Task Advise_WithoutNumbersAndWithAFurtherZone_PlacesTodaysNodesInAllZones()
    {
        using var team = new TeamRepository().With(Cluster);

        var output = await team.TypeAsync("kafkachaos advise . --zones x,y,z,w --same-site x,y --write wanted.yaml");

        Assert.That(output, Does.Contain("Move z4 from zone x and k2 from zone y to zone w.").And.Not.Contain("Remove"));
        Assert.That(await team.TypeAsync("kafkachaos plan wanted.yaml"), Does.Not.Contain("quorum is lost"));
    }

    [Test]
    public async Task Advise_WithOtherNamesForTheZones_AddsNoSiteAndSaysSo()
    {
        using var team = new TeamRepository().With(Cluster);

        var output = await team.TypeAsync("kafkachaos advise . --zones a,b,c --same-site none");

        Assert.That(output, Does.Not.Contain("zone a").And.Contain("No node is placed in a, b or c"));
    }

    [Test]
    public async Task Plan_EnterAtTheChoiceOfACluster_ChoosesTheOneShown()
    {
        using var team = new TeamRepository().With(
            ("east/compose.yaml", TeamRepository.Combined()), ("west/compose.yaml", TeamRepository.Combined()));

        var (code, screen) = await team.AnswerAsync(
            $"dotnet \"$tool\" plan {TeamRepository.Places} --topics orders:6:3:2 --must-survive site", ("Which one? [east]", ""));

        Assert.That(code, Is.Zero, screen);
    }
}
