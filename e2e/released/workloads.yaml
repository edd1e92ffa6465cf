# On the node mid-drain. New pods are not Ready until their annotation is removed.
apiVersion: apps/v1
kind: Deployment
metadata: {namespace: default, name: web}
spec:
  replicas: 2
  selector: {matchLabels: {app: web}}
  template:
    metadata:
      labels: {app: web}
      annotations: {sim.drainplan.dev/ready: never}
    spec:
      nodeSelector: {web: "true"}
      containers: [{name: app, image: app}]
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {namespace: default, name: web}
spec:
  selector: {matchLabels: {app: web}}
  maxUnavailable: 1
---
# On the node surge.
apiVersion: apps/v1
kind: Deployment
metadata: {namespace: default, name: single}
spec:
  replicas: 1
  selector: {matchLabels: {app: single}}
  template:
    metadata:
      labels: {app: single}
      annotations: {sim.drainplan.dev/ready: never}
    spec:
      nodeSelector: {single: "true"}
      containers: [{name: app, image: app}]
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {namespace: default, name: single}
spec:
  selector: {matchLabels: {app: single}}
  minAvailable: 1
---
# On the node late-drain.
apiVersion: v1
kind: Pod
metadata: {namespace: default, name: batch}
spec:
  restartPolicy: Never
  nodeSelector: {batch: "true"}
  containers: [{name: app, image: app}]
---
# For doctor --fix.
apiVersion: apps/v1
kind: Deployment
metadata: {namespace: shop, name: cart}
spec:
  replicas: 2
  selector: {matchLabels: {app: cart}}
  template:
    metadata:
      labels: {app: cart}
    spec:
      nodeSelector: {cart: "true"}
      containers: [{name: app, image: app}]
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {namespace: shop, name: cart}
spec:
  selector: {matchLabels: {app: cart}}
  maxUnavailable: 0
