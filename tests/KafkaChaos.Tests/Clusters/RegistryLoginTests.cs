using Docker.DotNet.Models;
using KafkaChaos.Clusters;
using NUnit.Framework;

namespace KafkaChaos.Tests.Clusters;

[FixtureLifeCycle(LifeCycle.InstancePerTestCase)]
public sealed class RegistryLoginTests : IDisposable
{
    // This is "team:se:cret".
    private const string Entry = """{ "auth": "dGVhbTpzZTpjcmV0" }""";

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("kafkachaos-login-");

    public void Dispose() => _folder.Delete(recursive: true);

    [TestCase("https://index.docker.io/v1/", "apache/kafka:3.9.2", true)]
    [TestCase("https://index.docker.io/v1/", "docker.io/library/zookeeper:3.9.4", true)]
    [TestCase("https://index.docker.io/v1/", "r.test/apache/kafka:3.9.2", false)]
    [TestCase("r.test:5000", "r.test:5000/hub/zookeeper@sha256:00", true)]
    [TestCase("https://r.test/v2/", "r.test/zookeeper:3", true)]
    [TestCase("r.test", "r.test:5000/zookeeper:3", false)]
    [TestCase("r.test", "zookeeper:3", false)]
    public async Task StoredLogin_GoesOnlyToItsOwnRegistry(string server, string image, bool isUsed)
    {
        var (login, problem) = await FindAsync($$"""{ "auths": { "{{server}}": {{Entry}} } }""", image);

        Assert.That((login?.Username, login?.Password), Is.EqualTo(isUsed ? ("team", "se:cret") : default((string?, string?))));
        Assert.That(problem, Is.Null);
    }

    [Test]
    public async Task Variable_WithALogin_GoesBeforeTheFile()
    {
        var (login, _) = await FindAsync("""{ "credsStore": "absent" }""", inline: $$"""{ "auths": { "r.test": {{Entry}} } }""");

        Assert.That(login?.Username, Is.EqualTo("team"));
    }

    [TestCase("team", "of r.test", null)]
    [TestCase("<token>", null, "of r.test")]
    public async Task Helper_OfTheRegistry_GoesBeforeTheStore(string user, string? password, string? identityToken)
    {
        await WriteHelperAsync($$"""printf '{"Username":"{{user}}","Secret":"%s %s"}' of "$(cat)" """);

        var (login, _) = await FindAsync("""{ "credsStore": "absent", "credHelpers": { "r.test": "own" } }""");

        Assert.That((login?.Password, login?.IdentityToken), Is.EqualTo((password, identityToken)));
    }

    [TestCase("""{ "credsStore": "own" }""", "echo credentials not found in native keychain; exit 1", null)]
    [TestCase("""{ "credsStore": "own" }""", "echo secret; exit 1", "docker-credential-own failed")]
    [TestCase("""{ "credsStore": "own" }""", "echo secret", "docker-credential-own can't be read")]
    [TestCase("""{ "credsStore": "absent" }""", "", "docker-credential-absent can't be started")]
    [TestCase("""{ "auths": { "r.test": { "auth": "secret!" } } }""", "", "config.json can't be read")]
    [TestCase("""{ "auths": [ "secret" ] }""", "", "config.json can't be read")]
    public async Task Login_ThatCannotBeHad_IsExplainedWithoutASecret(string configuration, string helper, string? expected)
    {
        await WriteHelperAsync($"cat >/dev/null; {helper}");

        var (login, problem) = await FindAsync(configuration);

        Assert.That(login, Is.Null);
        Assert.That(problem, expected is null ? Is.Null : Does.EndWith(expected).And.Not.Contain("secret"));
    }

    // A shell writes it: a file that this process has open for writing can't be run while another test starts a program.
    private Task<string> WriteHelperAsync(string script) => Bash.RunAsync(
        _folder.FullName, """printf '#!/bin/sh\n%s\n' "$script" >docker-credential-own; chmod +x docker-credential-own""", ("script", script));

    private async Task<(AuthConfig? Login, string? Problem)> FindAsync(string configuration, string image = "r.test/a:1", string? inline = null)
    {
        await File.WriteAllTextAsync(Path.Combine(_folder.FullName, "config.json"), configuration);
        var logins = new RegistryLogin(name => name == "DOCKER_AUTH_CONFIG" ? inline : _folder.FullName);
        return await logins.FindAsync(image, CancellationToken.None);
    }
}
