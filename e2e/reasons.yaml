# Every reason of a pod with each outlook it can have, and the texts that users read. The end-to-end cases compare this file with what a
# real controller writes into a plan's status, and with the output of `kubectl drainplan explain`. Unit tests compare the rows that
# no control plane can show. docs/reference/reasons.md is generated from it (`make generate`); crates/explain/src/explain/rows.rs reads it.
#
# row      Reason/Outlook, and a word for the situation where there are several
# when     the situation, for readers, where the reason does not tell
# budgets  the names of the budgets in the status, []
# message  the whole message without the remedy; the namespace is `shop`, nodes are `node-…`. Between ‹ and › stands an example
#          of a part that differs from run to run; the same example twice means the same text twice
# remedy   one line; with INSTA_UPDATE=always, the case or the unit test of the row writes a reworded one here
# kind     the remedyKind in the status
# case     the case of e2e/cases/README.md in which a real control plane shows it; or
# unit     why a unit test (crates/explain/src/explain/tests/rows.rs) shows it instead
# explain  same (default); verify: with --verify; otherwise: another text, because the command knows no plan, or no 30 s of
#          history; unasked: the state is too short to ask

- row: Protected/NeverClears
  message: >-
    The annotation cluster-autoscaler.kubernetes.io/safe-to-evict: “false” protects this pod, and the plan honours that.
  remedy: >-
    once eviction is safe, remove the annotation from this pod (and from the pod template, for new pods), or
    add a rule for it with allow: [Protected] to spec.pods.rules
  kind: Other
  case: safe_to_evict_false_protects_a_pod

- row: Protected/NeverClears/responder
  when: the pod has an eviction responder
  message: >-
    spec.evictionResponders names “example.com/migrate”, which expects to move this pod itself. An eviction would pass
    over that responder, so the plan treats the pod as protected.
  remedy: >-
    let the responder move the pod, for example with an EvictionRequest, or
    add a rule for it with allow: [Protected] to spec.pods.rules
  kind: Other
  unit: the field is alpha, and the API server drops it by default

- row: Protected/MayClear
  when: a pod of a Job
  message: >-
    The annotation cluster-autoscaler.kubernetes.io/safe-to-evict: “false” protects this pod, and the plan honours that. It may finish by itself.
  remedy: >-
    wait until the pod has finished, with a longer timeout if needed; otherwise
    once eviction is safe, remove the annotation from this pod, or
    add a rule for it with allow: [Protected] to spec.pods.rules
  kind: Other
  case: explains_pods_that_may_finish

- row: Protected/WillClear
  when: the pod is protected for one hour after its creation
  message: >-
    The annotation karpenter.sh/do-not-disrupt: “1h” protects this pod until ‹2026-12-01T11:00:00Z›, and the plan
    honours that.
  remedy: >-
    once eviction is safe, remove the annotation from this pod (and from the pod template, for new pods), or
    add a rule for it with allow: [Protected] to spec.pods.rules
  kind: Wait
  case: explains_pods_that_may_finish

- row: Unmanaged/NeverClears
  message: >-
    This pod has no controller that would replace it, and the plan does not allow its loss.
  remedy: >-
    delete the pod by hand, run it by a Deployment or another controller, or
    add a rule for it with allow: [Unmanaged] to spec.pods.rules
  kind: Other
  case: bare_pods_and_local_data_need_permission

- row: Unmanaged/MayClear
  when: with restartPolicy Never
  message: >-
    This pod has no controller that would replace it, and the plan does not allow its loss. It may finish by itself.
  remedy: >-
    wait until the pod has finished, with a longer timeout if needed; otherwise
    delete the pod by hand, run it by a Deployment or another controller, or
    add a rule for it with allow: [Unmanaged] to spec.pods.rules
  kind: Other
  case: explains_pods_that_may_finish

- row: LocalData/NeverClears
  message: >-
    An eviction deletes the data in this pod's emptyDir volume scratch. The plan does not allow that.
  remedy: >-
    if the pod may lose this data, add a rule for it with allow: [EmptyDir] to spec.pods.rules
  kind: EditPlan
  case: bare_pods_and_local_data_need_permission

- row: LocalData/NeverClears/unmarked
  when: with IfMarkedSafe
  message: >-
    An eviction deletes the data in this pod's emptyDir volume data. The plan does not allow that.
  remedy: >-
    if the pod may lose this data, add a rule for it with allow: [EmptyDir] to spec.pods.rules,
    or list each such volume in the pod's annotation cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes,
    with commas between them
  kind: EditPlan
  case: evicts_only_data_that_is_marked_safe
  explain: otherwise

- row: LocalData/NeverClears/host
  when: data in a hostPath volume
  message: >-
    This pod keeps data on its node, in hostPath volume host (/usr/local/mysql/data), and its replacement can start on
    another node, without that data. The plan does not allow that.
  remedy: >-
    tie the pod to its node with a nodeSelector for kubernetes.io/hostname, or move the data to a volume that other
    nodes can use; if the pod may lose this data, add a rule for it with allow: [NodeData] to spec.pods.rules
  kind: Other
  case: keeps_pods_with_their_host_data
  explain: otherwise

- row: LocalData/MayClear
  when: a pod of a Job
  message: >-
    An eviction deletes the data in this pod's emptyDir volume scratch. The plan does not allow that. It may finish by itself.
  remedy: >-
    wait until the pod has finished, with a longer timeout if needed; otherwise
    if the pod may lose this data, add a rule for it with allow: [EmptyDir] to spec.pods.rules
  kind: EditPlan
  case: explains_pods_that_may_finish

- row: AwaitingCompletion/MayClear
  message: >-
    The plan does not evict this pod, but waits until it finishes (spec.pods.rules, or the label
    cluster.x-k8s.io/drain).
  remedy: >-
    nothing to change: wait until the pod has finished; to evict it now, change the rule or the label
  kind: Wait
  case: explains_pods_that_may_finish

- row: AwaitingCompletion/MayClear/job
  when: a Job without a retry
  message: >-
    Job once has no retry left for its pods on this node, so an eviction would make it fail. The plan waits until this
    pod has finished, at most for spec.timeouts.node.
  remedy: >-
    wait until the pod has finished, with a longer spec.timeouts.node if needed; if the Job may fail, add a rule for
    its pods with action: Evict at the top of spec.pods.rules
  kind: Wait
  case: names_jobs_that_an_eviction_ends
  explain: otherwise

