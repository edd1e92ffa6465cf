# shellcheck shell=bash
# Gets the programs and the files of the guest into the cache.

readonly TOOLS=(qemu-system-x86 qemu-system-common qemu-system-data seabios mmdebstrap debian-archive-keyring socat openssh-client
    e2fsprogs busybox)
readonly SYSTEM=(linux-image-cloud-amd64 systemd systemd-sysv udev dbus kmod iproute2 iptables procps apparmor openssh-server
    libpam-systemd containerd runc containernetworking-plugins unattended-upgrades)
# The name depends on everything that changes the content.
PROGRAMS=$CACHE/machine-$(cat "$MACHINE/testbed.d/disk.sh" "$E2E"/testbed.d/{apt,conda}.sh /etc/os-release | sha256sum | cut -c-8)

build() {
    local tool
    [[ $UID == 0 && $(uname -m) == x86_64 ]] || die "a real machine needs root on amd64"
    for tool in apt-get dpkg-deb perl micromamba ip unshare openssl; do
        PATH=$PATH:/usr/sbin:/sbin command -v "$tool" >/dev/null || die "a real machine needs $tool; e2e/machine/README.md lists everything"
    done
    "$E2E/testbed" quick-bin >/dev/null
    mkdir -p "$CACHE"
    (
        flock 8
        [[ -e $PROGRAMS/.complete ]] || install_programs
    ) 8>"$CACHE/.machine.lock"
}

install_programs() {
    local name kubernetes helm
    rm -rf "$PROGRAMS"
    mkdir -p "$PROGRAMS/bin"
    kubernetes=$(conda_kubernetes) || die "cannot install Kubernetes from conda-forge"
    helm=$(conda_helm) || die "cannot install Helm from conda-forge"
    ln -s "$kubernetes/kubectl" "$helm/helm" "$PROGRAMS/bin"
    unpack_packages "$PROGRAMS" "${TOOLS[@]}"
    wrap_program "$PROGRAMS" qemu-system-x86_64 -L "$PROGRAMS/root/usr/share/qemu" -L "$PROGRAMS/root/usr/share/seabios"
    for name in socat ssh ssh-keygen mke2fs; do
        wrap_program "$PROGRAMS" "$name"
    done
    busybox_image "$PROGRAMS"

    install_debian "$PROGRAMS" "$PROGRAMS/guest" "${SYSTEM[@]}"
    install "$kubernetes/kubelet" "$PROGRAMS/guest/usr/local/bin"
    touch "$PROGRAMS/.complete"
}
