# The permissions of the controller in the whole cluster, with the reason for each. admission-policy.yaml limits the patches of
# nodes and plans.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: drainplan-controller
rules:
# Read plans and write their status.
- apiGroups: [drainplan.dev]
  resources: [drainplans]
  # patch: only for the finalizer, and for the annotation of a plan that has ended
  verbs: [get, list, watch, patch]
- apiGroups: [drainplan.dev]
  resources: [drainplans/status]
  verbs: [patch]
# Cordon and uncordon nodes, and set the annotations, labels and taints of drainplan.dev.
- apiGroups: [""]
  resources: [nodes]
  verbs: [get, list, watch, patch]
# Set and clear the conditions of nodes, such as DrainInProgress. Plans also work without this permission.
- apiGroups: [""]
  resources: [nodes/status]
  verbs: [patch]
# Find the pods of a node, and explain why one waits.
- apiGroups: [""]
  resources: [pods, namespaces, replicationcontrollers]
  verbs: [get, list, watch]
- apiGroups: [policy]
  resources: [poddisruptionbudgets]
  verbs: [get, list, watch]
- apiGroups: [apps]
  resources: [replicasets, deployments, statefulsets, daemonsets]
  verbs: [get, list, watch]
- apiGroups: [batch]
  resources: [jobs]
  verbs: [get, list, watch]
# Wait until the volumes of evicted pods are detached.
- apiGroups: [""]
  resources: [persistentvolumes]
  verbs: [get, list, watch]
- apiGroups: [storage.k8s.io]
  resources: [volumeattachments]
  verbs: [get, list, watch]
# Find the pods that serve admission webhooks, so that they do not leave together with other pods. Plans also work without this.
- apiGroups: [admissionregistration.k8s.io]
  resources: [mutatingwebhookconfigurations, validatingwebhookconfigurations]
  verbs: [list, watch]
- apiGroups: [""]
  resources: [services]
  # list, watch: only to find the pods behind load balancers. Plans also work without them.
  verbs: [get, list, watch]
# Know how few replicas a workload may have, and whether it would grow with a moving pod. Plans also work without this.
- apiGroups: [autoscaling]
  resources: [horizontalpodautoscalers]
  verbs: [list, watch]
# Say before a run that a quota has no room for a replacement. Plans also work without this.
- apiGroups: [""]
  resources: [resourcequotas]
  verbs: [list, watch]
# Count the free devices. Without this, nodes whose pods have resource claims go one at a time.
- apiGroups: [resource.k8s.io]
  resources: [resourceslices, resourceclaims]
  verbs: [list, watch]
# See that the other control-plane nodes are alive before one goes down. Without this and node-leases-role.yaml, only their Nodes and
# static pods tell.
- apiGroups: [discovery.k8s.io]
  resources: [endpointslices]
  resourceNames: [kubernetes]
  verbs: [get]
# Read how many pods an owner of any other kind wants, as the disruption controller does. You can list the groups of your
# operators instead of "*".
- apiGroups: ["*"]
  resources: ["*/scale"]
  verbs: [get]
# Evict pods. There is no permission to delete them, so every PodDisruptionBudget and every admission webhook is respected.
# The controller checks this permission before it cordons a node.
- apiGroups: [""]
  resources: [pods/eviction]
  verbs: [create]
# Publish events.
- apiGroups: [events.k8s.io]
  resources: [events]
  # patch: only to renew Events such as WouldBlockDrain before they expire. Plans also work without it.
  verbs: [create, patch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: drainplan-controller
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: drainplan-controller
subjects:
- kind: ServiceAccount
  name: drainplan-controller
  namespace: drainplan-system
