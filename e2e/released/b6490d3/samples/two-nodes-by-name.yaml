# Drain two nodes in this order and uncordon them again, for example to rebalance pods or to try drainplan.
# A node that is not empty after five minutes is uncordoned, and the plan continues with the other one.
apiVersion: drainplan.dev/v1alpha1
kind: DrainPlan
metadata:
  name: two-nodes-by-name
spec:
  nodes:
    names: [node-a, node-b]
  timeouts:
    node: 5m
  onNodeTimeout: Uncordon
  afterDrain:
    waitFor: Nothing
    then: Uncordon
