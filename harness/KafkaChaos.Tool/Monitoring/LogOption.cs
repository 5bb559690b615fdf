using System.CommandLine;
using KafkaChaos.Probing;

namespace KafkaChaos.Tool;

/// <summary>The option of <c>run</c> that changes how much brokers log.</summary>
internal sealed class LogOption
{
    private readonly Option<string[]> _levels = new("--log")
    {
        Description = "Set a log level of the brokers, such as kafka.controller=DEBUG. Can be repeated.",
        HelpName = "logger=level",
    };

    public void AddTo(Verb verb)
    {
        _levels.Validators.Add(given =>
        {
            if (given.Tokens.FirstOrDefault(token => Read(token.Value) is not ({ Length: > 0 }, var level) || !BrokerLoggers.Levels.Contains(level)) is { } wrong)
            {
                given.AddError($"{_levels.Name}: {wrong.Value} has no logger and level; write it like kafka.controller=DEBUG, with one of {string.Join(", ", BrokerLoggers.Levels)}");
            }
        });
        verb.AddGroup(MonitoringOptions.Group, _levels);
    }

    /// <summary>Levels by the names of their loggers.</summary>
    public IReadOnlyDictionary<string, string> Of(ParseResult parsed) => Given(parsed).Select(Read).GroupBy(one => one.Logger).ToDictionary(one => one.Key, one => one.Last().Level);

    /// <summary>The same options for a command that runs the scenario again.</summary>
    public IEnumerable<string> Again(ParseResult parsed) => Given(parsed).SelectMany(level => new[] { _levels.Name, level });

    private string[] Given(ParseResult parsed) => parsed.GetValue(_levels) ?? [];

    private static (string Logger, string Level) Read(string given) =>
        given.LastIndexOf('=') is var place and >= 0 ? (given[..place], given[(place + 1)..].ToUpperInvariant()) : ("", "");
}
