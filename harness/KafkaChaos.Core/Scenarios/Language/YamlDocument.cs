using System.Text;
using YamlDotNet.Core;
using YamlDotNet.Core.Events;

namespace KafkaChaos.Scenarios;

/// <summary>Parses YAML into parts with places, within limits that no honest file reaches.</summary>
internal sealed class YamlDocument
{
    private const int MostParts = 2_000_000;
    private const int MostCharactersOfRepeatedPart = 100;

    // An import writes far more than this for each part, so its topology is read however many settings it lists.
    private const int LeastCharactersOfPart = 6;

    private readonly int deepestNesting;
    private readonly int mostWritten;
    private readonly int mostRepeated;
    private readonly Dictionary<string, (YamlNode Node, long Characters)> anchored = [];
    private readonly Stack<Position> openBrackets = [];
    private readonly string file;
    private readonly Parser parser;
    private readonly Problems problems;
    private readonly Scanner scanner;

    // Other programs' files have several documents, tags and deep resources, and repeat keys.
    private readonly bool isForeign;

    private int written;
    private int repeated;
    private long characters;
    private long repeatedCharacters;

    private YamlDocument(string text, string file, Problems problems, bool isForeign)
    {
        this.isForeign = isForeign;
        (deepestNesting, mostRepeated) = isForeign ? (200, MostParts) : (32, 200_000);
        mostWritten = isForeign ? MostParts : Math.Max(MostParts, text.Length / LeastCharactersOfPart);
        this.file = file;
        this.problems = problems;
        scanner = new Scanner(new StringReader(text));
        parser = new Parser(scanner);
    }

    /// <summary>The document's root, or null where no document can be made out; then a problem says why.</summary>
    internal static YamlNode? Parse(string text, string file, Problems problems) => Parse(text, file, problems, document => document.Root(), isForeign: false);

    /// <summary>All documents of a file that another program reads; empty where none can be made out, and then a problem says why.</summary>
    internal static IReadOnlyList<YamlNode> ParseForeign(string text, string file, Problems problems) => Parse(text, file, problems, document => document.Roots(), isForeign: true) ?? [];

    /// <summary>A well-formed text without its comments. All else stays in its line and column.</summary>
    internal static string WithoutComments(string text)
    {
        var (scanner, kept, at) = (new Scanner(new StringReader(text), skipComments: false), new StringBuilder(), 0);
        while (scanner.MoveNext())
        {
            if (scanner.Current is YamlDotNet.Core.Tokens.Comment comment)
            {
                kept.Append(text.AsSpan(at..(int)comment.Start.Index).TrimEnd(" \t"));
                at = (int)comment.End.Index;
            }
        }

        return kept.Append(text.AsSpan(at)).ToString();
    }

    private static T? Parse<T>(string text, string file, Problems problems, Func<YamlDocument, T> read, bool isForeign)
        where T : class
    {
        if (FirstUnprintable(text) is { } index)
        {
            var before = text.AsSpan(0, index);
            var at = new Position(file, before.Count('\n') + 1, index - before.LastIndexOf('\n'));
            problems.Error(at, "", "a character that is not text; remove it", $"U+{(int)text[index]:X4}");
            return null;
        }

        if (PastedText.Mistake(text, file) is var (place, mistake))
        {
            problems.Error(place, "", mistake);
            return null;
        }

        var document = new YamlDocument(text, file, problems, isForeign);
        try
        {
            return read(document);
        }
        catch (UnreadableYamlException refused)
        {
            problems.Error(refused.At, "", refused.Message);
        }
        catch (YamlException broken)
        {
            // Some errors come with the beginning of the whole document: where the scanner stands is nearer.
            var mark = broken.Start.Index == 0 ? document.scanner.CurrentPosition : broken.Start;
            problems.Error(
                Place(file, mark), "", PastedText.HasTab(text, (int)mark.Line) ? "this line is indented with a tab; YAML takes spaces only" : $"not YAML: {Lower(broken.Message)}{document.Unclosed()}");
        }
        catch (Exception surprise) when (surprise is InvalidOperationException or ArgumentException or ArithmeticException or FormatException or IndexOutOfRangeException)
        {
            // YamlDotNet 18.1.0 answers some malformed text so, for instance a bracket that is never closed.
            problems.Error(Place(file, document.scanner.CurrentPosition), "", $"not YAML: the parser gave up here{document.Unclosed()}");
        }

        return null;
    }

    // YAML's printable characters. YamlDotNet would take a NUL for the end of the text and drop the rest without a word.
    private static int? FirstUnprintable(string text)
    {
        for (var i = 0; i < text.Length; i++)
        {
            var pair = char.IsHighSurrogate(text[i]) && i + 1 < text.Length && char.IsLowSurrogate(text[i + 1]);
            if (pair)
            {
                i++;
            }
            else if ((char.IsControl(text[i]) && text[i] is not ('\t' or '\n' or '\r' or '\u0085')) || char.IsSurrogate(text[i]) || text[i] >= '\uFFFE')
            {
                return i;
            }
        }

        return null;
    }

    // The outermost: the parser looks ahead, so inner brackets may be open here although they are closed in the file.
    private string Unclosed() =>
        openBrackets.Count > 0 ? $"; the bracket in line {openBrackets.Last().Line}, column {openBrackets.Last().Column} is still open there" : "";

    private static string Lower(string message) => message.Length == 0 ? "the parser gives no reason" : char.ToLowerInvariant(message[0]) + message[1..].TrimEnd('.');

