using System.Globalization;

namespace KafkaChaos.Tool.Explore;

/// <summary>Runs random scenarios on a layout one after the other, and looks for the smallest that shows each find.</summary>
/// <param name="layout">On which they run.</param>
/// <param name="maker">Makes them.</param>
/// <param name="log">Keeps what was tried.</param>
/// <param name="folder">Gets the scenarios.</param>
/// <param name="run">Runs a scenario file to its end, whatever happens.</param>
/// <param name="say">Tells the user a line.</param>
internal sealed class Exploration(Layout layout, IdeaMaker maker, ExplorationLog log, string folder, Func<string, CancellationToken, Task<Attempt>> run, Action<string> say)
{
    // Of the smallest scenario, to tell how often it shows the find.
    private const int Confirmations = 2;

    // A machine that can't run one scenario can't run the next, either.
    private const int MostRefused = 2;

    private int _refused;

    /// <summary>The first to run; null for one that tries what is new, as all others do.</summary>
    public Idea? First { get; init; }

    /// <summary>Why it ended before its time; null where it did not.</summary>
    public string? Stopped { get; private set; }

    /// <param name="isOver">Whether the time is up: what runs then runs to its end, and no other begins.</param>
    /// <param name="token">Ends it with what was found.</param>
    public async Task ExecuteAsync(Func<bool> isOver, CancellationToken token)
    {
        for (var first = First; MayRun(); first = null)
        {
            var idea = first ?? maker.Next(log.Next, log.Tried);
            say($"seed {idea.Seed}: {idea.Told}");
            var tried = await RunAsync(idea, string.Create(CultureInfo.InvariantCulture, $"seed-{idea.Seed}"), token);
            if (tried.Attempt.Audit?.Gap is { } gap)
            {
                say($"  gap of KafkaChaos: {gap}");
                tried = tried with { IsKept = true };
            }

            if (tried.Attempt.Find is null)
            {
                Forget(tried);
                if (token.IsCancellationRequested)
                {
                    return;
                }
            }

            IReadOnlyList<FoundScenario> finds = tried.Attempt.Find is null ? [] : await ShrinkAllAsync(tried, MayRun, token);
            log.Add(new(idea.Seed, [.. idea.Cells.Distinct()], tried.Attempt.Code, finds is [var own, ..] ? own : null)
            {
                Audit = tried.Attempt.Audit,
            });
            foreach (var other in finds.Skip(1))
            {
                log.Add(new(idea.Seed, [], tried.Attempt.Code, other));
            }
        }

        bool MayRun() => !isOver() && !token.IsCancellationRequested && Stopped is null;
    }

    /// <returns>The smallest scenario that shows the find, and then the smallest for each other kind of find that showed on the way.</returns>
    private async Task<IReadOnlyList<FoundScenario>> ShrinkAllAsync(Tried first, Func<bool> mayRun, CancellationToken token)
    {
        var (finds, shrunk) = (new List<Tried> { first }, new List<FoundScenario>());
        while (shrunk.Count < finds.Count)
        {
            shrunk.Add(await ShrinkAsync(finds[shrunk.Count], KeepIfNew, mayRun, token));
        }

        return shrunk;

        void KeepIfNew(Tried tried)
        {
            if (tried.Kind is null || finds.Exists(find => find.Kind == tried.Kind))
            {
                Forget(tried);
            }
            else
            {
                finds.Add(tried);
            }
        }
    }

    private async Task<FoundScenario> ShrinkAsync(Tried found, Action<Tried> setAside, Func<bool> mayRun, CancellationToken token)
    {
        say($"found: {found.Attempt.Find!.Told}");
        var (smallest, vain) = (found, new HashSet<string>());
        for (var (number, next) = (1, Smaller.Of(found.Idea).GetEnumerator()); mayRun() && next.MoveNext(); number++)
        {
            // Faults that were not enough are not tried again with other settings: each run takes a minute.
            if (next.Current.Objection(layout) is not null || (next.Current.Told != smallest.Idea.Told && !vain.Add(next.Current.Told)))
            {
                continue;
            }

            say($"does it need less? {next.Current.Told}");
            var smaller = await RunAsync(next.Current, string.Create(CultureInfo.InvariantCulture, $"{found.Name}-smaller-{number}"), token);
            if (smaller.Kind == found.Kind)
            {
                Forget(smallest);
                (smallest, next) = (smaller, Smaller.Of(smaller.Idea).GetEnumerator());
            }
            else
            {
                setAside(smaller);
            }
        }

        var (shown, runs) = (1, 1);
        for (var more = 1; more <= Confirmations && mayRun(); more++)
        {
            var again = await RunAsync(smallest.Idea, string.Create(CultureInfo.InvariantCulture, $"{smallest.Name}-again-{more}"), token);

            // One in doubt doesn't tell how often it shows.
            runs += again.Attempt is { Code: ExitCode.Passed or ExitCode.Failed } or { Find: not null } ? 1 : 0;
            shown += again.Kind == found.Kind ? 1 : 0;
            setAside(again);
        }

        return smallest.Found(shown, runs);
    }

