# Rook: each Ceph cluster reports HEALTH_OK, so no OSD or monitor is down, and no data is degraded.
# Any warning blocks, also an old crash report or the flag noout. If a Job sets noout, another Job must unset it in `jobs.afterReturn`.
# The check does not see muted warnings. If Rook's operator is down, the last health stays in the object.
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
  afterDrain:
    then: Uncordon
  checks:
  - name: ceph
    objects: {apiVersion: ceph.rook.io/v1, kind: CephCluster}
    expression: object.?status.?ceph.?health.orValue('') == 'HEALTH_OK'
    # Rook asks Ceph only once a minute.
    for: 5m
