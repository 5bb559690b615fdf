using KafkaChaos.Histories;
using KafkaChaos.Model;
using NUnit.Framework;

namespace KafkaChaos.Tests.Histories;

/// <summary>An exit is held against a node only if nothing else can have caused it.</summary>
public sealed class ExitClassifierTests
{
    private const string NoSpace = "java.io.IOException: No space left on device";

    [TestCase(1, "java.io.IOException: No snapshot found, but there are log entries.", "OwnError")]
    [TestCase(10, "ERROR Unexpected exception, exiting abnormally", "OwnError")]
    [TestCase(124, "", "OwnError")]
    [TestCase(0, "ERROR Unexpected exception, exiting abnormally", "External")]
    [TestCase(125, "", "External")]
    [TestCase(137, "", "External")]
    [TestCase(143, "", "External")]
    [TestCase(null, "", "External")]
    [TestCase(1, NoSpace, "DiskFull")]
    [TestCase(3, "Terminating due to java.lang.OutOfMemoryError: Java heap space", "OutOfMemory")]
    [TestCase(1, "There is insufficient memory for the Java Runtime Environment to continue.", "OutOfMemory")]
    [TestCase(1, "java.net.BindException: Address already in use (Bind failed)", "HostError")]
    public void Classify_WithoutFaults_GoesByLogAndExitCode(int? code, string line, string expected)
    {
        var cause = ExitClassifier.Classify(code, oomKilled: false, ["INFO starting", line, "INFO exiting"], NodeState.Well);

        Assert.That($"{cause}", Is.EqualTo(expected));
    }

    [TestCase(NoSpace, false, "Fault")]
    [TestCase(NoSpace, true, "OutOfMemory")]
    [TestCase("java.io.IOException: Too many open files", false, "HostError")]
    public void Classify_DiskFilledByAStep_ExplainsOnlyALackOfSpace(string line, bool oomKilled, string expected) =>
        Assert.That($"{ExitClassifier.Classify(1, oomKilled, [line], NodeState.Full)}", Is.EqualTo(expected));
}
