# shellcheck shell=bash
# Programs from the packages of the distribution. Nothing is installed on the machine, and no service starts.

# unpack_packages DIR PACKAGE…: unpacks the packages into DIR/root, with the libraries that the machine lacks.
unpack_packages() {
    local dir=$1 package
    local apt=(apt-get -qq -o "Dir::State::Lists=$dir/apt/lists" -o "Dir::Cache=$dir/apt" -o Debug::NoLocking=1 -o APT::Sandbox::User=root)
    say "unpacking ${*:2} into $dir"
    mkdir -p "$dir/apt/lists/partial" "$dir/apt/archives/partial"
    "${apt[@]}" update
    "${apt[@]}" install --yes --download-only --reinstall --no-install-recommends "${@:2}"
    for package in "$dir"/apt/archives/*.deb; do
        dpkg-deb --extract "$package" "$dir/root"
    done
    rm -r "$dir/apt"
}

# install_debian DIR ROOT PACKAGE…: installs Debian 12 into ROOT. DIR has the packages mmdebstrap and debian-archive-keyring.
install_debian() {
    say "installing Debian 12 into $2"
    unshare --mount "$1/root/usr/bin/mmdebstrap" --quiet --mode=root --variant=apt --dpkgopt=force-unsafe-io \
        --keyring="$1/root/usr/share/keyrings" --include="${*:3}" bookworm "$2" http://deb.debian.org/debian
}

# find_program DIR NAME
find_program() {
    find "$1/root" -xtype f -perm -u+x -name "$2" -not -path '*/share/*' -not -path '*/init.d/*' -print -quit | grep . || die "the packages have no program $2"
}

# wrap_program DIR NAME [FLAG…]: writes DIR/bin/NAME, which starts an unpacked program with its libraries.
wrap_program() {
    local libraries program
    libraries=$(find "$1/root" -name 'lib*.so*' -printf '%h\n' | sort -u | paste -sd:)
    program=$(find_program "$1" "$2")
    printf '#!/bin/sh\nLD_LIBRARY_PATH=%q exec %s"$@"\n' "$libraries" "$(printf '%q ' "$program" "${@:3}")" >"$1/bin/$2"
    chmod +x "$1/bin/$2"
}

# busybox_image DIR: writes DIR/busybox.tar, the image for the tests' pods and their sandboxes. It also stands in for busybox:1.37.
# It needs the package busybox. With busybox-static, nsenter would start its own shell and applets, and not those of the node.
busybox_image() {
    local work=$1/image applet layer
    mkdir -p "$work/root/bin"
    cp "$(find_program "$1" busybox)" "$work/root/bin"
    ldd "$work/root/bin/busybox" | grep -o '/[^ ]*' | xargs cp --dereference --parents --target-directory "$work/root"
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
