# All checks, as on a developer's machine.
name: checks
on:
  push:
    branches: [main]
  pull_request:
permissions:
  contents: read
concurrency:
  group: checks-${{ github.ref }}
  cancel-in-progress: true

jobs:
  # The lints and the tests, side by side.
  test:
    strategy:
      fail-fast: false
      matrix:
        include:
        - {name: lints, steps: lint}
        - {name: cases, steps: test PLANES=3}
    name: ${{ matrix.name }}
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    steps:
    - uses: actions/checkout@v6
    - uses: actions/setup-go@v6
      with: {go-version-file: hack/monitoring/go.mod, cache: false}
    - uses: actions/setup-node@v6
      with: {node-version-file: hack/lint/package.json}
    # The control plane and the tools, and the packages from which Go builds them.
    - uses: actions/cache@v5
      with:
        path: |
          ~/.cache/drainplan
          ~/.cache/go-build
        key: tools-${{ matrix.name }}-${{ runner.arch }}-${{ hashFiles('e2e/**/go.sum', 'hack/**/go.sum', 'hack/cargo-tool') }}
    - uses: Swatinem/rust-cache@v2.9.2
      with:
        shared-key: ${{ matrix.name }}
    # tests/listen.rs runs the controller in a user namespace, which Ubuntu forbids by default.
    - run: sudo sysctl kernel.apparmor_restrict_unprivileged_userns=0
    - run: make ${{ matrix.steps }}

  nodes:
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    steps:
    - uses: actions/checkout@v6
    - uses: actions/setup-go@v6
      with: {go-version-file: hack/monitoring/go.mod, cache: false}
    - uses: Swatinem/rust-cache@v2.9.2
    - uses: mamba-org/setup-micromamba@v3.0.0
    - run: sudo --preserve-env env "PATH=$PATH" make test-nodes
    # The cache is saved without root.
    - if: always()
      run: sudo chown --recursive "$USER" target ~/.cargo
