using System.Net;
using System.Net.Security;
using System.Net.Sockets;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using System.Text;
using k8s;
using KafkaChaos.Clusters;
using KafkaChaos.Tool;
using NUnit.Framework;

namespace KafkaChaos.Tests.Commands;

/// <summary>In a pod without a kubeconfig, KafkaChaos uses the pod's service account.</summary>
public sealed class ServiceAccountTests
{
    private string _folder = null!;

    [SetUp]
    public void CreateFolder() => _folder = Directory.CreateTempSubdirectory("kafkachaos-service-account-").FullName;

    [TearDown]
    public void DeleteFolder() => Directory.Delete(_folder, recursive: true);

    [Test, Slow]
    public async Task Client_InAPod_TrustsTheMountedIssuerAndSendsTheToken()
    {
        using var certificate = Mount();
        using var listener = new TcpListener(IPAddress.Loopback, 0);
        listener.Start();
        var account = ServiceAccount.Find(_folder, Variables(((IPEndPoint)listener.LocalEndpoint).Port));
        using var client = new k8s.Kubernetes(KubeConfig.WithoutFile(account, null, "config"));

        var request = AnswerOnceAsync(listener, certificate);
        var pods = await client.CoreV1.ListNamespacedPodAsync("kafka");
        Assert.That(pods.Items, Is.Empty);
        Assert.That(await request, Has.Member("Authorization: Bearer of-the-job"));
    }

    [Test]
    public void Find_OutsideOfAPodOrWithoutAToken_IsNull()
    {
        Assert.That(ServiceAccount.Find(_folder, Variables(443)), Is.Null);
        using var certificate = Mount();
        Assert.That(ServiceAccount.Find(_folder, _ => null), Is.Null);
    }

    [Test]
    public void Context_IsNamedInAPod_IsNotReplacedByItsCluster()
    {
        using var certificate = Mount();
        Assert.That(
            () => KubeConfig.WithoutFile(ServiceAccount.Find(_folder, Variables(443)), "staging", "config"),
            Throws.TypeOf<EnvironmentException>().With.Message.Contains("leave context out"));
    }

    private static Func<string, string?> Variables(int port) => name => name == "KUBERNETES_SERVICE_HOST" ? "127.0.0.1" : $"{port}";

    private static async Task<List<string>> AnswerOnceAsync(TcpListener listener, X509Certificate2 certificate)
    {
        using var connection = await listener.AcceptTcpClientAsync();
        await using var stream = new SslStream(connection.GetStream());
        await stream.AuthenticateAsServerAsync(certificate);
        using var reader = new StreamReader(stream);
        var headers = new List<string>();
        while (await reader.ReadLineAsync() is { Length: > 0 } header)
        {
            headers.Add(header);
        }

        const string Body = """{"items":[]}""";
        await stream.WriteAsync(Encoding.ASCII.GetBytes($"HTTP/1.1 200 OK\r\nContent-Length: {Body.Length}\r\n\r\n{Body}"));
        return headers;
    }

    private X509Certificate2 Mount()
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var request = new CertificateRequest("CN=kubernetes", key, HashAlgorithmName.SHA256);
        var names = new SubjectAlternativeNameBuilder();
        names.AddIpAddress(IPAddress.Loopback);
        request.CertificateExtensions.Add(names.Build());
        var certificate = request.CreateSelfSigned(DateTimeOffset.UtcNow.AddDays(-1), DateTimeOffset.UtcNow.AddDays(1));
        File.WriteAllText(Path.Combine(_folder, "ca.crt"), certificate.ExportCertificatePem());
        File.WriteAllText(Path.Combine(_folder, "token"), "of-the-job");
        return certificate;
    }
}
