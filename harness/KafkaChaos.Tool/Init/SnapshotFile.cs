using System.Text.RegularExpressions;
using KafkaChaos.Importing;

namespace KafkaChaos.Tool;

/// <summary>Writes a snapshot again, without losing what the team has added to it.</summary>
internal static class SnapshotFile
{
    private const string Command = "init --accept";

    // No import writes an image, but its remarks ask the team to add one.
    private static Regex Image => field ??= new(
        @"(?m)(?<section>^(?:kafka|zookeeper):\n)(?:  .*\n)*?(?<lines>  image:.*\n(?:   .*\n)*)");

    /// <param name="path">Where it goes.</param>
    /// <param name="text">What an import of today's files gives.</param>
    public static TeamFile Of(string path, string text) => TeamFile.Renewable(path, text, Command);

    /// <returns>Whether it has kept an image.</returns>
    /// <exception cref="ScenarioException">The team has made other changes. Today's snapshot is then beside it.</exception>
    public static bool Renew(string path, string text)
    {
        var plain = Of(path, text);
        var file = WithImages(plain, ImportContext.TextOf(path) ?? "");

        // The snapshot may be all that names the team's files, so deleting it would be no way on.
        var beside = file with { Path = $"{path}.new" };
        try
        {
            TeamFolder.Write(file with { Remedy = $"Today's snapshot is in {beside.Path}. Copy your changes into that, and rename it." });
        }
        catch (ScenarioException)
        {
            TeamFolder.Write(beside with { Remedy = $"Finish it and rename it to {path}, or delete it." });
            throw;
        }

        return file.Text != plain.Text;
    }

    // An image whose section is gone has no place, so it counts as an edit.
    private static TeamFile WithImages(TeamFile file, string old) => Image.Matches(old).Aggregate(file, (without, image) =>
    {
        var (section, lines) = ($"\n{image.Groups["section"].Value}", image.Groups["lines"].Value);
        return !without.Text.Contains(section, StringComparison.Ordinal) ? without : without with
        {
            Text = without.Text.Replace(section, section + lines, StringComparison.Ordinal),
            IsOurs = text => without.IsOurs(text.Replace($"\n{lines}", "\n", StringComparison.Ordinal)),
        };
    });
}
