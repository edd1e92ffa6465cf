# shellcheck shell=bash
# kine with SQLite, which a single k3s server has in place of etcd.

# kine_program: prints the path of kine. Go builds it once, with the C compiler for SQLite.
kine_program() {
    local program
    program=$CACHE/kine-$(sha256sum <"$E2E/kine/go.sum" | cut -c 1-8)
    mkdir -p "$CACHE"
    (
        flock 9
        [[ ! -x $program ]] || exit 0
        say "building kine into $program"
        # Without the tag, kine cannot tell the size of its database, which the API server asks for.
        env -u GOOS -u GOARCH GOWORK=off CGO_ENABLED=1 nice go build -C "$E2E/kine" -mod=readonly -buildvcs=false -trimpath \
            -gcflags=all=-dwarf=false -ldflags '-s -w' -tags sqlite_dbstat -o "$program.new" github.com/k3s-io/kine >&2 &&
            mv "$program.new" "$program"
    ) 9>"$CACHE/.kine.lock" || die "cannot build kine"
    printf '%s\n' "$program"
}

# has_kine DIR: whether the component etcd of the cluster is kine.
has_kine() { [[ -e $1/kine ]]; }

# store_program DIR: prints what kwokctl starts as etcd.
store_program() {
    if has_kine "$1"; then printf '%s\n' "$E2E/testbed.d/kine-as-etcd"; else printf '%s\n' "$(readlink "$1/bin")/etcd"; fi
}