- row: AwaitingCompletion/MayClear/annotation
  when: the pod asks cluster-autoscaler for the same
  message: >-
    The annotation cluster-autoscaler.kubernetes.io/safe-to-evict: “on-completion” asks to wait until this pod has
    finished, and the plan honours that.
  remedy: >-
    nothing to change: wait until the pod has finished; to evict it now, remove the annotation from this pod, or
    add a rule for it with allow: [Protected] to spec.pods.rules
  kind: Wait
  unit: only the text differs from the wait for a rule

- row: AwaitingCompletion/WillClear
  when: a rule with atMost
  message: >-
    The plan waits until this pod has finished or is deleted, and evicts it 1h after the start of its node (atMost in
    spec.pods.rules).
  remedy: >-
    nothing to change: wait for the pod; to evict it sooner, lower atMost of the rule
  kind: Wait
  case: explains_pods_that_may_finish
  explain: otherwise

- row: AwaitingCompletion/NeverClears
  when: restartPolicy Always
  message: >-
    The plan does not evict this pod, but waits until it finishes (spec.pods.rules, or the label
    cluster.x-k8s.io/drain). It never finishes: restartPolicy Always restarts its containers.
  remedy: >-
    change the rule in spec.pods.rules, or the label cluster.x-k8s.io/drain, that matches this pod; if its controller
    deletes it after the cordon, give the rule a limit such as atMost: 10m
  kind: EditPlan
  case: explains_pods_that_never_clear

- row: AwaitingOrder/WillClear
  when: the earlier pods are terminating
  message: >-
    This pod has order 0, and 1 pod with a lower order (lowest: -1) must be gone first: proxy-‹6c9d7f8b54-x2k1p›.
  remedy: >-
    nothing to change: wait until the earlier pods are gone, or change the orders in spec.pods.rules
  kind: Wait
  case: evicts_pods_of_lower_order_first
  explain: otherwise

- row: AwaitingOrder/MayClear
  when: waiting may not help an earlier pod
  message: >-
    This pod has order 1, and 6 pods with a lower order (lowest: 0) must be gone first: batch-‹7h2kq›, cache-‹m4x9z›,
    game-‹5d8f9c7b6-w8k2t› and 3 more.
  remedy: >-
    follow the remedy of batch-‹7h2kq›, cache-‹m4x9z›, report-‹p5r8w› and 1 more, or change the orders in
    spec.pods.rules
  kind: Other
  case: explains_pods_that_may_finish
  explain: otherwise

- row: AwaitingOrder/NeverClears
  when: an earlier pod can never be evicted
  message: >-
    This pod has order 1, and 1 pod with a lower order (lowest: 0) must be gone first: server-‹6c9d7f8b54-x2k1p›.
  remedy: >-
    follow the remedy of server-‹6c9d7f8b54-x2k1p›, or change the orders in spec.pods.rules
  kind: Other
  case: explains_pods_that_never_clear
  explain: otherwise

- row: AwaitingOrder/WillClear/webhook
  when: the last pod of an admission webhook
  message: >-
    This is the last Ready pod of the admission webhook sidecar.example.dev. It is evicted when the other pods of its
    node are gone and their replacements exist, so that the webhook sees them.
  remedy: "nothing to change: wait for the other pods; to avoid the wait, run this webhook on two nodes"
  kind: Wait
  case: no_pod_is_created_while_its_webhook_is_away
  explain: otherwise

- row: AwaitingOrder/MayClear/operators
  when: operators have not reacted yet
  message: >-
    The operators that move db-0 and sql-0 have not reacted to the drain yet. The other pods of the node wait for them,
    at most for spec.timeouts.operator.
  remedy: >-
    nothing to change for this pod: wait until the operators have reacted; if one does not, the node is uncordoned. If an operator
    needs the other pods gone first, set spec.pods.whenBlocked: EvictOthers
  kind: Wait
  case: uncordons_when_an_operator_never_reacts
  explain: otherwise

- row: AwaitingOrder/MayClear/room
  when: the other nodes have too little free capacity
  message: >-
    The other nodes have too little free capacity for all pods of this node. So the plan evicts the pods of PDB
    shop/db first. This pod keeps running until enough of their replacements are scheduled.
  remedy: >-
    add or uncordon a node if these replacements stay Pending; to evict this pod anyway, set spec.pods.whenBlocked: EvictOthers
  kind: Other
  case: other_pods_wait_until_a_budget_has_found_room
  explain: otherwise

- row: Forbidden/NeverClears
  message: >-
    User system:serviceaccount:drainplan-system:drainplan-controller may not create pods/eviction in namespace shop
    (SelfSubjectAccessReview), so the server refuses every eviction there (403).
  remedy: >-
    grant user system:serviceaccount:drainplan-system:drainplan-controller the verb create on pods/eviction (API group
    "")
  kind: Other
  case: touches_no_node_without_permission_to_evict
  explain: otherwise

- row: Forbidden/MayClear
  when: before the SelfSubjectAccessReview is answered
  budgets: [web]
  message: >-
    The server forbids the eviction (403): “pods "web-0" is forbidden: User
    "system:serviceaccount:ops:drainer" cannot create resource "pods/eviction" in API group "" in
    the namespace "shop"”.
  remedy: >-
    grant the user in this message the verb create on pods/eviction (API group "")
  kind: Other
  unit: it lasts only milliseconds, until the SelfSubjectAccessReview is answered
  explain: otherwise

- row: Forbidden/NeverClears/surge
  when: the component for pods.surge is not installed
  budgets: [queue]
  message: >-
    The plan starts the replacement of this pod first (spec.pods.surge: WhenBlocked), but user
    system:serviceaccount:drainplan-system:drainplan-controller may not patch pods in namespace shop.
  remedy: >-
    install the component manifests/components/surge (Helm: components.surge=true), or set spec.pods.surge: Never
  kind: Other
  case: needs_its_component_and_no_more_permissions
  explain: otherwise

