# These two plans drain each node of a k3s cluster and upgrade k3s: first on the servers, then on the agents. They are for a k3s that
# the script at get.k3s.io has installed. They need the component `jobs`; see docs/maintenance.md#run-jobs.
# Set the version in three places below: in the image, and in both plans.
#   kubectl apply -f manifests/samples/jobs/upgrade-k3s.yaml
#   kubectl get drainplans --watch
# The plans start at once, on all nodes, and delete the data in emptyDir volumes. A node that has the version already is not touched.
# If an upgrade fails, its node stays cordoned, and its plan fails. The plans start no node if the version is more than one minor
# version ahead of a server. For the next version, delete both plans and apply this file again.
#
# For RKE2, change only these three places: the image is docker.io/rancher/rke2-upgrade:v1.35.2-rke2r1, and the version is v1.35.2+rke2r1.
#
# No test runs this file, k3s or RKE2. The template follows the source code of the two images and of system-upgrade-controller.
apiVersion: batch/v1
kind: CronJob
metadata:
  name: upgrade-k3s
  namespace: drainplan-jobs
  annotations:
    drainplan.dev/on-node: "true"
spec:
  # This CronJob is only a template: the plan creates the Jobs, and the schedule is never used.
  suspend: true
  schedule: "@yearly"
  jobTemplate:
    spec:
      template:
        spec:
          restartPolicy: Never
          automountServiceAccountToken: false
          nodeSelector: {kubernetes.io/os: linux}
          # The container looks for the process of k3s, replaces its program under /host, and ends it. The init system then starts
          # the new k3s. The container runtime restarts too, so this pod may end as Unknown, with exit code 255. That is no failure:
          # the version of the kubelet decides.
          hostPID: true
          hostNetwork: true
          containers:
          - name: upgrade
            # The image contains the new k3s, and does not read KUBELET_VERSION. Its tag is the version with - instead of +.
            image: docker.io/rancher/k3s-upgrade:v1.35.2-k3s1
            args: [upgrade]
            securityContext:
              privileged: true
            volumeMounts:
            - {name: host, mountPath: /host}
          volumes:
          - {name: host, hostPath: {path: /, type: Directory}}
---
# Rancher keeps its own record of the version, so upgrade its clusters in Rancher. This Job refuses such a node before its cordon.
apiVersion: batch/v1
kind: CronJob
metadata:
  name: refuse-rancher
  namespace: drainplan-jobs
  annotations:
    drainplan.dev/on-node: "true"
spec:
  suspend: true
  schedule: "@yearly"
  jobTemplate:
    spec:
      template:
        spec:
          restartPolicy: Never
          automountServiceAccountToken: false
          nodeSelector: {kubernetes.io/os: linux}
          containers:
          - name: refuse-rancher
            image: docker.io/library/busybox:1.37
            command: [sh, -c, 'if [ -e /host/etc/rancher/agent ]; then echo "Rancher manages this node: upgrade it there"; exit 1; fi']
            terminationMessagePolicy: FallbackToLogsOnError
            volumeMounts:
            - {name: host, mountPath: /host, readOnly: true}
          volumes:
          - {name: host, hostPath: {path: /, type: Directory}}
---
apiVersion: drainplan.dev/v1alpha1
kind: DrainPlan
metadata:
  name: upgrade-k3s-servers
spec:
  nodes:
    selector:
      # Servers that run only etcd lack this label. Copy this plan for them, with the key node-role.kubernetes.io/etcd.
      matchExpressions:
      - {key: node-role.kubernetes.io/control-plane, operator: Exists}
  # Uncomment the next two lines if you have a single server, or exactly two etcd members. The API server is then down while k3s restarts.
  # pace:
  #   allowControlPlaneOutage: true
  # One node may fail to drain. A second failed node ends the plan. A failed upgrade always stops the plan.
  maxFailedNodes: 1
  pods:
    # Evict deletes the data in emptyDir volumes. With Refuse, the default, the metrics-server of k3s would block its node.
    emptyDir: Evict
    # Replicas without a PDB leave one after the other.
    unbudgeted: OneAtATime
  timeouts:
    node: 15m
    maintenance: 20m
  jobs:
    beforeDrain: refuse-rancher
    maintenance: upgrade-k3s
  afterDrain:
    waitFor: Upgrade
    kubeletVersion: v1.35.2+k3s1
---
# This plan waits (AwaitingControlPlane) while the plan above has servers to upgrade. Keep this plan at the end of the file, so that
# kubectl creates it last.
apiVersion: drainplan.dev/v1alpha1
kind: DrainPlan
metadata:
  name: upgrade-k3s-agents
spec:
  nodes:
    selector:
      matchExpressions:
      - {key: node-role.kubernetes.io/control-plane, operator: DoesNotExist}
      - {key: node-role.kubernetes.io/etcd, operator: DoesNotExist}
  # One node may fail to drain. A second failed node ends the plan. A failed upgrade always stops the plan.
  maxFailedNodes: 1
  pods:
    # Evict deletes the data in emptyDir volumes. With Refuse, the default, the metrics-server of k3s would block its node.
    emptyDir: Evict
    # Replicas without a PDB leave one after the other.
    unbudgeted: OneAtATime
  timeouts:
    node: 15m
    maintenance: 20m
  jobs:
    beforeDrain: refuse-rancher
    maintenance: upgrade-k3s
  afterDrain:
    waitFor: Upgrade
    kubeletVersion: v1.35.2+k3s1
