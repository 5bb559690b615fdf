namespace KafkaChaos.Tool;

/// <summary>Makes the scenario of a rehearsal from typed steps. It is read back like any file, which validates it.</summary>
internal sealed record RehearsalScenario(string Question, string Tag, YamlMap Layout, IReadOnlyList<Step> Steps)
{
    public const int Rate = 60;

    // With more requests in flight, librdkafka can write a record twice when a leader changes.
    private static readonly string Load =
        $"{{ rate: {Rate}/s, acks: all, idempotence: true, record: 100B, settings: {{ max.in.flight: 1 }} }}";

    // Beyond what the cluster's own timeouts explain, replicas have to catch up and clients have to retry.
    private static readonly TimeSpan Allowance = TimeSpan.FromSeconds(30);

    public bool HasLoad { get; init; } = true;

    public IReadOnlyList<string> NotChecked { get; init; } = [];

    /// <summary>A wait that outlasts an election and a session, wherever the metadata is by then, is a hang.</summary>
    public static TimeSpan TimeoutOf(Topology before)
    {
        Topology[] modes = before.Kafka is { } kafka
            ? [before, before with { Kafka = kafka with { Metadata = MetadataMode.KRaft } }]
            : [before];
        var failover = modes.Max(mode =>
        {
            var settings = ClusterSettings.Of(mode);
            return Bounds.Election(mode, settings, silent: false) + Bounds.Expiry(mode, settings, elected: false);
        });
        return TimeSpan.FromSeconds(Math.Ceiling((failover + Allowance).TotalSeconds));
    }

    public ReadResult Read(string name)
    {
        string?[] lines =
        [
            $"question: {YamlText.Word(Question)}",
            $"tags: [{Tag}]",
            Tag == UpgradeBatch.Name ? $"{RootReader.RehearsesKey}: {Tag}" : null,
            "topology:",
            YamlText.Indented(Layout).TrimEnd('\n'),
            HasLoad ? $"load: {Load}" : null,
            NotChecked.Count > 0 ? $"{RootReader.NotCheckedKey}: {YamlText.List(NotChecked.Select(YamlText.Word))}" : null,
            $"{RootReader.StepsKey}:",
            .. Steps.Select(step => $"  - {StepText.Of(step)}"),
        ];
        return ScenarioReader.ReadText(string.Concat(lines.OfType<string>().Select(line => $"{line}\n")), $"{name}.yaml");
    }
}
