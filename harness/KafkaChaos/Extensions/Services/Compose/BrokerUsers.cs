using System.Text.RegularExpressions;
using KafkaChaos.Importing;
using KafkaChaos.Model;

namespace KafkaChaos.Extensions.Services;

/// <summary>Finds the SASL users of brokers: in JAAS settings and files, in start scripts, and in Bitnami's variables.</summary>
/// <remarks>
/// A SCRAM user gets every enabled SCRAM mechanism.
/// </remarks>
internal sealed class BrokerUsers
{
    private const string Quoted = """ "(?:[^"\\\n]|\\.)*"|'[^'\n]*' """;
    private const RegexOptions Spaced = RegexOptions.IgnorePatternWhitespace;

    private readonly Dictionary<string, string> _plain = [];
    private readonly Dictionary<string, string> _scram = [];
    private readonly Dictionary<string, string> _betweenBrokers = [];
    private readonly Dictionary<(string Listener, bool IsSetting), Dictionary<string, string>> _ofListeners = [];

    public static ClientLogins Read(IReadOnlyList<Container> brokers, OriginalSettings settings)
    {
        var listeners = new BrokerListeners(settings);
        var names = listeners.Names.Where(name => BrokerListeners.IsSasl(listeners.ProtocolOf(name))).ToList();
        var users = new BrokerUsers();
        foreach (var broker in brokers.Where(_ => names.Count > 0))
        {
            users.Add(broker);
        }

        // Bitnami's image has another default than Kafka's Kerberos.
        var hasBitnamisDefault = brokers.Any(ImageSettings.IsBitnami)
            && settings.OfBrokers.All(setting => setting.BaseName != BrokerListeners.MechanismsKey);
        var withSasl = names.Select((name, index) => new LoginListener(
            index + 1,
            name,
            hasBitnamisDefault ? ClusterSecurity.Mechanisms : [.. listeners.MechanismsOf(name)],
            users.PlainUsersOf(name, isBetweenBrokers: name == BrokerListeners.NameOf(listeners.InterBroker))));
        var withCertificates = listeners.Names.Where(listeners.RequiresCertificate)
            .Select((name, index) => new LoginListener(names.Count + index + 1, name, [], new Dictionary<string, string>()));
        return new([.. withSasl, .. withCertificates], users._scram);
    }

    // An image turns the underscores of a variable's name into dots.
    private static string KeyOf(string listener) => listener.Replace('.', '_').ToUpperInvariant();

    // Kafka takes the first that exists: the listener's setting, its section of the JAAS file, or the common section.
    private Dictionary<string, string> PlainUsersOf(string listener, bool isBetweenBrokers) =>
        _ofListeners.GetValueOrDefault((KeyOf(listener), true))
        ?? _ofListeners.GetValueOrDefault((KeyOf(listener), false))
        ?? _plain.UnionBy(_betweenBrokers.Where(_ => isBetweenBrokers), user => user.Key).ToDictionary();

    /// <summary>The users of the setting or the section in which a place of a text lies.</summary>
    private Dictionary<string, string> UsersAt(string text, int index)
    {
        if (Scope.Matches(text[..index]) is not [.., var scope] || !scope.Groups["listener"].Success)
        {
            return _plain;
        }

        var key = (KeyOf(scope.Groups["listener"].Value), scope.Groups["setting"].Success);
        _ofListeners.TryAdd(key, []);
        return _ofListeners[key];
    }

