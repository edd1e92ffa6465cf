# The tests that take hours together, side by side, and each version of Kubernetes that the README calls tested.
# Seeds are new in each run. The workflow also checks advisories, and builds the Dockerfile.
name: nightly
on:
  schedule:
  - cron: "17 2 * * *"
  workflow_dispatch:
permissions:
  contents: read

jobs:
  part:
    strategy:
      fail-fast: false
      matrix:
        arguments:
        - lint-release
        - test-extended
        - test-slow
        - test-planted
        - test-install
        - test-site
        - simulate LONG=1
        - bench NAME=budgets
    name: ${{ matrix.arguments }}
    runs-on: ubuntu-24.04
    timeout-minutes: 240
    steps:
    - uses: actions/checkout@v6
    - uses: actions/setup-go@v6
      with: {go-version-file: hack/monitoring/go.mod, cache: false}
    - uses: actions/setup-node@v6
      with: {node-version-file: hack/lint/package.json}
    - uses: mamba-org/setup-micromamba@v3.0.0
    # The control plane and the tools that the workflow `checks` has stored.
    - uses: actions/cache/restore@v5
      with:
        path: |
          ~/.cache/drainplan
          ~/.cache/go-build
        key: tools-cases-${{ runner.arch }}-${{ hashFiles('e2e/**/go.sum', 'hack/**/go.sum', 'hack/cargo-tool') }}
    - uses: Swatinem/rust-cache@v2.9.2
      with: {shared-key: cases, save-if: false}
    # Some parts run the programs in a user namespace, which Ubuntu forbids by default.
    - run: sudo sysctl kernel.apparmor_restrict_unprivileged_userns=0
    - run: make ${{ matrix.arguments }}

  advisories:
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
    - uses: actions/checkout@v6
    - run: hack/cargo-tool deny check advisories

  dockerfile:
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    steps:
    - uses: actions/checkout@v6
    - run: docker build --tag drainplan-controller .
    - run: docker run --name controller --read-only --network none drainplan-controller --version
    - run: docker cp controller:/licenses licenses && grep '^=== kube ' licenses/crates.txt

  machine:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    steps:
    - uses: actions/checkout@v6
    - uses: actions/setup-go@v6
      with: {go-version-file: hack/monitoring/go.mod, cache: false}
    - uses: mamba-org/setup-micromamba@v3.0.0
    - run: sudo --preserve-env env "PATH=$PATH" make test-machine

  systems:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    steps:
    - uses: actions/checkout@v6
    - uses: actions/setup-go@v6
      with: {go-version-file: hack/monitoring/go.mod, cache: false}
    - uses: mamba-org/setup-micromamba@v3.0.0
    - run: sudo --preserve-env env "PATH=$PATH" make test-systems

  databases:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    steps:
    - uses: actions/checkout@v6
    - uses: actions/setup-go@v6
      with: {go-version-file: hack/monitoring/go.mod, cache: false}
    - uses: mamba-org/setup-micromamba@v3.0.0
    - run: sudo --preserve-env env "PATH=$PATH" make test-databases

  recovery:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    steps:
    - uses: actions/checkout@v6
    - uses: actions/setup-go@v6
      with: {go-version-file: hack/monitoring/go.mod, cache: false}
    - uses: mamba-org/setup-micromamba@v3.0.0
    - run: sudo --preserve-env env "PATH=$PATH" make test-nodes NAME=--slow

  kubeadm:
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    steps:
    - uses: actions/checkout@v6
    - uses: actions/setup-go@v6
      with: {go-version-file: hack/monitoring/go.mod, cache: false}
    - uses: mamba-org/setup-micromamba@v3.0.0
    - run: sudo --preserve-env env "PATH=$PATH" make test-kubeadm

  neighbours:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    steps:
    - uses: actions/checkout@v6
    - uses: actions/setup-go@v6
      with: {go-version-file: hack/monitoring/go.mod, cache: false}
    - uses: actions/setup-node@v6
      with: {node-version-file: hack/lint/package.json}
    - uses: actions/cache/restore@v5
      with:
        path: |
          ~/.cache/drainplan
          ~/.cache/go-build
        key: tools-cases-${{ runner.arch }}-${{ hashFiles('e2e/**/go.sum', 'hack/**/go.sum', 'hack/cargo-tool') }}
    - uses: Swatinem/rust-cache@v2.9.2
      with: {shared-key: cases, save-if: false}
    - uses: mamba-org/setup-micromamba@v3.0.0
    # The neighbours run in a user namespace, which Ubuntu forbids by default.
    - run: sudo sysctl kernel.apparmor_restrict_unprivileged_userns=0
    - run: make test-neighbours

  conformance:
    strategy:
      fail-fast: false
      matrix:
        k8s: ["1.30", "1.33", "1.34", "1.37", "1.38.0"]
    name: Kubernetes ${{ matrix.k8s }}
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    steps:
    - uses: actions/checkout@v6
    - uses: actions/setup-go@v6
      with: {go-version-file: hack/monitoring/go.mod, cache: false}
    - uses: actions/cache/restore@v5
      with:
        path: |
          ~/.cache/drainplan
          ~/.cache/go-build
        key: tools-cases-${{ runner.arch }}-${{ hashFiles('e2e/**/go.sum', 'hack/**/go.sum', 'hack/cargo-tool') }}
    - uses: Swatinem/rust-cache@v2.9.2
      with: {shared-key: cases, save-if: false}
    - run: make test-conformance K8S=${{ matrix.k8s }}
