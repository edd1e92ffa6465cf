# Fields: github.com/rook/rook, pkg/apis/ceph.rook.io/v1/types.go and pkg/operator/ceph/cluster/cephstatus.go
apiVersion: ceph.rook.io/v1
kind: CephCluster
metadata:
  name: healthy
  generation: 1
spec:
  cephVersion: {image: "quay.io/ceph/ceph:v19.2.3"}
  dataDirHostPath: /var/lib/rook
  mon: {count: 3}
  storage: {useAllNodes: true, useAllDevices: true}
status:
  phase: Ready
  state: Created
  observedGeneration: 1
  ceph:
    health: HEALTH_OK
    lastChecked: "2026-03-07T02:14:00Z"
---
apiVersion: ceph.rook.io/v1
kind: CephCluster
metadata:
  name: unhealthy-new
  generation: 1
spec:
  cephVersion: {image: "quay.io/ceph/ceph:v19.2.3"}
  dataDirHostPath: /var/lib/rook
  mon: {count: 3}
  storage: {useAllNodes: true, useAllDevices: true}
---
apiVersion: ceph.rook.io/v1
kind: CephCluster
metadata:
  name: unhealthy-starting
  generation: 1
spec:
  cephVersion: {image: "quay.io/ceph/ceph:v19.2.3"}
  dataDirHostPath: /var/lib/rook
  mon: {count: 3}
  storage: {useAllNodes: true, useAllDevices: true}
status:
  phase: Progressing
  state: Creating
---
# The phase stays Ready.
apiVersion: ceph.rook.io/v1
kind: CephCluster
metadata:
  name: unhealthy-degraded
  generation: 1
spec:
  cephVersion: {image: "quay.io/ceph/ceph:v19.2.3"}
  dataDirHostPath: /var/lib/rook
  mon: {count: 3}
  storage: {useAllNodes: true, useAllDevices: true}
status:
  phase: Ready
  state: Created
  observedGeneration: 1
  ceph:
    health: HEALTH_WARN
    lastChecked: "2026-03-07T02:14:00Z"
    details:
      OSD_DOWN: {severity: HEALTH_WARN, message: 1 osds down}
      PG_DEGRADED: {severity: HEALTH_WARN, message: 33 pgs degraded}
---
apiVersion: ceph.rook.io/v1
kind: CephCluster
metadata:
  name: unhealthy-noout
  generation: 1
spec:
  cephVersion: {image: "quay.io/ceph/ceph:v19.2.3"}
  dataDirHostPath: /var/lib/rook
  mon: {count: 3}
  storage: {useAllNodes: true, useAllDevices: true}
status:
  phase: Ready
  state: Created
  observedGeneration: 1
  ceph:
    health: HEALTH_WARN
    lastChecked: "2026-03-07T02:14:00Z"
    details:
      OSDMAP_FLAGS: {severity: HEALTH_WARN, message: noout flag(s) set}
---
apiVersion: ceph.rook.io/v1
kind: CephCluster
metadata:
  name: unhealthy-unreachable
  generation: 1
spec:
  cephVersion: {image: "quay.io/ceph/ceph:v19.2.3"}
  dataDirHostPath: /var/lib/rook
  mon: {count: 3}
  storage: {useAllNodes: true, useAllDevices: true}
status:
  phase: Ready
  state: Created
  observedGeneration: 1
  ceph:
    health: HEALTH_ERR
    lastChecked: "2026-03-07T02:14:00Z"
    details:
      error: {severity: Urgent, message: timed out}
