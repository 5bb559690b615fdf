namespace KafkaChaos.Tool;

/// <summary>All that the live page shows at one moment, in words. Its size has a limit, however long the session is.</summary>
internal sealed record LiveView
{
    public required LiveWords Headline { get; init; }

    public required LiveWords Quorum { get; init; }

    public required LiveWords Controller { get; init; }

    public required LiveWords Producer { get; init; }

    /// <summary>Records that were acknowledged in the last second.</summary>
    public required long Rate { get; init; }

    /// <summary>One for each site, zone and node, in the order of the page's targets.</summary>
    public required IReadOnlyList<TargetLook> Targets { get; init; }

    public required IReadOnlyList<PartitionRow> Partitions { get; init; }

    /// <summary>The newest first.</summary>
    public required IReadOnlyList<TimelineLine> Timeline { get; init; }

    /// <summary>What can be done to the chosen target.</summary>
    public required IReadOnlyList<LiveAction> Actions { get; init; }

    /// <summary>The open faults that the predictions leave out; empty if there are none.</summary>
    public required string Caveat { get; init; }

    /// <summary>Null before the first fault.</summary>
    public required FaultComparison? LastFault { get; init; }
}

/// <summary>A few words, and more about them.</summary>
/// <param name="Tone">The class of the report's mark and color.</param>
/// <param name="Text">The few words.</param>
/// <param name="Detail">The rest; may be empty.</param>
internal sealed record LiveWords(string Tone, string Text, string Detail)
{
    public const string Passed = "passed";
    public const string Inconclusive = "inconclusive";
    public const string Failed = "failed";

    /// <summary>How long a failover may take, if these words predict that writes go on after it.</summary>
    internal TimeSpan? Pause { get; init; }

    /// <summary>How long that failover usually takes; null if that is not known.</summary>
    internal TimeSpan? UsualPause { get; init; }

    public static LiveWords Good(string text, string detail = "") => new(Passed, text, detail);

    public static LiveWords Doubtful(string text, string detail = "") => new(Inconclusive, text, detail);

    public static LiveWords Bad(string text, string detail = "") => new(Failed, text, detail);

    public static LiveWords Unknown(string text, string detail = "") => new("untested", text, detail);
}

/// <summary>How a site, a zone or a node is drawn: its class in the report's picture, and the same in words.</summary>
internal sealed record TargetLook(string Style, string Text);

internal sealed record TimelineLine(string At, string Text);

/// <summary>A button, with the bodies that it posts to <c>/steps</c>. Without any, it has no prediction.</summary>
internal sealed record LiveAction(string Key, IReadOnlyList<object> Steps, Consequences? Predicted);

/// <summary>The answers to the page's three questions about a fault.</summary>
internal sealed record Consequences(LiveWords Quorum, LiveWords Writing, LiveWords Records);

internal sealed record FaultComparison(string Title, Consequences Predicted, Consequences Happened);
