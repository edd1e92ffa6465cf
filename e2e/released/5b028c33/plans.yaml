# One pod is evicted, and the other waits for its replacement. The second node has the taint.
apiVersion: drainplan.dev/v1alpha1
kind: DrainPlan
metadata: {name: mid-drain, labels: {applied: last}}
spec:
  nodes: {names: [mid-drain, next]}
  onNodeTimeout: Uncordon
  afterDrain: {then: Uncordon}
---
# Reaches its deadline after the upgrade.
apiVersion: drainplan.dev/v1alpha1
kind: DrainPlan
metadata: {name: late-drain, labels: {applied: last}}
spec:
  nodes: {names: [late-drain]}
  pods: {unmanaged: Evict, rules: [{action: AwaitCompletion}]}
  timeouts: {node: 15s}
  onNodeTimeout: KeepCordoned
  afterDrain: {then: Uncordon}
---
# Reaches the deadline of its maintenance after the upgrade.
apiVersion: drainplan.dev/v1alpha1
kind: DrainPlan
metadata: {name: late-reboot, labels: {applied: last}}
spec:
  nodes: {names: [late-reboot]}
  timeouts: {maintenance: 15s}
  afterDrain: {waitFor: Reboot}
---
# In maintenance.
apiVersion: drainplan.dev/v1alpha1
kind: DrainPlan
metadata: {name: reboot, labels: {applied: first}}
spec:
  nodes: {names: [reboot]}
  afterDrain: {waitFor: Reboot}
---
# In maintenance.
apiVersion: drainplan.dev/v1alpha1
kind: DrainPlan
metadata: {name: upgrade, labels: {applied: first}}
spec:
  nodes: {names: [upgrade]}
  timeouts: {maintenance: 2h}
  afterDrain: {waitFor: Upgrade, then: KeepCordoned, awaitVolumesDetached: false}
---
# In maintenance. The node was cordoned before.
apiVersion: drainplan.dev/v1alpha1
kind: DrainPlan
metadata: {name: release, labels: {applied: first}}
spec:
  nodes: {names: [release]}
  afterDrain: {waitFor: Release}
---
# In maintenance.
apiVersion: drainplan.dev/v1alpha1
kind: DrainPlan
metadata: {name: deletion, labels: {applied: first}}
spec:
  nodes: {names: [deletion]}
  afterDrain: {waitFor: Deletion}
---
# Has completed.
apiVersion: drainplan.dev/v1alpha1
kind: DrainPlan
metadata: {name: kept, labels: {applied: first}}
spec:
  nodes: {names: [kept]}
  afterDrain: {waitFor: Nothing, then: KeepCordoned}
---
# Has failed: the node did not come back.
apiVersion: drainplan.dev/v1alpha1
kind: DrainPlan
metadata: {name: lost, labels: {applied: first}}
spec:
  nodes: {names: [lost]}
  timeouts: {maintenance: 20s}
  afterDrain: {waitFor: Reboot}
---
# Between two runs. The window is open, except at the end of December 31.
apiVersion: drainplan.dev/v1alpha1
kind: DrainPlan
metadata: {name: yearly, labels: {applied: first}}
spec:
  nodes: {names: [yearly]}
  repeat: EachWindow
  windows: [{schedule: 0 0 1 1 *, duration: 8759h, timeZone: Europe/Berlin}]
  onWindowEnd: Uncordon
  afterDrain: {then: Uncordon}
---
# Has checked its node.
apiVersion: drainplan.dev/v1alpha1
kind: DrainPlan
metadata: {name: preflight, labels: {applied: first}}
spec:
  nodes: {names: [preflight]}
  preflightOnly: true
  afterDrain: {then: Uncordon}
---
# Its pod is handed to its Deployment, and the replacement is not Ready.
apiVersion: drainplan.dev/v1alpha1
kind: DrainPlan
metadata: {name: surge, labels: {applied: last}}
spec:
  nodes: {names: [surge]}
  pods: {surge: WhenBlocked}
  afterDrain: {then: Uncordon}
