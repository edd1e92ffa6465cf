# shellcheck shell=bash
# Builds images without a registry or a daemon.

# pack NAME TAG PATH: turns the directory NAME into NAME.tar, the image testbed.invalid/NAME:TAG.
pack() {
    local layer
    tar --create --directory "$1" --owner=0 --group=0 --file layer.tar .
    rm -r "$1"
    layer=$(sha256sum <layer.tar)
    printf '{"architecture": "amd64", "os": "linux", "config": {"Env": ["PATH=%s"], "WorkingDir": "/"},
        "rootfs": {"type": "layers", "diff_ids": ["sha256:%s"]}}' "$3" "${layer%% *}" >config.json
    printf '[{"Config": "config.json", "RepoTags": ["testbed.invalid/%s:%s"], "Layers": ["layer.tar"]}]' "$1" "$2" >manifest.json
    tar --create --remove-files --file "$1.tar" manifest.json config.json layer.tar
}
