# One pod is evicted, and the other waits for its replacement. The second node has the taint.
apiVersion: drainplan.dev/v1alpha1
kind: DrainPlan
metadata: {name: mid-drain, labels: {applied: last}}
spec:
  nodes: {names: [mid-drain, next]}
  onNodeTimeout: Return
  handOff: {then: Uncordon}
---
# Reaches its deadline after the upgrade.
apiVersion: drainplan.dev/v1alpha1
kind: DrainPlan
metadata: {name: late-drain, labels: {applied: last}}
spec:
  nodes: {names: [late-drain]}
  pods: {unmanaged: Evict, rules: [{action: AwaitCompletion}]}
  timeouts: {node: 15s}
  onNodeTimeout: Keep
  handOff: {then: Uncordon}
---
# Reaches the deadline of its maintenance after the upgrade.
apiVersion: drainplan.dev/v1alpha1
kind: DrainPlan
metadata: {name: late-reboot, labels: {applied: last}}
spec:
  nodes: {names: [late-reboot]}
  timeouts: {handOff: 15s}
  handOff: {until: Rebooted}
---
# In maintenance.
apiVersion: drainplan.dev/v1alpha1
kind: DrainPlan
metadata: {name: reboot, labels: {applied: first}}
spec:
  nodes: {names: [reboot]}
  handOff: {until: Rebooted}
---
# In maintenance.
apiVersion: drainplan.dev/v1alpha1
kind: DrainPlan
metadata: {name: upgrade, labels: {applied: first}}
spec:
  nodes: {names: [upgrade]}
  timeouts: {handOff: 2h}
  handOff: {until: Upgraded, then: KeepCordoned, awaitVolumesDetached: false}
---
# In maintenance. The node was cordoned before.
apiVersion: drainplan.dev/v1alpha1
kind: DrainPlan
metadata: {name: release, labels: {applied: first}}
spec:
  nodes: {names: [release]}
  handOff: {until: Released}
---
# In maintenance.
apiVersion: drainplan.dev/v1alpha1
kind: DrainPlan
metadata: {name: deletion, labels: {applied: first}}
spec:
  nodes: {names: [deletion]}
  handOff: {until: Deleted}
---
# Has completed.
apiVersion: drainplan.dev/v1alpha1
kind: DrainPlan
metadata: {name: kept, labels: {applied: first}}
spec:
  nodes: {names: [kept]}
  handOff: {until: Drained, then: KeepCordoned}
---
# Has failed: the node did not come back.
apiVersion: drainplan.dev/v1alpha1
kind: DrainPlan
metadata: {name: lost, labels: {applied: first}}
spec:
  nodes: {names: [lost]}
  timeouts: {handOff: 20s}
  handOff: {until: Rebooted}
---
# Between two runs. The window is open, except at the end of December 31.
apiVersion: drainplan.dev/v1alpha1
kind: DrainPlan
metadata: {name: yearly, labels: {applied: first}}
spec:
  nodes: {names: [yearly]}
  repeat: EachWindow
  windows: [{schedule: 0 0 1 1 *, duration: 8759h, timeZone: europe/berlin}]
  onWindowEnd: Return
  handOff: {then: Uncordon}
---
# Has checked its node.
apiVersion: drainplan.dev/v1alpha1
kind: DrainPlan
metadata: {name: preflight, labels: {applied: first}}
spec:
  nodes: {names: [preflight]}
  preflightOnly: true
  handOff: {then: Uncordon}
