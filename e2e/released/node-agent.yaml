# On the nodes of the plan `replaced`. New pods are not Ready until their annotation is removed.
apiVersion: apps/v1
kind: DaemonSet
metadata: {namespace: shop, name: agent}
spec:
  selector: {matchLabels: {app: agent}}
  updateStrategy: {type: OnDelete}
  template:
    metadata:
      labels: {app: agent}
      annotations: {sim.drainplan.dev/ready: never}
    spec:
      nodeSelector: {karpenter.sh/nodepool: default}
      tolerations: [{operator: Exists}]
      containers: [{name: app, image: app}]
