name: KafkaChaos
description: Break a real Kafka cluster in containers, and check that it keeps its quorum and its records.

inputs:
  scenarios:
    description: A suite file, or scenario files, folders and built-in names, one on each line.
    default: scenarios
  topology:
    description: Your own topology, in place of each scenario's.
    default: ""
  shard:
    description: The part of the suite that this job runs, such as 2/4.
    default: ""
  merge:
    description: With true, nothing runs, and the results of all shards in the folder of runs become one suite.
    default: "false"
  must-survive:
    description: With zone or site, nothing runs, and the job fails unless the suite's topology can lose any one of them.
    default: ""
  options:
    description: More options of kafkachaos run, separated by spaces.
    default: --repeat-inconclusive 1
  runs:
    description: The folder in your workspace that gets the results.
    default: runs

runs:
  using: composite
  steps:
    - id: release
      shell: bash
      env:
        KAFKACHAOS_REPOSITORY: ${{ github.server_url }}/${{ github.action_repository }}
        KAFKACHAOS_REF: ${{ github.action_ref }}
        KAFKACHAOS_MUST_SURVIVE: ${{ inputs.must-survive }}
        KAFKACHAOS_RUNS: ${{ inputs.runs }}
      run: |
        # A runner may keep its workspace, and any step may fail before the suite starts.
        # shellcheck source=/dev/null
        . "$GITHUB_ACTION_PATH/harness/launcher/results.bash"
        [ -n "${KAFKACHAOS_MUST_SURVIVE:-}" ] || write_not_started "${KAFKACHAOS_RUNS:-runs}"
        program=$(bash "$GITHUB_ACTION_PATH/.ci/get-release")
        printf 'program=%s\nref=%s\n' "$program" "${KAFKACHAOS_REF:-}" >>"$GITHUB_OUTPUT"
    - if: steps.release.outputs.program == ''
      uses: actions/setup-dotnet@v6
      with:
        dotnet-version: 11.0.x
    - id: tool
      if: steps.release.outputs.program == ''
      uses: actions/cache/restore@v6
      with:
        path: .kafkachaos-tool
        key: kafkachaos-action-${{ steps.release.outputs.ref }}
    # Old releases of Kafka have no image, and Apache's server throttles those who download them every night.
    - id: downloads
      if: inputs.merge != 'true' && inputs.must-survive == ''
      uses: actions/cache/restore@v6
      with:
        path: .kafkachaos-downloads
        key: kafkachaos-downloads
        restore-keys: kafkachaos-downloads-
    # Inputs are passed as variables, so that no shell reads them as code.
    - shell: bash
      env:
        KAFKACHAOS_PROGRAM: ${{ steps.release.outputs.program }}
        KAFKACHAOS_SCENARIOS: ${{ inputs.scenarios }}
        KAFKACHAOS_TOPOLOGY: ${{ inputs.topology }}
        KAFKACHAOS_SHARD: ${{ inputs.shard }}
        KAFKACHAOS_MERGE: ${{ inputs.merge }}
        KAFKACHAOS_MUST_SURVIVE: ${{ inputs.must-survive }}
        KAFKACHAOS_OPTIONS: ${{ inputs.options }}
        KAFKACHAOS_RUNS: ${{ inputs.runs }}
      run: exec bash "$GITHUB_ACTION_PATH/.ci/nightly"
    - if: always() && steps.tool.outputs.cache-hit != 'true' && hashFiles('.kafkachaos-tool/*') != ''
      uses: actions/cache/save@v6
      with:
        path: .kafkachaos-tool
        key: kafkachaos-action-${{ steps.release.outputs.ref }}
    - if: >-
        always() && hashFiles('.kafkachaos-downloads/*.sha512') != '' &&
        !endsWith(steps.downloads.outputs.cache-matched-key, hashFiles('.kafkachaos-downloads/*.sha512'))
      uses: actions/cache/save@v6
      with:
        path: .kafkachaos-downloads
        key: kafkachaos-downloads-${{ hashFiles('.kafkachaos-downloads/*.sha512') }}
