using System.Text;
using System.Text.RegularExpressions;
using KafkaChaos.Model;

namespace KafkaChaos.Extensions.Services;

/// <summary>Decides from the lines of a log which inputs have arrived.</summary>
/// <remarks>
/// A service may name an input when it gets it, when it fails, and when it is done. So the warm-up shows what is logged of
/// an input that is done: how many lines, and with which words. A later input must have as much.
/// </remarks>
internal sealed class LogMentions(InputIds ids)
{
    private readonly Dictionary<int, Mentions> _inputs = [];
    private readonly Lock _lock = new();

    // It is null during the warm-up, in which any line will do.
    private Mentions? _usual;

    /// <summary>The last line that named an input and was an error; null if there was none.</summary>
    public string? LastError { get; private set; }

    /// <returns>The inputs that have arrived with this line.</returns>
    public List<int> Add(string line)
    {
        var named = new HashSet<int>();
        ids.Find(Encoding.UTF8.GetBytes(line), named);
        if (named.Count == 0)
        {
            return [];
        }

        // An error may repeat all the usual words, and a service that rejects every input must not pass its warm-up.
        if (Error.IsMatch(line))
        {
            LastError = line;
            return [];
        }

        var words = StableWords.In(line).ToList();
        lock (_lock)
        {
            return [.. named.Where(number => ArrivesWith(number, words))];
        }
    }

    /// <summary>Ends the warm-up.</summary>
    /// <param name="row">So many inputs in a row show how many lines are usual. The first ones may have had fewer.</param>
    public void Settle(int row)
    {
        lock (_lock)
        {
            var ofRows = _inputs.Keys.Select(first => Enumerable.Range(first, row).Min(LinesOf));
            var lines = ofRows.Append(1).Max();
            var complete = _inputs.Values.Where(input => input.Lines >= lines).Select(input => input.Words).ToList();
            var common = complete.Take(1).SelectMany(words => words).Where(word => complete.TrueForAll(words => words.Contains(word)));
            _usual = new() { Lines = lines, Words = [.. common] };
        }

        int LinesOf(int number) => _inputs.GetValueOrDefault(number)?.Lines ?? 0;
    }

    /// <summary>How often an input has arrived.</summary>
    public int TimesOf(int number)
    {
        lock (_lock)
        {
            var input = _inputs.GetValueOrDefault(number);
            return input is { HasArrived: true } ? Math.Max(1, input.Lines / (_usual?.Lines ?? 1)) : 0;
        }
    }

    private bool ArrivesWith(int number, List<string> words)
    {
        _inputs.TryAdd(number, new());
        var input = _inputs[number];
        input.Lines++;
        if (_usual is null || !input.HasArrived)
        {
            input.Words.UnionWith(words);
        }

        var arrives = !input.HasArrived && (_usual is null || (input.Lines >= _usual.Lines && input.Words.IsSupersetOf(_usual.Words)));
        input.HasArrived |= arrives;

        // A long run has too many inputs to keep their words.
        input.Words = arrives && _usual is not null ? [] : input.Words;
        return arrives;
    }

    // Structured logs have such a word in every line, with an empty value.
    private static Regex Error => field ??= new(
        """(error|exception|\b(err|wrn|fatal|severe|critical|warn(ing)?|fail(ed|ure)?|could not|cannot|unable to|dropp(ed|ing)))\b"""
            + """(?!"?\s*[:=]\s*(null|<?nil|none|false|""))|"level":\s?[456]0\b|^[EWF]\d{4}\s""",
        RegexOptions.IgnoreCase);

    /// <summary>What the lines about one input add up to.</summary>
    private sealed class Mentions
    {
        public int Lines { get; set; }

        public HashSet<string> Words { get; set; } = [];

        public bool HasArrived { get; set; }
    }
}
