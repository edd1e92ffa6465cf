# Permissions of people, as additions to the roles view, edit and admin of Kubernetes. DrainPlans belong to no namespace, so these
# apply only to people who have such a role in the whole cluster, by a ClusterRoleBinding.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: drainplan-view
  labels:
    # `edit` and `admin` include `view`.
    rbac.authorization.k8s.io/aggregate-to-view: "true"
rules:
- apiGroups: [drainplan.dev]
  resources: [drainplans]
  verbs: [get, list, watch]
# The Lease shows whether the controller runs, and with which limit.
- apiGroups: [coordination.k8s.io]
  resources: [leases]
  resourceNames: [drainplan-controller]
  verbs: [list]
---
# Anybody who may write a plan can drain any node.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: drainplan-admin
  labels:
    rbac.authorization.k8s.io/aggregate-to-admin: "true"
rules:
- apiGroups: [drainplan.dev]
  resources: [drainplans]
  verbs: [get, list, watch, create, update, patch, delete, deletecollection]
# `retry` and `create` check which nodes exist.
- apiGroups: [""]
  resources: [nodes]
  verbs: [list]
