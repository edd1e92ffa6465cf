# Drain a worker whose disk is failing, and keep it cordoned. See docs/standing-plans.md.
#   kubectl apply -f manifests/samples/failing-disk.yaml
#   kubectl drainplan status failing-disk
# The plan stays, and acts at any time of the day. After the repair of a node: kubectl uncordon NODE
apiVersion: drainplan.dev/v1alpha1
kind: DrainPlan
metadata:
  name: failing-disk
spec:
  nodes:
    selector:
      matchLabels:
        pool: workers
    # One of these must hold for five minutes.
    when:
    # node-problem-detector sets this condition.
    - condition: ReadonlyFilesystem
    # Write the taint that your monitoring of disks sets.
    - taint: example.com/disk-failing
    # While more nodes have a signal or are kept cordoned, the plan starts no node.
    maxSignalled: 20%
  repeat: WhenNeeded
  # A second node that cannot be drained ends the run.
  maxFailedNodes: 1
  pods:
    # Refuse, the default, leaves a node alone while one of its pods has an emptyDir volume. Evict deletes the data in such volumes.
    emptyDir: Evict
    # A pod that can never be evicted does not keep the others on the failing disk. Its node fails, and stays cordoned too.
    whenBlocked: EvictOthers
  afterDrain:
    then: KeepCordoned
