# shellcheck shell=bash
# Binaries for a first run, which need not have the version of Kubernetes that the tests use.

# quick_bin: prints a directory with all binaries. If those of Kubernetes would have to be compiled, conda-forge has them.
quick_bin() {
    local dir conda name
    dir=$(bin_dir)
    if [[ -z ${TESTBED_BIN:-}${TESTBED_K8S:-} ]] && would_compile_kubernetes "$dir" &&
        command -v micromamba >/dev/null && conda=$(conda_kubernetes); then
        say "using Kubernetes $CONDA_KUBERNETES from conda-forge; make testbed builds the version of the tests"
        # The etcd of conda-forge (3.4.16) cannot stream lists. With it, each new pod of the demo takes up to a minute.
        build etcd kwok kwokctl
        mkdir -p "$dir/quick"
        for name in "${BINARIES[@]}"; do
            case $name in
                kube*) ln -sf "$conda/$name" "$dir/quick/$name" ;;
                *) ln -sf "../$name" "$dir/quick/$name" ;;
            esac
        done
        dir+=/quick
    else
        build
    fi
    printf '%s\n' "$dir"
}

# would_compile_kubernetes DIR: downloads what DIR lacks of Kubernetes. Succeeds if that is not possible.
would_compile_kubernetes() {
    local name
    COMPILE=never build kube-apiserver kube-controller-manager kube-scheduler kubectl
    for name in $(missing_binaries "$1"); do
        [[ $name != kube* ]] || return 0
    done
    return 1
}
