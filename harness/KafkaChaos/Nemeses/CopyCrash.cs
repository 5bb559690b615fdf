using KafkaChaos.Clusters;
using KafkaChaos.Histories;
using KafkaChaos.Model;
using KafkaChaos.Probing;

namespace KafkaChaos.Nemeses;

/// <summary>Kills the controller that copies the metadata out of ZooKeeper while it does, and starts it again.</summary>
/// <param name="cluster">Whose controllers they are.</param>
/// <param name="controllers">What they keep.</param>
/// <param name="rolling">Kills and starts.</param>
/// <param name="recorder">Gets that it was too late.</param>
internal sealed class CopyCrash(ICluster cluster, KRaftMetadata controllers, RollingStep rolling, Recorder recorder)
{
    public const string LostUnfencing =
        "Kafka can leave a broker fenced for good if it was unfenced during the aborted copy (see docs/migration.md)";

    // The copy takes a quarter of a second.
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(2);

    private int? _ended;

    /// <summary>Waits for the copy, however long the brokers take to ask for it.</summary>
    /// <exception cref="FaultException">The copy was over before it was seen.</exception>
    public async Task ApplyAsync(int step, CancellationToken token)
    {
        var image = await CopyingAsync(token);
        if (image.Migration == MigrationProgress.Copied)
        {
            TooLate(step, image);
        }

        _ended = image.Epoch;
        IReadOnlyList<INode> leader = [Leader(image)];
        await rolling.PartAsync(step, Fault.Kill, null, leader, Fault.Migrate, token);
        await rolling.PartAsync(step, Fault.Start, null, leader, Fault.Migrate, token);
    }

    /// <summary>Makes sure that another leader made the copy.</summary>
    /// <param name="step">The step's index.</param>
    /// <param name="copied">After the migration has gone on.</param>
    /// <exception cref="FaultException">The one that was killed had made it before.</exception>
    public void Require(int step, MetadataImage copied)
    {
        if (copied.MigrationEpoch == _ended)
        {
            TooLate(step, copied);
        }
    }

    private async Task<MetadataImage> CopyingAsync(CancellationToken token)
    {
        while (true)
        {
            try
            {
                if (await controllers.ImageAsync(token) is var image && (image.IsCopying || image.Migration == MigrationProgress.Copied))
                {
                    return image;
                }
            }
            // Between two leaders nothing is copied.
            catch (NoQuorumException)
            {
            }

            await Task.Delay(Interval, token);
        }
    }

    private INode Leader(MetadataImage image) => cluster.Controllers.Single(controller => controller.Node.Id == image.Leader);

    private void TooLate(int step, MetadataImage image)
    {
        const string why = "the copy was over before its controller died; more topics make it take longer";
        recorder.Record(new FaultFailed(step, Fault.Kill, Leader(image).Name, why) { At = recorder.Now });
        throw new FaultException(why);
    }
}
