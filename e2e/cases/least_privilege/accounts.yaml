# What docs/reference/security.md says about rights. mod.rs explains the fields.
- prepare:
  - apply -f $ROOT/e2e/cases/least_privilege/objects.yaml
  - wait --for=condition=Ready node/a --timeout=5m
  - label node a $MANY_KEYS
  - annotate node a $MANY_KEYS
  token: &controller drainplan-controller -n drainplan-system
  allowed:
  - patch node a -p {"spec":{"unschedulable":true}}
  - label node a drainplan.dev/state=drained drainplan.dev/reboot-required-
  - label node b remediation.medik8s.io/exclude-from-remediation=true node.kubernetes.io/exclude-from-external-load-balancers=true
  - annotate node b drainplan.dev/plan=x cluster-autoscaler.kubernetes.io/scale-down-disabled=true karpenter.sh/do-not-disrupt=true
  - patch node a --type=json -p [{"op":"add","path":"/spec/taints/-","value":{"key":"drainplan.dev/pending","effect":"PreferNoSchedule"}}]
  - patch node a --type=json -p [{"op":"remove","path":"/spec/taints/1"}]
  - patch drainplan plan --type=merge -p {"metadata":{"finalizers":["example.dev/hold","drainplan.dev/nodes"]}}
  - annotate drainplan plan drainplan.dev/ended=plan/1
  - get lease other -n kube-node-lease
  refused:
    only its own labels:
    - label node a node-restriction.kubernetes.io/trusted=true
    - label node b node-role.kubernetes.io/control-plane=
    - label node a pool=other --overwrite
    - label node a pool-
    only its own annotations:
    - annotate node b example.dev/rack=8
    - annotate node a example.dev/rack-
    only its own taints:
    - patch node a --type=json -p [{"op":"add","path":"/spec/taints/-","value":{"key":"example.dev/out","effect":"NoExecute"}}]
    - patch node a --type=json -p [{"op":"replace","path":"/spec/taints/1/effect","value":"NoExecute"}]
    - patch node a -p {"spec":{"taints":null}}
    only the cordon:
    - &own patch node a -p {"metadata":{"ownerReferences":[{"apiVersion":"v1","kind":"Node","name":"gone","uid":"1"}]}}
    - &hold patch node a -p {"metadata":{"finalizers":["example.dev/other"]}}
    - &release patch node a -p {"metadata":{"finalizers":null}}
    - patch node a -p {"spec":{"providerID":"other"}}
    only the finalizer:
    - patch drainplan plan --type=merge -p {"spec":{"suspend":false}}
    - patch drainplan plan --type=merge -p {"metadata":{"finalizers":null}}
    - patch drainplan plan --type=merge -p {"metadata":{"finalizers":["example.dev/hold","example.dev/other"]}}
    - patch drainplan plan --type=merge -p {"metadata":{"ownerReferences":[{"apiVersion":"v1","kind":"Node","name":"gone","uid":"1"}]}}
    - annotate drainplan plan drainplan.dev/if-required=true
    cannot delete: [delete pod web, delete node a, delete drainplan plan]
    cannot patch: [label pod web app=other]
    cannot list: [get secrets -A, get configmaps -A]
    cannot get:
    - get secret any -n drainplan-system
    - get configmap any -n drainplan-system
    - get lease any -n drainplan-system
    - get lease any -n kube-system

# kubectl reads a subresource before it patches it. The controller does not, and lacks that right.
- prepare:
  - create clusterrole get-status --verb=get --resource=nodes/status
  - create clusterrolebinding get-status --clusterrole=get-status --serviceaccount=drainplan-system:drainplan-controller
  token: *controller
  allowed:
  - patch node a --subresource=status -p {"status":{"conditions":[{"type":"MaintenancePlanned"},{"type":"DrainInProgress"}]}}
  - &condition patch node a --subresource=status -p {"status":{"conditions":[{"type":"Drained"},{"type":"MaintenanceInProgress"}]}}
  refused:
    only the conditions:
    - patch node a --subresource=status -p {"status":{"conditions":[{"type":"Ready","status":"False"}]}}
    - patch node a --subresource=status -p {"status":{"conditions":[{"type":"Ready","$patch":"delete"}]}}
    only its own labels:
    - patch node a --subresource=status -p {"metadata":{"labels":{"pool":"other"}}}
    only the cordon:
    - patch node a --subresource=status -p {"status":{"nodeInfo":{"bootID":"other"}}}

