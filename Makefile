# The commands to remember: check, test, test-extended, test-nodes, test-databases, test-kubeadm, test-machine, test-neighbours, test-systems, test-slow, bench, demo. `make steps` lists the single steps they consist of.
SHELL := /bin/bash
.DEFAULT_GOAL := help
MAKEFLAGS += --no-print-directory --no-builtin-rules
# Steps run one after the other, in the order in which they are listed: each may use the whole machine.
.NOTPARALLEL:

STAGE := hack/stage
DEBUG := $(or $(CARGO_TARGET_DIR),target)/debug
# Steps select the whole workspace, because cargo compiles dependencies again when the set of features changes, and each package
# and its tests change it.
# The plugin prints times in the zone of its user, and tests compare them.
export TZ := UTC
BUILD := cargo build --locked --workspace --bins --examples
TEST := cargo test --locked --workspace
BENCH := cargo bench --locked --workspace
FUZZ := $(TEST) --test fuzz
SEARCH := $(TEST) --test search
# Long runs are several times as fast with optimizations. They still notice overflows, and they compile only the pure crates.
OPTIMIZED := cargo test --locked --package drainplan-simulate --features faults --release \
	$(foreach crate,model explain planner simulate,--config profile.release.package.drainplan-$(crate).overflow-checks=true)
LONG_FUZZ := $(OPTIMIZED) --test fuzz
# The one runner of all tests on control planes. Names of tests follow.
E2E := $(TEST) --test e2e --
PLANTED_E2E := hack/planted/run $(TEST) --test e2e --features planted --
ON_PLANES := $(if $(PLANES),--test-threads $(PLANES))
# The parts of test-slow. `make evidence` and the nightly workflow run the same ones.
# Fidelity is first, because it needs an idle machine.
SLOW := fidelity first-tier test-extended bench-budgets site-check monitoring-check testbed-check install-check release-rehearsal plugin-check cross-check demo-selfcheck unit-random fuzz-long fuzz-planted incidents year search search-planted parity parity-errors e2e-slow

# ── Commands: a comment after ## is shown by `make help`

.PHONY: help check test test-extended test-nodes test-databases test-kubeadm test-machine test-neighbours test-systems test-slow bench demo
help:
	@awk -F ':.* ## ' '/^[a-z0-9-]+:.* ## / {printf "  make %-15s %s\n", $$1, $$2}' $(MAKEFILE_LIST)

check: fmt-check clippy-quick unit ## Checks the format, and runs clippy and the unit tests. For each commit.

# The cases mostly wait for their control planes. The simulations have no clock, so they can use the idle cores meanwhile.
test: ## Runs the unit tests, a short fuzz run and search, and one case for each capability on the demo's control plane. [PLANES=5]
	@start=$$(date +%s); $(MAKE) disk-space && programs=$$(e2e/testbed quick-bin) && \
		$(STAGE) "build of the tests" $(TEST) --no-run --lib --test offline --test machine --test fuzz --test search --test e2e && \
		PATH="$$PATH:$$programs" TESTBED_BIN=$$programs hack/meanwhile '$(MAKE) fuzz-quick season search-quick' $(MAKE) unit first-tier && \
		echo && echo "make test: all passed in $$(($$(date +%s) - start)) s"

test-extended: ## Runs the other cases, the situations, the demo and the tutorial. For a change that touches them. [PLANES=5]
	@start=$$(date +%s); $(MAKE) disk-space download-check second-tier tutorial-check && echo && echo "make test-extended: all passed in $$(($$(date +%s) - start)) s"

test-nodes: ## Runs the image, the chart and the reboot component on real kubelets; needs root. [ONLY=word|--slow CLUSTERS=3]
	@$(STAGE) "programs for real nodes" e2e/nodes/testbed build
	@$(STAGE) "image and chart" e2e/nodes/packages $(or $(CARGO_TARGET_DIR),target)/nodes/packages
	@$(STAGE) "cases on real nodes" $(TEST) --test nodes -- $(ONLY) $(if $(CLUSTERS),--test-threads $(CLUSTERS))

test-databases: database-packages ## Reboots real nodes under CloudNativePG while a client writes; needs root. [ONLY=word CLUSTERS=3]
	@$(STAGE) "cases with a real database" $(TEST) --test nodes -- --databases $(ONLY) $(if $(CLUSTERS),--test-threads $(CLUSTERS))

