# shellcheck shell=bash
# What a test can do to a node.

# first_process NODE: prints the ID that the node's PID 1 has beside the cluster.
first_process() {
    local parent
    [[ -e $STATE/$1/pid ]] || die "$1 is off"
    parent=$(<"$STATE/$1/pid")
    tr -d ' ' <"/proc/$parent/task/$parent/children"
}

# power_on NODE
power_on() {
    [[ ! -e $STATE/$1/pid ]] || die "$1 runs already"
    mkdir -p "$STATE/$1"/{lib,log,run,cni,static}
    launch "$1" "$SELF" supervise "$1"
}

# is_ready NODE: whether the node has reported its present boot, and takes pods.
is_ready() {
    local said
    said=$(kubectl get node "$1" --output 'jsonpath={.status.nodeInfo.bootID} {.status.conditions[?(@.type=="Ready")].status} {.spec.taints[*].key}')
    [[ $said == "$(node_exec "$1" cat /proc/sys/kernel/random/boot_id) True "* && $said != *not-ready* && $said != *unreachable* ]]
}

await_node() { await 120 "$1 is Ready; the logs are in $STATE/logs, or in the directory of --logs" is_ready "$1"; }

node_start() {
    power_on "$1"
    await_node "$1"
}

node_stop() {
    local process
    process=$(first_process "$1")
    # A machine without power closes no connection.
    ip link set "$1" down
    kill -KILL "$process"
    await 30 "$1 is off" test ! -e "$STATE/$1/pid"
}

node_restart() {
    node_stop "$1"
    node_start "$1"
}

node_ipv6_first() {
    touch "$STATE/$1/ipv6-first"
    node_restart "$1"
}

node_restart_kubelet() {
    local before
    before=$(node_exec "$1" cat /run/kubelet.pid)
    node_exec "$1" sh -c "kill $before"
    await 30 "$1 has a new kubelet" node_exec "$1" grep --invert-match --line-regexp "$before" /run/kubelet.pid
}

node_exec() {
    local process
    process=$(first_process "$1") && nsenter --target "$process" --net --mount --pid --uts --ipc "${@:2}"
}

# node_import NAME LAYOUT: the tag is the one in the layout.
node_import() {
    local node
    (($# == 2)) || die "import needs a name and an OCI layout"
    for node in "${NODES[@]}"; do
        tar --create --directory "$2" . | node_exec "$node" ctr --namespace k8s.io images import --base-name "$1" - >/dev/null
    done
}
