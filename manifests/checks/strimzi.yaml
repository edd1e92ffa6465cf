# Strimzi: the operator has applied the latest spec of each Kafka cluster, and no partition lacks an in-sync replica.
# Use both checks: the Kafka object says nothing about partitions. The second check needs the controller's --prometheus-url, and the
# brokers' metrics with the names of Strimzi's examples. A cluster whose reconciliation is paused blocks.
# Apply this file to see the result, which changes no node. Then copy `checks` into your own plan.
#   kubectl apply --server-side -f manifests/checks/strimzi.yaml
#   kubectl drainplan status check-strimzi
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: drainplan-checks-strimzi
  labels:
    drainplan.dev/aggregate-to-checks: "true"
rules:
- apiGroups: [kafka.strimzi.io]
  resources: [kafkas]
  verbs: [list]
---
apiVersion: drainplan.dev/v1alpha1
kind: DrainPlan
metadata:
  name: check-strimzi
spec:
  preflightOnly: true
  nodes:
    selector:
      matchLabels:
        kubernetes.io/os: linux
  # A pod with an emptyDir volume blocks its node. kubectl drainplan forecast -f FILE prints the rule that gives up its data, such as:
  # pods:
  #   rules:
  #   - {namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: kube-system}}, podSelector: {matchLabels: {k8s-app: metrics-server}}, allow: [EmptyDir]}
  afterDrain:
    then: Uncordon
  checks:
  - name: kafka
    # Before Strimzi 0.49 write kafka.strimzi.io/v1beta2.
    objects: {apiVersion: kafka.strimzi.io/v1, kind: Kafka}
    # The condition Ready counts only if it describes the present generation.
    expression: >-
      object.?status.?observedGeneration.orValue(0) == object.metadata.generation
      && object.?status.?conditions.orValue([]).exists(c, c.type == 'Ready' && c.status == 'True')
    # The operator looks at an unchanged cluster only every 2 minutes.
    for: 5m
  - name: kafka-in-sync
    query: kafka_server_replicamanager_underreplicatedpartitions > 0
