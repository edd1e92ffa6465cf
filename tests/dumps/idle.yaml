apiVersion: drainplan.dev/v1alpha1
kind: DrainPlan
metadata: {name: idle}
spec:
  repeat: WhenNeeded
  nodes:
    selector: {}
    when: [{label: example.com/outdated}]
  afterDrain: {waitFor: Release}
