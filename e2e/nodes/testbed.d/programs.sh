# shellcheck shell=bash
# Gets the programs. They are unpacked into the cache: nothing is installed on the machine, and no service starts.

readonly HELM_VERSION=4.2.0
# The kubelet that a node can be upgraded to. manifests/samples/jobs/upgrade-kubelet.yaml names this version.
readonly NEXT_KUBELET=1.34.3
readonly PACKAGES=(containerd runc containernetworking-plugins busybox-static nftables)

# programs_dir: prints the directory of the programs. Its name depends on everything that changes them.
programs_dir() {
    local recipe
    recipe=$(cat "$SELF.d/programs.sh" "$E2E/testbed.d/conda.sh" "$E2E/control-plane/go.mod" /etc/os-release | sha256sum)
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
    local dir=$1 kubernetes next helm etcd name program libraries
    rm -rf "$dir"
    mkdir -p "$dir"/{bin,kubelets}
    kubernetes=$(conda_kubernetes) || die "cannot install Kubernetes from conda-forge"
    next=$(conda_bin kubelet "$NEXT_KUBELET" kubernetes-node) || die "cannot install a second kubelet from conda-forge"
    helm=$(conda_bin helm "$HELM_VERSION" kubernetes-helm) || die "cannot install Helm from conda-forge"
    # The etcd of conda-forge is too old for streamed lists.
    "$E2E/testbed" build etcd
    etcd=$("$E2E/testbed" bin)/etcd
    cp "$etcd" "$dir/bin"
    ln -s "$kubernetes"/kube{-apiserver,-controller-manager,-scheduler,-proxy,let,ctl} "$helm/helm" "$dir/bin"
    ln -s "$kubernetes/kubelet" "$dir/kubelets/$CONDA_KUBERNETES"
    ln -s "$next/kubelet" "$dir/kubelets/$NEXT_KUBELET"

    unpack_packages "$dir"
    libraries=$(find "$dir/root" -name 'lib*.so*' -printf '%h\n' | sort -u | paste -sd:)
    for name in containerd containerd-shim-runc-v2 ctr; do
        ln -s "$(find_program "$dir" "$name")" "$dir/bin"
    done
    # With --rootless, runc accepts that it cannot create cgroups.
    for name in nft 'runc --rootless=true'; do
        program=$(find_program "$dir" "${name%% *}")
        printf '#!/bin/sh\nLD_LIBRARY_PATH=%q exec %q%s "$@"\n' "$libraries" "$program" "${name#"${name%% *}"}" >"$dir/bin/${name%% *}"
        chmod +x "$dir/bin/${name%% *}"
    done
    ln -s "$(dirname "$(find_program "$dir" host-local)")" "$dir/cni"
    busybox_image "$dir"
    touch "$dir/bin/.complete"
}

# unpack_packages DIR: unpacks the packages into DIR/root, with the libraries that the machine lacks.
unpack_packages() {
    local dir=$1 package
    local apt=(apt-get -qq -o "Dir::State::Lists=$dir/apt/lists" -o "Dir::Cache=$dir/apt" -o Debug::NoLocking=1 -o APT::Sandbox::User=root)
    say "unpacking ${PACKAGES[*]} into $dir"
    mkdir -p "$dir/apt/lists/partial" "$dir/apt/archives/partial"
    "${apt[@]}" update
    "${apt[@]}" install --yes --download-only --reinstall --no-install-recommends "${PACKAGES[@]}"
    for package in "$dir"/apt/archives/*.deb; do
        dpkg-deb --extract "$package" "$dir/root"
    done
    rm -r "$dir/apt"
}

# find_program DIR NAME
find_program() {
    find "$1/root" -type f -perm -u+x -name "$2" -print -quit | grep . || die "the packages have no program $2"
}

# busybox_image DIR: writes the image for the tests' pods and their sandboxes. It also stands in for busybox:1.37.
busybox_image() {
    local work=$1/image applet layer
    mkdir -p "$work/root/bin"
    cp "$(find_program "$1" busybox)" "$work/root/bin"
    for applet in $("$work/root/bin/busybox" --list | grep -vxE 'busybox|reboot|poweroff|halt'); do
        ln -s busybox "$work/root/bin/$applet"
    done
    tar --create --directory "$work/root" --owner=0 --group=0 --file "$work/layer.tar" .
    layer=$(sha256sum <"$work/layer.tar")
    printf '{"architecture": "%s", "os": "linux", "config": {"Env": ["PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin"],
        "Cmd": ["sleep", "inf"]}, "rootfs": {"type": "layers", "diff_ids": ["sha256:%s"]}}' \
        "$(dpkg --print-architecture)" "${layer%% *}" >"$work/config.json"
    printf '[{"Config": "config.json", "RepoTags": ["busybox:1.37"], "Layers": ["layer.tar"]}]' >"$work/manifest.json"
    tar --create --directory "$work" --file "$1/busybox.tar" manifest.json config.json layer.tar
    rm -r "$work"
}