- row: Forbidden/NeverClears/delete
  when: the component for onNodeTimeout DeletePods is not installed
  budgets: [queue]
  message: >-
    The plan deletes pods that are left at the deadline of their node (spec.onNodeTimeout: DeletePods), but user
    system:serviceaccount:drainplan-system:drainplan-controller may not delete pods in namespace shop.
  remedy: >-
    install the component manifests/components/delete-pods (Helm: components.deletePods=true), or set spec.onNodeTimeout: Uncordon
  kind: Other
  case: deletes_nothing_without_the_component
  explain: otherwise

- row: AwaitingSurge/WillClear
  budgets: [queue]
  message: >-
    PDB shop/queue (minAvailable: 1) can never allow an eviction. So a replacement starts first (spec.pods.surge), and
    Deployment queue runs one pod more until that one is Ready (about ‹2› s). Then this pod can be evicted.
  remedy: >-
    nothing to change: the plan does this while it drains the node
  kind: Wait
  case: moves_singletons_without_downtime
  explain: otherwise

- row: AwaitingSurge/MayClear
  when: the containers of the new pod are not created
  budgets: [web]
  message: >-
    PDB shop/web (minAvailable: 1) can never allow an eviction. So a replacement starts first (spec.pods.surge), and
    Deployment web runs one pod more until that one is Ready. Then this pod can be evicted. The new pod is not Ready
    yet: web-7d-1 on node-a.
  remedy: >-
    a slow image pull ends by itself, but FailedMount, FailedAttachVolume and FailedCreatePodSandBox may need repair, so read the events of web-7d-1: kubectl describe pod/web-7d-1 -n shop
  kind: Other
  unit: simulated kubelets create no containers

- row: AwaitingSurge/NeverClears
  when: the move of a pod without a PDB has failed
  message: >-
    This is the only pod of its Deployment, so the plan does not evict it (spec.pods.surge: Singletons). Its replacement
    cannot start first (spec.pods.surge): the last attempt failed at ‹2026-12-01T10:00:00Z›, because its ReplicaSet
    cannot create a new pod (“‹pods "solo-7d-2" is forbidden: exceeded quota: full›”). The next one is at
    ‹2026-12-01T10:05:00Z›.
  remedy: "remove the cause, or set spec.pods.surge: WhenBlocked, which evicts such pods"
  kind: Other
  case: keeps_a_singleton_whose_move_has_failed
  explain: otherwise

- row: AwaitingRestart/WillClear
  budgets: [db]
  message: >-
    PDB shop/db (minAvailable: 100%) can never allow an eviction. So the plan restarts these pods one at a time (allow:
    [Restart]), and the workload is short of one pod for about ‹3s›. This pod waits, because pod shop/db-0 is not
    Ready.
  remedy: >-
    nothing to change: the plan does this while it drains the node
  kind: Wait
  case: restarts_the_members_of_a_stateful_set_one_at_a_time
  explain: otherwise

- row: AwaitingRestart/MayClear
  when: another pod of the PDB is broken
  budgets: [web]
  message: >-
    PDB shop/web (maxUnavailable: 0) can never allow an eviction. So the plan restarts these pods one at a time (allow:
    [Restart]), and the workload is short of one pod until the new pod is Ready. This pod waits, because pod shop/web-1
    is not Ready (‹CrashLoopBackOff, 5 restarts›).
  remedy: make the other pods of the PDB available
  kind: Other
  unit: the case has a sibling that starts

- row: AwaitingRestart/NeverClears
  when: the new pod would find no node
  budgets: [db]
  message: >-
    PDB shop/db (minAvailable: 100%) can never allow an eviction. So the plan restarts these pods one at a time (allow:
    [Restart]), and the workload is short of one pod for about ‹3s›. But no node has room for the new pod beside the
    other pods that have to leave.
  remedy: add or uncordon a node that fits this pod
  kind: Other
  case: restarts_the_members_of_a_stateful_set_one_at_a_time
  explain: otherwise

- row: MultipleBudgets/NeverClears
  budgets: [gold, silver]
  message: >-
    2 PDBs select this pod: shop/gold and shop/silver. The Eviction API refuses every pod with more than one PDB
    (500).
  remedy: >-
    keep one of shop/gold and shop/silver: delete the others, or exclude this pod from their selectors
  kind: EditBudget
  case: two_budgets_on_a_pod_block_it

- row: MultipleBudgets/MayClear
  when: a pod of a Job
  budgets: [again, import]
  message: >-
    2 PDBs select this pod: shop/again and shop/import. The Eviction API refuses every pod with more than one PDB
    (500). It may finish by itself.
  remedy: >-
    wait until the pod has finished, with a longer timeout if needed; otherwise
    keep one of shop/again and shop/import: delete the others, or exclude this pod from their selectors
  kind: EditBudget
  case: budgets_never_block_finishing_pods_forever

- row: MultipleBudgets/WillClear
  when: an operator replaces its PDB
  budgets: [again, web]
  message: >-
    An operator is replacing the PDB of this pod, so several PDBs select it for a moment: shop/again and shop/web.
  remedy: >-
    nothing to change: wait until the operator has deleted the old PDB
  kind: Wait
  unit: it lasts only milliseconds, between two requests of the operator

- row: AwaitingOperator/MayClear
  budgets: [db]
  message: >-
    PDB shop/db (minAvailable 1 of 1) allows no eviction. The operator of Cluster db probably moves this pod itself when it
    sees the cordon or the eviction request.
  remedy: >-
    wait for the operator of Cluster db; if the pod stays, read its status: kubectl describe cluster.silent.example.dev/db -n shop
  kind: Wait
  case: uncordons_when_an_operator_never_reacts

- row: AwaitingOperator/MayClear/runs
  when: a PDB without an owner selects the pods of an operator
  budgets: [engine]
  message: >-
    PDB shop/engine (minAvailable 1 of 1) allows no eviction. The operator of Manager engine probably moves this pod itself
    when it sees the cordon or the eviction request.
  remedy: >-
    wait for the operator of Manager engine; if the pod stays, read its status: kubectl describe manager.storage.example.dev/engine
    -n shop
  kind: Wait
  case: storage_operator_releases_the_node

- row: AwaitingOperator/MayClear/single
  when: a database with one instance
  budgets: [db-primary]
  message: >-
    PDB shop/db-primary (minAvailable 1 of 1) allows no eviction, and Cluster db has only one instance. Its operator
    cannot switch to another one, so this pod blocks its node, or is down while it moves.
  remedy: >-
    add a second instance, or accept the downtime and turn off the PDB in the operator's settings
  kind: Other
  case: names_a_single_instance_in_advance

