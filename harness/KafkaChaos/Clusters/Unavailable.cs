namespace KafkaChaos.Clusters;

/// <summary>What a machine must have for a run.</summary>
internal enum Prerequisite
{
    Engine,
    KafkaImage,
    ZooKeeperImage,
}

/// <summary>A prerequisite that this machine can't get. A source that is there and broken is an error instead.</summary>
/// <param name="Prerequisite">What it lacks.</param>
/// <param name="HowToGet">The remedy, without advice on what to run instead.</param>
internal sealed record Unavailable(Prerequisite Prerequisite, string HowToGet);
