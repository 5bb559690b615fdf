namespace KafkaChaos.Tool.Explain;

/// <summary>The lines in which two texts of a scenario differ.</summary>
internal static class LineDifference
{
    /// <returns>Each line that went after <c>-</c>, and each that came after <c>+</c>, in the order of the texts.</returns>
    public static IReadOnlyList<string> Of(string before, string after)
    {
        var (old, now) = (new Queue<string>(before.Split('\n')), new Queue<string>(after.Split('\n')));
        var lines = new List<string>();
        while (old.Count > 0 || now.Count > 0)
        {
            if (old.TryPeek(out var line) && !now.Contains(line))
            {
                lines.Add($"- {old.Dequeue()}");
            }
            else if (now.Dequeue() is var next && next != line)
            {
                lines.Add($"+ {next}");
            }
            else
            {
                old.Dequeue();
            }
        }

        return lines;
    }
}
