namespace KafkaChaos.Agents;

/// <summary>Does what it is asked to the nodes of one run, and knows what it has to undo.</summary>
/// <param name="run">The run's id: nothing of another is touched.</param>
/// <param name="hierarchy">Where control groups are.</param>
/// <param name="disks">Where the files behind the nodes' disks are.</param>
/// <param name="time">The kernel's monotonic clock.</param>
internal sealed class RequestHandler(string run, FreezerHierarchy hierarchy, string disks, TimeProvider time)
{
    /// <summary>End of the name of a group, beside the run's, that is frozen and thawed while the agent starts.</summary>
    internal const string Scratch = "-warm-up";

    private readonly Freezer _freezer = new(hierarchy, time);
    private readonly PacketRules _rules = new(hierarchy);
    private readonly KernelCounts _counts = new(hierarchy);
    private readonly Delays _delays = new(hierarchy, new(hierarchy));
    private readonly Addresses _addresses = new(hierarchy);
    private readonly Rates _rates = new(hierarchy);
    private readonly Distances _distances = new(hierarchy);
    private readonly Disks _disks = new(run, hierarchy, disks);
    private readonly Lock _gate = new();

    private DiskHolds Holds => field ??= new(run, hierarchy, _disks);

    /// <summary>Says that the agent listens, once the runtime has compiled what a fault will need.</summary>
    public AgentAnswer Greet()
    {
        WarmUp();
        return Answer(new AgentRequest.Kill([], []));
    }

    public AgentAnswer Answer(AgentRequest request)
    {
        var commands = new List<string>();
        var began = time.GetTimestamp();
        lock (_gate)
        {
            try
            {
                Require(request);
                return Do(request, new AgentAnswer(request.Id, null, began, 0, commands)) is var done && done.Done == 0 ? done with { Done = time.GetTimestamp() } : done;
            }
            catch (Exception refused) when (Cause(refused) is IOException or UnauthorizedAccessException or InvalidOperationException)
            {
                return new(request.Id, Cause(refused).Message, began, time.GetTimestamp(), commands);
            }
        }
    }

    /// <summary>Thaws all that is frozen still, and lets go of packets and disks. Rules end with the sandboxes.</summary>
    public void Leave()
    {
        lock (_gate)
        {
            Holds.Leave();
            _freezer.Leave();
            _delays.Leave();
            _distances.Leave();
            _disks.Leave();
        }
    }

    private AgentAnswer Do(AgentRequest request, AgentAnswer answer)
    {
        var commands = (List<string>)answer.Commands;
        switch (request)
        {
            case AgentRequest.Freeze freeze:
                var paused = _freezer.Freeze(freeze.Covers, freeze.Groups, commands, Holds.AreOn(freeze.Groups));
                return answer with { Began = paused.Asked, Done = paused.Reached };
            case AgentRequest.Thaw thaw:
                return answer with { Done = _freezer.Thaw(thaw.Groups, commands) };
            case AgentRequest.Kill kill:
                // SIGKILL doesn't end a thread that waits for a held disk. None runs its program between release and death.
                var (stopped, deaths) = _freezer.Kill(kill.Covers, kill.Groups, () => Holds.ReleaseOf(kill.Groups, commands), commands);
                return answer with { Began = stopped.Asked, Done = stopped.Reached, Deaths = deaths };
            case AgentRequest.PowerOff off:
                return new PowerCut(hierarchy, _freezer, _disks, Holds, _rules, _rates, _counts, time).Do(off, answer, commands);
            case AgentRequest.MakeDisks make:
                return answer with { Devices = make.Disks.AsParallel().ToDictionary(order => order.Name, order => _disks.Make(order, commands)) };
            case AgentRequest.WipeDisk wipe:
                var (old, made) = _disks.Wipe(wipe.Disk, commands);
                return answer with { FileSystemBefore = old, FileSystemAfter = made };
            case AgentRequest.FillDisk fill:
                var (taken, unfilled, left) = _disks.Fill(fill.Disk, fill.Group, commands);
                return answer with { Filled = taken, RoomBefore = unfilled, RoomAfter = left };
            case AgentRequest.EmptyDisk empty:
                var (full, room) = _disks.Empty(empty.Disk, empty.Group, commands);
                return answer with { RoomBefore = full, RoomAfter = room };
            case AgentRequest.HoldDisk hold:
                return answer with { Devices = new Dictionary<string, string> { [hold.Disk] = Holds.Hold(hold, commands) } };
            case AgentRequest.ReleaseDisk held:
                Holds.Release(held.Disk, commands);
                return answer;
            case AgentRequest.FindWaiting look:
                var least = TimeSpan.FromTicks(look.Least / TimeSpan.NanosecondsPerTick);
                return answer with { Waiting = new WaitingThreads(hierarchy, time).Find(look.Group, least) };
            case AgentRequest.FindMounted find:
                return answer with { Mounted = [.. find.Disks.Select(disk => _disks.MountedOf(disk, commands)).OfType<string>()] };
            case AgentRequest.SetRules set:
                Parallel.ForEach(set.Sandboxes, one => _rules.Set(set.Name, one, set.Last, commands));
                return answer;
            case AgentRequest.DropRules drop:
                Parallel.ForEach(drop.Sandboxes, one => _rules.Drop(drop.Name, one, commands));
                return answer;
            case AgentRequest.DelayPackets delay:
                Parallel.ForEach(delay.Sandboxes, one => _delays.Open(one, delay, commands));
                return answer;
            case AgentRequest.ReleasePackets release:
                Parallel.ForEach(release.Sandboxes, one => _delays.Close(release.Name, one, commands));
                return answer;
            case AgentRequest.MoveAddress move:
                _addresses.Move(move, commands);
                return answer;
            case AgentRequest.LimitRates limit:
                Parallel.ForEach(limit.Sandboxes, one => _rates.Set(limit.Class, one, limit.BytesPerSecond, commands));
                return answer;
            case AgentRequest.FreeRates free:
                Parallel.ForEach(free.Sandboxes, one => _rates.Drop(free.Class, one, commands));
                return answer;
            case AgentRequest.CountLimited count:
                return answer with { Limited = count.Sandboxes.ToDictionary(one => one, one => _rates.Count(count.Class, one, commands)) };
            case AgentRequest.CountPackets count:
                return answer with { Met = count.Sandboxes.ToDictionary(one => one, one => Met(count.Name, one, commands)) };
            case AgentRequest.CountSent count:
                return answer with { Sent = _counts.Sent(count.Sandboxes, commands) };
            case AgentRequest.KeepApart keep:
                _distances.Keep(keep.Distances, commands);
                return answer;
            case AgentRequest.TakeRoundTrips:
                return answer with { RoundTrips = _distances.Take() };
            case AgentRequest.FindRemains find:
                return answer with { Remains = find.Sandboxes.ToDictionary(one => one, one => Remains(one, commands)) };
            case AgentRequest.CheckFreezer check:
                return answer with { State = hierarchy.CheckFrozen(check.Group) };
            case AgentRequest.CheckNetwork check:
                return answer with { State = Check(check, commands) };
            case AgentRequest.CheckHold check:
                return answer with { State = Holds.Check(check.Hold, commands) };
            case AgentRequest.CheckBallast check:
                return answer with { State = _disks.CheckBallast(check.Disk, check.Group) };
            default:
                throw new InvalidOperationException($"{request} is not known");
        }
    }

