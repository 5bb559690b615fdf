using System.CommandLine;
using KafkaChaos.Importing;
using KafkaChaos.Model;
using KafkaChaos.Planning;
using KafkaChaos.Reports;
using KafkaChaos.Runs;
using KafkaChaos.Scenarios;

namespace KafkaChaos.Tool;

/// <summary><c>plan FILE --to VERSION</c>: what stands in the way of an upgrade, in place of what survives which loss.</summary>
internal sealed class UpgradeOptions
{
    private readonly Option<string?> _to = new("--to")
    {
        Description = "Plan an upgrade to this Kafka release, or to a line such as 3.9.",
        HelpName = "version",
    };

    private readonly Option<string?> _platform = new("--platform")
    {
        Description = "With --to: what restarts the nodes, kafka (you), strimzi or msk. [default: kafka]",
    };

    /// <param name="verb">Gets the options.</param>
    /// <param name="others">What speaks of losses, and so of no upgrade.</param>
    public UpgradeOptions(Command verb, params Option[] others)
    {
        _platform.AcceptOnlyFromAmong([.. UpgradePlatform.All.Select(one => one.Key)]);
        verb.Options.Add(_to);
        verb.Options.Add(_platform);
        verb.Validators.Add(given =>
        {
            var to = given.GetValue(_to);
            if (to is null && given.GetResult(_platform) is not null)
            {
                given.AddError("plan: --platform needs --to and a version, such as --to 4.3.1");
            }
            else if (to is not null && ReleaseOf(to, UpgradePlatform.Kafka) is null)
            {
                given.AddError($"plan: --to {SafeText.Line(to)} is no version; give one such as 4.3.1");
            }
            else if (to is not null && Array.Find(others, other => given.GetResult(other) is { Implicit: false }) is { } other)
            {
                given.AddError($"plan: --to shows an upgrade, and {other.Name} is for losses; give one of them");
            }
        });
    }

    /// <returns>Whether an upgrade was asked for.</returns>
    public bool Asks(ParseResult parsed) => parsed.GetValue(_to) is not null;

    public int Show(ParseResult parsed, string name, Topology topology, ReportFormat format, bool reasons)
    {
        var platform = UpgradePlatform.Named(parsed.GetValue(_platform) ?? UpgradePlatform.Kafka.Key);
        var asked = parsed.GetValue(_to)!;
        var written = ReleaseOf(asked, platform)!;
        if (written != asked)
        {
            Console.Error.WriteLine($"--to {asked} is taken for {written}, the newest release of that line known here.");
        }

        var to = topology.Kafka is { } kafka ? ProjectVersion.AsTarget(written, kafka) : written;
        if (UpgradePlan.Objection(topology, to) is { } objection)
        {
            Console.Error.WriteLine(SafeText.Line($"{name}: {objection}"));
            return ExitCode.BadInput;
        }

        UpgradeReport.Write(UpgradePlan.Of(name, topology, to, platform, setting => KnownSettings.Kafka.IsIn(setting, to)), format, reasons);
        return ExitCode.Passed;
    }

    /// <returns>Null if the text is neither a version nor a release line.</returns>
    private static string? ReleaseOf(string text, UpgradePlatform platform)
    {
        if (!Words.IsVersion($"{text}.0"))
        {
            return Words.IsVersion(text) ? text : null;
        }

        // Of Confluent's lines, only the first release is known.
        var newest = (platform == UpgradePlatform.Strimzi ? StrimziReleases.NewestOf(text) : null) ?? ReleaseNames.Kafka(text)?.Version;
        return newest is null || newest.StartsWith($"{text}.", StringComparison.Ordinal) ? newest : $"{text}.0";
    }
}
