# This plan drains node-a and then node-b, and uncordons each node again. Use it to rebalance pods, or to try drainplan.
# If node-a is not empty after five minutes, the node fails and is uncordoned, and the plan continues with node-b.
apiVersion: drainplan.dev/v1alpha1
kind: DrainPlan
metadata:
  name: two-nodes-by-name
spec:
  nodes:
    names: [node-a, node-b]
  # One node may fail to drain. A second failed node ends the plan.
  maxFailedNodes: 1
  pods:
    # With Refuse, the default, a pod with an emptyDir volume blocks its node. Evict evicts the pod, which deletes the data in the volume.
    emptyDir: Refuse
    # Replicas without a PDB leave one after the other.
    unbudgeted: OneAtATime
  timeouts:
    node: 5m
  onNodeTimeout: Uncordon
  afterDrain:
    waitFor: Nothing
    then: Uncordon
