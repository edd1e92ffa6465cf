# Applies the folder with release.yaml, and reports the health of drainplan. See docs/guides/git.md.
apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata:
  name: drainplan
  namespace: flux-system
spec:
  interval: 5m
  sourceRef:
    kind: GitRepository
    name: flux-system
  path: ./drainplan
  prune: true
  timeout: 5m
  healthChecks:
  - {apiVersion: helm.toolkit.fluxcd.io/v2, kind: HelmRelease, name: drainplan, namespace: drainplan-system}
  - {apiVersion: apps/v1, kind: Deployment, name: drainplan-controller, namespace: drainplan-system}
  # Uncomment the next line when you switch on the weekly reboots. A Job of the chart creates their plan, so `wait: true` would not see it.
  # - {apiVersion: drainplan.dev/v1alpha1, kind: DrainPlan, name: drainplan-reboot}
  # Flux applies no commit while it waits for a check. So values that Helm refuses fail at once, and a plan that works counts as healthy.
  healthCheckExprs:
  - apiVersion: helm.toolkit.fluxcd.io/v2
    kind: HelmRelease
    failed: status.conditions.exists(c, c.type == 'Released' && c.status == 'False')
    current: status.conditions.exists(c, c.type == 'Ready' && c.status == 'True')
  - apiVersion: drainplan.dev/v1alpha1
    kind: DrainPlan
    inProgress: "!has(status.observedGeneration) || status.observedGeneration != metadata.generation"
    failed: status.conditions.exists(c, c.type == 'Stalled' && c.status == 'True')
    current: "true"
