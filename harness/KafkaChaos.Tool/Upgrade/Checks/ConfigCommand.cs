namespace KafkaChaos.Tool;

/// <summary>The end of a sentence that says how to change equal settings. It is empty for a file's lines.</summary>
internal static class ConfigCommand
{
    public static string Set(IReadOnlyList<StatedSetting> same) => With($"--add-config {same[0].Name}=VALUE", same);

    public static string Delete(IReadOnlyList<StatedSetting> same) => With($"--delete-config {same[0].Name}", same);

    private static string With(string change, IReadOnlyList<StatedSetting> same)
    {
        var entity = same[0] switch
        {
            { Topic: { } topic } =>
                $"topics --entity-name {(same.All(other => other.Topic == topic) ? topic : "TOPIC")}",
            { DynamicFor: StatedSetting.AllBrokers } => "brokers --entity-default",
            { DynamicFor: { } id } => $"brokers --entity-name {id}",
            _ => null,
        };
        return entity is null
            ? ""
            : $" with kafka-configs.sh --alter {change} --entity-type {entity} --bootstrap-server HOST:PORT";
    }
}
