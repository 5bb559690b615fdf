using System.Diagnostics;
using System.Net;
using System.Net.Sockets;
using Confluent.Kafka;
using KafkaChaos.Clusters;
using KafkaChaos.Importing;
using NUnit.Framework;

namespace KafkaChaos.Tests.Importing;

/// <summary>A cluster that does not answer is told within seconds, with what to do.</summary>
[SecondTier]
public sealed class ConnectionTests
{
    [Test]
    public Task ANameThatNobodyKnows() => IsToldAsync("no..name:9092", "", "check the name after --bootstrap");

    [Test]
    public Task APortOnWhichNobodyListens()
    {
        using var closed = new TcpListener(IPAddress.Loopback, 0);
        closed.Start();
        return IsToldAsync(closed.LocalEndpoint.ToString()!, "", "check the port after --bootstrap", closed.Stop);
    }

    [Test]
    public async Task AnEncryptedListener()
    {
        using var listener = PlayedListener.Encrypted();
        await IsToldAsync(listener.Address, "", "give --client FILE");
        await IsToldAsync(listener.Address, "security.protocol=SSL\n", "ssl.truststore.location");
    }

    [TestCase(ErrorCode.Local_Ssl)]
    [TestCase(ErrorCode.Local_Transport)]
    public void ACertificateOfAnUnknownIssuer(ErrorCode code) =>
        Assert.That(ConnectionTrouble.Of("127.0.0.1:9093", new Error(code, "error:0A000086:SSL routines::certificate verify failed"), AccessWords.Options).Remedy, Does.Contain("ssl.truststore.location"));

    [Test]
    public async Task AListenerWithoutEncryption()
    {
        using var listener = PlayedListener.Plain();
        await IsToldAsync(listener.Address, "security.protocol=SSL\n", "set security.protocol to PLAINTEXT");
    }

    [Test]
    public async Task ALoginThatIsRefused()
    {
        using var listener = PlayedListener.Refusing();
        await IsToldAsync(listener.Address, """
            security.protocol=SASL_PLAINTEXT
            sasl.mechanism=PLAIN
            sasl.jaas.config=org.apache.kafka.common.security.plain.PlainLoginModule required username="me" password="hunter2";
            """, "check the user, the password and sasl.mechanism");
    }

    // Only this listener makes an import wait out its whole timeout.
    [Test]
    public async Task SomebodyWhoNeverAnswers()
    {
        using var listener = PlayedListener.Silent();
        var watch = Stopwatch.StartNew();
        await IsToldAsync(listener.Address, "", "firewall");
        Assert.That(watch.Elapsed, Is.LessThan(TimeSpan.FromSeconds(20)));
    }

    private static async Task IsToldAsync(string bootstrap, string client, string remedy, Action? begin = null)
    {
        var file = Path.GetTempFileName();
        try
        {
            await File.WriteAllTextAsync(file, client);
            begin?.Invoke();
            var told = (await Assert.ThrowsAsync<EnvironmentException>(() => RunningImport.AskAsync(bootstrap, file, new ImportAnswers(), CancellationToken.None)))!;
            Assert.That(told.Remedy, Does.Contain(remedy), told.Message);
            Assert.That(told.Message, Does.Not.Contain("hunter2"));
        }
        finally
        {
            File.Delete(file);
        }
    }
}
