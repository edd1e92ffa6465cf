# Pods and PDBs in the shape that the products of the ready checks give them. Each ready check must pass its preflight beside all of them.
# An object with NODE is created for each of three nodes. ROLE is `primary` on the first node, and `replica` on the others.
# The case adds the uids of the owners. Owners with the name `healthy` are in the other files of this folder.
#
# Rook: github.com/rook/rook, pkg/operator/ceph/cluster and pkg/operator/ceph/disruption
apiVersion: apps/v1
kind: Deployment
metadata:
  name: osd-NODE-0
  ownerReferences: [{apiVersion: ceph.rook.io/v1, kind: CephCluster, name: healthy, controller: true}]
spec:
  replicas: 1
  selector: {matchLabels: {app: rook-ceph-osd, osd: NODE-0}}
  strategy: {type: Recreate}
  template:
    metadata: {labels: {app: rook-ceph-osd, osd: NODE-0}}
    spec:
      containers: [{name: main, image: registry.example/app}]
      nodeSelector: {kubernetes.io/hostname: NODE}
      priorityClassName: system-node-critical
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: osd-NODE-1
  ownerReferences: [{apiVersion: ceph.rook.io/v1, kind: CephCluster, name: healthy, controller: true}]
spec:
  replicas: 1
  selector: {matchLabels: {app: rook-ceph-osd, osd: NODE-1}}
  strategy: {type: Recreate}
  template:
    metadata: {labels: {app: rook-ceph-osd, osd: NODE-1}}
    spec:
      containers: [{name: main, image: registry.example/app}]
      nodeSelector: {kubernetes.io/hostname: NODE}
      priorityClassName: system-node-critical
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: mon-NODE
  ownerReferences: [{apiVersion: ceph.rook.io/v1, kind: CephCluster, name: healthy, controller: true}]
spec:
  replicas: 1
  selector: {matchLabels: {app: rook-ceph-mon, mon: NODE}}
  strategy: {type: Recreate}
  template:
    metadata: {labels: {app: rook-ceph-mon, mon: NODE}}
    spec:
      containers: [{name: main, image: registry.example/app}]
      nodeSelector: {kubernetes.io/hostname: NODE}
      priorityClassName: system-node-critical
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: rook-ceph-operator}
spec:
  replicas: 1
  selector: {matchLabels: {app: rook-ceph-operator}}
  strategy: {type: Recreate}
  template:
    metadata: {labels: {app: rook-ceph-operator}}
    spec:
      containers: [{name: main, image: registry.example/app}]
      volumes: [{name: scratch, emptyDir: {}}]
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: rook-ceph-osd
  ownerReferences: [{apiVersion: ceph.rook.io/v1, kind: CephCluster, name: healthy, controller: true}]
spec: {maxUnavailable: 1, selector: {matchLabels: {app: rook-ceph-osd}}}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: rook-ceph-mon-pdb}
spec: {maxUnavailable: 1, selector: {matchLabels: {app: rook-ceph-mon}}}
---
# Longhorn: github.com/longhorn/longhorn-manager, controller/instance_manager_controller.go and controller/kubernetes_pdb_controller.go
apiVersion: longhorn.io/v1beta2
kind: InstanceManager
metadata: {name: instance-manager-NODE}
---
apiVersion: v1
kind: Pod
metadata:
  name: instance-manager-NODE
  labels: {longhorn.io/component: instance-manager, longhorn.io/node: NODE}
  ownerReferences: [{apiVersion: longhorn.io/v1beta2, kind: InstanceManager, name: instance-manager-NODE, controller: true}]
spec:
  nodeName: NODE
  containers: [{name: main, image: registry.example/app}]
  restartPolicy: Never
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: instance-manager-NODE}
spec: {minAvailable: 1, selector: {matchLabels: {longhorn.io/component: instance-manager, longhorn.io/node: NODE}}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: csi-attacher}
spec:
  replicas: 3
  selector: {matchLabels: {app: csi-attacher}}
  template:
    metadata: {labels: {app: csi-attacher}}
    spec:
      containers: [{name: main, image: registry.example/app}]
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: csi-attacher}
spec: {minAvailable: 1, selector: {matchLabels: {app: csi-attacher}}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: longhorn-ui}
spec:
  replicas: 2
  selector: {matchLabels: {app: longhorn-ui}}
  template:
    metadata: {labels: {app: longhorn-ui}}
    spec:
      containers: [{name: main, image: registry.example/app}]
      volumes: [{name: scratch, emptyDir: {}}]
