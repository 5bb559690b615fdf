namespace KafkaChaos.Probing;

/// <summary>Whom a broker of a cluster with ZooKeeper takes for its controller.</summary>
internal static class ToldController
{
    private const short Metadata = 3;
    private const short Version = 12;

    // Where a broker knows one of KRaft's, it names any broker, another each time.
    private const int Times = 10;

    // On a busy machine, a login alone can take more than a second.
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(5);

    /// <param name="endpoint">The broker's.</param>
    /// <param name="security">As of <see cref="KafkaConnection"/>.</param>
    /// <param name="token">Ends it.</param>
    /// <returns>The broker's id; null where it does not answer, or takes none of the brokers for it.</returns>
    /// <exception cref="InvalidDataException">What answers does not speak Kafka's protocol.</exception>
    public static async Task<int?> OfAsync(string endpoint, IReadOnlyDictionary<string, string> security, CancellationToken token) =>
        await AnswersAsync(endpoint, security, token) is { Count: 1 } told ? told.Single() : null;

    /// <summary>Whether the broker knows that KRaft has taken over. This shows only in a cluster of several brokers.</summary>
    /// <inheritdoc cref="OfAsync" path="/param"/>
    public static async Task<bool> IsOfKRaftAsync(string endpoint, IReadOnlyDictionary<string, string> security, CancellationToken token) =>
        (await AnswersAsync(endpoint, security, token)).Count(broker => broker >= 0) > 1;

    private static async Task<HashSet<int?>> AnswersAsync(string endpoint, IReadOnlyDictionary<string, string> security, CancellationToken token)
    {
        using var connection = new KafkaConnection(endpoint, Patience, security);
        var told = new HashSet<int?>();
        for (var time = 0; time < Times && told.Count < 2; time++)
        {
            told.Add(await connection.AskAsync(Metadata, Version, OfNoTopic(), token) is { } answer ? Controller(answer) : null);
        }

        return told;
    }

    private static KafkaWriter OfNoTopic() => new KafkaWriter().Count(0).Int8(0).Int8(0).Untagged();

    /// <summary>Reads the answer to a metadata request up to its topics.</summary>
    internal static int Controller(KafkaReader answer)
    {
        answer.Skip(4); // throttled for
        answer.Array(broker =>
        {
            broker.Skip(4); // id
            broker.Text(); // host
            broker.Skip(4); // port
            broker.Text(); // rack
            broker.Tagged();
            return 0;
        });
        answer.Text(); // cluster
        return answer.Int32();
    }
}
