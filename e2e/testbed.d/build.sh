# shellcheck shell=bash
# Puts the seven binaries into a cache, or uses those in TESTBED_BIN. Downloads the
# official binaries of Kubernetes if possible, and builds the others from their Go
# modules. The name of the cache depends on everything that changes them.

readonly BINARIES=(etcd kube-apiserver kube-controller-manager kube-scheduler kubectl kwok kwokctl)
# SHA-256 and path of the official binaries, one release for each minor version.
readonly RELEASES=$E2E/control-plane/releases

# module_version MODULE FILE: prints the version of MODULE in the go.mod FILE.
module_version() {
    local version
    version=$(awk -v module="$1" '$1 == "require" { sub(/^require /, "") } $1 == module && $2 ~ /^v/ { print $2; exit }' "$2")
    [[ -n $version ]] || die "$2 does not require $1"
    printf '%s\n' "$version"
}

# kubernetes_version: prints the version of the control plane: the one in go.mod, or
# the release for TESTBED_K8S, such as 1.33, or its whole version, such as 1.38.0. The one in go.mod is also called `newest`.
kubernetes_version() {
    local version minor=${TESTBED_K8S:-}
    version=$(module_version k8s.io/kubernetes "$E2E/control-plane/go.mod")
    if [[ $minor =~ ^1\.[0-9]+\.[0-9]+$ ]]; then
        version=v$minor
    elif [[ -n $minor && $minor != newest && $version != "v$minor".* ]]; then
        version=$(awk -v minor="v$minor." 'index($2, minor) == 1 { sub(/\/.*/, "", $2); print $2; exit }' "$RELEASES")
        [[ -n $version ]] || die "TESTBED_K8S=$minor is not one of $(awk '{ split($2, part, /[v.]/); print part[2] "." part[3] }' "$RELEASES" | uniq | paste -sd' ') newest, or a whole version such as 1.38.0"
    fi
    printf '%s\n' "$version"
}

# recipe NAME: sets version, module, package and ldflags for the binary. The version
# is empty unless the binary belongs to Kubernetes.
recipe() {
    module=$E2E/control-plane ldflags="-s -w" version=
    local minor variables
    case $1 in
        etcd)
            package=go.etcd.io/etcd/server/v3
            ;;
        kwok | kwokctl)
            module=$E2E/kwok package=sigs.k8s.io/kwok/cmd/$1
            ;;
        *)
            package=k8s.io/kubernetes/cmd/$1
            version=$(module_version k8s.io/kubernetes "$module/go.mod")
            # kubectl is the same for all versions.
            if [[ $1 != kubectl && $(kubernetes_version) != "$version" ]]; then
                version=$(kubernetes_version) module=$CACHE/.modules/$version
            fi
            # Without this the server reports v0.0.0, which confuses clients.
            minor=${version#v*.}
            for variables in k8s.io/component-base/version k8s.io/client-go/pkg/version; do
                ldflags+=" -X $variables.gitVersion=$version"
                ldflags+=" -X $variables.gitMajor=1 -X $variables.gitMinor=${minor%%.*}"
            done
            ;;
    esac
}

# exact_dir: prints TESTBED_BIN, or the directory for `kubernetes_version`, also before its binaries are built.
exact_dir() {
    if [[ -n ${TESTBED_BIN:-} ]]; then
        (cd "$TESTBED_BIN" 2>/dev/null && pwd) || die "TESTBED_BIN=$TESTBED_BIN is not a directory"
        return
    fi
    command -v go >/dev/null || die "Go is missing, which builds the testbed. Install it, or set TESTBED_BIN to a directory with ${BINARIES[*]}"
    local kubernetes etcd kwok go name version module package ldflags recipes
    kubernetes=$(kubernetes_version)
    etcd=$(module_version go.etcd.io/etcd/server/v3 "$E2E/control-plane/go.mod")
    kwok=$(module_version sigs.k8s.io/kwok "$E2E/kwok/go.mod")
    go=$(cd "$E2E/control-plane" && GOWORK=off go env GOVERSION GOHOSTOS GOHOSTARCH | paste -sd-)
    recipes=$(
        cat "$E2E"/control-plane/go.{mod,sum} "$E2E"/kwok/go.{mod,sum}
        for name in "${BINARIES[@]}"; do
            recipe "$name"
            printf '%s\n' "$package $ldflags"
        done
    )
    recipes=$(sha256sum <<<"$recipes")
    printf '%s\n' "$CACHE/k8s-$kubernetes-etcd-$etcd-kwok-$kwok-$go-${recipes:0:8}"
}

