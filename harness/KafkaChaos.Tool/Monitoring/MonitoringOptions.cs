using System.CommandLine;
using KafkaChaos.Extensions.Monitoring;

namespace KafkaChaos.Tool;

/// <summary>The options of <c>run</c> that say how its metrics are watched. Each of them turns that on.</summary>
internal sealed class MonitoringOptions
{
    public const string Group = "Monitoring";

    private readonly Option<bool> _observe = new("--observe")
    {
        Description = "Watch the cluster with Prometheus, and show which alerts fire.",
    };

    private readonly Option<string?> _alerts = new("--alerts")
    {
        Description = "Use these Prometheus alert rules instead of the built-in ones.",
        HelpName = "file",
    };

    private readonly Option<string?> _rules = new("--jmx-rules") { Description = "Your own configuration of the JMX exporter for Kafka.", HelpName = "file" };

    private readonly Option<string[]> _labels = new("--label")
    {
        Description = "A label that your Prometheus gives to Kafka's metrics, such as job=prod/kafka. Can be repeated.",
        HelpName = "name=value",
    };

    public void AddTo(Verb verb)
    {
        _labels.Validators.Add(given =>
        {
            if (given.Tokens.FirstOrDefault(token => token.Value.IndexOf('=', StringComparison.Ordinal) <= 0) is { } wrong)
            {
                given.AddError($"{_labels.Name}: {wrong.Value} has no name and value; write it like job=prod/kafka");
            }
        });
        verb.AddGroup(Group, _observe, _alerts, _rules, _labels);
    }

    /// <summary>Null where nobody asked for it.</summary>
    /// <param name="parsed">The command line.</param>
    /// <param name="exporter">As of <see cref="MonitorOptions"/>.</param>
    public MonitorOptions? Of(ParseResult parsed, IReadOnlyList<string>? exporter)
    {
        var (alerts, rules, labels) = (parsed.GetValue(_alerts), parsed.GetValue(_rules), parsed.GetValue(_labels) ?? []);
        return alerts is null && rules is null && labels.Length == 0 && !parsed.GetValue(_observe) ? null : new(alerts is null ? AlertRules.Own : AlertRules.Read(alerts), exporter)
        {
            Push = PushTargets.Of(Environment.GetEnvironmentVariable),
            StartOtlp = (run, read) => new OtlpPush(run, read),
            JmxRules = rules is null ? null : ExporterRules.Read(rules),
            Labels = labels.Select(label => label.Split('=', 2)).GroupBy(label => label[0]).ToDictionary(label => label.Key, label => label.Last()[1]),
        };
    }

    /// <summary>The same options for a command that runs the scenario again.</summary>
    public IEnumerable<string> Again(ParseResult parsed) =>
    [
        .. parsed.GetValue(_observe) ? new[] { _observe.Name } : [],
        .. new[] { _alerts, _rules }.Where(option => parsed.GetValue(option) is not null).SelectMany(option => new[] { option.Name, parsed.GetValue(option)! }),
        .. (parsed.GetValue(_labels) ?? []).SelectMany(label => new[] { _labels.Name, label }),
    ];
}
