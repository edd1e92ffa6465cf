# shellcheck shell=bash
# The network and the control plane. Node nN has the address 10.200.0.1N, and its pods are in 10.244.N.0/24.

# network: creates a bridge without an uplink.
network() {
    local node
    ip link set lo up
    ip link add br0 address 02:00:00:00:00:01 type bridge
    ip address add 10.200.0.1/24 dev br0
    ip link set br0 up
    ip route add 10.96.0.0/16 dev br0
    for node in "${NODES[@]}"; do
        ip route add "10.244.${node#n}.0/24" via "10.200.0.1${node#n}"
    done
}

# launch LOG COMMAND…: starts a program in the background, where Ctrl-C does not reach it.
launch() { setsid "${@:2}" </dev/null >>"$STATE/logs/$1.log" 2>&1 & }

# user NAME USER GROUP: writes NAME.kubeconfig.
user() {
    local token
    token=$(openssl rand -hex 16)
    printf '%s,%s,%s,%s\n' "$token" "$2" "$1" "$3" >>"$STATE/tokens.csv"
    install -m 0600 /dev/stdin "$STATE/$1.kubeconfig" <<KUBECONFIG
apiVersion: v1
kind: Config
current-context: nodes
contexts: [{name: nodes, context: {cluster: nodes, user: $1}}]
clusters: [{name: nodes, cluster: {server: "https://10.200.0.1:6443", certificate-authority: $STATE/ca.crt}}]
users: [{name: $1, user: {token: "$token"}}]
KUBECONFIG
}

credentials() {
    local node key=(-newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes)
    openssl req -x509 "${key[@]}" -keyout ca.key -out ca.crt -subj /CN=testbed -days 7
    openssl req "${key[@]}" -keyout api.key -subj /CN=api |
        openssl x509 -req -CA ca.crt -CAkey ca.key -set_serial 1 -days 7 -out api.crt \
            -extfile <(echo subjectAltName=IP:10.200.0.1,IP:10.96.0.1,DNS:kubernetes.default.svc)
    openssl ecparam -name prime256v1 -genkey -noout -out accounts.key
    user admin admin system:masters
    for node in "${NODES[@]}"; do
        user "$node" "system:node:$node" system:nodes
    done
}

proxy_configuration() {
    # The numbers of conntrack belong to the whole machine. With 0 kube-proxy leaves them alone.
    cat >"$STATE/proxy.yaml" <<PROXY
apiVersion: kubeproxy.config.k8s.io/v1alpha1
kind: KubeProxyConfiguration
mode: nftables
clientConnection: {kubeconfig: $STATE/admin.kubeconfig}
oomScoreAdj: 0
conntrack: {maxPerCore: 0, min: 0, tcpEstablishedTimeout: 0s, tcpCloseWaitTimeout: 0s}
PROXY
}

control_plane() (
    cd "$STATE" || exit
    credentials 2>>logs/openssl.log
    # As in hardened clusters, a namespace needs labels for privileged pods.
    cat >admission.yaml <<'ADMISSION'
apiVersion: apiserver.config.k8s.io/v1
kind: AdmissionConfiguration
plugins:
- name: PodSecurity
  configuration:
    apiVersion: pod-security.admission.config.k8s.io/v1
    kind: PodSecurityConfiguration
    defaults: {enforce: baseline, warn: baseline}
    exemptions: {namespaces: [kube-system]}
ADMISSION
    launch etcd etcd --data-dir etcd --listen-client-urls http://127.0.0.1:2379 --advertise-client-urls http://127.0.0.1:2379
    launch kube-apiserver kube-apiserver --etcd-servers http://127.0.0.1:2379 --advertise-address 10.200.0.1 \
        --tls-cert-file api.crt --tls-private-key-file api.key --token-auth-file tokens.csv --authorization-mode Node,RBAC \
        --enable-admission-plugins NodeRestriction --admission-control-config-file admission.yaml --allow-privileged \
        --service-cluster-ip-range 10.96.0.0/16 --kubelet-preferred-address-types InternalIP \
        --service-account-issuer https://kubernetes.default.svc --service-account-key-file accounts.key \
        --service-account-signing-key-file accounts.key
    await 120 "the API server is ready" kubectl get --raw /readyz
    launch kube-controller-manager kube-controller-manager --kubeconfig admin.kubeconfig --leader-elect=false --secure-port 0 \
        --root-ca-file ca.crt --service-account-private-key-file accounts.key --flex-volume-plugin-dir flex
    launch kube-scheduler kube-scheduler --kubeconfig admin.kubeconfig --leader-elect=false --secure-port 0
)
