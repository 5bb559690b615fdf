using NUnit.Framework;
using NUnit.Framework.Internal;
using YamlDotNet.RepresentationModel;

namespace KafkaChaos.Tests.Launcher;

/// <summary><c>./kafkachaos test --all --shard</c> runs every test once, in shards of about the same length.</summary>
internal sealed class TestShardTests
{
    private const string Minutes = "# A comment\n60 Project\n";

    private static IEnumerable<string> Projects =>
        Directory.GetDirectories(Path.Combine(Repository.Root, "tests"), "*Tests")
            .SelectMany(folder => Directory.GetFiles(folder, "*.csproj"))
            .Select(project => Path.GetFileNameWithoutExtension(project))
            // Listing its own tests three times takes minutes, so only --all does it.
            .Where(project => RandomCases.AreAll || project != "KafkaChaos.Tests");

    // Each shard is listed by a process of its own, as it is run. So a test whose name changes would show here.
    [TestCaseSource(nameof(Projects)), SecondTier]
    public async Task Shards_OfARealProject_HaveEachTestOnce(string project)
    {
        var all = await ListAsync(project, "");

        string[][] shards = [await ListAsync(project, "1/2"), await ListAsync(project, "2/2")];

        Assert.That(shards, Has.None.Empty);
        Assert.That(shards.SelectMany(shard => shard).Order(StringComparer.Ordinal), Is.EqualTo(all.Order(StringComparer.Ordinal)));
    }

    [Test]
    public void Shards_OfAnyCountAndInAnyOrderOfTheFiles_HaveEachTestOnce([Values(1, 2, 3, 7, 40)] int count)
    {
        var all = Shard(1, 1, Minutes);

        var shards = Enumerable.Range(1, count).SelectMany(number => Shard(number, count, Minutes, isReversed: number % 2 == 0));

        Assert.That(all, Has.Count.EqualTo(12));
        Assert.That(shards, Is.EquivalentTo(all));
    }

    [TestCase(Minutes, "Shared", 1)]
    [TestCase(Minutes, "Own", 8)]
    [TestCase("1 Project", "Own", 1)]
    public void Class_WithACommonSetUpOrQuick_StaysTogether(string durations, string method, int expected)
    {
        var shards = Enumerable.Range(1, 20).Select(number => Shard(number, 20, durations));

        Assert.That(shards.Count(shard => shard.Exists(name => name.StartsWith(method, StringComparison.Ordinal))), Is.EqualTo(expected));
    }

    [TestCase("720 Own(3)", 2, 3, "Own(3)")]
    [TestCase("1 Own(3)\n720 Own(3)", 2, 3, "Own(3)")]
    [TestCase("330 Alone(0)", 1, 2, "Alone(0)")]
    public void Test_AsLongAsAllOthers_GetsAShardOfItsOwn(string line, int number, int count, string test) =>
        Assert.That(Shard(number, count, Minutes + line), Is.EqualTo([test]));

    [Test]
    public void Shard_AfterASmallCorrectionOfADuration_KeepsItsTests([Values("", "70 Own(6)", "50 Own(0)")] string line) =>
        Assert.That(Shard(2, 3, Minutes + line), Is.EqualTo(["Own(2)", "Own(3)", "Own(4)", "Own(5)", "Own(6)"]));

    [Test]
    public void Workflow_OfAllTests_HasAJobForEachShard()
    {
        var workflow = new YamlStream();
        workflow.Load(new StringReader(File.ReadAllText(Path.Combine(Repository.Root, ".github/workflows/all-tests.yml"))));

        // The workflow takes the count of its jobs for that of the shards, so the matrix must have nothing else.
        var matrix = (YamlMappingNode)workflow.Documents[0].RootNode["jobs"]["shard"]["strategy"]["matrix"];
        var shards = ((YamlSequenceNode)matrix.Single().Value).Select(shard => $"{shard}").ToList();

        Assert.That(shards, Is.EqualTo(Enumerable.Range(1, shards.Count).Select(number => $"{number}")));
    }

    [Test]
    public void Workflow_OfCi_HasTheFirstTierAndEachShardOfTheSecond()
    {
        var workflow = new YamlStream();
        workflow.Load(new StringReader(File.ReadAllText(Path.Combine(Repository.Root, ".github/workflows/ci.yml"))));

        var jobs = (YamlSequenceNode)workflow.Documents[0].RootNode["jobs"]["test"]["strategy"]["matrix"]["include"];

        var count = jobs.Children.Count - 1;
        var shards = Enumerable.Range(1, count).Select(number => $"--second-tier --shard {number}/{count}");
        Assert.That(jobs.Select(job => $"{job["options"]}"), Is.EqualTo(shards.Prepend("")));
    }

    [Test]
    public void Shards_WithIgnoredTests_AreEvenInThoseThatRun()
    {
        var project = new TestSuite("Project.dll");
        var ignored = Fixture<FakeClass>("Ignored", 8, isReversed: false);
        new IgnoreAttribute("only with --all").ApplyToTest(ignored);
        project.Add(ignored);
        project.Add(Fixture<FakeClass>("Own", 4, isReversed: false));

        ShardsAttribute.Keep(project, 2, 2, Minutes);

        Assert.That(TestTree.CasesOf(project).Select(test => test.Name), Is.EqualTo(["Own(2)", "Own(3)"]));
    }

    private static List<string> Shard(int number, int count, string durations, bool isReversed = false)
    {
        var project = new TestSuite("Project.dll");
        var alone = Fixture<FakeClass>("Alone", 1, isReversed);
        new NonParallelizableAttribute().ApplyToTest(alone);
        project.Add(alone);
        project.Add(Fixture<FakeClass>("Own", 8, isReversed));
        project.Add(Fixture<FakeClassWithSetUp>("Shared", 3, isReversed));

        ShardsAttribute.Keep(project, number, count, durations);
        return [.. TestTree.CasesOf(project).Select(test => test.Name)];
    }

    private static TestFixture Fixture<T>(string name, int cases, bool isReversed)
    {
        var fixture = new TestFixture(new TypeWrapper(typeof(T))) { FullName = name };
        var method = new MethodWrapper(typeof(T), typeof(T).GetMethod(nameof(ToString))!);
        var names = Enumerable.Range(0, cases).Select(index => $"{name}({index})");
        foreach (var test in isReversed ? names.Reverse() : names)
        {
            fixture.Add(new TestMethod(method) { Name = test, FullName = test });
        }

        return fixture;
    }

    private static async Task<string[]> ListAsync(string project, string shard)
    {
        var output = await Bash.RunAsync(
            Repository.Root,
            $"dotnet test tests/{project}/bin/Release/net11.0/{project}.dll --list-tests",
            ("KAFKACHAOS_TESTS", "all"),
            (ShardsAttribute.Variable, shard));
        return [.. output.Split('\n').Where(line => line.StartsWith("    ", StringComparison.Ordinal))];
    }

    private abstract class FakeClass;

    // The set-up is inherited, as that of a ClusterFixture is.
    private abstract class FakeClassWithSetUp : FakeSetUp;

    private abstract class FakeSetUp
    {
        [OneTimeSetUp]
        public static void StartCluster()
        {
        }
    }
}
