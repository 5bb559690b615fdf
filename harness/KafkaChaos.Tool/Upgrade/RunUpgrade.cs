using System.CommandLine;

namespace KafkaChaos.Tool;

/// <summary><c>run upgrade</c>: every stage of an upgrade in containers.</summary>
internal sealed class RunUpgrade : RunSubcommand
{
    private readonly Option<string?> _from = Version(
        "--from",
        "The release that you have. Without it, the topology tells.",
        text => Words.IsVersion(VersionWord.Read(text).QualifiedVersion),
        "3.9.2 or zookeeper:3.9.4");

    private readonly Option<string?> _to = Version(
        "--to",
        "A Kafka release, kraft, zookeeper:3.9.4, or several with commas. For Kafka 4, a cluster migrates to KRaft first.",
        UpgradeGoal.IsWellFormed,
        UpgradeGoal.Examples);

    private readonly Option<string?> _platform = new("--platform")
    {
        Description = "What restarts the nodes: kafka (you), strimzi or msk. Without it, the topology tells.",
    };

    private readonly Option<bool> _noFinalize = new(UpgradeGoal.NoFinalize)
    {
        Description = "Leave out the last stage, which raises the metadata version and may make the quorum dynamic.",
    };

    private readonly Option<string[]> _without = new("--without")
    {
        Description = "Plug-ins that the rehearsal may lack. If it lacks another, it ends with 2.",
        HelpName = "classes",
        Arity = ArgumentArity.OneOrMore,
    };

    public RunUpgrade()
        : base(
            UpgradeBatch.Name,
            "Rehearse an upgrade, with failures and rollbacks.",
            "run upgrade --from 3.6.0 --to 3.9.2",
            "run upgrade --from 3.9.2 --to 4.3.1 --topology my-cluster.yaml",
            "run upgrade --from 3.8.6 --to zookeeper:3.9.4")
    {
        Add(_from);
        Add(_to);
        Add(_platform.AcceptOnlyFromAmong([.. UpgradePlatform.All.Select(platform => platform.Key)]));
        Add(_noFinalize);
        Add(_without);
    }

    protected override Task<int> RunAsync(RunInvocation run, CancellationToken token)
    {
        var to = run.Parsed.GetValue(_to) ?? throw Refusal("needs --to, such as --from 3.6.0 --to 3.9.2");
        var from = StatedRelease(run.Parsed, UpgradeGoal.SoftwareOf(to));
        var versions = Shared.Batch.Releases(run.Parsed).Distinct().ToList();

        // As in any batch, --version takes the place of the cluster's own release.
        var today = versions.Concat(from.ExceptBy(versions.Select(release => release.Kind), release => release.Kind)).ToList();
        var layout = FirstOrDefault(Shared.Batch.Layouts(run.Parsed, today));
        var topology = layout.Read();
        var platform = UpgradePlatform.Named(run.Parsed.GetValue(_platform) ?? UpgradePlatform.Of(topology).Key);
        Func<Topology, bool>? hasRoom = Shared.Batch.KeepsPartitions(run.Parsed) ? null : Platforms.HasRoomFor;
        return run.RehearseAsync(RehearsalVariants.Of([.. from, .. topology.Releases], versions, Plan), token);

        UpgradeRehearsal Plan(Release[] releases)
        {
            var start = UpgradeLayout.With(layout, [.. from, .. releases]);
            var rehearsal = UpgradeBatch.Of(start, to, platform, hasRoom, finalizes: !run.Parsed.GetValue(_noFinalize));
            foreach (var warning in rehearsal.Warnings)
            {
                Console.Error.WriteLine($"Warning: {warning}");
            }

            return rehearsal with { LeftOut = AnswerOptions.Split(run.Parsed.GetValue(_without)) };
        }
    }

    // A bare --from is of the software that is upgraded.
    private Release[] StatedRelease(ParseResult parsed, NodeKind upgraded)
    {
        if (parsed.GetValue(_from) is not { } word)
        {
            return [];
        }

        var given = VersionWord.Read(word);
        return [given.Kind == NodeKind.Kafka ? given with { Kind = upgraded } : given];
    }

    private static Option<string?> Version(string name, string description, Func<string, bool> isValid, string examples)
    {
        var option = new Option<string?>(name) { Description = description, HelpName = "version" };
        option.Validators.Add(given =>
        {
            if (given.GetValueOrDefault<string?>() is { } text && !isValid(text))
            {
                given.AddError($"{name}: {text} is no version; give one such as {examples}");
            }
        });
        return option;
    }
}
