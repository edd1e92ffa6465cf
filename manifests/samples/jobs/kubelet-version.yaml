# This plan keeps the kubelet of every worker at one version, also on nodes that join later. It is for kubeadm clusters on Debian and
# Ubuntu with the packages of pkgs.k8s.io. It needs the component `jobs`; see docs/reference/drainplan.md#standing-plans. Upgrade the control plane first.
# Copy this file, and replace vX.Y.Z at its end with the version of the control plane. The API server refuses the plan until then.
#   kubectl apply -f kubelet-version.yaml
#   kubectl drainplan status kubelet-version
# The plan never ends. It starts at once on the nodes that have the label pool=workers and an older kubelet. For the next version,
# change only kubeletVersion.
#
# The Job template is a copy of the template in upgrade-kubelet.yaml. That file says how the template is tested.
apiVersion: batch/v1
kind: CronJob
metadata:
  name: kubelet-version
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
          - name: upgrade
            image: docker.io/library/busybox:1.37
            securityContext:
              privileged: true
            env:
            - {name: DEBIAN_FRONTEND, value: noninteractive}
            # The plan runs this template twice on each node: before the cordon, and as the maintenance.
            - name: STEP
              valueFrom: {fieldRef: {fieldPath: "metadata.labels['drainplan.dev/job']"}}
            command: [nsenter, --target, "1", --mount, --uts, --ipc, --net, --, /bin/sh, -euc]
            args:
            - |
              # The plan sets this variable to its kubeletVersion. The versions of the packages have no v.
              version=${KUBELET_VERSION#v}
              # Repeats a command for five minutes while another program, such as apt-daily, holds a lock of apt or dpkg. Any other
              # error ends the Job at once. DPkg::Lock::Timeout would not wait for the locks of the lists and of the archives.
              when_unlocked() {
                  tries=60
                  until { errors=$(LC_ALL=C "$@" 2>&1 >&3 3>&-); } 3>&1; do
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
              # apt works here, on a copy of its sources. The sources and keys of the machine are never changed.
              work=/var/lib/drainplan/apt
              # Keeps configuration files that were changed.
              apt_get() {
                  when_unlocked apt-get --yes -o Dpkg::Options::=--force-confold -o Dir::Cache=$work -o Dir::State::lists=$work/lists \
                      -o Dir::Etc::sourcelist=$work/sources.list -o Dir::Etc::sourceparts=$work/sources.list.d "$@"
              }
              fetch_packages() {
                  rm -rf $work
                  mkdir -p $work/lists/partial $work/archives/partial $work/sources.list.d
                  for file in /etc/apt/sources.list /etc/apt/sources.list.d/*; do
                      [ ! -f "$file" ] || install -m 0600 "$file" "$work/${file#/etc/apt/}"
                  done
                  # Each minor version has a repository of its own. If no source names it, the newest source lends its address and key.
                  minors=$(apt_get indextargets --no-release-info | sed -n 's,^Repo-URI: .*/core:/stable:/v\([0-9.]*\)/.*,\1,p' | sort -V)
                  if ! echo "$minors" | grep -qxF "${version%.*}"; then
                      newest=$(echo "$minors" | tail -n 1)
                      find $work -type f -exec sed -i "s,/core:/stable:/v$newest/,/core:/stable:/v${version%.*}/,g" {} +
                  fi
                  # apt ignores a source that it cannot reach or verify. That matters only if a package is missing then.
                  apt_get update || true
                  apt_get --download-only --allow-change-held-packages install "kubeadm=$version-*" "kubelet=$version-*" || {
                      echo "Cannot fetch version $version. Check kubeletVersion. After EXPKEYSIG or NO_PUBKEY, renew the key of that source." >&2
                      exit 100
                  }
                  touch "$work/$version"
              }
              # The hold keeps other updates from changing the version.
              install_and_hold() {
                  apt_get --allow-change-held-packages install "$1=$version-*"
                  when_unlocked apt-mark hold "$1"
              }

              if [ "$STEP" != maintenance ]; then
                  fetch_packages
                  exit
              fi

              [ -e "$work/$version" ] || fetch_packages
              install_and_hold kubeadm
              kubeadm upgrade node
              install_and_hold kubelet
              rm -r $work
              # Containers go on while the kubelet restarts, also this one.
              systemctl daemon-reload
              systemctl restart kubelet
---
apiVersion: drainplan.dev/v1alpha1
kind: DrainPlan
metadata:
  name: kubelet-version
spec:
  nodes:
    selector:
      matchLabels:
        pool: workers
  repeat: WhenNeeded
  # One node may fail to drain. A second failed node ends the current run. A failed upgrade always stops the plan.
  maxFailedNodes: 1
  # A pod with an emptyDir volume blocks its node. kubectl drainplan forecast -f FILE prints the rule that gives up its data, such as:
  # pods:
  #   rules:
  #   - {namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: kube-system}}, podSelector: {matchLabels: {k8s-app: metrics-server}}, allow: [EmptyDir]}
  timeouts:
    node: 15m
    maintenance: 20m
  jobs:
    beforeDrain: kubelet-version
    maintenance: kubelet-version
  afterDrain:
    waitFor: Upgrade
    # renovate: datasource=github-releases depName=kubernetes/kubernetes
    kubeletVersion: vX.Y.Z
