using KafkaChaos.Model;

namespace KafkaChaos.Clusters;

/// <summary>Configures a broker for the <see cref="ClientLogins"/> of a team. Brokers and KafkaChaos stay in plaintext.</summary>
internal sealed class SaslListeners(ClientLogins logins)
{
    private const string Protocol = "SASL_PLAINTEXT";

    public IReadOnlyDictionary<string, string> Secrets => new Dictionary<string, string>
    {
        [SecurityConfiguration.LoginFile] = string.Concat(logins.Listeners.SelectMany(SectionsOf)),
    };

    /// <param name="lines">Of <c>server.properties</c>.</param>
    /// <param name="broker">Its name.</param>
    /// <param name="address">Its address.</param>
    /// <param name="localhostPorts">Those of the topology.</param>
    public void Add(
        Dictionary<string, string> lines, string broker, string address, IReadOnlyDictionary<string, int>? localhostPorts)
    {
        lines[BrokerListeners.MechanismsKey] = string.Join(',', logins.Mechanisms);
        foreach (var listener in logins.Listeners)
        {
            var port = NodeConfiguration.KafkaPort + listener.PortOffset;
            Add(DirectName(listener), port, $"{address}:{port}");
            if (localhostPorts?.TryGetValue(listener.KeyOn(broker), out var relayed) == true)
            {
                Add(RelayedName(listener), KafkaConfiguration.LocalhostPort + listener.PortOffset, $"localhost:{relayed}");
            }

            void Add(string name, int number, string advertised)
            {
                KafkaConfiguration.AddListener(lines, name, Protocol, number, advertised);
                lines[BrokerListeners.PrefixOf(name) + BrokerListeners.MechanismsKey] = string.Join(',', listener.Mechanisms);
            }
        }
    }

    // The team's names could be those of the cluster's own listeners.
    private static string DirectName(LoginListener listener) => $"SASL{listener.Number}";

    private static string RelayedName(LoginListener listener) => $"LOCALHOST_SASL{listener.Number}";

    private static IEnumerable<string> SectionsOf(LoginListener listener)
    {
        var users = listener.PlainUsers.Select(user => ($"\"user_{Escape(user.Key)}\"", Escape(user.Value)));
        var section = JavaLogin.OfServer(JavaLogin.Module(ClientLogins.Plain, users), JavaLogin.Module(ClientLogins.Scram256, []));
        string[] names = [DirectName(listener), RelayedName(listener)];
        return names.Select(name => $"{name.ToLowerInvariant()}.{section}");
    }

    private static string Escape(string text) => text
        .Replace(@"\", @"\\", StringComparison.Ordinal)
        .Replace("\"", "\\\"", StringComparison.Ordinal)
        .ReplaceLineEndings(@"\n");
}
