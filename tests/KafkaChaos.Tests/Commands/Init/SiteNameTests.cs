using KafkaChaos.Tests.Importing;
using NUnit.Framework;

namespace KafkaChaos.Tests.Commands;

[SecondTier]
internal sealed class SiteNameTests
{
    private const string Zones = "eu-west-1a,eu-west-1b";
    private const string Init = "kafkachaos init --ci none --client none";

    private static TeamRepository Team => new TeamRepository().With([.. RoleRepository.Files.Select(file => (file.Name, file.Text
        .Replace("north", "eu-west-1a", StringComparison.Ordinal).Replace("east", "eu-west-1b", StringComparison.Ordinal)))]);

    [TestCase("", "1a-1b")]
    [TestCase("dublin one", "dublin one")]
    public async Task Init_OnATerminal_AsksForTheNameOfASite(string typed, string expected)
    {
        using var repository = Team;

        var (code, screen) = await repository.AnswerAsync(
            $"{Init} --accept-harm --accept-bugs --no-transactions",
            ("share a site", Zones),
            ("the site of eu-west-1a and 1b? [1a-1b]", typed));

        Assert.That(code, Is.Zero, screen);
        Assert.That(repository.TextOf("resilience/nightly.yaml"), Does.Contain($"site {expected}"));
        Assert.That((await repository.TryAsync(TeamRepository.Gate)).Code, Is.Zero);
    }

    [TestCase("")]
    [TestCase("--accept-harm --accept-bugs")]
    public async Task Init_WithoutATerminal_AnswersFirstAndBriefly(string options)
    {
        using var repository = Team;

        var output = await repository.TypeAsync($"{Init} --same-site dublin={Zones} {options}");

        Assert.That(output, Does.StartWith($"Set up a nightly test of the cluster in {RoleRepository.Hosts} (3 brokers)."));
        Assert.That(output.Split([' ', '\n'], StringSplitOptions.RemoveEmptyEntries), Has.Length.AtMost(110), output);
        Assert.That(repository.TextOf("resilience/nightly.yaml"), Does.Contain("same-site: { dublin: [eu-west-1a, eu-west-1b] }"));
    }

    [Test]
    public async Task Gate_OfFilesWithTheLongNameOfASite_PassesUntilTheClusterGetsWorse()
    {
        using var repository = Team;
        await repository.TypeAsync($"{Init} --same-site {Zones} --accept-harm && sed -i 's/site 1a-1b/site eu-west-1a-eu-west-1b/' resilience/nightly.yaml");

        var before = await repository.TryAsync(TeamRepository.Gate);
        var after = await repository.TryAsync($"sed -i 's/replicas: 2/replicas: 3/' {RoleRepository.Variables}; {TeamRepository.Gate}");

        Assert.That(repository.TextOf("resilience/nightly.yaml"), Does.Contain("site eu-west-1a-eu-west-1b"));
        Assert.That((before.Code, after.Code), Is.EqualTo((0, 1)), before.Output + after.Output);
    }
}
