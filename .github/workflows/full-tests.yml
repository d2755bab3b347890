name: Full tests

on:
  schedule:
    - cron: "17 3 * * 2,6"
  workflow_dispatch:
  workflow_call:

permissions:
  contents: read

jobs:
  # Fills the cache once, so that no shard has to build Kubernetes.
  programs:
    runs-on: ubuntu-24.04
    timeout-minutes: 180
    container:
      image: buildpack-deps:bookworm
      options: --privileged --init
    outputs:
      shards: ${{ steps.list.outputs.shards }}
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
          # UpgradeTest builds an earlier release.
          fetch-depth: 0
      - uses: ./.github/actions/tools
        with:
          programs: full
      - run: .ci/shard --prepare
      - id: list
        run: echo "shards=$(.ci/shard --list-json shards full)" >>"$GITHUB_OUTPUT"

  shard:
    needs: programs
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    container:
      image: buildpack-deps:bookworm
      options: --privileged --init
    strategy:
      fail-fast: false
      matrix:
        shard: ${{ fromJSON(needs.programs.outputs.shards) }}
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
          fetch-depth: 0
      - uses: ./.github/actions/tools
        with:
          programs: full
      - run: .ci/shard "$SHARD"
        env:
          SHARD: ${{ matrix.shard }}
      - if: failure()
        uses: actions/upload-artifact@v4
        with:
          name: reports-${{ matrix.shard }}
          path: "**/target/surefire-reports"
