using System.Text.RegularExpressions;

namespace KafkaChaos.Model;

/// <summary>A setting as the team's own cluster has it.</summary>
/// <param name="Name">As Kafka reads it.</param>
/// <param name="Value">Null if it may be a secret, or if the files only have an expression.</param>
/// <param name="Place">Its file and line; null if it stands only in the topology.</param>
internal sealed record StatedSetting(string Name, string? Value, string? Place = null)
{
    /// <summary>In <see cref="DynamicFor"/>, it stands for all brokers.</summary>
    public const string AllBrokers = "default";

    /// <summary>The topic that has it; null if nodes have it.</summary>
    public string? Topic { get; init; }

    /// <summary>Whether dedicated KRaft controllers have it.</summary>
    public bool IsOfControllers { get; init; }

    /// <summary>Whether brokers got it from <c>kafka-configs</c>, so that it is no line of their files.</summary>
    public bool IsDynamic => DynamicFor is not null;

    /// <summary>The id of the broker that has it as a dynamic setting, or <see cref="AllBrokers"/>.</summary>
    public string? DynamicFor { get; init; }

    public bool IsOfBrokers => Topic is null && !IsOfControllers;

    public SettingTable Table => Topic is null ? SettingTable.Brokers : SettingTable.Topics;

    /// <summary>Its name without the listener and the mechanism that it may be limited to.</summary>
    public string BaseName => ListenerPrefix.Replace(Name, "");

    /// <summary>As the newest release that has it declares it; null if it is not Kafka's.</summary>
    public KnownSetting? Known => Table.Find(BaseName);

    public IReadOnlyList<string> Items =>
        (Value ?? "").Split(',', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries);

    /// <summary>Whether its name says that its value is code which a node loads.</summary>
    public bool TakesClass => ClassSetting.IsMatch(Name);

    /// <summary>Whether it configures a login module. Then an import keeps only the module's class as its value.</summary>
    public bool IsJaas => BaseName == "sasl.jaas.config";

    public IEnumerable<string> Classes => TakesClass || IsJaas ? Items.Where(item => ClassName.IsMatch(item)) : [];

    /// <summary>Those of its classes that no release of Kafka has.</summary>
    public IEnumerable<string> PlugIns => Classes.Where(name => SettingTable.Classes.Find(name) is null);

    /// <summary>As in a file. It is for comparisons, and not for messages.</summary>
    public string Line => Value is null ? Name : $"{Name}={Value}";

    /// <summary>Its value if that may be printed, and otherwise null.</summary>
    public string? Shown => Value is not null && Harmless.IsSetting(Name, Value) ? Value : null;

    public override string ToString() => Shown is null ? Name : Line;

    private static Regex ListenerPrefix => field ??= new(
        @"^listener\.name\.[^.]+\.([^.]+\.(?=sasl\.|connections\.max\.reauth))?");

    private static Regex ClassSetting => field ??= new(
        @"\.(class|classes|class\.name|reporters|assignors)$|^security\.providers$");

    // Java's own login modules come with every release.
    private static Regex ClassName => field ??= new(
        @"^(?!com\.sun\.security\.)(([A-Za-z_][A-Za-z0-9_]*\.)+[A-Za-z]|[A-Z])[A-Za-z0-9_$]*\z");
}
