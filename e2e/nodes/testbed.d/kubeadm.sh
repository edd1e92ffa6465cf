# shellcheck shell=bash
# A cluster that the real kubeadm creates: three control-plane nodes with stacked etcd behind haproxy, and one worker.
# With WORKERS, n1 is the only control-plane node, and clients connect to it directly.

# The nodes have no cgroups and no systemd, and share the cores of the machine.
readonly IGNORED_CHECKS='[SystemVerification, NumCPU, Mem, Swap]'

api_endpoint() { if [[ $WORKERS ]]; then echo 10.200.0.11:6443; else echo 10.200.0.1:6443; fi; }

kubeadm_cluster() {
    local node token key
    token=$("$KUBEADM/$FIRST_KUBERNETES/kubeadm" token generate)
    key=$(openssl rand -hex 32)
    [[ $WORKERS ]] || load_balancer
    install -m 0600 /dev/null "$STATE/admin.kubeconfig"
    for node in "${NODES[@]}"; do
        power_on "$node"
    done
    for node in "${NODES[@]}"; do
        await 120 "$node has booted" test -e "$STATE/$node/boots"
        node_exec "$node" ctr --namespace k8s.io images import "$KUBEADM/$FIRST_KUBERNETES.tar" >/dev/null
    done
    init_configuration "$token" "$key" >"$STATE/n1/kubeadm.yaml"
    run_kubeadm n1 init --upload-certs
    node_exec n1 cat /etc/kubernetes/admin.conf >"$STATE/admin.kubeconfig"
    # An upgrade needs the Deployment of CoreDNS, but there is no such program here.
    kubectl scale --namespace kube-system deployment/coredns --replicas 0 >/dev/null
    for node in "${NODES[@]:1}"; do
        join_configuration "$node" "$token" "$key" >"$STATE/$node/kubeadm.yaml"
        run_kubeadm "$node" join
    done
    for node in "${NODES[@]}"; do
        launch "$node-kube-proxy" "$SELF" exec "$node" kube-proxy --config "$STATE/proxy.yaml"
    done
}

# run_kubeadm NODE ARGUMENT…
run_kubeadm() {
    node_exec "$1" env PATH="/usr/local/sbin:$PATH" kubeadm "${@:2}" --config "$STATE/$1/kubeadm.yaml" &>>"$STATE/logs/$1-kubeadm.log" ||
        die "kubeadm $2 has failed on $1: $(tail -n 15 "$STATE/logs/$1-kubeadm.log")"
}

# load_balancer: port 6443 takes turns. Port 6444 prefers n3, so that a case knows which API server its client has.
load_balancer() {
    cat >"$STATE/haproxy.cfg" <<'HAPROXY'
global
    maxconn 400
defaults
    mode tcp
    timeout connect 2s
    timeout check 10s
    timeout client 1h
    timeout server 1h
    option redispatch 1
    option httpchk GET /readyz
    default-server check check-ssl verify none fall 2 rise 1
listen all
    bind 10.200.0.1:6443
    server n1 10.200.0.11:6443
    server n2 10.200.0.12:6443
    server n3 10.200.0.13:6443
listen n3-first
    bind 10.200.0.1:6444
    server n1 10.200.0.11:6443 backup
    server n3 10.200.0.13:6443
HAPROXY
    launch haproxy "$KUBEADM/bin/haproxy" -db -f "$STATE/haproxy.cfg"
}

# init_configuration TOKEN KEY: pods may run on the control plane, and etcd shows its health to the cases.
init_configuration() {
    cat <<CONFIGURATION
apiVersion: kubeadm.k8s.io/v1beta4
kind: InitConfiguration
bootstrapTokens: [{token: "$1"}]
certificateKey: "$2"
nodeRegistration: {taints: [], ignorePreflightErrors: $IGNORED_CHECKS}
---
apiVersion: kubeadm.k8s.io/v1beta4
kind: ClusterConfiguration
kubernetesVersion: v$FIRST_KUBERNETES
controlPlaneEndpoint: $(api_endpoint)
encryptionAlgorithm: ECDSA-P256
networking: {serviceSubnet: 10.96.0.0/16}
proxy: {disabled: true}
controllerManager: {extraArgs: [{name: flex-volume-plugin-dir, value: /var/lib/flex}]}
etcd: {local: {extraArgs: [{name: listen-metrics-urls, value: "http://0.0.0.0:2381"}]}}
---
$(grep -vE '^(authentication|authorization|staticPodPath):' "$STATE/n1/kubelet.yaml")
cgroupDriver: cgroupfs
CONFIGURATION
}

# join_configuration NODE TOKEN KEY
join_configuration() {
    cat <<CONFIGURATION
apiVersion: kubeadm.k8s.io/v1beta4
kind: JoinConfiguration
discovery: {bootstrapToken: {apiServerEndpoint: "$(api_endpoint)", token: "$2", unsafeSkipCAVerification: true}}
nodeRegistration: {taints: [], ignorePreflightErrors: $IGNORED_CHECKS}
CONFIGURATION
    [[ $1 == n4 || $WORKERS ]] || printf 'controlPlane: {certificateKey: "%s"}\n' "$3"
}

# kubeadm_machine NODE: gives a booting node an /etc of its own, its packages, and a systemctl for the kubelet.
kubeadm_machine() {
    local dir=$STATE/$1 name
    mkdir -p "$dir"/{etc,etc-work}
    cp "$STATE/resolv.conf" "$dir/etc"
    mount -t overlay overlay -o "lowerdir=/etc,upperdir=$dir/etc,workdir=$dir/etc-work" /etc
    ln -s "$KUBEADM" /run/packages
    if [[ ! -e $dir/boots ]]; then
        ln -sf "$KUBEADM/$FIRST_KUBERNETES"/kube{adm,let,ctl} /var/lib/installed
        mkdir -p /etc/apt/sources.list.d
        echo "deb https://pkgs.k8s.io/core:/stable:/v${FIRST_KUBERNETES%.*}/deb/ /" >/etc/apt/sources.list.d/kubernetes.list
    fi
    ln -sf /var/lib/installed/kube{adm,let,ctl} /usr/local/sbin
    for name in apt-get dpkg-deb systemctl; do
        ln -sf "$SELF.d/kubeadm-stand-in" "/usr/local/sbin/$name"
    done
}

# kubeadm_kubelet NODE: starts the kubelet as the systemd unit of kubeadm's packages does.
kubeadm_kubelet() {
    local flags
    await 1800 "kubeadm has started the kubelet of $1" test -e /var/lib/kubelet-enabled
    read -ra flags < <(cut -d'"' -f2 /var/lib/kubelet/kubeadm-flags.env)
    launch "$1-kubelet" /var/lib/installed/kubelet --config /var/lib/kubelet/config.yaml --kubeconfig /etc/kubernetes/kubelet.conf \
        --bootstrap-kubeconfig /etc/kubernetes/bootstrap-kubelet.conf --node-ip "10.200.0.1${1#n}" --node-labels pool=workers "${flags[@]}"
}