    private static Position Place(string file, Mark mark) =>
        new(file, (int)Math.Max(1, mark.Line), (int)Math.Max(1, mark.Column));

    private Position Here() => Place(file, parser.Current!.Start);

    private YamlNode Root()
    {
        parser.Consume<StreamStart>();
        if (parser.Accept<StreamEnd>(out _))
        {
            throw new UnreadableYamlException(Position.Whole(file), "the file says nothing; a scenario begins with question:, and a topology's own file with zones:");
        }

        parser.Consume<DocumentStart>();
        var root = Node(1);
        problems.Withhold(SecretKeys.PrivateTextsIn(root));
        parser.Consume<DocumentEnd>();
        if (parser.Accept<DocumentStart>(out _))
        {
            problems.Error(Here(), "", "a second document begins here; one file holds one");
        }

        return root;
    }

    private List<YamlNode> Roots()
    {
        var roots = new List<YamlNode>();
        parser.Consume<StreamStart>();
        while (parser.TryConsume<DocumentStart>(out _))
        {
            roots.Add(Node(1));
            parser.Consume<DocumentEnd>();
            anchored.Clear();
        }

        return roots;
    }

    private YamlNode Node(int depth)
    {
        if (depth > deepestNesting)
        {
            throw new UnreadableYamlException(Here(), $"nested deeper than {deepestNesting} levels");
        }

        var at = Here();
        if (++written > mostWritten)
        {
            throw new UnreadableYamlException(
                at, $"more than {mostWritten} keys and values, the limit for one file; give less at once");
        }

        if (parser.TryConsume<AnchorAlias>(out var alias))
        {
            return Aliased(alias, at);
        }

        // YamlDotNet ends some malformed flow maps after a key.
        var anchor = parser.Current is NodeEvent begun
            ? RefuseTag(begun, at)
            : throw new UnreadableYamlException(at, "not YAML: a value is missing here");
        var tag = isForeign && parser.Current is NodeEvent { Tag.IsEmpty: false } tagged ? tagged.Tag.Value : null;
        var charactersBefore = characters;
        YamlNode node = parser.Accept<SequenceStart>(out _) ? List(at, depth)
            : parser.Accept<MappingStart>(out _) ? Map(at, depth)
            : Scalar(at);
        node = tag is null ? node : node with { Tag = tag };
        if (!anchor.IsEmpty)
        {
            anchored[anchor.Value] = (node, characters - charactersBefore);
        }

        return node;
    }

    private YamlNode Aliased(AnchorAlias alias, Position at)
    {
        if (anchored.TryGetValue(alias.Value.Value, out var anchor))
        {
            // Aliases are shared, not copied; but every reader walks each repetition, so each counts.
            repeated += anchor.Node.Weight;
            characters += anchor.Characters;
            repeatedCharacters += anchor.Characters;
            var mostCharacters = mostRepeated * MostCharactersOfRepeatedPart;
            var excess = repeated > mostRepeated ? $"{mostRepeated} keys and values"
                : repeatedCharacters > mostCharacters ? $"{mostCharacters} characters"
                : null;
            return excess is null
                ? anchor.Node
                : throw new UnreadableYamlException(at, $"aliases repeat more than {excess}; they must not multiply");
        }

        // The name may be a password.
        throw new UnreadableYamlException(
            at, "no anchor stands complete above this alias; if it is a value that begins with *, put it in quotes");
    }

    private AnchorName RefuseTag(NodeEvent node, Position at)
    {
        if (!node.Tag.IsEmpty && !isForeign)
        {
            problems.Error(at, "", "tags are not read, and never name a type; remove it, or put a value that begins with ! in quotes");
        }

        return node.Anchor;
    }

    private YamlScalar Scalar(Position at)
    {
        var scalar = parser.Consume<Scalar>();
        characters += scalar.Value.Length;
        return new YamlScalar(at, scalar.Value, scalar.Style == ScalarStyle.Plain);
    }

    private YamlList List(Position at, int depth)
    {
        var flow = parser.Consume<SequenceStart>().Style == SequenceStyle.Flow;
        Open(flow, at);
        var weight = 1;
        var items = new List<YamlNode>();
        while (!parser.TryConsume<SequenceEnd>(out _))
        {
            var item = Node(depth + 1);
            weight += item.Weight;
            items.Add(item);
        }

        Close(flow);
        return new YamlList(at, weight, items);
    }

    private YamlMap Map(Position at, int depth)
    {
        var flow = parser.Consume<MappingStart>().Style == MappingStyle.Flow;
        Open(flow, at);
        var weight = 1;
        var entries = new YamlEntries(problems, isForeign);
        while (!parser.TryConsume<MappingEnd>(out _))
        {
            var key = Node(depth + 1);
            var value = Node(depth + 1);
            weight += 1 + value.Weight;
            if (!flow || isForeign || !entries.IsRestOfNumber(key, value))
            {
                entries.Add(key, value);
            }
        }

        Close(flow);
        return new YamlMap(at, weight, entries.Merged());
    }

    // Kept only for the message on a syntax error: what is still open then was never closed.
    private void Open(bool flow, Position at)
    {
        if (flow)
        {
            openBrackets.Push(at);
        }
    }

    private void Close(bool flow)
    {
        if (flow)
        {
            openBrackets.Pop();
        }
    }

    private sealed class UnreadableYamlException(Position at, string message) : Exception(message)
    {
        internal Position At => at;
    }
}