test-kubeadm: ## Reboots and upgrades a cluster of the real kubeadm, while members of etcd fail; needs root. [ONLY=word]
	@$(STAGE) "programs for real nodes" e2e/nodes/testbed build
	@$(STAGE) "image and chart" e2e/nodes/packages $(or $(CARGO_TARGET_DIR),target)/nodes/packages
	@$(STAGE) "cases with kubeadm" $(TEST) --test nodes -- --all-kubeadm $(ONLY)

test-machine: ## Reboots a Debian guest in QEMU with the chart and the reboot component; needs root. [ONLY=word]
	@$(STAGE) "QEMU and the guest" e2e/machine/testbed build
	@$(STAGE) "image and chart" env HELM="$$(e2e/machine/testbed bin)/helm" e2e/nodes/packages $(or $(CARGO_TARGET_DIR),target)/nodes/packages
	@$(STAGE) "cases on a real machine" $(TEST) --test nodes \
		--config 'target."cfg(unix)".runner = ["e2e/machine/testbed", "run", "$(abspath $(or $(CARGO_TARGET_DIR),target))/machine"]' -- --machine $(ONLY)

test-neighbours: testbed build ## Runs drainplan beside the real Argo CD, Flux, Karpenter, k9s, Rook and the libraries of dashboards; needs micromamba and Node.js. [ONLY="argocd argocd-chart dashboards eks eks-blue-green eks-minimal flux flux-chart karpenter karpenter-forecast karpenter-roll k9s rook"]
	@$(STAGE) "real neighbours" e2e/neighbours/run $(DEBUG) $(ONLY)

test-systems: testbed ## Runs the shipped programs with Fedora's resolver, on arm64, and beside dnf, zypper and talosctl; needs root on amd64. [ONLY="names arm64 rpm talos"]
	@$(STAGE) "programs for amd64" hack/static-build target/static/amd64
	@$(if $(filter arm64,$(or $(ONLY),arm64)),$(STAGE) "programs for arm64" hack/static-build target/static/arm64 aarch64-unknown-linux-musl)
	@for name in $(or $(ONLY),names arm64 rpm talos); do $(STAGE) "$$name" "e2e/systems/$$name" target/static/amd64 || failed=1; done; exit $${failed:-0}

test-slow: $(SLOW) ## Runs make test-extended, and the tests that take hours together. For each night.

bench: bench-drain bench-fleet bench-decisions bench-budgets bench-forecast ## Measures drains, memory and commands; run nothing else meanwhile.

# Go compiles the control plane on the cores that cargo leaves idle. The pipe carries nothing: it only runs the two side by side.
demo: ## Gets a stuck upgrade through, and drains nodes by a plan, on a real control plane. DEMO_KEEP=1 keeps the cluster.
	@set -o pipefail; e2e/testbed quick-bin 2>&1 >/dev/null | cat >&2 | $(MAKE) build
	@programs=$$(e2e/testbed quick-bin) && TESTBED_BIN=$$programs $(STAGE) "demo" $(DEBUG)/examples/demo

# ── Steps: a comment after # is shown by `make steps`

.PHONY: steps slow-parts
slow-parts: # Lists the parts of test-slow.
	@echo $(SLOW)

steps: ## Lists the single steps, with their parameters.
	@awk -F ':.* # ' '/^[a-z0-9-]+:.* # / {printf "  make %-16s %s\n", $$1, $$2}' $(MAKEFILE_LIST)

.PHONY: build lints doc-check fmt-check planted-check clippy-quick clippy deny advisories unit unit-random crds-check scripts-check monitoring-check
build: # Builds the programs and the demo into target/debug.
	@$(STAGE) "build" $(BUILD)

planted-check: # Checks that the source compiles with the deliberate errors of fuzz-planted and parity-errors.
	@$(STAGE) "deliberate errors fit" hack/planted/run cargo check --locked --quiet --workspace --profile test --test fuzz --test search --features planted

fmt-check: # Checks the format. `cargo fmt` corrects it.
	@$(STAGE) "format" cargo fmt --all --check

doc-check: # Builds the documentation of the Rust code without warnings, and runs its examples.
	@$(STAGE) "cargo doc" env RUSTDOCFLAGS='-D warnings' cargo doc --locked --no-deps --lib --document-private-items
	@$(STAGE) "examples of the documentation" $(TEST) --doc

