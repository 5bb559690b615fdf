using System.Text.Json.Serialization;
using KafkaChaos.Clusters;
using KafkaChaos.Histories;
using KafkaChaos.Model;
using KafkaChaos.Runs;
using KafkaChaos.Scenarios;

namespace KafkaChaos;

/// <summary>What a test asks of its <see cref="Worker"/>, as one line of JSON. Both are always of the same build.</summary>
[JsonDerivedType(typeof(Job), "job")]
[JsonDerivedType(typeof(Locate), "locate")]
[JsonDerivedType(typeof(Snapshot), "snapshot")]
[JsonDerivedType(typeof(BeginTest), "begin-test")]
[JsonDerivedType(typeof(Take), "take")]
[JsonDerivedType(typeof(Undo), "undo")]
[JsonDerivedType(typeof(WaitFor), "wait")]
[JsonDerivedType(typeof(WaitForGroup), "wait-for-group")]
[JsonDerivedType(typeof(Connect), "connect")]
[JsonDerivedType(typeof(Cut), "cut")]
[JsonDerivedType(typeof(Heal), "heal")]
[JsonDerivedType(typeof(Recover), "recover")]
[JsonDerivedType(typeof(AwaitFailover), "await-failover")]
[JsonDerivedType(typeof(ReadClock), "read-clock")]
[JsonDerivedType(typeof(RecordTracked), "record-tracked")]
[JsonDerivedType(typeof(Reset), "reset")]
[JsonDerivedType(typeof(End), "end")]
internal closed record WorkerOrder
{
    /// <summary>Its reply has the same. That of the job is 0.</summary>
    public int Id { get; init; }

    /// <summary>The first order. It is answered last, with the run's folder.</summary>
    /// <param name="Scenario">For a session, only its layout counts.</param>
    /// <param name="Options">Without a watcher, which only the worker can name.</param>
    public sealed record Job(SourceFile Scenario, RunOptions Options) : WorkerOrder
    {
        /// <summary>The file that the scenario names; null if it names none.</summary>
        public SourceFile? Topology { get; init; }

        /// <summary>Null if the scenario takes its own steps.</summary>
        public SessionFaults? Session { get; init; }

        /// <summary>Of a session.</summary>
        public LoadTopic Load { get; init; }
    }

    /// <summary>Is answered with <see cref="SessionAddresses"/>, once the cluster is ready.</summary>
    public sealed record Locate : WorkerOrder;

    /// <summary>Is answered with <see cref="ConnectionAddresses"/>.</summary>
    public sealed record Connect : WorkerOrder;

    /// <summary>Is answered with whether a fault holds, and yet nothing keeps a test's producer from writing.</summary>
    /// <param name="Step">Of the fault that is about to be undone; null for all.</param>
    public sealed record AwaitFailover(int? Step) : WorkerOrder;

    /// <summary>Is answered with the time of the run.</summary>
    public sealed record ReadClock : WorkerOrder;

    /// <summary>Is answered with a <see cref="ClusterSnapshot"/>. The rest get a <see cref="StepAnswer"/>.</summary>
    public sealed record Snapshot : WorkerOrder;

    public sealed record BeginTest : WorkerOrder;

    public sealed record Take(string Yaml) : WorkerOrder;

    public sealed record Undo(int Step, bool IsAtOnce) : WorkerOrder;

    public sealed record WaitFor(string Yaml) : WorkerOrder;

    public sealed record WaitForGroup(Condition.GroupSize Size, TimeSpan Within) : WorkerOrder;

    /// <summary>The step of its answer is the number of the cut.</summary>
    public sealed record Cut(int Connection) : WorkerOrder;

    public sealed record Heal(int Number) : WorkerOrder;

    /// <summary>The first half of a reset. Sends that waited for an undo get their acknowledgements meanwhile.</summary>
    public sealed record Recover : WorkerOrder;

    public sealed record RecordTracked(IReadOnlyList<TrackedSends> Sends, TrackedReadBack Found) : WorkerOrder;

    public sealed record Reset : WorkerOrder;

    public sealed record End(bool WantsVerdict) : WorkerOrder;
}

/// <summary>Where a session's cluster is. <see cref="TestCluster"/> explains each.</summary>
internal sealed record SessionAddresses(
    string Folder,
    string Bootstrap,
    string ZooKeeper,
    string Network,
    string NetworkBootstrap,
    string NetworkZooKeeper,
    IReadOnlyDictionary<string, string> Security,
    FencePlan Fence);
