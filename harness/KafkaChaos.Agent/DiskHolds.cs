namespace KafkaChaos.Agents;

/// <summary>Stalls and slows the nodes' disks, and knows which it has to release.</summary>
/// <remarks>Both outlive the agent, and SIGKILL doesn't end a process that waits for such a disk.</remarks>
/// <param name="run">The run's id.</param>
/// <param name="hierarchy">Where cgroups are.</param>
/// <param name="disks">Those that the agent made. No other is ever held.</param>
internal sealed class DiskHolds(string run, FreezerHierarchy hierarchy, Disks disks)
{
    /// <summary>Ends the name of an empty cgroup that exists while a disk is held, for whoever cleans up after the agent.</summary>
    public const string Marker = "-held-disks";

    // cgroup v2 refuses 1.
    private const int StalledBytesPerSecond = 2;

    private readonly Dictionary<string, (string Group, IFileSystem? Frozen, Action<List<string>> Release)> _held = [];

    private string MarkerPath => Path.Combine(hierarchy.Folder, $"kafkachaos-{run}{Marker}");

    /// <returns>The device.</returns>
    /// <exception cref="InvalidOperationException">The node doesn't have its own disk mounted, or the kernel refused.</exception>
    public string Hold(AgentRequest.HoldDisk request, List<string> commands)
    {
        Release(request.Disk, commands);

        // This verifies the device: through a wrong path, the machine's own disk would be hit.
        var reached = disks.Reach(request.Disk, request.Group)
            ?? throw new InvalidOperationException($"no process of {request.Group} runs, so that its disk is not mounted");
        var device = disks.DeviceOf(request.Disk);
        Directory.CreateDirectory(MarkerPath);
        if (request.Freezes)
        {
            Freeze(request, reached, device, commands);
        }
        else
        {
            reached.Dispose();
            Throttle(request, device, commands);
        }

        return device.Path;
    }

    /// <summary>Whether a process of these groups may wait for a disk that is held.</summary>
    public bool AreOn(IReadOnlyList<string> groups) => _held.Values.Any(hold => groups.Contains(hold.Group));

    /// <summary>Reads from the kernel whether a node's processes have their disk held as requested.</summary>
    public FaultState Check(AgentRequest.HoldDisk request, List<string> commands)
    {
        if (!hierarchy.Has(request.Group) || !hierarchy.ProcessesOf(request.Group).Any())
        {
            return Disks.Unused;
        }

        var device = disks.DeviceOf(request.Disk);
        if (request.Freezes)
        {
            // A process that tries to exit has no root any more, through which its disk could be opened.
            var isFrozen = _held.GetValueOrDefault(request.Disk).Frozen?.IsFrozen() == true;
            return isFrozen ? new(true, $"{device.Path} is frozen") : new(false, $"{device.Path} is not frozen");
        }

        // cgroup v2 lists all four limits of a device in one line.
        var (file, on, _) = LimitOf(request, device);
        var lines = (hierarchy.Machine.Read(commands, file) ?? "").Split('\n');
        return lines.FirstOrDefault(line => line.Split(' ').ToHashSet().IsSupersetOf(on.Split(' '))) is { } limit
            ? new(true, $"{Path.GetFileName(file)} has {limit}")
            : new(false, $"{Path.GetFileName(file)} lacks {on}");
    }

    /// <summary>Releases the disks of groups whose processes stand still and are about to be killed.</summary>
    public void ReleaseOf(IReadOnlyList<string> groups, List<string> commands)
    {
        foreach (var disk in _held.Keys.Where(disk => groups.Contains(_held[disk].Group)).ToList())
        {
            Release(disk, commands);
        }
    }

    /// <summary>Does nothing to a disk that is not held.</summary>
    public void Release(string disk, List<string> commands)
    {
        if (_held.TryGetValue(disk, out var hold))
        {
            hold.Release(commands);
            _held.Remove(disk);
        }

        if (_held.Count == 0 && Directory.Exists(MarkerPath))
        {
            Directory.Delete(MarkerPath);
        }
    }

    /// <summary>Releases every disk. If one fails, the marker stays, and the cleanup tries again.</summary>
    public void Leave()
    {
        foreach (var disk in _held.Keys.ToList())
        {
            try
            {
                Release(disk, []);
            }
            catch (Exception refused) when (refused is IOException or UnauthorizedAccessException or InvalidOperationException)
            {
                Console.Error.WriteLine($"the disk of {disk} was not released: {refused.Message}");
            }
        }
    }

    // The file system stays open, so that it can be thawed even if its node's process ends meanwhile.
    private void Freeze(AgentRequest.HoldDisk request, IFileSystem reached, ILoopDevice device, List<string> commands)
    {
        _held[request.Disk] = (request.Group, reached, Thaw);
        commands.Add($"ioctl FIFREEZE {device.Path}");
        reached.Freeze();

        void Thaw(List<string> undone)
        {
            undone.Add($"ioctl FITHAW {device.Path}");
            reached.Thaw();
            reached.Dispose();
        }
    }

    private void Throttle(AgentRequest.HoldDisk request, ILoopDevice device, List<string> commands)
    {
        var (file, on, off) = LimitOf(request, device);
        if (!File.Exists(file))
        {
            throw new InvalidOperationException($"{file} is not there: the kernel can't throttle disks, or its I/O controller is off");
        }

        _held[request.Disk] = (request.Group, null, Unthrottle);
        Write(file, on, commands);

        void Unthrottle(List<string> undone)
        {
            // The limit ends with the cgroup of a process that has exited.
            if (File.Exists(file))
            {
                Write(file, off, undone);
            }
        }
    }

    private (string File, string On, string Off) LimitOf(AgentRequest.HoldDisk request, ILoopDevice device)
    {
        var (unit, limit) = request.WritesPerSecond is { } writes ? ("iops", writes) : ("bps", StalledBytesPerSecond);
        var number = $"7:{device.Number}";
        return hierarchy.Version == 2
            ? (hierarchy.IoFileOf(request.Group, "io.max"), $"{number} w{unit}={limit}", $"{number} w{unit}=max")
            : (hierarchy.IoFileOf(request.Group, $"blkio.throttle.write_{unit}_device"), $"{number} {limit}", $"{number} 0");
    }

    private void Write(string file, string words, List<string> commands)
    {
        commands.Add($"echo {words} >{file}");
        hierarchy.Machine.Write(file, words);
    }
}
