# This plan drains a worker whose disk is failing, and keeps the node cordoned. See docs/reference/drainplan.md#standing-plans.
#   kubectl apply -f manifests/samples/failing-disk.yaml
#   kubectl drainplan status failing-disk
# The plan never ends, and acts at any time of the day. When you have repaired a node, run: kubectl uncordon NODE
apiVersion: drainplan.dev/v1alpha1
kind: DrainPlan
metadata:
  name: failing-disk
spec:
  nodes:
    selector:
      matchLabels:
        pool: workers
    # The plan takes a node that has had one of these signals for five minutes.
    when:
    # node-problem-detector sets these conditions.
    - condition: ReadonlyFilesystem
    - condition: XfsShutdown
    # Replace this key with the taint that your disk monitoring sets.
    - taint: example.com/disk-failing
    # The plan starts no node while more than 20% of the workers report one of these faults or are kept cordoned.
    maxSignalled: 20%
  repeat: WhenNeeded
  # One node may fail to drain. A second failed node ends the current run.
  maxFailedNodes: 1
  pods:
    # A pod with an emptyDir volume blocks its node. kubectl drainplan forecast -f FILE prints the rule that gives up its data, such as:
    # rules:
    # - {namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: kube-system}}, podSelector: {matchLabels: {k8s-app: metrics-server}}, allow: [EmptyDir]}
    # If one pod can never be evicted, the plan still evicts the other pods. The node then stays cordoned, and the plan
    # tries the last pod again every hour.
    whenBlocked: EvictOthers
  afterDrain:
    then: KeepCordoned
