# drainplan.yaml is written by `make generate`; `make check` fails when it differs from the output of `kubectl drainplan crd`.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
- drainplan.yaml
