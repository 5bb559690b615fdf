using System.Buffers.Binary;
using System.IO.Compression;
using KafkaChaos.Clusters;
using KafkaChaos.Model;
using KafkaChaos.Workloads;
using NUnit.Framework;

namespace KafkaChaos.Tests.Workloads;

/// <summary>The Java programs are committed compiled, because neither a build nor Kafka's images have a compiler.</summary>
internal sealed class JavaDriverTests
{
    private const int Java8 = 52;
    private const string Release = "3.9.2";

    [Test]
    public void Launch_OfATransactionalProducer_HasAClassForJava8()
    {
        var program = new ClientProgram(ClientLibrary.Java) { JavaRelease = "2.8.2" };
        var load = new ProducerLoad(10, Acks.All, true, 100) { Name = "ledger", Program = program, TransactionRecords = 5 };

        var launch = ClientLaunches.Of(ClientTask.Of("b:1", load, new("orders", 1, 3, 2), "0"));

        using var jar = new ZipArchive(new MemoryStream(launch.OwnClasses!.Content));
        using var compiled = jar.GetEntry($"{JavaTools.Transactional}.class")!.Open();
        var header = new byte[8];
        compiled.ReadExactly(header);
        Assert.That(BinaryPrimitives.ReadInt16BigEndian(header.AsSpan(6)), Is.EqualTo(Java8));
        Assert.That(launch.Command, Has.Member(JavaTools.Transactional));
        Assert.That(launch.Files[ClientLaunches.PropertiesFile], Does.Contain("transactional.id=ledger\n"));
    }

    [TestCase(true)]
    [TestCase(false)]
    public void Image_WithAFurtherJar_KeepsKafkasJars(bool isBuilt)
    {
        var image = isBuilt ? NodeImage.Built(NodeKind.Kafka, Release) : NodeImage.Official(NodeKind.Kafka, Release);

        Assert.That(image.WithClassesIn("/own").ClassPath, Is.EqualTo((string[])["-cp", "/opt/kafka/libs/*:/own"]));
    }
}
