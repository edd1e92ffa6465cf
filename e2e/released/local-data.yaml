# On the node host-path.
apiVersion: apps/v1
kind: Deployment
metadata: {namespace: shop, name: database}
spec:
  replicas: 1
  selector: {matchLabels: {app: database}}
  template:
    metadata:
      labels: {app: database}
    spec:
      nodeSelector: {database: "true"}
      containers: [{name: app, image: app, volumeMounts: [{name: data, mountPath: /data}]}]
      volumes: [{name: data, hostPath: {path: /srv/database}}]
---
apiVersion: v1
kind: Pod
metadata: {namespace: shop, name: backup, labels: {app: backup}}
spec: {nodeName: host-path, restartPolicy: Never, containers: [{name: app, image: app}]}
---
# On each node of the plan `scratch`, this Deployment has one pod. Another pod has no controller.
apiVersion: apps/v1
kind: Deployment
metadata: {namespace: shop, name: cache}
spec:
  replicas: 2
  selector: {matchLabels: {app: cache}}
  template:
    metadata:
      labels: {app: cache}
    spec:
      nodeSelector: {cache: "true"}
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
          - {topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: cache}}}
      containers: [{name: app, image: app, volumeMounts: [{name: data, mountPath: /data}]}]
      volumes: [{name: data, emptyDir: {}}]
---
apiVersion: v1
kind: Pod
metadata: {namespace: shop, name: shell, labels: {app: shell}}
spec: {nodeName: scratch, containers: [{name: app, image: app}]}
---
apiVersion: v1
kind: Pod
metadata: {namespace: shop, name: shell-2, labels: {app: shell}}
spec: {nodeName: scratch-2, containers: [{name: app, image: app}]}
