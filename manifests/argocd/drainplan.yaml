# Installs drainplan with the weekly reboots, for Argo CD 3.3 or newer. See docs/guides/git.md.
apiVersion: argoproj.io/v1alpha1
kind: Application
metadata:
  name: drainplan
  namespace: argocd
  # Without this, drainplan would stay and reboot nodes after the Application has left git.
  finalizers: [resources-finalizer.argocd.argoproj.io]
spec:
  project: default
  destination:
    server: https://kubernetes.default.svc
    namespace: drainplan-system
  syncPolicy:
    automated:
      prune: true
      selfHeal: true
    syncOptions:
    - CreateNamespace=true
    - ServerSideApply=true
  source:
    repoURL: registry.example.com/platform/charts
    chart: drainplan
    targetRevision: 0.1.0
    helm:
      valuesObject:
        maxCordonedNodes: 20%
        components:
          reboot: true
        reboot:
          plan:
            enabled: true
            spec:
              windows:
              - {schedule: "0 22 * * SAT", duration: 8h, timeZone: Europe/Berlin}   # drains start from 22:00 to 06:00
              # pods: {emptyDir: Evict}  # deletes the data that kubectl drainplan forecast drainplan-reboot --all lists
