apiVersion: v1
items:
- apiVersion: policy/v1
  kind: PodDisruptionBudget
  metadata:
    annotations:
      drainplan.dev/change: "{\"spec\":{\"maxUnavailable\":1}}"
    name: cart
    namespace: shop
  spec:
    maxUnavailable: 0
    selector:
      matchLabels:
        app: cart
kind: List
