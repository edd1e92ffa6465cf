# Installs the controller, for Flux 2.7 or newer. These values create no plan, and reboot no node. See docs/guides/git.md.
apiVersion: v1
kind: Namespace
metadata:
  name: drainplan-system
  annotations:
    # Helm needs the namespace while it removes drainplan.
    kustomize.toolkit.fluxcd.io/prune: disabled
---
apiVersion: source.toolkit.fluxcd.io/v1
kind: OCIRepository
metadata:
  name: drainplan
  namespace: drainplan-system
spec:
  interval: 1h
  url: oci://registry.example.com/platform/charts/drainplan
  ref:
    tag: 0.1.0
  layerSelector:
    mediaType: application/vnd.cncf.helm.chart.content.v1.tar+gzip
    operation: copy
---
apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata:
  name: drainplan
  namespace: drainplan-system
spec:
  interval: 10m
  chartRef:
    kind: OCIRepository
    name: drainplan
  # Helm would wait for the pod of a node that is down, and only then change the plan.
  # After a failure Flux tries again. It never rolls back, and never uninstalls.
  install:
    disableWait: true
    strategy: {name: RetryOnFailure}
  upgrade:
    disableWait: true
    strategy: {name: RetryOnFailure}
  values:
    maxCordonedNodes: 20%
