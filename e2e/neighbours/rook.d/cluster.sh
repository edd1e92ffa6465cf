# shellcheck shell=bash
# Functions that print the objects of a Rook cluster on three hosts, and of an application that uses it.

# Prints what a user of Rook writes.
ceph_cluster() {
    cat <<YAML
apiVersion: v1
kind: Namespace
metadata: {name: rook-ceph}
---
apiVersion: ceph.rook.io/v1
kind: CephCluster
metadata: {name: rook-ceph, namespace: rook-ceph}
spec:
  mon: {count: 3}
  disruptionManagement: {managePodBudgets: true}
---
apiVersion: ceph.rook.io/v1
kind: CephBlockPool
metadata: {name: disks, namespace: rook-ceph}
spec: {failureDomain: host, replicated: {size: 3}}
YAML
}

# daemon OWNER TYPE ID LABELS POD_FIELDS: prints the Deployment of one daemon.
daemon() {
    local labels="{app: rook-ceph-$2, rook_cluster: rook-ceph, $4}"
    cat <<YAML
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: rook-ceph-$2${3:+-$3}, namespace: rook-ceph, labels: $labels, ownerReferences: [$1]}
spec:
  strategy: {type: Recreate}
  selector: {matchLabels: $labels}
  template:
    metadata:
      labels: $labels
      annotations: {sim.drainplan.dev/ready-after: 2s, sim.drainplan.dev/terminate-after: 1s}
    spec: {containers: [{name: $2, image: registry.example/ceph}], $5}
YAML
}

# ceph_daemons UID: prints the operator's Deployment, and what its other controllers create for the CephCluster with this UID.
ceph_daemons() {
    local owner="{apiVersion: ceph.rook.io/v1, kind: CephCluster, name: rook-ceph, uid: $1, controller: true, blockOwnerDeletion: true}"
    local scratch='volumes: [{name: scratch, emptyDir: {}}]' critical='priorityClassName: system-node-critical'
    local letters=(a b c) index host pinned id type
    for index in 0 1 2; do
        host=host-$((index + 1))
        pinned="nodeSelector: {kubernetes.io/hostname: $host}, volumes: [{name: data, hostPath: {path: /var/lib/rook}}]"
        for id in "$index" $((index + 3)); do
            daemon "$owner" osd "$id" "osd: '$id', ceph-osd-id: '$id', portable: 'false', failure-domain: $host,
                topology-location-host: $host, topology-location-root: default" "$pinned, $critical"
        done
        daemon "$owner" mon "${letters[index]}" "mon: ${letters[index]}" "$pinned, $critical"
        for type in crashcollector exporter; do daemon "$owner" "$type" "$host" "node_name: $host" "$pinned"; done
    done
    for id in a b; do daemon "$owner" mgr "$id" "mgr: $id" "$scratch, priorityClassName: system-cluster-critical"; done
    daemon '' operator '' '' "$scratch"
    # Rook gives these two budgets no owner.
    for type in mon mgr; do
        cat <<YAML
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: rook-ceph-$type-pdb, namespace: rook-ceph}
spec: {maxUnavailable: 1, selector: {matchLabels: {app: rook-ceph-$type}}}
YAML
    done
}

# shop HOST: prints a workload with a volume from Ceph. Its pod prefers this host, and needs longer to end than an OSD.
shop() {
    cat <<YAML
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: shop-$1}
spec:
  accessModes: [ReadWriteOnce]
  capacity: {storage: 1Gi}
  csi: {driver: rook-ceph.rbd.csi.ceph.com, volumeHandle: shop-$1}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: shop-$1, namespace: default}
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}, volumeName: shop-$1}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: shop-$1, namespace: default}
spec:
  selector: {matchLabels: {app: shop, home: $1}}
  template:
    metadata:
      labels: {app: shop, home: $1}
      annotations: {sim.drainplan.dev/terminate-after: 4s}
    spec:
      affinity:
        nodeAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - {weight: 100, preference: {matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [$1]}]}}
      containers: [{name: shop, image: registry.example/shop}]
      volumes: [{name: data, persistentVolumeClaim: {claimName: shop-$1}}]
YAML
}
