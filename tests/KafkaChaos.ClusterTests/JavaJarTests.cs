using System.IO.Compression;
using System.Security.Cryptography;
using KafkaChaos.Model;
using KafkaChaos.Tests;
using NUnit.Framework;

namespace KafkaChaos.ClusterTests;

/// <summary>The committed jar has exactly the classes that its sources compile to.</summary>
internal sealed class JavaJarTests : ClusterTest
{
    // Each release of the JDK compiles a little differently.
    private const int Jdk = 17;

    [Test]
    public async Task Jar_AgainstItsCompiledSources_HasTheSameClasses()
    {
        var sources = Path.Combine(Repository.Root, "harness", "KafkaChaos", "Java");
        var committed = Path.Combine(sources, "kafkachaos.jar");

        var compiled = await CompileAsync(sources);
        if (Renewal.IsWanted)
        {
            await File.WriteAllBytesAsync(committed, compiled);
        }

        Assert.That(
            ListClasses(await File.ReadAllBytesAsync(committed)),
            Is.EquivalentTo(ListClasses(compiled)),
            $"Run `KAFKACHAOS_RENEW=true ./kafkachaos test --filter {nameof(JavaJarTests)}`.");
    }

    private static async Task<byte[]> CompileAsync(string sources)
    {
        var classes = Directory.CreateTempSubdirectory("kafkachaos-classes-");
        try
        {
            await Bash.RunAsync(
                sources,
                """javac --release 8 -proc:none -encoding UTF-8 -cp "$jars/*" -d "$classes" ./*.java""",
                ("PATH", await FindJdkAsync()),
                ("jars", await ReleaseJars.FindAsync(NodeKind.Kafka, "3.9.2")),
                ("classes", classes.FullName));
            using var jar = new MemoryStream();
            await ZipFile.CreateFromDirectoryAsync(classes.FullName, jar);
            return jar.ToArray();
        }
        finally
        {
            classes.Delete(recursive: true);
        }
    }

    /// <returns>What PATH has to be.</returns>
    private static async Task<string> FindJdkAsync()
    {
        var (_, version) = await Command.TryAsync("", "/", "javac", "-version");
        return version.Contains($"javac {Jdk}.", StringComparison.Ordinal)
            ? Environment.GetEnvironmentVariable("PATH")!
            : await CondaPrograms.InstallAsync("jdk", ["javac"], [$"openjdk={Jdk}"]);
    }

    // A jar also has the times of its files, so its own bytes differ at each compilation.
    private static List<string> ListClasses(byte[] jar)
    {
        using var archive = new ZipArchive(new MemoryStream(jar));
        return [.. archive.Entries.Select(Describe)];

        static string Describe(ZipArchiveEntry entry)
        {
            using var content = entry.Open();
            return $"{entry.FullName} {Convert.ToHexStringLower(SHA256.HashData(content))}";
        }
    }
}
