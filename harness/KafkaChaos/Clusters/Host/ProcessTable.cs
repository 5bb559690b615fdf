using System.Diagnostics;
using System.Globalization;
using System.Text.RegularExpressions;

namespace KafkaChaos.Clusters;

/// <param name="Id">Of the process.</param>
/// <param name="Parent">The id of its parent.</param>
/// <param name="Group">The id of its process group.</param>
/// <param name="Mark">Its value of <see cref="ProcessFamily.MarkVariable"/>; null if it has none, or is another user's.</param>
internal sealed record ListedProcess(int Id, int Parent, int Group, string? Mark);

/// <summary>Lists the living processes of this machine: from <c>/proc</c> on Linux, and by <c>ps</c> on macOS.</summary>
internal static class ProcessTable
{
    /// <summary>With this variable set, Linux goes the way of macOS, so that tests can run it.</summary>
    internal const string NoProcVariable = "KAFKACHAOS_NO_PROC";

    private static readonly Lock OnePs = new();

    public static bool UsesProc => OperatingSystem.IsLinux() && Environment.GetEnvironmentVariable(NoProcVariable) is null;

    public static List<ListedProcess> Read() => UsesProc ? [.. Ids().Select(ReadFromProc).OfType<ListedProcess>()] : ReadFromPs();

    /// <summary>The processes in <c>/proc</c>.</summary>
    public static IEnumerable<int> Ids() => Directory.EnumerateDirectories("/proc")
        .Select(folder => int.TryParse(Path.GetFileName(folder), CultureInfo.InvariantCulture, out var id) ? id : 0)
        .Where(id => id > 0);

    /// <summary>Reads a part of <c>/proc</c> whose process may have ended, or may be another user's.</summary>
    /// <returns>Null in those cases.</returns>
    public static T? TryRead<T>(Func<T?> read)
        where T : class
    {
        try
        {
            return read();
        }
        catch (Exception hidden) when (hidden is IOException or UnauthorizedAccessException)
        {
            return null;
        }
    }

    /// <summary>What one of the system's own programs prints, and the id that it had.</summary>
    public static (string Output, int Id) Run(string program, params string[] arguments)
    {
        var ended = Process.RunAndCaptureText(program, arguments);
        return (ended.StandardOutput, ended.ProcessId);
    }

    /// <param name="text">A line for each process, whose command is followed by its environment.</param>
    internal static List<ListedProcess> ParsePs(string text) =>
    [
        .. from line in text.Split('\n')
           let row = PsRow.Match(line)
           where row.Success
           select new ListedProcess(Number(row, "id"), Number(row, "parent"), Number(row, "group"), MarkIn(line)),
    ];

    // A guard's ps has the command's group and mark. So it must be in no listing, neither its own nor another thread's.
    private static List<ListedProcess> ReadFromPs()
    {
        var allWithEnvironment = OperatingSystem.IsLinux() ? "axeww" : "-axEww";
        lock (OnePs)
        {
            var ps = Run("/bin/ps", allWithEnvironment, "-o", "pid=,ppid=,pgid=,stat=,command=");
            return ParsePs(ps.Output).FindAll(process => process.Id != ps.Id);
        }
    }

    /// <returns>Null if the process has ended.</returns>
    public static ListedProcess? ReadFromProc(int id)
    {
        var row = StatRow.Match(TryRead(() => File.ReadAllText($"/proc/{id}/stat")) ?? "");
        if (!row.Success)
        {
            return null;
        }

        var environment = TryRead(() => File.ReadAllText($"/proc/{id}/environ")) ?? "";
        return new(id, Number(row, "parent"), Number(row, "group"), MarkIn(environment));
    }

    private static int Number(Match row, string column) => int.Parse(row.Groups[column].Value, CultureInfo.InvariantCulture);

    private static string? MarkIn(string environment) =>
        Mark.Match(environment) is { Success: true } found ? found.Groups[1].Value : null;

    // Neither kind of row matches a zombie, which has ended and only waits for its parent.
    private static Regex PsRow => field ??= new(@"^\s*(?<id>\d+)\s+(?<parent>\d+)\s+(?<group>\d+)\s+[^Z\s]");

    // The name in parentheses may itself have any character, so the row is matched from its last parenthesis.
    private static Regex StatRow => field ??= new(@"\) [^ZX] (?<parent>\d+) (?<group>\d+) [^)]*\z");

    private static Regex Mark => field ??= new($@"(?:^|[\0 ]){ProcessFamily.MarkVariable}=(\w+)");
}
