# This plan shows in minutes what would delay a night of maintenance. It really drains each worker, and then uncordons the node at once.
# The plan does not touch a node with a pod that cannot be evicted. When only these blocked nodes are left, they all fail after
# 15 seconds (timeouts.idle), and the status of the plan says what to change.
#   kubectl apply -f manifests/samples/rehearsal.yaml
#   kubectl describe drainplan rehearsal
apiVersion: drainplan.dev/v1alpha1
kind: DrainPlan
metadata:
  name: rehearsal
spec:
  nodes:
    selector:
      matchLabels:
        pool: workers
  # One node may fail to drain. A second failed node ends the plan.
  maxFailedNodes: 1
  pods:
    # With Refuse, the default, a pod with an emptyDir volume blocks its node. Evict evicts the pod, which deletes the data in the volume.
    emptyDir: Refuse
    # Replicas without a PDB leave one after the other.
    unbudgeted: OneAtATime
  timeouts:
    idle: 15s
  afterDrain:
    waitFor: Nothing
    then: Uncordon
