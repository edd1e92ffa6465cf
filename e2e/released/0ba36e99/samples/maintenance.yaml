# This plan drains one worker at a time, and waits until you release the node. A script can run your command for each drained node,
# and release the node afterwards:
#   kubectl apply -f manifests/samples/maintenance.yaml
#   manifests/samples/maintenance.sh maintenance ./work-on-node
# Or find the drained node, do your work, and release the node by hand:
#   kubectl get nodes --selector drainplan.dev/state=drained
#   kubectl annotate node NODE drainplan.dev/release=maintenance
apiVersion: drainplan.dev/v1alpha1
kind: DrainPlan
metadata:
  name: maintenance
spec:
  nodes:
    selector:
      matchLabels:
        pool: workers
  # One node may fail to drain. A second failed node ends the plan. A failed maintenance always stops the plan.
  maxFailedNodes: 1
  pods:
    # With Refuse, the default, a pod with an emptyDir volume blocks its node. Evict evicts the pod, which deletes the data in the volume.
    emptyDir: Refuse
    # Replicas without a PDB leave one after the other.
    unbudgeted: OneAtATime
  timeouts:
    node: 15m
    maintenance: 2h
  afterDrain:
    waitFor: Release
    then: Uncordon
