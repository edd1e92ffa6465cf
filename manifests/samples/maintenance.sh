#!/bin/sh
# Runs a command for each drained node of a plan, and then releases the node. For plans with afterDrain.waitFor: Release.
#   manifests/samples/maintenance.sh PLAN COMMAND…
# COMMAND gets the node's name as its last argument and runs once for each node. If it succeeds and the node is Ready, the
# node is released and the plan continues. Otherwise the node stays cordoned, and the plan fails after timeouts.maintenance.
# Exits with 0 when the plan has completed, and with 1 when it has failed. With repeat: EachWindow start it for each run.
set -eu

if [ $# -lt 2 ]; then
    echo "usage: $0 PLAN COMMAND…" >&2
    exit 2
fi
plan=$1
shift

# Prints the phase of a node in the plan. Anybody who may change a node can forge its label and its claim.
phase() {
    kubectl get drainplan "$plan" --output jsonpath="{.status.nodes[?(@.name==\"$1\")].phase}" </dev/null
}

# Prints each cordoned node of the plan that is in maintenance and not released: its name and the plan's claim, which differs between
# two maintenances of one node.
maintenance() {
    kubectl get nodes --selector drainplan.dev/state=drained --field-selector spec.unschedulable=true --output jsonpath='{range .items[*]}{.metadata.name}{" "}{.metadata.annotations.drainplan\.dev/plan}{" "}{.metadata.annotations.drainplan\.dev/release}{"\n"}{end}' |
        while read -r node claim release; do
            case $claim in
                "$plan"/*) [ "$release" = "$plan" ] || [ "$(phase "$node")" != Maintenance ] || echo "$node $claim" ;;
            esac
        done
}

tried=
while :; do
    # A failed command is not repeated.
    next=$(maintenance | while read -r node claim; do
        case $tried in *" $node $claim "*) ;; *) echo "$node $claim" && break ;; esac
    done)
    if [ -n "$next" ]; then
        node=${next%% *}
        tried="$tried $next "
        if "$@" "$node" </dev/null && kubectl wait --for=condition=Ready --timeout=10m "node/$node"; then
            kubectl annotate --overwrite node "$node" "drainplan.dev/release=$plan"
        else
            echo "$node is not released: $* failed, or the node is not Ready" >&2
        fi
        continue
    fi
    # Wait two seconds, or until the plan has completed.
    if kubectl wait --for=condition=Ready --timeout=2s "drainplan/$plan" 2>/dev/null; then
        exit 0
    fi
    # With repeat: EachWindow the phase after a failed run is Scheduled; the condition has the result.
    why=$(kubectl get drainplan "$plan" --output jsonpath='{.status.conditions[?(@.type=="Ready")].reason}')
    if [ "$why" = Failed ]; then
        kubectl get drainplan "$plan" --output wide >&2
        exit 1
    fi
done
