# Prometheus: no alert with the label severity="critical" is firing. Needs the controller's --prometheus-url.
# Silences of Alertmanager do not count; leave an alert out with alertname!~"First|Second". The check also passes if Prometheus
# has no alert rules. A rule with `for: 15m` fires too late for the next node: remove alertstate to block on pending alerts as well.
# Apply this file to see the result, which changes no node. Then copy `checks` into your own plan.
#   kubectl apply --server-side -f manifests/checks/alerts.yaml
#   kubectl drainplan status check-alerts
apiVersion: drainplan.dev/v1alpha1
kind: DrainPlan
metadata:
  name: check-alerts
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
  - name: alerts
    query: ALERTS{alertstate="firing", severity="critical"}
