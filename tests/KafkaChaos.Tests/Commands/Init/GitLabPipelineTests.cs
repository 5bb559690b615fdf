using KafkaChaos.Tool;
using NUnit.Framework;

namespace KafkaChaos.Tests.Commands;

/// <summary>The jobs that <c>init</c> adds to a project on GitLab leave its own as they are.</summary>
internal sealed class GitLabPipelineTests
{
    private const string Tests = "unit-tests: { script: [make test] }\n";
    private const string OnMergeRequest = "{ if: '$CI_PIPELINE_SOURCE == \"merge_request_event\"' }";

    [TestCase(Tests, false)]
    [TestCase("", false)]
    [TestCase($"lint: {{ script: [x], rules: [{OnMergeRequest}] }}", true)]
    [TestCase("lint: { script: [x], only: [merge_requests] }", true)]
    [TestCase(".mr: { rules: [{ if: $CI_MERGE_REQUEST_IID }] }\nlint: { extends: .mr, script: [x] }", true)]
    [TestCase($"{Tests}.unused: {{ rules: [{OnMergeRequest}] }}", false)]
    [TestCase($"{Tests}workflow: {{ rules: [{OnMergeRequest}, {{ if: $CI_COMMIT_TAG }}] }}", true)]
    [TestCase($"{Tests}workflow: {{ rules: [{{ if: $CI_MERGE_REQUEST_ID, when: never }}, {{ when: always }}] }}", false)]
    [TestCase($"{Tests}review: {{ script: [x], rules: [{{ if: '$REVIEW == \"yes\"' }}] }}", false)]
    [TestCase($"{Tests}include: {{ template: Workflows/MergeRequest-Pipelines.gitlab-ci.yml }}", true)]
    [TestCase("include: [{ local: /ci/lint.yml }]", true)]
    public void Gate_JoinsOnlyAKindOfPipelineThatTheProjectHas(string pipeline, bool hasMergeRequestPipelines)
    {
        using var team = new TeamRepository().With(("ci/lint.yml", $"lint: {{ script: [x], rules: [{OnMergeRequest}] }}"));

        Assert.That(ProjectOf(team, pipeline).HasMergeRequestPipelines, Is.EqualTo(hasMergeRequestPipelines));
    }

    [TestCase("rules: [{ if: $CI_COMMIT_BRANCH == $CI_DEFAULT_BRANCH }]", true)]
    [TestCase("rules: [{ if: '$CI_COMMIT_BRANCH == \"main\" && $CI_PIPELINE_SOURCE != \"schedule\"' }]", false)]
    [TestCase("rules: [{ if: '$CI_PIPELINE_SOURCE =~ /^(schedule|api)$/', when: never }, { when: on_success }]", false)]
    [TestCase("rules: [{ if: '($CI_COMMIT_TAG || $CI_MERGE_REQUEST_ID) && $GO' }]", false)]
    [TestCase("rules: [{ if: $CI_COMMIT_BRANCH, when: manual }]", false)]
    [TestCase("only: [main]", true)]
    [TestCase("only: [tags]", false)]
    [TestCase("except: [schedules]", false)]
    [TestCase("stage: deploy", true)]
    public void Schedule_StartsTheJobsWhoseRulesMayHold(string condition, bool starts)
    {
        using var team = new TeamRepository();

        var project = ProjectOf(team, $"ship-it: {{ script: [make deploy], {condition} }}");

        Assert.That(project.ScheduledJobs, starts ? Is.EqualTo(["ship-it"]) : Is.Empty);
    }

    [Test, SecondTier]
    public async Task Init_BesideJobsOfBranches_AddsNoOtherPipeline_AndNamesWhatItsScheduleStarts()
    {
        using var team = new TeamRepository()
            .With((".gitlab-ci.yml", $"{Tests}include: {{ project: ops/templates, file: x.yml }}"));

        var output = await team.TypeAsync("kafkachaos init three-zones");

        Assert.That(team.TextOf(".gitlab/kafkachaos-gate.yml"), Does.Contain("\"push\"").And.Not.Contain("merge_request"));
        Assert.That(output, Does.Contain("also start your job unit-tests").And.Contain("ops/templates"));
    }

    private static GitLabProject ProjectOf(TeamRepository team, string pipeline) =>
        new(team.With((".gitlab-ci.yml", pipeline)).Folder);
}
