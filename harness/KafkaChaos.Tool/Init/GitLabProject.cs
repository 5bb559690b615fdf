using System.Text.RegularExpressions;
using KafkaChaos.Importing;

namespace KafkaChaos.Tool;

/// <summary>Which of a team's own jobs run in which kind of GitLab's pipelines, as far as its repository tells.</summary>
internal sealed class GitLabProject
{
    public const string MainFile = ".gitlab-ci.yml";

    private const string Source = "CI_PIPELINE_SOURCE";
    private const string Any = GitLabCondition.AnyText;
    private const string Never = "never";
    private const int MostExtensions = 11;

    private static readonly string[] Keywords =
    [
        "default", "include", "stages", "variables", "workflow", "image", "services", "cache", "before_script",
        "after_script",
    ];

    private static readonly string[] KindsOfRefs =
        ["branches", "tags", "pushes", "schedules", "merge_requests", "api", "web", "triggers", "pipelines"];

    private static readonly Kind OfMergeRequest = new("merge_request_event", ["merge_requests"]);
    private static readonly Kind OfPush = new("push", ["branches", "pushes"]);
    private static readonly Kind OfSchedule = new("schedule", ["branches", "schedules"]);

    private readonly Dictionary<string, YamlNode> _entries = [];
    private readonly Dictionary<string, YamlNode[]> _includedIf = [];
    private readonly HashSet<string> _read = [];
    private readonly List<string> _unseen = [];
    private readonly string _root;
    private bool _hasMergeRequestTemplate;

    /// <param name="root">The repository's top folder.</param>
    public GitLabProject(string root)
    {
        _root = root;
        Read(MainFile, []);
    }

    /// <summary>Whether a merge request has a pipeline of its own even without a job of ours.</summary>
    /// <remarks>If it has one, only that blocks the merge. So one with our job alone would hide the team's tests.</remarks>
    public bool HasMergeRequestPipelines =>
        JobsIn(OfMergeRequest).Any(job => job.IsCertain) || (JobsIn(OfMergeRequest).Any() && !JobsIn(OfPush).Any());

    /// <summary>Those that give only some merge requests a pipeline, which then lacks the jobs of the branch.</summary>
    public List<string> OccasionalJobs => HasMergeRequestPipelines ? [] : [.. JobsIn(OfMergeRequest).Select(job => job.Name)];

    public bool AllowsSchedules => MayExist(OfSchedule);

    public bool HasIncludes => _entries.ContainsKey("include");

    /// <summary>Those that a schedule may start by themselves.</summary>
    public List<string> ScheduledJobs => [.. JobsIn(OfSchedule).Where(job => !job.IsManual).Select(job => job.Name)];

    /// <summary>What it includes from other places, whose jobs are unknown.</summary>
    public IReadOnlyList<string> Unseen => _unseen;

    private YamlNode? WorkflowRules => _entries.GetValueOrDefault("workflow").At("rules");

    // The first rule that holds decides. If that can't be told, the job may end up either way.
    private Start Decide(YamlNode rules, Kind kind, string? usual = null)
    {
        List<string?> outcomes = [];
        foreach (var rule in Flattened(rules))
        {
            var holds = Holds(rule, kind);
            outcomes.AddRange(holds == false ? [] : [rule.TextAt("when") ?? usual]);
            if (holds == true)
            {
                return Start.Of(outcomes);
            }
        }

        return Start.Of([.. outcomes, Never]);
    }

    private IEnumerable<YamlNode> Flattened(YamlNode node, int depth = 0) => node switch
    {
        YamlList { Tag: "!reference", Items: [var name, ..] } path
            when depth < MostExtensions && Referenced(name, path.Items.Skip(1)) is { } target => Flattened(target, depth + 1),
        YamlList { Tag: null } list => list.Items.SelectMany(item => Flattened(item, depth)),
        _ => [node],
    };

