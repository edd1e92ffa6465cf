apiVersion: v2
name: drainplan
description: Drains Kubernetes nodes for maintenance, and says which PodDisruptionBudget blocks which pod
type: application
# `make dist VERSION=…` sets both versions.
version: 0.1.0
appVersion: 0.1.0
kubeVersion: ">=1.30.0-0"
keywords: [drain, maintenance, nodes, poddisruptionbudget, eviction]
annotations:
  artifacthub.io/license: Apache-2.0
  artifacthub.io/operator: "true"
  artifacthub.io/operatorCapabilities: Basic Install
  artifacthub.io/crds: |
    - kind: DrainPlan
      version: v1alpha1
      name: drainplans.drainplan.dev
      displayName: Drain plan
      description: Says which nodes to drain, how many at once, in which windows, and which reboot or upgrade to wait for.
  artifacthub.io/crdsExamples: |
    - apiVersion: drainplan.dev/v1alpha1
      kind: DrainPlan
      metadata:
        name: reboot-workers
      spec:
        # Only reports what would block the drains. Without this line each node is drained, and waits for your reboot.
        preflightOnly: true
        nodes:
          selector:
            matchLabels:
              pool: workers
        afterDrain:
          waitFor: Reboot
  # release/chart adds artifacthub.io/images and artifacthub.io/links at the end of this file. They depend on where a release is published.
