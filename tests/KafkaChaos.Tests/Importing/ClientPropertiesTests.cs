using System.Buffers.Binary;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using System.Text;
using KafkaChaos.Importing;
using NUnit.Framework;

namespace KafkaChaos.Tests.Importing;

/// <summary>The file with which Kafka's own tools reach a cluster works here, too.</summary>
public sealed class ClientPropertiesTests
{
    private const string Password = "changeit";

    private string _folder = null!;

    [SetUp]
    public void MakeFolder() => _folder = Directory.CreateTempSubdirectory("client-").FullName;

    [TearDown]
    public void RemoveFolder() => Directory.Delete(_folder, recursive: true);

    [Test]
    public void ALoginIsTakenOutOfTheWordsOfJava()
    {
        var settings = Read("""
            bootstrap.servers=elsewhere:9092
            request.timeout.ms=5
            key.serializer=org.apache.kafka.common.serialization.StringSerializer
            security.protocol=SASL_SSL
            sasl.mechanism=SCRAM-SHA-512
            sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule required \
              username="me" password="a=b;\\"";
            ssl.endpoint.identification.algorithm=
            """);
        Assert.That(settings, Is.EquivalentTo(new Dictionary<string, string>
        {
            ["security.protocol"] = "SASL_SSL",
            ["sasl.mechanism"] = "SCRAM-SHA-512",
            ["sasl.username"] = "me",
            ["sasl.password"] = "a=b;\"",
            ["ssl.endpoint.identification.algorithm"] = "none",
        }));
    }

    [Test]
    public void TheWordsOfThisClientStay() =>
        Assert.That(Read("security.protocol=sasl_plaintext\nsasl.mechanisms=PLAIN\nsasl.username=me\nsasl.password=x\n"), Has.Count.EqualTo(4));

    [TestCase("pkcs12")]
    [TestCase("jks")]
    [TestCase("pem")]
    [Slow]
    public void ATruststoreIsReadInEachOfItsFormats(string format)
    {
        using var key = RSA.Create(2048);
        using var certificate = new CertificateRequest("CN=issuer", key, HashAlgorithmName.SHA256, RSASignaturePadding.Pkcs1).CreateSelfSigned(DateTimeOffset.UtcNow, DateTimeOffset.UtcNow.AddDays(1));
        var path = Path.Combine(_folder, "trusted");
        File.WriteAllBytes(path, format switch
        {
            "jks" => JavaStore(certificate.RawData),
            "pem" => Encoding.ASCII.GetBytes(certificate.ExportCertificatePem()),
            _ => new X509Certificate2Collection(X509CertificateLoader.LoadCertificate(certificate.RawData)).Export(X509ContentType.Pkcs12, Password)!,
        });
        var settings = Read($"security.protocol=SSL\nssl.truststore.location={path}\nssl.truststore.password={Password}\n");
        Assert.That(settings["ssl.ca.pem"].Trim().ReplaceLineEndings("\n"), Is.EqualTo(certificate.ExportCertificatePem()));
        Assert.That(settings.Keys, Is.EquivalentTo((string[])["security.protocol", "ssl.ca.pem"]));
    }

    [TestCase("security.protocol=SASL_SSL\nsasl.mechanism=AWS_MSK_IAM\n", "KafkaChaos can't authenticate with IAM")]
    [TestCase("security.protocol=SASL_SSL\nsasl.mechanism=plain\nsasl.jaas.config=x required username=me password=hunter2;\n", "names no user or no password")]
    [TestCase("security.protocol=SSL\nssl.truststore.location=gone.jks\n", "there is no such file")]
    [TestCase("security.protocol=SSL\nssl.truststore.location=client.properties\nssl.truststore.password=hunter2\n", "this truststore can't be opened")]
    public void WhatCannotBeDoneIsSaid(string text, string message) =>
        Assert.That(() => Read(text.Replace("client.properties", Path.Combine(_folder, "client.properties"), StringComparison.Ordinal)), Throws.Exception.Message.StartsWith($"--client: {message}").And.Message.Not.Contains("hunter2"));

    private IReadOnlyDictionary<string, string> Read(string text)
    {
        var path = Path.Combine(_folder, "client.properties");
        File.WriteAllText(path, text);
        return ClientProperties.Read(path);
    }

    // As keytool writes it; the digest at the end is not looked at.
    private static byte[] JavaStore(byte[] certificate)
    {
        var store = new List<byte>([0xFE, 0xED, 0xFE, 0xED, .. Number(2), .. Number(1), .. Number(2), .. Text("ca"), .. new byte[8], .. Text("X.509"), .. Number(certificate.Length), .. certificate, .. new byte[20]]);
        return [.. store];

        static byte[] Number(int number)
        {
            var bytes = new byte[4];
            BinaryPrimitives.WriteInt32BigEndian(bytes, number);
            return bytes;
        }

        static byte[] Text(string text) => [0, (byte)text.Length, .. Encoding.ASCII.GetBytes(text)];
    }
}
