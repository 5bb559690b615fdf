using KafkaChaos.Histories;

namespace KafkaChaos.Tool;

/// <summary>What a batch keeps beside its runs.</summary>
/// <param name="runs">The folder that keeps runs.</param>
/// <param name="say">Told what a user should know.</param>
internal sealed class BatchFolder(string runs, Action<string> say)
{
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

    /// <summary>Replaces what was kept of the batch. Called after each run, so that a machine that is taken away leaves what it did.</summary>
    /// <returns>The batch with what earlier nights add to it.</returns>
    public BatchResult Keep(BatchResult batch)
    {
        try
        {
            Directory.CreateDirectory(runs);
            File.WriteAllText(JUnit, JUnitReport.Of(batch));
            var file = Read().With(Night.Of(batch, runs));
            WholeFile.Write(Nights, file.ToJson());
            var nights = file.Nights.Where(night => night.Suite == batch.Name).ToList();
            WholeFile.Write(Page, SuitePage.Of(nights, page => File.Exists(Path.Combine(runs, page))));
            return batch with { News = NightNews.Of(nights.FindAll(night => night.Started <= batch.Started)) };
        }
        catch (Exception refused) when (refused is IOException or UnauthorizedAccessException)
        {
            // The runs are worth more than their summary.
            say($"the summary of the batch could not be written: {refused.Message}");
            return batch;
        }
    }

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
