using System.Diagnostics.CodeAnalysis;
using KafkaChaos.Checking;

namespace KafkaChaos.Reports;

/// <summary>How a phrase stands out. Each renderer has its own means for that.</summary>
internal enum Emphasis
{
    Plain,
    Faint,
    Strong,
    Good,
    Doubtful,
    Bad,
}

/// <summary>Text of a document. It is never markup, so it may hold anything that a user or a node wrote.</summary>
/// <param name="Text">Without a line break.</param>
/// <param name="Emphasis">How it stands out.</param>
/// <param name="Link">A file, by its path from the page's folder. Only a page leads there.</param>
internal sealed record Phrase(string Text, Emphasis Emphasis = Emphasis.Plain, string? Link = null)
{
    /// <summary>A small drawing after the text, such as <see cref="Html.Bar"/>. Only a page shows it.</summary>
    public string Picture { get; init; } = "";

    [return: NotNullIfNotNull(nameof(text))]
    public static implicit operator Phrase?(string? text) => text is null ? null : new(text);

    [return: NotNullIfNotNull(nameof(text))]
    public static Phrase? Faint(string? text) => text is null ? null : new(text, Emphasis.Faint);

    /// <summary>In the verdict's color.</summary>
    public static Phrase Of(string text, Verdict verdict) => new(text, verdict switch
    {
        Verdict.Passed => Emphasis.Good,
        Verdict.Failed => Emphasis.Bad,
        _ => Emphasis.Doubtful,
    });
}