lints: clippy doc-check planted-check deny crds-check # Runs all lints of the Rust code, and compares the CRD.

# --all-targets would leave out the tests that need a control plane.
clippy-quick: # Runs clippy once, on the code, all tests and the benchmarks.
	@$(STAGE) "lints" cargo clippy --locked --workspace --profile test --lib --bins --examples --test '*' --bench '*' -- -D warnings

clippy: clippy-quick # Also runs clippy with the features of the shipped programs, and of the pure core.
	@$(STAGE) "lints of the programs as shipped" cargo clippy --locked --bins -- -D warnings
	@$(STAGE) "lints of the pure core, without a client" cargo clippy --locked --package drainplan --lib --bin drainplan-lab --no-default-features --features lab -- -D warnings
	@$(STAGE) "lints of the site's server" clippy-driver --edition 2024 -D warnings --emit metadata --out-dir $(DEBUG) site/serve.rs

scripts-check: # Lints shell, Go and JavaScript files, except those in hack/lint/exempt. Needs shellcheck, Go and Node.js.
	@$(STAGE) "lints of scripts" hack/lint/run

deny: # Checks dependencies for duplicates, licenses and sources.
	@$(STAGE) "cargo-deny" hack/cargo-tool --install deny
	@$(STAGE) "dependencies" hack/cargo-tool deny check bans licenses sources

advisories: # Checks dependencies for known vulnerabilities. Downloads the RustSec database from GitHub.
	@$(STAGE) "cargo-deny" hack/cargo-tool --install deny
	@$(STAGE) "advisories" hack/cargo-tool deny check advisories

unit: # Runs the unit tests, and the tests of documents and manifests.
	@$(STAGE) "unit tests" env PROPTEST_RNG_SEED=1 $(TEST) --lib --test offline --test machine

unit-random: # Runs the unit tests with new seeds for those that draw their input.
	@$(STAGE) "unit tests, new seeds" $(TEST) --lib

crds-check: build # Compares crds/drainplan.yaml with the output of the program.
	@$(STAGE) "CRD" bash -c 'diff -u crds/drainplan.yaml <($(DEBUG)/kubectl-drainplan crd) || { echo "crds/drainplan.yaml is out of date: run make crds"; exit 1; }'

.PHONY: crds docs screens
screens: # Writes the snapshots of screens and chat messages again. Read their differences with git diff.
	@INSTA_UPDATE=always cargo test --locked --package drainplan --lib -- screens:: chat::format::

crds: build # Writes crds/drainplan.yaml, and the schema of the plan in the chart.
	@$(DEBUG)/kubectl-drainplan crd > crds/drainplan.yaml.new && mv crds/drainplan.yaml.new crds/drainplan.yaml
	@MAKE_CRDS=1 $(TEST) --test offline chart::the_schema

docs: # Writes the generated pages of docs/reference from the code, the chart's values and e2e/reasons.yaml. Also writes the list of the cases.
	@$(STAGE) "reference" env MAKE_DOCS=1 $(TEST) --test offline -- reference::
	@$(STAGE) "reference of the metrics" env MAKE_DOCS=1 $(TEST) --lib -- metrics::tests::page::

# Fuzz runs without SEED use the seeds from 1 on, then a fifth as many steps from a random seed, which is printed.
.PHONY: fuzz fuzz-quick fuzz-long fuzz-planted outlooks beside-kubectl beside-loop rolls outages losses moves restarts answers
fuzz: # Simulates random drains with faults and checks the invariants after every step. [STEPS=50000 SEED=n DIGESTS=1]
	@$(STAGE) "build" $(FUZZ) --no-run
	@STEPS=$(or $(STEPS),50000) SEED=$(SEED) $(FUZZ) -- fuzz

outlooks: # Simulates random clusters and checks what the controller predicts for waiting pods. [CLUSTERS=5000 SEED=n]
	@$(STAGE) "build" $(FUZZ) --no-run
	@CLUSTERS=$(or $(CLUSTERS),5000) SEED=$(SEED) $(FUZZ) -- outlooks

beside-kubectl: # Drains random clusters with neighbours by a plan and as kubectl does, and compares them. [CLUSTERS=300 SEED=n]
	@$(STAGE) "plans beside kubectl" env CLUSTERS=$(or $(CLUSTERS),300) SEED=$(SEED) $(FUZZ) -- beside-kubectl

