# The tenants of `make bench NAME=restarts`. No PDB allows an eviction, and only the namespace `mail` refuses restarts.
{apiVersion: v1, kind: Namespace, metadata: {name: shop, labels: {drainplan.dev/allow-delete: "true"}}}
---
{apiVersion: v1, kind: Namespace, metadata: {name: mail}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: cart, namespace: shop}
spec:
  replicas: 1
  selector: {matchLabels: {app: cart}}
  template:
    metadata: {labels: {app: cart}}
    spec:
      containers:
      - name: main
        image: busybox:1.37
        command: [sh, -c, 'trap "exit 0" TERM; httpd -p 8080 -h /etc; sleep inf & wait']
        readinessProbe: {tcpSocket: {port: 8080}, initialDelaySeconds: 3, periodSeconds: 1, timeoutSeconds: 5}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: cart, namespace: shop}
spec: {minAvailable: 1, selector: {matchLabels: {app: cart}}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: api, namespace: shop}
spec:
  replicas: 3
  selector: {matchLabels: {app: api}}
  template:
    metadata: {labels: {app: api}}
    spec:
      containers:
      - name: main
        image: busybox:1.37
        command: [sh, -c, 'trap "exit 0" TERM; httpd -p 8080 -h /etc; sleep inf & wait']
        readinessProbe: {tcpSocket: {port: 8080}, initialDelaySeconds: 3, periodSeconds: 1, timeoutSeconds: 5}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: api, namespace: shop}
spec: {maxUnavailable: 0, selector: {matchLabels: {app: api}}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: ledger, namespace: shop}
spec:
  replicas: 1
  strategy: {type: Recreate}
  selector: {matchLabels: {app: ledger}}
  template:
    metadata: {labels: {app: ledger}}
    spec:
      containers:
      - name: main
        image: busybox:1.37
        command: [sh, -c, 'trap "exit 0" TERM; httpd -p 8080 -h /etc; sleep inf & wait']
        readinessProbe: {tcpSocket: {port: 8080}, initialDelaySeconds: 3, periodSeconds: 1, timeoutSeconds: 5}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: ledger, namespace: shop}
spec: {maxUnavailable: 0, selector: {matchLabels: {app: ledger}}}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: queue, namespace: mail}
spec:
  replicas: 1
  selector: {matchLabels: {app: queue}}
  template:
    metadata: {labels: {app: queue}}
    spec:
      containers:
      - name: main
        image: busybox:1.37
        command: [sh, -c, 'trap "exit 0" TERM; httpd -p 8080 -h /etc; sleep inf & wait']
        readinessProbe: {tcpSocket: {port: 8080}, initialDelaySeconds: 3, periodSeconds: 1, timeoutSeconds: 5}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: queue, namespace: mail}
spec: {minAvailable: 1, selector: {matchLabels: {app: queue}}}
---
# Each member has a Service with a fixed address, because the cluster has no DNS. etcd.rs creates these Services, and the volumes.
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: etcd, namespace: shop}
spec:
  replicas: 3
  podManagementPolicy: Parallel
  selector: {matchLabels: {app: etcd}}
  template:
    metadata: {labels: {app: etcd}}
    spec:
      topologySpreadConstraints:
      - {maxSkew: 1, topologyKey: kubernetes.io/hostname, whenUnsatisfiable: ScheduleAnyway, labelSelector: {matchLabels: {app: etcd}}}
      containers:
      - name: main
        image: testbed.invalid/etcd:1
        env:
        - {name: INDEX, valueFrom: {fieldRef: {fieldPath: "metadata.labels['apps.kubernetes.io/pod-index']"}}}
        command:
        - etcd
        - --name=etcd-$(INDEX)
        - --data-dir=/data/etcd
        - --listen-client-urls=http://0.0.0.0:2379
        - --listen-peer-urls=http://0.0.0.0:2380
        - --advertise-client-urls=http://10.96.0.10$(INDEX):2379
        - --initial-advertise-peer-urls=http://10.96.0.10$(INDEX):2380
        - --initial-cluster=etcd-0=http://10.96.0.100:2380,etcd-1=http://10.96.0.101:2380,etcd-2=http://10.96.0.102:2380
        readinessProbe: {httpGet: {port: 2379, path: /readyz}, periodSeconds: 1, timeoutSeconds: 5, failureThreshold: 10}
        volumeMounts: [{name: data, mountPath: /data}]
      # The variables of the Services would begin with ETCD_, and etcd reads those.
      enableServiceLinks: false
  volumeClaimTemplates:
  - metadata: {name: data}
    spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: etcd, namespace: shop}
spec: {minAvailable: 100%, selector: {matchLabels: {app: etcd}}}
---
apiVersion: v1
kind: Service
metadata: {name: etcd, namespace: shop}
spec: {clusterIP: 10.96.0.99, selector: {app: etcd}, ports: [{port: 2379}]}
