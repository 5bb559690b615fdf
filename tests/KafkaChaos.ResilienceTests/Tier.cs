namespace KafkaChaos.ResilienceTests;

/// <summary>The categories of these tests, as in <c>dotnet test --filter TestCategory=Nightly</c>.</summary>
internal static class Tier
{
    /// <summary>Two of the quick tests: one with Kafka, and one on ZooKeeper alone.</summary>
    public const string Smoke = nameof(Smoke);

    /// <summary>They share three clusters: ZooKeeper alone, Kafka on ZooKeeper, and Kafka on KRaft.</summary>
    public const string Quick = nameof(Quick);

    public const string Nightly = nameof(Nightly);
}
