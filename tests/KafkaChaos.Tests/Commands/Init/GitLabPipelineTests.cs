using KafkaChaos.Tool;
using NUnit.Framework;

namespace KafkaChaos.Tests.Commands;

/// <summary>The jobs that <c>init</c> adds to a project on GitLab leave its own as they are.</summary>
internal sealed class GitLabPipelineTests
{
    private const string Tests = "unit-tests: { script: [make test] }\n";
    private const string OnMergeRequest = "{ if: '$CI_PIPELINE_SOURCE == \"merge_request_event\"' }";
    private const string OnMain = "{ if: $CI_COMMIT_BRANCH == $CI_DEFAULT_BRANCH }";
    private const string NoSchedule = "[{ if: $CI_PIPELINE_SOURCE != 'schedule' }]";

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
    [TestCase($"{Tests}include: [{{ local: ci/*.yml }}]", true)]
    [TestCase($"{Tests}include: [{{ local: '*.yml' }}]", false)]
    [TestCase($"{Tests}include: [{{ local: '**.yml' }}]", true)]
    [TestCase($"{Tests}.all: {{ mr: [{OnMergeRequest}] }}\nlint: {{ script: [x], rules: [!reference [.all, mr]] }}", true)]
    [TestCase($"{Tests}workflow: {{ rules: [{{ if: $CI_MERGE_REQUEST_TITLE =~ /^Draft/, when: never }}, {OnMergeRequest}] }}", true)]
    [TestCase($"{Tests}workflow: {{ rules: [{{ if: $CI_MERGE_REQUEST_TARGET_BRANCH_NAME == 'dev' }}, {OnMain}] }}", true)]
    [TestCase($"api: {{ script: [x], rules: [{{ changes: [api/*] }}] }}\nworkflow: {{ rules: [{OnMergeRequest}, {OnMain}] }}", true)]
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
    [TestCase("rules: [{ if: $CI_MERGE_REQUEST_LABELS =~ /preview/ }]", false)]
    [TestCase($"by-day: {NoSchedule}, rules: !reference [ship-it, by-day]", false)]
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

    [Test]
    public void Schedule_StartsNoJobOfAnIncludeThatExcludesIt()
    {
        using var team = new TeamRepository().With(("ship.yml", "ship-it: { script: [x] }"));

        Assert.That(ProjectOf(team, $"{Tests}include: [{{ local: ship.yml, rules: {NoSchedule} }}]").ScheduledJobs, Is.EqualTo(["unit-tests"]));
    }

    [TestCase($"workflow: {{ rules: {NoSchedule} }}", "allow no scheduled pipeline")]
    [TestCase("preview: { script: [x], rules: [{ if: $CI_MERGE_REQUEST_IID, changes: [docs/*] }] }", "Some merge requests")]
    [TestCase("include: [{ project: ops/templates, file: x.yml }]", "list under include")]
    [SecondTier]
    public async Task Init_NamesWhatKeepsItsJobsFromWorking(string pipeline, string note)
    {
        using var team = new TeamRepository().With((".gitlab-ci.yml", Tests + pipeline));

        Assert.That(await team.TypeAsync("kafkachaos init three-zones"), Does.Contain(note));
    }

    private static GitLabProject ProjectOf(TeamRepository team, string pipeline) =>
        new(team.With((".gitlab-ci.yml", pipeline)).Folder);
}
