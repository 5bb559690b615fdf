using System.CommandLine;

namespace KafkaChaos.Tool;

/// <summary>A subcommand of <c>run</c>, which makes its scenarios itself.</summary>
/// <remarks>Its constructor adds its own arguments and options. <see cref="RunVerb"/> registers it.</remarks>
internal abstract class RunSubcommand(string name, string description, params string[] examples)
    : Verb(name, description, examples)
{
    /// <summary>The options that mean this subcommand even if a file has its name.</summary>
    public IReadOnlyList<Option> OwnOptions { get; private set; } = [];

    /// <summary>Whether the user has scenarios of this name. Another folder may hold a team's code, or a runbook.</summary>
    public virtual bool IsShadowed =>
        File.Exists(Name) || (Directory.Exists(Name) && BatchInput.Read([Name]).Items.Count > 0);

    /// <summary>What <c>--topology</c> means here.</summary>
    protected virtual string TopologyHelp =>
        $"Your topology, or a file or folder to import. [default: {BuiltIns.DefaultLayoutName}]";

    protected SharedRunOptions Shared { get; } = new();

    /// <summary>Adds the options that all runs have, and the action.</summary>
    public RunSubcommand Complete()
    {
        OwnOptions = [.. Options];
        Shared.AddTo(this);
        Shared.Batch.Topologies.Description = TopologyHelp;
        SetAction((parsed, token) => RunAsync(new RunInvocation(parsed, Shared), token));
        return this;
    }

    public override string? GroupOf(Option option) =>
        OwnOptions.Contains(option) || option == Shared.Batch.Topologies ? null : base.GroupOf(option) ?? "Every run";

    /// <returns>The exit code.</returns>
    /// <exception cref="ScenarioException">The input is wrong.</exception>
    protected abstract Task<int> RunAsync(RunInvocation run, CancellationToken token);

    protected static Layout FirstOrDefault(IReadOnlyList<Layout> layouts) =>
        layouts.Count > 0 ? layouts[0] : BuiltIns.DefaultLayout();

    protected ScenarioException Refusal(string message) => new([Problem.Of($"run {Name}", message)]);
}
