# Longhorn: each attached volume has all its replicas, and no volume is faulted.
# Other detached volumes pass, because Longhorn does not report their robustness. A volume with one replica is healthy, too,
# although it is unavailable while the node of that replica is down.
# Apply this file to see the result, which changes no node. Then copy `checks` and `timeouts` into your own plan.
#   kubectl apply --server-side -f manifests/checks/longhorn.yaml
#   kubectl drainplan status check-longhorn
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: drainplan-checks-longhorn
  labels:
    drainplan.dev/aggregate-to-checks: "true"
rules:
- apiGroups: [longhorn.io]
  resources: [volumes]
  verbs: [list]
---
apiVersion: drainplan.dev/v1alpha1
kind: DrainPlan
metadata:
  name: check-longhorn
spec:
  preflightOnly: true
  nodes:
    selector:
      matchLabels:
        kubernetes.io/os: linux
  # A pod with an emptyDir volume blocks its node. kubectl drainplan forecast -f FILE prints the rule that gives up its data, such as:
  # pods:
  #   rules:
  #   - {namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: kube-system}}, podSelector: {matchLabels: {k8s-app: metrics-server}}, allow: [EmptyDir]}
  afterDrain:
    then: Uncordon
  checks:
  - name: longhorn
    objects: {apiVersion: longhorn.io/v1beta2, kind: Volume}
    # A faulted volume is detached as well, so the state alone is not enough.
    expression: >-
      object.?status.?state.orValue('') == 'detached'
      ? object.?status.?robustness.orValue('') != 'faulted'
      : object.?status.?robustness.orValue('') == 'healthy'
  timeouts:
    # Large replicas take long to rebuild.
    checks: 2h
