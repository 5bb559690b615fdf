using System.Collections.Immutable;
using System.Globalization;
using System.Text.Json;
using KafkaChaos.Clusters;
using KafkaChaos.Model;

namespace KafkaChaos.Workloads;

/// <summary>Turns a client's task into a command and the files that it reads.</summary>
internal static class ClientLaunches
{
    public const string Folder = "/kafkachaos";
    public const string PropertiesFile = $"{Folder}/client.properties";

    private const string TaskFile = $"{Folder}/client.json";
    private const string PythonReports = "reports.py";
    private const string OwnJar = "kafkachaos.jar";

    /// <summary>The programs in the folder <c>Java</c>, compiled.</summary>
    public static JavaArchive OwnClasses => field ??= new($"{Folder}/{OwnJar}", ReadOwnJar());

    public static ClientLaunch Of(ClientTask task)
    {
        var program = task.Program;
        if (program.Library == ClientLibrary.Java)
        {
            return Launch(task, JavaTools.Command(task), JavaTools.Files(task)) with
            {
                OwnClasses = task.WritesTransactions ? OwnClasses : null,
            };
        }

        var files = new Dictionary<string, string> { [TaskFile] = Json(task) };
        if (program.Library is not { } library)
        {
            files[PropertiesFile] = JavaTools.Properties(task);
            return Launch(task, [.. program.Command.Select(word => Fill(word, task))], files) with
            {
                Environment = program.Environment.ToDictionary(variable => variable.Key, variable => Fill(variable.Value, task)),
            };
        }

        var (interpreter, drivers) = library == ClientLibrary.KafkaJs
            ? ("node", new[] { "kafkajs-client.js" })
            : ("python3", [$"{library.Name}-client.py", PythonReports]);
        foreach (var driver in drivers)
        {
            files[$"{Folder}/{driver}"] = Driver(driver);
        }

        return Launch(task, [interpreter, $"{Folder}/{drivers[0]}", TaskFile], files);
    }

    private static string Driver(string name)
    {
        using var text = new StreamReader(OpenResource(name));
        return text.ReadToEnd();
    }

    private static byte[] ReadOwnJar()
    {
        using var jar = OpenResource(OwnJar);
        var content = new byte[jar.Length];
        jar.ReadExactly(content);
        return content;
    }

    private static Stream OpenResource(string name) => typeof(ClientLaunches).Assembly.GetManifestResourceStream($"drivers/{name}")!;

    private static ClientLaunch Launch(ClientTask task, IReadOnlyList<string> command, Dictionary<string, string> files) =>
        new(task.Client, task.Program, command, ImmutableDictionary<string, string>.Empty, files);

    private static Dictionary<string, object?> Values(ClientTask task) => new()
    {
        ["role"] = task.Producer is null ? "consumer" : "producer",
        ["name"] = task.Id,
        ["bootstrap"] = task.Access.Bootstrap,
        ["topic"] = task.Topic.Name,
        ["partitions"] = task.Topic.Partitions,
        ["keys"] = JavaKeys.Count(task.Topic.Partitions),
        ["rate"] = task.Rate,
        ["prefix"] = task.Prefix,
        ["acks"] = task.Acks,
        ["group"] = task.Consumer?.Group,
        ["properties"] = PropertiesFile,
    };

    // Other braces stay, because a command may hold a script or JSON.
    private static string Fill(PrivateText text, ClientTask task) => Values(task).Aggregate(text.Reveal(), (filled, place) =>
        filled.Replace($"{{{place.Key}}}", Convert.ToString(place.Value, CultureInfo.InvariantCulture), StringComparison.Ordinal));

    private static string Json(ClientTask task) => JsonSerializer.Serialize(new Dictionary<string, object?>(Values(task))
    {
        ["idempotence"] = task.Producer?.Idempotence ?? false,
        ["transactions"] = task.Producer?.TransactionRecords ?? 0,
        ["abort-every"] = task.Producer?.AbortsEvery ?? 0,
        ["committed"] = task.Consumer?.Committed ?? false,
        ["settings"] = task.Settings,
        ["security"] = task.Access.Security,
    });
}
