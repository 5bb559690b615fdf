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

    private static readonly double[] CommitIntervals = [0.2, 1, 5, 15, 30, 60];
    private static readonly double[] Speeds = [0, 0, 0.1, 0.5];
    private static readonly string[] Keys = ["none", "constant", "id"];

    public string Options => string.Create(
        CultureInfo.InvariantCulture,
        $"{(IsHttp ? PlantedService.Requests : PlantedService.Records)} --env BUG={Bug} --env PARTITION_BY={Key} "
        + $"--env COMMIT_SECONDS={CommitSeconds} --env SECONDS_PER_INPUT={SecondsPerInput}");

    /// <summary>A loss is certain only after the pause limit, so a shorter one saves time.</summary>
    public IEnumerable<string> Arguments =>
    [
        .. HasDatabase ? PlantedService.Database : ["--output", "shipped"],
        .. Check is null ? Array.Empty<string>() : ["--pause-at-most", "30s"],
    ];

    /// <summary>Every other one has a bug.</summary>
    public static ServiceVariant Draw(int seed, int index)
    {
        var random = new Random(seed);
        return Enumerable.Range(0, index + 1).Select(number => Draw(random, hasBug: number % 2 == 0)).ToList()[index];
    }

    private static ServiceVariant Draw(Random random, bool hasBug)
    {
        var (isHttp, hasDatabase) = (random.Next(2) == 0, random.Next(2) == 0);
        var (bug, failure, check) = Pick(BugsOf(isHttp, hasDatabase));
        var (commit, key, speed) = (Pick(CommitIntervals), Pick(Keys), Pick(Speeds));
        return new(hasBug ? bug : "none", failure, hasBug ? check : null, commit, key, isHttp, hasDatabase, speed);

        T Pick<T>(IReadOnlyList<T> items) => items[random.Next(items.Count)];
    }

    // A loss is the worst bug to miss, so those are drawn more often.
    private static List<(string Bug, string Failure, string Check)> BugsOf(bool isHttp, bool hasDatabase)
    {
        var commitsEarly = ("commits-early", Killed, "service-lost");
        var answersEarly = ("answers-early", Killed, "service-lost");
        var needsKafka = ("needs-kafka", Starts, "service-exits");
        var blocks = ("blocks", Starts, "service-answers");
        return (isHttp, hasDatabase) switch
        {
            (true, true) => [answersEarly, answersEarly, commitsEarly, commitsEarly, blocks, needsKafka],
            (true, false) => [answersEarly, answersEarly, blocks, needsKafka],
            _ =>
            [
                commitsEarly, commitsEarly, commitsEarly, needsKafka,
                ("consumer-dies", CoordinatorDies, "service-progress"), ("commits-stop", CoordinatorDies, "service-commits"),
            ],
        };
    }
}
