using System.Net.Sockets;
using System.Security.Cryptography;
using System.Text;
using KafkaChaos.Clusters;
using NUnit.Framework;

namespace KafkaChaos.Tests.Clusters;

/// <summary>Against sockets that answer as engines of a certain version would.</summary>
[NonParallelizable]
public sealed class DockerEndpointTests
{
    private string _folder = "";
    private string? _host;

    [SetUp]
    public void Remember()
    {
        _folder = Directory.CreateTempSubdirectory("kafkachaos-endpoint-").FullName;
        _host = Environment.GetEnvironmentVariable("DOCKER_HOST");
    }

    [TearDown]
    public void Restore()
    {
        Environment.SetEnvironmentVariable("DOCKER_HOST", _host);
        Directory.Delete(_folder, recursive: true);
    }

    [Test]
    public async Task AnEngineOfApi141IsSpokenToInItsOwnVersion()
    {
        using var engine = Engine("Api-Version: 1.41\r\n");
        var endpoint = await DockerEndpoint.FindAsync(CancellationToken.None);
        Assert.That((endpoint.ApiVersion, new EngineAccess(endpoint).Version), Is.EqualTo((new Version(1, 41), new Version(1, 41))));
    }

    [Test]
    public async Task ANewerEngineIsSpokenToInTheNewestVersionOfTheLibrary()
    {
        using var engine = Engine("Api-Version: 1.52\r\n");
        Assert.That(new EngineAccess(await DockerEndpoint.FindAsync(CancellationToken.None)).Version, Is.EqualTo(new Version(1, 44)));
    }

    [Test]
    public async Task AnEngineThatIsFoundByItsContextIsToldToChildrenAndNotToThisProcess()
    {
        using var engine = Engine("Api-Version: 1.44\r\n");
        var address = Environment.GetEnvironmentVariable("DOCKER_HOST")!;
        var (configuration, name) = (Environment.GetEnvironmentVariable("DOCKER_CONFIG"), Environment.GetEnvironmentVariable("DOCKER_CONTEXT"));
        var context = Path.Combine(_folder, "contexts", "meta", Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes("paper"))));
        Directory.CreateDirectory(context);
        await File.WriteAllTextAsync(Path.Combine(context, "meta.json"), """{"Endpoints":{"docker":{"Host":"ADDRESS"}}}""".Replace("ADDRESS", address, StringComparison.Ordinal));
        try
        {
            Environment.SetEnvironmentVariable("DOCKER_HOST", null);
            Environment.SetEnvironmentVariable("DOCKER_CONFIG", _folder);
            Environment.SetEnvironmentVariable("DOCKER_CONTEXT", "paper");
            var endpoint = await DockerEndpoint.FindAsync(CancellationToken.None);
            Assert.That(endpoint.Variable, Is.EqualTo(("DOCKER_HOST", address)));
            Assert.That(Environment.GetEnvironmentVariable("DOCKER_HOST"), Is.Null);
        }
        finally
        {
            Environment.SetEnvironmentVariable("DOCKER_CONFIG", configuration);
            Environment.SetEnvironmentVariable("DOCKER_CONTEXT", name);
        }
    }

    [Test]
    public async Task AnOlderEngineIsRefused()
    {
        using var engine = Engine("Api-Version: 1.40\r\n");
        var refusal = await Assert.ThrowsAsync<EnvironmentException>(() => DockerEndpoint.FindAsync(CancellationToken.None));
        Assert.That(refusal!.Message, Does.Contain("API 1.40").And.Contain("API 1.41 or newer"));
    }

    [Test]
    public async Task WhatIsNoEngineIsRefused()
    {
        using var engine = Engine("");
        var refusal = await Assert.ThrowsAsync<EnvironmentException>(() => DockerEndpoint.FindAsync(CancellationToken.None));
        Assert.That(refusal!.Message, Does.Contain("no Api-Version"));
    }

    [Test]
    public async Task ASocketThatIsNotThereIsNamedWithWhatToDo()
    {
        Environment.SetEnvironmentVariable("DOCKER_HOST", $"unix://{_folder}/none.sock");
        var refusal = await Assert.ThrowsAsync<EnvironmentException>(() => DockerEndpoint.FindAsync(CancellationToken.None));
        Assert.That(refusal!.Message, Does.Contain("none.sock: no such socket").And.Contain("do:").And.Contain("plan needs no Docker"));
        Assert.That(refusal.Unavailable?.Prerequisite, Is.EqualTo(Prerequisite.Engine));
    }

    [TestCase(false, "run as a member of the socket's group")]
    [TestCase(true, "allow the socket in what confines root")]
    public void Remedy_PermissionIsDenied_FitsTheUser(bool isRoot, string remedy) =>
        Assert.That(DockerEndpoint.HowToGetOne("Permission denied", isRoot), Does.StartWith(remedy));

    [Test]
    public async Task AnAddressOfAnotherKindIsRefusedByName()
    {
        Environment.SetEnvironmentVariable("DOCKER_HOST", "ssh://somewhere");
        var refusal = await Assert.ThrowsAsync<EnvironmentException>(() => DockerEndpoint.FindAsync(CancellationToken.None));
        Assert.That(refusal!.Message, Does.Contain("ssh://"));
    }

    private Socket Engine(string header)
    {
        var path = Path.Combine(_folder, "engine.sock");
        var listener = new Socket(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified);
        listener.Bind(new UnixDomainSocketEndPoint(path));
        listener.Listen();
        Environment.SetEnvironmentVariable("DOCKER_HOST", $"unix://{path}");
        _ = AnswerAsync(listener, header);
        return listener;
    }

    private static async Task AnswerAsync(Socket listener, string header)
    {
        using var connection = await listener.AcceptAsync();
        await connection.ReceiveAsync(new byte[4096]);
        await connection.SendAsync(Encoding.ASCII.GetBytes($"HTTP/1.1 200 OK\r\n{header}Content-Length: 2\r\n\r\nOK"));
    }
}