# A tenant, and people with a role in the whole cluster
- prepare:
  - create rolebinding tenant --clusterrole=admin --user=tenant
  - create clusterrolebinding editor --clusterrole=edit --user=editor
  - create clusterrolebinding author --clusterrole=admin --user=author
  flags: --as=tenant
  allowed: [delete pod web]
  refused:
    cannot list: [get drainplans]
    cannot delete: [delete drainplan plan, delete node a]
    cannot patch: [label namespace default drainplan.dev/allow-delete=true]
    nodes "a" is forbidden: [apply --server-side -f $ROOT/e2e/cases/least_privilege/objects.yaml]
- flags: --as=editor
  allowed: [get drainplans]
  refused:
    cannot patch: [label drainplan plan team=a]
- flags: --as=author
  allowed: [label drainplan plan team=a]
  refused:
    violates PodSecurity: [run root -n drainplan-system --image=registry.example/web:1 --privileged]
    may not read Secrets or ConfigMaps:
    - patch drainplan plan --type=merge -p {"spec":{"checks":[{"name":"a","objects":{"apiVersion":"v1","kind":"Secret"},"expression":"true"}]}}

# The components of the controller, all together. The case `needs_its_component_and_no_more_permissions` has more about surge.
- prepare:
  - apply -k $ROOT/manifests/components/surge
  - apply -k $ROOT/manifests/components/delete-pods
  - apply -k $ROOT/manifests/components/jobs
  - create deployment queue --image=registry.example/web:1 --replicas=2
  - create serviceaccount job -n drainplan-jobs
  - run job -n drainplan-jobs --image=registry.example/web:1 --overrides={"spec":{"serviceAccountName":"job"}}
  - label namespace drainplan-jobs drainplan.dev/allow-delete=true
  token: *controller
  allowed:
  - annotate pod web controller.kubernetes.io/pod-deletion-cost=-2147483647
  - patch pod job -n drainplan-jobs -p {"spec":{"activeDeadlineSeconds":1}}
  - create job any -n drainplan-jobs --image=registry.example/web:1
  - delete pod job -n drainplan-jobs
  refused:
    only hand a pod:
    - patch pod web -p {"spec":{"activeDeadlineSeconds":1}}
    - patch pod web -p {"metadata":{"generateName":"other"}}
    - patch pod web -p {"metadata":{"ownerReferences":[{"apiVersion":"v1","kind":"Node","name":"gone","uid":"1"}]}}
    - set image pod/job -n drainplan-jobs job=registry.example/other:1
    cannot patch resource "deployments/scale": [scale deployment queue --replicas=1]
    only in namespaces with the label: [delete pod web]
    cannot create: [create job any --image=registry.example/web:1]

# The reboot agent of node a
- prepare:
  - apply -k $ROOT/manifests/components/reboot
  - run agent -n drainplan-reboot --image=registry.example/web:1 --overrides={"spec":{"nodeName":"a","serviceAccountName":"drainplan-reboot"}}
  token: drainplan-reboot -n drainplan-reboot --bound-object-kind=Pod --bound-object-name=agent
  allowed:
  - label node a drainplan.dev/reboot-required-
  - annotate node a drainplan.dev/rebooting=x drainplan.dev/reboot-delayed=x drainplan.dev/reboot-declined=x
  - annotate node a drainplan.dev/reboot-agent=x drainplan.dev/reboot-required-since=x
  refused:
    only the label drainplan.dev/reboot-required:
    - *own
    - *hold
    - *release
    - label node a drainplan.dev/state=drained
    - annotate node a drainplan.dev/order=x
    - patch node a -p {"spec":{"taints":null}}
    only the node that its pod runs on:
    - label node b drainplan.dev/reboot-required=true
    - annotate node b drainplan.dev/rebooting=x
    cannot patch: [label drainplan plan team=a]

# The Job that applies the plan of the chart
- prepare: [apply -f $ROOT/charts/drainplan/reboot-plan-job.yaml]
  token: drainplan-reboot-plan -n drainplan-system
  refused:
    cannot create: [create --validate=false -f $ROOT/manifests/samples/reboot.yaml]
    cannot patch: [apply --server-side --validate=false -f $ROOT/manifests/samples/reboot.yaml]

# A read-only controller. The case `explains_a_stuck_kubectl_drain_with_the_right_to_read` shows what it writes.
- prepare:
  - delete -k $ROOT/manifests/components/surge
  - delete -k $ROOT/manifests/components/delete-pods
  - apply --server-side --force-conflicts -f $ROOT/overlays/read-only/cluster-role.yaml
  token: *controller
  allowed: [get nodes]
  refused:
    cannot patch: [label node a drainplan.dev/state=drained, *condition, label drainplan plan team=a, label pod web app=other]
    cannot delete: [delete pod web]
    cannot create resource "pods/eviction":
    - create --raw /api/v1/namespaces/default/pods/web/eviction -f -
