using KafkaChaos.Tool;
using NUnit.Framework;

namespace KafkaChaos.Tests.Commands;

public sealed class UpCommandTests
{
    [Test]
    [Platform("Linux")]
    public async Task Run_CommandLeavesAChild_EndsItAndKeepsTheExitCode()
    {
        var file = Path.GetTempFileName();
        try
        {
            string[] command = ["sh", "-c", "sleep 600 & echo $! > \"$FILE\"; exit 7"];

            var variables = new Dictionary<string, string> { ["FILE"] = file };
            var code = await UpCommand.RunAsync(command, variables, _ => { }, CancellationToken.None);

            // A process that has ended has no folder, also while nobody has collected it.
            var child = (await File.ReadAllTextAsync(file)).Trim();
            Assert.That((code, child.Length > 0), Is.EqualTo((7, true)));
            Assert.That(Directory.Exists($"/proc/{child}/cwd"), Is.False);
        }
        finally
        {
            File.Delete(file);
        }
    }
}
