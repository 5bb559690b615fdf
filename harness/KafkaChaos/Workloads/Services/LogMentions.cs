using System.Text;
using System.Text.RegularExpressions;
using KafkaChaos.Model;

namespace KafkaChaos.Workloads;

/// <summary>Decides from the lines of a log which inputs have arrived.</summary>
/// <remarks>
/// A service may name an input when it gets it, when it fails, and when it is done. So errors don't count, and an input
/// needs as many lines as those of the warm-up had.
/// </remarks>
internal sealed partial class LogMentions(InputIds ids)
{
    private readonly Dictionary<int, int> _lines = [];
    private readonly HashSet<int> _arrived = [];
    private readonly Lock _lock = new();
    private int _usual = 1;

    /// <summary>The last line that named an input and was an error; null if there was none.</summary>
    public string? LastError { get; private set; }

    /// <returns>The inputs that have arrived with this line.</returns>
    public List<int> Add(string line)
    {
        var named = new HashSet<int>();
        ids.Find(Encoding.UTF8.GetBytes(line), named);
        if (named.Count > 0 && Error().IsMatch(line))
        {
            LastError = line;
            return [];
        }

        lock (_lock)
        {
            foreach (var number in named)
            {
                _lines[number] = _lines.GetValueOrDefault(number) + 1;
            }

            return [.. named.Where(number => _lines[number] >= _usual && _arrived.Add(number))];
        }
    }

    /// <summary>Ends the warm-up. From now on, an input needs the most lines that each of some row of inputs has had.</summary>
    public void Settle(int row)
    {
        lock (_lock)
        {
            var ofRows = _lines.Keys.Select(first => Enumerable.Range(first, row).Min(number => _lines.GetValueOrDefault(number)));
            _usual = ofRows.Append(1).Max();
        }
    }

    /// <summary>How often an input has arrived.</summary>
    public int TimesOf(int number)
    {
        lock (_lock)
        {
            return _arrived.Contains(number) ? Math.Max(1, _lines[number] / _usual) : 0;
        }
    }

    // Structured logs have such a word in every line, with an empty value.
    [GeneratedRegex(
        """(error|exception|\b(fatal|warn(ing)?|fail(ed|ure)?|(could not|cannot|unable to)))\b(?!"?\s*[:=]\s*(null|<?nil|none|false|""))""",
        RegexOptions.IgnoreCase)]
    private static partial Regex Error();
}
