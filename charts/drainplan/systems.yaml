# What each value of reboot.system sets: docs/guides/reboots.md#operating-systems. A sentinel or an interval in your values takes precedence.
# With reboot.privileged=false no command can run, so fileWithoutPrivileges is the sentinel then.

# The component checks by itself that updates create /var/run/reboot-required.
debian: {}
flatcar: {}
# Without privileges, it cannot see what creates that file on these two systems.
azure-linux:
  fileWithoutPrivileges: /run/reboot-required
microos:
  fileWithoutPrivileges: /run/reboot-required

suse:
  fileWithoutPrivileges: /run/reboot-needed
  # A machine of another system would look up to date.
  sentinelCommand: |
    if [ -e /run/reboot-needed ]; then exit 0; fi
    if ! command -v zypper >/dev/null; then echo "only zypper creates /run/reboot-needed, and it is missing: correct reboot.system"; exit 2; fi
    exit 1

redhat:
  # Each run takes about 0.6 s of CPU time and 57 MiB of memory.
  sentinelIntervalSeconds: 300
  # needs-restarting does not know every kernel package, such as kernel6.12 of Amazon Linux, so the command first compares the running
  # kernel with the next one. needs-restarting also exits with 1 after some errors, so its output decides.
  # dnf 5 would load all repositories, and fail if one is unreachable.
  sentinelCommand: |
    case $(grubby --default-kernel 2>/dev/null) in */vmlinuz-"$(uname -r)") ;; */vmlinuz-*) exit 0 ;; esac
    if command -v needs-restarting >/dev/null; then set -- needs-restarting; else set -- dnf '--disablerepo=*' needs-restarting; fi
    said=$(LC_ALL=C "$@" -r 2>&1) && exit 1
    case $said in *"Reboot is required"*) exit 0 ;; *) echo "$said"; exit 2 ;; esac

fedora-coreos:
  fileWithoutPrivileges: /run/ostree/staged-deployment
  sentinelIntervalSeconds: 60
  # A machine that never stages an update would look up to date.
  sentinelCommand: |
    if [ -e /run/ostree/staged-deployment ]; then exit 0; fi
    if ! grep -qs '^ *AutomaticUpdatePolicy *= *stage' /etc/rpm-ostreed.conf; then
      echo "no update is ever staged: write AutomaticUpdatePolicy=stage into /etc/rpm-ostreed.conf"; exit 2
    elif ! systemctl is-active --quiet rpm-ostreed-automatic.timer; then
      echo "no update is ever staged: run systemctl enable --now rpm-ostreed-automatic.timer"; exit 2
    fi
    exit 1

nixos:
  sentinelCommand: |
    next=/nix/var/nix/profiles/system
    if [ ! -e $next/kernel ] || [ ! -e /run/booted-system/kernel ]; then echo "cannot find the kernels of NixOS"; exit 2; fi
    for part in initrd kernel kernel-modules; do
      if [ "$(readlink /run/booted-system/$part)" != "$(readlink $next/$part)" ]; then exit 0; fi
    done
    exit 1
