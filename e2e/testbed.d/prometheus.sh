# shellcheck shell=bash
# Prometheus, for the case with a real alert.

# prometheus_program: prints the path of the installed Prometheus, or of the one from conda-forge. Without micromamba, Go builds it.
prometheus_program() {
    local bin
    if command -v prometheus; then return; fi
    if command -v micromamba >/dev/null && bin=$(conda_bin prometheus 2.34.0 prometheus); then
        printf '%s\n' "$bin/prometheus"
    else
        say "Go builds Prometheus, once. With micromamba or an installed Prometheus this step is not needed"
        "$E2E/../hack/monitoring/tool" prometheus
    fi
}
