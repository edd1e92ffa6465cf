# shellcheck shell=bash
# Programs from conda-forge, which micromamba installs into the cache.

# The version of Kubernetes in the packages of conda-forge.
readonly CONDA_KUBERNETES=1.34.0

# conda_bin NAME VERSION PACKAGE…: installs packages of one version, once. Prints the directory of their programs.
conda_bin() {
    local prefix=$CACHE/conda-$1-$2 packages=("${@:3}")
    mkdir -p "$CACHE"
    (
        flock 9
        [[ ! -e $prefix/.complete ]] || exit 0
        say "installing $1 $2 from conda-forge into $prefix"
        rm -rf "$prefix"
        MAMBA_REGISTER_ENVS=false micromamba create --yes --quiet --root-prefix "$CACHE/conda" --prefix "$prefix" \
            --override-channels --channel conda-forge "${packages[@]/%/=$2}" >&2 && touch "$prefix/.complete"
    ) 9>"$CACHE/.conda.lock" || return 1
    printf '%s\n' "$prefix/bin"
}

conda_kubernetes() { conda_bin kubernetes "$CONDA_KUBERNETES" kubernetes-server kubernetes-client; }
conda_helm() { conda_bin helm 4.2.0 kubernetes-helm; }
