# This plan drains each worker, updates its packages, and reboots the node if an update needs a reboot. It is for Debian and Ubuntu.
# It needs the component `jobs`; see docs/guides/maintenance.md#run-jobs.
#   kubectl apply -f manifests/samples/jobs/update-and-reboot.yaml
#   kubectl get drainplan update-and-reboot --watch
# The plan starts at once, on the nodes with the label pool=workers. If an update fails, the node is not rebooted: it stays cordoned,
# and the plan fails. Before you begin, hold the packages that must keep their version: apt-mark hold kubelet kubeadm.
apiVersion: batch/v1
kind: CronJob
metadata:
  name: update-and-reboot
  namespace: drainplan-jobs
  annotations:
    drainplan.dev/on-node: "true"
spec:
  # This CronJob is only a template: the plan creates the Jobs, and the schedule is never used.
  suspend: true
  schedule: "@yearly"
  jobTemplate:
    spec:
      template:
        spec:
          restartPolicy: Never
          automountServiceAccountToken: false
          nodeSelector: {kubernetes.io/os: linux}
          # nsenter needs hostPID to run the script as root on the machine itself.
          hostPID: true
          hostNetwork: true
          containers:
          - name: update
            image: docker.io/library/busybox:1.37
            securityContext:
              privileged: true
            env:
            - {name: DEBIAN_FRONTEND, value: noninteractive}
            # The machine's /dev is not the container's. So the termination message is opened before nsenter, as descriptor 4.
            command: [/bin/sh, -c, 'exec "$@" 4>/dev/termination-log', sh,
              nsenter, --target, "1", --mount, --uts, --ipc, --net, --, /bin/sh, -euc]
            args:
            - |
              # Repeats a command for five minutes while another program, such as apt-daily, holds a lock of apt or dpkg. Any other
              # error ends the Job at once. DPkg::Lock::Timeout would not wait for the locks of the lists and of the archives.
              when_unlocked() {
                  tries=60
                  until { errors=$(LC_ALL=C "$@" 2>&1 >&3 3>&- 4>&-); } 3>&1; do
                      status=$?
                      printf '%s\n' "$errors" >&2
                      case $errors in
                          *"Could not get lock"* | *"locked by another process"*) [ "$tries" -gt 0 ] || return "$status" ;;
                          *) return "$status" ;;
                      esac
                      tries=$((tries - 1))
                      sleep 5
                  done
                  [ -z "$errors" ] || printf '%s\n' "$errors" >&2
              }
              # Keeps configuration files that were changed.
              apt_get() { when_unlocked apt-get --yes -o Dpkg::Options::=--force-confold "$@"; }
              apt_get --error-on=any update
              apt_get --with-new-pkgs upgrade
              # Packages ask for a reboot with the file reboot-required. Debian's kernels do so only if unattended-upgrades is
              # installed, so look also for a kernel or initrd that was written since the boot. Without a reboot, a service may keep
              # an old library until it restarts. To reboot always, replace the rest of this script with its reboot command.
              booted=$(sed -n 's/^btime //p' /proc/stat)
              kernels=$(find /boot -maxdepth 1 '(' -name 'vmlinu*' -o -name 'initrd*' ')' -newerct "@$booted")
              if [ -e /var/run/reboot-required ] || [ -n "$kernels" ]; then
                  # The delay lets the kubelet report the success of this Job. A Job that the reboot cuts off would show as Failed.
                  systemd-run --on-active=20 --timer-property=AccuracySec=1 systemctl reboot
              else
                  # This message ends the plan's wait for a new boot ID.
                  echo complete >&4
              fi
---
apiVersion: drainplan.dev/v1alpha1
kind: DrainPlan
metadata:
  name: update-and-reboot
spec:
  nodes:
    selector:
      matchLabels:
        pool: workers
  # One node may fail to drain. A second failed node ends the plan. A failed reboot always stops the plan.
  maxFailedNodes: 1
  pods:
    rules:
    # A pod with an emptyDir volume blocks its node. kubectl drainplan forecast -f FILE prints the rule that gives up its data, such as:
    # - {namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: kube-system}}, podSelector: {matchLabels: {k8s-app: metrics-server}}, allow: [EmptyDir]}
    # A running Job gets ten minutes, while the other pods of its node stay.
    - podSelector:
        matchExpressions:
        - {key: batch.kubernetes.io/job-name, operator: Exists}
        - {key: cluster.x-k8s.io/drain, operator: DoesNotExist}
      action: AwaitCompletion
      atMost: 10m
      order: -1
  timeouts:
    node: 30m
    maintenance: 45m
  jobs:
    maintenance: update-and-reboot
  afterDrain:
    waitFor: Reboot
