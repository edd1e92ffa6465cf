# Workloads for six nodes, shaped like the usual add-ons: GitOps, monitoring, a secret store, a service mesh and a metrics server.
# Two thirds of the pods have an emptyDir volume, and each node has one of them.
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: gitops-controller}
spec:
  replicas: 1
  serviceName: gitops-controller
  podManagementPolicy: Parallel
  selector: {matchLabels: {app: gitops-controller}}
  template:
    metadata: {labels: {app: gitops-controller}}
    spec:
      containers: [{name: main, image: example.invalid/gitops-controller}]
      volumes: [{name: home, emptyDir: {}}]
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: gitops-repositories}
spec:
  replicas: 1
  selector: {matchLabels: {app: gitops-repositories}}
  template:
    metadata: {labels: {app: gitops-repositories}}
    spec:
      containers: [{name: main, image: example.invalid/gitops-repositories}]
      volumes: [{name: tmp, emptyDir: {}}, {name: plugins, emptyDir: {}}]
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: gitops-cache}
spec:
  replicas: 1
  selector: {matchLabels: {app: gitops-cache}}
  template:
    metadata: {labels: {app: gitops-cache}}
    spec:
      containers: [{name: main, image: example.invalid/gitops-cache}]
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: monitoring}
spec:
  replicas: 2
  serviceName: monitoring
  podManagementPolicy: Parallel
  selector: {matchLabels: {app: monitoring}}
  template:
    metadata: {labels: {app: monitoring}}
    spec:
      containers: [{name: main, image: example.invalid/monitoring}]
      volumes: [{name: config, emptyDir: {medium: Memory}}, {name: data, emptyDir: {}}]
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: monitoring}
spec: {minAvailable: 1, selector: {matchLabels: {app: monitoring}}}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: alerts}
spec:
  replicas: 3
  serviceName: alerts
  podManagementPolicy: Parallel
  selector: {matchLabels: {app: alerts}}
  template:
    metadata: {labels: {app: alerts}}
    spec:
      containers: [{name: main, image: example.invalid/alerts}]
      volumes: [{name: config, emptyDir: {medium: Memory}}, {name: data, emptyDir: {}}]
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: alerts}
spec: {maxUnavailable: 1, selector: {matchLabels: {app: alerts}}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: operators}
spec:
  replicas: 3
  selector: {matchLabels: {app: operators}}
  template:
    metadata: {labels: {app: operators}}
    spec:
      containers: [{name: main, image: example.invalid/operators}]
---
apiVersion: apps/v1
kind: DaemonSet
metadata: {name: node-metrics}
spec:
  selector: {matchLabels: {app: node-metrics}}
  template:
    metadata: {labels: {app: node-metrics}}
    spec:
      containers: [{name: main, image: example.invalid/node-metrics}]
      tolerations: [{operator: Exists}]
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: secrets}
spec:
  replicas: 3
  serviceName: secrets
  podManagementPolicy: Parallel
  selector: {matchLabels: {app: secrets}}
  template:
    metadata: {labels: {app: secrets}}
    spec:
      containers: [{name: main, image: example.invalid/secrets}]
      volumes: [{name: home, emptyDir: {}}]
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: secrets}}}]
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: secrets}
spec: {maxUnavailable: 1, selector: {matchLabels: {app: secrets}}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: mesh}
spec:
  replicas: 2
  selector: {matchLabels: {app: mesh}}
  template:
    metadata: {labels: {app: mesh}}
    spec:
      containers: [{name: main, image: example.invalid/mesh}]
      volumes: [{name: certificates, emptyDir: {}}]
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: mesh}
spec: {minAvailable: 1, selector: {matchLabels: {app: mesh}}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: metrics-server}
spec:
  replicas: 1
  selector: {matchLabels: {app: metrics-server}}
  template:
    metadata: {labels: {app: metrics-server}}
    spec:
      containers: [{name: main, image: example.invalid/metrics-server}]
      volumes: [{name: tmp, emptyDir: {}}]
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: shop}
spec:
  replicas: 6
  selector: {matchLabels: {app: shop}}
  template:
    metadata: {labels: {app: shop}}
    spec:
      containers: [{name: main, image: example.invalid/shop}]
      volumes: [{name: envoy, emptyDir: {medium: Memory}}]
      topologySpreadConstraints:
      - {maxSkew: 1, topologyKey: kubernetes.io/hostname, whenUnsatisfiable: DoNotSchedule, nodeTaintsPolicy: Honor, labelSelector: {matchLabels: {app: shop}}}
