using System.Globalization;
using System.Net;
using System.Text.RegularExpressions;

namespace KafkaChaos.Clusters;

/// <summary>A process that has a TCP socket.</summary>
/// <param name="Socket">Tells the socket from others, because a parent and its child may share one.</param>
/// <param name="Process">0 if it is another user's, or in a container.</param>
/// <param name="Name">Of its program.</param>
/// <param name="IsListener">Otherwise, the socket is a client's.</param>
internal sealed record SocketOwner(string Socket, int Process, string Name, bool IsListener)
{
    public override string ToString() => Process == 0 ? "a process of another user or of a container" : $"{Name} (process {Process})";
}

/// <summary>Finds who uses ports of <c>localhost</c>: from <c>/proc</c> on Linux, and by <c>lsof</c> on macOS.</summary>
/// <param name="serverPorts">Whose clients are wanted.</param>
/// <param name="listenerPort">Whose listener is wanted; null for none.</param>
internal sealed class SocketTable(IReadOnlyList<int> serverPorts, int? listenerPort)
{
    private const string Established = "01";
    private const string Listening = "0A";

    private static readonly string[] Tables = ["/proc/net/tcp", "/proc/net/tcp6"];

    /// <summary>The owners of the sockets that stayed open while something else was read.</summary>
    /// <remarks>So each owner still lived at that time.</remarks>
    public (List<SocketOwner> Owners, T Meanwhile) ReadAround<T>(Func<T> read)
    {
        var before = Read();
        var meanwhile = read();
        return ([.. before.Intersect(Read())], meanwhile);
    }

    /// <summary>The sockets on Linux whose peers are in a subnet, by their names in <see cref="FilesOf"/>.</summary>
    public static IEnumerable<string> SocketsTo(IPNetwork subnet) =>
        from line in Tables.Where(File.Exists).SelectMany(File.ReadLines)
        let row = Row.Match(line)
        where row.Success
        let peer = AddressOf(row.Groups["address"].Value)
        where subnet.Contains(peer.IsIPv4MappedToIPv6 ? peer.MapToIPv4() : peer)
        select $"socket:[{row.Groups["inode"].Value}]";

    /// <summary>What a process on Linux has open. It is empty for another user's.</summary>
    public static IEnumerable<string> FilesOf(int process) =>
        (ProcessTable.TryRead(() => Directory.GetFileSystemEntries($"/proc/{process}/fd")) ?? [])
        .Select(descriptor => ProcessTable.TryRead(() => new FileInfo(descriptor).LinkTarget))
        .OfType<string>();

    /// <param name="text">Lines that begin with p for a process, c for its program, and n for the ends of a socket.</param>
    internal List<SocketOwner> ParseLsof(string text)
    {
        var (owners, process, name) = (new List<SocketOwner>(), 0, "");
        foreach (var line in text.Split('\n', StringSplitOptions.RemoveEmptyEntries))
        {
            var value = line[1..];
            process = line[0] == 'p' ? int.Parse(value, CultureInfo.InvariantCulture) : process;
            name = line[0] == 'c' ? value : name;
            var ends = line[0] == 'n' ? value.Split("->") : [];
            if (ends is [_, var remote] && IPEndPoint.TryParse(remote, out var server) && IsServer(server))
            {
                owners.Add(new(value, process, name, IsListener: false));
            }
            else if (ends is [var local] && local.EndsWith($":{listenerPort}", StringComparison.Ordinal))
            {
                owners.Add(new(value, process, name, IsListener: true));
            }
        }

        return owners;
    }

    // The kernel prints each four bytes of an address as one number, in the processor's byte order.
    private static IPAddress AddressOf(string hex) =>
        new([.. Convert.FromHexString(hex).Chunk(sizeof(int)).SelectMany(word => word.Reverse())]);

    private static int PortOf(Match row, string end) => Convert.ToInt32(row.Groups[end].Value, fromBase: 16);

    private static string NameOf(int process) =>
        process == 0 ? "" : ProcessTable.TryRead(() => File.ReadAllText($"/proc/{process}/comm"))?.Trim() ?? "";

    private List<SocketOwner> Read() => ProcessTable.UsesProc
        ? ReadFromProc()
        : ParseLsof(ProcessTable.Run("lsof", "-nPw", "-iTCP", "-sTCP:ESTABLISHED,LISTEN", "-Fpcn").Output);

    private List<SocketOwner> ReadFromProc()
    {
        var sockets = Tables.Where(File.Exists).SelectMany(File.ReadLines)
            .Select(line => Row.Match(line))
            .Where(row => row.Success && IsWanted(row))
            .Select(row => (File: $"socket:[{row.Groups["inode"].Value}]", IsListener: row.Groups["state"].Value == Listening))
            .ToList();
        var holders = ProcessTable.Ids()
            .SelectMany(FilesOf, (process, file) => (process, file))
            .ToLookup(open => open.file, open => open.process);
        return
        [
            .. from socket in sockets
               from process in holders[socket.File].DefaultIfEmpty()
               select new SocketOwner(socket.File, process, NameOf(process), socket.IsListener),
        ];
    }

    private bool IsWanted(Match row) => row.Groups["state"].Value switch
    {
        Established => IsServer(new(AddressOf(row.Groups["address"].Value), PortOf(row, "remote"))),
        Listening => PortOf(row, "local") == listenerPort,
        _ => false,
    };

    private bool IsServer(IPEndPoint end) => serverPorts.Contains(end.Port)
        && IPAddress.IsLoopback(end.Address.IsIPv4MappedToIPv6 ? end.Address.MapToIPv4() : end.Address);

    // A socket that no process has any longer has the inode 0.
    private static Regex Row => field ??= new(
        @"^\s*\d+: \w+:(?<local>\w+) (?<address>\w+):(?<remote>\w+) (?<state>\w+)(\s+\S+){5}\s+(?<inode>[1-9]\d*)");
}
