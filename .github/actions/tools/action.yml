name: Tools
description: Installs a JDK, Python, Node.js and micromamba, and restores the caches. The scripts of the repository get everything else.
inputs:
  programs:
    description: The suite whose programs the cache holds, or "none"
    required: true
runs:
  using: composite
  steps:
    - uses: actions/setup-java@v5
      with:
        distribution: temurin
        java-version: "25"
        check-latest: true
    - uses: actions/setup-python@v6
      with:
        python-version-file: .python-version
    - uses: actions/setup-node@v5
      with:
        node-version: "26"
    - uses: mamba-org/setup-micromamba@v2
      with:
        init-shell: none
    - uses: actions/cache@v4
      with:
        path: |
          ~/.m2
          ~/.cache/jangada-build
          ~/.cache/jangada-lab
        key: ${{ inputs.programs }}-${{ hashFiles('pom.xml', 'lab/parts', 'lab/prefetch', '.ci/features', 'lab/tools/**') }}
        restore-keys: ${{ inputs.programs }}-
    # The checkout belongs to the runner's user, and the steps run as root.
    - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      shell: bash
