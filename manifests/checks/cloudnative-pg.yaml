# CloudNativePG: each PostgreSQL cluster has all its instances Ready, and no switchover, failover or upgrade is in progress.
# Hibernated clusters pass: they have no pods. The check does not prove that replicas have caught up, unless the cluster's readiness
# probe has the type `streaming` and a `maximumLag`. It does not look at backups or WAL archiving.
# Apply this file to see the result, which changes no node. Then copy `checks` into your own plan.
#   kubectl apply --server-side -f manifests/checks/cloudnative-pg.yaml
#   kubectl drainplan status check-cloudnative-pg
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: drainplan-checks-cloudnative-pg
  labels:
    drainplan.dev/aggregate-to-checks: "true"
rules:
- apiGroups: [postgresql.cnpg.io]
  resources: [clusters]
  verbs: [list]
---
apiVersion: drainplan.dev/v1alpha1
kind: DrainPlan
metadata:
  name: check-cloudnative-pg
spec:
  preflightOnly: true
  nodes:
    selector:
      matchLabels:
        kubernetes.io/os: linux
  # A pod with an emptyDir volume blocks its node. kubectl drainplan forecast -f FILE prints the rule that gives up its data, such as:
  # pods:
  #   rules:
  #   - {namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: shop}}, podSelector: {matchLabels: {cnpg.io/cluster: db}}, allow: [EmptyDir]}
  afterDrain:
    then: Uncordon
  checks:
  - name: postgres
    objects: {apiVersion: postgresql.cnpg.io/v1, kind: Cluster}
    expression: >-
      (object.?status.?phase.orValue('') == 'Cluster in healthy state'
      && object.?status.?readyInstances.orValue(0) == object.spec.instances)
      || object.?status.?conditions.orValue([]).exists(c, c.type == 'cnpg.io/hibernation' && c.status == 'True')
