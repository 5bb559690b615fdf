namespace KafkaChaos.Agents;

/// <summary>Has nodes lose their power: all their processes stand still, their disks are shut without a flush, no packet passes, and then they die.</summary>
/// <param name="hierarchy">Where control groups are.</param>
/// <param name="freezer">Holds and kills processes.</param>
/// <param name="disks">The nodes'.</param>
/// <param name="holds">Of those disks.</param>
/// <param name="rules">Of packets.</param>
/// <param name="rates">Of packets that wait for their turn.</param>
/// <param name="counts">Of what interfaces have sent.</param>
/// <param name="time">The kernel's monotonic clock.</param>
internal sealed class PowerCut(
    FreezerHierarchy hierarchy, Freezer freezer, Disks disks, DiskHolds holds, PacketRules rules, Rates rates,
    KernelCounts counts, TimeProvider time)
{
    // One of each, so that a node hears and says nothing.
    private static readonly string[] Nothing = ["-j DROP"];

    public AgentAnswer Do(AgentRequest.PowerOff off, AgentAnswer answer, List<string> commands)
    {
        var running = off.Nodes.Where(node => hierarchy.Has(node.Group)).ToList();
        // Opened while they run: what is done while all stands still is short.
        var mounted = running.ToDictionary(node => node.Disk, node => disks.Reach(node.Disk, node.Group));
        var (silenced, shut, sent) = (0L, new Dictionary<string, long>(), new Dictionary<string, FramesSent>());
        try
        {
            var (stopped, deaths) = freezer.Kill(
                [.. off.Covers.Where(hierarchy.Has)],
                [.. running.Select(node => node.Group)],
                () =>
                {
                    holds.ReleaseOf([.. running.Select(node => node.Group)], commands);

                    // Disks first: what the kernel writes back meanwhile would be saved.
                    foreach (var (disk, reached) in mounted)
                    {
                        if (reached is not null)
                        {
                            disks.ShutDown(disk, reached, commands);
                            shut[disk] = time.GetTimestamp();
                        }
                    }

                    Parallel.ForEach(off.Nodes, node =>
                    {
                        rules.Set(AgentRequest.PowerOff.Rules, new(node.Sandbox, Nothing, Nothing), last: false, commands);
                        // What waits for its turn on the line is behind these rules.
                        rates.Empty(node.Sandbox, commands);
                    });
                    silenced = time.GetTimestamp();
                    // Before anybody dies, whose end the kernel would tell.
                    sent = counts.Sent(off.Nodes.Select(node => node.Sandbox), commands);
                },
                commands);
            return answer with { Began = stopped.Asked, Done = stopped.Reached, Deaths = deaths, Silenced = silenced, Shut = shut, Sent = sent };
        }
        finally
        {
            foreach (var reached in mounted.Values)
            {
                reached?.Dispose();
            }
        }
    }
}
