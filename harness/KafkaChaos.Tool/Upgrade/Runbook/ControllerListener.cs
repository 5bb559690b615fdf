namespace KafkaChaos.Tool;

/// <summary>The listener on which a migration's new controllers are reached, with its login and its rights.</summary>
/// <remarks>
/// It is encrypted like the listener between the brokers. Its SASL mechanism is PLAIN, because SCRAM's users are in the
/// metadata that controllers must first elect a leader for. For the same reason, an authorizer lets only super users
/// vote. Making the anonymous user one would give every anonymous client all rights, so then there is a login, too.
/// </remarks>
internal sealed class ControllerListener
{
    private const string User = "kraft_node";

    private readonly UpgradeFacts _facts;
    private readonly string _interBroker;
    private readonly bool _encrypts;
    private readonly bool _hasCertificates;
    private readonly bool _hasPassword;

    public ControllerListener(UpgradeFacts facts)
    {
        (_facts, _interBroker) = (facts, facts.Listeners.InterBroker);
        var protocol = facts.Listeners.ProtocolOf(_interBroker);
        _encrypts = BrokerListeners.IsEncrypted(protocol);
        _hasCertificates = facts.Listeners.LogsInByCertificate(_interBroker);
        _hasPassword = BrokerListeners.IsSasl(protocol) || (facts.Files.HasAuthorizer && !_hasCertificates);

        // On ZooKeeper, a listener of the brokers may have the usual name.
        Name = facts.Listeners.Names.Union(facts.Listeners.Mapped).Contains("CONTROLLER") ? "KRAFT" : "CONTROLLER";
    }

    public string Name { get; }

    public IEnumerable<Instruction> Notes()
    {
        if (_facts.Listeners.AreUnknown)
        {
            yield return new Instruction.Note(
                "Your files don't state the listeners, so these lines assume PLAINTEXT. If that is wrong, import the "
                + "rendered files and plan again.");
        }

        if (_hasPassword)
        {
            var risk = _encrypts ? "" : " Its password isn't encrypted, so let only the nodes reach that port.";
            yield return new Instruction.Note(
                $"Nodes log in to the controllers as the new user {User}, with PLAIN. No client may have that name.{risk}");
        }

        if (_facts.Files.HasAuthorizer && !_hasCertificates)
        {
            yield return new Instruction.Note(
                "Controllers log in to the brokers as a broker does. An ACL that allows this only from certain hosts "
                + "must allow the controllers' hosts, too.");
        }
    }

    /// <summary>The lines with which a node uses it.</summary>
    public List<(string Key, string Value)> LinesFor(PlannedFile file, NodeRole role)
    {
        var (prefix, model) = (BrokerListeners.PrefixOf(Name), BrokerListeners.PrefixOf(_interBroker));
        var map = file.ValueOf(BrokerListeners.ProtocolMap) ?? BrokerListeners.DefaultMap;
        var keys = file.Lines.Select(line => line.Name)
            .Where(key => _encrypts && key.StartsWith($"{model}ssl.", StringComparison.Ordinal));
        return
        [
            (BrokerListeners.ControllerNames, Name),
            (BrokerListeners.ProtocolMap, $"{map},{Name}:{BrokerListeners.ProtocolWith(_hasPassword, _encrypts)}"),
            .. keys.Select(key => (prefix + key[model.Length..], Instruction.Edit.ValueOf(key))),
            .. _hasPassword ? Login(prefix) : [],
            .. _facts.Files.HasAuthorizer ? Rights(file, role) : [],
        ];
    }

    private static (string, string)[] Login(string prefix)
    {
        const string Module = "org.apache.kafka.common.security.plain.PlainLoginModule required";
        var password = $"\"{Placeholder.For(Placeholder.ControllerPassword)}\"";
        return
        [
            (BrokerListeners.ControllerMechanism, "PLAIN"),
            (prefix + BrokerListeners.MechanismsKey, "PLAIN"),
            ($"{prefix}plain.sasl.jaas.config", $"{Module} username=\"{User}\" password={password} user_{User}={password};"),
        ];
    }

    // A controller with a certificate of its own is a new user for the brokers, too.
    private (string, string)[] Rights(PlannedFile file, NodeRole role)
    {
        var users = _hasCertificates ? Placeholder.For(Placeholder.NodeUsers) : $"User:{User}";
        var all = file.ValueOf(MigrationSettings.SuperUsers) is { Length: > 0 } today ? $"{today};{users}" : users;
        return _hasCertificates || role == NodeRole.Controller ? [(MigrationSettings.SuperUsers, all)] : [];
    }
}
