# `make help` lists the targets. docs/development/testing.md says when to run which.
SHELL := /bin/bash
.DEFAULT_GOAL := help
MAKEFLAGS += --no-print-directory --no-builtin-rules
# Steps run one after the other, in the order in which they are listed: each may use the whole machine.
.NOTPARALLEL:
# No target is a file.
.PHONY: $(shell sed -n 's/^\([a-z-]*\):.* \#\# .*/\1/p' Makefile)

# Only the command line sets these. Some systems have a variable NAME in their environment.
NAME :=
LONG :=
unexport NAME

STAGE := hack/stage
TARGET := $(or $(CARGO_TARGET_DIR),target)
DEBUG := $(TARGET)/debug
# The plugin prints times in the zone of its user, and tests compare them.
export TZ := UTC
# Steps select the whole workspace, because cargo compiles dependencies again when the set of features changes, and each package
# and its tests change it.
TEST := cargo test --locked --workspace
UNIT_TESTS := env PROPTEST_RNG_SEED=1 $(TEST) --lib --test offline --test machine
# Long simulations are several times as fast with optimizations. They still notice overflows, and they compile only the pure crates.
OPTIMIZED_TEST := cargo test --locked --package drainplan-simulate --features faults --release \
	$(foreach crate,model explain planner simulate,--config profile.release.package.drainplan-$(crate).overflow-checks=true)
# The one runner of all tests on control planes. Names of tests follow. With fewer garbage collections, the control planes need a quarter less time.
CASES := env GOGC=400 $(TEST) --test e2e -- $(if $(PLANES),--test-threads $(PLANES))
ON_NODES := $(TEST) --test nodes --
CLUSTERS_AT_ONCE := $(if $(CLUSTERS),--test-threads $(CLUSTERS))
# The testbed prefers the newest Kubernetes once it has it, so the steps that follow need no variable.
GET_NEWEST_KUBERNETES := $(STAGE) "control plane" env TESTBED_K8S=$(or $(TESTBED_K8S),newest) e2e/testbed build
GET_KUBERNETES := $(STAGE) "control plane" e2e/testbed build
PREPARE_NODES := $(STAGE) "programs for real nodes" e2e/nodes/testbed build && \
	$(STAGE) "image and chart" e2e/nodes/packages $(TARGET)/nodes/packages

help: ## Lists the targets.
	@awk -F ':.* ## ' '/^##/ {print "\n" substr($$0, 4)} /^[a-z-]+:.* ## / {printf "  make %-17s %s\n", $$1, $$2}' Makefile

## While you work

build: ## Builds the programs and the demo into target/debug.
	@$(STAGE) "build" cargo build --locked --workspace --bins --examples

check: ## Checks the format, and runs the unit tests, also those of documents and manifests. [NAME=word]
	@$(STAGE) "format" cargo fmt --all --check
	@$(STAGE) "unit tests" $(UNIT_TESTS) -- $(NAME)

case: ## Runs tests on a real control plane, by a part of their names. Slow ones also need --slow. [NAME="never_allows C01" PLANES=5]
	@$(GET_KUBERNETES)
	@$(STAGE) "tests on control planes" $(CASES) $(NAME)

simulate: ## Runs the simulations that search for broken promises. NAME=--list shows them. [NAME=fuzz SEED=n LONG=1]
	@$(STAGE) "simulations" env LONG=$(LONG) $(if $(LONG),$(OPTIMIZED_TEST),$(TEST)) --test fuzz --test search -- $(NAME)

bench: ## Runs a benchmark; run nothing else meanwhile. Without NAME, lists the benchmarks. [NAME=drain]
	@hack/bench $(NAME)

generate: build ## Writes the CRD, the chart's schema, the generated parts of the manual, and the snapshots of screens. Read the changes with git diff.
	@$(DEBUG)/kubectl-drainplan crd > crds/drainplan.yaml.new && mv crds/drainplan.yaml.new crds/drainplan.yaml
	@$(STAGE) "generated files" env GENERATE=1 INSTA_UPDATE=always $(TEST) --lib --test offline -- \
		chart::the_schema the_reference_is metrics::tests::page:: screens:: chat::format::

# Go compiles the control plane on the cores that cargo leaves idle. The pipe carries nothing: it only runs the two side by side.
demo: ## Gets a stuck upgrade through, and drains nodes by a plan, on a real control plane. [DEMO_KEEP=1]
	@set -o pipefail; e2e/testbed quick-bin 2>&1 >/dev/null | cat >&2 | $(MAKE) build
	@programs=$$(e2e/testbed quick-bin) && TESTBED_BIN=$$programs $(STAGE) "demo" $(DEBUG)/examples/demo

## Before a review