---
# Its first Job has succeeded, the second one runs, and the third one is still to come.
apiVersion: drainplan.dev/v1alpha1
kind: DrainPlan
metadata: {name: job, labels: {applied: first}}
spec:
  nodes: {names: [job]}
  jobs: {beforeDrain: quick, maintenance: endless, afterReturn: quick}
  afterDrain: {waitFor: Reboot}
---
# Its first node is done and is observed. The second one waits for that.
apiVersion: drainplan.dev/v1alpha1
kind: DrainPlan
metadata: {name: canary, labels: {applied: first}}
spec:
  nodes: {names: [canary, follower]}
  pace: {order: Fastest, canary: {nodes: 1, soak: 1h}}
  afterDrain: {waitFor: Reboot}
---
# Waits for a check.
apiVersion: drainplan.dev/v1alpha1
kind: DrainPlan
metadata: {name: checked, labels: {applied: first}}
spec:
  nodes: {names: [checked]}
  checks:
  - name: repaired
    objects: {apiVersion: v1, kind: Node, name: checked}
    expression: has(object.metadata.labels.repaired)
    for: 1s
  afterDrain: {then: Uncordon}
---
# A standing plan that keeps its node out of service.
apiVersion: drainplan.dev/v1alpha1
kind: DrainPlan
metadata: {name: kept-out, labels: {applied: first}}
spec:
  nodes: {names: [kept-out], when: [{taint: example.com/disk-failing, for: 0s}]}
  repeat: WhenNeeded
  afterDrain: {then: KeepCordoned}
---
# A standing plan that has ordered a reboot.
apiVersion: drainplan.dev/v1alpha1
kind: DrainPlan
metadata: {name: ordered, labels: {applied: first}}
spec:
  nodes: {names: [ordered], when: [{label: drainplan.dev/reboot-required}]}
  repeat: WhenNeeded
  afterDrain: {waitFor: Reboot}
---
# A standing plan that a failed reboot has stalled.
apiVersion: drainplan.dev/v1alpha1
kind: DrainPlan
metadata: {name: stalled, labels: {applied: first}}
spec:
  nodes: {names: [stalled], when: [{label: drainplan.dev/reboot-required}]}
  repeat: WhenNeeded
  timeouts: {maintenance: 10s}
  afterDrain: {waitFor: Reboot}
---
# Waits for an operator, and holds back the other pod of its node.
apiVersion: drainplan.dev/v1alpha1
kind: DrainPlan
metadata: {name: operated, labels: {applied: first}}
spec:
  nodes: {names: [operated]}
  pods: {unmanaged: Evict, rules: [{action: AwaitOperator}]}
  timeouts: {node: 1h, operator: 30m}
  afterDrain: {then: Uncordon}
---
# Its node is back, and is watched.
apiVersion: drainplan.dev/v1alpha1
kind: DrainPlan
metadata: {name: watched, labels: {applied: first}}
spec:
  nodes: {names: [watched], when: [{label: example.com/patched}]}
  repeat: WhenNeeded
  pace: {maxUnhealthyNodes: 100%}
  timeouts: {maintenance: 1h}
  afterDrain: {waitFor: Reboot}
---
# Its node is not Ready during its watch.
apiVersion: drainplan.dev/v1alpha1
kind: DrainPlan
metadata: {name: worse, labels: {applied: first}}
spec:
  nodes: {names: [worse], when: [{label: example.com/patched}]}
  repeat: WhenNeeded
  pace: {maxUnhealthyNodes: 100%}
  timeouts: {maintenance: 1h}
  afterDrain: {waitFor: Reboot}
---
# Its node has failed during its watch, and is healthy again. Its recovery has begun.
apiVersion: drainplan.dev/v1alpha1
kind: DrainPlan
metadata: {name: failed-later, labels: {applied: first}}
spec:
  nodes: {names: [failed-later], when: [{label: example.com/patched}]}
  repeat: WhenNeeded
  pace: {maxUnhealthyNodes: 100%}
  timeouts: {maintenance: 15s}
  afterDrain: {waitFor: Reboot}