beside-loop: # Reboots random clusters by a plan and by a plain loop, and compares the outages. [CLUSTERS=100 SEED=n TRACE=chat]
	@$(STAGE) "plans beside a loop" env CLUSTERS=$(or $(CLUSTERS),100) SEED=$(SEED) $(FUZZ) -- beside-loop

rolls: # Lets plans say when a model of Karpenter replaces nodes, with good and bad images. [CLUSTERS=60 SEED=n TRACE=chat]
	@$(STAGE) "rolls of images" env CLUSTERS=$(or $(CLUSTERS),60) SEED=$(SEED) $(FUZZ) -- rolls

answers: # Compares what each preview, the status and the Events say about tenants with the run. [CLUSTERS=200 SEED=n]
	@$(STAGE) "answers beside runs" env CLUSTERS=$(or $(CLUSTERS),200) SEED=$(SEED) $(FUZZ) -- answers

impacts: # Compares the impact of a plan with its run, in random small clusters. [CLUSTERS=1000 SEED=n]
	@$(STAGE) "impacts beside runs" env CLUSTERS=$(or $(CLUSTERS),1000) SEED=$(SEED) $(FUZZ) -- impacts

outages: # Checks that no workload loses all its pods for good, in small clusters where replacements fail. [CLUSTERS=300 SEED=n]
	@$(STAGE) "failing replacements" env CLUSTERS=$(or $(CLUSTERS),300) SEED=$(SEED) $(FUZZ) -- outages

losses: # Checks that no way to leave a node loses what nobody has allowed, or leaves a pod without a node. [CLUSTERS=10 SEED=n]
	@$(STAGE) "plans that lose nothing" env CLUSTERS=$(or $(CLUSTERS),10) SEED=$(SEED) $(FUZZ) -- losses

moves: # Lets two helpers start replacements first for two drainers, with rollouts, autoscalers and kills. [CLUSTERS=300 SEED=n]
	@$(STAGE) "replacements that start first" env CLUSTERS=$(or $(CLUSTERS),300) SEED=$(SEED) $(FUZZ) -- moves

restarts: # Lets two plans and unblock --restart empty one pool, with stale watches, priorities and kills. [CLUSTERS=300 SEED=n]
	@$(STAGE) "restarts" env CLUSTERS=$(or $(CLUSTERS),300) SEED=$(SEED) $(FUZZ) -- restarts

fuzz-quick: # Runs fuzz for 60,000 steps, outlooks for 600 clusters, beside-kubectl, impacts, outages, moves and restarts for 40, beside-loop and answers for 20, rolls for 15 and losses for 4, from seed 1 on.
	@$(STAGE) "fuzz: 60,000 steps, 600 clusters" env STEPS=60000 CLUSTERS=600 SEED=1 $(FUZZ) -- fuzz outlooks
	@$(MAKE) beside-kubectl impacts outages moves restarts CLUSTERS=40 SEED=1
	@$(MAKE) beside-loop answers CLUSTERS=20 SEED=1
	@$(MAKE) rolls CLUSTERS=15 SEED=1
	@$(MAKE) losses CLUSTERS=4 SEED=1

fuzz-long: # Runs fuzz for 1,000,000 steps, outlooks for 20,000 clusters, beside-kubectl, impacts, answers, moves and restarts for 2,000, beside-loop for 500, and losses for 200.
	@$(STAGE) "fuzz: 1,000,000 steps, 20,000 clusters" env STEPS=1000000 CLUSTERS=20000 $(LONG_FUZZ) -- fuzz outlooks
	@$(STAGE) "plans beside kubectl" env CLUSTERS=2000 $(LONG_FUZZ) -- beside-kubectl
	@$(STAGE) "plans beside a loop" env CLUSTERS=500 $(LONG_FUZZ) -- beside-loop
	@$(STAGE) "impacts beside runs" env CLUSTERS=2000 $(LONG_FUZZ) -- impacts answers
	@$(STAGE) "replacements that start first" env CLUSTERS=2000 $(LONG_FUZZ) -- moves restarts
	@$(STAGE) "plans that lose nothing" env CLUSTERS=200 $(LONG_FUZZ) -- losses

