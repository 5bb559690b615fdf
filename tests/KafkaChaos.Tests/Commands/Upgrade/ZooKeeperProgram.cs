using KafkaChaos.Clusters;
using KafkaChaos.Model;
using NUnit.Framework;

namespace KafkaChaos.Tests.Commands;

/// <summary>Has a Java program of the tests judge <c>zoo.cfg</c> files with the jars of a release.</summary>
internal static class ZooKeeperProgram
{
    /// <returns>The lines that it prints.</returns>
    public static async Task<string[]> RunAsync(string source, string release, IEnumerable<string> files)
    {
        var jars = Distributions.Of(Repository.Root).Find(NodeKind.ZooKeeper, release);
        Assume.That(jars, Is.Not.Null, $"Set {Distributions.Variable} to a folder with zookeeper-{release}/lib.");
        var program = Path.Combine(Repository.Root, "tests", "KafkaChaos.Tests", source);
        var input = string.Join('\n', files.Select(file => file.Replace('\n', '\t')));
        var folder = Directory.CreateTempSubdirectory("oracle-");
        try
        {
            string[] arguments = ["-XX:TieredStopAtLevel=1", "-cp", $"{jars}/*", program, folder.FullName];
            var ended = await ChildProcess.RunAsync(new("java", arguments), input, CancellationToken.None);
            Assert.That(ended.ExitStatus.ExitCode, Is.Zero, ended.StandardError);
            return ended.StandardOutput.Split('\n');
        }
        finally
        {
            folder.Delete(recursive: true);
        }
    }
}
