# All permissions of a read-only controller in the whole cluster. They replace those of manifests/cluster-role.yaml, which has the
# reason for each.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: drainplan-controller
rules:
- apiGroups: [drainplan.dev]
  resources: [drainplans]
  verbs: [get, list, watch]
- apiGroups: [""]
  resources: [nodes, pods, namespaces, replicationcontrollers, persistentvolumes]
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
- apiGroups: [storage.k8s.io]
  resources: [volumeattachments]
  verbs: [get, list, watch]
- apiGroups: [admissionregistration.k8s.io]
  resources: [mutatingwebhookconfigurations, validatingwebhookconfigurations]
  verbs: [list, watch]
- apiGroups: [""]
  resources: [services]
  verbs: [get, list, watch]
- apiGroups: [autoscaling]
  resources: [horizontalpodautoscalers]
  verbs: [list, watch]
- apiGroups: [resource.k8s.io]
  resources: [resourceslices, resourceclaims]
  verbs: [list, watch]
- apiGroups: ["*"]
  resources: ["*/scale"]
  verbs: [get]
# The only writes, apart from the Lease in the controller's own namespace.
- apiGroups: [events.k8s.io]
  resources: [events]
  verbs: [create, patch]
