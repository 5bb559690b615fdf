using KafkaChaos.Runs;
using KafkaChaos.Tests.Checking;
using KafkaChaos.Tool;
using NUnit.Framework;

namespace KafkaChaos.Tests.Commands;

public sealed class CommandTextTests
{
    [TestCase("lose-a-site.yaml --version 3.7.0", "lose-a-site.yaml", "--version", "3.7.0")]
    [TestCase("'our site.yaml' '$(x)' 'it'\\''s.yaml' ''", "our site.yaml", "$(x)", "it's.yaml", "")]
    public void AShellTakesEveryArgumentAsItIs(string text, params string[] arguments) =>
        Assert.That(BuiltIns.CommandOf(arguments), Does.EndWith($"kafkachaos run {text}"));

    [Test]
    public void TheCommandThatRepeatsARunOfABatchWatchesItTheSameWay()
    {
        var (verb, monitoring) = (new Verb("run", ""), new MonitoringOptions());
        monitoring.AddTo(verb);
        var again = monitoring.Again(verb.Parse("--observe --alerts rules.yaml --label job=prod --label env=eu")).ToList();
        var read = new KafkaChaos.Scenarios.ReadResult(new Story().Scenario, "", []);
        var items = new BatchPlan("suite", [new BatchItem("a", read) { Arguments = ["a.yaml", "--version", "3.9.2"] }, new BatchItem("copy", read)]).With(again).Items;
        Assert.That(items[0].Arguments, Is.EqualTo("a.yaml --version 3.9.2 --observe --alerts rules.yaml --label job=prod --label env=eu".Split(' ')));
        Assert.That(items[1].Arguments, Is.Empty, "no command runs it alone");
    }
}
