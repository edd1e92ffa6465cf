# shellcheck shell=bash
# Binaries for a first run, which need not have the version of Kubernetes that the tests use.

# The package of conda-forge. It is too old for the tests, which stream lists.
readonly ETCD_PACKAGE=linux-64/etcd-3.4.16-ha8f183a_0.tar.bz2
readonly ETCD_SHA256=0ecaf7feef2caa0eb0d9f7fb5054c40a54d269167020ec870f8697617361e8a4

# quick_bin: prints a directory with all binaries. conda-forge has most of those that would have to be compiled.
quick_bin() {
    local dir conda name
    local -A ready=()
    dir=$(bin_dir)
    if [[ -z ${TESTBED_BIN:-}${TESTBED_K8S:-} ]]; then
        if would_compile_kubernetes "$dir" && command -v micromamba >/dev/null && conda=$(conda_kubernetes); then
            say "using Kubernetes $CONDA_KUBERNETES from conda-forge; make testbed builds the version of the tests"
            for name in kube-apiserver kube-controller-manager kube-scheduler kubectl; do ready[$name]=$conda/$name; done
        fi
        if [[ ! -x $dir/etcd ]] && download_etcd "$CACHE/etcd-${ETCD_SHA256:0:8}"; then
            ready[etcd]=$CACHE/etcd-${ETCD_SHA256:0:8}
        fi
    fi
    if ((${#ready[@]})); then
        mkdir -p "$dir/quick"
        for name in "${BINARIES[@]}"; do
            [[ ${ready[$name]:-} ]] || build "$name"
            ln -sf "${ready[$name]:-../$name}" "$dir/quick/$name"
        done
        dir+=/quick
    else
        build
    fi
    printf '%s\n' "$dir"
}

# download_etcd FILE: downloads the program, once. Fails if that is not possible, or if the checksum is wrong.
download_etcd() (
    [[ ! -x $1 ]] || exit 0
    # With a mirror of their own, or none, users expect no other download.
    [[ ! -v TESTBED_MIRROR && $(uname -sm) == 'Linux x86_64' ]] || exit 1
    work=$(mktemp -d "$1.XXXX") || exit 1
    trap 'rm -rf "$work"' EXIT
    say "downloading $ETCD_PACKAGE from conda-forge"
    curl --silent --show-error --fail --location --connect-timeout 5 --speed-limit 100000 --speed-time 20 \
        --output "$work/package" "https://conda.anaconda.org/conda-forge/$ETCD_PACKAGE" &&
        sha256sum --check --quiet <<<"$ETCD_SHA256  $work/package" >&2 &&
        tar --extract --bzip2 --file "$work/package" --directory "$work" bin/etcd && mv "$work/bin/etcd" "$1"
)

# would_compile_kubernetes DIR: downloads what DIR lacks of Kubernetes. Succeeds if that is not possible.
would_compile_kubernetes() {
    local name
    COMPILE=never build kube-apiserver kube-controller-manager kube-scheduler kubectl
    for name in $(missing_binaries "$1"); do
        [[ $name != kube* ]] || return 0
    done
    return 1
}
