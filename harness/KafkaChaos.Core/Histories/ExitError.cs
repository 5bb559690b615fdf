using System.Text.RegularExpressions;
using KafkaChaos.Model;

namespace KafkaChaos.Histories;

/// <summary>Finds the error with which a node's process exited in its last log lines.</summary>
internal static class ExitError
{
    private const int MaxLength = 300;

    // Histories have this between an exception and its cause.
    private const string CausedBy = ", caused by ";

    /// <param name="log">The last lines of one process, without Docker's time stamps.</param>
    /// <param name="topology">Its settings may have secrets, which an exception can quote.</param>
    /// <returns>One line without a full stop; null if the log has no error.</returns>
    public static string? In(IReadOnlyList<string> log, Topology topology)
    {
        var errors = log.Index()
            .Select(line => (Entry: AnyEntry.Match(line.Item), line.Index))
            .Where(line => line.Entry.Groups["level"].Value is "ERROR" or "FATAL")
            .Select(line => (Message: line.Entry.Groups["text"].Value, Thrown: ThrownIn(log.Skip(line.Index + 1))))
            .ToList();

        // A shutdown logs errors of its own, so the fatal ones come first.
        var fatal = errors.FindAll(error => Fatal.IsMatch(error.Message));
        var found = fatal.FindLast(error => error.Thrown is not null).Thrown
            ?? errors.FindLast(error => error.Thrown is not null).Thrown
            ?? log.Select(line => Uncaught.Match(line)).LastOrDefault(match => match.Success)?.Groups["text"].Value
            ?? errors.LastOrDefault().Message;
        return found is null ? null : Excerpt(found, topology);
    }

    /// <summary>The error with which a server's login or handshake fails again and again; null if none does.</summary>
    public static string? RepeatedRefusalIn(IEnumerable<string> log, Topology topology)
    {
        const int LeastRepeats = 3;
        return log.Select(line => Refusal.Match(line).Value).Where(text => text.Length > 0).CountBy(text => text)
            .Where(same => same.Value >= LeastRepeats)
            .OrderBy(same => same.Key.Contains("Exception", StringComparison.Ordinal))
            .Select(same => Excerpt(same.Key, topology))
            .FirstOrDefault();
    }

    /// <summary>The last exception in the log of a process that runs, or else its last message; null if it has neither.</summary>
    public static string? LastComplaintIn(IReadOnlyList<string> log, Topology topology)
    {
        var complaint = log.Select(ExceptionIn).LastOrDefault(exception => exception is not null)
            ?? log.Select(line => AnyEntry.Match(line)).LastOrDefault(entry => entry.Success)?.Groups["text"].Value;
        return complaint is null ? null : Excerpt(complaint, topology);
    }

    /// <summary>The exception that a single line names, or else its message.</summary>
    public static string Of(string line, Topology topology) =>
        In([line], topology) ?? Excerpt(ThrownIn([line]) ?? line, topology);

    /// <summary>The root cause of an error that <see cref="In"/> found.</summary>
    public static string Innermost(string error) => error.Split(CausedBy)[^1];

    /// <summary>What tells whether two nodes fared alike. The rest of a message has each node's own ids and paths.</summary>
    public static string NameOf(string error) => error.Split([':', '/'])[0];

    /// <summary>The exception that a line of a stack trace begins with, without its package; null for any other line.</summary>
    public static string? ExceptionIn(string line) =>
        ExceptionLine.Match(line) is { Success: true } match ? match.Groups["text"].Value : null;

    private static string? ThrownIn(IEnumerable<string> following)
    {
        var chain = following.TakeWhile(line => !line.StartsWith('[')).Select(ExceptionIn).OfType<string>().ToList();
        return chain switch
        {
            [] => null,
            [var outer, .., var inner] when !outer.Contains(inner, StringComparison.Ordinal) =>
                $"{outer.TrimEnd('.')}{CausedBy}{inner}",
            _ => chain[^1],
        };
    }

    /// <summary>The beginning of an error in one line, without the secrets that it or the settings have.</summary>
    public static string Excerpt(string error, Topology topology)
    {
        var text = SafeText.Line(PlaceNames.Translate(WithoutSettings(error, topology), topology.Nodes)).TrimEnd('.', ' ');
        return text.Length > MaxLength ? text[..MaxLength] : text;
    }

    /// <summary>A node's error may quote the value that a plug-in has refused.</summary>
    public static string WithoutSettings(string error, Topology topology)
    {
        var secrets = new KnownSecrets();
        var all = topology.Nodes.Select(node => node.Settings).Concat([topology.Kafka?.Settings, topology.ZooKeeper?.Settings]);
        foreach (var setting in all.SelectMany(OriginalSettings.List).Where(setting => !Harmless.IsSetting(setting.Name, setting.Value!)))
        {
            secrets.AddVariable(setting.Name, setting.Value!);
            secrets.AddWords(setting.Value!);
        }

        return secrets.HideInQuote(error);
    }

    // By the pattern that every node is given (LogConfiguration), which ends with the logger's name.
    private static Regex AnyEntry => field ??= new(
        @"^\[[^\]]*\] (?<level>[A-Z]+) \[(?:[^\[\]]|\[[^\]]*\])*\] (?<text>.*?)( \([\w.$]+\))?\s*$");

    private static Regex Refusal => field ??= new(
        @"\b(\w+ will not use DIGEST-MD5[^(]*|(Sasl|SSLHandshake|InitialMessage)Exception: (?!Remote host).+)");

    private static Regex Fatal => field ??= new("fatal|exiting|unrecoverable", RegexOptions.IgnoreCase);

    private static Regex ExceptionLine => field ??= new(
        @"^(Caused by: )?([a-z]\w*\.)+(\w+\$)?(?<text>\w*(Exception|Error)\b.*?)(: null)?\s*$");

    // Java itself prints these, past the node's logging.
    private static Regex Uncaught => field ??= new(
        @"^(Exception in thread ""[^""]*""|Terminating due to) ([a-z]\w*\.)+(?<text>.+)");
}
