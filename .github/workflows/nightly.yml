# The parts of `make test-slow`, side by side. Their seeds are new in each run.
name: nightly
on:
  schedule:
  - cron: "17 2 * * *"
  workflow_dispatch:
permissions:
  contents: read

jobs:
  list:
    runs-on: ubuntu-24.04
    timeout-minutes: 5
    outputs:
      parts: ${{ steps.list.outputs.parts }}
    steps:
    - uses: actions/checkout@v6
    - id: list
      run: echo "parts=$(make slow-parts | jq --raw-input --compact-output 'split(" ")')" >>"$GITHUB_OUTPUT"

  part:
    needs: list
    strategy:
      fail-fast: false
      matrix:
        part: ${{ fromJSON(needs.list.outputs.parts) }}
    name: ${{ matrix.part }}
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    steps:
    - uses: actions/checkout@v6
    - uses: actions/setup-go@v6
      with: {go-version-file: e2e/control-plane/go.mod, cache: false}
    # The control plane and the tools that the workflow `checks` has stored.
    - uses: actions/cache/restore@v5
      with:
        path: |
          ~/.cache/drainplan
          ~/.cache/go-build
        key: tools-${{ runner.arch }}-${{ hashFiles('e2e/**/go.sum', 'hack/**/go.sum', 'hack/cargo-tool') }}
    # For Zig.
    - if: matrix.part == 'cross-check'
      uses: mamba-org/setup-micromamba@v2.0.5
    # Some parts run the programs in a user namespace, which Ubuntu forbids by default.
    - run: sudo sysctl kernel.apparmor_restrict_unprivileged_userns=0
    - run: make "$PART"
      env:
        PART: ${{ matrix.part }}
