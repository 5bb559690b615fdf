using System.CommandLine;
using KafkaChaos.Clusters;
using static KafkaChaos.Scenarios.YamlEdit;

namespace KafkaChaos.Tool;

/// <summary>The options of a service. They become the <c>service:</c> of a scenario, whose reader checks them.</summary>
internal sealed class ServiceOptions
{
    private const string UsualName = "service";

    private readonly Argument<string[]> _words = new("compose-file -- command")
    {
        Description = "Its Compose files. After --, the command that starts it on your machine.",
        Arity = ArgumentArity.ZeroOrMore,
    };

    private readonly Option<string?> _name = One("--service", "name", "The service in that file, or a name for the command.");
    private readonly Option<string?> _input = One("--input", "topic|url", "The topic that it reads, or its URL.");
    private readonly Option<string[]> _output =
        Many("--output", "topics", "The topics that it writes, the main one first, or log:NAME. [default: its log]");
    private readonly Option<string?> _template = One("--template", "text|file", "An input, with {id}, {id32} or {uuid} in it.");
    private readonly Option<string[]> _headers = Many("--header", "name=value", "A header of each input.");
    private readonly Option<string[]> _variables =
        Many("--env", "name=value", "An environment variable on top of its own.");
    private readonly Option<string?> _image = One("--image", "image", "Its image, if it is in no Compose file.");

    // Each of the following has the name of its key.
    private readonly Option[] _ofInput =
    [
        One("--key", "text", "The key of each record. [default: {id}]"),
        One("--sample", "marker", "A text in one input that your code writes, as a template in any format."),
        One("--method", "method", "The method of each request. [default: POST]"),
        One("--rate", "rate", "How many inputs it gets. [default: 10/s, or what it can follow]"),
        One("--ready-after", "time", "How long it gets no request after each start."),
    ];

    private readonly Option[] _ofService =
    [
        One("--set-up", "command", "A command that runs on your machine before the first input."),
        One("--output-command", "command", "A command that prints the ids that have arrived, such as a query."),
        One("--output-container", "name", "The service in whose container that command runs, or localhost."),
        Many("--with", "names", "More services of the Compose file to start."),
        Many("--without", "names", "Services of the Compose file to leave out."),
        Many("--brokers", "addresses", "Where it expects Kafka, if its Compose file doesn't show that."),
        One("--group", "id", "Its consumer group, if several read the input."),
        One("--instances", "count", "How many instances run. [default: 1]"),
        new Option<bool>("--exactly-once") { Description = "Fail if an input arrives twice." },
        new Option<bool>("--may-exit") { Description = "Accept that it exits and is restarted." },
        new Option<bool>("--never-commits") { Description = "Accept that its group commits no offset." },
        One("--pause-at-most", "time", "How long it may stall beyond an outage. [default: 90s]"),
        One("--answers-within", "time", "Fail if an HTTP answer takes longer."),
        Many("--allow", "what", "Agree to network, host-folders, privileged or docker-socket."),
    ];

    public IReadOnlyList<Option> Rare => [_image, _variables, _headers, .. _ofInput, .. _ofService];

    public void AddTo(Verb command)
    {
        command.Add(_words);
        command.ForeignCommand = _words;
        foreach (var option in (Option[])[_name, _input, _output, _template, .. Rare])
        {
            command.Add(option);
        }
    }

    /// <summary>The full paths of the Compose files, if nothing says which service is meant.</summary>
    public IReadOnlyList<string> FilesWithoutService(ParseResult parsed) =>
        DashedWords.Read(parsed, _words) is (var files, []) && (parsed.GetValue(_name) ?? parsed.GetValue(_image)) is null
            ? [.. files.Select(Path.GetFullPath)]
            : [];

