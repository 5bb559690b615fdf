using KafkaChaos.Checking;
using KafkaChaos.Planning;
using KafkaChaos.Tests.Outages;
using KafkaChaos.Tool.Explain;
using NUnit.Framework;

namespace KafkaChaos.Tests.Commands.Explaining;

internal sealed class MachineControlTests
{
    private const string Run = "killed-voters-pass";

    [Test]
    public async Task Explain_TriesTheSpread_WithOneVoterLeftOnTheMachine()
    {
        var (folder, judgement) = (OutageAnswers.FolderOf(Repository.Root, Run), await StoredOutages.JudgeAsync(Run));
        var read = RunFiles.Of(Path.Combine(folder, "history.jsonl.gz")).ReadScenario(judgement.Scenario);

        var control = new Controls(new(folder, read, judgement)).With(judgement.Summary!.Change!).Single();

        var scenario = control.Read.Required;
        Assert.That(new StepTargets(scenario.Topology).Take(scenario.Steps[0]).Single(), Has.Exactly(1).Items);
    }
}
