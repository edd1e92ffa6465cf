# shellcheck shell=bash
# Protects the machine from the cluster. Each function runs in a new mount namespace.

# fence_cluster LOGS: makes all files of the machine read-only, except the directory LOGS, if there is one.
fence_cluster() {
    local mount program
    mount --no-mtab -t tmpfs -o mode=755 tmpfs /run
    mkdir -p "$STATE/logs"
    # Without `bind` a remount would change the file system for the whole machine.
    while IFS= read -r mount; do
        mount=$(printf '%b' "$mount")
        [[ $mount == /proc || $mount == /run || $mount == /proc/* || $mount == /run/* ]] ||
            mount -o remount,bind,ro "$mount" 2>/dev/null || [[ ! -w $mount ]] || die "cannot make $mount read-only"
    done < <(findmnt --raw --noheadings --output TARGET)
    if [[ -n $1 ]]; then
        mount --bind "$1" "$STATE/logs"
        mount -o remount,bind,rw "$STATE/logs"
    fi
    fence_kernel

    # No name is looked up outside, and no real command for a reboot is within reach.
    printf 'nameserver 127.0.0.1\n' >"$STATE/resolv.conf"
    [[ ! -e /etc/resolv.conf ]] || mount --bind "$STATE/resolv.conf" /etc/resolv.conf
    printf '#!/bin/sh\necho "a node of the testbed has no real reboot: use restart-this-node" >&2\nexit 126\n' >"$STATE/refuse"
    chmod +x "$STATE/refuse"
    for program in {/usr,}/{s,}bin/{systemctl,systemd-run,reboot,shutdown,poweroff,halt}; do
        [[ ! -e $program ]] || mount --bind "$STATE/refuse" "$program"
    done
}

# fence_kernel: makes the settings of the kernel read-only, except those of this network namespace.
fence_kernel() {
    mount --bind /proc/sys /proc/sys
    mount --bind /proc/sys/net /proc/sys/net
    mount -o remount,bind,ro /proc/sys
    [[ ! -e /proc/sysrq-trigger ]] || mount --bind /dev/null /proc/sysrq-trigger
}

# fence_node DIR: gives a node its disk, an empty /run, and its own view of the kernel.
fence_node() {
    local dir=$1 name value
    fence_kernel
    mount --bind "$dir/lib" /var/lib
    mount --bind "$dir/log" /var/log
    mount -t tmpfs -o mode=755 tmpfs "$dir/run"
    mkdir "$dir/run/${STATE##*/}"
    mount --bind "$STATE" "$dir/run/${STATE##*/}"
    mount --bind "$STATE/logs" "$dir/run/${STATE##*/}/logs"
    mount --rbind "$dir/run" /run

    # The kubelet sets these for the whole machine unless they have these values already.
    while read -r name value; do
        printf '%s\n' "$value" >"/run/sysctl-${name##*/}"
        [[ ! -e /proc/sys/$name ]] || mount --bind "/run/sysctl-${name##*/}" "/proc/sys/$name"
    done <<SETTINGS
kernel/random/boot_id $(</proc/sys/kernel/random/uuid)
vm/overcommit_memory 1
vm/panic_on_oom 0
kernel/panic 10
kernel/panic_on_oops 1
kernel/keys/root_maxkeys 1000000
kernel/keys/root_maxbytes 25000000
SETTINGS
    # The kubelet follows the log of the kernel, and gets an empty one.
    mkfifo /run/kmsg
    mount --bind /run/kmsg /dev/kmsg
    exec 9<>/run/kmsg
    mount --make-rshared /
}
