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
  # A pod with an emptyDir volume blocks its node. kubectl drainplan forecast -f FILE lists the data that the next line deletes.
  # pods: {emptyDir: Evict}
  timeouts:
    node: 15m
    maintenance: 2h
  afterDrain:
    waitFor: Release
    then: Uncordon
