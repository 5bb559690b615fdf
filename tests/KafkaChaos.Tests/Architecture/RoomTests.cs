using System.Text.RegularExpressions;
using NUnit.Framework;

namespace KafkaChaos.Tests.Architecture;

/// <summary>The rooms of the library and the arrows between them (docs/contributing/architecture.md).</summary>
public sealed partial class RoomTests
{
    private static readonly Dictionary<string, string[]> MayUse = new()
    {
        ["Model"] = [],
        ["Scenarios"] = ["Model"],
        ["Importing"] = ["Model", "Scenarios", "Clusters", "Probing"],
        ["Histories"] = ["Model"],
        ["Planning"] = ["Model"],
        ["Checking"] = ["Model", "Histories", "Planning", "Scenarios"],
        ["Reports"] = ["Model", "Histories", "Planning", "Checking"],
        ["Clusters"] = ["Model", "Histories"],
        ["Probing"] = ["Model", "Histories", "Clusters"],
        ["Nemeses"] = ["Model", "Histories", "Planning", "Clusters", "Probing"],
        ["Workloads"] = ["Model", "Histories", "Clusters", "Probing"],
        ["Observing"] = ["Model", "Histories", "Clusters", "Probing"],
        ["Runs"] = ["Model", "Scenarios", "Importing", "Histories", "Planning", "Checking", "Reports", "Clusters", "Probing", "Nemeses", "Workloads", "Observing"],
        ["Extensions"] =
        [
            "Model", "Scenarios", "Importing", "Histories", "Planning", "Checking", "Clusters", "Probing", "Nemeses",
            "Workloads", "Runs",
        ],
        ["Testing"] = ["Model", "Scenarios", "Histories", "Planning", "Checking", "Reports", "Clusters", "Runs"],
    };

    private static readonly string[] MayNameDocker = ["Extensions/", "Clusters/Docker/", "Clusters/Configuration/", "Runs/Platforms.cs", "Runs/IRunExtension.cs", "Testing/Worker/WorkerProgram.cs", "Runs/FormerApi.cs", "Nemeses/FormerApi.cs", "Probing/FormerApi.cs", "Observing/FormerApi.cs"];

    /// <summary>What lives in Clusters and keeps the namespace by which programs know it.</summary>
    private static readonly string[] OfClusters = ["KafkaChaos.Agents", "KafkaChaos.Runs.DeadRuns", "KafkaChaos.Runs.RunWatcher"];

    private static string Library { get; } = Path.Combine(Repository.Root, "harness", "KafkaChaos");

    [Test]
    public void EveryFolderOfTheLibraryIsARoom() =>
        Assert.That(Directory.GetDirectories(Library).Select(path => Path.GetFileName(path)!).Except(["bin", "obj"]), Is.EquivalentTo(MayUse.Keys));

    [Test]
    public void NoRoomUsesOneThatItMayNot()
    {
        var wrong = from room in MayUse
                    from file in Repository.SourcesBelow(Path.Combine(Library, room.Key))
                    from Match used in OtherRoom().Matches(OfClusters.Aggregate(File.ReadAllText(file), (text, name) => text.Replace(name, "KafkaChaos.Clusters", StringComparison.Ordinal)))
                    let other = used.Groups[1].Value
                    where other != "Extensions"
                    where other != room.Key && MayUse.ContainsKey(other) && !room.Value.Contains(other)
                    select $"{Path.GetRelativePath(Library, file)} uses {other}";
        Assert.That(wrong.Distinct(), Is.Empty);
    }

    // Each extension has a namespace of its own, so the compiler makes every user of it say so.
    [Test]
    public void Core_OfTheLibrary_NamesNoExtension()
    {
        var extensions = Path.Combine(Library, "Extensions");
        var misnamed = from folder in Directory.GetDirectories(extensions)
                       let declaration = $"namespace KafkaChaos.Extensions.{Path.GetFileName(folder)};"
                       from file in Repository.SourcesBelow(folder)
                       where !Code(file).Contains(declaration, StringComparison.Ordinal)
                       select file;
        var names = string.Join('|', Directory.GetDirectories(extensions).Select(Path.GetFileName));
        var users = from file in Repository.SourcesBelow(Library)
                    where !file.StartsWith(extensions, StringComparison.Ordinal)
                    where Regex.IsMatch(Code(file), $@"\bExtensions\.({names})\b")
                    select Path.GetFileNameWithoutExtension(file);

        Assert.That(misnamed, Is.Empty);

        // A test's worker starts runs as a command does, and the public report on a machine has a line for Prometheus.
        Assert.That(users, Is.EquivalentTo((string[])["Worker", "WorkerProgram", "SessionOrders", "MachineReport"]));
    }

