using System.Text.RegularExpressions;

namespace KafkaChaos.Scenarios;

/// <summary>Readers of words: names, versions, choices, sentences.</summary>
internal static class Words
{
    // Its host must not look like an option of ssh.
    private static readonly Regex EnginePattern = new(
        @"^(unix:///\S+|tcp://[A-Za-z0-9][A-Za-z0-9._-]*:[0-9]{1,5}|ssh://([A-Za-z0-9_][A-Za-z0-9._-]*@|\$\{KAFKACHAOS_SECRET_\w+\}@)?[A-Za-z0-9][A-Za-z0-9._-]*(:[0-9]{1,5})?)\z",
        RegexOptions.CultureInvariant);

    private static readonly Regex IPv4Pattern = new(
        @"^((25[0-5]|2[0-4][0-9]|1?[0-9]?[0-9])(\.(?!\z)|\z)){4}\z", RegexOptions.CultureInvariant);

    private static readonly Regex AddressPattern = new(
        @"^(\[[0-9A-Fa-f:.]+\]|[A-Za-z0-9._-]+):[0-9]{1,5}\z", RegexOptions.CultureInvariant);

    private static readonly Regex ZooKeeperPattern = new(
        @"^(\[[0-9A-Fa-f:.]+\]|[A-Za-z0-9._-]+):[0-9]{1,5}(/[A-Za-z0-9._/-]+)?\z", RegexOptions.CultureInvariant);

    private static readonly Regex CommandPattern = new(
        @"^[A-Za-z0-9][A-Za-z0-9._-]*\z", RegexOptions.CultureInvariant);

    private static readonly Regex NamePattern = new(@"^[a-z][a-z0-9-]{0,19}\z", RegexOptions.CultureInvariant);
    private static readonly Regex PlacePattern = new(@"^\S(.{0,58}\S)?\z", RegexOptions.CultureInvariant);
    private static readonly Regex PairPattern = new(@"^\S.{0,59}-.{0,59}\S\z", RegexOptions.CultureInvariant);

    private static readonly Regex NodePattern = new(
        @"^(?!.*-sandbox\z)[a-z]([a-z0-9-]{0,38}[a-z0-9])?\z", RegexOptions.CultureInvariant);

    private static readonly Regex TopicPattern = new(
        @"^(?!\.{1,2}\z)(?!__)[A-Za-z0-9._-]{1,249}\z", RegexOptions.CultureInvariant);

    private static readonly Regex TopicOrOwnPattern = new(
        @"^(?!\.{1,2}\z)(?!__(?!(consumer_offsets|transaction_state)\z))[A-Za-z0-9._-]{1,249}\z",
        RegexOptions.CultureInvariant);

    private static readonly Regex Numbers = new(
        @"(?<![0-9.])[0-9]{1,4}\.[0-9]{1,4}(\.[0-9]{1,4})?(?![0-9]|\.[0-9])", RegexOptions.CultureInvariant);

    private static readonly Regex VersionPattern = new(
        @"^([0-9]{1,4}\.[0-9]{1,4}\.[0-9]{1,4}|[56]\.[0-9]{1,4}\.[0-9]{1,4}-ccs)\z", RegexOptions.CultureInvariant);

    private static readonly Regex KRaftLinePattern = new(
        @"^(3\.[3-9]|[4-9]\.[0-9]{1,2})\z", RegexOptions.CultureInvariant);

    /// <summary>A zone, a domain or a consumer group, as a cloud or its people call it.</summary>
    internal static Reader<string> PlaceName { get; } = Matching("a name of at most 60 characters in one line", PlacePattern);

    /// <summary>Two places with a - between them.</summary>
    internal static Reader<string> PairOfPlaces { get; } = Matching("two places with a - between them, such as east-west", PairPattern);

    /// <summary>A step, a client or a group of voters: short enough that a node named for it is a host name.</summary>
    internal static Reader<string> Name { get; } = Matching("a name of lower-case letters, digits and -, beginning with a letter, at most 20 characters", NamePattern);

    /// <summary>A node: a host name, and never the name of another node's sandbox.</summary>
    internal static Reader<string> NodeName { get; } = Matching("a node name of lower-case letters, digits and -, beginning with a letter, at most 40 characters, not ending in - or -sandbox", NodePattern);

    internal static Reader<string> TopicName { get; } = Matching("a topic name of at most 249 letters, digits, ., _ and -, not beginning with __", TopicPattern);

