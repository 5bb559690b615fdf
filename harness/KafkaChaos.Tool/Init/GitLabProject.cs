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
    private readonly HashSet<string> _read = [];
    private readonly List<string> _unseen = [];
    private readonly string _root;
    private bool _hasMergeRequestTemplate;

    /// <param name="root">The repository's top folder.</param>
    public GitLabProject(string root)
    {
        _root = root;
        Read(MainFile);
    }

    /// <summary>Whether a merge request has a pipeline of its own even without a job of ours.</summary>
    /// <remarks>If it has one, only that blocks the merge. So one with our job alone would hide the team's tests.</remarks>
    public bool HasMergeRequestPipelines =>
        JobsIn(OfMergeRequest).Any(job => job.Runs == true) || (JobsIn(OfMergeRequest).Any() && !JobsIn(OfPush).Any());

    /// <summary>Those that a schedule may start by themselves.</summary>
    public List<string> ScheduledJobs => [.. JobsIn(OfSchedule).Where(job => !job.IsManual).Select(job => job.Name)];

    /// <summary>What it includes from other places, whose jobs are unknown.</summary>
    public IReadOnlyList<string> Unseen => _unseen;

    // The first rule that holds decides. If that can't be told, the job may end up either way.
    private static Start Decide(IEnumerable<YamlNode> rules, Kind kind, string? usual)
    {
        List<string?> outcomes = [];
        foreach (var rule in rules)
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
        var mayBeNamed = kind != OfMergeRequest && words.Except(KindsOfRefs).Any();
        var hasConditions = list.Entries().Any(entry => entry.Key.Value != "refs");
        return isNamed && !hasConditions ? true : isNamed || mayBeNamed ? null : false;
    }

    private IEnumerable<(string Name, bool? Runs, bool IsManual)> JobsIn(Kind kind)
    {
        var workflow = _entries.GetValueOrDefault("workflow").At("rules");
        var exists = workflow is not null ? Decide(workflow.Items(), kind, null).Runs : !(_hasMergeRequestTemplate && kind == OfPush);
        var hasWorkflow = workflow is not null || _hasMergeRequestTemplate;
        foreach (var (name, job) in _entries.Where(entry => entry.Value is YamlMap && IsJob(entry.Key)))
        {
            var when = Find(job, "when").Text();
            var (runs, isManual) = Find(job, "rules") is { } rules
                ? Decide(rules.Items(), kind, when)
                : new(ByLists(job), IsManual: when == "manual");
            if ((exists & runs) != false)
            {
                yield return (name, exists & runs, isManual);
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

    private void Read(string file)
    {
        var path = Path.GetFullPath(Path.Combine(_root, file.TrimStart('/')));
        if (!_read.Add(path) || ImportContext.TextOf(path) is not { } text)
        {
            return;
        }

        var problems = new Problems();
        var root = YamlDocument.ParseForeign(text, path, problems) is [.., var last] ? last : null;
        _unseen.AddRange(problems.HasErrors ? [file] : []);
        root.At("include").Items().ToList().ForEach(Include);
        foreach (var entry in root.Entries())
        {
            _entries[entry.Key.Value] = entry.Value;
        }
    }

    private void Include(YamlNode include)
    {
        var local = include.Text() ?? include.TextAt("local");
        if (local is not null && !local.Contains("://", StringComparison.Ordinal) && !local.Contains('*'))
        {
            Read(local);
        }
        else if (include.TextAt("template") == "Workflows/MergeRequest-Pipelines.gitlab-ci.yml")
        {
            _hasMergeRequestTemplate = true;
        }
        else
        {
            _unseen.Add(include.TextAt("project") ?? include.TextAt("template") ?? include.TextAt("component") ?? "an include");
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
        private string? IfMergeRequest => this == OfMergeRequest ? Any : null;

        public Dictionary<string, string?> Variables => new()
        {
            [Source] = Name,
            ["CI_COMMIT_TAG"] = null,
            ["CI_COMMIT_BRANCH"] = this == OfMergeRequest ? null : Any,
            ["CI_DEFAULT_BRANCH"] = Any,
            ["CI_OPEN_MERGE_REQUESTS"] = this == OfSchedule ? null : Any,
            ["CI_MERGE_REQUEST_ID"] = IfMergeRequest,
            ["CI_MERGE_REQUEST_IID"] = IfMergeRequest,
            ["CI_MERGE_REQUEST_SOURCE_BRANCH_NAME"] = IfMergeRequest,
            ["CI_MERGE_REQUEST_TARGET_BRANCH_NAME"] = IfMergeRequest,
        };
    }
}
