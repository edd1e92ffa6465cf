# shellcheck shell=bash
# The life of the chart in git, as docs/guides/git.md tells it. Each check continues the one before. Each tool's script has:
#   TOOL                the value of `import kured --for`
#   add_sample          writes the tool's sample into $GIT, and RELEASE is the file with its values
#   watch_the_plan      lets the tool check the health of the chart's plan
#   remove_drainplan    removes these files again, and is_gone says whether the tool has ended that removal
#   heal                changes the Deployment, and waits until the tool has applied it again
#   publish             commits, and lets the tool apply that now
#   shows ARGO FLUX     waits until the tool has applied the last commit, and shows this health
#   refuses TEXT        waits until the tool reports an error with this text

readonly REGISTRY=localhost:5000/platform PLAN=drainplan/drainplan-reboot
# Argo CD runs Helm 3.
from_conda kubernetes-helm 3.19.0
crane=$(hack/tool --path crane)

# chart_up: starts a cluster with the workers n1 to n3, and a registry with two versions of the chart.
chart_up() {
    local version
    cluster_up
    GIT=$WORK/git
    mkdir -p "$GIT/plans" "$WORK/charts"
    touch "$GIT/plans/.keep"
    testbed nodes --label kubernetes.io/os=linux n1 n2 n3 2>/dev/null
    start registry "$crane" registry serve --address 127.0.0.1:5000
    await curl --silent --fail http://127.0.0.1:5000/v2/
    for version in 0.1.0 0.1.1; do
        env HELM=helm "REGISTRY=$REGISTRY" release/chart "$version" "$WORK/charts/$version.tgz"
        HOME=$WORK/home helm push --plain-http "$WORK/charts/$version.tgz" "oci://$REGISTRY/charts" &>/dev/null
    done
    start pods e2e/neighbours/chart-pods "$WORK/logs"
}

# edit SED: changes the values in git.
edit() { sed -i -E "$1" "$RELEASE"; }
# add_to_plan LINE: writes a field of the plan's spec into git.
add_to_plan() { edit "s|^( *)windows:|\\1$1\\n&|"; }
set_window() { edit "s|schedule: \"[^\"]*\", duration: [0-9a-z]*|schedule: \"$1\", duration: $2|"; }
plan() { field "$PLAN" "$1"; }
reason() { plan '{.status.conditions[?(@.type=="Ready")].reason}'; }
controller() { field deployment/drainplan-controller "$1" -n drainplan-system; }
needs_reboot() { kubectl label node "$@" drainplan.dev/reboot-required=true; }
is_requested() { is drained field "node/$1" '{.metadata.labels.drainplan\.dev/state}'; }

# comes_back NODE: reboots a machine. Its pods start again.
comes_back() {
    testbed reboot "$1"
    kubectl delete pods -n drainplan-reboot --field-selector "spec.nodeName=$1"
}

installs() {
    add_sample
    edit "s|registry.example.com/platform|$REGISTRY|"
    publish
    shows Healthy Ready
    await kubectl drainplan status
    gone drainplans
    gone daemonsets --all-namespaces
}

gets_weekly_reboots() {
    local indent
    # The values are the last key of each sample.
    indent=$(sed -n 's/maxCordonedNodes:.*//p' "$RELEASE")
    sed -n "/^components:/,/^\`/{/^\`/q; s/^/$indent/p}" docs/guides/reboots.md >>"$RELEASE"
    watch_the_plan
    publish
    shows Healthy Ready
    is '0 22 * * SAT' plan '{.spec.windows[0].schedule}'
    is '' plan '{.metadata.annotations.helm\.sh/hook}'
    plan '{.metadata.uid}' >"$WORK/uid"
    await kubectl drainplan status
}

gets_a_new_window() {
    local closed
    closed="0 0 1 $((($(date -u +%-m) + 5) % 12 + 1)) *"
    set_window "$closed" 8h
    publish
    await is "$closed" plan '{.spec.windows[0].schedule}'
    needs_reboot n1 n2
    await is AwaitingWindow reason
    shows Suspended Ready
}

wrong_values_change_nothing() {
    local before change
    before=$(plan '{.metadata.generation}')
    cp "$RELEASE" "$WORK/right.yaml"
    for change in 's|Europe/Berlin|CEST|;IANA' 's|windows:|windwos:|;windwos' 's|^( *)windows:|\1pods: {emptyDir: true}\n&|;emptyDir' '/enabled: true/d;enabled is not'; do
        edit "${change%;*}; s|20%|30%|"
        publish
        refuses "${change##*;}"
        has max-cordoned-nodes=20% controller '{.spec.template.spec.containers[0].args}'
        is "$before" plan '{.metadata.generation}'
        cp "$WORK/right.yaml" "$RELEASE"
    done
    publish
    shows Suspended Ready
}

