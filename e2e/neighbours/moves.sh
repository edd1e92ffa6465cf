# shellcheck shell=bash
# The functions for the scripts in which a replacement starts first. A workload is the pods of a namespace with the same label `app`.

# ── Moves

# marked [FLAG…]: prints the pods that have a move, or the deletion cost of drainplan.
marked() {
    kubectl get pods --all-namespaces --output json "$@" | jq --raw-output '.items[].metadata
        | select(.annotations | has("drainplan.dev/move") or .["controller.kubernetes.io/pod-deletion-cost"] == "-2147483647").name'
}
has_moves() { [[ $(marked "$@") ]]; }

# unblock_up [FLAG…]: runs `kubectl drainplan unblock` as the service account `helper`, which has only the role drainplan-unblock.
unblock_up() {
    plugin_user helper unblock
    # shellcheck disable=SC2016 # The inner shell expands these.
    start unblock KUBECONFIG="$WORK/helper.kubeconfig" bash -c 'trap : INT; kubectl drainplan unblock --yes "$@"; echo "exit code $?"' bash "$@"
    await has 'Press Ctrl-C' cat "$WORK/logs/unblock.log"
}

# interrupt_unblock: presses Ctrl-C, and waits until the command has ended well.
interrupt_unblock() {
    kill -INT -- "-$(<"$WORK/pids/unblock")"
    await has 'exit code' tail -n 1 "$WORK/logs/unblock.log"
    is 'exit code 0' tail -n 1 "$WORK/logs/unblock.log"
}

# ── Writes

# writes ACCOUNT FILTER: applies a filter to each write that a service account has tried, and prints each result once.
writes() {
    grep --fixed-strings ":$1\"" "$(testbed audit)" | jq --raw-output --arg account ":$1" "select(.user.username | endswith(\$account))
        | select(.verb | IN(\"get\", \"list\", \"watch\") | not) | select(.objectRef.resource | endswith(\"reviews\") | not) | $2" | sort --unique
}

# writes_only_pods ACCOUNT [WRITES]: whether the account has patched pods, or has made these writes to pods, and has tried no write to a workload, an HPA or a PDB.
writes_only_pods() {
    is "${2:-patch pods}" writes "$1" 'select(.objectRef | .resource == "pods" or (.apiGroup | IN("apps", "autoscaling", "policy")))
        | "\(.verb) \([.objectRef | .resource, .subresource // empty] | join("/"))"'
}

# specs: prints the generation and the spec of each Deployment, HPA and PDB.
specs() {
    kubectl get deployments,hpa,pdb --all-namespaces --output json |
        jq --compact-output '.items[] | [.kind, (.metadata | .namespace, .name, .uid, .generation), .spec]'
}

# ── Ready pods

# promises: prints each workload with a PDB, and how many Ready pods it must keep. That follows from the specs, and not from the status of
# the PDB. A workload that has fewer already must keep those.
promises() {
    kubectl get deployments,statefulsets,pdb --all-namespaces --output json | jq --raw-output '
        def of($replicas): if type == "string" then rtrimstr("%") | tonumber * $replicas / 100 | ceil else . end;
        .items | group_by([.metadata.namespace, .spec.selector.matchLabels.app])[]
        | map(select(.kind == "PodDisruptionBudget").spec) as $budgets | .[] | select(.kind != "PodDisruptionBudget" and $budgets != [])
        | .spec.replicas as $replicas
        | ($budgets | map(if .minAvailable then .minAvailable | of($replicas) else $replicas - (.maxUnavailable | of($replicas)) end) | max) as $promised
        | "\(.metadata.namespace)/\(.spec.selector.matchLabels.app) \([$promised, .status.readyReplicas // 0] | min)"'
}

# watch_pods: notes the promises, and records each change of a pod from now on.
watch_pods() {
    [[ ! -e $WORK/pids/pods ]] || stop pods
    rm -f "$WORK/logs/pods.log"
    promises >"$WORK/logs/promises"
    [[ -s $WORK/logs/promises ]]
    start pods kubectl get pods --all-namespaces --watch --output-watch-events --output "jsonpath={.type} {.object.metadata.namespace}/\
{.object.metadata.labels.app} {.object.metadata.name} {.object.status.conditions[?(@.type=='Ready')].status}{.object.metadata.deletionTimestamp}{'\\n'}"
    await_watch
}

# await_watch: waits until the record has all changes until now. The pod for that proof gets no node.
await_watch() {
    local pod=witness-${EPOCHREALTIME/[.,]/}
    kubectl run "$pod" --image registry.example/app --overrides '{"spec": {"schedulerName": "none"}}'
    kubectl delete pod "$pod"
    await grep "^DELETED .* $pod" "$WORK/logs/pods.log"
}

# broken_promises: prints each change of a pod after which its workload had too few Ready pods. A terminating pod does not count.
broken_promises() {
    await_watch >&2 || return
    awk 'NR == FNR { promised[$1] = $2; next }
        { step = ($1 != "DELETED" && $4 == "True") - is_ready[$2, $3]; is_ready[$2, $3] += step; ready[$2] += step }
        step < 0 && ready[$2] < promised[$2] { print $2 " had " ready[$2] " of " promised[$2] " Ready pods without " $3 " (line " FNR ")" }
    ' "$WORK/logs/promises" "$WORK/logs/pods.log"
}
