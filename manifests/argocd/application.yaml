# An Argo CD Application for plans in a git repository. The controller only changes the status and the finalizers of a plan, so no
# field has to be ignored.
apiVersion: argoproj.io/v1alpha1
kind: Application
metadata:
  name: drain-plans
  namespace: argocd
spec:
  project: default
  source:
    repoURL: https://git.example.com/platform/maintenance.git
    targetRevision: main
    path: plans
  destination:
    server: https://kubernetes.default.svc
  syncPolicy:
    automated:
      # A plan that is removed from git is deleted, and the nodes that it drains are uncordoned.
      prune: true
      # Without this, Argo CD does not prune the last plan of the folder.
      allowEmpty: true
      selfHeal: true
    syncOptions:
    - ServerSideApply=true