# missing_binaries DIR [NAME…]: prints the names of missing binaries.
missing_binaries() {
    local name names=("${@:2}")
    ((${#names[@]})) || names=("${BINARIES[@]}")
    for name in "${names[@]}"; do
        [[ -x $1/$name ]] || printf '%s\n' "$name"
    done
}

# build_exact NAME…: puts missing binaries into `exact_dir`. Prints nothing when all exist. With COMPILE=never it only downloads.
build_exact() {
    local dir missing name
    dir=$(exact_dir)
    mapfile -t missing < <(missing_binaries "$dir" "$@")
    ((${#missing[@]})) || return 0
    [[ -z ${TESTBED_BIN:-} ]] || die "TESTBED_BIN=$TESTBED_BIN has no ${missing[*]}"

    mkdir -p "$dir"
    # If a build is interrupted, a running compiler keeps the lock until it ends.
    local lock
    exec {lock}>"$dir/.lock"
    if ! flock -n "$lock"; then
        say "waiting for another build of $dir"
        flock "$lock"
    fi
    rm -f "$dir"/.*.building
    mapfile -t missing < <(missing_binaries "$dir" "$@")
    if ((${#missing[@]})); then
        say "putting ${missing[*]} into $dir"
    fi
    local number=0 began=$SECONDS mirror=${TESTBED_MIRROR-https://dl.k8s.io/release}
    for name in "${missing[@]}"; do
        number=$((number + 1))
        download_one "$name" "$dir" "$number/${#missing[@]}" && continue
        if [[ ${COMPILE:-} == never ]]; then
            missing=()
            break
        fi
        [[ $name != kube-apiserver ]] || say "compiling Kubernetes takes about 15 minutes on two cores. An interrupted build continues"
        build_one "$name" "$dir" "$number/${#missing[@]}"
    done
    exec {lock}>&-
    ((${#missing[@]} == 0)) || say "${#missing[@]} binaries are ready after $(minutes $((SECONDS - began)))"
}

# download_one NAME DIR N/M: downloads an official binary of Kubernetes from $mirror,
# and moves it to DIR if its checksum is right. After a failure $mirror is empty, so
# that the others are not tried.
download_one() {
    local name=$1 dir=$2 number=$3 began=$SECONDS
    local version module package ldflags path expected
    recipe "$name"
    [[ -n $version && -n $mirror ]] || return 1
    path=$version/bin/$(GOWORK=off go env GOHOSTOS GOHOSTARCH | paste -sd/)/$name
    expected=$(awk -v path="$path" '$2 == path { print $1 }' "$RELEASES")
    [[ -n $expected ]] || return 1
    local made=$dir/.$name.building url=$mirror/$path progress=--silent
    [[ ! -t 2 ]] || progress=--progress-bar
    # Gives up when less than 100 kB/s arrive for 20 s: building is faster than that.
    if ! curl "$progress" --show-error --fail --location --retry 2 --connect-timeout 5 \
        --speed-limit 100000 --speed-time 20 --output "$made" "$url"; then
        say "$mirror cannot be used"
    elif ! sha256sum --check --status <<<"$expected  $made"; then
        say "$url does not have the checksum in $RELEASES, and is not used"
    else
        chmod +x "$made"
        mv "$made" "$dir/$name"
        say "[$number] $name $version downloaded in $(minutes $((SECONDS - began)))"
        return 0
    fi
    rm -f "$made"
    mirror=
    return 1
}

# write_module VERSION DIR: writes the Go module for a version of Kubernetes other than
# the one in control-plane/go.mod. The go.mod of Kubernetes determines all other versions,
# and Go checks them against its checksum database.
write_module() {
    local version=$1 dir=$2 upstream
    mkdir -p "$dir"
    upstream=$(cd "$dir" && GOWORK=off go mod download -json "k8s.io/kubernetes@$version" | sed -n 's/^.*"GoMod": "\(.*\)".*$/\1/p')
    [[ -n $upstream ]] || die "cannot download the source of Kubernetes $version"
    {
        printf 'module drainplan.dev/testbed/kubernetes\n'
        grep '^go ' "$upstream"
        printf 'require k8s.io/kubernetes %s\n' "$version"
        sed -n "s|^[[:space:]]*\(k8s.io/[a-z-]*\) => \./staging/.*|replace \1 => \1 v0${version#v1}|p" "$upstream"
    } >"$dir/go.mod.new"
    mv "$dir/go.mod.new" "$dir/go.mod"
}

# build_one NAME DIR N/M: builds a binary. Moves it to DIR when it is complete.
build_one() {
    local name=$1 dir=$2 number=$3 began=$SECONDS
    local version module package ldflags mode=readonly
    recipe "$name"
    if [[ $module == "$CACHE"/* ]]; then
        mode=mod
        [[ -e $module/go.mod ]] || write_module "$version" "$module"
    fi
    local made=$dir/.$name.building log=$dir/$name.build.log
    # GOOS and GOARCH may be set for another machine, but these run here.
    # The linker drops all debug information. The compiler is a fifth faster without making it, and with fewer garbage collections.
    if ! env -u GOOS -u GOARCH GOWORK=off CGO_ENABLED=0 GOGC=400 \
        nice go build -C "$module" -mod=$mode -buildvcs=false -trimpath -gcflags=all=-dwarf=false -v -p "$JOBS" \
        -ldflags "$ldflags" -o "$made" "$package" 2>&1 |
        build_progress "$name" "$number" "$log"; then
        say "building $name failed:"
        tail -n 20 "$log" >&2
        exit 1
    fi
    mv "$made" "$dir/$name"
    say "[$number] $name built in $(minutes $((SECONDS - began)))"
}

# build_progress NAME N/M LOG: shows the number of compiled packages, on one line
# of a terminal, or otherwise on a new line every half minute.
build_progress() {
    local name=$1 number=$2 log=$3 began=$SECONDS shown=$SECONDS packages=0 line
    : >"$log"
    while IFS= read -r line; do
        printf '%s\n' "$line" >>"$log"
        [[ $line != go:* ]] && packages=$((packages + 1))
        if [[ -t 2 ]]; then
            printf '\r\e[K[%s] %s: %d packages compiled, %s' "$number" "$name" "$packages" "$(minutes $((SECONDS - began)))" >&2
        elif ((SECONDS - shown >= 30)); then
            shown=$SECONDS
            say "[$number] $name: $packages packages compiled, $(minutes $((SECONDS - began)))"
        fi
    done
    [[ ! -t 2 ]] || printf '\r\e[K' >&2
}

minutes() { printf '%d:%02d min' $(($1 / 60)) $(($1 % 60)); }