    private void Add(Container broker)
    {
        var references = string.Join('\n', broker.Environment.Values.Append(broker.AllScripts));
        var files = broker.Files.Where(file => file.Name.Contains("jaas", StringComparison.OrdinalIgnoreCase)
            || (file.Name.Contains(".conf", StringComparison.Ordinal) && file.IsNamedIn(references)));

        var settings = new KafkaContainer(broker).Settings.Select(setting => $"{setting.Key}={setting.Value}");
        var texts = settings.Concat(files.Select(file => file.Read() ?? ""));
        foreach (var text in texts.Select(text => Comment.Replace(text, "${kept}")).Append(broker.AllScripts))
        {
            AddModules(text);
        }

        foreach (Match credential in ScramArgument.Matches(broker.AllScripts))
        {
            var options = OptionsIn(credential.Groups["options"].Value);
            Add(_scram, options.GetValueOrDefault("name", credential.Groups["name"].Value), options.GetValueOrDefault("password"));
        }

        if (ImageSettings.IsBitnami(broker))
        {
            AddBitnamis(_plain, broker, "KAFKA_CLIENT_USERS", "KAFKA_CLIENT_PASSWORDS");
        }

        const string InterBrokerUser = "KAFKA_INTER_BROKER_USER";
        if (ImageSettings.IsBitnami(broker) && broker.Environment.ContainsKey(InterBrokerUser))
        {
            AddBitnamis(_betweenBrokers, broker, InterBrokerUser, "KAFKA_INTER_BROKER_PASSWORD");
        }
    }

    private void AddModules(string text)
    {
        const string UserPrefix = "user_";
        foreach (Match module in Module.Matches(text))
        {
            var options = OptionsIn(module.Groups["options"].Value);
            if (module.Groups["scram"].Success)
            {
                Add(_scram, options.GetValueOrDefault("username"), options.GetValueOrDefault("password"));
                continue;
            }

            var users = UsersAt(text, module.Index);
            foreach (var (key, password) in options.Where(option => option.Key.StartsWith(UserPrefix, StringComparison.Ordinal)))
            {
                Add(users, key[UserPrefix.Length..], password);
            }
        }
    }

    private void AddBitnamis(Dictionary<string, string> plain, Container broker, string usersKey, string passwordsKey)
    {
        foreach (var (user, password) in Items(usersKey, "user").Zip(Items(passwordsKey, "bitnami")))
        {
            Add(plain, user, password);
            Add(_scram, user, password);
        }

        string[] Items(string key, string fallback) =>
            broker.Environment.GetValueOrDefault(key, fallback).Split([',', ';'], StringSplitOptions.TrimEntries);
    }

    // A reference would be resolved on the broker's own machine.
    private static void Add(Dictionary<string, string> users, string? name, string? password)
    {
        if (name is [_, ..] && password is [_, ..] && !$"{name} {password}".Contains("${", StringComparison.Ordinal))
        {
            users.TryAdd(name, password);
        }
    }

    private static Dictionary<string, string> OptionsIn(string text) => Option.Matches(text)
        .Select(option => (Key: Unquote(option.Groups["key"].Value), Value: Unquote(option.Groups["value"].Value)))
        .DistinctBy(option => option.Key)
        .ToDictionary();

    private static string Unquote(string word) => word is ['"' or '\'', .., _] ? Escaped.Replace(word[1..^1], "$1") : word;

    private static Regex Comment => field ??= new($@"(?<kept>{Quoted}) | //.* | /\*[\s\S]*?\*/", Spaced);

    private static Regex Module => field ??= new(
        $@"(Plain|(?<scram>Scram))LoginModule \s+ \w+ (?<options>({Quoted}|[^;""'])*)", Spaced);

    private static Regex Option => field ??= new(
        $@"(?<key>{Quoted}|[\w.@-]+) \s*=\s* (?<value>{Quoted}|[^\s,""']+)", Spaced);

    private static Regex Scope => field ??= new("""
        (?<setting>listener\.name\.) (?<listener>[\w.-]+) \.plain\.sasl\.jaas\.config
        | ((?<listener>[\w-]+)\.)? KafkaServer \s* \{
        """, Spaced);

    // kafka-storage has the user's name among the options, and kafka-configs anywhere else in its command.
    private static Regex ScramArgument => field ??= new("""
        (?<=(--entity-name[\s=]+["']?(?<name>[\w.@-]+)["'\s][^\n;&]*?)?) SCRAM-SHA-\d+=\[(?<options>[^\]]*)\]
        ([^\n;&]*?--entity-name[\s=]+["']?(?<name>[\w.@-]+))?
        """, Spaced);

    private static Regex Escaped => field ??= new(@"\\(.)");
}
