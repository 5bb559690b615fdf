using NUnit.Framework;

namespace KafkaChaos.Tests.Packages;

/// <summary>What MSBuild makes of the project's settings, in a repository that has nothing else.</summary>
[SecondTier]
internal sealed class BuildSettingsTests
{
    private string _folder = "";
    private string _commit = "";

    [OneTimeSetUp]
    public async Task CreateRepository()
    {
        _folder = Directory.CreateTempSubdirectory("kafkachaos-version-").FullName;
        _commit = await Bash.RunAsync(_folder, """
            export GIT_CONFIG_GLOBAL=/dev/null GIT_COMMITTER_DATE=2027-03-04T01:02:03+01:00
            git init --quiet origin && cd origin && mkdir harness
            cp "$root/Directory.Build.props" "$root/.gitattributes" .
            cp "$root/harness/Version.targets" harness
            echo '$Format:%ct %H$' >harness/commit.txt
            echo '<Project Sdk="Microsoft.NET.Sdk"><Import Project="Version.targets" /></Project>' >harness/a.csproj
            git add .
            for message in first second; do
              git -c user.name=test -c user.email=test@example.com commit --quiet --allow-empty -m $message
            done
            git rev-parse --short=7 HEAD
            """, ("root", Repository.Root));
    }

    [OneTimeTearDown]
    public void DeleteRepository() => Directory.Delete(_folder, recursive: true);

    [TestCase("git clone --quiet --depth 1 \"file://$PWD/../origin\" .", "0.1.20270304.203+COMMIT")]
    [TestCase("git -C ../origin archive HEAD | tar x", "0.1.20270304.203+COMMIT")]
    [TestCase("git clone --quiet ../origin . && echo >>harness/a.csproj", "0.1.20270304.203+COMMIT.modified")]
    [TestCase("cp -R ../origin/* .", "0.1.0+unknown")]
    public async Task Version_HoweverTheSourceCame_NamesItsCommit(string fetch, string expected)
    {
        var folder = Directory.CreateDirectory(Path.Combine(_folder, Path.GetRandomFileName())).FullName;
        await Bash.RunAsync(folder, fetch);

        var version = await Bash.RunAsync(
            folder, "dotnet msbuild harness -t:GetAssemblyVersion -getProperty:InformationalVersion");

        Assert.That(version, Is.EqualTo(expected.Replace("COMMIT", _commit, StringComparison.Ordinal)));
    }

    [TestCase("true", "true")]
    [TestCase("", "false")]
    public async Task Warnings_AreErrors_OnlyInAStrictBuild(string strict, string expected)
    {
        const string Query = "dotnet msbuild origin/harness -getProperty:TreatWarningsAsErrors";

        Assert.That(await Bash.RunAsync(_folder, Query, ("KAFKACHAOS_STRICT", strict)), Is.EqualTo(expected));
    }
}
