namespace KafkaChaos.Tool;

/// <summary>Holds every name, value and class of a cluster's settings against the releases on its way.</summary>
/// <param name="stated">All settings of the cluster.</param>
/// <param name="today">Today's release.</param>
/// <param name="stages">At least one.</param>
internal sealed class UpgradeSettings(OriginalSettings stated, string today, IReadOnlyList<UpgradeStage> stages)
{
    private readonly List<string> _releases =
        [.. stages.Select(stage => stage.To).Distinct().Where(release => release != today)];
    private readonly bool _migrates = stages.Any(stage => stage.Work == UpgradeWork.End);

    private string To => stages[^1].To;

    public IEnumerable<UpgradeObstacle> Obstacles()
    {
        // Thousands of topics may have the same setting.
        var ofSettings =
            from setting in stated.All
            group setting by setting with { Place = null, Topic = setting.Topic is null ? null : "" } into same
            from obstacle in Judge([.. same])
            select obstacle.At(same);
        var bugs = KnownBugs().DistinctBy(bug => (bug.Source, bug.Do));
        return [.. ofSettings, .. bugs, .. PlugIns(), .. Ignored(), .. NewDefaults()];
    }

    private static string NameOf(string release) => ProjectVersion.Name(NodeKind.Kafka, release);

    private static string JarsOf(string release) => $"the jars of Kafka {SettingTable.Brokers.StandIn(release)}";

    private static string OwnerOf(IReadOnlyList<StatedSetting> same)
    {
        var topics = same.Select(setting => setting.Topic).OfType<string>().Distinct().ToList();
        var nodes = same[0].IsOfControllers ? "the controllers" : "the brokers";
        return topics.Count == 0 ? nodes : $"the {Plurals.Noun(topics.Count, "topic")} {Names.Some(topics)}";
    }

    private IEnumerable<UpgradeObstacle> Judge(IReadOnlyList<StatedSetting> same) => _releases
        .Select(release => Refusal(same, release) ?? MissingClass(same[0], release) ?? Removal(same, release))
        .Append(Unreadable(same))
        .OfType<UpgradeObstacle>()
        .Take(1);

    private static UpgradeObstacle? Refusal(IReadOnlyList<StatedSetting> same, string release)
    {
        var setting = same[0];
        if (setting.Value is null
            || setting.Table.Find(setting.BaseName, release)?.ExpectedStrictly(setting.Value) is not { } expected)
        {
            return null;
        }

        var how = ConfigCommand.Set(same);
        var refuses = setting.IsDynamic ? "refuses the dynamic setting" : "doesn't start with";
        var what = $"{NameOf(release)} {refuses} {setting} of {OwnerOf(same)}.";
        return new(UpgradeUrgency.MustChange, what, $"Set it to {expected}{how}.", JarsOf(release));
    }

    private UpgradeObstacle? MissingClass(StatedSetting setting, string release)
    {
        var classes = SettingTable.Classes;
        var missing = setting.Classes.Except(setting.PlugIns).FirstOrDefault(name => classes.Find(name, release) is null);

        // A stage of the migration replaces that authorizer.
        if (missing is null || (_migrates && missing == MigrationSettings.ZooKeeperAuthorizer))
        {
            return null;
        }

        string[] authorizers = [MigrationSettings.ZooKeeperAuthorizer, MigrationSettings.KRaftAuthorizer];
        var namesakes = classes.Names.Where(name => name.Split('.')[^1] == missing.Split('.')[^1]);
        var successor = (setting.Name == MigrationSettings.Authorizer ? authorizers : namesakes)
            .FirstOrDefault(name => classes.Find(name, release) is not null);
        var what = $"{NameOf(release)} lacks the class {missing} of {setting.Name}.";
        var remedy = successor is null ? "Take it out" : $"Use {successor}";
        return new(UpgradeUrgency.MustChange, what, $"{remedy}{ConfigCommand.Set([setting])}.", JarsOf(release));
    }

    private UpgradeObstacle? Removal(IReadOnlyList<StatedSetting> same, string release)
    {
        var setting = same[0];
        if (!IsRemoved(setting, release) || IsHarmless(setting))
        {
            return null;
        }

        var remedy = RemovedSettings.SuccessorOf(setting.Name) is { } successor
            ? $"Use {successor}, and delete it"
            : "Delete it";
        var how = ConfigCommand.Delete(same);
        var inherited = setting.Known?.Overrides is { } ofBrokers && stated.Find(ofBrokers) is not null
            ? $" If it is inherited, delete the brokers' {ofBrokers}."
            : "";
        var what = $"{NameOf(release)} no longer acts on {setting} of {OwnerOf(same)}.";
        return new(UpgradeUrgency.MustChange, what, $"{remedy}{how}.{inherited}", JarsOf(release));
    }

    private bool IsRemoved(StatedSetting setting, string release) =>
        setting.Table.Find(setting.BaseName, today) is not null && setting.Table.Find(setting.BaseName, release) is null;

    // Kafka reads host.name and its like only if their successor is left out.
    private bool IsHarmless(StatedSetting setting) => RemovedSettings.IsHarmless(setting)
        || (RemovedSettings.SuccessorOf(setting.Name) is { } successor && stated.Find(successor) is not null);

