name: Release

on:
  push:
    tags: ["v*"]

permissions:
  contents: read

jobs:
  tests:
    strategy:
      fail-fast: false
      matrix:
        level: [gate, release, nightly]
    uses: ./.github/workflows/level.yml
    with:
      level: ${{ matrix.level }}

  build:
    needs: tests
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    # The image takes its shell and C library from the machine that builds it.
    container: buildpack-deps:bookworm
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/download-artifact@v5
        with:
          pattern: results-*
          merge-multiple: true
          path: test-results
      - uses: ./.github/actions/tools
        with:
          programs: none
      - run: .ci/release build "$GITHUB_REF_NAME"
      - uses: actions/upload-artifact@v4
        with:
          name: release
          path: target/release

  # The only job that can write. It creates a draft, which a maintainer publishes.
  publish:
    needs: build
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    permissions:
      contents: write
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/download-artifact@v5
        with:
          name: release
          path: target/release
      - run: .ci/release publish "$GITHUB_REF_NAME"
        env:
          GH_TOKEN: ${{ github.token }}
