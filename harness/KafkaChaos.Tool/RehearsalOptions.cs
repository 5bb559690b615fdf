using System.CommandLine;
using KafkaChaos.Planning;
using KafkaChaos.Runs;
using KafkaChaos.Scenarios;

namespace KafkaChaos.Tool;

/// <summary>The options of <c>run upgrade</c>.</summary>
internal sealed class RehearsalOptions
{
    private const string UsualLayout = "three-zones";

    private readonly Option<string?> _from = Version("--from", "With run upgrade: the Kafka release you have.");
    private readonly Option<string?> _to = Version("--to", "With run upgrade: the release to go to. From ZooKeeper to 4.0 or later it goes through KRaft.");
    private readonly Option<string> _platform = new("--platform") { Description = "With run upgrade: who restarts the nodes. It decides what the next one waits for, and the ways back.", DefaultValueFactory = _ => UpgradePlatform.Kafka.Key };

    public void AddTo(Command verb)
    {
        _platform.AcceptOnlyFromAmong([.. UpgradePlatform.All.Select(platform => platform.Key)]);
        verb.Add(_from);
        verb.Add(_to);
        verb.Add(_platform);
    }

    /// <summary>Whether the rehearsal of an upgrade is meant, and no file of that name.</summary>
    public static bool AreMeant(string[] given) => RehearsalName.IsMeant(given, UpgradeBatch.Name);

    /// <param name="parsed">With the options.</param>
    /// <param name="layouts">Given with <c>--topology</c>.</param>
    /// <exception cref="ScenarioException">A release is missing, or the layout cannot be upgraded so.</exception>
    public UpgradeRehearsal Rehearsal(ParseResult parsed, IReadOnlyList<Layout> layouts)
    {
        if (parsed.GetValue(_from) is not { } from || parsed.GetValue(_to) is not { } to)
        {
            throw new ScenarioException([Problem.Of("run upgrade", "needs --from and --to, such as --from 3.6.0 --to 3.9.2")]);
        }

        var layout = layouts.Count > 0 ? layouts[0] : Layout.Read(BuiltIns.Find(UsualLayout), out _)!;
        return UpgradeBatch.Of(layout, from, to, UpgradePlatform.Named(parsed.GetValue(_platform)!));
    }

    private static Option<string?> Version(string name, string description)
    {
        var option = new Option<string?>(name) { Description = description, HelpName = "version" };
        option.Validators.Add(given =>
        {
            if (given.GetValueOrDefault<string?>() is { } text && !Words.IsVersion(text))
            {
                given.AddError($"{name}: {text} is no version; give one such as 3.9.2");
            }
        });
        return option;
    }
}
