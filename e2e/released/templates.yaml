# The templates of the plan `job`.
apiVersion: batch/v1
kind: CronJob
metadata:
  namespace: drainplan-jobs
  name: quick
  annotations: {drainplan.dev/on-node: "true"}
spec:
  suspend: true
  schedule: "@yearly"
  jobTemplate:
    spec:
      template:
        metadata:
          annotations: {sim.drainplan.dev/complete-after: 100ms}
        spec:
          restartPolicy: Never
          containers: [{name: app, image: app}]
---
apiVersion: batch/v1
kind: CronJob
metadata:
  namespace: drainplan-jobs
  name: endless
  annotations: {drainplan.dev/on-node: "true"}
spec:
  suspend: true
  schedule: "@yearly"
  jobTemplate:
    spec:
      template:
        spec:
          restartPolicy: Never
          containers: [{name: app, image: app}]
