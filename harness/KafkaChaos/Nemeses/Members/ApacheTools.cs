using System.Text;
using System.Text.RegularExpressions;
using KafkaChaos.Clusters;
using KafkaChaos.Model;
using KafkaChaos.Planning;

namespace KafkaChaos.Nemeses;

/// <summary>How a tool ended.</summary>
/// <param name="Succeeded">Whether its exit code was 0.</param>
/// <param name="Output">All that it printed.</param>
internal sealed record ToolResult(bool Succeeded, string Output)
{
    private const int MaxLines = 4;

    public bool HasTimedOut => !Succeeded && Output.Contains("TimeoutException", StringComparison.Ordinal);

    /// <summary>The first line that says that a program is missing or refuses its arguments; null if none does.</summary>
    /// <remarks>The exit code can't tell: BusyBox's sed ends with 1 for that, and a shell drops the code of <c>$(...)</c>.</remarks>
    public string? WhyItCannotRun => Succeeded ? null : Lines.FirstOrDefault(CannotRun.IsMatch);

    /// <summary>What it said of an error, without its stack traces or its usage.</summary>
    public string Gist => WhyItCannotRun ?? string.Join(" ", Lines.Where(line => !IsOfStackTrace(line)).TakeLast(MaxLines));

    private string[] Lines => Output.Split('\n', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries);

    // These are the words of bash, Docker, BusyBox, GNU's programs, Java, and the two parsers of Kafka's tools.
    private static Regex CannotRun => field ??= new(
        "command not found|executable file not found|Could not find or load main class|not a recognized option"
        + "|(unrecognized|invalid|unknown|bad) option|unrecognized arguments|bad regex",
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant);

    private static bool IsOfStackTrace(string line) =>
        line.StartsWith("at ", StringComparison.Ordinal) || line.StartsWith("...", StringComparison.Ordinal);
}

/// <summary>Runs Apache's command line tools beside a node, from the node's own jars.</summary>
internal sealed class ApacheTools(ICluster cluster)
{
    private const string NoSuchClass = "Could not find or load main class";

    /// <summary>A line of a shell. If the node's memory runs short, the kernel then ends the tool and not the node.</summary>
    public const string FirstToDie = "echo 1000 2>/dev/null >/proc/self/oom_score_adj";

    /// <summary>Starts a small Java with a node's jars.</summary>
    public static string[] Java(INode node, string heap) =>
        ["java", $"-Xmx{heap}", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", .. node.ClassPath, .. node.JavaFlags];

    /// <returns>What the tool printed.</returns>
    /// <exception cref="FaultException">It failed.</exception>
    public async Task<string> RunAsync(INode node, ToolCall call, CancellationToken cancellationToken)
    {
        var result = await TryAsync(node, call, cancellationToken);

        // A broker forwards a change to the controller that it last asked. If that one has gone silent, the broker turns
        // to the new one after 30 s, when the tool may just have given up.
        if (result.HasTimedOut && call.Tool.MayBeRepeated)
        {
            result = await TryAsync(node, call, cancellationToken);
        }

        return result.Succeeded ? result.Output : throw new FaultException($"{call} failed on {node.Name}: {result.Gist}");
    }

    public async Task<ToolResult> TryAsync(INode node, ToolCall call, CancellationToken cancellationToken)
    {
        var logsIn = cluster.Topology.Security is not null && call.Arguments.Contains(ToolCall.ByBroker);
        string[] login = logsIn ? [call.Tool.LoginOption, SecurityConfiguration.ClientFile] : [];
        var result = new ToolResult(false, NoSuchClass);
        foreach (var name in call.Tool.Classes.TakeWhile(_ => result.Output.Contains(NoSuchClass, StringComparison.Ordinal)))
        {
            result = await JavaAsync(node, "", [name, .. call.Arguments, .. login], cancellationToken);
        }

        return result;
    }

    /// <summary>Has ZooKeeper's command line client send one request as the super user.</summary>
    public static Task<ToolResult> AskZooKeeperAsync(INode member, string request, CancellationToken cancellationToken)
    {
        var input = $"addauth digest super:{NodeConfiguration.SuperPassword}\n{request}\nquit\n";
        return JavaAsync(member, input, ["org.apache.zookeeper.ZooKeeperMain", "-server", member.Endpoint], cancellationToken);
    }

    /// <summary>Writes a file beside a node. Each line is an argument, because the kernel limits the size of one.</summary>
    public static Task WriteAsync(INode node, string path, string text, CancellationToken cancellationToken) =>
        node.ExecuteAsync(
            ["sh", "-c", $"printf '%s\\n' \"$@\" >{path}", "sh", .. text.Split('\n')], Stream.Null, cancellationToken);

    /// <summary>Runs a class of a node's jars beside it.</summary>
    public static async Task<ToolResult> JavaAsync(
        INode node, string input, IEnumerable<string> arguments, CancellationToken cancellationToken)
    {
        var java = Java(node, heap: "96m");
        var script = $"{FirstToDie}; printf %s {ShellText.Quoted(input)} | \"$@\" 2>&1";
        using var output = new MemoryStream();
        try
        {
            await node.ExecuteAsync(["sh", "-c", script, "sh", .. java, .. arguments], output, cancellationToken);
            return new(true, Encoding.UTF8.GetString(output.ToArray()));
        }
        catch (EnvironmentException failure)
        {
            return new(false, output.Length > 0 ? Encoding.UTF8.GetString(output.ToArray()) : failure.Seen);
        }
    }
}
