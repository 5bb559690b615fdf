using System.Xml;
using System.Xml.Linq;
using KafkaChaos.Checking;
using KafkaChaos.Histories;

namespace KafkaChaos.Tool;

/// <summary>What a batch keeps beside its runs.</summary>
/// <param name="runs">The folder that keeps runs.</param>
/// <param name="say">Told what a user should know.</param>
internal sealed class BatchFolder(string runs, Action<string> say)
{
    public const string NoResult = "The suite has not started, or ended before it had a result.";
    public const string SeeTheLog = "The log of its job says why.";

    /// <summary>Every run for CI systems.</summary>
    public string JUnit { get; } = Path.Combine(runs, "junit.xml");

    /// <summary>The last nights as a page.</summary>
    public string Page { get; } = Path.Combine(runs, "suite.html");

    /// <summary>The same for the next night.</summary>
    public string Nights { get; } = Path.Combine(runs, "suite.json");

    /// <summary>The comparison of layouts.</summary>
    public string Spread { get; } = Path.Combine(runs, "spread.html");

    /// <summary>The comparison of clients.</summary>
    public string Clients { get; } = Path.Combine(runs, "clients.html");

    /// <summary>The page of a rehearsal.</summary>
    public string PageOf(IRehearsal rehearsal) => Path.Combine(runs, $"{rehearsal.Name}.html");

    /// <summary>The nights of a suite so far. A file that can't be read has none, and <see cref="Keep"/> tells of it.</summary>
    public List<Night> NightsOf(string suite)
    {
        try
        {
            return NightFile.Read(Nights).Of(suite);
        }
        catch (Exception problem) when (problem is HistoryFormatException or IOException or UnauthorizedAccessException)
        {
            return [];
        }
    }

    /// <summary>Replaces what was kept of the batch. Called after each run, so that a machine that is taken away leaves what it did.</summary>
    /// <returns>The batch with what earlier nights add to it.</returns>
    public BatchResult Keep(BatchResult batch)
    {
        try
        {
            Directory.CreateDirectory(runs);
            WholeFile.Write(JUnit, JUnitReport.Of(batch, SharedReport()));
            var file = Read().With(Night.Of(batch, runs));
            WholeFile.Write(Nights, file.ToJson());
            var nights = file.Of(batch.Name).FindAll(night => night.Started <= batch.Started);
            var told = batch with { News = NightNews.Of(nights) };
            WholeFile.Write(Page, PageOf(told, nights));
            return told;
        }
        catch (Exception refused) when (refused is IOException or UnauthorizedAccessException)
        {
            // The runs are worth more than their summary.
            say($"the summary of the suite could not be written: {refused.Message}");
            return batch;
        }
    }

    /// <summary>Replaces the results of an earlier batch with "not started". The earlier nights stay.</summary>
    /// <param name="name">Of the batch, and of its command's own page; null for that of the last night.</param>
    /// <param name="shard">Null unless only this part of it runs.</param>
    public void KeepNotStarted(string? name, (int Number, int Count)? shard)
    {
        try
        {
            Directory.CreateDirectory(runs);
            SetAsideOthersResults();

            // Deleting works on a full disk, too.
            var ownPages = OwnPages(name);
            string[] ofShard = shard is var (number, count) ? [ShardFile.PathOf(number, count, runs)] : [];
            Array.ForEach([JUnit, Page, .. ownPages, .. ofShard], File.Delete);
            File.WriteAllText(JUnit, JUnitReport.Of(NotStarted(name)));

            // A shard's folder is copied over that of the merge, so its suite.json would replace all nights.
            var earlier = shard is null ? Read() : new NightFile([]);
            var batch = NotStarted(name ?? earlier.Nights.MaxBy(night => night.Started)?.Suite);
            var file = earlier.With(Night.Of(batch, runs));
            var page = PageOf(batch, file.Of(batch.Name));
            Array.ForEach([Page, .. ownPages], path => WholeFile.Write(path, page));
            if (earlier.Nights.Count > 0)
            {
                WholeFile.Write(Nights, file.ToJson());
            }
        }
        catch (Exception refused) when (refused is IOException or UnauthorizedAccessException or ArgumentException)
        {
            say($"the results of the last suite could not be replaced: {refused.Message}");
        }
    }

    // Each batch replaces the report when it starts. So what another has written since, it wrote while this one ran.
    private XElement SharedReport()
    {
        try
        {
            return XElement.Parse(File.ReadAllText(JUnit));
        }
        catch (Exception unreadable) when (unreadable is FileNotFoundException or XmlException)
        {
            return new("testsuites");
        }
    }

    private static BatchResult NotStarted(string? name)
    {
        var run = new BatchRun(1, BatchOutcome.NotStarted, new RunSummary(NoResult, SeeTheLog, null), TimeSpan.Zero, null);
        name ??= "suite";
        return new(name, DateTimeOffset.UtcNow, TimeSpan.Zero, [new BatchEntry(name, [run])], IsCancelled: false);
    }

    // They must neither pass for this suite's results nor be lost. A suite writes both files, and the page shows whose they are.
    private void SetAsideOthersResults()
    {
        var page = File.Exists(Page) ? File.ReadAllText(Page) : "";
        if (page.StartsWith("Not started.", StringComparison.Ordinal) || TeamFile.Page(Page).IsOurs(page))
        {
            return;
        }

        // A suite that starts at the same time may have written only its first file yet.
        foreach (var path in new[] { JUnit, Page }.Where(path => File.Exists(path) && !IsPlaceholder(path)))
        {
            var aside = $"{path}.old";
            while (Path.Exists(aside))
            {
                aside += ".old";
            }

            File.Move(path, aside);
            say($"{path} is not from a suite; it is now {aside}");
        }
    }

    private static bool IsPlaceholder(string path) => File.ReadAllText(path).Contains(SeeTheLog, StringComparison.Ordinal);

    // The folder may be one in which a team has its own page of that name.
    private string[] OwnPages(string? name) =>
        name is UpgradeBatch.Name or MoveBatch.Name or ClientBatch.Name or "spread"
        && Path.Combine(runs, $"{name}.html") is var page
        && File.Exists(page)
        && TeamFile.Page(page).IsOurs(File.ReadAllText(page))
            ? [page]
            : [];

    private string PageOf(BatchResult batch, List<Night> nights) =>
        SuitePage.Of(batch, nights, page => File.Exists(Path.Combine(runs, page)));

    private NightFile Read()
    {
        try
        {
            return NightFile.Read(Nights);
        }
        catch (HistoryFormatException strange)
        {
            var aside = $"{Nights}.unreadable";
            File.Move(Nights, aside, overwrite: true);
            say($"{strange.Message}; it is now {aside}, and the nights begin anew");
            return new NightFile([]);
        }
    }
}
