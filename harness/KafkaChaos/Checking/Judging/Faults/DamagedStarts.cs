using KafkaChaos.Model;
using KafkaChaos.Planning;
using static KafkaChaos.Checking.FindingText;

namespace KafkaChaos.Checking;

/// <summary>A node with damaged files starts, or refuses to, as its step demands.</summary>
/// <remarks>Whether one that starts has the right data is for the checks that compare copies.</remarks>
internal sealed class DamagedStarts : IChecker
{
    public const string Property = "damaged-files";

    public IEnumerable<Finding> Check(Trial trial) =>
        DamagedNode.All(trial.History).Select(node => Judge(trial, node) with { Nodes = [node.Node] });

    private static Finding Judge(Trial trial, DamagedNode node)
    {
        var required = RequiredOf(trial, node);
        var evidence = node.Files.Select(file => new Evidence(file.At, "nemesis", $"{file.Node}: {file.Describe()}") { On = [file] })
            .Take(Finding.MostEvidence - 1)
            .ToList();
        if (node.Refusal is { } refusal)
        {
            var error = refusal.Error ?? $"exit code {refusal.ExitCode}";
            evidence.Add(new(refusal.At, $"log of {node.Node}", error) { On = [refusal] });
            var statement = $"{node.Node} did not start: its files are damaged ({node.Words}).";
            return required == StartOutcome.Starts
                ? Failed(Property, statement, evidence: evidence).For(new(
                    $"It must get over this damage by itself, but exited each time with {error.TrimEnd('.')}.",
                    Remedies.RestoreFiles(node.Node)))
                : Passed(Property, $"{statement} Refusing to serve them is right.", evidence: evidence);
        }

        if (node.Start is null)
        {
            var reason = RunCauses.Of(trial.History) ?? new("The history has no start of it.", Reason.Again);
            return Inconclusive(Property, $"{node.Node} was not seen to start or to refuse ({node.Words}).", evidence: evidence).For(reason);
        }

        var started = $"{node.Node} started although its files were damaged ({node.Words}).";
        return required == StartOutcome.Refuses
            ? Failed(Property, started, evidence: evidence).For(new("It did not notice the damage, or ignored it. The step expects it to refuse."))
            : Passed(Property, started, evidence: evidence);
    }

    // Of several damages, one that it must refuse decides, and then one that it may refuse.
    private static StartOutcome RequiredOf(Trial trial, DamagedNode node)
    {
        var outcomes = node.Damages
            .Select(damage => trial.Scenario.Steps.ElementAtOrDefault(damage.Step)?.Options as FaultOptions.FileDamage)
            .Select(options => options?.RequiredOutcome ?? StartOutcome.Either)
            .ToList();
        return outcomes.Contains(StartOutcome.Refuses) ? StartOutcome.Refuses
            : outcomes.Contains(StartOutcome.Either) ? StartOutcome.Either
            : StartOutcome.Starts;
    }
}
