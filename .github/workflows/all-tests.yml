name: All tests
on:
  schedule:
    - cron: "17 2 * * *"
  workflow_dispatch:
permissions:
  contents: read
jobs:
  shard:
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    strategy:
      fail-fast: false
      matrix:
        shard: [1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13, 14, 15, 16, 17, 18]
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-dotnet@v6
        with:
          global-json-file: global.json
      # These tests need root, and run the tool as another user, who must be able to read the checkout.
      - run: |
          sudo cp -R . /opt/kafkachaos
          sudo env "PATH=$PATH" CI=true /opt/kafkachaos/kafkachaos test --all --shard "$SHARD" </dev/null
        env:
          SHARD: ${{ matrix.shard }}/${{ strategy.job-total }}
      - uses: actions/upload-artifact@v7
        if: always()
        with:
          name: test-results-${{ matrix.shard }}
          path: /opt/kafkachaos/.kafkachaos/test-results
          include-hidden-files: true
