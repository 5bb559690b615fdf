using System.Globalization;

namespace KafkaChaos.Probing;

/// <summary>Kafka's request to alter settings one by one (IncrementalAlterConfigs).</summary>
internal static class ConfigRequest
{
    public const short Api = 44;
    public const short Version = 1;

    private const sbyte Set = 0;
    private const sbyte Append = 2;

    /// <summary>Of one resource, to be done and not only validated.</summary>
    /// <param name="kind">Kafka's number of it.</param>
    /// <param name="resource">Its name.</param>
    /// <param name="settings">With their values.</param>
    /// <param name="appended">A setting that is a list, and what is added to it; null for none.</param>
    public static KafkaWriter Of(
        sbyte kind,
        string resource,
        IReadOnlyCollection<KeyValuePair<string, string>> settings,
        (string Setting, string Item)? appended = null)
    {
        var request = new KafkaWriter().Count(1).Int8(kind).Text(resource).Count(settings.Count + (appended is null ? 0 : 1));
        if (appended is var (list, item))
        {
            request.Text(list).Int8(Append).Text(item).Untagged();
        }

        foreach (var (setting, value) in settings)
        {
            request.Text(setting).Int8(Set).Text(value).Untagged();
        }

        return request.Untagged().Int8(0).Untagged();
    }

    /// <summary>Why it was refused; null where it was done.</summary>
    /// <exception cref="InvalidDataException">The answer is none to this request.</exception>
    public static string? Refusal(KafkaReader answer)
    {
        // How long the request was throttled.
        answer.Int32();
        var refusals = answer.Array(one =>
        {
            var (error, message) = (one.Int16(), one.Text());
            one.Int8();
            one.Text();
            one.Tagged();
            return error == 0 ? null : string.Create(CultureInfo.InvariantCulture, $"error {error}{(message is null ? "" : $", {message}")}");
        });
        answer.Tagged();
        return refusals.Length == 1 ? refusals[0] : throw answer.Malformed($"{refusals.Length} results where one was asked for");
    }
}
