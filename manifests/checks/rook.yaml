# Rook: no Ceph cluster reports an error or a warning, so no OSD or monitor is down, and no data is degraded.
# The warnings AUTH_INSECURE_* pass: they are about old keys and clients, and with Rook's defaults they never end.
# Warnings that you mute in the CephCluster's `healthCheck.muteHealthWarning` pass too.
# Any other warning blocks, also an old crash report or the flag noout. If a Job sets noout, another Job must unset it in `jobs.afterReturn`.
# If Rook's operator is down, the last health stays in the object.
# Apply this file to see the result, which changes no node. Then copy `checks` into your own plan.
#   kubectl apply --server-side -f manifests/checks/rook.yaml
#   kubectl drainplan status check-rook
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: drainplan-checks-rook
  labels:
    drainplan.dev/aggregate-to-checks: "true"
rules:
- apiGroups: [ceph.rook.io]
  resources: [cephclusters]
  verbs: [list]
---
apiVersion: drainplan.dev/v1alpha1
kind: DrainPlan
metadata:
  name: check-rook
spec:
  preflightOnly: true
  nodes:
    selector:
      matchLabels:
        kubernetes.io/os: linux
  # A pod with an emptyDir volume blocks its node. kubectl drainplan forecast -f FILE prints the rule that gives up its data, such as:
  # pods:
  #   rules:
  #   - {namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: rook-ceph}}, podSelector: {matchLabels: {app: rook-ceph-operator}}, allow: [EmptyDir]}
  afterDrain:
    then: Uncordon
  checks:
  - name: ceph
    objects: {apiVersion: ceph.rook.io/v1, kind: CephCluster}
    # `details` also lists the muted warnings. Older versions of Rook lack muteHealthWarning, and `dyn` allows that.
    expression: >-
      object.?status.?ceph.?health.orValue('') == 'HEALTH_OK'
      || (object.?status.?ceph.?health.orValue('') == 'HEALTH_WARN'
      && object.status.ceph.details.all(code, code.startsWith('AUTH_INSECURE_')
      || dyn(object.spec).?healthCheck.?muteHealthWarning[?code].?policy.orValue('') == 'mute'))
    # Rook asks Ceph only once a minute.
    for: 5m
