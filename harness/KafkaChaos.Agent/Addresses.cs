namespace KafkaChaos.Agents;

/// <summary>Gives sandboxes new addresses. Everything ends with their network namespaces.</summary>
/// <param name="hierarchy">Where the sandboxes' groups are.</param>
internal sealed class Addresses(FreezerHierarchy hierarchy)
{
    // Not the table of the network faults, because no heal removes these rules.
    private readonly PacketRules _rules = new(hierarchy, "mangle");

    /// <exception cref="InvalidOperationException">The kernel refused the address or the rules.</exception>
    public void Move(AgentRequest.MoveAddress move, List<string> commands)
    {
        var subnet = $"{move.To[..move.To.LastIndexOf('.')]}.0/24";
        var batch = $"address add {move.To}/24 dev eth0\nroute replace {subnet} dev eth0 src {move.To}\n";
        var network = $"--net=/proc/{hierarchy.HolderOf(move.Sandbox)}/ns/net";
        hierarchy.Machine.Run(commands, batch, "nsenter", network, "ip", "-batch", "-");

        string[] incoming =
        [
            // Linux still sends from the first address when a node connects to itself, as a controller does.
            "-i lo -j RETURN",
            .. move.Spared.Select(address => $"-s {address} -j RETURN"),
            $"-d {move.From} -j DROP",
        ];
        var name = $"moved{move.To[(move.To.LastIndexOf('.') + 1)..]}";
        _rules.Set(name, new SandboxRules(move.Sandbox, incoming, []), last: false, commands);
    }
}
