namespace KafkaChaos.Tool;

/// <summary>A file for <see cref="TeamFolder"/> to write.</summary>
/// <param name="Path">As the user knows it.</param>
/// <param name="Text">Its lines end in line feeds.</param>
/// <param name="IsOurs">Whether KafkaChaos wrote another text that is at that path, whose lines end the same way.</param>
internal sealed record TeamFile(string Path, string Text, Func<string, bool> IsOurs)
{
    // The pages of all releases have this in their head.
    private const string PagePolicy =
        "\n<meta http-equiv=\"Content-Security-Policy\" content=\"default-src 'none'; style-src 'unsafe-inline'; base-uri";

    /// <summary>How the user can go on after a refusal.</summary>
    public string Remedy { get; init; } = "Give another path, or move this file away.";

    /// <summary>One that replaces nothing.</summary>
    public static TeamFile New(string path, string text) => new(path, WithLineFeeds(text), _ => false);

    /// <summary>One of the team's, with a change that keeps the rest.</summary>
    /// <param name="read">The file that the change was made to.</param>
    /// <param name="text">With the change.</param>
    public static TeamFile Amended(SourceFile read, string text) =>
        new(read.Path, WithLineFeeds(text), old => old == WithLineFeeds(read.Text))
        {
            Remedy = "Make the change by hand.",
        };

    /// <summary>One with a checksum, which the same command may replace until somebody edits it.</summary>
    /// <param name="path">Where it goes.</param>
    /// <param name="text">YAML, or a JSON object.</param>
    /// <param name="command">See <see cref="FileChecksum"/>.</param>
    public static TeamFile Renewable(string path, string text, string command)
    {
        var checksum = new FileChecksum(command, System.IO.Path.GetFileName(path));
        var plain = WithLineFeeds(text);
        return new(path, checksum.AddTo(plain), old => old == plain || checksum.Matches(old));
    }

    /// <summary>The place of a page of results, which <c>--runs</c> may put among a team's own pages.</summary>
    public static TeamFile Page(string path) => new(path, "", old => old.Contains(PagePolicy, StringComparison.Ordinal))
    {
        Remedy = "Give another folder with --runs, or move this file away.",
    };

    /// <summary>Git may check a file out with carriage returns, which is no edit.</summary>
    public static string WithLineFeeds(string text) => text.Replace("\r\n", "\n", StringComparison.Ordinal);
}
