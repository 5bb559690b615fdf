using System.Globalization;

namespace KafkaChaos.ClusterTests;

/// <summary>One way to be a service, with or without a bug, and the failure that is meant for it.</summary>
internal sealed record ServiceVariant(
    string Bug, string Failure, string? Check,
    double CommitSeconds, string Key, bool IsHttp, bool HasDatabase, double SecondsPerInput)
{
    private const string Killed = "killed-in-outage";
    private const string Starts = "starts-in-outage";
    private const string CoordinatorDies = "coordinator-dies";
    private const string LongOutage = "long-outage";

    private static readonly double[] CommitIntervals = [0.2, 1, 5, 15, 30, 60];
    private static readonly double[] Speeds = [0, 0, 0.1, 0.5];
    private static readonly string[] Keys = ["none", "constant", "id"];

    public bool WaitsForEachWrite { get; init; }

    public int Records { get; init; } = 1;

    /// <summary>Zero for never. Then it exits, unless its bug is to skip the input.</summary>
    public int GivesUpSeconds { get; init; }

    public bool FiltersRarely { get; init; }

    /// <summary>Whether another container reads the same input, in a group of its own.</summary>
    public bool HasNeighbor { get; init; }

    /// <summary>Nobody can tell a few lost inputs from filtered ones, so a filter may leave the verdict open.</summary>
    public int[] ExitCodes => [Check is null ? 0 : 1, .. FiltersRarely && Check is null or "service-lost" ? [2] : Array.Empty<int>()];

    public string Options => string.Create(
        CultureInfo.InvariantCulture,
        $"{(IsHttp ? PlantedService.Requests : PlantedService.Records)} --env BUG={Bug} --env PARTITION_BY={Key} "
        + $"--env COMMIT_SECONDS={CommitSeconds} --env SECONDS_PER_INPUT={SecondsPerInput} --env WAITS={WaitsForEachWrite} "
        + $"--env RECORDS={Records} --env GIVES_UP_SECONDS={GivesUpSeconds} --env FILTERS={FiltersRarely} --outage 45s");

    /// <summary>A loss is certain only after the pause limit, so a shorter one saves time.</summary>
    public IEnumerable<string> Arguments =>
    [
        .. HasNeighbor ? PlantedService.Neighbor : [],
        .. HasDatabase ? PlantedService.Database : ["--output", "shipped"],
        .. Check is null ? Array.Empty<string>() : ["--pause-at-most", "30s"],
        .. Bug == "blocks" ? ["--answers-within", "10s"] : Array.Empty<string>(),
    ];

    /// <summary>Every other one has a bug.</summary>
    public static ServiceVariant Draw(int seed, int index)
    {
        var random = new Random(seed);
        return Enumerable.Range(0, index + 1).Select(number => Draw(random, hasBug: number % 2 == 0)).ToList()[index];
    }

    private static ServiceVariant Draw(Random random, bool hasBug)
    {
        var (isHttp, hasDatabase) = (random.Next(3) == 0, random.Next(3) == 0);
        var (bug, failure, check) = Pick(BugsOf(isHttp, hasDatabase));
        var (commit, key, speed) = (Pick(CommitIntervals), Pick(Keys), Pick(Speeds));
        var isRelay = !isHttp && !hasDatabase;
        return new(hasBug ? bug : "none", failure, hasBug ? check : null, commit, key, isHttp, hasDatabase, speed)
        {
            WaitsForEachWrite = !isHttp && random.Next(2) == 0,
            Records = isRelay ? random.Next(bug == "finishes-later" ? 2 : 1, 4) : 1,
            GivesUpSeconds = failure == LongOutage ? Pick([5, 15, 30]) : 0,
            FiltersRarely = !isHttp && random.Next(4) == 0,
            HasNeighbor = !isHttp && random.Next(3) == 0,
        };

        T Pick<T>(IReadOnlyList<T> items) => items[random.Next(items.Count)];
    }

    // A loss is the worst bug to miss, so those are drawn more often.
    private static List<(string Bug, string Failure, string Check)> BugsOf(bool isHttp, bool hasDatabase)
    {
        var commitsEarly = ("commits-early", Killed, "service-lost");
        var answersEarly = ("answers-early", Killed, "service-lost");
        var needsKafka = ("needs-kafka", Starts, "service-exits");
        var blocks = ("blocks", Starts, "service-answers");
        var skips = ("skips", LongOutage, "service-lost");
        var finishesLater = ("finishes-later", Killed, "service-lost");
        List<(string, string, string)> ofConsumers =
        [
            commitsEarly, commitsEarly, commitsEarly, needsKafka,
            ("consumer-dies", CoordinatorDies, "service-progress"), ("commits-stop", CoordinatorDies, "service-commits"),
        ];
        return (isHttp, hasDatabase) switch
        {
            (true, true) => [answersEarly, answersEarly, commitsEarly, commitsEarly, blocks, needsKafka],
            (true, false) => [answersEarly, answersEarly, blocks, needsKafka],
            (false, true) => ofConsumers,
            (false, false) => [.. ofConsumers, skips, skips, skips, finishesLater, finishesLater],
        };
    }
}
