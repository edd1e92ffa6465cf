# Fields: github.com/longhorn/longhorn-manager, k8s/pkg/apis/longhorn/v1beta2/volume.go
apiVersion: longhorn.io/v1beta2
kind: Volume
metadata:
  name: healthy
  generation: 1
spec:
  size: "10737418240"
  numberOfReplicas: 3
  accessMode: rwo
  frontend: blockdev
  dataEngine: v1
  nodeID: worker-1
status:
  state: attached
  robustness: healthy
  currentNodeID: "worker-1"
  ownerID: worker-1
  actualSize: 734003200
---
apiVersion: longhorn.io/v1beta2
kind: Volume
metadata:
  name: healthy-detached
  generation: 1
spec:
  size: "10737418240"
  numberOfReplicas: 3
  accessMode: rwo
  frontend: blockdev
  dataEngine: v1
  nodeID: ""
status:
  state: detached
  robustness: unknown
  currentNodeID: ""
  ownerID: worker-1
  actualSize: 734003200
---
apiVersion: longhorn.io/v1beta2
kind: Volume
metadata:
  name: unhealthy-new
  generation: 1
spec:
  size: "10737418240"
  numberOfReplicas: 3
  accessMode: rwo
  frontend: blockdev
  dataEngine: v1
  nodeID: ""
---
apiVersion: longhorn.io/v1beta2
kind: Volume
metadata:
  name: unhealthy-attaching
  generation: 1
spec:
  size: "10737418240"
  numberOfReplicas: 3
  accessMode: rwo
  frontend: blockdev
  dataEngine: v1
  nodeID: worker-1
status:
  state: attaching
  robustness: unknown
  currentNodeID: ""
  ownerID: worker-1
  actualSize: 734003200
---
apiVersion: longhorn.io/v1beta2
kind: Volume
metadata:
  name: unhealthy-degraded
  generation: 1
spec:
  size: "10737418240"
  numberOfReplicas: 3
  accessMode: rwo
  frontend: blockdev
  dataEngine: v1
  nodeID: worker-1
status:
  state: attached
  robustness: degraded
  currentNodeID: "worker-1"
  ownerID: worker-1
  actualSize: 734003200
---
apiVersion: longhorn.io/v1beta2
kind: Volume
metadata:
  name: unhealthy-faulted
  generation: 1
spec:
  size: "10737418240"
  numberOfReplicas: 3
  accessMode: rwo
  frontend: blockdev
  dataEngine: v1
  nodeID: ""
status:
  state: detached
  robustness: faulted
  currentNodeID: ""
  ownerID: worker-1
  actualSize: 734003200
