apiVersion: v1
kind: Namespace
metadata: {name: d, uid: d, labels: {drainplan.dev/allow-delete: "true"}}
