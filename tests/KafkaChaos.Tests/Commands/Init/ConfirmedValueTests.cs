using NUnit.Framework;
using static KafkaChaos.Tests.Commands.TeamRepository;

namespace KafkaChaos.Tests.Commands;

/// <summary>A team whose start script computes a setting gets through the gate without an edit of that script.</summary>
[SecondTier, FixtureLifeCycle(LifeCycle.InstancePerTestCase)]
internal sealed class ConfirmedValueTests : IDisposable
{
    private const string Suite = "resilience/nightly.yaml";
    private const string Init = $"kafkachaos init --ci none {Places} --topics parcels:6:3";
    private const string Accept = "kafkachaos init --accept";

    private readonly TeamRepository _team = new TeamRepository().With(
        ("compose.yml", Combined().Replace("REPLICAS: 2", "REPLICAS: ${FROM_VAULT}", StringComparison.Ordinal)),
        ("ops/quota.sh", "kafka-configs.sh --bootstrap-server bus1:9092 --describe\n"));

    public void Dispose() => _team.Dispose();

    [Test]
    public async Task Value_TypedOnATerminal_OpensTheGate()
    {
        var (code, screen) = await _team.AnswerAsync(Init, ("min.insync.replicas=VALUE", "min.insync.replicas=2"));

        Assert.That(code, Is.Zero, screen);
        Assert.That(await _team.TypeAsync($"{Gate} -v"), Does.Match(@"min\.insync\.replicas +2 +--confirm"));
    }

    [TestCase(2, 0)]
    [TestCase(1, 1)]
    public async Task Hint_OfTheGate_StoresTheValueByWhichThePlanDecides(int minimum, int expected)
    {
        var (_, hint) = await _team.TryAsync($"{Init}; {Gate}");
        var command = LaterEditTests.AcceptingCommandIn(hint.Split("Or check it")[^1])
            .Replace("VALUE", $"{minimum}", StringComparison.Ordinal);

        var (code, gate) = await _team.TryAsync($"{command}; {Gate}");

        Assert.That(code, Is.EqualTo(expected), gate);
        Assert.That(_team.TextOf(Suite), Does.Contain($"confirm: [\"min.insync.replicas={minimum}\"] }}\nscenarios:"));
    }

    [TestCase("sed -i s/FROM_VAULT/FROM_ELSEWHERE/ compose.yml", 2)]
    [TestCase("echo 'echo done' >>ops/quota.sh", 0)]
    public async Task Value_AfterAnAcceptedEdit_HoldsOnlyIfItsTextIsTheSame(string edit, int expected)
    {
        await _team.TypeAsync($"{Init} --confirm min.insync.replicas=2; {Gate}; {edit}");
        var (_, first) = await _team.TryAsync(Gate);

        var (code, gate) = await _team.TryAsync($"{Accept}; {Gate}");

        Assert.That(code, Is.EqualTo(expected), gate);
        await _team.TypeAsync($"{LaterEditTests.AcceptingCommandIn(first)}; {Gate}");
    }

    [Test]
    public async Task Value_AfterAChangeOfAVariableInAnotherFile_MustBeConfirmedAgain()
    {
        var compose = _team.TextOf("compose.yml").Replace("${FROM_VAULT}", "$$(expr $$COPIES - 1)", StringComparison.Ordinal)
            .Replace("    image:", "    env_file: bus.env\n    image:", StringComparison.Ordinal);
        _team.With(("compose.yml", compose), ("bus.env", "COPIES=3\n"));
        await _team.TypeAsync($"{Init} --confirm min.insync.replicas=2; {Gate}; echo COPIES=2 >bus.env; {Accept}");

        var (code, gate) = await _team.TryAsync(Gate);

        Assert.That((code, gate.Contains("Nobody has confirmed", StringComparison.Ordinal)), Is.EqualTo((2, true)), gate);
    }

    [Test]
    public async Task Value_ThatTheFilesStateLater_HidesNoHarm()
    {
        await _team.TypeAsync($"{Init} --confirm min.insync.replicas=2; sed -i 's/${{FROM_VAULT}}/1/' compose.yml; {Accept}");

        var (code, gate) = await _team.TryAsync(Gate);

        Assert.That(code, Is.EqualTo(1), gate);
    }

    [TestCase("min.insync.replicas", "expected min.insync.replicas=NUMBER")]
    [TestCase("voters=3", "expected only voters")]
    [TestCase("sites", "no such value can be confirmed")]
    public async Task Answer_InAnotherForm_IsRefused(string answer, string message)
    {
        var (code, output) = await _team.TryAsync($"{Init} --confirm {answer}");

        Assert.That((code, output.Contains(message, StringComparison.Ordinal)), Is.EqualTo((64, true)), output);
    }

    [TestCase("rm resilience/my-cluster.yaml", "is missing")]
    [TestCase("sed -i '/^# parts/d; s/, defaults-of-topics.*/ }/' resilience/my-cluster.yaml", "has no fingerprints")]
    public async Task Snapshot_WithoutFingerprints_StopsTheGate(string edit, string reason)
    {
        await _team.With(("compose.yml", Combined())).TypeAsync($"{Init}; {edit}");

        var (code, gate) = await _team.TryAsync(Gate);

        Assert.That(code, Is.EqualTo(2), gate);
        Assert.That(gate, Does.Contain(reason).And.Contain(Accept));
    }

    [Test]
    public async Task Variables_ThatGitIgnores_AreNotMissedByTheGate()
    {
        var compose = Combined().Replace("    image:", "    hostname: ${HOST}\n    image:", StringComparison.Ordinal);
        _team.With(("compose.yml", compose), (".env", "HOST=mine\n"), (".gitignore", ".env\n"));

        await _team.TypeAsync($"git init -q; {Init}; rm .env; {Gate}");
    }
}
