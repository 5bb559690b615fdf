using System.CommandLine;
using System.Reflection;
using KafkaChaos.Importing;

namespace KafkaChaos.Tool;

/// <summary>The part of <c>init</c> that chooses the CI system and writes its workflow.</summary>
internal sealed class InitWorkflow
{
    private const string GitHub = "github";
    private const string GitLab = "gitlab";
    private const string None = "none";
    private const string GitLabPipeline = ".gitlab-ci.yml";
    private const string GitLabJobs = ".gitlab/kafkachaos.yml";

    private static readonly string[] Systems = [GitHub, GitLab, None];

    private readonly Option<string?> _system = new("--ci")
    {
        Description = "github, gitlab or none. [default: what your repository uses]",
        HelpName = "system",
    };

    private readonly Option<string?> _repository = new("--tool-repository")
    {
        Description = "Where CI gets KafkaChaos. [default: where you got it]",
        HelpName = "url",
    };

    private readonly Option<string?> _revision = new("--tool-ref")
    {
        Description = "Its tag or full commit id. [default: that of this build]",
        HelpName = "ref",
    };

    public InitWorkflow(Verb verb)
    {
        verb.Add(_system.AcceptOnlyFromAmong(Systems));
        verb.Add(_repository);
        verb.Add(_revision);
    }

    private static string? OfThisBuild(string key) =>
        typeof(InitWorkflow).Assembly.GetCustomAttributes<AssemblyMetadataAttribute>()
            .FirstOrDefault(metadata => metadata.Key == key)?.Value;

    public async Task AddAsync(ParseResult parsed, InitDraft draft, CancellationToken token)
    {
        var root = RootOf(new DirectoryInfo(".")) ?? ".";
        var system = parsed.GetValue(_system)
            ?? await DetectAsync(root, token)
            ?? Systems[Prompt.Choose("Which CI system runs the suite?", [.. Systems])];
        if (system == None)
        {
            return;
        }

        var path = Path.Combine(root, system == GitHub ? ".github/workflows/kafkachaos.yml" : GitLabJobs);
        if (Path.Exists(path))
        {
            draft.Notes.Add($"{Path.GetRelativePath(".", path)} exists already, and stays as it is.");
            return;
        }

        var workflow = new WorkflowText(SuiteFrom(root, draft), await RepositoryAsync(parsed, token), Revision(parsed));
        draft.Add(path, system == GitHub ? workflow.ForGitHub() : workflow.ForGitLab());
        if (workflow.MissingVariables.Any())
        {
            var names = string.Join(" and ", workflow.MissingVariables);
            draft.Notes.Add(
                $"The workflow must know where to get KafkaChaos with git. Set {names} in your repository's CI variables.");
        }

        if (system == GitLab)
        {
            IncludeInPipeline(Path.Combine(root, GitLabPipeline), draft);
        }
    }

    private static string? RootOf(DirectoryInfo? folder) =>
        folder is null || Path.Exists(Path.Combine(folder.FullName, ".git")) ? folder?.FullName : RootOf(folder.Parent);

    private static async Task<string?> DetectAsync(string root, CancellationToken token)
    {
        if (File.Exists(Path.Combine(root, GitLabPipeline)))
        {
            return GitLab;
        }

        var origin = await GitRemote.OriginAsync(root, token);
        return origin?.Host.Split('.').FirstOrDefault(label => label is GitHub or GitLab)
            ?? (Directory.Exists(Path.Combine(root, ".github")) ? GitHub : null);
    }

    // CI systems expand what follows a dollar sign, and the job reads one path from each line.
    private static string SuiteFrom(string root, InitDraft draft)
    {
        var path = Path.GetRelativePath(root, draft.SuitePath).Replace(Path.DirectorySeparatorChar, '/');
        return path.StartsWith("../", StringComparison.Ordinal) || path.Any(letter => letter == '$' || char.IsControl(letter))
            ? throw Refusal.Of("--folder", "a workflow needs a path inside the repository, without a dollar sign", path)
            : path;
    }

    private async Task<Uri?> RepositoryAsync(ParseResult parsed, CancellationToken token)
    {
        var address = parsed.GetValue(_repository)
            ?? (await GitRemote.OriginAsync(Home.Path, token))?.AbsoluteUri
            ?? OfThisBuild("RepositoryUrl")
            ?? Prompt.Ask("From which Git address can CI get KafkaChaos?", "set it later");
        return address is null
            ? null
            : GitRemote.Parse(address)
                ?? throw Refusal.Of(_repository.Name, "expected an address such as https://example.com/kafkachaos.git");
    }

    private string? Revision(ParseResult parsed)
    {
        var revision = parsed.GetValue(_revision) ?? OfThisBuild("Tag") ?? OfThisBuild("Commit");
        return revision is null || (BuiltIns.IsPlain(revision) && !revision.Contains(':'))
            ? revision
            : throw Refusal.Of(_revision.Name, "expected a tag or a full commit id", revision);
    }

    private static void IncludeInPipeline(string pipeline, InitDraft draft)
    {
        const string Include = $"include:\n  - local: {GitLabJobs}";
        draft.Add(pipeline, $"{Include}\n");
        if (InitDraft.IsKeptWithout(pipeline, GitLabJobs))
        {
            draft.Notes.Add($"Add this to {GitLabPipeline}. The jobs need the stage test.\n{Include}");
        }

        draft.Notes.Add(
            "In GitLab, add a schedule under Build, Pipeline schedules. The runner must allow privileged containers.");
    }
}
