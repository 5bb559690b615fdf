using KafkaChaos.Tests.Commands;
using NUnit.Framework;

namespace KafkaChaos.Tests;

/// <summary>This assembly as a program of its own, which some tests start as a child.</summary>
[SetUpFixture]
internal sealed class TestProgram
{
    internal static Task Main(string[] arguments) => arguments is [WarmTool.Argument, var folder]
        ? WarmTool.ServeAsync(folder)
        : RecordingChild.RecordAsync(arguments[0]);

    [OneTimeTearDown]
    public void StopChildren() => WarmTool.StopAll();
}