---
# Its node has failed during its watch, and must stay healthy after a retry.
apiVersion: drainplan.dev/v1alpha1
kind: DrainPlan
metadata: {name: retried, labels: {applied: first}}
spec:
  nodes: {names: [retried], when: [{label: example.com/patched}]}
  repeat: WhenNeeded
  pace: {maxUnhealthyNodes: 100%}
  timeouts: {maintenance: 15s}
  afterDrain: {waitFor: Reboot}
---
# That retry.
apiVersion: drainplan.dev/v1alpha1
kind: DrainPlan
metadata: {name: retry, labels: {applied: retry}}
spec:
  nodes: {names: [retried]}
  pace: {maxUnhealthyNodes: 100%}
  afterDrain: {then: Uncordon}
---
# Its node has failed during its watch. The plan goes on if the node recovers.
apiVersion: drainplan.dev/v1alpha1
kind: DrainPlan
metadata: {name: each-window, labels: {applied: first}}
spec:
  nodes: {names: [each-window]}
  repeat: EachWindow
  windows: [{schedule: 0 0 1 1 *, duration: 8759h}]
  timeouts: {maintenance: 15s}
  afterDrain: {waitFor: Reboot}
---
# Its node has failed during its watch, and has booted again. That may have been a rollback.
apiVersion: drainplan.dev/v1alpha1
kind: DrainPlan
metadata: {name: undone, labels: {applied: first}}
spec:
  nodes: {names: [undone], when: [{label: example.com/patched}]}
  repeat: WhenNeeded
  pace: {maxUnhealthyNodes: 100%}
  timeouts: {maintenance: 15s}
  afterDrain: {waitFor: Reboot}
---
# Has lost two nodes in a row after their reboots. The third one waits for a person.
apiVersion: drainplan.dev/v1alpha1
kind: DrainPlan
metadata: {name: losses, labels: {applied: first}}
spec:
  nodes: {selector: {matchLabels: {pool: losses}}, when: [{label: example.com/patched}]}
  repeat: WhenNeeded
  pace: {maxUnhealthyNodes: 100%}
  afterDrain: {waitFor: Reboot}
---
# Was paused in the middle of a drain.
apiVersion: drainplan.dev/v1alpha1
kind: DrainPlan
metadata: {name: paused, labels: {applied: first}}
spec:
  nodes: {names: [paused]}
  pods: {unmanaged: Evict, rules: [{action: AwaitCompletion}]}
  timeouts: {node: 1h}
  afterDrain: {then: Uncordon}
---
# Its node is back with half of its CPUs.
apiVersion: drainplan.dev/v1alpha1
kind: DrainPlan
metadata: {name: smaller, labels: {applied: later}}
spec:
  nodes: {names: [smaller]}
  afterDrain: {waitFor: Reboot}
---
# A person has accepted that its first node has lost half of its CPUs. The second node is in maintenance.
apiVersion: drainplan.dev/v1alpha1
kind: DrainPlan
metadata: {name: resized, labels: {applied: later}}
spec:
  nodes: {names: [resized, resized-2]}
  afterDrain: {waitFor: Reboot}
---
# Its first node is well, and its second node is not Ready during its watch.
apiVersion: drainplan.dev/v1alpha1
kind: DrainPlan
metadata: {name: mixed, labels: {applied: later}}
spec:
  nodes: {names: [mixed, mixed-2], when: [{label: example.com/patched}]}
  repeat: WhenNeeded
  pace: {maxUnhealthyNodes: 100%}
  afterDrain: {waitFor: Reboot}
