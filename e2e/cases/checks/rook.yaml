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
---
# Rook's defaults give the CSI driver keys of the old type, because most kernels know no other.
apiVersion: ceph.rook.io/v1
kind: CephCluster
metadata:
  name: healthy-old-keys
  generation: 1
spec:
  cephVersion: {image: "quay.io/ceph/ceph:v19.2.6"}
status:
  phase: Ready
  ceph:
    health: HEALTH_WARN
    details:
      AUTH_INSECURE_CLIENT_KEY_TYPE: {severity: HEALTH_WARN, message: 4 clients have old keys}
      AUTH_INSECURE_KEYS_ALLOWED: {severity: HEALTH_WARN, message: old keys are allowed}
      AUTH_INSECURE_KEYS_CREATABLE: {severity: HEALTH_WARN, message: old keys can be created}
---
# Ceph lists a muted warning like any other.
apiVersion: ceph.rook.io/v1
kind: CephCluster
metadata:
  name: healthy-muted
  generation: 1
spec:
  cephVersion: {image: "quay.io/ceph/ceph:v19.2.6"}
  healthCheck:
    muteHealthWarning: {RECENT_CRASH: {policy: mute}}
status:
  phase: Ready
  ceph:
    health: HEALTH_WARN
    details:
      AUTH_INSECURE_KEYS_ALLOWED: {severity: HEALTH_WARN, message: old keys are allowed}
      RECENT_CRASH: {severity: HEALTH_WARN, message: 1 daemon has crashed}
---
# The warnings that pass hide no other warning.
apiVersion: ceph.rook.io/v1
kind: CephCluster
metadata:
  name: unhealthy-old-keys-and-down
  generation: 1
spec:
  cephVersion: {image: "quay.io/ceph/ceph:v19.2.6"}
  healthCheck:
    muteHealthWarning: {RECENT_CRASH: {policy: mute}, MON_DOWN: {policy: unmute}}
status:
  phase: Ready
  ceph:
    health: HEALTH_WARN
    details:
      AUTH_INSECURE_KEYS_ALLOWED: {severity: HEALTH_WARN, message: old keys are allowed}
      MON_DOWN: {severity: HEALTH_WARN, message: 1 of 3 monitors is down}
      RECENT_CRASH: {severity: HEALTH_WARN, message: 1 daemon has crashed}
---
# An error blocks, whatever its name.
apiVersion: ceph.rook.io/v1
kind: CephCluster
metadata:
  name: unhealthy-key-error
  generation: 1
spec:
  cephVersion: {image: "quay.io/ceph/ceph:v19.2.6"}
status:
  phase: Ready
  ceph:
    health: HEALTH_ERR
    details:
      AUTH_INSECURE_SERVICE_KEY_TYPE: {severity: HEALTH_ERR, message: 6 daemons have old keys}
