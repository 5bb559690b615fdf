using System.Buffers.Binary;
using System.IO.Compression;
using System.Security.Cryptography;
using CliWrap;
using CliWrap.Buffered;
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

    private static string Folder => Path.Combine(Repository.Root, "harness", "KafkaChaos", "Java");

    // Compilers differ in their output, so the file names its sources instead.
    [Test]
    public async Task CompiledClasses_AreOfTheCurrentSources()
    {
        var sources = Directory.GetFiles(Folder, "*.java").Order(StringComparer.Ordinal).ToList();
        var compiled = Path.Combine(Folder, "classes.base64");
        var hash = Convert.ToHexStringLower(SHA256.HashData([.. sources.SelectMany(File.ReadAllBytes)]));
        var header = $"# A jar of the sources in this folder, which have the SHA-256 {hash}";
        if (Renewal.IsWanted && File.ReadLines(compiled).First() != header)
        {
            var text = Convert.ToBase64String(await CompileAsync(sources), Base64FormattingOptions.InsertLineBreaks);
            await File.WriteAllTextAsync(compiled, $"{header}\n{text.ReplaceLineEndings("\n")}\n");
        }

        Assert.That(File.ReadLines(compiled).First(), Is.EqualTo(header), Renewal.Advice(nameof(JavaDriverTests), compiled));
    }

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

    private static async Task<byte[]> CompileAsync(List<string> sources)
    {
        var jars = Distributions.Of(Repository.Root).Find(NodeKind.Kafka, Release);
        Assert.That(jars, Is.Not.Null, $"Set {Distributions.Variable} to a folder with kafka-{Release}/libs.");
        var folder = Directory.CreateTempSubdirectory("kafkachaos-driver-");
        try
        {
            await Cli.Wrap("javac").WithArguments(["--release", "8", "-cp", $"{jars}/*", "-d", folder.FullName, .. sources])
                .ExecuteBufferedAsync();
            using var jar = new MemoryStream();
            await ZipFile.CreateFromDirectoryAsync(folder.FullName, jar);
            return jar.ToArray();
        }
        finally
        {
            folder.Delete(recursive: true);
        }
    }
}
