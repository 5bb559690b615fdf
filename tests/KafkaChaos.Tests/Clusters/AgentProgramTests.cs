using System.Diagnostics;
using System.Runtime.Versioning;
using System.Text.Json.Nodes;
using KafkaChaos.Clusters;
using NUnit.Framework;

namespace KafkaChaos.Tests.Clusters;

[Platform("Linux")]
[SupportedOSPlatform("linux")]
public sealed class AgentProgramTests
{
    [Test]
    public async Task TheAgentStartsWithNothingButTheFilesOfItsImage()
    {
        Assert.That(AgentProgram.Here.Missing, Is.Null);
        var root = Directory.CreateTempSubdirectory("kafkachaos-agent-").FullName;
        try
        {
            var files = AgentProgram.Here.Files();
            foreach (var (path, content) in files)
            {
                Directory.CreateDirectory(Path.GetDirectoryName(Path.Combine(root, path))!);
                File.WriteAllBytes(Path.Combine(root, path), content);
                File.SetUnixFileMode(Path.Combine(root, path), UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute);
            }

            var command = AgentProgram.Here.Command.Select(part => root + part).ToList();
            var start = new ProcessStartInfo(command[0], command.Skip(1)) { RedirectStandardError = true };
            start.Environment.Clear();
            start.Environment["DOTNET_SYSTEM_GLOBALIZATION_INVARIANT"] = "1";
            using var agent = Process.Start(start)!;
            var said = await agent.StandardError.ReadToEndAsync();
            await agent.WaitForExitAsync();
            Assert.That((agent.ExitCode, said), Is.EqualTo((0, "")));
            Assert.That(files.Values.Sum(file => (long)file.Length), Is.LessThan(60_000_000), "most of the runtime is not for the agent");
        }
        finally
        {
            Directory.Delete(root, recursive: true);
        }
    }

    [Test]
    public void AFileThatIsLeftOutIsNotListed()
    {
        const string Listed = """
            { "targets": { "any": {}, "this": { "runtime/10.0.1": { "runtime": { "A.dll": { "fileVersion": "1" }, "B.dll": {} }, "native": { "libc.so": {}, "libd.so": {} } } } }, "libraries": { "runtime/10.0.1": {} } }
            """;
        const string Kept = """
            { "targets": { "any": {}, "this": { "runtime/10.0.1": { "runtime": { "A.dll": { "fileVersion": "1" } }, "native": { "libd.so": {} } } } }, "libraries": { "runtime/10.0.1": {} } }
            """;
        Assert.That(JsonNode.DeepEquals(JsonNode.Parse(AgentProgram.Kept(Listed, ["A.dll", "libd.so"])), JsonNode.Parse(Kept)));
    }

    [Test]
    public void WithoutAnInstalledRuntimeItIsSaidWhatIsMissing()
    {
        Assert.That((AgentProgram.Here with { Framework = Path.GetTempPath() }).Missing, Does.Contain("does not run on an installed .NET runtime"));
        Assert.That((AgentProgram.Here with { Assembly = "" }).Missing, Does.Contain("KafkaChaos.Agent.dll"));
    }
}
