using System.Diagnostics;
using Confluent.Kafka;
using KafkaChaos.Clusters;
using KafkaChaos.Extensions.Monitoring;
using KafkaChaos.Model;
using KafkaChaos.Runs;
using KafkaChaos.Tool;

namespace KafkaChaos.Benchmarks;

/// <summary>How long <c>run service</c> takes to its first verdict, for a service on the host that starts at once.</summary>
internal static class ServiceBenchmark
{
    /// <summary>The command by which this program is that service.</summary>
    public const string RelayCommand = "relay";

    public static async Task<int> RunAsync(int rounds, CancellationToken cancellationToken)
    {
        var seconds = new List<double>();
        for (var round = 1; round <= rounds; round++)
        {
            var took = await MeasureAsync(cancellationToken);
            seconds.Add(took.TotalSeconds);
            Console.WriteLine($"round {round}: {Durations.Seconds(took)}");
        }

        Console.WriteLine($"To the first verdict, median: {Durations.Seconds(TimeSpan.FromSeconds(Figures.Median(seconds)))}");
        return ExitCode.Passed;
    }

    /// <summary>Copies orders to invoices with a client's stock settings, and loses none.</summary>
    public static void Relay(string bootstrap)
    {
        var settings = new ConsumerConfig
        {
            BootstrapServers = bootstrap,
            GroupId = RelayCommand,
            AutoOffsetReset = AutoOffsetReset.Earliest,
            EnableAutoOffsetStore = false,
        };
        using var consumer = new ConsumerBuilder<string, string>(settings).Build();
        using var producer = new ProducerBuilder<string, string>(new ProducerConfig { BootstrapServers = bootstrap }).Build();
        consumer.Subscribe("orders");
        while (consumer.Consume() is { } order)
        {
            producer.Produce("invoices", order.Message);
            producer.Flush();
            consumer.StoreOffset(order);
        }
    }

    private static async Task<TimeSpan> MeasureAsync(CancellationToken cancellationToken)
    {
        var runs = Directory.CreateTempSubdirectory("kafkachaos-bench-");
        var (program, bootstrap) = (Home.Run.SkipLast(1).ToList(), $"localhost:{MetricsServer.FreePort()}");
        string[] words =
        [
            .. Home.Run, ServiceScenarios.Name, "--service", RelayCommand, "--input", "orders", "--output", "invoices",
            "--brokers", bootstrap, "--only", $"{RelayCommand}-zone-loses-power", "--runs", runs.FullName,
            "--", .. program.SkipLast(1), typeof(ServiceBenchmark).Assembly.Location, RelayCommand, bootstrap,
        ];
        var began = Stopwatch.GetTimestamp();
        var tool = await ChildProcess.RunAsync(words[0], words[1..], cancellationToken);
        var took = Stopwatch.GetElapsedTime(began);
        if (tool.ExitStatus.ExitCode != ExitCode.Passed)
        {
            throw new EnvironmentException(
                "The run didn't pass.", runs.FullName, tool.StandardError + tool.StandardOutput, "exit code 0", "see what it said");
        }

        runs.Delete(recursive: true);
        return took;
    }
}
