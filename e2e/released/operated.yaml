# On the node operated. The budget keeps the first pod until somebody deletes the budget.
apiVersion: v1
kind: Pod
metadata: {namespace: default, name: operated, labels: {app: operated}}
spec: {nodeName: operated, containers: [{name: app, image: app}]}
---
apiVersion: v1
kind: Pod
metadata: {namespace: default, name: bystander}
spec: {nodeName: operated, containers: [{name: app, image: app}]}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {namespace: default, name: operated}
spec: {selector: {matchLabels: {app: operated}}, minAvailable: 1}
