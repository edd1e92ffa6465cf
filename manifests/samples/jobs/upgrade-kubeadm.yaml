# This plan keeps a whole kubeadm cluster at one version: first the control plane, one node at a time, and then the workers. It is for
# Debian and Ubuntu with the packages of pkgs.k8s.io. It needs the component `jobs`; see docs/guides/upgrade.md.
# Copy this file, and replace vX.Y.Z at its end with your next version. The API server refuses the plan until then.
#   kubectl apply -f upgrade-kubeadm.yaml
#   kubectl drainplan status upgrade-kubeadm
# The plan starts at once. For each later upgrade, change only the version.
#
# This file is tested with the real kubeadm, from 1.33.4 to 1.34.0. The test imitates apt-get, apt-mark and systemctl, and both images of
# etcd have the same program. The script alone is also tested with the real apt. It needs a kubeletVersion of at least v1.32.0.
apiVersion: batch/v1
kind: CronJob
metadata:
  name: upgrade-kubeadm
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
            # The upgrade stops at a flag or a mount that kubeadm would drop, unless it matches this regular expression, such as --v=|--profiling=.
            - {name: MAY_DROP, value: ""}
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
                  apt_get --download-only --allow-change-held-packages install "kubeadm=$version-*" "kubelet=$version-*" "kubectl=$version-*" || {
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
              as_admin() { kubectl --kubeconfig /etc/kubernetes/admin.conf --namespace kube-system "$@"; }
              # kubeadm writes the static pods anew from its ConfigMap, without the edits that were made by hand. The installed kubeadm
              # shows these edits without the new defaults of the next version. A line that only moves is not lost.
              refuse_lost_edits() {
                  changes=$(kubeadm upgrade diff)
                  lost=$(printf '%s\n' "$changes" | tr -d "\"'" | awk '
                      BEGIN { may_drop = ENVIRON["MAY_DROP"] }
                      $1 == "---" { file = $2 }
                      /^[-+] +(- +)?(--|mountPath:)/ { step = /^-/ ? 1 : -1; sub(/^. +(- +)?/, ""); count[file ": " $0] += step }
                      END { for (line in count) if (count[line] > 0 && (may_drop == "" || line !~ may_drop)) print line }')
                  [ -n "$lost" ] || return 0
                  printf 'kubeadm would drop these lines on %s:\n%s\n' "$NODE_NAME" "$lost" >&2
                  echo "Add them to extraArgs or extraVolumes in the ConfigMap kube-system/kubeadm-config, or to MAY_DROP in this template." >&2
                  exit 1
              }
              # This directory marks the node that has begun the upgrade, so that it also finishes the upgrade after a failure.
              backup=/var/lib/drainplan/before-$version
              is_first=false
              if [ -e /etc/kubernetes/manifests/kube-apiserver.yaml ]; then
                  configuration=$(as_admin get configmap kubeadm-config --output 'jsonpath={.data.ClusterConfiguration}')
                  present=$(printf '%s\n' "$configuration" | sed -n 's/^kubernetesVersion: v//p')
                  if dpkg --compare-versions "${present:?}" lt "$version"; then is_first=true; fi
                  if [ "$STEP" != maintenance ]; then refuse_lost_edits; fi
              fi

              if [ "$STEP" != maintenance ]; then
                  fetch_packages
                  # The new kubeadm checks the cluster and pulls the missing images of the control plane, without being installed.
                  (cd $work && apt_get download "kubeadm=$version-*" && dpkg-deb --extract kubeadm_*.deb new)
                  if $is_first; then
                      $work/new/usr/bin/kubeadm upgrade apply phase preflight --yes "v$version"
                  else
                      $work/new/usr/bin/kubeadm upgrade node phase preflight
                  fi
                  exit
              fi

              [ -e "$work/$version" ] || fetch_packages
              if $is_first; then install -d -m 0700 "$backup"; fi
              # The snapshot has all Secrets of the cluster. A second attempt keeps the first snapshot. An external etcd gets none.
              if [ -e "$backup" ] && [ ! -e "$backup/etcd.db" ] && [ -e /etc/kubernetes/manifests/etcd.yaml ]; then
                  keys=/etc/kubernetes/pki/etcd
                  data=$(sed -n 's/^ *- --data-dir=//p' /etc/kubernetes/manifests/etcd.yaml)
                  as_admin exec "etcd-$NODE_NAME" -- etcdctl --cacert $keys/ca.crt --cert $keys/healthcheck-client.crt \
                      --key $keys/healthcheck-client.key snapshot save "$data/snapshot.db"
                  mv "$data/snapshot.db" "$backup/etcd.part"
                  mv "$backup/etcd.part" "$backup/etcd.db"
                  echo "The snapshot is now at $backup/etcd.db on $NODE_NAME."
              fi
              install_and_hold kubeadm
              if [ -e "$backup" ]; then kubeadm upgrade apply --yes "v$version"; else kubeadm upgrade node; fi
              install_and_hold kubelet
              install_and_hold kubectl
              rm -r $work
              # Containers go on while the kubelet restarts, also this one.
              systemctl daemon-reload
              systemctl restart kubelet
---
apiVersion: drainplan.dev/v1alpha1
kind: DrainPlan
metadata:
  name: upgrade-kubeadm
spec:
  nodes:
    selector:
      matchLabels:
        kubernetes.io/os: linux
  repeat: WhenNeeded
  # Uncomment the next line if you have one or two control-plane nodes. The API server is then down while it and etcd restart.
  # pace: {allowControlPlaneOutage: true}
  # The first failed node ends the current run, so that a corrected version takes effect at once. A failed upgrade always stops the plan.
  maxFailedNodes: 0
  # A pod with an emptyDir volume blocks its node. kubectl drainplan forecast -f FILE prints the rule that gives up its data, such as:
  # pods:
  #   rules:
  #   - {namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: kube-system}}, podSelector: {matchLabels: {k8s-app: metrics-server}}, allow: [EmptyDir]}
  timeouts:
    node: 15m
    maintenance: 30m
  jobs:
    beforeDrain: upgrade-kubeadm
    maintenance: upgrade-kubeadm
  afterDrain:
    waitFor: Upgrade
    # renovate: datasource=github-releases depName=kubernetes/kubernetes
    kubeletVersion: vX.Y.Z
