using System.Globalization;
using System.Text;

namespace KafkaChaos.Tool;

/// <summary>Writes, and tells how to run and undo, a <see cref="ReassignmentFile"/>.</summary>
internal static class MovesFile
{
    /// <summary>The file that takes the moves back, beside the one that makes them.</summary>
    public static string UndoOf(string path) => Path.Combine(Path.GetDirectoryName(path) ?? "", $"{Path.GetFileNameWithoutExtension(path)}-undo{Path.GetExtension(path)}");

    /// <summary>Writes the moves and their undo, or neither.</summary>
    public static void Write(string path, IReadOnlyList<PartitionMove> moves) => TeamFolder.Write(
        TeamFile.Renewable(UndoOf(path), ReassignmentFile.Of(moves, back: true), "plan --fix"),
        TeamFile.Renewable(path, ReassignmentFile.Of(moves, back: false), "plan --fix"));

    /// <summary>What the moves do, what is left, and the commands.</summary>
    /// <param name="moves">May be none.</param>
    /// <param name="path">Where they are written.</param>
    /// <param name="after">The plan of the topology when they are done.</param>
    public static string Said(IReadOnlyList<PartitionMove> moves, string path, Plan after)
    {
        var text = new StringBuilder();
        if (moves.Count == 0)
        {
            return text.Append(IsMended(after) ? "No move is needed.\n" : $"No move would help, so {path} isn't written.\n").ToString();
        }

        var (copies, topics) = (moves.Sum(move => move.Copies), moves.Select(move => move.Topic).Distinct().Count());
        text.Append(CultureInfo.InvariantCulture, $"{path} copies {Plurals.Count(copies, "replica")} of {Plurals.Count(moves.Count, "partition")} in {Plurals.Count(topics, "topic")} to other brokers.{(IsMended(after) ? "" : " That doesn't mend everything.")} Then:\n");
        foreach (var sentence in after.Answer.Concat(after.Partitions.Where(loss => !loss.IsSaid && loss.Unit != Unit.Node).Select(loss => loss.Sentence)))
        {
            text.Append("  ").Append(sentence).Append('\n');
        }

        text.Append(CultureInfo.InvariantCulture, $"""

            Run it, and look whether it is done. Copying takes network and disks, so limit it to some bytes a second:
              {Command(path)} --execute --throttle 50000000
              {Command(path)} --verify
            Undo it:
              {Command(UndoOf(path))} --execute

            """);
        return text.ToString();
    }

    /// <summary>Whether any one machine, zone or site can be lost.</summary>
    public static bool IsMended(Plan plan) => plan.Rows.Where(row => row.Unit != Unit.Node).All(LossEffect.IsHarmless);

    private static string Command(string path) =>
        $"kafka-reassign-partitions.sh --bootstrap-server HOST:PORT --reassignment-json-file {ShellText.Quoted(path)}";
}
