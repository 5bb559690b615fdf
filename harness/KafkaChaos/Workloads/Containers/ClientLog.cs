using System.Globalization;
using KafkaChaos.Model;

namespace KafkaChaos.Workloads;

/// <summary>Keeps what a client prints besides its records: in a file, and the last lines for a result.</summary>
internal sealed class ClientLog : IDisposable
{
    /// <summary>A client that prints more has flooded its output.</summary>
    public const int MaxMebibytes = 32;

    private const int MaxLastLines = 3;
    private const int MaxLineLength = 300;

    // What each line costs besides its text, so that empty ones count, too.
    private const int StampLength = 30;

    // Stack frames of Java, Node.js and Python, and what Java's loggers say of themselves.
    private static readonly string[] Noise = ["at ", "... ", "File \"", "^", "log4j:WARN", "SLF4J", "Node.js v"];

    private readonly StreamWriter _file;
    private readonly KnownSecrets _secrets;
    private readonly LogFilter _filter;
    private readonly Queue<string> _last = [];
    private long _length;

    /// <param name="folder">The run's folder of logs.</param>
    /// <param name="client">Names the file.</param>
    /// <param name="secrets">They are hidden in all lines.</param>
    public ClientLog(string folder, string client, KnownSecrets secrets)
    {
        (_secrets, _filter) = (secrets, new(secrets));
        var path = Path.Combine(folder, "clients", $"{client}.log");
        Directory.CreateDirectory(Path.GetDirectoryName(path)!);
        _file = new StreamWriter(path, append: true);
    }

    public bool IsFull => _length > MaxMebibytes * 1024L * 1024;

    /// <summary>Its last messages in a sentence, without a period.</summary>
    public string LastLines
    {
        get
        {
            lock (_last)
            {
                return _last.Count == 0 ? "It printed no message" : $"Its last lines: {string.Join(" | ", _last)}";
            }
        }
    }

    /// <param name="line">As printed.</param>
    /// <param name="isMessage">False for a report that was understood, which explains no failure.</param>
    public void Add(string line, bool isMessage)
    {
        _length += line.Length + StampLength;
        line = _filter.Hide(line);
        _file.WriteLine($"{DateTime.UtcNow.ToString("O", CultureInfo.InvariantCulture)} {line}");
        var text = line.Trim();
        if (!isMessage || text.Length == 0 || Noise.Any(start => text.StartsWith(start, StringComparison.Ordinal)))
        {
            return;
        }

        text = _secrets.HideInQuote(text);
        lock (_last)
        {
            _last.Enqueue(SafeText.Line(text.Length > MaxLineLength ? $"{text[..MaxLineLength]}..." : text));
            if (_last.Count > MaxLastLines)
            {
                _last.Dequeue();
            }
        }
    }

    public void Dispose() => _file.Dispose();
}
