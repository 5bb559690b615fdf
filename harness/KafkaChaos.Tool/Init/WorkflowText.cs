namespace KafkaChaos.Tool;

/// <summary>The workflows that run a suite every night, and plan its layout for every pull request.</summary>
/// <param name="Suite">The batch file's path from the repository's root.</param>
/// <param name="Repository">Where KafkaChaos comes from. If null, a variable of the CI system says it.</param>
/// <param name="Revision">Its commit or tag, likewise.</param>
internal sealed record WorkflowText(string Suite, Uri? Repository, string? Revision)
{
    private const string SuiteVariable = "KAFKACHAOS_SCENARIOS";
    private const string ToolCache = ".kafkachaos-tool";
    private const string DownloadsHash = "hashFiles('.kafkachaos-downloads/*.sha512')";

    private const string SetupStep = """
        - uses: actions/setup-dotnet@v6 # Only needed if the revision has no released archive.
          with: { dotnet-version: 11.0.x }
        """;

    /// <summary>Those that the team must set in its CI system.</summary>
    public IEnumerable<string> MissingVariables =>
        Variables.Where(variable => variable.Value is null).Select(variable => variable.Name);

    private (string Name, string? Value)[] Variables =>
        [("KAFKACHAOS_REPOSITORY", Repository?.AbsoluteUri), ("KAFKACHAOS_REF", Revision), (SuiteVariable, Suite)];

    public string ForGitHub() => $$$"""
        name: kafkachaos
        on:
          schedule: [{ cron: "17 3 * * *" }]
          workflow_dispatch:
        permissions: { contents: read }
        jobs:
          nightly:
            runs-on: ubuntu-24.04
            timeout-minutes: 120
            steps:
              - uses: actions/checkout@v7
              - name: Replace earlier results # A runner may keep its workspace, and any step may fail.
                if: always()
                run: |
                  mkdir -p runs
                  echo 'Not started.' >runs/suite.html
                  echo '<testsuites><testsuite name="suite" tests="1" errors="1">
                    <testcase classname="suite" name="run"><error type="not started"/></testcase>
                  </testsuite></testsuites>' >runs/junit.xml
              # The cache carries the results of earlier nights, which runs/suite.html shows.
              - uses: actions/cache/restore@v6
                with: { path: runs/suite.json, key: nights, restore-keys: nights- }
              {{{(ActionStep(moreInputs: "") ?? FetchSteps()).ReplaceLineEndings("\n      ")}}}
              - uses: actions/cache/save@v6
                if: always()
                with: { path: runs/suite.json, key: "nights-${{ github.run_id }}-${{ github.run_attempt }}" }
              - uses: actions/upload-artifact@v7
                if: always()
                with: { name: kafkachaos, path: runs, overwrite: true }

        """;

    /// <summary>A copy of the template, because GitLab can't include a file from every server.</summary>
    public string ForGitLab()
    {
        using var template =
            new StreamReader(typeof(WorkflowText).Assembly.GetManifestResourceStream("nightly.gitlab-ci.yml")!);
        var known = Variables.Where(variable => variable.Value is not null).Select(variable => $"  {Assignment(variable)}");
        var lines = template.ReadToEnd().Split('\n')
            .SkipWhile(line => line.StartsWith('#'))
            .SelectMany(line => line.StartsWith($"  {SuiteVariable}:", StringComparison.Ordinal) ? known : [line]);
        return string.Join('\n', lines.Prepend("# Runs the KafkaChaos suite in scheduled pipelines."));
    }

    /// <summary>A workflow of its own, so that the nights have consecutive numbers.</summary>
    public string GateForGitHub(string place)
    {
        var steps = ActionStep($", must-survive: {place}")
            ?? $"{SetupStep}\n{ScriptStep($"Plan the loss of each {place}", $"KAFKACHAOS_MUST_SURVIVE: {place}")}";
        return $$"""
            # {{DescribeGate(place)}}
            name: kafkachaos-gate
            on: pull_request
            permissions: { contents: read }
            jobs:
              gate:
                runs-on: ubuntu-24.04
                timeout-minutes: 20
                steps:
                  - uses: actions/checkout@v7
                  {{steps.ReplaceLineEndings("\n      ")}}

            """;
    }

