# Fields: github.com/cloudnative-pg/cloudnative-pg, api/v1/cluster_types.go and pkg/reconciler/hibernation/status.go
apiVersion: postgresql.cnpg.io/v1
kind: Cluster
metadata:
  name: healthy
  generation: 1
spec:
  instances: 3
  storage: {size: 10Gi}
status:
  phase: Cluster in healthy state
  instances: 3
  readyInstances: 3
  currentPrimary: healthy-1
  targetPrimary: healthy-1
  conditions:
  - {type: Ready, status: "True", reason: ClusterIsReady, message: "", lastTransitionTime: "2026-03-07T02:14:00Z"}
---
# readyInstances is left out when it is 0.
apiVersion: postgresql.cnpg.io/v1
kind: Cluster
metadata:
  name: healthy-hibernated
  generation: 1
  annotations: {cnpg.io/hibernation: "on"}
spec:
  instances: 3
  storage: {size: 10Gi}
status:
  phase: Cluster in healthy state
  instances: 3
  currentPrimary: healthy-hibernated-1
  targetPrimary: healthy-hibernated-1
  conditions:
  - {type: Ready, status: "True", reason: ClusterIsReady, message: "", lastTransitionTime: "2026-03-07T02:14:00Z"}
  - {type: cnpg.io/hibernation, status: "True", reason: Hibernated, message: "", lastTransitionTime: "2026-03-07T02:14:00Z"}
---
apiVersion: postgresql.cnpg.io/v1
kind: Cluster
metadata:
  name: unhealthy-new
  generation: 1
spec:
  instances: 3
  storage: {size: 10Gi}
---
# The phase has not followed yet.
apiVersion: postgresql.cnpg.io/v1
kind: Cluster
metadata:
  name: unhealthy-replica-missing
  generation: 1
spec:
  instances: 3
  storage: {size: 10Gi}
status:
  phase: Cluster in healthy state
  instances: 3
  readyInstances: 2
  currentPrimary: unhealthy-replica-missing-1
  targetPrimary: unhealthy-replica-missing-1
  conditions:
  - {type: Ready, status: "True", reason: ClusterIsReady, message: "", lastTransitionTime: "2026-03-07T02:14:00Z"}
---
apiVersion: postgresql.cnpg.io/v1
kind: Cluster
metadata:
  name: unhealthy-switchover
  generation: 1
spec:
  instances: 3
  storage: {size: 10Gi}
status:
  phase: Switchover in progress
  instances: 3
  readyInstances: 3
  currentPrimary: unhealthy-switchover-1
  targetPrimary: unhealthy-switchover-2
  conditions:
  - {type: Ready, status: "False", reason: ClusterIsNotReady, message: "", lastTransitionTime: "2026-03-07T02:14:00Z"}
---
apiVersion: postgresql.cnpg.io/v1
kind: Cluster
metadata:
  name: unhealthy-not-hibernated
  generation: 1
  annotations: {cnpg.io/hibernation: "on"}
spec:
  instances: 3
  storage: {size: 10Gi}
status:
  phase: Waiting for the instances to become active
  instances: 3
  currentPrimary: unhealthy-not-hibernated-1
  targetPrimary: unhealthy-not-hibernated-1
  conditions:
  - {type: Ready, status: "False", reason: ClusterIsNotReady, message: "", lastTransitionTime: "2026-03-07T02:14:00Z"}
  - {type: cnpg.io/hibernation, status: "False", reason: WaitingForHealthy, message: "", lastTransitionTime: "2026-03-07T02:14:00Z"}
