using System.Text.RegularExpressions;

namespace KafkaChaos.Tool;

/// <summary>Holds the names of a team's options for Java against tables. It never runs them.</summary>
internal static class JavaChecks
{
    private const string Source = "seen with Java 17 and 25";

    /// <summary>Java 17 refuses these, and every other option of the collector CMS.</summary>
    public static IReadOnlyList<string> RefusedBy17 { get; } = Split(
        "UseConcMarkSweepGC UseParNewGC UseParallelOldGC ParGCCardsPerStrideChunk AggressiveOpts PermSize MaxPermSize "
        + "PrintGCDateStamps PrintGCTimeStamps PrintGCCause PrintGCApplicationStoppedTime PrintTenuringDistribution "
        + "PrintGCApplicationConcurrentTime PrintHeapAtGC PrintAdaptiveSizePolicy PrintReferenceGC PrintFLSStatistics "
        + "PrintPromotionFailure PrintSafepointStatistics UseGCLogFileRotation NumberOfGCLogFiles GCLogFileSize "
        + "UseCGroupMemoryLimitForHeap UseFastAccessorMethods UnlockCommercialFeatures UseSplitVerifier "
        + "ExplicitGCInvokesConcurrentAndUnloadsClasses TraceClassLoading "
        + "-d64 -Xincgc -Xconcgc -Xbootclasspath/p -Djava.ext.dirs -Djava.endorsed.dirs");

    public static IReadOnlyList<string> RefusedBy25 { get; } =
        Split("UseBiasedLocking ScavengeBeforeFullGC MaxRAMFraction MinRAMFraction InitialRAMFraction");

    public static IReadOnlyList<string> Accepted { get; } = Split(
        "UseG1GC UseZGC UseParallelGC UseSerialGC MaxGCPauseMillis InitiatingHeapOccupancyPercent G1HeapRegionSize "
        + "G1ReservePercent ExplicitGCInvokesConcurrent DisableExplicitGC MaxInlineLevel MetaspaceSize "
        + "MinMetaspaceFreeRatio MaxMetaspaceFreeRatio ParallelGCThreads ConcGCThreads ParallelRefProcEnabled "
        + "HeapDumpOnOutOfMemoryError HeapDumpPath ExitOnOutOfMemoryError CrashOnOutOfMemoryError OnOutOfMemoryError "
        + "MaxRAMPercentage MinRAMPercentage InitialRAMPercentage MaxDirectMemorySize AlwaysPreTouch UseCompressedOops "
        + "UseStringDeduplication UnlockExperimentalVMOptions UnlockDiagnosticVMOptions PrintGC PrintGCDetails NewSize "
        + "MaxNewSize NewRatio SurvivorRatio ActiveProcessorCount ErrorFile PerfDisableSharedMem MaxMetaspaceSize");

    public static IEnumerable<UpgradeObstacle> OfKafka(Topology topology, string to) =>
        Of(topology, FactNames.JavaOption, ProjectVersion.Name(NodeKind.Kafka, to), VersionRule.NoZooKeeper.Holds(to));

    public static IEnumerable<UpgradeObstacle> OfZooKeeper(Topology topology, string to) =>
        Of(topology, FactNames.ZooKeeperJavaOption, ProjectVersion.Name(NodeKind.ZooKeeper, to), needs17: false);

    private static IEnumerable<UpgradeObstacle> Of(Topology topology, string fact, string release, bool needs17)
    {
        var options = (topology.Original?.FactsOf(fact) ?? []).Where(option => !IsAccepted(NameOf(option)));
        foreach (var alike in options.GroupBy(option => RefusingJava(NameOf(option))))
        {
            var names = Names.And(alike.Select(option => option.Value!));
            UpgradeObstacle obstacle = alike.Key switch
            {
                null => new(
                    UpgradeUrgency.Check,
                    $"These options for Java were not judged: {names}.",
                    $"Run java -version with them, on the Java that {release} will have.",
                    "the import"),
                17 when needs17 => new(
                    UpgradeUrgency.MustChange,
                    $"{release} needs Java 17 or later, which doesn't start with {names}.",
                    "Remove such options. Java's default collector is G1, and -Xlog:gc* logs it.",
                    Source),
                var java => new(
                    UpgradeUrgency.Unknown,
                    $"Java {java} doesn't start with {names}, and {release} may come with a newer Java than yours.",
                    "Remove such options. If you keep your Java, remove them from facts in the imported topology.",
                    Source),
            };
            yield return obstacle.At(alike);
        }
    }

    private static int? RefusingJava(string name) =>
        RefusedBy17.Contains(name) || name.Contains("CMS", StringComparison.Ordinal) ? 17
        : RefusedBy25.Contains(name) ? 25
        : null;

    // Java takes any system property that it doesn't read itself.
    private static bool IsAccepted(string name) =>
        Accepted.Contains(name) || (name is "" or ['-', 'D', ..] && RefusingJava(name) is null);

    private static string NameOf(StatedSetting option) => Prefix.Replace(option.Value ?? "", "");

    private static string[] Split(string names) => names.Split(' ');

    private static Regex Prefix => field ??= new("^-XX:[+-]?");
}
