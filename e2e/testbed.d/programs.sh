# shellcheck shell=bash
# Chooses the binaries for all commands. TESTBED_BIN and TESTBED_K8S get exactly what they name. Otherwise Kubernetes comes
# from the first source that has it: the cache, the mirror, conda-forge, the compiler.

# bin_dir: prints the directory of the binaries, and changes nothing. Until `build` has run, the answer may change.
bin_dir() {
    local dir
    dir=$(exact_dir)
    if any_version_fits && ! has_kubernetes "$dir" && has_kubernetes "$(conda_dir "$dir")"; then
        dir=$(conda_dir "$dir")
    fi
    printf '%s\n' "$dir"
}

# build [NAME…]: gets missing binaries. Prints nothing and uses no network when all exist.
build() {
    local name kubernetes=() others=()
    (($#)) || set -- "${BINARIES[@]}"
    for name; do
        [[ " ${BINARIES[*]} " == *" $name "* ]] || die "$name is not one of ${BINARIES[*]}"
        if [[ $name == kube* ]]; then kubernetes+=("$name"); else others+=("$name"); fi
    done
    local dir
    dir=$(bin_dir)
    [[ -n $(missing_binaries "$dir" "$@") ]] || return 0
    if any_version_fits && ((${#kubernetes[@]})) && find_kubernetes "$dir" "${kubernetes[@]}"; then
        set -- "${others[@]}"
    fi
    (($# == 0)) || build_exact "$@"
}

any_version_fits() { [[ -z ${TESTBED_BIN:-}${TESTBED_K8S:-} ]]; }

# has_kubernetes DIR
has_kubernetes() { [[ $(missing_binaries "$1") != *kube* ]]; }

# conda_dir DIR: prints the directory of links that joins Kubernetes from conda-forge with the other binaries of DIR.
conda_dir() { printf '%s\n' "$1/conda-$CONDA_KUBERNETES"; }

# find_kubernetes DIR NAME…: gets these binaries of Kubernetes without compiling them, or fails.
find_kubernetes() {
    local conda links
    has_kubernetes "$1" || COMPILE=never build_exact "${@:2}"
    [[ -n $(missing_binaries "$@") ]] || return 0
    command -v micromamba >/dev/null && conda=$(conda_kubernetes) || return 1
    say "using Kubernetes $CONDA_KUBERNETES from conda-forge; TESTBED_K8S=newest e2e/testbed build gets $(kubernetes_version)"
    links=$(conda_dir "$1")
    mkdir -p "$links"
    # The etcd of conda-forge (3.4.16) cannot stream lists. With it, each new pod of the demo takes up to a minute.
    # Kubernetes is linked last, because `bin_dir` chooses the directory from then on.
    ln -sf ../{etcd,kwok,kwokctl} "$conda"/kube{-apiserver,-controller-manager,-scheduler,ctl} "$links" || die "cannot write $links"
}
