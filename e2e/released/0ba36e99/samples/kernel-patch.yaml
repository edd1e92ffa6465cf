# This plan drains all workers, one after the other, and keeps them cordoned for a kernel patch.
#   kubectl apply -f manifests/samples/kernel-patch.yaml
#   kubectl get drainplan kernel-patch --watch
# When you have patched a node, run: kubectl uncordon NODE
# Until then the node counts toward the controller's --max-cordoned-nodes. At that limit the plan waits for you to uncordon a node,
# and after 15 minutes (timeouts.idle) the remaining nodes fail. To let the plan wait for your work on each node, use maintenance.yaml.
apiVersion: drainplan.dev/v1alpha1
kind: DrainPlan
metadata:
  name: kernel-patch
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
    node: 15m
  afterDrain:
    waitFor: Nothing
    then: KeepCordoned
