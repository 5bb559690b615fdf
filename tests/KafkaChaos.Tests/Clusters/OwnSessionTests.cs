using CliWrap;
using CliWrap.Buffered;
using KafkaChaos.Clusters;
using NUnit.Framework;

namespace KafkaChaos.Tests.Clusters;

/// <summary>The tool as the substitute for a <c>setsid</c> that the system lacks.</summary>
[Platform("Linux")]
internal sealed class OwnSessionTests
{
    [Test]
    public async Task Command_StartedByTheTool_HasItsInputAndExitCodeInANewSession()
    {
        // The sixth field is the session's id, which is that of its first process.
        const string Script = """read -r word; [ "$(cut -d' ' -f6 /proc/$$/stat)" = $PPID ] && echo "$word"; exit 7""";

        var ended = await Cli.Wrap("dotnet")
            .WithArguments([Path.Combine(AppContext.BaseDirectory, "KafkaChaos.Tool.dll"), OwnSession.Argument, "sh", "-c", Script])
            .WithStandardInputPipe(PipeSource.FromString("go\n"))
            .WithValidation(CommandResultValidation.None)
            .ExecuteBufferedAsync();

        Assert.That((ended.StandardOutput, ended.ExitCode), Is.EqualTo(("go\n", 7)), ended.StandardError);
    }
}
