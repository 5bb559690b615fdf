using KafkaChaos.Checking;
using KafkaChaos.Reports;
using KafkaChaos.Runs;
using KafkaChaos.Scenarios;
using KafkaChaos.Tool;

namespace KafkaChaos.Tests.Commands;

/// <summary>Runs that end as they are told, without a cluster.</summary>
internal sealed class FakeRuns
{
    private readonly Dictionary<string, Queue<Func<RunResult>>> _answers = [];

    /// <summary>The scenarios that were run, in their order.</summary>
    public List<string> Ran { get; } = [];

    public static BatchItem Item(string name, string tags = "") => new(name, ScenarioReader.ReadText($$"""
        question: Does {{name}} pass?
        tags: [{{tags}}]
        topology: { zones: { a: { zookeeper: 1 } }, zookeeper: { version: 3.9.4 } }
        steps: [{ after: 1s, kill: { zone: a } }]
        """.Replace("tags: []\n", "", StringComparison.Ordinal), $"{name}.yaml"));

    public static Finding Finding(string property, Verdict verdict) => new(property, verdict, $"{property} {verdict}.", [], []);

    public static Judgement Judgement(string scenario, params Finding[] findings) =>
        new(findings.Max(finding => finding.Verdict), "0123456789ab", scenario, "?", findings);

    /// <summary>Adds how the next run of a scenario ends; without one, it passes.</summary>
    public FakeRuns With(string name, params Verdict[] verdicts)
    {
        foreach (var verdict in verdicts)
        {
            With(name, () => Result(Judgement(name, Finding("lost", verdict))));
        }

        return this;
    }

    public FakeRuns With(string name, Func<RunResult> answer)
    {
        if (!_answers.TryGetValue(name, out var queue))
        {
            _answers[name] = queue = [];
        }

        queue.Enqueue(answer);
        return this;
    }

    public static RunResult Result(Judgement judgement, bool cancelled = false) => new(judgement, new RunFolder(judgement.Scenario), cancelled);

    public Task<BatchResult> RunAsync(BatchPlan plan, TimeProvider? time = null, CancellationToken token = default) => new Batch(plan, (item, _, _) =>
    {
        var name = item.Read.Scenario!.Name;
        Ran.Add(name);
        return Task.FromResult(_answers.TryGetValue(name, out var queue) && queue.TryDequeue(out var answer) ? answer() : Result(Judgement(name, Finding("lost", Verdict.Passed))));
    }, time ?? TimeProvider.System).RunAsync(token);
}
