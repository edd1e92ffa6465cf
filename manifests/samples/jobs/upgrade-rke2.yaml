# This plan keeps a whole RKE2 cluster at one version: first the servers, one at a time, and then the agents. It is for machines that
# were set up with the script at get.rke2.io. It needs the component `jobs`; see docs/guides/upgrade.md.
# Copy this file, and set your next version below both comments for Renovate. The API server refuses the plan until then.
#   kubectl apply -f upgrade-rke2.yaml
#   kubectl drainplan status upgrade-rke2
# The plan starts at once. For each later upgrade, change only these two versions.
# Before it cordons a node, the plan pulls the image there, and compares the two versions. RKE2 pulls the images of its own
# components only when it restarts.
#
# No test runs RKE2 or the image. The template follows the source code of the image, and its script is tested with stand-ins.
apiVersion: batch/v1
kind: CronJob
metadata:
  name: upgrade-rke2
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
          # The container looks for the process of RKE2, replaces its program under /host, and ends it. The init system then starts
          # the new RKE2. The container runtime restarts too, so this pod may end as Unknown, with exit code 255. That is no failure:
          # the version of the kubelet decides.
          hostPID: true
          hostNetwork: true
          containers:
          - name: upgrade
            # The image contains the new RKE2. Its tag is the version with - instead of +.
            # renovate: datasource=docker depName=docker.io/rancher/rke2-upgrade
            image: docker.io/rancher/rke2-upgrade:vX.Y.Z-rke2r1
            env:
            # The plan runs this template twice on each node: before the cordon, and as the maintenance.
            - name: STEP
              valueFrom: {fieldRef: {fieldPath: "metadata.labels['drainplan.dev/job']"}}
            command: [/bin/sh, -euc]
            args:
            - |
              # Rancher keeps its own record of the version.
              if [ -e /host/etc/rancher/agent ]; then echo "Rancher manages this node: upgrade it there"; exit 1; fi
              found=$(/opt/rke2 --version)
              case $found in
                  *" $KUBELET_VERSION "* | *" $KUBELET_VERSION+"*) ;;
                  *) echo "The plan asks for $KUBELET_VERSION, but the image has $found"; exit 1 ;;
              esac
              if [ "$STEP" = maintenance ]; then exec /bin/upgrade.sh upgrade; fi
            terminationMessagePolicy: FallbackToLogsOnError
            securityContext:
              privileged: true
            volumeMounts:
            - {name: host, mountPath: /host}
          volumes:
          - {name: host, hostPath: {path: /, type: Directory}}
---
apiVersion: drainplan.dev/v1alpha1
kind: DrainPlan
metadata:
  name: upgrade-rke2
spec:
  nodes:
    selector:
      matchLabels:
        kubernetes.io/os: linux
  repeat: WhenNeeded
  # Uncomment the next line if you have a single server, or exactly two etcd members. The API server is then down while RKE2 restarts.
  # pace: {allowControlPlaneOutage: true}
  # The first failed node ends the current run, so that a corrected version takes effect at once. A failed upgrade always stops the plan.
  maxFailedNodes: 0
  # Uncomment the next line to only cordon each node. Its pods are not evicted, and keep running while RKE2 restarts.
  # pods: {rules: [{action: Skip}]}
  # A pod with an emptyDir volume blocks its node. kubectl drainplan forecast -f FILE prints the rule that gives up its data, such as:
  # pods:
  #   rules:
  #   - {namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: kube-system}}, podSelector: {matchLabels: {k8s-app: metrics-server}}, allow: [EmptyDir]}
  timeouts:
    node: 15m
    maintenance: 20m
  jobs:
    beforeDrain: upgrade-rke2
    maintenance: upgrade-rke2
  afterDrain:
    waitFor: Upgrade
    # renovate: datasource=github-releases depName=rancher/rke2
    kubeletVersion: vX.Y.Z+rke2r1