fuzz-planted: # Checks that fuzz and outlooks notice each deliberate error. [PLANTED=word]
	@$(STAGE) "deliberate errors" env PLANTED="$(filter-out all,$(PLANTED))" hack/planted/run $(LONG_FUZZ) --features planted -- fuzz-planted

.PHONY: incidents year season digests
incidents: # Simulates patch days on which one thing goes wrong, and judges their outcome. [DAYS=30 SEED=n ONLY=word TRACE=chat]
	@$(STAGE) "incidents" env DAYS=$(or $(DAYS),30) $(LONG_FUZZ) -- incidents

year: # Simulates years in which the shipped plans share a cluster, from a random seed on. [YEARS=100 WEEKS=52 SEED=n TRACE=chat|all]
	@$(STAGE) "years" env YEARS=$(or $(YEARS),100) $(LONG_FUZZ) -- year

season: # Runs year for eight weeks, and each incident once.
	@$(STAGE) "each incident once" env DAYS=1 SEED=1 ONLY= $(FUZZ) -- incidents
	@$(STAGE) "a season of eight weeks" env YEARS=1 WEEKS=8 SEED=1 $(FUZZ) -- year

digests: # Prints a hash of all that drainplan does and says in each of many simulations. A refactoring changes none of them.
	@set -o pipefail; DIGESTS=1 SEED=1 ONLY= STEPS=400000 CLUSTERS=40 DAYS=3 YEARS=2 WEEKS=52 $(LONG_FUZZ) -- fuzz impacts outages incidents year | grep -e ^digest -e ^test

.PHONY: search search-quick search-planted
search: # Searches all interleavings of plans, a command, the reboot agent and a person for a broken promise. [DISTURBANCES=2 ONLY=word]
	@$(STAGE) "search" env DISTURBANCES=$(or $(DISTURBANCES),2) ONLY="$(ONLY)" $(OPTIMIZED) --test search

search-quick: # Runs search with one disturbance.
	@$(STAGE) "search: one disturbance" env DISTURBANCES=1 ONLY= $(SEARCH)

search-planted: # Checks that search finds each deliberate error.
	@$(STAGE) "deliberate errors" env PLANTED=all hack/planted/run $(SEARCH) --features planted

monitoring-check: # Tests the alerts and the dashboard with promtool, which Go builds first.
	@$(STAGE) "alerts and dashboard" hack/monitoring/check
	@$(STAGE) "inhibit rule" hack/monitoring/inhibit-check

# Everything below needs a control plane.
.PHONY: disk-space testbed testbed-newest prometheus testbed-check download-check conformance
disk-space: # Checks for enough free disk space: 8 GB to build (3 GB to build again), 2 GB for clusters.
	@hack/disk-space $(if $(wildcard $(DEBUG)),3,8) $(DEBUG)
	@hack/disk-space 2 $(or $(TMPDIR),/tmp)

testbed: # Downloads or builds the control plane, once. [TESTBED_K8S=1.33 TESTBED_BIN=directory of ready binaries]
	@$(STAGE) "control plane" e2e/testbed build

# The testbed prefers the newest version once it has it, so the steps that follow need no variable.
testbed-newest: # Gets the newest Kubernetes, even if it must be compiled. TESTBED_K8S and TESTBED_BIN take precedence.
	@$(STAGE) "control plane" env TESTBED_K8S=$(or $(TESTBED_K8S),newest) e2e/testbed build

prometheus: # Gets Prometheus for the case an_alert_holds_a_plan_back, once, unless it is installed: from conda-forge, or built by Go.
	@$(STAGE) "Prometheus" e2e/testbed prometheus

testbed-check: testbed # Tests the testbed itself.
	@$(STAGE) "testbed" e2e/testbed check

download-check: # Tests how the testbed downloads and builds its binaries.
	@$(STAGE) "downloads of the testbed" e2e/testbed.d/check-build

# The cases cover each API that differs between versions: evictions, taints, leases, schema rules, webhooks and admission policies.
CONFORMANCE := \
	drains_three_nodes_within_the_budget leaves_node_alone_when_budget_never_allows continues_after_a_crash schema_refuses_wrong_plans \
	unready_pods_block_a_budget always_allow_evicts_unready_pods two_budgets_on_a_pod_block_it \
	job_under_max_unavailable_fails_the_budget touches_no_node_without_permission_to_evict reports_a_stale_budget \
	reads_pods_alike_from_protobuf_and_json pending_taint_moves_every_pod_once detects_a_reboot_from_before_its_start \
	waits_for_detached_volumes explains_denied_evictions killed_drain_leaves_only_its_cordon moves_singletons_without_downtime \
	deletes_pods_at_the_deadline_where_allowed
