using System.Text.RegularExpressions;
using KafkaChaos.Model;

namespace KafkaChaos.Scenarios;

/// <summary>Collects what is wrong, so that all of it is shown at once.</summary>
internal sealed class Problems
{
    private const int MostErrorsKept = 200;

    private readonly List<Problem> found = [];
    private readonly HashSet<Problem> keptErrors = new(new SameText());

    private readonly List<IEnumerable<string>> withheld = [];

    private int leftOut;

    internal bool HasErrors => Errors > 0;

    internal int Errors { get; private set; }

    /// <summary>Whether a key, or one below it, has an error.</summary>
    internal bool HasErrorsBelow(string key) =>
        found.Any(problem => problem.Severity == Severity.Error && (problem.Key == key || problem.Key.StartsWith(key + '.', StringComparison.Ordinal)));

    /// <summary>In the order of the files and the places in them.</summary>
    internal IReadOnlyList<Problem> InOrder()
    {
        var files = found.Select(problem => problem.File).Distinct().ToList();
        var privateTexts = found.Count == 0 ? [] : withheld.SelectMany(texts => texts).ToHashSet();
        var kept = found.Distinct(new SameText()).Select(problem => Without(privateTexts, problem))
            .OrderBy(problem => files.IndexOf(problem.File)).ThenBy(problem => problem.Line).ThenBy(problem => problem.Column)
            .ToList();
        if (leftOut > 0)
        {
            var rest = Plurals.Count(leftOut, "more error");
            kept.Add(Problem.Of(files[^1], $"and {rest}; correct the first ones, and try again"));
        }

        return kept;
    }

    /// <summary>No problem shows these texts. They are listed only if there is a problem.</summary>
    internal void Withhold(IEnumerable<string> texts) => withheld.Add(texts);

    internal void Add(Problem problem)
    {
        if (problem.Severity != Severity.Error || KeepsError(problem))
        {
            found.Add(problem);
        }
    }

    internal void Error(Position at, string key, string message, string? given = null, IEnumerable<string>? allowed = null) =>
        Add(new Problem(at.File, at.Line, at.Column, key, message, given, allowed as IReadOnlyList<string> ?? [.. allowed ?? []]));

    /// <summary>An error with the word that was probably meant.</summary>
    internal void Misspelled(Position at, string key, string message, string given, string? meant) =>
        Add(new Problem(at.File, at.Line, at.Column, key, message, given, []) { Meant = meant });

    internal void Warning(Position at, string key, string message) =>
        found.Add(new Problem(at.File, at.Line, at.Column, key, message, null, [], Severity.Warning));

    private bool KeepsError(Problem error)
    {
        Errors++;
        if (keptErrors.Count < MostErrorsKept)
        {
            keptErrors.Add(error);
            return true;
        }

        leftOut += keptErrors.Contains(error) ? 0 : 1;
        return false;
    }

    // Where the key itself is the error, it is what was given.
    private static Problem Without(HashSet<string> privateTexts, Problem problem)
    {
        var lastKey = problem.Key[(problem.Key.LastIndexOf('.') + 1)..];
        var isRestOfValue = lastKey.Length > 0 && privateTexts.Contains($",{lastKey}");
        var key = isRestOfValue ? problem.Key[..^lastKey.Length] + ".." : AfterName.Replace(problem.Key, "$1...");
        var isShown = problem.Given is { } given && !privateTexts.Contains(given)
            && (key == problem.Key || !problem.Key.EndsWith(given, StringComparison.Ordinal));
        return problem with
        {
            Key = key,
            Given = isShown ? KnownSecrets.HideOwn(AfterName.Replace(Harmless.WithoutLogins(problem.Given!), "$1...")) : null,
        };
    }

    // A line such as NAME=VALUE is one word to YAML, and so becomes a key.
    private static Regex AfterName => field ??= new(
        @"(=|[^\w.\[\]-](?<=\b(env|headers|settings|faults)\.[\w.-]*.)).+", RegexOptions.Singleline);

    // A part that an alias repeats would report the same mistake at the same place each time it is read.
    private sealed class SameText : IEqualityComparer<Problem>
    {
        public bool Equals(Problem? x, Problem? y) => Identity(x!) == Identity(y!);

        public int GetHashCode(Problem problem) => Identity(problem).GetHashCode();

        private static (string, int, int, string, string, string?) Identity(Problem problem) =>
            (problem.File, problem.Line, problem.Column, problem.Key[(problem.Key.LastIndexOf('.') + 1)..], problem.Message, problem.Given);
    }
}
