using System.Text.Json;
using Docker.DotNet.Models;
using KafkaChaos.Agents;
using KafkaChaos.Histories;
using KafkaChaos.Model;
using Topology = KafkaChaos.Model.Topology;

namespace KafkaChaos.Clusters;

/// <summary>Edits the files of a stopped node in a short-lived container, which has the agent's program and only that node's disk.</summary>
/// <param name="topology">Names the partitions.</param>
/// <param name="run">Whose container it is.</param>
/// <param name="recorder">Has the run's clock.</param>
internal sealed class FileEditor(Topology topology, RunIdentity run, Recorder recorder) : INodeFiles
{
    public Task<IReadOnlyList<FileChanged>> DamageAsync(
        int step, INode node, FaultOptions.FileDamage damage, bool addsToEarlier, CancellationToken token)
    {
        var order = OrderOf(((ClusterNode)node).Configured, topology, damage);
        return RunAsync(step, (ClusterNode)node, new FileOrder(order, addsToEarlier), token);
    }

    public Task<IReadOnlyList<FileChanged>> RestoreAsync(int step, INode node, CancellationToken token) =>
        RunAsync(step, (ClusterNode)node, new FileOrder(null, AddsToEarlier: false), token);

    internal static DamageOrder OrderOf(Node node, Topology topology, FaultOptions.FileDamage damage)
    {
        var isSnapshot = damage.File == DataFile.Snapshot;
        var (format, folders) = node switch
        {
            _ when damage.IsOfCheckpoint => (FileFormat.Checkpoint, damage.IsOfPartitions ? PartitionsOf(topology, damage) : [""]),
            { Kind: NodeKind.ZooKeeper } => (isSnapshot ? FileFormat.ZooKeeperSnapshot : FileFormat.ZooKeeperLog, ["version-2"]),
            { IsBroker: true } when damage.File == DataFile.Log => (FileFormat.KafkaSegment, PartitionsOf(topology, damage)),
            _ => (isSnapshot ? FileFormat.KRaftSnapshot : FileFormat.KafkaSegment, (IEnumerable<string>)["__cluster_metadata-0"]),
        };
        var data = Path.GetRelativePath(NodeConfiguration.Disk, KafkaConfiguration.DataOf(node));
        return new(
            [.. folders.Select(folder => $"{data}/{folder}")],
            format,
            Enum.Parse<FileSelection>(damage.Which.ToString()),
            Enum.Parse<FileEdit>(damage.How.ToString()),
            damage.IsOfCrash)
        {
            Name = damage.IsOfCheckpoint ? JsonNamingPolicy.KebabCaseLower.ConvertName(damage.File.ToString()) : null,
        };
    }

    private static IEnumerable<string> PartitionsOf(Topology topology, FaultOptions.FileDamage damage) =>
        damage.Partition is var (name, only)
            ? [$"{name}-{only}"]
            : topology.Topics.SelectMany(topic => Enumerable.Range(0, topic.Partitions).Select(number => $"{topic.Name}-{number}"));

    private async Task<IReadOnlyList<FileChanged>> RunAsync(int step, ClusterNode node, FileOrder order, CancellationToken token)
    {
        var (output, errors) = await EngineFailure.ReportAsync(() => OutputAsync(node, order, token));
        var answer = output.StartsWith('{')
            ? JsonSerializer.Deserialize<FileAnswer>(output, JsonSerializerOptions.Web)!
            : new FileAnswer($"the program that edits them failed: {errors.Trim()}", []);
        if (answer.Error is { } error)
        {
            throw new EnvironmentException(
                $"The files of {node.Name} could not be {(order.Damage is null ? "restored" : "damaged")}.",
                node.Name,
                error,
                "the files that the step names",
                RemedyFor(order.Damage));
        }

        return
        [
            .. answer.Changes.Select(change => new FileChanged(step, node.Name, change.Path)
            {
                At = recorder.Now,
                BytesBefore = change.Before?.Bytes,
                BytesAfter = change.After?.Bytes,
                ChecksumBefore = change.Before?.Crc32C,
                ChecksumAfter = change.After?.Crc32C,
                Offset = change.Offset,
            }),
        ];
    }

    private static string RemedyFor(DamageOrder? damage) => damage?.Format == FileFormat.Checkpoint
        ? "let the load run longer first: Kafka writes high watermarks every 5 s, and recovery points every 60 s "
            + "(log.flush.offset.checkpoint.interval.ms)"
        : "let the load run longer first, and for 60 s before a power loss, or make files smaller: snapCount for ZooKeeper, "
            + "log.segment.bytes for partitions, metadata.log.max.record.bytes.between.snapshots for KRaft's snapshots";

    private async Task<(string Output, string Errors)> OutputAsync(ClusterNode node, FileOrder order, CancellationToken token)
    {
        var containers = node.Engine.Client.Containers;
        var parameters = new CreateContainerParameters
        {
            Image = AgentImage.Name,
            Name = $"{run.Name}-{node.Name}.files",
            Cmd = [FileOrder.Option, JsonSerializer.Serialize(order, JsonSerializerOptions.Web)],
            User = "0:0",
            Labels = new Dictionary<string, string> { [RunIdentity.RunLabel] = run.Id },
            HostConfig = new HostConfig
            {
                NetworkMode = "none",
                VolumesFrom = [node.Container],
                CapDrop = ["ALL"],

                // KRaft's snapshots are read-only.
                CapAdd = ["DAC_OVERRIDE"],
                SecurityOpt = ["no-new-privileges"],
            },
        };

        // Not to be cancelled half way: the engine would make it all the same, after the cleanup had looked.
        var made = await containers.CreateContainerAsync(parameters, CancellationToken.None);
        try
        {
            await containers.StartContainerAsync(made.ID, new ContainerStartParameters(), CancellationToken.None);
            await containers.WaitContainerAsync(made.ID, token);
            using var log = await containers.GetContainerLogsAsync(made.ID, new() { ShowStdout = true, ShowStderr = true }, token);
            return await log.ReadOutputToEndAsync(token);
        }
        finally
        {
            await node.Engine.RemoveAsync(made.ID);
        }
    }
}