conformance: export TESTBED_K8S = $(K8S)
conformance: testbed # Tests with another version of Kubernetes: parity and 18 end-to-end cases. [K8S=1.33]
	@$(if $(K8S),,echo "make conformance needs a version, such as K8S=1.33" >&2; exit 2)
	@$(STAGE) "Kubernetes $(K8S): parity" env N=60 SEED=1 $(E2E) parity
	@$(STAGE) "Kubernetes $(K8S): cases" $(E2E) $(CONFORMANCE)

.PHONY: first-tier second-tier clusters tutorial-check e2e e2e-slow storm situations durations
first-tier: testbed # Runs the tests on control planes that e2e/first-tier.yaml lists. [PLANES=5]
	@$(STAGE) "first tier on control planes" $(E2E) first-tier $(ON_PLANES)

second-tier: testbed-newest prometheus build # Runs the other tests on control planes, except the slow ones. [PLANES=5]
	@$(STAGE) "second tier on control planes" $(E2E) second-tier $(ON_PLANES)

clusters: $(if $(filter 394 two_plans_take_turns_with_devices parity cases second-tier --slow,$(or $(ONLY),cases)),testbed-newest,testbed) $(if $(ONLY),,prometheus) build # Runs cases, situations, parity and the demo on one pool of control planes. [ONLY="never_allows C01" PLANES=5]
	@$(STAGE) "tests on control planes" $(E2E) $(ONLY) $(ON_PLANES)

tutorial-check: testbed build # Runs the commands of docs/start/tutorial.md, and compares their output with the page.
	@$(STAGE) "tutorial" e2e/tutorial-check $(DEBUG)

e2e: testbed-newest prometheus # Runs the end-to-end cases of e2e/cases/. [PLANES=5]
	@$(STAGE) "end-to-end cases" $(E2E) cases $(ON_PLANES)

e2e-slow: testbed-newest # Runs the slow end-to-end cases. [PLANES=5]
	@$(STAGE) "slow end-to-end cases" $(E2E) --slow $(ON_PLANES)

storm: testbed # Runs the slow case in which networks, webhooks, controller and API server fail. [E2E_SEED=1]
	@$(STAGE) "drain in a storm" $(E2E) --slow survives_a_storm_of_faults

situations: testbed # Plays the situations from bug reports in e2e/situations/. [ONLY="C01 C14" SITUATIONS=directory PLANES=5]
	@$(STAGE) "situations from bug reports" $(E2E) $(or $(ONLY),situations) $(ON_PLANES)

durations: # Keeps the durations of the last run in e2e/durations.txt, so that the longest tests start first.
	@cp $(DEBUG)/../durations/e2e.txt e2e/durations.txt

.PHONY: parity parity-quick parity-errors scheduler-parity agreement fidelity
parity: testbed-newest # Compares the model of budgets with the real control plane. [N=360 SEED=n MUTATE=1…12|all KEEP=1]
	@$(STAGE) "parity" env N=$(or $(N),360) SEED=$(or $(SEED),random) MUTATE=$(MUTATE) $(if $(MUTATE),$(PLANTED_E2E),$(E2E)) parity

parity-quick: testbed # Runs parity on 30 namespaces.
	@$(STAGE) "parity, 30 namespaces" env N=30 SEED=1 $(E2E) parity

parity-errors: testbed-newest # Checks that parity notices each of 12 deliberate errors.
	@$(STAGE) "deliberate errors" env N=360 SEED=random MUTATE=all $(PLANTED_E2E) parity

scheduler-parity: testbed-newest # Compares the model of the scheduler with the real one. Part of e2e-slow. [PODS=2000 SEED=1]
	@$(STAGE) "scheduler" $(E2E) --slow kube_scheduler

agreement: testbed-newest # Compares doctor, preflight and forecast with the end of real plans. Part of e2e-slow. [ONLY=agreement_C01 PLANES=5]
	@$(STAGE) "answers and real plans" $(E2E) --slow $(or $(ONLY),agreement_) $(ON_PLANES)

