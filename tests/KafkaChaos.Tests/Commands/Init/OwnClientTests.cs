using KafkaChaos.Tests.Importing;
using NUnit.Framework;
using static KafkaChaos.Tests.Commands.TeamRepository;

namespace KafkaChaos.Tests.Commands;

/// <summary>An Ansible team with stock timeouts and a producer that gives up after 15 s, from the plan to the gate.</summary>
[FixtureLifeCycle(LifeCycle.InstancePerTestCase)]
[SecondTier]
internal sealed class OwnClientTests : IDisposable
{
    private const string Suite = "resilience/nightly.yaml";
    private const string Producer = "clients/order-api/producer.properties";
    private const string Init = "kafkachaos init --ci none --same-site none";
    private const string Expires = "Sends of order-api expire in an ordinary failover of 36 s, because of delivery.timeout.ms=15000.";
    private const string Advice = $"Set delivery.timeout.ms=120000 in {Producer}:4.";

    private readonly TeamRepository _team = new TeamRepository().With(RoleRepository.Files).With(
        (Producer, "bootstrap.servers=b1.example.test:9092\nacks=all\nrequest.timeout.ms=10000\ndelivery.timeout.ms=15000\n"));

    public void Dispose() => _team.Dispose();

    [Test]
    public async Task Plan_OfTheFiles_NamesTheLineAndFailsTheDemand()
    {
        var plan = await _team.TypeAsync("kafkachaos plan --same-site none");
        var (code, demand) = await _team.TryAsync("kafkachaos plan --same-site none --must-survive site");

        Assert.That(new[] { plan, demand }, Is.All.Contain($"{Expires} {Advice}"));
        Assert.That(code, Is.EqualTo(1));
    }

    [Test]
    public async Task Plan_FileWithOnlyTimeouts_IsFound()
    {
        var plan = await _team.TypeAsync($"sed -i '1,2s/^.*$/#/' {Producer}; kafkachaos plan --same-site none");

        Assert.That(plan, Does.Contain($"{Expires} {Advice}"));
    }

    [Test]
    public async Task Gate_AfterInit_FailsUntilItsAdviceIsFollowed()
    {
        await _team.TypeAsync(Init);

        var (code, red) = await _team.TryAsync(Gate);
        var slow = await _team.TypeAsync($"{TimeoutOf(40_000)}; {Gate}");
        var green = await _team.TypeAsync($"{TimeoutOf(120_000)}; {Gate}; kafkachaos validate {Suite}");

        Assert.That(_team.TextOf(Suite), Does.Contain($"    order-api: {{ config: ../{Producer} }}\n"));
        Assert.That((code, red), Is.EqualTo((1, red)));
        Assert.That(red, Does.Contain($"{Expires} {Advice}").And.Contain("--accept-harm"));
        Assert.That(slow, Does.Contain("can expire in a slow failover"));
        Assert.That(green, Does.StartWith("my-cluster survives").And.Not.Contain("expire").And.Not.Contain("left out bootstrap"));
    }

    [Test]
    public async Task Gate_WithTheAcceptedLine_FailsOnlyForAShorterTimeout()
    {
        var accepted = await _team.TypeAsync($"{Init} --accept-harm >/dev/null; {Gate} -v");
        var (code, shorter) = await _team.TryAsync($"{TimeoutOf(12_000)}; {Gate}");
        var repaired = await _team.TypeAsync($"{TimeoutOf(120_000)}; {Gate}");

        Assert.That(_team.TextOf(Suite), Does.EndWith("  - { client: order-api, harm: sends-expire, delivery.timeout.ms: 15000 }\n"));
        Assert.That(accepted, Does.StartWith("Apart from what is accepted").And.Contain("Accepted: sends of order-api expire"));
        Assert.That((code, shorter), Is.EqualTo((1, shorter)));
        Assert.That(repaired, Does.Contain("No longer needed: sends of order-api expire"));
    }

    [Test]
    public async Task Gate_FileOfAListedClientIsGone_IsRefused()
    {
        var (code, gate) = await _team.TryAsync($"{Init} --accept-harm >/dev/null; rm {Producer}; {Gate}");

        Assert.That((code, gate), Is.EqualTo((64, gate)));
        Assert.That(gate, Does.Contain("clients.producers.order-api.config"));
    }

    [Test]
    public async Task Gate_OfASuiteWithoutClients_FailsForTheFileThatItFinds()
    {
        var (code, gate) = await _team.TryAsync($"{Init} --client none >/dev/null; {Gate}");
        var again = await _team.TypeAsync(Init);

        Assert.That((code, gate), Is.EqualTo((1, gate)));
        Assert.That(gate, Does.Contain(Expires));
        Assert.That(again, Does.Contain($"{Suite} needs this:\nclients:\n  producers:\n    order-api:"));
    }

    [Test]
    public async Task Init_SpringFileWithBothRoles_TakesThoseOfProduction()
    {
        const string Folder = "billing/src/main/resources";
        _team.With(
            ($"{Folder}/application.yml", """
                spring:
                  kafka:
                    bootstrap-servers: b2.example.test:9092
                    producer: { acks: all }
                    consumer: { group-id: billing, properties: { session.timeout.ms: 20000 } }
                """),
            ($"{Folder}/application-prod.yml", """
                spring.kafka.producer.properties:
                  request.timeout.ms: 5000
                  delivery.timeout.ms: 9000
                """));

        var (_, gate) = await _team.TryAsync($"rm {Producer}; {Init} >/dev/null; {Gate}");

        Assert.That(_team.TextOf(Suite), Does.Match(@"billing: .*application\.yml#prod.*\n  consumers:\n    billing-reader: "));
        Assert.That(gate, Does.Contain($"Set delivery.timeout.ms=120000 in {Folder}/application-prod.yml:3."));
    }

    private static string TimeoutOf(int milliseconds) => $"sed -i '/^delivery/s/=.*/={milliseconds}/' {Producer}";
}
