# shellcheck shell=bash
# Installs and starts Flux's kustomize-controller. In place of source-controller, `push` packs the repository and announces it in the
# status of the GitRepository, and a web server serves it.

from_go kustomize-controller e2e/neighbours/flux.d github.com/fluxcd/kustomize-controller
kustomizations=$(go_in e2e/neighbours/flux.d list -m -f '{{.Dir}}' github.com/fluxcd/kustomize-controller)/config/crd/bases
sources=$(go_source github.com/fluxcd/source-controller@v1.9.0 h1:5msg2yyjVYDULZos+2ve8MZzcSqTpusiXmrOeBhc9yY=)/config/crd/bases
python=$(python3 -c 'import sys; print(sys.executable)')

# flux_up: starts kustomize-controller, with the GitRepository "maintenance".
flux_up() {
    kubectl apply --server-side -f "$kustomizations" -f "$sources"
    await kubectl wait --for condition=Established crd --all
    kubectl create namespace flux-system
    kubectl apply -f - <<YAML
apiVersion: source.toolkit.fluxcd.io/v1
kind: GitRepository
metadata: {name: maintenance, namespace: flux-system}
spec: {interval: 1m, url: "http://127.0.0.1:8090/maintenance.git"}
YAML
    mkdir "$WORK/artifacts"
    start artifacts "$python" -m http.server --bind 127.0.0.1 --directory "$WORK/artifacts" 8090
    await curl --silent --fail http://127.0.0.1:8090/
    push
    # shellcheck disable=SC2119 # Flux starts with its defaults.
    start_controller
}

# start_controller [FLAG…]
# shellcheck disable=SC2120 # A scene in e2e/neighbours/flux passes a flag.
start_controller() { start kustomize-controller RUNTIME_NAMESPACE=flux-system kustomize-controller --metrics-addr 127.0.0.1:8091 "$@"; }

push() {
    local file sum
    file=$(date +%s%N).tar.gz
    tar -C "$GIT" -czf "$WORK/artifacts/$file" .
    sum=$(sha256sum <"$WORK/artifacts/$file" | cut -c 1-64)
    kubectl patch -n flux-system gitrepository maintenance --subresource status --type merge --patch "
        status:
          observedGeneration: 1
          artifact: {path: $file, url: 'http://127.0.0.1:8090/$file', digest: 'sha256:$sum',
            revision: 'main@sha1:$(sha1sum <<<"$file" | cut -c 1-40)', lastUpdateTime: '$(date -u +%FT%TZ)'}"
}
