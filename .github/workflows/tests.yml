name: Tests

on:
  pull_request:
  push:
    branches: [main]
  workflow_call:

permissions:
  contents: read

concurrency:
  group: tests-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  list:
    runs-on: ubuntu-24.04
    timeout-minutes: 5
    outputs:
      slices: ${{ steps.list.outputs.slices }}
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - id: list
        run: echo "slices=$(.ci/shard --list-json core slices)" >>"$GITHUB_OUTPUT"

  tests:
    needs: list
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    # The tests take programs from Debian 12, and boot hosts.
    container:
      image: buildpack-deps:bookworm
      options: --privileged --init
    strategy:
      fail-fast: false
      matrix:
        name: ${{ fromJSON(needs.list.outputs.slices) }}
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
          fetch-depth: 0
      - uses: ./.github/actions/tools
        with:
          programs: ${{ matrix.name }}
      - if: matrix.name == 'core'
        run: .ci/run --core
      - if: matrix.name != 'core'
        run: .ci/shard "$NAME"
        env:
          NAME: ${{ matrix.name }}
      - if: failure()
        uses: actions/upload-artifact@v4
        with:
          name: reports-${{ matrix.name }}
          path: "**/target/surefire-reports"