    [TestCase("Run")]
    [TestCase("RunOptions")]
    [TestCase("RunPhases")]
    [TestCase("RunEnding")]
    [TestCase("DockerPlatform")]
    [TestCase("Cluster")]
    [TestCase("Nemesis")]
    public void PartOfARun_EvenByAScenariosKeys_NamesNoFeature(string type)
    {
        var file = Repository.SourcesBelow(Library).Single(path => Path.GetFileName(path) == $"{type}.cs");

        Assert.That(Code(file), Does.Not.Match("(?<!Exception)Service|Monitor|Prometheus|Alert|Survey|Rehearsal|Localhost"));
    }

    [Test]
    public void OnlyClustersKnowsDocker()
    {
        var wrong = from file in Repository.LibraryAndTool
                    where !file.StartsWith(Path.Combine(Library, "Clusters"), StringComparison.Ordinal)
                    where !file.Contains("/RunningClusters/Docker/", StringComparison.Ordinal)
                    where !file.StartsWith(Path.Combine(Library, "Extensions"), StringComparison.Ordinal)
                    where Docker().IsMatch(File.ReadAllText(file))
                    select Path.GetRelativePath(Library, file);
        Assert.That(wrong, Is.Empty);
    }

    [Test]
    public void OnlyWhereAPlatformIsChosenIsItKnownThatItIsDocker()
    {
        var types = Repository.SourcesBelow(Path.Combine(Library, "Clusters", "Docker")).SelectMany(file => Declared().Matches(Code(file))).Select(one => one.Groups[1].Value).ToHashSet();
        Assert.That(types, Does.Contain("DockerEngine").And.Contain("ClusterNode"));
        var wrong = from file in Repository.SourcesBelow(Library)
                    let place = Path.GetRelativePath(Library, file)
                    where !MayNameDocker.Any(allowed => place.StartsWith(allowed, StringComparison.Ordinal))
                    from Match word in Word().Matches(Code(file))
                    where types.Contains(word.Value)
                    select $"{place} names {word.Value}";
        Assert.That(wrong.Distinct(), Is.Empty);
    }

    [Test]
    public void Checking_EachLayer_UsesOnlyThoseBeforeIt()
    {
        string[] layers = ["Common", "State", "Impact", "Explanation", "Judging", "Wording", "Results"];
        var checking = Path.Combine(Library, "Checking");
        Assert.That(Directory.GetFileSystemEntries(checking).Select(Path.GetFileName), Is.EquivalentTo(layers.Append("README.md")));

        var files = layers.SelectMany((layer, rank) => Repository.SourcesBelow(Path.Combine(checking, layer))
            .Select(file => (Name: Path.GetRelativePath(checking, file), Rank: rank, Code: Code(file)))).ToList();
        var ranks = files.SelectMany(file => Declared().Matches(file.Code), (file, type) => (type.Groups[1].Value, file.Rank))
            .ToDictionary();
        var wrong = from file in files
                    let members = Member().Matches(file.Code).Select(member => member.Groups[1].Value).ToHashSet()
                    from Match word in Word().Matches(file.Code)
                    where ranks.GetValueOrDefault(word.Value) > file.Rank && !members.Contains(word.Value)
                    select $"{file.Name} uses {word.Value}";

        Assert.That(wrong.Distinct(), Is.Empty);
    }

    [Test]
    public void Checks_InJudging_HaveNoWords()
    {
        var wrong = from file in Repository.SourcesBelow(Path.Combine(Library, "Checking", "Judging"))
                    let texts = Silent().Matches(File.ReadAllText(file)).Select(match => match.Value)
                    where Wording().IsMatch(Code(file)) || texts.Any(text => text.StartsWith('"') && text.Contains(' '))
                    select Path.GetRelativePath(Library, file);
        Assert.That(wrong, Is.Empty);
    }

    [GeneratedRegex(@"\b(FindingText|Durations|Plurals)\b|\bnew (Finding|Flaw|Evidence|Reason)\(|\.(Statement|Cause)\.(Contains|StartsWith)")]
    private static partial Regex Wording();

