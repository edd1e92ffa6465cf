# This plan drains each storage node of a Rook cluster, and waits for its reboot. Meanwhile the OSDs of that node have the flag noout,
# so Ceph does not copy their data elsewhere. The plan needs the component `jobs`; see docs/guides/maintenance.md#run-jobs.
#
# The Jobs have no RBAC rights. They talk to the monitors as a Ceph user that can read the cluster's maps and change noout,
# but cannot read data or keys. Create that user first, with Rook's toolbox:
#   kubectl --namespace rook-ceph exec deployment/rook-ceph-tools -- ceph auth get-or-create client.drainplan mon \
#       'allow r, allow command "osd set-group" with flags=noout, allow command "osd unset-group" with flags=noout' |
#       kubectl --namespace drainplan-jobs create secret generic ceph-noout --from-file=keyring=/dev/stdin
#   kubectl apply -f manifests/samples/jobs/ceph-noout.yaml
#   kubectl get drainplan ceph-noout --watch
# The plan starts at once, on the nodes with the label pool=storage. It reboots nothing: for that, add jobs.maintenance as in
# update-and-reboot.yaml. Add the check for Rook from docs/reference/drainplan.md#checks too, so that Ceph recovers before the next node starts.
#
# Give both Jobs the image of your CephCluster, because an older client may not know the type of the key.
#
# With managePodBudgets, Rook itself sets noout on a drained failure domain, by default for 30 minutes, and removes the flag from all
# other failure domains. So these Jobs set the flag on single OSDs, where Rook leaves it alone. If you have set noout on these OSDs
# yourself, the second Job removes your flag too.
#
# No test runs this file. The script and the user's rights were tried against one monitor of Ceph 16, but not with Rook or this image.
apiVersion: v1
kind: Service
metadata:
  # Rook 1.17 and newer list the monitors in EndpointSlices for this name, but do not create the Service that puts them into DNS.
  name: rook-ceph-active-mons
  namespace: rook-ceph
  # The Job that unsets the flag needs this Service, and other clients of Ceph may use it too. So Flux and Argo CD must not prune it.
  annotations:
    kustomize.toolkit.fluxcd.io/prune: disabled
    argocd.argoproj.io/sync-options: Prune=false,Delete=false
spec:
  clusterIP: None
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: ceph-noout
  namespace: drainplan-jobs
  # A plan that is removed from git still unsets the flag, and needs this script for that. So Flux and Argo CD must not prune it.
  annotations:
    kustomize.toolkit.fluxcd.io/prune: disabled
    argocd.argoproj.io/sync-options: Prune=false,Delete=false
data:
  noout: |
    # Usage: noout set|unset
    set -euo pipefail
    # This is the Service above. Before Rook 1.17, list the addresses of the Services rook-ceph-mon-*.
    monitors=rook-ceph-active-mons.rook-ceph.svc.cluster.local
    # The name of the node in `ceph osd tree`. Rook writes dashes for dots. Portable OSDs on PVCs have no such name.
    host=${NODE_NAME//./-}

    # Repeats a command, because a Job runs only once and the monitors may be electing a leader.
    ask() {
        for _ in 1 2 3 4 5; do
            timeout 30 ceph --conf /dev/null --mon-host "$monitors" --id drainplan --keyring /keyring/keyring "$@" && return
            sleep 5
        done
        echo "ceph $* has failed five times" >&2
        return 1
    }

    tree=$(ask osd tree)
    if ! grep --quiet --extended-regexp " host $host *\$" <<<"$tree"; then
        echo "ceph osd tree has no host $host"
        # Do not drain a node whose OSDs may have another name. Nothing was set, so there is nothing to unset.
        if [[ $1 == set ]]; then exit 1; else exit 0; fi
    fi
    ids=$(ask osd ls-tree "$host")
    osds=()
    for id in $ids; do osds+=("osd.$id"); done
    # `unset` needs nothing from `set`, and succeeds for OSDs without the flag. So it also cleans up after a `set` that has failed.
    if ((${#osds[@]})); then ask osd "$1-group" noout "${osds[@]}"; fi
    echo "noout is $1 on $host: ${osds[*]:-no OSDs}"
---
apiVersion: batch/v1
kind: CronJob
metadata:
  name: ceph-set-noout
  namespace: drainplan-jobs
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
          containers:
          - name: ceph
            image: quay.io/ceph/ceph:v19
            command: [bash, /script/noout, set]
            securityContext:
              runAsNonRoot: true
              runAsUser: 65532
              allowPrivilegeEscalation: false
              readOnlyRootFilesystem: true
              capabilities: {drop: [ALL]}
              seccompProfile: {type: RuntimeDefault}
            volumeMounts:
            - {name: script, mountPath: /script}
            - {name: keyring, mountPath: /keyring}
          volumes:
          - {name: script, configMap: {name: ceph-noout}}
          - {name: keyring, secret: {secretName: ceph-noout}}
---
apiVersion: batch/v1
kind: CronJob
metadata:
  name: ceph-unset-noout
  namespace: drainplan-jobs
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
          containers:
          - name: ceph
            image: quay.io/ceph/ceph:v19
            command: [bash, /script/noout, unset]
            securityContext:
              runAsNonRoot: true
              runAsUser: 65532
              allowPrivilegeEscalation: false
              readOnlyRootFilesystem: true
              capabilities: {drop: [ALL]}
              seccompProfile: {type: RuntimeDefault}
            volumeMounts:
            - {name: script, mountPath: /script}
            - {name: keyring, mountPath: /keyring}
          volumes:
          - {name: script, configMap: {name: ceph-noout}}
          - {name: keyring, secret: {secretName: ceph-noout}}
---
apiVersion: drainplan.dev/v1alpha1
kind: DrainPlan
metadata:
  name: ceph-noout
spec:
  nodes:
    selector:
      matchLabels:
        pool: storage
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
    maintenance: 1h
  jobs:
    beforeDrain: ceph-set-noout
    # This Job runs before the node is uncordoned, while the OSDs are still down. The OSDs must then start within
    # mon_osd_down_out_interval, by default ten minutes.
    afterReturn: ceph-unset-noout
  afterDrain:
    waitFor: Reboot
