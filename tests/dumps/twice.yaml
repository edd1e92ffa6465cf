apiVersion: drainplan.dev/v1alpha1
kind: DrainPlan
metadata: {name: twice}
spec:
  nodes: {names: [n1]}
  pods:
    rules:
    - {podSelector: {matchLabels: {app: metrics}}, allow: [EmptyDir]}
    rules:
    - {podSelector: {matchLabels: {app: proxy}}, allow: [EmptyDir]}
