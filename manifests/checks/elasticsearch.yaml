# Elastic Cloud on Kubernetes (ECK): all shards of each Elasticsearch cluster are assigned, and the operator is not changing the cluster.
# An index without replicas is green, too, although it is unavailable while its node is down. A cluster of one node stays yellow
# if an index wants replicas: leave it out with `objects.selector`. If the operator is down, the last health stays in the object.
# Apply this file to see the result, which changes no node. Then copy `checks` into your own plan.
#   kubectl apply --server-side -f manifests/checks/elasticsearch.yaml
#   kubectl drainplan status check-elasticsearch
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: drainplan-checks-elasticsearch
  labels:
    drainplan.dev/aggregate-to-checks: "true"
rules:
- apiGroups: [elasticsearch.k8s.elastic.co]
  resources: [elasticsearches]
  verbs: [list]
---
apiVersion: drainplan.dev/v1alpha1
kind: DrainPlan
metadata:
  name: check-elasticsearch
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
  - name: elasticsearch
    objects: {apiVersion: elasticsearch.k8s.elastic.co/v1, kind: Elasticsearch}
    expression: >-
      object.?status.?health.orValue('') == 'green'
      && object.?status.?phase.orValue('') == 'Ready'
