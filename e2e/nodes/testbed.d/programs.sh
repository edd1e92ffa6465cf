# shellcheck shell=bash
# Gets the programs. They are unpacked into the cache: nothing is installed on the machine, and no service starts.

# The kubelet that a node can be upgraded to. e2e/nodes/jobs.rs names this version.
readonly NEXT_KUBELET=1.34.3
readonly PACKAGES=(containerd runc containernetworking-plugins busybox nftables)

# programs_dir: prints the directory of the programs. Its name depends on everything that changes them.
programs_dir() {
    local recipe
    recipe=$(cat "$SELF.d"/{programs.sh,image.sh,disks.go} "$E2E"/testbed.d/{apt,conda}.sh "$E2E/control-plane/go.mod" /etc/os-release | sha256sum)
    printf '%s\n' "$CACHE/nodes-${recipe:0:8}/bin"
}

build() {
    local tool bin
    for tool in apt-get dpkg-deb micromamba ip nsenter unshare setpriv openssl; do
        PATH=$PATH:/usr/sbin:/sbin command -v "$tool" >/dev/null || die "real nodes need $tool; e2e/nodes/README.md lists everything"
    done
    bin=$(programs_dir)
    mkdir -p "$CACHE"
    (
        flock 8
        [[ -e $bin/.complete ]] || install_programs "${bin%/bin}"
    ) 8>"$CACHE/.nodes.lock"
}

# install_programs DIR
install_programs() {
    local dir=$1 kubernetes next helm old_helm etcd name
    rm -rf "$dir"
    mkdir -p "$dir"/{bin,kubelets}
    kubernetes=$(conda_kubernetes) || die "cannot install Kubernetes from conda-forge"
    next=$(conda_bin kubelet "$NEXT_KUBELET" kubernetes-node) || die "cannot install a second kubelet from conda-forge"
    helm=$(conda_helm) || die "cannot install Helm from conda-forge"
    # The oldest Helm that the manual allows.
    old_helm=$(conda_bin helm 3.14.4 kubernetes-helm) || die "cannot install Helm 3 from conda-forge"
    ln -s "$old_helm/helm" "$dir/bin/helm3"
    # The etcd of conda-forge is too old for streamed lists.
    "$E2E/testbed" build etcd
    etcd=$("$E2E/testbed" bin)/etcd
    cp "$etcd" "$dir/bin"
    ln -s "$kubernetes"/kube{-apiserver,-controller-manager,-scheduler,-proxy,let,ctl} "$helm/helm" "$dir/bin"
    ln -s "$kubernetes/kubelet" "$dir/kubelets/$CONDA_KUBERNETES"
    ln -s "$next/kubelet" "$dir/kubelets/$NEXT_KUBELET"

    unpack_packages "$dir" "${PACKAGES[@]}"
    for name in containerd containerd-shim-runc-v2 ctr; do
        ln -s "$(find_program "$dir" "$name")" "$dir/bin"
    done
    # With --rootless, runc accepts that it cannot create cgroups.
    wrap_program "$dir" runc --rootless=true
    wrap_program "$dir" nft
    ln -s "$(dirname "$(find_program "$dir" host-local)")" "$dir/cni"
    busybox_image "$dir"
    (cd "$dir" && umask 022 && install -D --target-directory etcd/bin "$etcd" && pack etcd 1 /bin)
    CGO_ENABLED=0 go build -C "$SELF.d" -buildvcs=false -o "$dir/bin/disks" disks.go
    touch "$dir/bin/.complete"
}
