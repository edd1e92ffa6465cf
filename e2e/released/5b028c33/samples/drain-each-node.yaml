# This plan drains each worker, and then uncordons the node at once. That shows in minutes what would delay a night of maintenance.
# The plan does not touch a node with a pod that cannot be evicted. When only these blocked nodes are left, they all fail after
# 15 seconds (timeouts.idle), and the status of the plan says what to change.
#   kubectl apply -f manifests/samples/drain-each-node.yaml
#   kubectl describe drainplan drain-each-node
apiVersion: drainplan.dev/v1alpha1
kind: DrainPlan
metadata:
  name: drain-each-node
spec:
  nodes:
    selector:
      matchLabels:
        pool: workers
  # One node may fail to drain. A second failed node ends the plan.
  maxFailedNodes: 1
  # A pod with an emptyDir volume blocks its node. kubectl drainplan forecast -f FILE lists the data that the next line deletes.
  # pods: {emptyDir: Evict}
  timeouts:
    idle: 15s
  afterDrain:
    then: Uncordon
