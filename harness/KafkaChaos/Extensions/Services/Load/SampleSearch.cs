using KafkaChaos.Clusters;
using KafkaChaos.Model;

namespace KafkaChaos.Extensions.Services;

/// <summary>Finds the sample in a service's input topic. Each run does, because a registry may give its schema another id.</summary>
internal static class SampleSearch
{
    // A set-up has ended by now, but may have asked a service to write the sample.
    private static readonly TimeSpan AfterSetUp = TimeSpan.FromSeconds(15);

    /// <exception cref="EnvironmentException">No record has the marker.</exception>
    public static async Task<RecordSample> FindAsync(TeamService service, TopicTail input, CancellationToken cancellationToken)
    {
        using var search = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        search.CancelAfter(service.SetUp is null ? service.StartLimit : AfterSetUp);
        RecordSample? last = null;
        await input.FollowAsync(record => Take(new(record.Message, service.Input.Sample!)), search.Token);
        cancellationToken.ThrowIfCancellationRequested();
        return last is { HasMarker: true } ? last : throw Missing(service.Input, isEmpty: last is null);

        void Take(RecordSample record)
        {
            last = record;
            if (record.HasMarker)
            {
                search.Cancel();
            }
        }
    }

    private static EnvironmentException Missing(ServiceFeed feed, bool isEmpty)
    {
        var (seen, remedy) = isEmpty
            ? ("Nothing was written there.", "let --set-up write one input with your own code, and flush its producer")
            : ("It has records, but the marker is in no key, header or value. A compressed or encrypted value hides it.",
                "put the marker into a text field; if the value hides it, into a key or header that reaches the output");
        return new(
            $"No sample with the marker {feed.Sample} is in {feed.Topic}, so nothing was judged.",
            feed.Topic!,
            seen,
            "a record with the marker as plain text",
            remedy);
    }
}