    private FaultState Check(AgentRequest.CheckNetwork check, List<string> commands)
    {
        FaultState?[] asked =
        [
            check.Rules is { } name ? _rules.Check(name, check.Sandbox, commands) : null,
            check.Queue is { } queue ? _delays.Check(queue, check.Sandbox, commands) : null,
            check.Class is { } number ? _rates.Check(number, check.Sandbox, commands) : null,
        ];
        var parts = asked.OfType<FaultState>().ToList();
        return parts.Find(part => !part.Holds) ?? new(true, string.Join(", ", parts.Select(part => part.Seen)));
    }

    private PacketsMet Met(string name, string sandbox, List<string> commands)
    {
        var (dropped, queued) = _rules.Count(name, sandbox, commands);
        var undelayed = _delays.Undelayed(name, sandbox, queued, commands);
        return new(dropped, queued - undelayed, undelayed);
    }

    private IReadOnlyList<string> Remains(string sandbox, List<string> commands) =>
    [
        .. _rules.Remains(sandbox, AgentRequest.PowerOff.Rules, commands),
        .. _rates.Remains(sandbox, commands),
        .. _counts.Queued(sandbox, commands).Keys.Where(number => number < Distances.FirstQueue).Select(number => $"packet queue {number}"),
    ];

    private void Require(AgentRequest request)
    {
        foreach (var group in request.Concerns())
        {
            var parts = group.Split('/', StringSplitOptions.RemoveEmptyEntries);
            var own = group == ScratchGroup || (parts.Length > 1 && (parts[0] == $"kafkachaos-{run}" || parts[0] == $"kafkachaos_{run}.slice"));
            if (!own || parts.Contains(".."))
            {
                throw new InvalidOperationException($"{group} is no control group of run {run}");
            }

            var mayHaveNoProcess = request is AgentRequest.PowerOff or AgentRequest.EmptyDisk
                or AgentRequest.CheckFreezer or AgentRequest.CheckHold or AgentRequest.CheckBallast;
            if (!mayHaveNoProcess && !hierarchy.Has(group))
            {
                throw new InvalidOperationException($"{group} is not there");
            }
        }
    }

    private string ScratchGroup => $"kafkachaos-{run}{Scratch}";

    // What was done in parallel fails together; the first is as good as any.
    private static Exception Cause(Exception refused) => refused is AggregateException { InnerExceptions: [var first, ..] } ? Cause(first) : refused;

    // The first freeze of a program takes ten times as long as its second, and would be the one that counts.
    private void WarmUp()
    {
        var scratch = Path.Combine(hierarchy.Folder, ScratchGroup);
        try
        {
            Directory.CreateDirectory(scratch);
            string[] groups = [ScratchGroup];
            for (var round = 0; round < 30; round++)
            {
                Answer(new AgentRequest.Freeze(groups, groups));
                Answer(new AgentRequest.Kill(groups, groups));
                // The first thread that is not held ends it: of a sandbox, where there is no node yet.
                _ = hierarchy.IsHeld($"kafkachaos-{run}");
            }

            hierarchy.Machine.Hold(Environment.ProcessId)?.Dispose();
            hierarchy.Machine.AnyDead([], TimeSpan.Zero);
            Parallel.ForEach(Enumerable.Range(0, 4), _ => hierarchy.Machine.Run(null, "nsenter", ["--version"]));
            Directory.Delete(scratch);
        }
        // Where this one cannot be made, the first fault is slower.
        catch (Exception refused) when (Cause(refused) is IOException or UnauthorizedAccessException or InvalidOperationException)
        {
        }
    }
}
