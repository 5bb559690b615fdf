namespace KafkaChaos.Tool;

/// <summary>The two changes of a team's resources without which a later Strimzi can't read them.</summary>
internal static class StrimziResources
{
    private const string OfUsers = "In every KafkaUser, replace operation by operations in spec.authorization.acls. "
        + "Strimzi 0.49 and later need that.";

    private const string Conversion = "While you have Strimzi 0.49, 0.50 or 0.51, convert all its resources to API version v1 "
        + "with its conversion tool: convert-resource in the cluster, convert-file for your files, and then crd-upgrade.";

    /// <summary>Puts each change before the first operator that needs it, unless the files show that it is done.</summary>
    public static List<UpgradeStage> WithTheirStages(List<UpgradeStage> stages, Topology topology)
    {
        var versions = topology.Original?.FactsOf(FactNames.ApiVersion) ?? [];
        if (versions.Count > 0 && versions.TrueForAll(version => version.Value == "v1"))
        {
            return stages;
        }

        var today = ProjectVersion.Of(NodeKind.Kafka, topology.Kafka!.QualifiedVersion);
        List<UpgradeStage> all = [.. stages];
        Insert(new(0, 49), lastKafkaBefore: new(4, 1, 0), OfUsers, "None is needed. Older operators read both.");
        Insert(new(1, 0), lastKafkaBefore: new(4, 2, 0), Conversion, null);
        return all;

        // A cluster with a later Kafka than any earlier operator knows has the change behind it.
        void Insert(Version firstOperator, Version lastKafkaBefore, string text, string? back)
        {
            if (today <= lastKafkaBefore && all.FindIndex(stage => stage.Operator >= firstOperator) is >= 0 and var index)
            {
                all.Insert(index, new(UpgradeWork.Resources, all[index].From, all[index].From, text, back));
            }
        }
    }
}
