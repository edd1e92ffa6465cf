# Merge the route, the receiver `drainplan-nobody` and the inhibit rule into the configuration of your Alertmanager.
route:
  receiver: default
  routes:
  # Put this route before your own.
  - matchers: [alertname = DrainplanNodeInProgress]
    receiver: drainplan-nobody
receivers:
- name: default
- name: drainplan-nobody
inhibit_rules:
- source_matchers: [alertname = DrainplanNodeInProgress]
  target_matchers: [alertname !~ Drainplan.*]
  equal: [node]
