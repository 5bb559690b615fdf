using System.Diagnostics;
using System.Globalization;
using System.Text.Json.Nodes;
using Confluent.Kafka;
using Confluent.Kafka.Admin;
using KafkaChaos.Clusters;
using KafkaChaos.Histories;
using KafkaChaos.Model;
using KafkaChaos.Runs;
using KafkaChaos.Scenarios;
using KafkaChaos.Tool;
using Spectre.Console;

namespace KafkaChaos.Benchmarks;

/// <summary>What <c>up</c> costs: its start, the way through <c>localhost</c>, a request for a fault, and memory.</summary>
internal static class UpBenchmark
{
    private const string Topic = "bench";
    private const int RecordBytes = 1000;
    private const int RecordsPerTurn = 100_000;
    private const double Megabyte = 1_000_000;

    private const string OneBroker = """
        zones: { a: { combined: 1 } }
        kafka: { version: 3.9.2, metadata: kraft }
        topics: { bench: { partitions: 1, replication: 1, min.insync.replicas: 1 } }
        """;

    private static readonly Fault[] Faults = [Fault.Pause, Fault.Isolate, Fault.Kill, Fault.PowerOff];

    public static async Task<int> RunAsync(int pairs, bool isApart, CancellationToken token)
    {
        var table = Figures.Of("measured", "up", "compared with", "result", "goal");
        var starts = new List<(double Ours, double Theirs)>();
        for (var pair = 1; pair <= pairs; pair++)
        {
            var stock = await StartStockAsync(token);
            await using var up = await UpProcess.StartAsync(isApart, token);
            starts.Add((up.StartTime.TotalSeconds, stock));
            if (pair == pairs)
            {
                table.AddRow(["ready, s; one stock broker", .. Compare(starts), "1.5 or less"]);
                await AddFaultsAndThroughputAsync(table, up, pairs, token);
            }
        }

        AnsiConsole.Write(table);
        return ExitCode.Passed;
    }

    public static async Task<int> MeasureMemoryAsync(int minutes, CancellationToken token)
    {
        await using var up = await UpProcess.StartAsync(isApart: false, token);
        var samples = new List<double>();
        using var timer = new PeriodicTimer(TimeSpan.FromMinutes(1));
        while (samples.Count < minutes && await timer.WaitForNextTickAsync(token))
        {
            samples.Add(up.ResidentBytes / Megabyte);
            Console.Out.WriteLine($"minute {samples.Count}: {Text(samples[^1])} MB");
        }

        Console.Out.WriteLine($"from {Text(samples.Min())} to {Text(samples.Max())} MB (goal: 500 or less after a working day)");
        return ExitCode.Passed;
    }

    private static async Task<double> StartStockAsync(CancellationToken token)
    {
        var topology = ScenarioReader.ReadOwnTopology(OneBroker, "one broker").Topology!;
        using var engine = await DockerEngine.ConnectAsync(token);
        var images = await ImageSource.GetAllAsync(engine, topology, topology.Releases, Home.Files, Console.Error.WriteLine, token);
        return await StartBenchmark.TimeAsync(
            engine, (run, held, folder) => PlainStart.LaunchAsync(engine, topology, images, run, held, folder, token), token);
    }

    private static async Task AddFaultsAndThroughputAsync(Table table, UpProcess up, int pairs, CancellationToken token)
    {
        var answers = new Dictionary<Fault, TimeSpan>();
        foreach (var fault in Faults)
        {
            var step = new JsonObject { [FaultKind.Of(fault).Key] = new JsonObject { ["zone"] = "a" } };
            answers[fault] = await up.PostAsync("steps", step, token);
            await up.PostAsync("reset", [], token);
        }

        table.AddRow(["records/s by localhost; direct", .. Compare(await ThroughputAsync(up.Bootstrap, pairs, token)), "0.7 or more"]);
        var history = await up.EndAsync();
        foreach (var (fault, answer) in answers)
        {
            var requested = history.Of<FaultRequested>().First(request => request.Fault == fault);
            var seen = history.Of<FaultApplied>().Where(applied => applied.Step == requested.Step).Max(applied => applied.Seen);
            var own = seen - requested.At;
            string[] seconds = [Text(answer.TotalSeconds), Text(own.TotalSeconds), $"+{Text((answer - own).TotalSeconds)}"];
            table.AddRow([$"{FaultKind.Of(fault).Key}, s; its own time", .. seconds, "+0.2 or less"]);
        }
    }

    private static async Task<List<(double Ours, double Theirs)>> ThroughputAsync(string localhost, int pairs, CancellationToken token)
    {
        using var admin = new AdminClientBuilder(new AdminClientConfig { BootstrapServers = localhost }).Build();

        // A broker's first listener has its own address.
        var settings = await admin.DescribeConfigsAsync([new ConfigResource { Type = ResourceType.Broker, Name = "1" }]);
        var direct = settings[0].Entries["advertised.listeners"].Value.Split(',')[0].Split("://")[1];
        var rates = new List<(double, double)>();

        // The first turn warms the brokers up.
        await ProduceAsync(direct);
        for (var pair = 0; pair < pairs; pair++)
        {
            var isFirst = pair % 2 == 0;
            var first = await ProduceAsync(isFirst ? localhost : direct);
            var second = await ProduceAsync(isFirst ? direct : localhost);
            rates.Add(isFirst ? (first, second) : (second, first));
        }

        return rates;

        // A broker's disk holds only a few turns.
        async Task<double> ProduceAsync(string bootstrap)
        {
            var topic = $"{Topic}-{Guid.NewGuid():N}";
            var brief = new Dictionary<string, string> { ["file.delete.delay.ms"] = "0" };
            await admin.CreateTopicsAsync(
                [new TopicSpecification { Name = topic, NumPartitions = 3, ReplicationFactor = 3, Configs = brief }]);
            var rate = await RateAsync(bootstrap, topic, token);
            await admin.DeleteTopicsAsync([topic]);
            return rate;
        }
    }

    private static async Task<double> RateAsync(string bootstrap, string topic, CancellationToken token)
    {
        var config = new ProducerConfig
        {
            BootstrapServers = bootstrap,
            Acks = Confluent.Kafka.Acks.All,
            QueueBufferingMaxMessages = RecordsPerTurn,
        };
        using var producer = new ProducerBuilder<Null, byte[]>(config).Build();
        var message = new Message<Null, byte[]> { Value = new byte[RecordBytes] };
        await producer.ProduceAsync(topic, message, token);
        var acknowledged = 0;
        var began = Stopwatch.GetTimestamp();
        for (var sent = 0; sent < RecordsPerTurn; sent++)
        {
            producer.Produce(topic, message, report => acknowledged += report.Error.IsError ? 0 : 1);
        }

        producer.Flush(token);
        return acknowledged / Stopwatch.GetElapsedTime(began).TotalSeconds;
    }

    private static string[] Compare(List<(double Ours, double Theirs)> pairs) =>
    [
        Text(Figures.Median(pairs.Select(pair => pair.Ours))),
        Text(Figures.Median(pairs.Select(pair => pair.Theirs))),
        Text(Figures.Median(pairs.Select(pair => pair.Ours / pair.Theirs))),
    ];

    private static string Text(double value) => value.ToString(value < 100 ? "0.##" : "0", CultureInfo.InvariantCulture);
}