    /// <param name="parsed">With the options.</param>
    /// <param name="folder">Where paths start; null for full paths.</param>
    /// <exception cref="ScenarioException">Something is missing.</exception>
    public YamlMap Read(ParseResult parsed, string? folder)
    {
        var (words, image) = (DashedWords.Read(parsed, _words), parsed.GetValue(_image));
        var (files, command) = image is null ? words.RequireProgram() : words;
        if (files.Length == 0 && command.Length == 0 && image is null)
        {
            throw Refusal("give its Compose file, or --image, or after -- the command that starts it");
        }

        // On a linked machine, the user's own program has looked for them.
        if (LinkedMachine.Current is null && files.FirstOrDefault(file => !File.Exists(file)) is { } missing)
        {
            // A word that is no path may be the rest of a value that lacked its quotes.
            var what = missing.AsSpan().ContainsAny("./")
                ? $"there is no file {missing}"
                : "an argument is no file; put values with spaces in quotes";
            throw Refusal($"{what}{(command.Length == 0 ? "; if this is its command, put -- before it" : "")}");
        }

        var name = parsed.GetValue(_name) ?? NameOf(image, command) ?? throw Refusal("name the service with --service");
        var section = Section(
        [
            ("name", Name(name)),
            (ServiceReader.ComposeKey, ListOrNull(files.Select(PathOf))),
            Entry(parsed, _image),
            (image is null ? ServiceReader.HostCommandKey : ServiceReader.CommandKey, ListOrNull(command)),
            ("env", Pairs(parsed, _variables)),
            ("input", Input(parsed, folder)),
            .. _ofService.Prepend(_output).Select(option => Entry(parsed, option)),
        ]);
        return ServiceSection.UsesHost(section) ? Set(section, ServiceReader.FolderKey, _ => Name(PathOf("."))) : section;

        string PathOf(string path) => folder is null ? Path.GetFullPath(path) : Path.GetRelativePath(folder, path);
    }

    // Compose names a project after its folder, too.
    private static string? NameOf(string? image, string[] command)
    {
        if (image is not null || command.Length == 0)
        {
            return image?.Split('/')[^1].Split(':', '@')[0];
        }

        var folder = Path.GetFileName(Environment.CurrentDirectory);
        return ServiceReader.IsName(folder) ? folder : UsualName;
    }

    private static YamlList? ListOrNull(IEnumerable<string> words) => words.Any() ? List(words.Select(Name)) : null;

    private static Option<string?> One(string name, string value, string text) =>
        new(name) { HelpName = value, Description = text };

    private static Option<string[]> Many(string name, string value, string text) =>
        new(name) { HelpName = value, Description = text };

    private static ScenarioException Refusal(string message) => new([Problem.Of($"run {ServiceScenarios.Name}", message)]);

    private static YamlMap Section(IEnumerable<(string Key, YamlNode? Value)> entries) =>
        entries.Where(entry =>
            entry.Value is not null).Aggregate(Map(null), (map, entry) => Set(map, entry.Key, _ => entry.Value!));

    private static (string Key, YamlNode? Value) Entry(ParseResult parsed, Option option) =>
        (option.Name.TrimStart('-'), option switch
    {
        Option<bool> flag when parsed.GetValue(flag) => Name("true"),
        Option<string?> one when parsed.GetValue(one) is { } text => Name(text),
        Option<string[]> many when parsed.GetValue(many) is [_, ..] lists =>
            List(lists.SelectMany(list => list.Split(',', StringSplitOptions.TrimEntries)).Select(Name)),
        _ => null,
    });

    private static YamlMap? Pairs(ParseResult parsed, Option<string[]> option) => parsed.GetValue(option) is [_, ..] pairs
        ? Section(pairs.Select(pair => pair.Split('=', 2) is [[_, ..] name, var value]
            ? (name, (YamlNode?)Name(value))
            : throw Refusal($"write {option.Name} as NAME=VALUE")))
        : null;

    private YamlMap Input(ParseResult parsed, string? folder)
    {
        var input = parsed.GetValue(_input)
            ?? (folder is not null ? throw Refusal("give --input: the topic that the service reads, or its URL") : ServiceFeed.UnnamedTopic);
        var isUrl = input.Contains('/', StringComparison.Ordinal);
        if (!isUrl && input.Contains(',', StringComparison.Ordinal))
        {
            throw Refusal("a run feeds one input topic; run it once for each, and let --set-up write what it needs in the others");
        }

        return Section(
        [
            (isUrl ? "url" : "topic", Name(input)),
            Template(parsed.GetValue(_template), folder),
            ("headers", Pairs(parsed, _headers)),
            .. _ofInput.Select(option => Entry(parsed, option)),
        ]);
    }

    // A mistyped path must not be sent as the input. A saved scenario names the file, and copies nothing of it.
    private static (string Key, YamlNode? Value) Template(string? given, string? folder) => given switch
    {
        null => ("value", null),
        _ when File.Exists(given) && folder is not null =>
            (ServiceFeedReader.ValueFileKey, Name(Path.GetRelativePath(folder, given))),
        _ when File.Exists(given) => ("value", Name(ClusterSection.Open(given).Text)),
        _ when given.AsSpan().ContainsAny("{<") => ("value", Name(given)),
        _ => throw Refusal("--template is neither a file nor a text with {id}, {id32} or {uuid} in it"),
    };
}
