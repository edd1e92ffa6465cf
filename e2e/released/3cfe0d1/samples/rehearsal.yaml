# Find out in minutes what would hold up a night of maintenance: every worker is emptied and put back into service at once.
# Nodes with a pod that can never go are not touched. When they are all that is left they fail after the 15 seconds below, and
# the report says what to change.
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
    node: 15s
  handOff:
    until: Drained
    then: Uncordon
