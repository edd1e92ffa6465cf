# shellcheck shell=bash
# One boot of a node: new namespaces, an empty /run, a new boot ID, and the same disk.

# The exit code with which a node asks to be booted again.
readonly RESTART=75

# node_supervise NODE: boots the node, and again whenever it asks for that.
node_supervise() {
    local node=$1 dir=$STATE/$1 code=$RESTART
    while ((code == RESTART)); do
        ip netns add "$node"
        ip link add "$node" type veth peer name eth0 address "02:00:00:00:00:1${node#n}" netns "$node"
        ip link set "$node" master br0 up
        nsenter "--net=/run/netns/$node" unshare --mount --pid --uts --ipc --fork --kill-child --mount-proc "$SELF" boot "$node" &
        printf '%s\n' "$!" >"$dir/pid"
        code=0
        wait "$!" || code=$?
        ip link delete "$node"
        ip netns delete "$node"
    done
    rm "$dir/pid"
}

# node_boot NODE: the first process of the node.
node_boot() {
    local node=$1 dir=$STATE/$1 addresses=10.200.0.1${1#n}
    (($$ == 1)) || die "boot is not a command for people"
    [[ ! -e $dir/ipv6-first ]] || addresses=fd00:200::1${node#n},$addresses
    fence_node "$dir"
    hostname "$node"
    node_network "$node"
    node_files "$node"
    node_programs
    [[ ! $KUBEADM ]] || kubeadm_machine "$node"
    trap 'exit "$RESTART"' USR1

    start_runtime "$node"
    [[ -e $dir/boots ]] || ctr --namespace k8s.io images import "$PROGRAMS/../busybox.tar"
    cat /proc/sys/kernel/random/boot_id >>"$dir/boots"
    [[ ! -s $STATE/admin.kubeconfig ]] || launch "$node-kube-proxy" kube-proxy --config "$STATE/proxy.yaml"
    while :; do
        if [[ $KUBEADM ]]; then
            kubeadm_kubelet "$node"
        else
            launch "$node-kubelet" /var/lib/installed/kubelet --config "$dir/kubelet.yaml" --kubeconfig "$STATE/$node.kubeconfig" \
                --node-ip "$addresses" --node-labels pool=workers
        fi
        printf '%s\n' "$!" >/run/kubelet.pid
        wait "$!" || true
        # As systemd does, so that a kubelet that cannot start does not use up the machine.
        sleep 1
        [[ -e /proc/$(</run/containerd.pid) ]] || start_runtime "$node"
    done
}

# start_runtime NODE
start_runtime() {
    launch "$1-containerd" containerd --config "$STATE/$1/containerd.toml"
    printf '%s\n' "$!" >/run/containerd.pid
    await 60 "containerd of $1 runs" ctr version
}

# node_network NODE
node_network() {
    local number=${1#n} other
    ip link set lo up
    ip address add "10.200.0.1$number/24" dev eth0
    [[ ! -e $STATE/$1/ipv6-first ]] || ip address add "fd00:200::1$number/64" dev eth0 nodad
    ip link set eth0 up
    ip route add default via 10.200.0.1
    ip route add unreachable "10.244.$number.0/24"
    for other in "${NODES[@]#n}"; do
        [[ $other == "$number" ]] || ip route add "10.244.$other.0/24" via "10.200.0.1$other"
    done
    echo 1 >/proc/sys/net/ipv4/ip_forward
}

# node_files NODE: writes the configuration. Containers stay in the cgroups of the caller, so their limits have no effect.
node_files() {
    local dir=$STATE/$1 ranges="[{\"subnet\": \"10.244.${1#n}.0/24\"}]" routes='{"dst": "0.0.0.0/0"}'
    if [[ -e $dir/ipv6-first ]]; then
        ranges="[{\"subnet\": \"fd00:244:${1#n}::/64\"}], $ranges" routes+=', {"dst": "::/0"}'
    fi
    cat >"$dir/cni/pods.conflist" <<CNI
{"cniVersion": "1.0.0", "name": "pods", "plugins": [
    {"type": "ptp", "ipam": {"type": "host-local", "dataDir": "/run/ipam", "ranges": [$ranges], "routes": [$routes]}}]}
CNI
    cat >"$dir/containerd.toml" <<CONTAINERD
version = 2
disabled_plugins = ["io.containerd.internal.v1.opt", "io.containerd.snapshotter.v1.aufs", "io.containerd.snapshotter.v1.btrfs",
    "io.containerd.snapshotter.v1.zfs", "io.containerd.snapshotter.v1.devmapper"]
[plugins."io.containerd.grpc.v1.cri"]
sandbox_image = "docker.io/library/busybox:1.37"
disable_cgroup = true
disable_apparmor = true
restrict_oom_score_adj = true
cni = {bin_dir = "$PROGRAMS/../cni", conf_dir = "$dir/cni"}
CONTAINERD
    cat >"$dir/kubelet.yaml" <<KUBELET
apiVersion: kubelet.config.k8s.io/v1beta1
kind: KubeletConfiguration
containerRuntimeEndpoint: unix:///run/containerd/containerd.sock
authentication: {anonymous: {enabled: true}, webhook: {enabled: false}}
authorization: {mode: AlwaysAllow}
cgroupsPerQOS: false
enforceNodeAllocatable: [none]
failSwapOn: false
oomScoreAdj: 0
maxOpenFiles: $(ulimit -Hn)
makeIPTablesUtilChains: false
imageGCHighThresholdPercent: 100
evictionHard: {memory.available: 0%, nodefs.available: 0%, nodefs.inodesFree: 0%, imagefs.available: 0%, imagefs.inodesFree: 0%}
localStorageCapacityIsolation: false
staticPodPath: $dir/static
volumePluginDir: /var/lib/flex
resolvConf: ""
clusterDNS: [10.200.0.1]
KUBELET
}

# node_programs: installs the kubelet at the first boot, and the stand-ins at each boot. Only this node sees them.
node_programs() {
    local name
    mkdir -p /var/lib/installed
    [[ -e /var/lib/installed/kubelet ]] || ln -s "$PROGRAMS/kubelet" /var/lib/installed/kubelet
    ln -s "$PROGRAMS/../kubelets" /run/kubelets
    # Only the first process of a node has a handler for this signal. The file proves that PID 1 is one.
    touch /run/node-of-the-testbed
    # A new kernel of the machine must not make update-and-reboot.yaml reboot a node.
    mount -t tmpfs tmpfs /boot
    mount -t tmpfs tmpfs /usr/local/sbin
    # A real shutdown leaves containerd the time to record the start of the calling container. Without that record, the pod of a Job
    # stays Pending after the reboot.
    cat >/usr/local/sbin/restart-this-node <<'REBOOT'
#!/bin/sh
test -e /run/node-of-the-testbed || exit
for _ in $(seq 100); do
    grep -qs '"StartedAt":0,"FinishedAt":0' /var/lib/containerd/io.containerd.grpc.v1.cri/containers/*/status || break
    sleep 0.1
done
kill -USR1 1
REBOOT
    chmod +x /usr/local/sbin/restart-this-node
    for name in apt-get apt-mark kubeadm restart-this-kubelet restart-this-runtime; do
        ln -s "$SELF.d/stand-in" "/usr/local/sbin/$name"
    done
}