    private async Task<Tried> RunAsync(Idea idea, string stem, CancellationToken token)
    {
        // A seed that runs again must not replace, and then delete, the scenario that was kept of it.
        var name = FreeName.Of(stem, "-", free => !Path.Exists(PathOf(free)));
        await StoreAsync(idea.Read(layout, name), name);
        var attempt = await run(PathOf(name), token);
        say(string.Create(CultureInfo.InvariantCulture, $"  {Word(attempt)} after {Durations.WholeSeconds(attempt.Took)}{(attempt.Code is ExitCode.Inconclusive or ExitCode.Environment ? $": {attempt.Said}" : "")}"));
        _refused = attempt.Code == ExitCode.Environment ? _refused + 1 : 0;
        Stopped = attempt.Left is { } left ? $"{left} Run {ToolName.Here} clean before you go on."
            : _refused == MostRefused ? $"This machine can't go on: {attempt.Said}"
            : null;
        return new(idea, name, attempt);
    }

    // The file gets variables in place of secrets, and the process that runs it inherits their values.
    private Task StoreAsync(ReadResult scenario, string name)
    {
        var redacted = new StoredScenario(scenario.Secrets);
        var text = redacted.Of(scenario.Text);
        foreach (var variable in VariableReferences.In(string.Join(' ', [text, .. redacted.Needed.Values])))
        {
            var value = redacted.Needed.TryGetValue(variable, out var leftOut)
                ? VariableReferences.Expand(leftOut, VariableReferences.IsOwn)
                : UserEnvironment.Variable(variable);
            Environment.SetEnvironmentVariable(variable, value);
        }

        return File.WriteAllTextAsync(PathOf(name), text, CancellationToken.None);
    }

    // A night has hundreds of runs, and their scenarios can be made again from their seeds.
    private void Forget(Tried tried)
    {
        if (tried.IsKept)
        {
            return;
        }

        // People interrupt a run that seems stuck, and then want to know why it was.
        if (tried.Attempt is { Code: ExitCode.Cancelled, Folder: { } interrupted })
        {
            say($"The interrupted run is kept in {interrupted}, and its scenario in {PathOf(tried.Name)}.");
            return;
        }

        File.Delete(PathOf(tried.Name));
        if (tried.Attempt.Folder is { } made && Directory.Exists(made))
        {
            Directory.Delete(made, recursive: true);
        }
    }

    private static string Word(Attempt attempt) => attempt switch
    {
        { Find: { } find } => $"found ({find.Kind})",
        { Code: ExitCode.Passed } => "passed",
        { Code: ExitCode.Failed } => "lost records, as predicted,",
        { Code: ExitCode.Inconclusive } => "inconclusive",
        { Code: ExitCode.Cancelled } => "cancelled",
        _ => "did not run",
    };

    private string PathOf(string name) => Path.Combine(folder, $"{name}.yaml");

    /// <summary>A scenario, the name of its file, and what became of its run.</summary>
    private sealed record Tried(Idea Idea, string Name, Attempt Attempt)
    {
        /// <summary>Whether its files stay even if a smaller scenario takes its place.</summary>
        public bool IsKept { get; init; }

        public string? Kind => Attempt.Find?.Kind;

        public FoundScenario Found(int shown, int runs) => new(Attempt.Find!.Kind, Attempt.Find.Told, $"{Name}.yaml", Idea.Steps, shown, runs, Attempt.Folder);
    }
}