freezes() {
    set_window '0 * * * *' 2h
    add_to_plan "exclusions: [{start: \"$(date -d yesterday +%F)\", end: \"$(date -d '+3 days' +%F)\"}]"
    publish
    await has 'an exclusion pauses' kubectl drainplan status drainplan-reboot
    shows Suspended Ready
    is '' cordoned
    edit '/exclusions:/d'
    publish
    await is_requested n1
    shows Progressing Ready
}

is_upgraded_while_a_node_is_down() {
    testbed kubelet n1 dead
    edit 's|: 0\.1\.0$|: 0.1.1|; s|duration: 2h|duration: 3h|'
    publish
    await is 3h plan '{.spec.windows[0].duration}'
    await has :0.1.1 controller '{.spec.template.spec.containers[0].image}'
    kubectl rollout status deployment/drainplan-controller -n drainplan-system --timeout "${LIMIT}s"
    is "$(<"$WORK/uid")" plan '{.metadata.uid}'
    is_requested n1
    testbed kubelet n1 alive
    comes_back n1
    await is n2 cordoned
    shows Progressing Ready
}

stop_holds() {
    await is_requested n2
    kubectl drainplan suspend drainplan-reboot
    await is Suspended phase drainplan-reboot
    add_to_plan 'timeouts: {maintenance: 1m}'
    publish
    await is 1m plan '{.spec.timeouts.maintenance}'
    shows Suspended Ready
    heal
    is true plan '{.spec.suspend}'
    kubectl drainplan resume drainplan-reboot
    comes_back n2
    await is NothingNeeded reason
    shows Healthy Ready
}

bad_update_is_a_failure() {
    needs_reboot n3
    await is_requested n3
    testbed kubelet n3 dead
    await is True plan '{.status.conditions[?(@.type=="Stalled")].status}'
    shows Degraded Failed
    edit '/timeouts:/d'
    publish
    await is 20m plan '{.spec.timeouts.maintenance}'
    is "$(<"$WORK/uid")" plan '{.metadata.uid}'
    kubectl delete node n3
    testbed nodes --label kubernetes.io/os=linux n4 n5
    await is NothingNeeded reason
    shows Healthy Ready
}

is_removed_after_its_run() {
    needs_reboot n4
    await is_requested n4
    remove_drainplan
    publish
    refuses 'has nodes in progress'
    is 2 controller '{.status.readyReplicas}'
    comes_back n4
    await is '' cordoned
    await is_gone
    await gone drainplans
    await gone deployments,daemonsets --all-namespaces
    await gone clusterroles,validatingadmissionpolicies --selector app.kubernetes.io/name=drainplan
}

# kured: prints a DaemonSet whose window is always open.
kured() {
    cat <<'YAML'
apiVersion: apps/v1
kind: DaemonSet
metadata: {name: reboots, namespace: kube-system}
spec:
  selector: {matchLabels: {name: kured}}
  template:
    metadata: {labels: {name: kured}}
    spec:
      containers: [{name: main, image: "ghcr.io/kubereboot/kured:1.20.0", command: [/usr/bin/kured], args: [--drain-timeout=20m]}]
YAML
}

replaces_kured() {
    kured >"$GIT/plans/kured.yaml"
    publish
    await has "import kured --for $TOOL" kubectl drainplan import kured
    add_sample
    watch_the_plan
    kubectl drainplan import kured --for "$TOOL" --registry "$REGISTRY" >"$RELEASE"
    needs_reboot n5
    publish
    await is KuredRuns reason
    shows Suspended Ready
    if kubectl drainplan status; then false; fi
    kubectl patch node n2 --field-manager kured --patch '{"spec": {"unschedulable": true}}'
    rm "$GIT/plans/kured.yaml"
    publish
    await is_requested n5
    await has 'kubectl uncordon n2' plan_status
    kubectl uncordon n2
    comes_back n5
    await is NothingNeeded reason
    shows Healthy Ready
}
plan_status() { kubectl drainplan status drainplan-reboot || true; }

checks_of_the_chart() {
    check 'one commit installs drainplan, and switches on no reboots' installs
    check 'a commit adds the weekly reboots, which are healthy on a quiet day' gets_weekly_reboots
    check 'a commit changes the window' gets_a_new_window
    check 'wrong values are refused before anything changes' wrong_values_change_nothing
    check 'a freeze holds the plan until it leaves git' freezes
    check 'an upgrade is applied while a node is down, and the run goes on' is_upgraded_while_a_node_is_down
    check 'kubectl drainplan suspend holds through a commit and a correction of drift' stop_holds
    check 'a bad update is a failure, and commits are still applied' bad_update_is_a_failure
    check 'the removal waits for the run, and leaves no node cordoned' is_removed_after_its_run
    check 'one commit adds the import of kured, and one more retires kured' replaces_kured
}