fidelity: testbed-newest build # Compares simulated drains with the same drains on a real control plane. [ONLY="1 demo"]
	@$(STAGE) "fidelity" $(TEST) --test fidelity -- $(ONLY)

.PHONY: nodes-quick
nodes-quick: static = $(DEBUG)/static/$(shell dpkg --print-architecture)
nodes-quick: # Checks that the static programs resolve names. Then runs an install, a reboot and a bad update on real nodes. Optimizes nothing; needs root. [CLUSTERS=3]
	@$(STAGE) "static programs" env PROFILE=dev hack/static-build $(static)
	@$(STAGE) "host names" e2e/systems/names $(static)
	@PROGRAMS=$(DEBUG)/static $(MAKE) test-nodes ONLY=--quick

.PHONY: database-packages bench-database bench-kured bench-restarts
database-packages: # Builds all that test-databases and bench-database install. [PROGRAMS=directory]
	@$(STAGE) "programs for real nodes" e2e/nodes/testbed build
	@$(STAGE) "CloudNativePG and PostgreSQL" e2e/nodes/databases/build $(or $(CARGO_TARGET_DIR),target)/nodes/packages/databases
	@$(STAGE) "image and chart" e2e/nodes/packages $(or $(CARGO_TARGET_DIR),target)/nodes/packages

bench-database: database-packages # Compares a database's time without writes under a plan and under kubectl drain; needs root. [CLUSTERS=2]
	@$(STAGE) "time without writes" $(TEST) --test nodes -- --bench-database $(if $(CLUSTERS),--test-threads $(CLUSTERS))

bench-restarts: # Upgrades real nodes under etcd and other pods that cannot run twice: by restarts, by DeletePods, and beside unblock; needs root. [CLUSTERS=3 PROGRAMS=directory]
	@$(STAGE) "programs for real nodes" e2e/nodes/testbed build
	@$(STAGE) "image and chart" e2e/nodes/packages $(or $(CARGO_TARGET_DIR),target)/nodes/packages
	@$(STAGE) "three upgrades" $(TEST) --test nodes -- --bench-restarts $(if $(CLUSTERS),--test-threads $(CLUSTERS))

bench-kured: database-packages # Compares reboots with kured's; needs root. [KURED=directory with the static program and its two manifests]
	@install -D --target-directory $(or $(CARGO_TARGET_DIR),target)/nodes/packages/kured "$${KURED:?name its directory}"/kured{,-ds.yaml,-rbac.yaml}
	@$(STAGE) "beside kured" $(TEST) --test nodes -- --bench-kured $(if $(CLUSTERS),--test-threads $(CLUSTERS))

.PHONY: bench-decisions bench-forecast bench-drain bench-fleet bench-scale bench-budgets demo-selfcheck evidence
bench-decisions: # Measures the time of a decision while 20 of 500 and of 5,000 nodes are drained.
	@$(STAGE) "decisions" $(BENCH) --bench decisions

# Only the plugin is measured, so the benchmark itself needs no optimization.
bench-forecast: # Measures forecasts of plans and of upgrades, and doctor with many PDBs. [NODES=5000]
	@$(STAGE) "forecasts" $(BENCH) --profile test --bench forecast -- $(NODES)

bench-drain: testbed-newest # Compares the time of drains with kubectl drain. [ROUNDS=5 WORKLOAD=A|B RECORD=docs/development/benchmarks.md]
	@$(STAGE) "release build" hack/static-build target/bench
	@$(STAGE) "drains" $(BENCH) --bench drain -- --controller target/bench/drainplan-controller --rounds $(or $(ROUNDS),5) $(if $(WORKLOAD),--workload $(WORKLOAD)) $(if $(RECORD),--record $(RECORD))

bench-fleet: testbed-newest # Reboots whole fleets: simulated ones, and a real one beside loops of kubectl drain. [SHAPES="mixed stateful large gpu" SEED=11]
	@$(STAGE) "fleets" $(BENCH) --bench fleet -- $(addprefix --shape ,$(or $(SHAPES),mixed stateful large gpu)) $(if $(SEED),--seed $(SEED)) --real

bench-scale: testbed-newest # Measures the controller on large clusters with a real API server. [NODES="500 1500 5000" PODS=n CHURN=minutes ONLY=standing,others,drains]
	@$(STAGE) "release build" hack/static-build target/bench
	@$(STAGE) "large clusters" $(BENCH) --bench scale -- --controller target/bench/drainplan-controller $(if $(PODS),--pods $(PODS)) $(if $(CHURN),--churn $(CHURN)) $(if $(ONLY),--only $(ONLY)) $(NODES)

