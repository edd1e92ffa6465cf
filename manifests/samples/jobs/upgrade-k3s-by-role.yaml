# These two plans keep a k3s cluster at one version. The first one only cordons each server, and the second one drains each agent. The
# agents wait for the servers. The plans need the component `jobs`, and replace upgrade-k3s.yaml; see docs/guides/system-upgrade-controller.md.
# Copy this file, and set your next version below all three comments for Renovate. The API server refuses the plans until then.
#   kubectl apply -f upgrade-k3s-by-role.yaml
#   kubectl drainplan status
# The plans start at once. For each later upgrade, change only these three versions, in one commit. Keep the plan of the servers first,
# both in this file and by name, so that it gets a new version first.
#
# No test runs k3s or the image. The template is that of upgrade-k3s.yaml.
apiVersion: batch/v1
kind: CronJob
metadata:
  name: upgrade-k3s-by-role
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
            # The image contains the new k3s. Its tag is the version with - instead of +.
            # renovate: datasource=docker depName=docker.io/rancher/k3s-upgrade
            image: docker.io/rancher/k3s-upgrade:vX.Y.Z-k3s1
            env:
            # The plan runs this template twice on each node: before the cordon, and as the maintenance.
            - name: STEP
              valueFrom: {fieldRef: {fieldPath: "metadata.labels['drainplan.dev/job']"}}
            command: [/bin/sh, -euc]
            args:
            - |
              # Rancher keeps its own record of the version.
              if [ -e /host/etc/rancher/agent ]; then echo "Rancher manages this node: upgrade it there"; exit 1; fi
              found=$(/opt/k3s --version)
              case $found in
                  *" $KUBELET_VERSION "* | *" $KUBELET_VERSION+"*) ;;
                  *) echo "The plan asks for $KUBELET_VERSION, but the image has $found"; exit 1 ;;
              esac
              if [ "$STEP" = maintenance ]; then exec /bin/upgrade.sh upgrade; fi
              # The upgrade would refuse these cases only after the drain. Its function finds the running k3s, and changes nothing.
              installed=/host$(set +u; . /bin/upgrade.sh; get_k3s_process_info >&2; echo "$K3S_BIN_PATH")
              version() { "$1" --version | sed -n '1s/^.* v\([0-9.]*\).*/\1/p'; }
              month() { "$1" kubectl version --client --output yaml | sed -n 's/^ *buildDate: "\([0-9]*-[0-9]*\).*/\1/p'; }
              is_older() { [ -n "$1" ] && [ "$(printf '%s\n' "$1" "$2" | sort -V | tail -n 1)" != "$1" ]; }
              if is_older "$(version /opt/k3s)" "$(version "$installed")"; then
                  echo "This node has k3s $(version "$installed") on its disk, which is newer than $KUBELET_VERSION"; exit 1
              elif is_older "$(month /opt/k3s)" "$(month "$installed")"; then
                  echo "$KUBELET_VERSION is from $(month /opt/k3s), and this node's k3s from $(month "$installed"): choose a later patch version"; exit 1
              fi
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
  name: upgrade-k3s-control-plane
spec:
  nodes:
    # This selector leaves out a server that runs only etcd. Such a server belongs to the second plan, which drains it.
    selector:
      matchExpressions:
      - {key: node-role.kubernetes.io/control-plane, operator: Exists}
  repeat: WhenNeeded
  # Uncomment the next line if you have a single server, or exactly two etcd members. The API server is then down while k3s restarts.
  # pace: {allowControlPlaneOutage: true}
  # The first failed node ends the current run, so that a corrected version takes effect at once. A failed upgrade always stops the plan.
  maxFailedNodes: 0
  pods:
    # No pod is evicted. The pods keep running while k3s restarts.
    rules: [{action: Skip}]
  timeouts:
    node: 15m
    maintenance: 20m
  jobs:
    beforeDrain: upgrade-k3s-by-role
    maintenance: upgrade-k3s-by-role
  afterDrain:
    waitFor: Upgrade
    # renovate: datasource=github-releases depName=k3s-io/k3s
    kubeletVersion: vX.Y.Z+k3s1
---
apiVersion: drainplan.dev/v1alpha1
kind: DrainPlan
metadata:
  name: upgrade-k3s-workers
spec:
  nodes:
    selector:
      matchLabels:
        kubernetes.io/os: linux
      matchExpressions:
      - {key: node-role.kubernetes.io/control-plane, operator: DoesNotExist}
  repeat: WhenNeeded
  maxFailedNodes: 0
  # A pod with an emptyDir volume blocks its node. kubectl drainplan forecast upgrade-k3s-workers prints the rule that gives up its data:
  # pods:
  #   rules:
  #   - {namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: kube-system}}, podSelector: {matchLabels: {k8s-app: metrics-server}}, allow: [EmptyDir]}
  timeouts:
    node: 15m
    maintenance: 20m
  jobs:
    beforeDrain: upgrade-k3s-by-role
    maintenance: upgrade-k3s-by-role
  afterDrain:
    waitFor: Upgrade
    # renovate: datasource=github-releases depName=k3s-io/k3s
    kubeletVersion: vX.Y.Z+k3s1