    // A value that nobody knows matters only if it is a class, or if its range changes.
    private UpgradeObstacle? Unreadable(IReadOnlyList<StatedSetting> same)
    {
        var setting = same[0];
        var (before, after) = (setting.Table.Find(setting.BaseName, today), setting.Table.Find(setting.BaseName, To));
        var mayBeRefused = setting.TakesClass || (after is { IsPassword: false } && after.Values != before?.Values);
        if (setting.Value is not null || !mayBeRefused || setting.Name == "node.id")
        {
            return null;
        }

        var what = $"The files don't have the value of {setting.Name} of {OwnerOf(same)}, and {NameOf(To)} may refuse it.";
        return new(UpgradeUrgency.Unknown, what, "Import rendered files, or use import --bootstrap.", JarsOf(To));
    }

    private IEnumerable<UpgradeObstacle> KnownBugs() =>
        from bug in KnownBug.All.OfType<SettingBug>().Where(IsNew)
        let causes = stated.All.Concat(stated.Facts).Where(setting => bug.Strikes(setting, stated)).ToList()
        where causes.Count > 0
        let release = NameOf(_releases.First(bug.Rule.Holds))
        let cause = stated.Facts.Contains(causes[0]) ? causes[0].Value : $"{causes[0]}"
        let what = $"With {release}, {bug.Rule.What}. You have {cause}."
        let urgency = UrgencyOf(bug)
        let proof = urgency == UpgradeUrgency.Unknown ? " Import the file that sets it, too." : ""
        select new UpgradeObstacle(urgency, what, bug.Remedy + proof, bug.Id).At(causes);

    private UpgradeUrgency UrgencyOf(SettingBug bug)
    {
        var lacksWaiver = bug.Waiver is { } waiver && !stated.FactsOf(FactNames.JavaOption)
            .Exists(option => option.Value?.EndsWith(waiver, StringComparison.Ordinal) == true);
        return bug.IsCertain ? UpgradeUrgency.MustChange : lacksWaiver ? UpgradeUrgency.Unknown : UpgradeUrgency.Check;
    }

    private bool IsNew(SettingBug bug) => !bug.Rule.Holds(today) && _releases.Exists(bug.Rule.Holds);

    private IEnumerable<UpgradeObstacle> PlugIns() =>
        from setting in stated.All
        from name in setting.PlugIns
        group setting by name into uses
        let what = $"{uses.Key} in {uses.First().Name} is a plug-in. It runs inside Kafka, and may fail with {NameOf(To)}."
        select new UpgradeObstacle(UpgradeUrgency.Unknown, what, RemedyOfPlugIn(uses.First()), JarsOf(To)).At(uses);

    private string RemedyOfPlugIn(StatedSetting setting)
    {
        var jar = _migrates && MigrationSettings.IsReadByControllers(setting.Name)
            ? " The new controllers need its jar, too."
            : "";
        return setting.BaseName.StartsWith("sasl.", StringComparison.Ordinal)
            ? $"No rehearsal runs it, so ask its makers, or try it in a cluster of your own.{jar}"
            : $"Try it with run upgrade, and image: \"NAME:{TeamImage.VersionMark}\" under kafka in the topology.{jar}";
    }

    private IEnumerable<UpgradeObstacle> Ignored()
    {
        // The rates of a throttle exist only as dynamic settings, so the tables lack them.
        // They also lack what Kafka's own authorizers read.
        var absent = stated.All.Where(setting => setting is not { IsDynamic: true, Known: null })
            .Where(setting => setting.Name is not (MigrationSettings.SuperUsers or "allow.everyone.if.no.acl.found"))
            .Where(setting => setting.Table.Find(setting.BaseName, To) is null);
        var ignored = absent.Where(setting => !IsRemoved(setting, To) || IsHarmless(setting));
        foreach (var alike in ignored.GroupBy(setting => setting.Known is null))
        {
            var names = Names.And(alike.Select(setting => setting.Name).Distinct());
            var (what, remedy) = alike.Key
                ? ($"No release of Kafka declares {names}.", "Only an authorizer or a plug-in can read such a setting.")
                : ($"{NameOf(To)} ignores {names}.", "Delete such a setting when you no longer need a rollback.");
            yield return new(UpgradeUrgency.Changes, what, remedy, JarsOf(To)) { IsDetail = true };
        }
    }

    private IEnumerable<UpgradeObstacle> NewDefaults()
    {
        const string Timestamps = "log.message.timestamp.after.max.ms";
        var table = SettingTable.Brokers;
        var changed = (
            from name in table.Names.Except(stated.OfBrokers.Select(setting => setting.Name))
            where name != MigrationSettings.ProtocolVersion
            let before = table.Find(name, today)?.Default ?? (name == Timestamps ? $"{long.MaxValue}" : "")
            let after = table.Find(name, To)?.Default ?? ""
            where before != "" && after != "" && !before.Split(',').ToHashSet().SetEquals(after.Split(','))
            select (name, after)).ToDictionary();
        if (changed.Remove(Timestamps))
        {
            var what = $"{NameOf(To)} refuses records whose timestamp is more than 1 h in the future.";
            yield return new(UpgradeUrgency.Changes, what, $"If yours can be, raise {Timestamps}.", JarsOf(To));
        }

        if (changed.Count > 0)
        {
            var what =
                $"These defaults are new: {Names.And(OriginalSettings.List(changed).Select(setting => $"{setting}"))}.";
            const string Remedy = "State a value if you rely on the old one.";
            yield return new(UpgradeUrgency.Changes, what, Remedy, JarsOf(To)) { IsDetail = true };
        }
    }
}