- row: AwaitingOperator/MayClear/role
  when: a PDB without an owner selects a pod by its role
  budgets: [sql]
  message: >-
    PDB shop/sql (minAvailable 1 of 1) allows no eviction. It selects a role among the pods of StatefulSet sql, and
    an operator probably gives that role to another pod when it sees the cordon or the eviction request.
  remedy: >-
    wait for the operator that assigns roles in StatefulSet sql; if the pod stays, look at the log of that operator
  kind: Wait
  case: uncordons_when_an_operator_never_reacts

- row: AwaitingOperator/MayClear/answered
  when: the webhook of the operator has denied the eviction
  budgets: [broker]
  message: >-
    PDB shop/broker (minAvailable 3 of 3) allows no eviction. The operator of PodSet broker probably moves this pod itself
    when it sees the cordon or the eviction request. Its answer: “admission webhook "guard.example.dev" denied the
    request: the pod will be rolled by its operator”.
  remedy: >-
    wait for the operator of PodSet broker; if the pod stays, read its status: kubectl describe podset.kafka.example.dev/broker -n
    shop
  kind: Wait
  case: broker_operator_replaces_pods_one_by_one
  explain: verify

- row: AwaitingOperator/MayClear/timedOut
  when: the operator did not react in time
  budgets: [db]
  message: >-
    PDB shop/db (minAvailable 1 of 1) allows no eviction. The operator of Cluster db probably moves this pod itself when it
    sees the cordon or the eviction request. The operator did not react within spec.timeouts.operator, so the node
    was uncordoned.
  remedy: >-
    once the operator of Cluster db is repaired, or if it needs more time, raise spec.timeouts.operator to try this node again at once;
    to find out why it did not react, read its status: kubectl describe cluster.silent.example.dev/db -n shop
  kind: Other
  case: uncordons_when_an_operator_never_reacts
  explain: otherwise

- row: BudgetSyncFailed/NeverClears
  when: a finished Job that nobody deletes
  budgets: [mixed]
  message: >-
    PDB shop/mixed (maxUnavailable 1) allows no eviction, because the disruption controller cannot compute it:
    “jobs.batch does not implement the scale subresource”. Cause: import-‹7h2kq› on node-b (Job import, finished).
  remedy: >-
    delete Job import, or append to matchExpressions of PDB shop/mixed: {key: batch.kubernetes.io/job-name, operator:
    DoesNotExist}, {key: job-name, operator: DoesNotExist}
  kind: EditBudget
  case: explains_pods_that_never_clear

- row: BudgetSyncFailed/NeverClears/daemonset
  when: a DaemonSet
  budgets: [tier]
  message: >-
    PDB shop/tier (maxUnavailable 1) allows no eviction, because the disruption controller cannot compute it:
    “daemonsets.apps does not implement the scale subresource”. Cause: agent-‹7h2kq› on node-a (DaemonSet agent).
  remedy: >-
    exclude the pods of DaemonSet agent from the selector of PDB shop/tier, or in PDB shop/tier write
    minAvailable: 1 instead of maxUnavailable: 1
  kind: EditBudget
  case: explains_pods_that_never_clear

- row: BudgetSyncFailed/NeverClears/misspelt
  when: an invalid amount
  budgets: [web]
  message: >-
    PDB shop/web (maxUnavailable 1.5%) allows no eviction, because the disruption controller cannot compute it:
    “invalid value for IntOrString: invalid value "1.5%": strconv.Atoi: parsing "1.5": invalid syntax”.
  remedy: >-
    in PDB shop/web write a number of pods, such as maxUnavailable: 1, or a whole percentage, such as maxUnavailable:
    "50%"
  kind: EditBudget
  unit: the server refuses such an amount

- row: BudgetSyncFailed/MayClear
  when: a running Job
  budgets: [web]
  message: >-
    PDB shop/web (maxUnavailable 1) allows no eviction, because the disruption controller cannot compute it:
    “jobs.batch does not implement the scale subresource”. Cause: report-‹7h2kq› on node-a (Job report).
  remedy: >-
    wait until Job report ends, then delete it (or set its ttlSecondsAfterFinished), or append to matchExpressions of
    PDB shop/web: {key: batch.kubernetes.io/job-name, operator: DoesNotExist}, {key: job-name, operator:
    DoesNotExist}
  kind: EditBudget
  case: job_under_max_unavailable_fails_the_budget

- row: BudgetNeverAllows/NeverClears
  budgets: [web]
  message: >-
    PDB shop/web (maxUnavailable 0 of 2) can never allow an eviction: it requires 2 healthy pods, and Deployment web
    (2 replicas) can have 2 at most.
  remedy: "in PDB shop/web write maxUnavailable: 1 instead of maxUnavailable: 0"
  kind: EditBudget
  case: leaves_node_alone_when_budget_never_allows

- row: BudgetNeverAllows/NeverClears/minAvailable
  when: minAvailable equals the number of replicas
  budgets: [web]
  message: >-
    PDB shop/web (minAvailable 3 of 3) can never allow an eviction: it requires 3 healthy pods, and Deployment web (3
    replicas) can have 3 at most.
  remedy: "in PDB shop/web write maxUnavailable: 1 instead of minAvailable: 3, or run at least 4 replicas"
  kind: EditBudget
  case: min_available_equal_to_replicas_never_allows

- row: BudgetNeverAllows/NeverClears/neither
  when: the PDB has neither minAvailable nor maxUnavailable
  budgets: [empty]
  message: >-
    PDB shop/empty has neither minAvailable nor maxUnavailable, so it can never allow an eviction.
  remedy: "write maxUnavailable: 1 in PDB shop/empty"
  kind: EditBudget
  case: explains_pods_that_never_clear

- row: BudgetNeverAllows/NeverClears/unread
  when: an owner whose scale could not be read
  budgets: [web]
  message: >-
    PDB shop/web (maxUnavailable 0) can never allow an eviction: it requires as many healthy pods as Store kv wants,
    whatever the scale.
  remedy: "in PDB shop/web write maxUnavailable: 1 instead of maxUnavailable: 0"
  kind: EditBudget
  case: judges_budgets_without_permission_to_read_scales
  explain: otherwise