---
# Its node has rebooted after its deadline, and has the same kernel.
apiVersion: drainplan.dev/v1alpha1
kind: DrainPlan
metadata: {name: came-late, labels: {applied: later}}
spec:
  nodes: {names: [came-late], when: [{label: example.com/patched}]}
  repeat: WhenNeeded
  timeouts: {maintenance: 10s}
  afterDrain: {waitFor: Reboot}
---
# Has evicted a pod before its work was done. Its node is in maintenance.
apiVersion: drainplan.dev/v1alpha1
kind: DrainPlan
metadata: {name: cut-off, labels: {applied: later}}
spec:
  nodes: {names: [cut-off]}
  pods: {unmanaged: Evict}
  afterDrain: {waitFor: Reboot}
---
# Waits for its window, which the column NEXT NODE shows.
apiVersion: drainplan.dev/v1alpha1
kind: DrainPlan
metadata: {name: leap-day, labels: {applied: later}}
spec:
  nodes: {names: [leap-day]}
  windows: [{schedule: 0 3 29 2 *, duration: 1h, timeZone: Europe/Berlin}]
  afterDrain: {then: Uncordon}
---
# Has rebooted the node of the next plan. It has completed, and its status has no columns.
apiVersion: drainplan.dev/v1alpha1
kind: DrainPlan
metadata: {name: once, labels: {applied: later}}
spec:
  nodes: {names: [again]}
  afterDrain: {waitFor: Reboot}
---
# In maintenance. The record of its node has the earlier reboot, and says who has asked for this one.
apiVersion: drainplan.dev/v1alpha1
kind: DrainPlan
metadata:
  name: again
  labels: {applied: again}
  annotations: {drainplan.dev/requested-by: alice, drainplan.dev/reason: new firmware}
spec:
  nodes: {names: [again]}
  afterDrain: {waitFor: Reboot}
---
# The kubelet of its node has gone silent during its watch.
apiVersion: drainplan.dev/v1alpha1
kind: DrainPlan
metadata: {name: silent, labels: {applied: first}}
spec:
  nodes: {names: [silent], when: [{label: example.com/patched}]}
  repeat: WhenNeeded
  pace: {maxUnhealthyNodes: 100%}
  timeouts: {maintenance: 1h}
  afterDrain: {waitFor: Reboot}
---
# Its node has failed during its watch, because the kubelet was silent. It is healthy again.
apiVersion: drainplan.dev/v1alpha1
kind: DrainPlan
metadata: {name: power-cut, labels: {applied: first}}
spec:
  nodes: {names: [power-cut], when: [{label: example.com/patched}]}
  repeat: WhenNeeded
  pace: {maxUnhealthyNodes: 100%}
  timeouts: {maintenance: 15s}
  afterDrain: {waitFor: Reboot}
---
# A person has cordoned its empty node during the watch.
apiVersion: drainplan.dev/v1alpha1
kind: DrainPlan
metadata: {name: emptied, labels: {applied: first}}
spec:
  nodes: {names: [emptied], when: [{label: example.com/patched}]}
  repeat: WhenNeeded
  pace: {maxUnhealthyNodes: 100%}
  timeouts: {maintenance: 1h}
  afterDrain: {waitFor: Reboot}
---
# Its node is watched, and has been cordoned since before its reboot.
apiVersion: drainplan.dev/v1alpha1
kind: DrainPlan
metadata: {name: inherited, labels: {applied: first}}
spec:
  nodes: {names: [inherited], whenCordoned: Drain, when: [{label: example.com/patched}]}
  repeat: WhenNeeded
  pace: {maxUnhealthyNodes: 100%}
  timeouts: {maintenance: 1h}
  afterDrain: {waitFor: Reboot}
---
# Its node is back without the label that its evicted pod selects.
apiVersion: drainplan.dev/v1alpha1
kind: DrainPlan
metadata: {name: unlabelled, labels: {applied: afterwards}}
spec:
  nodes: {names: [unlabelled]}
  pods: {unmanaged: Evict}
  afterDrain: {waitFor: Reboot}
