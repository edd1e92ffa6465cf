# Drain all workers, one after the other, and leave them cordoned for a kernel patch.
#   kubectl apply -f manifests/samples/kernel-patch.yaml
#   kubectl get drainplan kernel-patch --watch
# After the patch of a node: kubectl uncordon NODE
apiVersion: drainplan.dev/v1alpha1
kind: DrainPlan
metadata:
  name: kernel-patch
spec:
  nodes:
    selector:
      matchLabels:
        pool: workers
  timeouts:
    node: 15m
  afterDrain:
    waitFor: Nothing
    then: KeepCordoned
