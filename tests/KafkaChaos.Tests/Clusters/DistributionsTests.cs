using KafkaChaos.Clusters;
using NUnit.Framework;

namespace KafkaChaos.Tests.Clusters;

public sealed class DistributionsTests
{
    [Test]
    public void Searched_WithoutTheVariable_NamesOnlyAFolderThatExists()
    {
        var parent = Directory.CreateTempSubdirectory("kafkachaos-distributions-");
        try
        {
            var home = parent.CreateSubdirectory("clone").FullName;
            Assert.That(Distributions.Of(home, named: null).Searched, Is.EqualTo("KAFKACHAOS_DIST, which is not set"));

            var beside = parent.CreateSubdirectory(Path.Combine("shared", "dist")).FullName;
            Assert.That(Distributions.Of(home, named: null).Searched, Is.EqualTo(beside));
        }
        finally
        {
            parent.Delete(recursive: true);
        }
    }
}
