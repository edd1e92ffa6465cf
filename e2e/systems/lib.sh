# shellcheck shell=bash
# The scripts of this folder have the functions of the neighbours, and programs from Debian's packages.

# shellcheck source=e2e/neighbours/lib.sh
source "$(dirname "${BASH_SOURCE[0]}")/../neighbours/lib.sh"
# shellcheck source=e2e/testbed.d/apt.sh
source e2e/testbed.d/apt.sh

# from_debian PACKAGE…: unpacks packages into the cache, once, and sets DEBIAN to the directory that has their `root`.
from_debian() {
    DEBIAN=$CACHE/debian-$(cat /etc/os-release - <<<"$*" | sha256sum | cut -c 1-8)
    [[ ! -e $DEBIAN/.complete ]] || return 0
    rm -rf "$DEBIAN"
    unpack_packages "$DEBIAN" "$@"
    mkdir "$DEBIAN/bin"
    touch "$DEBIAN/.complete"
}

# as_json: prints the objects of stdin, without asking a cluster.
as_json() { "$(e2e/testbed bin)/kubectl" annotate --local --filename - --output json read=true; }

# fetch_crates: downloads the sources whose licenses go into the image, while the script still has a network.
fetch_crates() { cargo fetch --quiet --locked --target={x86_64,aarch64}-unknown-linux-musl; }
