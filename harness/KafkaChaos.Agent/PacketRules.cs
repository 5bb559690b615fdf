using System.Collections.Concurrent;
using System.Globalization;

namespace KafkaChaos.Agents;

/// <summary>iptables rules in the network namespaces of sandboxes, in chains of their own; they end with the namespace.</summary>
/// <param name="hierarchy">Where the sandboxes' groups are.</param>
/// <param name="table">Of iptables.</param>
internal sealed class PacketRules(FreezerHierarchy hierarchy, string table = PacketRules.Filter)
{
    // Either speaks to its own part of the kernel; one of them may not be there.
    private static readonly string[] Programs = ["iptables-nft", "iptables-legacy"];

    private const string Filter = "filter";
    private const string Prefix = "kc-";

    // By sandbox and name, how many rules were set, with those that lead into the chains.
    private readonly Dictionary<string, Dictionary<string, int>> _names = [];
    private readonly ConcurrentDictionary<string, string> _programs = [];

    /// <summary>Whether rules of that name are in the sandbox.</summary>
    public bool Has(string sandbox, string name) => _names.TryGetValue(sandbox, out var names) && names.ContainsKey(name);

    /// <param name="name">Of its chains.</param>
    /// <param name="rules">In order.</param>
    /// <param name="last">See <see cref="AgentRequest.SetRules"/>.</param>
    /// <param name="commands">Gets what was run.</param>
    /// <exception cref="InvalidOperationException">iptables refused them, or is not there; none of them is then in the sandbox.</exception>
    public void Set(string name, SandboxRules rules, bool last, List<string> commands)
    {
        var (incoming, outgoing) = (Incoming(name), Outgoing(name));
        string[] lines =
        [
            $"*{table}",
            $":{incoming} - [0:0]",
            $":{outgoing} - [0:0]",
            .. rules.Incoming.Select(rule => $"-A {incoming} {rule}"),
            .. rules.Outgoing.Select(rule => $"-A {outgoing} {rule}"),
            $"{(last ? "-A" : "-I")} INPUT -j {incoming}",
            $"{(last ? "-A" : "-I")} OUTPUT -j {outgoing}",
            "COMMIT",
        ];
        Add(rules.Sandbox, string.Join('\n', lines) + "\n", commands);
        lock (_names)
        {
            if (!_names.TryGetValue(rules.Sandbox, out var names))
            {
                _names[rules.Sandbox] = names = [];
            }

            names[name] = lines.Count(line => line.StartsWith('-'));
        }
    }

    public void Drop(string name, string sandbox, List<string> commands)
    {
        if (!Has(sandbox, name))
        {
            throw new InvalidOperationException($"{sandbox} has no rules of the name {name}");
        }

        var (incoming, outgoing) = (Incoming(name), Outgoing(name));
        string[] lines = [$"*{table}", $"-D INPUT -j {incoming}", $"-D OUTPUT -j {outgoing}", $"-F {incoming}", $"-F {outgoing}", $"-X {incoming}", $"-X {outgoing}", "COMMIT"];
        Run(sandbox, string.Join('\n', lines) + "\n", commands, "-restore", "-w", "--noflush");
        lock (_names)
        {
            _names[sandbox].Remove(name);
        }
    }

    /// <returns>Packets that a rule of that name dropped, and those that one sent into a packet queue.</returns>
    public (long Dropped, long Queued) Count(string name, string sandbox, List<string> commands)
    {
        var met = new[] { Incoming(name), Outgoing(name) }
            .SelectMany(chain => Run(sandbox, null, commands, "", "-w", "-nvxL", chain).Split('\n').Skip(2))
            .Select(line => line.Split(' ', StringSplitOptions.RemoveEmptyEntries))
            .Where(words => words.Length > 2)
            .ToLookup(words => words[2], words => long.Parse(words[0], CultureInfo.InvariantCulture));
        return (met["DROP"].Sum() + met["REJECT"].Sum(), met["NFQUEUE"].Sum());
    }

    /// <summary>Whether the kernel has as many rules of a name as were set.</summary>
    public FaultState Check(string name, string sandbox, List<string> commands)
    {
        var expected = _names.GetValueOrDefault(sandbox)?.GetValueOrDefault(name) ?? 0;
        var found = Run(sandbox, null, commands, "", "-w", "-S").Split('\n')
            .Select(line => line.Split(' '))
            .Count(words => words[0] == "-A" && (words.Contains(Incoming(name)) || words.Contains(Outgoing(name))));
        return new(found > 0 && found == expected, $"iptables has {found} of its {expected} rules");
    }

    /// <returns>What stands in a sandbox of chains of any name but one, and leads into them; the kernel is asked where there ever were any.</returns>
    public IEnumerable<string> Remains(string sandbox, string but, List<string> commands) => !_names.ContainsKey(sandbox) ? [] : Run(sandbox, null, commands, "", "-w", "-S").Split('\n')
        .Where(line => line.Contains(Prefix, StringComparison.Ordinal) && !line.Contains(Incoming(but), StringComparison.Ordinal) && !line.Contains(Outgoing(but), StringComparison.Ordinal));

    private static string Incoming(string name) => $"{Prefix}{name}-in";

    private static string Outgoing(string name) => $"{Prefix}{name}-out";

    // Some kernels list the rules of nftables and take none. So a sandbox's first rules decide which program it gets.
    private void Add(string sandbox, string input, List<string> commands)
    {
        var process = hierarchy.HolderOf(sandbox);
        var refusals = new List<string>();
        foreach (var program in _programs.TryGetValue(sandbox, out var chosen) ? [chosen] : Programs)
        {
            try
            {
                RunIn(process, input, commands, $"{program}-restore", "-w", "--noflush");
                _programs[sandbox] = program;
                return;
            }
            catch (InvalidOperationException refused) when (chosen is null)
            {
                refusals.Add(refused.Message);
            }
        }

        throw new InvalidOperationException($"no iptables can add the rules: {string.Join("; ", refusals)}");
    }

    private string Run(string sandbox, string? input, List<string> commands, string ending, params string[] arguments) =>
        RunIn(hierarchy.HolderOf(sandbox), input, commands, _programs.GetValueOrDefault(sandbox, Programs[0]) + ending, arguments);

    private string RunIn(int process, string? input, List<string> commands, string program, params string[] arguments) =>
        hierarchy.Machine.Run(commands, input, "nsenter", [$"--net=/proc/{process}/ns/net", program, .. arguments]);
}
