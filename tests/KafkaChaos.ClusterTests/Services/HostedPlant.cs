using KafkaChaos.Extensions.Monitoring;

namespace KafkaChaos.ClusterTests;

/// <summary>The planted service as a command on this machine, with ports of its own.</summary>
/// <param name="runs">The test's own folder.</param>
internal sealed class HostedPlant(string runs)
{
    public int KafkaPort { get; } = MetricsServer.FreePort();

    public int DatabasePort { get; } = MetricsServer.FreePort();

    public int HttpPort { get; } = MetricsServer.FreePort();

    public string Results => Path.Combine(runs, "results");

    /// <summary>Its options for requests as the input.</summary>
    public string Requests => $"--input http://localhost:{HttpPort}/ --env INPUT=http --env HTTP_PORT={HttpPort}";

    /// <summary>On top of the tool's usual environment.</summary>
    public Dictionary<string, string> Variables { get; init; } = [];

    public string Program { get; init; } = PlantedService.PathOf("planted.py");

    /// <summary>The ids of its processes so far.</summary>
    public IEnumerable<string> Processes => File.ReadAllLines(ProcessFile);

    private string ProcessFile => Path.Combine(runs, "processes");

    /// <summary>Starts one of the failures, by the end of its name.</summary>
    public async Task<ToolProcess> StartAsync(string failure, string options, params IEnumerable<string> more)
    {
        var variables = new Dictionary<string, string>(await PlantedService.Variables.Value)
        {
            ["KAFKA_PORT"] = $"{KafkaPort}",
            ["DATABASE_PORT"] = $"{DatabasePort}",
            ["QUEUE"] = $"localhost:{KafkaPort}",
            ["HTTP_HOST"] = "127.0.0.1",
        };
        foreach (var (name, value) in Variables)
        {
            variables[name] = value;
        }

        // As with a build tool, the service is a child of the command, here even in a session of its own.
        const string Wrapper = "setsid /usr/bin/python3 \"$1\" & echo $! >>\"$2\"; wait";
        return ToolProcess.Start(variables,
        [
            "run", "service", PlantedService.PathOf("published.yml"), "--service", "shipping", "--pause-at-most", "25s",
            "--only", $"shipping-{failure}", "--runs", Results, .. options.Split(' '), .. more,
            "--", "sh", "-c", Wrapper, "sh", Program, ProcessFile,
        ]);
    }
}
