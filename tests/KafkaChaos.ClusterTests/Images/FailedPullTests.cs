using KafkaChaos.Clusters;
using KafkaChaos.Model;
using NUnit.Framework;

namespace KafkaChaos.ClusterTests;

/// <summary>What the user hears of a pull that fails, if a build takes its place.</summary>
internal sealed class FailedPullTests : ClusterTest
{
    private readonly List<string> _log = [];

    [Test]
    public async Task NodesImage_ThatIsBuiltAfterAFailedPull_IsExplainedBeforeTheBuild()
    {
        using var nobody = new ClosedPort();
        Directory.CreateDirectory(Path.Combine(Runs, Distributions.FolderOf(NodeKind.Kafka, "3.9.99")));
        var source = new ImageSource(Engine, null, _log.Add)
        {
            Mirror = ImageMirror.Parse(nobody.Address),
            Distributions = new(Runs),
            Build = (_, _) =>
            {
                _log.Add("the build");
                return Task.FromResult((true, ""));
            },
        };

        await source.GetAsync(NodeKind.Kafka, "3.9.99", ImageFlavour.Any, CancellationToken.None);

        AssertExplained($"{nobody.Address}/apache/kafka:3.9.99");
        Assert.That(_log[^1], Is.EqualTo("the build"));
    }

    [Test]
    public async Task BaseImage_ThatIsReplacedAfterAFailedPull_IsExplainedBeforeTheBuild()
    {
        using var nobody = new ClosedPort();
        var debian = await TestImages.DebianAsync();
        var recipe = new ImageRecipe($"{TestImages.Mirror}/own:{Guid.NewGuid():N}", "debian:13", "", "", "test=1", _ => { });

        var refusals = await new OwnImage(Engine, null, _log.Add) { Mirror = ImageMirror.Parse(nobody.Address) }
            .MakeAsync(recipe, CancellationToken.None);
        await Command.DockerAsync("", "image", "rm", recipe.Reference);

        Assert.That(refusals, Is.Null);
        AssertExplained($"{nobody.Address}/debian:13");
        Assert.That(_log[^1], Does.EndWith($"building on {debian}"));
    }

    private void AssertExplained(string image) => Assert.That(
        _log[^2], Does.StartWith($"image {image} cannot be pulled").And.Contain("connection refused").And.Not.Contain("\n"));
}
