# The rights that `kubectl drainplan unblock` needs. Bind this role to the user who runs it.
# Whoever may patch a pod can also have it deleted, by changing its owner. See docs/reference/security.md.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: drainplan-unblock
rules:
- apiGroups: [""]
  resources: [pods]
  verbs: [get, list, watch, patch]
# Only for --restart.
- apiGroups: [""]
  resources: [pods]
  verbs: [delete]
# Tells the teams about each move and restart.
- apiGroups: [events.k8s.io]
  resources: [events]
  verbs: [create]
- apiGroups: [""]
  resources: [nodes, namespaces, services, replicationcontrollers, persistentvolumes]
  verbs: [list, watch]
- apiGroups: [""]
  resources: [resourcequotas]
  verbs: [list]
- apiGroups: [policy]
  resources: [poddisruptionbudgets]
  verbs: [list, watch]
- apiGroups: [apps]
  resources: [deployments, replicasets, statefulsets, daemonsets]
  verbs: [list, watch]
- apiGroups: [batch]
  resources: [jobs]
  verbs: [list, watch]
- apiGroups: [autoscaling]
  resources: [horizontalpodautoscalers]
  verbs: [list, watch]
# Only for the drifted nodes of Karpenter.
- apiGroups: [karpenter.sh]
  resources: [nodeclaims, nodepools]
  verbs: [list, watch]
- apiGroups: [""]
  resources: [events]
  verbs: [list, watch]
