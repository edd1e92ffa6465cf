# shellcheck shell=bash
# The running cluster. WORK has its keys and its disk.

readonly CLUSTER=machine SSH_PORT=2222

# inside LOGS COMMAND…: the first process of the namespaces.
inside() {
    (($$ == 1)) || die "use the command run"
    mkdir -p "$1"
    LOGS=$(realpath "$1")
    WORK=$(mktemp --directory "$CACHE/guest.XXXXXX")
    trap clean_up EXIT
    trap 'exit 130' INT TERM
    export LOGS WORK TESTBED_BIN TESTBED_DIR=$WORK/clusters KUBECONFIG PATH=$MACHINE:$PROGRAMS/bin:$PATH:/usr/sbin:/sbin
    ip link set lo up
    write_disk
    TESTBED_BIN=$("$E2E/testbed" quick-bin)
    KUBECONFIG=$("$E2E/testbed" up "$CLUSTER" --arg kube-apiserver:advertise-address=10.96.0.1 | tail -n 1)
    boot
    prepare_control_plane
    join_guest
    TESTBED_HAS_GUEST=1 "${@:2}"
}

clean_up() {
    guest 'journalctl --output short-precise; tail -n 200 /var/log/pods/*/*/*' >"$LOGS/guest.log" 2>&1 || true
    "$E2E/testbed" kubectl "$CLUSTER" get nodes,pods,jobs,drainplans,events --all-namespaces --output yaml >"$LOGS/objects.yaml" 2>&1 || true
    "$E2E/testbed" down "$CLUSTER" || true
    rm -rf "$WORK"
}

write_disk() {
    local root=$WORK/root
    # Hard links spare a copy. So files are replaced, and never changed.
    cp --archive --link "$PROGRAMS/guest" "$root"
    cp --recursive --remove-destination "$MACHINE/guest/." "$root"
    rm -f "$root/etc/resolv.conf"
    ssh-keygen -q -t ed25519 -N '' -C guest -f "$WORK/key"
    install -D -m 600 "$WORK/key.pub" "$root/root/.ssh/authorized_keys"
    ln -s /etc/systemd/system/kubelet.service /lib/systemd/system/systemd-networkd.service "$root/etc/systemd/system/multi-user.target.wants"
    local unit
    for unit in timers.target getty.target e2scrub_reap.service; do
        ln -s /dev/null "$root/etc/systemd/system/$unit"
    done
    mke2fs -q -t ext4 -d "$root" "$WORK/disk.img" 6G >/dev/null
}

# QEMU's network is the range of the Services. The guest reaches only 10.96.0.1:443, the API server.
boot() {
    local port network processor=(-accel tcg)
    if [[ -w /dev/kvm ]] && grep -qwE 'vmx|svm' /proc/cpuinfo; then
        processor=(-accel kvm -accel tcg)
    fi
    say "booting the guest with ${processor[1]}"
    port=$(awk '$1 == "kube-apiserver" { print $2 }' "${KUBECONFIG%/*}/ports")
    network=user,id=net,restrict=on,ipv6=off,net=10.96.0.0/16,host=10.96.0.2,dns=10.96.0.3,hostfwd=tcp:127.0.0.1:$SSH_PORT-10.96.0.15:22
    # With tcp: instead of cmd:, only one connection would be carried.
    network+=",guestfwd=tcp:10.96.0.1:443-cmd:socat -lf/dev/null - TCP:127.0.0.1:$port"
    # Without random addresses, the emulator can keep its translations. That halves the time of a boot.
    local fast='mitigations=off norandmaps nokaslr init_on_alloc=0 no_timer_check cryptomgr.notests'
    QEMU_MODULE_DIR=$PROGRAMS/root/usr/lib/x86_64-linux-gnu/qemu qemu-system-x86_64 "${processor[@]}" -smp 1 -m 1536 -nodefaults \
        -display none -daemonize -kernel "$WORK"/root/boot/vmlinuz-* -initrd "$WORK"/root/boot/initrd.img-* \
        -append "root=/dev/vda rw console=ttyS0 net.ifnames=0 loglevel=4 $fast" \
        -drive "file=$WORK/disk.img,format=raw,if=virtio,cache=unsafe" -device virtio-rng-pci \
        -netdev "$network" -device virtio-net-pci,netdev=net,romfile= -serial "file:$LOGS/console.log"
}

