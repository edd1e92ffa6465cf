# Find out in minutes what would delay a night of maintenance: drain each worker, and uncordon it at once.
# Nodes with a pod that cannot be evicted are not touched. When no other nodes are left, they fail after the 15 seconds below, and the
# status says what to change.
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
  timeouts:
    idle: 15s
  afterDrain:
    waitFor: Nothing
    then: Uncordon
