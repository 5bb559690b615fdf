using System.Text;
using System.Text.Json.Serialization;

namespace KafkaChaos.Checking;

/// <summary>What a run comes to.</summary>
/// <param name="Verdict">The most severe of the findings'; inconclusive where there is none.</param>
/// <param name="Run">The run's id.</param>
/// <param name="Scenario">The scenario's name.</param>
/// <param name="Question">What the run was to answer.</param>
/// <param name="Findings">In the order of the checkers.</param>
public sealed record Judgement(
    Verdict Verdict,
    string Run,
    string Scenario,
    string Question,
    IReadOnlyList<Finding> Findings)
{
    /// <summary>How the planner came to what was expected, a sentence each; empty where the scenario states it all.</summary>
    public IReadOnlyList<string> Derivations { get; init; } = [];

    /// <summary>What the verdict says nothing about, a sentence each; empty where the run's own clients used every topic.</summary>
    public IReadOnlyList<string> NotChecked { get; init; } = [];

    /// <summary>The findings of checks that could not have failed, because nothing was at risk.</summary>
    /// <remarks>Those that a step, a stated expectation or a service's failure asked for are inconclusive.</remarks>
    [JsonIgnore]
    public IReadOnlyList<Finding> NotTested => [.. Findings.Where(finding => finding.NotTested)];

    /// <summary>What makes the run's times shorter than with stock settings, such as a tuned client; null if nothing does.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? RestsOn { get; init; }

    /// <summary>Lost records and stalls with their causes, also of a run that is inconclusive.</summary>
    /// <remarks>Null in a verdict file from before format 9.</remarks>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public RunImpact? Impact { get; init; }

    /// <summary>
    /// Says that the quorum was lost, or that clients stood still until an undo or for longer than an ordinary failover;
    /// null if none of that happened.
    /// </summary>
    /// <remarks>A run with an outage passes only if its scenario or its suite names it.</remarks>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Outage { get; init; }

    /// <summary>Why there was an <see cref="Outage"/>; null if there was none, or the history doesn't show why.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? OutageCause { get; init; }

    /// <summary>Says which nodes KafkaChaos had to restart because they exited or hung; null if it restarted none.</summary>
    /// <remarks><see cref="RunImpact.Interventions"/> has the same for programs.</remarks>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Workaround { get; init; }

    /// <summary>Names the steps that the run never took; null if it took all, and before format 21.</summary>
    [JsonInclude]
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    internal string? LeftOut { get; init; }

    /// <summary>The story that every report tells; null in a verdict file from before format 12.</summary>
    [JsonInclude]
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    internal RunSummary? Summary { get; init; }

    /// <inheritdoc cref="Measurements.Quorum"/>
    /// <exception cref="InvalidOperationException">
    /// This wasn't measured, or the run is inconclusive and shows no harm here. The same holds for all following results.
    /// </exception>
    [JsonIgnore]
    public QuorumResult Quorum => Measured.Quorum;

    /// <inheritdoc cref="Measurements.Controller"/>
    [JsonIgnore]
    public ControllerResult Controller => Measured.Controller;

    /// <inheritdoc cref="Measurements.Partitions"/>
    [JsonIgnore]
    public PartitionsResult Partitions => Measured.Partitions;

    /// <inheritdoc cref="Measurements.Producer"/>
    [JsonIgnore]
    public ClientResult Producer => Measured.Producer;

    /// <inheritdoc cref="Measurements.Producers"/>
    [JsonIgnore]
    public IReadOnlyDictionary<string, ClientResult> Producers => Measured.Producers;

    /// <summary>Each of a test's tracked producers by its <c>Name</c>, and each tracked topic by its own.</summary>
    [JsonIgnore]
    public IReadOnlyDictionary<string, TrackedResult> Tracked => TrackedResult.AllOf(Scope);

    /// <inheritdoc cref="Measurements.Groups"/>
    [JsonIgnore]
    public IReadOnlyDictionary<string, ClientResult> Groups => Measured.Groups;

    /// <inheritdoc cref="Measurements.Records"/>
    [JsonIgnore]
    public RecordsResult Records => Measured.Records;

    /// <inheritdoc cref="Measurements.Health"/>
    [JsonIgnore]
    public HealthResult Health => Measured.Health;

    /// <summary>What the team's own service did with its inputs.</summary>
    [JsonIgnore]
    public ServiceResult Service
    {
        get
        {
            if (Trial is null || Impact?.Service is not { Lost: > 0 } || Verdict != Verdict.Failed)
            {
                Scope.RequireConclusive("the service", ServiceWork.Property, ServiceLoss.Property, ServiceProgress.Property);
            }

            return Impact?.Service ?? throw Scope.NotMeasured("the service", "The scenario has none.");
        }
    }

    /// <summary>What the typed results of the run and of each step are read from; null if only the verdict was kept.</summary>
    /// <remarks>All else is fixed when the run is judged. Few tests ask for a step, so none is measured in advance.</remarks>
    internal Trial? Trial { get; init; }

    /// <summary>A copy with other findings, and their summary.</summary>
    internal Judgement With(IReadOnlyList<Finding> findings) =>
        this with { Findings = findings, Summary = new SummaryWriter(this with { Findings = findings }).Write() };

    /// <summary>The same without the history behind it, which a batch of many runs has no memory for.</summary>
    internal Judgement WithoutTrial() =>
        this with { Findings = [.. Findings.Select(finding => finding with { Fact = null })], Trial = null };

    private Measurements Measured => new(Scope);

    private ResultScope Scope => Trial is not null ? new(Trial, this) : throw new InvalidOperationException(
        "A verdict file has no results. Use the judgement that RunAsync, ResetAsync or JudgeAsync returns.");

    /// <summary>The lost records and the outage of a run that passed because it expected them; otherwise null.</summary>
    internal string? ExpectedDamage
    {
        get
        {
            var losses = Findings.Where(finding =>
                finding.Property == Lost.Property
                    && finding.Figures.Any(figure => figure is { Id: FigureIds.LostRecords, Value: > 0 }));
            var sentences = losses.Select(finding => finding.Statement).Append(Outage).OfType<string>().ToList();
            return Verdict == Verdict.Passed && sentences.Count > 0 ? string.Join(' ', sentences) : null;
        }
    }

    /// <summary>The finding that a node of a running cluster was left broken; null if none was.</summary>
    internal Finding? NodeDown => Findings.FirstOrDefault(finding => finding.ReasonCode == ReasonCodes.NodeDown);

    /// <summary>The run's folder, with its history and logs; null where the judgement was read from a file.</summary>
    [JsonIgnore]
    public string? Folder { get; init; }

    /// <summary>The folder of the excerpt that it is about; null if it is about a whole run.</summary>
    internal string? Excerpt { get; init; }

    /// <summary>The page that shows it; null if there is no folder.</summary>
    internal string? Report { get => field ?? (Folder is null ? null : RunFiles.In(Folder).Report); init; }

    /// <summary>The results of one fault, until the first fault that began after it was undone.</summary>
    /// <param name="number">
    /// From 1, as reports count steps: undos count, too. With a <c>TestCluster</c>, each injection is a step.
    /// </param>
    /// <exception cref="ArgumentException">That step injected no fault.</exception>
    public Measurements Step(int number) => new(Scope.OfStep(number));

    /// <inheritdoc cref="Step(int)"/>
    /// <param name="name">What the step's <c>as</c> says. Within a <c>repeat</c>, the round follows: <c>outage.2</c>.</param>
    /// <exception cref="ArgumentException">No step has that name.</exception>
    public Measurements Step(string name) => Step(Scope.NumberOf(name));

    /// <summary>The verdict with every finding that did not pass, what was not tested or checked, and the run's folder: the message of a test that fails.</summary>
    public override string ToString()
    {
        var text = new StringBuilder($"{Verdict}{(ExpectedDamage is null ? "" : " with expected damage")}: {Question}");
        if (Impact is not null)
        {
            text.Append($"\n  {Impact}");
        }

        if ((ExpectedDamage ?? Outage) is { } damage)
        {
            text.Append($"\n  {damage}");
        }

        if (Workaround is not null)
        {
            text.Append($"\n  {Workaround}");
        }

        var summary = RunSummary.Of(this);
        text.Append(summary.Why is null ? "" : $"\n  why: {summary.Why}");
        text.Append(summary.Remedy is null ? "" : $"\n  do: {summary.Remedy}");
        foreach (var finding in Findings.Where(finding => !finding.HasPassed).OrderByDescending(finding => finding.Verdict))
        {
            var word = finding.NotTested ? "not tested" : finding.Verdict.ToString();

            // The statement of a run that ended early says only when, and the other checks are in doubt for its cause.
            var cause = finding.Property == Completed.Property ? finding.Cause : null;
            text.Append($"\n  {finding.Property} {word}: {FactText.Sentences(finding.Statement, cause)}");
        }

        foreach (var sentence in NotChecked)
        {
            text.Append($"\n  not checked: {sentence}");
        }

        return Folder is null ? text.ToString() : text.Append($"\n  run folder: {Folder}").ToString();
    }
}