- row: BudgetNeverAllows/MayClear
  when: a pod of a Job
  budgets: [report]
  message: >-
    PDB shop/report (minAvailable 1 of 1) can never allow an eviction: it requires 1 healthy pod, and Job report (no
    scale; 1 pod here) can have 1 at most. It may finish by itself.
  remedy: >-
    wait until the pod has finished, with a longer timeout if needed; otherwise
    in PDB shop/report write minAvailable: 0 instead of minAvailable: 1 (its only pod is then down while it is
    replaced)
  kind: EditBudget
  case: budgets_never_block_finishing_pods_forever

- row: BudgetNeverAllows/MayClear/surplus
  when: its owner is scaling down
  budgets: [db]
  message: >-
    PDB shop/db (maxUnavailable 0 of 2) can never allow an eviction: it requires 2 healthy pods, and StatefulSet db
    (2 replicas) can have 2 at most. StatefulSet db is scaling down from 3 to 2 pods, so its controller may delete this
    pod.
  remedy: "in PDB shop/db write maxUnavailable: 1 instead of maxUnavailable: 0; also repair db-1 on node-a and db-2 on node-a"
  kind: EditBudget
  case: explains_a_scale_down_behind_a_broken_pod

- row: BudgetCountsNone/NeverClears
  budgets: [lone]
  message: >-
    PDB shop/lone (maxUnavailable 1 of 0) allows no eviction: it counts the replicas of controllers, and its pods
    have no controller (lone).
  remedy: "in PDB shop/lone write minAvailable: 0 instead of maxUnavailable: 1"
  kind: EditBudget
  case: explains_pods_that_never_clear
  explain: otherwise

- row: BudgetCountsNone/MayClear
  when: a pod with restartPolicy Never
  budgets: [task]
  message: >-
    PDB shop/task (maxUnavailable 1 of 0) allows no eviction: it counts the replicas of controllers, and its pods
    have no controller (task). It may finish by itself.
  remedy: >-
    wait until the pod has finished, with a longer timeout if needed; otherwise
    in PDB shop/task write minAvailable: 0 instead of maxUnavailable: 1
  kind: EditBudget
  case: budgets_never_block_finishing_pods_forever
  explain: otherwise

- row: OwnerScalingDown/WillClear
  budgets: [web]
  message: >-
    PDB shop/web (maxUnavailable 1 of 3) allows no eviction now: expected 3, healthy 2, desired 2 (its status still
    reports expected 3, healthy 3, desired 2, allowed 0). ReplicaSet web-‹6c9d7f8b54› of Deployment web is scaling down
    from 2 to 1 pod, and deletes the others itself.
  remedy: "nothing to change: wait until ReplicaSet web-‹6c9d7f8b54› of Deployment web has scaled down"
  kind: Wait
  case: reports_a_stale_budget

- row: OwnerScalingDown/MayClear/idle
  when: the controller deletes no pod
  budgets: [web]
  message: >-
    PDB shop/web (maxUnavailable 1 of 3) allows no eviction now: expected 3, healthy 2, desired 2 (its status still
    reports expected 3, healthy 3, desired 2, allowed 0). ReplicaSet web-‹6c9d7f8b54› of Deployment web is scaling down
    from 2 to 1 pod, but has deleted none since at least ‹2026-12-01T10:00:00Z›.
  remedy: check that kube-controller-manager runs
  kind: Other
  case: reports_a_stale_budget
  explain: otherwise

- row: OwnerScalingDown/MayClear
  when: a StatefulSet waits for one of its pods
  budgets: [web]
  message: >-
    PDB shop/web (minAvailable 50% of 2 = 1) allows no eviction now: expected 2, healthy 1, desired 1. StatefulSet
    web is scaling down from 3 to 2 pods, one by one, and waits for web-1 on node-a (CrashLoopBackOff, 3 restarts, not
    Ready since ‹2026-12-01T10:00:00Z›).
  remedy: "repair web-1 on node-a: kubectl describe pod/web-1 -n shop"
  kind: Other
  case: explains_a_scale_down_behind_a_broken_pod

- row: BudgetStale/MayClear
  budgets: [web]
  message: >-
    PDB shop/web (maxUnavailable 1 of 3) has had an outdated status since at least ‹2026-12-01T10:00:00Z›: it reports
    expected 3, healthy 3, desired 2, allowed 0, but should report expected 3, healthy 2, desired 2, allowed 0.
  remedy: >-
    check that kube-controller-manager runs and is not overloaded, and have the PDB computed again: kubectl annotate
    pdb/web -n shop checked=‹4711› --overwrite
  kind: Other
  case: reports_a_stale_budget
  explain: otherwise

- row: BudgetShrunk/MayClear
  budgets: [all]
  message: >-
    PDB shop/all (maxUnavailable 1 of 2) reports disruptionsAllowed 1 only because it no longer counts Deployment
    ‹one›, whose evicted pods were not replaced: it expects 2 pods instead of 3. With Deployment ‹one› it would require
    2 healthy pods and has 2, so no more pods are evicted. No pod is created: “pods "‹one›-‹6c9d7f8b54-x2k1p›" is
    forbidden: exceeded quota: full, requested: pods=1, used: pods=‹2›, limited: pods=0”.
  remedy: >-
    scale Deployment ‹one› to 0 if it is not needed, or find out why it creates no pod: kubectl describe deployment/‹one› -n shop
  kind: Other
  case: does_not_trust_a_shrunk_budget
  explain: otherwise

- row: ReplacementMissing/MayClear
  when: a ResourceQuota is used up
  budgets: [web]
  message: >-
    PDB shop/web (maxUnavailable 1 of 3) allows no eviction now: expected 3, healthy 2, desired 2. Deployment web has
    2 of 3 pods: “pods "web-‹6c9d7f8b54-x2k1p›" is forbidden: exceeded quota: full, requested: pods=1, used: pods=‹2›,
    limited: pods=0”.
  remedy: >-
    raise ResourceQuota shop/full, or free some of it, so that Deployment web can create pods
  kind: Other
  case: quotes_why_replacements_are_missing

