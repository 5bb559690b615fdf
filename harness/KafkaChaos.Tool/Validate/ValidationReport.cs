namespace KafkaChaos.Tool;

/// <summary>What <c>run</c> would do with some scenarios.</summary>
/// <param name="BatchFile">The file that names them; null if the command line does.</param>
/// <param name="Items">Each scenario as it would run, or with the reason why it would be skipped.</param>
internal sealed record RunForecast(string? BatchFile, IReadOnlyList<BatchItem> Items);

/// <summary>What <c>validate</c> prints to standard output. People get the problems on standard error.</summary>
internal sealed record ValidationReport(
    IReadOnlyList<(string Path, bool IsValid)> Files,
    IReadOnlyList<Problem> Problems,
    IReadOnlyList<string> Notes,
    IReadOnlyList<RunForecast> Forecasts)
{
    public bool IsValid => Errors == 0;

    private int Errors => Problems.Count(problem => problem.Severity == Severity.Error);

    public void Write(string format)
    {
        if (format == FormatOption.Json)
        {
            FormatOption.WriteJson(Json());
            return;
        }

        foreach (var line in Notes.Select(note => $"note: {note}").Concat(Forecasts.SelectMany(LinesOf)))
        {
            Console.Out.WriteLine(SafeText.Line(line));
        }

        var valid = Files.Count(file => file.IsValid);
        Console.Out.WriteLine($"{valid} of {Files.Count} files are valid; errors: {Errors}, warnings: {Problems.Count - Errors}");
    }

    private static IEnumerable<string> LinesOf(RunForecast forecast)
    {
        foreach (var item in forecast.Items.OrderBy(item => item.Skipped is not null))
        {
            yield return item.Skipped is { } reason ? $"will be skipped: {item.Name}: {reason}" : $"will run: {item.Name}";
        }

        var source = forecast.BatchFile is { } file ? $"{file}: " : "";
        yield return $"{source}{forecast.Items.Count(item => item.Skipped is null)} of {forecast.Items.Count} scenarios will run";
    }

    private ValidationJson Json() => new(
        IsValid,
        Files.Select(file => new ValidationJson.FileEntry(file.Path, file.IsValid)),
        Problems.Select(problem => new ValidationJson.ProblemEntry(
            problem.File, problem.Line, problem.Column, problem.Key, problem.Severity, problem.Message, problem.Given,
            problem.DidYouMean, problem.Allowed)),
        Notes,
        Forecasts.SelectMany(
            forecast => forecast.Items,
            (forecast, item) => new ValidationJson.ScenarioEntry(item.Name, forecast.BatchFile, item.Skipped)));
}
