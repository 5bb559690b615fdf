using System.Text.Json;

namespace KafkaChaos.Tool.Explore;

/// <summary>One random scenario that ran, as the folder keeps it.</summary>
/// <param name="Seed">It comes from this.</param>
/// <param name="Cells">What it tried; nothing where the line is of a further find of the same seed.</param>
/// <param name="Code">The exit code of its run.</param>
/// <param name="Find">What was found; null where nothing was.</param>
internal sealed record ExploredSeed(int Seed, IReadOnlyList<Cell> Cells, int Code, FoundScenario? Find)
{
    /// <summary>Of the seed's own run; null if that has no verdict, and in older logs.</summary>
    public ResultAudit? Audit { get; init; }
}

/// <summary>The smallest scenario that still shows a find.</summary>
/// <param name="Kind">See <see cref="Find"/>.</param>
/// <param name="Told">See <see cref="Find"/>.</param>
/// <param name="File">The scenario's, beside the log.</param>
/// <param name="Steps">How many it has.</param>
/// <param name="Shown">In how many of its runs.</param>
/// <param name="Runs">All of them.</param>
/// <param name="Folder">Of the last run that showed it; null where it left none.</param>
internal sealed record FoundScenario(string Kind, string Told, string File, int Steps, int Shown, int Runs, string? Folder);

/// <summary>What was tried on a layout, a line for each seed. Whoever explores it again goes on from there.</summary>
/// <param name="folder">Also has the scenarios.</param>
internal sealed class ExplorationLog(string folder)
{
    private readonly List<ExploredSeed> _seeds = [];

    private string Path => System.IO.Path.Combine(folder, "explored.jsonl");

    public IReadOnlyList<ExploredSeed> Seeds => _seeds;

    public int Next => _seeds.Count == 0 ? 1 : _seeds.Max(one => one.Seed) + 1;

    public IReadOnlyDictionary<Cell, int> Tried => _seeds.Where(one => one.Code != ExitCode.Environment).SelectMany(one => one.Cells).GroupBy(cell => cell).ToDictionary(cell => cell.Key, cell => cell.Count());

    /// <summary>Reads what is there. A line that is cut off, as after a crash, is left out.</summary>
    public static ExplorationLog Open(string folder)
    {
        Directory.CreateDirectory(folder);
        var log = new ExplorationLog(folder);
        var text = File.Exists(log.Path) ? File.ReadAllText(log.Path) : "";
        if (text is [.., not '\n'])
        {
            File.AppendAllText(log.Path, "\n");
        }

        foreach (var line in text.Split('\n', StringSplitOptions.RemoveEmptyEntries))
        {
            try
            {
                log._seeds.Add(JsonSerializer.Deserialize<ExploredSeed>(line, JsonSerializerOptions.Web)!);
            }
            catch (JsonException)
            {
                // Its seed counts as untried. The lines after it are still good.
            }
        }

        return log;
    }

    public void Add(ExploredSeed one)
    {
        _seeds.Add(one);
        File.AppendAllLines(Path, [Line(one)]);
    }

    private static string Line(ExploredSeed one) => JsonSerializer.Serialize(one, JsonSerializerOptions.Web);
}