- row: ReplacementMissing/MayClear/order
  when: a StatefulSet waits for one of its pods
  budgets: [db]
  message: >-
    PDB shop/db (maxUnavailable 2 of 3) allows no eviction now: expected 3, healthy 1, desired 1. StatefulSet db has
    2 of 3 pods, and has created none since at least ‹2026-12-01T10:00:00Z›. A StatefulSet creates its pods in order,
    and waits for db-0 on node-b (CrashLoopBackOff, 3 restarts, not Ready since ‹2026-12-01T09:59:30Z›).
  remedy: "repair db-0 on node-b: kubectl describe pod/db-0 -n shop"
  kind: Other
  case: explains_a_stateful_set_behind_a_broken_pod
  explain: otherwise

- row: ReplacementPending/MayClear
  budgets: [web]
  message: >-
    PDB shop/web (minAvailable 2 of 3) allows no eviction now: expected 3, healthy 2, desired 2. The scheduler finds
    no node for web-‹6c9d7f8b54-x2k1p›: “‹0/4 nodes are available: 1 node(s) were unschedulable, 3 node(s) didn't match
    Pod's node affinity/selector.›”.
  remedy: >-
    give web-‹6c9d7f8b54-x2k1p› a node: add one that fits, uncordon one that no plan drains, or relax the pod's
    affinity, topology spread, selector or requests
  kind: Other
  case: quotes_why_replacements_are_pending

- row: ReplacementPending/MayClear/preflight
  when: a preflight finds no free capacity
  budgets: [db]
  message: >-
    PDB shop/db allows 1 pod to be unavailable, but the replacements of 2 pods would find no other node: db-‹6c9d7f8b54-m4x9z› and
    db-‹6c9d7f8b54-x2k1p›.
  remedy: >-
    add or uncordon a node that fits these pods, or let PDB shop/db allow 2 unavailable pods; if an autoscaler adds a node,
    the plan succeeds
  kind: Other
  case: other_pods_wait_until_a_budget_has_found_room
  explain: otherwise

- row: ReplacementPending/NeverClears
  when: before the node is started
  budgets: [db]
  message: >-
    PDB shop/db allows 1 pod to be unavailable, but the replacements of 2 pods can run only on this node, because of their volumes or
    their node selector: db-‹6c9d7f8b54-m4x9z› and db-‹6c9d7f8b54-x2k1p›.
  remedy: >-
    let PDB shop/db allow 2 unavailable pods, or move these pods to other nodes
  kind: EditBudget
  case: leaves_a_node_alone_whose_pods_fit_no_other
  explain: otherwise

- row: BudgetUnhealthy/MayClear
  budgets: [web]
  message: >-
    PDB shop/web (minAvailable 2 of 3) allows no eviction now: expected 3, healthy 1, desired 2. Unready:
    web-‹6c9d7f8b54-x2k1p› on node-a (CrashLoopBackOff, 3 restarts, not Ready since ‹2026-12-01T10:00:00Z›) and
    web-‹6c9d7f8b54-z7m4q› on node-a (CrashLoopBackOff, 3 restarts, not Ready since ‹2026-12-01T10:00:01Z›).
  remedy: >-
    repair web-‹6c9d7f8b54-x2k1p› on node-a and web-‹6c9d7f8b54-z7m4q› on node-a: kubectl describe
    pod/web-‹6c9d7f8b54-x2k1p› -n shop
  kind: Other
  case: unready_pods_block_a_budget

- row: BudgetUnhealthy/MayClear/itself
  when: a pod that is itself unready
  budgets: [web]
  message: >-
    PDB shop/web (minAvailable 2 of 3) allows no eviction now: expected 3, healthy 1, desired 2. Unready:
    web-‹6c9d7f8b54-x2k1p› on node-a (CrashLoopBackOff, 3 restarts, not Ready since ‹2026-12-01T10:00:00Z›). This pod is
    unready itself (CrashLoopBackOff, 3 restarts, not Ready since ‹2026-12-01T10:00:01Z›), and the PDB allows the
    eviction of unready pods only while healthy ≥ desired > 0 (unhealthyPodEvictionPolicy: IfHealthyBudget).
  remedy: >-
    repair web-‹6c9d7f8b54-z7m4q› on node-a and web-‹6c9d7f8b54-x2k1p› on node-a, or set unhealthyPodEvictionPolicy:
    AlwaysAllow in PDB shop/web: kubectl describe pod/web-‹6c9d7f8b54-z7m4q› -n shop
  kind: Other
  case: unready_pods_block_a_budget

- row: BudgetExhausted/WillClear
  budgets: [web]
  message: >-
    PDB shop/web (maxUnavailable 1 of 2) allows no eviction now: expected 2, healthy 1, desired 1. Being replaced or
    starting: web-‹6c9d7f8b54-x2k1p› on node-spare (starting since ‹2026-12-01T10:00:00Z›).
  remedy: >-
    nothing to change: wait until the replacements are Ready; to drain faster, let PDB shop/web allow more evictions
    at once
  kind: Wait
  case: explains_waits_for_slow_replacements

- row: BudgetExhausted/MayClear
  when: the kubelet of a StatefulSet's pod is silent
  budgets: [db]
  message: >-
    PDB shop/db (maxUnavailable 1 of 2) allows no eviction now: expected 2, healthy 1, desired 1. Being replaced or
    starting: db-‹0› on node-a (terminating, but the kubelet of node-a does not report).
  remedy: >-
    bring node-a back; or, once the machine is confirmed to be off, give its node the taint
    node.kubernetes.io/out-of-service: kubectl taint node node-a
    node.kubernetes.io/out-of-service=nodeshutdown:NoExecute
  kind: Other
  case: waits_for_pod_gc_on_a_dead_node

- row: BudgetExhausted/MayClear/finalizer
  when: finalizers keep a StatefulSet's pod
  budgets: [web]
  message: >-
    PDB shop/web (maxUnavailable 1 of 2) allows no eviction now: expected 2, healthy 1, desired 1. Being replaced or
    starting: web-0 on node-a (terminating, kept by finalizer example.com/hold).
  remedy: >-
    find out why the controller of finalizer example.com/hold does not remove it; if its work is done, remove it from
    metadata.finalizers of pod shop/web-0
  kind: Other
  case: explains_a_stateful_set_pod_with_a_finalizer

