namespace KafkaChaos.ResilienceTests;

/// <summary>The categories of these tests, as in <c>dotnet test --filter TestCategory=Nightly</c>.</summary>
internal static class Tier
{
    /// <summary>They share three runs: on ZooKeeper, on KRaft, and with a power loss.</summary>
    public const string Quick = nameof(Quick);

    public const string Nightly = nameof(Nightly);
}