---
# CloudNativePG: github.com/cloudnative-pg/cloudnative-pg, pkg/specs
apiVersion: v1
kind: PersistentVolume
metadata: {name: postgres-NODE}
spec:
  accessModes: [ReadWriteOnce]
  capacity: {storage: 1Gi}
  csi: {driver: disks.example.com, volumeHandle: postgres-NODE}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: postgres-NODE}
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
---
apiVersion: v1
kind: Pod
metadata:
  name: postgres-NODE
  labels: {cnpg.io/cluster: healthy, cnpg.io/instanceRole: ROLE}
  ownerReferences: [{apiVersion: postgresql.cnpg.io/v1, kind: Cluster, name: healthy, controller: true}]
spec:
  nodeName: NODE
  containers: [{name: main, image: registry.example/app}]
  volumes:
  - {name: data, persistentVolumeClaim: {claimName: postgres-NODE}}
  - {name: scratch-data, emptyDir: {}}
  - {name: shm, emptyDir: {medium: Memory}}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: postgres
  ownerReferences: [{apiVersion: postgresql.cnpg.io/v1, kind: Cluster, name: healthy, controller: true}]
spec: {minAvailable: 1, selector: {matchLabels: {cnpg.io/cluster: healthy, cnpg.io/instanceRole: replica}}}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: postgres-primary
  ownerReferences: [{apiVersion: postgresql.cnpg.io/v1, kind: Cluster, name: healthy, controller: true}]
spec: {minAvailable: 1, selector: {matchLabels: {cnpg.io/cluster: healthy, cnpg.io/instanceRole: primary}}}
---
# ECK: github.com/elastic/cloud-on-k8s, pkg/controller/elasticsearch/pdb and pkg/controller/elasticsearch/nodespec
apiVersion: v1
kind: PersistentVolume
metadata: {name: elasticsearch-NODE}
spec:
  accessModes: [ReadWriteOnce]
  capacity: {storage: 1Gi}
  csi: {driver: disks.example.com, volumeHandle: elasticsearch-NODE}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: elasticsearch
  ownerReferences: [{apiVersion: elasticsearch.k8s.elastic.co/v1, kind: Elasticsearch, name: healthy, controller: true}]
spec:
  replicas: 3
  selector: {matchLabels: {elasticsearch.k8s.elastic.co/cluster-name: healthy}}
  podManagementPolicy: Parallel
  updateStrategy: {type: OnDelete}
  volumeClaimTemplates:
  - metadata: {name: data}
    spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
  template:
    metadata: {labels: {elasticsearch.k8s.elastic.co/cluster-name: healthy}}
    spec:
      containers: [{name: main, image: registry.example/app}]
      volumes: [{name: scratch, emptyDir: {}}]
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: elasticsearch
  ownerReferences: [{apiVersion: elasticsearch.k8s.elastic.co/v1, kind: Elasticsearch, name: healthy, controller: true}]
spec: {minAvailable: 2, selector: {matchLabels: {elasticsearch.k8s.elastic.co/cluster-name: healthy}}}
---
# Strimzi: github.com/strimzi/strimzi-kafka-operator, PodDisruptionBudgetUtils.java and VolumeUtils.java
apiVersion: core.strimzi.io/v1
kind: StrimziPodSet
metadata: {name: brokers}
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: kafka-NODE}
spec:
  accessModes: [ReadWriteOnce]
  capacity: {storage: 1Gi}
  csi: {driver: disks.example.com, volumeHandle: kafka-NODE}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: kafka-NODE}
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
---
apiVersion: v1
kind: Pod
metadata:
  name: kafka-NODE
  labels: {strimzi.io/name: healthy-kafka}
  ownerReferences: [{apiVersion: core.strimzi.io/v1, kind: StrimziPodSet, name: brokers, controller: true}]
spec:
  nodeName: NODE
  containers: [{name: main, image: registry.example/app}]
  volumes:
  - {name: data, persistentVolumeClaim: {claimName: kafka-NODE}}
  - {name: strimzi-tmp, emptyDir: {medium: Memory}}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: kafka
  ownerReferences: [{apiVersion: kafka.strimzi.io/v1, kind: Kafka, name: healthy, controller: false}]
spec: {minAvailable: 2, selector: {matchLabels: {strimzi.io/name: healthy-kafka}}}
---
# Prometheus, as the Prometheus Operator runs it without `storage`
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: prometheus}
spec:
  replicas: 2
  selector: {matchLabels: {app: prometheus}}
  template:
    metadata: {labels: {app: prometheus}}
    spec:
      containers: [{name: main, image: registry.example/app}]
      volumes: [{name: scratch, emptyDir: {}}]