    private YamlNode? Referenced(YamlNode name, IEnumerable<YamlNode> keys) =>
        _entries.GetValueOrDefault(name.Text() ?? "").At([.. keys.Select(key => key.Text() ?? "")]);

    private static bool? Holds(YamlNode rule, Kind kind)
    {
        var holds = rule.TextAt("if") is { } text ? GitLabCondition.Holds(text, kind.Variables) : true;
        var dependsOnMore = rule is not YamlMap || (rule.At("changes") ?? rule.At("exists")) is not null;
        return dependsOnMore ? holds & null : holds;
    }

    // A word that is no keyword is the name or the pattern of a branch.
    private static bool? IsListed(YamlNode list, Kind kind)
    {
        var words = (list is YamlMap ? list.At("refs") : list).Items().Select(word => word.Text()).ToList();
        var isNamed = words.Intersect(kind.Words).Any() || (words.Count == 0 && kind != OfMergeRequest);
        var mayBeNamed = words.Except(KindsOfRefs).Any(word => kind == OfSchedule || (kind == OfPush && word is ['/', ..]));
        var hasConditions = list.Entries().Any(entry => entry.Key.Value != "refs");
        return isNamed && !hasConditions ? true : isNamed || mayBeNamed ? null : false;
    }

    private bool MayExist(Kind kind) =>
        WorkflowRules is { } rules ? Decide(rules, kind).Runs != false : !(_hasMergeRequestTemplate && kind == OfPush);

    // A job is certain if every pipeline of that kind has it.
    private IEnumerable<(string Name, bool IsCertain, bool IsManual)> JobsIn(Kind kind)
    {
        var hasWorkflow = WorkflowRules is not null || _hasMergeRequestTemplate;
        foreach (var (name, job) in _entries.Where(entry => entry.Value is YamlMap && IsJob(entry.Key) && MayExist(kind)))
        {
            var when = Find(job, "when").Text();
            var (runs, isManual) = Find(job, "rules") is { } rules
                ? Decide(rules, kind, when)
                : new(ByLists(job), IsManual: when == "manual");
            runs = _includedIf[name].Aggregate(runs, (holds, ofInclude) => holds & Decide(ofInclude, kind).Runs);
            if (runs != false)
            {
                yield return (name, runs == true, isManual);
            }
        }

        // Without a word of its own, a job stays out of merge requests, unless the workflow has rules.
        bool? ByLists(YamlNode job) =>
            (Find(job, "only") is { } only ? IsListed(only, kind) : kind != OfMergeRequest || hasWorkflow)
            & !(Find(job, "except") is { } except ? IsListed(except, kind) : false);

        static bool IsJob(string key) => key is not ['.', ..] && !Keywords.Contains(key)
            && !key.StartsWith("kafkachaos", StringComparison.Ordinal);
    }

    // Of several templates that a job extends, the last one wins.
    private YamlNode? Find(YamlNode? job, string key, int depth = 0) => job.At(key) ?? job.At("extends").Items()
        .Where(_ => depth < MostExtensions)
        .Select(name => Find(_entries.GetValueOrDefault(name.Text() ?? ""), key, depth + 1))
        .LastOrDefault(found => found is not null);

    private void Read(string file, YamlNode[] includedIf)
    {
        var path = Path.GetFullPath(Path.Combine(_root, file.TrimStart('/')));
        if (!_read.Add(path) || ImportContext.TextOf(path) is not { } text)
        {
            return;
        }

        var problems = new Problems();
        var root = YamlDocument.ParseForeign(text, path, problems) is [.., var last] ? last : null;
        _unseen.AddRange(problems.HasErrors ? [file] : []);
        root.At("include").Items().ToList().ForEach(include => Include(include, includedIf));
        foreach (var entry in root.Entries())
        {
            _entries[entry.Key.Value] = entry.Value;
            _includedIf[entry.Key.Value] = includedIf;
        }
    }

