# shellcheck shell=bash
# The promises of docs/guides/git.md that hold for both Argo CD and Flux. The folder $GIT is the repository. Each tool's script has:
#   push               publishes $GIT, and does not wait
#   reconcile          lets the tool compare the cluster with git now, instead of at its next interval
#   shows ARGO FLUX    waits until the tool shows this health for the pushed state

# shellcheck source=e2e/neighbours/moves.sh
source e2e/neighbours/moves.sh

# gitops_up: starts a cluster with the nodes n1 and n2 in the pool "workers" and a spare one, and the controller.
gitops_up() {
    cluster_up
    GIT=$WORK/git
    mkdir -p "$GIT/plans"
    touch "$GIT/plans/.keep"
    testbed nodes --label pool=workers n1 n2 2>/dev/null
    testbed nodes spare 2>/dev/null
    kubectl create namespace rook-ceph >/dev/null
    controller_up surge jobs --jobs-namespace=drainplan-jobs
}

# scene SENTENCE FUNCTION: a check that starts with an empty repository and empty nodes.
scene() { check "$1" in_scene "$2"; }
in_scene() {
    # After a failed check, Flux may still wait for its plan.
    kubectl drainplan suspend p || true
    rm -f "$GIT"/plans/*
    # Flux reports a failure if an object disappears while it prunes that object.
    kubectl delete --wait=false deployments,pdb --all
    push
    kubectl delete --wait=false -n drainplan-jobs cronjobs,jobs,configmaps --all
    kubectl delete -n rook-ceph services --all
    kubectl delete pods --all --all-namespaces --force
    kubectl uncordon n1 n2
    kubectl label nodes --all example.com/needs-
    shows Healthy Ready
    await gone drainplans
    # After the reboot in an earlier check, a label would count only five minutes later.
    kubectl annotate nodes --all drainplan.dev/maintenance-
    "$1"
}

# plan [JSON]: writes the plan "p" for n1 and n2 into the repository, with these changes of its spec. NAME gives it another name.
plan() {
    jq -n --arg name "${NAME:-p}" '{apiVersion: "drainplan.dev/v1alpha1", kind: "DrainPlan", metadata: {name: $name},
        spec: ({nodes: {names: ["n1", "n2"]}, timeouts: {node: "15m"}, afterDrain: {then: "Uncordon"}} * '"${1:-"{}"}"')}' >"$GIT/plans/${NAME:-p}.yaml"
}
# A window that opens in six months.
readonly CLOSED="windows: [{schedule: \"0 0 1 $((($(date -u +%-m) + 5) % 12 + 1)) *\", duration: \"1h\"}]"

reason() { field "drainplan/${1:-p}" '{.status.conditions[?(@.type=="Ready")].reason}'; }

# workload NAME [ANNOTATION]: prints a Deployment with one pod, which runs on n1 while it can, and else on the spare node.
workload() {
    cat <<YAML
apiVersion: apps/v1
kind: Deployment
metadata: {name: $1, namespace: default}
spec:
  replicas: 1
  selector: {matchLabels: {app: $1}}
  template:
    metadata: {labels: {app: $1}, annotations: {${2:-}}}
    spec:
      affinity:
        nodeAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [n1, spare]}]}]
          preferredDuringSchedulingIgnoredDuringExecution:
          - {weight: 100, preference: {matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [n1]}]}}
      containers: [{name: app, image: registry.example/app}]
YAML
}
nodes_of() { field pods '{.items[*].spec.nodeName}' --selector "app=$1"; }

# mid_run [JSON]: pushes the plan, and holds it in the drain of n1 with a pod that does not end before `release`.
mid_run() {
    workload held 'sim.drainplan.dev/terminate: never' | kubectl apply -f -
    await is n1 nodes_of held
    plan "$@"
    push
    await has spare nodes_of held
    is n1 cordoned
}
release() { kubectl annotate pods --selector app=held sim.drainplan.dev/terminate-; }

# heal: changes a field of the plan that is in git, and waits until the tool has applied the plan again.
heal() {
    kubectl patch drainplan p --type merge --patch '{"spec": {"timeouts": {"node": "16m"}}}'
    reconcile
    await is 15m field drainplan/p '{.spec.timeouts.node}'
}

runs_to_its_end() {
    mid_run '{afterDrain: {waitFor: "Reboot"}}'
    shows Progressing Waiting
    release
    await is AwaitingMaintenance reason
    shows Progressing Waiting
    testbed reboot --when-drained n1 n2
    await is Completed phase p
    shows Healthy Ready
    is 1 field drainplan/p '{.metadata.generation}'
}

sample_is_applied() {
    cp manifests/gitops/* "$GIT/plans"
    push
    await is '2027-01-03T00:00:00Z' field drainplan/workers-2026-12 '{.spec.exclusions[0].end}'
}

waits_for_its_window() {
    plan "{$CLOSED}"
    push
    await is AwaitingWindow reason
    shows Suspended Ready
}

preflight_then_drain() {
    workload web | kubectl apply -f -
    kubectl create pdb web --selector app=web --max-unavailable 0
    await is n1 nodes_of web
    plan '{preflightOnly: true}'
    push
    kubectl wait --for create drainplan/p --timeout "${LIMIT}s"
    kubectl wait --for condition=PreflightPassed=False drainplan/p --timeout "${LIMIT}s"
    shows Suspended Failed
    kubectl delete pdb web
    kubectl wait --for condition=PreflightPassed drainplan/p --timeout "${LIMIT}s"
    reconcile
    shows Suspended Ready
    plan
    push
    await is Completed phase p
    shows Healthy Ready
}

wrong_name_is_corrected() {
    plan '{nodes: {names: ["n1", "n3"]}}'
    push
    await is NodesMissing reason
    shows Degraded Failed
    plan
    push
    await is Completed phase p
    shows Healthy Ready
}

fails() {
    mid_run
    kubectl uncordon n1
    await is Failed phase p
    shows Degraded Failed
}

standing_plan() {
    local standing='repeat: "WhenNeeded", nodes: {when: [{label: "example.com/needs"}]}'
    plan "{$standing, $CLOSED}"
    push
    await is NothingNeeded reason
    shows Healthy Ready
    kubectl label node n1 example.com/needs=reboot
    await is AwaitingWindow reason
    reconcile
    shows Suspended Ready

    plan "{$standing, afterDrain: {waitFor: \"Reboot\"}}"
    push
    await is AwaitingMaintenance reason
    kubectl label node n1 example.com/needs-
    testbed reboot n1
    await is Completed field drainplan/p '{.status.lastRun.phase}'
    await is NothingNeeded reason
    shows Healthy Ready

    plan "{$standing, timeouts: {node: \"20m\"}}"
    push
    await is '20m 3' field drainplan/p '{.spec.timeouts.node} {.status.observedGeneration}'
    shows Healthy Ready
}

stop_holds() {
    mid_run
    has 'remove it from git' kubectl drainplan suspend p
    await is Suspended phase p
    shows Suspended Failed
    heal
    is true field drainplan/p '{.spec.suspend}'
    plan '{timeouts: {node: "20m"}}'
    push
    await is 20m field drainplan/p '{.spec.timeouts.node}'
    is true field drainplan/p '{.spec.suspend}'
    kubectl drainplan resume p
    release
    await is Completed phase p
    reconcile
    shows Healthy Ready
}

suspend_in_git_wins() {
    plan "{suspend: false, $CLOSED}"
    push
    shows Suspended Ready
    kubectl drainplan suspend p
    reconcile
    await is false field drainplan/p '{.spec.suspend}'
}

deleted_plan_returns() {
    local uid
    plan "{$CLOSED}"
    push
    shows Suspended Ready
    uid=$(field drainplan/p '{.metadata.uid}')
    has 'DrainPlan p comes from git' kubectl delete drainplan p --wait=false
    await gone_or_new "$uid"
    reconcile
    await is AwaitingWindow reason
}
gone_or_new() { [[ $(field drainplans '{.items[*].metadata.uid}') != "$1" ]]; }

# prune: removes everything from git, and waits until the tool has deleted the plan.
prune() {
    rm "$GIT"/plans/*
    push
    await has T field drainplan/p '{.metadata.deletionTimestamp}'
}

# is_given_back: waits until the plan is gone, and checks that nothing of it is left on a node.
is_given_back() {
    await gone drainplans
    is '' cordoned
    is '' field nodes '{.items[*].spec.taints}{.items[*].metadata.labels.drainplan\.dev/state}{.items[*].metadata.annotations.drainplan\.dev/plan}'
}

stopped_plan_is_pruned() {
    mid_run
    kubectl drainplan suspend p
    rm "$GIT"/plans/*
    push
    is_given_back
}

running_plan_is_pruned() {
    mid_run
    rm "$GIT"/plans/*
    push
    is_given_back
}

# template NAME [ANNOTATION]: writes the template of a Job into the repository.
template() {
    cat >"$GIT/plans/$1.yaml" <<YAML
apiVersion: batch/v1
kind: CronJob
metadata: {name: $1, namespace: drainplan-jobs}
spec:
  suspend: true
  schedule: "@yearly"
  jobTemplate:
    spec:
      template:
        metadata: {annotations: {${2:-}}}
        spec: {restartPolicy: Never, containers: [{name: job, image: registry.example/job}]}
YAML
}
job_pod() { field pods '{.items[*].status.phase}' -n drainplan-jobs --selector "drainplan.dev/job=$1"; }

plan_with_jobs_is_pruned() {
    template before 'sim.drainplan.dev/complete-after: 1s'
    template update
    template after 'sim.drainplan.dev/complete-after: 1s'
    # What the Jobs of the sample need, with its annotations against pruning.
    kubectl create --dry-run=client --output json -f manifests/samples/jobs/ceph-noout.yaml |
        jq -r 'select(.kind == "ConfigMap" or .kind == "Service") | "---", .' >"$GIT/plans/script.yaml"
    plan '{jobs: {beforeDrain: "before", maintenance: "update", afterReturn: "after"}}'
    push
    await is Running job_pod maintenance
    prune
    await gone cronjobs -n drainplan-jobs
    is Running job_pod maintenance
    is n1 cordoned
    kubectl annotate pods -n drainplan-jobs --selector drainplan.dev/job=maintenance sim.drainplan.dev/complete-after=1s
    is_given_back
    is Succeeded job_pod maintenance
    is Succeeded job_pod after-return
    kubectl get configmap ceph-noout -n drainplan-jobs
    kubectl get service rook-ceph-active-mons -n rook-ceph
}

# moving_pod: pushes a Deployment with its replicas, a PDB that allows no eviction, and then a plan that moves the pod. It prints that pod.
# No new pod is Ready before `let_start`.
moving_pod() {
    {
        workload web 'sim.drainplan.dev/ready: never' >"$GIT/plans/web.yaml"
        kubectl create pdb web --namespace default --selector app=web --max-unavailable 0 --dry-run=client --output json |
            jq 'del(.status, .metadata.creationTimestamp)' >"$GIT/plans/budget.yaml"
        push
        await is n1 nodes_of web
        let_start
        await is 1 field pdb/web '{.status.currentHealthy}'
        watch_pods
        plan '{pods: {surge: "WhenBlocked"}}'
        push
        await has spare nodes_of web
        has_moves --selector app=web
    } >&2
    marked
}
let_start() { kubectl annotate pods --selector app=web sim.drainplan.dev/ready-; }

# ends_on_the_spare_node: waits until the plan has ended, and checks that one pod is left, and that the Deployment always had a Ready one.
ends_on_the_spare_node() {
    await is Completed phase p
    await is spare nodes_of web
    is '' marked
    is '' broken_promises
    is '' writes drainplan-controller '.objectRef | select(.apiGroup | IN("apps", "policy")).resource'
    shows Healthy Ready
}

move_survives_a_sync() {
    local pod
    pod=$(moving_pod)
    shows Progressing Waiting
    # The tool applies and prunes during the move: first for a commit, and then to correct a drift.
    kubectl create configmap pruned --namespace default --dry-run=client --output yaml >"$GIT/plans/pruned.yaml"
    push
    await kubectl get configmap pruned
    rm "$GIT/plans/pruned.yaml"
    sed -i 's/^spec:/spec:\n  revisionHistoryLimit: 3/' "$GIT/plans/web.yaml"
    push
    await is 3 field deployment/web '{.spec.revisionHistoryLimit}'
    await gone configmap/pruned
    heal
    shows Progressing Waiting
    is "$pod" marked
    is 'Deployment True' field "pod/$pod" '{.metadata.ownerReferences[*].kind} {.status.conditions[?(@.type=="Ready")].status}{.metadata.deletionTimestamp}'
    let_start
    ends_on_the_spare_node
    is '2 1' echo "$(field deployment/web '{.metadata.generation}') $(field pdb/web '{.metadata.generation}')"
}

rollout_ends_the_move() {
    local pod
    pod=$(moving_pod)
    # The pods of the new version are Ready at once.
    workload web | sed 's|example/app|&:2|' >"$GIT/plans/web.yaml"
    push
    await is registry.example/app:2 field pods '{.items[*].spec.containers[0].image}' --selector app=web
    gone "pod/$pod"
    ends_on_the_spare_node
}

# These checks need no change of git while a plan works.
checks_of_plans() {
    scene 'a plan is in progress during drain and maintenance, and then healthy; its spec does not drift' runs_to_its_end
    scene 'the kustomization of manifests/gitops adds its freeze to the plan' sample_is_applied
    scene 'a plan that waits for its window holds nothing up' waits_for_its_window
    scene 'a preflight shows its result, and a commit starts the drain' preflight_then_drain
    scene 'a wrong name of a node is a failure until git corrects it' wrong_name_is_corrected
    scene 'a failed plan is a failure' fails
    scene 'a standing plan is healthy while idle, and changes of its spec are applied before and after a run' standing_plan
    scene 'kubectl drainplan suspend holds through a correction of drift and a commit' stop_holds
    scene 'suspend: false in git takes a stop back' suspend_in_git_wins
    scene 'a plan that is deleted in the cluster gets a warning, and is created again' deleted_plan_returns
    scene 'a stopped plan that is removed from git gives its nodes back' stopped_plan_is_pruned
}

checks_of_changes_in_mid_run() {
    scene 'a running plan that is removed from git gives its nodes back' running_plan_is_pruned
    scene 'a plan that is pruned with its templates awaits its Job, undoes beforeDrain, and gives its nodes back' plan_with_jobs_is_pruned
    scene 'a move by pods.surge survives commits, pruning and self-healing, although replicas and the PDB are in git' move_survives_a_sync
    scene 'a rollout from git during a move by pods.surge leaves no pod of the old version' rollout_ends_the_move
}
