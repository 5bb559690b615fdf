using System.Reflection;
using System.Runtime.CompilerServices;
using NUnit.Framework;
using PublicApiGenerator;

namespace KafkaChaos.Tests.Promises;

/// <summary>What programs can use is listed in one file, so that no review misses a change of it.</summary>
internal sealed class PublicApiTests
{
    private static readonly Assembly[] Assemblies =
        [.. Repository.Projects.Append("KafkaChaos.NUnit").Append("KafkaChaos.Agent").Select(Assembly.Load)];

    private static IEnumerable<Type> PublicTypes => Assemblies.SelectMany(assembly => assembly.GetExportedTypes());

    [Test]
    public void List_AsCommitted_IsWhatTheAssembliesOffer()
    {
        var options = new ApiGeneratorOptions
        {
            IncludeAssemblyAttributes = false,
            TreatRecordsAsClasses = false,

            // The attribute of a closed type lists its internal subtypes.
            ExcludeAttributes = [typeof(TupleElementNamesAttribute).FullName!, typeof(IsClosedTypeAttribute).FullName!],
        };
        var parts =
            from assembly in Assemblies
            where assembly.GetExportedTypes().Length > 0
            select $"// {assembly.GetName().Name}\n{assembly.GeneratePublicApi(options).ReplaceLineEndings("\n")}\n";
        var file = Path.Combine(Repository.Root, "harness", "public-api.txt");

        Renewal.AssertCurrent(nameof(PublicApiTests), file, string.Join('\n', parts));
    }

    [Test]
    public void PublicTypes_WithNestedOnes_AreAtMost80() => Assert.That(PublicTypes.Count(), Is.InRange(1, 80));

    [Test]
    public void Names_ThatOneUsingBrings_ClashWithNoOther()
    {
        Type[] ofPackages =
        [
            typeof(Confluent.Kafka.Acks), typeof(TestAttribute), typeof(DotNet.Testcontainers.Builders.ContainerBuilder),
            typeof(org.apache.zookeeper.ZooKeeper), typeof(Polly.ResiliencePipeline), typeof(object),
        ];
        var names = ofPackages.SelectMany(type => type.Assembly.GetExportedTypes()).Concat(PublicTypes)
            .Where(type => !type.IsNested)
            .ToLookup(type => type.Namespace == nameof(KafkaChaos), type => type.Name);

        Assert.That(names[true], Has.Member(nameof(The)));
        Assert.That(names[true].Intersect(names[false]), Is.Empty);
    }
}
