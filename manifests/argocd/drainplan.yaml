# Installs the controller, for Argo CD 3.3 or newer. These values create no plan, and reboot no node. See docs/guides/git.md.
apiVersion: argoproj.io/v1alpha1
kind: Application
metadata:
  name: drainplan
  namespace: argocd
  # Without this, drainplan would stay and run its plans after the Application has left git.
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