# --all-targets would leave out the tests that need a control plane.
lint: ## Runs clippy and the lints of scripts, and checks the documentation of the code. Needs shellcheck, Go and Node.js.
	@$(STAGE) "lints of scripts" hack/lint/run
	@$(STAGE) "format" cargo fmt --all --check
	@$(STAGE) "clippy" cargo clippy --locked --workspace --profile test --lib --bins --examples --test '*' --bench '*' -- -D warnings
	@$(STAGE) "deliberate errors fit" hack/planted/run cargo check --locked --quiet --workspace --profile test --test fuzz --test search --features planted
	@$(STAGE) "cargo doc" env RUSTDOCFLAGS='-D warnings' cargo doc --locked --no-deps --lib --document-private-items
	@$(STAGE) "examples of the documentation" $(TEST) --doc

# Most simulations use one core, so they run beside the unit tests.
test: ## Runs the unit tests, the short simulations, and one case for each capability on the demo's control plane. [PLANES=5]
	@hack/disk-space $(if $(wildcard $(DEBUG)),3,8) $(DEBUG) && hack/disk-space 2 $(or $(TMPDIR),/tmp)
	@$(STAGE) "build of the tests" $(TEST) --no-run --lib --test offline --test machine --test fuzz --test search --test e2e
	@programs=$$(e2e/testbed quick-bin) && $(MAKE) build && start=$$SECONDS && export PATH="$$PATH:$$programs" TESTBED_BIN=$$programs && \
		hack/meanwhile '$(MAKE) simulate SEED=1' $(STAGE) "unit tests" $(UNIT_TESTS) && \
		$(STAGE) "first tier on control planes" $(CASES) first-tier && \
		echo && echo "make test: all passed in $$((SECONDS - start)) s after the builds"

test-extended: build ## Runs the other cases, the situations from bug reports, the demo and the tutorial, and tests the testbed. [PLANES=5]
	@$(STAGE) "downloads of the testbed" e2e/testbed.d/check-build
	@$(GET_NEWEST_KUBERNETES)
	@$(STAGE) "Prometheus" e2e/testbed prometheus
	@$(STAGE) "second tier on control planes" $(CASES) second-tier
	@$(STAGE) "tutorial" e2e/tutorial-check $(DEBUG)
	@$(STAGE) "self-check of the demo" $(DEBUG)/examples/demo --selfcheck
	@$(STAGE) "testbed" e2e/testbed check

## Each night, and after a change of their subject

lint-release: ## Lints each set of features, macOS and Windows, the dependencies, the workflows and the alerts. Needs rustup, Go, and Zig or pip.
	@$(STAGE) "the programs as shipped" cargo clippy --locked --bins -- -D warnings
	@$(STAGE) "the pure core, without a client" cargo clippy --locked --package drainplan --lib --bin drainplan-lab --no-default-features --features lab -- -D warnings
	@$(STAGE) "the site's server" clippy-driver --edition 2024 -D warnings --emit metadata --out-dir $(DEBUG) site/serve.rs
	@$(STAGE) "macOS and Windows" hack/cross-check $(TARGETS)
	@$(STAGE) "cargo-deny" hack/cargo-tool --install deny
	@$(STAGE) "dependencies" hack/cargo-tool deny check bans licenses sources
	@$(STAGE) "workflows" hack/tool actionlint
	@$(STAGE) "alerts and dashboard" hack/monitoring/check
	@$(STAGE) "inhibit rule" hack/monitoring/inhibit-check

# Fidelity is first, because it needs an idle machine.
test-slow: build ## Compares the models with a real control plane, and runs the slow cases and the unit tests with new seeds. [PLANES=5]
	@$(GET_NEWEST_KUBERNETES)
	@$(STAGE) "fidelity" $(TEST) --test fidelity
	@$(STAGE) "parity" env N=360 SEED=random $(CASES) parity
	@$(STAGE) "slow cases" $(CASES) --slow
	@$(STAGE) "unit tests, new seeds" $(TEST) --lib

test-planted: ## Checks that the simulations, the search and parity notice each deliberate error.
	@$(STAGE) "errors for the fuzzer" hack/planted/run $(OPTIMIZED_TEST) --features planted --test fuzz -- planted
	@$(STAGE) "errors for the search" hack/planted/run $(OPTIMIZED_TEST) --features planted --test search -- planted
	@$(GET_NEWEST_KUBERNETES)
	@$(STAGE) "errors for parity" env N=360 SEED=random MUTATE=all hack/planted/run $(TEST) --test e2e --features planted -- parity

