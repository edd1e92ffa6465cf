# The source of the inhibit rule in alertmanager.yaml. Add that configuration first, so that this alert itself reaches nobody.
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: drainplan-node-in-progress
  namespace: drainplan-system
spec:
  groups:
  - name: drainplan-node-in-progress
    rules:
    - alert: DrainplanNodeInProgress
      # Five minutes cover a change of the leader, and alerts that end a little after the maintenance.
      expr: max by (node) (max_over_time(drainplan_node_cordoned{reason="InProgress"}[5m])) > 0
      labels: {severity: none}
      annotations:
        summary: drainplan drains or maintains node {{ $labels.node }}