- row: BudgetExhausted/MayClear/overdue
  when: a StatefulSet's pod is overdue
  budgets: [web]
  message: >-
    PDB shop/web (maxUnavailable 1 of 2) allows no eviction now: expected 2, healthy 1, desired 1. Being replaced or
    starting: web-0 on node-a (terminating, overdue since ‹2026-12-01T10:00:35Z›).
  remedy: >-
    check the kubelet and the container runtime of node-a: the containers of web-0 do not end
  kind: Other
  case: explains_a_stateful_set_pod_that_does_not_end

- row: BudgetExhausted/MayClear/creating
  when: the containers of a replacement are not created
  budgets: [web]
  message: >-
    PDB shop/web (maxUnavailable 1 of 2) allows no eviction now: expected 2, healthy 1, desired 1. Being replaced or
    starting: web-7d-1 on node-a (starting since ‹2026-12-01T09:59:20Z›). Still in ContainerCreating: web-7d-1.
  remedy: >-
    a slow image pull ends by itself, but FailedMount, FailedAttachVolume and FailedCreatePodSandBox may need repair, so read the events of web-7d-1: kubectl describe pod/web-7d-1 -n shop
  kind: Other
  unit: simulated kubelets create no containers; e2e/nodes shows it on real ones

- row: BudgetExhausted/MayClear/unread
  when: an owner's scale could not be read
  budgets: [web]
  message: >-
    PDB shop/web (minAvailable 3 of 3) allows no eviction now: expected 3, healthy 3, desired 3. The scale of Store
    kv could not be read. No pod is starting or being replaced that would help.
  remedy: >-
    grant the drainplan controller (for kubectl drainplan explain: your user) the verb get on the scale subresource of
    Store kv, or with --from add the object and its CustomResourceDefinition: only the scale shows whether PDB
    shop/web can ever allow an eviction
  kind: Other
  case: judges_budgets_without_permission_to_read_scales
  explain: otherwise

- row: BudgetExhausted/MayClear/perhaps
  when: an owner without a scale may not replace its pods
  budgets: [jobs]
  message: >-
    PDB shop/jobs (minAvailable 1 of 2) allows no eviction now: expected 2, healthy 1, desired 1. Being replaced or
    starting: ‹left-7h2kq› on node-a (terminating, gone by ‹2026-12-01T10:00:05Z›). Job ‹left› has no scale, so perhaps
    nothing replaces ‹left-7h2kq›, and then the PDB can never allow an eviction.
  remedy: >-
    check that Job ‹left› replaces its pods; if not, in PDB shop/jobs write minAvailable: 0 instead of minAvailable:
    1
  kind: Other
  case: explains_a_budget_over_jobs

- row: BudgetRefused/MayClear
  when: too many unconfirmed evictions
  budgets: [db]
  message: >-
    PDB shop/db lists 2001 evictions that the disruption controller has not confirmed. The server refuses evictions
    while there are more than 2000 (403).
  remedy: >-
    check that kube-controller-manager runs: its disruption controller corrects the PDB's status
  kind: Other
  case: reports_a_stale_budget

- row: BudgetRefused/MayClear/negative
  when: disruptionsAllowed is below 0
  budgets: [web]
  message: >-
    PDB shop/web reports disruptionsAllowed -1. The server refuses evictions while it is below 0 (403).
  remedy: >-
    check that kube-controller-manager runs: its disruption controller corrects the PDB's status
  kind: Other
  unit: the server refuses to store a negative allowance (422)

- row: AwaitingReplacement/WillClear
  when: the plan has pods.unbudgetedWait
  message: >-
    No PDB selects this pod, so the plan evicts the pods of Deployment free one at a time (spec.pods.unbudgeted). The
    next eviction waits for free-‹6c9d7f8b54-x2k1p› on node-spare to be Ready, at most until ‹2026-12-01T10:02:00Z›
    (spec.pods.unbudgetedWait: 2m).
  remedy: >-
    nothing to change: wait for the replacement; to evict more pods at once, write a PDB for the pods of Deployment
    free
  kind: Wait
  case: explains_waits_for_slow_replacements
  explain: otherwise

- row: AwaitingReplacement/MayClear
  when: a replacement of the last Ready pod's workload has failed
  message: >-
    No PDB selects this pod, but it is the last Ready pod of Deployment web, and web-7d-1 on node-a fails
    (CrashLoopBackOff, 5 restarts). The plan keeps it until another pod works (spec.pods.unbudgeted: OneAtATime).
  remedy: >-
    repair web-7d-1, whose events say why it fails: kubectl describe pod/web-7d-1 -n shop
  kind: Other
  unit: a case on real nodes shows this wait
  explain: otherwise

- row: AwaitingReplacement/WillClear/fastest
  when: the node was started early, in the fastest order
  message: >-
    The plan has moved another pod of this workload from an earlier node. This pod keeps running until the replacement
    of the other pod is available (spec.pace.awaitReplacements):
    web-‹6c9d7f8b54-x2k1p› on node-spare.
  remedy: >-
    nothing to change: wait for the replacement
  kind: Wait
  case: a_starting_replacement_holds_back_only_its_owner
  explain: otherwise

- row: AwaitingReplacement/MayClear/fastest
  when: the replacement of a pod from an earlier node fails
  message: >-
    The plan has moved another pod of this workload from an earlier node. This pod keeps running until the replacement
    of the other pod is available (spec.pace.awaitReplacements):
    web-‹6c9d7f8b54-x2k1p› on node-spare (CrashLoopBackOff, 3 restarts, not Ready since
    ‹2026-12-01T10:02:00Z›).
  remedy: >-
    repair web-‹6c9d7f8b54-x2k1p› on node-spare: kubectl describe pod/web-‹6c9d7f8b54-x2k1p› -n shop
  kind: Other
  case: a_starting_replacement_holds_back_only_its_owner
  explain: otherwise

- row: ReturnsToNode/NeverClears
  message: >-
    This pod tolerates the cordon (node.kubernetes.io/unschedulable), and its node selector, node affinity and
    tolerations allow no other Ready node. After an eviction, its replacement would return to node-a.
  remedy: >-
    remove that toleration from Deployment agent, or let it run on another node; if the pod belongs to its node, write a
    rule with action Skip in spec.pods.rules
  kind: Other
  case: leaves_a_pod_that_would_return