    /// <summary>It has its own revision, because the nightly jobs may be from one that knows no gate.</summary>
    /// <param name="place">What the cluster must be able to lose.</param>
    /// <param name="inMergeRequests">Whether the team's own jobs run in merge request pipelines.</param>
    public string GateForGitLab(string place, bool inMergeRequests) => $"""
        # {DescribeGate(place)}
        kafkachaos-gate:
          extends: .kafkachaos
          # It must run in the same kind of pipeline as your own tests, because only one pipeline blocks a merge.
          rules:
            - if: $CI_PIPELINE_SOURCE == {(inMergeRequests ? "\"merge_request_event\"" : "\"push\" && $CI_COMMIT_BRANCH")}
          variables:
            {string.Join("\n    ", Variables.Where(variable => variable.Value is not null).Select(Assignment))}
            KAFKACHAOS_MUST_SURVIVE: {place}
          cache:
            key: kafkachaos-gate-tool
            paths: [{ToolCache}]
            when: always
          script:
            - bash "$tool/.ci/nightly"

        """;

    private string DescribeGate(string place) => $"Runs `kafkachaos plan {Suite} --must-survive {place}`, which needs no Docker.";

    private static string Assignment((string Name, string? Value) variable) =>
        $"{variable.Name}: {YamlText.InQuotes(variable.Value ?? $$$"""${{ vars.{{{variable.Name}}} }}""")}";

    // Only a repository on GitHub can be used as an action.
    private string? ActionStep(string moreInputs)
    {
        if (Repository is not { Host: "github.com", AbsolutePath: var path } || Revision is null)
        {
            return null;
        }

        var name = path.EndsWith(".git", StringComparison.Ordinal) ? path[1..^".git".Length] : path[1..];
        return $$"""
            - uses: {{name}}@{{Revision}}
              with: { scenarios: {{YamlText.InQuotes(Suite)}}{{moreInputs}} }
            """;
    }

    private string FetchSteps() => $$$"""
        {{{SetupStep}}}
        - id: downloads # Old releases of Kafka have no image, and are downloaded from Apache.
          uses: actions/cache/restore@v6
          with: { path: .kafkachaos-downloads, key: kafkachaos-downloads, restore-keys: kafkachaos-downloads- }
        {{{ScriptStep("Run the suite", "KAFKACHAOS_OPTIONS: --repeat-inconclusive 1")}}}
        - uses: actions/cache/save@v6
          if: >-
            always() && {{{DownloadsHash}}} != '' &&
            !endsWith(steps.downloads.outputs.cache-matched-key, {{{DownloadsHash}}})
          with: { path: .kafkachaos-downloads, key: "kafkachaos-downloads-${{ {{{DownloadsHash}}} }}" }
        """;

    private string ToolKey => YamlText.InQuotes($"kafkachaos-tool-{Revision ?? "${{ vars.KAFKACHAOS_REF }}"}");

    private string ScriptStep(string name, string variable) => $$$"""
        - id: tool # Without a released archive, the tool is built once.
          uses: actions/cache/restore@v6
          with: { path: {{{ToolCache}}}, key: {{{ToolKey}}} }
        - name: {{{name}}}
          env:
            {{{string.Join("\n    ", Variables.Select(Assignment))}}}
            {{{variable}}}
          run: |
            tool=$RUNNER_TEMP/kafkachaos
            git init --quiet "$tool"
            git -C "$tool" fetch --quiet --depth 1 -- "${KAFKACHAOS_REPOSITORY:?}" "${KAFKACHAOS_REF:?}"
            git -C "$tool" checkout --quiet FETCH_HEAD
            exec bash "$tool/.ci/nightly"
        - uses: actions/cache/save@v6
          if: always() && steps.tool.outputs.cache-hit != 'true' && hashFiles('{{{ToolCache}}}/*') != ''
          with: { path: {{{ToolCache}}}, key: {{{ToolKey}}} }
        """;
}