    /// <summary>The same, or one of the two topics that Kafka makes for every cluster.</summary>
    internal static Reader<string> TopicOrOwnName { get; } = Matching(TopicName.Expected, TopicOrOwnPattern);

    internal static Reader<string> Version { get; } = new ScalarReader<string>(
        "a version such as 3.9.2",
        (string text, out string value, out string refusal) =>
        {
            (value, refusal) = (text, "");
            if (VersionPattern.IsMatch(text))
            {
                return true;
            }

            // v3.9.2, 7.5.1-ccs and 3.9 are what tags and tables say.
            var numbers = Numbers.Match(text).Value;
            refusal = numbers.Length == 0 ? ""
                : numbers.Count(letter => letter == '.') == 2 ? $"expected a version such as 3.9.2; write {numbers}"
                : $"expected a version such as 3.9.2, with all three numbers; {numbers}.0 is the first of its line";
            return false;
        },
        pattern: VersionPattern.ToString());

    /// <summary>A release line of Kafka that has KRaft, known or not.</summary>
    internal static Reader<string> KRaftLine { get; } = Matching("a line of Kafka from 3.3 on, such as 4.3", KRaftLinePattern);

    /// <summary>Where a broker listens.</summary>
    internal static Reader<string> Address { get; } = Matching("an address such as kafka-1:9092", AddressPattern);

    /// <summary>Where a ZooKeeper listens. The last of several may have the path behind it below which a cluster keeps its data.</summary>
    internal static Reader<string> ZooKeeperAddress { get; } = Matching("an address such as zk-1:2181, the last one with a path such as /kafka if the brokers have one", ZooKeeperPattern);

    /// <summary>What can stand in a command and be taken for nothing else there: see <see cref="Model.CommandTemplate.IsSafe"/>.</summary>
    internal static Reader<string> CommandWord { get; } = Matching("letters, digits, ., _ and - only, with a letter or digit in front", CommandPattern);

    /// <summary>Where a Docker engine answers.</summary>
    internal static Reader<string> Engine { get; } = Matching("the address of a Docker engine, such as ssh://user@host-1, tcp://host-1:2375 or unix:///var/run/docker.sock", EnginePattern);

    internal static Reader<string> IPv4 { get; } = Matching("an IPv4 address such as 192.0.2.1", IPv4Pattern);

    /// <summary>Whether text is a version as <see cref="Version"/> reads it.</summary>
    internal static bool IsVersion(string text) => VersionPattern.IsMatch(text);

    /// <summary>Whether text is a name as <see cref="TopicName"/> reads it.</summary>
    internal static bool IsTopicName(string text) => TopicPattern.IsMatch(text);

    /// <summary>Whether Kafka makes the topic for itself.</summary>
    internal static bool IsOwnTopic(string text) => text is "__consumer_offsets" or "__transaction_state";

    internal static Reader<bool> YesNo { get; } = Choice(true, ("true", true), ("false", false));

    internal static Reader<string> Text(string expected) => new ScalarReader<string>(
        expected,
        (string text, out string value, out string refusal) =>
        {
            (value, refusal) = (text.Trim(), "");
            return value.Length > 0;
        });

    internal static PrivateReader Private(string expected) => new(Text(expected));

    internal static Reader<T> Choice<T>(params (string Word, T Meaning)[] choices) => Choice(false, choices);

    private static ScalarReader<T> Choice<T>(bool plain, params (string Word, T Meaning)[] choices)
    {
        var words = choices.Select(choice => choice.Word).ToList();
        return new ScalarReader<T>(
            $"one of {string.Join(", ", words)}",
            (string text, out T value, out string refusal) =>
            {
                // YAML also writes a boolean as True or TRUE.
                var found = words.IndexOf(plain && text is "True" or "TRUE" or "False" or "FALSE" ? text.ToLowerInvariant() : text);
                (value, refusal) = (found < 0 ? default! : choices[found].Meaning, "unknown value");
                return found >= 0;
            },
            words,
            plain: plain);
    }

    /// <summary>What a pattern allows.</summary>
    internal static ScalarReader<string> Matching(string expected, Regex pattern) => new(
        expected,
        (string text, out string value, out string refusal) =>
        {
            (value, refusal) = (text, "");
            return pattern.IsMatch(text);
        },
        pattern: pattern.ToString());
}