bench-budgets: testbed-newest # Measures memory and updates at 150,000 pods, and `kubectl drainplan budgets -A` and `dump`. [PODS=10000]
	@$(STAGE) "memory and updates" $(BENCH) --bench cluster
	@$(STAGE) "memory after an hour" $(BENCH) --bench cluster -- --hour
	@$(STAGE) "budgets -A and dump" $(BENCH) --bench budgets -- $(PODS)

demo-selfcheck: testbed build # Checks that the demo notices a drain that ends differently.
	@$(STAGE) "self-check of the demo" $(DEBUG)/examples/demo --selfcheck

evidence: # Runs test-slow at full length and bench-drain, and writes target/evidence.md. [PART="parity fuzz-long" ROUNDS=5]
	@PART="$(PART)" hack/evidence target/evidence.md "bench-drain:ROUNDS=$(or $(ROUNDS),5) RECORD=docs/development/benchmarks.md" $(patsubst parity,parity:N=2000,$(SLOW))

.PHONY: site site-serve site-check site-images live-view-picture
site: # Builds the documents and the lab into target/site, for any web server.
	@$(STAGE) "site" site/build

site-serve: site # Shows the site on 127.0.0.1. [PORT=8000]
	@$(DEBUG)/site target/site $(or $(PORT),8000)

site-check: site # Drives the site in Chromium, and compares the lab with `kubectl drainplan forecast`. Needs Node.js. [ONLY=word]
	@$(STAGE) "release build" hack/static-build target/bench
	@$(STAGE) "site in a browser" site/test/run $(if $(ONLY),--test-name-pattern='$(ONLY)') site/test/test.mjs

site-images: site # Takes the pictures of the lab in docs/images.
	@site/test/run site/test/images.mjs

live-view-picture: testbed build # Takes docs/images/live-view.png from a plan that reboots simulated nodes. Needs tmux.
	@$(STAGE) "picture of the live view" hack/live-view-picture $(DEBUG)

.PHONY: publish install-plugin dist release-rehearsal workflows-check install-check uninstall-check plugin-check cross-check clean
publish: # Builds the image and the chart, and pushes them to your registry. [REGISTRY=registry.example.com/platform ARCHITECTURES="amd64 arm64"]
	@$(STAGE) "image and chart" release/publish

install-plugin: # Installs the plugin of the same build. [BIN=~/.cargo/bin]
	@built=$$(hack/static-build) && install -D --verbose --target-directory $(or $(BIN),"$${CARGO_HOME:-$$HOME/.cargo}/bin") "$$built/kubectl-drainplan"

release-rehearsal: testbed workflows-check # Runs the steps of a release with a registry on this machine, and installs from its files. [PROGRAMS=directory]
	@$(STAGE) "rehearsal of a release" env RELEASE=1 e2e/install-check

dist: # Writes all files of a release into target/dist. [VERSION=0.1.0 PROGRAMS=directory PLUGINS=directory REGISTRY=ghcr.io/drainplan]
	@$(STAGE) "packages" release/dist $(VERSION)

workflows-check: # Checks .github/workflows.
	@$(STAGE) "workflows" hack/tool actionlint

install-check: testbed workflows-check # Follows docs/start/install.md with a registry on this machine. [PROGRAMS=directory of ready programs]
	@$(STAGE) "install, upgrade, remove" e2e/install-check

uninstall-check: testbed build # Checks that the chart's uninstall hands moved pods back, and leaves no rights. Needs micromamba.
	@$(STAGE) "uninstall" e2e/uninstall-check $(DEBUG)

plugin-check: testbed # Installs the plugin from git, the crate and the archive; each drains a node and serves the lab. [ONLY="git crate archive" PROGRAMS=directory]
	@$(STAGE) "ways to install the plugin" e2e/plugin-check $(ONLY)

cross-check: # Runs clippy on the programs for macOS and Windows. Needs rustup, and Zig or pip. [TARGETS=aarch64-apple-darwin]
	@$(STAGE) "lints for macOS and Windows" hack/cross-check $(TARGETS)

clean: # Removes the build directory. The control plane and tools in ~/.cache/drainplan stay.
	@cargo clean
