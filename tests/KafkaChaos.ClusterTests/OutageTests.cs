using KafkaChaos.Checking;
using KafkaChaos.Runs;
using KafkaChaos.Tests.Outages;
using NUnit.Framework;

namespace KafkaChaos.ClusterTests;

[OnlyWithAll]
internal sealed class OutageTests : ClusterTest
{
    [TestCaseSource(typeof(OutageAnswers), nameof(OutageAnswers.Names))]
    public async Task Outage_OnRealContainers_GetsTheRightAnswer(string name)
    {
        var scenario = Path.Combine(Runs, $"{name}.yaml");
        File.Copy(Path.Combine(OutageAnswers.FolderOf(ToolProcess.Home, name), "scenario.yaml"), scenario);

        var (code, output) = await OnceMore.IfInDoubtAsync(() => RunAsync(scenario), clear: KeepRepeatedRun);

        Assert.That(code, Is.AnyOf(ExitCode.Passed, ExitCode.Failed, ExitCode.Inconclusive), output);
        OutageAnswers.AssertRight(name, await RecordedRun.ReadAsync(RunFolder, CancellationToken.None));
    }
}