- row: ReturnsToNode/NeverClears/controller
  when: the controller's own pod
  message: >-
    The controller runs in this pod, and no other replica is Ready on another node. The pod fits on no other Ready and
    uncordoned node. After an eviction the controller could not start again, and nobody would uncordon this node.
  remedy: >-
    add or uncordon a node for the controller, or run two replicas on different nodes; to leave the pod where it is,
    write a rule with action Skip in spec.pods.rules
  kind: Other
  case: does_not_evict_itself_without_another_node
  explain: otherwise

- row: ReturnsToNode/MayClear
  when: two pods of its owner have come back
  message: >-
    Two pods of Deployment web have come back to node-a since it was cordoned: they tolerate
    node.kubernetes.io/unschedulable. This pod is not evicted, because it would come back too.
  remedy: >-
    remove that toleration from Deployment web; if the pod belongs to its node, write a rule with action Skip in
    spec.pods.rules
  kind: Other
  case: stops_evicting_pods_that_return
  explain: otherwise

- row: FinalizerHolds/MayClear
  message: >-
    Deleted at ‹2026-12-01T10:00:00Z› with grace period 0, but the object is kept by finalizer e2e.drainplan.dev/hold.
  remedy: >-
    find out why the controller of finalizer e2e.drainplan.dev/hold does not remove it; if its work is done, remove it
    from metadata.finalizers of pod shop/web-‹6c9d7f8b54-x2k1p›
  kind: Other
  case: finalizer_blocks_a_node_until_its_deadline

- row: KubeletUnreachable/MayClear
  message: >-
    This pod should be gone by ‹2026-12-01T10:00:00Z›, but the kubelet of node-a does not report (Ready is Unknown), so
    nobody confirms that its containers have ended.
  remedy: >-
    bring node-a back; or, once the machine is confirmed to be off, give its node the taint
    node.kubernetes.io/out-of-service: kubectl taint node node-a
    node.kubernetes.io/out-of-service=nodeshutdown:NoExecute
  kind: Other
  case: waits_for_pod_gc_on_a_dead_node

- row: KubeletUnreachable/WillClear
  when: the node is tainted as out of service
  message: >-
    This pod should be gone by ‹2026-12-01T10:00:00Z›. Its node node-a is not Ready (Ready is Unknown) and has the taint
    node.kubernetes.io/out-of-service, so the pod garbage collection of kube-controller-manager marks the pod Failed and
    deletes it within 20 s.
  remedy: >-
    nothing to change: wait for the pod garbage collection; if it takes longer, check that kube-controller-manager runs
  kind: Wait
  case: waits_for_pod_gc_on_a_dead_node
  explain: unasked

- row: Terminating/WillClear
  message: >-
    Terminating, and should be gone by ‹2026-12-01T10:00:00Z› (grace period 5 s).
  remedy: >-
    nothing to change: wait until its containers have ended
  kind: Wait
  case: explains_pods_of_a_deleted_node

- row: TerminatingOverdue/MayClear
  message: >-
    Terminating, and overdue since ‹2026-12-01T10:00:35Z›: the grace period of 5 s ended at ‹2026-12-01T10:00:05Z›, and
    the kubelet of node-a has not confirmed that its containers have ended.
  remedy: >-
    check the kubelet and the container runtime of node-a: the containers of web-‹6c9d7f8b54-x2k1p› do not end
  kind: Other
  case: reports_overdue_termination

- row: NamespaceTerminating/WillClear
  message: >-
    Namespace shop is being deleted: the server refuses evictions in it (403), and the namespace controller deletes this
    pod.
  remedy: >-
    nothing to change: wait until namespace shop is gone
  kind: Wait
  case: explains_a_terminating_namespace

- row: NamespaceTerminating/MayClear
  when: the namespace controller reports a problem
  message: >-
    Namespace shop is being deleted: the server refuses evictions in it (403), and the namespace controller, which
    deletes its pods, reports a problem: “Failed to delete all resource types, 1 remaining: pods "Unknown" is forbidden:
    ValidatingAdmissionPolicy 'shop' with binding 'shop' denied request: pods are kept here”.
  remedy: >-
    ask the team that runs ValidatingAdmissionPolicy shop to allow the deletion of namespace shop
  kind: Other
  case: explains_a_terminating_namespace

- row: AdmissionDenied/MayClear
  when: a ValidatingAdmissionPolicy
  message: >-
    Admission denied the eviction (422): “pods "web-‹6c9d7f8b54-x2k1p›" is forbidden: ValidatingAdmissionPolicy 'shop'
    with binding 'shop' denied request: evictions are frozen here”.
  remedy: >-
    ask the team that runs ValidatingAdmissionPolicy shop to move this pod, or to allow its eviction
  kind: Other
  case: explains_denied_evictions
  explain: verify

- row: AdmissionDenied/MayClear/webhook
  when: a webhook that answers 429
  message: >-
    Admission denied the eviction (429): “admission webhook "guard.example.dev" denied the request: virtual machine db
    is being migrated by its operator”.
  remedy: >-
    ask the team that runs webhook guard.example.dev to move this pod, or to allow its eviction
  kind: Other
  case: explains_denied_evictions
  explain: verify

- row: AdmissionUnavailable/MayClear
  message: >-
    The server could not call an admission webhook for evictions (500): “Internal error occurred: failed calling webhook
    "guard.example.dev": failed to call webhook: Post "https://127.0.0.1:‹8443›/?timeout=30s": dial tcp
    127.0.0.1:‹8443›: connect: connection refused”.
  remedy: >-
    repair the service of webhook guard.example.dev, or set failurePolicy: Ignore in its configuration
  kind: Other
  case: explains_denied_evictions
  explain: verify

- row: ApiThrottled/WillClear
  message: >-
    The API server is too busy for the eviction (429): “Too many requests, please try again later.”.
  remedy: >-
    nothing to change: drainplan tries again; if it lasts, check the load of the API server
  kind: Wait
  case: explains_a_throttling_server
  explain: otherwise

- row: ServerError/MayClear
  when: a webhook's condition fails
  message: >-
    The server refused the eviction (403 Forbidden): “pods "web-‹6c9d7f8b54-x2k1p›" is forbidden: expression
    'object.metadata.labels['team'] == 'x'' resulted in error: no such key: labels”.
  remedy: >-
    look for this error in the log of the API server
  kind: Other
  case: explains_denied_evictions
  explain: verify
