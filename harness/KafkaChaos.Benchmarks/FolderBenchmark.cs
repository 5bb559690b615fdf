using System.Diagnostics;
using System.Globalization;
using KafkaChaos.Importing;
using KafkaChaos.Runs;

namespace KafkaChaos.Benchmarks;

/// <summary>The import of a folder in which one cluster stands among very many other files, or beside large ones.</summary>
internal static class FolderBenchmark
{
    private const int Files = 20_000;
    private const int LogMegabytes = 200;
    private const int JsonFiles = 20;

    private const string Strimzi = """
        apiVersion: kafka.strimzi.io/v1beta2
        kind: Kafka
        metadata: { name: shop }
        spec:
          kafka: { version: 3.9.1, config: { min.insync.replicas: 2 } }
        ---
        apiVersion: kafka.strimzi.io/v1beta2
        kind: KafkaNodePool
        metadata: { name: all, labels: { strimzi.io/cluster: shop } }
        spec: { replicas: 3, roles: [broker, controller] }
        """;

    // Manifests, values and data look most like a cluster's files, so they are most of these.
    private static readonly (string Name, string Text)[] Kinds =
    [
        ("deployment.yaml", "apiVersion: apps/v1\nkind: Deployment\nmetadata: { name: web }\nspec:\n  replicas: 2\n"),
        ("values.yaml", "replicaCount: 2\nimage: { repository: example/web, tag: 1.2.3 }\n"),
        ("texts.json", "{ \"title\": \"Welcome\", \"tracks\": 12 }\n"),
        ("start.sh", "#!/bin/sh\nexec ./web --port 8080\n"),
        ("Main.java", "class Main { /* Writes to Kafka. */ }\n"),
    ];

    public static int Run()
    {
        var folder = Directory.CreateTempSubdirectory("kafkachaos-bench-").FullName;
        try
        {
            Fill(folder);
            var (watch, before) = (Stopwatch.StartNew(), Environment.CpuUsage.TotalTime);
            var result = Import.Read([folder], new ImportAnswers(), _ => null);
            var processor = Environment.CpuUsage.TotalTime - before;
            using var process = Process.GetCurrentProcess();
            Console.Out.WriteLine(string.Create(CultureInfo.InvariantCulture, $"""
                {result.SkippedFiles} One of them is a log of {LogMegabytes} MB.
                {watch.Elapsed.TotalSeconds:0.0} s, {processor.TotalSeconds:0.0} s of processor time; goal: a few seconds
                peak of the process: {process.PeakWorkingSet64 / 1e6:0} MB; goal: under 200 MB
                """));
            return MeasureBesideJson(Directory.CreateDirectory(Path.Combine(folder, "with-json")).FullName);
        }
        finally
        {
            Directory.Delete(folder, recursive: true);
        }
    }

    // A copy of a cloud's command line describes its interfaces so, with many words of Kafka and none of its values.
    private static int MeasureBesideJson(string folder)
    {
        const string Prose = "<p>The name of the replication task: it copies the partitions of a broker of Apache Kafka.</p>";
        var entries = Enumerable.Range(0, 5_800).Select(index =>
            $$"""  "Task{{index}}": { "type": "structure", "members": { "Name": { "documentation": "{{Prose}}" } } }""");
        var text = $"{{\n{string.Join(",\n", entries)}\n}}\n";
        File.WriteAllText(Path.Combine(folder, "kafka.yaml"), Strimzi);
        var tools = Directory.CreateDirectory(Path.Combine(folder, "tools")).FullName;
        for (var index = 0; index < JsonFiles; index++)
        {
            File.WriteAllText(Path.Combine(tools, $"service-{index}.json"), text);
        }

        Console.Out.WriteLine($"Beside {JsonFiles * text.Length / 1_000_000} MB of unrelated JSON:");
        var isPassed = Time(folder, "init --ci none --zones a,b,c --same-site none --topics orders:6:3:2")
            && Time(folder, "plan resilience/nightly.yaml --must-survive site");
        return isPassed ? ExitCode.Passed : ExitCode.Failed;
    }

    private static bool Time(string folder, string command)
    {
        var watch = Stopwatch.StartNew();
        string[] arguments = [typeof(Tool.CommandTree).Assembly.Location, .. command.Split(' ')];
        using var nowhere = File.OpenNullHandle();
        var tool = Process.Run(new ProcessStartInfo("dotnet", arguments)
        {
            WorkingDirectory = folder,
            StandardInputHandle = nowhere,
            StandardOutputHandle = nowhere,
        });
        Console.Out.WriteLine(string.Create(
            CultureInfo.InvariantCulture, $"{command.Split(' ')[0]}: {watch.Elapsed.TotalSeconds:0.0} s; goal: 3 s"));
        return tool.ExitCode == ExitCode.Passed;
    }

    private static void Fill(string folder)
    {
        File.WriteAllText(Path.Combine(folder, "compose.yaml"), """
            services:
              kafka: { image: "apache/kafka:3.9.2", scale: 3, environment: { KAFKA_PROCESS_ROLES: "broker,controller" } }
            """);
        var padding = string.Concat(Enumerable.Repeat("# A line that makes the file as long as such files are.\n", 36));
        for (var index = 0; index < Files; index++)
        {
            var (name, text) = Kinds[index % Kinds.Length];
            var own = Directory.CreateDirectory(Path.Combine(folder, "apps", $"app-{index / Kinds.Length}"));
            File.WriteAllText(Path.Combine(own.FullName, name), text + padding);
        }

        const string Line = "[2026-03-04 05:06:07,008] INFO KafkaConfig values: min.insync.replicas = 1\n";
        using var log = File.CreateText(Path.Combine(folder, "broker-output"));
        for (var written = 0; written < LogMegabytes * 1_000_000; written += Line.Length)
        {
            log.Write(Line);
        }
    }
}
