# Runs a suite of KafkaChaos in a team's own project. docs/nightly.md shows how to include it.
variables:
  KAFKACHAOS_SCENARIOS: scenarios
  KAFKACHAOS_OPTIONS: --repeat-inconclusive 1

.kafkachaos:
  stage: test
  # The SDK is only needed if the revision has no released archive.
  image: mcr.microsoft.com/dotnet/sdk:11.0
  before_script:
    # A runner may keep its workspace, and the job may fail before it has the tool.
    - |
      if [ -z "${KAFKACHAOS_MUST_SURVIVE:-}" ]; then
        runs=${KAFKACHAOS_RUNS:-runs}
        mkdir -p "$runs"
        echo 'Not started.' >"$runs/suite.html"
        echo '<testsuites><testsuite name="suite" tests="1" errors="1">
          <testcase classname="suite" name="run"><error type="not started"/></testcase>
        </testsuite></testsuites>' >"$runs/junit.xml"
      fi
    # The tool lies outside the project, whose own MSBuild and NuGet files would apply to its build.
    - |
      tool=$(mktemp -d)
      git -C "$tool" init --quiet
      git -C "$tool" fetch --quiet --depth 1 -- \
        "${KAFKACHAOS_REPOSITORY:?set it to the Git address of KafkaChaos}" \
        "${KAFKACHAOS_REF:?set it to a tag or a full commit id of KafkaChaos}"
      git -C "$tool" checkout --quiet FETCH_HEAD

kafkachaos:
  extends: .kafkachaos
  rules:
    - if: $CI_PIPELINE_SOURCE == "schedule"
  parallel: 4
  timeout: 2 hours
  variables:
    KAFKACHAOS_INSTALL_COMPOSE: "true"
  cache:
    - { key: kafkachaos-downloads-$CI_NODE_INDEX, paths: [.kafkachaos-downloads], when: always }
    - { key: kafkachaos-tool, paths: [.kafkachaos-tool], when: always }
    # The earlier nights tell which tests of a release are due.
    - { key: kafkachaos-nights, paths: [runs/suite.json], policy: pull }
  script:
    # Docker's storage doesn't work on a container's own file system, and the folder of builds is a volume.
    - export KAFKACHAOS_DOCKER_DATA="$CI_BUILDS_DIR/kafkachaos-docker-$CI_PROJECT_ID-$CI_CONCURRENT_ID"
    - KAFKACHAOS_SHARD="${CI_NODE_INDEX:-1}/${CI_NODE_TOTAL:-1}" bash "$tool/.ci/nightly"
  artifacts:
    when: always
    paths: [runs]
    exclude: [runs/suite.json]

kafkachaos-report:
  extends: .kafkachaos
  needs: [kafkachaos]
  rules:
    - if: $CI_PIPELINE_SOURCE == "schedule"
      when: always
  cache:
    - { key: kafkachaos-nights, paths: [runs/suite.json], when: always }
    - { key: kafkachaos-tool, paths: [.kafkachaos-tool], policy: pull }
  script:
    - KAFKACHAOS_MERGE=true bash "$tool/.ci/nightly"
  artifacts:
    when: always
    paths: [runs]
    reports:
      junit: runs/junit.xml
