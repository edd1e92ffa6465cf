# A Flux Kustomization for plans in a git repository. By default Flux applies no commit while it waits for a health check, so these
# checks wait only for a plan that works. A plan that waits for its window, or has passed its preflight, counts as ready. One that is
# suspended, or has not passed its preflight, counts as failed. See docs/guides/git.md#plans-of-your-own.
apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata:
  name: drain-plans
  namespace: flux-system
spec:
  interval: 10m
  sourceRef:
    kind: GitRepository
    name: maintenance
  path: ./plans
  prune: true
  wait: true
  timeout: 6h
  healthCheckExprs:
  - apiVersion: drainplan.dev/v1alpha1
    kind: DrainPlan
    current: >-
      status.observedGeneration == metadata.generation &&
      (status.phase == 'Scheduled' || status.conditions.exists(c, c.type in ['Ready', 'PreflightPassed'] && c.status == 'True'))
    inProgress: >-
      status.observedGeneration != metadata.generation ||
      status.conditions.exists(c, c.type == 'Reconciling' && c.status == 'True')
    failed: >-
      status.observedGeneration == metadata.generation &&
      (status.phase == 'Suspended' || status.conditions.exists(c, c.type == 'Stalled' && c.status == 'True' ||
      status.phase == 'Checked' && c.type == 'PreflightPassed' && c.status == 'False'))
