# Move everything off two nodes, in this order, and put them back into service: a way to rebalance or to try a plan.
# A node that is not empty after five minutes is given back; if one fails, the other is still tried.
apiVersion: drainplan.dev/v1alpha1
kind: DrainPlan
metadata:
  name: two-nodes-by-name
spec:
  nodes:
    names: [node-a, node-b]
  timeouts:
    node: 5m
  onNodeTimeout: Return
  handOff:
    until: Drained
    then: Uncordon