test-conformance: export TESTBED_K8S = $(K8S)
test-conformance: ## Runs parity, and the cases that depend on the version, with another Kubernetes. [K8S=1.33]
	@$(if $(K8S),,echo "make test-conformance needs a version, such as K8S=1.33" >&2; exit 2)
	@$(GET_KUBERNETES)
	@$(STAGE) "Kubernetes $(K8S): parity" env N=60 SEED=1 $(CASES) parity
	@$(STAGE) "Kubernetes $(K8S): cases" $(CASES) $$(grep -v '^#' e2e/conformance.txt)

test-nodes: ## Runs the image, the chart and the reboot component on real kubelets; needs root. [NAME=word|--slow CLUSTERS=3]
	@$(PREPARE_NODES)
	@$(STAGE) "cases on real nodes" $(ON_NODES) $(NAME) $(CLUSTERS_AT_ONCE)

test-databases: ## Reboots real nodes under CloudNativePG while a client writes; needs root. [NAME=word CLUSTERS=3]
	@$(PREPARE_NODES)
	@$(STAGE) "CloudNativePG and PostgreSQL" e2e/nodes/databases/build $(TARGET)/nodes/packages/databases
	@$(STAGE) "cases with a real database" $(ON_NODES) --databases $(NAME) $(CLUSTERS_AT_ONCE)

test-kubeadm: ## Reboots and upgrades a cluster of the real kubeadm, while members of etcd fail; needs root. [NAME=word]
	@$(PREPARE_NODES)
	@$(STAGE) "cases with kubeadm" $(ON_NODES) --all-kubeadm $(NAME)

test-machine: ## Reboots a Debian guest in QEMU with the chart and the reboot component; needs root. [NAME=word]
	@$(STAGE) "QEMU and the guest" e2e/machine/testbed build
	@$(STAGE) "image and chart" env HELM="$$(e2e/machine/testbed bin)/helm" e2e/nodes/packages $(TARGET)/nodes/packages
	@$(STAGE) "cases on a real machine" $(TEST) --test nodes \
		--config 'target."cfg(unix)".runner = ["e2e/machine/testbed", "run", "$(abspath $(TARGET))/machine"]' -- --machine $(NAME)

test-neighbours: build ## Runs drainplan beside the real Argo CD, Flux, Karpenter, k9s and Rook; needs micromamba and Node.js. [NAME="flux karpenter"]
	@$(GET_KUBERNETES)
	@$(STAGE) "real neighbours" e2e/neighbours/run $(DEBUG) $(NAME)

test-systems: ## Runs the shipped programs with Fedora's resolver, on arm64, and beside dnf, zypper and talosctl; needs root on amd64. [NAME="names arm64 rpm talos"]
	@$(GET_KUBERNETES)
	@$(STAGE) "programs for amd64" hack/static-build target/static/amd64
	@$(if $(filter arm64,$(or $(NAME),arm64)),$(STAGE) "programs for arm64" hack/static-build target/static/arm64 aarch64-unknown-linux-musl)
	@for name in $(or $(NAME),names arm64 rpm talos); do $(STAGE) "$$name" "e2e/systems/$$name" target/static/amd64 || failed=1; done; exit $${failed:-0}

test-install: build ## Follows the manual's install, rehearses a release, and installs the plugin in each way; needs micromamba. [PROGRAMS=directory]
	@$(GET_KUBERNETES)
	@$(STAGE) "install, upgrade, remove" e2e/install-check
	@$(STAGE) "rehearsal of a release" env RELEASE=1 e2e/install-check
	@$(STAGE) "uninstall" e2e/uninstall-check $(DEBUG)
	@$(STAGE) "ways to install the plugin" e2e/plugin-check

test-site: site ## Drives the site in Chromium, and compares the lab with the plugin; needs Node.js and Chromium. [NAME=word]
	@$(STAGE) "the plugin" cargo build --locked --profile quick --bin kubectl-drainplan
	@$(STAGE) "site in a browser" site/test/run $(if $(NAME),--test-name-pattern='$(NAME)') site/test/test.mjs

## Packages

site: ## Builds the manual and the lab into target/site. `target/debug/site target/site 8000` then shows them on 127.0.0.1.
	@$(STAGE) "site" site/build

publish: ## Builds the image and the chart, and pushes them to your registry. [REGISTRY=registry.example.com/platform ARCHITECTURES="amd64 arm64"]
	@$(STAGE) "image and chart" release/publish

install-plugin: ## Installs the plugin of the same build. [BIN=~/.cargo/bin]
	@built=$$(hack/static-build) && install -D --verbose --target-directory $(or $(BIN),"$${CARGO_HOME:-$$HOME/.cargo}/bin") "$$built/kubectl-drainplan"

dist: ## Writes all files of a release into target/dist. [VERSION=0.1.0 PROGRAMS=directory PLUGINS=directory REGISTRY=ghcr.io/drainplan]
	@$(STAGE) "packages" release/dist $(VERSION)
