name: CI
on:
  push:
    branches: [main]
  pull_request:
  workflow_call:
permissions:
  contents: read
jobs:
  test:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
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
          sudo env "PATH=$PATH" CI=true /opt/kafkachaos/.ci/run
      - uses: actions/upload-artifact@v7
        if: failure()
        with:
          name: test-results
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
