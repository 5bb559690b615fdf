using System.Text.RegularExpressions;
using KafkaChaos.Model;

namespace KafkaChaos.Scenarios;

/// <summary>What a text of a scenario is, as far as secrets go.</summary>
internal enum TextKind
{
    /// <summary>A name, a number or one of our words, which is stored as it is.</summary>
    Name,
    Setting,

    /// <summary>The value of an environment variable or a header.</summary>
    Variable,
    Template,
    Command,
    Url,

    /// <summary>A text that a run looks for, which may repeat a secret.</summary>
    Search,

    /// <summary>A sentence for readers, which may repeat a secret.</summary>
    Sentence,
}

/// <summary>A text of a scenario or a topology.</summary>
/// <param name="Section">The scenario's key below which it stands.</param>
/// <param name="Parent">The key of its map, or <see cref="AnyName"/>.</param>
/// <param name="Key">Its own key, or the name of its setting.</param>
/// <param name="Value">The text; the words of a command are joined.</param>
internal readonly record struct KeyedText(string Section, string Parent, string Key, string Value)
{
    /// <summary>Stands for a name that the user chose, because a topic may be called "settings".</summary>
    public const string AnyName = "*";

    public const string Topology = "topology";

    public Position At { get; init; }

    public TextKind Kind => (Section, Parent, Key) switch
    {
        (_, "settings", _) or (RootReader.ClusterKey, "client", _) => TextKind.Setting,
        (_, "env" or "headers", _) => TextKind.Variable,
        (RootReader.ClusterKey, "faults", _) or (Topology, AnyName, "power-off" or "power-on") => TextKind.Command,
        (ServiceReader.Key, "input", "key" or "value") => TextKind.Template,
        (ServiceReader.Key, "input", "url") or (Topology, "hosts", _) or (Topology, AnyName, "engine") => TextKind.Url,
        ("load" or ServiceReader.Key, _, "command" or "host-command" or "set-up" or "output-command") => TextKind.Command,
        (RootReader.StepsKey, _, "log" or "until") => TextKind.Search,
        ("question", _, _) or ("expect", _, "reason") => TextKind.Sentence,
        _ => IsOfRunbook ? TextKind.Command : TextKind.Name,
    };

    /// <summary>Whether it is a command that only runbooks show, and that no run executes.</summary>
    public bool IsOfRunbook => (Section, Parent, Key) is (Topology, AnyName, "stop" or "replace" or "start" or "restart");

    /// <summary>Whether some of it is not known to be harmless.</summary>
    public bool IsPrivate => Withhold(_ => "") != Value;

    /// <summary>Replaces each part that is not known to be <see cref="Harmless"/>.</summary>
    public string Withhold(Func<string, string> replacement)
    {
        return Kind switch
        {
            TextKind.Setting when !Harmless.IsSetting(Key, Value) => Replace(Value),
            TextKind.Variable or TextKind.Template => Replace(Value),
            TextKind.Url when !Value.StartsWith("unix:", StringComparison.Ordinal) => Harmless.Url(Value, Replace),
            TextKind.Command => string.Join(SecretPatterns.WordSeparator, Value.Split(SecretPatterns.WordSeparator).Select(OfWord)),
            _ => Value,
        };

        string Replace(string part) => OnlyPlaceholders.IsMatch(part) ? part : replacement(part);

        string OfWord(string word, int place)
        {
            var program = place == 0 ? Harmless.StartOf(word) : "";
            return program + Replace(word[program.Length..]);
        }
    }

    private static Regex OnlyPlaceholders => field ??= new(@"^(\s|\$\{[A-Za-z_]\w*\}|\{(id|id32|uuid)\})*\z");
}