    [Test]
    public void Wording_OfAnyCheck_NeverChoosesHostOverloaded() => Assert.That(
        FilesWith(
            @"\bPollReasons\b|\.Overloaded\(|\bHostOverloaded\b(?! =>)",
            Repository.SourcesBelow(Path.Combine(Library, "Checking", "Wording"))),
        Is.Empty);

    // The two checks that remain have the machine and the exits as their subject, and never fail by them.
    [TestCase("Judging", "Harness.cs")]
    [TestCase("Wording", "UnexpectedExitsWords.cs")]
    public void Checks_OfTheCluster_LeaveTheHostToExcuses(string folder, string exception) => Assert.That(
        FilesWith(@"\b(Casualties|Starvation)\b", Repository.SourcesBelow(Path.Combine(Library, "Checking", folder))),
        Is.EqualTo([exception]));

    [Test]
    public void FaultEvents_InTheLibraryAndTheTool_HaveNoMoreReadersThanBefore()
    {
        const string Event = @"Fault(Requested|Applied)\b";

        var readers = FilesWith(
            $@"\bOf(Type)?<{Event}|\b(is|as|or|not|case) {Event}|^ +{Event}( [a-z{{].*)? =>",
            Repository.LibraryAndTool);

        Assert.That(readers, Has.Count.EqualTo(14), $"Ask FaultLedger. This number may only fall: {string.Join(' ', readers)}");
    }

    private static List<string?> FilesWith(string pattern, IEnumerable<string> files) =>
        [.. files.Where(file => Regex.IsMatch(Code(file), pattern, RegexOptions.Multiline)).Select(Path.GetFileName)];

    [TestCase(@"\bRunData\.", "RunPage.cs")]
    [TestCase(@"ConditionalWeakTable<(Trial|History|RecordedRun|object)\b", "RunAnalysis.cs")]
    public void Measurements_OfARun_HaveOneOwner(string use, string owner) => Assert.That(
        Repository.LibraryAndTool.Where(file => Regex.IsMatch(Code(file), use)).Select(Path.GetFileName),
        Is.EqualTo((string[])[owner]));

    // A property, parameter, method or enum member may have the name of a type.
    [GeneratedRegex(@"(?:(?:\b(?:[A-Z]\w*|string|bool|int|long)|\w>|[)>]>)\?? |^    )([A-Z]\w+)(?=[,()]| [{=])", RegexOptions.Multiline)]
    private static partial Regex Member();

    // Neither comments nor texts.
    private static string Code(string file) => Silent().Replace(File.ReadAllText(file), "");

    [Test]
    public void TheRecordsOfAHistoryAreGoneThroughOnceForAllCheckers()
    {
        // Where something is wrong, the lines of the examples are looked for, too, and what was under way at a refusal.
        // So is the load around a backlog, if writes waited for a node at its CPU limit.
        string[] allowed =
            ["Ledger.cs", "Consumption.cs", "Examples.cs", "ResentBatches.cs", "ClientLatency.cs", "RateProof.cs", "BriefBacklog.cs"];
        var wrong = from file in Repository.SourcesBelow(Path.Combine(Library, "Checking"))
                    where !allowed.Contains(Path.GetFileName(file)) && Records().IsMatch(File.ReadAllText(file))
                    select Path.GetRelativePath(Library, file);
        Assert.That(wrong, Is.Empty);
    }

    // Not the namespace that a file declares: public types keep theirs when they move.
    [GeneratedRegex(@"(?<!namespace )\bKafkaChaos\.(\w+)\b")]
    private static partial Regex OtherRoom();

    [GeneratedRegex(@"Of<(SendOperation|ReadRecord|ConsumedRecord|HistoryEvent)>\(|[hH]istory\.(Sends\(|Reads\(|HandedAndOthers\b|Events\b)")]
    private static partial Regex Records();

    [GeneratedRegex(@"^(?:public|internal) [a-z ]*\b(?:class|record|struct|interface|enum) (\w+)", RegexOptions.Multiline)]
    private static partial Regex Declared();

    // Members that share a name with a type follow a dot or their own type, or precede what they are given.
    [GeneratedRegex(@"(?<!\.|\b(?:string|bool|int|long)\?? )\b[A-Z]\w+\b(?! =)")]
    private static partial Regex Word();

    [GeneratedRegex(@"//.*|""(?:[^""\\\n]|\\.)*""")]
    private static partial Regex Silent();

    [GeneratedRegex(@"using (Docker\.DotNet|DotNet\.Testcontainers)")]
    private static partial Regex Docker();
}
