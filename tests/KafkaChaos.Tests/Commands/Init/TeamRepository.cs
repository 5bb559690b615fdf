using System.Text.RegularExpressions;
using KafkaChaos.Tool;

namespace KafkaChaos.Tests.Commands;

/// <summary>A team's repository in a temporary folder, in which a test types commands.</summary>
internal sealed class TeamRepository : IDisposable
{
    public const string Gate = "kafkachaos plan resilience/nightly.yaml --must-survive site";
    public const string Places = "--zones x,y,z --same-site none";

    public static string Samples { get; } = Path.Combine(Repository.Root, "tests", "KafkaChaos.Tests", "Importing", "Samples");

    public string Folder { get; } = Directory.CreateTempSubdirectory("kafkachaos-init-").FullName;

    /// <summary>Three brokers that are controllers, too, with the numbers that survive the loss of a zone.</summary>
    public static string Combined(string tag = "3.9.2") => "services:\n" + string.Concat(Enumerable.Range(1, 3).Select(id => $"""
          bus{id}:
            image: apache/kafka:{tag}
            environment:
              KAFKA_NODE_ID: {id}
              KAFKA_PROCESS_ROLES: broker,controller
              KAFKA_CONTROLLER_QUORUM_VOTERS: 1@bus1:9093,2@bus2:9093,3@bus3:9093
              KAFKA_DEFAULT_REPLICATION_FACTOR: 3
              KAFKA_MIN_INSYNC_REPLICAS: 2

        """));

    /// <summary>Services for some members of an ensemble that lists three.</summary>
    public static string Ensemble(params int[] ids) => "services:\n" + string.Concat(ids.Select(id => $"""
          keeper{id}:
            image: zookeeper:3.9.4
            environment:
              ZOO_MY_ID: {id}
              ZOO_SERVERS: server.1=keeper1:2888:3888;2181 server.2=keeper2:2888:3888;2181 server.3=keeper3:2888:3888;2181

        """));

    public TeamRepository With(params (string Name, string Text)[] files)
    {
        foreach (var (name, text) in files)
        {
            Directory.CreateDirectory(Path.GetDirectoryName(Path.Combine(Folder, name))!);
            File.WriteAllText(Path.Combine(Folder, name), text);
        }

        return this;
    }

    public string TextOf(string file) => File.ReadAllText(Path.Combine(Folder, file));

    public async Task<string> TypeAsync(string script) => WithoutHeartbeats(await WarmTool.RunAsync(Folder, script, Variables));

    public async Task<(int Code, string Output)> TryAsync(string script)
    {
        var (code, output) = await WarmTool.TryAsync(Folder, script, Variables);
        return (code, WithoutHeartbeats(output));
    }

    /// <summary>Types a script on a terminal, and then the answer to each question.</summary>
    public Task<(int Code, string Screen)> AnswerAsync(string script, params (string Question, string Answer)[] dialog) =>
        Terminal.RunAsync(Folder, WithTool(script), dialog, Variables);

    public void Dispose() => Directory.Delete(Folder, recursive: true);

    private static (string, string)[] Variables =>
        [("tool", typeof(CommandTree).Assembly.Location), ("samples", Samples), ("KAFKACHAOS_HOME", "")];

    // Only a busy machine prints these.
    private static string WithoutHeartbeats(string output) => Regex.Replace(output, @"^still .* \(\d+ s\)\n", "", RegexOptions.Multiline);

    private static string WithTool(string script) => $"kafkachaos() {{ dotnet \"$tool\" \"$@\" 2>&1; }}\n{script}";
}
