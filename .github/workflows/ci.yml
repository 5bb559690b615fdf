name: CI
on:
  push:
    branches: [main]
  pull_request:
  workflow_call:
permissions:
  contents: read
jobs:
  # Together, these jobs run what .ci/run does on one machine.
  test:
    name: ${{ matrix.name }}
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    strategy:
      fail-fast: false
      matrix:
        include:
          - { name: first-tier, options: "" }
          - { name: second-tier-1, options: --second-tier --shard 1/3 }
          - { name: second-tier-2, options: --second-tier --shard 2/3 }
          - { name: second-tier-3, options: --second-tier --shard 3/3 }
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-dotnet@v6
        with:
          global-json-file: global.json
      # The second tier needs root, and runs the tool as another user, who must be able to read the checkout.
      - run: |
          sudo cp -R . /opt/kafkachaos
          sudo env "PATH=$PATH" CI=true KAFKACHAOS_STRICT=true /opt/kafkachaos/kafkachaos test ${{ matrix.options }} </dev/null
      - uses: actions/upload-artifact@v7
        if: failure()
        with:
          name: test-results-${{ matrix.name }}
          path: /opt/kafkachaos/.kafkachaos/test-results
          include-hidden-files: true
  # As users run it: by a member of the group docker, and on the images that Docker Hub has.
  official-images:
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-dotnet@v6
        with:
          global-json-file: global.json
      - run: .ci/official-images "$RUNNER_TEMP/official-images"
      - uses: actions/upload-artifact@v7
        if: failure()
        with:
          name: official-images
          path: ${{ runner.temp }}/official-images
