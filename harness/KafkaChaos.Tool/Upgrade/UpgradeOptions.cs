using System.CommandLine;
using System.CommandLine.Parsing;
using KafkaChaos.Importing;

namespace KafkaChaos.Tool;

/// <summary><c>plan FILE --to VERSION</c>: what stands in the way of an upgrade, in place of what survives which loss.</summary>
internal sealed class UpgradeOptions
{
    private readonly Option<string?> _to = new("--to")
    {
        Description = "Plan an upgrade to a Kafka release or a line such as 3.9, to kraft, to zookeeper:3.9.4, or to several.",
        HelpName = "version",
    };

    private readonly Option<string?> _platform = new("--platform")
    {
        Description = "With --to: what restarts the nodes, kafka (you), strimzi or msk. Without it, the files tell.",
    };

    private readonly Option<bool> _mustBeReady = new("--must-be-ready")
    {
        Description = "With --to: exit with 1 if not ready, and with 2 if that is unknown.",
    };

    private readonly Option<bool> _noFinalize = new(UpgradeGoal.NoFinalize)
    {
        Description = "With --to: leave out the stage that raises the metadata version.",
    };

    /// <param name="verb">Gets the options.</param>
    /// <param name="others">What speaks of losses, and so of no upgrade.</param>
    public UpgradeOptions(Command verb, params Option[] others)
    {
        _platform.AcceptOnlyFromAmong([.. UpgradePlatform.All.Select(one => one.Key)]);
        verb.Options.Add(_to);
        verb.Options.Add(_platform);
        verb.Options.Add(_mustBeReady);
        verb.Options.Add(_noFinalize);
        verb.Validators.Add(given =>
        {
            var to = given.GetValue(_to);
            if (to is null && FirstGiven(given, _platform, _mustBeReady, _noFinalize) is { } dependent)
            {
                given.AddError($"plan: {dependent.Name} needs --to and a version, such as --to 4.3.1");
            }
            else if (to is not null && !UpgradeGoal.IsWellFormed(WithReleases(to, UpgradePlatform.Kafka)))
            {
                given.AddError($"plan: --to {SafeText.Line(to)} is no version; give one such as {UpgradeGoal.Examples}");
            }
            else if (to is not null && FirstGiven(given, others) is { } other)
            {
                given.AddError($"plan: --to shows an upgrade, and {other.Name} is for losses; give one of them");
            }
        });
    }

    /// <returns>Whether an upgrade was asked for.</returns>
    public bool Asks(ParseResult parsed) => parsed.GetValue(_to) is not null;

    public int Show(ParseResult parsed, string name, Topology topology, ReportFormat format, bool reasons)
    {
        var platform = UpgradePlatform.Named(parsed.GetValue(_platform) ?? UpgradePlatform.Of(topology).Key);
        var asked = parsed.GetValue(_to)!;
        var written = WithReleases(asked, platform);
        if (!UpgradeGoal.WordsOf(written).SequenceEqual(UpgradeGoal.WordsOf(asked)))
        {
            Console.Error.WriteLine($"--to {asked} is taken for {written}, the newest release of that line known here.");
        }

        var finalizes = !parsed.GetValue(_noFinalize);
        var plan = UpgradePlan.OfUnknownWay(name, topology, written, platform);
        if (plan is null && UpgradeGoal.Objection(topology, written, platform, finalizes) is { } objection)
        {
            Console.Error.WriteLine(SafeText.Line($"{name}: {objection}"));
            return ExitCode.BadInput;
        }

        plan ??= UpgradePlan.Of(name, topology, written, platform, finalizes);
        UpgradeReport.Write(plan, format, reasons);
        return (parsed.GetValue(_mustBeReady), plan.Readiness) switch
        {
            (true, UpgradeReadiness.NotReady) => ExitCode.Failed,
            (true, UpgradeReadiness.Unknown) => ExitCode.Inconclusive,
            _ => ExitCode.Passed,
        };
    }

    private static Option? FirstGiven(CommandResult given, params Option[] options) =>
        Array.Find(options, option => given.GetResult(option) is { Implicit: false });

    private static string WithReleases(string text, UpgradePlatform platform) =>
        string.Join(',', UpgradeGoal.WordsOf(text).Select(word => ReleaseOf(word, platform) ?? word));

    /// <returns>Null if the text is no release line that is known here.</returns>
    private static string? ReleaseOf(string text, UpgradePlatform platform)
    {
        if (!Words.IsVersion($"{text}.0"))
        {
            return null;
        }

        // Of Confluent's lines, only the first release is known.
        var newest = (platform == UpgradePlatform.Strimzi ? StrimziReleases.NewestOf(text) : null) ?? ReleaseNames.Kafka(text)?.Version;
        return newest is null || newest.StartsWith($"{text}.", StringComparison.Ordinal) ? newest : $"{text}.0";
    }
}