    // One star stays within a folder, and two lead into those below.
    private List<string> FilesOf(string local)
    {
        if (!local.Contains('*'))
        {
            return [local];
        }

        var pattern = Regex.Escape(local.TrimStart('/'))
            .Replace(@"\*\*", ".*", StringComparison.Ordinal).Replace(@"\*", "[^/]*", StringComparison.Ordinal);
        var paths = FolderWalk.Files(_root).Select(file => Path.GetRelativePath(_root, file.Path).Replace('\\', '/'));
        return [.. paths.Where(path => Regex.IsMatch(path, $"^{pattern}$", RegexOptions.NonBacktracking))];
    }

    private void Include(YamlNode include, YamlNode[] includedIf)
    {
        var local = include.Text() ?? include.TextAt("local");
        if (local is not null && !local.Contains("://", StringComparison.Ordinal))
        {
            FilesOf(local).ForEach(file => Read(file, include.At("rules") is { } rules ? [.. includedIf, rules] : includedIf));
        }
        else if (include.TextAt("template") == "Workflows/MergeRequest-Pipelines.gitlab-ci.yml")
        {
            _hasMergeRequestTemplate = true;
        }
        else
        {
            var source = include.TextAt("project") ?? include.TextAt("template") ?? include.TextAt("component");
            _unseen.Add(source ?? "a remote file");
        }
    }

    /// <param name="Runs">Whether a pipeline has a job; null if that can't be told.</param>
    /// <param name="IsManual">Whether somebody must then start it.</param>
    private sealed record Start(bool? Runs, bool IsManual)
    {
        /// <param name="outcomes">The <c>when</c> of each rule that may decide.</param>
        public static Start Of(List<string?> outcomes)
        {
            var starts = outcomes.FindAll(when => when != Never);
            var runs = starts.Count == 0 ? false : starts.Count == outcomes.Count ? true : (bool?)null;
            return new(runs, starts.TrueForAll(when => when == "manual"));
        }
    }

    /// <summary>A kind of pipeline. That of a push is for the branch of an open merge request.</summary>
    /// <param name="Name">The value of CI_PIPELINE_SOURCE.</param>
    /// <param name="Words">By which <c>only</c> and <c>except</c> name it.</param>
    private sealed record Kind(string Name, string[] Words)
    {
        private static readonly string[] SetForSomeMergeRequests = ["CI_MERGE_REQUEST_LABELS", "CI_MERGE_REQUEST_MILESTONE"];

        public Dictionary<string, string?> Variables => this == OfMergeRequest
            ? Known
            : new([.. Known, .. SetForSomeMergeRequests.Select(name => KeyValuePair.Create(name, (string?)null))]);

        private string? IfMergeRequest => this == OfMergeRequest ? Any : null;

        private string Branch => this == OfSchedule ? Any : GitLabCondition.OtherText;

        private Dictionary<string, string?> Known => new()
        {
            [Source] = Name,
            ["CI_COMMIT_TAG"] = null,
            ["CI_COMMIT_BRANCH"] = this == OfMergeRequest ? null : Branch,
            ["CI_COMMIT_REF_NAME"] = Branch,
            ["CI_DEFAULT_BRANCH"] = Any,
            ["CI_OPEN_MERGE_REQUESTS"] = this == OfSchedule ? null : Any,
            ["CI_MERGE_REQUEST_ID"] = IfMergeRequest,
            ["CI_MERGE_REQUEST_IID"] = IfMergeRequest,
            ["CI_MERGE_REQUEST_TITLE"] = IfMergeRequest,
            ["CI_MERGE_REQUEST_EVENT_TYPE"] = IfMergeRequest,
            ["CI_MERGE_REQUEST_SOURCE_BRANCH_NAME"] = IfMergeRequest,
            ["CI_MERGE_REQUEST_TARGET_BRANCH_NAME"] = IfMergeRequest,
        };
    }
}