---
# A person has accepted that its first node has lost that label. The second node is in maintenance.
apiVersion: drainplan.dev/v1alpha1
kind: DrainPlan
metadata: {name: relabelled, labels: {applied: afterwards}}
spec:
  nodes: {names: [relabelled, relabelled-2]}
  pods: {unmanaged: Evict}
  afterDrain: {waitFor: Reboot}
---
# Its node has registered again without that label while no controller ran. Only the status knows of the maintenance.
apiVersion: drainplan.dev/v1alpha1
kind: DrainPlan
metadata: {name: registered, labels: {applied: afterwards}}
spec:
  nodes: {names: [registered]}
  pods: {unmanaged: Evict}
  afterDrain: {waitFor: Reboot}
---
# Its node has failed without that label, and has then lost its record. Only the status has the copy.
apiVersion: drainplan.dev/v1alpha1
kind: DrainPlan
metadata: {name: unrecorded, labels: {applied: afterwards}}
spec:
  nodes: {names: [unrecorded], when: [{label: example.com/patched}]}
  repeat: WhenNeeded
  pods: {unmanaged: Evict}
  pace: {maxUnhealthyNodes: 100%}
  timeouts: {maintenance: 20s}
  afterDrain: {waitFor: Reboot}
---
# Karpenter has deleted the first node and is taking the second. The third is offered, the fourth is held, and a new node is unhealthy.
apiVersion: drainplan.dev/v1alpha1
kind: DrainPlan
metadata: {name: replaced, labels: {applied: afterwards}}
spec:
  nodes:
    selector: {matchLabels: {karpenter.sh/nodepool: default}}
    when: [{label: drainplan.dev/replacement-required}]
  repeat: WhenNeeded
  pace: {maxConcurrentNodes: 2}
  timeouts: {node: 1h}
  afterDrain: {waitFor: Replacement}
---
# The spec that the chart renders with its default values. Its first node has failed, and its second node still needs a reboot.
apiVersion: drainplan.dev/v1alpha1
kind: DrainPlan
metadata: {name: drainplan-reboot, labels: {applied: afterwards}}
spec:
  afterDrain:
    waitFor: Reboot
  maxFailedNodes: 1
  nodes:
    selector:
      matchLabels:
        kubernetes.io/os: linux
    when:
    - label: drainplan.dev/reboot-required
  onWindowEnd: Finish
  pods:
    rules:
    - action: AwaitCompletion
      atMost: 10m
      order: -1
      podSelector:
        matchExpressions:
        - key: batch.kubernetes.io/job-name
          operator: Exists
        - key: cluster.x-k8s.io/drain
          operator: DoesNotExist
    unbudgeted: OneAtATime
  repeat: WhenNeeded
  timeouts:
    maintenance: 20m
    node: 30m
---
# Its pod with data in a hostPath volume waits for a pod with a lower order. The rule with that order also gives up the data.
apiVersion: drainplan.dev/v1alpha1
kind: DrainPlan
metadata: {name: host-path, labels: {applied: afterwards}}
spec:
  nodes: {names: [host-path]}
  pods:
    unmanaged: Evict
    rules:
    - {podSelector: {matchLabels: {app: database}}, action: Evict, order: 1}
    - {podSelector: {matchLabels: {app: backup}}, action: AwaitCompletion}
  pace: {maxUnhealthyNodes: 100%}
  timeouts: {node: 1h}
  afterDrain: {then: Uncordon}
---
# Its first node is offered to Karpenter, and the second is held. Each has a pod with emptyDir data, and a pod without a controller.
apiVersion: drainplan.dev/v1alpha1
kind: DrainPlan
metadata: {name: scratch, labels: {applied: afterwards}}
spec:
  nodes:
    selector: {matchLabels: {karpenter.sh/nodepool: scratch}}
    when: [{label: drainplan.dev/replacement-required}]
  repeat: WhenNeeded
  pace: {maxUnhealthyNodes: 100%}
  timeouts: {node: 1h}
  afterDrain: {waitFor: Replacement}
