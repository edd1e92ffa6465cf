# shellcheck shell=bash
# Gets what a kubeadm cluster needs beside the other programs: haproxy, two versions of Kubernetes, and their images.

# The cluster begins with this version, and can be upgraded to that of the other tests.
readonly FIRST_KUBERNETES=1.33.4

# kubeadm_programs: installs them once, and prints their directory.
kubeadm_programs() {
    local recipe dir
    recipe=$({ programs_dir && cat "$SELF.d/kubeadm-programs.sh"; } | sha256sum)
    dir=$CACHE/kubeadm-${recipe:0:8}
    (
        flock 8
        [[ -e $dir/.complete ]] || install_kubeadm "$dir" >&2
    ) 8>"$CACHE/.nodes.lock"
    printf '%s\n' "$dir"
}

# install_kubeadm DIR
install_kubeadm() {
    local dir=$1 version kubernetes
    rm -rf "$dir"
    mkdir -p "$dir/bin"
    unpack_packages "$dir" haproxy etcd-client libfaketime
    wrap_program "$dir" haproxy
    ln -s "$(find "$dir/root" -name libfaketimeMT.so.1)" "$dir/libfaketime.so"
    for version in "$FIRST_KUBERNETES" "$CONDA_KUBERNETES"; do
        kubernetes=$(conda_bin kubernetes "$version" kubernetes-server kubernetes-client) || die "cannot install Kubernetes $version"
        ln -s "$kubernetes" "$dir/$version"
        kubeadm_image "$dir" "$version"
    done
    touch "$dir/.complete"
}

# kubeadm_image DIR VERSION: writes DIR/VERSION.tar. It is one image with all programs, under each name that kubeadm asks for.
kubeadm_image() {
    local dir=$1 version=$2 work=$1/image bin program libraries layer names
    bin=$(programs_dir)
    mkdir -p "$work/root"
    tar --extract --to-stdout --file "$bin/../busybox.tar" layer.tar | tar --extract --directory "$work/root"
    for program in "$dir/$version"/kube-{apiserver,controller-manager,scheduler} "$(find_program "$dir" etcdctl)"; do
        cp "$program" "$work/root/bin"
        # A static program has no libraries.
        libraries=$(ldd "$work/root/bin/${program##*/}" 2>&1 | grep -o '/[^ ]*') || continue
        xargs cp --dereference --parents --target-directory "$work/root" <<<"$libraries"
    done
    cp "$bin/etcd" "$work/root/bin/newest-etcd"
    install /dev/stdin "$work/root/bin/etcd" <<'ETCD'
#!/bin/sh
# This version of etcd has lost the experimental flags that kubeadm sets.
for flag; do
    shift
    case $flag in --experimental-*) ;; *) set -- "$@" "$flag" ;; esac
done
exec newest-etcd "$@"
ETCD
    tar --create --directory "$work/root" --owner=0 --group=0 --file "$work/layer.tar" .
    layer=$(sha256sum <"$work/layer.tar")
    # Before an upgrade, kubeadm runs the image `pause` in a Job, which must succeed.
    printf '{"architecture": "%s", "os": "linux", "config": {"Env": ["PATH=/bin"], "Entrypoint": ["true"]},
        "rootfs": {"type": "layers", "diff_ids": ["sha256:%s"]}}' "$(dpkg --print-architecture)" "${layer%% *}" >"$work/config.json"
    names=$("$dir/$version/kubeadm" config images list --kubernetes-version "$version" | sed 's/.*/"&"/' | paste -sd,)
    printf '[{"Config": "config.json", "RepoTags": [%s], "Layers": ["layer.tar"]}]' "$names" >"$work/manifest.json"
    tar --create --directory "$work" --file "$dir/$version.tar" manifest.json config.json layer.tar
    rm -r "$work"
}
