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
  test:
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    steps:
    - uses: actions/checkout@v6
    - uses: actions/setup-go@v6
      with: {go-version-file: e2e/control-plane/go.mod, cache: false}
    # The control plane and the tools, and the packages from which Go builds them.
    - uses: actions/cache@v5
      with:
        path: |
          ~/.cache/drainplan
          ~/.cache/go-build
        key: tools-${{ runner.arch }}-${{ hashFiles('e2e/**/go.sum', 'hack/**/go.sum', 'hack/cargo-tool') }}
    - run: make scripts-check
    - run: make test PLANES=3

  nodes:
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    steps:
    - uses: actions/checkout@v6
    - uses: actions/setup-go@v6
      with: {go-version-file: e2e/control-plane/go.mod, cache: false}
    - uses: mamba-org/setup-micromamba@v2.0.5
    - run: sudo --preserve-env env "PATH=$PATH" make test-nodes
