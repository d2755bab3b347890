name: One level of tests

on:
  workflow_call:
    inputs:
      level:
        description: gate, release or nightly
        required: true
        type: string

permissions:
  contents: read

env:
  LEVEL: ${{ inputs.level }}

jobs:
  list:
    runs-on: ubuntu-24.04
    timeout-minutes: 5
    outputs:
      features: ${{ steps.list.outputs.features }}
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      # The gate is one job, without a feature. The runners have no checkout of Kubespray.
      - id: list
        run: |
          if [ "$LEVEL" = gate ]; then echo; else .ci/run-suites --list "$LEVEL" | grep -vx kubespray; fi |
            jq -Rnr '"features=\([inputs])"' >>"$GITHUB_OUTPUT"

  suite:
    needs: list
    runs-on: ubuntu-24.04
    timeout-minutes: ${{ inputs.level == 'nightly' && 300 || 90 }}
    # The tests take programs from Debian 12, and boot hosts.
    container:
      image: buildpack-deps:bookworm
      options: --privileged --init
    strategy:
      fail-fast: false
      matrix:
        feature: ${{ fromJSON(needs.list.outputs.features) }}
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
          # UpgradeTest builds earlier releases.
          fetch-depth: 0
      - uses: ./.github/actions/tools
        with:
          programs: ${{ inputs.level }}-${{ matrix.feature }}
      - run: ./run-tests "$LEVEL" ${FEATURE:+"$FEATURE"}
        env:
          FEATURE: ${{ matrix.feature }}
      - if: always()
        uses: actions/upload-artifact@v4
        with:
          name: results-${{ inputs.level }}-${{ matrix.feature }}
          path: test-results
      - if: failure()
        uses: actions/upload-artifact@v4
        with:
          name: reports-${{ inputs.level }}-${{ matrix.feature }}
          path: "**/target/surefire-reports"
