using System.Text;
using Docker.DotNet;
using Docker.DotNet.Models;
using KafkaChaos.Clusters;

namespace KafkaChaos.Extensions.Monitoring;

/// <summary>The container of a run's Prometheus, in this machine's own network: it reaches the nodes as clients do, and this program by the loopback.</summary>
internal sealed class PrometheusContainer : IDisposable
{
    private const string Data = "/prometheus";
    private const string Configuration = "/etc/kafkachaos";
    private const string Nobody = "65534:65534";

    private readonly DockerEngine _engine;
    private readonly string _id;

    private readonly HeldPort _port;

    private PrometheusContainer(DockerEngine engine, string id, HeldPort port, string volume) => (_engine, _id, _port, Volume) = (engine, id, port, volume);

    public Uri Address => _port.Address;

    /// <summary>Has the JMX exporter, for the nodes.</summary>
    public string Volume { get; }

    /// <returns>What is wrong with a file of alert rules; null if nothing is.</returns>
    public static async Task<string?> ObjectionAsync(DockerEngine engine, RunIdentity run, RunLock held, string rules, CancellationToken token)
    {
        const string file = "/alerts.yaml";
        var containers = engine.Client.Containers;
        var made = await containers.CreateContainerAsync(new CreateContainerParameters
        {
            Image = MonitoringImage.Name,
            Name = $"{run.Name}-promtool",
            Labels = run.Labels(held),
            Entrypoint = ["/usr/bin/promtool"],
            Cmd = ["check", "rules", file],
            HostConfig = new HostConfig { NetworkMode = "none" },
        }, CancellationToken.None);
        try
        {
            await ContainerFiles.PutAsync(containers, made.ID, new Dictionary<string, byte[]> { [file] = Encoding.UTF8.GetBytes(rules) }, token);
            await containers.StartContainerAsync(made.ID, new ContainerStartParameters(), CancellationToken.None);
            var isRight = (await containers.WaitContainerAsync(made.ID, token)).StatusCode == 0;
            return isRight ? null : (await SaidAsync(engine, made.ID, token)).Split("FAILED:")[^1].Replace($"{file}: ", "", StringComparison.Ordinal).Trim();
        }
        finally
        {
            await engine.RemoveAsync(made.ID);
        }
    }

    /// <summary>Makes it, and a volume that the engine fills from its image. It starts later, when there are nodes.</summary>
    public static async Task<PrometheusContainer> CreateAsync(DockerEngine engine, RunIdentity run, RunLock held)
    {
        var port = new HeldPort();
        try
        {
            var volume = $"{run.Name}-monitoring";
            // Not to be cancelled half way: the engine would make it all the same, after the clean-up had looked.
            await engine.Client.Volumes.CreateAsync(new VolumesCreateParameters { Name = volume, Labels = run.Labels(held) }, CancellationToken.None);
            var made = await engine.Client.Containers.CreateContainerAsync(Parameters(run, held, volume, port.Address), CancellationToken.None);
            return new(engine, made.ID, port, volume);
        }
        catch
        {
            port.Dispose();
            throw;
        }
    }

    /// <param name="files">Its configuration, <c>prometheus.yml</c>, and what that names, beside it.</param>
    /// <param name="token">Ends the start.</param>
    public async Task StartAsync(IReadOnlyDictionary<string, string> files, CancellationToken token)
    {
        await ContainerFiles.PutAsync(_engine.Client.Containers, _id, files.ToDictionary(file => $"{Configuration}/{file.Key}", file => Encoding.UTF8.GetBytes(file.Value)), token);
        await ContainerFiles.PutOpenFolderAsync(_engine.Client.Containers, _id, Data, token);
        _port.Release();
        await _engine.Client.Containers.StartContainerAsync(_id, new ContainerStartParameters(), CancellationToken.None);
    }

    /// <returns>The last line of its log if it has exited; null while it runs.</returns>
    public Task<string?> EndedAsync(CancellationToken token) => EngineFailure.ReportAsync(async () =>
        (await _engine.InspectAsync(_id, token))?.State is { Running: true } ? null : (await SaidAsync(_engine, _id, token)).Split('\n')[^1]);

    /// <summary>Copies its data into <c>prometheus</c> below a folder. Whichever Prometheus opens that replays its log.</summary>
    /// <remarks>A snapshot would need the admin API, by which every user of this machine could delete series.</remarks>
    public Task CopyDataAsync(string folder, CancellationToken token) => EngineFailure.ReportAsync(async () =>
    {
        var containers = _engine.Client.Containers;

        // No file may grow while Docker packs it.
        await containers.PauseContainerAsync(_id, CancellationToken.None);
        try
        {
            await ContainerFiles.FetchAsync(containers, _id, Data, folder, token);
        }
        finally
        {
            await containers.UnpauseContainerAsync(_id, CancellationToken.None);
        }
    });

    public void Dispose() => _port.Dispose();

    private static async Task<string> SaidAsync(DockerEngine engine, string id, CancellationToken token)
    {
        using var log = await engine.Client.Containers.GetContainerLogsAsync(id, new ContainerLogsParameters { ShowStdout = true, ShowStderr = true }, token);
        var (output, errors) = await log.ReadOutputToEndAsync(token);
        return (output + errors).Trim();
    }

    private static CreateContainerParameters Parameters(RunIdentity run, RunLock held, string volume, Uri address) => new()
    {
        Image = MonitoringImage.Name,
        Name = $"{run.Name}-prometheus",
        Labels = run.Labels(held),
        Cmd =
        [
            $"--config.file={Configuration}/prometheus.yml",
            $"--storage.tsdb.path={Data}",
            $"--web.listen-address={address.Authority}",
        ],
        User = Nobody,
        HostConfig = new HostConfig
        {
            NetworkMode = "host",
            UsernsMode = "host",
            CapDrop = ["ALL"],
            SecurityOpt = ["no-new-privileges"],
            Binds = [$"{volume}:{NodeMetrics.Folder}"],
            RestartPolicy = new RestartPolicy { Name = RestartPolicyKind.No },
        },
    };
}