# certificate NAME SUBJECT EXTENSION
certificate() {
    local pki=${KUBECONFIG%/*}/pki
    openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 2 -CA "$pki/ca.crt" -CAkey "$pki/ca.key" -subj "$2" \
        -addext basicConstraints=CA:FALSE -addext "$3" -keyout "$WORK/$1.key" -out "$WORK/$1.crt" 2>"$LOGS/openssl.log"
}

# Gives the API server a certificate for the address that the guest uses, and adds a node for evicted pods.
prepare_control_plane() {
    certificate server /CN=kube-apiserver subjectAltName=IP:127.0.0.1,IP:10.96.0.1
    "$E2E/testbed" nodes "$CLUSTER" simulated
    "$E2E/testbed" stop "$CLUSTER" kube-apiserver
    "$E2E/testbed" start "$CLUSTER" kube-apiserver "--tls-cert-file=$WORK/server.crt" "--tls-private-key-file=$WORK/server.key"
}

# kubeconfig SERVER USER
kubeconfig() {
    cat <<FILE
apiVersion: v1
kind: Config
current-context: test
contexts: [{name: test, context: {cluster: test, user: test}}]
clusters: [{name: test, cluster: {server: "$1", certificate-authority-data: $(base64 -w0 "${KUBECONFIG%/*}/pki/ca.crt")}}]
users: [{name: test, user: {$2}}]
FILE
}

join_guest() {
    until guest systemctl is-active --quiet containerd 2>/dev/null </dev/null; do
        ((SECONDS < 900)) || die "the guest has not booted; see $LOGS/console.log"
        sleep 2
    done
    guest ctr --namespace k8s.io images import - <"$PROGRAMS/busybox.tar" >/dev/null
    certificate kubelet /O=system:nodes/CN=system:node:guest extendedKeyUsage=clientAuth
    kubeconfig https://10.96.0.1 "client-certificate-data: $(base64 -w0 "$WORK/kubelet.crt"), client-key-data: $(base64 -w0 "$WORK/kubelet.key")" |
        guest 'cat >/etc/kubeconfig && systemctl restart kubelet'
    kubectl wait node/guest --for=create --timeout=5m >/dev/null
    kubectl wait node/guest --for=condition=Ready --timeout=5m >/dev/null
}

# Only the guest accepts this key.
guest() {
    ssh -F none -i "${WORK:?use the command run}/key" -p "$SSH_PORT" -o IdentitiesOnly=yes -o BatchMode=yes -o ConnectTimeout=30 \
        -o LogLevel=error -o ServerAliveInterval=20 -o StrictHostKeyChecking=no -o UserKnownHostsFile=/dev/null \
        -o KexAlgorithms=curve25519-sha256 root@127.0.0.1 "$@"
}

import() { tar --create --directory "$2" . | guest ctr --namespace k8s.io images import --base-name "$1" - >/dev/null; }

# The pods of the chart's controller are on the simulated node, where no program runs.
controller() {
    local server token
    server=$(kubectl config view --output 'jsonpath={.clusters[0].cluster.server}')
    token=$(kubectl create token drainplan-controller --namespace drainplan-system --duration 6h)
    kubeconfig "$server" "token: $token" >"$WORK/controller.kubeconfig"
    exec "${PACKAGES:?}/bin/drainplan-controller" --kubeconfig "$WORK/controller.kubeconfig" --lease-namespace drainplan-system \
        --listen 127.0.0.1:0 "$@"
}
