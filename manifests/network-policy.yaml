# Only Prometheus may connect to port 8080 (/livez, /readyz and /metrics, without authentication): from the namespace
# `monitoring`, or from a namespace with the label `metrics: enabled`. The kubelet's probes are always allowed, because no
# NetworkPolicy applies between a pod and its own node. Outgoing traffic is not restricted, because the address of the API server
# differs between clusters. So the controller can also query Prometheus for the checks of a plan.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: drainplan-controller
  namespace: drainplan-system
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: drainplan
      app.kubernetes.io/component: controller
  policyTypes: [Ingress]
  ingress:
  - from:
    - namespaceSelector:
        matchLabels: {kubernetes.io/metadata.name: monitoring}
    - namespaceSelector:
        matchLabels: {metrics: enabled}
    ports:
    - {protocol: TCP, port: 8080}
