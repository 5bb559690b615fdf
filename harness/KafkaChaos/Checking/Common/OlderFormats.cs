using System.Globalization;
using System.Text.RegularExpressions;
using KafkaChaos.Histories;

namespace KafkaChaos.Checking;

/// <summary>
/// Gives the facts that formats 1 to 4 only had in their text. A field always goes first. These patterns match what
/// stored files contain, so they stay as they are when messages are reworded.
/// </summary>
internal static class OlderFormats
{
    private static readonly (string Property, string Name, bool HasSubject, string Id)[] FigureNames =
    [
        ("lost", "lost", false, FigureIds.LostRecords),
        ("quorum", "election-time", false, FigureIds.QuorumElectionTime),
        ("quorum", "leader seen after", false, FigureIds.QuorumLeaderSeen),
        ("quorum-windows", "longest", false, FigureIds.LongestQuorumGap),
        ("controller", "time", false, FigureIds.ControllerElectionTime),
        ("leaders", "slowest", false, FigureIds.SlowestLeaderElection),
        ("leaders", "elected", true, FigureIds.LeaderElectionTime),
        ("availability", "unavailable", true, FigureIds.WritePause),
        ("recovery", "recovery-time", false, FigureIds.RecoveryTime),
        ("consumer-delay", "longest", true, FigureIds.LongestDelivery),
    ];

    /// <returns>Null if nobody saw one, as when the node's host lost power.</returns>
    public static long? ExitCodeOf(NodeProcess exit) =>
        exit.ExitCode ?? (ExitCode.Match(exit.Detail) is { Success: true } match
            ? long.Parse(match.Groups[1].Value, CultureInfo.InvariantCulture)
            : null);

    public static bool IsByAgent(FaultRequested request) => request.Injector is { } injector
        ? injector == Injector.Agent
        : request.Method.StartsWith("the agent", StringComparison.Ordinal);

    /// <summary>What was observed when a run was aborted, and what to do about it.</summary>
    public static (string? Seen, string? Remedy) DetailsOf(RunEnded end)
    {
        return (end.Seen ?? Part("seen"), end.Remedy ?? Part("do"));

        string? Part(string name) =>
            MessageParts.Matches(end.Reason ?? "").FirstOrDefault(part => part.Groups[1].Value == name)?.Groups[2].Value;
    }

    /// <summary>Of a wait that timed out, a history has only the message.</summary>
    /// <returns>Such as <c>waited 30 s for a leader</c>, and what the last poll showed; null if the message has no wait.</returns>
    public static (string Waited, string LastSeen)? WaitIn(string message) =>
        WaitParts.Match(message) is { Success: true } wait ? (wait.Groups[1].Value, wait.Groups[2].Value.TrimEnd('.')) : null;

    /// <summary>A stored finding, with ids for the figures that have one today.</summary>
    public static Finding WithFigureIds(Finding finding) => finding with
    {
        Figures = [.. finding.Figures.Select(figure => figure with { Id = figure.Id ?? IdOf(finding.Property, figure.Name) })],
    };

    private static string? IdOf(string property, string name) => FigureNames
        .Where(known => known.Property == property)
        .Where(known => known.HasSubject ? name.EndsWith($" {known.Name}", StringComparison.Ordinal) : name == known.Name)
        .Select(known => known.Id)
        .FirstOrDefault();

    private static Regex WaitParts => field ??= new("(waited .+?); last seen: (.+)");

    private static Regex ExitCode => field ??= new(@"exit code ([0-9]{1,9})\b", RegexOptions.IgnoreCase);

    private static Regex MessageParts => field ??= new(@"^  (seen|do): +(.+)$", RegexOptions.Multiline);
}
