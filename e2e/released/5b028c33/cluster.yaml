apiVersion: v1
items:
- apiVersion: v1
  kind: Node
  metadata:
    annotations:
      cluster-autoscaler.kubernetes.io/scale-down-disabled: "true"
      drainplan.dev/maintenance: '{"version":"2","state":"Requested","plan":"again","claim":"again/ef10decb-b78a-48dd-9b97-f275db62abd3/1/2027-01-09T02:33:24Z","kind":"Reboot","routine":true,"spec":"3bbd3b70dd9218df","timeout":"PT1H","orderedAt":"2027-01-09T02:33:25Z","bootID":"cda1ef8e-3a2a-49c3-aa6d-fb38d45174d2","watchedUntil":"2027-01-09T03:33:12Z","earlierPlans":["once"],"earlierSuccess":"2027-01-09T02:33:12Z","earlierReboot":"2027-01-09T02:33:12Z","before":{"kernel":"kwok-0.8.0","kubelet":"kwok-0.8.0"},"baseline":{"capacity":{"cpus":32,"memory":274877906944},"conditions":[],"taints":[]},"requester":{"user":"alice","reason":"new
        firmware"}}'
      drainplan.dev/marks: cluster-autoscaler.kubernetes.io/scale-down-disabled,karpenter.sh/do-not-disrupt,remediation.medik8s.io/exclude-from-remediation
      drainplan.dev/order: '{"claim":"again/ef10decb-b78a-48dd-9b97-f275db62abd3/1/2027-01-09T02:33:24Z","kind":"Reboot","bootID":"cda1ef8e-3a2a-49c3-aa6d-fb38d45174d2","kubeletVersion":"kwok-0.8.0","deadline":"2027-01-09T03:33:25Z"}'
      drainplan.dev/plan: again/ef10decb-b78a-48dd-9b97-f275db62abd3/1/2027-01-09T02:33:24Z
      karpenter.sh/do-not-disrupt: "true"
      kwok.x-k8s.io/node: fake
      node.alpha.kubernetes.io/ttl: "0"
    creationTimestamp: "2027-01-09T02:30:34Z"
    labels:
      beta.kubernetes.io/arch: amd64
      beta.kubernetes.io/os: linux
      drainplan.dev/state: drained
      kubernetes.io/arch: amd64
      kubernetes.io/hostname: again
      remediation.medik8s.io/exclude-from-remediation: "true"
    managedFields:
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            .: {}
            f:kwok.x-k8s.io/node: {}
          f:labels:
            .: {}
            f:kubernetes.io/arch: {}
            f:kubernetes.io/hostname: {}
      manager: kubectl-create
      operation: Update
      time: "2027-01-09T02:30:34Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:addresses:
            .: {}
            k:{"type":"Hostname"}:
              .: {}
              f:address: {}
              f:type: {}
          f:conditions:
            .: {}
            k:{"type":"DiskPressure"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"MemoryPressure"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"NetworkUnavailable"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"PIDPressure"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"Ready"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
          f:daemonEndpoints:
            f:kubeletEndpoint:
              f:Port: {}
          f:nodeInfo:
            f:architecture: {}
            f:containerRuntimeVersion: {}
            f:kernelVersion: {}
            f:kubeletVersion: {}
            f:machineID: {}
            f:operatingSystem: {}
            f:osImage: {}
            f:systemUUID: {}
          f:phase: {}
      manager: kwok-controller
      operation: Update
      subresource: status
      time: "2027-01-09T02:30:34Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:nodeInfo:
            f:bootID: {}
      manager: kubectl-patch
      operation: Update
      subresource: status
      time: "2027-01-09T02:33:12Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            f:node.alpha.kubernetes.io/ttl: {}
          f:labels:
            f:beta.kubernetes.io/arch: {}
            f:beta.kubernetes.io/os: {}
        f:spec:
          f:taints: {}
      manager: kube-controller-manager
      operation: Update
      time: "2027-01-09T02:33:24Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            f:cluster-autoscaler.kubernetes.io/scale-down-disabled: {}
            f:drainplan.dev/maintenance: {}
            f:drainplan.dev/marks: {}
            f:drainplan.dev/order: {}
            f:drainplan.dev/plan: {}
            f:karpenter.sh/do-not-disrupt: {}
          f:labels:
            f:drainplan.dev/state: {}
            f:remediation.medik8s.io/exclude-from-remediation: {}
        f:spec:
          f:unschedulable: {}
      manager: drainplan
      operation: Update
      time: "2027-01-09T02:33:26Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:conditions:
            k:{"type":"Drained"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"MaintenanceInProgress"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
      manager: drainplan
      operation: Update
      subresource: status
      time: "2027-01-09T02:33:26Z"
    name: again
    resourceVersion: "3255"
    uid: d4d683fc-9be8-4edb-8ba5-aa2b86a05bd7
  spec:
    taints:
    - effect: NoSchedule
      key: node.kubernetes.io/unschedulable
      timeAdded: "2027-01-09T02:33:24Z"
    unschedulable: true
  status:
    addresses:
    - address: localhost
      type: Hostname
    allocatable:
      cpu: "32"
      memory: 256Gi
      pods: "110"
    capacity:
      cpu: "32"
      memory: 256Gi
      pods: "110"
    conditions:
    - lastHeartbeatTime: "2027-01-09T02:33:26Z"
      lastTransitionTime: "2027-01-09T02:33:26Z"
      message: DrainPlan again has drained this node
      reason: DrainPlan
      status: "True"
      type: Drained
    - lastHeartbeatTime: "2027-01-09T02:33:26Z"
      lastTransitionTime: "2027-01-09T02:33:26Z"
      message: DrainPlan again waits for the maintenance of this node
      reason: DrainPlan
      status: "True"
      type: MaintenanceInProgress
    - lastHeartbeatTime: "2027-01-09T02:30:34Z"
      lastTransitionTime: "2027-01-09T02:30:34Z"
      message: kubelet is posting ready status
      reason: KubeletReady
      status: "True"
      type: Ready
    - lastHeartbeatTime: "2027-01-09T02:30:34Z"
      lastTransitionTime: "2027-01-09T02:30:34Z"
      message: kubelet has sufficient memory available
      reason: KubeletHasSufficientMemory
      status: "False"
      type: MemoryPressure
    - lastHeartbeatTime: "2027-01-09T02:30:34Z"
      lastTransitionTime: "2027-01-09T02:30:34Z"
      message: kubelet has no disk pressure
      reason: KubeletHasNoDiskPressure
      status: "False"
      type: DiskPressure
    - lastHeartbeatTime: "2027-01-09T02:30:34Z"
      lastTransitionTime: "2027-01-09T02:30:34Z"
      message: kubelet has sufficient PID available
      reason: KubeletHasSufficientPID
      status: "False"
      type: PIDPressure
    - lastHeartbeatTime: "2027-01-09T02:30:34Z"
      lastTransitionTime: "2027-01-09T02:30:34Z"
      message: RouteController created a route
      reason: RouteCreated
      status: "False"
      type: NetworkUnavailable
    daemonEndpoints:
      kubeletEndpoint:
        Port: 29434
    nodeInfo:
      architecture: amd64
      bootID: cda1ef8e-3a2a-49c3-aa6d-fb38d45174d2
      containerRuntimeVersion: kwok-0.8.0
      kernelVersion: kwok-0.8.0
      kubeProxyVersion: ""
      kubeletVersion: kwok-0.8.0
      machineID: d4d683fc-9be8-4edb-8ba5-aa2b86a05bd7
      operatingSystem: linux
      osImage: simulated
      systemUUID: d4d683fc-9be8-4edb-8ba5-aa2b86a05bd7
    phase: Running
- apiVersion: v1
  kind: Node
  metadata:
    annotations:
      cluster-autoscaler.kubernetes.io/scale-down-disabled: "true"
      drainplan.dev/cordon-details: '{"since":"2027-01-09T02:33:13Z"}'
      drainplan.dev/last-result: '{"came-late":{"result":"MaintenanceFailed","at":"2027-01-09T02:33:13Z","spec":"89e3b81fd2ffc510"}}'
      drainplan.dev/left-cordoned: came-late
      drainplan.dev/maintenance: '{"version":"2","state":"Failed","plan":"came-late","claim":"came-late/cdb1a6a5-3b4b-4ddf-9350-12c0794dd74d/1/2027-01-09T02:33:00Z","kind":"Reboot","routine":true,"spec":"89e3b81fd2ffc510","timeout":"PT10S","orderedAt":"2027-01-09T02:33:03Z","bootID":"first-boot","finishedAt":"2027-01-09T02:33:13Z","watchedUntil":"2027-01-09T03:33:14Z","neededSince":"2027-01-09T02:33:01Z","before":{"kernel":"kwok-0.8.0","kubelet":"kwok-0.8.0"},"after":{"kernel":"kwok-0.8.0","kubelet":"kwok-0.8.0"},"baseline":{"capacity":{"cpus":32,"memory":274877906944},"conditions":[],"taints":[]},"watch":{"cordon":"Inherited"},"result":"Failed","failure":{"state":"Failed","plan":"came-late","at":"2027-01-09T02:33:13Z","cause":"the
        machine had not rebooted within timeouts.maintenance","stops":"OwnPlan","spec":"89e3b81fd2ffc510","baseline":{"capacity":{"cpus":32,"memory":274877906944},"conditions":[],"taints":[]},"onlyPods":true,"kind":"Undone","workDone":true,"late":true,"bootID":"67538a57-6c56-4183-adcd-e6d71abcc9d1","boot":"None"},"lastFailure":{"plan":"came-late","orderedAt":"2027-01-09T02:33:03Z","at":"2027-01-09T02:33:13Z","cause":"the
        machine had not rebooted within timeouts.maintenance","before":{"kernel":"kwok-0.8.0","kubelet":"kwok-0.8.0"},"after":{"kernel":"kwok-0.8.0","kubelet":"kwok-0.8.0"}}}'
      drainplan.dev/marks: cluster-autoscaler.kubernetes.io/scale-down-disabled,karpenter.sh/do-not-disrupt
      karpenter.sh/do-not-disrupt: "true"
      kwok.x-k8s.io/node: fake
      node.alpha.kubernetes.io/ttl: "0"
    creationTimestamp: "2027-01-09T02:30:35Z"
    labels:
      beta.kubernetes.io/arch: amd64
      beta.kubernetes.io/os: linux
      kubernetes.io/arch: amd64
      kubernetes.io/hostname: came-late
    managedFields:
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            .: {}
            f:kwok.x-k8s.io/node: {}
          f:labels:
            .: {}
            f:kubernetes.io/arch: {}
            f:kubernetes.io/hostname: {}
      manager: kubectl-create
      operation: Update
      time: "2027-01-09T02:30:35Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:addresses:
            .: {}
            k:{"type":"Hostname"}:
              .: {}
              f:address: {}
              f:type: {}
          f:conditions:
            .: {}
            k:{"type":"DiskPressure"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"MemoryPressure"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"NetworkUnavailable"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"PIDPressure"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"Ready"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
          f:daemonEndpoints:
            f:kubeletEndpoint:
              f:Port: {}
          f:nodeInfo:
            f:architecture: {}
            f:containerRuntimeVersion: {}
            f:kernelVersion: {}
            f:kubeletVersion: {}
            f:machineID: {}
            f:operatingSystem: {}
            f:osImage: {}
            f:systemUUID: {}
          f:phase: {}
      manager: kwok-controller
      operation: Update
      subresource: status
      time: "2027-01-09T02:30:35Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            f:node.alpha.kubernetes.io/ttl: {}
          f:labels:
            f:beta.kubernetes.io/arch: {}
            f:beta.kubernetes.io/os: {}
        f:spec:
          f:taints: {}
      manager: kube-controller-manager
      operation: Update
      time: "2027-01-09T02:33:02Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:conditions:
            k:{"type":"Drained"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
      manager: drainplan
      operation: Update
      subresource: status
      time: "2027-01-09T02:33:04Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            f:cluster-autoscaler.kubernetes.io/scale-down-disabled: {}
            f:drainplan.dev/cordon-details: {}
            f:drainplan.dev/last-result: {}
            f:drainplan.dev/left-cordoned: {}
            f:drainplan.dev/maintenance: {}
            f:drainplan.dev/marks: {}
            f:karpenter.sh/do-not-disrupt: {}
        f:spec:
          f:unschedulable: {}
      manager: drainplan
      operation: Update
      time: "2027-01-09T02:33:25Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:nodeInfo:
            f:bootID: {}
      manager: kubectl-patch
      operation: Update
      subresource: status
      time: "2027-01-09T02:33:25Z"
    name: came-late
    resourceVersion: "3249"
    uid: 7c8192fe-569b-4ff4-a5f1-b459bc4aa833
  spec:
    taints:
    - effect: NoSchedule
      key: node.kubernetes.io/unschedulable
      timeAdded: "2027-01-09T02:33:02Z"
    unschedulable: true
  status:
    addresses:
    - address: localhost
      type: Hostname
    allocatable:
      cpu: "32"
      memory: 256Gi
      pods: "110"
    capacity:
      cpu: "32"
      memory: 256Gi
      pods: "110"
    conditions:
    - lastHeartbeatTime: "2027-01-09T02:33:04Z"
      lastTransitionTime: "2027-01-09T02:33:04Z"
      message: DrainPlan came-late has drained this node
      reason: DrainPlan
      status: "True"
      type: Drained
    - lastHeartbeatTime: "2027-01-09T02:30:35Z"
      lastTransitionTime: "2027-01-09T02:30:35Z"
      message: kubelet is posting ready status
      reason: KubeletReady
      status: "True"
      type: Ready
    - lastHeartbeatTime: "2027-01-09T02:30:35Z"
      lastTransitionTime: "2027-01-09T02:30:35Z"
      message: kubelet has sufficient memory available
      reason: KubeletHasSufficientMemory
      status: "False"
      type: MemoryPressure
    - lastHeartbeatTime: "2027-01-09T02:30:35Z"
      lastTransitionTime: "2027-01-09T02:30:35Z"
      message: kubelet has no disk pressure
      reason: KubeletHasNoDiskPressure
      status: "False"
      type: DiskPressure
    - lastHeartbeatTime: "2027-01-09T02:30:35Z"
      lastTransitionTime: "2027-01-09T02:30:35Z"
      message: kubelet has sufficient PID available
      reason: KubeletHasSufficientPID
      status: "False"
      type: PIDPressure
    - lastHeartbeatTime: "2027-01-09T02:30:35Z"
      lastTransitionTime: "2027-01-09T02:30:35Z"
      message: RouteController created a route
      reason: RouteCreated
      status: "False"
      type: NetworkUnavailable
    daemonEndpoints:
      kubeletEndpoint:
        Port: 29434
    nodeInfo:
      architecture: amd64
      bootID: 67538a57-6c56-4183-adcd-e6d71abcc9d1
      containerRuntimeVersion: kwok-0.8.0
      kernelVersion: kwok-0.8.0
      kubeProxyVersion: ""
      kubeletVersion: kwok-0.8.0
      machineID: 7c8192fe-569b-4ff4-a5f1-b459bc4aa833
      operatingSystem: linux
      osImage: simulated
      systemUUID: 7c8192fe-569b-4ff4-a5f1-b459bc4aa833
    phase: Running
- apiVersion: v1
  kind: Node
  metadata:
    annotations:
      cluster-autoscaler.kubernetes.io/scale-down-disabled: "true"
      drainplan.dev/maintenance: '{"version":"2","state":"Watched","plan":"canary","claim":"canary/c8277610-cca8-4075-91aa-170a85791313/1/2027-01-09T02:31:01Z","kind":"Reboot","routine":true,"spec":"4cfb1d2a26b92ce1","timeout":"PT1H","orderedAt":"2027-01-09T02:31:07Z","bootID":"first-boot","finishedAt":"2027-01-09T02:31:30Z","watchedUntil":"2027-01-09T03:31:31Z","before":{"kernel":"kwok-0.8.0","kubelet":"kwok-0.8.0"},"after":{"kernel":"kwok-0.8.0","kubelet":"kwok-0.8.0"},"baseline":{"capacity":{"cpus":32,"memory":274877906944},"conditions":[]},"watch":{"lastBoot":"31bad7f3-adec-4cfe-a806-180ef0a80db9"},"result":"Succeeded","soaks":{"canary":{"since":"2027-01-09T02:31:30Z","time":"PT1H","passed":false}}}'
      drainplan.dev/marks: cluster-autoscaler.kubernetes.io/scale-down-disabled,karpenter.sh/do-not-disrupt
      karpenter.sh/do-not-disrupt: "true"
      kwok.x-k8s.io/node: fake
      node.alpha.kubernetes.io/ttl: "0"
    creationTimestamp: "2027-01-09T02:30:26Z"
    labels:
      beta.kubernetes.io/arch: amd64
      beta.kubernetes.io/os: linux
      kubernetes.io/arch: amd64
      kubernetes.io/hostname: canary
    managedFields:
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            .: {}
            f:kwok.x-k8s.io/node: {}
          f:labels:
            .: {}
            f:kubernetes.io/arch: {}
            f:kubernetes.io/hostname: {}
      manager: kubectl-create
      operation: Update
      time: "2027-01-09T02:30:26Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:addresses:
            .: {}
            k:{"type":"Hostname"}:
              .: {}
              f:address: {}
              f:type: {}
          f:conditions:
            .: {}
            k:{"type":"DiskPressure"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"MemoryPressure"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"NetworkUnavailable"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"PIDPressure"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"Ready"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
          f:daemonEndpoints:
            f:kubeletEndpoint:
              f:Port: {}
          f:nodeInfo:
            f:architecture: {}
            f:containerRuntimeVersion: {}
            f:kernelVersion: {}
            f:kubeletVersion: {}
            f:machineID: {}
            f:operatingSystem: {}
            f:osImage: {}
            f:systemUUID: {}
          f:phase: {}
      manager: kwok-controller
      operation: Update
      subresource: status
      time: "2027-01-09T02:30:26Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            f:node.alpha.kubernetes.io/ttl: {}
          f:labels:
            f:beta.kubernetes.io/arch: {}
            f:beta.kubernetes.io/os: {}
      manager: kube-controller-manager
      operation: Update
      time: "2027-01-09T02:31:05Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:nodeInfo:
            f:bootID: {}
      manager: kubectl-patch
      operation: Update
      subresource: status
      time: "2027-01-09T02:31:30Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            f:cluster-autoscaler.kubernetes.io/scale-down-disabled: {}
            f:drainplan.dev/maintenance: {}
            f:drainplan.dev/marks: {}
            f:karpenter.sh/do-not-disrupt: {}
      manager: drainplan
      operation: Update
      time: "2027-01-09T02:31:31Z"
    name: canary
    resourceVersion: "1962"
    uid: 8e85b494-b799-4fce-a8fc-f0d269739b63
  spec: {}
  status:
    addresses:
    - address: localhost
      type: Hostname
    allocatable:
      cpu: "32"
      memory: 256Gi
      pods: "110"
    capacity:
      cpu: "32"
      memory: 256Gi
      pods: "110"
    conditions:
    - lastHeartbeatTime: "2027-01-09T02:30:26Z"
      lastTransitionTime: "2027-01-09T02:30:26Z"
      message: kubelet is posting ready status
      reason: KubeletReady
      status: "True"
      type: Ready
    - lastHeartbeatTime: "2027-01-09T02:30:26Z"
      lastTransitionTime: "2027-01-09T02:30:26Z"
      message: kubelet has sufficient memory available
      reason: KubeletHasSufficientMemory
      status: "False"
      type: MemoryPressure
    - lastHeartbeatTime: "2027-01-09T02:30:26Z"
      lastTransitionTime: "2027-01-09T02:30:26Z"
      message: kubelet has no disk pressure
      reason: KubeletHasNoDiskPressure
      status: "False"
      type: DiskPressure
    - lastHeartbeatTime: "2027-01-09T02:30:26Z"
      lastTransitionTime: "2027-01-09T02:30:26Z"
      message: kubelet has sufficient PID available
      reason: KubeletHasSufficientPID
      status: "False"
      type: PIDPressure
    - lastHeartbeatTime: "2027-01-09T02:30:26Z"
      lastTransitionTime: "2027-01-09T02:30:26Z"
      message: RouteController created a route
      reason: RouteCreated
      status: "False"
      type: NetworkUnavailable
    daemonEndpoints:
      kubeletEndpoint:
        Port: 29434
    nodeInfo:
      architecture: amd64
      bootID: 31bad7f3-adec-4cfe-a806-180ef0a80db9
      containerRuntimeVersion: kwok-0.8.0
      kernelVersion: kwok-0.8.0
      kubeProxyVersion: ""
      kubeletVersion: kwok-0.8.0
      machineID: 8e85b494-b799-4fce-a8fc-f0d269739b63
      operatingSystem: linux
      osImage: simulated
      systemUUID: 8e85b494-b799-4fce-a8fc-f0d269739b63
    phase: Running
- apiVersion: v1
  kind: Node
  metadata:
    annotations:
      kwok.x-k8s.io/node: fake
      node.alpha.kubernetes.io/ttl: "0"
    creationTimestamp: "2027-01-09T02:30:26Z"
    labels:
      beta.kubernetes.io/arch: amd64
      beta.kubernetes.io/os: linux
      kubernetes.io/arch: amd64
      kubernetes.io/hostname: checked
    managedFields:
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            f:node.alpha.kubernetes.io/ttl: {}
          f:labels:
            f:beta.kubernetes.io/arch: {}
            f:beta.kubernetes.io/os: {}
      manager: kube-controller-manager
      operation: Update
      time: "2027-01-09T02:30:26Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            .: {}
            f:kwok.x-k8s.io/node: {}
          f:labels:
            .: {}
            f:kubernetes.io/arch: {}
            f:kubernetes.io/hostname: {}
      manager: kubectl-create
      operation: Update
      time: "2027-01-09T02:30:26Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:addresses:
            .: {}
            k:{"type":"Hostname"}:
              .: {}
              f:address: {}
              f:type: {}
          f:conditions:
            .: {}
            k:{"type":"DiskPressure"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"MemoryPressure"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"NetworkUnavailable"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"PIDPressure"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"Ready"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
          f:daemonEndpoints:
            f:kubeletEndpoint:
              f:Port: {}
          f:nodeInfo:
            f:architecture: {}
            f:containerRuntimeVersion: {}
            f:kernelVersion: {}
            f:kubeletVersion: {}
            f:machineID: {}
            f:operatingSystem: {}
            f:osImage: {}
            f:systemUUID: {}
          f:phase: {}
      manager: kwok-controller
      operation: Update
      subresource: status
      time: "2027-01-09T02:30:26Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:nodeInfo:
            f:bootID: {}
      manager: kubectl-patch
      operation: Update
      subresource: status
      time: "2027-01-09T02:30:49Z"
    name: checked
    resourceVersion: "1002"
    uid: 77231541-4e0b-47ab-8267-6ca25766b70f
  spec: {}
  status:
    addresses:
    - address: localhost
      type: Hostname
    allocatable:
      cpu: "32"
      memory: 256Gi
      pods: "110"
    capacity:
      cpu: "32"
      memory: 256Gi
      pods: "110"
    conditions:
    - lastHeartbeatTime: "2027-01-09T02:30:26Z"
      lastTransitionTime: "2027-01-09T02:30:26Z"
      message: kubelet is posting ready status
      reason: KubeletReady
      status: "True"
      type: Ready
    - lastHeartbeatTime: "2027-01-09T02:30:26Z"
      lastTransitionTime: "2027-01-09T02:30:26Z"
      message: kubelet has sufficient memory available
      reason: KubeletHasSufficientMemory
      status: "False"
      type: MemoryPressure
    - lastHeartbeatTime: "2027-01-09T02:30:26Z"
      lastTransitionTime: "2027-01-09T02:30:26Z"
      message: kubelet has no disk pressure
      reason: KubeletHasNoDiskPressure
      status: "False"
      type: DiskPressure
    - lastHeartbeatTime: "2027-01-09T02:30:26Z"
      lastTransitionTime: "2027-01-09T02:30:26Z"
      message: kubelet has sufficient PID available
      reason: KubeletHasSufficientPID
      status: "False"
      type: PIDPressure
    - lastHeartbeatTime: "2027-01-09T02:30:26Z"
      lastTransitionTime: "2027-01-09T02:30:26Z"
      message: RouteController created a route
      reason: RouteCreated
      status: "False"
      type: NetworkUnavailable
    daemonEndpoints:
      kubeletEndpoint:
        Port: 29434
    nodeInfo:
      architecture: amd64
      bootID: first-boot
      containerRuntimeVersion: kwok-0.8.0
      kernelVersion: kwok-0.8.0
      kubeProxyVersion: ""
      kubeletVersion: kwok-0.8.0
      machineID: 77231541-4e0b-47ab-8267-6ca25766b70f
      operatingSystem: linux
      osImage: simulated
      systemUUID: 77231541-4e0b-47ab-8267-6ca25766b70f
    phase: Running
- apiVersion: v1
  kind: Node
  metadata:
    annotations:
      cluster-autoscaler.kubernetes.io/scale-down-disabled: "true"
      drainplan.dev/maintenance: '{"version":"2","state":"Requested","plan":"cut-off","claim":"cut-off/0ede409c-9118-4401-ac3f-73af5196a4a5/1/2027-01-09T02:33:00Z","kind":"Reboot","routine":true,"spec":"73ca09741f8c91ac","timeout":"PT1H","orderedAt":"2027-01-09T02:33:14Z","bootID":"first-boot","before":{"kernel":"kwok-0.8.0","kubelet":"kwok-0.8.0"},"baseline":{"capacity":{"cpus":32,"memory":274877906944},"conditions":[],"taints":[]}}'
      drainplan.dev/marks: cluster-autoscaler.kubernetes.io/scale-down-disabled,karpenter.sh/do-not-disrupt,remediation.medik8s.io/exclude-from-remediation
      drainplan.dev/order: '{"claim":"cut-off/0ede409c-9118-4401-ac3f-73af5196a4a5/1/2027-01-09T02:33:00Z","kind":"Reboot","bootID":"first-boot","kubeletVersion":"kwok-0.8.0","deadline":"2027-01-09T03:33:14Z"}'
      drainplan.dev/plan: cut-off/0ede409c-9118-4401-ac3f-73af5196a4a5/1/2027-01-09T02:33:00Z
      karpenter.sh/do-not-disrupt: "true"
      kwok.x-k8s.io/node: fake
      node.alpha.kubernetes.io/ttl: "0"
    creationTimestamp: "2027-01-09T02:30:34Z"
    labels:
      beta.kubernetes.io/arch: amd64
      beta.kubernetes.io/os: linux
      drainplan.dev/state: drained
      kubernetes.io/arch: amd64
      kubernetes.io/hostname: cut-off
      remediation.medik8s.io/exclude-from-remediation: "true"
    managedFields:
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            .: {}
            f:kwok.x-k8s.io/node: {}
          f:labels:
            .: {}
            f:kubernetes.io/arch: {}
            f:kubernetes.io/hostname: {}
      manager: kubectl-create
      operation: Update
      time: "2027-01-09T02:30:34Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:addresses:
            .: {}
            k:{"type":"Hostname"}:
              .: {}
              f:address: {}
              f:type: {}
          f:conditions:
            .: {}
            k:{"type":"DiskPressure"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"MemoryPressure"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"NetworkUnavailable"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"PIDPressure"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"Ready"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
          f:daemonEndpoints:
            f:kubeletEndpoint:
              f:Port: {}
          f:nodeInfo:
            f:architecture: {}
            f:containerRuntimeVersion: {}
            f:kernelVersion: {}
            f:kubeletVersion: {}
            f:machineID: {}
            f:operatingSystem: {}
            f:osImage: {}
            f:systemUUID: {}
          f:phase: {}
      manager: kwok-controller
      operation: Update
      subresource: status
      time: "2027-01-09T02:30:34Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:nodeInfo:
            f:bootID: {}
      manager: kubectl-patch
      operation: Update
      subresource: status
      time: "2027-01-09T02:30:49Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            f:node.alpha.kubernetes.io/ttl: {}
          f:labels:
            f:beta.kubernetes.io/arch: {}
            f:beta.kubernetes.io/os: {}
        f:spec:
          f:taints: {}
      manager: kube-controller-manager
      operation: Update
      time: "2027-01-09T02:33:02Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            f:cluster-autoscaler.kubernetes.io/scale-down-disabled: {}
            f:drainplan.dev/maintenance: {}
            f:drainplan.dev/marks: {}
            f:drainplan.dev/order: {}
            f:drainplan.dev/plan: {}
            f:karpenter.sh/do-not-disrupt: {}
          f:labels:
            f:drainplan.dev/state: {}
            f:remediation.medik8s.io/exclude-from-remediation: {}
        f:spec:
          f:unschedulable: {}
      manager: drainplan
      operation: Update
      time: "2027-01-09T02:33:16Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:conditions:
            k:{"type":"Drained"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"MaintenanceInProgress"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
      manager: drainplan
      operation: Update
      subresource: status
      time: "2027-01-09T02:33:16Z"
    name: cut-off
    resourceVersion: "3133"
    uid: ecefde2a-edcd-4711-857c-4cb664ccf7a1
  spec:
    taints:
    - effect: NoSchedule
      key: node.kubernetes.io/unschedulable
      timeAdded: "2027-01-09T02:33:02Z"
    unschedulable: true
  status:
    addresses:
    - address: localhost
      type: Hostname
    allocatable:
      cpu: "32"
      memory: 256Gi
      pods: "110"
    capacity:
      cpu: "32"
      memory: 256Gi
      pods: "110"
    conditions:
    - lastHeartbeatTime: "2027-01-09T02:33:16Z"
      lastTransitionTime: "2027-01-09T02:33:16Z"
      message: DrainPlan cut-off has drained this node
      reason: DrainPlan
      status: "True"
      type: Drained
    - lastHeartbeatTime: "2027-01-09T02:33:16Z"
      lastTransitionTime: "2027-01-09T02:33:16Z"
      message: DrainPlan cut-off waits for the maintenance of this node
      reason: DrainPlan
      status: "True"
      type: MaintenanceInProgress
    - lastHeartbeatTime: "2027-01-09T02:30:34Z"
      lastTransitionTime: "2027-01-09T02:30:34Z"
      message: kubelet is posting ready status
      reason: KubeletReady
      status: "True"
      type: Ready
    - lastHeartbeatTime: "2027-01-09T02:30:34Z"
      lastTransitionTime: "2027-01-09T02:30:34Z"
      message: kubelet has sufficient memory available
      reason: KubeletHasSufficientMemory
      status: "False"
      type: MemoryPressure
    - lastHeartbeatTime: "2027-01-09T02:30:34Z"
      lastTransitionTime: "2027-01-09T02:30:34Z"
      message: kubelet has no disk pressure
      reason: KubeletHasNoDiskPressure
      status: "False"
      type: DiskPressure
    - lastHeartbeatTime: "2027-01-09T02:30:34Z"
      lastTransitionTime: "2027-01-09T02:30:34Z"
      message: kubelet has sufficient PID available
      reason: KubeletHasSufficientPID
      status: "False"
      type: PIDPressure
    - lastHeartbeatTime: "2027-01-09T02:30:34Z"
      lastTransitionTime: "2027-01-09T02:30:34Z"
      message: RouteController created a route
      reason: RouteCreated
      status: "False"
      type: NetworkUnavailable
    daemonEndpoints:
      kubeletEndpoint:
        Port: 29434
    nodeInfo:
      architecture: amd64
      bootID: first-boot
      containerRuntimeVersion: kwok-0.8.0
      kernelVersion: kwok-0.8.0
      kubeProxyVersion: ""
      kubeletVersion: kwok-0.8.0
      machineID: ecefde2a-edcd-4711-857c-4cb664ccf7a1
      operatingSystem: linux
      osImage: simulated
      systemUUID: ecefde2a-edcd-4711-857c-4cb664ccf7a1
    phase: Running
- apiVersion: v1
  kind: Node
  metadata:
    annotations:
      kwok.x-k8s.io/node: fake
      node.alpha.kubernetes.io/ttl: "0"
    creationTimestamp: "2027-01-09T02:30:40Z"
    labels:
      beta.kubernetes.io/arch: amd64
      beta.kubernetes.io/os: linux
      cache: "true"
      database: "true"
      kubernetes.io/arch: amd64
      kubernetes.io/hostname: data-spare
    managedFields:
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            f:node.alpha.kubernetes.io/ttl: {}
          f:labels:
            f:beta.kubernetes.io/arch: {}
            f:beta.kubernetes.io/os: {}
      manager: kube-controller-manager
      operation: Update
      time: "2027-01-09T02:30:40Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            .: {}
            f:kwok.x-k8s.io/node: {}
          f:labels:
            .: {}
            f:cache: {}
            f:database: {}
            f:kubernetes.io/arch: {}
            f:kubernetes.io/hostname: {}
      manager: kubectl-create
      operation: Update
      time: "2027-01-09T02:30:40Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:addresses:
            .: {}
            k:{"type":"Hostname"}:
              .: {}
              f:address: {}
              f:type: {}
          f:conditions:
            .: {}
            k:{"type":"DiskPressure"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"MemoryPressure"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"NetworkUnavailable"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"PIDPressure"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"Ready"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
          f:daemonEndpoints:
            f:kubeletEndpoint:
              f:Port: {}
          f:nodeInfo:
            f:architecture: {}
            f:containerRuntimeVersion: {}
            f:kernelVersion: {}
            f:kubeletVersion: {}
            f:machineID: {}
            f:operatingSystem: {}
            f:osImage: {}
            f:systemUUID: {}
          f:phase: {}
      manager: kwok-controller
      operation: Update
      subresource: status
      time: "2027-01-09T02:30:40Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:nodeInfo:
            f:bootID: {}
      manager: kubectl-patch
      operation: Update
      subresource: status
      time: "2027-01-09T02:30:50Z"
    name: data-spare
    resourceVersion: "1005"
    uid: 262c32e7-02b3-4226-a4af-55e0c943f431
  spec: {}
  status:
    addresses:
    - address: localhost
      type: Hostname
    allocatable:
      cpu: "32"
      memory: 256Gi
      pods: "110"
    capacity:
      cpu: "32"
      memory: 256Gi
      pods: "110"
    conditions:
    - lastHeartbeatTime: "2027-01-09T02:30:40Z"
      lastTransitionTime: "2027-01-09T02:30:40Z"
      message: kubelet is posting ready status
      reason: KubeletReady
      status: "True"
      type: Ready
    - lastHeartbeatTime: "2027-01-09T02:30:40Z"
      lastTransitionTime: "2027-01-09T02:30:40Z"
      message: kubelet has sufficient memory available
      reason: KubeletHasSufficientMemory
      status: "False"
      type: MemoryPressure
    - lastHeartbeatTime: "2027-01-09T02:30:40Z"
      lastTransitionTime: "2027-01-09T02:30:40Z"
      message: kubelet has no disk pressure
      reason: KubeletHasNoDiskPressure
      status: "False"
      type: DiskPressure
    - lastHeartbeatTime: "2027-01-09T02:30:40Z"
      lastTransitionTime: "2027-01-09T02:30:40Z"
      message: kubelet has sufficient PID available
      reason: KubeletHasSufficientPID
      status: "False"
      type: PIDPressure
    - lastHeartbeatTime: "2027-01-09T02:30:40Z"
      lastTransitionTime: "2027-01-09T02:30:40Z"
      message: RouteController created a route
      reason: RouteCreated
      status: "False"
      type: NetworkUnavailable
    daemonEndpoints:
      kubeletEndpoint:
        Port: 29434
    nodeInfo:
      architecture: amd64
      bootID: first-boot
      containerRuntimeVersion: kwok-0.8.0
      kernelVersion: kwok-0.8.0
      kubeProxyVersion: ""
      kubeletVersion: kwok-0.8.0
      machineID: 262c32e7-02b3-4226-a4af-55e0c943f431
      operatingSystem: linux
      osImage: simulated
      systemUUID: 262c32e7-02b3-4226-a4af-55e0c943f431
    phase: Running
- apiVersion: v1
  kind: Node
  metadata:
    annotations:
      kwok.x-k8s.io/node: fake
      node.alpha.kubernetes.io/ttl: "0"
    creationTimestamp: "2027-01-09T02:30:40Z"
    labels:
      beta.kubernetes.io/arch: amd64
      beta.kubernetes.io/os: linux
      cache: "true"
      database: "true"
      kubernetes.io/arch: amd64
      kubernetes.io/hostname: data-spare-2
    managedFields:
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            f:node.alpha.kubernetes.io/ttl: {}
          f:labels:
            f:beta.kubernetes.io/arch: {}
            f:beta.kubernetes.io/os: {}
      manager: kube-controller-manager
      operation: Update
      time: "2027-01-09T02:30:40Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            .: {}
            f:kwok.x-k8s.io/node: {}
          f:labels:
            .: {}
            f:cache: {}
            f:database: {}
            f:kubernetes.io/arch: {}
            f:kubernetes.io/hostname: {}
      manager: kubectl-create
      operation: Update
      time: "2027-01-09T02:30:40Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:addresses:
            .: {}
            k:{"type":"Hostname"}:
              .: {}
              f:address: {}
              f:type: {}
          f:conditions:
            .: {}
            k:{"type":"DiskPressure"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"MemoryPressure"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"NetworkUnavailable"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"PIDPressure"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"Ready"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
          f:daemonEndpoints:
            f:kubeletEndpoint:
              f:Port: {}
          f:nodeInfo:
            f:architecture: {}
            f:containerRuntimeVersion: {}
            f:kernelVersion: {}
            f:kubeletVersion: {}
            f:machineID: {}
            f:operatingSystem: {}
            f:osImage: {}
            f:systemUUID: {}
          f:phase: {}
      manager: kwok-controller
      operation: Update
      subresource: status
      time: "2027-01-09T02:30:40Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:nodeInfo:
            f:bootID: {}
      manager: kubectl-patch
      operation: Update
      subresource: status
      time: "2027-01-09T02:30:50Z"
    name: data-spare-2
    resourceVersion: "1006"
    uid: b55a771d-fd45-4c8e-9b94-0b77666e416b
  spec: {}
  status:
    addresses:
    - address: localhost
      type: Hostname
    allocatable:
      cpu: "32"
      memory: 256Gi
      pods: "110"
    capacity:
      cpu: "32"
      memory: 256Gi
      pods: "110"
    conditions:
    - lastHeartbeatTime: "2027-01-09T02:30:40Z"
      lastTransitionTime: "2027-01-09T02:30:40Z"
      message: kubelet is posting ready status
      reason: KubeletReady
      status: "True"
      type: Ready
    - lastHeartbeatTime: "2027-01-09T02:30:40Z"
      lastTransitionTime: "2027-01-09T02:30:40Z"
      message: kubelet has sufficient memory available
      reason: KubeletHasSufficientMemory
      status: "False"
      type: MemoryPressure
    - lastHeartbeatTime: "2027-01-09T02:30:40Z"
      lastTransitionTime: "2027-01-09T02:30:40Z"
      message: kubelet has no disk pressure
      reason: KubeletHasNoDiskPressure
      status: "False"
      type: DiskPressure
    - lastHeartbeatTime: "2027-01-09T02:30:40Z"
      lastTransitionTime: "2027-01-09T02:30:40Z"
      message: kubelet has sufficient PID available
      reason: KubeletHasSufficientPID
      status: "False"
      type: PIDPressure
    - lastHeartbeatTime: "2027-01-09T02:30:40Z"
      lastTransitionTime: "2027-01-09T02:30:40Z"
      message: RouteController created a route
      reason: RouteCreated
      status: "False"
      type: NetworkUnavailable
    daemonEndpoints:
      kubeletEndpoint:
        Port: 29434
    nodeInfo:
      architecture: amd64
      bootID: first-boot
      containerRuntimeVersion: kwok-0.8.0
      kernelVersion: kwok-0.8.0
      kubeProxyVersion: ""
      kubeletVersion: kwok-0.8.0
      machineID: b55a771d-fd45-4c8e-9b94-0b77666e416b
      operatingSystem: linux
      osImage: simulated
      systemUUID: b55a771d-fd45-4c8e-9b94-0b77666e416b
    phase: Running
- apiVersion: v1
  kind: Node
  metadata:
    annotations:
      drainplan.dev/maintenance: '{"version":"2","state":"Requested","plan":"deletion","claim":"deletion/97139a30-2074-437d-aa09-06eb9bd6ae9c/1/2027-01-09T02:31:01Z","kind":"Deletion","routine":false,"spec":"021e661741e1a1ca","timeout":"PT1H","orderedAt":"2027-01-09T02:31:07Z","before":{"kernel":"kwok-0.8.0","kubelet":"kwok-0.8.0"},"baseline":{"conditions":[],"taints":[]}}'
      drainplan.dev/order: '{"claim":"deletion/97139a30-2074-437d-aa09-06eb9bd6ae9c/1/2027-01-09T02:31:01Z","kind":"Deletion","bootID":"first-boot","kubeletVersion":"kwok-0.8.0","deadline":"2027-01-09T03:31:07Z"}'
      drainplan.dev/plan: deletion/97139a30-2074-437d-aa09-06eb9bd6ae9c/1/2027-01-09T02:31:01Z
      kwok.x-k8s.io/node: fake
      node.alpha.kubernetes.io/ttl: "0"
    creationTimestamp: "2027-01-09T02:30:23Z"
    labels:
      beta.kubernetes.io/arch: amd64
      beta.kubernetes.io/os: linux
      drainplan.dev/state: drained
      kubernetes.io/arch: amd64
      kubernetes.io/hostname: deletion
    managedFields:
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            .: {}
            f:kwok.x-k8s.io/node: {}
          f:labels:
            .: {}
            f:kubernetes.io/arch: {}
            f:kubernetes.io/hostname: {}
      manager: kubectl-create
      operation: Update
      time: "2027-01-09T02:30:23Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:addresses:
            .: {}
            k:{"type":"Hostname"}:
              .: {}
              f:address: {}
              f:type: {}
          f:conditions:
            .: {}
            k:{"type":"DiskPressure"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"MemoryPressure"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"NetworkUnavailable"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"PIDPressure"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"Ready"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
          f:daemonEndpoints:
            f:kubeletEndpoint:
              f:Port: {}
          f:nodeInfo:
            f:architecture: {}
            f:containerRuntimeVersion: {}
            f:kernelVersion: {}
            f:kubeletVersion: {}
            f:machineID: {}
            f:operatingSystem: {}
            f:osImage: {}
            f:systemUUID: {}
          f:phase: {}
      manager: kwok-controller
      operation: Update
      subresource: status
      time: "2027-01-09T02:30:23Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:nodeInfo:
            f:bootID: {}
      manager: kubectl-patch
      operation: Update
      subresource: status
      time: "2027-01-09T02:30:50Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            f:node.alpha.kubernetes.io/ttl: {}
          f:labels:
            f:beta.kubernetes.io/arch: {}
            f:beta.kubernetes.io/os: {}
        f:spec:
          f:taints: {}
      manager: kube-controller-manager
      operation: Update
      time: "2027-01-09T02:31:06Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            f:drainplan.dev/maintenance: {}
            f:drainplan.dev/order: {}
            f:drainplan.dev/plan: {}
          f:labels:
            f:drainplan.dev/state: {}
        f:spec:
          f:unschedulable: {}
      manager: drainplan
      operation: Update
      time: "2027-01-09T02:31:08Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:conditions:
            k:{"type":"Drained"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"MaintenanceInProgress"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
      manager: drainplan
      operation: Update
      subresource: status
      time: "2027-01-09T02:31:08Z"
    name: deletion
    resourceVersion: "1559"
    uid: c74336a1-5075-4468-b0f3-a0657e251107
  spec:
    taints:
    - effect: NoSchedule
      key: node.kubernetes.io/unschedulable
      timeAdded: "2027-01-09T02:31:06Z"
    unschedulable: true
  status:
    addresses:
    - address: localhost
      type: Hostname
    allocatable:
      cpu: "32"
      memory: 256Gi
      pods: "110"
    capacity:
      cpu: "32"
      memory: 256Gi
      pods: "110"
    conditions:
    - lastHeartbeatTime: "2027-01-09T02:31:08Z"
      lastTransitionTime: "2027-01-09T02:31:08Z"
      message: DrainPlan deletion has drained this node
      reason: DrainPlan
      status: "True"
      type: Drained
    - lastHeartbeatTime: "2027-01-09T02:31:08Z"
      lastTransitionTime: "2027-01-09T02:31:08Z"
      message: DrainPlan deletion waits for the maintenance of this node
      reason: DrainPlan
      status: "True"
      type: MaintenanceInProgress
    - lastHeartbeatTime: "2027-01-09T02:30:23Z"
      lastTransitionTime: "2027-01-09T02:30:23Z"
      message: kubelet is posting ready status
      reason: KubeletReady
      status: "True"
      type: Ready
    - lastHeartbeatTime: "2027-01-09T02:30:23Z"
      lastTransitionTime: "2027-01-09T02:30:23Z"
      message: kubelet has sufficient memory available
      reason: KubeletHasSufficientMemory
      status: "False"
      type: MemoryPressure
    - lastHeartbeatTime: "2027-01-09T02:30:23Z"
      lastTransitionTime: "2027-01-09T02:30:23Z"
      message: kubelet has no disk pressure
      reason: KubeletHasNoDiskPressure
      status: "False"
      type: DiskPressure
    - lastHeartbeatTime: "2027-01-09T02:30:23Z"
      lastTransitionTime: "2027-01-09T02:30:23Z"
      message: kubelet has sufficient PID available
      reason: KubeletHasSufficientPID
      status: "False"
      type: PIDPressure
    - lastHeartbeatTime: "2027-01-09T02:30:23Z"
      lastTransitionTime: "2027-01-09T02:30:23Z"
      message: RouteController created a route
      reason: RouteCreated
      status: "False"
      type: NetworkUnavailable
    daemonEndpoints:
      kubeletEndpoint:
        Port: 29434
    nodeInfo:
      architecture: amd64
      bootID: first-boot
      containerRuntimeVersion: kwok-0.8.0
      kernelVersion: kwok-0.8.0
      kubeProxyVersion: ""
      kubeletVersion: kwok-0.8.0
      machineID: c74336a1-5075-4468-b0f3-a0657e251107
      operatingSystem: linux
      osImage: simulated
      systemUUID: c74336a1-5075-4468-b0f3-a0657e251107
    phase: Running
- apiVersion: v1
  kind: Node
  metadata:
    annotations:
      cluster-autoscaler.kubernetes.io/scale-down-disabled: "true"
      drainplan.dev/cordon-details: '{"since":"2027-01-09T02:33:50Z"}'
      drainplan.dev/last-result: '{"drainplan-reboot":{"result":"MaintenanceFailed","at":"2027-01-09T02:33:51Z","spec":"6583ab765663a737"}}'
      drainplan.dev/left-cordoned: drainplan-reboot
      drainplan.dev/maintenance: '{"version":"2","state":"Failed","plan":"drainplan-reboot","claim":"drainplan-reboot/2f893222-94f7-4306-b8fa-3bcb443fc07d/1/2027-01-09T02:33:35Z","kind":"Reboot","routine":true,"spec":"6583ab765663a737","timeout":"PT20M","orderedAt":"2027-01-09T02:33:37Z","bootID":"first-boot","finishedAt":"2027-01-09T02:33:47Z","watchedUntil":"2027-01-09T03:33:48Z","neededSince":"2027-01-09T02:33:36Z","before":{"kernel":"kwok-0.8.0","kubelet":"kwok-0.8.0"},"after":{"kernel":"kwok-0.8.0","kubelet":"kwok-0.8.0"},"baseline":{"capacity":{"cpus":32,"memory":274877906944},"conditions":[]},"result":"FailedLater","failure":{"state":"Failed","plan":"drainplan-reboot","at":"2027-01-09T02:33:50Z","cause":"the
        machine was unhealthy and booted again, and no plan had asked for that","stops":"AllPlans","spec":"6583ab765663a737","baseline":{"capacity":{"cpus":32,"memory":274877906944},"conditions":[]},"onlyPods":false,"kind":"Undone","workDone":true,"bootID":"e2d6e823-d1de-4351-9533-72cf7fcc6c89","boot":"ByHand"},"lastFailure":{"plan":"drainplan-reboot","orderedAt":"2027-01-09T02:33:37Z","at":"2027-01-09T02:33:50Z","cause":"the
        machine was unhealthy and booted again, and no plan had asked for that","before":{"kernel":"kwok-0.8.0","kubelet":"kwok-0.8.0"},"after":{"kernel":"kwok-0.8.0","kubelet":"kwok-0.8.0"}}}'
      drainplan.dev/marks: cluster-autoscaler.kubernetes.io/scale-down-disabled,karpenter.sh/do-not-disrupt
      karpenter.sh/do-not-disrupt: "true"
      kwok.x-k8s.io/node: fake
      node.alpha.kubernetes.io/ttl: "0"
    creationTimestamp: "2027-01-09T02:30:48Z"
    labels:
      beta.kubernetes.io/arch: amd64
      beta.kubernetes.io/os: linux
      drainplan.dev/reboot-required: "true"
      kubernetes.io/arch: amd64
      kubernetes.io/hostname: drainplan-reboot
      kubernetes.io/os: linux
    managedFields:
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            .: {}
            f:kwok.x-k8s.io/node: {}
          f:labels:
            .: {}
            f:kubernetes.io/arch: {}
            f:kubernetes.io/hostname: {}
            f:kubernetes.io/os: {}
      manager: kubectl-create
      operation: Update
      time: "2027-01-09T02:30:48Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:nodeInfo:
            f:bootID: {}
      manager: kubectl-patch
      operation: Update
      subresource: status
      time: "2027-01-09T02:33:50Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            f:cluster-autoscaler.kubernetes.io/scale-down-disabled: {}
            f:drainplan.dev/cordon-details: {}
            f:drainplan.dev/last-result: {}
            f:drainplan.dev/left-cordoned: {}
            f:drainplan.dev/maintenance: {}
            f:drainplan.dev/marks: {}
            f:karpenter.sh/do-not-disrupt: {}
        f:spec:
          f:unschedulable: {}
      manager: drainplan
      operation: Update
      time: "2027-01-09T02:33:51Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:conditions:
            k:{"type":"Drained"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
      manager: drainplan
      operation: Update
      subresource: status
      time: "2027-01-09T02:33:51Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            f:node.alpha.kubernetes.io/ttl: {}
          f:labels:
            f:beta.kubernetes.io/arch: {}
            f:beta.kubernetes.io/os: {}
        f:spec:
          f:taints: {}
      manager: kube-controller-manager
      operation: Update
      time: "2027-01-09T02:33:51Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:addresses:
            .: {}
            k:{"type":"Hostname"}:
              .: {}
              f:address: {}
              f:type: {}
          f:conditions:
            .: {}
            k:{"type":"DiskPressure"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"MemoryPressure"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"NetworkUnavailable"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"PIDPressure"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"Ready"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
          f:daemonEndpoints:
            f:kubeletEndpoint:
              f:Port: {}
          f:nodeInfo:
            f:architecture: {}
            f:containerRuntimeVersion: {}
            f:kernelVersion: {}
            f:kubeletVersion: {}
            f:machineID: {}
            f:operatingSystem: {}
            f:osImage: {}
            f:systemUUID: {}
          f:phase: {}
      manager: kwok-controller
      operation: Update
      subresource: status
      time: "2027-01-09T02:33:51Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:labels:
            f:drainplan.dev/reboot-required: {}
      manager: kubectl-label
      operation: Update
      time: "2027-01-09T02:33:53Z"
    name: drainplan-reboot
    resourceVersion: "3773"
    uid: c80ae06e-7f09-4192-8a2e-34c126bec62d
  spec:
    taints:
    - effect: NoSchedule
      key: node.kubernetes.io/unschedulable
      timeAdded: "2027-01-09T02:33:50Z"
    unschedulable: true
  status:
    addresses:
    - address: localhost
      type: Hostname
    allocatable:
      cpu: "32"
      memory: 256Gi
      pods: "110"
    capacity:
      cpu: "32"
      memory: 256Gi
      pods: "110"
    conditions:
    - lastHeartbeatTime: "2027-01-09T02:33:51Z"
      lastTransitionTime: "2027-01-09T02:33:51Z"
      message: DrainPlan drainplan-reboot has drained this node
      reason: DrainPlan
      status: "True"
      type: Drained
    - lastHeartbeatTime: "2027-01-09T02:33:51Z"
      lastTransitionTime: "2027-01-09T02:33:51Z"
      message: kubelet is posting ready status
      reason: KubeletReady
      status: "True"
      type: Ready
    - lastHeartbeatTime: "2027-01-09T02:33:51Z"
      lastTransitionTime: "2027-01-09T02:33:51Z"
      message: kubelet has sufficient memory available
      reason: KubeletHasSufficientMemory
      status: "False"
      type: MemoryPressure
    - lastHeartbeatTime: "2027-01-09T02:33:51Z"
      lastTransitionTime: "2027-01-09T02:33:51Z"
      message: kubelet has no disk pressure
      reason: KubeletHasNoDiskPressure
      status: "False"
      type: DiskPressure
    - lastHeartbeatTime: "2027-01-09T02:33:51Z"
      lastTransitionTime: "2027-01-09T02:33:51Z"
      message: kubelet has sufficient PID available
      reason: KubeletHasSufficientPID
      status: "False"
      type: PIDPressure
    - lastHeartbeatTime: "2027-01-09T02:33:51Z"
      lastTransitionTime: "2027-01-09T02:33:51Z"
      message: RouteController created a route
      reason: RouteCreated
      status: "False"
      type: NetworkUnavailable
    daemonEndpoints:
      kubeletEndpoint:
        Port: 29434
    nodeInfo:
      architecture: amd64
      bootID: e2d6e823-d1de-4351-9533-72cf7fcc6c89
      containerRuntimeVersion: kwok-0.8.0
      kernelVersion: kwok-0.8.0
      kubeProxyVersion: ""
      kubeletVersion: kwok-0.8.0
      machineID: c80ae06e-7f09-4192-8a2e-34c126bec62d
      operatingSystem: linux
      osImage: simulated
      systemUUID: c80ae06e-7f09-4192-8a2e-34c126bec62d
    phase: Running
- apiVersion: v1
  kind: Node
  metadata:
    annotations:
      kwok.x-k8s.io/node: fake
      node.alpha.kubernetes.io/ttl: "0"
    creationTimestamp: "2027-01-09T02:30:48Z"
    labels:
      beta.kubernetes.io/arch: amd64
      beta.kubernetes.io/os: linux
      drainplan.dev/reboot-required: "true"
      kubernetes.io/arch: amd64
      kubernetes.io/hostname: drainplan-reboot-2
      kubernetes.io/os: linux
    managedFields:
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            f:node.alpha.kubernetes.io/ttl: {}
          f:labels:
            f:beta.kubernetes.io/arch: {}
            f:beta.kubernetes.io/os: {}
      manager: kube-controller-manager
      operation: Update
      time: "2027-01-09T02:30:48Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            .: {}
            f:kwok.x-k8s.io/node: {}
          f:labels:
            .: {}
            f:drainplan.dev/reboot-required: {}
            f:kubernetes.io/arch: {}
            f:kubernetes.io/hostname: {}
            f:kubernetes.io/os: {}
      manager: kubectl-create
      operation: Update
      time: "2027-01-09T02:30:48Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:addresses:
            .: {}
            k:{"type":"Hostname"}:
              .: {}
              f:address: {}
              f:type: {}
          f:conditions:
            .: {}
            k:{"type":"DiskPressure"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"MemoryPressure"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"NetworkUnavailable"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"PIDPressure"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"Ready"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
          f:daemonEndpoints:
            f:kubeletEndpoint:
              f:Port: {}
          f:nodeInfo:
            f:architecture: {}
            f:containerRuntimeVersion: {}
            f:kernelVersion: {}
            f:kubeletVersion: {}
            f:machineID: {}
            f:operatingSystem: {}
            f:osImage: {}
            f:systemUUID: {}
          f:phase: {}
      manager: kwok-controller
      operation: Update
      subresource: status
      time: "2027-01-09T02:30:48Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:nodeInfo:
            f:bootID: {}
      manager: kubectl-patch
      operation: Update
      subresource: status
      time: "2027-01-09T02:30:50Z"
    name: drainplan-reboot-2
    resourceVersion: "1011"
    uid: 9cfb3e8a-2b24-43fc-8e07-f965c4285932
  spec: {}
  status:
    addresses:
    - address: localhost
      type: Hostname
    allocatable:
      cpu: "32"
      memory: 256Gi
      pods: "110"
    capacity:
      cpu: "32"
      memory: 256Gi
      pods: "110"
    conditions:
    - lastHeartbeatTime: "2027-01-09T02:30:48Z"
      lastTransitionTime: "2027-01-09T02:30:48Z"
      message: kubelet is posting ready status
      reason: KubeletReady
      status: "True"
      type: Ready
    - lastHeartbeatTime: "2027-01-09T02:30:48Z"
      lastTransitionTime: "2027-01-09T02:30:48Z"
      message: kubelet has sufficient memory available
      reason: KubeletHasSufficientMemory
      status: "False"
      type: MemoryPressure
    - lastHeartbeatTime: "2027-01-09T02:30:48Z"
      lastTransitionTime: "2027-01-09T02:30:48Z"
      message: kubelet has no disk pressure
      reason: KubeletHasNoDiskPressure
      status: "False"
      type: DiskPressure
    - lastHeartbeatTime: "2027-01-09T02:30:48Z"
      lastTransitionTime: "2027-01-09T02:30:48Z"
      message: kubelet has sufficient PID available
      reason: KubeletHasSufficientPID
      status: "False"
      type: PIDPressure
    - lastHeartbeatTime: "2027-01-09T02:30:48Z"
      lastTransitionTime: "2027-01-09T02:30:48Z"
      message: RouteController created a route
      reason: RouteCreated
      status: "False"
      type: NetworkUnavailable
    daemonEndpoints:
      kubeletEndpoint:
        Port: 29434
    nodeInfo:
      architecture: amd64
      bootID: first-boot
      containerRuntimeVersion: kwok-0.8.0
      kernelVersion: kwok-0.8.0
      kubeProxyVersion: ""
      kubeletVersion: kwok-0.8.0
      machineID: 9cfb3e8a-2b24-43fc-8e07-f965c4285932
      operatingSystem: linux
      osImage: simulated
      systemUUID: 9cfb3e8a-2b24-43fc-8e07-f965c4285932
    phase: Running
- apiVersion: v1
  kind: Node
  metadata:
    annotations:
      cluster-autoscaler.kubernetes.io/scale-down-disabled: "true"
      drainplan.dev/cordon-details: '{"since":"2027-01-09T02:32:26Z"}'
      drainplan.dev/left-cordoned: each-window
      drainplan.dev/maintenance: '{"version":"2","state":"Recovering","plan":"each-window","claim":"each-window/4bde38e1-803d-4fa8-b6b8-45c693d33748/1/2027-01-09T02:31:01Z","kind":"Reboot","routine":true,"spec":"ca6c022fd1233a24","timeout":"PT15S","orderedAt":"2027-01-09T02:31:07Z","bootID":"first-boot","finishedAt":"2027-01-09T02:31:10Z","watchedUntil":"2027-01-09T03:31:11Z","before":{"kernel":"kwok-0.8.0","kubelet":"kwok-0.8.0"},"after":{"kernel":"kwok-0.8.0","kubelet":"kwok-0.8.0"},"baseline":{"capacity":{"cpus":32,"memory":274877906944},"conditions":[]},"result":"FailedLater","failure":{"state":"Recovering","plan":"each-window","at":"2027-01-09T02:32:26Z","cause":"the
        node is not Ready (condition Ready is False)","stops":"AllPlans","spec":"ca6c022fd1233a24","baseline":{"capacity":{"cpus":32,"memory":274877906944},"conditions":[]},"onlyPods":false,"kind":"Health","workDone":true,"bootID":"470d880d-c5b6-4ec9-860c-09b85b31fb53","boot":"None","stable":{"since":"2027-01-09T02:32:27Z","checksum":0}},"lastFailure":{"plan":"each-window","orderedAt":"2027-01-09T02:31:07Z","at":"2027-01-09T02:32:26Z","cause":"the
        node is not Ready (condition Ready is False)","before":{"kernel":"kwok-0.8.0","kubelet":"kwok-0.8.0"},"after":{"kernel":"kwok-0.8.0","kubelet":"kwok-0.8.0"}}}'
      drainplan.dev/marks: cluster-autoscaler.kubernetes.io/scale-down-disabled,karpenter.sh/do-not-disrupt
      karpenter.sh/do-not-disrupt: "true"
      kwok.x-k8s.io/node: fake
      node.alpha.kubernetes.io/ttl: "0"
    creationTimestamp: "2027-01-09T02:30:30Z"
    labels:
      beta.kubernetes.io/arch: amd64
      beta.kubernetes.io/os: linux
      kubernetes.io/arch: amd64
      kubernetes.io/hostname: each-window
    managedFields:
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            .: {}
            f:kwok.x-k8s.io/node: {}
          f:labels:
            .: {}
            f:kubernetes.io/arch: {}
            f:kubernetes.io/hostname: {}
      manager: kubectl-create
      operation: Update
      time: "2027-01-09T02:30:30Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:nodeInfo:
            f:bootID: {}
      manager: kubectl-patch
      operation: Update
      subresource: status
      time: "2027-01-09T02:31:10Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            f:cluster-autoscaler.kubernetes.io/scale-down-disabled: {}
            f:drainplan.dev/cordon-details: {}
            f:drainplan.dev/left-cordoned: {}
            f:drainplan.dev/maintenance: {}
            f:drainplan.dev/marks: {}
            f:karpenter.sh/do-not-disrupt: {}
        f:spec:
          f:unschedulable: {}
      manager: drainplan
      operation: Update
      time: "2027-01-09T02:32:26Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:conditions:
            k:{"type":"Drained"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
      manager: drainplan
      operation: Update
      subresource: status
      time: "2027-01-09T02:32:26Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:addresses:
            .: {}
            k:{"type":"Hostname"}:
              .: {}
              f:address: {}
              f:type: {}
          f:conditions:
            .: {}
            k:{"type":"DiskPressure"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"MemoryPressure"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"NetworkUnavailable"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"PIDPressure"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"Ready"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
          f:daemonEndpoints:
            f:kubeletEndpoint:
              f:Port: {}
          f:nodeInfo:
            f:architecture: {}
            f:containerRuntimeVersion: {}
            f:kernelVersion: {}
            f:kubeletVersion: {}
            f:machineID: {}
            f:operatingSystem: {}
            f:osImage: {}
            f:systemUUID: {}
          f:phase: {}
      manager: kwok-controller
      operation: Update
      subresource: status
      time: "2027-01-09T02:32:26Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            f:node.alpha.kubernetes.io/ttl: {}
          f:labels:
            f:beta.kubernetes.io/arch: {}
            f:beta.kubernetes.io/os: {}
        f:spec:
          f:taints: {}
      manager: kube-controller-manager
      operation: Update
      time: "2027-01-09T02:32:31Z"
    name: each-window
    resourceVersion: "2520"
    uid: 785bfa9c-f5c3-4d58-aa6b-4e1ce6b92274
  spec:
    taints:
    - effect: NoSchedule
      key: node.kubernetes.io/unschedulable
      timeAdded: "2027-01-09T02:32:26Z"
    unschedulable: true
  status:
    addresses:
    - address: localhost
      type: Hostname
    allocatable:
      cpu: "32"
      memory: 256Gi
      pods: "110"
    capacity:
      cpu: "32"
      memory: 256Gi
      pods: "110"
    conditions:
    - lastHeartbeatTime: "2027-01-09T02:32:26Z"
      lastTransitionTime: "2027-01-09T02:32:26Z"
      message: DrainPlan each-window has drained this node
      reason: DrainPlan
      status: "True"
      type: Drained
    - lastHeartbeatTime: "2027-01-09T02:32:26Z"
      lastTransitionTime: "2027-01-09T02:32:26Z"
      message: kubelet is posting ready status
      reason: KubeletReady
      status: "True"
      type: Ready
    - lastHeartbeatTime: "2027-01-09T02:32:26Z"
      lastTransitionTime: "2027-01-09T02:32:26Z"
      message: kubelet has sufficient memory available
      reason: KubeletHasSufficientMemory
      status: "False"
      type: MemoryPressure
    - lastHeartbeatTime: "2027-01-09T02:32:26Z"
      lastTransitionTime: "2027-01-09T02:32:26Z"
      message: kubelet has no disk pressure
      reason: KubeletHasNoDiskPressure
      status: "False"
      type: DiskPressure
    - lastHeartbeatTime: "2027-01-09T02:32:26Z"
      lastTransitionTime: "2027-01-09T02:32:26Z"
      message: kubelet has sufficient PID available
      reason: KubeletHasSufficientPID
      status: "False"
      type: PIDPressure
    - lastHeartbeatTime: "2027-01-09T02:32:26Z"
      lastTransitionTime: "2027-01-09T02:32:26Z"
      message: RouteController created a route
      reason: RouteCreated
      status: "False"
      type: NetworkUnavailable
    daemonEndpoints:
      kubeletEndpoint:
        Port: 29434
    nodeInfo:
      architecture: amd64
      bootID: 470d880d-c5b6-4ec9-860c-09b85b31fb53
      containerRuntimeVersion: kwok-0.8.0
      kernelVersion: kwok-0.8.0
      kubeProxyVersion: ""
      kubeletVersion: kwok-0.8.0
      machineID: 785bfa9c-f5c3-4d58-aa6b-4e1ce6b92274
      operatingSystem: linux
      osImage: simulated
      systemUUID: 785bfa9c-f5c3-4d58-aa6b-4e1ce6b92274
    phase: Running
- apiVersion: v1
  kind: Node
  metadata:
    annotations:
      drainplan.dev/last-result: '{"emptied":{"result":"Done","at":"2027-01-09T02:31:10Z","back":"2027-01-09T02:31:10Z","version":"kwok-0.8.0"}}'
      drainplan.dev/maintenance: '{"version":"2","state":"Watched","plan":"emptied","claim":"emptied/129c7ce8-008b-4ae3-b7ac-151c7cf4a7d3/1/2027-01-09T02:31:02Z","kind":"Reboot","routine":true,"spec":"32b147ed7edf3dac","timeout":"PT1H","orderedAt":"2027-01-09T02:31:07Z","bootID":"first-boot","finishedAt":"2027-01-09T02:31:10Z","watchedUntil":"2027-01-09T03:31:11Z","neededSince":"2027-01-09T02:31:03Z","before":{"kernel":"kwok-0.8.0","kubelet":"kwok-0.8.0"},"after":{"kernel":"kwok-0.8.0","kubelet":"kwok-0.8.0"},"baseline":{"capacity":{"cpus":32,"memory":274877906944},"conditions":[]},"watch":{"lastBoot":"e3e49856-8966-4d77-80f0-ef0bc49a691b","cordon":"Emptied"},"result":"Succeeded"}'
      kwok.x-k8s.io/node: fake
      node.alpha.kubernetes.io/ttl: "0"
    creationTimestamp: "2027-01-09T02:30:43Z"
    labels:
      beta.kubernetes.io/arch: amd64
      beta.kubernetes.io/os: linux
      kubernetes.io/arch: amd64
      kubernetes.io/hostname: emptied
    managedFields:
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            .: {}
            f:kwok.x-k8s.io/node: {}
          f:labels:
            .: {}
            f:kubernetes.io/arch: {}
            f:kubernetes.io/hostname: {}
      manager: kubectl-create
      operation: Update
      time: "2027-01-09T02:30:43Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:addresses:
            .: {}
            k:{"type":"Hostname"}:
              .: {}
              f:address: {}
              f:type: {}
          f:conditions:
            .: {}
            k:{"type":"DiskPressure"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"MemoryPressure"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"NetworkUnavailable"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"PIDPressure"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"Ready"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
          f:daemonEndpoints:
            f:kubeletEndpoint:
              f:Port: {}
          f:nodeInfo:
            f:architecture: {}
            f:containerRuntimeVersion: {}
            f:kernelVersion: {}
            f:kubeletVersion: {}
            f:machineID: {}
            f:operatingSystem: {}
            f:osImage: {}
            f:systemUUID: {}
          f:phase: {}
      manager: kwok-controller
      operation: Update
      subresource: status
      time: "2027-01-09T02:30:43Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:nodeInfo:
            f:bootID: {}
      manager: kubectl-patch
      operation: Update
      subresource: status
      time: "2027-01-09T02:31:10Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            f:drainplan.dev/last-result: {}
            f:drainplan.dev/maintenance: {}
      manager: drainplan
      operation: Update
      time: "2027-01-09T02:33:45Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            f:node.alpha.kubernetes.io/ttl: {}
          f:labels:
            f:beta.kubernetes.io/arch: {}
            f:beta.kubernetes.io/os: {}
        f:spec:
          f:taints: {}
      manager: kube-controller-manager
      operation: Update
      time: "2027-01-09T02:33:45Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          f:unschedulable: {}
      manager: kubectl
      operation: Update
      time: "2027-01-09T02:33:45Z"
    name: emptied
    resourceVersion: "3569"
    uid: 29c3ee09-1c72-4228-b7cb-aeed961e7515
  spec:
    taints:
    - effect: NoSchedule
      key: node.kubernetes.io/unschedulable
      timeAdded: "2027-01-09T02:33:45Z"
    unschedulable: true
  status:
    addresses:
    - address: localhost
      type: Hostname
    allocatable:
      cpu: "32"
      memory: 256Gi
      pods: "110"
    capacity:
      cpu: "32"
      memory: 256Gi
      pods: "110"
    conditions:
    - lastHeartbeatTime: "2027-01-09T02:30:43Z"
      lastTransitionTime: "2027-01-09T02:30:43Z"
      message: kubelet is posting ready status
      reason: KubeletReady
      status: "True"
      type: Ready
    - lastHeartbeatTime: "2027-01-09T02:30:43Z"
      lastTransitionTime: "2027-01-09T02:30:43Z"
      message: kubelet has sufficient memory available
      reason: KubeletHasSufficientMemory
      status: "False"
      type: MemoryPressure
    - lastHeartbeatTime: "2027-01-09T02:30:43Z"
      lastTransitionTime: "2027-01-09T02:30:43Z"
      message: kubelet has no disk pressure
      reason: KubeletHasNoDiskPressure
      status: "False"
      type: DiskPressure
    - lastHeartbeatTime: "2027-01-09T02:30:43Z"
      lastTransitionTime: "2027-01-09T02:30:43Z"
      message: kubelet has sufficient PID available
      reason: KubeletHasSufficientPID
      status: "False"
      type: PIDPressure
    - lastHeartbeatTime: "2027-01-09T02:30:43Z"
      lastTransitionTime: "2027-01-09T02:30:43Z"
      message: RouteController created a route
      reason: RouteCreated
      status: "False"
      type: NetworkUnavailable
    daemonEndpoints:
      kubeletEndpoint:
        Port: 29434
    nodeInfo:
      architecture: amd64
      bootID: e3e49856-8966-4d77-80f0-ef0bc49a691b
      containerRuntimeVersion: kwok-0.8.0
      kernelVersion: kwok-0.8.0
      kubeProxyVersion: ""
      kubeletVersion: kwok-0.8.0
      machineID: 29c3ee09-1c72-4228-b7cb-aeed961e7515
      operatingSystem: linux
      osImage: simulated
      systemUUID: 29c3ee09-1c72-4228-b7cb-aeed961e7515
    phase: Running
- apiVersion: v1
  kind: Node
  metadata:
    annotations:
      cluster-autoscaler.kubernetes.io/scale-down-disabled: "true"
      drainplan.dev/cordon-details: '{"since":"2027-01-09T02:31:49Z"}'
      drainplan.dev/last-result: '{"failed-later":{"result":"MaintenanceFailed","at":"2027-01-09T02:31:49Z","spec":"f472bc12dfc7cb0a"}}'
      drainplan.dev/left-cordoned: failed-later
      drainplan.dev/maintenance: '{"version":"2","state":"Recovering","plan":"failed-later","claim":"failed-later/dec62f05-9a51-4687-a1a9-cd7ea19185d7/1/2027-01-09T02:31:01Z","kind":"Reboot","routine":true,"spec":"f472bc12dfc7cb0a","timeout":"PT15S","orderedAt":"2027-01-09T02:31:07Z","bootID":"first-boot","finishedAt":"2027-01-09T02:31:09Z","watchedUntil":"2027-01-09T03:31:11Z","neededSince":"2027-01-09T02:31:02Z","before":{"kernel":"kwok-0.8.0","kubelet":"kwok-0.8.0"},"after":{"kernel":"kwok-0.8.0","kubelet":"kwok-0.8.0"},"baseline":{"capacity":{"cpus":32,"memory":274877906944},"conditions":[]},"result":"FailedLater","failure":{"state":"Recovering","plan":"failed-later","at":"2027-01-09T02:31:49Z","cause":"the
        node is not Ready (condition Ready is False)","stops":"AllPlans","spec":"f472bc12dfc7cb0a","baseline":{"capacity":{"cpus":32,"memory":274877906944},"conditions":[]},"onlyPods":false,"kind":"Health","workDone":true,"bootID":"f1c6ad9b-93ef-4d76-834c-6636962f6e07","boot":"None","stable":{"since":"2027-01-09T02:31:50Z","checksum":0}},"lastFailure":{"plan":"failed-later","orderedAt":"2027-01-09T02:31:07Z","at":"2027-01-09T02:31:49Z","cause":"the
        node is not Ready (condition Ready is False)","before":{"kernel":"kwok-0.8.0","kubelet":"kwok-0.8.0"},"after":{"kernel":"kwok-0.8.0","kubelet":"kwok-0.8.0"}}}'
      drainplan.dev/marks: cluster-autoscaler.kubernetes.io/scale-down-disabled,karpenter.sh/do-not-disrupt
      karpenter.sh/do-not-disrupt: "true"
      kwok.x-k8s.io/node: fake
      node.alpha.kubernetes.io/ttl: "0"
    creationTimestamp: "2027-01-09T02:30:30Z"
    labels:
      beta.kubernetes.io/arch: amd64
      beta.kubernetes.io/os: linux
      kubernetes.io/arch: amd64
      kubernetes.io/hostname: failed-later
    managedFields:
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            .: {}
            f:kwok.x-k8s.io/node: {}
          f:labels:
            .: {}
            f:kubernetes.io/arch: {}
            f:kubernetes.io/hostname: {}
      manager: kubectl-create
      operation: Update
      time: "2027-01-09T02:30:30Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:nodeInfo:
            f:bootID: {}
      manager: kubectl-patch
      operation: Update
      subresource: status
      time: "2027-01-09T02:31:09Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            f:cluster-autoscaler.kubernetes.io/scale-down-disabled: {}
            f:drainplan.dev/cordon-details: {}
            f:drainplan.dev/last-result: {}
            f:drainplan.dev/left-cordoned: {}
            f:drainplan.dev/maintenance: {}
            f:drainplan.dev/marks: {}
            f:karpenter.sh/do-not-disrupt: {}
        f:spec:
          f:unschedulable: {}
      manager: drainplan
      operation: Update
      time: "2027-01-09T02:31:49Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:conditions:
            k:{"type":"Drained"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
      manager: drainplan
      operation: Update
      subresource: status
      time: "2027-01-09T02:31:49Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:addresses:
            .: {}
            k:{"type":"Hostname"}:
              .: {}
              f:address: {}
              f:type: {}
          f:conditions:
            .: {}
            k:{"type":"DiskPressure"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"MemoryPressure"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"NetworkUnavailable"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"PIDPressure"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"Ready"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
          f:daemonEndpoints:
            f:kubeletEndpoint:
              f:Port: {}
          f:nodeInfo:
            f:architecture: {}
            f:containerRuntimeVersion: {}
            f:kernelVersion: {}
            f:kubeletVersion: {}
            f:machineID: {}
            f:operatingSystem: {}
            f:osImage: {}
            f:systemUUID: {}
          f:phase: {}
      manager: kwok-controller
      operation: Update
      subresource: status
      time: "2027-01-09T02:31:49Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            f:node.alpha.kubernetes.io/ttl: {}
          f:labels:
            f:beta.kubernetes.io/arch: {}
            f:beta.kubernetes.io/os: {}
        f:spec:
          f:taints: {}
      manager: kube-controller-manager
      operation: Update
      time: "2027-01-09T02:31:51Z"
    name: failed-later
    resourceVersion: "2168"
    uid: 37a73153-dcb7-46f2-a1ff-4585add98107
  spec:
    taints:
    - effect: NoSchedule
      key: node.kubernetes.io/unschedulable
      timeAdded: "2027-01-09T02:31:49Z"
    unschedulable: true
  status:
    addresses:
    - address: localhost
      type: Hostname
    allocatable:
      cpu: "32"
      memory: 256Gi
      pods: "110"
    capacity:
      cpu: "32"
      memory: 256Gi
      pods: "110"
    conditions:
    - lastHeartbeatTime: "2027-01-09T02:31:49Z"
      lastTransitionTime: "2027-01-09T02:31:49Z"
      message: DrainPlan failed-later has drained this node
      reason: DrainPlan
      status: "True"
      type: Drained
    - lastHeartbeatTime: "2027-01-09T02:31:49Z"
      lastTransitionTime: "2027-01-09T02:31:49Z"
      message: kubelet is posting ready status
      reason: KubeletReady
      status: "True"
      type: Ready
    - lastHeartbeatTime: "2027-01-09T02:31:49Z"
      lastTransitionTime: "2027-01-09T02:31:49Z"
      message: kubelet has sufficient memory available
      reason: KubeletHasSufficientMemory
      status: "False"
      type: MemoryPressure
    - lastHeartbeatTime: "2027-01-09T02:31:49Z"
      lastTransitionTime: "2027-01-09T02:31:49Z"
      message: kubelet has no disk pressure
      reason: KubeletHasNoDiskPressure
      status: "False"
      type: DiskPressure
    - lastHeartbeatTime: "2027-01-09T02:31:49Z"
      lastTransitionTime: "2027-01-09T02:31:49Z"
      message: kubelet has sufficient PID available
      reason: KubeletHasSufficientPID
      status: "False"
      type: PIDPressure
    - lastHeartbeatTime: "2027-01-09T02:31:49Z"
      lastTransitionTime: "2027-01-09T02:31:49Z"
      message: RouteController created a route
      reason: RouteCreated
      status: "False"
      type: NetworkUnavailable
    daemonEndpoints:
      kubeletEndpoint:
        Port: 29434
    nodeInfo:
      architecture: amd64
      bootID: f1c6ad9b-93ef-4d76-834c-6636962f6e07
      containerRuntimeVersion: kwok-0.8.0
      kernelVersion: kwok-0.8.0
      kubeProxyVersion: ""
      kubeletVersion: kwok-0.8.0
      machineID: 37a73153-dcb7-46f2-a1ff-4585add98107
      operatingSystem: linux
      osImage: simulated
      systemUUID: 37a73153-dcb7-46f2-a1ff-4585add98107
    phase: Running
- apiVersion: v1
  kind: Node
  metadata:
    annotations:
      kwok.x-k8s.io/node: fake
      node.alpha.kubernetes.io/ttl: "0"
    creationTimestamp: "2027-01-09T02:30:26Z"
    labels:
      beta.kubernetes.io/arch: amd64
      beta.kubernetes.io/os: linux
      kubernetes.io/arch: amd64
      kubernetes.io/hostname: follower
    managedFields:
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            f:node.alpha.kubernetes.io/ttl: {}
          f:labels:
            f:beta.kubernetes.io/arch: {}
            f:beta.kubernetes.io/os: {}
      manager: kube-controller-manager
      operation: Update
      time: "2027-01-09T02:30:26Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            .: {}
            f:kwok.x-k8s.io/node: {}
          f:labels:
            .: {}
            f:kubernetes.io/arch: {}
            f:kubernetes.io/hostname: {}
      manager: kubectl-create
      operation: Update
      time: "2027-01-09T02:30:26Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:addresses:
            .: {}
            k:{"type":"Hostname"}:
              .: {}
              f:address: {}
              f:type: {}
          f:conditions:
            .: {}
            k:{"type":"DiskPressure"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"MemoryPressure"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"NetworkUnavailable"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"PIDPressure"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"Ready"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
          f:daemonEndpoints:
            f:kubeletEndpoint:
              f:Port: {}
          f:nodeInfo:
            f:architecture: {}
            f:containerRuntimeVersion: {}
            f:kernelVersion: {}
            f:kubeletVersion: {}
            f:machineID: {}
            f:operatingSystem: {}
            f:osImage: {}
            f:systemUUID: {}
          f:phase: {}
      manager: kwok-controller
      operation: Update
      subresource: status
      time: "2027-01-09T02:30:26Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:nodeInfo:
            f:bootID: {}
      manager: kubectl-patch
      operation: Update
      subresource: status
      time: "2027-01-09T02:30:51Z"
    name: follower
    resourceVersion: "1960"
    uid: feb6695d-166e-424c-a712-dcd2cec80e14
  spec: {}
  status:
    addresses:
    - address: localhost
      type: Hostname
    allocatable:
      cpu: "32"
      memory: 256Gi
      pods: "110"
    capacity:
      cpu: "32"
      memory: 256Gi
      pods: "110"
    conditions:
    - lastHeartbeatTime: "2027-01-09T02:30:26Z"
      lastTransitionTime: "2027-01-09T02:30:26Z"
      message: kubelet is posting ready status
      reason: KubeletReady
      status: "True"
      type: Ready
    - lastHeartbeatTime: "2027-01-09T02:30:26Z"
      lastTransitionTime: "2027-01-09T02:30:26Z"
      message: kubelet has sufficient memory available
      reason: KubeletHasSufficientMemory
      status: "False"
      type: MemoryPressure
    - lastHeartbeatTime: "2027-01-09T02:30:26Z"
      lastTransitionTime: "2027-01-09T02:30:26Z"
      message: kubelet has no disk pressure
      reason: KubeletHasNoDiskPressure
      status: "False"
      type: DiskPressure
    - lastHeartbeatTime: "2027-01-09T02:30:26Z"
      lastTransitionTime: "2027-01-09T02:30:26Z"
      message: kubelet has sufficient PID available
      reason: KubeletHasSufficientPID
      status: "False"
      type: PIDPressure
    - lastHeartbeatTime: "2027-01-09T02:30:26Z"
      lastTransitionTime: "2027-01-09T02:30:26Z"
      message: RouteController created a route
      reason: RouteCreated
      status: "False"
      type: NetworkUnavailable
    daemonEndpoints:
      kubeletEndpoint:
        Port: 29434
    nodeInfo:
      architecture: amd64
      bootID: first-boot
      containerRuntimeVersion: kwok-0.8.0
      kernelVersion: kwok-0.8.0
      kubeProxyVersion: ""
      kubeletVersion: kwok-0.8.0
      machineID: feb6695d-166e-424c-a712-dcd2cec80e14
      operatingSystem: linux
      osImage: simulated
      systemUUID: feb6695d-166e-424c-a712-dcd2cec80e14
    phase: Running
- apiVersion: v1
  kind: Node
  metadata:
    annotations:
      drainplan.dev/plan: host-path/de916b17-1837-4922-a47d-4ebc2115787e/1/2027-01-09T02:33:35Z
      kwok.x-k8s.io/node: fake
      node.alpha.kubernetes.io/ttl: "0"
    creationTimestamp: "2027-01-09T02:30:37Z"
    labels:
      beta.kubernetes.io/arch: amd64
      beta.kubernetes.io/os: linux
      database: "true"
      kubernetes.io/arch: amd64
      kubernetes.io/hostname: host-path
    managedFields:
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            .: {}
            f:kwok.x-k8s.io/node: {}
          f:labels:
            .: {}
            f:database: {}
            f:kubernetes.io/arch: {}
            f:kubernetes.io/hostname: {}
      manager: kubectl-create
      operation: Update
      time: "2027-01-09T02:30:37Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:addresses:
            .: {}
            k:{"type":"Hostname"}:
              .: {}
              f:address: {}
              f:type: {}
          f:conditions:
            .: {}
            k:{"type":"DiskPressure"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"MemoryPressure"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"NetworkUnavailable"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"PIDPressure"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"Ready"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
          f:daemonEndpoints:
            f:kubeletEndpoint:
              f:Port: {}
          f:nodeInfo:
            f:architecture: {}
            f:containerRuntimeVersion: {}
            f:kernelVersion: {}
            f:kubeletVersion: {}
            f:machineID: {}
            f:operatingSystem: {}
            f:osImage: {}
            f:systemUUID: {}
          f:phase: {}
      manager: kwok-controller
      operation: Update
      subresource: status
      time: "2027-01-09T02:30:37Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:nodeInfo:
            f:bootID: {}
      manager: kubectl-patch
      operation: Update
      subresource: status
      time: "2027-01-09T02:30:51Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            f:drainplan.dev/plan: {}
        f:spec:
          f:unschedulable: {}
      manager: drainplan
      operation: Update
      time: "2027-01-09T02:33:37Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:conditions:
            k:{"type":"DrainInProgress"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
      manager: drainplan
      operation: Update
      subresource: status
      time: "2027-01-09T02:33:37Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            f:node.alpha.kubernetes.io/ttl: {}
          f:labels:
            f:beta.kubernetes.io/arch: {}
            f:beta.kubernetes.io/os: {}
        f:spec:
          f:taints: {}
      manager: kube-controller-manager
      operation: Update
      time: "2027-01-09T02:33:37Z"
    name: host-path
    resourceVersion: "3441"
    uid: beaf5a0e-5ccb-4215-a04a-069d892b27f7
  spec:
    taints:
    - effect: NoSchedule
      key: node.kubernetes.io/unschedulable
      timeAdded: "2027-01-09T02:33:37Z"
    unschedulable: true
  status:
    addresses:
    - address: localhost
      type: Hostname
    allocatable:
      cpu: "32"
      memory: 256Gi
      pods: "110"
    capacity:
      cpu: "32"
      memory: 256Gi
      pods: "110"
    conditions:
    - lastHeartbeatTime: "2027-01-09T02:33:37Z"
      lastTransitionTime: "2027-01-09T02:33:37Z"
      message: DrainPlan host-path is draining this node
      reason: DrainPlan
      status: "True"
      type: DrainInProgress
    - lastHeartbeatTime: "2027-01-09T02:30:37Z"
      lastTransitionTime: "2027-01-09T02:30:37Z"
      message: kubelet is posting ready status
      reason: KubeletReady
      status: "True"
      type: Ready
    - lastHeartbeatTime: "2027-01-09T02:30:37Z"
      lastTransitionTime: "2027-01-09T02:30:37Z"
      message: kubelet has sufficient memory available
      reason: KubeletHasSufficientMemory
      status: "False"
      type: MemoryPressure
    - lastHeartbeatTime: "2027-01-09T02:30:37Z"
      lastTransitionTime: "2027-01-09T02:30:37Z"
      message: kubelet has no disk pressure
      reason: KubeletHasNoDiskPressure
      status: "False"
      type: DiskPressure
    - lastHeartbeatTime: "2027-01-09T02:30:37Z"
      lastTransitionTime: "2027-01-09T02:30:37Z"
      message: kubelet has sufficient PID available
      reason: KubeletHasSufficientPID
      status: "False"
      type: PIDPressure
    - lastHeartbeatTime: "2027-01-09T02:30:37Z"
      lastTransitionTime: "2027-01-09T02:30:37Z"
      message: RouteController created a route
      reason: RouteCreated
      status: "False"
      type: NetworkUnavailable
    daemonEndpoints:
      kubeletEndpoint:
        Port: 29434
    nodeInfo:
      architecture: amd64
      bootID: first-boot
      containerRuntimeVersion: kwok-0.8.0
      kernelVersion: kwok-0.8.0
      kubeProxyVersion: ""
      kubeletVersion: kwok-0.8.0
      machineID: beaf5a0e-5ccb-4215-a04a-069d892b27f7
      operatingSystem: linux
      osImage: simulated
      systemUUID: beaf5a0e-5ccb-4215-a04a-069d892b27f7
    phase: Running
- apiVersion: v1
  kind: Node
  metadata:
    annotations:
      drainplan.dev/last-result: '{"inherited":{"result":"Done","at":"2027-01-09T02:31:10Z","back":"2027-01-09T02:31:10Z","version":"kwok-0.8.0"}}'
      drainplan.dev/maintenance: '{"version":"2","state":"Watched","plan":"inherited","claim":"inherited/5c65c47e-ccc9-4699-9783-763fd2276884/1/2027-01-09T02:31:03Z","kind":"Reboot","routine":true,"spec":"caffe63e3e5f5284","timeout":"PT1H","orderedAt":"2027-01-09T02:31:07Z","bootID":"first-boot","finishedAt":"2027-01-09T02:31:10Z","watchedUntil":"2027-01-09T03:31:11Z","neededSince":"2027-01-09T02:31:04Z","before":{"kernel":"kwok-0.8.0","kubelet":"kwok-0.8.0"},"after":{"kernel":"kwok-0.8.0","kubelet":"kwok-0.8.0"},"baseline":{"capacity":{"cpus":32,"memory":274877906944},"conditions":[]},"watch":{"lastBoot":"833c8a40-6dd2-4e26-a117-ecab5a9bae0b","cordon":"Inherited"},"result":"Succeeded"}'
      kwok.x-k8s.io/node: fake
      node.alpha.kubernetes.io/ttl: "0"
    creationTimestamp: "2027-01-09T02:30:43Z"
    labels:
      beta.kubernetes.io/arch: amd64
      beta.kubernetes.io/os: linux
      kubernetes.io/arch: amd64
      kubernetes.io/hostname: inherited
    managedFields:
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            .: {}
            f:kwok.x-k8s.io/node: {}
          f:labels:
            .: {}
            f:kubernetes.io/arch: {}
            f:kubernetes.io/hostname: {}
      manager: kubectl-create
      operation: Update
      time: "2027-01-09T02:30:43Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:addresses:
            .: {}
            k:{"type":"Hostname"}:
              .: {}
              f:address: {}
              f:type: {}
          f:conditions:
            .: {}
            k:{"type":"DiskPressure"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"MemoryPressure"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"NetworkUnavailable"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"PIDPressure"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"Ready"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
          f:daemonEndpoints:
            f:kubeletEndpoint:
              f:Port: {}
          f:nodeInfo:
            f:architecture: {}
            f:containerRuntimeVersion: {}
            f:kernelVersion: {}
            f:kubeletVersion: {}
            f:machineID: {}
            f:operatingSystem: {}
            f:osImage: {}
            f:systemUUID: {}
          f:phase: {}
      manager: kwok-controller
      operation: Update
      subresource: status
      time: "2027-01-09T02:30:43Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            f:node.alpha.kubernetes.io/ttl: {}
          f:labels:
            f:beta.kubernetes.io/arch: {}
            f:beta.kubernetes.io/os: {}
        f:spec:
          f:taints: {}
      manager: kube-controller-manager
      operation: Update
      time: "2027-01-09T02:30:44Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          f:unschedulable: {}
      manager: kubectl
      operation: Update
      time: "2027-01-09T02:30:44Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:nodeInfo:
            f:bootID: {}
      manager: kubectl-patch
      operation: Update
      subresource: status
      time: "2027-01-09T02:31:10Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            f:drainplan.dev/last-result: {}
            f:drainplan.dev/maintenance: {}
      manager: drainplan
      operation: Update
      time: "2027-01-09T02:31:12Z"
    name: inherited
    resourceVersion: "1994"
    uid: b4f25a2c-6f60-4eb7-8b37-346fdf948313
  spec:
    taints:
    - effect: NoSchedule
      key: node.kubernetes.io/unschedulable
      timeAdded: "2027-01-09T02:30:44Z"
    unschedulable: true
  status:
    addresses:
    - address: localhost
      type: Hostname
    allocatable:
      cpu: "32"
      memory: 256Gi
      pods: "110"
    capacity:
      cpu: "32"
      memory: 256Gi
      pods: "110"
    conditions:
    - lastHeartbeatTime: "2027-01-09T02:30:43Z"
      lastTransitionTime: "2027-01-09T02:30:43Z"
      message: kubelet is posting ready status
      reason: KubeletReady
      status: "True"
      type: Ready
    - lastHeartbeatTime: "2027-01-09T02:30:43Z"
      lastTransitionTime: "2027-01-09T02:30:43Z"
      message: kubelet has sufficient memory available
      reason: KubeletHasSufficientMemory
      status: "False"
      type: MemoryPressure
    - lastHeartbeatTime: "2027-01-09T02:30:43Z"
      lastTransitionTime: "2027-01-09T02:30:43Z"
      message: kubelet has no disk pressure
      reason: KubeletHasNoDiskPressure
      status: "False"
      type: DiskPressure
    - lastHeartbeatTime: "2027-01-09T02:30:43Z"
      lastTransitionTime: "2027-01-09T02:30:43Z"
      message: kubelet has sufficient PID available
      reason: KubeletHasSufficientPID
      status: "False"
      type: PIDPressure
    - lastHeartbeatTime: "2027-01-09T02:30:43Z"
      lastTransitionTime: "2027-01-09T02:30:43Z"
      message: RouteController created a route
      reason: RouteCreated
      status: "False"
      type: NetworkUnavailable
    daemonEndpoints:
      kubeletEndpoint:
        Port: 29434
    nodeInfo:
      architecture: amd64
      bootID: 833c8a40-6dd2-4e26-a117-ecab5a9bae0b
      containerRuntimeVersion: kwok-0.8.0
      kernelVersion: kwok-0.8.0
      kubeProxyVersion: ""
      kubeletVersion: kwok-0.8.0
      machineID: b4f25a2c-6f60-4eb7-8b37-346fdf948313
      operatingSystem: linux
      osImage: simulated
      systemUUID: b4f25a2c-6f60-4eb7-8b37-346fdf948313
    phase: Running
- apiVersion: v1
  kind: Node
  metadata:
    annotations:
      cluster-autoscaler.kubernetes.io/scale-down-disabled: "true"
      drainplan.dev/maintenance: '{"version":"2","state":"Requested","begun":true,"plan":"job","claim":"job/afc7a3bf-2d2c-4dff-9ce2-59d1151beaa8/1/2027-01-09T02:31:05Z","kind":"Reboot","routine":true,"spec":"4590ec81ae82fcd0","timeout":"PT1H","orderedAt":"2027-01-09T02:31:12Z","bootID":"first-boot","before":{"kernel":"kwok-0.8.0","kubelet":"kwok-0.8.0"},"baseline":{"capacity":{"cpus":32,"memory":274877906944},"conditions":[],"taints":[]}}'
      drainplan.dev/marks: cluster-autoscaler.kubernetes.io/scale-down-disabled,karpenter.sh/do-not-disrupt,remediation.medik8s.io/exclude-from-remediation
      drainplan.dev/order: '{"claim":"job/afc7a3bf-2d2c-4dff-9ce2-59d1151beaa8/1/2027-01-09T02:31:05Z","kind":"Reboot","bootID":"first-boot","kubeletVersion":"kwok-0.8.0","deadline":"2027-01-09T03:31:12Z","byJob":true}'
      drainplan.dev/plan: job/afc7a3bf-2d2c-4dff-9ce2-59d1151beaa8/1/2027-01-09T02:31:05Z
      karpenter.sh/do-not-disrupt: "true"
      kwok.x-k8s.io/node: fake
      node.alpha.kubernetes.io/ttl: "0"
    creationTimestamp: "2027-01-09T02:30:26Z"
    labels:
      beta.kubernetes.io/arch: amd64
      beta.kubernetes.io/os: linux
      kubernetes.io/arch: amd64
      kubernetes.io/hostname: job
      remediation.medik8s.io/exclude-from-remediation: "true"
    managedFields:
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            .: {}
            f:kwok.x-k8s.io/node: {}
          f:labels:
            .: {}
            f:kubernetes.io/arch: {}
            f:kubernetes.io/hostname: {}
      manager: kubectl-create
      operation: Update
      time: "2027-01-09T02:30:26Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:addresses:
            .: {}
            k:{"type":"Hostname"}:
              .: {}
              f:address: {}
              f:type: {}
          f:conditions:
            .: {}
            k:{"type":"DiskPressure"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"MemoryPressure"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"NetworkUnavailable"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"PIDPressure"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"Ready"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
          f:daemonEndpoints:
            f:kubeletEndpoint:
              f:Port: {}
          f:nodeInfo:
            f:architecture: {}
            f:containerRuntimeVersion: {}
            f:kernelVersion: {}
            f:kubeletVersion: {}
            f:machineID: {}
            f:operatingSystem: {}
            f:osImage: {}
            f:systemUUID: {}
          f:phase: {}
      manager: kwok-controller
      operation: Update
      subresource: status
      time: "2027-01-09T02:30:26Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:nodeInfo:
            f:bootID: {}
      manager: kubectl-patch
      operation: Update
      subresource: status
      time: "2027-01-09T02:30:52Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            f:node.alpha.kubernetes.io/ttl: {}
          f:labels:
            f:beta.kubernetes.io/arch: {}
            f:beta.kubernetes.io/os: {}
        f:spec:
          f:taints: {}
      manager: kube-controller-manager
      operation: Update
      time: "2027-01-09T02:31:12Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            f:cluster-autoscaler.kubernetes.io/scale-down-disabled: {}
            f:drainplan.dev/maintenance: {}
            f:drainplan.dev/marks: {}
            f:drainplan.dev/order: {}
            f:drainplan.dev/plan: {}
            f:karpenter.sh/do-not-disrupt: {}
          f:labels:
            f:remediation.medik8s.io/exclude-from-remediation: {}
        f:spec:
          f:unschedulable: {}
      manager: drainplan
      operation: Update
      time: "2027-01-09T02:31:13Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:conditions:
            k:{"type":"MaintenanceInProgress"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
      manager: drainplan
      operation: Update
      subresource: status
      time: "2027-01-09T02:31:13Z"
    name: job
    resourceVersion: "1798"
    uid: c717a6d0-b63e-404c-ad71-c5ea386beddc
  spec:
    taints:
    - effect: NoSchedule
      key: node.kubernetes.io/unschedulable
      timeAdded: "2027-01-09T02:31:12Z"
    unschedulable: true
  status:
    addresses:
    - address: localhost
      type: Hostname
    allocatable:
      cpu: "32"
      memory: 256Gi
      pods: "110"
    capacity:
      cpu: "32"
      memory: 256Gi
      pods: "110"
    conditions:
    - lastHeartbeatTime: "2027-01-09T02:31:13Z"
      lastTransitionTime: "2027-01-09T02:31:13Z"
      message: DrainPlan job waits for the maintenance of this node
      reason: DrainPlan
      status: "True"
      type: MaintenanceInProgress
    - lastHeartbeatTime: "2027-01-09T02:30:26Z"
      lastTransitionTime: "2027-01-09T02:30:26Z"
      message: kubelet is posting ready status
      reason: KubeletReady
      status: "True"
      type: Ready
    - lastHeartbeatTime: "2027-01-09T02:30:26Z"
      lastTransitionTime: "2027-01-09T02:30:26Z"
      message: kubelet has sufficient memory available
      reason: KubeletHasSufficientMemory
      status: "False"
      type: MemoryPressure
    - lastHeartbeatTime: "2027-01-09T02:30:26Z"
      lastTransitionTime: "2027-01-09T02:30:26Z"
      message: kubelet has no disk pressure
      reason: KubeletHasNoDiskPressure
      status: "False"
      type: DiskPressure
    - lastHeartbeatTime: "2027-01-09T02:30:26Z"
      lastTransitionTime: "2027-01-09T02:30:26Z"
      message: kubelet has sufficient PID available
      reason: KubeletHasSufficientPID
      status: "False"
      type: PIDPressure
    - lastHeartbeatTime: "2027-01-09T02:30:26Z"
      lastTransitionTime: "2027-01-09T02:30:26Z"
      message: RouteController created a route
      reason: RouteCreated
      status: "False"
      type: NetworkUnavailable
    daemonEndpoints:
      kubeletEndpoint:
        Port: 29434
    nodeInfo:
      architecture: amd64
      bootID: first-boot
      containerRuntimeVersion: kwok-0.8.0
      kernelVersion: kwok-0.8.0
      kubeProxyVersion: ""
      kubeletVersion: kwok-0.8.0
      machineID: c717a6d0-b63e-404c-ad71-c5ea386beddc
      operatingSystem: linux
      osImage: simulated
      systemUUID: c717a6d0-b63e-404c-ad71-c5ea386beddc
    phase: Running
- apiVersion: v1
  kind: Node
  metadata:
    annotations:
      drainplan.dev/cordon-details: '{"since":"2027-01-09T02:31:07Z"}'
      drainplan.dev/kept-cordoned: kept
      kwok.x-k8s.io/node: fake
      node.alpha.kubernetes.io/ttl: "0"
    creationTimestamp: "2027-01-09T02:30:23Z"
    labels:
      beta.kubernetes.io/arch: amd64
      beta.kubernetes.io/os: linux
      kubernetes.io/arch: amd64
      kubernetes.io/hostname: kept
    managedFields:
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            .: {}
            f:kwok.x-k8s.io/node: {}
          f:labels:
            .: {}
            f:kubernetes.io/arch: {}
            f:kubernetes.io/hostname: {}
      manager: kubectl-create
      operation: Update
      time: "2027-01-09T02:30:23Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:addresses:
            .: {}
            k:{"type":"Hostname"}:
              .: {}
              f:address: {}
              f:type: {}
          f:conditions:
            .: {}
            k:{"type":"DiskPressure"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"MemoryPressure"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"NetworkUnavailable"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"PIDPressure"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"Ready"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
          f:daemonEndpoints:
            f:kubeletEndpoint:
              f:Port: {}
          f:nodeInfo:
            f:architecture: {}
            f:containerRuntimeVersion: {}
            f:kernelVersion: {}
            f:kubeletVersion: {}
            f:machineID: {}
            f:operatingSystem: {}
            f:osImage: {}
            f:systemUUID: {}
          f:phase: {}
      manager: kwok-controller
      operation: Update
      subresource: status
      time: "2027-01-09T02:30:23Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:nodeInfo:
            f:bootID: {}
      manager: kubectl-patch
      operation: Update
      subresource: status
      time: "2027-01-09T02:30:52Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            f:node.alpha.kubernetes.io/ttl: {}
          f:labels:
            f:beta.kubernetes.io/arch: {}
            f:beta.kubernetes.io/os: {}
        f:spec:
          f:taints: {}
      manager: kube-controller-manager
      operation: Update
      time: "2027-01-09T02:31:06Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            f:drainplan.dev/cordon-details: {}
            f:drainplan.dev/kept-cordoned: {}
        f:spec:
          f:unschedulable: {}
      manager: drainplan
      operation: Update
      time: "2027-01-09T02:31:08Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:conditions:
            k:{"type":"Drained"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
      manager: drainplan
      operation: Update
      subresource: status
      time: "2027-01-09T02:31:08Z"
    name: kept
    resourceVersion: "1585"
    uid: 60abf3be-7924-4831-9cf9-493a02f937ad
  spec:
    taints:
    - effect: NoSchedule
      key: node.kubernetes.io/unschedulable
      timeAdded: "2027-01-09T02:31:06Z"
    unschedulable: true
  status:
    addresses:
    - address: localhost
      type: Hostname
    allocatable:
      cpu: "32"
      memory: 256Gi
      pods: "110"
    capacity:
      cpu: "32"
      memory: 256Gi
      pods: "110"
    conditions:
    - lastHeartbeatTime: "2027-01-09T02:31:08Z"
      lastTransitionTime: "2027-01-09T02:31:08Z"
      message: DrainPlan kept has drained this node
      reason: DrainPlan
      status: "True"
      type: Drained
    - lastHeartbeatTime: "2027-01-09T02:30:23Z"
      lastTransitionTime: "2027-01-09T02:30:23Z"
      message: kubelet is posting ready status
      reason: KubeletReady
      status: "True"
      type: Ready
    - lastHeartbeatTime: "2027-01-09T02:30:23Z"
      lastTransitionTime: "2027-01-09T02:30:23Z"
      message: kubelet has sufficient memory available
      reason: KubeletHasSufficientMemory
      status: "False"
      type: MemoryPressure
    - lastHeartbeatTime: "2027-01-09T02:30:23Z"
      lastTransitionTime: "2027-01-09T02:30:23Z"
      message: kubelet has no disk pressure
      reason: KubeletHasNoDiskPressure
      status: "False"
      type: DiskPressure
    - lastHeartbeatTime: "2027-01-09T02:30:23Z"
      lastTransitionTime: "2027-01-09T02:30:23Z"
      message: kubelet has sufficient PID available
      reason: KubeletHasSufficientPID
      status: "False"
      type: PIDPressure
    - lastHeartbeatTime: "2027-01-09T02:30:23Z"
      lastTransitionTime: "2027-01-09T02:30:23Z"
      message: RouteController created a route
      reason: RouteCreated
      status: "False"
      type: NetworkUnavailable
    daemonEndpoints:
      kubeletEndpoint:
        Port: 29434
    nodeInfo:
      architecture: amd64
      bootID: first-boot
      containerRuntimeVersion: kwok-0.8.0
      kernelVersion: kwok-0.8.0
      kubeProxyVersion: ""
      kubeletVersion: kwok-0.8.0
      machineID: 60abf3be-7924-4831-9cf9-493a02f937ad
      operatingSystem: linux
      osImage: simulated
      systemUUID: 60abf3be-7924-4831-9cf9-493a02f937ad
    phase: Running
- apiVersion: v1
  kind: Node
  metadata:
    annotations:
      drainplan.dev/cordon-details: '{"since":"2027-01-09T02:31:07Z","signals":[{"taint":"example.com/disk-failing","for":"0s"}]}'
      drainplan.dev/kept-cordoned: kept-out
      drainplan.dev/last-result: '{"kept-out":{"result":"KeptOut","at":"2027-01-09T02:31:07Z"}}'
      kwok.x-k8s.io/node: fake
      node.alpha.kubernetes.io/ttl: "0"
    creationTimestamp: "2027-01-09T02:30:27Z"
    labels:
      beta.kubernetes.io/arch: amd64
      beta.kubernetes.io/os: linux
      kubernetes.io/arch: amd64
      kubernetes.io/hostname: kept-out
    managedFields:
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            .: {}
            f:kwok.x-k8s.io/node: {}
          f:labels:
            .: {}
            f:kubernetes.io/arch: {}
            f:kubernetes.io/hostname: {}
      manager: kubectl-create
      operation: Update
      time: "2027-01-09T02:30:27Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:addresses:
            .: {}
            k:{"type":"Hostname"}:
              .: {}
              f:address: {}
              f:type: {}
          f:conditions:
            .: {}
            k:{"type":"DiskPressure"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"MemoryPressure"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"NetworkUnavailable"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"PIDPressure"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"Ready"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
          f:daemonEndpoints:
            f:kubeletEndpoint:
              f:Port: {}
          f:nodeInfo:
            f:architecture: {}
            f:containerRuntimeVersion: {}
            f:kernelVersion: {}
            f:kubeletVersion: {}
            f:machineID: {}
            f:operatingSystem: {}
            f:osImage: {}
            f:systemUUID: {}
          f:phase: {}
      manager: kwok-controller
      operation: Update
      subresource: status
      time: "2027-01-09T02:30:27Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:nodeInfo:
            f:bootID: {}
      manager: kubectl-patch
      operation: Update
      subresource: status
      time: "2027-01-09T02:30:52Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            f:node.alpha.kubernetes.io/ttl: {}
          f:labels:
            f:beta.kubernetes.io/arch: {}
            f:beta.kubernetes.io/os: {}
        f:spec:
          f:taints: {}
      manager: kube-controller-manager
      operation: Update
      time: "2027-01-09T02:31:06Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            f:drainplan.dev/cordon-details: {}
            f:drainplan.dev/kept-cordoned: {}
            f:drainplan.dev/last-result: {}
        f:spec:
          f:unschedulable: {}
      manager: drainplan
      operation: Update
      time: "2027-01-09T02:31:08Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:conditions:
            k:{"type":"Drained"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
      manager: drainplan
      operation: Update
      subresource: status
      time: "2027-01-09T02:31:08Z"
    name: kept-out
    resourceVersion: "1583"
    uid: e147902d-a8db-447b-9792-2e2fb5203a83
  spec:
    taints:
    - effect: PreferNoSchedule
      key: example.com/disk-failing
    - effect: NoSchedule
      key: node.kubernetes.io/unschedulable
      timeAdded: "2027-01-09T02:31:05Z"
    unschedulable: true
  status:
    addresses:
    - address: localhost
      type: Hostname
    allocatable:
      cpu: "32"
      memory: 256Gi
      pods: "110"
    capacity:
      cpu: "32"
      memory: 256Gi
      pods: "110"
    conditions:
    - lastHeartbeatTime: "2027-01-09T02:31:08Z"
      lastTransitionTime: "2027-01-09T02:31:08Z"
      message: DrainPlan kept-out has drained this node
      reason: DrainPlan
      status: "True"
      type: Drained
    - lastHeartbeatTime: "2027-01-09T02:30:27Z"
      lastTransitionTime: "2027-01-09T02:30:27Z"
      message: kubelet is posting ready status
      reason: KubeletReady
      status: "True"
      type: Ready
    - lastHeartbeatTime: "2027-01-09T02:30:27Z"
      lastTransitionTime: "2027-01-09T02:30:27Z"
      message: kubelet has sufficient memory available
      reason: KubeletHasSufficientMemory
      status: "False"
      type: MemoryPressure
    - lastHeartbeatTime: "2027-01-09T02:30:27Z"
      lastTransitionTime: "2027-01-09T02:30:27Z"
      message: kubelet has no disk pressure
      reason: KubeletHasNoDiskPressure
      status: "False"
      type: DiskPressure
    - lastHeartbeatTime: "2027-01-09T02:30:27Z"
      lastTransitionTime: "2027-01-09T02:30:27Z"
      message: kubelet has sufficient PID available
      reason: KubeletHasSufficientPID
      status: "False"
      type: PIDPressure
    - lastHeartbeatTime: "2027-01-09T02:30:27Z"
      lastTransitionTime: "2027-01-09T02:30:27Z"
      message: RouteController created a route
      reason: RouteCreated
      status: "False"
      type: NetworkUnavailable
    daemonEndpoints:
      kubeletEndpoint:
        Port: 29434
    nodeInfo:
      architecture: amd64
      bootID: first-boot
      containerRuntimeVersion: kwok-0.8.0
      kernelVersion: kwok-0.8.0
      kubeProxyVersion: ""
      kubeletVersion: kwok-0.8.0
      machineID: e147902d-a8db-447b-9792-2e2fb5203a83
      operatingSystem: linux
      osImage: simulated
      systemUUID: e147902d-a8db-447b-9792-2e2fb5203a83
    phase: Running
- apiVersion: v1
  kind: Node
  metadata:
    annotations:
      drainplan.dev/plan: late-drain/349106c7-261c-47f4-a974-010596ed406e/1/2027-01-09T02:34:10Z
      kwok.x-k8s.io/node: fake
      node.alpha.kubernetes.io/ttl: "0"
    creationTimestamp: "2027-01-09T02:30:20Z"
    labels:
      batch: "true"
      beta.kubernetes.io/arch: amd64
      beta.kubernetes.io/os: linux
      kubernetes.io/arch: amd64
      kubernetes.io/hostname: late-drain
    managedFields:
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            .: {}
            f:kwok.x-k8s.io/node: {}
          f:labels:
            .: {}
            f:batch: {}
            f:kubernetes.io/arch: {}
            f:kubernetes.io/hostname: {}
      manager: kubectl-create
      operation: Update
      time: "2027-01-09T02:30:20Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:addresses:
            .: {}
            k:{"type":"Hostname"}:
              .: {}
              f:address: {}
              f:type: {}
          f:conditions:
            .: {}
            k:{"type":"DiskPressure"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"MemoryPressure"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"NetworkUnavailable"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"PIDPressure"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"Ready"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
          f:daemonEndpoints:
            f:kubeletEndpoint:
              f:Port: {}
          f:nodeInfo:
            f:architecture: {}
            f:containerRuntimeVersion: {}
            f:kernelVersion: {}
            f:kubeletVersion: {}
            f:machineID: {}
            f:operatingSystem: {}
            f:osImage: {}
            f:systemUUID: {}
          f:phase: {}
      manager: kwok-controller
      operation: Update
      subresource: status
      time: "2027-01-09T02:30:20Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:nodeInfo:
            f:bootID: {}
      manager: kubectl-patch
      operation: Update
      subresource: status
      time: "2027-01-09T02:30:52Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            f:drainplan.dev/plan: {}
        f:spec:
          f:unschedulable: {}
      manager: drainplan
      operation: Update
      time: "2027-01-09T02:34:11Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            f:node.alpha.kubernetes.io/ttl: {}
          f:labels:
            f:beta.kubernetes.io/arch: {}
            f:beta.kubernetes.io/os: {}
        f:spec:
          f:taints: {}
      manager: kube-controller-manager
      operation: Update
      time: "2027-01-09T02:34:11Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:conditions:
            k:{"type":"DrainInProgress"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
      manager: drainplan
      operation: Update
      subresource: status
      time: "2027-01-09T02:34:12Z"
    name: late-drain
    resourceVersion: "4062"
    uid: 23654cd0-43d2-488d-897b-cf2beeb7d806
  spec:
    taints:
    - effect: NoSchedule
      key: node.kubernetes.io/unschedulable
      timeAdded: "2027-01-09T02:34:11Z"
    unschedulable: true
  status:
    addresses:
    - address: localhost
      type: Hostname
    allocatable:
      cpu: "32"
      memory: 256Gi
      pods: "110"
    capacity:
      cpu: "32"
      memory: 256Gi
      pods: "110"
    conditions:
    - lastHeartbeatTime: "2027-01-09T02:34:12Z"
      lastTransitionTime: "2027-01-09T02:34:12Z"
      message: DrainPlan late-drain is draining this node
      reason: DrainPlan
      status: "True"
      type: DrainInProgress
    - lastHeartbeatTime: "2027-01-09T02:30:20Z"
      lastTransitionTime: "2027-01-09T02:30:20Z"
      message: kubelet is posting ready status
      reason: KubeletReady
      status: "True"
      type: Ready
    - lastHeartbeatTime: "2027-01-09T02:30:20Z"
      lastTransitionTime: "2027-01-09T02:30:20Z"
      message: kubelet has sufficient memory available
      reason: KubeletHasSufficientMemory
      status: "False"
      type: MemoryPressure
    - lastHeartbeatTime: "2027-01-09T02:30:20Z"
      lastTransitionTime: "2027-01-09T02:30:20Z"
      message: kubelet has no disk pressure
      reason: KubeletHasNoDiskPressure
      status: "False"
      type: DiskPressure
    - lastHeartbeatTime: "2027-01-09T02:30:20Z"
      lastTransitionTime: "2027-01-09T02:30:20Z"
      message: kubelet has sufficient PID available
      reason: KubeletHasSufficientPID
      status: "False"
      type: PIDPressure
    - lastHeartbeatTime: "2027-01-09T02:30:20Z"
      lastTransitionTime: "2027-01-09T02:30:20Z"
      message: RouteController created a route
      reason: RouteCreated
      status: "False"
      type: NetworkUnavailable
    daemonEndpoints:
      kubeletEndpoint:
        Port: 29434
    nodeInfo:
      architecture: amd64
      bootID: first-boot
      containerRuntimeVersion: kwok-0.8.0
      kernelVersion: kwok-0.8.0
      kubeProxyVersion: ""
      kubeletVersion: kwok-0.8.0
      machineID: 23654cd0-43d2-488d-897b-cf2beeb7d806
      operatingSystem: linux
      osImage: simulated
      systemUUID: 23654cd0-43d2-488d-897b-cf2beeb7d806
    phase: Running
- apiVersion: v1
  kind: Node
  metadata:
    annotations:
      cluster-autoscaler.kubernetes.io/scale-down-disabled: "true"
      drainplan.dev/maintenance: '{"version":"2","state":"Requested","plan":"late-reboot","claim":"late-reboot/7a2f0f4f-d8a7-4de4-85d8-31d0d11015bf/1/2027-01-09T02:34:10Z","kind":"Reboot","routine":true,"spec":"36dc9f00628ab66d","timeout":"PT15S","orderedAt":"2027-01-09T02:34:12Z","bootID":"first-boot","before":{"kernel":"kwok-0.8.0","kubelet":"kwok-0.8.0"},"baseline":{"capacity":{"cpus":32,"memory":274877906944},"conditions":[],"taints":[]}}'
      drainplan.dev/marks: cluster-autoscaler.kubernetes.io/scale-down-disabled,karpenter.sh/do-not-disrupt,remediation.medik8s.io/exclude-from-remediation
      drainplan.dev/order: '{"claim":"late-reboot/7a2f0f4f-d8a7-4de4-85d8-31d0d11015bf/1/2027-01-09T02:34:10Z","kind":"Reboot","bootID":"first-boot","kubeletVersion":"kwok-0.8.0","deadline":"2027-01-09T02:34:27Z"}'
      drainplan.dev/plan: late-reboot/7a2f0f4f-d8a7-4de4-85d8-31d0d11015bf/1/2027-01-09T02:34:10Z
      karpenter.sh/do-not-disrupt: "true"
      kwok.x-k8s.io/node: fake
      node.alpha.kubernetes.io/ttl: "0"
    creationTimestamp: "2027-01-09T02:30:23Z"
    labels:
      beta.kubernetes.io/arch: amd64
      beta.kubernetes.io/os: linux
      drainplan.dev/state: drained
      kubernetes.io/arch: amd64
      kubernetes.io/hostname: late-reboot
      remediation.medik8s.io/exclude-from-remediation: "true"
    managedFields:
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            .: {}
            f:kwok.x-k8s.io/node: {}
          f:labels:
            .: {}
            f:kubernetes.io/arch: {}
            f:kubernetes.io/hostname: {}
      manager: kubectl-create
      operation: Update
      time: "2027-01-09T02:30:23Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:addresses:
            .: {}
            k:{"type":"Hostname"}:
              .: {}
              f:address: {}
              f:type: {}
          f:conditions:
            .: {}
            k:{"type":"DiskPressure"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"MemoryPressure"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"NetworkUnavailable"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"PIDPressure"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"Ready"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
          f:daemonEndpoints:
            f:kubeletEndpoint:
              f:Port: {}
          f:nodeInfo:
            f:architecture: {}
            f:containerRuntimeVersion: {}
            f:kernelVersion: {}
            f:kubeletVersion: {}
            f:machineID: {}
            f:operatingSystem: {}
            f:osImage: {}
            f:systemUUID: {}
          f:phase: {}
      manager: kwok-controller
      operation: Update
      subresource: status
      time: "2027-01-09T02:30:23Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:nodeInfo:
            f:bootID: {}
      manager: kubectl-patch
      operation: Update
      subresource: status
      time: "2027-01-09T02:30:52Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            f:node.alpha.kubernetes.io/ttl: {}
          f:labels:
            f:beta.kubernetes.io/arch: {}
            f:beta.kubernetes.io/os: {}
        f:spec:
          f:taints: {}
      manager: kube-controller-manager
      operation: Update
      time: "2027-01-09T02:34:11Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            f:cluster-autoscaler.kubernetes.io/scale-down-disabled: {}
            f:drainplan.dev/maintenance: {}
            f:drainplan.dev/marks: {}
            f:drainplan.dev/order: {}
            f:drainplan.dev/plan: {}
            f:karpenter.sh/do-not-disrupt: {}
          f:labels:
            f:drainplan.dev/state: {}
            f:remediation.medik8s.io/exclude-from-remediation: {}
        f:spec:
          f:unschedulable: {}
      manager: drainplan
      operation: Update
      time: "2027-01-09T02:34:12Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:conditions:
            k:{"type":"Drained"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"MaintenanceInProgress"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
      manager: drainplan
      operation: Update
      subresource: status
      time: "2027-01-09T02:34:12Z"
    name: late-reboot
    resourceVersion: "4110"
    uid: 358d4c6f-b1b7-4ed1-8dfd-7ebfc290154c
  spec:
    taints:
    - effect: NoSchedule
      key: node.kubernetes.io/unschedulable
      timeAdded: "2027-01-09T02:34:11Z"
    unschedulable: true
  status:
    addresses:
    - address: localhost
      type: Hostname
    allocatable:
      cpu: "32"
      memory: 256Gi
      pods: "110"
    capacity:
      cpu: "32"
      memory: 256Gi
      pods: "110"
    conditions:
    - lastHeartbeatTime: "2027-01-09T02:34:12Z"
      lastTransitionTime: "2027-01-09T02:34:12Z"
      message: DrainPlan late-reboot has drained this node
      reason: DrainPlan
      status: "True"
      type: Drained
    - lastHeartbeatTime: "2027-01-09T02:34:12Z"
      lastTransitionTime: "2027-01-09T02:34:12Z"
      message: DrainPlan late-reboot waits for the maintenance of this node
      reason: DrainPlan
      status: "True"
      type: MaintenanceInProgress
    - lastHeartbeatTime: "2027-01-09T02:30:23Z"
      lastTransitionTime: "2027-01-09T02:30:23Z"
      message: kubelet is posting ready status
      reason: KubeletReady
      status: "True"
      type: Ready
    - lastHeartbeatTime: "2027-01-09T02:30:23Z"
      lastTransitionTime: "2027-01-09T02:30:23Z"
      message: kubelet has sufficient memory available
      reason: KubeletHasSufficientMemory
      status: "False"
      type: MemoryPressure
    - lastHeartbeatTime: "2027-01-09T02:30:23Z"
      lastTransitionTime: "2027-01-09T02:30:23Z"
      message: kubelet has no disk pressure
      reason: KubeletHasNoDiskPressure
      status: "False"
      type: DiskPressure
    - lastHeartbeatTime: "2027-01-09T02:30:23Z"
      lastTransitionTime: "2027-01-09T02:30:23Z"
      message: kubelet has sufficient PID available
      reason: KubeletHasSufficientPID
      status: "False"
      type: PIDPressure
    - lastHeartbeatTime: "2027-01-09T02:30:23Z"
      lastTransitionTime: "2027-01-09T02:30:23Z"
      message: RouteController created a route
      reason: RouteCreated
      status: "False"
      type: NetworkUnavailable
    daemonEndpoints:
      kubeletEndpoint:
        Port: 29434
    nodeInfo:
      architecture: amd64
      bootID: first-boot
      containerRuntimeVersion: kwok-0.8.0
      kernelVersion: kwok-0.8.0
      kubeProxyVersion: ""
      kubeletVersion: kwok-0.8.0
      machineID: 358d4c6f-b1b7-4ed1-8dfd-7ebfc290154c
      operatingSystem: linux
      osImage: simulated
      systemUUID: 358d4c6f-b1b7-4ed1-8dfd-7ebfc290154c
    phase: Running
- apiVersion: v1
  kind: Node
  metadata:
    annotations:
      kwok.x-k8s.io/node: fake
      node.alpha.kubernetes.io/ttl: "0"
    creationTimestamp: "2027-01-09T02:30:34Z"
    labels:
      beta.kubernetes.io/arch: amd64
      beta.kubernetes.io/os: linux
      kubernetes.io/arch: amd64
      kubernetes.io/hostname: leap-day
    managedFields:
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            f:node.alpha.kubernetes.io/ttl: {}
          f:labels:
            f:beta.kubernetes.io/arch: {}
            f:beta.kubernetes.io/os: {}
      manager: kube-controller-manager
      operation: Update
      time: "2027-01-09T02:30:34Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            .: {}
            f:kwok.x-k8s.io/node: {}
          f:labels:
            .: {}
            f:kubernetes.io/arch: {}
            f:kubernetes.io/hostname: {}
      manager: kubectl-create
      operation: Update
      time: "2027-01-09T02:30:34Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:addresses:
            .: {}
            k:{"type":"Hostname"}:
              .: {}
              f:address: {}
              f:type: {}
          f:conditions:
            .: {}
            k:{"type":"DiskPressure"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"MemoryPressure"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"NetworkUnavailable"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"PIDPressure"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"Ready"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
          f:daemonEndpoints:
            f:kubeletEndpoint:
              f:Port: {}
          f:nodeInfo:
            f:architecture: {}
            f:containerRuntimeVersion: {}
            f:kernelVersion: {}
            f:kubeletVersion: {}
            f:machineID: {}
            f:operatingSystem: {}
            f:osImage: {}
            f:systemUUID: {}
          f:phase: {}
      manager: kwok-controller
      operation: Update
      subresource: status
      time: "2027-01-09T02:30:34Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:nodeInfo:
            f:bootID: {}
      manager: kubectl-patch
      operation: Update
      subresource: status
      time: "2027-01-09T02:30:53Z"
    name: leap-day
    resourceVersion: "1041"
    uid: 73c1fffa-0a9e-416f-a1fb-ac44efd60a46
  spec: {}
  status:
    addresses:
    - address: localhost
      type: Hostname
    allocatable:
      cpu: "32"
      memory: 256Gi
      pods: "110"
    capacity:
      cpu: "32"
      memory: 256Gi
      pods: "110"
    conditions:
    - lastHeartbeatTime: "2027-01-09T02:30:34Z"
      lastTransitionTime: "2027-01-09T02:30:34Z"
      message: kubelet is posting ready status
      reason: KubeletReady
      status: "True"
      type: Ready
    - lastHeartbeatTime: "2027-01-09T02:30:34Z"
      lastTransitionTime: "2027-01-09T02:30:34Z"
      message: kubelet has sufficient memory available
      reason: KubeletHasSufficientMemory
      status: "False"
      type: MemoryPressure
    - lastHeartbeatTime: "2027-01-09T02:30:34Z"
      lastTransitionTime: "2027-01-09T02:30:34Z"
      message: kubelet has no disk pressure
      reason: KubeletHasNoDiskPressure
      status: "False"
      type: DiskPressure
    - lastHeartbeatTime: "2027-01-09T02:30:34Z"
      lastTransitionTime: "2027-01-09T02:30:34Z"
      message: kubelet has sufficient PID available
      reason: KubeletHasSufficientPID
      status: "False"
      type: PIDPressure
    - lastHeartbeatTime: "2027-01-09T02:30:34Z"
      lastTransitionTime: "2027-01-09T02:30:34Z"
      message: RouteController created a route
      reason: RouteCreated
      status: "False"
      type: NetworkUnavailable
    daemonEndpoints:
      kubeletEndpoint:
        Port: 29434
    nodeInfo:
      architecture: amd64
      bootID: first-boot
      containerRuntimeVersion: kwok-0.8.0
      kernelVersion: kwok-0.8.0
      kubeProxyVersion: ""
      kubeletVersion: kwok-0.8.0
      machineID: 73c1fffa-0a9e-416f-a1fb-ac44efd60a46
      operatingSystem: linux
      osImage: simulated
      systemUUID: 73c1fffa-0a9e-416f-a1fb-ac44efd60a46
    phase: Running
- apiVersion: v1
  kind: Node
  metadata:
    annotations:
      kwok.x-k8s.io/node: fake
      node.alpha.kubernetes.io/ttl: "0"
    creationTimestamp: "2027-01-09T02:30:32Z"
    labels:
      beta.kubernetes.io/arch: amd64
      beta.kubernetes.io/os: linux
      example.com/patched: "true"
      kubernetes.io/arch: amd64
      kubernetes.io/hostname: losses
      pool: losses
    managedFields:
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            f:node.alpha.kubernetes.io/ttl: {}
          f:labels:
            f:beta.kubernetes.io/arch: {}
            f:beta.kubernetes.io/os: {}
      manager: kube-controller-manager
      operation: Update
      time: "2027-01-09T02:30:32Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            .: {}
            f:kwok.x-k8s.io/node: {}
          f:labels:
            .: {}
            f:example.com/patched: {}
            f:kubernetes.io/arch: {}
            f:kubernetes.io/hostname: {}
            f:pool: {}
      manager: kubectl-create
      operation: Update
      time: "2027-01-09T02:30:32Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:addresses:
            .: {}
            k:{"type":"Hostname"}:
              .: {}
              f:address: {}
              f:type: {}
          f:conditions:
            .: {}
            k:{"type":"DiskPressure"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"MemoryPressure"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"NetworkUnavailable"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"PIDPressure"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"Ready"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
          f:daemonEndpoints:
            f:kubeletEndpoint:
              f:Port: {}
          f:nodeInfo:
            f:architecture: {}
            f:containerRuntimeVersion: {}
            f:kernelVersion: {}
            f:kubeletVersion: {}
            f:machineID: {}
            f:operatingSystem: {}
            f:osImage: {}
            f:systemUUID: {}
          f:phase: {}
      manager: kwok-controller
      operation: Update
      subresource: status
      time: "2027-01-09T02:30:32Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:nodeInfo:
            f:bootID: {}
      manager: kubectl-patch
      operation: Update
      subresource: status
      time: "2027-01-09T02:30:53Z"
    name: losses
    resourceVersion: "2645"
    uid: aa79b47e-17e3-49c2-80ec-ebf1d180b6ac
  spec: {}
  status:
    addresses:
    - address: localhost
      type: Hostname
    allocatable:
      cpu: "32"
      memory: 256Gi
      pods: "110"
    capacity:
      cpu: "32"
      memory: 256Gi
      pods: "110"
    conditions:
    - lastHeartbeatTime: "2027-01-09T02:30:32Z"
      lastTransitionTime: "2027-01-09T02:30:32Z"
      message: kubelet is posting ready status
      reason: KubeletReady
      status: "True"
      type: Ready
    - lastHeartbeatTime: "2027-01-09T02:30:32Z"
      lastTransitionTime: "2027-01-09T02:30:32Z"
      message: kubelet has sufficient memory available
      reason: KubeletHasSufficientMemory
      status: "False"
      type: MemoryPressure
    - lastHeartbeatTime: "2027-01-09T02:30:32Z"
      lastTransitionTime: "2027-01-09T02:30:32Z"
      message: kubelet has no disk pressure
      reason: KubeletHasNoDiskPressure
      status: "False"
      type: DiskPressure
    - lastHeartbeatTime: "2027-01-09T02:30:32Z"
      lastTransitionTime: "2027-01-09T02:30:32Z"
      message: kubelet has sufficient PID available
      reason: KubeletHasSufficientPID
      status: "False"
      type: PIDPressure
    - lastHeartbeatTime: "2027-01-09T02:30:32Z"
      lastTransitionTime: "2027-01-09T02:30:32Z"
      message: RouteController created a route
      reason: RouteCreated
      status: "False"
      type: NetworkUnavailable
    daemonEndpoints:
      kubeletEndpoint:
        Port: 29434
    nodeInfo:
      architecture: amd64
      bootID: first-boot
      containerRuntimeVersion: kwok-0.8.0
      kernelVersion: kwok-0.8.0
      kubeProxyVersion: ""
      kubeletVersion: kwok-0.8.0
      machineID: aa79b47e-17e3-49c2-80ec-ebf1d180b6ac
      operatingSystem: linux
      osImage: simulated
      systemUUID: aa79b47e-17e3-49c2-80ec-ebf1d180b6ac
    phase: Running
- apiVersion: v1
  kind: Node
  metadata:
    annotations:
      cluster-autoscaler.kubernetes.io/scale-down-disabled: "true"
      drainplan.dev/cordon-details: '{"since":"2027-01-09T02:31:27Z"}'
      drainplan.dev/left-cordoned: lost
      drainplan.dev/maintenance: '{"version":"2","state":"Failed","plan":"lost","claim":"lost/e1f8b438-f9bf-417a-8bd7-853a47ee9d46/1/2027-01-09T02:31:01Z","kind":"Reboot","routine":true,"spec":"15a6163601afd6eb","timeout":"PT20S","orderedAt":"2027-01-09T02:31:07Z","bootID":"first-boot","finishedAt":"2027-01-09T02:31:27Z","before":{"kernel":"kwok-0.8.0","kubelet":"kwok-0.8.0"},"after":{"kernel":"kwok-0.8.0","kubelet":"kwok-0.8.0"},"baseline":{"capacity":{"cpus":32,"memory":274877906944},"conditions":[],"taints":[]},"result":"Failed","failure":{"state":"Failed","plan":"lost","at":"2027-01-09T02:31:27Z","cause":"the
        node is not Ready (condition Ready is False)","stops":"AllPlans","spec":"15a6163601afd6eb","baseline":{"capacity":{"cpus":32,"memory":274877906944},"conditions":[],"taints":[]},"onlyPods":false,"kind":"Health","bootID":"first-boot","boot":"None"},"lastFailure":{"plan":"lost","orderedAt":"2027-01-09T02:31:07Z","at":"2027-01-09T02:31:27Z","cause":"the
        node is not Ready (condition Ready is False)","before":{"kernel":"kwok-0.8.0","kubelet":"kwok-0.8.0"},"after":null}}'
      drainplan.dev/marks: cluster-autoscaler.kubernetes.io/scale-down-disabled,karpenter.sh/do-not-disrupt
      karpenter.sh/do-not-disrupt: "true"
      kwok.x-k8s.io/node: fake
      node.alpha.kubernetes.io/ttl: "0"
      sim.drainplan.dev/kubelet: not-ready
    creationTimestamp: "2027-01-09T02:30:23Z"
    labels:
      beta.kubernetes.io/arch: amd64
      beta.kubernetes.io/os: linux
      kubernetes.io/arch: amd64
      kubernetes.io/hostname: lost
    managedFields:
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            .: {}
            f:kwok.x-k8s.io/node: {}
          f:labels:
            .: {}
            f:kubernetes.io/arch: {}
            f:kubernetes.io/hostname: {}
      manager: kubectl-create
      operation: Update
      time: "2027-01-09T02:30:23Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:nodeInfo:
            f:bootID: {}
      manager: kubectl-patch
      operation: Update
      subresource: status
      time: "2027-01-09T02:30:53Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:conditions:
            k:{"type":"Drained"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
      manager: drainplan
      operation: Update
      subresource: status
      time: "2027-01-09T02:31:09Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            f:sim.drainplan.dev/kubelet: {}
      manager: kubectl-annotate
      operation: Update
      time: "2027-01-09T02:31:10Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:addresses:
            .: {}
            k:{"type":"Hostname"}:
              .: {}
              f:address: {}
              f:type: {}
          f:conditions:
            .: {}
            k:{"type":"DiskPressure"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"MemoryPressure"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"NetworkUnavailable"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"PIDPressure"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"Ready"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
          f:daemonEndpoints:
            f:kubeletEndpoint:
              f:Port: {}
          f:nodeInfo:
            f:architecture: {}
            f:containerRuntimeVersion: {}
            f:kernelVersion: {}
            f:kubeletVersion: {}
            f:machineID: {}
            f:operatingSystem: {}
            f:osImage: {}
            f:systemUUID: {}
          f:phase: {}
      manager: kwok-controller
      operation: Update
      subresource: status
      time: "2027-01-09T02:31:10Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            f:node.alpha.kubernetes.io/ttl: {}
          f:labels:
            f:beta.kubernetes.io/arch: {}
            f:beta.kubernetes.io/os: {}
        f:spec:
          f:taints: {}
      manager: kube-controller-manager
      operation: Update
      time: "2027-01-09T02:31:11Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            f:cluster-autoscaler.kubernetes.io/scale-down-disabled: {}
            f:drainplan.dev/cordon-details: {}
            f:drainplan.dev/left-cordoned: {}
            f:drainplan.dev/maintenance: {}
            f:drainplan.dev/marks: {}
            f:karpenter.sh/do-not-disrupt: {}
        f:spec:
          f:unschedulable: {}
      manager: drainplan
      operation: Update
      time: "2027-01-09T02:31:27Z"
    name: lost
    resourceVersion: "1934"
    uid: 632cb692-3654-4305-bdb6-8b4dd70dd766
  spec:
    taints:
    - effect: NoSchedule
      key: node.kubernetes.io/unschedulable
      timeAdded: "2027-01-09T02:31:06Z"
    - effect: NoSchedule
      key: node.kubernetes.io/not-ready
      timeAdded: "2027-01-09T02:31:10Z"
    - effect: NoExecute
      key: node.kubernetes.io/not-ready
      timeAdded: "2027-01-09T02:31:11Z"
    unschedulable: true
  status:
    addresses:
    - address: localhost
      type: Hostname
    allocatable:
      cpu: "32"
      memory: 256Gi
      pods: "110"
    capacity:
      cpu: "32"
      memory: 256Gi
      pods: "110"
    conditions:
    - lastHeartbeatTime: "2027-01-09T02:31:09Z"
      lastTransitionTime: "2027-01-09T02:31:09Z"
      message: DrainPlan lost has drained this node
      reason: DrainPlan
      status: "True"
      type: Drained
    - lastHeartbeatTime: "2027-01-09T02:31:10Z"
      lastTransitionTime: "2027-01-09T02:31:10Z"
      message: container runtime network not ready
      reason: KubeletNotReady
      status: "False"
      type: Ready
    - lastHeartbeatTime: "2027-01-09T02:30:23Z"
      lastTransitionTime: "2027-01-09T02:30:23Z"
      message: kubelet has sufficient memory available
      reason: KubeletHasSufficientMemory
      status: "False"
      type: MemoryPressure
    - lastHeartbeatTime: "2027-01-09T02:30:23Z"
      lastTransitionTime: "2027-01-09T02:30:23Z"
      message: kubelet has no disk pressure
      reason: KubeletHasNoDiskPressure
      status: "False"
      type: DiskPressure
    - lastHeartbeatTime: "2027-01-09T02:30:23Z"
      lastTransitionTime: "2027-01-09T02:30:23Z"
      message: kubelet has sufficient PID available
      reason: KubeletHasSufficientPID
      status: "False"
      type: PIDPressure
    - lastHeartbeatTime: "2027-01-09T02:30:23Z"
      lastTransitionTime: "2027-01-09T02:30:23Z"
      message: RouteController created a route
      reason: RouteCreated
      status: "False"
      type: NetworkUnavailable
    daemonEndpoints:
      kubeletEndpoint:
        Port: 29434
    nodeInfo:
      architecture: amd64
      bootID: first-boot
      containerRuntimeVersion: kwok-0.8.0
      kernelVersion: kwok-0.8.0
      kubeProxyVersion: ""
      kubeletVersion: kwok-0.8.0
      machineID: 632cb692-3654-4305-bdb6-8b4dd70dd766
      operatingSystem: linux
      osImage: simulated
      systemUUID: 632cb692-3654-4305-bdb6-8b4dd70dd766
    phase: Running
- apiVersion: v1
  kind: Node
  metadata:
    annotations:
      drainplan.dev/plan: mid-drain/ffa1895d-0cc6-40a7-bf80-379590f6ccdf/1/2027-01-09T02:34:10Z
      kwok.x-k8s.io/node: fake
      node.alpha.kubernetes.io/ttl: "0"
    creationTimestamp: "2027-01-09T02:30:18Z"
    labels:
      beta.kubernetes.io/arch: amd64
      beta.kubernetes.io/os: linux
      kubernetes.io/arch: amd64
      kubernetes.io/hostname: mid-drain
      web: "true"
    managedFields:
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            .: {}
            f:kwok.x-k8s.io/node: {}
          f:labels:
            .: {}
            f:kubernetes.io/arch: {}
            f:kubernetes.io/hostname: {}
            f:web: {}
      manager: kubectl-create
      operation: Update
      time: "2027-01-09T02:30:18Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:addresses:
            .: {}
            k:{"type":"Hostname"}:
              .: {}
              f:address: {}
              f:type: {}
          f:conditions:
            .: {}
            k:{"type":"DiskPressure"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"MemoryPressure"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"NetworkUnavailable"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"PIDPressure"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"Ready"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
          f:daemonEndpoints:
            f:kubeletEndpoint:
              f:Port: {}
          f:nodeInfo:
            f:architecture: {}
            f:containerRuntimeVersion: {}
            f:kernelVersion: {}
            f:kubeletVersion: {}
            f:machineID: {}
            f:operatingSystem: {}
            f:osImage: {}
            f:systemUUID: {}
          f:phase: {}
      manager: kwok-controller
      operation: Update
      subresource: status
      time: "2027-01-09T02:30:19Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:nodeInfo:
            f:bootID: {}
      manager: kubectl-patch
      operation: Update
      subresource: status
      time: "2027-01-09T02:30:53Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            f:drainplan.dev/plan: {}
        f:spec:
          f:unschedulable: {}
      manager: drainplan
      operation: Update
      time: "2027-01-09T02:34:11Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            f:node.alpha.kubernetes.io/ttl: {}
          f:labels:
            f:beta.kubernetes.io/arch: {}
            f:beta.kubernetes.io/os: {}
        f:spec:
          f:taints: {}
      manager: kube-controller-manager
      operation: Update
      time: "2027-01-09T02:34:11Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:conditions:
            k:{"type":"DrainInProgress"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
      manager: drainplan
      operation: Update
      subresource: status
      time: "2027-01-09T02:34:12Z"
    name: mid-drain
    resourceVersion: "4060"
    uid: eaf76983-077b-41b5-a820-257f3d448e30
  spec:
    taints:
    - effect: NoSchedule
      key: node.kubernetes.io/unschedulable
      timeAdded: "2027-01-09T02:34:11Z"
    unschedulable: true
  status:
    addresses:
    - address: localhost
      type: Hostname
    allocatable:
      cpu: "32"
      memory: 256Gi
      pods: "110"
    capacity:
      cpu: "32"
      memory: 256Gi
      pods: "110"
    conditions:
    - lastHeartbeatTime: "2027-01-09T02:34:12Z"
      lastTransitionTime: "2027-01-09T02:34:12Z"
      message: DrainPlan mid-drain is draining this node
      reason: DrainPlan
      status: "True"
      type: DrainInProgress
    - lastHeartbeatTime: "2027-01-09T02:30:19Z"
      lastTransitionTime: "2027-01-09T02:30:19Z"
      message: kubelet is posting ready status
      reason: KubeletReady
      status: "True"
      type: Ready
    - lastHeartbeatTime: "2027-01-09T02:30:19Z"
      lastTransitionTime: "2027-01-09T02:30:19Z"
      message: kubelet has sufficient memory available
      reason: KubeletHasSufficientMemory
      status: "False"
      type: MemoryPressure
    - lastHeartbeatTime: "2027-01-09T02:30:19Z"
      lastTransitionTime: "2027-01-09T02:30:19Z"
      message: kubelet has no disk pressure
      reason: KubeletHasNoDiskPressure
      status: "False"
      type: DiskPressure
    - lastHeartbeatTime: "2027-01-09T02:30:19Z"
      lastTransitionTime: "2027-01-09T02:30:19Z"
      message: kubelet has sufficient PID available
      reason: KubeletHasSufficientPID
      status: "False"
      type: PIDPressure
    - lastHeartbeatTime: "2027-01-09T02:30:19Z"
      lastTransitionTime: "2027-01-09T02:30:19Z"
      message: RouteController created a route
      reason: RouteCreated
      status: "False"
      type: NetworkUnavailable
    daemonEndpoints:
      kubeletEndpoint:
        Port: 29434
    nodeInfo:
      architecture: amd64
      bootID: first-boot
      containerRuntimeVersion: kwok-0.8.0
      kernelVersion: kwok-0.8.0
      kubeProxyVersion: ""
      kubeletVersion: kwok-0.8.0
      machineID: eaf76983-077b-41b5-a820-257f3d448e30
      operatingSystem: linux
      osImage: simulated
      systemUUID: eaf76983-077b-41b5-a820-257f3d448e30
    phase: Running
- apiVersion: v1
  kind: Node
  metadata:
    annotations:
      drainplan.dev/last-result: '{"mixed":{"result":"Done","at":"2027-01-09T02:33:13Z","back":"2027-01-09T02:33:13Z","version":"kwok-0.8.0"}}'
      drainplan.dev/maintenance: '{"version":"2","state":"Watched","plan":"mixed","claim":"mixed/7e46f941-f91d-455e-aec3-16d45afe016b/1/2027-01-09T02:33:00Z","kind":"Reboot","routine":true,"spec":"7de2de49fd9bf911","timeout":"PT1H","orderedAt":"2027-01-09T02:33:02Z","bootID":"first-boot","finishedAt":"2027-01-09T02:33:13Z","watchedUntil":"2027-01-09T03:33:15Z","neededSince":"2027-01-09T02:33:01Z","before":{"kernel":"kwok-0.8.0","kubelet":"kwok-0.8.0"},"after":{"kernel":"kwok-0.8.0","kubelet":"kwok-0.8.0"},"baseline":{"capacity":{"cpus":32,"memory":274877906944},"conditions":[]},"watch":{"lastBoot":"12d72456-3548-4104-8a8e-81e94e6cb524"},"result":"Succeeded"}'
      kwok.x-k8s.io/node: fake
      node.alpha.kubernetes.io/ttl: "0"
    creationTimestamp: "2027-01-09T02:30:35Z"
    labels:
      beta.kubernetes.io/arch: amd64
      beta.kubernetes.io/os: linux
      kubernetes.io/arch: amd64
      kubernetes.io/hostname: mixed
    managedFields:
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            .: {}
            f:kwok.x-k8s.io/node: {}
          f:labels:
            .: {}
            f:kubernetes.io/arch: {}
            f:kubernetes.io/hostname: {}
      manager: kubectl-create
      operation: Update
      time: "2027-01-09T02:30:35Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:addresses:
            .: {}
            k:{"type":"Hostname"}:
              .: {}
              f:address: {}
              f:type: {}
          f:conditions:
            .: {}
            k:{"type":"DiskPressure"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"MemoryPressure"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"NetworkUnavailable"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"PIDPressure"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"Ready"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
          f:daemonEndpoints:
            f:kubeletEndpoint:
              f:Port: {}
          f:nodeInfo:
            f:architecture: {}
            f:containerRuntimeVersion: {}
            f:kernelVersion: {}
            f:kubeletVersion: {}
            f:machineID: {}
            f:operatingSystem: {}
            f:osImage: {}
            f:systemUUID: {}
          f:phase: {}
      manager: kwok-controller
      operation: Update
      subresource: status
      time: "2027-01-09T02:30:35Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            f:node.alpha.kubernetes.io/ttl: {}
          f:labels:
            f:beta.kubernetes.io/arch: {}
            f:beta.kubernetes.io/os: {}
      manager: kube-controller-manager
      operation: Update
      time: "2027-01-09T02:33:01Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:nodeInfo:
            f:bootID: {}
      manager: kubectl-patch
      operation: Update
      subresource: status
      time: "2027-01-09T02:33:13Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            f:drainplan.dev/last-result: {}
            f:drainplan.dev/maintenance: {}
      manager: drainplan
      operation: Update
      time: "2027-01-09T02:33:15Z"
    name: mixed
    resourceVersion: "3189"
    uid: b59bfa4e-fe2e-478d-b2df-5b0f6e796cfb
  spec: {}
  status:
    addresses:
    - address: localhost
      type: Hostname
    allocatable:
      cpu: "32"
      memory: 256Gi
      pods: "110"
    capacity:
      cpu: "32"
      memory: 256Gi
      pods: "110"
    conditions:
    - lastHeartbeatTime: "2027-01-09T02:30:35Z"
      lastTransitionTime: "2027-01-09T02:30:35Z"
      message: kubelet is posting ready status
      reason: KubeletReady
      status: "True"
      type: Ready
    - lastHeartbeatTime: "2027-01-09T02:30:35Z"
      lastTransitionTime: "2027-01-09T02:30:35Z"
      message: kubelet has sufficient memory available
      reason: KubeletHasSufficientMemory
      status: "False"
      type: MemoryPressure
    - lastHeartbeatTime: "2027-01-09T02:30:35Z"
      lastTransitionTime: "2027-01-09T02:30:35Z"
      message: kubelet has no disk pressure
      reason: KubeletHasNoDiskPressure
      status: "False"
      type: DiskPressure
    - lastHeartbeatTime: "2027-01-09T02:30:35Z"
      lastTransitionTime: "2027-01-09T02:30:35Z"
      message: kubelet has sufficient PID available
      reason: KubeletHasSufficientPID
      status: "False"
      type: PIDPressure
    - lastHeartbeatTime: "2027-01-09T02:30:35Z"
      lastTransitionTime: "2027-01-09T02:30:35Z"
      message: RouteController created a route
      reason: RouteCreated
      status: "False"
      type: NetworkUnavailable
    daemonEndpoints:
      kubeletEndpoint:
        Port: 29434
    nodeInfo:
      architecture: amd64
      bootID: 12d72456-3548-4104-8a8e-81e94e6cb524
      containerRuntimeVersion: kwok-0.8.0
      kernelVersion: kwok-0.8.0
      kubeProxyVersion: ""
      kubeletVersion: kwok-0.8.0
      machineID: b59bfa4e-fe2e-478d-b2df-5b0f6e796cfb
      operatingSystem: linux
      osImage: simulated
      systemUUID: b59bfa4e-fe2e-478d-b2df-5b0f6e796cfb
    phase: Running
- apiVersion: v1
  kind: Node
  metadata:
    annotations:
      cluster-autoscaler.kubernetes.io/scale-down-disabled: "true"
      drainplan.dev/last-result: '{"mixed":{"result":"Done","at":"2027-01-09T02:33:19Z","back":"2027-01-09T02:33:19Z","version":"kwok-0.8.0"}}'
      drainplan.dev/maintenance: '{"version":"2","state":"Unhealthy","plan":"mixed","claim":"mixed/7e46f941-f91d-455e-aec3-16d45afe016b/1/2027-01-09T02:33:13Z","kind":"Reboot","routine":true,"spec":"7de2de49fd9bf911","timeout":"PT1H","orderedAt":"2027-01-09T02:33:16Z","bootID":"first-boot","previousSuccess":"2027-01-09T02:33:02Z","finishedAt":"2027-01-09T02:33:19Z","watchedUntil":"2027-01-09T03:33:20Z","neededSince":"2027-01-09T02:33:01Z","before":{"kernel":"kwok-0.8.0","kubelet":"kwok-0.8.0"},"after":{"kernel":"kwok-0.8.0","kubelet":"kwok-0.8.0"},"baseline":{"capacity":{"cpus":32,"memory":274877906944},"conditions":[]},"watch":{"unhealthySince":"2027-01-09T02:33:23Z","lastBoot":"2b831669-4e9c-4376-be06-4da6bf485e9f"},"result":"Succeeded"}'
      drainplan.dev/marks: cluster-autoscaler.kubernetes.io/scale-down-disabled,karpenter.sh/do-not-disrupt
      karpenter.sh/do-not-disrupt: "true"
      kwok.x-k8s.io/node: fake
      node.alpha.kubernetes.io/ttl: "0"
      sim.drainplan.dev/kubelet: not-ready
    creationTimestamp: "2027-01-09T02:30:35Z"
    labels:
      beta.kubernetes.io/arch: amd64
      beta.kubernetes.io/os: linux
      kubernetes.io/arch: amd64
      kubernetes.io/hostname: mixed-2
    managedFields:
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            .: {}
            f:kwok.x-k8s.io/node: {}
          f:labels:
            .: {}
            f:kubernetes.io/arch: {}
            f:kubernetes.io/hostname: {}
      manager: kubectl-create
      operation: Update
      time: "2027-01-09T02:30:35Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:nodeInfo:
            f:bootID: {}
      manager: kubectl-patch
      operation: Update
      subresource: status
      time: "2027-01-09T02:33:18Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            f:sim.drainplan.dev/kubelet: {}
      manager: kubectl-annotate
      operation: Update
      time: "2027-01-09T02:33:22Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:addresses:
            .: {}
            k:{"type":"Hostname"}:
              .: {}
              f:address: {}
              f:type: {}
          f:conditions:
            .: {}
            k:{"type":"DiskPressure"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"MemoryPressure"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"NetworkUnavailable"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"PIDPressure"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"Ready"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
          f:daemonEndpoints:
            f:kubeletEndpoint:
              f:Port: {}
          f:nodeInfo:
            f:architecture: {}
            f:containerRuntimeVersion: {}
            f:kernelVersion: {}
            f:kubeletVersion: {}
            f:machineID: {}
            f:operatingSystem: {}
            f:osImage: {}
            f:systemUUID: {}
          f:phase: {}
      manager: kwok-controller
      operation: Update
      subresource: status
      time: "2027-01-09T02:33:22Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            f:cluster-autoscaler.kubernetes.io/scale-down-disabled: {}
            f:drainplan.dev/last-result: {}
            f:drainplan.dev/maintenance: {}
            f:drainplan.dev/marks: {}
            f:karpenter.sh/do-not-disrupt: {}
      manager: drainplan
      operation: Update
      time: "2027-01-09T02:33:23Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            f:node.alpha.kubernetes.io/ttl: {}
          f:labels:
            f:beta.kubernetes.io/arch: {}
            f:beta.kubernetes.io/os: {}
        f:spec:
          f:taints: {}
      manager: kube-controller-manager
      operation: Update
      time: "2027-01-09T02:33:26Z"
    name: mixed-2
    resourceVersion: "3253"
    uid: 708db4f6-52be-44cf-a953-781b1c764636
  spec:
    taints:
    - effect: NoSchedule
      key: node.kubernetes.io/not-ready
      timeAdded: "2027-01-09T02:33:22Z"
    - effect: NoExecute
      key: node.kubernetes.io/not-ready
      timeAdded: "2027-01-09T02:33:26Z"
  status:
    addresses:
    - address: localhost
      type: Hostname
    allocatable:
      cpu: "32"
      memory: 256Gi
      pods: "110"
    capacity:
      cpu: "32"
      memory: 256Gi
      pods: "110"
    conditions:
    - lastHeartbeatTime: "2027-01-09T02:33:22Z"
      lastTransitionTime: "2027-01-09T02:33:22Z"
      message: container runtime network not ready
      reason: KubeletNotReady
      status: "False"
      type: Ready
    - lastHeartbeatTime: "2027-01-09T02:30:35Z"
      lastTransitionTime: "2027-01-09T02:30:35Z"
      message: kubelet has sufficient memory available
      reason: KubeletHasSufficientMemory
      status: "False"
      type: MemoryPressure
    - lastHeartbeatTime: "2027-01-09T02:30:35Z"
      lastTransitionTime: "2027-01-09T02:30:35Z"
      message: kubelet has no disk pressure
      reason: KubeletHasNoDiskPressure
      status: "False"
      type: DiskPressure
    - lastHeartbeatTime: "2027-01-09T02:30:35Z"
      lastTransitionTime: "2027-01-09T02:30:35Z"
      message: kubelet has sufficient PID available
      reason: KubeletHasSufficientPID
      status: "False"
      type: PIDPressure
    - lastHeartbeatTime: "2027-01-09T02:30:35Z"
      lastTransitionTime: "2027-01-09T02:30:35Z"
      message: RouteController created a route
      reason: RouteCreated
      status: "False"
      type: NetworkUnavailable
    daemonEndpoints:
      kubeletEndpoint:
        Port: 29434
    nodeInfo:
      architecture: amd64
      bootID: 2b831669-4e9c-4376-be06-4da6bf485e9f
      containerRuntimeVersion: kwok-0.8.0
      kernelVersion: kwok-0.8.0
      kubeProxyVersion: ""
      kubeletVersion: kwok-0.8.0
      machineID: 708db4f6-52be-44cf-a953-781b1c764636
      operatingSystem: linux
      osImage: simulated
      systemUUID: 708db4f6-52be-44cf-a953-781b1c764636
    phase: Running
- apiVersion: v1
  kind: Node
  metadata:
    annotations:
      kwok.x-k8s.io/node: fake
      node.alpha.kubernetes.io/ttl: "0"
    creationTimestamp: "2027-01-09T02:30:23Z"
    labels:
      beta.kubernetes.io/arch: amd64
      beta.kubernetes.io/os: linux
      kubernetes.io/arch: amd64
      kubernetes.io/hostname: next
    managedFields:
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            f:node.alpha.kubernetes.io/ttl: {}
          f:labels:
            f:beta.kubernetes.io/arch: {}
            f:beta.kubernetes.io/os: {}
      manager: kube-controller-manager
      operation: Update
      time: "2027-01-09T02:30:23Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            .: {}
            f:kwok.x-k8s.io/node: {}
          f:labels:
            .: {}
            f:kubernetes.io/arch: {}
            f:kubernetes.io/hostname: {}
      manager: kubectl-create
      operation: Update
      time: "2027-01-09T02:30:23Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:addresses:
            .: {}
            k:{"type":"Hostname"}:
              .: {}
              f:address: {}
              f:type: {}
          f:conditions:
            .: {}
            k:{"type":"DiskPressure"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"MemoryPressure"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"NetworkUnavailable"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"PIDPressure"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"Ready"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
          f:daemonEndpoints:
            f:kubeletEndpoint:
              f:Port: {}
          f:nodeInfo:
            f:architecture: {}
            f:containerRuntimeVersion: {}
            f:kernelVersion: {}
            f:kubeletVersion: {}
            f:machineID: {}
            f:operatingSystem: {}
            f:osImage: {}
            f:systemUUID: {}
          f:phase: {}
      manager: kwok-controller
      operation: Update
      subresource: status
      time: "2027-01-09T02:30:23Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:nodeInfo:
            f:bootID: {}
      manager: kubectl-patch
      operation: Update
      subresource: status
      time: "2027-01-09T02:30:53Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          f:taints: {}
      manager: drainplan
      operation: Update
      time: "2027-01-09T02:34:11Z"
    name: next
    resourceVersion: "4047"
    uid: 53adf504-71e4-4912-8503-98636bff1a69
  spec:
    taints:
    - effect: PreferNoSchedule
      key: drainplan.dev/pending
  status:
    addresses:
    - address: localhost
      type: Hostname
    allocatable:
      cpu: "32"
      memory: 256Gi
      pods: "110"
    capacity:
      cpu: "32"
      memory: 256Gi
      pods: "110"
    conditions:
    - lastHeartbeatTime: "2027-01-09T02:30:23Z"
      lastTransitionTime: "2027-01-09T02:30:23Z"
      message: kubelet is posting ready status
      reason: KubeletReady
      status: "True"
      type: Ready
    - lastHeartbeatTime: "2027-01-09T02:30:23Z"
      lastTransitionTime: "2027-01-09T02:30:23Z"
      message: kubelet has sufficient memory available
      reason: KubeletHasSufficientMemory
      status: "False"
      type: MemoryPressure
    - lastHeartbeatTime: "2027-01-09T02:30:23Z"
      lastTransitionTime: "2027-01-09T02:30:23Z"
      message: kubelet has no disk pressure
      reason: KubeletHasNoDiskPressure
      status: "False"
      type: DiskPressure
    - lastHeartbeatTime: "2027-01-09T02:30:23Z"
      lastTransitionTime: "2027-01-09T02:30:23Z"
      message: kubelet has sufficient PID available
      reason: KubeletHasSufficientPID
      status: "False"
      type: PIDPressure
    - lastHeartbeatTime: "2027-01-09T02:30:23Z"
      lastTransitionTime: "2027-01-09T02:30:23Z"
      message: RouteController created a route
      reason: RouteCreated
      status: "False"
      type: NetworkUnavailable
    daemonEndpoints:
      kubeletEndpoint:
        Port: 29434
    nodeInfo:
      architecture: amd64
      bootID: first-boot
      containerRuntimeVersion: kwok-0.8.0
      kernelVersion: kwok-0.8.0
      kubeProxyVersion: ""
      kubeletVersion: kwok-0.8.0
      machineID: 53adf504-71e4-4912-8503-98636bff1a69
      operatingSystem: linux
      osImage: simulated
      systemUUID: 53adf504-71e4-4912-8503-98636bff1a69
    phase: Running
- apiVersion: v1
  kind: Node
  metadata:
    annotations:
      drainplan.dev/plan: operated/40c10385-f610-4fe9-b05b-38a87bdff070/1/2027-01-09T02:31:03Z
      kwok.x-k8s.io/node: fake
      node.alpha.kubernetes.io/ttl: "0"
    creationTimestamp: "2027-01-09T02:30:29Z"
    labels:
      beta.kubernetes.io/arch: amd64
      beta.kubernetes.io/os: linux
      kubernetes.io/arch: amd64
      kubernetes.io/hostname: operated
    managedFields:
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            .: {}
            f:kwok.x-k8s.io/node: {}
          f:labels:
            .: {}
            f:kubernetes.io/arch: {}
            f:kubernetes.io/hostname: {}
      manager: kubectl-create
      operation: Update
      time: "2027-01-09T02:30:29Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:addresses:
            .: {}
            k:{"type":"Hostname"}:
              .: {}
              f:address: {}
              f:type: {}
          f:conditions:
            .: {}
            k:{"type":"DiskPressure"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"MemoryPressure"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"NetworkUnavailable"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"PIDPressure"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"Ready"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
          f:daemonEndpoints:
            f:kubeletEndpoint:
              f:Port: {}
          f:nodeInfo:
            f:architecture: {}
            f:containerRuntimeVersion: {}
            f:kernelVersion: {}
            f:kubeletVersion: {}
            f:machineID: {}
            f:operatingSystem: {}
            f:osImage: {}
            f:systemUUID: {}
          f:phase: {}
      manager: kwok-controller
      operation: Update
      subresource: status
      time: "2027-01-09T02:30:29Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:nodeInfo:
            f:bootID: {}
      manager: kubectl-patch
      operation: Update
      subresource: status
      time: "2027-01-09T02:30:54Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            f:drainplan.dev/plan: {}
        f:spec:
          f:unschedulable: {}
      manager: drainplan
      operation: Update
      time: "2027-01-09T02:31:06Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            f:node.alpha.kubernetes.io/ttl: {}
          f:labels:
            f:beta.kubernetes.io/arch: {}
            f:beta.kubernetes.io/os: {}
        f:spec:
          f:taints: {}
      manager: kube-controller-manager
      operation: Update
      time: "2027-01-09T02:31:06Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:conditions:
            k:{"type":"DrainInProgress"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
      manager: drainplan
      operation: Update
      subresource: status
      time: "2027-01-09T02:31:07Z"
    name: operated
    resourceVersion: "1403"
    uid: b211f7f1-6b9e-4a8d-ba9c-3a600c7e3cba
  spec:
    taints:
    - effect: NoSchedule
      key: node.kubernetes.io/unschedulable
      timeAdded: "2027-01-09T02:31:06Z"
    unschedulable: true
  status:
    addresses:
    - address: localhost
      type: Hostname
    allocatable:
      cpu: "32"
      memory: 256Gi
      pods: "110"
    capacity:
      cpu: "32"
      memory: 256Gi
      pods: "110"
    conditions:
    - lastHeartbeatTime: "2027-01-09T02:31:06Z"
      lastTransitionTime: "2027-01-09T02:31:06Z"
      message: DrainPlan operated is draining this node
      reason: DrainPlan
      status: "True"
      type: DrainInProgress
    - lastHeartbeatTime: "2027-01-09T02:30:29Z"
      lastTransitionTime: "2027-01-09T02:30:29Z"
      message: kubelet is posting ready status
      reason: KubeletReady
      status: "True"
      type: Ready
    - lastHeartbeatTime: "2027-01-09T02:30:29Z"
      lastTransitionTime: "2027-01-09T02:30:29Z"
      message: kubelet has sufficient memory available
      reason: KubeletHasSufficientMemory
      status: "False"
      type: MemoryPressure
    - lastHeartbeatTime: "2027-01-09T02:30:29Z"
      lastTransitionTime: "2027-01-09T02:30:29Z"
      message: kubelet has no disk pressure
      reason: KubeletHasNoDiskPressure
      status: "False"
      type: DiskPressure
    - lastHeartbeatTime: "2027-01-09T02:30:29Z"
      lastTransitionTime: "2027-01-09T02:30:29Z"
      message: kubelet has sufficient PID available
      reason: KubeletHasSufficientPID
      status: "False"
      type: PIDPressure
    - lastHeartbeatTime: "2027-01-09T02:30:29Z"
      lastTransitionTime: "2027-01-09T02:30:29Z"
      message: RouteController created a route
      reason: RouteCreated
      status: "False"
      type: NetworkUnavailable
    daemonEndpoints:
      kubeletEndpoint:
        Port: 29434
    nodeInfo:
      architecture: amd64
      bootID: first-boot
      containerRuntimeVersion: kwok-0.8.0
      kernelVersion: kwok-0.8.0
      kubeProxyVersion: ""
      kubeletVersion: kwok-0.8.0
      machineID: b211f7f1-6b9e-4a8d-ba9c-3a600c7e3cba
      operatingSystem: linux
      osImage: simulated
      systemUUID: b211f7f1-6b9e-4a8d-ba9c-3a600c7e3cba
    phase: Running
- apiVersion: v1
  kind: Node
  metadata:
    annotations:
      cluster-autoscaler.kubernetes.io/scale-down-disabled: "true"
      drainplan.dev/maintenance: '{"version":"2","state":"Requested","plan":"ordered","claim":"ordered/5b2b5c2c-80af-4747-aaae-2488310c40b3/1/2027-01-09T02:31:01Z","kind":"Reboot","routine":true,"spec":"2bb5f33881f0dc4a","timeout":"PT1H","orderedAt":"2027-01-09T02:31:07Z","bootID":"first-boot","neededSince":"2027-01-09T02:31:02Z","before":{"kernel":"kwok-0.8.0","kubelet":"kwok-0.8.0"},"baseline":{"capacity":{"cpus":32,"memory":274877906944},"conditions":[],"taints":[]}}'
      drainplan.dev/marks: cluster-autoscaler.kubernetes.io/scale-down-disabled,karpenter.sh/do-not-disrupt,remediation.medik8s.io/exclude-from-remediation
      drainplan.dev/order: '{"claim":"ordered/5b2b5c2c-80af-4747-aaae-2488310c40b3/1/2027-01-09T02:31:01Z","kind":"Reboot","bootID":"first-boot","kubeletVersion":"kwok-0.8.0","deadline":"2027-01-09T03:31:07Z"}'
      drainplan.dev/plan: ordered/5b2b5c2c-80af-4747-aaae-2488310c40b3/1/2027-01-09T02:31:01Z
      karpenter.sh/do-not-disrupt: "true"
      kwok.x-k8s.io/node: fake
      node.alpha.kubernetes.io/ttl: "0"
    creationTimestamp: "2027-01-09T02:30:27Z"
    labels:
      beta.kubernetes.io/arch: amd64
      beta.kubernetes.io/os: linux
      drainplan.dev/reboot-required: "true"
      drainplan.dev/state: drained
      kubernetes.io/arch: amd64
      kubernetes.io/hostname: ordered
      remediation.medik8s.io/exclude-from-remediation: "true"
    managedFields:
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            .: {}
            f:kwok.x-k8s.io/node: {}
          f:labels:
            .: {}
            f:kubernetes.io/arch: {}
            f:kubernetes.io/hostname: {}
      manager: kubectl-create
      operation: Update
      time: "2027-01-09T02:30:27Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:addresses:
            .: {}
            k:{"type":"Hostname"}:
              .: {}
              f:address: {}
              f:type: {}
          f:conditions:
            .: {}
            k:{"type":"DiskPressure"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"MemoryPressure"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"NetworkUnavailable"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"PIDPressure"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"Ready"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
          f:daemonEndpoints:
            f:kubeletEndpoint:
              f:Port: {}
          f:nodeInfo:
            f:architecture: {}
            f:containerRuntimeVersion: {}
            f:kernelVersion: {}
            f:kubeletVersion: {}
            f:machineID: {}
            f:operatingSystem: {}
            f:osImage: {}
            f:systemUUID: {}
          f:phase: {}
      manager: kwok-controller
      operation: Update
      subresource: status
      time: "2027-01-09T02:30:27Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:labels:
            f:drainplan.dev/reboot-required: {}
      manager: kubectl-label
      operation: Update
      time: "2027-01-09T02:30:28Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:nodeInfo:
            f:bootID: {}
      manager: kubectl-patch
      operation: Update
      subresource: status
      time: "2027-01-09T02:30:54Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            f:node.alpha.kubernetes.io/ttl: {}
          f:labels:
            f:beta.kubernetes.io/arch: {}
            f:beta.kubernetes.io/os: {}
        f:spec:
          f:taints: {}
      manager: kube-controller-manager
      operation: Update
      time: "2027-01-09T02:31:06Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            f:cluster-autoscaler.kubernetes.io/scale-down-disabled: {}
            f:drainplan.dev/maintenance: {}
            f:drainplan.dev/marks: {}
            f:drainplan.dev/order: {}
            f:drainplan.dev/plan: {}
            f:karpenter.sh/do-not-disrupt: {}
          f:labels:
            f:drainplan.dev/state: {}
            f:remediation.medik8s.io/exclude-from-remediation: {}
        f:spec:
          f:unschedulable: {}
      manager: drainplan
      operation: Update
      time: "2027-01-09T02:31:09Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:conditions:
            k:{"type":"Drained"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"MaintenanceInProgress"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
      manager: drainplan
      operation: Update
      subresource: status
      time: "2027-01-09T02:31:09Z"
    name: ordered
    resourceVersion: "1616"
    uid: bb6abebb-dbf3-4273-aa98-7aeac785dd59
  spec:
    taints:
    - effect: NoSchedule
      key: node.kubernetes.io/unschedulable
      timeAdded: "2027-01-09T02:31:05Z"
    unschedulable: true
  status:
    addresses:
    - address: localhost
      type: Hostname
    allocatable:
      cpu: "32"
      memory: 256Gi
      pods: "110"
    capacity:
      cpu: "32"
      memory: 256Gi
      pods: "110"
    conditions:
    - lastHeartbeatTime: "2027-01-09T02:31:09Z"
      lastTransitionTime: "2027-01-09T02:31:09Z"
      message: DrainPlan ordered has drained this node
      reason: DrainPlan
      status: "True"
      type: Drained
    - lastHeartbeatTime: "2027-01-09T02:31:09Z"
      lastTransitionTime: "2027-01-09T02:31:09Z"
      message: DrainPlan ordered waits for the maintenance of this node
      reason: DrainPlan
      status: "True"
      type: MaintenanceInProgress
    - lastHeartbeatTime: "2027-01-09T02:30:27Z"
      lastTransitionTime: "2027-01-09T02:30:27Z"
      message: kubelet is posting ready status
      reason: KubeletReady
      status: "True"
      type: Ready
    - lastHeartbeatTime: "2027-01-09T02:30:27Z"
      lastTransitionTime: "2027-01-09T02:30:27Z"
      message: kubelet has sufficient memory available
      reason: KubeletHasSufficientMemory
      status: "False"
      type: MemoryPressure
    - lastHeartbeatTime: "2027-01-09T02:30:27Z"
      lastTransitionTime: "2027-01-09T02:30:27Z"
      message: kubelet has no disk pressure
      reason: KubeletHasNoDiskPressure
      status: "False"
      type: DiskPressure
    - lastHeartbeatTime: "2027-01-09T02:30:27Z"
      lastTransitionTime: "2027-01-09T02:30:27Z"
      message: kubelet has sufficient PID available
      reason: KubeletHasSufficientPID
      status: "False"
      type: PIDPressure
    - lastHeartbeatTime: "2027-01-09T02:30:27Z"
      lastTransitionTime: "2027-01-09T02:30:27Z"
      message: RouteController created a route
      reason: RouteCreated
      status: "False"
      type: NetworkUnavailable
    daemonEndpoints:
      kubeletEndpoint:
        Port: 29434
    nodeInfo:
      architecture: amd64
      bootID: first-boot
      containerRuntimeVersion: kwok-0.8.0
      kernelVersion: kwok-0.8.0
      kubeProxyVersion: ""
      kubeletVersion: kwok-0.8.0
      machineID: bb6abebb-dbf3-4273-aa98-7aeac785dd59
      operatingSystem: linux
      osImage: simulated
      systemUUID: bb6abebb-dbf3-4273-aa98-7aeac785dd59
    phase: Running
- apiVersion: v1
  kind: Node
  metadata:
    annotations:
      drainplan.dev/plan: paused/7a023196-07fa-47a7-a75d-d5b3aa92fc5b/1/2027-01-09T02:31:01Z
      kwok.x-k8s.io/node: fake
      node.alpha.kubernetes.io/ttl: "0"
    creationTimestamp: "2027-01-09T02:30:33Z"
    labels:
      beta.kubernetes.io/arch: amd64
      beta.kubernetes.io/os: linux
      kubernetes.io/arch: amd64
      kubernetes.io/hostname: paused
    managedFields:
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            .: {}
            f:kwok.x-k8s.io/node: {}
          f:labels:
            .: {}
            f:kubernetes.io/arch: {}
            f:kubernetes.io/hostname: {}
      manager: kubectl-create
      operation: Update
      time: "2027-01-09T02:30:33Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:addresses:
            .: {}
            k:{"type":"Hostname"}:
              .: {}
              f:address: {}
              f:type: {}
          f:conditions:
            .: {}
            k:{"type":"DiskPressure"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"MemoryPressure"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"NetworkUnavailable"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"PIDPressure"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"Ready"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
          f:daemonEndpoints:
            f:kubeletEndpoint:
              f:Port: {}
          f:nodeInfo:
            f:architecture: {}
            f:containerRuntimeVersion: {}
            f:kernelVersion: {}
            f:kubeletVersion: {}
            f:machineID: {}
            f:operatingSystem: {}
            f:osImage: {}
            f:systemUUID: {}
          f:phase: {}
      manager: kwok-controller
      operation: Update
      subresource: status
      time: "2027-01-09T02:30:33Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:nodeInfo:
            f:bootID: {}
      manager: kubectl-patch
      operation: Update
      subresource: status
      time: "2027-01-09T02:30:54Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            f:drainplan.dev/plan: {}
        f:spec:
          f:unschedulable: {}
      manager: drainplan
      operation: Update
      time: "2027-01-09T02:31:07Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:conditions:
            k:{"type":"DrainInProgress"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
      manager: drainplan
      operation: Update
      subresource: status
      time: "2027-01-09T02:31:07Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            f:node.alpha.kubernetes.io/ttl: {}
          f:labels:
            f:beta.kubernetes.io/arch: {}
            f:beta.kubernetes.io/os: {}
        f:spec:
          f:taints: {}
      manager: kube-controller-manager
      operation: Update
      time: "2027-01-09T02:31:07Z"
    name: paused
    resourceVersion: "1435"
    uid: 38b9f87e-43dd-4524-a2be-1932bfdd4115
  spec:
    taints:
    - effect: NoSchedule
      key: node.kubernetes.io/unschedulable
      timeAdded: "2027-01-09T02:31:07Z"
    unschedulable: true
  status:
    addresses:
    - address: localhost
      type: Hostname
    allocatable:
      cpu: "32"
      memory: 256Gi
      pods: "110"
    capacity:
      cpu: "32"
      memory: 256Gi
      pods: "110"
    conditions:
    - lastHeartbeatTime: "2027-01-09T02:31:07Z"
      lastTransitionTime: "2027-01-09T02:31:07Z"
      message: DrainPlan paused is draining this node
      reason: DrainPlan
      status: "True"
      type: DrainInProgress
    - lastHeartbeatTime: "2027-01-09T02:30:33Z"
      lastTransitionTime: "2027-01-09T02:30:33Z"
      message: kubelet is posting ready status
      reason: KubeletReady
      status: "True"
      type: Ready
    - lastHeartbeatTime: "2027-01-09T02:30:33Z"
      lastTransitionTime: "2027-01-09T02:30:33Z"
      message: kubelet has sufficient memory available
      reason: KubeletHasSufficientMemory
      status: "False"
      type: MemoryPressure
    - lastHeartbeatTime: "2027-01-09T02:30:33Z"
      lastTransitionTime: "2027-01-09T02:30:33Z"
      message: kubelet has no disk pressure
      reason: KubeletHasNoDiskPressure
      status: "False"
      type: DiskPressure
    - lastHeartbeatTime: "2027-01-09T02:30:33Z"
      lastTransitionTime: "2027-01-09T02:30:33Z"
      message: kubelet has sufficient PID available
      reason: KubeletHasSufficientPID
      status: "False"
      type: PIDPressure
    - lastHeartbeatTime: "2027-01-09T02:30:33Z"
      lastTransitionTime: "2027-01-09T02:30:33Z"
      message: RouteController created a route
      reason: RouteCreated
      status: "False"
      type: NetworkUnavailable
    daemonEndpoints:
      kubeletEndpoint:
        Port: 29434
    nodeInfo:
      architecture: amd64
      bootID: first-boot
      containerRuntimeVersion: kwok-0.8.0
      kernelVersion: kwok-0.8.0
      kubeProxyVersion: ""
      kubeletVersion: kwok-0.8.0
      machineID: 38b9f87e-43dd-4524-a2be-1932bfdd4115
      operatingSystem: linux
      osImage: simulated
      systemUUID: 38b9f87e-43dd-4524-a2be-1932bfdd4115
    phase: Running
- apiVersion: v1
  kind: Node
  metadata:
    annotations:
      cluster-autoscaler.kubernetes.io/scale-down-disabled: "true"
      drainplan.dev/cordon-details: '{"since":"2027-01-09T02:34:01Z"}'
      drainplan.dev/last-result: '{"power-cut":{"result":"MaintenanceFailed","at":"2027-01-09T02:34:01Z","spec":"c0f8869f15cdc612"}}'
      drainplan.dev/left-cordoned: power-cut
      drainplan.dev/maintenance: '{"version":"2","state":"Recovering","plan":"power-cut","claim":"power-cut/d2ab7da1-53b2-4b92-8871-6c483210aa80/1/2027-01-09T02:31:02Z","kind":"Reboot","routine":true,"spec":"c0f8869f15cdc612","timeout":"PT15S","orderedAt":"2027-01-09T02:31:07Z","bootID":"first-boot","finishedAt":"2027-01-09T02:31:10Z","watchedUntil":"2027-01-09T03:31:11Z","neededSince":"2027-01-09T02:31:03Z","before":{"kernel":"kwok-0.8.0","kubelet":"kwok-0.8.0"},"after":{"kernel":"kwok-0.8.0","kubelet":"kwok-0.8.0"},"baseline":{"capacity":{"cpus":32,"memory":274877906944},"conditions":[]},"result":"FailedLater","failure":{"state":"Recovering","plan":"power-cut","at":"2027-01-09T02:34:01Z","cause":"the
        node is not Ready (condition Ready is Unknown)","stops":"AllPlans","spec":"c0f8869f15cdc612","baseline":{"capacity":{"cpus":32,"memory":274877906944},"conditions":[]},"onlyPods":false,"kind":"Health","workDone":true,"bootID":"43277f54-ccc3-4680-8a04-5f600d417434","boot":"AfterSilence","stable":{"since":"2027-01-09T02:34:04Z","checksum":0}},"lastFailure":{"plan":"power-cut","orderedAt":"2027-01-09T02:31:07Z","at":"2027-01-09T02:34:01Z","cause":"the
        node is not Ready (condition Ready is Unknown)","before":{"kernel":"kwok-0.8.0","kubelet":"kwok-0.8.0"},"after":{"kernel":"kwok-0.8.0","kubelet":"kwok-0.8.0"}}}'
      drainplan.dev/marks: cluster-autoscaler.kubernetes.io/scale-down-disabled,karpenter.sh/do-not-disrupt
      karpenter.sh/do-not-disrupt: "true"
      kwok.x-k8s.io/node: fake
      node.alpha.kubernetes.io/ttl: "0"
    creationTimestamp: "2027-01-09T02:30:43Z"
    labels:
      beta.kubernetes.io/arch: amd64
      beta.kubernetes.io/os: linux
      kubernetes.io/arch: amd64
      kubernetes.io/hostname: power-cut
    managedFields:
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            .: {}
            f:kwok.x-k8s.io/node: {}
          f:labels:
            .: {}
            f:kubernetes.io/arch: {}
            f:kubernetes.io/hostname: {}
      manager: kubectl-create
      operation: Update
      time: "2027-01-09T02:30:43Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:nodeInfo:
            f:bootID: {}
      manager: kubectl-patch
      operation: Update
      subresource: status
      time: "2027-01-09T02:31:10Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:conditions:
            k:{"type":"Drained"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
      manager: drainplan
      operation: Update
      subresource: status
      time: "2027-01-09T02:34:01Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:addresses:
            .: {}
            k:{"type":"Hostname"}:
              .: {}
              f:address: {}
              f:type: {}
          f:conditions:
            .: {}
            k:{"type":"DiskPressure"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"MemoryPressure"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"NetworkUnavailable"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"PIDPressure"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"Ready"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
          f:daemonEndpoints:
            f:kubeletEndpoint:
              f:Port: {}
          f:nodeInfo:
            f:architecture: {}
            f:containerRuntimeVersion: {}
            f:kernelVersion: {}
            f:kubeletVersion: {}
            f:machineID: {}
            f:operatingSystem: {}
            f:osImage: {}
            f:systemUUID: {}
          f:phase: {}
      manager: kwok-controller
      operation: Update
      subresource: status
      time: "2027-01-09T02:34:03Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            f:cluster-autoscaler.kubernetes.io/scale-down-disabled: {}
            f:drainplan.dev/cordon-details: {}
            f:drainplan.dev/last-result: {}
            f:drainplan.dev/left-cordoned: {}
            f:drainplan.dev/maintenance: {}
            f:drainplan.dev/marks: {}
            f:karpenter.sh/do-not-disrupt: {}
        f:spec:
          f:unschedulable: {}
      manager: drainplan
      operation: Update
      time: "2027-01-09T02:34:04Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            f:node.alpha.kubernetes.io/ttl: {}
          f:labels:
            f:beta.kubernetes.io/arch: {}
            f:beta.kubernetes.io/os: {}
        f:spec:
          f:taints: {}
      manager: kube-controller-manager
      operation: Update
      time: "2027-01-09T02:34:06Z"
    name: power-cut
    resourceVersion: "3984"
    uid: 051a1598-c512-43fb-93b7-197e4ef55d9e
  spec:
    taints:
    - effect: NoSchedule
      key: node.kubernetes.io/unschedulable
      timeAdded: "2027-01-09T02:34:01Z"
    unschedulable: true
  status:
    addresses:
    - address: localhost
      type: Hostname
    allocatable:
      cpu: "32"
      memory: 256Gi
      pods: "110"
    capacity:
      cpu: "32"
      memory: 256Gi
      pods: "110"
    conditions:
    - lastHeartbeatTime: "2027-01-09T02:34:01Z"
      lastTransitionTime: "2027-01-09T02:34:01Z"
      message: DrainPlan power-cut has drained this node
      reason: DrainPlan
      status: "True"
      type: Drained
    - lastHeartbeatTime: "2027-01-09T02:34:03Z"
      lastTransitionTime: "2027-01-09T02:34:03Z"
      message: kubelet is posting ready status
      reason: KubeletReady
      status: "True"
      type: Ready
    - lastHeartbeatTime: "2027-01-09T02:34:03Z"
      lastTransitionTime: "2027-01-09T02:34:03Z"
      message: kubelet has sufficient memory available
      reason: KubeletHasSufficientMemory
      status: "False"
      type: MemoryPressure
    - lastHeartbeatTime: "2027-01-09T02:34:03Z"
      lastTransitionTime: "2027-01-09T02:34:03Z"
      message: kubelet has no disk pressure
      reason: KubeletHasNoDiskPressure
      status: "False"
      type: DiskPressure
    - lastHeartbeatTime: "2027-01-09T02:34:03Z"
      lastTransitionTime: "2027-01-09T02:34:03Z"
      message: kubelet has sufficient PID available
      reason: KubeletHasSufficientPID
      status: "False"
      type: PIDPressure
    - lastHeartbeatTime: "2027-01-09T02:34:03Z"
      lastTransitionTime: "2027-01-09T02:34:03Z"
      message: RouteController created a route
      reason: RouteCreated
      status: "False"
      type: NetworkUnavailable
    daemonEndpoints:
      kubeletEndpoint:
        Port: 29434
    nodeInfo:
      architecture: amd64
      bootID: 43277f54-ccc3-4680-8a04-5f600d417434
      containerRuntimeVersion: kwok-0.8.0
      kernelVersion: kwok-0.8.0
      kubeProxyVersion: ""
      kubeletVersion: kwok-0.8.0
      machineID: 051a1598-c512-43fb-93b7-197e4ef55d9e
      operatingSystem: linux
      osImage: simulated
      systemUUID: 051a1598-c512-43fb-93b7-197e4ef55d9e
    phase: Running
- apiVersion: v1
  kind: Node
  metadata:
    annotations:
      kwok.x-k8s.io/node: fake
      node.alpha.kubernetes.io/ttl: "0"
    creationTimestamp: "2027-01-09T02:30:23Z"
    labels:
      beta.kubernetes.io/arch: amd64
      beta.kubernetes.io/os: linux
      kubernetes.io/arch: amd64
      kubernetes.io/hostname: preflight
    managedFields:
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            f:node.alpha.kubernetes.io/ttl: {}
          f:labels:
            f:beta.kubernetes.io/arch: {}
            f:beta.kubernetes.io/os: {}
      manager: kube-controller-manager
      operation: Update
      time: "2027-01-09T02:30:23Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            .: {}
            f:kwok.x-k8s.io/node: {}
          f:labels:
            .: {}
            f:kubernetes.io/arch: {}
            f:kubernetes.io/hostname: {}
      manager: kubectl-create
      operation: Update
      time: "2027-01-09T02:30:23Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:addresses:
            .: {}
            k:{"type":"Hostname"}:
              .: {}
              f:address: {}
              f:type: {}
          f:conditions:
            .: {}
            k:{"type":"DiskPressure"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"MemoryPressure"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"NetworkUnavailable"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"PIDPressure"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"Ready"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
          f:daemonEndpoints:
            f:kubeletEndpoint:
              f:Port: {}
          f:nodeInfo:
            f:architecture: {}
            f:containerRuntimeVersion: {}
            f:kernelVersion: {}
            f:kubeletVersion: {}
            f:machineID: {}
            f:operatingSystem: {}
            f:osImage: {}
            f:systemUUID: {}
          f:phase: {}
      manager: kwok-controller
      operation: Update
      subresource: status
      time: "2027-01-09T02:30:23Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:nodeInfo:
            f:bootID: {}
      manager: kubectl-patch
      operation: Update
      subresource: status
      time: "2027-01-09T02:30:54Z"
    name: preflight
    resourceVersion: "1072"
    uid: 93877933-5cc1-4366-bb38-9ee380f26534
  spec: {}
  status:
    addresses:
    - address: localhost
      type: Hostname
    allocatable:
      cpu: "32"
      memory: 256Gi
      pods: "110"
    capacity:
      cpu: "32"
      memory: 256Gi
      pods: "110"
    conditions:
    - lastHeartbeatTime: "2027-01-09T02:30:23Z"
      lastTransitionTime: "2027-01-09T02:30:23Z"
      message: kubelet is posting ready status
      reason: KubeletReady
      status: "True"
      type: Ready
    - lastHeartbeatTime: "2027-01-09T02:30:23Z"
      lastTransitionTime: "2027-01-09T02:30:23Z"
      message: kubelet has sufficient memory available
      reason: KubeletHasSufficientMemory
      status: "False"
      type: MemoryPressure
    - lastHeartbeatTime: "2027-01-09T02:30:23Z"
      lastTransitionTime: "2027-01-09T02:30:23Z"
      message: kubelet has no disk pressure
      reason: KubeletHasNoDiskPressure
      status: "False"
      type: DiskPressure
    - lastHeartbeatTime: "2027-01-09T02:30:23Z"
      lastTransitionTime: "2027-01-09T02:30:23Z"
      message: kubelet has sufficient PID available
      reason: KubeletHasSufficientPID
      status: "False"
      type: PIDPressure
    - lastHeartbeatTime: "2027-01-09T02:30:23Z"
      lastTransitionTime: "2027-01-09T02:30:23Z"
      message: RouteController created a route
      reason: RouteCreated
      status: "False"
      type: NetworkUnavailable
    daemonEndpoints:
      kubeletEndpoint:
        Port: 29434
    nodeInfo:
      architecture: amd64
      bootID: first-boot
      containerRuntimeVersion: kwok-0.8.0
      kernelVersion: kwok-0.8.0
      kubeProxyVersion: ""
      kubeletVersion: kwok-0.8.0
      machineID: 93877933-5cc1-4366-bb38-9ee380f26534
      operatingSystem: linux
      osImage: simulated
      systemUUID: 93877933-5cc1-4366-bb38-9ee380f26534
    phase: Running
- apiVersion: v1
  kind: Node
  metadata:
    annotations:
      cluster-autoscaler.kubernetes.io/scale-down-disabled: "true"
      drainplan.dev/maintenance: '{"version":"2","state":"Requested","plan":"reboot","claim":"reboot/97be4097-d2b0-4780-88b2-717b7b2e5a65/1/2027-01-09T02:31:01Z","kind":"Reboot","routine":true,"spec":"05c03234bde8cd18","timeout":"PT1H","orderedAt":"2027-01-09T02:31:07Z","bootID":"first-boot","before":{"kernel":"kwok-0.8.0","kubelet":"kwok-0.8.0"},"baseline":{"capacity":{"cpus":32,"memory":274877906944},"conditions":[],"taints":[]}}'
      drainplan.dev/marks: cluster-autoscaler.kubernetes.io/scale-down-disabled,karpenter.sh/do-not-disrupt,remediation.medik8s.io/exclude-from-remediation
      drainplan.dev/order: '{"claim":"reboot/97be4097-d2b0-4780-88b2-717b7b2e5a65/1/2027-01-09T02:31:01Z","kind":"Reboot","bootID":"first-boot","kubeletVersion":"kwok-0.8.0","deadline":"2027-01-09T03:31:07Z"}'
      drainplan.dev/plan: reboot/97be4097-d2b0-4780-88b2-717b7b2e5a65/1/2027-01-09T02:31:01Z
      karpenter.sh/do-not-disrupt: "true"
      kwok.x-k8s.io/node: fake
      node.alpha.kubernetes.io/ttl: "0"
    creationTimestamp: "2027-01-09T02:30:23Z"
    labels:
      beta.kubernetes.io/arch: amd64
      beta.kubernetes.io/os: linux
      drainplan.dev/state: drained
      kubernetes.io/arch: amd64
      kubernetes.io/hostname: reboot
      remediation.medik8s.io/exclude-from-remediation: "true"
    managedFields:
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            .: {}
            f:kwok.x-k8s.io/node: {}
          f:labels:
            .: {}
            f:kubernetes.io/arch: {}
            f:kubernetes.io/hostname: {}
      manager: kubectl-create
      operation: Update
      time: "2027-01-09T02:30:23Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:addresses:
            .: {}
            k:{"type":"Hostname"}:
              .: {}
              f:address: {}
              f:type: {}
          f:conditions:
            .: {}
            k:{"type":"DiskPressure"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"MemoryPressure"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"NetworkUnavailable"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"PIDPressure"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"Ready"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
          f:daemonEndpoints:
            f:kubeletEndpoint:
              f:Port: {}
          f:nodeInfo:
            f:architecture: {}
            f:containerRuntimeVersion: {}
            f:kernelVersion: {}
            f:kubeletVersion: {}
            f:machineID: {}
            f:operatingSystem: {}
            f:osImage: {}
            f:systemUUID: {}
          f:phase: {}
      manager: kwok-controller
      operation: Update
      subresource: status
      time: "2027-01-09T02:30:23Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:nodeInfo:
            f:bootID: {}
      manager: kubectl-patch
      operation: Update
      subresource: status
      time: "2027-01-09T02:30:54Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            f:node.alpha.kubernetes.io/ttl: {}
          f:labels:
            f:beta.kubernetes.io/arch: {}
            f:beta.kubernetes.io/os: {}
        f:spec:
          f:taints: {}
      manager: kube-controller-manager
      operation: Update
      time: "2027-01-09T02:31:06Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            f:cluster-autoscaler.kubernetes.io/scale-down-disabled: {}
            f:drainplan.dev/maintenance: {}
            f:drainplan.dev/marks: {}
            f:drainplan.dev/order: {}
            f:drainplan.dev/plan: {}
            f:karpenter.sh/do-not-disrupt: {}
          f:labels:
            f:drainplan.dev/state: {}
            f:remediation.medik8s.io/exclude-from-remediation: {}
        f:spec:
          f:unschedulable: {}
      manager: drainplan
      operation: Update
      time: "2027-01-09T02:31:09Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:conditions:
            k:{"type":"Drained"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"MaintenanceInProgress"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
      manager: drainplan
      operation: Update
      subresource: status
      time: "2027-01-09T02:31:09Z"
    name: reboot
    resourceVersion: "1620"
    uid: 0bdb08fa-25e9-4ba0-9a56-aaffc6f537fe
  spec:
    taints:
    - effect: NoSchedule
      key: node.kubernetes.io/unschedulable
      timeAdded: "2027-01-09T02:31:05Z"
    unschedulable: true
  status:
    addresses:
    - address: localhost
      type: Hostname
    allocatable:
      cpu: "32"
      memory: 256Gi
      pods: "110"
    capacity:
      cpu: "32"
      memory: 256Gi
      pods: "110"
    conditions:
    - lastHeartbeatTime: "2027-01-09T02:31:09Z"
      lastTransitionTime: "2027-01-09T02:31:09Z"
      message: DrainPlan reboot has drained this node
      reason: DrainPlan
      status: "True"
      type: Drained
    - lastHeartbeatTime: "2027-01-09T02:31:09Z"
      lastTransitionTime: "2027-01-09T02:31:09Z"
      message: DrainPlan reboot waits for the maintenance of this node
      reason: DrainPlan
      status: "True"
      type: MaintenanceInProgress
    - lastHeartbeatTime: "2027-01-09T02:30:23Z"
      lastTransitionTime: "2027-01-09T02:30:23Z"
      message: kubelet is posting ready status
      reason: KubeletReady
      status: "True"
      type: Ready
    - lastHeartbeatTime: "2027-01-09T02:30:23Z"
      lastTransitionTime: "2027-01-09T02:30:23Z"
      message: kubelet has sufficient memory available
      reason: KubeletHasSufficientMemory
      status: "False"
      type: MemoryPressure
    - lastHeartbeatTime: "2027-01-09T02:30:23Z"
      lastTransitionTime: "2027-01-09T02:30:23Z"
      message: kubelet has no disk pressure
      reason: KubeletHasNoDiskPressure
      status: "False"
      type: DiskPressure
    - lastHeartbeatTime: "2027-01-09T02:30:23Z"
      lastTransitionTime: "2027-01-09T02:30:23Z"
      message: kubelet has sufficient PID available
      reason: KubeletHasSufficientPID
      status: "False"
      type: PIDPressure
    - lastHeartbeatTime: "2027-01-09T02:30:23Z"
      lastTransitionTime: "2027-01-09T02:30:23Z"
      message: RouteController created a route
      reason: RouteCreated
      status: "False"
      type: NetworkUnavailable
    daemonEndpoints:
      kubeletEndpoint:
        Port: 29434
    nodeInfo:
      architecture: amd64
      bootID: first-boot
      containerRuntimeVersion: kwok-0.8.0
      kernelVersion: kwok-0.8.0
      kubeProxyVersion: ""
      kubeletVersion: kwok-0.8.0
      machineID: 0bdb08fa-25e9-4ba0-9a56-aaffc6f537fe
      operatingSystem: linux
      osImage: simulated
      systemUUID: 0bdb08fa-25e9-4ba0-9a56-aaffc6f537fe
    phase: Running
- apiVersion: v1
  kind: Node
  metadata:
    annotations:
      kwok.x-k8s.io/node: fake
      node.alpha.kubernetes.io/ttl: "0"
    creationTimestamp: "2027-01-09T02:34:15Z"
    labels:
      beta.kubernetes.io/arch: amd64
      beta.kubernetes.io/os: linux
      kubernetes.io/arch: amd64
      kubernetes.io/hostname: registered
    managedFields:
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            f:node.alpha.kubernetes.io/ttl: {}
          f:labels:
            f:beta.kubernetes.io/arch: {}
            f:beta.kubernetes.io/os: {}
      manager: kube-controller-manager
      operation: Update
      time: "2027-01-09T02:34:15Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            .: {}
            f:kwok.x-k8s.io/node: {}
          f:labels:
            .: {}
            f:kubernetes.io/arch: {}
            f:kubernetes.io/hostname: {}
      manager: kubectl-create
      operation: Update
      time: "2027-01-09T02:34:15Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:nodeInfo:
            f:bootID: {}
      manager: kubectl-patch
      operation: Update
      subresource: status
      time: "2027-01-09T02:34:15Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:addresses:
            .: {}
            k:{"type":"Hostname"}:
              .: {}
              f:address: {}
              f:type: {}
          f:conditions:
            .: {}
            k:{"type":"DiskPressure"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"MemoryPressure"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"NetworkUnavailable"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"PIDPressure"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"Ready"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
          f:daemonEndpoints:
            f:kubeletEndpoint:
              f:Port: {}
          f:nodeInfo:
            f:architecture: {}
            f:containerRuntimeVersion: {}
            f:kernelVersion: {}
            f:kubeletVersion: {}
            f:machineID: {}
            f:operatingSystem: {}
            f:osImage: {}
            f:systemUUID: {}
          f:phase: {}
      manager: kwok-controller
      operation: Update
      subresource: status
      time: "2027-01-09T02:34:15Z"
    name: registered
    resourceVersion: "4145"
    uid: 4560e8fe-f35a-472b-b87f-4b7da1aefae2
  spec: {}
  status:
    addresses:
    - address: localhost
      type: Hostname
    allocatable:
      cpu: "32"
      memory: 256Gi
      pods: "110"
    capacity:
      cpu: "32"
      memory: 256Gi
      pods: "110"
    conditions:
    - lastHeartbeatTime: "2027-01-09T02:34:15Z"
      lastTransitionTime: "2027-01-09T02:34:15Z"
      message: kubelet is posting ready status
      reason: KubeletReady
      status: "True"
      type: Ready
    - lastHeartbeatTime: "2027-01-09T02:34:15Z"
      lastTransitionTime: "2027-01-09T02:34:15Z"
      message: kubelet has sufficient memory available
      reason: KubeletHasSufficientMemory
      status: "False"
      type: MemoryPressure
    - lastHeartbeatTime: "2027-01-09T02:34:15Z"
      lastTransitionTime: "2027-01-09T02:34:15Z"
      message: kubelet has no disk pressure
      reason: KubeletHasNoDiskPressure
      status: "False"
      type: DiskPressure
    - lastHeartbeatTime: "2027-01-09T02:34:15Z"
      lastTransitionTime: "2027-01-09T02:34:15Z"
      message: kubelet has sufficient PID available
      reason: KubeletHasSufficientPID
      status: "False"
      type: PIDPressure
    - lastHeartbeatTime: "2027-01-09T02:34:15Z"
      lastTransitionTime: "2027-01-09T02:34:15Z"
      message: RouteController created a route
      reason: RouteCreated
      status: "False"
      type: NetworkUnavailable
    daemonEndpoints:
      kubeletEndpoint:
        Port: 29434
    nodeInfo:
      architecture: amd64
      bootID: second-boot
      containerRuntimeVersion: kwok-0.8.0
      kernelVersion: kwok-0.8.0
      kubeProxyVersion: ""
      kubeletVersion: kwok-0.8.0
      machineID: 4560e8fe-f35a-472b-b87f-4b7da1aefae2
      operatingSystem: linux
      osImage: simulated
      systemUUID: 4560e8fe-f35a-472b-b87f-4b7da1aefae2
    phase: Running
- apiVersion: v1
  kind: Node
  metadata:
    annotations:
      drainplan.dev/maintenance: '{"version":"2","state":"Watched","plan":"relabelled","claim":"relabelled/63f469d1-0dc2-40af-a3f3-99eaf9948a78/1/2027-01-09T02:33:35Z","kind":"Reboot","routine":true,"spec":"e786cd865c9708f1","timeout":"PT1H","orderedAt":"2027-01-09T02:33:37Z","bootID":"first-boot","finishedAt":"2027-01-09T02:33:44Z","watchedUntil":"2027-01-09T03:33:45Z","before":{"kernel":"kwok-0.8.0","kubelet":"kwok-0.8.0"},"after":{"kernel":"kwok-0.8.0","kubelet":"kwok-0.8.0"},"baseline":{},"watch":{"lastBoot":"second-boot"},"result":"Succeeded","accepted":true,"acceptedChanges":{"plan":"relabelled","at":"2027-01-09T02:33:44Z","changes":["label
        disk"]}}'
      kwok.x-k8s.io/node: fake
      node.alpha.kubernetes.io/ttl: "0"
    creationTimestamp: "2027-01-09T02:30:44Z"
    labels:
      beta.kubernetes.io/arch: amd64
      beta.kubernetes.io/os: linux
      kubernetes.io/arch: amd64
      kubernetes.io/hostname: relabelled
    managedFields:
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            .: {}
            f:kwok.x-k8s.io/node: {}
          f:labels:
            .: {}
            f:kubernetes.io/arch: {}
            f:kubernetes.io/hostname: {}
      manager: kubectl-create
      operation: Update
      time: "2027-01-09T02:30:44Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:addresses:
            .: {}
            k:{"type":"Hostname"}:
              .: {}
              f:address: {}
              f:type: {}
          f:conditions:
            .: {}
            k:{"type":"DiskPressure"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"MemoryPressure"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"NetworkUnavailable"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"PIDPressure"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"Ready"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
          f:daemonEndpoints:
            f:kubeletEndpoint:
              f:Port: {}
          f:nodeInfo:
            f:architecture: {}
            f:containerRuntimeVersion: {}
            f:kernelVersion: {}
            f:kubeletVersion: {}
            f:machineID: {}
            f:operatingSystem: {}
            f:osImage: {}
            f:systemUUID: {}
          f:phase: {}
      manager: kwok-controller
      operation: Update
      subresource: status
      time: "2027-01-09T02:30:44Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            f:node.alpha.kubernetes.io/ttl: {}
          f:labels:
            f:beta.kubernetes.io/arch: {}
            f:beta.kubernetes.io/os: {}
      manager: kube-controller-manager
      operation: Update
      time: "2027-01-09T02:33:36Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:nodeInfo:
            f:bootID: {}
      manager: kubectl-patch
      operation: Update
      subresource: status
      time: "2027-01-09T02:33:43Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            f:drainplan.dev/maintenance: {}
      manager: drainplan
      operation: Update
      time: "2027-01-09T02:33:45Z"
    name: relabelled
    resourceVersion: "3585"
    uid: 358cd478-97c3-404d-a436-4e1bf83aedb9
  spec: {}
  status:
    addresses:
    - address: localhost
      type: Hostname
    allocatable:
      cpu: "32"
      memory: 256Gi
      pods: "110"
    capacity:
      cpu: "32"
      memory: 256Gi
      pods: "110"
    conditions:
    - lastHeartbeatTime: "2027-01-09T02:30:44Z"
      lastTransitionTime: "2027-01-09T02:30:44Z"
      message: kubelet is posting ready status
      reason: KubeletReady
      status: "True"
      type: Ready
    - lastHeartbeatTime: "2027-01-09T02:30:44Z"
      lastTransitionTime: "2027-01-09T02:30:44Z"
      message: kubelet has sufficient memory available
      reason: KubeletHasSufficientMemory
      status: "False"
      type: MemoryPressure
    - lastHeartbeatTime: "2027-01-09T02:30:44Z"
      lastTransitionTime: "2027-01-09T02:30:44Z"
      message: kubelet has no disk pressure
      reason: KubeletHasNoDiskPressure
      status: "False"
      type: DiskPressure
    - lastHeartbeatTime: "2027-01-09T02:30:44Z"
      lastTransitionTime: "2027-01-09T02:30:44Z"
      message: kubelet has sufficient PID available
      reason: KubeletHasSufficientPID
      status: "False"
      type: PIDPressure
    - lastHeartbeatTime: "2027-01-09T02:30:44Z"
      lastTransitionTime: "2027-01-09T02:30:44Z"
      message: RouteController created a route
      reason: RouteCreated
      status: "False"
      type: NetworkUnavailable
    daemonEndpoints:
      kubeletEndpoint:
        Port: 29434
    nodeInfo:
      architecture: amd64
      bootID: second-boot
      containerRuntimeVersion: kwok-0.8.0
      kernelVersion: kwok-0.8.0
      kubeProxyVersion: ""
      kubeletVersion: kwok-0.8.0
      machineID: 358cd478-97c3-404d-a436-4e1bf83aedb9
      operatingSystem: linux
      osImage: simulated
      systemUUID: 358cd478-97c3-404d-a436-4e1bf83aedb9
    phase: Running
- apiVersion: v1
  kind: Node
  metadata:
    annotations:
      cluster-autoscaler.kubernetes.io/scale-down-disabled: "true"
      drainplan.dev/maintenance: '{"version":"2","state":"Requested","plan":"relabelled","claim":"relabelled/63f469d1-0dc2-40af-a3f3-99eaf9948a78/1/2027-01-09T02:33:44Z","kind":"Reboot","routine":true,"spec":"e786cd865c9708f1","timeout":"PT1H","orderedAt":"2027-01-09T02:33:46Z","bootID":"first-boot","previousSuccess":"2027-01-09T02:33:37Z","before":{"kernel":"kwok-0.8.0","kubelet":"kwok-0.8.0"},"baseline":{"capacity":{"cpus":32,"memory":274877906944},"conditions":[],"taints":[],"labels":{"disk":["ssd"]}}}'
      drainplan.dev/marks: cluster-autoscaler.kubernetes.io/scale-down-disabled,karpenter.sh/do-not-disrupt,remediation.medik8s.io/exclude-from-remediation
      drainplan.dev/order: '{"claim":"relabelled/63f469d1-0dc2-40af-a3f3-99eaf9948a78/1/2027-01-09T02:33:44Z","kind":"Reboot","bootID":"first-boot","kubeletVersion":"kwok-0.8.0","deadline":"2027-01-09T03:33:46Z"}'
      drainplan.dev/plan: relabelled/63f469d1-0dc2-40af-a3f3-99eaf9948a78/1/2027-01-09T02:33:44Z
      karpenter.sh/do-not-disrupt: "true"
      kwok.x-k8s.io/node: fake
      node.alpha.kubernetes.io/ttl: "0"
    creationTimestamp: "2027-01-09T02:30:44Z"
    labels:
      beta.kubernetes.io/arch: amd64
      beta.kubernetes.io/os: linux
      disk: ssd
      drainplan.dev/state: drained
      kubernetes.io/arch: amd64
      kubernetes.io/hostname: relabelled-2
      remediation.medik8s.io/exclude-from-remediation: "true"
    managedFields:
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            .: {}
            f:kwok.x-k8s.io/node: {}
          f:labels:
            .: {}
            f:disk: {}
            f:kubernetes.io/arch: {}
            f:kubernetes.io/hostname: {}
      manager: kubectl-create
      operation: Update
      time: "2027-01-09T02:30:44Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:addresses:
            .: {}
            k:{"type":"Hostname"}:
              .: {}
              f:address: {}
              f:type: {}
          f:conditions:
            .: {}
            k:{"type":"DiskPressure"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"MemoryPressure"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"NetworkUnavailable"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"PIDPressure"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"Ready"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
          f:daemonEndpoints:
            f:kubeletEndpoint:
              f:Port: {}
          f:nodeInfo:
            f:architecture: {}
            f:containerRuntimeVersion: {}
            f:kernelVersion: {}
            f:kubeletVersion: {}
            f:machineID: {}
            f:operatingSystem: {}
            f:osImage: {}
            f:systemUUID: {}
          f:phase: {}
      manager: kwok-controller
      operation: Update
      subresource: status
      time: "2027-01-09T02:30:44Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:nodeInfo:
            f:bootID: {}
      manager: kubectl-patch
      operation: Update
      subresource: status
      time: "2027-01-09T02:30:55Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            f:node.alpha.kubernetes.io/ttl: {}
          f:labels:
            f:beta.kubernetes.io/arch: {}
            f:beta.kubernetes.io/os: {}
        f:spec:
          f:taints: {}
      manager: kube-controller-manager
      operation: Update
      time: "2027-01-09T02:33:45Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            f:cluster-autoscaler.kubernetes.io/scale-down-disabled: {}
            f:drainplan.dev/maintenance: {}
            f:drainplan.dev/marks: {}
            f:drainplan.dev/order: {}
            f:drainplan.dev/plan: {}
            f:karpenter.sh/do-not-disrupt: {}
          f:labels:
            f:drainplan.dev/state: {}
            f:remediation.medik8s.io/exclude-from-remediation: {}
        f:spec:
          f:unschedulable: {}
      manager: drainplan
      operation: Update
      time: "2027-01-09T02:33:47Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:conditions:
            k:{"type":"Drained"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"MaintenanceInProgress"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
      manager: drainplan
      operation: Update
      subresource: status
      time: "2027-01-09T02:33:47Z"
    name: relabelled-2
    resourceVersion: "3657"
    uid: 75ebef20-69f5-459a-bbf7-13af69a996fe
  spec:
    taints:
    - effect: NoSchedule
      key: node.kubernetes.io/unschedulable
      timeAdded: "2027-01-09T02:33:45Z"
    unschedulable: true
  status:
    addresses:
    - address: localhost
      type: Hostname
    allocatable:
      cpu: "32"
      memory: 256Gi
      pods: "110"
    capacity:
      cpu: "32"
      memory: 256Gi
      pods: "110"
    conditions:
    - lastHeartbeatTime: "2027-01-09T02:33:47Z"
      lastTransitionTime: "2027-01-09T02:33:47Z"
      message: DrainPlan relabelled has drained this node
      reason: DrainPlan
      status: "True"
      type: Drained
    - lastHeartbeatTime: "2027-01-09T02:33:47Z"
      lastTransitionTime: "2027-01-09T02:33:47Z"
      message: DrainPlan relabelled waits for the maintenance of this node
      reason: DrainPlan
      status: "True"
      type: MaintenanceInProgress
    - lastHeartbeatTime: "2027-01-09T02:30:44Z"
      lastTransitionTime: "2027-01-09T02:30:44Z"
      message: kubelet is posting ready status
      reason: KubeletReady
      status: "True"
      type: Ready
    - lastHeartbeatTime: "2027-01-09T02:30:44Z"
      lastTransitionTime: "2027-01-09T02:30:44Z"
      message: kubelet has sufficient memory available
      reason: KubeletHasSufficientMemory
      status: "False"
      type: MemoryPressure
    - lastHeartbeatTime: "2027-01-09T02:30:44Z"
      lastTransitionTime: "2027-01-09T02:30:44Z"
      message: kubelet has no disk pressure
      reason: KubeletHasNoDiskPressure
      status: "False"
      type: DiskPressure
    - lastHeartbeatTime: "2027-01-09T02:30:44Z"
      lastTransitionTime: "2027-01-09T02:30:44Z"
      message: kubelet has sufficient PID available
      reason: KubeletHasSufficientPID
      status: "False"
      type: PIDPressure
    - lastHeartbeatTime: "2027-01-09T02:30:44Z"
      lastTransitionTime: "2027-01-09T02:30:44Z"
      message: RouteController created a route
      reason: RouteCreated
      status: "False"
      type: NetworkUnavailable
    daemonEndpoints:
      kubeletEndpoint:
        Port: 29434
    nodeInfo:
      architecture: amd64
      bootID: first-boot
      containerRuntimeVersion: kwok-0.8.0
      kernelVersion: kwok-0.8.0
      kubeProxyVersion: ""
      kubeletVersion: kwok-0.8.0
      machineID: 75ebef20-69f5-459a-bbf7-13af69a996fe
      operatingSystem: linux
      osImage: simulated
      systemUUID: 75ebef20-69f5-459a-bbf7-13af69a996fe
    phase: Running
- apiVersion: v1
  kind: Node
  metadata:
    annotations:
      cluster-autoscaler.kubernetes.io/scale-down-disabled: "true"
      drainplan.dev/maintenance: '{"version":"2","state":"Requested","plan":"release","claim":"release/a5b073d2-dd29-4751-aff9-9a70a50833dd/1/2027-01-09T02:31:01Z","kind":"Release","routine":false,"spec":"9e017e070cc674c0","timeout":"PT1H","orderedAt":"2027-01-09T02:31:07Z","before":{"kernel":"kwok-0.8.0","kubelet":"kwok-0.8.0"},"baseline":{"conditions":[],"taints":[]}}'
      drainplan.dev/marks: cluster-autoscaler.kubernetes.io/scale-down-disabled,karpenter.sh/do-not-disrupt,remediation.medik8s.io/exclude-from-remediation
      drainplan.dev/order: '{"claim":"release/a5b073d2-dd29-4751-aff9-9a70a50833dd/1/2027-01-09T02:31:01Z","kind":"Release","bootID":"first-boot","kubeletVersion":"kwok-0.8.0","deadline":"2027-01-09T03:31:07Z"}'
      drainplan.dev/plan: release/a5b073d2-dd29-4751-aff9-9a70a50833dd/1/2027-01-09T02:31:01Z
      drainplan.dev/was-cordoned: "true"
      karpenter.sh/do-not-disrupt: "true"
      kwok.x-k8s.io/node: fake
      node.alpha.kubernetes.io/ttl: "0"
    creationTimestamp: "2027-01-09T02:30:23Z"
    labels:
      beta.kubernetes.io/arch: amd64
      beta.kubernetes.io/os: linux
      drainplan.dev/state: drained
      kubernetes.io/arch: amd64
      kubernetes.io/hostname: release
      remediation.medik8s.io/exclude-from-remediation: "true"
    managedFields:
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            .: {}
            f:kwok.x-k8s.io/node: {}
          f:labels:
            .: {}
            f:kubernetes.io/arch: {}
            f:kubernetes.io/hostname: {}
      manager: kubectl-create
      operation: Update
      time: "2027-01-09T02:30:23Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:addresses:
            .: {}
            k:{"type":"Hostname"}:
              .: {}
              f:address: {}
              f:type: {}
          f:conditions:
            .: {}
            k:{"type":"DiskPressure"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"MemoryPressure"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"NetworkUnavailable"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"PIDPressure"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"Ready"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
          f:daemonEndpoints:
            f:kubeletEndpoint:
              f:Port: {}
          f:nodeInfo:
            f:architecture: {}
            f:containerRuntimeVersion: {}
            f:kernelVersion: {}
            f:kubeletVersion: {}
            f:machineID: {}
            f:operatingSystem: {}
            f:osImage: {}
            f:systemUUID: {}
          f:phase: {}
      manager: kwok-controller
      operation: Update
      subresource: status
      time: "2027-01-09T02:30:23Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            f:node.alpha.kubernetes.io/ttl: {}
          f:labels:
            f:beta.kubernetes.io/arch: {}
            f:beta.kubernetes.io/os: {}
        f:spec:
          f:taints: {}
      manager: kube-controller-manager
      operation: Update
      time: "2027-01-09T02:30:26Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          f:unschedulable: {}
      manager: kubectl
      operation: Update
      time: "2027-01-09T02:30:26Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:nodeInfo:
            f:bootID: {}
      manager: kubectl-patch
      operation: Update
      subresource: status
      time: "2027-01-09T02:30:55Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            f:cluster-autoscaler.kubernetes.io/scale-down-disabled: {}
            f:drainplan.dev/maintenance: {}
            f:drainplan.dev/marks: {}
            f:drainplan.dev/order: {}
            f:drainplan.dev/plan: {}
            f:drainplan.dev/was-cordoned: {}
            f:karpenter.sh/do-not-disrupt: {}
          f:labels:
            f:drainplan.dev/state: {}
            f:remediation.medik8s.io/exclude-from-remediation: {}
      manager: drainplan
      operation: Update
      time: "2027-01-09T02:31:08Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:conditions:
            k:{"type":"Drained"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"MaintenanceInProgress"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
      manager: drainplan
      operation: Update
      subresource: status
      time: "2027-01-09T02:31:08Z"
    name: release
    resourceVersion: "1563"
    uid: b3ef1546-b1f4-45e2-8683-b5e6f8ea0ebe
  spec:
    taints:
    - effect: NoSchedule
      key: node.kubernetes.io/unschedulable
      timeAdded: "2027-01-09T02:30:26Z"
    unschedulable: true
  status:
    addresses:
    - address: localhost
      type: Hostname
    allocatable:
      cpu: "32"
      memory: 256Gi
      pods: "110"
    capacity:
      cpu: "32"
      memory: 256Gi
      pods: "110"
    conditions:
    - lastHeartbeatTime: "2027-01-09T02:31:08Z"
      lastTransitionTime: "2027-01-09T02:31:08Z"
      message: DrainPlan release has drained this node
      reason: DrainPlan
      status: "True"
      type: Drained
    - lastHeartbeatTime: "2027-01-09T02:31:08Z"
      lastTransitionTime: "2027-01-09T02:31:08Z"
      message: DrainPlan release waits for the maintenance of this node
      reason: DrainPlan
      status: "True"
      type: MaintenanceInProgress
    - lastHeartbeatTime: "2027-01-09T02:30:23Z"
      lastTransitionTime: "2027-01-09T02:30:23Z"
      message: kubelet is posting ready status
      reason: KubeletReady
      status: "True"
      type: Ready
    - lastHeartbeatTime: "2027-01-09T02:30:23Z"
      lastTransitionTime: "2027-01-09T02:30:23Z"
      message: kubelet has sufficient memory available
      reason: KubeletHasSufficientMemory
      status: "False"
      type: MemoryPressure
    - lastHeartbeatTime: "2027-01-09T02:30:23Z"
      lastTransitionTime: "2027-01-09T02:30:23Z"
      message: kubelet has no disk pressure
      reason: KubeletHasNoDiskPressure
      status: "False"
      type: DiskPressure
    - lastHeartbeatTime: "2027-01-09T02:30:23Z"
      lastTransitionTime: "2027-01-09T02:30:23Z"
      message: kubelet has sufficient PID available
      reason: KubeletHasSufficientPID
      status: "False"
      type: PIDPressure
    - lastHeartbeatTime: "2027-01-09T02:30:23Z"
      lastTransitionTime: "2027-01-09T02:30:23Z"
      message: RouteController created a route
      reason: RouteCreated
      status: "False"
      type: NetworkUnavailable
    daemonEndpoints:
      kubeletEndpoint:
        Port: 29434
    nodeInfo:
      architecture: amd64
      bootID: first-boot
      containerRuntimeVersion: kwok-0.8.0
      kernelVersion: kwok-0.8.0
      kubeProxyVersion: ""
      kubeletVersion: kwok-0.8.0
      machineID: b3ef1546-b1f4-45e2-8683-b5e6f8ea0ebe
      operatingSystem: linux
      osImage: simulated
      systemUUID: b3ef1546-b1f4-45e2-8683-b5e6f8ea0ebe
    phase: Running
- apiVersion: v1
  kind: Node
  metadata:
    annotations:
      drainplan.dev/plan: replaced/303b5d60-2b08-4afe-bb63-9c0c4576713c/1/2027-01-09T02:33:36Z
      drainplan.dev/removal-seen: "true"
      drainplan.dev/replacement-required-since: "2027-01-09T02:33:30Z"
      kwok.x-k8s.io/node: fake
      node.alpha.kubernetes.io/ttl: "0"
    creationTimestamp: "2027-01-09T02:30:40Z"
    labels:
      beta.kubernetes.io/arch: amd64
      beta.kubernetes.io/os: linux
      drainplan.dev/replacement-required: "true"
      karpenter.sh/nodepool: default
      kubernetes.io/arch: amd64
      kubernetes.io/hostname: replaced-2
    managedFields:
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            .: {}
            f:kwok.x-k8s.io/node: {}
          f:labels:
            .: {}
            f:karpenter.sh/nodepool: {}
            f:kubernetes.io/arch: {}
            f:kubernetes.io/hostname: {}
      manager: kubectl-create
      operation: Update
      time: "2027-01-09T02:30:40Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:addresses:
            .: {}
            k:{"type":"Hostname"}:
              .: {}
              f:address: {}
              f:type: {}
          f:conditions:
            .: {}
            k:{"type":"DiskPressure"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"MemoryPressure"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"NetworkUnavailable"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"PIDPressure"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"Ready"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
          f:daemonEndpoints:
            f:kubeletEndpoint:
              f:Port: {}
          f:nodeInfo:
            f:architecture: {}
            f:containerRuntimeVersion: {}
            f:kernelVersion: {}
            f:kubeletVersion: {}
            f:machineID: {}
            f:operatingSystem: {}
            f:osImage: {}
            f:systemUUID: {}
          f:phase: {}
      manager: kwok-controller
      operation: Update
      subresource: status
      time: "2027-01-09T02:30:41Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:nodeInfo:
            f:bootID: {}
      manager: kubectl-patch
      operation: Update
      subresource: status
      time: "2027-01-09T02:30:55Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:conditions:
            k:{"type":"DrainInProgress"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"MaintenancePlanned"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
      manager: drainplan
      operation: Update
      subresource: status
      time: "2027-01-09T02:33:37Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            f:node.alpha.kubernetes.io/ttl: {}
          f:labels:
            f:beta.kubernetes.io/arch: {}
            f:beta.kubernetes.io/os: {}
      manager: kube-controller-manager
      operation: Update
      time: "2027-01-09T02:33:37Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            f:drainplan.dev/plan: {}
            f:drainplan.dev/removal-seen: {}
            f:drainplan.dev/replacement-required-since: {}
          f:labels:
            f:drainplan.dev/replacement-required: {}
        f:spec:
          f:unschedulable: {}
      manager: drainplan
      operation: Update
      time: "2027-01-09T02:33:55Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          f:taints: {}
      manager: kubectl-taint
      operation: Update
      time: "2027-01-09T02:33:55Z"
    name: replaced-2
    resourceVersion: "3794"
    uid: eac331b2-b232-4654-8c10-c18f5dab42d5
  spec:
    taints:
    - effect: NoSchedule
      key: karpenter.sh/disrupted
    - effect: NoSchedule
      key: node.kubernetes.io/unschedulable
      timeAdded: "2027-01-09T02:33:37Z"
    unschedulable: true
  status:
    addresses:
    - address: localhost
      type: Hostname
    allocatable:
      cpu: "32"
      memory: 256Gi
      pods: "110"
    capacity:
      cpu: "32"
      memory: 256Gi
      pods: "110"
    conditions:
    - lastHeartbeatTime: "2027-01-09T02:33:37Z"
      lastTransitionTime: "2027-01-09T02:33:37Z"
      message: DrainPlan replaced is draining this node
      reason: DrainPlan
      status: "True"
      type: DrainInProgress
    - lastHeartbeatTime: "2027-01-09T02:33:37Z"
      lastTransitionTime: "2027-01-09T02:33:37Z"
      message: DrainPlan replaced will drain this node for maintenance
      reason: DrainPlan
      status: "True"
      type: MaintenancePlanned
    - lastHeartbeatTime: "2027-01-09T02:30:41Z"
      lastTransitionTime: "2027-01-09T02:30:41Z"
      message: kubelet is posting ready status
      reason: KubeletReady
      status: "True"
      type: Ready
    - lastHeartbeatTime: "2027-01-09T02:30:41Z"
      lastTransitionTime: "2027-01-09T02:30:41Z"
      message: kubelet has sufficient memory available
      reason: KubeletHasSufficientMemory
      status: "False"
      type: MemoryPressure
    - lastHeartbeatTime: "2027-01-09T02:30:41Z"
      lastTransitionTime: "2027-01-09T02:30:41Z"
      message: kubelet has no disk pressure
      reason: KubeletHasNoDiskPressure
      status: "False"
      type: DiskPressure
    - lastHeartbeatTime: "2027-01-09T02:30:41Z"
      lastTransitionTime: "2027-01-09T02:30:41Z"
      message: kubelet has sufficient PID available
      reason: KubeletHasSufficientPID
      status: "False"
      type: PIDPressure
    - lastHeartbeatTime: "2027-01-09T02:30:41Z"
      lastTransitionTime: "2027-01-09T02:30:41Z"
      message: RouteController created a route
      reason: RouteCreated
      status: "False"
      type: NetworkUnavailable
    daemonEndpoints:
      kubeletEndpoint:
        Port: 29434
    nodeInfo:
      architecture: amd64
      bootID: first-boot
      containerRuntimeVersion: kwok-0.8.0
      kernelVersion: kwok-0.8.0
      kubeProxyVersion: ""
      kubeletVersion: kwok-0.8.0
      machineID: eac331b2-b232-4654-8c10-c18f5dab42d5
      operatingSystem: linux
      osImage: simulated
      systemUUID: eac331b2-b232-4654-8c10-c18f5dab42d5
    phase: Running
- apiVersion: v1
  kind: Node
  metadata:
    annotations:
      drainplan.dev/plan: replaced/303b5d60-2b08-4afe-bb63-9c0c4576713c/1/2027-01-09T02:33:56Z
      drainplan.dev/replacement-required-since: "2027-01-09T02:33:30Z"
      kwok.x-k8s.io/node: fake
      node.alpha.kubernetes.io/ttl: "0"
    creationTimestamp: "2027-01-09T02:30:41Z"
    labels:
      beta.kubernetes.io/arch: amd64
      beta.kubernetes.io/os: linux
      drainplan.dev/replacement-required: "true"
      karpenter.sh/nodepool: default
      kubernetes.io/arch: amd64
      kubernetes.io/hostname: replaced-3
    managedFields:
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            .: {}
            f:kwok.x-k8s.io/node: {}
          f:labels:
            .: {}
            f:karpenter.sh/nodepool: {}
            f:kubernetes.io/arch: {}
            f:kubernetes.io/hostname: {}
      manager: kubectl-create
      operation: Update
      time: "2027-01-09T02:30:41Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:addresses:
            .: {}
            k:{"type":"Hostname"}:
              .: {}
              f:address: {}
              f:type: {}
          f:conditions:
            .: {}
            k:{"type":"DiskPressure"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"MemoryPressure"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"NetworkUnavailable"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"PIDPressure"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"Ready"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
          f:daemonEndpoints:
            f:kubeletEndpoint:
              f:Port: {}
          f:nodeInfo:
            f:architecture: {}
            f:containerRuntimeVersion: {}
            f:kernelVersion: {}
            f:kubeletVersion: {}
            f:machineID: {}
            f:operatingSystem: {}
            f:osImage: {}
            f:systemUUID: {}
          f:phase: {}
      manager: kwok-controller
      operation: Update
      subresource: status
      time: "2027-01-09T02:30:41Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:nodeInfo:
            f:bootID: {}
      manager: kubectl-patch
      operation: Update
      subresource: status
      time: "2027-01-09T02:30:55Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            f:drainplan.dev/plan: {}
            f:drainplan.dev/replacement-required-since: {}
          f:labels:
            f:drainplan.dev/replacement-required: {}
        f:spec:
          f:unschedulable: {}
      manager: drainplan
      operation: Update
      time: "2027-01-09T02:33:57Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:conditions:
            k:{"type":"DrainInProgress"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"MaintenancePlanned"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
      manager: drainplan
      operation: Update
      subresource: status
      time: "2027-01-09T02:33:57Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            f:node.alpha.kubernetes.io/ttl: {}
          f:labels:
            f:beta.kubernetes.io/arch: {}
            f:beta.kubernetes.io/os: {}
        f:spec:
          f:taints: {}
      manager: kube-controller-manager
      operation: Update
      time: "2027-01-09T02:33:57Z"
    name: replaced-3
    resourceVersion: "3901"
    uid: b7d4136e-7dc6-4618-9feb-2f0ca6745a25
  spec:
    taints:
    - effect: NoSchedule
      key: node.kubernetes.io/unschedulable
      timeAdded: "2027-01-09T02:33:57Z"
    unschedulable: true
  status:
    addresses:
    - address: localhost
      type: Hostname
    allocatable:
      cpu: "32"
      memory: 256Gi
      pods: "110"
    capacity:
      cpu: "32"
      memory: 256Gi
      pods: "110"
    conditions:
    - lastHeartbeatTime: "2027-01-09T02:33:57Z"
      lastTransitionTime: "2027-01-09T02:33:57Z"
      message: DrainPlan replaced is draining this node
      reason: DrainPlan
      status: "True"
      type: DrainInProgress
    - lastHeartbeatTime: "2027-01-09T02:33:57Z"
      lastTransitionTime: "2027-01-09T02:33:57Z"
      message: DrainPlan replaced will drain this node for maintenance
      reason: DrainPlan
      status: "True"
      type: MaintenancePlanned
    - lastHeartbeatTime: "2027-01-09T02:30:41Z"
      lastTransitionTime: "2027-01-09T02:30:41Z"
      message: kubelet is posting ready status
      reason: KubeletReady
      status: "True"
      type: Ready
    - lastHeartbeatTime: "2027-01-09T02:30:41Z"
      lastTransitionTime: "2027-01-09T02:30:41Z"
      message: kubelet has sufficient memory available
      reason: KubeletHasSufficientMemory
      status: "False"
      type: MemoryPressure
    - lastHeartbeatTime: "2027-01-09T02:30:41Z"
      lastTransitionTime: "2027-01-09T02:30:41Z"
      message: kubelet has no disk pressure
      reason: KubeletHasNoDiskPressure
      status: "False"
      type: DiskPressure
    - lastHeartbeatTime: "2027-01-09T02:30:41Z"
      lastTransitionTime: "2027-01-09T02:30:41Z"
      message: kubelet has sufficient PID available
      reason: KubeletHasSufficientPID
      status: "False"
      type: PIDPressure
    - lastHeartbeatTime: "2027-01-09T02:30:41Z"
      lastTransitionTime: "2027-01-09T02:30:41Z"
      message: RouteController created a route
      reason: RouteCreated
      status: "False"
      type: NetworkUnavailable
    daemonEndpoints:
      kubeletEndpoint:
        Port: 29434
    nodeInfo:
      architecture: amd64
      bootID: first-boot
      containerRuntimeVersion: kwok-0.8.0
      kernelVersion: kwok-0.8.0
      kubeProxyVersion: ""
      kubeletVersion: kwok-0.8.0
      machineID: b7d4136e-7dc6-4618-9feb-2f0ca6745a25
      operatingSystem: linux
      osImage: simulated
      systemUUID: b7d4136e-7dc6-4618-9feb-2f0ca6745a25
    phase: Running
- apiVersion: v1
  kind: Node
  metadata:
    annotations:
      drainplan.dev/held-by: replaced
      drainplan.dev/replacement-required-since: "2027-01-09T02:33:32Z"
      karpenter.sh/do-not-disrupt: "true"
      kwok.x-k8s.io/node: fake
      node.alpha.kubernetes.io/ttl: "0"
    creationTimestamp: "2027-01-09T02:30:41Z"
    labels:
      beta.kubernetes.io/arch: amd64
      beta.kubernetes.io/os: linux
      drainplan.dev/replacement-required: "true"
      karpenter.sh/nodepool: default
      kubernetes.io/arch: amd64
      kubernetes.io/hostname: replaced-4
    managedFields:
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            f:node.alpha.kubernetes.io/ttl: {}
          f:labels:
            f:beta.kubernetes.io/arch: {}
            f:beta.kubernetes.io/os: {}
      manager: kube-controller-manager
      operation: Update
      time: "2027-01-09T02:30:41Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            .: {}
            f:kwok.x-k8s.io/node: {}
          f:labels:
            .: {}
            f:karpenter.sh/nodepool: {}
            f:kubernetes.io/arch: {}
            f:kubernetes.io/hostname: {}
      manager: kubectl-create
      operation: Update
      time: "2027-01-09T02:30:41Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:addresses:
            .: {}
            k:{"type":"Hostname"}:
              .: {}
              f:address: {}
              f:type: {}
          f:conditions:
            .: {}
            k:{"type":"DiskPressure"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"MemoryPressure"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"NetworkUnavailable"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"PIDPressure"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"Ready"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
          f:daemonEndpoints:
            f:kubeletEndpoint:
              f:Port: {}
          f:nodeInfo:
            f:architecture: {}
            f:containerRuntimeVersion: {}
            f:kernelVersion: {}
            f:kubeletVersion: {}
            f:machineID: {}
            f:operatingSystem: {}
            f:osImage: {}
            f:systemUUID: {}
          f:phase: {}
      manager: kwok-controller
      operation: Update
      subresource: status
      time: "2027-01-09T02:30:41Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:nodeInfo:
            f:bootID: {}
      manager: kubectl-patch
      operation: Update
      subresource: status
      time: "2027-01-09T02:30:56Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            f:drainplan.dev/held-by: {}
            f:drainplan.dev/replacement-required-since: {}
            f:karpenter.sh/do-not-disrupt: {}
          f:labels:
            f:drainplan.dev/replacement-required: {}
      manager: drainplan
      operation: Update
      time: "2027-01-09T02:33:35Z"
    name: replaced-4
    resourceVersion: "3349"
    uid: 47e41ee6-71ce-47f6-9bde-3858ec6b8f89
  spec: {}
  status:
    addresses:
    - address: localhost
      type: Hostname
    allocatable:
      cpu: "32"
      memory: 256Gi
      pods: "110"
    capacity:
      cpu: "32"
      memory: 256Gi
      pods: "110"
    conditions:
    - lastHeartbeatTime: "2027-01-09T02:30:41Z"
      lastTransitionTime: "2027-01-09T02:30:41Z"
      message: kubelet is posting ready status
      reason: KubeletReady
      status: "True"
      type: Ready
    - lastHeartbeatTime: "2027-01-09T02:30:41Z"
      lastTransitionTime: "2027-01-09T02:30:41Z"
      message: kubelet has sufficient memory available
      reason: KubeletHasSufficientMemory
      status: "False"
      type: MemoryPressure
    - lastHeartbeatTime: "2027-01-09T02:30:41Z"
      lastTransitionTime: "2027-01-09T02:30:41Z"
      message: kubelet has no disk pressure
      reason: KubeletHasNoDiskPressure
      status: "False"
      type: DiskPressure
    - lastHeartbeatTime: "2027-01-09T02:30:41Z"
      lastTransitionTime: "2027-01-09T02:30:41Z"
      message: kubelet has sufficient PID available
      reason: KubeletHasSufficientPID
      status: "False"
      type: PIDPressure
    - lastHeartbeatTime: "2027-01-09T02:30:41Z"
      lastTransitionTime: "2027-01-09T02:30:41Z"
      message: RouteController created a route
      reason: RouteCreated
      status: "False"
      type: NetworkUnavailable
    daemonEndpoints:
      kubeletEndpoint:
        Port: 29434
    nodeInfo:
      architecture: amd64
      bootID: first-boot
      containerRuntimeVersion: kwok-0.8.0
      kernelVersion: kwok-0.8.0
      kubeProxyVersion: ""
      kubeletVersion: kwok-0.8.0
      machineID: 47e41ee6-71ce-47f6-9bde-3858ec6b8f89
      operatingSystem: linux
      osImage: simulated
      systemUUID: 47e41ee6-71ce-47f6-9bde-3858ec6b8f89
    phase: Running
- apiVersion: v1
  kind: Node
  metadata:
    annotations:
      kwok.x-k8s.io/node: fake
      node.alpha.kubernetes.io/ttl: "0"
    creationTimestamp: "2027-01-09T02:33:58Z"
    labels:
      beta.kubernetes.io/arch: amd64
      beta.kubernetes.io/os: linux
      karpenter.sh/nodepool: default
      kubernetes.io/arch: amd64
      kubernetes.io/hostname: replaced-new
    managedFields:
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            f:node.alpha.kubernetes.io/ttl: {}
          f:labels:
            f:beta.kubernetes.io/arch: {}
            f:beta.kubernetes.io/os: {}
      manager: kube-controller-manager
      operation: Update
      time: "2027-01-09T02:33:58Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            .: {}
            f:kwok.x-k8s.io/node: {}
          f:labels:
            .: {}
            f:karpenter.sh/nodepool: {}
            f:kubernetes.io/arch: {}
            f:kubernetes.io/hostname: {}
      manager: kubectl-create
      operation: Update
      time: "2027-01-09T02:33:58Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:addresses:
            .: {}
            k:{"type":"Hostname"}:
              .: {}
              f:address: {}
              f:type: {}
          f:conditions:
            .: {}
            k:{"type":"DiskPressure"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"MemoryPressure"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"NetworkUnavailable"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"PIDPressure"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"Ready"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
          f:daemonEndpoints:
            f:kubeletEndpoint:
              f:Port: {}
          f:nodeInfo:
            f:architecture: {}
            f:bootID: {}
            f:containerRuntimeVersion: {}
            f:kernelVersion: {}
            f:kubeletVersion: {}
            f:machineID: {}
            f:operatingSystem: {}
            f:osImage: {}
            f:systemUUID: {}
          f:phase: {}
      manager: kwok-controller
      operation: Update
      subresource: status
      time: "2027-01-09T02:33:58Z"
    name: replaced-new
    resourceVersion: "3902"
    uid: ae67ed36-7551-4c4e-9446-f843ba0fe41d
  spec: {}
  status:
    addresses:
    - address: localhost
      type: Hostname
    allocatable:
      cpu: "32"
      memory: 256Gi
      pods: "110"
    capacity:
      cpu: "32"
      memory: 256Gi
      pods: "110"
    conditions:
    - lastHeartbeatTime: "2027-01-09T02:33:58Z"
      lastTransitionTime: "2027-01-09T02:33:58Z"
      message: kubelet is posting ready status
      reason: KubeletReady
      status: "True"
      type: Ready
    - lastHeartbeatTime: "2027-01-09T02:33:58Z"
      lastTransitionTime: "2027-01-09T02:33:58Z"
      message: kubelet has sufficient memory available
      reason: KubeletHasSufficientMemory
      status: "False"
      type: MemoryPressure
    - lastHeartbeatTime: "2027-01-09T02:33:58Z"
      lastTransitionTime: "2027-01-09T02:33:58Z"
      message: kubelet has no disk pressure
      reason: KubeletHasNoDiskPressure
      status: "False"
      type: DiskPressure
    - lastHeartbeatTime: "2027-01-09T02:33:58Z"
      lastTransitionTime: "2027-01-09T02:33:58Z"
      message: kubelet has sufficient PID available
      reason: KubeletHasSufficientPID
      status: "False"
      type: PIDPressure
    - lastHeartbeatTime: "2027-01-09T02:33:58Z"
      lastTransitionTime: "2027-01-09T02:33:58Z"
      message: RouteController created a route
      reason: RouteCreated
      status: "False"
      type: NetworkUnavailable
    daemonEndpoints:
      kubeletEndpoint:
        Port: 29434
    nodeInfo:
      architecture: amd64
      bootID: ae67ed36-7551-4c4e-9446-f843ba0fe41d
      containerRuntimeVersion: kwok-0.8.0
      kernelVersion: kwok-0.8.0
      kubeProxyVersion: ""
      kubeletVersion: kwok-0.8.0
      machineID: ae67ed36-7551-4c4e-9446-f843ba0fe41d
      operatingSystem: linux
      osImage: simulated
      systemUUID: ae67ed36-7551-4c4e-9446-f843ba0fe41d
    phase: Running
- apiVersion: v1
  kind: Node
  metadata:
    annotations:
      drainplan.dev/maintenance: '{"version":"2","state":"Watched","plan":"resized","claim":"resized/f02d46a1-898a-4afc-b071-5c743c18da87/1/2027-01-09T02:33:00Z","kind":"Reboot","routine":true,"spec":"ba5017d190161168","timeout":"PT1H","orderedAt":"2027-01-09T02:33:03Z","bootID":"first-boot","finishedAt":"2027-01-09T02:33:09Z","watchedUntil":"2027-01-09T03:33:10Z","before":{"kernel":"kwok-0.8.0","kubelet":"kwok-0.8.0"},"after":{"kernel":"kwok-0.8.0","kubelet":"kwok-0.8.0"},"baseline":{},"watch":{"lastBoot":"second-boot"},"result":"Succeeded","accepted":true,"resize":{"plan":"resized","at":"2027-01-09T02:33:09Z","before":{"cpus":32,"memory":274877906944},"after":{"cpus":16,"memory":274877906944}}}'
      kwok.x-k8s.io/node: fake
      node.alpha.kubernetes.io/ttl: "0"
    creationTimestamp: "2027-01-09T02:30:34Z"
    labels:
      beta.kubernetes.io/arch: amd64
      beta.kubernetes.io/os: linux
      kubernetes.io/arch: amd64
      kubernetes.io/hostname: resized
    managedFields:
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            .: {}
            f:kwok.x-k8s.io/node: {}
          f:labels:
            .: {}
            f:kubernetes.io/arch: {}
            f:kubernetes.io/hostname: {}
      manager: kubectl-create
      operation: Update
      time: "2027-01-09T02:30:34Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:addresses:
            .: {}
            k:{"type":"Hostname"}:
              .: {}
              f:address: {}
              f:type: {}
          f:conditions:
            .: {}
            k:{"type":"DiskPressure"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"MemoryPressure"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"NetworkUnavailable"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"PIDPressure"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"Ready"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
          f:daemonEndpoints:
            f:kubeletEndpoint:
              f:Port: {}
          f:nodeInfo:
            f:architecture: {}
            f:containerRuntimeVersion: {}
            f:kernelVersion: {}
            f:kubeletVersion: {}
            f:machineID: {}
            f:operatingSystem: {}
            f:osImage: {}
            f:systemUUID: {}
          f:phase: {}
      manager: kwok-controller
      operation: Update
      subresource: status
      time: "2027-01-09T02:30:34Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            f:node.alpha.kubernetes.io/ttl: {}
          f:labels:
            f:beta.kubernetes.io/arch: {}
            f:beta.kubernetes.io/os: {}
      manager: kube-controller-manager
      operation: Update
      time: "2027-01-09T02:33:02Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:capacity:
            f:cpu: {}
          f:nodeInfo:
            f:bootID: {}
      manager: kubectl-patch
      operation: Update
      subresource: status
      time: "2027-01-09T02:33:06Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            f:drainplan.dev/maintenance: {}
      manager: drainplan
      operation: Update
      time: "2027-01-09T02:33:11Z"
    name: resized
    resourceVersion: "3044"
    uid: cbbc77a5-f0a5-4095-81aa-a85466b01c8e
  spec: {}
  status:
    addresses:
    - address: localhost
      type: Hostname
    allocatable:
      cpu: "32"
      memory: 256Gi
      pods: "110"
    capacity:
      cpu: "16"
      memory: 256Gi
      pods: "110"
    conditions:
    - lastHeartbeatTime: "2027-01-09T02:30:34Z"
      lastTransitionTime: "2027-01-09T02:30:34Z"
      message: kubelet is posting ready status
      reason: KubeletReady
      status: "True"
      type: Ready
    - lastHeartbeatTime: "2027-01-09T02:30:34Z"
      lastTransitionTime: "2027-01-09T02:30:34Z"
      message: kubelet has sufficient memory available
      reason: KubeletHasSufficientMemory
      status: "False"
      type: MemoryPressure
    - lastHeartbeatTime: "2027-01-09T02:30:34Z"
      lastTransitionTime: "2027-01-09T02:30:34Z"
      message: kubelet has no disk pressure
      reason: KubeletHasNoDiskPressure
      status: "False"
      type: DiskPressure
    - lastHeartbeatTime: "2027-01-09T02:30:34Z"
      lastTransitionTime: "2027-01-09T02:30:34Z"
      message: kubelet has sufficient PID available
      reason: KubeletHasSufficientPID
      status: "False"
      type: PIDPressure
    - lastHeartbeatTime: "2027-01-09T02:30:34Z"
      lastTransitionTime: "2027-01-09T02:30:34Z"
      message: RouteController created a route
      reason: RouteCreated
      status: "False"
      type: NetworkUnavailable
    daemonEndpoints:
      kubeletEndpoint:
        Port: 29434
    nodeInfo:
      architecture: amd64
      bootID: second-boot
      containerRuntimeVersion: kwok-0.8.0
      kernelVersion: kwok-0.8.0
      kubeProxyVersion: ""
      kubeletVersion: kwok-0.8.0
      machineID: cbbc77a5-f0a5-4095-81aa-a85466b01c8e
      operatingSystem: linux
      osImage: simulated
      systemUUID: cbbc77a5-f0a5-4095-81aa-a85466b01c8e
    phase: Running
- apiVersion: v1
  kind: Node
  metadata:
    annotations:
      cluster-autoscaler.kubernetes.io/scale-down-disabled: "true"
      drainplan.dev/maintenance: '{"version":"2","state":"Requested","plan":"resized","claim":"resized/f02d46a1-898a-4afc-b071-5c743c18da87/1/2027-01-09T02:33:09Z","kind":"Reboot","routine":true,"spec":"ba5017d190161168","timeout":"PT1H","orderedAt":"2027-01-09T02:33:12Z","bootID":"first-boot","previousSuccess":"2027-01-09T02:33:03Z","before":{"kernel":"kwok-0.8.0","kubelet":"kwok-0.8.0"},"baseline":{"capacity":{"cpus":32,"memory":274877906944},"conditions":[],"taints":[]}}'
      drainplan.dev/marks: cluster-autoscaler.kubernetes.io/scale-down-disabled,karpenter.sh/do-not-disrupt,remediation.medik8s.io/exclude-from-remediation
      drainplan.dev/order: '{"claim":"resized/f02d46a1-898a-4afc-b071-5c743c18da87/1/2027-01-09T02:33:09Z","kind":"Reboot","bootID":"first-boot","kubeletVersion":"kwok-0.8.0","deadline":"2027-01-09T03:33:12Z"}'
      drainplan.dev/plan: resized/f02d46a1-898a-4afc-b071-5c743c18da87/1/2027-01-09T02:33:09Z
      karpenter.sh/do-not-disrupt: "true"
      kwok.x-k8s.io/node: fake
      node.alpha.kubernetes.io/ttl: "0"
    creationTimestamp: "2027-01-09T02:30:34Z"
    labels:
      beta.kubernetes.io/arch: amd64
      beta.kubernetes.io/os: linux
      drainplan.dev/state: drained
      kubernetes.io/arch: amd64
      kubernetes.io/hostname: resized-2
      remediation.medik8s.io/exclude-from-remediation: "true"
    managedFields:
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            .: {}
            f:kwok.x-k8s.io/node: {}
          f:labels:
            .: {}
            f:kubernetes.io/arch: {}
            f:kubernetes.io/hostname: {}
      manager: kubectl-create
      operation: Update
      time: "2027-01-09T02:30:34Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:addresses:
            .: {}
            k:{"type":"Hostname"}:
              .: {}
              f:address: {}
              f:type: {}
          f:conditions:
            .: {}
            k:{"type":"DiskPressure"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"MemoryPressure"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"NetworkUnavailable"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"PIDPressure"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"Ready"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
          f:daemonEndpoints:
            f:kubeletEndpoint:
              f:Port: {}
          f:nodeInfo:
            f:architecture: {}
            f:containerRuntimeVersion: {}
            f:kernelVersion: {}
            f:kubeletVersion: {}
            f:machineID: {}
            f:operatingSystem: {}
            f:osImage: {}
            f:systemUUID: {}
          f:phase: {}
      manager: kwok-controller
      operation: Update
      subresource: status
      time: "2027-01-09T02:30:34Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:nodeInfo:
            f:bootID: {}
      manager: kubectl-patch
      operation: Update
      subresource: status
      time: "2027-01-09T02:30:56Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            f:node.alpha.kubernetes.io/ttl: {}
          f:labels:
            f:beta.kubernetes.io/arch: {}
            f:beta.kubernetes.io/os: {}
        f:spec:
          f:taints: {}
      manager: kube-controller-manager
      operation: Update
      time: "2027-01-09T02:33:11Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            f:cluster-autoscaler.kubernetes.io/scale-down-disabled: {}
            f:drainplan.dev/maintenance: {}
            f:drainplan.dev/marks: {}
            f:drainplan.dev/order: {}
            f:drainplan.dev/plan: {}
            f:karpenter.sh/do-not-disrupt: {}
          f:labels:
            f:drainplan.dev/state: {}
            f:remediation.medik8s.io/exclude-from-remediation: {}
        f:spec:
          f:unschedulable: {}
      manager: drainplan
      operation: Update
      time: "2027-01-09T02:33:13Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:conditions:
            k:{"type":"Drained"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"MaintenanceInProgress"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
      manager: drainplan
      operation: Update
      subresource: status
      time: "2027-01-09T02:33:14Z"
    name: resized-2
    resourceVersion: "3088"
    uid: 9ad5e9aa-2649-4378-9544-5aa952b87971
  spec:
    taints:
    - effect: NoSchedule
      key: node.kubernetes.io/unschedulable
      timeAdded: "2027-01-09T02:33:11Z"
    unschedulable: true
  status:
    addresses:
    - address: localhost
      type: Hostname
    allocatable:
      cpu: "32"
      memory: 256Gi
      pods: "110"
    capacity:
      cpu: "32"
      memory: 256Gi
      pods: "110"
    conditions:
    - lastHeartbeatTime: "2027-01-09T02:33:13Z"
      lastTransitionTime: "2027-01-09T02:33:13Z"
      message: DrainPlan resized has drained this node
      reason: DrainPlan
      status: "True"
      type: Drained
    - lastHeartbeatTime: "2027-01-09T02:33:13Z"
      lastTransitionTime: "2027-01-09T02:33:13Z"
      message: DrainPlan resized waits for the maintenance of this node
      reason: DrainPlan
      status: "True"
      type: MaintenanceInProgress
    - lastHeartbeatTime: "2027-01-09T02:30:34Z"
      lastTransitionTime: "2027-01-09T02:30:34Z"
      message: kubelet is posting ready status
      reason: KubeletReady
      status: "True"
      type: Ready
    - lastHeartbeatTime: "2027-01-09T02:30:34Z"
      lastTransitionTime: "2027-01-09T02:30:34Z"
      message: kubelet has sufficient memory available
      reason: KubeletHasSufficientMemory
      status: "False"
      type: MemoryPressure
    - lastHeartbeatTime: "2027-01-09T02:30:34Z"
      lastTransitionTime: "2027-01-09T02:30:34Z"
      message: kubelet has no disk pressure
      reason: KubeletHasNoDiskPressure
      status: "False"
      type: DiskPressure
    - lastHeartbeatTime: "2027-01-09T02:30:34Z"
      lastTransitionTime: "2027-01-09T02:30:34Z"
      message: kubelet has sufficient PID available
      reason: KubeletHasSufficientPID
      status: "False"
      type: PIDPressure
    - lastHeartbeatTime: "2027-01-09T02:30:34Z"
      lastTransitionTime: "2027-01-09T02:30:34Z"
      message: RouteController created a route
      reason: RouteCreated
      status: "False"
      type: NetworkUnavailable
    daemonEndpoints:
      kubeletEndpoint:
        Port: 29434
    nodeInfo:
      architecture: amd64
      bootID: first-boot
      containerRuntimeVersion: kwok-0.8.0
      kernelVersion: kwok-0.8.0
      kubeProxyVersion: ""
      kubeletVersion: kwok-0.8.0
      machineID: 9ad5e9aa-2649-4378-9544-5aa952b87971
      operatingSystem: linux
      osImage: simulated
      systemUUID: 9ad5e9aa-2649-4378-9544-5aa952b87971
    phase: Running
- apiVersion: v1
  kind: Node
  metadata:
    annotations:
      cluster-autoscaler.kubernetes.io/scale-down-disabled: "true"
      drainplan.dev/last-result: '{"retried":{"result":"Done","at":"2027-01-09T02:32:06Z"}}'
      drainplan.dev/maintenance: '{"version":"2","state":"OnTrial","plan":"retried","claim":"retried/86e5ac40-1ca0-493f-bb14-fdc161318582/1/2027-01-09T02:31:01Z","kind":"Reboot","routine":true,"spec":"2f1b664471f2bd91","timeout":"PT1H","orderedAt":"2027-01-09T02:31:07Z","bootID":"first-boot","finishedAt":"2027-01-09T02:31:10Z","watchedUntil":"2027-01-09T03:31:11Z","neededSince":"2027-01-09T02:31:02Z","before":{"kernel":"kwok-0.8.0","kubelet":"kwok-0.8.0"},"after":{"kernel":"kwok-0.8.0","kubelet":"kwok-0.8.0"},"baseline":{"capacity":{"cpus":32,"memory":274877906944},"conditions":[]},"watch":{"lastBoot":"94b507aa-3249-48ef-9a22-538db7865644"},"result":"FailedLater","failure":{"state":"OnTrial","plan":"retried","at":"2027-01-09T02:32:06Z","cause":"the
        node is not Ready (condition Ready is False)","stops":"AllPlans","spec":"2f1b664471f2bd91","baseline":{"capacity":{"cpus":32,"memory":274877906944},"conditions":[]},"onlyPods":false,"healthySince":"2027-01-09T02:32:33Z","kind":"Health","workDone":true,"bootID":"94b507aa-3249-48ef-9a22-538db7865644","boot":"None"},"lastFailure":{"plan":"retried","orderedAt":"2027-01-09T02:31:07Z","at":"2027-01-09T02:32:06Z","cause":"the
        node is not Ready (condition Ready is False)","before":{"kernel":"kwok-0.8.0","kubelet":"kwok-0.8.0"},"after":{"kernel":"kwok-0.8.0","kubelet":"kwok-0.8.0"}}}'
      drainplan.dev/marks: cluster-autoscaler.kubernetes.io/scale-down-disabled,karpenter.sh/do-not-disrupt
      karpenter.sh/do-not-disrupt: "true"
      kwok.x-k8s.io/node: fake
      node.alpha.kubernetes.io/ttl: "0"
    creationTimestamp: "2027-01-09T02:30:30Z"
    labels:
      beta.kubernetes.io/arch: amd64
      beta.kubernetes.io/os: linux
      kubernetes.io/arch: amd64
      kubernetes.io/hostname: retried
    managedFields:
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            .: {}
            f:kwok.x-k8s.io/node: {}
          f:labels:
            .: {}
            f:kubernetes.io/arch: {}
            f:kubernetes.io/hostname: {}
      manager: kubectl-create
      operation: Update
      time: "2027-01-09T02:30:30Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:nodeInfo:
            f:bootID: {}
      manager: kubectl-patch
      operation: Update
      subresource: status
      time: "2027-01-09T02:31:10Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:addresses:
            .: {}
            k:{"type":"Hostname"}:
              .: {}
              f:address: {}
              f:type: {}
          f:conditions:
            .: {}
            k:{"type":"DiskPressure"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"MemoryPressure"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"NetworkUnavailable"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"PIDPressure"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"Ready"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
          f:daemonEndpoints:
            f:kubeletEndpoint:
              f:Port: {}
          f:nodeInfo:
            f:architecture: {}
            f:containerRuntimeVersion: {}
            f:kernelVersion: {}
            f:kubeletVersion: {}
            f:machineID: {}
            f:operatingSystem: {}
            f:osImage: {}
            f:systemUUID: {}
          f:phase: {}
      manager: kwok-controller
      operation: Update
      subresource: status
      time: "2027-01-09T02:32:06Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            f:node.alpha.kubernetes.io/ttl: {}
          f:labels:
            f:beta.kubernetes.io/arch: {}
            f:beta.kubernetes.io/os: {}
      manager: kube-controller-manager
      operation: Update
      time: "2027-01-09T02:32:11Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            f:cluster-autoscaler.kubernetes.io/scale-down-disabled: {}
            f:drainplan.dev/last-result: {}
            f:drainplan.dev/maintenance: {}
            f:drainplan.dev/marks: {}
            f:karpenter.sh/do-not-disrupt: {}
      manager: drainplan
      operation: Update
      time: "2027-01-09T02:32:33Z"
    name: retried
    resourceVersion: "2566"
    uid: 0388ddee-799f-4d50-9958-276502c367ba
  spec: {}
  status:
    addresses:
    - address: localhost
      type: Hostname
    allocatable:
      cpu: "32"
      memory: 256Gi
      pods: "110"
    capacity:
      cpu: "32"
      memory: 256Gi
      pods: "110"
    conditions:
    - lastHeartbeatTime: "2027-01-09T02:32:06Z"
      lastTransitionTime: "2027-01-09T02:32:06Z"
      message: kubelet is posting ready status
      reason: KubeletReady
      status: "True"
      type: Ready
    - lastHeartbeatTime: "2027-01-09T02:32:06Z"
      lastTransitionTime: "2027-01-09T02:32:06Z"
      message: kubelet has sufficient memory available
      reason: KubeletHasSufficientMemory
      status: "False"
      type: MemoryPressure
    - lastHeartbeatTime: "2027-01-09T02:32:06Z"
      lastTransitionTime: "2027-01-09T02:32:06Z"
      message: kubelet has no disk pressure
      reason: KubeletHasNoDiskPressure
      status: "False"
      type: DiskPressure
    - lastHeartbeatTime: "2027-01-09T02:32:06Z"
      lastTransitionTime: "2027-01-09T02:32:06Z"
      message: kubelet has sufficient PID available
      reason: KubeletHasSufficientPID
      status: "False"
      type: PIDPressure
    - lastHeartbeatTime: "2027-01-09T02:32:06Z"
      lastTransitionTime: "2027-01-09T02:32:06Z"
      message: RouteController created a route
      reason: RouteCreated
      status: "False"
      type: NetworkUnavailable
    daemonEndpoints:
      kubeletEndpoint:
        Port: 29434
    nodeInfo:
      architecture: amd64
      bootID: 94b507aa-3249-48ef-9a22-538db7865644
      containerRuntimeVersion: kwok-0.8.0
      kernelVersion: kwok-0.8.0
      kubeProxyVersion: ""
      kubeletVersion: kwok-0.8.0
      machineID: 0388ddee-799f-4d50-9958-276502c367ba
      operatingSystem: linux
      osImage: simulated
      systemUUID: 0388ddee-799f-4d50-9958-276502c367ba
    phase: Running
- apiVersion: v1
  kind: Node
  metadata:
    annotations:
      drainplan.dev/plan: scratch/3cce27e9-cca9-43ea-9dfc-4c3839471b7f/1/2027-01-09T02:33:36Z
      drainplan.dev/replacement-required-since: "2027-01-09T02:33:32Z"
      kwok.x-k8s.io/node: fake
      node.alpha.kubernetes.io/ttl: "0"
    creationTimestamp: "2027-01-09T02:30:37Z"
    labels:
      beta.kubernetes.io/arch: amd64
      beta.kubernetes.io/os: linux
      cache: "true"
      drainplan.dev/replacement-required: "true"
      karpenter.sh/nodepool: scratch
      kubernetes.io/arch: amd64
      kubernetes.io/hostname: scratch
    managedFields:
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            .: {}
            f:kwok.x-k8s.io/node: {}
          f:labels:
            .: {}
            f:cache: {}
            f:karpenter.sh/nodepool: {}
            f:kubernetes.io/arch: {}
            f:kubernetes.io/hostname: {}
      manager: kubectl-create
      operation: Update
      time: "2027-01-09T02:30:37Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:addresses:
            .: {}
            k:{"type":"Hostname"}:
              .: {}
              f:address: {}
              f:type: {}
          f:conditions:
            .: {}
            k:{"type":"DiskPressure"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"MemoryPressure"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"NetworkUnavailable"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"PIDPressure"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"Ready"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
          f:daemonEndpoints:
            f:kubeletEndpoint:
              f:Port: {}
          f:nodeInfo:
            f:architecture: {}
            f:containerRuntimeVersion: {}
            f:kernelVersion: {}
            f:kubeletVersion: {}
            f:machineID: {}
            f:operatingSystem: {}
            f:osImage: {}
            f:systemUUID: {}
          f:phase: {}
      manager: kwok-controller
      operation: Update
      subresource: status
      time: "2027-01-09T02:30:38Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:nodeInfo:
            f:bootID: {}
      manager: kubectl-patch
      operation: Update
      subresource: status
      time: "2027-01-09T02:30:56Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            f:drainplan.dev/plan: {}
            f:drainplan.dev/replacement-required-since: {}
          f:labels:
            f:drainplan.dev/replacement-required: {}
        f:spec:
          f:unschedulable: {}
      manager: drainplan
      operation: Update
      time: "2027-01-09T02:33:37Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            f:node.alpha.kubernetes.io/ttl: {}
          f:labels:
            f:beta.kubernetes.io/arch: {}
            f:beta.kubernetes.io/os: {}
        f:spec:
          f:taints: {}
      manager: kube-controller-manager
      operation: Update
      time: "2027-01-09T02:33:37Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:conditions:
            k:{"type":"DrainInProgress"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"MaintenancePlanned"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
      manager: drainplan
      operation: Update
      subresource: status
      time: "2027-01-09T02:33:38Z"
    name: scratch
    resourceVersion: "3473"
    uid: 2986d9eb-9025-4c13-9fcd-216f08839d33
  spec:
    taints:
    - effect: NoSchedule
      key: node.kubernetes.io/unschedulable
      timeAdded: "2027-01-09T02:33:37Z"
    unschedulable: true
  status:
    addresses:
    - address: localhost
      type: Hostname
    allocatable:
      cpu: "32"
      memory: 256Gi
      pods: "110"
    capacity:
      cpu: "32"
      memory: 256Gi
      pods: "110"
    conditions:
    - lastHeartbeatTime: "2027-01-09T02:33:38Z"
      lastTransitionTime: "2027-01-09T02:33:38Z"
      message: DrainPlan scratch is draining this node
      reason: DrainPlan
      status: "True"
      type: DrainInProgress
    - lastHeartbeatTime: "2027-01-09T02:33:38Z"
      lastTransitionTime: "2027-01-09T02:33:38Z"
      message: DrainPlan scratch will drain this node for maintenance
      reason: DrainPlan
      status: "True"
      type: MaintenancePlanned
    - lastHeartbeatTime: "2027-01-09T02:30:38Z"
      lastTransitionTime: "2027-01-09T02:30:38Z"
      message: kubelet is posting ready status
      reason: KubeletReady
      status: "True"
      type: Ready
    - lastHeartbeatTime: "2027-01-09T02:30:38Z"
      lastTransitionTime: "2027-01-09T02:30:38Z"
      message: kubelet has sufficient memory available
      reason: KubeletHasSufficientMemory
      status: "False"
      type: MemoryPressure
    - lastHeartbeatTime: "2027-01-09T02:30:38Z"
      lastTransitionTime: "2027-01-09T02:30:38Z"
      message: kubelet has no disk pressure
      reason: KubeletHasNoDiskPressure
      status: "False"
      type: DiskPressure
    - lastHeartbeatTime: "2027-01-09T02:30:38Z"
      lastTransitionTime: "2027-01-09T02:30:38Z"
      message: kubelet has sufficient PID available
      reason: KubeletHasSufficientPID
      status: "False"
      type: PIDPressure
    - lastHeartbeatTime: "2027-01-09T02:30:38Z"
      lastTransitionTime: "2027-01-09T02:30:38Z"
      message: RouteController created a route
      reason: RouteCreated
      status: "False"
      type: NetworkUnavailable
    daemonEndpoints:
      kubeletEndpoint:
        Port: 29434
    nodeInfo:
      architecture: amd64
      bootID: first-boot
      containerRuntimeVersion: kwok-0.8.0
      kernelVersion: kwok-0.8.0
      kubeProxyVersion: ""
      kubeletVersion: kwok-0.8.0
      machineID: 2986d9eb-9025-4c13-9fcd-216f08839d33
      operatingSystem: linux
      osImage: simulated
      systemUUID: 2986d9eb-9025-4c13-9fcd-216f08839d33
    phase: Running
- apiVersion: v1
  kind: Node
  metadata:
    annotations:
      drainplan.dev/held-by: scratch
      drainplan.dev/replacement-required-since: "2027-01-09T02:33:33Z"
      karpenter.sh/do-not-disrupt: "true"
      kwok.x-k8s.io/node: fake
      node.alpha.kubernetes.io/ttl: "0"
    creationTimestamp: "2027-01-09T02:30:38Z"
    labels:
      beta.kubernetes.io/arch: amd64
      beta.kubernetes.io/os: linux
      cache: "true"
      drainplan.dev/replacement-required: "true"
      karpenter.sh/nodepool: scratch
      kubernetes.io/arch: amd64
      kubernetes.io/hostname: scratch-2
    managedFields:
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            f:node.alpha.kubernetes.io/ttl: {}
          f:labels:
            f:beta.kubernetes.io/arch: {}
            f:beta.kubernetes.io/os: {}
      manager: kube-controller-manager
      operation: Update
      time: "2027-01-09T02:30:38Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            .: {}
            f:kwok.x-k8s.io/node: {}
          f:labels:
            .: {}
            f:cache: {}
            f:karpenter.sh/nodepool: {}
            f:kubernetes.io/arch: {}
            f:kubernetes.io/hostname: {}
      manager: kubectl-create
      operation: Update
      time: "2027-01-09T02:30:38Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:addresses:
            .: {}
            k:{"type":"Hostname"}:
              .: {}
              f:address: {}
              f:type: {}
          f:conditions:
            .: {}
            k:{"type":"DiskPressure"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"MemoryPressure"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"NetworkUnavailable"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"PIDPressure"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"Ready"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
          f:daemonEndpoints:
            f:kubeletEndpoint:
              f:Port: {}
          f:nodeInfo:
            f:architecture: {}
            f:containerRuntimeVersion: {}
            f:kernelVersion: {}
            f:kubeletVersion: {}
            f:machineID: {}
            f:operatingSystem: {}
            f:osImage: {}
            f:systemUUID: {}
          f:phase: {}
      manager: kwok-controller
      operation: Update
      subresource: status
      time: "2027-01-09T02:30:38Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:nodeInfo:
            f:bootID: {}
      manager: kubectl-patch
      operation: Update
      subresource: status
      time: "2027-01-09T02:30:56Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            f:drainplan.dev/held-by: {}
            f:drainplan.dev/replacement-required-since: {}
            f:karpenter.sh/do-not-disrupt: {}
          f:labels:
            f:drainplan.dev/replacement-required: {}
      manager: drainplan
      operation: Update
      time: "2027-01-09T02:33:35Z"
    name: scratch-2
    resourceVersion: "3348"
    uid: aa53a572-90b6-409d-a428-232eaaac99e8
  spec: {}
  status:
    addresses:
    - address: localhost
      type: Hostname
    allocatable:
      cpu: "32"
      memory: 256Gi
      pods: "110"
    capacity:
      cpu: "32"
      memory: 256Gi
      pods: "110"
    conditions:
    - lastHeartbeatTime: "2027-01-09T02:30:38Z"
      lastTransitionTime: "2027-01-09T02:30:38Z"
      message: kubelet is posting ready status
      reason: KubeletReady
      status: "True"
      type: Ready
    - lastHeartbeatTime: "2027-01-09T02:30:38Z"
      lastTransitionTime: "2027-01-09T02:30:38Z"
      message: kubelet has sufficient memory available
      reason: KubeletHasSufficientMemory
      status: "False"
      type: MemoryPressure
    - lastHeartbeatTime: "2027-01-09T02:30:38Z"
      lastTransitionTime: "2027-01-09T02:30:38Z"
      message: kubelet has no disk pressure
      reason: KubeletHasNoDiskPressure
      status: "False"
      type: DiskPressure
    - lastHeartbeatTime: "2027-01-09T02:30:38Z"
      lastTransitionTime: "2027-01-09T02:30:38Z"
      message: kubelet has sufficient PID available
      reason: KubeletHasSufficientPID
      status: "False"
      type: PIDPressure
    - lastHeartbeatTime: "2027-01-09T02:30:38Z"
      lastTransitionTime: "2027-01-09T02:30:38Z"
      message: RouteController created a route
      reason: RouteCreated
      status: "False"
      type: NetworkUnavailable
    daemonEndpoints:
      kubeletEndpoint:
        Port: 29434
    nodeInfo:
      architecture: amd64
      bootID: first-boot
      containerRuntimeVersion: kwok-0.8.0
      kernelVersion: kwok-0.8.0
      kubeProxyVersion: ""
      kubeletVersion: kwok-0.8.0
      machineID: aa53a572-90b6-409d-a428-232eaaac99e8
      operatingSystem: linux
      osImage: simulated
      systemUUID: aa53a572-90b6-409d-a428-232eaaac99e8
    phase: Running
- apiVersion: v1
  kind: Node
  metadata:
    annotations:
      cluster-autoscaler.kubernetes.io/scale-down-disabled: "true"
      drainplan.dev/last-result: '{"silent":{"result":"Done","at":"2027-01-09T02:31:09Z","back":"2027-01-09T02:31:09Z","version":"kwok-0.8.0"}}'
      drainplan.dev/maintenance: '{"version":"2","state":"Unhealthy","plan":"silent","claim":"silent/8afa4b0f-8a90-4766-95d0-36c1b99e4b8f/1/2027-01-09T02:31:01Z","kind":"Reboot","routine":true,"spec":"7ecc5ecf45f2bb79","timeout":"PT1H","orderedAt":"2027-01-09T02:31:07Z","bootID":"first-boot","finishedAt":"2027-01-09T02:31:09Z","watchedUntil":"2027-01-09T03:31:11Z","neededSince":"2027-01-09T02:31:02Z","before":{"kernel":"kwok-0.8.0","kubelet":"kwok-0.8.0"},"after":{"kernel":"kwok-0.8.0","kubelet":"kwok-0.8.0"},"baseline":{"capacity":{"cpus":32,"memory":274877906944},"conditions":[]},"watch":{"unhealthySince":"2027-01-09T02:33:45Z","lastBoot":"313bbd21-305c-45d4-af98-145341b05440","silent":true},"result":"Succeeded"}'
      drainplan.dev/marks: cluster-autoscaler.kubernetes.io/scale-down-disabled,karpenter.sh/do-not-disrupt
      karpenter.sh/do-not-disrupt: "true"
      kwok.x-k8s.io/node: fake
      node.alpha.kubernetes.io/ttl: "0"
      sim.drainplan.dev/kubelet: dead
    creationTimestamp: "2027-01-09T02:30:43Z"
    labels:
      beta.kubernetes.io/arch: amd64
      beta.kubernetes.io/os: linux
      kubernetes.io/arch: amd64
      kubernetes.io/hostname: silent
      sim.drainplan.dev/kubelet: dead
    managedFields:
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            .: {}
            f:kwok.x-k8s.io/node: {}
          f:labels:
            .: {}
            f:kubernetes.io/arch: {}
            f:kubernetes.io/hostname: {}
      manager: kubectl-create
      operation: Update
      time: "2027-01-09T02:30:43Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:nodeInfo:
            f:bootID: {}
      manager: kubectl-patch
      operation: Update
      subresource: status
      time: "2027-01-09T02:31:09Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            f:cluster-autoscaler.kubernetes.io/scale-down-disabled: {}
            f:drainplan.dev/last-result: {}
            f:drainplan.dev/maintenance: {}
            f:drainplan.dev/marks: {}
            f:karpenter.sh/do-not-disrupt: {}
      manager: drainplan
      operation: Update
      time: "2027-01-09T02:33:45Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            f:sim.drainplan.dev/kubelet: {}
      manager: kubectl-annotate
      operation: Update
      time: "2027-01-09T02:33:45Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:labels:
            f:sim.drainplan.dev/kubelet: {}
      manager: kwok-controller
      operation: Update
      time: "2027-01-09T02:33:45Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:addresses:
            .: {}
            k:{"type":"Hostname"}:
              .: {}
              f:address: {}
              f:type: {}
          f:conditions:
            .: {}
            k:{"type":"DiskPressure"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"MemoryPressure"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"NetworkUnavailable"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"PIDPressure"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"Ready"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
          f:daemonEndpoints:
            f:kubeletEndpoint:
              f:Port: {}
          f:nodeInfo:
            f:architecture: {}
            f:containerRuntimeVersion: {}
            f:kernelVersion: {}
            f:kubeletVersion: {}
            f:machineID: {}
            f:operatingSystem: {}
            f:osImage: {}
            f:systemUUID: {}
          f:phase: {}
      manager: kwok-controller
      operation: Update
      subresource: status
      time: "2027-01-09T02:33:45Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            f:node.alpha.kubernetes.io/ttl: {}
          f:labels:
            f:beta.kubernetes.io/arch: {}
            f:beta.kubernetes.io/os: {}
        f:spec:
          f:taints: {}
      manager: kube-controller-manager
      operation: Update
      time: "2027-01-09T02:33:46Z"
    name: silent
    resourceVersion: "3615"
    uid: 86a36e15-4610-4b42-9a25-0a96ad8159a9
  spec:
    taints:
    - effect: NoSchedule
      key: node.kubernetes.io/unreachable
      timeAdded: "2027-01-09T02:33:45Z"
    - effect: NoExecute
      key: node.kubernetes.io/unreachable
      timeAdded: "2027-01-09T02:33:46Z"
  status:
    addresses:
    - address: localhost
      type: Hostname
    allocatable:
      cpu: "32"
      memory: 256Gi
      pods: "110"
    capacity:
      cpu: "32"
      memory: 256Gi
      pods: "110"
    conditions:
    - lastHeartbeatTime: "2027-01-09T02:30:43Z"
      lastTransitionTime: "2027-01-09T02:33:45Z"
      message: Kubelet stopped posting node status.
      reason: NodeStatusUnknown
      status: Unknown
      type: Ready
    - lastHeartbeatTime: "2027-01-09T02:30:43Z"
      lastTransitionTime: "2027-01-09T02:33:45Z"
      message: Kubelet stopped posting node status.
      reason: NodeStatusUnknown
      status: Unknown
      type: MemoryPressure
    - lastHeartbeatTime: "2027-01-09T02:30:43Z"
      lastTransitionTime: "2027-01-09T02:33:45Z"
      message: Kubelet stopped posting node status.
      reason: NodeStatusUnknown
      status: Unknown
      type: DiskPressure
    - lastHeartbeatTime: "2027-01-09T02:30:43Z"
      lastTransitionTime: "2027-01-09T02:33:45Z"
      message: Kubelet stopped posting node status.
      reason: NodeStatusUnknown
      status: Unknown
      type: PIDPressure
    - lastHeartbeatTime: "2027-01-09T02:30:43Z"
      lastTransitionTime: "2027-01-09T02:30:43Z"
      message: RouteController created a route
      reason: RouteCreated
      status: "False"
      type: NetworkUnavailable
    daemonEndpoints:
      kubeletEndpoint:
        Port: 29434
    nodeInfo:
      architecture: amd64
      bootID: 313bbd21-305c-45d4-af98-145341b05440
      containerRuntimeVersion: kwok-0.8.0
      kernelVersion: kwok-0.8.0
      kubeProxyVersion: ""
      kubeletVersion: kwok-0.8.0
      machineID: 86a36e15-4610-4b42-9a25-0a96ad8159a9
      operatingSystem: linux
      osImage: simulated
      systemUUID: 86a36e15-4610-4b42-9a25-0a96ad8159a9
    phase: Running
- apiVersion: v1
  kind: Node
  metadata:
    annotations:
      cluster-autoscaler.kubernetes.io/scale-down-disabled: "true"
      drainplan.dev/maintenance: '{"version":"2","state":"Requested","begun":true,"plan":"smaller","claim":"smaller/980c885d-638e-45e6-8286-b0c462a4fc75/1/2027-01-09T02:33:00Z","kind":"Reboot","routine":true,"spec":"92a6a86c8cf9411b","timeout":"PT1H","orderedAt":"2027-01-09T02:33:01Z","bootID":"first-boot","before":{"kernel":"kwok-0.8.0","kubelet":"kwok-0.8.0"},"baseline":{"capacity":{"cpus":32,"memory":274877906944},"conditions":[],"taints":[]}}'
      drainplan.dev/marks: cluster-autoscaler.kubernetes.io/scale-down-disabled,karpenter.sh/do-not-disrupt,remediation.medik8s.io/exclude-from-remediation
      drainplan.dev/order: '{"claim":"smaller/980c885d-638e-45e6-8286-b0c462a4fc75/1/2027-01-09T02:33:00Z","kind":"Reboot","bootID":"first-boot","kubeletVersion":"kwok-0.8.0","deadline":"2027-01-09T03:33:01Z"}'
      drainplan.dev/plan: smaller/980c885d-638e-45e6-8286-b0c462a4fc75/1/2027-01-09T02:33:00Z
      karpenter.sh/do-not-disrupt: "true"
      kwok.x-k8s.io/node: fake
      node.alpha.kubernetes.io/ttl: "0"
    creationTimestamp: "2027-01-09T02:30:34Z"
    labels:
      beta.kubernetes.io/arch: amd64
      beta.kubernetes.io/os: linux
      drainplan.dev/state: drained
      kubernetes.io/arch: amd64
      kubernetes.io/hostname: smaller
      remediation.medik8s.io/exclude-from-remediation: "true"
    managedFields:
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            .: {}
            f:kwok.x-k8s.io/node: {}
          f:labels:
            .: {}
            f:kubernetes.io/arch: {}
            f:kubernetes.io/hostname: {}
      manager: kubectl-create
      operation: Update
      time: "2027-01-09T02:30:34Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:addresses:
            .: {}
            k:{"type":"Hostname"}:
              .: {}
              f:address: {}
              f:type: {}
          f:conditions:
            .: {}
            k:{"type":"DiskPressure"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"MemoryPressure"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"NetworkUnavailable"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"PIDPressure"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"Ready"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
          f:daemonEndpoints:
            f:kubeletEndpoint:
              f:Port: {}
          f:nodeInfo:
            f:architecture: {}
            f:containerRuntimeVersion: {}
            f:kernelVersion: {}
            f:kubeletVersion: {}
            f:machineID: {}
            f:operatingSystem: {}
            f:osImage: {}
            f:systemUUID: {}
          f:phase: {}
      manager: kwok-controller
      operation: Update
      subresource: status
      time: "2027-01-09T02:30:34Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            f:node.alpha.kubernetes.io/ttl: {}
          f:labels:
            f:beta.kubernetes.io/arch: {}
            f:beta.kubernetes.io/os: {}
        f:spec:
          f:taints: {}
      manager: kube-controller-manager
      operation: Update
      time: "2027-01-09T02:33:01Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            f:cluster-autoscaler.kubernetes.io/scale-down-disabled: {}
            f:drainplan.dev/maintenance: {}
            f:drainplan.dev/marks: {}
            f:drainplan.dev/order: {}
            f:drainplan.dev/plan: {}
            f:karpenter.sh/do-not-disrupt: {}
          f:labels:
            f:drainplan.dev/state: {}
            f:remediation.medik8s.io/exclude-from-remediation: {}
        f:spec:
          f:unschedulable: {}
      manager: drainplan
      operation: Update
      time: "2027-01-09T02:33:04Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:conditions:
            k:{"type":"Drained"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"MaintenanceInProgress"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
      manager: drainplan
      operation: Update
      subresource: status
      time: "2027-01-09T02:33:04Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:capacity:
            f:cpu: {}
          f:nodeInfo:
            f:bootID: {}
      manager: kubectl-patch
      operation: Update
      subresource: status
      time: "2027-01-09T02:33:04Z"
    name: smaller
    resourceVersion: "2977"
    uid: a6e0c02a-c23d-497c-ad7d-2b2af33305a7
  spec:
    taints:
    - effect: NoSchedule
      key: node.kubernetes.io/unschedulable
      timeAdded: "2027-01-09T02:33:01Z"
    unschedulable: true
  status:
    addresses:
    - address: localhost
      type: Hostname
    allocatable:
      cpu: "32"
      memory: 256Gi
      pods: "110"
    capacity:
      cpu: "16"
      memory: 256Gi
      pods: "110"
    conditions:
    - lastHeartbeatTime: "2027-01-09T02:33:04Z"
      lastTransitionTime: "2027-01-09T02:33:04Z"
      message: DrainPlan smaller has drained this node
      reason: DrainPlan
      status: "True"
      type: Drained
    - lastHeartbeatTime: "2027-01-09T02:33:04Z"
      lastTransitionTime: "2027-01-09T02:33:04Z"
      message: DrainPlan smaller waits for the maintenance of this node
      reason: DrainPlan
      status: "True"
      type: MaintenanceInProgress
    - lastHeartbeatTime: "2027-01-09T02:30:34Z"
      lastTransitionTime: "2027-01-09T02:30:34Z"
      message: kubelet is posting ready status
      reason: KubeletReady
      status: "True"
      type: Ready
    - lastHeartbeatTime: "2027-01-09T02:30:34Z"
      lastTransitionTime: "2027-01-09T02:30:34Z"
      message: kubelet has sufficient memory available
      reason: KubeletHasSufficientMemory
      status: "False"
      type: MemoryPressure
    - lastHeartbeatTime: "2027-01-09T02:30:34Z"
      lastTransitionTime: "2027-01-09T02:30:34Z"
      message: kubelet has no disk pressure
      reason: KubeletHasNoDiskPressure
      status: "False"
      type: DiskPressure
    - lastHeartbeatTime: "2027-01-09T02:30:34Z"
      lastTransitionTime: "2027-01-09T02:30:34Z"
      message: kubelet has sufficient PID available
      reason: KubeletHasSufficientPID
      status: "False"
      type: PIDPressure
    - lastHeartbeatTime: "2027-01-09T02:30:34Z"
      lastTransitionTime: "2027-01-09T02:30:34Z"
      message: RouteController created a route
      reason: RouteCreated
      status: "False"
      type: NetworkUnavailable
    daemonEndpoints:
      kubeletEndpoint:
        Port: 29434
    nodeInfo:
      architecture: amd64
      bootID: second-boot
      containerRuntimeVersion: kwok-0.8.0
      kernelVersion: kwok-0.8.0
      kubeProxyVersion: ""
      kubeletVersion: kwok-0.8.0
      machineID: a6e0c02a-c23d-497c-ad7d-2b2af33305a7
      operatingSystem: linux
      osImage: simulated
      systemUUID: a6e0c02a-c23d-497c-ad7d-2b2af33305a7
    phase: Running
- apiVersion: v1
  kind: Node
  metadata:
    annotations:
      kwok.x-k8s.io/node: fake
      node.alpha.kubernetes.io/ttl: "0"
    creationTimestamp: "2027-01-09T02:30:22Z"
    labels:
      beta.kubernetes.io/arch: amd64
      beta.kubernetes.io/os: linux
      cart: "true"
      kubernetes.io/arch: amd64
      kubernetes.io/hostname: spare
      single: "true"
      web: "true"
    managedFields:
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            .: {}
            f:kwok.x-k8s.io/node: {}
          f:labels:
            .: {}
            f:cart: {}
            f:kubernetes.io/arch: {}
            f:kubernetes.io/hostname: {}
            f:single: {}
            f:web: {}
      manager: kubectl-create
      operation: Update
      time: "2027-01-09T02:30:22Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:addresses:
            .: {}
            k:{"type":"Hostname"}:
              .: {}
              f:address: {}
              f:type: {}
          f:conditions:
            .: {}
            k:{"type":"DiskPressure"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"MemoryPressure"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"NetworkUnavailable"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"PIDPressure"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"Ready"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
          f:daemonEndpoints:
            f:kubeletEndpoint:
              f:Port: {}
          f:nodeInfo:
            f:architecture: {}
            f:containerRuntimeVersion: {}
            f:kernelVersion: {}
            f:kubeletVersion: {}
            f:machineID: {}
            f:operatingSystem: {}
            f:osImage: {}
            f:systemUUID: {}
          f:phase: {}
      manager: kwok-controller
      operation: Update
      subresource: status
      time: "2027-01-09T02:30:22Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            f:node.alpha.kubernetes.io/ttl: {}
          f:labels:
            f:beta.kubernetes.io/arch: {}
            f:beta.kubernetes.io/os: {}
      manager: kube-controller-manager
      operation: Update
      time: "2027-01-09T02:30:23Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:nodeInfo:
            f:bootID: {}
      manager: kubectl-patch
      operation: Update
      subresource: status
      time: "2027-01-09T02:30:57Z"
    name: spare
    resourceVersion: "1104"
    uid: b03720e2-8c4c-4b94-8a4e-7d045c62b65a
  spec: {}
  status:
    addresses:
    - address: localhost
      type: Hostname
    allocatable:
      cpu: "32"
      memory: 256Gi
      pods: "110"
    capacity:
      cpu: "32"
      memory: 256Gi
      pods: "110"
    conditions:
    - lastHeartbeatTime: "2027-01-09T02:30:22Z"
      lastTransitionTime: "2027-01-09T02:30:22Z"
      message: kubelet is posting ready status
      reason: KubeletReady
      status: "True"
      type: Ready
    - lastHeartbeatTime: "2027-01-09T02:30:22Z"
      lastTransitionTime: "2027-01-09T02:30:22Z"
      message: kubelet has sufficient memory available
      reason: KubeletHasSufficientMemory
      status: "False"
      type: MemoryPressure
    - lastHeartbeatTime: "2027-01-09T02:30:22Z"
      lastTransitionTime: "2027-01-09T02:30:22Z"
      message: kubelet has no disk pressure
      reason: KubeletHasNoDiskPressure
      status: "False"
      type: DiskPressure
    - lastHeartbeatTime: "2027-01-09T02:30:22Z"
      lastTransitionTime: "2027-01-09T02:30:22Z"
      message: kubelet has sufficient PID available
      reason: KubeletHasSufficientPID
      status: "False"
      type: PIDPressure
    - lastHeartbeatTime: "2027-01-09T02:30:22Z"
      lastTransitionTime: "2027-01-09T02:30:22Z"
      message: RouteController created a route
      reason: RouteCreated
      status: "False"
      type: NetworkUnavailable
    daemonEndpoints:
      kubeletEndpoint:
        Port: 29434
    nodeInfo:
      architecture: amd64
      bootID: first-boot
      containerRuntimeVersion: kwok-0.8.0
      kernelVersion: kwok-0.8.0
      kubeProxyVersion: ""
      kubeletVersion: kwok-0.8.0
      machineID: b03720e2-8c4c-4b94-8a4e-7d045c62b65a
      operatingSystem: linux
      osImage: simulated
      systemUUID: b03720e2-8c4c-4b94-8a4e-7d045c62b65a
    phase: Running
- apiVersion: v1
  kind: Node
  metadata:
    annotations:
      cluster-autoscaler.kubernetes.io/scale-down-disabled: "true"
      drainplan.dev/cordon-details: '{"since":"2027-01-09T02:31:17Z"}'
      drainplan.dev/last-result: '{"stalled":{"result":"MaintenanceFailed","at":"2027-01-09T02:31:17Z","spec":"f8b2d9c72d78ca3d"}}'
      drainplan.dev/left-cordoned: stalled
      drainplan.dev/maintenance: '{"version":"2","state":"Failed","plan":"stalled","claim":"stalled/60056043-8ca9-4fe7-88bb-f4dafad13f8d/1/2027-01-09T02:31:01Z","kind":"Reboot","routine":true,"spec":"f8b2d9c72d78ca3d","timeout":"PT10S","orderedAt":"2027-01-09T02:31:07Z","bootID":"first-boot","finishedAt":"2027-01-09T02:31:17Z","watchedUntil":"2027-01-09T03:31:17Z","neededSince":"2027-01-09T02:31:02Z","before":{"kernel":"kwok-0.8.0","kubelet":"kwok-0.8.0"},"after":{"kernel":"kwok-0.8.0","kubelet":"kwok-0.8.0"},"baseline":{"capacity":{"cpus":32,"memory":274877906944},"conditions":[],"taints":[]},"watch":{"cordon":"Inherited"},"result":"Failed","failure":{"state":"Failed","plan":"stalled","at":"2027-01-09T02:31:17Z","cause":"the
        machine had not rebooted within timeouts.maintenance","stops":"OwnPlan","spec":"f8b2d9c72d78ca3d","baseline":{"capacity":{"cpus":32,"memory":274877906944},"conditions":[],"taints":[]},"onlyPods":true,"kind":"Health","bootID":"first-boot","boot":"None"},"lastFailure":{"plan":"stalled","orderedAt":"2027-01-09T02:31:07Z","at":"2027-01-09T02:31:17Z","cause":"the
        machine had not rebooted within timeouts.maintenance","before":{"kernel":"kwok-0.8.0","kubelet":"kwok-0.8.0"},"after":{"kernel":"kwok-0.8.0","kubelet":"kwok-0.8.0"}}}'
      drainplan.dev/marks: cluster-autoscaler.kubernetes.io/scale-down-disabled,karpenter.sh/do-not-disrupt
      karpenter.sh/do-not-disrupt: "true"
      kwok.x-k8s.io/node: fake
      node.alpha.kubernetes.io/ttl: "0"
    creationTimestamp: "2027-01-09T02:30:27Z"
    labels:
      beta.kubernetes.io/arch: amd64
      beta.kubernetes.io/os: linux
      drainplan.dev/reboot-required: "true"
      kubernetes.io/arch: amd64
      kubernetes.io/hostname: stalled
    managedFields:
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            .: {}
            f:kwok.x-k8s.io/node: {}
          f:labels:
            .: {}
            f:kubernetes.io/arch: {}
            f:kubernetes.io/hostname: {}
      manager: kubectl-create
      operation: Update
      time: "2027-01-09T02:30:27Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:addresses:
            .: {}
            k:{"type":"Hostname"}:
              .: {}
              f:address: {}
              f:type: {}
          f:conditions:
            .: {}
            k:{"type":"DiskPressure"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"MemoryPressure"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"NetworkUnavailable"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"PIDPressure"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"Ready"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
          f:daemonEndpoints:
            f:kubeletEndpoint:
              f:Port: {}
          f:nodeInfo:
            f:architecture: {}
            f:containerRuntimeVersion: {}
            f:kernelVersion: {}
            f:kubeletVersion: {}
            f:machineID: {}
            f:operatingSystem: {}
            f:osImage: {}
            f:systemUUID: {}
          f:phase: {}
      manager: kwok-controller
      operation: Update
      subresource: status
      time: "2027-01-09T02:30:27Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:labels:
            f:drainplan.dev/reboot-required: {}
      manager: kubectl-label
      operation: Update
      time: "2027-01-09T02:30:28Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:nodeInfo:
            f:bootID: {}
      manager: kubectl-patch
      operation: Update
      subresource: status
      time: "2027-01-09T02:30:57Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            f:node.alpha.kubernetes.io/ttl: {}
          f:labels:
            f:beta.kubernetes.io/arch: {}
            f:beta.kubernetes.io/os: {}
        f:spec:
          f:taints: {}
      manager: kube-controller-manager
      operation: Update
      time: "2027-01-09T02:31:06Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:conditions:
            k:{"type":"Drained"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
      manager: drainplan
      operation: Update
      subresource: status
      time: "2027-01-09T02:31:08Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            f:cluster-autoscaler.kubernetes.io/scale-down-disabled: {}
            f:drainplan.dev/cordon-details: {}
            f:drainplan.dev/last-result: {}
            f:drainplan.dev/left-cordoned: {}
            f:drainplan.dev/maintenance: {}
            f:drainplan.dev/marks: {}
            f:karpenter.sh/do-not-disrupt: {}
        f:spec:
          f:unschedulable: {}
      manager: drainplan
      operation: Update
      time: "2027-01-09T02:31:17Z"
    name: stalled
    resourceVersion: "1855"
    uid: 69fd995f-c831-41d5-8b99-2f7f829ee8f1
  spec:
    taints:
    - effect: NoSchedule
      key: node.kubernetes.io/unschedulable
      timeAdded: "2027-01-09T02:31:06Z"
    unschedulable: true
  status:
    addresses:
    - address: localhost
      type: Hostname
    allocatable:
      cpu: "32"
      memory: 256Gi
      pods: "110"
    capacity:
      cpu: "32"
      memory: 256Gi
      pods: "110"
    conditions:
    - lastHeartbeatTime: "2027-01-09T02:31:08Z"
      lastTransitionTime: "2027-01-09T02:31:08Z"
      message: DrainPlan stalled has drained this node
      reason: DrainPlan
      status: "True"
      type: Drained
    - lastHeartbeatTime: "2027-01-09T02:30:27Z"
      lastTransitionTime: "2027-01-09T02:30:27Z"
      message: kubelet is posting ready status
      reason: KubeletReady
      status: "True"
      type: Ready
    - lastHeartbeatTime: "2027-01-09T02:30:27Z"
      lastTransitionTime: "2027-01-09T02:30:27Z"
      message: kubelet has sufficient memory available
      reason: KubeletHasSufficientMemory
      status: "False"
      type: MemoryPressure
    - lastHeartbeatTime: "2027-01-09T02:30:27Z"
      lastTransitionTime: "2027-01-09T02:30:27Z"
      message: kubelet has no disk pressure
      reason: KubeletHasNoDiskPressure
      status: "False"
      type: DiskPressure
    - lastHeartbeatTime: "2027-01-09T02:30:27Z"
      lastTransitionTime: "2027-01-09T02:30:27Z"
      message: kubelet has sufficient PID available
      reason: KubeletHasSufficientPID
      status: "False"
      type: PIDPressure
    - lastHeartbeatTime: "2027-01-09T02:30:27Z"
      lastTransitionTime: "2027-01-09T02:30:27Z"
      message: RouteController created a route
      reason: RouteCreated
      status: "False"
      type: NetworkUnavailable
    daemonEndpoints:
      kubeletEndpoint:
        Port: 29434
    nodeInfo:
      architecture: amd64
      bootID: first-boot
      containerRuntimeVersion: kwok-0.8.0
      kernelVersion: kwok-0.8.0
      kubeProxyVersion: ""
      kubeletVersion: kwok-0.8.0
      machineID: 69fd995f-c831-41d5-8b99-2f7f829ee8f1
      operatingSystem: linux
      osImage: simulated
      systemUUID: 69fd995f-c831-41d5-8b99-2f7f829ee8f1
    phase: Running
- apiVersion: v1
  kind: Node
  metadata:
    annotations:
      drainplan.dev/plan: surge/d73abab9-b7f4-4f22-a90e-95b1dbb894af/1/2027-01-09T02:34:11Z
      kwok.x-k8s.io/node: fake
      node.alpha.kubernetes.io/ttl: "0"
    creationTimestamp: "2027-01-09T02:30:19Z"
    labels:
      beta.kubernetes.io/arch: amd64
      beta.kubernetes.io/os: linux
      kubernetes.io/arch: amd64
      kubernetes.io/hostname: surge
      single: "true"
    managedFields:
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            .: {}
            f:kwok.x-k8s.io/node: {}
          f:labels:
            .: {}
            f:kubernetes.io/arch: {}
            f:kubernetes.io/hostname: {}
            f:single: {}
      manager: kubectl-create
      operation: Update
      time: "2027-01-09T02:30:19Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:addresses:
            .: {}
            k:{"type":"Hostname"}:
              .: {}
              f:address: {}
              f:type: {}
          f:conditions:
            .: {}
            k:{"type":"DiskPressure"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"MemoryPressure"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"NetworkUnavailable"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"PIDPressure"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"Ready"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
          f:daemonEndpoints:
            f:kubeletEndpoint:
              f:Port: {}
          f:nodeInfo:
            f:architecture: {}
            f:containerRuntimeVersion: {}
            f:kernelVersion: {}
            f:kubeletVersion: {}
            f:machineID: {}
            f:operatingSystem: {}
            f:osImage: {}
            f:systemUUID: {}
          f:phase: {}
      manager: kwok-controller
      operation: Update
      subresource: status
      time: "2027-01-09T02:30:19Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:nodeInfo:
            f:bootID: {}
      manager: kubectl-patch
      operation: Update
      subresource: status
      time: "2027-01-09T02:30:57Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            f:drainplan.dev/plan: {}
        f:spec:
          f:unschedulable: {}
      manager: drainplan
      operation: Update
      time: "2027-01-09T02:34:12Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:conditions:
            k:{"type":"DrainInProgress"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
      manager: drainplan
      operation: Update
      subresource: status
      time: "2027-01-09T02:34:12Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            f:node.alpha.kubernetes.io/ttl: {}
          f:labels:
            f:beta.kubernetes.io/arch: {}
            f:beta.kubernetes.io/os: {}
        f:spec:
          f:taints: {}
      manager: kube-controller-manager
      operation: Update
      time: "2027-01-09T02:34:12Z"
    name: surge
    resourceVersion: "4097"
    uid: 0b32484e-3703-4d8f-b719-0f12df8f7adb
  spec:
    taints:
    - effect: NoSchedule
      key: node.kubernetes.io/unschedulable
      timeAdded: "2027-01-09T02:34:12Z"
    unschedulable: true
  status:
    addresses:
    - address: localhost
      type: Hostname
    allocatable:
      cpu: "32"
      memory: 256Gi
      pods: "110"
    capacity:
      cpu: "32"
      memory: 256Gi
      pods: "110"
    conditions:
    - lastHeartbeatTime: "2027-01-09T02:34:12Z"
      lastTransitionTime: "2027-01-09T02:34:12Z"
      message: DrainPlan surge is draining this node
      reason: DrainPlan
      status: "True"
      type: DrainInProgress
    - lastHeartbeatTime: "2027-01-09T02:30:19Z"
      lastTransitionTime: "2027-01-09T02:30:19Z"
      message: kubelet is posting ready status
      reason: KubeletReady
      status: "True"
      type: Ready
    - lastHeartbeatTime: "2027-01-09T02:30:19Z"
      lastTransitionTime: "2027-01-09T02:30:19Z"
      message: kubelet has sufficient memory available
      reason: KubeletHasSufficientMemory
      status: "False"
      type: MemoryPressure
    - lastHeartbeatTime: "2027-01-09T02:30:19Z"
      lastTransitionTime: "2027-01-09T02:30:19Z"
      message: kubelet has no disk pressure
      reason: KubeletHasNoDiskPressure
      status: "False"
      type: DiskPressure
    - lastHeartbeatTime: "2027-01-09T02:30:19Z"
      lastTransitionTime: "2027-01-09T02:30:19Z"
      message: kubelet has sufficient PID available
      reason: KubeletHasSufficientPID
      status: "False"
      type: PIDPressure
    - lastHeartbeatTime: "2027-01-09T02:30:19Z"
      lastTransitionTime: "2027-01-09T02:30:19Z"
      message: RouteController created a route
      reason: RouteCreated
      status: "False"
      type: NetworkUnavailable
    daemonEndpoints:
      kubeletEndpoint:
        Port: 29434
    nodeInfo:
      architecture: amd64
      bootID: first-boot
      containerRuntimeVersion: kwok-0.8.0
      kernelVersion: kwok-0.8.0
      kubeProxyVersion: ""
      kubeletVersion: kwok-0.8.0
      machineID: 0b32484e-3703-4d8f-b719-0f12df8f7adb
      operatingSystem: linux
      osImage: simulated
      systemUUID: 0b32484e-3703-4d8f-b719-0f12df8f7adb
    phase: Running
- apiVersion: v1
  kind: Node
  metadata:
    annotations:
      cluster-autoscaler.kubernetes.io/scale-down-disabled: "true"
      drainplan.dev/cordon-details: '{"since":"2027-01-09T02:32:52Z"}'
      drainplan.dev/last-result: '{"undone":{"result":"MaintenanceFailed","at":"2027-01-09T02:32:52Z","spec":"92fd744e0c2dc7ff"}}'
      drainplan.dev/left-cordoned: undone
      drainplan.dev/maintenance: '{"version":"2","state":"Failed","plan":"undone","claim":"undone/5c48541c-2661-41f0-a00f-ad868afa530c/1/2027-01-09T02:31:01Z","kind":"Reboot","routine":true,"spec":"92fd744e0c2dc7ff","timeout":"PT15S","orderedAt":"2027-01-09T02:31:07Z","bootID":"first-boot","finishedAt":"2027-01-09T02:31:09Z","watchedUntil":"2027-01-09T03:31:11Z","neededSince":"2027-01-09T02:31:02Z","before":{"kernel":"kwok-0.8.0","kubelet":"kwok-0.8.0"},"after":{"kernel":"kwok-0.8.0","kubelet":"kwok-0.8.0"},"baseline":{"capacity":{"cpus":32,"memory":274877906944},"conditions":[]},"result":"FailedLater","failure":{"state":"Failed","plan":"undone","at":"2027-01-09T02:32:52Z","cause":"the
        node is not Ready (condition Ready is False)","stops":"AllPlans","spec":"92fd744e0c2dc7ff","baseline":{"capacity":{"cpus":32,"memory":274877906944},"conditions":[]},"onlyPods":false,"kind":"Undone","workDone":true,"bootID":"32c4ac61-00db-431f-ba10-038b738710a2","boot":"ByHand"},"lastFailure":{"plan":"undone","orderedAt":"2027-01-09T02:31:07Z","at":"2027-01-09T02:32:52Z","cause":"the
        node is not Ready (condition Ready is False)","before":{"kernel":"kwok-0.8.0","kubelet":"kwok-0.8.0"},"after":{"kernel":"kwok-0.8.0","kubelet":"kwok-0.8.0"}}}'
      drainplan.dev/marks: cluster-autoscaler.kubernetes.io/scale-down-disabled,karpenter.sh/do-not-disrupt
      karpenter.sh/do-not-disrupt: "true"
      kwok.x-k8s.io/node: fake
      node.alpha.kubernetes.io/ttl: "0"
    creationTimestamp: "2027-01-09T02:30:31Z"
    labels:
      beta.kubernetes.io/arch: amd64
      beta.kubernetes.io/os: linux
      kubernetes.io/arch: amd64
      kubernetes.io/hostname: undone
    managedFields:
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            .: {}
            f:kwok.x-k8s.io/node: {}
          f:labels:
            .: {}
            f:kubernetes.io/arch: {}
            f:kubernetes.io/hostname: {}
      manager: kubectl-create
      operation: Update
      time: "2027-01-09T02:30:31Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:conditions:
            k:{"type":"Drained"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
      manager: drainplan
      operation: Update
      subresource: status
      time: "2027-01-09T02:32:52Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            f:cluster-autoscaler.kubernetes.io/scale-down-disabled: {}
            f:drainplan.dev/cordon-details: {}
            f:drainplan.dev/last-result: {}
            f:drainplan.dev/left-cordoned: {}
            f:drainplan.dev/maintenance: {}
            f:drainplan.dev/marks: {}
            f:karpenter.sh/do-not-disrupt: {}
        f:spec:
          f:unschedulable: {}
      manager: drainplan
      operation: Update
      time: "2027-01-09T02:32:53Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:nodeInfo:
            f:bootID: {}
      manager: kubectl-patch
      operation: Update
      subresource: status
      time: "2027-01-09T02:32:53Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:addresses:
            .: {}
            k:{"type":"Hostname"}:
              .: {}
              f:address: {}
              f:type: {}
          f:conditions:
            .: {}
            k:{"type":"DiskPressure"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"MemoryPressure"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"NetworkUnavailable"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"PIDPressure"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"Ready"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
          f:daemonEndpoints:
            f:kubeletEndpoint:
              f:Port: {}
          f:nodeInfo:
            f:architecture: {}
            f:containerRuntimeVersion: {}
            f:kernelVersion: {}
            f:kubeletVersion: {}
            f:machineID: {}
            f:operatingSystem: {}
            f:osImage: {}
            f:systemUUID: {}
          f:phase: {}
      manager: kwok-controller
      operation: Update
      subresource: status
      time: "2027-01-09T02:32:53Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            f:node.alpha.kubernetes.io/ttl: {}
          f:labels:
            f:beta.kubernetes.io/arch: {}
            f:beta.kubernetes.io/os: {}
        f:spec:
          f:taints: {}
      manager: kube-controller-manager
      operation: Update
      time: "2027-01-09T02:32:56Z"
    name: undone
    resourceVersion: "2818"
    uid: 6610fef1-8fb4-4b50-9565-916c1f6a90b3
  spec:
    taints:
    - effect: NoSchedule
      key: node.kubernetes.io/unschedulable
      timeAdded: "2027-01-09T02:32:52Z"
    unschedulable: true
  status:
    addresses:
    - address: localhost
      type: Hostname
    allocatable:
      cpu: "32"
      memory: 256Gi
      pods: "110"
    capacity:
      cpu: "32"
      memory: 256Gi
      pods: "110"
    conditions:
    - lastHeartbeatTime: "2027-01-09T02:32:52Z"
      lastTransitionTime: "2027-01-09T02:32:52Z"
      message: DrainPlan undone has drained this node
      reason: DrainPlan
      status: "True"
      type: Drained
    - lastHeartbeatTime: "2027-01-09T02:32:53Z"
      lastTransitionTime: "2027-01-09T02:32:53Z"
      message: kubelet is posting ready status
      reason: KubeletReady
      status: "True"
      type: Ready
    - lastHeartbeatTime: "2027-01-09T02:32:53Z"
      lastTransitionTime: "2027-01-09T02:32:53Z"
      message: kubelet has sufficient memory available
      reason: KubeletHasSufficientMemory
      status: "False"
      type: MemoryPressure
    - lastHeartbeatTime: "2027-01-09T02:32:53Z"
      lastTransitionTime: "2027-01-09T02:32:53Z"
      message: kubelet has no disk pressure
      reason: KubeletHasNoDiskPressure
      status: "False"
      type: DiskPressure
    - lastHeartbeatTime: "2027-01-09T02:32:53Z"
      lastTransitionTime: "2027-01-09T02:32:53Z"
      message: kubelet has sufficient PID available
      reason: KubeletHasSufficientPID
      status: "False"
      type: PIDPressure
    - lastHeartbeatTime: "2027-01-09T02:32:53Z"
      lastTransitionTime: "2027-01-09T02:32:53Z"
      message: RouteController created a route
      reason: RouteCreated
      status: "False"
      type: NetworkUnavailable
    daemonEndpoints:
      kubeletEndpoint:
        Port: 29434
    nodeInfo:
      architecture: amd64
      bootID: 32c4ac61-00db-431f-ba10-038b738710a2
      containerRuntimeVersion: kwok-0.8.0
      kernelVersion: kwok-0.8.0
      kubeProxyVersion: ""
      kubeletVersion: kwok-0.8.0
      machineID: 6610fef1-8fb4-4b50-9565-916c1f6a90b3
      operatingSystem: linux
      osImage: simulated
      systemUUID: 6610fef1-8fb4-4b50-9565-916c1f6a90b3
    phase: Running
- apiVersion: v1
  kind: Node
  metadata:
    annotations:
      cluster-autoscaler.kubernetes.io/scale-down-disabled: "true"
      drainplan.dev/maintenance: '{"version":"2","state":"Requested","begun":true,"plan":"unlabelled","claim":"unlabelled/f98d8fe1-16ec-4eb3-8010-967533fb012a/1/2027-01-09T02:33:34Z","kind":"Reboot","routine":true,"spec":"4e9353aa99f867c6","timeout":"PT1H","orderedAt":"2027-01-09T02:33:39Z","bootID":"first-boot","before":{"kernel":"kwok-0.8.0","kubelet":"kwok-0.8.0"},"baseline":{"capacity":{"cpus":32,"memory":274877906944},"conditions":[],"taints":["example.com/dedicated"],"labels":{"disk":["ssd"]}}}'
      drainplan.dev/marks: cluster-autoscaler.kubernetes.io/scale-down-disabled,karpenter.sh/do-not-disrupt,remediation.medik8s.io/exclude-from-remediation
      drainplan.dev/order: '{"claim":"unlabelled/f98d8fe1-16ec-4eb3-8010-967533fb012a/1/2027-01-09T02:33:34Z","kind":"Reboot","bootID":"first-boot","kubeletVersion":"kwok-0.8.0","deadline":"2027-01-09T03:33:39Z"}'
      drainplan.dev/plan: unlabelled/f98d8fe1-16ec-4eb3-8010-967533fb012a/1/2027-01-09T02:33:34Z
      karpenter.sh/do-not-disrupt: "true"
      kwok.x-k8s.io/node: fake
      node.alpha.kubernetes.io/ttl: "0"
    creationTimestamp: "2027-01-09T02:30:44Z"
    labels:
      beta.kubernetes.io/arch: amd64
      beta.kubernetes.io/os: linux
      drainplan.dev/state: drained
      kubernetes.io/arch: amd64
      kubernetes.io/hostname: unlabelled
      remediation.medik8s.io/exclude-from-remediation: "true"
    managedFields:
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            .: {}
            f:kwok.x-k8s.io/node: {}
          f:labels:
            .: {}
            f:kubernetes.io/arch: {}
            f:kubernetes.io/hostname: {}
      manager: kubectl-create
      operation: Update
      time: "2027-01-09T02:30:44Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:addresses:
            .: {}
            k:{"type":"Hostname"}:
              .: {}
              f:address: {}
              f:type: {}
          f:conditions:
            .: {}
            k:{"type":"DiskPressure"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"MemoryPressure"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"NetworkUnavailable"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"PIDPressure"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"Ready"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
          f:daemonEndpoints:
            f:kubeletEndpoint:
              f:Port: {}
          f:nodeInfo:
            f:architecture: {}
            f:containerRuntimeVersion: {}
            f:kernelVersion: {}
            f:kubeletVersion: {}
            f:machineID: {}
            f:operatingSystem: {}
            f:osImage: {}
            f:systemUUID: {}
          f:phase: {}
      manager: kwok-controller
      operation: Update
      subresource: status
      time: "2027-01-09T02:30:44Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            f:node.alpha.kubernetes.io/ttl: {}
          f:labels:
            f:beta.kubernetes.io/arch: {}
            f:beta.kubernetes.io/os: {}
        f:spec:
          f:taints: {}
      manager: kube-controller-manager
      operation: Update
      time: "2027-01-09T02:33:37Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:conditions:
            k:{"type":"Drained"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"MaintenanceInProgress"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
      manager: drainplan
      operation: Update
      subresource: status
      time: "2027-01-09T02:33:41Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            f:cluster-autoscaler.kubernetes.io/scale-down-disabled: {}
            f:drainplan.dev/maintenance: {}
            f:drainplan.dev/marks: {}
            f:drainplan.dev/order: {}
            f:drainplan.dev/plan: {}
            f:karpenter.sh/do-not-disrupt: {}
          f:labels:
            f:drainplan.dev/state: {}
            f:remediation.medik8s.io/exclude-from-remediation: {}
        f:spec:
          f:unschedulable: {}
      manager: drainplan
      operation: Update
      time: "2027-01-09T02:33:42Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:nodeInfo:
            f:bootID: {}
      manager: kubectl-patch
      operation: Update
      subresource: status
      time: "2027-01-09T02:33:42Z"
    name: unlabelled
    resourceVersion: "3543"
    uid: 0c148013-d2ed-4e6c-b658-f4ae776fddf7
  spec:
    taints:
    - effect: NoSchedule
      key: example.com/dedicated
    - effect: NoSchedule
      key: node.kubernetes.io/unschedulable
      timeAdded: "2027-01-09T02:33:37Z"
    unschedulable: true
  status:
    addresses:
    - address: localhost
      type: Hostname
    allocatable:
      cpu: "32"
      memory: 256Gi
      pods: "110"
    capacity:
      cpu: "32"
      memory: 256Gi
      pods: "110"
    conditions:
    - lastHeartbeatTime: "2027-01-09T02:33:41Z"
      lastTransitionTime: "2027-01-09T02:33:41Z"
      message: DrainPlan unlabelled has drained this node
      reason: DrainPlan
      status: "True"
      type: Drained
    - lastHeartbeatTime: "2027-01-09T02:33:41Z"
      lastTransitionTime: "2027-01-09T02:33:41Z"
      message: DrainPlan unlabelled waits for the maintenance of this node
      reason: DrainPlan
      status: "True"
      type: MaintenanceInProgress
    - lastHeartbeatTime: "2027-01-09T02:30:44Z"
      lastTransitionTime: "2027-01-09T02:30:44Z"
      message: kubelet is posting ready status
      reason: KubeletReady
      status: "True"
      type: Ready
    - lastHeartbeatTime: "2027-01-09T02:30:44Z"
      lastTransitionTime: "2027-01-09T02:30:44Z"
      message: kubelet has sufficient memory available
      reason: KubeletHasSufficientMemory
      status: "False"
      type: MemoryPressure
    - lastHeartbeatTime: "2027-01-09T02:30:44Z"
      lastTransitionTime: "2027-01-09T02:30:44Z"
      message: kubelet has no disk pressure
      reason: KubeletHasNoDiskPressure
      status: "False"
      type: DiskPressure
    - lastHeartbeatTime: "2027-01-09T02:30:44Z"
      lastTransitionTime: "2027-01-09T02:30:44Z"
      message: kubelet has sufficient PID available
      reason: KubeletHasSufficientPID
      status: "False"
      type: PIDPressure
    - lastHeartbeatTime: "2027-01-09T02:30:44Z"
      lastTransitionTime: "2027-01-09T02:30:44Z"
      message: RouteController created a route
      reason: RouteCreated
      status: "False"
      type: NetworkUnavailable
    daemonEndpoints:
      kubeletEndpoint:
        Port: 29434
    nodeInfo:
      architecture: amd64
      bootID: second-boot
      containerRuntimeVersion: kwok-0.8.0
      kernelVersion: kwok-0.8.0
      kubeProxyVersion: ""
      kubeletVersion: kwok-0.8.0
      machineID: 0c148013-d2ed-4e6c-b658-f4ae776fddf7
      operatingSystem: linux
      osImage: simulated
      systemUUID: 0c148013-d2ed-4e6c-b658-f4ae776fddf7
    phase: Running
- apiVersion: v1
  kind: Node
  metadata:
    annotations:
      cluster-autoscaler.kubernetes.io/scale-down-disabled: "true"
      drainplan.dev/cordon-details: '{"since":"2027-01-09T02:33:57Z"}'
      drainplan.dev/last-result: '{"unrecorded":{"result":"MaintenanceFailed","at":"2027-01-09T02:33:57Z","spec":"28775bcd9055461c"}}'
      drainplan.dev/left-cordoned: unrecorded
      drainplan.dev/marks: cluster-autoscaler.kubernetes.io/scale-down-disabled,karpenter.sh/do-not-disrupt
      karpenter.sh/do-not-disrupt: "true"
      kwok.x-k8s.io/node: fake
      node.alpha.kubernetes.io/ttl: "0"
    creationTimestamp: "2027-01-09T02:30:44Z"
    labels:
      beta.kubernetes.io/arch: amd64
      beta.kubernetes.io/os: linux
      kubernetes.io/arch: amd64
      kubernetes.io/hostname: unrecorded
    managedFields:
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            .: {}
            f:kwok.x-k8s.io/node: {}
          f:labels:
            .: {}
            f:kubernetes.io/arch: {}
            f:kubernetes.io/hostname: {}
      manager: kubectl-create
      operation: Update
      time: "2027-01-09T02:30:44Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:addresses:
            .: {}
            k:{"type":"Hostname"}:
              .: {}
              f:address: {}
              f:type: {}
          f:conditions:
            .: {}
            k:{"type":"DiskPressure"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"MemoryPressure"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"NetworkUnavailable"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"PIDPressure"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"Ready"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
          f:daemonEndpoints:
            f:kubeletEndpoint:
              f:Port: {}
          f:nodeInfo:
            f:architecture: {}
            f:containerRuntimeVersion: {}
            f:kernelVersion: {}
            f:kubeletVersion: {}
            f:machineID: {}
            f:operatingSystem: {}
            f:osImage: {}
            f:systemUUID: {}
          f:phase: {}
      manager: kwok-controller
      operation: Update
      subresource: status
      time: "2027-01-09T02:30:44Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            f:node.alpha.kubernetes.io/ttl: {}
          f:labels:
            f:beta.kubernetes.io/arch: {}
            f:beta.kubernetes.io/os: {}
        f:spec:
          f:taints: {}
      manager: kube-controller-manager
      operation: Update
      time: "2027-01-09T02:33:36Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:conditions:
            k:{"type":"Drained"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
      manager: drainplan
      operation: Update
      subresource: status
      time: "2027-01-09T02:33:39Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:nodeInfo:
            f:bootID: {}
      manager: kubectl-patch
      operation: Update
      subresource: status
      time: "2027-01-09T02:33:40Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            f:cluster-autoscaler.kubernetes.io/scale-down-disabled: {}
            f:drainplan.dev/cordon-details: {}
            f:drainplan.dev/last-result: {}
            f:drainplan.dev/left-cordoned: {}
            f:drainplan.dev/marks: {}
            f:karpenter.sh/do-not-disrupt: {}
        f:spec:
          f:unschedulable: {}
      manager: drainplan
      operation: Update
      time: "2027-01-09T02:33:59Z"
    name: unrecorded
    resourceVersion: "4146"
    uid: dceb294a-abc5-4db0-b2e4-4b9474fcc4de
  spec:
    taints:
    - effect: NoSchedule
      key: node.kubernetes.io/unschedulable
      timeAdded: "2027-01-09T02:33:36Z"
    unschedulable: true
  status:
    addresses:
    - address: localhost
      type: Hostname
    allocatable:
      cpu: "32"
      memory: 256Gi
      pods: "110"
    capacity:
      cpu: "32"
      memory: 256Gi
      pods: "110"
    conditions:
    - lastHeartbeatTime: "2027-01-09T02:33:39Z"
      lastTransitionTime: "2027-01-09T02:33:39Z"
      message: DrainPlan unrecorded has drained this node
      reason: DrainPlan
      status: "True"
      type: Drained
    - lastHeartbeatTime: "2027-01-09T02:30:44Z"
      lastTransitionTime: "2027-01-09T02:30:44Z"
      message: kubelet is posting ready status
      reason: KubeletReady
      status: "True"
      type: Ready
    - lastHeartbeatTime: "2027-01-09T02:30:44Z"
      lastTransitionTime: "2027-01-09T02:30:44Z"
      message: kubelet has sufficient memory available
      reason: KubeletHasSufficientMemory
      status: "False"
      type: MemoryPressure
    - lastHeartbeatTime: "2027-01-09T02:30:44Z"
      lastTransitionTime: "2027-01-09T02:30:44Z"
      message: kubelet has no disk pressure
      reason: KubeletHasNoDiskPressure
      status: "False"
      type: DiskPressure
    - lastHeartbeatTime: "2027-01-09T02:30:44Z"
      lastTransitionTime: "2027-01-09T02:30:44Z"
      message: kubelet has sufficient PID available
      reason: KubeletHasSufficientPID
      status: "False"
      type: PIDPressure
    - lastHeartbeatTime: "2027-01-09T02:30:44Z"
      lastTransitionTime: "2027-01-09T02:30:44Z"
      message: RouteController created a route
      reason: RouteCreated
      status: "False"
      type: NetworkUnavailable
    daemonEndpoints:
      kubeletEndpoint:
        Port: 29434
    nodeInfo:
      architecture: amd64
      bootID: second-boot
      containerRuntimeVersion: kwok-0.8.0
      kernelVersion: kwok-0.8.0
      kubeProxyVersion: ""
      kubeletVersion: kwok-0.8.0
      machineID: dceb294a-abc5-4db0-b2e4-4b9474fcc4de
      operatingSystem: linux
      osImage: simulated
      systemUUID: dceb294a-abc5-4db0-b2e4-4b9474fcc4de
    phase: Running
- apiVersion: v1
  kind: Node
  metadata:
    annotations:
      cluster-autoscaler.kubernetes.io/scale-down-disabled: "true"
      drainplan.dev/maintenance: '{"version":"2","state":"Requested","plan":"upgrade","claim":"upgrade/3a3afbe5-6ef4-4b26-80ac-09ebad0d3bb9/1/2027-01-09T02:31:01Z","kind":"Upgrade","routine":true,"spec":"46d1674749968063","timeout":"PT2H","orderedAt":"2027-01-09T02:31:07Z","before":{"kernel":"kwok-0.8.0","kubelet":"kwok-0.8.0"},"baseline":{"capacity":{"cpus":32,"memory":274877906944},"conditions":[],"taints":[]}}'
      drainplan.dev/marks: cluster-autoscaler.kubernetes.io/scale-down-disabled,karpenter.sh/do-not-disrupt,remediation.medik8s.io/exclude-from-remediation
      drainplan.dev/order: '{"claim":"upgrade/3a3afbe5-6ef4-4b26-80ac-09ebad0d3bb9/1/2027-01-09T02:31:01Z","kind":"Upgrade","bootID":"first-boot","kubeletVersion":"kwok-0.8.0","deadline":"2027-01-09T04:31:07Z"}'
      drainplan.dev/plan: upgrade/3a3afbe5-6ef4-4b26-80ac-09ebad0d3bb9/1/2027-01-09T02:31:01Z
      karpenter.sh/do-not-disrupt: "true"
      kwok.x-k8s.io/node: fake
      node.alpha.kubernetes.io/ttl: "0"
    creationTimestamp: "2027-01-09T02:30:23Z"
    labels:
      beta.kubernetes.io/arch: amd64
      beta.kubernetes.io/os: linux
      drainplan.dev/state: drained
      kubernetes.io/arch: amd64
      kubernetes.io/hostname: upgrade
      remediation.medik8s.io/exclude-from-remediation: "true"
    managedFields:
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            .: {}
            f:kwok.x-k8s.io/node: {}
          f:labels:
            .: {}
            f:kubernetes.io/arch: {}
            f:kubernetes.io/hostname: {}
      manager: kubectl-create
      operation: Update
      time: "2027-01-09T02:30:23Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:addresses:
            .: {}
            k:{"type":"Hostname"}:
              .: {}
              f:address: {}
              f:type: {}
          f:conditions:
            .: {}
            k:{"type":"DiskPressure"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"MemoryPressure"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"NetworkUnavailable"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"PIDPressure"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"Ready"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
          f:daemonEndpoints:
            f:kubeletEndpoint:
              f:Port: {}
          f:nodeInfo:
            f:architecture: {}
            f:containerRuntimeVersion: {}
            f:kernelVersion: {}
            f:kubeletVersion: {}
            f:machineID: {}
            f:operatingSystem: {}
            f:osImage: {}
            f:systemUUID: {}
          f:phase: {}
      manager: kwok-controller
      operation: Update
      subresource: status
      time: "2027-01-09T02:30:23Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:nodeInfo:
            f:bootID: {}
      manager: kubectl-patch
      operation: Update
      subresource: status
      time: "2027-01-09T02:30:58Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            f:node.alpha.kubernetes.io/ttl: {}
          f:labels:
            f:beta.kubernetes.io/arch: {}
            f:beta.kubernetes.io/os: {}
        f:spec:
          f:taints: {}
      manager: kube-controller-manager
      operation: Update
      time: "2027-01-09T02:31:06Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            f:cluster-autoscaler.kubernetes.io/scale-down-disabled: {}
            f:drainplan.dev/maintenance: {}
            f:drainplan.dev/marks: {}
            f:drainplan.dev/order: {}
            f:drainplan.dev/plan: {}
            f:karpenter.sh/do-not-disrupt: {}
          f:labels:
            f:drainplan.dev/state: {}
            f:remediation.medik8s.io/exclude-from-remediation: {}
        f:spec:
          f:unschedulable: {}
      manager: drainplan
      operation: Update
      time: "2027-01-09T02:31:09Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:conditions:
            k:{"type":"Drained"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"MaintenanceInProgress"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
      manager: drainplan
      operation: Update
      subresource: status
      time: "2027-01-09T02:31:09Z"
    name: upgrade
    resourceVersion: "1624"
    uid: 63981071-b514-4f56-8438-dae9c7b277d4
  spec:
    taints:
    - effect: NoSchedule
      key: node.kubernetes.io/unschedulable
      timeAdded: "2027-01-09T02:31:05Z"
    unschedulable: true
  status:
    addresses:
    - address: localhost
      type: Hostname
    allocatable:
      cpu: "32"
      memory: 256Gi
      pods: "110"
    capacity:
      cpu: "32"
      memory: 256Gi
      pods: "110"
    conditions:
    - lastHeartbeatTime: "2027-01-09T02:31:09Z"
      lastTransitionTime: "2027-01-09T02:31:09Z"
      message: DrainPlan upgrade has drained this node
      reason: DrainPlan
      status: "True"
      type: Drained
    - lastHeartbeatTime: "2027-01-09T02:31:09Z"
      lastTransitionTime: "2027-01-09T02:31:09Z"
      message: DrainPlan upgrade waits for the maintenance of this node
      reason: DrainPlan
      status: "True"
      type: MaintenanceInProgress
    - lastHeartbeatTime: "2027-01-09T02:30:23Z"
      lastTransitionTime: "2027-01-09T02:30:23Z"
      message: kubelet is posting ready status
      reason: KubeletReady
      status: "True"
      type: Ready
    - lastHeartbeatTime: "2027-01-09T02:30:23Z"
      lastTransitionTime: "2027-01-09T02:30:23Z"
      message: kubelet has sufficient memory available
      reason: KubeletHasSufficientMemory
      status: "False"
      type: MemoryPressure
    - lastHeartbeatTime: "2027-01-09T02:30:23Z"
      lastTransitionTime: "2027-01-09T02:30:23Z"
      message: kubelet has no disk pressure
      reason: KubeletHasNoDiskPressure
      status: "False"
      type: DiskPressure
    - lastHeartbeatTime: "2027-01-09T02:30:23Z"
      lastTransitionTime: "2027-01-09T02:30:23Z"
      message: kubelet has sufficient PID available
      reason: KubeletHasSufficientPID
      status: "False"
      type: PIDPressure
    - lastHeartbeatTime: "2027-01-09T02:30:23Z"
      lastTransitionTime: "2027-01-09T02:30:23Z"
      message: RouteController created a route
      reason: RouteCreated
      status: "False"
      type: NetworkUnavailable
    daemonEndpoints:
      kubeletEndpoint:
        Port: 29434
    nodeInfo:
      architecture: amd64
      bootID: first-boot
      containerRuntimeVersion: kwok-0.8.0
      kernelVersion: kwok-0.8.0
      kubeProxyVersion: ""
      kubeletVersion: kwok-0.8.0
      machineID: 63981071-b514-4f56-8438-dae9c7b277d4
      operatingSystem: linux
      osImage: simulated
      systemUUID: 63981071-b514-4f56-8438-dae9c7b277d4
    phase: Running
- apiVersion: v1
  kind: Node
  metadata:
    annotations:
      drainplan.dev/last-result: '{"watched":{"result":"Done","at":"2027-01-09T02:31:11Z","back":"2027-01-09T02:31:11Z","version":"kwok-0.8.0"}}'
      drainplan.dev/maintenance: '{"version":"2","state":"Watched","plan":"watched","claim":"watched/3db0ba91-8a48-46a7-9909-d8d28d50d17b/1/2027-01-09T02:31:01Z","kind":"Reboot","routine":true,"spec":"dcce83b85ca4b45a","timeout":"PT1H","orderedAt":"2027-01-09T02:31:07Z","bootID":"first-boot","finishedAt":"2027-01-09T02:31:11Z","watchedUntil":"2027-01-09T03:31:11Z","neededSince":"2027-01-09T02:31:02Z","before":{"kernel":"kwok-0.8.0","kubelet":"kwok-0.8.0"},"after":{"kernel":"kwok-0.8.0","kubelet":"kwok-0.8.0"},"baseline":{"capacity":{"cpus":32,"memory":274877906944},"conditions":[]},"watch":{"lastBoot":"24e3ba64-8259-4161-8a56-dd8e6d6c249d"},"result":"Succeeded"}'
      kwok.x-k8s.io/node: fake
      node.alpha.kubernetes.io/ttl: "0"
    creationTimestamp: "2027-01-09T02:30:30Z"
    labels:
      beta.kubernetes.io/arch: amd64
      beta.kubernetes.io/os: linux
      kubernetes.io/arch: amd64
      kubernetes.io/hostname: watched
    managedFields:
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            .: {}
            f:kwok.x-k8s.io/node: {}
          f:labels:
            .: {}
            f:kubernetes.io/arch: {}
            f:kubernetes.io/hostname: {}
      manager: kubectl-create
      operation: Update
      time: "2027-01-09T02:30:30Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:addresses:
            .: {}
            k:{"type":"Hostname"}:
              .: {}
              f:address: {}
              f:type: {}
          f:conditions:
            .: {}
            k:{"type":"DiskPressure"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"MemoryPressure"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"NetworkUnavailable"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"PIDPressure"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"Ready"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
          f:daemonEndpoints:
            f:kubeletEndpoint:
              f:Port: {}
          f:nodeInfo:
            f:architecture: {}
            f:containerRuntimeVersion: {}
            f:kernelVersion: {}
            f:kubeletVersion: {}
            f:machineID: {}
            f:operatingSystem: {}
            f:osImage: {}
            f:systemUUID: {}
          f:phase: {}
      manager: kwok-controller
      operation: Update
      subresource: status
      time: "2027-01-09T02:30:30Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            f:node.alpha.kubernetes.io/ttl: {}
          f:labels:
            f:beta.kubernetes.io/arch: {}
            f:beta.kubernetes.io/os: {}
      manager: kube-controller-manager
      operation: Update
      time: "2027-01-09T02:31:05Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:nodeInfo:
            f:bootID: {}
      manager: kubectl-patch
      operation: Update
      subresource: status
      time: "2027-01-09T02:31:10Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            f:drainplan.dev/last-result: {}
            f:drainplan.dev/maintenance: {}
      manager: drainplan
      operation: Update
      time: "2027-01-09T02:31:12Z"
    name: watched
    resourceVersion: "1982"
    uid: 24ea9c48-4c6c-48df-ae9f-fc62c182668c
  spec: {}
  status:
    addresses:
    - address: localhost
      type: Hostname
    allocatable:
      cpu: "32"
      memory: 256Gi
      pods: "110"
    capacity:
      cpu: "32"
      memory: 256Gi
      pods: "110"
    conditions:
    - lastHeartbeatTime: "2027-01-09T02:30:30Z"
      lastTransitionTime: "2027-01-09T02:30:30Z"
      message: kubelet is posting ready status
      reason: KubeletReady
      status: "True"
      type: Ready
    - lastHeartbeatTime: "2027-01-09T02:30:30Z"
      lastTransitionTime: "2027-01-09T02:30:30Z"
      message: kubelet has sufficient memory available
      reason: KubeletHasSufficientMemory
      status: "False"
      type: MemoryPressure
    - lastHeartbeatTime: "2027-01-09T02:30:30Z"
      lastTransitionTime: "2027-01-09T02:30:30Z"
      message: kubelet has no disk pressure
      reason: KubeletHasNoDiskPressure
      status: "False"
      type: DiskPressure
    - lastHeartbeatTime: "2027-01-09T02:30:30Z"
      lastTransitionTime: "2027-01-09T02:30:30Z"
      message: kubelet has sufficient PID available
      reason: KubeletHasSufficientPID
      status: "False"
      type: PIDPressure
    - lastHeartbeatTime: "2027-01-09T02:30:30Z"
      lastTransitionTime: "2027-01-09T02:30:30Z"
      message: RouteController created a route
      reason: RouteCreated
      status: "False"
      type: NetworkUnavailable
    daemonEndpoints:
      kubeletEndpoint:
        Port: 29434
    nodeInfo:
      architecture: amd64
      bootID: 24e3ba64-8259-4161-8a56-dd8e6d6c249d
      containerRuntimeVersion: kwok-0.8.0
      kernelVersion: kwok-0.8.0
      kubeProxyVersion: ""
      kubeletVersion: kwok-0.8.0
      machineID: 24ea9c48-4c6c-48df-ae9f-fc62c182668c
      operatingSystem: linux
      osImage: simulated
      systemUUID: 24ea9c48-4c6c-48df-ae9f-fc62c182668c
    phase: Running
- apiVersion: v1
  kind: Node
  metadata:
    annotations:
      cluster-autoscaler.kubernetes.io/scale-down-disabled: "true"
      drainplan.dev/last-result: '{"worse":{"result":"Done","at":"2027-01-09T02:31:08Z","back":"2027-01-09T02:31:08Z","version":"kwok-0.8.0"}}'
      drainplan.dev/maintenance: '{"version":"2","state":"Unhealthy","plan":"worse","claim":"worse/8eb37c64-fde3-4e38-9082-ac2ffaa8fd81/1/2027-01-09T02:31:01Z","kind":"Reboot","routine":true,"spec":"eec578ddcc4f8ee4","timeout":"PT1H","orderedAt":"2027-01-09T02:31:06Z","bootID":"first-boot","finishedAt":"2027-01-09T02:31:08Z","watchedUntil":"2027-01-09T03:31:10Z","neededSince":"2027-01-09T02:31:02Z","before":{"kernel":"kwok-0.8.0","kubelet":"kwok-0.8.0"},"after":{"kernel":"kwok-0.8.0","kubelet":"kwok-0.8.0"},"baseline":{"capacity":{"cpus":32,"memory":274877906944},"conditions":[]},"watch":{"unhealthySince":"2027-01-09T02:32:31Z","lastBoot":"00e64f92-087b-4b23-a8b9-50eb216cfdd7"},"result":"Succeeded"}'
      drainplan.dev/marks: cluster-autoscaler.kubernetes.io/scale-down-disabled,karpenter.sh/do-not-disrupt
      karpenter.sh/do-not-disrupt: "true"
      kwok.x-k8s.io/node: fake
      node.alpha.kubernetes.io/ttl: "0"
      sim.drainplan.dev/kubelet: not-ready
    creationTimestamp: "2027-01-09T02:30:30Z"
    labels:
      beta.kubernetes.io/arch: amd64
      beta.kubernetes.io/os: linux
      kubernetes.io/arch: amd64
      kubernetes.io/hostname: worse
    managedFields:
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            .: {}
            f:kwok.x-k8s.io/node: {}
          f:labels:
            .: {}
            f:kubernetes.io/arch: {}
            f:kubernetes.io/hostname: {}
      manager: kubectl-create
      operation: Update
      time: "2027-01-09T02:30:30Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:nodeInfo:
            f:bootID: {}
      manager: kubectl-patch
      operation: Update
      subresource: status
      time: "2027-01-09T02:31:08Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            f:cluster-autoscaler.kubernetes.io/scale-down-disabled: {}
            f:drainplan.dev/last-result: {}
            f:drainplan.dev/maintenance: {}
            f:drainplan.dev/marks: {}
            f:karpenter.sh/do-not-disrupt: {}
      manager: drainplan
      operation: Update
      time: "2027-01-09T02:32:31Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            f:sim.drainplan.dev/kubelet: {}
      manager: kubectl-annotate
      operation: Update
      time: "2027-01-09T02:32:31Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:addresses:
            .: {}
            k:{"type":"Hostname"}:
              .: {}
              f:address: {}
              f:type: {}
          f:conditions:
            .: {}
            k:{"type":"DiskPressure"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"MemoryPressure"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"NetworkUnavailable"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"PIDPressure"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"Ready"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
          f:daemonEndpoints:
            f:kubeletEndpoint:
              f:Port: {}
          f:nodeInfo:
            f:architecture: {}
            f:containerRuntimeVersion: {}
            f:kernelVersion: {}
            f:kubeletVersion: {}
            f:machineID: {}
            f:operatingSystem: {}
            f:osImage: {}
            f:systemUUID: {}
          f:phase: {}
      manager: kwok-controller
      operation: Update
      subresource: status
      time: "2027-01-09T02:32:31Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            f:node.alpha.kubernetes.io/ttl: {}
          f:labels:
            f:beta.kubernetes.io/arch: {}
            f:beta.kubernetes.io/os: {}
        f:spec:
          f:taints: {}
      manager: kube-controller-manager
      operation: Update
      time: "2027-01-09T02:32:36Z"
    name: worse
    resourceVersion: "2625"
    uid: 9ca1e4ad-8ccb-43a9-8f9c-9c31dbb06808
  spec:
    taints:
    - effect: NoSchedule
      key: node.kubernetes.io/not-ready
      timeAdded: "2027-01-09T02:32:31Z"
    - effect: NoExecute
      key: node.kubernetes.io/not-ready
      timeAdded: "2027-01-09T02:32:36Z"
  status:
    addresses:
    - address: localhost
      type: Hostname
    allocatable:
      cpu: "32"
      memory: 256Gi
      pods: "110"
    capacity:
      cpu: "32"
      memory: 256Gi
      pods: "110"
    conditions:
    - lastHeartbeatTime: "2027-01-09T02:32:31Z"
      lastTransitionTime: "2027-01-09T02:32:31Z"
      message: container runtime network not ready
      reason: KubeletNotReady
      status: "False"
      type: Ready
    - lastHeartbeatTime: "2027-01-09T02:30:30Z"
      lastTransitionTime: "2027-01-09T02:30:30Z"
      message: kubelet has sufficient memory available
      reason: KubeletHasSufficientMemory
      status: "False"
      type: MemoryPressure
    - lastHeartbeatTime: "2027-01-09T02:30:30Z"
      lastTransitionTime: "2027-01-09T02:30:30Z"
      message: kubelet has no disk pressure
      reason: KubeletHasNoDiskPressure
      status: "False"
      type: DiskPressure
    - lastHeartbeatTime: "2027-01-09T02:30:30Z"
      lastTransitionTime: "2027-01-09T02:30:30Z"
      message: kubelet has sufficient PID available
      reason: KubeletHasSufficientPID
      status: "False"
      type: PIDPressure
    - lastHeartbeatTime: "2027-01-09T02:30:30Z"
      lastTransitionTime: "2027-01-09T02:30:30Z"
      message: RouteController created a route
      reason: RouteCreated
      status: "False"
      type: NetworkUnavailable
    daemonEndpoints:
      kubeletEndpoint:
        Port: 29434
    nodeInfo:
      architecture: amd64
      bootID: 00e64f92-087b-4b23-a8b9-50eb216cfdd7
      containerRuntimeVersion: kwok-0.8.0
      kernelVersion: kwok-0.8.0
      kubeProxyVersion: ""
      kubeletVersion: kwok-0.8.0
      machineID: 9ca1e4ad-8ccb-43a9-8f9c-9c31dbb06808
      operatingSystem: linux
      osImage: simulated
      systemUUID: 9ca1e4ad-8ccb-43a9-8f9c-9c31dbb06808
    phase: Running
- apiVersion: v1
  kind: Node
  metadata:
    annotations:
      kwok.x-k8s.io/node: fake
      node.alpha.kubernetes.io/ttl: "0"
    creationTimestamp: "2027-01-09T02:30:23Z"
    labels:
      beta.kubernetes.io/arch: amd64
      beta.kubernetes.io/os: linux
      kubernetes.io/arch: amd64
      kubernetes.io/hostname: yearly
    managedFields:
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            .: {}
            f:kwok.x-k8s.io/node: {}
          f:labels:
            .: {}
            f:kubernetes.io/arch: {}
            f:kubernetes.io/hostname: {}
      manager: kubectl-create
      operation: Update
      time: "2027-01-09T02:30:23Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:addresses:
            .: {}
            k:{"type":"Hostname"}:
              .: {}
              f:address: {}
              f:type: {}
          f:conditions:
            .: {}
            k:{"type":"DiskPressure"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"MemoryPressure"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"NetworkUnavailable"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"PIDPressure"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"Ready"}:
              .: {}
              f:lastHeartbeatTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
          f:daemonEndpoints:
            f:kubeletEndpoint:
              f:Port: {}
          f:nodeInfo:
            f:architecture: {}
            f:containerRuntimeVersion: {}
            f:kernelVersion: {}
            f:kubeletVersion: {}
            f:machineID: {}
            f:operatingSystem: {}
            f:osImage: {}
            f:systemUUID: {}
          f:phase: {}
      manager: kwok-controller
      operation: Update
      subresource: status
      time: "2027-01-09T02:30:23Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:nodeInfo:
            f:bootID: {}
      manager: kubectl-patch
      operation: Update
      subresource: status
      time: "2027-01-09T02:30:58Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            f:node.alpha.kubernetes.io/ttl: {}
          f:labels:
            f:beta.kubernetes.io/arch: {}
            f:beta.kubernetes.io/os: {}
      manager: kube-controller-manager
      operation: Update
      time: "2027-01-09T02:31:06Z"
    name: yearly
    resourceVersion: "1575"
    uid: 610f82b7-10e0-4370-9ced-b2db4abcde15
  spec: {}
  status:
    addresses:
    - address: localhost
      type: Hostname
    allocatable:
      cpu: "32"
      memory: 256Gi
      pods: "110"
    capacity:
      cpu: "32"
      memory: 256Gi
      pods: "110"
    conditions:
    - lastHeartbeatTime: "2027-01-09T02:30:23Z"
      lastTransitionTime: "2027-01-09T02:30:23Z"
      message: kubelet is posting ready status
      reason: KubeletReady
      status: "True"
      type: Ready
    - lastHeartbeatTime: "2027-01-09T02:30:23Z"
      lastTransitionTime: "2027-01-09T02:30:23Z"
      message: kubelet has sufficient memory available
      reason: KubeletHasSufficientMemory
      status: "False"
      type: MemoryPressure
    - lastHeartbeatTime: "2027-01-09T02:30:23Z"
      lastTransitionTime: "2027-01-09T02:30:23Z"
      message: kubelet has no disk pressure
      reason: KubeletHasNoDiskPressure
      status: "False"
      type: DiskPressure
    - lastHeartbeatTime: "2027-01-09T02:30:23Z"
      lastTransitionTime: "2027-01-09T02:30:23Z"
      message: kubelet has sufficient PID available
      reason: KubeletHasSufficientPID
      status: "False"
      type: PIDPressure
    - lastHeartbeatTime: "2027-01-09T02:30:23Z"
      lastTransitionTime: "2027-01-09T02:30:23Z"
      message: RouteController created a route
      reason: RouteCreated
      status: "False"
      type: NetworkUnavailable
    daemonEndpoints:
      kubeletEndpoint:
        Port: 29434
    nodeInfo:
      architecture: amd64
      bootID: first-boot
      containerRuntimeVersion: kwok-0.8.0
      kernelVersion: kwok-0.8.0
      kubeProxyVersion: ""
      kubeletVersion: kwok-0.8.0
      machineID: 610f82b7-10e0-4370-9ced-b2db4abcde15
      operatingSystem: linux
      osImage: simulated
      systemUUID: 610f82b7-10e0-4370-9ced-b2db4abcde15
    phase: Running
- apiVersion: apps/v1
  kind: DaemonSet
  metadata:
    annotations:
      deprecated.daemonset.template.generation: "1"
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"apps/v1","kind":"DaemonSet","metadata":{"annotations":{},"name":"agent","namespace":"shop"},"spec":{"selector":{"matchLabels":{"app":"agent"}},"template":{"metadata":{"annotations":{"sim.drainplan.dev/ready":"never"},"labels":{"app":"agent"}},"spec":{"containers":[{"image":"app","name":"app"}],"nodeSelector":{"karpenter.sh/nodepool":"default"},"tolerations":[{"operator":"Exists"}]}},"updateStrategy":{"type":"OnDelete"}}}
    creationTimestamp: "2027-01-09T02:30:42Z"
    generation: 1
    name: agent
    namespace: shop
    resourceVersion: "3858"
    uid: 3ba59f9c-a09a-4a60-9ec0-f2301734af7a
  spec:
    revisionHistoryLimit: 10
    selector:
      matchLabels:
        app: agent
    template:
      metadata:
        annotations:
          sim.drainplan.dev/ready: never
        labels:
          app: agent
      spec:
        containers:
        - image: app
          imagePullPolicy: Always
          name: app
          resources: {}
          terminationMessagePath: /dev/termination-log
          terminationMessagePolicy: File
        dnsPolicy: ClusterFirst
        nodeSelector:
          karpenter.sh/nodepool: default
        restartPolicy: Always
        schedulerName: default-scheduler
        securityContext: {}
        terminationGracePeriodSeconds: 30
        tolerations:
        - operator: Exists
    updateStrategy:
      type: OnDelete
  status:
    currentNumberScheduled: 4
    desiredNumberScheduled: 4
    numberAvailable: 3
    numberMisscheduled: 0
    numberReady: 3
    numberUnavailable: 1
    observedGeneration: 1
    updatedNumberScheduled: 4
- apiVersion: apps/v1
  kind: Deployment
  metadata:
    annotations:
      deployment.kubernetes.io/revision: "1"
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"apps/v1","kind":"Deployment","metadata":{"annotations":{},"name":"single","namespace":"default"},"spec":{"replicas":1,"selector":{"matchLabels":{"app":"single"}},"template":{"metadata":{"annotations":{"sim.drainplan.dev/ready":"never"},"labels":{"app":"single"}},"spec":{"containers":[{"image":"app","name":"app"}],"nodeSelector":{"single":"true"}}}}}
    creationTimestamp: "2027-01-09T02:30:21Z"
    generation: 1
    managedFields:
    - apiVersion: apps/v1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            .: {}
            f:kubectl.kubernetes.io/last-applied-configuration: {}
        f:spec:
          f:progressDeadlineSeconds: {}
          f:replicas: {}
          f:revisionHistoryLimit: {}
          f:selector: {}
          f:strategy:
            f:rollingUpdate:
              .: {}
              f:maxSurge: {}
              f:maxUnavailable: {}
            f:type: {}
          f:template:
            f:metadata:
              f:annotations:
                .: {}
                f:sim.drainplan.dev/ready: {}
              f:labels:
                .: {}
                f:app: {}
            f:spec:
              f:containers:
                k:{"name":"app"}:
                  .: {}
                  f:image: {}
                  f:imagePullPolicy: {}
                  f:name: {}
                  f:resources: {}
                  f:terminationMessagePath: {}
                  f:terminationMessagePolicy: {}
              f:dnsPolicy: {}
              f:nodeSelector: {}
              f:restartPolicy: {}
              f:schedulerName: {}
              f:securityContext: {}
              f:terminationGracePeriodSeconds: {}
      manager: kubectl-client-side-apply
      operation: Update
      time: "2027-01-09T02:30:21Z"
    - apiVersion: apps/v1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            f:deployment.kubernetes.io/revision: {}
        f:status:
          f:conditions:
            .: {}
            k:{"type":"Available"}:
              .: {}
              f:lastTransitionTime: {}
              f:lastUpdateTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"Progressing"}:
              .: {}
              f:lastTransitionTime: {}
              f:lastUpdateTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
          f:observedGeneration: {}
          f:replicas: {}
          f:unavailableReplicas: {}
          f:updatedReplicas: {}
      manager: kube-controller-manager
      operation: Update
      subresource: status
      time: "2027-01-09T02:34:12Z"
    name: single
    namespace: default
    resourceVersion: "4095"
    uid: 5cc1e290-b840-4400-8556-b5cff8b7ac64
  spec:
    progressDeadlineSeconds: 600
    replicas: 1
    revisionHistoryLimit: 10
    selector:
      matchLabels:
        app: single
    strategy:
      rollingUpdate:
        maxSurge: 25%
        maxUnavailable: 25%
      type: RollingUpdate
    template:
      metadata:
        annotations:
          sim.drainplan.dev/ready: never
        labels:
          app: single
      spec:
        containers:
        - image: app
          imagePullPolicy: Always
          name: app
          resources: {}
          terminationMessagePath: /dev/termination-log
          terminationMessagePolicy: File
        dnsPolicy: ClusterFirst
        nodeSelector:
          single: "true"
        restartPolicy: Always
        schedulerName: default-scheduler
        securityContext: {}
        terminationGracePeriodSeconds: 30
  status:
    conditions:
    - lastTransitionTime: "2027-01-09T02:30:21Z"
      lastUpdateTime: "2027-01-09T02:30:22Z"
      message: ReplicaSet "single-7579dbdb95" has successfully progressed.
      reason: NewReplicaSetAvailable
      status: "True"
      type: Progressing
    - lastTransitionTime: "2027-01-09T02:34:12Z"
      lastUpdateTime: "2027-01-09T02:34:12Z"
      message: Deployment does not have minimum availability.
      reason: MinimumReplicasUnavailable
      status: "False"
      type: Available
    observedGeneration: 1
    replicas: 1
    unavailableReplicas: 1
    updatedReplicas: 1
- apiVersion: apps/v1
  kind: Deployment
  metadata:
    annotations:
      deployment.kubernetes.io/revision: "1"
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"apps/v1","kind":"Deployment","metadata":{"annotations":{},"name":"web","namespace":"default"},"spec":{"replicas":2,"selector":{"matchLabels":{"app":"web"}},"template":{"metadata":{"annotations":{"sim.drainplan.dev/ready":"never"},"labels":{"app":"web"}},"spec":{"containers":[{"image":"app","name":"app"}],"nodeSelector":{"web":"true"}}}}}
    creationTimestamp: "2027-01-09T02:30:21Z"
    generation: 1
    managedFields:
    - apiVersion: apps/v1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            .: {}
            f:kubectl.kubernetes.io/last-applied-configuration: {}
        f:spec:
          f:progressDeadlineSeconds: {}
          f:replicas: {}
          f:revisionHistoryLimit: {}
          f:selector: {}
          f:strategy:
            f:rollingUpdate:
              .: {}
              f:maxSurge: {}
              f:maxUnavailable: {}
            f:type: {}
          f:template:
            f:metadata:
              f:annotations:
                .: {}
                f:sim.drainplan.dev/ready: {}
              f:labels:
                .: {}
                f:app: {}
            f:spec:
              f:containers:
                k:{"name":"app"}:
                  .: {}
                  f:image: {}
                  f:imagePullPolicy: {}
                  f:name: {}
                  f:resources: {}
                  f:terminationMessagePath: {}
                  f:terminationMessagePolicy: {}
              f:dnsPolicy: {}
              f:nodeSelector: {}
              f:restartPolicy: {}
              f:schedulerName: {}
              f:securityContext: {}
              f:terminationGracePeriodSeconds: {}
      manager: kubectl-client-side-apply
      operation: Update
      time: "2027-01-09T02:30:21Z"
    - apiVersion: apps/v1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            f:deployment.kubernetes.io/revision: {}
        f:status:
          f:availableReplicas: {}
          f:conditions:
            .: {}
            k:{"type":"Available"}:
              .: {}
              f:lastTransitionTime: {}
              f:lastUpdateTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"Progressing"}:
              .: {}
              f:lastTransitionTime: {}
              f:lastUpdateTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
          f:observedGeneration: {}
          f:readyReplicas: {}
          f:replicas: {}
          f:unavailableReplicas: {}
          f:updatedReplicas: {}
      manager: kube-controller-manager
      operation: Update
      subresource: status
      time: "2027-01-09T02:34:12Z"
    name: web
    namespace: default
    resourceVersion: "4080"
    uid: f9c2c395-c0d2-4338-b1d8-fa4d204fe399
  spec:
    progressDeadlineSeconds: 600
    replicas: 2
    revisionHistoryLimit: 10
    selector:
      matchLabels:
        app: web
    strategy:
      rollingUpdate:
        maxSurge: 25%
        maxUnavailable: 25%
      type: RollingUpdate
    template:
      metadata:
        annotations:
          sim.drainplan.dev/ready: never
        labels:
          app: web
      spec:
        containers:
        - image: app
          imagePullPolicy: Always
          name: app
          resources: {}
          terminationMessagePath: /dev/termination-log
          terminationMessagePolicy: File
        dnsPolicy: ClusterFirst
        nodeSelector:
          web: "true"
        restartPolicy: Always
        schedulerName: default-scheduler
        securityContext: {}
        terminationGracePeriodSeconds: 30
  status:
    availableReplicas: 1
    conditions:
    - lastTransitionTime: "2027-01-09T02:30:21Z"
      lastUpdateTime: "2027-01-09T02:30:22Z"
      message: ReplicaSet "web-c6cc9b465" has successfully progressed.
      reason: NewReplicaSetAvailable
      status: "True"
      type: Progressing
    - lastTransitionTime: "2027-01-09T02:34:12Z"
      lastUpdateTime: "2027-01-09T02:34:12Z"
      message: Deployment does not have minimum availability.
      reason: MinimumReplicasUnavailable
      status: "False"
      type: Available
    observedGeneration: 1
    readyReplicas: 1
    replicas: 2
    unavailableReplicas: 1
    updatedReplicas: 2
- apiVersion: apps/v1
  kind: Deployment
  metadata:
    annotations:
      deployment.kubernetes.io/revision: "1"
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"apps/v1","kind":"Deployment","metadata":{"annotations":{},"name":"cache","namespace":"shop"},"spec":{"replicas":2,"selector":{"matchLabels":{"app":"cache"}},"template":{"metadata":{"labels":{"app":"cache"}},"spec":{"affinity":{"podAntiAffinity":{"requiredDuringSchedulingIgnoredDuringExecution":[{"labelSelector":{"matchLabels":{"app":"cache"}},"topologyKey":"kubernetes.io/hostname"}]}},"containers":[{"image":"app","name":"app","volumeMounts":[{"mountPath":"/data","name":"data"}]}],"nodeSelector":{"cache":"true"},"volumes":[{"emptyDir":{},"name":"data"}]}}}}
    creationTimestamp: "2027-01-09T02:30:39Z"
    generation: 1
    managedFields:
    - apiVersion: apps/v1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            f:deployment.kubernetes.io/revision: {}
        f:status:
          f:availableReplicas: {}
          f:conditions:
            .: {}
            k:{"type":"Available"}:
              .: {}
              f:lastTransitionTime: {}
              f:lastUpdateTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"Progressing"}:
              .: {}
              f:lastTransitionTime: {}
              f:lastUpdateTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
          f:observedGeneration: {}
          f:readyReplicas: {}
          f:replicas: {}
          f:updatedReplicas: {}
      manager: kube-controller-manager
      operation: Update
      subresource: status
      time: "2027-01-09T02:30:39Z"
    - apiVersion: apps/v1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            .: {}
            f:kubectl.kubernetes.io/last-applied-configuration: {}
        f:spec:
          f:progressDeadlineSeconds: {}
          f:replicas: {}
          f:revisionHistoryLimit: {}
          f:selector: {}
          f:strategy:
            f:rollingUpdate:
              .: {}
              f:maxSurge: {}
              f:maxUnavailable: {}
            f:type: {}
          f:template:
            f:metadata:
              f:labels:
                .: {}
                f:app: {}
            f:spec:
              f:affinity:
                .: {}
                f:podAntiAffinity:
                  .: {}
                  f:requiredDuringSchedulingIgnoredDuringExecution: {}
              f:containers:
                k:{"name":"app"}:
                  .: {}
                  f:image: {}
                  f:imagePullPolicy: {}
                  f:name: {}
                  f:resources: {}
                  f:terminationMessagePath: {}
                  f:terminationMessagePolicy: {}
                  f:volumeMounts:
                    .: {}
                    k:{"mountPath":"/data"}:
                      .: {}
                      f:mountPath: {}
                      f:name: {}
              f:dnsPolicy: {}
              f:nodeSelector: {}
              f:restartPolicy: {}
              f:schedulerName: {}
              f:securityContext: {}
              f:terminationGracePeriodSeconds: {}
              f:volumes:
                .: {}
                k:{"name":"data"}:
                  .: {}
                  f:emptyDir: {}
                  f:name: {}
      manager: kubectl-client-side-apply
      operation: Update
      time: "2027-01-09T02:30:39Z"
    name: cache
    namespace: shop
    resourceVersion: "716"
    uid: 154eaa1b-b11c-48de-b080-b0ccd15674e3
  spec:
    progressDeadlineSeconds: 600
    replicas: 2
    revisionHistoryLimit: 10
    selector:
      matchLabels:
        app: cache
    strategy:
      rollingUpdate:
        maxSurge: 25%
        maxUnavailable: 25%
      type: RollingUpdate
    template:
      metadata:
        labels:
          app: cache
      spec:
        affinity:
          podAntiAffinity:
            requiredDuringSchedulingIgnoredDuringExecution:
            - labelSelector:
                matchLabels:
                  app: cache
              topologyKey: kubernetes.io/hostname
        containers:
        - image: app
          imagePullPolicy: Always
          name: app
          resources: {}
          terminationMessagePath: /dev/termination-log
          terminationMessagePolicy: File
          volumeMounts:
          - mountPath: /data
            name: data
        dnsPolicy: ClusterFirst
        nodeSelector:
          cache: "true"
        restartPolicy: Always
        schedulerName: default-scheduler
        securityContext: {}
        terminationGracePeriodSeconds: 30
        volumes:
        - emptyDir: {}
          name: data
  status:
    availableReplicas: 2
    conditions:
    - lastTransitionTime: "2027-01-09T02:30:39Z"
      lastUpdateTime: "2027-01-09T02:30:39Z"
      message: Deployment has minimum availability.
      reason: MinimumReplicasAvailable
      status: "True"
      type: Available
    - lastTransitionTime: "2027-01-09T02:30:39Z"
      lastUpdateTime: "2027-01-09T02:30:39Z"
      message: ReplicaSet "cache-7bf778587d" has successfully progressed.
      reason: NewReplicaSetAvailable
      status: "True"
      type: Progressing
    observedGeneration: 1
    readyReplicas: 2
    replicas: 2
    updatedReplicas: 2
- apiVersion: apps/v1
  kind: Deployment
  metadata:
    annotations:
      deployment.kubernetes.io/revision: "1"
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"apps/v1","kind":"Deployment","metadata":{"annotations":{},"name":"cart","namespace":"shop"},"spec":{"replicas":2,"selector":{"matchLabels":{"app":"cart"}},"template":{"metadata":{"labels":{"app":"cart"}},"spec":{"containers":[{"image":"app","name":"app"}],"nodeSelector":{"cart":"true"}}}}}
    creationTimestamp: "2027-01-09T02:30:21Z"
    generation: 1
    managedFields:
    - apiVersion: apps/v1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            .: {}
            f:kubectl.kubernetes.io/last-applied-configuration: {}
        f:spec:
          f:progressDeadlineSeconds: {}
          f:replicas: {}
          f:revisionHistoryLimit: {}
          f:selector: {}
          f:strategy:
            f:rollingUpdate:
              .: {}
              f:maxSurge: {}
              f:maxUnavailable: {}
            f:type: {}
          f:template:
            f:metadata:
              f:labels:
                .: {}
                f:app: {}
            f:spec:
              f:containers:
                k:{"name":"app"}:
                  .: {}
                  f:image: {}
                  f:imagePullPolicy: {}
                  f:name: {}
                  f:resources: {}
                  f:terminationMessagePath: {}
                  f:terminationMessagePolicy: {}
              f:dnsPolicy: {}
              f:nodeSelector: {}
              f:restartPolicy: {}
              f:schedulerName: {}
              f:securityContext: {}
              f:terminationGracePeriodSeconds: {}
      manager: kubectl-client-side-apply
      operation: Update
      time: "2027-01-09T02:30:21Z"
    - apiVersion: apps/v1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            f:deployment.kubernetes.io/revision: {}
        f:status:
          f:availableReplicas: {}
          f:conditions:
            .: {}
            k:{"type":"Available"}:
              .: {}
              f:lastTransitionTime: {}
              f:lastUpdateTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"Progressing"}:
              .: {}
              f:lastTransitionTime: {}
              f:lastUpdateTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
          f:observedGeneration: {}
          f:readyReplicas: {}
          f:replicas: {}
          f:updatedReplicas: {}
      manager: kube-controller-manager
      operation: Update
      subresource: status
      time: "2027-01-09T02:30:23Z"
    name: cart
    namespace: shop
    resourceVersion: "350"
    uid: 80ee0431-0eea-437a-9f6f-585294a8f650
  spec:
    progressDeadlineSeconds: 600
    replicas: 2
    revisionHistoryLimit: 10
    selector:
      matchLabels:
        app: cart
    strategy:
      rollingUpdate:
        maxSurge: 25%
        maxUnavailable: 25%
      type: RollingUpdate
    template:
      metadata:
        labels:
          app: cart
      spec:
        containers:
        - image: app
          imagePullPolicy: Always
          name: app
          resources: {}
          terminationMessagePath: /dev/termination-log
          terminationMessagePolicy: File
        dnsPolicy: ClusterFirst
        nodeSelector:
          cart: "true"
        restartPolicy: Always
        schedulerName: default-scheduler
        securityContext: {}
        terminationGracePeriodSeconds: 30
  status:
    availableReplicas: 2
    conditions:
    - lastTransitionTime: "2027-01-09T02:30:23Z"
      lastUpdateTime: "2027-01-09T02:30:23Z"
      message: Deployment has minimum availability.
      reason: MinimumReplicasAvailable
      status: "True"
      type: Available
    - lastTransitionTime: "2027-01-09T02:30:21Z"
      lastUpdateTime: "2027-01-09T02:30:23Z"
      message: ReplicaSet "cart-556cdb4c55" has successfully progressed.
      reason: NewReplicaSetAvailable
      status: "True"
      type: Progressing
    observedGeneration: 1
    readyReplicas: 2
    replicas: 2
    updatedReplicas: 2
- apiVersion: apps/v1
  kind: Deployment
  metadata:
    annotations:
      deployment.kubernetes.io/revision: "1"
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"apps/v1","kind":"Deployment","metadata":{"annotations":{},"name":"database","namespace":"shop"},"spec":{"replicas":1,"selector":{"matchLabels":{"app":"database"}},"template":{"metadata":{"labels":{"app":"database"}},"spec":{"containers":[{"image":"app","name":"app","volumeMounts":[{"mountPath":"/data","name":"data"}]}],"nodeSelector":{"database":"true"},"volumes":[{"hostPath":{"path":"/srv/database"},"name":"data"}]}}}}
    creationTimestamp: "2027-01-09T02:30:39Z"
    generation: 1
    managedFields:
    - apiVersion: apps/v1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            f:deployment.kubernetes.io/revision: {}
        f:status:
          f:availableReplicas: {}
          f:conditions:
            .: {}
            k:{"type":"Available"}:
              .: {}
              f:lastTransitionTime: {}
              f:lastUpdateTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"Progressing"}:
              .: {}
              f:lastTransitionTime: {}
              f:lastUpdateTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
          f:observedGeneration: {}
          f:readyReplicas: {}
          f:replicas: {}
          f:updatedReplicas: {}
      manager: kube-controller-manager
      operation: Update
      subresource: status
      time: "2027-01-09T02:30:39Z"
    - apiVersion: apps/v1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            .: {}
            f:kubectl.kubernetes.io/last-applied-configuration: {}
        f:spec:
          f:progressDeadlineSeconds: {}
          f:replicas: {}
          f:revisionHistoryLimit: {}
          f:selector: {}
          f:strategy:
            f:rollingUpdate:
              .: {}
              f:maxSurge: {}
              f:maxUnavailable: {}
            f:type: {}
          f:template:
            f:metadata:
              f:labels:
                .: {}
                f:app: {}
            f:spec:
              f:containers:
                k:{"name":"app"}:
                  .: {}
                  f:image: {}
                  f:imagePullPolicy: {}
                  f:name: {}
                  f:resources: {}
                  f:terminationMessagePath: {}
                  f:terminationMessagePolicy: {}
                  f:volumeMounts:
                    .: {}
                    k:{"mountPath":"/data"}:
                      .: {}
                      f:mountPath: {}
                      f:name: {}
              f:dnsPolicy: {}
              f:nodeSelector: {}
              f:restartPolicy: {}
              f:schedulerName: {}
              f:securityContext: {}
              f:terminationGracePeriodSeconds: {}
              f:volumes:
                .: {}
                k:{"name":"data"}:
                  .: {}
                  f:hostPath:
                    .: {}
                    f:path: {}
                    f:type: {}
                  f:name: {}
      manager: kubectl-client-side-apply
      operation: Update
      time: "2027-01-09T02:30:39Z"
    name: database
    namespace: shop
    resourceVersion: "707"
    uid: d5f52e85-acb6-44e2-adaa-0555d21fbf2a
  spec:
    progressDeadlineSeconds: 600
    replicas: 1
    revisionHistoryLimit: 10
    selector:
      matchLabels:
        app: database
    strategy:
      rollingUpdate:
        maxSurge: 25%
        maxUnavailable: 25%
      type: RollingUpdate
    template:
      metadata:
        labels:
          app: database
      spec:
        containers:
        - image: app
          imagePullPolicy: Always
          name: app
          resources: {}
          terminationMessagePath: /dev/termination-log
          terminationMessagePolicy: File
          volumeMounts:
          - mountPath: /data
            name: data
        dnsPolicy: ClusterFirst
        nodeSelector:
          database: "true"
        restartPolicy: Always
        schedulerName: default-scheduler
        securityContext: {}
        terminationGracePeriodSeconds: 30
        volumes:
        - hostPath:
            path: /srv/database
            type: ""
          name: data
  status:
    availableReplicas: 1
    conditions:
    - lastTransitionTime: "2027-01-09T02:30:39Z"
      lastUpdateTime: "2027-01-09T02:30:39Z"
      message: Deployment has minimum availability.
      reason: MinimumReplicasAvailable
      status: "True"
      type: Available
    - lastTransitionTime: "2027-01-09T02:30:39Z"
      lastUpdateTime: "2027-01-09T02:30:39Z"
      message: ReplicaSet "database-5f548c5c74" has successfully progressed.
      reason: NewReplicaSetAvailable
      status: "True"
      type: Progressing
    observedGeneration: 1
    readyReplicas: 1
    replicas: 1
    updatedReplicas: 1
- apiVersion: apps/v1
  kind: ReplicaSet
  metadata:
    annotations:
      deployment.kubernetes.io/desired-replicas: "1"
      deployment.kubernetes.io/max-replicas: "2"
      deployment.kubernetes.io/revision: "1"
    creationTimestamp: "2027-01-09T02:30:21Z"
    generation: 1
    labels:
      app: single
      pod-template-hash: 7579dbdb95
    name: single-7579dbdb95
    namespace: default
    ownerReferences:
    - apiVersion: apps/v1
      blockOwnerDeletion: true
      controller: true
      kind: Deployment
      name: single
      uid: 5cc1e290-b840-4400-8556-b5cff8b7ac64
    resourceVersion: "4092"
    uid: d1991dcb-eb14-4c81-835e-ff7eb5fe88c4
  spec:
    replicas: 1
    selector:
      matchLabels:
        app: single
        pod-template-hash: 7579dbdb95
    template:
      metadata:
        annotations:
          sim.drainplan.dev/ready: never
        labels:
          app: single
          pod-template-hash: 7579dbdb95
      spec:
        containers:
        - image: app
          imagePullPolicy: Always
          name: app
          resources: {}
          terminationMessagePath: /dev/termination-log
          terminationMessagePolicy: File
        dnsPolicy: ClusterFirst
        nodeSelector:
          single: "true"
        restartPolicy: Always
        schedulerName: default-scheduler
        securityContext: {}
        terminationGracePeriodSeconds: 30
  status:
    fullyLabeledReplicas: 1
    observedGeneration: 1
    replicas: 1
- apiVersion: apps/v1
  kind: ReplicaSet
  metadata:
    annotations:
      deployment.kubernetes.io/desired-replicas: "2"
      deployment.kubernetes.io/max-replicas: "3"
      deployment.kubernetes.io/revision: "1"
    creationTimestamp: "2027-01-09T02:30:21Z"
    generation: 1
    labels:
      app: web
      pod-template-hash: c6cc9b465
    name: web-c6cc9b465
    namespace: default
    ownerReferences:
    - apiVersion: apps/v1
      blockOwnerDeletion: true
      controller: true
      kind: Deployment
      name: web
      uid: f9c2c395-c0d2-4338-b1d8-fa4d204fe399
    resourceVersion: "4079"
    uid: 30370379-5819-4414-9413-94669cffaf47
  spec:
    replicas: 2
    selector:
      matchLabels:
        app: web
        pod-template-hash: c6cc9b465
    template:
      metadata:
        annotations:
          sim.drainplan.dev/ready: never
        labels:
          app: web
          pod-template-hash: c6cc9b465
      spec:
        containers:
        - image: app
          imagePullPolicy: Always
          name: app
          resources: {}
          terminationMessagePath: /dev/termination-log
          terminationMessagePolicy: File
        dnsPolicy: ClusterFirst
        nodeSelector:
          web: "true"
        restartPolicy: Always
        schedulerName: default-scheduler
        securityContext: {}
        terminationGracePeriodSeconds: 30
  status:
    availableReplicas: 1
    fullyLabeledReplicas: 2
    observedGeneration: 1
    readyReplicas: 1
    replicas: 2
- apiVersion: apps/v1
  kind: ReplicaSet
  metadata:
    annotations:
      deployment.kubernetes.io/desired-replicas: "2"
      deployment.kubernetes.io/max-replicas: "3"
      deployment.kubernetes.io/revision: "1"
    creationTimestamp: "2027-01-09T02:30:39Z"
    generation: 1
    labels:
      app: cache
      pod-template-hash: 7bf778587d
    name: cache-7bf778587d
    namespace: shop
    ownerReferences:
    - apiVersion: apps/v1
      blockOwnerDeletion: true
      controller: true
      kind: Deployment
      name: cache
      uid: 154eaa1b-b11c-48de-b080-b0ccd15674e3
    resourceVersion: "715"
    uid: 4f584705-292e-41fe-8cb4-e5ffe3b6d1eb
  spec:
    replicas: 2
    selector:
      matchLabels:
        app: cache
        pod-template-hash: 7bf778587d
    template:
      metadata:
        labels:
          app: cache
          pod-template-hash: 7bf778587d
      spec:
        affinity:
          podAntiAffinity:
            requiredDuringSchedulingIgnoredDuringExecution:
            - labelSelector:
                matchLabels:
                  app: cache
              topologyKey: kubernetes.io/hostname
        containers:
        - image: app
          imagePullPolicy: Always
          name: app
          resources: {}
          terminationMessagePath: /dev/termination-log
          terminationMessagePolicy: File
          volumeMounts:
          - mountPath: /data
            name: data
        dnsPolicy: ClusterFirst
        nodeSelector:
          cache: "true"
        restartPolicy: Always
        schedulerName: default-scheduler
        securityContext: {}
        terminationGracePeriodSeconds: 30
        volumes:
        - emptyDir: {}
          name: data
  status:
    availableReplicas: 2
    fullyLabeledReplicas: 2
    observedGeneration: 1
    readyReplicas: 2
    replicas: 2
- apiVersion: apps/v1
  kind: ReplicaSet
  metadata:
    annotations:
      deployment.kubernetes.io/desired-replicas: "2"
      deployment.kubernetes.io/max-replicas: "3"
      deployment.kubernetes.io/revision: "1"
    creationTimestamp: "2027-01-09T02:30:21Z"
    generation: 1
    labels:
      app: cart
      pod-template-hash: 556cdb4c55
    name: cart-556cdb4c55
    namespace: shop
    ownerReferences:
    - apiVersion: apps/v1
      blockOwnerDeletion: true
      controller: true
      kind: Deployment
      name: cart
      uid: 80ee0431-0eea-437a-9f6f-585294a8f650
    resourceVersion: "346"
    uid: c284f77f-6ff0-463b-9d18-86980f47f38e
  spec:
    replicas: 2
    selector:
      matchLabels:
        app: cart
        pod-template-hash: 556cdb4c55
    template:
      metadata:
        labels:
          app: cart
          pod-template-hash: 556cdb4c55
      spec:
        containers:
        - image: app
          imagePullPolicy: Always
          name: app
          resources: {}
          terminationMessagePath: /dev/termination-log
          terminationMessagePolicy: File
        dnsPolicy: ClusterFirst
        nodeSelector:
          cart: "true"
        restartPolicy: Always
        schedulerName: default-scheduler
        securityContext: {}
        terminationGracePeriodSeconds: 30
  status:
    availableReplicas: 2
    fullyLabeledReplicas: 2
    observedGeneration: 1
    readyReplicas: 2
    replicas: 2
- apiVersion: apps/v1
  kind: ReplicaSet
  metadata:
    annotations:
      deployment.kubernetes.io/desired-replicas: "1"
      deployment.kubernetes.io/max-replicas: "2"
      deployment.kubernetes.io/revision: "1"
    creationTimestamp: "2027-01-09T02:30:39Z"
    generation: 1
    labels:
      app: database
      pod-template-hash: 5f548c5c74
    name: database-5f548c5c74
    namespace: shop
    ownerReferences:
    - apiVersion: apps/v1
      blockOwnerDeletion: true
      controller: true
      kind: Deployment
      name: database
      uid: d5f52e85-acb6-44e2-adaa-0555d21fbf2a
    resourceVersion: "698"
    uid: a187954e-2509-4894-ac67-327a6ce049b7
  spec:
    replicas: 1
    selector:
      matchLabels:
        app: database
        pod-template-hash: 5f548c5c74
    template:
      metadata:
        labels:
          app: database
          pod-template-hash: 5f548c5c74
      spec:
        containers:
        - image: app
          imagePullPolicy: Always
          name: app
          resources: {}
          terminationMessagePath: /dev/termination-log
          terminationMessagePolicy: File
          volumeMounts:
          - mountPath: /data
            name: data
        dnsPolicy: ClusterFirst
        nodeSelector:
          database: "true"
        restartPolicy: Always
        schedulerName: default-scheduler
        securityContext: {}
        terminationGracePeriodSeconds: 30
        volumes:
        - hostPath:
            path: /srv/database
            type: ""
          name: data
  status:
    availableReplicas: 1
    fullyLabeledReplicas: 1
    observedGeneration: 1
    readyReplicas: 1
    replicas: 1
- apiVersion: batch/v1
  kind: CronJob
  metadata:
    annotations:
      drainplan.dev/on-node: "true"
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"batch/v1","kind":"CronJob","metadata":{"annotations":{"drainplan.dev/on-node":"true"},"name":"endless","namespace":"drainplan-jobs"},"spec":{"jobTemplate":{"spec":{"template":{"spec":{"containers":[{"image":"app","name":"app"}],"restartPolicy":"Never"}}}},"schedule":"@yearly","suspend":true}}
    creationTimestamp: "2027-01-09T02:30:27Z"
    generation: 1
    name: endless
    namespace: drainplan-jobs
    resourceVersion: "454"
    uid: 1d6cf16e-f9f2-4eb5-9745-b4063729b64b
  spec:
    concurrencyPolicy: Allow
    failedJobsHistoryLimit: 1
    jobTemplate:
      metadata: {}
      spec:
        template:
          metadata: {}
          spec:
            containers:
            - image: app
              imagePullPolicy: Always
              name: app
              resources: {}
              terminationMessagePath: /dev/termination-log
              terminationMessagePolicy: File
            dnsPolicy: ClusterFirst
            restartPolicy: Never
            schedulerName: default-scheduler
            securityContext: {}
            terminationGracePeriodSeconds: 30
    schedule: '@yearly'
    successfulJobsHistoryLimit: 3
    suspend: true
  status: {}
- apiVersion: batch/v1
  kind: CronJob
  metadata:
    annotations:
      drainplan.dev/on-node: "true"
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"batch/v1","kind":"CronJob","metadata":{"annotations":{"drainplan.dev/on-node":"true"},"name":"quick","namespace":"drainplan-jobs"},"spec":{"jobTemplate":{"spec":{"template":{"metadata":{"annotations":{"sim.drainplan.dev/complete-after":"100ms"}},"spec":{"containers":[{"image":"app","name":"app"}],"restartPolicy":"Never"}}}},"schedule":"@yearly","suspend":true}}
    creationTimestamp: "2027-01-09T02:30:27Z"
    generation: 1
    name: quick
    namespace: drainplan-jobs
    resourceVersion: "453"
    uid: 00a33f4f-8431-4925-a8fe-9fc58077455c
  spec:
    concurrencyPolicy: Allow
    failedJobsHistoryLimit: 1
    jobTemplate:
      metadata: {}
      spec:
        template:
          metadata:
            annotations:
              sim.drainplan.dev/complete-after: 100ms
          spec:
            containers:
            - image: app
              imagePullPolicy: Always
              name: app
              resources: {}
              terminationMessagePath: /dev/termination-log
              terminationMessagePolicy: File
            dnsPolicy: ClusterFirst
            restartPolicy: Never
            schedulerName: default-scheduler
            securityContext: {}
            terminationGracePeriodSeconds: 30
    schedule: '@yearly'
    successfulJobsHistoryLimit: 3
    suspend: true
  status: {}
- apiVersion: batch/v1
  kind: Job
  metadata:
    creationTimestamp: "2027-01-09T02:31:08Z"
    generation: 1
    labels:
      drainplan.dev/job: after-return
    name: job-after-return-151beaa8-1
    namespace: drainplan-jobs
    resourceVersion: "1569"
    uid: 5df2ec1f-bc22-4a0b-a16f-449fc7c4879e
  spec:
    backoffLimit: 0
    completionMode: NonIndexed
    completions: 1
    manualSelector: false
    parallelism: 1
    podReplacementPolicy: TerminatingOrFailed
    selector:
      matchLabels:
        batch.kubernetes.io/controller-uid: 5df2ec1f-bc22-4a0b-a16f-449fc7c4879e
    suspend: true
    template:
      metadata:
        annotations:
          cluster-autoscaler.kubernetes.io/safe-to-evict: "false"
          karpenter.sh/do-not-disrupt: "true"
          sim.drainplan.dev/complete-after: 100ms
        labels:
          batch.kubernetes.io/controller-uid: 5df2ec1f-bc22-4a0b-a16f-449fc7c4879e
          batch.kubernetes.io/job-name: job-after-return-151beaa8-1
          controller-uid: 5df2ec1f-bc22-4a0b-a16f-449fc7c4879e
          drainplan.dev/job: after-return
          job-name: job-after-return-151beaa8-1
      spec:
        containers:
        - env:
          - name: NODE_NAME
            value: job
          - name: PLAN_NAME
            value: job
          image: app
          imagePullPolicy: Always
          name: app
          resources: {}
          terminationMessagePath: /dev/termination-log
          terminationMessagePolicy: File
        dnsPolicy: ClusterFirst
        nodeName: job
        restartPolicy: Never
        schedulerName: default-scheduler
        securityContext: {}
        terminationGracePeriodSeconds: 30
        tolerations:
        - operator: Exists
  status:
    conditions:
    - lastProbeTime: "2027-01-09T02:31:08Z"
      lastTransitionTime: "2027-01-09T02:31:08Z"
      message: Job suspended
      reason: JobSuspended
      status: "True"
      type: Suspended
    ready: 0
    terminating: 0
    uncountedTerminatedPods: {}
- apiVersion: batch/v1
  kind: Job
  metadata:
    annotations:
      drainplan.dev/started: "true"
    creationTimestamp: "2027-01-09T02:31:08Z"
    generation: 3
    labels:
      drainplan.dev/job: before-drain
    name: job-before-drain-151beaa8-1
    namespace: drainplan-jobs
    resourceVersion: "1767"
    uid: 7153c22a-9490-4b6f-a493-9311d4ee37f7
  spec:
    backoffLimit: 0
    completionMode: NonIndexed
    completions: 1
    manualSelector: false
    parallelism: 1
    podReplacementPolicy: TerminatingOrFailed
    selector:
      matchLabels:
        batch.kubernetes.io/controller-uid: 7153c22a-9490-4b6f-a493-9311d4ee37f7
    suspend: false
    template:
      metadata:
        annotations:
          cluster-autoscaler.kubernetes.io/safe-to-evict: "false"
          karpenter.sh/do-not-disrupt: "true"
          sim.drainplan.dev/complete-after: 100ms
        labels:
          batch.kubernetes.io/controller-uid: 7153c22a-9490-4b6f-a493-9311d4ee37f7
          batch.kubernetes.io/job-name: job-before-drain-151beaa8-1
          controller-uid: 7153c22a-9490-4b6f-a493-9311d4ee37f7
          drainplan.dev/job: before-drain
          job-name: job-before-drain-151beaa8-1
      spec:
        containers:
        - env:
          - name: NODE_NAME
            value: job
          - name: PLAN_NAME
            value: job
          image: app
          imagePullPolicy: Always
          name: app
          resources: {}
          terminationMessagePath: /dev/termination-log
          terminationMessagePolicy: File
        dnsPolicy: ClusterFirst
        nodeName: job
        restartPolicy: Never
        schedulerName: default-scheduler
        securityContext: {}
        terminationGracePeriodSeconds: 30
        tolerations:
        - operator: Exists
    ttlSecondsAfterFinished: 3600
  status:
    completionTime: "2027-01-09T02:31:11Z"
    conditions:
    - lastProbeTime: "2027-01-09T02:31:10Z"
      lastTransitionTime: "2027-01-09T02:31:10Z"
      message: Job resumed
      reason: JobResumed
      status: "False"
      type: Suspended
    - lastProbeTime: "2027-01-09T02:31:11Z"
      lastTransitionTime: "2027-01-09T02:31:11Z"
      message: Reached expected number of succeeded pods
      reason: CompletionsReached
      status: "True"
      type: SuccessCriteriaMet
    - lastProbeTime: "2027-01-09T02:31:11Z"
      lastTransitionTime: "2027-01-09T02:31:11Z"
      message: Reached expected number of succeeded pods
      reason: CompletionsReached
      status: "True"
      type: Complete
    ready: 0
    startTime: "2027-01-09T02:31:10Z"
    succeeded: 1
    terminating: 0
    uncountedTerminatedPods: {}
- apiVersion: batch/v1
  kind: Job
  metadata:
    annotations:
      drainplan.dev/ran: "true"
      drainplan.dev/started: "true"
    creationTimestamp: "2027-01-09T02:31:13Z"
    generation: 2
    labels:
      drainplan.dev/job: maintenance
    name: job-maintenance-151beaa8-1
    namespace: drainplan-jobs
    resourceVersion: "1820"
    uid: dce98c97-a10b-4d14-8683-139b99bf16ef
  spec:
    backoffLimit: 0
    completionMode: NonIndexed
    completions: 1
    manualSelector: false
    parallelism: 1
    podReplacementPolicy: TerminatingOrFailed
    selector:
      matchLabels:
        batch.kubernetes.io/controller-uid: dce98c97-a10b-4d14-8683-139b99bf16ef
    suspend: false
    template:
      metadata:
        annotations:
          cluster-autoscaler.kubernetes.io/safe-to-evict: "false"
          karpenter.sh/do-not-disrupt: "true"
        labels:
          batch.kubernetes.io/controller-uid: dce98c97-a10b-4d14-8683-139b99bf16ef
          batch.kubernetes.io/job-name: job-maintenance-151beaa8-1
          controller-uid: dce98c97-a10b-4d14-8683-139b99bf16ef
          drainplan.dev/job: maintenance
          job-name: job-maintenance-151beaa8-1
      spec:
        containers:
        - env:
          - name: NODE_NAME
            value: job
          - name: PLAN_NAME
            value: job
          image: app
          imagePullPolicy: Always
          name: app
          resources: {}
          terminationMessagePath: /dev/termination-log
          terminationMessagePolicy: File
        dnsPolicy: ClusterFirst
        nodeName: job
        restartPolicy: Never
        schedulerName: default-scheduler
        securityContext: {}
        terminationGracePeriodSeconds: 30
        tolerations:
        - operator: Exists
  status:
    active: 1
    conditions:
    - lastProbeTime: "2027-01-09T02:31:13Z"
      lastTransitionTime: "2027-01-09T02:31:13Z"
      message: Job resumed
      reason: JobResumed
      status: "False"
      type: Suspended
    ready: 1
    startTime: "2027-01-09T02:31:13Z"
    terminating: 0
    uncountedTerminatedPods: {}
- apiVersion: v1
  kind: Pod
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"v1","kind":"Pod","metadata":{"annotations":{},"name":"batch","namespace":"default"},"spec":{"containers":[{"image":"app","name":"app"}],"nodeSelector":{"batch":"true"},"restartPolicy":"Never"}}
    creationTimestamp: "2027-01-09T02:30:21Z"
    generation: 1
    name: batch
    namespace: default
    resourceVersion: "291"
    uid: 787b3fbc-b553-45e9-abdb-3cda6d3d9834
  spec:
    containers:
    - image: app
      imagePullPolicy: Always
      name: app
      resources: {}
      terminationMessagePath: /dev/termination-log
      terminationMessagePolicy: File
      volumeMounts:
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-j4jl7
        readOnly: true
    dnsPolicy: ClusterFirst
    enableServiceLinks: true
    nodeName: late-drain
    nodeSelector:
      batch: "true"
    preemptionPolicy: PreemptLowerPriority
    priority: 0
    restartPolicy: Never
    schedulerName: default-scheduler
    securityContext: {}
    serviceAccount: default
    serviceAccountName: default
    terminationGracePeriodSeconds: 30
    tolerations:
    - effect: NoExecute
      key: node.kubernetes.io/not-ready
      operator: Exists
      tolerationSeconds: 300
    - effect: NoExecute
      key: node.kubernetes.io/unreachable
      operator: Exists
      tolerationSeconds: 300
    volumes:
    - name: kube-api-access-j4jl7
      projected:
        defaultMode: 420
        sources:
        - serviceAccountToken:
            expirationSeconds: 3607
            path: token
        - configMap:
            items:
            - key: ca.crt
              path: ca.crt
            name: kube-root-ca.crt
        - downwardAPI:
            items:
            - fieldRef:
                apiVersion: v1
                fieldPath: metadata.namespace
              path: namespace
  status:
    conditions:
    - lastProbeTime: null
      lastTransitionTime: "2027-01-09T02:30:21Z"
      status: "True"
      type: PodReadyToStartContainers
    - lastProbeTime: null
      lastTransitionTime: "2027-01-09T02:30:21Z"
      status: "True"
      type: Initialized
    - lastProbeTime: null
      lastTransitionTime: "2027-01-09T02:30:21Z"
      status: "True"
      type: ContainersReady
    - lastProbeTime: null
      lastTransitionTime: "2027-01-09T02:30:21Z"
      status: "True"
      type: Ready
    - lastProbeTime: null
      lastTransitionTime: "2027-01-09T02:30:21Z"
      status: "True"
      type: PodScheduled
    containerStatuses:
    - image: app
      imageID: ""
      lastState: {}
      name: app
      ready: true
      restartCount: 0
      started: true
      state:
        running:
          startedAt: "2027-01-09T02:30:21Z"
    phase: Running
    podIP: 10.0.0.1
    podIPs:
    - ip: 10.0.0.1
    qosClass: BestEffort
    startTime: "2027-01-09T02:30:21Z"
- apiVersion: v1
  kind: Pod
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"v1","kind":"Pod","metadata":{"annotations":{},"name":"bystander","namespace":"default"},"spec":{"containers":[{"image":"app","name":"app"}],"nodeName":"operated"}}
    creationTimestamp: "2027-01-09T02:30:29Z"
    generation: 1
    name: bystander
    namespace: default
    resourceVersion: "488"
    uid: e953ad05-69f7-48ae-8a4d-050ac470bf63
  spec:
    containers:
    - image: app
      imagePullPolicy: Always
      name: app
      resources: {}
      terminationMessagePath: /dev/termination-log
      terminationMessagePolicy: File
      volumeMounts:
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-84pn5
        readOnly: true
    dnsPolicy: ClusterFirst
    enableServiceLinks: true
    nodeName: operated
    preemptionPolicy: PreemptLowerPriority
    priority: 0
    restartPolicy: Always
    schedulerName: default-scheduler
    securityContext: {}
    serviceAccount: default
    serviceAccountName: default
    terminationGracePeriodSeconds: 30
    tolerations:
    - effect: NoExecute
      key: node.kubernetes.io/not-ready
      operator: Exists
      tolerationSeconds: 300
    - effect: NoExecute
      key: node.kubernetes.io/unreachable
      operator: Exists
      tolerationSeconds: 300
    volumes:
    - name: kube-api-access-84pn5
      projected:
        defaultMode: 420
        sources:
        - serviceAccountToken:
            expirationSeconds: 3607
            path: token
        - configMap:
            items:
            - key: ca.crt
              path: ca.crt
            name: kube-root-ca.crt
        - downwardAPI:
            items:
            - fieldRef:
                apiVersion: v1
                fieldPath: metadata.namespace
              path: namespace
  status:
    conditions:
    - lastProbeTime: null
      lastTransitionTime: "2027-01-09T02:30:29Z"
      status: "True"
      type: PodScheduled
    - lastProbeTime: null
      lastTransitionTime: "2027-01-09T02:30:29Z"
      status: "True"
      type: PodReadyToStartContainers
    - lastProbeTime: null
      lastTransitionTime: "2027-01-09T02:30:29Z"
      status: "True"
      type: Initialized
    - lastProbeTime: null
      lastTransitionTime: "2027-01-09T02:30:29Z"
      status: "True"
      type: ContainersReady
    - lastProbeTime: null
      lastTransitionTime: "2027-01-09T02:30:29Z"
      status: "True"
      type: Ready
    containerStatuses:
    - image: app
      imageID: ""
      lastState: {}
      name: app
      ready: true
      restartCount: 0
      started: true
      state:
        running:
          startedAt: "2027-01-09T02:30:29Z"
    phase: Running
    podIP: 10.0.0.5
    podIPs:
    - ip: 10.0.0.5
    qosClass: BestEffort
    startTime: "2027-01-09T02:30:29Z"
- apiVersion: v1
  kind: Pod
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"v1","kind":"Pod","metadata":{"annotations":{},"labels":{"app":"operated"},"name":"operated","namespace":"default"},"spec":{"containers":[{"image":"app","name":"app"}],"nodeName":"operated"}}
    creationTimestamp: "2027-01-09T02:30:29Z"
    generation: 1
    labels:
      app: operated
    name: operated
    namespace: default
    resourceVersion: "484"
    uid: 83ce4ea0-c47e-438c-9104-cb741fb40f29
  spec:
    containers:
    - image: app
      imagePullPolicy: Always
      name: app
      resources: {}
      terminationMessagePath: /dev/termination-log
      terminationMessagePolicy: File
      volumeMounts:
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-kc7s9
        readOnly: true
    dnsPolicy: ClusterFirst
    enableServiceLinks: true
    nodeName: operated
    preemptionPolicy: PreemptLowerPriority
    priority: 0
    restartPolicy: Always
    schedulerName: default-scheduler
    securityContext: {}
    serviceAccount: default
    serviceAccountName: default
    terminationGracePeriodSeconds: 30
    tolerations:
    - effect: NoExecute
      key: node.kubernetes.io/not-ready
      operator: Exists
      tolerationSeconds: 300
    - effect: NoExecute
      key: node.kubernetes.io/unreachable
      operator: Exists
      tolerationSeconds: 300
    volumes:
    - name: kube-api-access-kc7s9
      projected:
        defaultMode: 420
        sources:
        - serviceAccountToken:
            expirationSeconds: 3607
            path: token
        - configMap:
            items:
            - key: ca.crt
              path: ca.crt
            name: kube-root-ca.crt
        - downwardAPI:
            items:
            - fieldRef:
                apiVersion: v1
                fieldPath: metadata.namespace
              path: namespace
  status:
    conditions:
    - lastProbeTime: null
      lastTransitionTime: "2027-01-09T02:30:29Z"
      status: "True"
      type: PodScheduled
    - lastProbeTime: null
      lastTransitionTime: "2027-01-09T02:30:29Z"
      status: "True"
      type: PodReadyToStartContainers
    - lastProbeTime: null
      lastTransitionTime: "2027-01-09T02:30:29Z"
      status: "True"
      type: Initialized
    - lastProbeTime: null
      lastTransitionTime: "2027-01-09T02:30:29Z"
      status: "True"
      type: ContainersReady
    - lastProbeTime: null
      lastTransitionTime: "2027-01-09T02:30:29Z"
      status: "True"
      type: Ready
    containerStatuses:
    - image: app
      imageID: ""
      lastState: {}
      name: app
      ready: true
      restartCount: 0
      started: true
      state:
        running:
          startedAt: "2027-01-09T02:30:29Z"
    phase: Running
    podIP: 10.0.0.4
    podIPs:
    - ip: 10.0.0.4
    qosClass: BestEffort
    startTime: "2027-01-09T02:30:29Z"
- apiVersion: v1
  kind: Pod
  metadata:
    creationTimestamp: "2027-01-09T02:30:33Z"
    generation: 1
    labels:
      run: paused
    name: paused
    namespace: default
    resourceVersion: "576"
    uid: e97b560b-9934-416b-b518-c34bb87a784d
  spec:
    containers:
    - image: registry.example/build:1
      imagePullPolicy: IfNotPresent
      name: paused
      resources: {}
      terminationMessagePath: /dev/termination-log
      terminationMessagePolicy: File
      volumeMounts:
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-n4k47
        readOnly: true
    dnsPolicy: ClusterFirst
    enableServiceLinks: true
    nodeName: paused
    preemptionPolicy: PreemptLowerPriority
    priority: 0
    restartPolicy: Never
    schedulerName: default-scheduler
    securityContext: {}
    serviceAccount: default
    serviceAccountName: default
    terminationGracePeriodSeconds: 30
    tolerations:
    - effect: NoExecute
      key: node.kubernetes.io/not-ready
      operator: Exists
      tolerationSeconds: 300
    - effect: NoExecute
      key: node.kubernetes.io/unreachable
      operator: Exists
      tolerationSeconds: 300
    volumes:
    - name: kube-api-access-n4k47
      projected:
        defaultMode: 420
        sources:
        - serviceAccountToken:
            expirationSeconds: 3607
            path: token
        - configMap:
            items:
            - key: ca.crt
              path: ca.crt
            name: kube-root-ca.crt
        - downwardAPI:
            items:
            - fieldRef:
                apiVersion: v1
                fieldPath: metadata.namespace
              path: namespace
  status:
    conditions:
    - lastProbeTime: null
      lastTransitionTime: "2027-01-09T02:30:33Z"
      status: "True"
      type: PodScheduled
    - lastProbeTime: null
      lastTransitionTime: "2027-01-09T02:30:33Z"
      status: "True"
      type: PodReadyToStartContainers
    - lastProbeTime: null
      lastTransitionTime: "2027-01-09T02:30:33Z"
      status: "True"
      type: Initialized
    - lastProbeTime: null
      lastTransitionTime: "2027-01-09T02:30:33Z"
      status: "True"
      type: ContainersReady
    - lastProbeTime: null
      lastTransitionTime: "2027-01-09T02:30:33Z"
      status: "True"
      type: Ready
    containerStatuses:
    - image: registry.example/build:1
      imageID: ""
      lastState: {}
      name: paused
      ready: true
      restartCount: 0
      started: true
      state:
        running:
          startedAt: "2027-01-09T02:30:33Z"
    phase: Running
    podIP: 10.0.0.6
    podIPs:
    - ip: 10.0.0.6
    qosClass: BestEffort
    startTime: "2027-01-09T02:30:33Z"
- apiVersion: v1
  kind: Pod
  metadata:
    annotations:
      sim.drainplan.dev/ready: never
    creationTimestamp: "2027-01-09T02:34:12Z"
    generateName: single-7579dbdb95-
    generation: 1
    labels:
      app: single
      pod-template-hash: 7579dbdb95
    name: single-7579dbdb95-crgbp
    namespace: default
    ownerReferences:
    - apiVersion: apps/v1
      blockOwnerDeletion: true
      controller: true
      kind: ReplicaSet
      name: single-7579dbdb95
      uid: d1991dcb-eb14-4c81-835e-ff7eb5fe88c4
    resourceVersion: "4089"
    uid: 56e78fb3-c781-40b8-bec6-ac4460677660
  spec:
    containers:
    - image: app
      imagePullPolicy: Always
      name: app
      resources: {}
      terminationMessagePath: /dev/termination-log
      terminationMessagePolicy: File
      volumeMounts:
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-2j8gf
        readOnly: true
    dnsPolicy: ClusterFirst
    enableServiceLinks: true
    nodeName: spare
    nodeSelector:
      single: "true"
    preemptionPolicy: PreemptLowerPriority
    priority: 0
    restartPolicy: Always
    schedulerName: default-scheduler
    securityContext: {}
    serviceAccount: default
    serviceAccountName: default
    terminationGracePeriodSeconds: 30
    tolerations:
    - effect: NoExecute
      key: node.kubernetes.io/not-ready
      operator: Exists
      tolerationSeconds: 300
    - effect: NoExecute
      key: node.kubernetes.io/unreachable
      operator: Exists
      tolerationSeconds: 300
    volumes:
    - name: kube-api-access-2j8gf
      projected:
        defaultMode: 420
        sources:
        - serviceAccountToken:
            expirationSeconds: 3607
            path: token
        - configMap:
            items:
            - key: ca.crt
              path: ca.crt
            name: kube-root-ca.crt
        - downwardAPI:
            items:
            - fieldRef:
                apiVersion: v1
                fieldPath: metadata.namespace
              path: namespace
  status:
    conditions:
    - lastProbeTime: null
      lastTransitionTime: "2027-01-09T02:34:12Z"
      status: "True"
      type: PodReadyToStartContainers
    - lastProbeTime: null
      lastTransitionTime: "2027-01-09T02:34:12Z"
      status: "True"
      type: Initialized
    - lastProbeTime: null
      lastTransitionTime: "2027-01-09T02:34:12Z"
      message: 'containers with unready status: [app]'
      reason: ContainersNotReady
      status: "False"
      type: ContainersReady
    - lastProbeTime: null
      lastTransitionTime: "2027-01-09T02:34:12Z"
      message: 'containers with unready status: [app]'
      reason: ContainersNotReady
      status: "False"
      type: Ready
    - lastProbeTime: null
      lastTransitionTime: "2027-01-09T02:34:12Z"
      status: "True"
      type: PodScheduled
    containerStatuses:
    - image: app
      imageID: ""
      lastState:
        terminated:
          exitCode: 1
          finishedAt: "2027-01-09T02:34:12Z"
          reason: Error
          startedAt: "2027-01-09T02:34:12Z"
      name: app
      ready: false
      restartCount: 3
      started: false
      state:
        waiting:
          message: back-off 40s restarting failed container=app pod=single-7579dbdb95-crgbp
          reason: CrashLoopBackOff
    phase: Running
    qosClass: BestEffort
    startTime: "2027-01-09T02:34:12Z"
- apiVersion: v1
  kind: Pod
  metadata:
    annotations:
      drainplan.dev/move: '{"podTemplateHash":"7579dbdb95","podUID":"fff72fe5-73a4-4039-abba-4e4e3f510fd4","replicaSet":"single-7579dbdb95","replicaSetUID":"d1991dcb-eb14-4c81-835e-ff7eb5fe88c4","replicas":1,"since":"2027-01-09T02:34:12Z"}'
    creationTimestamp: "2027-01-09T02:30:21Z"
    generateName: single-7579dbdb95-
    generation: 1
    labels:
      app: single
    name: single-7579dbdb95-k7jls
    namespace: default
    ownerReferences:
    - apiVersion: apps/v1
      controller: true
      kind: Deployment
      name: single
      uid: 5cc1e290-b840-4400-8556-b5cff8b7ac64
    resourceVersion: "4081"
    uid: fff72fe5-73a4-4039-abba-4e4e3f510fd4
  spec:
    containers:
    - image: app
      imagePullPolicy: Always
      name: app
      resources: {}
      terminationMessagePath: /dev/termination-log
      terminationMessagePolicy: File
      volumeMounts:
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-dg7jm
        readOnly: true
    dnsPolicy: ClusterFirst
    enableServiceLinks: true
    nodeName: surge
    nodeSelector:
      single: "true"
    preemptionPolicy: PreemptLowerPriority
    priority: 0
    restartPolicy: Always
    schedulerName: default-scheduler
    securityContext: {}
    serviceAccount: default
    serviceAccountName: default
    terminationGracePeriodSeconds: 30
    tolerations:
    - effect: NoExecute
      key: node.kubernetes.io/not-ready
      operator: Exists
      tolerationSeconds: 300
    - effect: NoExecute
      key: node.kubernetes.io/unreachable
      operator: Exists
      tolerationSeconds: 300
    volumes:
    - name: kube-api-access-dg7jm
      projected:
        defaultMode: 420
        sources:
        - serviceAccountToken:
            expirationSeconds: 3607
            path: token
        - configMap:
            items:
            - key: ca.crt
              path: ca.crt
            name: kube-root-ca.crt
        - downwardAPI:
            items:
            - fieldRef:
                apiVersion: v1
                fieldPath: metadata.namespace
              path: namespace
  status:
    conditions:
    - lastProbeTime: null
      lastTransitionTime: "2027-01-09T02:30:21Z"
      status: "True"
      type: PodReadyToStartContainers
    - lastProbeTime: null
      lastTransitionTime: "2027-01-09T02:30:21Z"
      status: "True"
      type: Initialized
    - lastProbeTime: null
      lastTransitionTime: "2027-01-09T02:30:22Z"
      status: "True"
      type: ContainersReady
    - lastProbeTime: null
      lastTransitionTime: "2027-01-09T02:30:22Z"
      status: "True"
      type: Ready
    - lastProbeTime: null
      lastTransitionTime: "2027-01-09T02:30:21Z"
      status: "True"
      type: PodScheduled
    containerStatuses:
    - image: app
      imageID: ""
      lastState: {}
      name: app
      ready: true
      restartCount: 3
      started: true
      state:
        running:
          startedAt: "2027-01-09T02:30:21Z"
    phase: Running
    qosClass: BestEffort
    startTime: "2027-01-09T02:30:21Z"
- apiVersion: v1
  kind: Pod
  metadata:
    annotations:
      sim.drainplan.dev/ready: never
    creationTimestamp: "2027-01-09T02:34:12Z"
    generateName: web-c6cc9b465-
    generation: 1
    labels:
      app: web
      pod-template-hash: c6cc9b465
    name: web-c6cc9b465-q7gvp
    namespace: default
    ownerReferences:
    - apiVersion: apps/v1
      blockOwnerDeletion: true
      controller: true
      kind: ReplicaSet
      name: web-c6cc9b465
      uid: 30370379-5819-4414-9413-94669cffaf47
    resourceVersion: "4075"
    uid: ccf856df-1cd9-4019-84c3-be56be290c76
  spec:
    containers:
    - image: app
      imagePullPolicy: Always
      name: app
      resources: {}
      terminationMessagePath: /dev/termination-log
      terminationMessagePolicy: File
      volumeMounts:
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-7h5kc
        readOnly: true
    dnsPolicy: ClusterFirst
    enableServiceLinks: true
    nodeName: spare
    nodeSelector:
      web: "true"
    preemptionPolicy: PreemptLowerPriority
    priority: 0
    restartPolicy: Always
    schedulerName: default-scheduler
    securityContext: {}
    serviceAccount: default
    serviceAccountName: default
    terminationGracePeriodSeconds: 30
    tolerations:
    - effect: NoExecute
      key: node.kubernetes.io/not-ready
      operator: Exists
      tolerationSeconds: 300
    - effect: NoExecute
      key: node.kubernetes.io/unreachable
      operator: Exists
      tolerationSeconds: 300
    volumes:
    - name: kube-api-access-7h5kc
      projected:
        defaultMode: 420
        sources:
        - serviceAccountToken:
            expirationSeconds: 3607
            path: token
        - configMap:
            items:
            - key: ca.crt
              path: ca.crt
            name: kube-root-ca.crt
        - downwardAPI:
            items:
            - fieldRef:
                apiVersion: v1
                fieldPath: metadata.namespace
              path: namespace
  status:
    conditions:
    - lastProbeTime: null
      lastTransitionTime: "2027-01-09T02:34:12Z"
      status: "True"
      type: PodReadyToStartContainers
    - lastProbeTime: null
      lastTransitionTime: "2027-01-09T02:34:12Z"
      status: "True"
      type: Initialized
    - lastProbeTime: null
      lastTransitionTime: "2027-01-09T02:34:12Z"
      message: 'containers with unready status: [app]'
      reason: ContainersNotReady
      status: "False"
      type: ContainersReady
    - lastProbeTime: null
      lastTransitionTime: "2027-01-09T02:34:12Z"
      message: 'containers with unready status: [app]'
      reason: ContainersNotReady
      status: "False"
      type: Ready
    - lastProbeTime: null
      lastTransitionTime: "2027-01-09T02:34:12Z"
      status: "True"
      type: PodScheduled
    containerStatuses:
    - image: app
      imageID: ""
      lastState:
        terminated:
          exitCode: 1
          finishedAt: "2027-01-09T02:34:12Z"
          reason: Error
          startedAt: "2027-01-09T02:34:12Z"
      name: app
      ready: false
      restartCount: 3
      started: false
      state:
        waiting:
          message: back-off 40s restarting failed container=app pod=web-c6cc9b465-q7gvp
          reason: CrashLoopBackOff
    phase: Running
    qosClass: BestEffort
    startTime: "2027-01-09T02:34:12Z"
- apiVersion: v1
  kind: Pod
  metadata:
    creationTimestamp: "2027-01-09T02:30:21Z"
    generateName: web-c6cc9b465-
    generation: 1
    labels:
      app: web
      pod-template-hash: c6cc9b465
    name: web-c6cc9b465-w2twj
    namespace: default
    ownerReferences:
    - apiVersion: apps/v1
      blockOwnerDeletion: true
      controller: true
      kind: ReplicaSet
      name: web-c6cc9b465
      uid: 30370379-5819-4414-9413-94669cffaf47
    resourceVersion: "325"
    uid: 8bcd8c6b-b7b8-4c27-a5ed-ff8b5892091d
  spec:
    containers:
    - image: app
      imagePullPolicy: Always
      name: app
      resources: {}
      terminationMessagePath: /dev/termination-log
      terminationMessagePolicy: File
      volumeMounts:
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-pplzx
        readOnly: true
    dnsPolicy: ClusterFirst
    enableServiceLinks: true
    nodeName: mid-drain
    nodeSelector:
      web: "true"
    preemptionPolicy: PreemptLowerPriority
    priority: 0
    restartPolicy: Always
    schedulerName: default-scheduler
    securityContext: {}
    serviceAccount: default
    serviceAccountName: default
    terminationGracePeriodSeconds: 30
    tolerations:
    - effect: NoExecute
      key: node.kubernetes.io/not-ready
      operator: Exists
      tolerationSeconds: 300
    - effect: NoExecute
      key: node.kubernetes.io/unreachable
      operator: Exists
      tolerationSeconds: 300
    volumes:
    - name: kube-api-access-pplzx
      projected:
        defaultMode: 420
        sources:
        - serviceAccountToken:
            expirationSeconds: 3607
            path: token
        - configMap:
            items:
            - key: ca.crt
              path: ca.crt
            name: kube-root-ca.crt
        - downwardAPI:
            items:
            - fieldRef:
                apiVersion: v1
                fieldPath: metadata.namespace
              path: namespace
  status:
    conditions:
    - lastProbeTime: null
      lastTransitionTime: "2027-01-09T02:30:21Z"
      status: "True"
      type: PodReadyToStartContainers
    - lastProbeTime: null
      lastTransitionTime: "2027-01-09T02:30:21Z"
      status: "True"
      type: Initialized
    - lastProbeTime: null
      lastTransitionTime: "2027-01-09T02:30:22Z"
      status: "True"
      type: ContainersReady
    - lastProbeTime: null
      lastTransitionTime: "2027-01-09T02:30:22Z"
      status: "True"
      type: Ready
    - lastProbeTime: null
      lastTransitionTime: "2027-01-09T02:30:21Z"
      status: "True"
      type: PodScheduled
    containerStatuses:
    - image: app
      imageID: ""
      lastState: {}
      name: app
      ready: true
      restartCount: 3
      started: true
      state:
        running:
          startedAt: "2027-01-09T02:30:21Z"
    phase: Running
    qosClass: BestEffort
    startTime: "2027-01-09T02:30:21Z"
- apiVersion: v1
  kind: Pod
  metadata:
    annotations:
      cluster-autoscaler.kubernetes.io/safe-to-evict: "false"
      karpenter.sh/do-not-disrupt: "true"
      sim.drainplan.dev/complete-after: 100ms
    creationTimestamp: "2027-01-09T02:31:10Z"
    generateName: job-before-drain-151beaa8-1-
    generation: 1
    labels:
      batch.kubernetes.io/controller-uid: 7153c22a-9490-4b6f-a493-9311d4ee37f7
      batch.kubernetes.io/job-name: job-before-drain-151beaa8-1
      controller-uid: 7153c22a-9490-4b6f-a493-9311d4ee37f7
      drainplan.dev/job: before-drain
      job-name: job-before-drain-151beaa8-1
    name: job-before-drain-151beaa8-1-lwc5f
    namespace: drainplan-jobs
    ownerReferences:
    - apiVersion: batch/v1
      blockOwnerDeletion: true
      controller: true
      kind: Job
      name: job-before-drain-151beaa8-1
      uid: 7153c22a-9490-4b6f-a493-9311d4ee37f7
    resourceVersion: "1718"
    uid: e8b641e4-de05-4a20-90e0-8a64dbf1704c
  spec:
    containers:
    - env:
      - name: NODE_NAME
        value: job
      - name: PLAN_NAME
        value: job
      image: app
      imagePullPolicy: Always
      name: app
      resources: {}
      terminationMessagePath: /dev/termination-log
      terminationMessagePolicy: File
      volumeMounts:
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-9wfxh
        readOnly: true
    dnsPolicy: ClusterFirst
    enableServiceLinks: true
    nodeName: job
    preemptionPolicy: PreemptLowerPriority
    priority: 0
    restartPolicy: Never
    schedulerName: default-scheduler
    securityContext: {}
    serviceAccount: default
    serviceAccountName: default
    terminationGracePeriodSeconds: 30
    tolerations:
    - operator: Exists
    volumes:
    - name: kube-api-access-9wfxh
      projected:
        defaultMode: 420
        sources:
        - serviceAccountToken:
            expirationSeconds: 3607
            path: token
        - configMap:
            items:
            - key: ca.crt
              path: ca.crt
            name: kube-root-ca.crt
        - downwardAPI:
            items:
            - fieldRef:
                apiVersion: v1
                fieldPath: metadata.namespace
              path: namespace
  status:
    conditions:
    - lastProbeTime: null
      lastTransitionTime: "2027-01-09T02:31:10Z"
      status: "True"
      type: PodScheduled
    - lastProbeTime: null
      lastTransitionTime: "2027-01-09T02:31:10Z"
      reason: PodCompleted
      status: "False"
      type: ContainersReady
    - lastProbeTime: null
      lastTransitionTime: "2027-01-09T02:31:10Z"
      reason: PodCompleted
      status: "False"
      type: Ready
    - lastProbeTime: null
      lastTransitionTime: "2027-01-09T02:31:10Z"
      status: "False"
      type: PodReadyToStartContainers
    - lastProbeTime: null
      lastTransitionTime: "2027-01-09T02:31:10Z"
      reason: PodCompleted
      status: "True"
      type: Initialized
    containerStatuses:
    - image: app
      imageID: ""
      lastState: {}
      name: app
      ready: false
      restartCount: 0
      started: false
      state:
        terminated:
          exitCode: 0
          finishedAt: "2027-01-09T02:31:10Z"
          reason: Completed
          startedAt: "2027-01-09T02:31:10Z"
    phase: Succeeded
    podIP: 10.0.0.20
    podIPs:
    - ip: 10.0.0.20
    qosClass: BestEffort
    startTime: "2027-01-09T02:31:10Z"
- apiVersion: v1
  kind: Pod
  metadata:
    annotations:
      cluster-autoscaler.kubernetes.io/safe-to-evict: "false"
      karpenter.sh/do-not-disrupt: "true"
    creationTimestamp: "2027-01-09T02:31:13Z"
    finalizers:
    - batch.kubernetes.io/job-tracking
    generateName: job-maintenance-151beaa8-1-
    generation: 1
    labels:
      batch.kubernetes.io/controller-uid: dce98c97-a10b-4d14-8683-139b99bf16ef
      batch.kubernetes.io/job-name: job-maintenance-151beaa8-1
      controller-uid: dce98c97-a10b-4d14-8683-139b99bf16ef
      drainplan.dev/job: maintenance
      job-name: job-maintenance-151beaa8-1
    name: job-maintenance-151beaa8-1-6dw8n
    namespace: drainplan-jobs
    ownerReferences:
    - apiVersion: batch/v1
      blockOwnerDeletion: true
      controller: true
      kind: Job
      name: job-maintenance-151beaa8-1
      uid: dce98c97-a10b-4d14-8683-139b99bf16ef
    resourceVersion: "1806"
    uid: cc28a071-0dbe-4844-891b-e36d87a325de
  spec:
    containers:
    - env:
      - name: NODE_NAME
        value: job
      - name: PLAN_NAME
        value: job
      image: app
      imagePullPolicy: Always
      name: app
      resources: {}
      terminationMessagePath: /dev/termination-log
      terminationMessagePolicy: File
      volumeMounts:
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-pc59s
        readOnly: true
    dnsPolicy: ClusterFirst
    enableServiceLinks: true
    nodeName: job
    preemptionPolicy: PreemptLowerPriority
    priority: 0
    restartPolicy: Never
    schedulerName: default-scheduler
    securityContext: {}
    serviceAccount: default
    serviceAccountName: default
    terminationGracePeriodSeconds: 30
    tolerations:
    - operator: Exists
    volumes:
    - name: kube-api-access-pc59s
      projected:
        defaultMode: 420
        sources:
        - serviceAccountToken:
            expirationSeconds: 3607
            path: token
        - configMap:
            items:
            - key: ca.crt
              path: ca.crt
            name: kube-root-ca.crt
        - downwardAPI:
            items:
            - fieldRef:
                apiVersion: v1
                fieldPath: metadata.namespace
              path: namespace
  status:
    conditions:
    - lastProbeTime: null
      lastTransitionTime: "2027-01-09T02:31:13Z"
      status: "True"
      type: PodScheduled
    - lastProbeTime: null
      lastTransitionTime: "2027-01-09T02:31:13Z"
      status: "True"
      type: PodReadyToStartContainers
    - lastProbeTime: null
      lastTransitionTime: "2027-01-09T02:31:13Z"
      status: "True"
      type: Initialized
    - lastProbeTime: null
      lastTransitionTime: "2027-01-09T02:31:13Z"
      status: "True"
      type: ContainersReady
    - lastProbeTime: null
      lastTransitionTime: "2027-01-09T02:31:13Z"
      status: "True"
      type: Ready
    containerStatuses:
    - image: app
      imageID: ""
      lastState: {}
      name: app
      ready: true
      restartCount: 0
      started: true
      state:
        running:
          startedAt: "2027-01-09T02:31:13Z"
    phase: Running
    podIP: 10.0.0.21
    podIPs:
    - ip: 10.0.0.21
    qosClass: BestEffort
    startTime: "2027-01-09T02:31:13Z"
- apiVersion: v1
  kind: Pod
  metadata:
    creationTimestamp: "2027-01-09T02:30:42Z"
    generateName: agent-
    generation: 1
    labels:
      app: agent
      controller-revision-hash: 67445fddc8
      pod-template-generation: "1"
    name: agent-2875d
    namespace: shop
    ownerReferences:
    - apiVersion: apps/v1
      blockOwnerDeletion: true
      controller: true
      kind: DaemonSet
      name: agent
      uid: 3ba59f9c-a09a-4a60-9ec0-f2301734af7a
    resourceVersion: "802"
    uid: 20de2f7a-3048-45b2-a023-e46709a4bd05
  spec:
    affinity:
      nodeAffinity:
        requiredDuringSchedulingIgnoredDuringExecution:
          nodeSelectorTerms:
          - matchFields:
            - key: metadata.name
              operator: In
              values:
              - replaced-4
    containers:
    - image: app
      imagePullPolicy: Always
      name: app
      resources: {}
      terminationMessagePath: /dev/termination-log
      terminationMessagePolicy: File
      volumeMounts:
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-khcdg
        readOnly: true
    dnsPolicy: ClusterFirst
    enableServiceLinks: true
    nodeName: replaced-4
    nodeSelector:
      karpenter.sh/nodepool: default
    preemptionPolicy: PreemptLowerPriority
    priority: 0
    restartPolicy: Always
    schedulerName: default-scheduler
    securityContext: {}
    serviceAccount: default
    serviceAccountName: default
    terminationGracePeriodSeconds: 30
    tolerations:
    - operator: Exists
    - effect: NoExecute
      key: node.kubernetes.io/not-ready
      operator: Exists
    - effect: NoExecute
      key: node.kubernetes.io/unreachable
      operator: Exists
    - effect: NoSchedule
      key: node.kubernetes.io/disk-pressure
      operator: Exists
    - effect: NoSchedule
      key: node.kubernetes.io/memory-pressure
      operator: Exists
    - effect: NoSchedule
      key: node.kubernetes.io/pid-pressure
      operator: Exists
    - effect: NoSchedule
      key: node.kubernetes.io/unschedulable
      operator: Exists
    volumes:
    - name: kube-api-access-khcdg
      projected:
        defaultMode: 420
        sources:
        - serviceAccountToken:
            expirationSeconds: 3607
            path: token
        - configMap:
            items:
            - key: ca.crt
              path: ca.crt
            name: kube-root-ca.crt
        - downwardAPI:
            items:
            - fieldRef:
                apiVersion: v1
                fieldPath: metadata.namespace
              path: namespace
  status:
    conditions:
    - lastProbeTime: null
      lastTransitionTime: "2027-01-09T02:30:42Z"
      status: "True"
      type: PodReadyToStartContainers
    - lastProbeTime: null
      lastTransitionTime: "2027-01-09T02:30:42Z"
      status: "True"
      type: Initialized
    - lastProbeTime: null
      lastTransitionTime: "2027-01-09T02:30:42Z"
      status: "True"
      type: ContainersReady
    - lastProbeTime: null
      lastTransitionTime: "2027-01-09T02:30:42Z"
      status: "True"
      type: Ready
    - lastProbeTime: null
      lastTransitionTime: "2027-01-09T02:30:42Z"
      status: "True"
      type: PodScheduled
    containerStatuses:
    - image: app
      imageID: ""
      lastState: {}
      name: app
      ready: true
      restartCount: 3
      started: true
      state:
        running:
          startedAt: "2027-01-09T02:30:42Z"
    phase: Running
    qosClass: BestEffort
    startTime: "2027-01-09T02:30:42Z"
- apiVersion: v1
  kind: Pod
  metadata:
    annotations:
      sim.drainplan.dev/ready: never
    creationTimestamp: "2027-01-09T02:33:58Z"
    generateName: agent-
    generation: 1
    labels:
      app: agent
      controller-revision-hash: 67445fddc8
      pod-template-generation: "1"
    name: agent-5rgk5
    namespace: shop
    ownerReferences:
    - apiVersion: apps/v1
      blockOwnerDeletion: true
      controller: true
      kind: DaemonSet
      name: agent
      uid: 3ba59f9c-a09a-4a60-9ec0-f2301734af7a
    resourceVersion: "3862"
    uid: 4ca1b12a-b5a8-4b08-9cbd-6930d1ebcdf8
  spec:
    affinity:
      nodeAffinity:
        requiredDuringSchedulingIgnoredDuringExecution:
          nodeSelectorTerms:
          - matchFields:
            - key: metadata.name
              operator: In
              values:
              - replaced-new
    containers:
    - image: app
      imagePullPolicy: Always
      name: app
      resources: {}
      terminationMessagePath: /dev/termination-log
      terminationMessagePolicy: File
      volumeMounts:
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-k9zgp
        readOnly: true
    dnsPolicy: ClusterFirst
    enableServiceLinks: true
    nodeName: replaced-new
    nodeSelector:
      karpenter.sh/nodepool: default
    preemptionPolicy: PreemptLowerPriority
    priority: 0
    restartPolicy: Always
    schedulerName: default-scheduler
    securityContext: {}
    serviceAccount: default
    serviceAccountName: default
    terminationGracePeriodSeconds: 30
    tolerations:
    - operator: Exists
    - effect: NoExecute
      key: node.kubernetes.io/not-ready
      operator: Exists
    - effect: NoExecute
      key: node.kubernetes.io/unreachable
      operator: Exists
    - effect: NoSchedule
      key: node.kubernetes.io/disk-pressure
      operator: Exists
    - effect: NoSchedule
      key: node.kubernetes.io/memory-pressure
      operator: Exists
    - effect: NoSchedule
      key: node.kubernetes.io/pid-pressure
      operator: Exists
    - effect: NoSchedule
      key: node.kubernetes.io/unschedulable
      operator: Exists
    volumes:
    - name: kube-api-access-k9zgp
      projected:
        defaultMode: 420
        sources:
        - serviceAccountToken:
            expirationSeconds: 3607
            path: token
        - configMap:
            items:
            - key: ca.crt
              path: ca.crt
            name: kube-root-ca.crt
        - downwardAPI:
            items:
            - fieldRef:
                apiVersion: v1
                fieldPath: metadata.namespace
              path: namespace
  status:
    conditions:
    - lastProbeTime: null
      lastTransitionTime: "2027-01-09T02:33:58Z"
      status: "True"
      type: PodReadyToStartContainers
    - lastProbeTime: null
      lastTransitionTime: "2027-01-09T02:33:58Z"
      status: "True"
      type: Initialized
    - lastProbeTime: null
      lastTransitionTime: "2027-01-09T02:33:58Z"
      message: 'containers with unready status: [app]'
      reason: ContainersNotReady
      status: "False"
      type: ContainersReady
    - lastProbeTime: null
      lastTransitionTime: "2027-01-09T02:33:58Z"
      message: 'containers with unready status: [app]'
      reason: ContainersNotReady
      status: "False"
      type: Ready
    - lastProbeTime: null
      lastTransitionTime: "2027-01-09T02:33:58Z"
      status: "True"
      type: PodScheduled
    containerStatuses:
    - image: app
      imageID: ""
      lastState:
        terminated:
          exitCode: 1
          finishedAt: "2027-01-09T02:33:58Z"
          reason: Error
          startedAt: "2027-01-09T02:33:58Z"
      name: app
      ready: false
      restartCount: 3
      started: false
      state:
        waiting:
          message: back-off 40s restarting failed container=app pod=agent-5rgk5
          reason: CrashLoopBackOff
    phase: Running
    qosClass: BestEffort
    startTime: "2027-01-09T02:33:58Z"
- apiVersion: v1
  kind: Pod
  metadata:
    creationTimestamp: "2027-01-09T02:30:42Z"
    generateName: agent-
    generation: 1
    labels:
      app: agent
      controller-revision-hash: 67445fddc8
      pod-template-generation: "1"
    name: agent-pmstd
    namespace: shop
    ownerReferences:
    - apiVersion: apps/v1
      blockOwnerDeletion: true
      controller: true
      kind: DaemonSet
      name: agent
      uid: 3ba59f9c-a09a-4a60-9ec0-f2301734af7a
    resourceVersion: "809"
    uid: 06909f25-94f4-47b8-a66f-621fde47b507
  spec:
    affinity:
      nodeAffinity:
        requiredDuringSchedulingIgnoredDuringExecution:
          nodeSelectorTerms:
          - matchFields:
            - key: metadata.name
              operator: In
              values:
              - replaced-2
    containers:
    - image: app
      imagePullPolicy: Always
      name: app
      resources: {}
      terminationMessagePath: /dev/termination-log
      terminationMessagePolicy: File
      volumeMounts:
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-2lgc9
        readOnly: true
    dnsPolicy: ClusterFirst
    enableServiceLinks: true
    nodeName: replaced-2
    nodeSelector:
      karpenter.sh/nodepool: default
    preemptionPolicy: PreemptLowerPriority
    priority: 0
    restartPolicy: Always
    schedulerName: default-scheduler
    securityContext: {}
    serviceAccount: default
    serviceAccountName: default
    terminationGracePeriodSeconds: 30
    tolerations:
    - operator: Exists
    - effect: NoExecute
      key: node.kubernetes.io/not-ready
      operator: Exists
    - effect: NoExecute
      key: node.kubernetes.io/unreachable
      operator: Exists
    - effect: NoSchedule
      key: node.kubernetes.io/disk-pressure
      operator: Exists
    - effect: NoSchedule
      key: node.kubernetes.io/memory-pressure
      operator: Exists
    - effect: NoSchedule
      key: node.kubernetes.io/pid-pressure
      operator: Exists
    - effect: NoSchedule
      key: node.kubernetes.io/unschedulable
      operator: Exists
    volumes:
    - name: kube-api-access-2lgc9
      projected:
        defaultMode: 420
        sources:
        - serviceAccountToken:
            expirationSeconds: 3607
            path: token
        - configMap:
            items:
            - key: ca.crt
              path: ca.crt
            name: kube-root-ca.crt
        - downwardAPI:
            items:
            - fieldRef:
                apiVersion: v1
                fieldPath: metadata.namespace
              path: namespace
  status:
    conditions:
    - lastProbeTime: null
      lastTransitionTime: "2027-01-09T02:30:42Z"
      status: "True"
      type: PodReadyToStartContainers
    - lastProbeTime: null
      lastTransitionTime: "2027-01-09T02:30:42Z"
      status: "True"
      type: Initialized
    - lastProbeTime: null
      lastTransitionTime: "2027-01-09T02:30:42Z"
      status: "True"
      type: ContainersReady
    - lastProbeTime: null
      lastTransitionTime: "2027-01-09T02:30:42Z"
      status: "True"
      type: Ready
    - lastProbeTime: null
      lastTransitionTime: "2027-01-09T02:30:42Z"
      status: "True"
      type: PodScheduled
    containerStatuses:
    - image: app
      imageID: ""
      lastState: {}
      name: app
      ready: true
      restartCount: 3
      started: true
      state:
        running:
          startedAt: "2027-01-09T02:30:42Z"
    phase: Running
    qosClass: BestEffort
    startTime: "2027-01-09T02:30:42Z"
- apiVersion: v1
  kind: Pod
  metadata:
    creationTimestamp: "2027-01-09T02:30:42Z"
    generateName: agent-
    generation: 1
    labels:
      app: agent
      controller-revision-hash: 67445fddc8
      pod-template-generation: "1"
    name: agent-tl5w2
    namespace: shop
    ownerReferences:
    - apiVersion: apps/v1
      blockOwnerDeletion: true
      controller: true
      kind: DaemonSet
      name: agent
      uid: 3ba59f9c-a09a-4a60-9ec0-f2301734af7a
    resourceVersion: "812"
    uid: d809df04-d120-41f0-9849-0e5251adab51
  spec:
    affinity:
      nodeAffinity:
        requiredDuringSchedulingIgnoredDuringExecution:
          nodeSelectorTerms:
          - matchFields:
            - key: metadata.name
              operator: In
              values:
              - replaced-3
    containers:
    - image: app
      imagePullPolicy: Always
      name: app
      resources: {}
      terminationMessagePath: /dev/termination-log
      terminationMessagePolicy: File
      volumeMounts:
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-8bwn6
        readOnly: true
    dnsPolicy: ClusterFirst
    enableServiceLinks: true
    nodeName: replaced-3
    nodeSelector:
      karpenter.sh/nodepool: default
    preemptionPolicy: PreemptLowerPriority
    priority: 0
    restartPolicy: Always
    schedulerName: default-scheduler
    securityContext: {}
    serviceAccount: default
    serviceAccountName: default
    terminationGracePeriodSeconds: 30
    tolerations:
    - operator: Exists
    - effect: NoExecute
      key: node.kubernetes.io/not-ready
      operator: Exists
    - effect: NoExecute
      key: node.kubernetes.io/unreachable
      operator: Exists
    - effect: NoSchedule
      key: node.kubernetes.io/disk-pressure
      operator: Exists
    - effect: NoSchedule
      key: node.kubernetes.io/memory-pressure
      operator: Exists
    - effect: NoSchedule
      key: node.kubernetes.io/pid-pressure
      operator: Exists
    - effect: NoSchedule
      key: node.kubernetes.io/unschedulable
      operator: Exists
    volumes:
    - name: kube-api-access-8bwn6
      projected:
        defaultMode: 420
        sources:
        - serviceAccountToken:
            expirationSeconds: 3607
            path: token
        - configMap:
            items:
            - key: ca.crt
              path: ca.crt
            name: kube-root-ca.crt
        - downwardAPI:
            items:
            - fieldRef:
                apiVersion: v1
                fieldPath: metadata.namespace
              path: namespace
  status:
    conditions:
    - lastProbeTime: null
      lastTransitionTime: "2027-01-09T02:30:42Z"
      status: "True"
      type: PodReadyToStartContainers
    - lastProbeTime: null
      lastTransitionTime: "2027-01-09T02:30:42Z"
      status: "True"
      type: Initialized
    - lastProbeTime: null
      lastTransitionTime: "2027-01-09T02:30:42Z"
      status: "True"
      type: ContainersReady
    - lastProbeTime: null
      lastTransitionTime: "2027-01-09T02:30:42Z"
      status: "True"
      type: Ready
    - lastProbeTime: null
      lastTransitionTime: "2027-01-09T02:30:42Z"
      status: "True"
      type: PodScheduled
    containerStatuses:
    - image: app
      imageID: ""
      lastState: {}
      name: app
      ready: true
      restartCount: 3
      started: true
      state:
        running:
          startedAt: "2027-01-09T02:30:42Z"
    phase: Running
    qosClass: BestEffort
    startTime: "2027-01-09T02:30:42Z"
- apiVersion: v1
  kind: Pod
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"v1","kind":"Pod","metadata":{"annotations":{},"labels":{"app":"backup"},"name":"backup","namespace":"shop"},"spec":{"containers":[{"image":"app","name":"app"}],"nodeName":"host-path","restartPolicy":"Never"}}
    creationTimestamp: "2027-01-09T02:30:39Z"
    generation: 1
    labels:
      app: backup
    name: backup
    namespace: shop
    resourceVersion: "686"
    uid: 77e2a2ec-b0c3-4bb2-a914-76163846e534
  spec:
    containers:
    - image: app
      imagePullPolicy: Always
      name: app
      resources: {}
      terminationMessagePath: /dev/termination-log
      terminationMessagePolicy: File
      volumeMounts:
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-hc9lf
        readOnly: true
    dnsPolicy: ClusterFirst
    enableServiceLinks: true
    nodeName: host-path
    preemptionPolicy: PreemptLowerPriority
    priority: 0
    restartPolicy: Never
    schedulerName: default-scheduler
    securityContext: {}
    serviceAccount: default
    serviceAccountName: default
    terminationGracePeriodSeconds: 30
    tolerations:
    - effect: NoExecute
      key: node.kubernetes.io/not-ready
      operator: Exists
      tolerationSeconds: 300
    - effect: NoExecute
      key: node.kubernetes.io/unreachable
      operator: Exists
      tolerationSeconds: 300
    volumes:
    - name: kube-api-access-hc9lf
      projected:
        defaultMode: 420
        sources:
        - serviceAccountToken:
            expirationSeconds: 3607
            path: token
        - configMap:
            items:
            - key: ca.crt
              path: ca.crt
            name: kube-root-ca.crt
        - downwardAPI:
            items:
            - fieldRef:
                apiVersion: v1
                fieldPath: metadata.namespace
              path: namespace
  status:
    conditions:
    - lastProbeTime: null
      lastTransitionTime: "2027-01-09T02:30:39Z"
      status: "True"
      type: PodScheduled
    - lastProbeTime: null
      lastTransitionTime: "2027-01-09T02:30:39Z"
      status: "True"
      type: PodReadyToStartContainers
    - lastProbeTime: null
      lastTransitionTime: "2027-01-09T02:30:39Z"
      status: "True"
      type: Initialized
    - lastProbeTime: null
      lastTransitionTime: "2027-01-09T02:30:39Z"
      status: "True"
      type: ContainersReady
    - lastProbeTime: null
      lastTransitionTime: "2027-01-09T02:30:39Z"
      status: "True"
      type: Ready
    containerStatuses:
    - image: app
      imageID: ""
      lastState: {}
      name: app
      ready: true
      restartCount: 0
      started: true
      state:
        running:
          startedAt: "2027-01-09T02:30:39Z"
    phase: Running
    podIP: 10.0.0.8
    podIPs:
    - ip: 10.0.0.8
    qosClass: BestEffort
    startTime: "2027-01-09T02:30:39Z"
- apiVersion: v1
  kind: Pod
  metadata:
    creationTimestamp: "2027-01-09T02:30:39Z"
    generateName: cache-7bf778587d-
    generation: 1
    labels:
      app: cache
      pod-template-hash: 7bf778587d
    name: cache-7bf778587d-2t6f9
    namespace: shop
    ownerReferences:
    - apiVersion: apps/v1
      blockOwnerDeletion: true
      controller: true
      kind: ReplicaSet
      name: cache-7bf778587d
      uid: 4f584705-292e-41fe-8cb4-e5ffe3b6d1eb
    resourceVersion: "708"
    uid: e1ebe0dc-06af-4ab5-9745-ac6bbab69307
  spec:
    affinity:
      podAntiAffinity:
        requiredDuringSchedulingIgnoredDuringExecution:
        - labelSelector:
            matchLabels:
              app: cache
          topologyKey: kubernetes.io/hostname
    containers:
    - image: app
      imagePullPolicy: Always
      name: app
      resources: {}
      terminationMessagePath: /dev/termination-log
      terminationMessagePolicy: File
      volumeMounts:
      - mountPath: /data
        name: data
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-brn42
        readOnly: true
    dnsPolicy: ClusterFirst
    enableServiceLinks: true
    nodeName: scratch-2
    nodeSelector:
      cache: "true"
    preemptionPolicy: PreemptLowerPriority
    priority: 0
    restartPolicy: Always
    schedulerName: default-scheduler
    securityContext: {}
    serviceAccount: default
    serviceAccountName: default
    terminationGracePeriodSeconds: 30
    tolerations:
    - effect: NoExecute
      key: node.kubernetes.io/not-ready
      operator: Exists
      tolerationSeconds: 300
    - effect: NoExecute
      key: node.kubernetes.io/unreachable
      operator: Exists
      tolerationSeconds: 300
    volumes:
    - emptyDir: {}
      name: data
    - name: kube-api-access-brn42
      projected:
        defaultMode: 420
        sources:
        - serviceAccountToken:
            expirationSeconds: 3607
            path: token
        - configMap:
            items:
            - key: ca.crt
              path: ca.crt
            name: kube-root-ca.crt
        - downwardAPI:
            items:
            - fieldRef:
                apiVersion: v1
                fieldPath: metadata.namespace
              path: namespace
  status:
    conditions:
    - lastProbeTime: null
      lastTransitionTime: "2027-01-09T02:30:39Z"
      status: "True"
      type: PodReadyToStartContainers
    - lastProbeTime: null
      lastTransitionTime: "2027-01-09T02:30:39Z"
      status: "True"
      type: Initialized
    - lastProbeTime: null
      lastTransitionTime: "2027-01-09T02:30:39Z"
      status: "True"
      type: ContainersReady
    - lastProbeTime: null
      lastTransitionTime: "2027-01-09T02:30:39Z"
      status: "True"
      type: Ready
    - lastProbeTime: null
      lastTransitionTime: "2027-01-09T02:30:39Z"
      status: "True"
      type: PodScheduled
    containerStatuses:
    - image: app
      imageID: ""
      lastState: {}
      name: app
      ready: true
      restartCount: 0
      started: true
      state:
        running:
          startedAt: "2027-01-09T02:30:39Z"
    phase: Running
    podIP: 10.0.0.11
    podIPs:
    - ip: 10.0.0.11
    qosClass: BestEffort
    startTime: "2027-01-09T02:30:39Z"
- apiVersion: v1
  kind: Pod
  metadata:
    creationTimestamp: "2027-01-09T02:30:39Z"
    generateName: cache-7bf778587d-
    generation: 1
    labels:
      app: cache
      pod-template-hash: 7bf778587d
    name: cache-7bf778587d-6xh4c
    namespace: shop
    ownerReferences:
    - apiVersion: apps/v1
      blockOwnerDeletion: true
      controller: true
      kind: ReplicaSet
      name: cache-7bf778587d
      uid: 4f584705-292e-41fe-8cb4-e5ffe3b6d1eb
    resourceVersion: "710"
    uid: 976e2298-77e1-4103-9058-0e83f8a4ccba
  spec:
    affinity:
      podAntiAffinity:
        requiredDuringSchedulingIgnoredDuringExecution:
        - labelSelector:
            matchLabels:
              app: cache
          topologyKey: kubernetes.io/hostname
    containers:
    - image: app
      imagePullPolicy: Always
      name: app
      resources: {}
      terminationMessagePath: /dev/termination-log
      terminationMessagePolicy: File
      volumeMounts:
      - mountPath: /data
        name: data
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-8frl2
        readOnly: true
    dnsPolicy: ClusterFirst
    enableServiceLinks: true
    nodeName: scratch
    nodeSelector:
      cache: "true"
    preemptionPolicy: PreemptLowerPriority
    priority: 0
    restartPolicy: Always
    schedulerName: default-scheduler
    securityContext: {}
    serviceAccount: default
    serviceAccountName: default
    terminationGracePeriodSeconds: 30
    tolerations:
    - effect: NoExecute
      key: node.kubernetes.io/not-ready
      operator: Exists
      tolerationSeconds: 300
    - effect: NoExecute
      key: node.kubernetes.io/unreachable
      operator: Exists
      tolerationSeconds: 300
    volumes:
    - emptyDir: {}
      name: data
    - name: kube-api-access-8frl2
      projected:
        defaultMode: 420
        sources:
        - serviceAccountToken:
            expirationSeconds: 3607
            path: token
        - configMap:
            items:
            - key: ca.crt
              path: ca.crt
            name: kube-root-ca.crt
        - downwardAPI:
            items:
            - fieldRef:
                apiVersion: v1
                fieldPath: metadata.namespace
              path: namespace
  status:
    conditions:
    - lastProbeTime: null
      lastTransitionTime: "2027-01-09T02:30:39Z"
      status: "True"
      type: PodReadyToStartContainers
    - lastProbeTime: null
      lastTransitionTime: "2027-01-09T02:30:39Z"
      status: "True"
      type: Initialized
    - lastProbeTime: null
      lastTransitionTime: "2027-01-09T02:30:39Z"
      status: "True"
      type: ContainersReady
    - lastProbeTime: null
      lastTransitionTime: "2027-01-09T02:30:39Z"
      status: "True"
      type: Ready
    - lastProbeTime: null
      lastTransitionTime: "2027-01-09T02:30:39Z"
      status: "True"
      type: PodScheduled
    containerStatuses:
    - image: app
      imageID: ""
      lastState: {}
      name: app
      ready: true
      restartCount: 0
      started: true
      state:
        running:
          startedAt: "2027-01-09T02:30:39Z"
    phase: Running
    podIP: 10.0.0.12
    podIPs:
    - ip: 10.0.0.12
    qosClass: BestEffort
    startTime: "2027-01-09T02:30:39Z"
- apiVersion: v1
  kind: Pod
  metadata:
    creationTimestamp: "2027-01-09T02:30:21Z"
    generateName: cart-556cdb4c55-
    generation: 1
    labels:
      app: cart
      pod-template-hash: 556cdb4c55
    name: cart-556cdb4c55-dh488
    namespace: shop
    ownerReferences:
    - apiVersion: apps/v1
      blockOwnerDeletion: true
      controller: true
      kind: ReplicaSet
      name: cart-556cdb4c55
      uid: c284f77f-6ff0-463b-9d18-86980f47f38e
    resourceVersion: "343"
    uid: a51940fc-34fc-4541-b917-e9b9c772318b
  spec:
    containers:
    - image: app
      imagePullPolicy: Always
      name: app
      resources: {}
      terminationMessagePath: /dev/termination-log
      terminationMessagePolicy: File
      volumeMounts:
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-48bfr
        readOnly: true
    dnsPolicy: ClusterFirst
    enableServiceLinks: true
    nodeName: spare
    nodeSelector:
      cart: "true"
    preemptionPolicy: PreemptLowerPriority
    priority: 0
    restartPolicy: Always
    schedulerName: default-scheduler
    securityContext: {}
    serviceAccount: default
    serviceAccountName: default
    terminationGracePeriodSeconds: 30
    tolerations:
    - effect: NoExecute
      key: node.kubernetes.io/not-ready
      operator: Exists
      tolerationSeconds: 300
    - effect: NoExecute
      key: node.kubernetes.io/unreachable
      operator: Exists
      tolerationSeconds: 300
    volumes:
    - name: kube-api-access-48bfr
      projected:
        defaultMode: 420
        sources:
        - serviceAccountToken:
            expirationSeconds: 3607
            path: token
        - configMap:
            items:
            - key: ca.crt
              path: ca.crt
            name: kube-root-ca.crt
        - downwardAPI:
            items:
            - fieldRef:
                apiVersion: v1
                fieldPath: metadata.namespace
              path: namespace
  status:
    conditions:
    - lastProbeTime: null
      lastTransitionTime: "2027-01-09T02:30:23Z"
      status: "True"
      type: PodReadyToStartContainers
    - lastProbeTime: null
      lastTransitionTime: "2027-01-09T02:30:23Z"
      status: "True"
      type: Initialized
    - lastProbeTime: null
      lastTransitionTime: "2027-01-09T02:30:23Z"
      status: "True"
      type: ContainersReady
    - lastProbeTime: null
      lastTransitionTime: "2027-01-09T02:30:23Z"
      status: "True"
      type: Ready
    - lastProbeTime: null
      lastTransitionTime: "2027-01-09T02:30:23Z"
      status: "True"
      type: PodScheduled
    containerStatuses:
    - image: app
      imageID: ""
      lastState: {}
      name: app
      ready: true
      restartCount: 0
      started: true
      state:
        running:
          startedAt: "2027-01-09T02:30:23Z"
    phase: Running
    podIP: 10.0.0.2
    podIPs:
    - ip: 10.0.0.2
    qosClass: BestEffort
    startTime: "2027-01-09T02:30:23Z"
- apiVersion: v1
  kind: Pod
  metadata:
    creationTimestamp: "2027-01-09T02:30:21Z"
    generateName: cart-556cdb4c55-
    generation: 1
    labels:
      app: cart
      pod-template-hash: 556cdb4c55
    name: cart-556cdb4c55-mtk6x
    namespace: shop
    ownerReferences:
    - apiVersion: apps/v1
      blockOwnerDeletion: true
      controller: true
      kind: ReplicaSet
      name: cart-556cdb4c55
      uid: c284f77f-6ff0-463b-9d18-86980f47f38e
    resourceVersion: "342"
    uid: 543ecf5e-bc9e-483e-af22-f7ba87996f7c
  spec:
    containers:
    - image: app
      imagePullPolicy: Always
      name: app
      resources: {}
      terminationMessagePath: /dev/termination-log
      terminationMessagePolicy: File
      volumeMounts:
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-9ghg6
        readOnly: true
    dnsPolicy: ClusterFirst
    enableServiceLinks: true
    nodeName: spare
    nodeSelector:
      cart: "true"
    preemptionPolicy: PreemptLowerPriority
    priority: 0
    restartPolicy: Always
    schedulerName: default-scheduler
    securityContext: {}
    serviceAccount: default
    serviceAccountName: default
    terminationGracePeriodSeconds: 30
    tolerations:
    - effect: NoExecute
      key: node.kubernetes.io/not-ready
      operator: Exists
      tolerationSeconds: 300
    - effect: NoExecute
      key: node.kubernetes.io/unreachable
      operator: Exists
      tolerationSeconds: 300
    volumes:
    - name: kube-api-access-9ghg6
      projected:
        defaultMode: 420
        sources:
        - serviceAccountToken:
            expirationSeconds: 3607
            path: token
        - configMap:
            items:
            - key: ca.crt
              path: ca.crt
            name: kube-root-ca.crt
        - downwardAPI:
            items:
            - fieldRef:
                apiVersion: v1
                fieldPath: metadata.namespace
              path: namespace
  status:
    conditions:
    - lastProbeTime: null
      lastTransitionTime: "2027-01-09T02:30:23Z"
      status: "True"
      type: PodReadyToStartContainers
    - lastProbeTime: null
      lastTransitionTime: "2027-01-09T02:30:23Z"
      status: "True"
      type: Initialized
    - lastProbeTime: null
      lastTransitionTime: "2027-01-09T02:30:23Z"
      status: "True"
      type: ContainersReady
    - lastProbeTime: null
      lastTransitionTime: "2027-01-09T02:30:23Z"
      status: "True"
      type: Ready
    - lastProbeTime: null
      lastTransitionTime: "2027-01-09T02:30:23Z"
      status: "True"
      type: PodScheduled
    containerStatuses:
    - image: app
      imageID: ""
      lastState: {}
      name: app
      ready: true
      restartCount: 0
      started: true
      state:
        running:
          startedAt: "2027-01-09T02:30:23Z"
    phase: Running
    podIP: 10.0.0.3
    podIPs:
    - ip: 10.0.0.3
    qosClass: BestEffort
    startTime: "2027-01-09T02:30:23Z"
- apiVersion: v1
  kind: Pod
  metadata:
    creationTimestamp: "2027-01-09T02:30:39Z"
    generateName: database-5f548c5c74-
    generation: 1
    labels:
      app: database
      pod-template-hash: 5f548c5c74
    name: database-5f548c5c74-s2b8z
    namespace: shop
    ownerReferences:
    - apiVersion: apps/v1
      blockOwnerDeletion: true
      controller: true
      kind: ReplicaSet
      name: database-5f548c5c74
      uid: a187954e-2509-4894-ac67-327a6ce049b7
    resourceVersion: "688"
    uid: 1b63143f-5083-499a-a046-f4e83c2eb31c
  spec:
    containers:
    - image: app
      imagePullPolicy: Always
      name: app
      resources: {}
      terminationMessagePath: /dev/termination-log
      terminationMessagePolicy: File
      volumeMounts:
      - mountPath: /data
        name: data
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-kvmmj
        readOnly: true
    dnsPolicy: ClusterFirst
    enableServiceLinks: true
    nodeName: host-path
    nodeSelector:
      database: "true"
    preemptionPolicy: PreemptLowerPriority
    priority: 0
    restartPolicy: Always
    schedulerName: default-scheduler
    securityContext: {}
    serviceAccount: default
    serviceAccountName: default
    terminationGracePeriodSeconds: 30
    tolerations:
    - effect: NoExecute
      key: node.kubernetes.io/not-ready
      operator: Exists
      tolerationSeconds: 300
    - effect: NoExecute
      key: node.kubernetes.io/unreachable
      operator: Exists
      tolerationSeconds: 300
    volumes:
    - hostPath:
        path: /srv/database
        type: ""
      name: data
    - name: kube-api-access-kvmmj
      projected:
        defaultMode: 420
        sources:
        - serviceAccountToken:
            expirationSeconds: 3607
            path: token
        - configMap:
            items:
            - key: ca.crt
              path: ca.crt
            name: kube-root-ca.crt
        - downwardAPI:
            items:
            - fieldRef:
                apiVersion: v1
                fieldPath: metadata.namespace
              path: namespace
  status:
    conditions:
    - lastProbeTime: null
      lastTransitionTime: "2027-01-09T02:30:39Z"
      status: "True"
      type: PodReadyToStartContainers
    - lastProbeTime: null
      lastTransitionTime: "2027-01-09T02:30:39Z"
      status: "True"
      type: Initialized
    - lastProbeTime: null
      lastTransitionTime: "2027-01-09T02:30:39Z"
      status: "True"
      type: ContainersReady
    - lastProbeTime: null
      lastTransitionTime: "2027-01-09T02:30:39Z"
      status: "True"
      type: Ready
    - lastProbeTime: null
      lastTransitionTime: "2027-01-09T02:30:39Z"
      status: "True"
      type: PodScheduled
    containerStatuses:
    - image: app
      imageID: ""
      lastState: {}
      name: app
      ready: true
      restartCount: 0
      started: true
      state:
        running:
          startedAt: "2027-01-09T02:30:39Z"
    phase: Running
    podIP: 10.0.0.9
    podIPs:
    - ip: 10.0.0.9
    qosClass: BestEffort
    startTime: "2027-01-09T02:30:39Z"
- apiVersion: v1
  kind: Pod
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"v1","kind":"Pod","metadata":{"annotations":{},"labels":{"app":"shell"},"name":"shell","namespace":"shop"},"spec":{"containers":[{"image":"app","name":"app"}],"nodeName":"scratch"}}
    creationTimestamp: "2027-01-09T02:30:39Z"
    generation: 1
    labels:
      app: shell
    name: shell
    namespace: shop
    resourceVersion: "696"
    uid: 5dbb1c99-a0c9-45ef-93a7-06f3ab6480c4
  spec:
    containers:
    - image: app
      imagePullPolicy: Always
      name: app
      resources: {}
      terminationMessagePath: /dev/termination-log
      terminationMessagePolicy: File
      volumeMounts:
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-8w67v
        readOnly: true
    dnsPolicy: ClusterFirst
    enableServiceLinks: true
    nodeName: scratch
    preemptionPolicy: PreemptLowerPriority
    priority: 0
    restartPolicy: Always
    schedulerName: default-scheduler
    securityContext: {}
    serviceAccount: default
    serviceAccountName: default
    terminationGracePeriodSeconds: 30
    tolerations:
    - effect: NoExecute
      key: node.kubernetes.io/not-ready
      operator: Exists
      tolerationSeconds: 300
    - effect: NoExecute
      key: node.kubernetes.io/unreachable
      operator: Exists
      tolerationSeconds: 300
    volumes:
    - name: kube-api-access-8w67v
      projected:
        defaultMode: 420
        sources:
        - serviceAccountToken:
            expirationSeconds: 3607
            path: token
        - configMap:
            items:
            - key: ca.crt
              path: ca.crt
            name: kube-root-ca.crt
        - downwardAPI:
            items:
            - fieldRef:
                apiVersion: v1
                fieldPath: metadata.namespace
              path: namespace
  status:
    conditions:
    - lastProbeTime: null
      lastTransitionTime: "2027-01-09T02:30:39Z"
      status: "True"
      type: PodScheduled
    - lastProbeTime: null
      lastTransitionTime: "2027-01-09T02:30:39Z"
      status: "True"
      type: PodReadyToStartContainers
    - lastProbeTime: null
      lastTransitionTime: "2027-01-09T02:30:39Z"
      status: "True"
      type: Initialized
    - lastProbeTime: null
      lastTransitionTime: "2027-01-09T02:30:39Z"
      status: "True"
      type: ContainersReady
    - lastProbeTime: null
      lastTransitionTime: "2027-01-09T02:30:39Z"
      status: "True"
      type: Ready
    containerStatuses:
    - image: app
      imageID: ""
      lastState: {}
      name: app
      ready: true
      restartCount: 0
      started: true
      state:
        running:
          startedAt: "2027-01-09T02:30:39Z"
    phase: Running
    podIP: 10.0.0.10
    podIPs:
    - ip: 10.0.0.10
    qosClass: BestEffort
    startTime: "2027-01-09T02:30:39Z"
- apiVersion: v1
  kind: Pod
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"v1","kind":"Pod","metadata":{"annotations":{},"labels":{"app":"shell"},"name":"shell-2","namespace":"shop"},"spec":{"containers":[{"image":"app","name":"app"}],"nodeName":"scratch-2"}}
    creationTimestamp: "2027-01-09T02:30:39Z"
    generation: 1
    labels:
      app: shell
    name: shell-2
    namespace: shop
    resourceVersion: "713"
    uid: de3227b1-6531-41fa-ad5c-8d975f16af63
  spec:
    containers:
    - image: app
      imagePullPolicy: Always
      name: app
      resources: {}
      terminationMessagePath: /dev/termination-log
      terminationMessagePolicy: File
      volumeMounts:
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-zh62q
        readOnly: true
    dnsPolicy: ClusterFirst
    enableServiceLinks: true
    nodeName: scratch-2
    preemptionPolicy: PreemptLowerPriority
    priority: 0
    restartPolicy: Always
    schedulerName: default-scheduler
    securityContext: {}
    serviceAccount: default
    serviceAccountName: default
    terminationGracePeriodSeconds: 30
    tolerations:
    - effect: NoExecute
      key: node.kubernetes.io/not-ready
      operator: Exists
      tolerationSeconds: 300
    - effect: NoExecute
      key: node.kubernetes.io/unreachable
      operator: Exists
      tolerationSeconds: 300
    volumes:
    - name: kube-api-access-zh62q
      projected:
        defaultMode: 420
        sources:
        - serviceAccountToken:
            expirationSeconds: 3607
            path: token
        - configMap:
            items:
            - key: ca.crt
              path: ca.crt
            name: kube-root-ca.crt
        - downwardAPI:
            items:
            - fieldRef:
                apiVersion: v1
                fieldPath: metadata.namespace
              path: namespace
  status:
    conditions:
    - lastProbeTime: null
      lastTransitionTime: "2027-01-09T02:30:39Z"
      status: "True"
      type: PodScheduled
    - lastProbeTime: null
      lastTransitionTime: "2027-01-09T02:30:39Z"
      status: "True"
      type: PodReadyToStartContainers
    - lastProbeTime: null
      lastTransitionTime: "2027-01-09T02:30:39Z"
      status: "True"
      type: Initialized
    - lastProbeTime: null
      lastTransitionTime: "2027-01-09T02:30:39Z"
      status: "True"
      type: ContainersReady
    - lastProbeTime: null
      lastTransitionTime: "2027-01-09T02:30:39Z"
      status: "True"
      type: Ready
    containerStatuses:
    - image: app
      imageID: ""
      lastState: {}
      name: app
      ready: true
      restartCount: 0
      started: true
      state:
        running:
          startedAt: "2027-01-09T02:30:39Z"
    phase: Running
    podIP: 10.0.0.13
    podIPs:
    - ip: 10.0.0.13
    qosClass: BestEffort
    startTime: "2027-01-09T02:30:39Z"
- apiVersion: policy/v1
  kind: PodDisruptionBudget
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"policy/v1","kind":"PodDisruptionBudget","metadata":{"annotations":{},"name":"operated","namespace":"default"},"spec":{"minAvailable":1,"selector":{"matchLabels":{"app":"operated"}}}}
    creationTimestamp: "2027-01-09T02:30:29Z"
    generation: 1
    name: operated
    namespace: default
    resourceVersion: "487"
    uid: 5488b4aa-594a-4178-8cdd-fcec1580e061
  spec:
    minAvailable: 1
    selector:
      matchLabels:
        app: operated
  status:
    conditions:
    - lastTransitionTime: "2027-01-09T02:30:29Z"
      message: ""
      observedGeneration: 1
      reason: InsufficientPods
      status: "False"
      type: DisruptionAllowed
    currentHealthy: 1
    desiredHealthy: 1
    disruptionsAllowed: 0
    expectedPods: 1
    observedGeneration: 1
- apiVersion: policy/v1
  kind: PodDisruptionBudget
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"policy/v1","kind":"PodDisruptionBudget","metadata":{"annotations":{},"name":"single","namespace":"default"},"spec":{"minAvailable":1,"selector":{"matchLabels":{"app":"single"}}}}
    creationTimestamp: "2027-01-09T02:30:21Z"
    generation: 1
    name: single
    namespace: default
    resourceVersion: "4088"
    uid: 7110f1bb-31b4-46c6-9e90-03bdbf366274
  spec:
    minAvailable: 1
    selector:
      matchLabels:
        app: single
  status:
    conditions:
    - lastTransitionTime: "2027-01-09T02:30:21Z"
      message: ""
      observedGeneration: 1
      reason: InsufficientPods
      status: "False"
      type: DisruptionAllowed
    currentHealthy: 1
    desiredHealthy: 1
    disruptionsAllowed: 0
    expectedPods: 2
    observedGeneration: 1
- apiVersion: policy/v1
  kind: PodDisruptionBudget
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"policy/v1","kind":"PodDisruptionBudget","metadata":{"annotations":{},"name":"web","namespace":"default"},"spec":{"maxUnavailable":1,"selector":{"matchLabels":{"app":"web"}}}}
    creationTimestamp: "2027-01-09T02:30:21Z"
    generation: 1
    name: web
    namespace: default
    resourceVersion: "4069"
    uid: d0ec77ca-2cf8-4466-b3a2-114abe486282
  spec:
    maxUnavailable: 1
    selector:
      matchLabels:
        app: web
  status:
    conditions:
    - lastTransitionTime: "2027-01-09T02:34:12Z"
      message: ""
      observedGeneration: 1
      reason: InsufficientPods
      status: "False"
      type: DisruptionAllowed
    currentHealthy: 1
    desiredHealthy: 1
    disruptionsAllowed: 0
    expectedPods: 2
    observedGeneration: 1
- apiVersion: policy/v1
  kind: PodDisruptionBudget
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"policy/v1","kind":"PodDisruptionBudget","metadata":{"annotations":{},"name":"cart","namespace":"shop"},"spec":{"maxUnavailable":0,"selector":{"matchLabels":{"app":"cart"}}}}
    creationTimestamp: "2027-01-09T02:30:21Z"
    generation: 2
    name: cart
    namespace: shop
    resourceVersion: "1131"
    uid: 874e139b-3eff-4fa8-93d6-1bd99a20bea2
  spec:
    maxUnavailable: 1
    selector:
      matchLabels:
        app: cart
  status:
    conditions:
    - lastTransitionTime: "2027-01-09T02:31:01Z"
      message: ""
      observedGeneration: 2
      reason: SufficientPods
      status: "True"
      type: DisruptionAllowed
    currentHealthy: 2
    desiredHealthy: 1
    disruptionsAllowed: 1
    expectedPods: 2
    observedGeneration: 2
- apiVersion: karpenter.sh/v1
  kind: NodeClaim
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"karpenter.sh/v1","kind":"NodeClaim","metadata":{"annotations":{},"labels":{"karpenter.sh/nodepool":"default"},"name":"replaced-2"},"status":{"conditions":[{"status":"True","type":"Launched"},{"status":"True","type":"Registered"},{"status":"True","type":"Initialized"},{"lastTransitionTime":"2027-01-09T02:33:30Z","status":"True","type":"Drifted"}],"nodeName":"replaced-2"}}
    creationTimestamp: "2027-01-09T02:33:30Z"
    generation: 1
    labels:
      karpenter.sh/nodepool: default
    name: replaced-2
    resourceVersion: "3292"
    uid: e35c6e13-08e0-42e0-a7b2-338efc2f6bd6
  status:
    conditions:
    - status: "True"
      type: Launched
    - status: "True"
      type: Registered
    - status: "True"
      type: Initialized
    - lastTransitionTime: "2027-01-09T02:33:30Z"
      status: "True"
      type: Drifted
    nodeName: replaced-2
- apiVersion: karpenter.sh/v1
  kind: NodeClaim
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"karpenter.sh/v1","kind":"NodeClaim","metadata":{"annotations":{},"labels":{"karpenter.sh/nodepool":"default"},"name":"replaced-3"},"status":{"conditions":[{"status":"True","type":"Launched"},{"status":"True","type":"Registered"},{"status":"True","type":"Initialized"},{"lastTransitionTime":"2027-01-09T02:33:30Z","status":"True","type":"Drifted"}],"nodeName":"replaced-3"}}
    creationTimestamp: "2027-01-09T02:33:32Z"
    generation: 1
    labels:
      karpenter.sh/nodepool: default
    name: replaced-3
    resourceVersion: "3305"
    uid: 8a344c0b-119a-4847-8e94-0d0e1035ab51
  status:
    conditions:
    - status: "True"
      type: Launched
    - status: "True"
      type: Registered
    - status: "True"
      type: Initialized
    - lastTransitionTime: "2027-01-09T02:33:30Z"
      status: "True"
      type: Drifted
    nodeName: replaced-3
- apiVersion: karpenter.sh/v1
  kind: NodeClaim
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"karpenter.sh/v1","kind":"NodeClaim","metadata":{"annotations":{},"labels":{"karpenter.sh/nodepool":"default"},"name":"replaced-4"},"status":{"conditions":[{"status":"True","type":"Launched"},{"status":"True","type":"Registered"},{"status":"True","type":"Initialized"},{"lastTransitionTime":"2027-01-09T02:33:32Z","status":"True","type":"Drifted"}],"nodeName":"replaced-4"}}
    creationTimestamp: "2027-01-09T02:33:32Z"
    generation: 1
    labels:
      karpenter.sh/nodepool: default
    name: replaced-4
    resourceVersion: "3309"
    uid: 4327674f-d4d1-4dbc-bc23-c85982175b77
  status:
    conditions:
    - status: "True"
      type: Launched
    - status: "True"
      type: Registered
    - status: "True"
      type: Initialized
    - lastTransitionTime: "2027-01-09T02:33:32Z"
      status: "True"
      type: Drifted
    nodeName: replaced-4
- apiVersion: karpenter.sh/v1
  kind: NodeClaim
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"karpenter.sh/v1","kind":"NodeClaim","metadata":{"annotations":{},"labels":{"karpenter.sh/nodepool":"default"},"name":"replaced-new"},"status":{"conditions":[{"status":"True","type":"Launched"},{"status":"True","type":"Registered"},{"status":"True","type":"Initialized"},{"lastTransitionTime":"2027-01-09T02:33:59Z","status":"False","type":"Drifted"}],"nodeName":"replaced-new"}}
    creationTimestamp: "2027-01-09T02:34:00Z"
    generation: 1
    labels:
      karpenter.sh/nodepool: default
    name: replaced-new
    resourceVersion: "3913"
    uid: 98013c67-8195-44d7-88e4-3884902cd30e
  status:
    conditions:
    - status: "True"
      type: Launched
    - status: "True"
      type: Registered
    - status: "True"
      type: Initialized
    - lastTransitionTime: "2027-01-09T02:33:59Z"
      status: "False"
      type: Drifted
    nodeName: replaced-new
- apiVersion: karpenter.sh/v1
  kind: NodeClaim
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"karpenter.sh/v1","kind":"NodeClaim","metadata":{"annotations":{},"labels":{"karpenter.sh/nodepool":"scratch"},"name":"scratch"},"status":{"conditions":[{"status":"True","type":"Launched"},{"status":"True","type":"Registered"},{"status":"True","type":"Initialized"},{"lastTransitionTime":"2027-01-09T02:33:32Z","status":"True","type":"Drifted"}],"nodeName":"scratch"}}
    creationTimestamp: "2027-01-09T02:33:33Z"
    generation: 1
    labels:
      karpenter.sh/nodepool: scratch
    name: scratch
    resourceVersion: "3312"
    uid: d16bee35-36df-47d5-a255-de864c004916
  status:
    conditions:
    - status: "True"
      type: Launched
    - status: "True"
      type: Registered
    - status: "True"
      type: Initialized
    - lastTransitionTime: "2027-01-09T02:33:32Z"
      status: "True"
      type: Drifted
    nodeName: scratch
- apiVersion: karpenter.sh/v1
  kind: NodeClaim
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"karpenter.sh/v1","kind":"NodeClaim","metadata":{"annotations":{},"labels":{"karpenter.sh/nodepool":"scratch"},"name":"scratch-2"},"status":{"conditions":[{"status":"True","type":"Launched"},{"status":"True","type":"Registered"},{"status":"True","type":"Initialized"},{"lastTransitionTime":"2027-01-09T02:33:33Z","status":"True","type":"Drifted"}],"nodeName":"scratch-2"}}
    creationTimestamp: "2027-01-09T02:33:33Z"
    generation: 1
    labels:
      karpenter.sh/nodepool: scratch
    name: scratch-2
    resourceVersion: "3315"
    uid: a5975d3b-514d-4014-88fb-aa2d0e68b9b7
  status:
    conditions:
    - status: "True"
      type: Launched
    - status: "True"
      type: Registered
    - status: "True"
      type: Initialized
    - lastTransitionTime: "2027-01-09T02:33:33Z"
      status: "True"
      type: Drifted
    nodeName: scratch-2
- apiVersion: drainplan.dev/v1alpha1
  kind: DrainPlan
  metadata:
    annotations:
      drainplan.dev/reason: new firmware
      drainplan.dev/requested-by: alice
    creationTimestamp: "2027-01-09T02:33:24Z"
    finalizers:
    - drainplan.dev/nodes
    generation: 1
    labels:
      applied: again
    managedFields:
    - apiVersion: drainplan.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            f:drainplan.dev/reason: {}
            f:drainplan.dev/requested-by: {}
          f:labels:
            f:applied: {}
        f:spec:
          f:afterDrain:
            f:waitFor: {}
          f:nodes:
            f:names:
              v:"again": {}
      manager: kubectl
      operation: Apply
      time: "2027-01-09T02:33:24Z"
    - apiVersion: drainplan.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:columns:
            f:phase: {}
          f:conditions:
            k:{"type":"DrainBlocked"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"NodesHealthy"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"Ready"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"Reconciling"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
          f:nodeCounts:
            f:blocked: {}
            f:done: {}
            f:draining: {}
            f:failed: {}
            f:maintenance: {}
            f:pending: {}
            f:skipped: {}
            f:total: {}
          f:nodes: {}
          f:observedGeneration: {}
          f:phase: {}
          f:podCounts:
            f:evicted: {}
            f:terminating: {}
            f:waiting: {}
          f:problems:
            f:items: {}
            f:omitted: {}
          f:progress: {}
          f:startedAt: {}
      manager: drainplan
      operation: Apply
      subresource: status
      time: "2027-01-09T02:34:04Z"
    - apiVersion: drainplan.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:finalizers:
            .: {}
            v:"drainplan.dev/nodes": {}
      manager: drainplan
      operation: Update
      time: "2027-01-09T02:33:24Z"
    name: again
    resourceVersion: "3960"
    uid: ef10decb-b78a-48dd-9b97-f275db62abd3
  spec:
    afterDrain:
      waitFor: Reboot
    nodes:
      names:
      - again
  status:
    columns:
      phase: Running
    conditions:
    - lastTransitionTime: "2027-01-09T02:33:24Z"
      message: '0 of 1 node done, 1 in maintenance; node again: waits for a reboot;
        its deadline is 2027-01-09T03:33:25Z'
      observedGeneration: 1
      reason: AwaitingMaintenance
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-09T02:33:24Z"
      message: 0 of 1 node done, 1 in maintenance
      observedGeneration: 1
      reason: AwaitingMaintenance
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2027-01-09T02:33:24Z"
      message: no pod waits
      observedGeneration: 1
      reason: NothingWaits
      status: "False"
      type: DrainBlocked
    - lastTransitionTime: "2027-01-09T02:33:24Z"
      message: 4 of 59 nodes are unhealthy (lost not Ready, mixed-2 not Ready, silent
        Ready Unknown and 1 more), and pace.maxUnhealthyNodes allows 6
      observedGeneration: 1
      reason: FewUnhealthy
      status: "True"
      type: NodesHealthy
    nodeCounts:
      blocked: 0
      done: 0
      draining: 0
      failed: 0
      maintenance: 1
      pending: 0
      skipped: 0
      total: 1
    nodes:
    - bootID: cda1ef8e-3a2a-49c3-aa6d-fb38d45174d2
      deadline: "2027-01-09T03:33:25Z"
      drainedAt: "2027-01-09T02:33:25Z"
      kubeletVersion: kwok-0.8.0
      maintenance:
        capacity:
          cpus: 32
          memory: 274877906944
        conditions: []
        ordered: Reboot
        state: Requested
        taints: []
      message: waits for a reboot
      name: again
      phase: Maintenance
      podsEvicted: 0
      podsLeft: 0
      stage: AwaitingReboot
      startedAt: "2027-01-09T02:33:24Z"
      uid: d4d683fc-9be8-4edb-8ba5-aa2b86a05bd7
      update:
        after: kwok-0.8.0
        before: kwok-0.8.0
    observedGeneration: 1
    phase: Running
    podCounts:
      evicted: 0
      terminating: 0
      waiting: 0
    problems:
      items:
      - nodes:
        - again
        reason: AwaitingReboot
        severity: Info
        text: 'node again: waits for a reboot; its deadline is 2027-01-09T03:33:25Z'
        times:
        - 48
      omitted: 0
    progress: 0/1
    startedAt: "2027-01-09T02:33:24Z"
- apiVersion: drainplan.dev/v1alpha1
  kind: DrainPlan
  metadata:
    creationTimestamp: "2027-01-09T02:33:00Z"
    generation: 1
    labels:
      applied: later
    managedFields:
    - apiVersion: drainplan.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:labels:
            f:applied: {}
        f:spec:
          f:afterDrain:
            f:waitFor: {}
          f:nodes:
            f:names:
              v:"came-late": {}
            f:when: {}
          f:repeat: {}
          f:timeouts:
            f:maintenance: {}
      manager: kubectl
      operation: Apply
      time: "2027-01-09T02:33:00Z"
    - apiVersion: drainplan.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:blockedOn: {}
          f:columns:
            f:nextNode: {}
            f:phase: {}
          f:conditions:
            k:{"type":"DrainBlocked"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"Ready"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"Stalled"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
          f:lastRun:
            f:finishedAt: {}
            f:message: {}
            f:nodeCounts:
              f:blocked: {}
              f:done: {}
              f:draining: {}
              f:failed: {}
              f:maintenance: {}
              f:pending: {}
              f:skipped: {}
              f:total: {}
            f:phase: {}
            f:podsEvicted: {}
            f:run: {}
            f:startedAt: {}
          f:maintained: {}
          f:needs:
            f:keptOut: {}
            f:needed: {}
            f:nodes: {}
            f:recordedRun: {}
            f:signalled: {}
          f:nodeCounts:
            f:blocked: {}
            f:done: {}
            f:draining: {}
            f:failed: {}
            f:maintenance: {}
            f:pending: {}
            f:skipped: {}
            f:total: {}
          f:nodes: {}
          f:observedGeneration: {}
          f:phase: {}
          f:podCounts:
            f:evicted: {}
            f:terminating: {}
            f:waiting: {}
          f:problems:
            f:items: {}
            f:omitted: {}
          f:progress: {}
          f:reported: {}
          f:run: {}
          f:startedAt: {}
          f:stoppedBy: {}
          f:warnings: {}
      manager: drainplan
      operation: Apply
      subresource: status
      time: "2027-01-09T02:33:26Z"
    name: came-late
    resourceVersion: "3259"
    uid: cdb1a6a5-3b4b-4ddf-9350-12c0794dd74d
  spec:
    afterDrain:
      waitFor: Reboot
    nodes:
      names:
      - came-late
      when:
      - label: example.com/patched
    repeat: WhenNeeded
    timeouts:
      maintenance: 10s
  status:
    blockedOn: node came-late
    columns:
      nextNode: NodeFailed
      phase: Stalled
    conditions:
    - lastTransitionTime: "2027-01-09T02:33:00Z"
      message: 'came-late came back late, with the same kernel: it failed at 2027-01-09T02:33:13Z,
        with this cause: the machine had not rebooted within timeouts.maintenance.
        A new kernel may have failed to boot, so no other node starts until you act.
        Check that the machine runs its newest installed kernel. If not, remove or
        correct that kernel on all nodes. Then let the plan go on: kubectl drainplan
        resume came-late --accept'
      observedGeneration: 1
      reason: NodeNotBack
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-09T02:33:13Z"
      message: 'came-late came back late, with the same kernel: it failed at 2027-01-09T02:33:13Z,
        with this cause: the machine had not rebooted within timeouts.maintenance.
        A new kernel may have failed to boot, so no other node starts until you act.
        Check that the machine runs its newest installed kernel. If not, remove or
        correct that kernel on all nodes. Then let the plan go on: kubectl drainplan
        resume came-late --accept'
      observedGeneration: 1
      reason: NodeNotBack
      status: "True"
      type: Stalled
    - lastTransitionTime: "2027-01-09T02:33:00Z"
      message: no pod waits
      observedGeneration: 1
      reason: NothingWaits
      status: "False"
      type: DrainBlocked
    lastRun:
      finishedAt: "2027-01-09T02:33:13Z"
      message: '0 of 1 node done, 1 failed; came-late failed its maintenance (MaintenanceTimedOut):
        maintenance took longer than 10s (timeouts.maintenance): waits for a reboot.
        The node was left cordoned'
      nodeCounts:
        blocked: 0
        done: 0
        draining: 0
        failed: 1
        maintenance: 0
        pending: 0
        skipped: 0
        total: 1
      phase: Failed
      podsEvicted: 0
      run: 1
      startedAt: "2027-01-09T02:33:00Z"
    maintained:
    - at: "2027-01-09T02:33:03Z"
      name: came-late
    needs:
      keptOut: 1
      needed: 0
      nodes:
      - name: came-late
        since: "2027-01-09T02:33:13Z"
        state: KeptOut
      recordedRun: 1
      signalled: 0
    nodeCounts:
      blocked: 0
      done: 0
      draining: 0
      failed: 1
      maintenance: 0
      pending: 0
      skipped: 0
      total: 1
    nodes:
    - bootID: first-boot
      deadline: "2027-01-09T02:33:13Z"
      drainedAt: "2027-01-09T02:33:03Z"
      finishedAt: "2027-01-09T02:33:13Z"
      kubeletVersion: kwok-0.8.0
      maintenance:
        capacity:
          cpus: 32
          memory: 274877906944
        conditions: []
        leftCordoned: true
        ordered: Reboot
        taints: []
      message: 'maintenance took longer than 10s (timeouts.maintenance): waits for
        a reboot'
      name: came-late
      phase: Failed
      podsEvicted: 0
      podsLeft: 0
      reason: MaintenanceTimedOut
      startedAt: "2027-01-09T02:33:00Z"
      uid: 7c8192fe-569b-4ff4-a5f1-b459bc4aa833
      update:
        after: kwok-0.8.0
        before: kwok-0.8.0
    observedGeneration: 1
    phase: Scheduled
    podCounts:
      evicted: 0
      terminating: 0
      waiting: 0
    problems:
      items:
      - nodes:
        - came-late
        reason: NodeNotBack
        remedies:
        - kind: Other
          text: check that the machine runs its newest installed kernel. If not, remove
            or correct that kernel on all nodes
        - command:
          - kubectl
          - drainplan
          - resume
          - came-late
          - --accept
          kind: Other
          text: then let the plan go on
        severity: Error
        since: "2027-01-09T02:33:13Z"
        summary: came-late came back late, with the same kernel
        text: 'it failed at 2027-01-09T02:33:13Z, with this cause: the machine had
          not rebooted within timeouts.maintenance. A new kernel may have failed to
          boot, so no other node starts until you act'
        times:
        - 13
      - foreseen: true
        reason: RebootUnknown
        severity: Warning
        text: 'drainplan knows of nothing that would reboot 1 of 1 node. Unless a
          tool of yours or your provider does that, set jobs.maintenance, or use the
          reboot component with the label drainplan.dev/reboot-required or with afterDrain.reboot:
          Always'
      omitted: 0
    progress: 0/1
    reported:
    - at: "2027-01-09T02:33:15Z"
      cause: NodeNotBack
    - at: "2027-01-09T02:33:15Z"
      cause: RebootUnknown
    - at: "2027-01-09T02:33:26Z"
      cause: WaitsForYou
      node: came-late
    run: 1
    startedAt: "2027-01-09T02:33:00Z"
    stoppedBy:
    - cause: the machine had not rebooted within timeouts.maintenance
      endsBy: Retry
      failedAt: "2027-01-09T02:33:13Z"
      name: came-late
      outlook: The node came back late, with the same kernel. A new one may have failed
        to boot, so no other node starts until you act.
      plan: came-late
    warnings:
    - message: 'drainplan knows of nothing that would reboot 1 of 1 node. Unless a
        tool of yours or your provider does that, set jobs.maintenance, or use the
        reboot component with the label drainplan.dev/reboot-required or with afterDrain.reboot:
        Always'
      reason: RebootUnknown
- apiVersion: drainplan.dev/v1alpha1
  kind: DrainPlan
  metadata:
    creationTimestamp: "2027-01-09T02:31:01Z"
    finalizers:
    - drainplan.dev/nodes
    generation: 1
    labels:
      applied: first
    managedFields:
    - apiVersion: drainplan.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:labels:
            f:applied: {}
        f:spec:
          f:afterDrain:
            f:waitFor: {}
          f:nodes:
            f:names:
              v:"canary": {}
              v:"follower": {}
          f:pace:
            f:canary:
              f:nodes: {}
              f:soak: {}
            f:order: {}
      manager: kubectl
      operation: Apply
      time: "2027-01-09T02:31:01Z"
    - apiVersion: drainplan.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:columns:
            f:nextNode: {}
            f:phase: {}
          f:conditions:
            k:{"type":"DrainBlocked"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"NodesHealthy"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"Ready"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"Reconciling"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
          f:expectedEnd: {}
          f:lastSuccess: {}
          f:nodeCounts:
            f:blocked: {}
            f:done: {}
            f:draining: {}
            f:failed: {}
            f:maintenance: {}
            f:pending: {}
            f:skipped: {}
            f:total: {}
          f:nodes: {}
          f:observedGeneration: {}
          f:phase: {}
          f:podCounts:
            f:evicted: {}
            f:terminating: {}
            f:waiting: {}
          f:problems:
            f:items: {}
            f:omitted: {}
          f:progress: {}
          f:startedAt: {}
          f:waitingFor:
            f:message: {}
            f:reason: {}
            f:until: {}
      manager: drainplan
      operation: Apply
      subresource: status
      time: "2027-01-09T02:34:04Z"
    - apiVersion: drainplan.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:finalizers:
            .: {}
            v:"drainplan.dev/nodes": {}
      manager: drainplan
      operation: Update
      time: "2027-01-09T02:31:03Z"
    name: canary
    resourceVersion: "3948"
    uid: c8277610-cca8-4075-91aa-170a85791313
  spec:
    afterDrain:
      waitFor: Reboot
    nodes:
      names:
      - canary
      - follower
    pace:
      canary:
        nodes: 1
        soak: 1h
      order: Fastest
  status:
    columns:
      nextNode: AwaitingCanary
      phase: Running
    conditions:
    - lastTransitionTime: "2027-01-09T02:31:01Z"
      message: '1 of 2 nodes done; why no other node starts: waits for the canary
        (pace.canary) canary: it is observed until 2027-01-09T03:31:30Z'
      observedGeneration: 1
      reason: Draining
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-09T02:31:01Z"
      message: 1 of 2 nodes done
      observedGeneration: 1
      reason: Draining
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2027-01-09T02:31:01Z"
      message: no pod waits
      observedGeneration: 1
      reason: NothingWaits
      status: "False"
      type: DrainBlocked
    - lastTransitionTime: "2027-01-09T02:31:01Z"
      message: 4 of 59 nodes are unhealthy (lost not Ready, mixed-2 not Ready, silent
        Ready Unknown and 1 more), and pace.maxUnhealthyNodes allows 6
      observedGeneration: 1
      reason: FewUnhealthy
      status: "True"
      type: NodesHealthy
    expectedEnd: "2027-01-09T03:31:54Z"
    lastSuccess: "2027-01-09T02:31:07Z"
    nodeCounts:
      blocked: 0
      done: 1
      draining: 0
      failed: 0
      maintenance: 0
      pending: 1
      skipped: 0
      total: 2
    nodes:
    - bootID: first-boot
      canary: Observed
      deadline: "2027-01-09T02:46:01Z"
      drainedAt: "2027-01-09T02:31:07Z"
      finishedAt: "2027-01-09T02:31:30Z"
      kubeletVersion: kwok-0.8.0
      maintenance:
        capacity:
          cpus: 32
          memory: 274877906944
        conditions: []
        lastBootID: 31bad7f3-adec-4cfe-a806-180ef0a80db9
        ordered: Reboot
        readySince: "2027-01-09T02:31:31Z"
        taints: []
      message: rebooted, and the node is Ready
      name: canary
      phase: Done
      podsEvicted: 0
      podsLeft: 0
      startedAt: "2027-01-09T02:31:01Z"
      uid: 8e85b494-b799-4fce-a8fc-f0d269739b63
      update:
        after: kwok-0.8.0
        before: kwok-0.8.0
    observedGeneration: 1
    phase: Running
    podCounts:
      evicted: 0
      terminating: 0
      waiting: 0
    problems:
      items:
      - reason: AwaitingCanary
        severity: Info
        text: 'why no other node starts: waits for the canary (pace.canary) canary:
          it is observed until 2027-01-09T03:31:30Z'
        times:
        - 90
      omitted: 0
    progress: 1/2
    startedAt: "2027-01-09T02:31:01Z"
    waitingFor:
      message: 'waits for the canary (pace.canary) canary: it is observed until 2027-01-09T03:31:30Z'
      reason: AwaitingCanary
      until: "2027-01-09T03:31:30Z"
- apiVersion: drainplan.dev/v1alpha1
  kind: DrainPlan
  metadata:
    creationTimestamp: "2027-01-09T02:31:01Z"
    generation: 1
    labels:
      applied: first
    managedFields:
    - apiVersion: drainplan.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:labels:
            f:applied: {}
        f:spec:
          f:afterDrain:
            f:then: {}
          f:checks:
            k:{"name":"repaired"}:
              .: {}
              f:expression: {}
              f:for: {}
              f:name: {}
              f:objects:
                f:apiVersion: {}
                f:kind: {}
                f:name: {}
          f:nodes:
            f:names:
              v:"checked": {}
      manager: kubectl
      operation: Apply
      time: "2027-01-09T02:31:01Z"
    - apiVersion: drainplan.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:awaitingChecksSince: {}
          f:blockedOn: {}
          f:checks: {}
          f:checksFrom: {}
          f:columns:
            f:nextNode: {}
            f:phase: {}
          f:conditions:
            k:{"type":"ChecksPassed"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"DrainBlocked"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"NodesHealthy"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"Ready"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"Reconciling"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
          f:nodeCounts:
            f:blocked: {}
            f:done: {}
            f:draining: {}
            f:failed: {}
            f:maintenance: {}
            f:pending: {}
            f:skipped: {}
            f:total: {}
          f:observedGeneration: {}
          f:phase: {}
          f:podCounts:
            f:evicted: {}
            f:terminating: {}
            f:waiting: {}
          f:problems:
            f:items: {}
            f:omitted: {}
          f:progress: {}
          f:reported: {}
          f:startedAt: {}
          f:waitingFor:
            f:message: {}
            f:reason: {}
      manager: drainplan
      operation: Apply
      subresource: status
      time: "2027-01-09T02:34:04Z"
    name: checked
    resourceVersion: "3951"
    uid: cd44de5d-b071-4452-8634-0d0cb1eb312c
  spec:
    afterDrain:
      then: Uncordon
    checks:
    - expression: has(object.metadata.labels.repaired)
      for: 1s
      name: repaired
      objects:
        apiVersion: v1
        kind: Node
        name: checked
    nodes:
      names:
      - checked
  status:
    awaitingChecksSince: "2027-01-09T02:31:07Z"
    blockedOn: check repaired
    checks:
    - message: the expression is not true for Node checked
      name: repaired
      result: Failing
      since: "2027-01-09T02:31:06Z"
    checksFrom: "2027-01-09T02:31:01Z"
    columns:
      nextNode: AwaitingCheck
      phase: Running
    conditions:
    - lastTransitionTime: "2027-01-09T02:31:01Z"
      message: '0 of 1 node done; check repaired does not pass: the expression is
        not true for Node checked; the run fails at 2027-01-09T03:31:07Z unless its
        checks pass (timeouts.checks)'
      observedGeneration: 1
      reason: AwaitingCheck
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-09T02:31:06Z"
      message: 0 of 1 node done
      observedGeneration: 1
      reason: AwaitingCheck
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2027-01-09T02:31:01Z"
      message: no pod waits
      observedGeneration: 1
      reason: NothingWaits
      status: "False"
      type: DrainBlocked
    - lastTransitionTime: "2027-01-09T02:31:06Z"
      message: 4 of 59 nodes are unhealthy (lost not Ready, mixed-2 not Ready, silent
        Ready Unknown and 1 more), and pace.maxUnhealthyNodes allows 6
      observedGeneration: 1
      reason: FewUnhealthy
      status: "True"
      type: NodesHealthy
    - lastTransitionTime: "2027-01-09T02:31:01Z"
      message: 'check repaired fails since 2027-01-09T02:31:06Z: the expression is
        not true for Node checked'
      observedGeneration: 1
      reason: NotPassing
      status: "False"
      type: ChecksPassed
    nodeCounts:
      blocked: 0
      done: 0
      draining: 0
      failed: 0
      maintenance: 0
      pending: 1
      skipped: 0
      total: 1
    observedGeneration: 1
    phase: Running
    podCounts:
      evicted: 0
      terminating: 0
      waiting: 0
    problems:
      items:
      - objects:
        - repaired
        reason: AwaitingCheck
        severity: Error
        since: "2027-01-09T02:31:06Z"
        summary: check repaired does not pass
        text: the expression is not true for Node checked
      - reason: TimedOut
        severity: Warning
        text: the run fails at 2027-01-09T03:31:07Z unless its checks pass (timeouts.checks)
        times:
        - 17
      omitted: 0
    progress: 0/1
    reported:
    - at: "2027-01-09T02:31:06Z"
      cause: AwaitingCheck of repaired
    startedAt: "2027-01-09T02:31:06Z"
    waitingFor:
      message: 'check repaired fails since 2027-01-09T02:31:06Z: the expression is
        not true for Node checked'
      reason: AwaitingCheck
- apiVersion: drainplan.dev/v1alpha1
  kind: DrainPlan
  metadata:
    creationTimestamp: "2027-01-09T02:33:00Z"
    finalizers:
    - drainplan.dev/nodes
    generation: 1
    labels:
      applied: later
    managedFields:
    - apiVersion: drainplan.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:labels:
            f:applied: {}
        f:spec:
          f:afterDrain:
            f:waitFor: {}
          f:nodes:
            f:names:
              v:"cut-off": {}
          f:pods:
            f:unmanaged: {}
      manager: kubectl
      operation: Apply
      time: "2027-01-09T02:33:00Z"
    - apiVersion: drainplan.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:columns:
            f:phase: {}
          f:conditions:
            k:{"type":"DrainBlocked"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"NodesHealthy"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"Ready"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"Reconciling"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
          f:nodeCounts:
            f:blocked: {}
            f:done: {}
            f:draining: {}
            f:failed: {}
            f:maintenance: {}
            f:pending: {}
            f:skipped: {}
            f:total: {}
          f:nodes: {}
          f:observedGeneration: {}
          f:phase: {}
          f:podCounts:
            f:evicted: {}
            f:terminating: {}
            f:waiting: {}
          f:problems:
            f:items: {}
            f:omitted: {}
          f:progress: {}
          f:runProblems: {}
          f:startedAt: {}
      manager: drainplan
      operation: Apply
      subresource: status
      time: "2027-01-09T02:34:04Z"
    - apiVersion: drainplan.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:finalizers:
            .: {}
            v:"drainplan.dev/nodes": {}
      manager: drainplan
      operation: Update
      time: "2027-01-09T02:33:01Z"
    name: cut-off
    resourceVersion: "3955"
    uid: 0ede409c-9118-4401-ac3f-73af5196a4a5
  spec:
    afterDrain:
      waitFor: Reboot
    nodes:
      names:
      - cut-off
    pods:
      unmanaged: Evict
  status:
    columns:
      phase: Running
    conditions:
    - lastTransitionTime: "2027-01-09T02:33:00Z"
      message: '0 of 1 node done, 1 in maintenance; the run has cut off the work of
        pod default/cut-off. Check that the work ran again; a rule with AwaitCompletion
        lets pods finish; node cut-off: waits for a reboot; its deadline is 2027-01-09T03:33:14Z'
      observedGeneration: 1
      reason: AwaitingMaintenance
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-09T02:33:00Z"
      message: 0 of 1 node done, 1 in maintenance
      observedGeneration: 1
      reason: AwaitingMaintenance
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2027-01-09T02:33:00Z"
      message: no pod waits
      observedGeneration: 1
      reason: NothingWaits
      status: "False"
      type: DrainBlocked
    - lastTransitionTime: "2027-01-09T02:33:00Z"
      message: 4 of 59 nodes are unhealthy (lost not Ready, mixed-2 not Ready, silent
        Ready Unknown and 1 more), and pace.maxUnhealthyNodes allows 6
      observedGeneration: 1
      reason: FewUnhealthy
      status: "True"
      type: NodesHealthy
    nodeCounts:
      blocked: 0
      done: 0
      draining: 0
      failed: 0
      maintenance: 1
      pending: 0
      skipped: 0
      total: 1
    nodes:
    - bootID: first-boot
      deadline: "2027-01-09T03:33:14Z"
      drainedAt: "2027-01-09T02:33:14Z"
      kubeletVersion: kwok-0.8.0
      longestWait:
        reason: Terminating
        seconds: 10
      maintenance:
        capacity:
          cpus: 32
          memory: 274877906944
        conditions: []
        ordered: Reboot
        state: Requested
        taints: []
      message: waits for a reboot
      name: cut-off
      phase: Maintenance
      podsEvicted: 1
      podsLeft: 0
      stage: AwaitingReboot
      startedAt: "2027-01-09T02:33:00Z"
      uid: ecefde2a-edcd-4711-857c-4cb664ccf7a1
      update:
        after: kwok-0.8.0
        before: kwok-0.8.0
    observedGeneration: 1
    phase: Running
    podCounts:
      evicted: 1
      terminating: 0
      waiting: 0
    problems:
      items:
      - objects:
        - pod default/cut-off
        reason: WorkCutOff
        remedies:
        - kind: Other
          text: check that the work ran again; a rule with AwaitCompletion lets pods
            finish
        severity: Warning
        text: the run has cut off the work of pod default/cut-off
      - nodes:
        - cut-off
        reason: AwaitingReboot
        severity: Info
        text: 'node cut-off: waits for a reboot; its deadline is 2027-01-09T03:33:14Z'
        times:
        - 50
      omitted: 0
    progress: 0/1
    runProblems:
    - objects:
      - pod default/cut-off
      reason: WorkCutOff
      remedies:
      - kind: Other
        text: check that the work ran again; a rule with AwaitCompletion lets pods
          finish
      severity: Warning
      text: the run has cut off the work of pod default/cut-off
    startedAt: "2027-01-09T02:33:00Z"
- apiVersion: drainplan.dev/v1alpha1
  kind: DrainPlan
  metadata:
    creationTimestamp: "2027-01-09T02:31:01Z"
    finalizers:
    - drainplan.dev/nodes
    generation: 1
    labels:
      applied: first
    managedFields:
    - apiVersion: drainplan.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:labels:
            f:applied: {}
        f:spec:
          f:afterDrain:
            f:waitFor: {}
          f:nodes:
            f:names:
              v:"deletion": {}
      manager: kubectl
      operation: Apply
      time: "2027-01-09T02:31:01Z"
    - apiVersion: drainplan.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:columns:
            f:phase: {}
          f:conditions:
            k:{"type":"DrainBlocked"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"NodesHealthy"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"Ready"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"Reconciling"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
          f:expectedEnd: {}
          f:newNodes:
            f:since: {}
          f:nodeCounts:
            f:blocked: {}
            f:done: {}
            f:draining: {}
            f:failed: {}
            f:maintenance: {}
            f:pending: {}
            f:skipped: {}
            f:total: {}
          f:nodes: {}
          f:observedGeneration: {}
          f:phase: {}
          f:podCounts:
            f:evicted: {}
            f:terminating: {}
            f:waiting: {}
          f:problems:
            f:items: {}
            f:omitted: {}
          f:progress: {}
          f:startedAt: {}
      manager: drainplan
      operation: Apply
      subresource: status
      time: "2027-01-09T02:34:04Z"
    - apiVersion: drainplan.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:finalizers:
            .: {}
            v:"drainplan.dev/nodes": {}
      manager: drainplan
      operation: Update
      time: "2027-01-09T02:31:02Z"
    name: deletion
    resourceVersion: "3947"
    uid: 97139a30-2074-437d-aa09-06eb9bd6ae9c
  spec:
    afterDrain:
      waitFor: Deletion
    nodes:
      names:
      - deletion
  status:
    columns:
      phase: Running
    conditions:
    - lastTransitionTime: "2027-01-09T02:31:01Z"
      message: '0 of 1 node done, 1 in maintenance; node deletion: waits for the deletion
        of the Node object; its deadline is 2027-01-09T03:31:07Z'
      observedGeneration: 1
      reason: AwaitingMaintenance
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-09T02:31:01Z"
      message: 0 of 1 node done, 1 in maintenance
      observedGeneration: 1
      reason: AwaitingMaintenance
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2027-01-09T02:31:01Z"
      message: no pod waits
      observedGeneration: 1
      reason: NothingWaits
      status: "False"
      type: DrainBlocked
    - lastTransitionTime: "2027-01-09T02:31:01Z"
      message: 4 of 59 nodes are unhealthy (lost not Ready, mixed-2 not Ready, silent
        Ready Unknown and 1 more), and pace.maxUnhealthyNodes allows 6
      observedGeneration: 1
      reason: FewUnhealthy
      status: "True"
      type: NodesHealthy
    expectedEnd: "2027-01-09T02:36:07Z"
    newNodes:
      since: "2027-01-09T02:31:01Z"
    nodeCounts:
      blocked: 0
      done: 0
      draining: 0
      failed: 0
      maintenance: 1
      pending: 0
      skipped: 0
      total: 1
    nodes:
    - bootID: first-boot
      deadline: "2027-01-09T03:31:07Z"
      drainedAt: "2027-01-09T02:31:07Z"
      kubeletVersion: kwok-0.8.0
      maintenance:
        conditions: []
        ordered: Deletion
        state: Requested
        taints: []
      message: waits for the deletion of the Node object
      name: deletion
      phase: Maintenance
      podsEvicted: 0
      podsLeft: 0
      stage: AwaitingDeletion
      startedAt: "2027-01-09T02:31:01Z"
      uid: c74336a1-5075-4468-b0f3-a0657e251107
      update:
        after: kwok-0.8.0
        before: kwok-0.8.0
    observedGeneration: 1
    phase: Running
    podCounts:
      evicted: 0
      terminating: 0
      waiting: 0
    problems:
      items:
      - nodes:
        - deletion
        reason: AwaitingDeletion
        severity: Info
        text: 'node deletion: waits for the deletion of the Node object; its deadline
          is 2027-01-09T03:31:07Z'
        times:
        - 74
      omitted: 0
    progress: 0/1
    startedAt: "2027-01-09T02:31:01Z"
- apiVersion: drainplan.dev/v1alpha1
  kind: DrainPlan
  metadata:
    creationTimestamp: "2027-01-09T02:33:34Z"
    generation: 1
    labels:
      applied: afterwards
    managedFields:
    - apiVersion: drainplan.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:labels:
            f:applied: {}
        f:spec:
          f:afterDrain:
            f:waitFor: {}
          f:maxFailedNodes: {}
          f:nodes:
            f:selector:
              f:matchLabels:
                f:kubernetes.io/os: {}
            f:when: {}
          f:onWindowEnd: {}
          f:pods:
            f:rules: {}
            f:unbudgeted: {}
          f:repeat: {}
          f:timeouts:
            f:maintenance: {}
            f:node: {}
      manager: kubectl
      operation: Apply
      time: "2027-01-09T02:33:34Z"
    - apiVersion: drainplan.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:blockedOn: {}
          f:columns:
            f:nextNode: {}
            f:phase: {}
          f:conditions:
            k:{"type":"DrainBlocked"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"Ready"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"Stalled"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
          f:idleSince: {}
          f:lastRun:
            f:finishedAt: {}
            f:message: {}
            f:nodeCounts:
              f:blocked: {}
              f:done: {}
              f:draining: {}
              f:failed: {}
              f:maintenance: {}
              f:pending: {}
              f:skipped: {}
              f:total: {}
            f:phase: {}
            f:podsEvicted: {}
            f:run: {}
            f:startedAt: {}
            f:stopped: {}
          f:lastSuccess: {}
          f:maintained: {}
          f:needs:
            f:keptOut: {}
            f:needed: {}
            f:nodes: {}
            f:oldestSince: {}
            f:recordedRun: {}
            f:signalled: {}
          f:nodeCounts:
            f:blocked: {}
            f:done: {}
            f:draining: {}
            f:failed: {}
            f:maintenance: {}
            f:pending: {}
            f:skipped: {}
            f:total: {}
          f:nodes: {}
          f:observedGeneration: {}
          f:phase: {}
          f:podCounts:
            f:evicted: {}
            f:terminating: {}
            f:waiting: {}
          f:problems:
            f:items: {}
            f:omitted: {}
          f:progress: {}
          f:reported: {}
          f:run: {}
          f:startedAt: {}
          f:stoppedBy: {}
          f:waitingFor:
            f:message: {}
            f:reason: {}
          f:warnings: {}
          f:worseNodes: {}
      manager: drainplan
      operation: Apply
      subresource: status
      time: "2027-01-09T02:34:01Z"
    name: drainplan-reboot
    resourceVersion: "3930"
    uid: 2f893222-94f7-4306-b8fa-3bcb443fc07d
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
  status:
    blockedOn: node drainplan-reboot
    columns:
      nextNode: NodeFailed
      phase: Stalled
    conditions:
    - lastTransitionTime: "2027-01-09T02:33:35Z"
      message: 'drainplan-reboot failed its maintenance: the node is healthy now,
        and still cordoned. It failed at 2027-01-09T02:33:50Z with this cause: the
        machine was unhealthy and booted again, and no plan had asked for that. Somebody
        may have undone the update on this node, so no other node starts until you
        act. To return only this node to service once it is healthy: kubectl drainplan
        retry drainplan-reboot. When the other nodes may get their update: kubectl
        drainplan resume drainplan-reboot --accept'
      observedGeneration: 1
      reason: NodeNotBack
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-09T02:33:47Z"
      message: 'drainplan-reboot failed its maintenance: the node is healthy now,
        and still cordoned. It failed at 2027-01-09T02:33:50Z with this cause: the
        machine was unhealthy and booted again, and no plan had asked for that. Somebody
        may have undone the update on this node, so no other node starts until you
        act. To return only this node to service once it is healthy: kubectl drainplan
        retry drainplan-reboot. When the other nodes may get their update: kubectl
        drainplan resume drainplan-reboot --accept'
      observedGeneration: 1
      reason: NodeNotBack
      status: "True"
      type: Stalled
    - lastTransitionTime: "2027-01-09T02:33:51Z"
      message: no pod waits
      observedGeneration: 1
      reason: NothingWaits
      status: "False"
      type: DrainBlocked
    idleSince: "2027-01-09T02:33:47Z"
    lastRun:
      finishedAt: "2027-01-09T02:33:51Z"
      message: '0 of 2 nodes done, 1 failed; 1 node not started: node drainplan-reboot
        did not stay healthy, so the plan drains no more nodes; drainplan-reboot failed
        its maintenance: the node is not Ready (condition Ready is False). The node
        is cordoned. Somebody may have undone the update on this node, so no other
        node starts until you act. Look at the node: kubectl describe node drainplan-reboot.
        To return only this node to service once it is healthy: kubectl drainplan
        retry drainplan-reboot. When the other nodes may get their update: kubectl
        drainplan resume drainplan-reboot --accept'
      nodeCounts:
        blocked: 0
        done: 0
        draining: 0
        failed: 1
        maintenance: 0
        pending: 1
        skipped: 0
        total: 2
      phase: Failed
      podsEvicted: 0
      run: 1
      startedAt: "2027-01-09T02:33:35Z"
      stopped: true
    lastSuccess: "2027-01-09T02:33:37Z"
    maintained:
    - at: "2027-01-09T02:33:37Z"
      name: drainplan-reboot
    needs:
      keptOut: 1
      needed: 1
      nodes:
      - cause: label drainplan.dev/reboot-required
        name: drainplan-reboot-2
        since: "2027-01-09T02:33:36Z"
        state: Due
      - cause: label drainplan.dev/reboot-required
        name: drainplan-reboot
        since: "2027-01-09T02:33:51Z"
        state: KeptOut
      oldestSince: "2027-01-09T02:33:36Z"
      recordedRun: 1
      signalled: 0
    nodeCounts:
      blocked: 0
      done: 0
      draining: 0
      failed: 1
      maintenance: 0
      pending: 1
      skipped: 0
      total: 2
    nodes:
    - bootID: first-boot
      deadline: "2027-01-09T02:33:51Z"
      drainedAt: "2027-01-09T02:33:37Z"
      finishedAt: "2027-01-09T02:33:51Z"
      kubeletVersion: kwok-0.8.0
      maintenance:
        capacity:
          cpus: 32
          memory: 274877906944
        lastBootID: second-boot
        leftCordoned: true
        ordered: Reboot
        readySince: "2027-01-09T02:33:48Z"
      message: 'the node did not stay healthy after its maintenance: the machine was
        unhealthy and booted again, and no plan had asked for that'
      name: drainplan-reboot
      phase: Failed
      podsEvicted: 0
      podsLeft: 0
      reason: FailedAfterReturn
      startedAt: "2027-01-09T02:33:35Z"
      uid: c80ae06e-7f09-4192-8a2e-34c126bec62d
      update:
        after: kwok-0.8.0
        before: kwok-0.8.0
    observedGeneration: 1
    phase: Scheduled
    podCounts:
      evicted: 0
      terminating: 0
      waiting: 0
    problems:
      items:
      - nodes:
        - drainplan-reboot
        reason: NodeNotBack
        remedies:
        - command:
          - kubectl
          - drainplan
          - retry
          - drainplan-reboot
          kind: Other
          text: to return only this node to service once it is healthy
        - command:
          - kubectl
          - drainplan
          - resume
          - drainplan-reboot
          - --accept
          kind: Other
          text: when the other nodes may get their update
        severity: Error
        since: "2027-01-09T02:33:50Z"
        summary: drainplan-reboot failed its maintenance
        text: 'the node is healthy now, and still cordoned. It failed at 2027-01-09T02:33:50Z
          with this cause: the machine was unhealthy and booted again, and no plan
          had asked for that. Somebody may have undone the update on this node, so
          no other node starts until you act.'
        times:
        - 58
      - foreseen: true
        nodes:
        - drainplan-reboot
        - drainplan-reboot-2
        reason: NoRebootAgent
        remedies:
        - command:
          - kubectl
          - -n
          - drainplan-reboot
          - get
          - pods,events
          kind: Other
          text: 'install or upgrade the reboot component (Helm: components.reboot=true),
            or check its pods'
        severity: Error
        text: 2 of 2 nodes have no working reboot component (drainplan-reboot and
          drainplan-reboot-2), so nothing would ask for a reboot or do one
      omitted: 0
    progress: 0/2
    reported:
    - at: "2027-01-09T02:33:35Z"
      cause: Unmanaged
    - at: "2027-01-09T02:33:47Z"
      cause: AllBlocked
    - at: "2027-01-09T02:33:52Z"
      cause: NodeNotBack
    - at: "2027-01-09T02:33:52Z"
      cause: WaitsForYou
      node: drainplan-reboot
    - at: "2027-01-09T02:33:52Z"
      cause: NoRebootAgent
    run: 1
    startedAt: "2027-01-09T02:33:35Z"
    stoppedBy:
    - cause: the machine was unhealthy and booted again, and no plan had asked for
        that
      endsBy: Retry
      failedAt: "2027-01-09T02:33:50Z"
      name: drainplan-reboot
      outlook: Somebody may have undone the update on this node, so no other node
        starts until you act.
      plan: drainplan-reboot
    waitingFor:
      message: 'the maintenance of node drainplan-reboot by plan drainplan-reboot
        has failed (the machine was unhealthy and booted again, and no plan had asked
        for that), and might break the next node too. Somebody may have undone the
        update on this node, so no other node starts until you act. To return only
        this node to service once it is healthy: kubectl drainplan retry drainplan-reboot.
        When the other nodes may get their update: kubectl drainplan resume drainplan-reboot
        --accept'
      reason: NodeNotBack
    warnings:
    - message: '2 of 2 nodes have no working reboot component (drainplan-reboot and
        drainplan-reboot-2), so nothing would ask for a reboot or do one. Install
        or upgrade the reboot component (Helm: components.reboot=true), or check its
        pods: kubectl -n drainplan-reboot get ''pods,events'''
      reason: NoRebootAgent
    worseNodes:
    - name: drainplan-reboot
      orderedAt: "2027-01-09T02:33:37Z"
      uid: c80ae06e-7f09-4192-8a2e-34c126bec62d
- apiVersion: drainplan.dev/v1alpha1
  kind: DrainPlan
  metadata:
    creationTimestamp: "2027-01-09T02:31:01Z"
    generation: 1
    labels:
      applied: first
    managedFields:
    - apiVersion: drainplan.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:labels:
            f:applied: {}
        f:spec:
          f:afterDrain:
            f:waitFor: {}
          f:nodes:
            f:names:
              v:"each-window": {}
          f:repeat: {}
          f:timeouts:
            f:maintenance: {}
          f:windows: {}
      manager: kubectl
      operation: Apply
      time: "2027-01-09T02:31:01Z"
    - apiVersion: drainplan.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:blockedOn: {}
          f:columns:
            f:nextNode: {}
            f:phase: {}
          f:conditions:
            k:{"type":"DrainBlocked"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"Ready"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"Stalled"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"WindowOpen"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
          f:lastRun:
            f:finishedAt: {}
            f:message: {}
            f:nodeCounts:
              f:blocked: {}
              f:done: {}
              f:draining: {}
              f:failed: {}
              f:maintenance: {}
              f:pending: {}
              f:skipped: {}
              f:total: {}
            f:phase: {}
            f:podsEvicted: {}
            f:run: {}
            f:startedAt: {}
          f:lastSuccess: {}
          f:maintained: {}
          f:nextWindow: {}
          f:nodeCounts:
            f:blocked: {}
            f:done: {}
            f:draining: {}
            f:failed: {}
            f:maintenance: {}
            f:pending: {}
            f:skipped: {}
            f:total: {}
          f:nodes: {}
          f:observedGeneration: {}
          f:phase: {}
          f:podCounts:
            f:evicted: {}
            f:terminating: {}
            f:waiting: {}
          f:problems:
            f:items: {}
            f:omitted: {}
          f:progress: {}
          f:reported: {}
          f:run: {}
          f:startedAt: {}
          f:stoppedBy: {}
          f:worseNodes: {}
      manager: drainplan
      operation: Apply
      subresource: status
      time: "2027-01-09T02:32:27Z"
    name: each-window
    resourceVersion: "2499"
    uid: 4bde38e1-803d-4fa8-b6b8-45c693d33748
  spec:
    afterDrain:
      waitFor: Reboot
    nodes:
      names:
      - each-window
    repeat: EachWindow
    timeouts:
      maintenance: 15s
    windows:
    - duration: 8759h
      schedule: 0 0 1 1 *
  status:
    blockedOn: node each-window
    columns:
      nextNode: NodeFailed
      phase: Stalled
    conditions:
    - lastTransitionTime: "2027-01-09T02:32:26Z"
      message: 'each-window is healthy again: if it stays healthy, its failure ends
        at 2027-01-09T02:42:27Z. The other nodes wait until it has been in service
        for ten more minutes'
      observedGeneration: 1
      reason: NodeNotBack
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-09T02:32:26Z"
      message: 'each-window is healthy again: if it stays healthy, its failure ends
        at 2027-01-09T02:42:27Z. The other nodes wait until it has been in service
        for ten more minutes'
      observedGeneration: 1
      reason: NodeNotBack
      status: "True"
      type: Stalled
    - lastTransitionTime: "2027-01-09T02:31:01Z"
      message: no pod waits
      observedGeneration: 1
      reason: NothingWaits
      status: "False"
      type: DrainBlocked
    - lastTransitionTime: "2027-01-09T02:31:01Z"
      message: open until 2027-12-31T23:00:00Z
      observedGeneration: 1
      reason: Open
      status: "True"
      type: WindowOpen
    lastRun:
      finishedAt: "2027-01-09T02:31:10Z"
      message: 1 of 1 node done
      nodeCounts:
        blocked: 0
        done: 1
        draining: 0
        failed: 0
        maintenance: 0
        pending: 0
        skipped: 0
        total: 1
      phase: Completed
      podsEvicted: 0
      run: 1
      startedAt: "2027-01-09T02:31:01Z"
    lastSuccess: "2027-01-09T02:31:07Z"
    maintained:
    - at: "2027-01-09T02:31:07Z"
      name: each-window
    nextWindow: "2028-01-01T00:00:00Z"
    nodeCounts:
      blocked: 0
      done: 1
      draining: 0
      failed: 0
      maintenance: 0
      pending: 0
      skipped: 0
      total: 1
    nodes:
    - bootID: first-boot
      deadline: "2027-01-09T02:46:01Z"
      drainedAt: "2027-01-09T02:31:07Z"
      finishedAt: "2027-01-09T02:31:10Z"
      kubeletVersion: kwok-0.8.0
      maintenance:
        capacity:
          cpus: 32
          memory: 274877906944
        lastBootID: 470d880d-c5b6-4ec9-860c-09b85b31fb53
        ordered: Reboot
        readySince: "2027-01-09T02:31:11Z"
      message: rebooted, and the node is Ready
      name: each-window
      phase: Done
      podsEvicted: 0
      podsLeft: 0
      startedAt: "2027-01-09T02:31:01Z"
      uid: 785bfa9c-f5c3-4d58-aa6b-4e1ce6b92274
      update:
        after: kwok-0.8.0
        before: kwok-0.8.0
    observedGeneration: 1
    phase: Scheduled
    podCounts:
      evicted: 0
      terminating: 0
      waiting: 0
    problems:
      items:
      - nodes:
        - each-window
        reason: NodeNotBack
        severity: Error
        since: "2027-01-09T02:32:26Z"
        summary: each-window is healthy again
        text: if it stays healthy, its failure ends at 2027-01-09T02:42:27Z. The other
          nodes wait until it has been in service for ten more minutes
        times:
        - 41
      omitted: 0
    progress: 1/1
    reported:
    - at: "2027-01-09T02:32:26Z"
      cause: NodeNotBack
    run: 1
    startedAt: "2027-01-09T02:31:01Z"
    stoppedBy:
    - cause: the node is not Ready (condition Ready is False)
      endsBy: Recovery
      failedAt: "2027-01-09T02:32:26Z"
      name: each-window
      outlook: The failure ends by itself when the node has been healthy for ten minutes.
      plan: each-window
      recoversAt: "2027-01-09T02:42:27Z"
    worseNodes:
    - name: each-window
      orderedAt: "2027-01-09T02:31:07Z"
      uid: 785bfa9c-f5c3-4d58-aa6b-4e1ce6b92274
- apiVersion: drainplan.dev/v1alpha1
  kind: DrainPlan
  metadata:
    creationTimestamp: "2027-01-09T02:31:02Z"
    generation: 1
    labels:
      applied: first
    managedFields:
    - apiVersion: drainplan.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:labels:
            f:applied: {}
        f:spec:
          f:afterDrain:
            f:waitFor: {}
          f:nodes:
            f:names:
              v:"emptied": {}
            f:when: {}
          f:pace:
            f:maxUnhealthyNodes: {}
          f:repeat: {}
          f:timeouts:
            f:maintenance: {}
      manager: kubectl
      operation: Apply
      time: "2027-01-09T02:31:02Z"
    - apiVersion: drainplan.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:columns:
            f:phase: {}
          f:conditions:
            k:{"type":"DrainBlocked"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"Ready"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
          f:lastRun:
            f:finishedAt: {}
            f:message: {}
            f:nodeCounts:
              f:blocked: {}
              f:done: {}
              f:draining: {}
              f:failed: {}
              f:maintenance: {}
              f:pending: {}
              f:skipped: {}
              f:total: {}
            f:phase: {}
            f:podsEvicted: {}
            f:run: {}
            f:startedAt: {}
          f:lastSuccess: {}
          f:maintained: {}
          f:needs:
            f:keptOut: {}
            f:needed: {}
            f:recordedRun: {}
            f:signalled: {}
          f:nodeCounts:
            f:blocked: {}
            f:done: {}
            f:draining: {}
            f:failed: {}
            f:maintenance: {}
            f:pending: {}
            f:skipped: {}
            f:total: {}
          f:nodes: {}
          f:observedGeneration: {}
          f:phase: {}
          f:podCounts:
            f:evicted: {}
            f:terminating: {}
            f:waiting: {}
          f:problems:
            f:omitted: {}
          f:progress: {}
          f:run: {}
          f:startedAt: {}
      manager: drainplan
      operation: Apply
      subresource: status
      time: "2027-01-09T02:31:33Z"
    name: emptied
    resourceVersion: "1998"
    uid: 129c7ce8-008b-4ae3-b7ac-151c7cf4a7d3
  spec:
    afterDrain:
      waitFor: Reboot
    nodes:
      names:
      - emptied
      when:
      - label: example.com/patched
    pace:
      maxUnhealthyNodes: 100%
    repeat: WhenNeeded
    timeouts:
      maintenance: 1h
  status:
    columns:
      phase: Scheduled
    conditions:
    - lastTransitionTime: "2027-01-09T02:31:33Z"
      message: 'no node needs maintenance; run 1 completed: 1 of 1 node done'
      observedGeneration: 1
      reason: NothingNeeded
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-09T02:31:02Z"
      message: no pod waits
      observedGeneration: 1
      reason: NothingWaits
      status: "False"
      type: DrainBlocked
    lastRun:
      finishedAt: "2027-01-09T02:31:10Z"
      message: 1 of 1 node done
      nodeCounts:
        blocked: 0
        done: 1
        draining: 0
        failed: 0
        maintenance: 0
        pending: 0
        skipped: 0
        total: 1
      phase: Completed
      podsEvicted: 0
      run: 1
      startedAt: "2027-01-09T02:31:02Z"
    lastSuccess: "2027-01-09T02:31:07Z"
    maintained:
    - at: "2027-01-09T02:31:07Z"
      name: emptied
    needs:
      keptOut: 0
      needed: 0
      recordedRun: 1
      signalled: 0
    nodeCounts:
      blocked: 0
      done: 1
      draining: 0
      failed: 0
      maintenance: 0
      pending: 0
      skipped: 0
      total: 1
    nodes:
    - bootID: first-boot
      deadline: "2027-01-09T02:46:02Z"
      drainedAt: "2027-01-09T02:31:07Z"
      finishedAt: "2027-01-09T02:31:10Z"
      kubeletVersion: kwok-0.8.0
      maintenance:
        capacity:
          cpus: 32
          memory: 274877906944
        lastBootID: e3e49856-8966-4d77-80f0-ef0bc49a691b
        ordered: Reboot
        readySince: "2027-01-09T02:31:11Z"
      message: rebooted, and the node is Ready
      name: emptied
      phase: Done
      podsEvicted: 0
      podsLeft: 0
      startedAt: "2027-01-09T02:31:02Z"
      uid: 29c3ee09-1c72-4228-b7cb-aeed961e7515
      update:
        after: kwok-0.8.0
        before: kwok-0.8.0
    observedGeneration: 1
    phase: Scheduled
    podCounts:
      evicted: 0
      terminating: 0
      waiting: 0
    problems:
      omitted: 0
    progress: 1/1
    run: 1
    startedAt: "2027-01-09T02:31:02Z"
- apiVersion: drainplan.dev/v1alpha1
  kind: DrainPlan
  metadata:
    creationTimestamp: "2027-01-09T02:31:01Z"
    generation: 1
    labels:
      applied: first
    managedFields:
    - apiVersion: drainplan.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:labels:
            f:applied: {}
        f:spec:
          f:afterDrain:
            f:waitFor: {}
          f:nodes:
            f:names:
              v:"failed-later": {}
            f:when: {}
          f:pace:
            f:maxUnhealthyNodes: {}
          f:repeat: {}
          f:timeouts:
            f:maintenance: {}
      manager: kubectl
      operation: Apply
      time: "2027-01-09T02:31:01Z"
    - apiVersion: drainplan.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:blockedOn: {}
          f:columns:
            f:nextNode: {}
            f:phase: {}
          f:conditions:
            k:{"type":"DrainBlocked"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"Ready"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"Stalled"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
          f:lastRun:
            f:finishedAt: {}
            f:message: {}
            f:nodeCounts:
              f:blocked: {}
              f:done: {}
              f:draining: {}
              f:failed: {}
              f:maintenance: {}
              f:pending: {}
              f:skipped: {}
              f:total: {}
            f:phase: {}
            f:podsEvicted: {}
            f:run: {}
            f:startedAt: {}
          f:lastSuccess: {}
          f:maintained: {}
          f:needs:
            f:keptOut: {}
            f:needed: {}
            f:nodes: {}
            f:recordedRun: {}
            f:signalled: {}
          f:nodeCounts:
            f:blocked: {}
            f:done: {}
            f:draining: {}
            f:failed: {}
            f:maintenance: {}
            f:pending: {}
            f:skipped: {}
            f:total: {}
          f:nodes: {}
          f:observedGeneration: {}
          f:phase: {}
          f:podCounts:
            f:evicted: {}
            f:terminating: {}
            f:waiting: {}
          f:problems:
            f:items: {}
            f:omitted: {}
          f:progress: {}
          f:reported: {}
          f:run: {}
          f:startedAt: {}
          f:stoppedBy: {}
          f:worseNodes: {}
      manager: drainplan
      operation: Apply
      subresource: status
      time: "2027-01-09T02:31:50Z"
    name: failed-later
    resourceVersion: "2165"
    uid: dec62f05-9a51-4687-a1a9-cd7ea19185d7
  spec:
    afterDrain:
      waitFor: Reboot
    nodes:
      names:
      - failed-later
      when:
      - label: example.com/patched
    pace:
      maxUnhealthyNodes: 100%
    repeat: WhenNeeded
    timeouts:
      maintenance: 15s
  status:
    blockedOn: node failed-later
    columns:
      nextNode: NodeFailed
      phase: Stalled
    conditions:
    - lastTransitionTime: "2027-01-09T02:31:49Z"
      message: 'failed-later is healthy again: if it stays healthy, its failure ends
        at 2027-01-09T02:41:50Z. The other nodes wait until it has been in service
        for ten more minutes'
      observedGeneration: 1
      reason: NodeNotBack
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-09T02:31:49Z"
      message: 'failed-later is healthy again: if it stays healthy, its failure ends
        at 2027-01-09T02:41:50Z. The other nodes wait until it has been in service
        for ten more minutes'
      observedGeneration: 1
      reason: NodeNotBack
      status: "True"
      type: Stalled
    - lastTransitionTime: "2027-01-09T02:31:01Z"
      message: no pod waits
      observedGeneration: 1
      reason: NothingWaits
      status: "False"
      type: DrainBlocked
    lastRun:
      finishedAt: "2027-01-09T02:31:09Z"
      message: 1 of 1 node done
      nodeCounts:
        blocked: 0
        done: 1
        draining: 0
        failed: 0
        maintenance: 0
        pending: 0
        skipped: 0
        total: 1
      phase: Completed
      podsEvicted: 0
      run: 1
      startedAt: "2027-01-09T02:31:01Z"
    lastSuccess: "2027-01-09T02:31:07Z"
    maintained:
    - at: "2027-01-09T02:31:07Z"
      name: failed-later
    needs:
      keptOut: 1
      needed: 0
      nodes:
      - name: failed-later
        since: "2027-01-09T02:31:49Z"
        state: KeptOut
      recordedRun: 1
      signalled: 0
    nodeCounts:
      blocked: 0
      done: 1
      draining: 0
      failed: 0
      maintenance: 0
      pending: 0
      skipped: 0
      total: 1
    nodes:
    - bootID: first-boot
      deadline: "2027-01-09T02:46:01Z"
      drainedAt: "2027-01-09T02:31:07Z"
      finishedAt: "2027-01-09T02:31:09Z"
      kubeletVersion: kwok-0.8.0
      maintenance:
        capacity:
          cpus: 32
          memory: 274877906944
        lastBootID: f1c6ad9b-93ef-4d76-834c-6636962f6e07
        ordered: Reboot
        readySince: "2027-01-09T02:31:10Z"
      message: rebooted, and the node is Ready
      name: failed-later
      phase: Done
      podsEvicted: 0
      podsLeft: 0
      startedAt: "2027-01-09T02:31:01Z"
      uid: 37a73153-dcb7-46f2-a1ff-4585add98107
      update:
        after: kwok-0.8.0
        before: kwok-0.8.0
    observedGeneration: 1
    phase: Scheduled
    podCounts:
      evicted: 0
      terminating: 0
      waiting: 0
    problems:
      items:
      - nodes:
        - failed-later
        reason: NodeNotBack
        severity: Error
        since: "2027-01-09T02:31:49Z"
        summary: failed-later is healthy again
        text: if it stays healthy, its failure ends at 2027-01-09T02:41:50Z. The other
          nodes wait until it has been in service for ten more minutes
        times:
        - 41
      omitted: 0
    progress: 1/1
    reported:
    - at: "2027-01-09T02:31:49Z"
      cause: NodeNotBack
    run: 1
    startedAt: "2027-01-09T02:31:01Z"
    stoppedBy:
    - cause: the node is not Ready (condition Ready is False)
      endsBy: Recovery
      failedAt: "2027-01-09T02:31:49Z"
      name: failed-later
      outlook: The failure ends by itself when the node has been healthy for ten minutes.
      plan: failed-later
      recoversAt: "2027-01-09T02:41:50Z"
    worseNodes:
    - name: failed-later
      orderedAt: "2027-01-09T02:31:07Z"
      uid: 37a73153-dcb7-46f2-a1ff-4585add98107
- apiVersion: drainplan.dev/v1alpha1
  kind: DrainPlan
  metadata:
    creationTimestamp: "2027-01-09T02:33:34Z"
    finalizers:
    - drainplan.dev/nodes
    generation: 1
    labels:
      applied: afterwards
    managedFields:
    - apiVersion: drainplan.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:labels:
            f:applied: {}
        f:spec:
          f:afterDrain:
            f:then: {}
          f:nodes:
            f:names:
              v:"host-path": {}
          f:pace:
            f:maxUnhealthyNodes: {}
          f:pods:
            f:rules: {}
            f:unmanaged: {}
          f:timeouts:
            f:node: {}
      manager: kubectl
      operation: Apply
      time: "2027-01-09T02:33:34Z"
    - apiVersion: drainplan.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:blockedOn: {}
          f:columns:
            f:phase: {}
          f:conditions:
            k:{"type":"DrainBlocked"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"NodesHealthy"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"Ready"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"Reconciling"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
          f:moved: {}
          f:nodeCounts:
            f:blocked: {}
            f:done: {}
            f:draining: {}
            f:failed: {}
            f:maintenance: {}
            f:pending: {}
            f:skipped: {}
            f:total: {}
          f:nodes: {}
          f:observedGeneration: {}
          f:phase: {}
          f:podCounts:
            f:evicted: {}
            f:terminating: {}
            f:waiting: {}
          f:problems:
            f:items: {}
            f:omitted: {}
          f:progress: {}
          f:reported: {}
          f:startedAt: {}
      manager: drainplan
      operation: Apply
      subresource: status
      time: "2027-01-09T02:34:04Z"
    - apiVersion: drainplan.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:finalizers:
            .: {}
            v:"drainplan.dev/nodes": {}
      manager: drainplan
      operation: Update
      time: "2027-01-09T02:33:36Z"
    name: host-path
    resourceVersion: "3966"
    uid: de916b17-1837-4922-a47d-4ebc2115787e
  spec:
    afterDrain:
      then: Uncordon
    nodes:
      names:
      - host-path
    pace:
      maxUnhealthyNodes: 100%
    pods:
      rules:
      - action: Evict
        order: 1
        podSelector:
          matchLabels:
            app: database
      - action: AwaitCompletion
        podSelector:
          matchLabels:
            app: backup
      unmanaged: Evict
    timeouts:
      node: 1h
  status:
    blockedOn: AwaitingCompletion
    columns:
      phase: Running
    conditions:
    - lastTransitionTime: "2027-01-09T02:33:35Z"
      message: '0 of 1 node done, 1 draining; 1 pod blocks host-path (AwaitingCompletion):
        pod shop/backup: The plan does not evict this pod, but waits until it finishes
        (spec.pods.rules, or the label cluster.x-k8s.io/drain). Nothing to change:
        wait until the pod has finished; to evict it now, change the rule or the label;
        1 pod blocks host-path (AwaitingOrder): pod shop/database-5f548c5c74-s2b8z:
        This pod has order 1, and 1 pod with a lower order (lowest: 0) must be gone
        first: backup. Follow the remedy of backup, or change the orders in spec.pods.rules'
      observedGeneration: 1
      reason: Draining
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-09T02:33:35Z"
      message: 0 of 1 node done, 1 draining
      observedGeneration: 1
      reason: Draining
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2027-01-09T02:33:35Z"
      message: '2 pods: shop/backup (AwaitingCompletion) and shop/database-5f548c5c74-s2b8z
        (AwaitingOrder); shop/backup: The plan does not evict this pod, but waits
        until it finishes (spec.pods.rules, or the label cluster.x-k8s.io/drain).
        Nothing to change: wait until the pod has finished; to evict it now, change
        the rule or the label'
      observedGeneration: 1
      reason: PodsHeld
      status: "True"
      type: DrainBlocked
    - lastTransitionTime: "2027-01-09T02:33:35Z"
      message: 4 of 59 nodes are unhealthy (lost not Ready, mixed-2 not Ready, silent
        Ready Unknown and 1 more), and pace.maxUnhealthyNodes allows 59
      observedGeneration: 1
      reason: FewUnhealthy
      status: "True"
      type: NodesHealthy
    moved:
    - apiVersion: apps/v1
      evicted: 0
      kind: Deployment
      name: database
      namespace: shop
      readyBefore: 1
      uid: d5f52e85-acb6-44e2-adaa-0555d21fbf2a
    nodeCounts:
      blocked: 0
      done: 0
      draining: 1
      failed: 0
      maintenance: 0
      pending: 0
      skipped: 0
      total: 1
    nodes:
    - deadline: "2027-01-09T03:33:35Z"
      message: 2 pods left, 2 waiting; first shop/backup (AwaitingCompletion)
      name: host-path
      phase: Draining
      podsEvicted: 0
      podsLeft: 2
      stage: Evicting
      startedAt: "2027-01-09T02:33:35Z"
      uid: beaf5a0e-5ccb-4215-a04a-069d892b27f7
      waiting:
      - message: 'The plan does not evict this pod, but waits until it finishes (spec.pods.rules,
          or the label cluster.x-k8s.io/drain). Nothing to change: wait until the
          pod has finished; to evict it now, change the rule or the label'
        namespace: shop
        outlook: MayClear
        pod: backup
        reason: AwaitingCompletion
        remedy: 'Nothing to change: wait until the pod has finished; to evict it now,
          change the rule or the label'
        remedyKind: Wait
        since: "2027-01-09T02:33:35Z"
      - message: 'This pod has order 1, and 1 pod with a lower order (lowest: 0) must
          be gone first: backup. Follow the remedy of backup, or change the orders
          in spec.pods.rules'
        namespace: shop
        outlook: MayClear
        pod: database-5f548c5c74-s2b8z
        reason: AwaitingOrder
        remedy: Follow the remedy of backup, or change the orders in spec.pods.rules
        remedyKind: Other
        since: "2027-01-09T02:33:35Z"
    observedGeneration: 1
    phase: Running
    podCounts:
      evicted: 0
      terminating: 0
      waiting: 2
    problems:
      items:
      - nodes:
        - host-path
        reason: AwaitingCompletion
        remedies:
        - kind: Wait
          offersPlanEdit: true
          text: 'nothing to change: wait until the pod has finished; to evict it now,
            change the rule or the label'
        severity: Error
        summary: 1 pod blocks host-path (AwaitingCompletion)
        text: 'pod shop/backup: The plan does not evict this pod, but waits until
          it finishes (spec.pods.rules, or the label cluster.x-k8s.io/drain).'
      - nodes:
        - host-path
        reason: AwaitingOrder
        remedies:
        - kind: Other
          offersPlanEdit: true
          text: follow the remedy of backup, or change the orders in spec.pods.rules
        severity: Error
        summary: 1 pod blocks host-path (AwaitingOrder)
        text: 'pod shop/database-5f548c5c74-s2b8z: This pod has order 1, and 1 pod
          with a lower order (lowest: 0) must be gone first: backup.'
      omitted: 0
    progress: 0/1
    reported:
    - at: "2027-01-09T02:33:35Z"
      cause: AwaitingCompletion
    startedAt: "2027-01-09T02:33:35Z"
- apiVersion: drainplan.dev/v1alpha1
  kind: DrainPlan
  metadata:
    creationTimestamp: "2027-01-09T02:31:02Z"
    generation: 1
    labels:
      applied: first
    managedFields:
    - apiVersion: drainplan.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:labels:
            f:applied: {}
        f:spec:
          f:afterDrain:
            f:waitFor: {}
          f:nodes:
            f:names:
              v:"inherited": {}
            f:when: {}
            f:whenCordoned: {}
          f:pace:
            f:maxUnhealthyNodes: {}
          f:repeat: {}
          f:timeouts:
            f:maintenance: {}
      manager: kubectl
      operation: Apply
      time: "2027-01-09T02:31:02Z"
    - apiVersion: drainplan.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:columns:
            f:phase: {}
          f:conditions:
            k:{"type":"DrainBlocked"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"Ready"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
          f:lastRun:
            f:finishedAt: {}
            f:message: {}
            f:nodeCounts:
              f:blocked: {}
              f:done: {}
              f:draining: {}
              f:failed: {}
              f:maintenance: {}
              f:pending: {}
              f:skipped: {}
              f:total: {}
            f:phase: {}
            f:podsEvicted: {}
            f:run: {}
            f:startedAt: {}
          f:lastSuccess: {}
          f:maintained: {}
          f:needs:
            f:keptOut: {}
            f:needed: {}
            f:recordedRun: {}
            f:signalled: {}
          f:nodeCounts:
            f:blocked: {}
            f:done: {}
            f:draining: {}
            f:failed: {}
            f:maintenance: {}
            f:pending: {}
            f:skipped: {}
            f:total: {}
          f:nodes: {}
          f:observedGeneration: {}
          f:phase: {}
          f:podCounts:
            f:evicted: {}
            f:terminating: {}
            f:waiting: {}
          f:problems:
            f:omitted: {}
          f:progress: {}
          f:run: {}
          f:runProblems: {}
          f:startedAt: {}
          f:warnings: {}
      manager: drainplan
      operation: Apply
      subresource: status
      time: "2027-01-09T02:31:33Z"
    name: inherited
    resourceVersion: "1996"
    uid: 5c65c47e-ccc9-4699-9783-763fd2276884
  spec:
    afterDrain:
      waitFor: Reboot
    nodes:
      names:
      - inherited
      when:
      - label: example.com/patched
      whenCordoned: Drain
    pace:
      maxUnhealthyNodes: 100%
    repeat: WhenNeeded
    timeouts:
      maintenance: 1h
  status:
    columns:
      phase: Scheduled
    conditions:
    - lastTransitionTime: "2027-01-09T02:31:33Z"
      message: 'no node needs maintenance; run 1 completed: 1 of 1 node done; somebody
        else has cordoned node inherited, perhaps for a repair, and the plan maintains
        it: nodes.whenCordoned: Skip leaves such nodes alone'
      observedGeneration: 1
      reason: NothingNeeded
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-09T02:31:03Z"
      message: no pod waits
      observedGeneration: 1
      reason: NothingWaits
      status: "False"
      type: DrainBlocked
    lastRun:
      finishedAt: "2027-01-09T02:31:10Z"
      message: '1 of 1 node done; somebody else has cordoned node inherited, perhaps
        for a repair, and the plan maintains it: nodes.whenCordoned: Skip leaves such
        nodes alone'
      nodeCounts:
        blocked: 0
        done: 1
        draining: 0
        failed: 0
        maintenance: 0
        pending: 0
        skipped: 0
        total: 1
      phase: Completed
      podsEvicted: 0
      run: 1
      startedAt: "2027-01-09T02:31:03Z"
    lastSuccess: "2027-01-09T02:31:07Z"
    maintained:
    - at: "2027-01-09T02:31:07Z"
      name: inherited
    needs:
      keptOut: 0
      needed: 0
      recordedRun: 1
      signalled: 0
    nodeCounts:
      blocked: 0
      done: 1
      draining: 0
      failed: 0
      maintenance: 0
      pending: 0
      skipped: 0
      total: 1
    nodes:
    - bootID: first-boot
      deadline: "2027-01-09T02:46:03Z"
      drainedAt: "2027-01-09T02:31:07Z"
      finishedAt: "2027-01-09T02:31:10Z"
      kubeletVersion: kwok-0.8.0
      maintenance:
        capacity:
          cpus: 32
          memory: 274877906944
        lastBootID: 833c8a40-6dd2-4e26-a117-ecab5a9bae0b
        ordered: Reboot
        readySince: "2027-01-09T02:31:11Z"
      message: rebooted, and the node is Ready
      name: inherited
      phase: Done
      podsEvicted: 0
      podsLeft: 0
      startedAt: "2027-01-09T02:31:03Z"
      uid: b4f25a2c-6f60-4eb7-8b37-346fdf948313
      update:
        after: kwok-0.8.0
        before: kwok-0.8.0
    observedGeneration: 1
    phase: Scheduled
    podCounts:
      evicted: 0
      terminating: 0
      waiting: 0
    problems:
      omitted: 0
    progress: 1/1
    run: 1
    runProblems:
    - nodes:
      - inherited
      reason: CordonedByOther
      severity: Warning
      text: 'somebody else has cordoned node inherited, perhaps for a repair, and
        the plan maintains it: nodes.whenCordoned: Skip leaves such nodes alone'
    startedAt: "2027-01-09T02:31:03Z"
    warnings:
    - message: 'somebody else has cordoned node inherited, perhaps for a repair, and
        the plan maintains it: nodes.whenCordoned: Skip leaves such nodes alone'
      reason: CordonedByOther
- apiVersion: drainplan.dev/v1alpha1
  kind: DrainPlan
  metadata:
    creationTimestamp: "2027-01-09T02:31:01Z"
    finalizers:
    - drainplan.dev/nodes
    generation: 1
    labels:
      applied: first
    managedFields:
    - apiVersion: drainplan.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:labels:
            f:applied: {}
        f:spec:
          f:afterDrain:
            f:waitFor: {}
          f:jobs:
            f:afterReturn: {}
            f:beforeDrain: {}
            f:maintenance: {}
          f:nodes:
            f:names:
              v:"job": {}
      manager: kubectl
      operation: Apply
      time: "2027-01-09T02:31:01Z"
    - apiVersion: drainplan.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:columns:
            f:phase: {}
          f:conditions:
            k:{"type":"DrainBlocked"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"NodesHealthy"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"Ready"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"Reconciling"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
          f:expectedEnd: {}
          f:jobAttempts: {}
          f:jobs: {}
          f:nodeCounts:
            f:blocked: {}
            f:done: {}
            f:draining: {}
            f:failed: {}
            f:maintenance: {}
            f:pending: {}
            f:skipped: {}
            f:total: {}
          f:nodes: {}
          f:observedGeneration: {}
          f:phase: {}
          f:podCounts:
            f:evicted: {}
            f:terminating: {}
            f:waiting: {}
          f:problems:
            f:items: {}
            f:omitted: {}
          f:progress: {}
          f:startedAt: {}
      manager: drainplan
      operation: Apply
      subresource: status
      time: "2027-01-09T02:34:04Z"
    - apiVersion: drainplan.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:finalizers:
            .: {}
            v:"drainplan.dev/nodes": {}
      manager: drainplan
      operation: Update
      time: "2027-01-09T02:31:07Z"
    name: job
    resourceVersion: "3969"
    uid: afc7a3bf-2d2c-4dff-9ce2-59d1151beaa8
  spec:
    afterDrain:
      waitFor: Reboot
    jobs:
      afterReturn: quick
      beforeDrain: quick
      maintenance: endless
    nodes:
      names:
      - job
  status:
    columns:
      phase: Running
    conditions:
    - lastTransitionTime: "2027-01-09T02:31:01Z"
      message: '0 of 1 node done, 1 in maintenance; node job: waits for Job job-maintenance-151beaa8-1
        (jobs.maintenance); its deadline is 2027-01-09T03:31:12Z. While the Job exists,
        read its log: kubectl logs -n drainplan-jobs job/job-maintenance-151beaa8-1
        --all-containers'
      observedGeneration: 1
      reason: AwaitingMaintenance
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-09T02:31:05Z"
      message: 0 of 1 node done, 1 in maintenance
      observedGeneration: 1
      reason: AwaitingMaintenance
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2027-01-09T02:31:01Z"
      message: no pod waits
      observedGeneration: 1
      reason: NothingWaits
      status: "False"
      type: DrainBlocked
    - lastTransitionTime: "2027-01-09T02:31:05Z"
      message: 4 of 59 nodes are unhealthy (lost not Ready, mixed-2 not Ready, silent
        Ready Unknown and 1 more), and pace.maxUnhealthyNodes allows 6
      observedGeneration: 1
      reason: FewUnhealthy
      status: "True"
      type: NodesHealthy
    expectedEnd: "2027-01-09T02:36:12Z"
    jobAttempts: 1
    jobs:
    - attempt: 1
      deadline: "2027-01-09T02:46:05Z"
      name: job-before-drain-151beaa8-1
      namespace: drainplan-jobs
      node: job
      phase: Succeeded
      since: "2027-01-09T02:31:12Z"
      step: BeforeDrain
      template: quick
      uid: 7153c22a-9490-4b6f-a493-9311d4ee37f7
      undoneBy: quick
    - attempt: 1
      deadline: "2027-01-09T03:31:12Z"
      name: job-maintenance-151beaa8-1
      namespace: drainplan-jobs
      node: job
      phase: Running
      since: "2027-01-09T02:31:13Z"
      step: Maintenance
      template: endless
      uid: dce98c97-a10b-4d14-8683-139b99bf16ef
    nodeCounts:
      blocked: 0
      done: 0
      draining: 0
      failed: 0
      maintenance: 1
      pending: 0
      skipped: 0
      total: 1
    nodes:
    - bootID: first-boot
      deadline: "2027-01-09T03:31:12Z"
      drainedAt: "2027-01-09T02:31:12Z"
      kubeletVersion: kwok-0.8.0
      longestWait:
        reason: AwaitingJob
        seconds: 5
      maintenance:
        capacity:
          cpus: 32
          memory: 274877906944
        conditions: []
        ordered: Reboot
        state: Requested
        taints: []
      message: 'waits for Job job-maintenance-151beaa8-1 (jobs.maintenance). While
        the Job exists, read its log: kubectl logs -n drainplan-jobs job/job-maintenance-151beaa8-1
        --all-containers'
      messageParts:
        remedies:
        - command:
          - kubectl
          - logs
          - -n
          - drainplan-jobs
          - job/job-maintenance-151beaa8-1
          - --all-containers
          kind: Other
          text: while the Job exists, read its log
        text: waits for Job job-maintenance-151beaa8-1 (jobs.maintenance)
      name: job
      phase: Maintenance
      podsEvicted: 0
      podsLeft: 0
      reason: AwaitingJob
      reasonSince: "2027-01-09T02:31:12Z"
      stage: MaintenanceJob
      startedAt: "2027-01-09T02:31:05Z"
      uid: c717a6d0-b63e-404c-ad71-c5ea386beddc
      update:
        after: kwok-0.8.0
        before: kwok-0.8.0
    observedGeneration: 1
    phase: Running
    podCounts:
      evicted: 0
      terminating: 0
      waiting: 0
    problems:
      items:
      - nodes:
        - job
        reason: AwaitingJob
        remedies:
        - command:
          - kubectl
          - logs
          - -n
          - drainplan-jobs
          - job/job-maintenance-151beaa8-1
          - --all-containers
          kind: Other
          text: while the Job exists, read its log
        severity: Info
        text: 'node job: waits for Job job-maintenance-151beaa8-1 (jobs.maintenance);
          its deadline is 2027-01-09T03:31:12Z'
        times:
        - 87
      omitted: 0
    progress: 0/1
    startedAt: "2027-01-09T02:31:05Z"
- apiVersion: drainplan.dev/v1alpha1
  kind: DrainPlan
  metadata:
    annotations:
      drainplan.dev/ended: kept/c0b68815-022e-4af6-a876-eb1c42064b54
    creationTimestamp: "2027-01-09T02:31:01Z"
    generation: 1
    labels:
      applied: first
    managedFields:
    - apiVersion: drainplan.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:labels:
            f:applied: {}
        f:spec:
          f:afterDrain:
            f:then: {}
            f:waitFor: {}
          f:nodes:
            f:names:
              v:"kept": {}
      manager: kubectl
      operation: Apply
      time: "2027-01-09T02:31:01Z"
    - apiVersion: drainplan.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:columns:
            f:phase: {}
          f:conditions:
            k:{"type":"DrainBlocked"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"Ready"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
          f:finishedAt: {}
          f:nodeCounts:
            f:blocked: {}
            f:done: {}
            f:draining: {}
            f:failed: {}
            f:maintenance: {}
            f:pending: {}
            f:skipped: {}
            f:total: {}
          f:nodes: {}
          f:observedGeneration: {}
          f:phase: {}
          f:podCounts:
            f:evicted: {}
            f:terminating: {}
            f:waiting: {}
          f:problems:
            f:omitted: {}
          f:progress: {}
          f:startedAt: {}
      manager: drainplan
      operation: Apply
      subresource: status
      time: "2027-01-09T02:31:07Z"
    - apiVersion: drainplan.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            .: {}
            f:drainplan.dev/ended: {}
      manager: drainplan
      operation: Update
      time: "2027-01-09T02:31:10Z"
    name: kept
    resourceVersion: "1638"
    uid: c0b68815-022e-4af6-a876-eb1c42064b54
  spec:
    afterDrain:
      then: KeepCordoned
      waitFor: Nothing
    nodes:
      names:
      - kept
  status:
    columns:
      phase: Completed
    conditions:
    - lastTransitionTime: "2027-01-09T02:31:07Z"
      message: 1 of 1 node done
      observedGeneration: 1
      reason: Completed
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-09T02:31:01Z"
      message: no pod waits
      observedGeneration: 1
      reason: NothingWaits
      status: "False"
      type: DrainBlocked
    finishedAt: "2027-01-09T02:31:07Z"
    nodeCounts:
      blocked: 0
      done: 1
      draining: 0
      failed: 0
      maintenance: 0
      pending: 0
      skipped: 0
      total: 1
    nodes:
    - deadline: "2027-01-09T02:46:01Z"
      drainedAt: "2027-01-09T02:31:07Z"
      finishedAt: "2027-01-09T02:31:07Z"
      name: kept
      phase: Done
      podsEvicted: 0
      podsLeft: 0
      startedAt: "2027-01-09T02:31:01Z"
      uid: 60abf3be-7924-4831-9cf9-493a02f937ad
    observedGeneration: 1
    phase: Completed
    podCounts:
      evicted: 0
      terminating: 0
      waiting: 0
    problems:
      omitted: 0
    progress: 1/1
    startedAt: "2027-01-09T02:31:01Z"
- apiVersion: drainplan.dev/v1alpha1
  kind: DrainPlan
  metadata:
    creationTimestamp: "2027-01-09T02:31:01Z"
    generation: 1
    labels:
      applied: first
    managedFields:
    - apiVersion: drainplan.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:labels:
            f:applied: {}
        f:spec:
          f:afterDrain:
            f:then: {}
          f:nodes:
            f:names:
              v:"kept-out": {}
            f:when: {}
          f:repeat: {}
      manager: kubectl
      operation: Apply
      time: "2027-01-09T02:31:01Z"
    - apiVersion: drainplan.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:columns:
            f:phase: {}
          f:conditions:
            k:{"type":"DrainBlocked"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"Ready"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
          f:lastRun:
            f:finishedAt: {}
            f:message: {}
            f:nodeCounts:
              f:blocked: {}
              f:done: {}
              f:draining: {}
              f:failed: {}
              f:maintenance: {}
              f:pending: {}
              f:skipped: {}
              f:total: {}
            f:phase: {}
            f:podsEvicted: {}
            f:run: {}
            f:startedAt: {}
          f:needs:
            f:keptOut: {}
            f:needed: {}
            f:nodes: {}
            f:recordedRun: {}
            f:signalled: {}
          f:nodeCounts:
            f:blocked: {}
            f:done: {}
            f:draining: {}
            f:failed: {}
            f:maintenance: {}
            f:pending: {}
            f:skipped: {}
            f:total: {}
          f:nodes: {}
          f:observedGeneration: {}
          f:phase: {}
          f:podCounts:
            f:evicted: {}
            f:terminating: {}
            f:waiting: {}
          f:problems:
            f:items: {}
            f:omitted: {}
          f:progress: {}
          f:run: {}
          f:startedAt: {}
      manager: drainplan
      operation: Apply
      subresource: status
      time: "2027-01-09T02:31:11Z"
    name: kept-out
    resourceVersion: "1742"
    uid: f7b589a1-522d-4734-8e14-4dd4cbddaec2
  spec:
    afterDrain:
      then: KeepCordoned
    nodes:
      names:
      - kept-out
      when:
      - for: 0s
        taint: example.com/disk-failing
    repeat: WhenNeeded
  status:
    columns:
      phase: Scheduled
    conditions:
    - lastTransitionTime: "2027-01-09T02:31:07Z"
      message: 'no node needs maintenance; kept-out is kept cordoned until uncordoned
        or deleted; run 1 completed: 1 of 1 node done; kept cordoned: kept-out. Look
        at the node: kubectl describe node kept-out. When the node is healthy and
        may take pods again: kubectl uncordon kept-out'
      observedGeneration: 1
      reason: NothingNeeded
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-09T02:31:01Z"
      message: no pod waits
      observedGeneration: 1
      reason: NothingWaits
      status: "False"
      type: DrainBlocked
    lastRun:
      finishedAt: "2027-01-09T02:31:07Z"
      message: '1 of 1 node done; kept cordoned: kept-out. Look at the node: kubectl
        describe node kept-out. When the node is healthy and may take pods again:
        kubectl uncordon kept-out'
      nodeCounts:
        blocked: 0
        done: 1
        draining: 0
        failed: 0
        maintenance: 0
        pending: 0
        skipped: 0
        total: 1
      phase: Completed
      podsEvicted: 0
      run: 1
      startedAt: "2027-01-09T02:31:01Z"
    needs:
      keptOut: 1
      needed: 0
      nodes:
      - cause: taint example.com/disk-failing
        name: kept-out
        since: "2027-01-09T02:31:07Z"
        state: KeptOut
      recordedRun: 1
      signalled: 1
    nodeCounts:
      blocked: 0
      done: 1
      draining: 0
      failed: 0
      maintenance: 0
      pending: 0
      skipped: 0
      total: 1
    nodes:
    - deadline: "2027-01-09T02:46:01Z"
      drainedAt: "2027-01-09T02:31:07Z"
      finishedAt: "2027-01-09T02:31:07Z"
      name: kept-out
      phase: Done
      podsEvicted: 0
      podsLeft: 0
      startedAt: "2027-01-09T02:31:01Z"
      uid: e147902d-a8db-447b-9792-2e2fb5203a83
    observedGeneration: 1
    phase: Scheduled
    podCounts:
      evicted: 0
      terminating: 0
      waiting: 0
    problems:
      items:
      - nodes:
        - kept-out
        reason: KeptOut
        remedies:
        - command:
          - kubectl
          - describe
          - node
          - kept-out
          kind: Other
          text: look at the node
        - command:
          - kubectl
          - uncordon
          - kept-out
          kind: Other
          text: when the node is healthy and may take pods again
        severity: Warning
        text: 'kept cordoned: kept-out'
      omitted: 0
    progress: 1/1
    run: 1
    startedAt: "2027-01-09T02:31:01Z"
- apiVersion: drainplan.dev/v1alpha1
  kind: DrainPlan
  metadata:
    creationTimestamp: "2027-01-09T02:34:10Z"
    finalizers:
    - drainplan.dev/nodes
    generation: 1
    labels:
      applied: last
    managedFields:
    - apiVersion: drainplan.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:labels:
            f:applied: {}
        f:spec:
          f:afterDrain:
            f:then: {}
          f:nodes:
            f:names:
              v:"late-drain": {}
          f:onNodeTimeout: {}
          f:pods:
            f:rules: {}
            f:unmanaged: {}
          f:timeouts:
            f:node: {}
      manager: kubectl
      operation: Apply
      time: "2027-01-09T02:34:10Z"
    - apiVersion: drainplan.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:blockedOn: {}
          f:columns:
            f:phase: {}
          f:conditions:
            k:{"type":"DrainBlocked"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"NodesHealthy"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"Ready"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"Reconciling"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
          f:nodeCounts:
            f:blocked: {}
            f:done: {}
            f:draining: {}
            f:failed: {}
            f:maintenance: {}
            f:pending: {}
            f:skipped: {}
            f:total: {}
          f:nodes: {}
          f:observedGeneration: {}
          f:phase: {}
          f:podCounts:
            f:evicted: {}
            f:terminating: {}
            f:waiting: {}
          f:problems:
            f:items: {}
            f:omitted: {}
          f:progress: {}
          f:reported: {}
          f:startedAt: {}
      manager: drainplan
      operation: Apply
      subresource: status
      time: "2027-01-09T02:34:12Z"
    - apiVersion: drainplan.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:finalizers:
            .: {}
            v:"drainplan.dev/nodes": {}
      manager: drainplan
      operation: Update
      time: "2027-01-09T02:34:11Z"
    name: late-drain
    resourceVersion: "4104"
    uid: 349106c7-261c-47f4-a974-010596ed406e
  spec:
    afterDrain:
      then: Uncordon
    nodes:
      names:
      - late-drain
    onNodeTimeout: KeepCordoned
    pods:
      rules:
      - action: AwaitCompletion
      unmanaged: Evict
    timeouts:
      node: 15s
  status:
    blockedOn: AwaitingCompletion
    columns:
      phase: Running
    conditions:
    - lastTransitionTime: "2027-01-09T02:34:10Z"
      message: '0 of 1 node done, 1 draining; 1 pod blocks late-drain (AwaitingCompletion):
        pod default/batch: The plan does not evict this pod, but waits until it finishes
        (spec.pods.rules, or the label cluster.x-k8s.io/drain). Nothing to change:
        wait until the pod has finished; to evict it now, change the rule or the label'
      observedGeneration: 1
      reason: Draining
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-09T02:34:10Z"
      message: 0 of 1 node done, 1 draining
      observedGeneration: 1
      reason: Draining
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2027-01-09T02:34:10Z"
      message: '1 pod: default/batch (AwaitingCompletion): The plan does not evict
        this pod, but waits until it finishes (spec.pods.rules, or the label cluster.x-k8s.io/drain).
        Nothing to change: wait until the pod has finished; to evict it now, change
        the rule or the label'
      observedGeneration: 1
      reason: PodsHeld
      status: "True"
      type: DrainBlocked
    - lastTransitionTime: "2027-01-09T02:34:10Z"
      message: 4 of 59 nodes are unhealthy (lost not Ready, mixed-2 not Ready, silent
        Ready Unknown and 1 more), and pace.maxUnhealthyNodes allows 6
      observedGeneration: 1
      reason: FewUnhealthy
      status: "True"
      type: NodesHealthy
    nodeCounts:
      blocked: 0
      done: 0
      draining: 1
      failed: 0
      maintenance: 0
      pending: 0
      skipped: 0
      total: 1
    nodes:
    - deadline: "2027-01-09T02:34:25Z"
      message: 1 pod left, 1 waiting; first default/batch (AwaitingCompletion)
      name: late-drain
      phase: Draining
      podsEvicted: 0
      podsLeft: 1
      stage: Evicting
      startedAt: "2027-01-09T02:34:10Z"
      uid: 23654cd0-43d2-488d-897b-cf2beeb7d806
      waiting:
      - message: 'The plan does not evict this pod, but waits until it finishes (spec.pods.rules,
          or the label cluster.x-k8s.io/drain). Nothing to change: wait until the
          pod has finished; to evict it now, change the rule or the label'
        namespace: default
        outlook: MayClear
        pod: batch
        reason: AwaitingCompletion
        remedy: 'Nothing to change: wait until the pod has finished; to evict it now,
          change the rule or the label'
        remedyKind: Wait
        since: "2027-01-09T02:34:10Z"
    observedGeneration: 1
    phase: Running
    podCounts:
      evicted: 0
      terminating: 0
      waiting: 1
    problems:
      items:
      - nodes:
        - late-drain
        reason: AwaitingCompletion
        remedies:
        - kind: Wait
          offersPlanEdit: true
          text: 'nothing to change: wait until the pod has finished; to evict it now,
            change the rule or the label'
        severity: Error
        summary: 1 pod blocks late-drain (AwaitingCompletion)
        text: 'pod default/batch: The plan does not evict this pod, but waits until
          it finishes (spec.pods.rules, or the label cluster.x-k8s.io/drain).'
      omitted: 0
    progress: 0/1
    reported:
    - at: "2027-01-09T02:34:10Z"
      cause: AwaitingCompletion
    startedAt: "2027-01-09T02:34:10Z"
- apiVersion: drainplan.dev/v1alpha1
  kind: DrainPlan
  metadata:
    creationTimestamp: "2027-01-09T02:34:10Z"
    finalizers:
    - drainplan.dev/nodes
    generation: 1
    labels:
      applied: last
    managedFields:
    - apiVersion: drainplan.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:labels:
            f:applied: {}
        f:spec:
          f:afterDrain:
            f:waitFor: {}
          f:nodes:
            f:names:
              v:"late-reboot": {}
          f:timeouts:
            f:maintenance: {}
      manager: kubectl
      operation: Apply
      time: "2027-01-09T02:34:10Z"
    - apiVersion: drainplan.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:columns:
            f:phase: {}
          f:conditions:
            k:{"type":"DrainBlocked"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"NodesHealthy"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"Ready"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"Reconciling"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
          f:nodeCounts:
            f:blocked: {}
            f:done: {}
            f:draining: {}
            f:failed: {}
            f:maintenance: {}
            f:pending: {}
            f:skipped: {}
            f:total: {}
          f:nodes: {}
          f:observedGeneration: {}
          f:phase: {}
          f:podCounts:
            f:evicted: {}
            f:terminating: {}
            f:waiting: {}
          f:problems:
            f:items: {}
            f:omitted: {}
          f:progress: {}
          f:startedAt: {}
      manager: drainplan
      operation: Apply
      subresource: status
      time: "2027-01-09T02:34:12Z"
    - apiVersion: drainplan.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:finalizers:
            .: {}
            v:"drainplan.dev/nodes": {}
      manager: drainplan
      operation: Update
      time: "2027-01-09T02:34:11Z"
    name: late-reboot
    resourceVersion: "4109"
    uid: 7a2f0f4f-d8a7-4de4-85d8-31d0d11015bf
  spec:
    afterDrain:
      waitFor: Reboot
    nodes:
      names:
      - late-reboot
    timeouts:
      maintenance: 15s
  status:
    columns:
      phase: Running
    conditions:
    - lastTransitionTime: "2027-01-09T02:34:10Z"
      message: '0 of 1 node done, 1 in maintenance; node late-reboot: waits for a
        reboot; its deadline is 2027-01-09T02:34:27Z'
      observedGeneration: 1
      reason: AwaitingMaintenance
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-09T02:34:10Z"
      message: 0 of 1 node done, 1 in maintenance
      observedGeneration: 1
      reason: AwaitingMaintenance
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2027-01-09T02:34:10Z"
      message: no pod waits
      observedGeneration: 1
      reason: NothingWaits
      status: "False"
      type: DrainBlocked
    - lastTransitionTime: "2027-01-09T02:34:10Z"
      message: 4 of 59 nodes are unhealthy (lost not Ready, mixed-2 not Ready, silent
        Ready Unknown and 1 more), and pace.maxUnhealthyNodes allows 6
      observedGeneration: 1
      reason: FewUnhealthy
      status: "True"
      type: NodesHealthy
    nodeCounts:
      blocked: 0
      done: 0
      draining: 0
      failed: 0
      maintenance: 1
      pending: 0
      skipped: 0
      total: 1
    nodes:
    - bootID: first-boot
      deadline: "2027-01-09T02:34:27Z"
      drainedAt: "2027-01-09T02:34:12Z"
      kubeletVersion: kwok-0.8.0
      maintenance:
        capacity:
          cpus: 32
          memory: 274877906944
        conditions: []
        ordered: Reboot
        state: Requested
        taints: []
      message: waits for a reboot
      name: late-reboot
      phase: Maintenance
      podsEvicted: 0
      podsLeft: 0
      stage: AwaitingReboot
      startedAt: "2027-01-09T02:34:10Z"
      uid: 358d4c6f-b1b7-4ed1-8dfd-7ebfc290154c
      update:
        after: kwok-0.8.0
        before: kwok-0.8.0
    observedGeneration: 1
    phase: Running
    podCounts:
      evicted: 0
      terminating: 0
      waiting: 0
    problems:
      items:
      - nodes:
        - late-reboot
        reason: AwaitingReboot
        severity: Info
        text: 'node late-reboot: waits for a reboot; its deadline is 2027-01-09T02:34:27Z'
        times:
        - 54
      omitted: 0
    progress: 0/1
    startedAt: "2027-01-09T02:34:10Z"
- apiVersion: drainplan.dev/v1alpha1
  kind: DrainPlan
  metadata:
    creationTimestamp: "2027-01-09T02:33:00Z"
    generation: 1
    labels:
      applied: later
    managedFields:
    - apiVersion: drainplan.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:columns:
            f:nextNode: {}
            f:phase: {}
          f:conditions:
            k:{"type":"DrainBlocked"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"Ready"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"WindowOpen"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
          f:nextWindow: {}
          f:nodeCounts:
            f:blocked: {}
            f:done: {}
            f:draining: {}
            f:failed: {}
            f:maintenance: {}
            f:pending: {}
            f:skipped: {}
            f:total: {}
          f:observedGeneration: {}
          f:phase: {}
          f:podCounts:
            f:evicted: {}
            f:terminating: {}
            f:waiting: {}
          f:problems:
            f:items: {}
            f:omitted: {}
          f:progress: {}
          f:waitingFor:
            f:message: {}
            f:reason: {}
            f:until: {}
      manager: drainplan
      operation: Apply
      subresource: status
      time: "2027-01-09T02:33:00Z"
    - apiVersion: drainplan.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:labels:
            f:applied: {}
        f:spec:
          f:afterDrain:
            f:then: {}
          f:nodes:
            f:names:
              v:"leap-day": {}
          f:windows: {}
      manager: kubectl
      operation: Apply
      time: "2027-01-09T02:33:00Z"
    name: leap-day
    resourceVersion: "2865"
    uid: 1298bc4e-1761-43b3-b8b8-40223855a7b9
  spec:
    afterDrain:
      then: Uncordon
    nodes:
      names:
      - leap-day
    windows:
    - duration: 1h
      schedule: 0 3 29 2 *
      timeZone: Europe/Berlin
  status:
    columns:
      nextNode: "2028-02-29T02:00:00Z"
      phase: Scheduled
    conditions:
    - lastTransitionTime: "2027-01-09T02:33:00Z"
      message: '0 of 1 node done; why no other node starts: no window is open; the
        next one opens at 2028-02-29T02:00:00Z'
      observedGeneration: 1
      reason: AwaitingWindow
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-09T02:33:00Z"
      message: no pod waits
      observedGeneration: 1
      reason: NothingWaits
      status: "False"
      type: DrainBlocked
    - lastTransitionTime: "2027-01-09T02:33:00Z"
      message: no window is open; the next one opens at 2028-02-29T02:00:00Z
      observedGeneration: 1
      reason: Closed
      status: "False"
      type: WindowOpen
    nextWindow: "2028-02-29T02:00:00Z"
    nodeCounts:
      blocked: 0
      done: 0
      draining: 0
      failed: 0
      maintenance: 0
      pending: 1
      skipped: 0
      total: 1
    observedGeneration: 1
    phase: Scheduled
    podCounts:
      evicted: 0
      terminating: 0
      waiting: 0
    problems:
      items:
      - reason: AwaitingWindow
        severity: Info
        text: 'why no other node starts: no window is open; the next one opens at
          2028-02-29T02:00:00Z'
        times:
        - 67
      omitted: 0
    progress: 0/1
    waitingFor:
      message: no window is open; the next one opens at 2028-02-29T02:00:00Z
      reason: AwaitingWindow
      until: "2028-02-29T02:00:00Z"
- apiVersion: drainplan.dev/v1alpha1
  kind: DrainPlan
  metadata:
    creationTimestamp: "2027-01-09T02:31:01Z"
    generation: 1
    labels:
      applied: first
    managedFields:
    - apiVersion: drainplan.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:labels:
            f:applied: {}
        f:spec:
          f:afterDrain:
            f:waitFor: {}
          f:nodes:
            f:selector:
              f:matchLabels:
                f:pool: {}
            f:when: {}
          f:pace:
            f:maxUnhealthyNodes: {}
          f:repeat: {}
      manager: kubectl
      operation: Apply
      time: "2027-01-09T02:31:01Z"
    - apiVersion: drainplan.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:blockedOn: {}
          f:columns:
            f:nextNode: {}
            f:phase: {}
          f:conditions:
            k:{"type":"DrainBlocked"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"Ready"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"Stalled"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
          f:lastRun:
            f:finishedAt: {}
            f:message: {}
            f:nodeCounts:
              f:blocked: {}
              f:done: {}
              f:draining: {}
              f:failed: {}
              f:maintenance: {}
              f:pending: {}
              f:skipped: {}
              f:total: {}
            f:phase: {}
            f:podsEvicted: {}
            f:run: {}
            f:startedAt: {}
            f:stopped: {}
          f:maintained: {}
          f:needs:
            f:keptOut: {}
            f:needed: {}
            f:nodes: {}
            f:oldestSince: {}
            f:recordedRun: {}
            f:signalled: {}
          f:nodeCounts:
            f:blocked: {}
            f:done: {}
            f:draining: {}
            f:failed: {}
            f:maintenance: {}
            f:pending: {}
            f:skipped: {}
            f:total: {}
          f:nodes: {}
          f:observedGeneration: {}
          f:phase: {}
          f:podCounts:
            f:evicted: {}
            f:terminating: {}
            f:waiting: {}
          f:problems:
            f:items: {}
            f:omitted: {}
          f:progress: {}
          f:reported: {}
          f:run: {}
          f:startedAt: {}
          f:stoppedBy: {}
          f:waitingFor:
            f:message: {}
            f:reason: {}
          f:warnings: {}
          f:worseNodes: {}
      manager: drainplan
      operation: Apply
      subresource: status
      time: "2027-01-09T02:32:38Z"
    name: losses
    resourceVersion: "2671"
    uid: a6527546-e4b2-4625-b01a-dd4985238b2f
  spec:
    afterDrain:
      waitFor: Reboot
    nodes:
      selector:
        matchLabels:
          pool: losses
      when:
      - label: example.com/patched
    pace:
      maxUnhealthyNodes: 100%
    repeat: WhenNeeded
  status:
    blockedOn: node gone-2
    columns:
      nextNode: NodeFailed
      phase: Stalled
    conditions:
    - lastTransitionTime: "2027-01-09T02:31:01Z"
      message: 'gone-2 was deleted while it was unhealthy: the update may be bad.
        This is the second failure in a row, so no other node starts until you act.
        Remove or correct the update on the other nodes. Then let the plan go on:
        kubectl drainplan resume losses --accept'
      observedGeneration: 1
      reason: NodeNotBack
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-09T02:32:36Z"
      message: 'gone-2 was deleted while it was unhealthy: the update may be bad.
        This is the second failure in a row, so no other node starts until you act.
        Remove or correct the update on the other nodes. Then let the plan go on:
        kubectl drainplan resume losses --accept'
      observedGeneration: 1
      reason: NodeNotBack
      status: "True"
      type: Stalled
    - lastTransitionTime: "2027-01-09T02:31:01Z"
      message: no pod waits
      observedGeneration: 1
      reason: NothingWaits
      status: "False"
      type: DrainBlocked
    lastRun:
      finishedAt: "2027-01-09T02:32:36Z"
      message: '0 of 3 nodes done, 2 skipped; 1 node not started: the maintenance
        of node gone-2 by plan losses has failed (the node was unhealthy, and was
        deleted), and might break the next node too. This is the second failure in
        a row, so no other node starts until you act. Remove or correct the update
        on the other nodes. Then let the plan go on: kubectl drainplan resume losses
        --accept; gone-2 was deleted while it was unhealthy: the update may be bad.
        This is the second failure in a row, so no other node starts until you act.
        Remove or correct the update on the other nodes. Then let the plan go on:
        kubectl drainplan resume losses --accept; node gone-2 was deleted while it
        was unhealthy after its maintenance, so the update may be bad'
      nodeCounts:
        blocked: 0
        done: 0
        draining: 0
        failed: 0
        maintenance: 0
        pending: 1
        skipped: 2
        total: 3
      phase: Failed
      podsEvicted: 0
      run: 1
      startedAt: "2027-01-09T02:31:01Z"
      stopped: true
    maintained:
    - at: "2027-01-09T02:31:07Z"
      name: gone-1
    - at: "2027-01-09T02:32:35Z"
      name: gone-2
    needs:
      keptOut: 0
      needed: 1
      nodes:
      - cause: label example.com/patched
        name: losses
        since: "2027-01-09T02:31:02Z"
        state: Due
      oldestSince: "2027-01-09T02:31:02Z"
      recordedRun: 1
      signalled: 0
    nodeCounts:
      blocked: 0
      done: 0
      draining: 0
      failed: 0
      maintenance: 0
      pending: 1
      skipped: 2
      total: 3
    nodes:
    - bootID: first-boot
      deadline: "2027-01-09T02:46:01Z"
      drainedAt: "2027-01-09T02:31:07Z"
      finishedAt: "2027-01-09T02:32:34Z"
      kubeletVersion: kwok-0.8.0
      maintenance:
        capacity:
          cpus: 32
          memory: 274877906944
        ordered: Reboot
        removalAnnounced: true
      message: node gone-1 was deleted during maintenance by an autoscaler
      name: gone-1
      phase: Skipped
      podsEvicted: 0
      podsLeft: 0
      reason: NodeGone
      startedAt: "2027-01-09T02:31:01Z"
      uid: 916649f1-a8b5-48c4-99b3-ca488ff6ead7
      update:
        after: kwok-0.8.0
        before: kwok-0.8.0
    - bootID: first-boot
      deadline: "2027-01-09T02:47:34Z"
      drainedAt: "2027-01-09T02:32:35Z"
      finishedAt: "2027-01-09T02:32:36Z"
      kubeletVersion: kwok-0.8.0
      maintenance:
        capacity:
          cpus: 32
          memory: 274877906944
        ordered: Reboot
        removalAnnounced: true
      message: node gone-2 was deleted during maintenance by an autoscaler
      name: gone-2
      phase: Skipped
      podsEvicted: 0
      podsLeft: 0
      reason: NodeGone
      startedAt: "2027-01-09T02:32:34Z"
      uid: 6c6bcc10-3ee1-46f9-8378-23fa5bbbfa64
      update:
        after: kwok-0.8.0
        before: kwok-0.8.0
    observedGeneration: 1
    phase: Scheduled
    podCounts:
      evicted: 0
      terminating: 0
      waiting: 0
    problems:
      items:
      - nodes:
        - gone-2
        reason: NodeNotBack
        remedies:
        - kind: Other
          text: remove or correct the update on the other nodes
        - command:
          - kubectl
          - drainplan
          - resume
          - losses
          - --accept
          kind: Other
          text: then let the plan go on
        severity: Error
        since: "2027-01-09T02:32:36Z"
        summary: gone-2 was deleted while it was unhealthy
        text: the update may be bad. This is the second failure in a row, so no other
          node starts until you act.
      - foreseen: true
        reason: RebootUnknown
        severity: Warning
        text: 'drainplan knows of nothing that would reboot 1 of 1 node. Unless a
          tool of yours or your provider does that, set jobs.maintenance, or use the
          reboot component with the label drainplan.dev/reboot-required or with afterDrain.reboot:
          Always'
      - nodes:
        - gone-2
        reason: NodeLost
        severity: Warning
        text: node gone-2 was deleted while it was unhealthy after its maintenance,
          so the update may be bad
      omitted: 0
    progress: 0/3
    reported:
    - at: "2027-01-09T02:32:36Z"
      cause: Failed
    - at: "2027-01-09T02:32:37Z"
      cause: NodeNotBack
    - at: "2027-01-09T02:32:37Z"
      cause: RebootUnknown
    run: 1
    startedAt: "2027-01-09T02:31:01Z"
    stoppedBy:
    - cause: the node was unhealthy, and was deleted
      endsBy: Acceptance
      failedAt: "2027-01-09T02:32:36Z"
      name: gone-2
      outlook: This is the second failure in a row, so no other node starts until
        you act.
      plan: losses
      problem: its Node object is gone
    waitingFor:
      message: 'the maintenance of node gone-2 by plan losses has failed (the node
        was unhealthy, and was deleted), and might break the next node too. This is
        the second failure in a row, so no other node starts until you act. Remove
        or correct the update on the other nodes. Then let the plan go on: kubectl
        drainplan resume losses --accept'
      reason: NodeNotBack
    warnings:
    - message: node gone-2 was deleted while it was unhealthy after its maintenance,
        so the update may be bad
      reason: NodeLost
    - message: 'drainplan knows of nothing that would reboot 1 of 1 node. Unless a
        tool of yours or your provider does that, set jobs.maintenance, or use the
        reboot component with the label drainplan.dev/reboot-required or with afterDrain.reboot:
        Always'
      reason: RebootUnknown
    worseNodes:
    - lostAt: "2027-01-09T02:32:36Z"
      name: gone-2
      orderedAt: "2027-01-09T02:32:35Z"
      stops: true
      uid: 6c6bcc10-3ee1-46f9-8378-23fa5bbbfa64
- apiVersion: drainplan.dev/v1alpha1
  kind: DrainPlan
  metadata:
    annotations:
      drainplan.dev/ended: lost/e1f8b438-f9bf-417a-8bd7-853a47ee9d46
    creationTimestamp: "2027-01-09T02:31:01Z"
    generation: 1
    labels:
      applied: first
    managedFields:
    - apiVersion: drainplan.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:labels:
            f:applied: {}
        f:spec:
          f:afterDrain:
            f:waitFor: {}
          f:nodes:
            f:names:
              v:"lost": {}
          f:timeouts:
            f:maintenance: {}
      manager: kubectl
      operation: Apply
      time: "2027-01-09T02:31:01Z"
    - apiVersion: drainplan.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:columns:
            f:phase: {}
          f:conditions:
            k:{"type":"DrainBlocked"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"Ready"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"Stalled"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
          f:finishedAt: {}
          f:nodeCounts:
            f:blocked: {}
            f:done: {}
            f:draining: {}
            f:failed: {}
            f:maintenance: {}
            f:pending: {}
            f:skipped: {}
            f:total: {}
          f:nodes: {}
          f:observedGeneration: {}
          f:phase: {}
          f:podCounts:
            f:evicted: {}
            f:terminating: {}
            f:waiting: {}
          f:problems:
            f:items: {}
            f:omitted: {}
          f:progress: {}
          f:startedAt: {}
      manager: drainplan
      operation: Apply
      subresource: status
      time: "2027-01-09T02:31:27Z"
    - apiVersion: drainplan.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            .: {}
            f:drainplan.dev/ended: {}
      manager: drainplan
      operation: Update
      time: "2027-01-09T02:31:27Z"
    name: lost
    resourceVersion: "1936"
    uid: e1f8b438-f9bf-417a-8bd7-853a47ee9d46
  spec:
    afterDrain:
      waitFor: Reboot
    nodes:
      names:
      - lost
    timeouts:
      maintenance: 20s
  status:
    columns:
      phase: Failed
    conditions:
    - lastTransitionTime: "2027-01-09T02:31:01Z"
      message: '0 of 1 node done, 1 failed; lost failed its maintenance (MaintenanceTimedOut):
        maintenance took longer than 20s (timeouts.maintenance): the node is not Ready
        (condition Ready is False), and waits for a reboot. The node was left cordoned.
        When the cause is corrected, make a new plan for these nodes: kubectl drainplan
        retry lost'
      observedGeneration: 1
      reason: Failed
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-09T02:31:27Z"
      message: '0 of 1 node done, 1 failed; lost failed its maintenance (MaintenanceTimedOut):
        maintenance took longer than 20s (timeouts.maintenance): the node is not Ready
        (condition Ready is False), and waits for a reboot. The node was left cordoned.
        When the cause is corrected, make a new plan for these nodes: kubectl drainplan
        retry lost'
      observedGeneration: 1
      reason: Failed
      status: "True"
      type: Stalled
    - lastTransitionTime: "2027-01-09T02:31:01Z"
      message: no pod waits
      observedGeneration: 1
      reason: NothingWaits
      status: "False"
      type: DrainBlocked
    finishedAt: "2027-01-09T02:31:27Z"
    nodeCounts:
      blocked: 0
      done: 0
      draining: 0
      failed: 1
      maintenance: 0
      pending: 0
      skipped: 0
      total: 1
    nodes:
    - bootID: first-boot
      deadline: "2027-01-09T02:31:27Z"
      drainedAt: "2027-01-09T02:31:07Z"
      finishedAt: "2027-01-09T02:31:27Z"
      kubeletVersion: kwok-0.8.0
      maintenance:
        capacity:
          cpus: 32
          memory: 274877906944
        conditions: []
        leftCordoned: true
        ordered: Reboot
        taints: []
      message: 'maintenance took longer than 20s (timeouts.maintenance): the node
        is not Ready (condition Ready is False), and waits for a reboot'
      name: lost
      phase: Failed
      podsEvicted: 0
      podsLeft: 0
      reason: MaintenanceTimedOut
      startedAt: "2027-01-09T02:31:01Z"
      uid: 632cb692-3654-4305-bdb6-8b4dd70dd766
      update:
        after: kwok-0.8.0
        before: kwok-0.8.0
    observedGeneration: 1
    phase: Failed
    podCounts:
      evicted: 0
      terminating: 0
      waiting: 0
    problems:
      items:
      - nodes:
        - lost
        reason: MaintenanceTimedOut
        remedies:
        - command:
          - kubectl
          - drainplan
          - retry
          - lost
          kind: Other
          text: when the cause is corrected, make a new plan for these nodes
        severity: Error
        since: "2027-01-09T02:31:27Z"
        summary: lost failed its maintenance (MaintenanceTimedOut)
        text: 'maintenance took longer than 20s (timeouts.maintenance): the node is
          not Ready (condition Ready is False), and waits for a reboot. The node was
          left cordoned'
      omitted: 0
    progress: 0/1
    startedAt: "2027-01-09T02:31:01Z"
- apiVersion: drainplan.dev/v1alpha1
  kind: DrainPlan
  metadata:
    creationTimestamp: "2027-01-09T02:34:10Z"
    finalizers:
    - drainplan.dev/nodes
    generation: 1
    labels:
      applied: last
    managedFields:
    - apiVersion: drainplan.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:labels:
            f:applied: {}
        f:spec:
          f:afterDrain:
            f:then: {}
          f:nodes:
            f:names:
              v:"mid-drain": {}
              v:"next": {}
          f:onNodeTimeout: {}
      manager: kubectl
      operation: Apply
      time: "2027-01-09T02:34:10Z"
    - apiVersion: drainplan.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:blockedOn: {}
          f:budgets: {}
          f:columns:
            f:nextNode: {}
            f:phase: {}
          f:conditions:
            k:{"type":"DrainBlocked"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"NodesHealthy"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"Ready"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"Reconciling"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
          f:moved: {}
          f:nodeCounts:
            f:blocked: {}
            f:done: {}
            f:draining: {}
            f:failed: {}
            f:maintenance: {}
            f:pending: {}
            f:skipped: {}
            f:total: {}
          f:nodes: {}
          f:observedGeneration: {}
          f:phase: {}
          f:podCounts:
            f:evicted: {}
            f:terminating: {}
            f:waiting: {}
          f:problems:
            f:items: {}
            f:omitted: {}
          f:progress: {}
          f:reported: {}
          f:startedAt: {}
          f:waitingFor:
            f:message: {}
            f:reason: {}
      manager: drainplan
      operation: Apply
      subresource: status
      time: "2027-01-09T02:34:13Z"
    - apiVersion: drainplan.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:finalizers:
            .: {}
            v:"drainplan.dev/nodes": {}
      manager: drainplan
      operation: Update
      time: "2027-01-09T02:34:11Z"
    name: mid-drain
    resourceVersion: "4118"
    uid: ffa1895d-0cc6-40a7-bf80-379590f6ccdf
  spec:
    afterDrain:
      then: Uncordon
    nodes:
      names:
      - mid-drain
      - next
    onNodeTimeout: Uncordon
  status:
    blockedOn: default/web
    budgets:
    - currentHealthy: 1
      desiredHealthy: 1
      disruptionsAllowed: 0
      expectedPods: 2
      name: web
      namespace: default
      waitingPods: 1
    columns:
      nextNode: AwaitingSlot
      phase: Running
    conditions:
    - lastTransitionTime: "2027-01-09T02:34:10Z"
      message: '0 of 2 nodes done, 1 draining; PDB default/web blocks mid-drain (BudgetUnhealthy):
        pod default/web-c6cc9b465-w2twj: PDB default/web (maxUnavailable 1 of 2) allows
        no eviction now: expected 2, healthy 1, desired 1. Unready: web-c6cc9b465-q7gvp
        on spare (CrashLoopBackOff, 3 restarts, not Ready since 2027-01-09T02:34:12Z).
        Repair web-c6cc9b465-q7gvp on spare: kubectl describe pod/web-c6cc9b465-q7gvp
        -n default'
      observedGeneration: 1
      reason: Draining
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-09T02:34:10Z"
      message: 0 of 2 nodes done, 1 draining
      observedGeneration: 1
      reason: Draining
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2027-01-09T02:34:12Z"
      message: '1 pod: default/web-c6cc9b465-w2twj (BudgetUnhealthy of default/web):
        PDB default/web (maxUnavailable 1 of 2) allows no eviction now: expected 2,
        healthy 1, desired 1. Unready: web-c6cc9b465-q7gvp on spare (CrashLoopBackOff,
        3 restarts, not Ready since 2027-01-09T02:34:12Z). Repair web-c6cc9b465-q7gvp
        on spare: kubectl describe pod/web-c6cc9b465-q7gvp -n default'
      observedGeneration: 1
      reason: PodsHeld
      status: "True"
      type: DrainBlocked
    - lastTransitionTime: "2027-01-09T02:34:10Z"
      message: 4 of 59 nodes are unhealthy (lost not Ready, mixed-2 not Ready, silent
        Ready Unknown and 1 more), and pace.maxUnhealthyNodes allows 6
      observedGeneration: 1
      reason: FewUnhealthy
      status: "True"
      type: NodesHealthy
    moved:
    - apiVersion: apps/v1
      budget: web
      budgetExpected: 2
      evicted: 1
      kind: Deployment
      name: web
      namespace: default
      readyBefore: 2
      uid: f9c2c395-c0d2-4338-b1d8-fa4d204fe399
    nodeCounts:
      blocked: 0
      done: 0
      draining: 1
      failed: 0
      maintenance: 0
      pending: 1
      skipped: 0
      total: 2
    nodes:
    - deadline: "2027-01-09T02:49:10Z"
      message: 1 pod left, 1 waiting; first default/web-c6cc9b465-w2twj (BudgetUnhealthy)
      name: mid-drain
      phase: Draining
      podsEvicted: 1
      podsLeft: 1
      stage: Evicting
      startedAt: "2027-01-09T02:34:10Z"
      uid: eaf76983-077b-41b5-a820-257f3d448e30
      waiting:
      - budgets:
        - web
        message: 'PDB default/web (maxUnavailable 1 of 2) allows no eviction now:
          expected 2, healthy 1, desired 1. Unready: web-c6cc9b465-q7gvp on spare
          (CrashLoopBackOff, 3 restarts, not Ready since 2027-01-09T02:34:12Z). Repair
          web-c6cc9b465-q7gvp on spare: kubectl describe pod/web-c6cc9b465-q7gvp -n
          default'
        namespace: default
        outlook: MayClear
        pod: web-c6cc9b465-w2twj
        reason: BudgetUnhealthy
        remedy: 'Repair web-c6cc9b465-q7gvp on spare: kubectl describe pod/web-c6cc9b465-q7gvp
          -n default'
        remedyKind: Other
        since: "2027-01-09T02:34:12Z"
    observedGeneration: 1
    phase: Running
    podCounts:
      evicted: 1
      terminating: 0
      waiting: 1
    problems:
      items:
      - nodes:
        - mid-drain
        objects:
        - default/web
        reason: BudgetUnhealthy
        remedies:
        - command:
          - kubectl
          - describe
          - pod/web-c6cc9b465-q7gvp
          - -n
          - default
          kind: Other
          text: repair web-c6cc9b465-q7gvp on spare
        severity: Error
        summary: PDB default/web blocks mid-drain (BudgetUnhealthy)
        text: 'pod default/web-c6cc9b465-w2twj: PDB default/web (maxUnavailable 1
          of 2) allows no eviction now: expected 2, healthy 1, desired 1. Unready:
          web-c6cc9b465-q7gvp on spare (CrashLoopBackOff, 3 restarts, not Ready since
          2027-01-09T02:34:12Z).'
        times:
        - 216
      omitted: 0
    progress: 0/2
    reported:
    - at: "2027-01-09T02:34:12Z"
      cause: BudgetUnhealthy of default/web
    startedAt: "2027-01-09T02:34:10Z"
    waitingFor:
      message: not started yet, because 1 node is drained at a time (pace.maxConcurrentNodes)
      reason: AwaitingSlot
- apiVersion: drainplan.dev/v1alpha1
  kind: DrainPlan
  metadata:
    creationTimestamp: "2027-01-09T02:33:00Z"
    generation: 1
    labels:
      applied: later
    managedFields:
    - apiVersion: drainplan.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:labels:
            f:applied: {}
        f:spec:
          f:afterDrain:
            f:waitFor: {}
          f:nodes:
            f:names:
              v:"mixed": {}
              v:"mixed-2": {}
            f:when: {}
          f:pace:
            f:maxUnhealthyNodes: {}
          f:repeat: {}
      manager: kubectl
      operation: Apply
      time: "2027-01-09T02:33:00Z"
    - apiVersion: drainplan.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:columns:
            f:phase: {}
          f:conditions:
            k:{"type":"DrainBlocked"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"Ready"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
          f:lastRun:
            f:finishedAt: {}
            f:message: {}
            f:nodeCounts:
              f:blocked: {}
              f:done: {}
              f:draining: {}
              f:failed: {}
              f:maintenance: {}
              f:pending: {}
              f:skipped: {}
              f:total: {}
            f:phase: {}
            f:podsEvicted: {}
            f:run: {}
            f:startedAt: {}
          f:lastSuccess: {}
          f:maintained: {}
          f:needs:
            f:keptOut: {}
            f:needed: {}
            f:recordedRun: {}
            f:signalled: {}
          f:nodeCounts:
            f:blocked: {}
            f:done: {}
            f:draining: {}
            f:failed: {}
            f:maintenance: {}
            f:pending: {}
            f:skipped: {}
            f:total: {}
          f:nodes: {}
          f:observedGeneration: {}
          f:phase: {}
          f:podCounts:
            f:evicted: {}
            f:terminating: {}
            f:waiting: {}
          f:problems:
            f:items: {}
            f:omitted: {}
          f:progress: {}
          f:run: {}
          f:startedAt: {}
          f:worseNodes: {}
      manager: drainplan
      operation: Apply
      subresource: status
      time: "2027-01-09T02:33:24Z"
    name: mixed
    resourceVersion: "3228"
    uid: 7e46f941-f91d-455e-aec3-16d45afe016b
  spec:
    afterDrain:
      waitFor: Reboot
    nodes:
      names:
      - mixed
      - mixed-2
      when:
      - label: example.com/patched
    pace:
      maxUnhealthyNodes: 100%
    repeat: WhenNeeded
  status:
    columns:
      phase: Scheduled
    conditions:
    - lastTransitionTime: "2027-01-09T02:33:22Z"
      message: 'no node needs maintenance; run 1 completed: 2 of 2 nodes done'
      observedGeneration: 1
      reason: NothingNeeded
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-09T02:33:00Z"
      message: no pod waits
      observedGeneration: 1
      reason: NothingWaits
      status: "False"
      type: DrainBlocked
    lastRun:
      finishedAt: "2027-01-09T02:33:19Z"
      message: 2 of 2 nodes done
      nodeCounts:
        blocked: 0
        done: 2
        draining: 0
        failed: 0
        maintenance: 0
        pending: 0
        skipped: 0
        total: 2
      phase: Completed
      podsEvicted: 0
      run: 1
      startedAt: "2027-01-09T02:33:00Z"
    lastSuccess: "2027-01-09T02:33:16Z"
    maintained:
    - at: "2027-01-09T02:33:02Z"
      name: mixed
    - at: "2027-01-09T02:33:16Z"
      name: mixed-2
    needs:
      keptOut: 0
      needed: 0
      recordedRun: 1
      signalled: 0
    nodeCounts:
      blocked: 0
      done: 2
      draining: 0
      failed: 0
      maintenance: 0
      pending: 0
      skipped: 0
      total: 2
    nodes:
    - bootID: first-boot
      deadline: "2027-01-09T02:48:00Z"
      drainedAt: "2027-01-09T02:33:02Z"
      finishedAt: "2027-01-09T02:33:13Z"
      kubeletVersion: kwok-0.8.0
      maintenance:
        capacity:
          cpus: 32
          memory: 274877906944
        lastBootID: 12d72456-3548-4104-8a8e-81e94e6cb524
        ordered: Reboot
        readySince: "2027-01-09T02:33:14Z"
      message: rebooted, and the node is Ready
      name: mixed
      phase: Done
      podsEvicted: 0
      podsLeft: 0
      startedAt: "2027-01-09T02:33:00Z"
      uid: b59bfa4e-fe2e-478d-b2df-5b0f6e796cfb
      update:
        after: kwok-0.8.0
        before: kwok-0.8.0
    - bootID: first-boot
      deadline: "2027-01-09T02:48:13Z"
      drainedAt: "2027-01-09T02:33:16Z"
      finishedAt: "2027-01-09T02:33:19Z"
      kubeletVersion: kwok-0.8.0
      maintenance:
        capacity:
          cpus: 32
          memory: 274877906944
        lastBootID: 2b831669-4e9c-4376-be06-4da6bf485e9f
        ordered: Reboot
        readySince: "2027-01-09T02:33:20Z"
      message: rebooted, and the node is Ready
      name: mixed-2
      phase: Done
      podsEvicted: 0
      podsLeft: 0
      startedAt: "2027-01-09T02:33:13Z"
      uid: 708db4f6-52be-44cf-a953-781b1c764636
      update:
        after: kwok-0.8.0
        before: kwok-0.8.0
    observedGeneration: 1
    phase: Scheduled
    podCounts:
      evicted: 0
      terminating: 0
      waiting: 0
    problems:
      items:
      - nodes:
        - mixed-2
        reason: NodeUnhealthy
        remedies:
        - command:
          - kubectl
          - describe
          - node
          - mixed-2
          kind: Other
          text: look at the node
        severity: Warning
        since: "2027-01-09T02:33:23Z"
        summary: mixed-2 is unhealthy after its maintenance
        text: the node is not Ready (condition Ready is False). Unless it recovers,
          the node can fail at 2027-01-09T03:33:23Z
        times:
        - 91
      omitted: 0
    progress: 2/2
    run: 1
    startedAt: "2027-01-09T02:33:00Z"
    worseNodes:
    - name: mixed-2
      orderedAt: "2027-01-09T02:33:16Z"
      previousSuccess: "2027-01-09T02:33:02Z"
      uid: 708db4f6-52be-44cf-a953-781b1c764636
- apiVersion: drainplan.dev/v1alpha1
  kind: DrainPlan
  metadata:
    annotations:
      drainplan.dev/ended: once/fa730378-2cd4-4d12-b358-14aabdaa8c7f
    creationTimestamp: "2027-01-09T02:33:00Z"
    generation: 1
    labels:
      applied: later
    managedFields:
    - apiVersion: drainplan.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:labels:
            f:applied: {}
        f:spec:
          f:afterDrain:
            f:waitFor: {}
          f:nodes:
            f:names:
              v:"again": {}
      manager: kubectl
      operation: Apply
      time: "2027-01-09T02:33:00Z"
    - apiVersion: drainplan.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:columns:
            f:phase: {}
          f:conditions:
            k:{"type":"DrainBlocked"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"Ready"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
          f:finishedAt: {}
          f:lastSuccess: {}
          f:nodeCounts:
            f:blocked: {}
            f:done: {}
            f:draining: {}
            f:failed: {}
            f:maintenance: {}
            f:pending: {}
            f:skipped: {}
            f:total: {}
          f:nodes: {}
          f:observedGeneration: {}
          f:phase: {}
          f:podCounts:
            f:evicted: {}
            f:terminating: {}
            f:waiting: {}
          f:problems:
            f:omitted: {}
          f:progress: {}
          f:startedAt: {}
      manager: drainplan
      operation: Apply
      subresource: status
      time: "2027-01-09T02:33:12Z"
    - apiVersion: drainplan.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            .: {}
            f:drainplan.dev/ended: {}
      manager: drainplan
      operation: Update
      time: "2027-01-09T02:33:15Z"
    name: once
    resourceVersion: "3108"
    uid: fa730378-2cd4-4d12-b358-14aabdaa8c7f
  spec:
    afterDrain:
      waitFor: Reboot
    nodes:
      names:
      - again
  status:
    columns:
      phase: Completed
    conditions:
    - lastTransitionTime: "2027-01-09T02:33:12Z"
      message: 1 of 1 node done
      observedGeneration: 1
      reason: Completed
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-09T02:33:00Z"
      message: no pod waits
      observedGeneration: 1
      reason: NothingWaits
      status: "False"
      type: DrainBlocked
    finishedAt: "2027-01-09T02:33:12Z"
    lastSuccess: "2027-01-09T02:33:03Z"
    nodeCounts:
      blocked: 0
      done: 1
      draining: 0
      failed: 0
      maintenance: 0
      pending: 0
      skipped: 0
      total: 1
    nodes:
    - bootID: first-boot
      deadline: "2027-01-09T02:48:00Z"
      drainedAt: "2027-01-09T02:33:03Z"
      finishedAt: "2027-01-09T02:33:12Z"
      kubeletVersion: kwok-0.8.0
      maintenance:
        capacity:
          cpus: 32
          memory: 274877906944
        lastBootID: cda1ef8e-3a2a-49c3-aa6d-fb38d45174d2
        ordered: Reboot
        readySince: "2027-01-09T02:33:13Z"
      message: rebooted, and the node is Ready
      name: again
      phase: Done
      podsEvicted: 0
      podsLeft: 0
      startedAt: "2027-01-09T02:33:00Z"
      uid: d4d683fc-9be8-4edb-8ba5-aa2b86a05bd7
      update:
        after: kwok-0.8.0
        before: kwok-0.8.0
    observedGeneration: 1
    phase: Completed
    podCounts:
      evicted: 0
      terminating: 0
      waiting: 0
    problems:
      omitted: 0
    progress: 1/1
    startedAt: "2027-01-09T02:33:00Z"
- apiVersion: drainplan.dev/v1alpha1
  kind: DrainPlan
  metadata:
    creationTimestamp: "2027-01-09T02:31:01Z"
    finalizers:
    - drainplan.dev/nodes
    generation: 1
    labels:
      applied: first
    managedFields:
    - apiVersion: drainplan.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:labels:
            f:applied: {}
        f:spec:
          f:afterDrain:
            f:then: {}
          f:nodes:
            f:names:
              v:"operated": {}
          f:pods:
            f:rules: {}
            f:unmanaged: {}
          f:timeouts:
            f:node: {}
            f:operator: {}
      manager: kubectl
      operation: Apply
      time: "2027-01-09T02:31:01Z"
    - apiVersion: drainplan.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:blockedOn: {}
          f:budgets: {}
          f:columns:
            f:phase: {}
          f:conditions:
            k:{"type":"DrainBlocked"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"NodesHealthy"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"Ready"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"Reconciling"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
          f:expectedEnd: {}
          f:nodeCounts:
            f:blocked: {}
            f:done: {}
            f:draining: {}
            f:failed: {}
            f:maintenance: {}
            f:pending: {}
            f:skipped: {}
            f:total: {}
          f:nodes: {}
          f:observedGeneration: {}
          f:phase: {}
          f:podCounts:
            f:evicted: {}
            f:terminating: {}
            f:waiting: {}
          f:problems:
            f:items: {}
            f:omitted: {}
          f:progress: {}
          f:startedAt: {}
      manager: drainplan
      operation: Apply
      subresource: status
      time: "2027-01-09T02:34:04Z"
    - apiVersion: drainplan.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:finalizers:
            .: {}
            v:"drainplan.dev/nodes": {}
      manager: drainplan
      operation: Update
      time: "2027-01-09T02:31:05Z"
    name: operated
    resourceVersion: "3954"
    uid: 40c10385-f610-4fe9-b05b-38a87bdff070
  spec:
    afterDrain:
      then: Uncordon
    nodes:
      names:
      - operated
    pods:
      rules:
      - action: AwaitOperator
      unmanaged: Evict
    timeouts:
      node: 1h
      operator: 30m
  status:
    blockedOn: default/operated
    budgets:
    - currentHealthy: 1
      desiredHealthy: 1
      disruptionsAllowed: 0
      expectedPods: 1
      name: operated
      namespace: default
      waitingPods: 1
    columns:
      phase: Running
    conditions:
    - lastTransitionTime: "2027-01-09T02:31:01Z"
      message: '0 of 1 node done, 1 draining; 1 pod on operated waits for PDB default/operated
        (AwaitingOperator): pod default/operated: PDB default/operated (minAvailable
        1 of 1) allows no eviction. A rule of the plan (AwaitOperator) says that an
        operator moves this pod when it sees the cordon or the eviction request. Wait
        for the operator of this pod; if the pod stays, look at the log of that operator;
        1 pod on operated needs only time (AwaitingOrder): pod default/bystander:
        The operators that move operated have not reacted to the drain yet. The other
        pods of the node wait for them, at most for spec.timeouts.operator. Nothing
        to change for this pod: wait until the operators have reacted; if one does
        not, the node is uncordoned. If an operator needs the other pods gone first,
        set spec.pods.whenBlocked: EvictOthers'
      observedGeneration: 1
      reason: Draining
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-09T02:31:01Z"
      message: 0 of 1 node done, 1 draining
      observedGeneration: 1
      reason: Draining
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2027-01-09T02:31:03Z"
      message: '2 pods: default/operated (AwaitingOperator of default/operated) and
        default/bystander (AwaitingOrder); default/operated: PDB default/operated
        (minAvailable 1 of 1) allows no eviction. A rule of the plan (AwaitOperator)
        says that an operator moves this pod when it sees the cordon or the eviction
        request. Wait for the operator of this pod; if the pod stays, look at the
        log of that operator'
      observedGeneration: 1
      reason: PodsHeld
      status: "True"
      type: DrainBlocked
    - lastTransitionTime: "2027-01-09T02:31:01Z"
      message: 4 of 59 nodes are unhealthy (lost not Ready, mixed-2 not Ready, silent
        Ready Unknown and 1 more), and pace.maxUnhealthyNodes allows 6
      observedGeneration: 1
      reason: FewUnhealthy
      status: "True"
      type: NodesHealthy
    expectedEnd: "2027-01-09T04:02:03Z"
    nodeCounts:
      blocked: 0
      done: 0
      draining: 1
      failed: 0
      maintenance: 0
      pending: 0
      skipped: 0
      total: 1
    nodes:
    - awaitingOperators:
      - 83ce4ea0-c47e-438c-9104-cb741fb40f29
      awaitingOperatorsSince: "2027-01-09T02:31:03Z"
      deadline: "2027-01-09T03:31:03Z"
      message: 2 pods left, 2 waiting; first default/operated (AwaitingOperator);
        waits until 2027-01-09T03:01:03Z for an operator to move 1 pod (timeouts.operator)
      messageParts:
        text: 2 pods left, 2 waiting; first default/operated (AwaitingOperator); waits
          until 2027-01-09T03:01:03Z for an operator to move 1 pod (timeouts.operator)
        times:
        - 79
      name: operated
      phase: Draining
      podsEvicted: 0
      podsLeft: 2
      stage: Evicting
      startedAt: "2027-01-09T02:31:03Z"
      uid: b211f7f1-6b9e-4a8d-ba9c-3a600c7e3cba
      waiting:
      - budgets:
        - operated
        message: PDB default/operated (minAvailable 1 of 1) allows no eviction. A
          rule of the plan (AwaitOperator) says that an operator moves this pod when
          it sees the cordon or the eviction request. Wait for the operator of this
          pod; if the pod stays, look at the log of that operator
        namespace: default
        outlook: MayClear
        pod: operated
        reason: AwaitingOperator
        remedy: Wait for the operator of this pod; if the pod stays, look at the log
          of that operator
        remedyKind: Wait
        since: "2027-01-09T02:31:03Z"
      - message: 'The operators that move operated have not reacted to the drain yet.
          The other pods of the node wait for them, at most for spec.timeouts.operator.
          Nothing to change for this pod: wait until the operators have reacted; if
          one does not, the node is uncordoned. If an operator needs the other pods
          gone first, set spec.pods.whenBlocked: EvictOthers'
        namespace: default
        outlook: MayClear
        pod: bystander
        reason: AwaitingOrder
        remedy: 'Nothing to change for this pod: wait until the operators have reacted;
          if one does not, the node is uncordoned. If an operator needs the other
          pods gone first, set spec.pods.whenBlocked: EvictOthers'
        remedyKind: Wait
        since: "2027-01-09T02:31:06Z"
    observedGeneration: 1
    phase: Running
    podCounts:
      evicted: 0
      terminating: 0
      waiting: 2
    problems:
      items:
      - nodes:
        - operated
        objects:
        - default/operated
        reason: AwaitingOperator
        remedies:
        - kind: Wait
          text: wait for the operator of this pod; if the pod stays, look at the log
            of that operator
        severity: Info
        summary: 1 pod on operated waits for PDB default/operated (AwaitingOperator)
        text: 'pod default/operated: PDB default/operated (minAvailable 1 of 1) allows
          no eviction. A rule of the plan (AwaitOperator) says that an operator moves
          this pod when it sees the cordon or the eviction request.'
      - nodes:
        - operated
        reason: AwaitingOrder
        remedies:
        - kind: Wait
          offersPlanEdit: true
          text: 'nothing to change for this pod: wait until the operators have reacted;
            if one does not, the node is uncordoned. If an operator needs the other
            pods gone first, set spec.pods.whenBlocked: EvictOthers'
        severity: Info
        summary: 1 pod on operated needs only time (AwaitingOrder)
        text: 'pod default/bystander: The operators that move operated have not reacted
          to the drain yet. The other pods of the node wait for them, at most for
          spec.timeouts.operator.'
      omitted: 0
    progress: 0/1
    startedAt: "2027-01-09T02:31:01Z"
- apiVersion: drainplan.dev/v1alpha1
  kind: DrainPlan
  metadata:
    creationTimestamp: "2027-01-09T02:31:01Z"
    finalizers:
    - drainplan.dev/nodes
    generation: 1
    labels:
      applied: first
    managedFields:
    - apiVersion: drainplan.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:labels:
            f:applied: {}
        f:spec:
          f:afterDrain:
            f:waitFor: {}
          f:nodes:
            f:names:
              v:"ordered": {}
            f:when: {}
          f:repeat: {}
      manager: kubectl
      operation: Apply
      time: "2027-01-09T02:31:01Z"
    - apiVersion: drainplan.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:columns:
            f:phase: {}
          f:conditions:
            k:{"type":"DrainBlocked"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"NodesHealthy"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"Ready"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"Reconciling"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
          f:expectedEnd: {}
          f:maintained: {}
          f:needs:
            f:keptOut: {}
            f:needed: {}
            f:nodes: {}
            f:oldestSince: {}
            f:signalled: {}
          f:nodeCounts:
            f:blocked: {}
            f:done: {}
            f:draining: {}
            f:failed: {}
            f:maintenance: {}
            f:pending: {}
            f:skipped: {}
            f:total: {}
          f:nodes: {}
          f:observedGeneration: {}
          f:phase: {}
          f:podCounts:
            f:evicted: {}
            f:terminating: {}
            f:waiting: {}
          f:problems:
            f:items: {}
            f:omitted: {}
          f:progress: {}
          f:run: {}
          f:startedAt: {}
      manager: drainplan
      operation: Apply
      subresource: status
      time: "2027-01-09T02:34:04Z"
    - apiVersion: drainplan.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:finalizers:
            .: {}
            v:"drainplan.dev/nodes": {}
      manager: drainplan
      operation: Update
      time: "2027-01-09T02:31:03Z"
    name: ordered
    resourceVersion: "3952"
    uid: 5b2b5c2c-80af-4747-aaae-2488310c40b3
  spec:
    afterDrain:
      waitFor: Reboot
    nodes:
      names:
      - ordered
      when:
      - label: drainplan.dev/reboot-required
    repeat: WhenNeeded
  status:
    columns:
      phase: Running
    conditions:
    - lastTransitionTime: "2027-01-09T02:31:01Z"
      message: '0 of 1 node done, 1 in maintenance; node ordered: waits for a reboot;
        its deadline is 2027-01-09T03:31:07Z'
      observedGeneration: 1
      reason: AwaitingMaintenance
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-09T02:31:01Z"
      message: 0 of 1 node done, 1 in maintenance
      observedGeneration: 1
      reason: AwaitingMaintenance
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2027-01-09T02:31:01Z"
      message: no pod waits
      observedGeneration: 1
      reason: NothingWaits
      status: "False"
      type: DrainBlocked
    - lastTransitionTime: "2027-01-09T02:31:01Z"
      message: 4 of 59 nodes are unhealthy (lost not Ready, mixed-2 not Ready, silent
        Ready Unknown and 1 more), and pace.maxUnhealthyNodes allows 6
      observedGeneration: 1
      reason: FewUnhealthy
      status: "True"
      type: NodesHealthy
    expectedEnd: "2027-01-09T02:36:07Z"
    maintained:
    - at: "2027-01-09T02:31:07Z"
      name: ordered
    needs:
      keptOut: 0
      needed: 1
      nodes:
      - cause: label drainplan.dev/reboot-required
        name: ordered
        since: "2027-01-09T02:31:02Z"
        state: InProgress
      oldestSince: "2027-01-09T02:31:02Z"
      signalled: 0
    nodeCounts:
      blocked: 0
      done: 0
      draining: 0
      failed: 0
      maintenance: 1
      pending: 0
      skipped: 0
      total: 1
    nodes:
    - bootID: first-boot
      deadline: "2027-01-09T03:31:07Z"
      drainedAt: "2027-01-09T02:31:07Z"
      kubeletVersion: kwok-0.8.0
      maintenance:
        capacity:
          cpus: 32
          memory: 274877906944
        conditions: []
        ordered: Reboot
        state: Requested
        taints: []
      message: waits for a reboot
      name: ordered
      phase: Maintenance
      podsEvicted: 0
      podsLeft: 0
      stage: AwaitingReboot
      startedAt: "2027-01-09T02:31:01Z"
      uid: bb6abebb-dbf3-4273-aa98-7aeac785dd59
      update:
        after: kwok-0.8.0
        before: kwok-0.8.0
    observedGeneration: 1
    phase: Running
    podCounts:
      evicted: 0
      terminating: 0
      waiting: 0
    problems:
      items:
      - nodes:
        - ordered
        reason: AwaitingReboot
        severity: Info
        text: 'node ordered: waits for a reboot; its deadline is 2027-01-09T03:31:07Z'
        times:
        - 50
      omitted: 0
    progress: 0/1
    run: 1
    startedAt: "2027-01-09T02:31:01Z"
- apiVersion: drainplan.dev/v1alpha1
  kind: DrainPlan
  metadata:
    creationTimestamp: "2027-01-09T02:31:01Z"
    finalizers:
    - drainplan.dev/nodes
    generation: 2
    labels:
      applied: first
    managedFields:
    - apiVersion: drainplan.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:labels:
            f:applied: {}
        f:spec:
          f:afterDrain:
            f:then: {}
          f:nodes:
            f:names:
              v:"paused": {}
          f:pods:
            f:rules: {}
            f:unmanaged: {}
          f:timeouts:
            f:node: {}
      manager: kubectl
      operation: Apply
      time: "2027-01-09T02:31:01Z"
    - apiVersion: drainplan.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:blockedOn: {}
          f:columns:
            f:phase: {}
          f:conditions:
            k:{"type":"DrainBlocked"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"NodesHealthy"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"Ready"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
          f:nodeCounts:
            f:blocked: {}
            f:done: {}
            f:draining: {}
            f:failed: {}
            f:maintenance: {}
            f:pending: {}
            f:skipped: {}
            f:total: {}
          f:nodes: {}
          f:observedGeneration: {}
          f:phase: {}
          f:podCounts:
            f:evicted: {}
            f:terminating: {}
            f:waiting: {}
          f:problems:
            f:items: {}
            f:omitted: {}
          f:progress: {}
          f:reported: {}
          f:startedAt: {}
          f:suspendedAt: {}
      manager: drainplan
      operation: Apply
      subresource: status
      time: "2027-01-09T02:34:04Z"
    - apiVersion: drainplan.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:finalizers:
            .: {}
            v:"drainplan.dev/nodes": {}
      manager: drainplan
      operation: Update
      time: "2027-01-09T02:31:05Z"
    - apiVersion: drainplan.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          f:suspend: {}
      manager: drainplan-command
      operation: Update
      time: "2027-01-09T02:32:58Z"
    name: paused
    resourceVersion: "3968"
    uid: 7a023196-07fa-47a7-a75d-d5b3aa92fc5b
  spec:
    afterDrain:
      then: Uncordon
    nodes:
      names:
      - paused
    pods:
      rules:
      - action: AwaitCompletion
      unmanaged: Evict
    suspend: true
    timeouts:
      node: 1h
  status:
    blockedOn: AwaitingCompletion
    columns:
      phase: Suspended
    conditions:
    - lastTransitionTime: "2027-01-09T02:31:01Z"
      message: '0 of 1 node done, 1 draining; 1 pod blocks paused (AwaitingCompletion):
        pod default/paused: The plan does not evict this pod, but waits until it finishes
        (spec.pods.rules, or the label cluster.x-k8s.io/drain). Nothing to change:
        wait until the pod has finished; to evict it now, change the rule or the label;
        the plan is suspended (spec.suspend), so it evicts no pod and requests no
        maintenance. To go on: kubectl drainplan resume paused'
      observedGeneration: 2
      reason: Suspended
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-09T02:31:01Z"
      message: '1 pod: default/paused (AwaitingCompletion): The plan does not evict
        this pod, but waits until it finishes (spec.pods.rules, or the label cluster.x-k8s.io/drain).
        Nothing to change: wait until the pod has finished; to evict it now, change
        the rule or the label'
      observedGeneration: 2
      reason: PodsHeld
      status: "True"
      type: DrainBlocked
    - lastTransitionTime: "2027-01-09T02:31:01Z"
      message: 4 of 59 nodes are unhealthy (lost not Ready, mixed-2 not Ready, silent
        Ready Unknown and 1 more), and pace.maxUnhealthyNodes allows 6
      observedGeneration: 2
      reason: FewUnhealthy
      status: "True"
      type: NodesHealthy
    nodeCounts:
      blocked: 0
      done: 0
      draining: 1
      failed: 0
      maintenance: 0
      pending: 0
      skipped: 0
      total: 1
    nodes:
    - deadline: "2027-01-09T03:31:01Z"
      maintenance:
        paused: true
      message: 1 pod left, 1 waiting; first default/paused (AwaitingCompletion)
      name: paused
      phase: Draining
      podsEvicted: 0
      podsLeft: 1
      stage: Evicting
      startedAt: "2027-01-09T02:31:01Z"
      uid: 38b9f87e-43dd-4524-a2be-1932bfdd4115
      waiting:
      - message: 'The plan does not evict this pod, but waits until it finishes (spec.pods.rules,
          or the label cluster.x-k8s.io/drain). Nothing to change: wait until the
          pod has finished; to evict it now, change the rule or the label'
        namespace: default
        outlook: MayClear
        pod: paused
        reason: AwaitingCompletion
        remedy: 'Nothing to change: wait until the pod has finished; to evict it now,
          change the rule or the label'
        remedyKind: Wait
        since: "2027-01-09T02:31:01Z"
    observedGeneration: 2
    phase: Suspended
    podCounts:
      evicted: 0
      terminating: 0
      waiting: 1
    problems:
      items:
      - nodes:
        - paused
        reason: AwaitingCompletion
        remedies:
        - kind: Wait
          offersPlanEdit: true
          text: 'nothing to change: wait until the pod has finished; to evict it now,
            change the rule or the label'
        severity: Error
        summary: 1 pod blocks paused (AwaitingCompletion)
        text: 'pod default/paused: The plan does not evict this pod, but waits until
          it finishes (spec.pods.rules, or the label cluster.x-k8s.io/drain).'
      - reason: Suspended
        remedies:
        - command:
          - kubectl
          - drainplan
          - resume
          - paused
          kind: Other
          text: to go on
        severity: Warning
        text: the plan is suspended (spec.suspend), so it evicts no pod and requests
          no maintenance
      omitted: 0
    progress: 0/1
    reported:
    - at: "2027-01-09T02:31:01Z"
      cause: AwaitingCompletion
    startedAt: "2027-01-09T02:31:01Z"
    suspendedAt: "2027-01-09T02:32:58Z"
- apiVersion: drainplan.dev/v1alpha1
  kind: DrainPlan
  metadata:
    creationTimestamp: "2027-01-09T02:31:01Z"
    generation: 1
    labels:
      applied: first
    managedFields:
    - apiVersion: drainplan.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:labels:
            f:applied: {}
        f:spec:
          f:afterDrain:
            f:waitFor: {}
          f:nodes:
            f:names:
              v:"power-cut": {}
            f:when: {}
          f:pace:
            f:maxUnhealthyNodes: {}
          f:repeat: {}
          f:timeouts:
            f:maintenance: {}
      manager: kubectl
      operation: Apply
      time: "2027-01-09T02:31:01Z"
    - apiVersion: drainplan.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:blockedOn: {}
          f:columns:
            f:nextNode: {}
            f:phase: {}
          f:conditions:
            k:{"type":"DrainBlocked"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"Ready"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"Stalled"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
          f:lastRun:
            f:finishedAt: {}
            f:message: {}
            f:nodeCounts:
              f:blocked: {}
              f:done: {}
              f:draining: {}
              f:failed: {}
              f:maintenance: {}
              f:pending: {}
              f:skipped: {}
              f:total: {}
            f:phase: {}
            f:podsEvicted: {}
            f:run: {}
            f:startedAt: {}
          f:lastSuccess: {}
          f:maintained: {}
          f:needs:
            f:keptOut: {}
            f:needed: {}
            f:nodes: {}
            f:recordedRun: {}
            f:signalled: {}
          f:nodeCounts:
            f:blocked: {}
            f:done: {}
            f:draining: {}
            f:failed: {}
            f:maintenance: {}
            f:pending: {}
            f:skipped: {}
            f:total: {}
          f:nodes: {}
          f:observedGeneration: {}
          f:phase: {}
          f:podCounts:
            f:evicted: {}
            f:terminating: {}
            f:waiting: {}
          f:problems:
            f:items: {}
            f:omitted: {}
          f:progress: {}
          f:reported: {}
          f:run: {}
          f:startedAt: {}
          f:stoppedBy: {}
          f:worseNodes: {}
      manager: drainplan
      operation: Apply
      subresource: status
      time: "2027-01-09T02:34:04Z"
    name: power-cut
    resourceVersion: "3976"
    uid: d2ab7da1-53b2-4b92-8871-6c483210aa80
  spec:
    afterDrain:
      waitFor: Reboot
    nodes:
      names:
      - power-cut
      when:
      - label: example.com/patched
    pace:
      maxUnhealthyNodes: 100%
    repeat: WhenNeeded
    timeouts:
      maintenance: 15s
  status:
    blockedOn: node power-cut
    columns:
      nextNode: NodeFailed
      phase: Stalled
    conditions:
    - lastTransitionTime: "2027-01-09T02:34:02Z"
      message: 'power-cut is healthy again: if it stays healthy, its failure ends
        at 2027-01-09T02:44:04Z. The other nodes wait until it has been in service
        for ten more minutes'
      observedGeneration: 1
      reason: NodeNotBack
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-09T02:34:02Z"
      message: 'power-cut is healthy again: if it stays healthy, its failure ends
        at 2027-01-09T02:44:04Z. The other nodes wait until it has been in service
        for ten more minutes'
      observedGeneration: 1
      reason: NodeNotBack
      status: "True"
      type: Stalled
    - lastTransitionTime: "2027-01-09T02:31:02Z"
      message: no pod waits
      observedGeneration: 1
      reason: NothingWaits
      status: "False"
      type: DrainBlocked
    lastRun:
      finishedAt: "2027-01-09T02:31:10Z"
      message: 1 of 1 node done
      nodeCounts:
        blocked: 0
        done: 1
        draining: 0
        failed: 0
        maintenance: 0
        pending: 0
        skipped: 0
        total: 1
      phase: Completed
      podsEvicted: 0
      run: 1
      startedAt: "2027-01-09T02:31:02Z"
    lastSuccess: "2027-01-09T02:31:07Z"
    maintained:
    - at: "2027-01-09T02:31:07Z"
      name: power-cut
    needs:
      keptOut: 1
      needed: 0
      nodes:
      - name: power-cut
        since: "2027-01-09T02:34:01Z"
        state: KeptOut
      recordedRun: 1
      signalled: 0
    nodeCounts:
      blocked: 0
      done: 1
      draining: 0
      failed: 0
      maintenance: 0
      pending: 0
      skipped: 0
      total: 1
    nodes:
    - bootID: first-boot
      deadline: "2027-01-09T02:46:02Z"
      drainedAt: "2027-01-09T02:31:07Z"
      finishedAt: "2027-01-09T02:31:10Z"
      kubeletVersion: kwok-0.8.0
      maintenance:
        capacity:
          cpus: 32
          memory: 274877906944
        lastBootID: 43277f54-ccc3-4680-8a04-5f600d417434
        ordered: Reboot
        readySince: "2027-01-09T02:31:11Z"
      message: rebooted, and the node is Ready
      name: power-cut
      phase: Done
      podsEvicted: 0
      podsLeft: 0
      startedAt: "2027-01-09T02:31:02Z"
      uid: 051a1598-c512-43fb-93b7-197e4ef55d9e
      update:
        after: kwok-0.8.0
        before: kwok-0.8.0
    observedGeneration: 1
    phase: Scheduled
    podCounts:
      evicted: 0
      terminating: 0
      waiting: 0
    problems:
      items:
      - nodes:
        - power-cut
        reason: NodeNotBack
        severity: Error
        since: "2027-01-09T02:34:01Z"
        summary: power-cut is healthy again
        text: if it stays healthy, its failure ends at 2027-01-09T02:44:04Z. The other
          nodes wait until it has been in service for ten more minutes
        times:
        - 41
      omitted: 0
    progress: 1/1
    reported:
    - at: "2027-01-09T02:34:02Z"
      cause: NodeNotBack
    run: 1
    startedAt: "2027-01-09T02:31:02Z"
    stoppedBy:
    - cause: the node is not Ready (condition Ready is Unknown)
      endsBy: Recovery
      failedAt: "2027-01-09T02:34:01Z"
      name: power-cut
      outlook: The failure ends by itself when the node has been healthy for ten minutes.
      plan: power-cut
      recoversAt: "2027-01-09T02:44:04Z"
    worseNodes:
    - name: power-cut
      orderedAt: "2027-01-09T02:31:07Z"
      uid: 051a1598-c512-43fb-93b7-197e4ef55d9e
- apiVersion: drainplan.dev/v1alpha1
  kind: DrainPlan
  metadata:
    creationTimestamp: "2027-01-09T02:31:01Z"
    generation: 1
    labels:
      applied: first
    managedFields:
    - apiVersion: drainplan.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:labels:
            f:applied: {}
        f:spec:
          f:afterDrain:
            f:then: {}
          f:nodes:
            f:names:
              v:"preflight": {}
          f:preflightOnly: {}
      manager: kubectl
      operation: Apply
      time: "2027-01-09T02:31:01Z"
    - apiVersion: drainplan.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:columns:
            f:nextNode: {}
            f:phase: {}
          f:conditions:
            k:{"type":"DrainBlocked"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"PreflightPassed"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"Ready"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
          f:nodeCounts:
            f:blocked: {}
            f:done: {}
            f:draining: {}
            f:failed: {}
            f:maintenance: {}
            f:pending: {}
            f:skipped: {}
            f:total: {}
          f:observedGeneration: {}
          f:phase: {}
          f:podCounts:
            f:evicted: {}
            f:terminating: {}
            f:waiting: {}
          f:problems:
            f:items: {}
            f:omitted: {}
          f:progress: {}
          f:waitingFor:
            f:message: {}
            f:reason: {}
      manager: drainplan
      operation: Apply
      subresource: status
      time: "2027-01-09T02:31:02Z"
    name: preflight
    resourceVersion: "1192"
    uid: 57bfd8f0-2451-45c5-9786-3b1668cb58f5
  spec:
    afterDrain:
      then: Uncordon
    nodes:
      names:
      - preflight
    preflightOnly: true
  status:
    columns:
      nextNode: PreflightOnly
      phase: Checked
    conditions:
    - lastTransitionTime: "2027-01-09T02:31:01Z"
      message: 'preflight: 1 of 1 node can be drained, with 0 evictions'
      observedGeneration: 1
      reason: PreflightOnly
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-09T02:31:01Z"
      message: no pod waits
      observedGeneration: 1
      reason: NothingWaits
      status: "False"
      type: DrainBlocked
    - lastTransitionTime: "2027-01-09T02:31:01Z"
      message: 'preflight: 1 of 1 node can be drained, with 0 evictions; a preflight
        cannot know whether admission allows the evictions, evicted pods end, and
        their replacements are created and become Ready; kubectl drainplan forecast
        checks that all of them find room'
      observedGeneration: 1
      reason: NothingBlocks
      status: "True"
      type: PreflightPassed
    nodeCounts:
      blocked: 0
      done: 0
      draining: 0
      failed: 0
      maintenance: 0
      pending: 1
      skipped: 0
      total: 1
    observedGeneration: 1
    phase: Checked
    podCounts:
      evicted: 0
      terminating: 0
      waiting: 0
    problems:
      items:
      - reason: PreflightOnly
        remedies:
        - command:
          - kubectl
          - patch
          - drainplan
          - preflight
          - --type=merge
          - -p
          - '{"spec":{"preflightOnly":null}}'
          kind: EditPlan
          offersPlanEdit: true
          text: to drain the nodes, remove spec.preflightOnly
        severity: Info
        text: the plan only checks its nodes
      omitted: 0
    progress: 0/1
    waitingFor:
      message: the plan only checks its nodes (spec.preflightOnly)
      reason: PreflightOnly
- apiVersion: drainplan.dev/v1alpha1
  kind: DrainPlan
  metadata:
    creationTimestamp: "2027-01-09T02:31:01Z"
    finalizers:
    - drainplan.dev/nodes
    generation: 1
    labels:
      applied: first
    managedFields:
    - apiVersion: drainplan.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:labels:
            f:applied: {}
        f:spec:
          f:afterDrain:
            f:waitFor: {}
          f:nodes:
            f:names:
              v:"reboot": {}
      manager: kubectl
      operation: Apply
      time: "2027-01-09T02:31:01Z"
    - apiVersion: drainplan.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:columns:
            f:phase: {}
          f:conditions:
            k:{"type":"DrainBlocked"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"NodesHealthy"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"Ready"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"Reconciling"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
          f:expectedEnd: {}
          f:nodeCounts:
            f:blocked: {}
            f:done: {}
            f:draining: {}
            f:failed: {}
            f:maintenance: {}
            f:pending: {}
            f:skipped: {}
            f:total: {}
          f:nodes: {}
          f:observedGeneration: {}
          f:phase: {}
          f:podCounts:
            f:evicted: {}
            f:terminating: {}
            f:waiting: {}
          f:problems:
            f:items: {}
            f:omitted: {}
          f:progress: {}
          f:startedAt: {}
      manager: drainplan
      operation: Apply
      subresource: status
      time: "2027-01-09T02:34:04Z"
    - apiVersion: drainplan.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:finalizers:
            .: {}
            v:"drainplan.dev/nodes": {}
      manager: drainplan
      operation: Update
      time: "2027-01-09T02:31:03Z"
    name: reboot
    resourceVersion: "3961"
    uid: 97be4097-d2b0-4780-88b2-717b7b2e5a65
  spec:
    afterDrain:
      waitFor: Reboot
    nodes:
      names:
      - reboot
  status:
    columns:
      phase: Running
    conditions:
    - lastTransitionTime: "2027-01-09T02:31:01Z"
      message: '0 of 1 node done, 1 in maintenance; node reboot: waits for a reboot;
        its deadline is 2027-01-09T03:31:07Z'
      observedGeneration: 1
      reason: AwaitingMaintenance
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-09T02:31:01Z"
      message: 0 of 1 node done, 1 in maintenance
      observedGeneration: 1
      reason: AwaitingMaintenance
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2027-01-09T02:31:01Z"
      message: no pod waits
      observedGeneration: 1
      reason: NothingWaits
      status: "False"
      type: DrainBlocked
    - lastTransitionTime: "2027-01-09T02:31:01Z"
      message: 4 of 59 nodes are unhealthy (lost not Ready, mixed-2 not Ready, silent
        Ready Unknown and 1 more), and pace.maxUnhealthyNodes allows 6
      observedGeneration: 1
      reason: FewUnhealthy
      status: "True"
      type: NodesHealthy
    expectedEnd: "2027-01-09T02:36:07Z"
    nodeCounts:
      blocked: 0
      done: 0
      draining: 0
      failed: 0
      maintenance: 1
      pending: 0
      skipped: 0
      total: 1
    nodes:
    - bootID: first-boot
      deadline: "2027-01-09T03:31:07Z"
      drainedAt: "2027-01-09T02:31:07Z"
      kubeletVersion: kwok-0.8.0
      maintenance:
        capacity:
          cpus: 32
          memory: 274877906944
        conditions: []
        ordered: Reboot
        state: Requested
        taints: []
      message: waits for a reboot
      name: reboot
      phase: Maintenance
      podsEvicted: 0
      podsLeft: 0
      stage: AwaitingReboot
      startedAt: "2027-01-09T02:31:01Z"
      uid: 0bdb08fa-25e9-4ba0-9a56-aaffc6f537fe
      update:
        after: kwok-0.8.0
        before: kwok-0.8.0
    observedGeneration: 1
    phase: Running
    podCounts:
      evicted: 0
      terminating: 0
      waiting: 0
    problems:
      items:
      - nodes:
        - reboot
        reason: AwaitingReboot
        severity: Info
        text: 'node reboot: waits for a reboot; its deadline is 2027-01-09T03:31:07Z'
        times:
        - 49
      omitted: 0
    progress: 0/1
    startedAt: "2027-01-09T02:31:01Z"
- apiVersion: drainplan.dev/v1alpha1
  kind: DrainPlan
  metadata:
    creationTimestamp: "2027-01-09T02:33:34Z"
    finalizers:
    - drainplan.dev/nodes
    generation: 1
    labels:
      applied: afterwards
    managedFields:
    - apiVersion: drainplan.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:labels:
            f:applied: {}
        f:spec:
          f:afterDrain:
            f:waitFor: {}
          f:nodes:
            f:names:
              v:"registered": {}
          f:pods:
            f:unmanaged: {}
      manager: kubectl
      operation: Apply
      time: "2027-01-09T02:33:34Z"
    - apiVersion: drainplan.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:columns:
            f:phase: {}
          f:conditions:
            k:{"type":"DrainBlocked"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"NodesHealthy"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"Ready"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"Reconciling"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
          f:nodeCounts:
            f:blocked: {}
            f:done: {}
            f:draining: {}
            f:failed: {}
            f:maintenance: {}
            f:pending: {}
            f:skipped: {}
            f:total: {}
          f:nodes: {}
          f:observedGeneration: {}
          f:phase: {}
          f:podCounts:
            f:evicted: {}
            f:terminating: {}
            f:waiting: {}
          f:problems:
            f:items: {}
            f:omitted: {}
          f:progress: {}
          f:startedAt: {}
      manager: drainplan
      operation: Apply
      subresource: status
      time: "2027-01-09T02:34:04Z"
    - apiVersion: drainplan.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:finalizers:
            .: {}
            v:"drainplan.dev/nodes": {}
      manager: drainplan
      operation: Update
      time: "2027-01-09T02:33:36Z"
    name: registered
    resourceVersion: "3963"
    uid: 04afda06-ae7b-401b-83ca-357fa0c46c3a
  spec:
    afterDrain:
      waitFor: Reboot
    nodes:
      names:
      - registered
    pods:
      unmanaged: Evict
  status:
    columns:
      phase: Running
    conditions:
    - lastTransitionTime: "2027-01-09T02:33:35Z"
      message: '0 of 1 node done, 1 in maintenance; node registered: waits for a reboot;
        its deadline is 2027-01-09T03:33:39Z'
      observedGeneration: 1
      reason: AwaitingMaintenance
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-09T02:33:35Z"
      message: 0 of 1 node done, 1 in maintenance
      observedGeneration: 1
      reason: AwaitingMaintenance
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2027-01-09T02:33:35Z"
      message: no pod waits
      observedGeneration: 1
      reason: NothingWaits
      status: "False"
      type: DrainBlocked
    - lastTransitionTime: "2027-01-09T02:33:35Z"
      message: 4 of 59 nodes are unhealthy (lost not Ready, mixed-2 not Ready, silent
        Ready Unknown and 1 more), and pace.maxUnhealthyNodes allows 6
      observedGeneration: 1
      reason: FewUnhealthy
      status: "True"
      type: NodesHealthy
    nodeCounts:
      blocked: 0
      done: 0
      draining: 0
      failed: 0
      maintenance: 1
      pending: 0
      skipped: 0
      total: 1
    nodes:
    - bootID: first-boot
      deadline: "2027-01-09T03:33:39Z"
      drainedAt: "2027-01-09T02:33:39Z"
      kubeletVersion: kwok-0.8.0
      maintenance:
        capacity:
          cpus: 32
          memory: 274877906944
        conditions: []
        labels:
          disk:
          - ssd
        ordered: Reboot
        state: Requested
        taints: []
      message: waits for a reboot
      name: registered
      phase: Maintenance
      podsEvicted: 1
      podsLeft: 0
      stage: AwaitingReboot
      startedAt: "2027-01-09T02:33:35Z"
      uid: cbeb2bba-02b7-4a0a-b134-78a0ffcafb6a
      update:
        after: kwok-0.8.0
        before: kwok-0.8.0
    observedGeneration: 1
    phase: Running
    podCounts:
      evicted: 1
      terminating: 0
      waiting: 0
    problems:
      items:
      - nodes:
        - registered
        reason: AwaitingReboot
        severity: Info
        text: 'node registered: waits for a reboot; its deadline is 2027-01-09T03:33:39Z'
        times:
        - 53
      omitted: 0
    progress: 0/1
    startedAt: "2027-01-09T02:33:35Z"
- apiVersion: drainplan.dev/v1alpha1
  kind: DrainPlan
  metadata:
    creationTimestamp: "2027-01-09T02:33:34Z"
    finalizers:
    - drainplan.dev/nodes
    generation: 1
    labels:
      applied: afterwards
    managedFields:
    - apiVersion: drainplan.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:labels:
            f:applied: {}
        f:spec:
          f:afterDrain:
            f:waitFor: {}
          f:nodes:
            f:names:
              v:"relabelled": {}
              v:"relabelled-2": {}
          f:pods:
            f:unmanaged: {}
      manager: kubectl
      operation: Apply
      time: "2027-01-09T02:33:34Z"
    - apiVersion: drainplan.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:columns:
            f:phase: {}
          f:conditions:
            k:{"type":"DrainBlocked"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"NodesHealthy"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"Ready"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"Reconciling"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
          f:lastSuccess: {}
          f:nodeCounts:
            f:blocked: {}
            f:done: {}
            f:draining: {}
            f:failed: {}
            f:maintenance: {}
            f:pending: {}
            f:skipped: {}
            f:total: {}
          f:nodes: {}
          f:observedGeneration: {}
          f:phase: {}
          f:podCounts:
            f:evicted: {}
            f:terminating: {}
            f:waiting: {}
          f:problems:
            f:items: {}
            f:omitted: {}
          f:progress: {}
          f:startedAt: {}
      manager: drainplan
      operation: Apply
      subresource: status
      time: "2027-01-09T02:34:04Z"
    - apiVersion: drainplan.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:finalizers:
            .: {}
            v:"drainplan.dev/nodes": {}
      manager: drainplan
      operation: Update
      time: "2027-01-09T02:33:36Z"
    name: relabelled
    resourceVersion: "3965"
    uid: 63f469d1-0dc2-40af-a3f3-99eaf9948a78
  spec:
    afterDrain:
      waitFor: Reboot
    nodes:
      names:
      - relabelled
      - relabelled-2
    pods:
      unmanaged: Evict
  status:
    columns:
      phase: Running
    conditions:
    - lastTransitionTime: "2027-01-09T02:33:35Z"
      message: '1 of 2 nodes done, 1 in maintenance; node relabelled-2: waits for
        a reboot; its deadline is 2027-01-09T03:33:46Z'
      observedGeneration: 1
      reason: AwaitingMaintenance
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-09T02:33:35Z"
      message: 1 of 2 nodes done, 1 in maintenance
      observedGeneration: 1
      reason: AwaitingMaintenance
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2027-01-09T02:33:35Z"
      message: no pod waits
      observedGeneration: 1
      reason: NothingWaits
      status: "False"
      type: DrainBlocked
    - lastTransitionTime: "2027-01-09T02:33:35Z"
      message: 4 of 59 nodes are unhealthy (lost not Ready, mixed-2 not Ready, silent
        Ready Unknown and 1 more), and pace.maxUnhealthyNodes allows 6
      observedGeneration: 1
      reason: FewUnhealthy
      status: "True"
      type: NodesHealthy
    lastSuccess: "2027-01-09T02:33:37Z"
    nodeCounts:
      blocked: 0
      done: 1
      draining: 0
      failed: 0
      maintenance: 1
      pending: 0
      skipped: 0
      total: 2
    nodes:
    - bootID: first-boot
      deadline: "2027-01-09T03:33:46Z"
      drainedAt: "2027-01-09T02:33:46Z"
      kubeletVersion: kwok-0.8.0
      maintenance:
        capacity:
          cpus: 32
          memory: 274877906944
        conditions: []
        labels:
          disk:
          - ssd
        ordered: Reboot
        state: Requested
        taints: []
      message: waits for a reboot
      name: relabelled-2
      phase: Maintenance
      podsEvicted: 1
      podsLeft: 0
      stage: AwaitingReboot
      startedAt: "2027-01-09T02:33:44Z"
      uid: 75ebef20-69f5-459a-bbf7-13af69a996fe
      update:
        after: kwok-0.8.0
        before: kwok-0.8.0
    - bootID: first-boot
      deadline: "2027-01-09T02:48:35Z"
      drainedAt: "2027-01-09T02:33:37Z"
      finishedAt: "2027-01-09T02:33:44Z"
      kubeletVersion: kwok-0.8.0
      longestWait:
        reason: AwaitingNodePods
        seconds: 1
      maintenance:
        lastBootID: second-boot
        ordered: Reboot
        readySince: "2027-01-09T02:33:44Z"
      message: rebooted, and the node is Ready
      name: relabelled
      phase: Done
      podsEvicted: 1
      podsLeft: 0
      startedAt: "2027-01-09T02:33:35Z"
      uid: 358cd478-97c3-404d-a436-4e1bf83aedb9
      update:
        after: kwok-0.8.0
        before: kwok-0.8.0
        doneAt: "2027-01-09T02:33:43Z"
    observedGeneration: 1
    phase: Running
    podCounts:
      evicted: 2
      terminating: 0
      waiting: 0
    problems:
      items:
      - nodes:
        - relabelled-2
        reason: AwaitingReboot
        severity: Info
        text: 'node relabelled-2: waits for a reboot; its deadline is 2027-01-09T03:33:46Z'
        times:
        - 55
      omitted: 0
    progress: 1/2
    startedAt: "2027-01-09T02:33:35Z"
- apiVersion: drainplan.dev/v1alpha1
  kind: DrainPlan
  metadata:
    creationTimestamp: "2027-01-09T02:31:01Z"
    finalizers:
    - drainplan.dev/nodes
    generation: 1
    labels:
      applied: first
    managedFields:
    - apiVersion: drainplan.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:labels:
            f:applied: {}
        f:spec:
          f:afterDrain:
            f:waitFor: {}
          f:nodes:
            f:names:
              v:"release": {}
      manager: kubectl
      operation: Apply
      time: "2027-01-09T02:31:01Z"
    - apiVersion: drainplan.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:columns:
            f:phase: {}
          f:conditions:
            k:{"type":"DrainBlocked"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"NodesHealthy"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"Ready"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"Reconciling"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
          f:expectedEnd: {}
          f:nodeCounts:
            f:blocked: {}
            f:done: {}
            f:draining: {}
            f:failed: {}
            f:maintenance: {}
            f:pending: {}
            f:skipped: {}
            f:total: {}
          f:nodes: {}
          f:observedGeneration: {}
          f:phase: {}
          f:podCounts:
            f:evicted: {}
            f:terminating: {}
            f:waiting: {}
          f:problems:
            f:items: {}
            f:omitted: {}
          f:progress: {}
          f:runProblems: {}
          f:startedAt: {}
          f:warnings: {}
      manager: drainplan
      operation: Apply
      subresource: status
      time: "2027-01-09T02:34:04Z"
    - apiVersion: drainplan.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:finalizers:
            .: {}
            v:"drainplan.dev/nodes": {}
      manager: drainplan
      operation: Update
      time: "2027-01-09T02:31:03Z"
    name: release
    resourceVersion: "3953"
    uid: a5b073d2-dd29-4751-aff9-9a70a50833dd
  spec:
    afterDrain:
      waitFor: Release
    nodes:
      names:
      - release
  status:
    columns:
      phase: Running
    conditions:
    - lastTransitionTime: "2027-01-09T02:31:01Z"
      message: '0 of 1 node done, 1 in maintenance; node release: waits for a release;
        its deadline is 2027-01-09T03:31:07Z. When the work on release is done: kubectl
        annotate node release drainplan.dev/release=release --overwrite; somebody
        else has cordoned node release, perhaps for a repair, and the plan maintains
        it: nodes.whenCordoned: Skip leaves such nodes alone'
      observedGeneration: 1
      reason: AwaitingMaintenance
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-09T02:31:01Z"
      message: 0 of 1 node done, 1 in maintenance
      observedGeneration: 1
      reason: AwaitingMaintenance
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2027-01-09T02:31:01Z"
      message: no pod waits
      observedGeneration: 1
      reason: NothingWaits
      status: "False"
      type: DrainBlocked
    - lastTransitionTime: "2027-01-09T02:31:01Z"
      message: 4 of 59 nodes are unhealthy (lost not Ready, mixed-2 not Ready, silent
        Ready Unknown and 1 more), and pace.maxUnhealthyNodes allows 6
      observedGeneration: 1
      reason: FewUnhealthy
      status: "True"
      type: NodesHealthy
    expectedEnd: "2027-01-09T02:36:07Z"
    nodeCounts:
      blocked: 0
      done: 0
      draining: 0
      failed: 0
      maintenance: 1
      pending: 0
      skipped: 0
      total: 1
    nodes:
    - bootID: first-boot
      deadline: "2027-01-09T03:31:07Z"
      drainedAt: "2027-01-09T02:31:07Z"
      kubeletVersion: kwok-0.8.0
      maintenance:
        conditions: []
        inheritedCordon:
          drainplan.dev/was-cordoned: "true"
        ordered: Release
        state: Requested
        taints: []
      message: 'waits for a release. When the work on release is done: kubectl annotate
        node release drainplan.dev/release=release --overwrite'
      messageParts:
        remedies:
        - command:
          - kubectl
          - annotate
          - node
          - release
          - drainplan.dev/release=release
          - --overwrite
          kind: Other
          text: when the work on release is done
        text: waits for a release
      name: release
      phase: Maintenance
      podsEvicted: 0
      podsLeft: 0
      stage: AwaitingRelease
      startedAt: "2027-01-09T02:31:01Z"
      uid: b3ef1546-b1f4-45e2-8683-b5e6f8ea0ebe
      update:
        after: kwok-0.8.0
        before: kwok-0.8.0
    observedGeneration: 1
    phase: Running
    podCounts:
      evicted: 0
      terminating: 0
      waiting: 0
    problems:
      items:
      - nodes:
        - release
        reason: AwaitingRelease
        remedies:
        - command:
          - kubectl
          - annotate
          - node
          - release
          - drainplan.dev/release=release
          - --overwrite
          kind: Other
          text: when the work on release is done
        severity: Warning
        text: 'node release: waits for a release; its deadline is 2027-01-09T03:31:07Z'
        times:
        - 51
      - nodes:
        - release
        reason: CordonedByOther
        severity: Warning
        text: 'somebody else has cordoned node release, perhaps for a repair, and
          the plan maintains it: nodes.whenCordoned: Skip leaves such nodes alone'
      omitted: 0
    progress: 0/1
    runProblems:
    - nodes:
      - release
      reason: CordonedByOther
      severity: Warning
      text: 'somebody else has cordoned node release, perhaps for a repair, and the
        plan maintains it: nodes.whenCordoned: Skip leaves such nodes alone'
    startedAt: "2027-01-09T02:31:01Z"
    warnings:
    - message: 'somebody else has cordoned node release, perhaps for a repair, and
        the plan maintains it: nodes.whenCordoned: Skip leaves such nodes alone'
      reason: CordonedByOther
- apiVersion: drainplan.dev/v1alpha1
  kind: DrainPlan
  metadata:
    creationTimestamp: "2027-01-09T02:33:34Z"
    finalizers:
    - drainplan.dev/nodes
    generation: 1
    labels:
      applied: afterwards
    managedFields:
    - apiVersion: drainplan.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:labels:
            f:applied: {}
        f:spec:
          f:afterDrain:
            f:waitFor: {}
          f:nodes:
            f:selector:
              f:matchLabels:
                f:karpenter.sh/nodepool: {}
            f:when: {}
          f:pace:
            f:maxConcurrentNodes: {}
          f:repeat: {}
          f:timeouts:
            f:node: {}
      manager: kubectl
      operation: Apply
      time: "2027-01-09T02:33:34Z"
    - apiVersion: drainplan.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:columns:
            f:nextNode: {}
            f:phase: {}
          f:conditions:
            k:{"type":"DrainBlocked"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"NodesHealthy"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"Ready"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"Reconciling"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
          f:needs:
            f:keptOut: {}
            f:needed: {}
            f:nodes: {}
            f:oldestSince: {}
            f:signalled: {}
          f:newNodes:
            f:broken:
              f:createdAt: {}
              f:name: {}
            f:daemonSets: {}
            f:pools: {}
            f:since: {}
            f:unhealthySince:
              f:replaced-new: {}
          f:nodeCounts:
            f:blocked: {}
            f:done: {}
            f:draining: {}
            f:failed: {}
            f:maintenance: {}
            f:pending: {}
            f:skipped: {}
            f:total: {}
          f:nodes: {}
          f:observedGeneration: {}
          f:phase: {}
          f:podCounts:
            f:evicted: {}
            f:terminating: {}
            f:waiting: {}
          f:problems:
            f:items: {}
            f:omitted: {}
          f:progress: {}
          f:run: {}
          f:startedAt: {}
          f:waitingFor:
            f:message: {}
            f:reason: {}
      manager: drainplan
      operation: Apply
      subresource: status
      time: "2027-01-09T02:34:04Z"
    - apiVersion: drainplan.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:finalizers:
            .: {}
            v:"drainplan.dev/nodes": {}
      manager: drainplan
      operation: Update
      time: "2027-01-09T02:33:35Z"
    name: replaced
    resourceVersion: "3958"
    uid: 303b5d60-2b08-4afe-bb63-9c0c4576713c
  spec:
    afterDrain:
      waitFor: Replacement
    nodes:
      selector:
        matchLabels:
          karpenter.sh/nodepool: default
      when:
      - label: drainplan.dev/replacement-required
    pace:
      maxConcurrentNodes: 2
    repeat: WhenNeeded
    timeouts:
      node: 1h
  status:
    columns:
      nextNode: AwaitingNewNode
      phase: Running
    conditions:
    - lastTransitionTime: "2027-01-09T02:33:36Z"
      message: '1 of 4 nodes done, 2 draining; node replaced-2 (like replaced-3):
        Karpenter is replacing the node; why no other node starts: waits for the new
        node replaced-new: pod shop/agent-5rgk5 is not Ready (CrashLoopBackOff, 3
        restarts). Read its log: kubectl logs pod/agent-5rgk5 -n shop --all-containers'
      observedGeneration: 1
      reason: Draining
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-09T02:33:36Z"
      message: 1 of 4 nodes done, 2 draining
      observedGeneration: 1
      reason: Draining
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2027-01-09T02:33:36Z"
      message: no pod waits
      observedGeneration: 1
      reason: NothingWaits
      status: "False"
      type: DrainBlocked
    - lastTransitionTime: "2027-01-09T02:33:36Z"
      message: 4 of 59 nodes are unhealthy (lost not Ready, mixed-2 not Ready, silent
        Ready Unknown and 1 more), and pace.maxUnhealthyNodes allows 6
      observedGeneration: 1
      reason: FewUnhealthy
      status: "True"
      type: NodesHealthy
    needs:
      keptOut: 0
      needed: 3
      nodes:
      - cause: label drainplan.dev/replacement-required
        name: replaced-2
        since: "2027-01-09T02:33:30Z"
        state: InProgress
      - cause: label drainplan.dev/replacement-required
        name: replaced-3
        since: "2027-01-09T02:33:30Z"
        state: InProgress
      - cause: label drainplan.dev/replacement-required
        name: replaced-4
        since: "2027-01-09T02:33:32Z"
        state: Due
      oldestSince: "2027-01-09T02:33:30Z"
      signalled: 0
    newNodes:
      broken:
        createdAt: "2027-01-09T02:33:58Z"
        name: replaced-new
      daemonSets:
      - shop/daemonset/agent
      pools:
      - default
      since: "2027-01-09T02:33:29Z"
      unhealthySince:
        replaced-new: "2027-01-09T02:33:58Z"
    nodeCounts:
      blocked: 0
      done: 1
      draining: 2
      failed: 0
      maintenance: 0
      pending: 1
      skipped: 0
      total: 4
    nodes:
    - maintenance:
        state: Leaving
      message: Karpenter is replacing the node
      name: replaced-2
      phase: Draining
      podsEvicted: 0
      podsLeft: 0
      reason: AwaitingKarpenter
      reasonSince: "2027-01-09T02:33:37Z"
      stage: Replacing
      startedAt: "2027-01-09T02:33:36Z"
      uid: eac331b2-b232-4654-8c10-c18f5dab42d5
    - deadline: "2027-01-09T03:33:56Z"
      maintenance:
        state: Offered
      message: waits for Karpenter to begin
      name: replaced-3
      phase: Draining
      podsEvicted: 0
      podsLeft: 0
      reason: AwaitingKarpenter
      reasonSince: "2027-01-09T02:33:57Z"
      stage: AwaitingKarpenter
      startedAt: "2027-01-09T02:33:56Z"
      uid: b7d4136e-7dc6-4618-9feb-2f0ca6745a25
    - deadline: "2027-01-09T03:33:36Z"
      drainedAt: "2027-01-09T02:33:56Z"
      finishedAt: "2027-01-09T02:33:56Z"
      longestWait:
        reason: AwaitingKarpenter
        seconds: 19
      message: Karpenter has deleted the node
      name: replaced
      phase: Done
      podsEvicted: 0
      podsLeft: 0
      startedAt: "2027-01-09T02:33:36Z"
      uid: 5dfc1928-8bb9-43e2-bc9b-9b32bb826dec
    observedGeneration: 1
    phase: Running
    podCounts:
      evicted: 0
      terminating: 0
      waiting: 0
    problems:
      items:
      - nodes:
        - replaced-2
        - replaced-3
        reason: AwaitingKarpenter
        severity: Info
        text: 'node replaced-2 (like replaced-3): Karpenter is replacing the node'
      - reason: AwaitingNewNode
        remedies:
        - command:
          - kubectl
          - logs
          - pod/agent-5rgk5
          - -n
          - shop
          - --all-containers
          kind: Other
          text: read its log
        severity: Info
        text: 'why no other node starts: waits for the new node replaced-new: pod
          shop/agent-5rgk5 is not Ready (CrashLoopBackOff, 3 restarts)'
      omitted: 0
    progress: 1/4
    run: 1
    startedAt: "2027-01-09T02:33:36Z"
    waitingFor:
      message: 'waits for the new node replaced-new: pod shop/agent-5rgk5 is not Ready
        (CrashLoopBackOff, 3 restarts). Read its log: kubectl logs pod/agent-5rgk5
        -n shop --all-containers'
      reason: AwaitingNewNode
- apiVersion: drainplan.dev/v1alpha1
  kind: DrainPlan
  metadata:
    creationTimestamp: "2027-01-09T02:33:00Z"
    finalizers:
    - drainplan.dev/nodes
    generation: 1
    labels:
      applied: later
    managedFields:
    - apiVersion: drainplan.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:labels:
            f:applied: {}
        f:spec:
          f:afterDrain:
            f:waitFor: {}
          f:nodes:
            f:names:
              v:"resized": {}
              v:"resized-2": {}
      manager: kubectl
      operation: Apply
      time: "2027-01-09T02:33:00Z"
    - apiVersion: drainplan.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:columns:
            f:phase: {}
          f:conditions:
            k:{"type":"DrainBlocked"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"NodesHealthy"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"Ready"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"Reconciling"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
          f:lastSuccess: {}
          f:nodeCounts:
            f:blocked: {}
            f:done: {}
            f:draining: {}
            f:failed: {}
            f:maintenance: {}
            f:pending: {}
            f:skipped: {}
            f:total: {}
          f:nodes: {}
          f:observedGeneration: {}
          f:phase: {}
          f:podCounts:
            f:evicted: {}
            f:terminating: {}
            f:waiting: {}
          f:problems:
            f:items: {}
            f:omitted: {}
          f:progress: {}
          f:startedAt: {}
      manager: drainplan
      operation: Apply
      subresource: status
      time: "2027-01-09T02:34:04Z"
    - apiVersion: drainplan.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:finalizers:
            .: {}
            v:"drainplan.dev/nodes": {}
      manager: drainplan
      operation: Update
      time: "2027-01-09T02:33:01Z"
    name: resized
    resourceVersion: "3957"
    uid: f02d46a1-898a-4afc-b071-5c743c18da87
  spec:
    afterDrain:
      waitFor: Reboot
    nodes:
      names:
      - resized
      - resized-2
  status:
    columns:
      phase: Running
    conditions:
    - lastTransitionTime: "2027-01-09T02:33:00Z"
      message: '1 of 2 nodes done, 1 in maintenance; node resized-2: waits for a reboot;
        its deadline is 2027-01-09T03:33:12Z'
      observedGeneration: 1
      reason: AwaitingMaintenance
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-09T02:33:00Z"
      message: 1 of 2 nodes done, 1 in maintenance
      observedGeneration: 1
      reason: AwaitingMaintenance
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2027-01-09T02:33:00Z"
      message: no pod waits
      observedGeneration: 1
      reason: NothingWaits
      status: "False"
      type: DrainBlocked
    - lastTransitionTime: "2027-01-09T02:33:00Z"
      message: 4 of 59 nodes are unhealthy (lost not Ready, mixed-2 not Ready, silent
        Ready Unknown and 1 more), and pace.maxUnhealthyNodes allows 6
      observedGeneration: 1
      reason: FewUnhealthy
      status: "True"
      type: NodesHealthy
    lastSuccess: "2027-01-09T02:33:03Z"
    nodeCounts:
      blocked: 0
      done: 1
      draining: 0
      failed: 0
      maintenance: 1
      pending: 0
      skipped: 0
      total: 2
    nodes:
    - bootID: first-boot
      deadline: "2027-01-09T03:33:12Z"
      drainedAt: "2027-01-09T02:33:12Z"
      kubeletVersion: kwok-0.8.0
      maintenance:
        capacity:
          cpus: 32
          memory: 274877906944
        conditions: []
        ordered: Reboot
        state: Requested
        taints: []
      message: waits for a reboot
      name: resized-2
      phase: Maintenance
      podsEvicted: 0
      podsLeft: 0
      stage: AwaitingReboot
      startedAt: "2027-01-09T02:33:09Z"
      uid: 9ad5e9aa-2649-4378-9544-5aa952b87971
      update:
        after: kwok-0.8.0
        before: kwok-0.8.0
    - bootID: first-boot
      deadline: "2027-01-09T02:48:00Z"
      drainedAt: "2027-01-09T02:33:03Z"
      finishedAt: "2027-01-09T02:33:09Z"
      kubeletVersion: kwok-0.8.0
      longestWait:
        reason: AwaitingNodePods
        seconds: 3
      maintenance:
        lastBootID: second-boot
        ordered: Reboot
        readySince: "2027-01-09T02:33:07Z"
      message: rebooted, and the node is Ready
      name: resized
      phase: Done
      podsEvicted: 0
      podsLeft: 0
      startedAt: "2027-01-09T02:33:00Z"
      uid: cbbc77a5-f0a5-4095-81aa-a85466b01c8e
      update:
        after: kwok-0.8.0
        before: kwok-0.8.0
        doneAt: "2027-01-09T02:33:06Z"
    observedGeneration: 1
    phase: Running
    podCounts:
      evicted: 0
      terminating: 0
      waiting: 0
    problems:
      items:
      - nodes:
        - resized-2
        reason: AwaitingReboot
        severity: Info
        text: 'node resized-2: waits for a reboot; its deadline is 2027-01-09T03:33:12Z'
        times:
        - 52
      omitted: 0
    progress: 1/2
    startedAt: "2027-01-09T02:33:00Z"
- apiVersion: drainplan.dev/v1alpha1
  kind: DrainPlan
  metadata:
    creationTimestamp: "2027-01-09T02:31:01Z"
    generation: 1
    labels:
      applied: first
    managedFields:
    - apiVersion: drainplan.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:labels:
            f:applied: {}
        f:spec:
          f:afterDrain:
            f:waitFor: {}
          f:nodes:
            f:names:
              v:"retried": {}
            f:when: {}
          f:pace:
            f:maxUnhealthyNodes: {}
          f:repeat: {}
          f:timeouts:
            f:maintenance: {}
      manager: kubectl
      operation: Apply
      time: "2027-01-09T02:31:01Z"
    - apiVersion: drainplan.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:columns:
            f:phase: {}
          f:conditions:
            k:{"type":"DrainBlocked"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"Ready"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
          f:lastRun:
            f:finishedAt: {}
            f:message: {}
            f:nodeCounts:
              f:blocked: {}
              f:done: {}
              f:draining: {}
              f:failed: {}
              f:maintenance: {}
              f:pending: {}
              f:skipped: {}
              f:total: {}
            f:phase: {}
            f:podsEvicted: {}
            f:run: {}
            f:startedAt: {}
          f:lastSuccess: {}
          f:maintained: {}
          f:needs:
            f:keptOut: {}
            f:needed: {}
            f:recordedRun: {}
            f:signalled: {}
          f:nodeCounts:
            f:blocked: {}
            f:done: {}
            f:draining: {}
            f:failed: {}
            f:maintenance: {}
            f:pending: {}
            f:skipped: {}
            f:total: {}
          f:nodes: {}
          f:observedGeneration: {}
          f:phase: {}
          f:podCounts:
            f:evicted: {}
            f:terminating: {}
            f:waiting: {}
          f:problems:
            f:omitted: {}
          f:progress: {}
          f:run: {}
          f:startedAt: {}
          f:worseNodes: {}
      manager: drainplan
      operation: Apply
      subresource: status
      time: "2027-01-09T02:32:33Z"
    name: retried
    resourceVersion: "2573"
    uid: 86e5ac40-1ca0-493f-bb14-fdc161318582
  spec:
    afterDrain:
      waitFor: Reboot
    nodes:
      names:
      - retried
      when:
      - label: example.com/patched
    pace:
      maxUnhealthyNodes: 100%
    repeat: WhenNeeded
    timeouts:
      maintenance: 15s
  status:
    columns:
      phase: Scheduled
    conditions:
    - lastTransitionTime: "2027-01-09T02:32:33Z"
      message: 'no node needs maintenance; run 1 completed: 1 of 1 node done'
      observedGeneration: 1
      reason: NothingNeeded
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-09T02:31:01Z"
      message: no pod waits
      observedGeneration: 1
      reason: NothingWaits
      status: "False"
      type: DrainBlocked
    lastRun:
      finishedAt: "2027-01-09T02:31:10Z"
      message: 1 of 1 node done
      nodeCounts:
        blocked: 0
        done: 1
        draining: 0
        failed: 0
        maintenance: 0
        pending: 0
        skipped: 0
        total: 1
      phase: Completed
      podsEvicted: 0
      run: 1
      startedAt: "2027-01-09T02:31:01Z"
    lastSuccess: "2027-01-09T02:31:07Z"
    maintained:
    - at: "2027-01-09T02:31:07Z"
      name: retried
    needs:
      keptOut: 0
      needed: 0
      recordedRun: 1
      signalled: 0
    nodeCounts:
      blocked: 0
      done: 1
      draining: 0
      failed: 0
      maintenance: 0
      pending: 0
      skipped: 0
      total: 1
    nodes:
    - bootID: first-boot
      deadline: "2027-01-09T02:46:01Z"
      drainedAt: "2027-01-09T02:31:07Z"
      finishedAt: "2027-01-09T02:31:10Z"
      kubeletVersion: kwok-0.8.0
      maintenance:
        capacity:
          cpus: 32
          memory: 274877906944
        lastBootID: 94b507aa-3249-48ef-9a22-538db7865644
        ordered: Reboot
        readySince: "2027-01-09T02:31:11Z"
      message: rebooted, and the node is Ready
      name: retried
      phase: Done
      podsEvicted: 0
      podsLeft: 0
      startedAt: "2027-01-09T02:31:01Z"
      uid: 0388ddee-799f-4d50-9958-276502c367ba
      update:
        after: kwok-0.8.0
        before: kwok-0.8.0
    observedGeneration: 1
    phase: Scheduled
    podCounts:
      evicted: 0
      terminating: 0
      waiting: 0
    problems:
      omitted: 0
    progress: 1/1
    run: 1
    startedAt: "2027-01-09T02:31:01Z"
    worseNodes:
    - name: retried
      orderedAt: "2027-01-09T02:31:07Z"
      uid: 0388ddee-799f-4d50-9958-276502c367ba
- apiVersion: drainplan.dev/v1alpha1
  kind: DrainPlan
  metadata:
    annotations:
      drainplan.dev/ended: retry/a4f0fae5-e4c5-4335-8753-ff356d1f39fe
    creationTimestamp: "2027-01-09T02:32:32Z"
    generation: 1
    labels:
      applied: retry
    managedFields:
    - apiVersion: drainplan.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:labels:
            f:applied: {}
        f:spec:
          f:afterDrain:
            f:then: {}
          f:nodes:
            f:names:
              v:"retried": {}
          f:pace:
            f:maxUnhealthyNodes: {}
      manager: kubectl
      operation: Apply
      time: "2027-01-09T02:32:32Z"
    - apiVersion: drainplan.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:columns:
            f:phase: {}
          f:conditions:
            k:{"type":"DrainBlocked"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"Ready"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
          f:finishedAt: {}
          f:nodeCounts:
            f:blocked: {}
            f:done: {}
            f:draining: {}
            f:failed: {}
            f:maintenance: {}
            f:pending: {}
            f:skipped: {}
            f:total: {}
          f:nodes: {}
          f:observedGeneration: {}
          f:phase: {}
          f:podCounts:
            f:evicted: {}
            f:terminating: {}
            f:waiting: {}
          f:problems:
            f:items: {}
            f:omitted: {}
          f:progress: {}
          f:runProblems: {}
          f:startedAt: {}
          f:warnings: {}
      manager: drainplan
      operation: Apply
      subresource: status
      time: "2027-01-09T02:32:33Z"
    - apiVersion: drainplan.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            .: {}
            f:drainplan.dev/ended: {}
      manager: drainplan
      operation: Update
      time: "2027-01-09T02:32:33Z"
    name: retry
    resourceVersion: "2571"
    uid: a4f0fae5-e4c5-4335-8753-ff356d1f39fe
  spec:
    afterDrain:
      then: Uncordon
    nodes:
      names:
      - retried
    pace:
      maxUnhealthyNodes: 100%
  status:
    columns:
      phase: Completed
    conditions:
    - lastTransitionTime: "2027-01-09T02:32:33Z"
      message: '1 of 1 node done; before the drain of node retried: plan retried keeps
        the node cordoned after a failed or unfinished maintenance; this plan uncordons
        the node if the plan''s work succeeds and the node is healthy'
      observedGeneration: 1
      reason: Completed
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-09T02:32:32Z"
      message: no pod waits
      observedGeneration: 1
      reason: NothingWaits
      status: "False"
      type: DrainBlocked
    finishedAt: "2027-01-09T02:32:33Z"
    nodeCounts:
      blocked: 0
      done: 1
      draining: 0
      failed: 0
      maintenance: 0
      pending: 0
      skipped: 0
      total: 1
    nodes:
    - deadline: "2027-01-09T02:47:32Z"
      drainedAt: "2027-01-09T02:32:33Z"
      finishedAt: "2027-01-09T02:32:33Z"
      name: retried
      phase: Done
      podsEvicted: 0
      podsLeft: 0
      startedAt: "2027-01-09T02:32:32Z"
      uid: 0388ddee-799f-4d50-9958-276502c367ba
    observedGeneration: 1
    phase: Completed
    podCounts:
      evicted: 0
      terminating: 0
      waiting: 0
    problems:
      items:
      - nodes:
        - retried
        reason: WasLeftCordoned
        severity: Warning
        text: 'before the drain of node retried: plan retried keeps the node cordoned
          after a failed or unfinished maintenance; this plan uncordons the node if
          the plan''s work succeeds and the node is healthy'
      omitted: 0
    progress: 1/1
    runProblems:
    - nodes:
      - retried
      reason: WasLeftCordoned
      severity: Warning
      text: 'before the drain of node retried: plan retried keeps the node cordoned
        after a failed or unfinished maintenance; this plan uncordons the node if
        the plan''s work succeeds and the node is healthy'
    startedAt: "2027-01-09T02:32:32Z"
    warnings:
    - message: 'before the drain of node retried: plan retried keeps the node cordoned
        after a failed or unfinished maintenance; this plan uncordons the node if
        the plan''s work succeeds and the node is healthy'
      reason: WasLeftCordoned
- apiVersion: drainplan.dev/v1alpha1
  kind: DrainPlan
  metadata:
    creationTimestamp: "2027-01-09T02:33:34Z"
    finalizers:
    - drainplan.dev/nodes
    generation: 1
    labels:
      applied: afterwards
    managedFields:
    - apiVersion: drainplan.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:labels:
            f:applied: {}
        f:spec:
          f:afterDrain:
            f:waitFor: {}
          f:nodes:
            f:selector:
              f:matchLabels:
                f:karpenter.sh/nodepool: {}
            f:when: {}
          f:pace:
            f:maxUnhealthyNodes: {}
          f:repeat: {}
          f:timeouts:
            f:node: {}
      manager: kubectl
      operation: Apply
      time: "2027-01-09T02:33:34Z"
    - apiVersion: drainplan.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:columns:
            f:nextNode: {}
            f:phase: {}
          f:conditions:
            k:{"type":"DrainBlocked"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"NodesHealthy"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"Ready"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"Reconciling"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
          f:moved: {}
          f:needs:
            f:keptOut: {}
            f:needed: {}
            f:nodes: {}
            f:oldestSince: {}
            f:signalled: {}
          f:newNodes:
            f:pools: {}
            f:since: {}
          f:nodeCounts:
            f:blocked: {}
            f:done: {}
            f:draining: {}
            f:failed: {}
            f:maintenance: {}
            f:pending: {}
            f:skipped: {}
            f:total: {}
          f:nodes: {}
          f:observedGeneration: {}
          f:phase: {}
          f:podCounts:
            f:evicted: {}
            f:terminating: {}
            f:waiting: {}
          f:problems:
            f:items: {}
            f:omitted: {}
          f:progress: {}
          f:run: {}
          f:startedAt: {}
          f:waitingFor:
            f:message: {}
            f:reason: {}
      manager: drainplan
      operation: Apply
      subresource: status
      time: "2027-01-09T02:34:04Z"
    - apiVersion: drainplan.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:finalizers:
            .: {}
            v:"drainplan.dev/nodes": {}
      manager: drainplan
      operation: Update
      time: "2027-01-09T02:33:35Z"
    name: scratch
    resourceVersion: "3959"
    uid: 3cce27e9-cca9-43ea-9dfc-4c3839471b7f
  spec:
    afterDrain:
      waitFor: Replacement
    nodes:
      selector:
        matchLabels:
          karpenter.sh/nodepool: scratch
      when:
      - label: drainplan.dev/replacement-required
    pace:
      maxUnhealthyNodes: 100%
    repeat: WhenNeeded
    timeouts:
      node: 1h
  status:
    columns:
      nextNode: AwaitingSlot
      phase: Running
    conditions:
    - lastTransitionTime: "2027-01-09T02:33:36Z"
      message: '0 of 2 nodes done, 1 draining; node scratch: waits for Karpenter to
        begin; 2 pods left; its deadline is 2027-01-09T03:33:36Z'
      observedGeneration: 1
      reason: Draining
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-09T02:33:36Z"
      message: 0 of 2 nodes done, 1 draining
      observedGeneration: 1
      reason: Draining
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2027-01-09T02:33:36Z"
      message: no pod waits
      observedGeneration: 1
      reason: NothingWaits
      status: "False"
      type: DrainBlocked
    - lastTransitionTime: "2027-01-09T02:33:36Z"
      message: 4 of 59 nodes are unhealthy (lost not Ready, mixed-2 not Ready, silent
        Ready Unknown and 1 more), and pace.maxUnhealthyNodes allows 59
      observedGeneration: 1
      reason: FewUnhealthy
      status: "True"
      type: NodesHealthy
    moved:
    - apiVersion: apps/v1
      evicted: 0
      kind: Deployment
      name: cache
      namespace: shop
      readyBefore: 2
      uid: 154eaa1b-b11c-48de-b080-b0ccd15674e3
    needs:
      keptOut: 0
      needed: 2
      nodes:
      - cause: label drainplan.dev/replacement-required
        name: scratch
        since: "2027-01-09T02:33:32Z"
        state: InProgress
      - cause: label drainplan.dev/replacement-required
        name: scratch-2
        since: "2027-01-09T02:33:33Z"
        state: Due
      oldestSince: "2027-01-09T02:33:32Z"
      signalled: 0
    newNodes:
      pools:
      - scratch
      since: "2027-01-09T02:33:32Z"
    nodeCounts:
      blocked: 0
      done: 0
      draining: 1
      failed: 0
      maintenance: 0
      pending: 1
      skipped: 0
      total: 2
    nodes:
    - deadline: "2027-01-09T03:33:36Z"
      maintenance:
        state: Offered
      message: waits for Karpenter to begin; 2 pods left
      name: scratch
      phase: Draining
      podsEvicted: 0
      podsLeft: 2
      reason: AwaitingKarpenter
      reasonSince: "2027-01-09T02:33:37Z"
      stage: AwaitingKarpenter
      startedAt: "2027-01-09T02:33:36Z"
      uid: 2986d9eb-9025-4c13-9fcd-216f08839d33
    observedGeneration: 1
    phase: Running
    podCounts:
      evicted: 0
      terminating: 0
      waiting: 0
    problems:
      items:
      - nodes:
        - scratch
        reason: AwaitingKarpenter
        severity: Info
        text: 'node scratch: waits for Karpenter to begin; 2 pods left; its deadline
          is 2027-01-09T03:33:36Z'
        times:
        - 73
      omitted: 0
    progress: 0/2
    run: 1
    startedAt: "2027-01-09T02:33:36Z"
    waitingFor:
      message: not started yet, because 1 node is drained at a time (pace.maxConcurrentNodes)
      reason: AwaitingSlot
- apiVersion: drainplan.dev/v1alpha1
  kind: DrainPlan
  metadata:
    creationTimestamp: "2027-01-09T02:31:01Z"
    generation: 1
    labels:
      applied: first
    managedFields:
    - apiVersion: drainplan.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:labels:
            f:applied: {}
        f:spec:
          f:afterDrain:
            f:waitFor: {}
          f:nodes:
            f:names:
              v:"silent": {}
            f:when: {}
          f:pace:
            f:maxUnhealthyNodes: {}
          f:repeat: {}
          f:timeouts:
            f:maintenance: {}
      manager: kubectl
      operation: Apply
      time: "2027-01-09T02:31:01Z"
    - apiVersion: drainplan.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:columns:
            f:phase: {}
          f:conditions:
            k:{"type":"DrainBlocked"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"Ready"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
          f:lastRun:
            f:finishedAt: {}
            f:message: {}
            f:nodeCounts:
              f:blocked: {}
              f:done: {}
              f:draining: {}
              f:failed: {}
              f:maintenance: {}
              f:pending: {}
              f:skipped: {}
              f:total: {}
            f:phase: {}
            f:podsEvicted: {}
            f:run: {}
            f:startedAt: {}
          f:lastSuccess: {}
          f:maintained: {}
          f:needs:
            f:keptOut: {}
            f:needed: {}
            f:recordedRun: {}
            f:signalled: {}
          f:nodeCounts:
            f:blocked: {}
            f:done: {}
            f:draining: {}
            f:failed: {}
            f:maintenance: {}
            f:pending: {}
            f:skipped: {}
            f:total: {}
          f:nodes: {}
          f:observedGeneration: {}
          f:phase: {}
          f:podCounts:
            f:evicted: {}
            f:terminating: {}
            f:waiting: {}
          f:problems:
            f:items: {}
            f:omitted: {}
          f:progress: {}
          f:run: {}
          f:startedAt: {}
          f:worseNodes: {}
      manager: drainplan
      operation: Apply
      subresource: status
      time: "2027-01-09T02:33:45Z"
    name: silent
    resourceVersion: "3601"
    uid: 8afa4b0f-8a90-4766-95d0-36c1b99e4b8f
  spec:
    afterDrain:
      waitFor: Reboot
    nodes:
      names:
      - silent
      when:
      - label: example.com/patched
    pace:
      maxUnhealthyNodes: 100%
    repeat: WhenNeeded
    timeouts:
      maintenance: 1h
  status:
    columns:
      phase: Scheduled
    conditions:
    - lastTransitionTime: "2027-01-09T02:31:33Z"
      message: 'no node needs maintenance; run 1 completed: 1 of 1 node done'
      observedGeneration: 1
      reason: NothingNeeded
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-09T02:31:01Z"
      message: no pod waits
      observedGeneration: 1
      reason: NothingWaits
      status: "False"
      type: DrainBlocked
    lastRun:
      finishedAt: "2027-01-09T02:31:09Z"
      message: 1 of 1 node done
      nodeCounts:
        blocked: 0
        done: 1
        draining: 0
        failed: 0
        maintenance: 0
        pending: 0
        skipped: 0
        total: 1
      phase: Completed
      podsEvicted: 0
      run: 1
      startedAt: "2027-01-09T02:31:01Z"
    lastSuccess: "2027-01-09T02:31:07Z"
    maintained:
    - at: "2027-01-09T02:31:07Z"
      name: silent
    needs:
      keptOut: 0
      needed: 0
      recordedRun: 1
      signalled: 0
    nodeCounts:
      blocked: 0
      done: 1
      draining: 0
      failed: 0
      maintenance: 0
      pending: 0
      skipped: 0
      total: 1
    nodes:
    - bootID: first-boot
      deadline: "2027-01-09T02:46:01Z"
      drainedAt: "2027-01-09T02:31:07Z"
      finishedAt: "2027-01-09T02:31:09Z"
      kubeletVersion: kwok-0.8.0
      maintenance:
        capacity:
          cpus: 32
          memory: 274877906944
        lastBootID: 313bbd21-305c-45d4-af98-145341b05440
        ordered: Reboot
        readySince: "2027-01-09T02:31:10Z"
      message: rebooted, and the node is Ready
      name: silent
      phase: Done
      podsEvicted: 0
      podsLeft: 0
      startedAt: "2027-01-09T02:31:01Z"
      uid: 86a36e15-4610-4b42-9a25-0a96ad8159a9
      update:
        after: kwok-0.8.0
        before: kwok-0.8.0
    observedGeneration: 1
    phase: Scheduled
    podCounts:
      evicted: 0
      terminating: 0
      waiting: 0
    problems:
      items:
      - nodes:
        - silent
        reason: NodeUnhealthy
        remedies:
        - command:
          - kubectl
          - describe
          - node
          - silent
          kind: Other
          text: look at the node
        severity: Warning
        since: "2027-01-09T02:33:45Z"
        summary: silent is unhealthy after its maintenance
        text: the node is not Ready (condition Ready is Unknown). Unless it recovers,
          the node can fail at 2027-01-09T03:33:45Z
        times:
        - 93
      omitted: 0
    progress: 1/1
    run: 1
    startedAt: "2027-01-09T02:31:01Z"
    worseNodes:
    - name: silent
      orderedAt: "2027-01-09T02:31:07Z"
      uid: 86a36e15-4610-4b42-9a25-0a96ad8159a9
- apiVersion: drainplan.dev/v1alpha1
  kind: DrainPlan
  metadata:
    creationTimestamp: "2027-01-09T02:33:00Z"
    finalizers:
    - drainplan.dev/nodes
    generation: 1
    labels:
      applied: later
    managedFields:
    - apiVersion: drainplan.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:labels:
            f:applied: {}
        f:spec:
          f:afterDrain:
            f:waitFor: {}
          f:nodes:
            f:names:
              v:"smaller": {}
      manager: kubectl
      operation: Apply
      time: "2027-01-09T02:33:00Z"
    - apiVersion: drainplan.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:columns:
            f:phase: {}
          f:conditions:
            k:{"type":"DrainBlocked"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"NodesHealthy"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"Ready"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"Reconciling"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
          f:nodeCounts:
            f:blocked: {}
            f:done: {}
            f:draining: {}
            f:failed: {}
            f:maintenance: {}
            f:pending: {}
            f:skipped: {}
            f:total: {}
          f:nodes: {}
          f:observedGeneration: {}
          f:phase: {}
          f:podCounts:
            f:evicted: {}
            f:terminating: {}
            f:waiting: {}
          f:problems:
            f:items: {}
            f:omitted: {}
          f:progress: {}
          f:startedAt: {}
      manager: drainplan
      operation: Apply
      subresource: status
      time: "2027-01-09T02:34:04Z"
    - apiVersion: drainplan.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:finalizers:
            .: {}
            v:"drainplan.dev/nodes": {}
      manager: drainplan
      operation: Update
      time: "2027-01-09T02:33:01Z"
    name: smaller
    resourceVersion: "3962"
    uid: 980c885d-638e-45e6-8286-b0c462a4fc75
  spec:
    afterDrain:
      waitFor: Reboot
    nodes:
      names:
      - smaller
  status:
    columns:
      phase: Running
    conditions:
    - lastTransitionTime: "2027-01-09T02:33:00Z"
      message: '0 of 1 node done, 1 in maintenance; smaller is unhealthy after its
        maintenance: the machine has 16 of 32 CPUs. Unless it recovers, the node can
        fail at 2027-01-09T03:33:01Z. Look at the node: kubectl describe node smaller.
        If you have resized the machines: kubectl drainplan resume smaller --accept'
      observedGeneration: 1
      reason: AwaitingMaintenance
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-09T02:33:00Z"
      message: 0 of 1 node done, 1 in maintenance
      observedGeneration: 1
      reason: AwaitingMaintenance
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2027-01-09T02:33:00Z"
      message: no pod waits
      observedGeneration: 1
      reason: NothingWaits
      status: "False"
      type: DrainBlocked
    - lastTransitionTime: "2027-01-09T02:33:00Z"
      message: 4 of 59 nodes are unhealthy (lost not Ready, mixed-2 not Ready, silent
        Ready Unknown and 1 more), and pace.maxUnhealthyNodes allows 6
      observedGeneration: 1
      reason: FewUnhealthy
      status: "True"
      type: NodesHealthy
    nodeCounts:
      blocked: 0
      done: 0
      draining: 0
      failed: 0
      maintenance: 1
      pending: 0
      skipped: 0
      total: 1
    nodes:
    - bootID: first-boot
      deadline: "2027-01-09T03:33:01Z"
      drainedAt: "2027-01-09T02:33:01Z"
      kubeletVersion: kwok-0.8.0
      maintenance:
        capacity:
          cpus: 32
          memory: 274877906944
        conditions: []
        lastBootID: second-boot
        ordered: Reboot
        readySince: "2027-01-09T02:33:05Z"
        state: Returning
        taints: []
      message: 'rebooted, and waits to be healthy (afterDrain.awaitNodePods): the
        machine has 16 of 32 CPUs. Look at the node: kubectl describe node smaller.
        If you have resized the machines: kubectl drainplan resume smaller --accept'
      messageParts:
        remedies:
        - command:
          - kubectl
          - describe
          - node
          - smaller
          kind: Other
          text: look at the node
        - command:
          - kubectl
          - drainplan
          - resume
          - smaller
          - --accept
          kind: Other
          text: if you have resized the machines
        text: 'rebooted, and waits to be healthy (afterDrain.awaitNodePods): the machine
          has 16 of 32 CPUs'
      name: smaller
      phase: Maintenance
      podsEvicted: 0
      podsLeft: 0
      reason: AwaitingNodePods
      reasonSince: "2027-01-09T02:33:04Z"
      stage: AwaitingNodePods
      startedAt: "2027-01-09T02:33:00Z"
      uid: a6e0c02a-c23d-497c-ad7d-2b2af33305a7
      update:
        after: kwok-0.8.0
        before: kwok-0.8.0
        doneAt: "2027-01-09T02:33:04Z"
    observedGeneration: 1
    phase: Running
    podCounts:
      evicted: 0
      terminating: 0
      waiting: 0
    problems:
      items:
      - nodes:
        - smaller
        reason: NodeUnhealthy
        remedies:
        - command:
          - kubectl
          - describe
          - node
          - smaller
          kind: Other
          text: look at the node
        - command:
          - kubectl
          - drainplan
          - resume
          - smaller
          - --accept
          kind: Other
          text: if you have resized the machines
        severity: Warning
        since: "2027-01-09T02:33:04Z"
        summary: smaller is unhealthy after its maintenance
        text: the machine has 16 of 32 CPUs. Unless it recovers, the node can fail
          at 2027-01-09T03:33:01Z
        times:
        - 72
      omitted: 0
    progress: 0/1
    startedAt: "2027-01-09T02:33:00Z"
- apiVersion: drainplan.dev/v1alpha1
  kind: DrainPlan
  metadata:
    creationTimestamp: "2027-01-09T02:31:01Z"
    generation: 1
    labels:
      applied: first
    managedFields:
    - apiVersion: drainplan.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:labels:
            f:applied: {}
        f:spec:
          f:afterDrain:
            f:waitFor: {}
          f:nodes:
            f:names:
              v:"stalled": {}
            f:when: {}
          f:repeat: {}
          f:timeouts:
            f:maintenance: {}
      manager: kubectl
      operation: Apply
      time: "2027-01-09T02:31:01Z"
    - apiVersion: drainplan.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:blockedOn: {}
          f:columns:
            f:nextNode: {}
            f:phase: {}
          f:conditions:
            k:{"type":"DrainBlocked"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"Ready"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"Stalled"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
          f:lastRun:
            f:finishedAt: {}
            f:message: {}
            f:nodeCounts:
              f:blocked: {}
              f:done: {}
              f:draining: {}
              f:failed: {}
              f:maintenance: {}
              f:pending: {}
              f:skipped: {}
              f:total: {}
            f:phase: {}
            f:podsEvicted: {}
            f:run: {}
            f:startedAt: {}
          f:maintained: {}
          f:needs:
            f:keptOut: {}
            f:needed: {}
            f:nodes: {}
            f:recordedRun: {}
            f:signalled: {}
          f:nodeCounts:
            f:blocked: {}
            f:done: {}
            f:draining: {}
            f:failed: {}
            f:maintenance: {}
            f:pending: {}
            f:skipped: {}
            f:total: {}
          f:nodes: {}
          f:observedGeneration: {}
          f:phase: {}
          f:podCounts:
            f:evicted: {}
            f:terminating: {}
            f:waiting: {}
          f:problems:
            f:items: {}
            f:omitted: {}
          f:progress: {}
          f:reported: {}
          f:run: {}
          f:startedAt: {}
          f:stoppedBy: {}
          f:warnings: {}
      manager: drainplan
      operation: Apply
      subresource: status
      time: "2027-01-09T02:31:18Z"
    name: stalled
    resourceVersion: "1861"
    uid: 60056043-8ca9-4fe7-88bb-f4dafad13f8d
  spec:
    afterDrain:
      waitFor: Reboot
    nodes:
      names:
      - stalled
      when:
      - label: drainplan.dev/reboot-required
    repeat: WhenNeeded
    timeouts:
      maintenance: 10s
  status:
    blockedOn: node stalled
    columns:
      nextNode: NodeFailed
      phase: Stalled
    conditions:
    - lastTransitionTime: "2027-01-09T02:31:01Z"
      message: 'stalled failed its maintenance: the node is healthy now, and still
        cordoned. It failed at 2027-01-09T02:31:17Z with this cause: the machine had
        not rebooted within timeouts.maintenance. The node has not reported its reboot
        or upgrade. Unless it still comes back with a new kernel or kubelet, no other
        node starts until you act. If the update is bad, roll it back on all nodes.
        When the node is healthy, retry it: kubectl drainplan retry stalled. Or accept
        the node as it is, so that the other nodes get the same update: kubectl drainplan
        resume stalled --accept'
      observedGeneration: 1
      reason: NodeNotBack
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-09T02:31:17Z"
      message: 'stalled failed its maintenance: the node is healthy now, and still
        cordoned. It failed at 2027-01-09T02:31:17Z with this cause: the machine had
        not rebooted within timeouts.maintenance. The node has not reported its reboot
        or upgrade. Unless it still comes back with a new kernel or kubelet, no other
        node starts until you act. If the update is bad, roll it back on all nodes.
        When the node is healthy, retry it: kubectl drainplan retry stalled. Or accept
        the node as it is, so that the other nodes get the same update: kubectl drainplan
        resume stalled --accept'
      observedGeneration: 1
      reason: NodeNotBack
      status: "True"
      type: Stalled
    - lastTransitionTime: "2027-01-09T02:31:01Z"
      message: no pod waits
      observedGeneration: 1
      reason: NothingWaits
      status: "False"
      type: DrainBlocked
    lastRun:
      finishedAt: "2027-01-09T02:31:17Z"
      message: '0 of 1 node done, 1 failed; stalled failed its maintenance (MaintenanceTimedOut):
        maintenance took longer than 10s (timeouts.maintenance): waits for a reboot.
        The node was left cordoned'
      nodeCounts:
        blocked: 0
        done: 0
        draining: 0
        failed: 1
        maintenance: 0
        pending: 0
        skipped: 0
        total: 1
      phase: Failed
      podsEvicted: 0
      run: 1
      startedAt: "2027-01-09T02:31:01Z"
    maintained:
    - at: "2027-01-09T02:31:07Z"
      name: stalled
    needs:
      keptOut: 1
      needed: 0
      nodes:
      - cause: label drainplan.dev/reboot-required
        name: stalled
        since: "2027-01-09T02:31:17Z"
        state: KeptOut
      recordedRun: 1
      signalled: 0
    nodeCounts:
      blocked: 0
      done: 0
      draining: 0
      failed: 1
      maintenance: 0
      pending: 0
      skipped: 0
      total: 1
    nodes:
    - bootID: first-boot
      deadline: "2027-01-09T02:31:17Z"
      drainedAt: "2027-01-09T02:31:07Z"
      finishedAt: "2027-01-09T02:31:17Z"
      kubeletVersion: kwok-0.8.0
      maintenance:
        capacity:
          cpus: 32
          memory: 274877906944
        conditions: []
        leftCordoned: true
        ordered: Reboot
        taints: []
      message: 'maintenance took longer than 10s (timeouts.maintenance): waits for
        a reboot'
      name: stalled
      phase: Failed
      podsEvicted: 0
      podsLeft: 0
      reason: MaintenanceTimedOut
      startedAt: "2027-01-09T02:31:01Z"
      uid: 69fd995f-c831-41d5-8b99-2f7f829ee8f1
      update:
        after: kwok-0.8.0
        before: kwok-0.8.0
    observedGeneration: 1
    phase: Scheduled
    podCounts:
      evicted: 0
      terminating: 0
      waiting: 0
    problems:
      items:
      - nodes:
        - stalled
        reason: NodeNotBack
        remedies:
        - command:
          - kubectl
          - drainplan
          - retry
          - stalled
          kind: Other
          text: if the update is bad, roll it back on all nodes. When the node is
            healthy, retry it
        - command:
          - kubectl
          - drainplan
          - resume
          - stalled
          - --accept
          kind: Other
          text: or accept the node as it is, so that the other nodes get the same
            update
        severity: Error
        since: "2027-01-09T02:31:17Z"
        summary: stalled failed its maintenance
        text: 'the node is healthy now, and still cordoned. It failed at 2027-01-09T02:31:17Z
          with this cause: the machine had not rebooted within timeouts.maintenance.
          The node has not reported its reboot or upgrade. Unless it still comes back
          with a new kernel or kubelet, no other node starts until you act.'
        times:
        - 58
      - foreseen: true
        nodes:
        - stalled
        reason: NoRebootAgent
        remedies:
        - command:
          - kubectl
          - -n
          - drainplan-reboot
          - get
          - pods,events
          kind: Other
          text: 'install or upgrade the reboot component (Helm: components.reboot=true),
            or check its pods'
        severity: Error
        text: 1 of 1 node has no working reboot component (stalled), so nothing would
          ask for a reboot or do one
      omitted: 0
    progress: 0/1
    reported:
    - at: "2027-01-09T02:31:18Z"
      cause: NodeNotBack
    - at: "2027-01-09T02:31:18Z"
      cause: NoRebootAgent
    run: 1
    startedAt: "2027-01-09T02:31:01Z"
    stoppedBy:
    - cause: the machine had not rebooted within timeouts.maintenance
      endsBy: Retry
      failedAt: "2027-01-09T02:31:17Z"
      name: stalled
      outlook: The node has not reported its reboot or upgrade. Unless it still comes
        back with a new kernel or kubelet, no other node starts until you act.
      plan: stalled
    warnings:
    - message: '1 of 1 node has no working reboot component (stalled), so nothing
        would ask for a reboot or do one. Install or upgrade the reboot component
        (Helm: components.reboot=true), or check its pods: kubectl -n drainplan-reboot
        get ''pods,events'''
      reason: NoRebootAgent
- apiVersion: drainplan.dev/v1alpha1
  kind: DrainPlan
  metadata:
    creationTimestamp: "2027-01-09T02:34:10Z"
    finalizers:
    - drainplan.dev/nodes
    generation: 1
    labels:
      applied: last
    managedFields:
    - apiVersion: drainplan.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:labels:
            f:applied: {}
        f:spec:
          f:afterDrain:
            f:then: {}
          f:nodes:
            f:names:
              v:"surge": {}
          f:pods:
            f:surge: {}
      manager: kubectl
      operation: Apply
      time: "2027-01-09T02:34:10Z"
    - apiVersion: drainplan.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:blockedOn: {}
          f:budgets: {}
          f:columns:
            f:phase: {}
          f:conditions:
            k:{"type":"DrainBlocked"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"NodesHealthy"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"Ready"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"Reconciling"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
          f:moved: {}
          f:nodeCounts:
            f:blocked: {}
            f:done: {}
            f:draining: {}
            f:failed: {}
            f:maintenance: {}
            f:pending: {}
            f:skipped: {}
            f:total: {}
          f:nodes: {}
          f:observedGeneration: {}
          f:phase: {}
          f:podCounts:
            f:evicted: {}
            f:terminating: {}
            f:waiting: {}
          f:problems:
            f:items: {}
            f:omitted: {}
          f:progress: {}
          f:reported: {}
          f:startedAt: {}
      manager: drainplan
      operation: Apply
      subresource: status
      time: "2027-01-09T02:34:12Z"
    - apiVersion: drainplan.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:finalizers:
            .: {}
            v:"drainplan.dev/nodes": {}
      manager: drainplan
      operation: Update
      time: "2027-01-09T02:34:11Z"
    name: surge
    resourceVersion: "4111"
    uid: d73abab9-b7f4-4f22-a90e-95b1dbb894af
  spec:
    afterDrain:
      then: Uncordon
    nodes:
      names:
      - surge
    pods:
      surge: WhenBlocked
  status:
    blockedOn: default/single
    budgets:
    - currentHealthy: 1
      desiredHealthy: 1
      disruptionsAllowed: 0
      expectedPods: 2
      name: single
      namespace: default
      waitingPods: 1
    columns:
      phase: Running
    conditions:
    - lastTransitionTime: "2027-01-09T02:34:10Z"
      message: '0 of 1 node done, 1 draining; PDB default/single blocks surge (BudgetNeverAllows):
        pod default/single-7579dbdb95-k7jls: PDB default/single (minAvailable 1 of
        2) can never allow an eviction: it requires 1 healthy pod, and Deployment
        single (1 replica) can have 1 at most. Its replacement cannot start first
        (spec.pods.surge): PDB default/single has 1 broken pod, which one more pod
        does not make up for. In PDB default/single write maxUnavailable: 1 instead
        of minAvailable: 1 (its only pod is then down while it is replaced): kubectl
        drainplan doctor --fix -n default single'
      observedGeneration: 1
      reason: Draining
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-09T02:34:10Z"
      message: 0 of 1 node done, 1 draining
      observedGeneration: 1
      reason: Draining
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2027-01-09T02:34:12Z"
      message: '1 pod: default/single-7579dbdb95-k7jls (BudgetNeverAllows of default/single):
        PDB default/single (minAvailable 1 of 2) can never allow an eviction: it requires
        1 healthy pod, and Deployment single (1 replica) can have 1 at most. Its replacement
        cannot start first (spec.pods.surge): PDB default/single has 1 broken pod,
        which one more pod does not make up for. In PDB default/single write maxUnavailable:
        1 instead of minAvailable: 1 (its only pod is then down while it is replaced)'
      observedGeneration: 1
      reason: PodsHeld
      status: "True"
      type: DrainBlocked
    - lastTransitionTime: "2027-01-09T02:34:10Z"
      message: 4 of 59 nodes are unhealthy (lost not Ready, mixed-2 not Ready, silent
        Ready Unknown and 1 more), and pace.maxUnhealthyNodes allows 6
      observedGeneration: 1
      reason: FewUnhealthy
      status: "True"
      type: NodesHealthy
    moved:
    - apiVersion: apps/v1
      budget: single
      evicted: 0
      kind: Deployment
      name: single
      namespace: default
      readyBefore: 1
      uid: 5cc1e290-b840-4400-8556-b5cff8b7ac64
    nodeCounts:
      blocked: 0
      done: 0
      draining: 1
      failed: 0
      maintenance: 0
      pending: 0
      skipped: 0
      total: 1
    nodes:
    - deadline: "2027-01-09T02:49:11Z"
      longestWait:
        budget: default/single
        reason: AwaitingSurge
        seconds: 1
      message: 1 pod left, 1 waiting; first default/single-7579dbdb95-k7jls (BudgetNeverAllows)
      name: surge
      phase: Draining
      podsEvicted: 0
      podsLeft: 1
      stage: Evicting
      startedAt: "2027-01-09T02:34:11Z"
      uid: 0b32484e-3703-4d8f-b719-0f12df8f7adb
      waiting:
      - budgets:
        - single
        message: 'PDB default/single (minAvailable 1 of 2) can never allow an eviction:
          it requires 1 healthy pod, and Deployment single (1 replica) can have 1
          at most. Its replacement cannot start first (spec.pods.surge): PDB default/single
          has 1 broken pod, which one more pod does not make up for. In PDB default/single
          write maxUnavailable: 1 instead of minAvailable: 1 (its only pod is then
          down while it is replaced)'
        namespace: default
        outlook: NeverClears
        pod: single-7579dbdb95-k7jls
        reason: BudgetNeverAllows
        remedy: 'In PDB default/single write maxUnavailable: 1 instead of minAvailable:
          1 (its only pod is then down while it is replaced)'
        remedyKind: EditBudget
        since: "2027-01-09T02:34:12Z"
    observedGeneration: 1
    phase: Running
    podCounts:
      evicted: 0
      terminating: 0
      waiting: 1
    problems:
      items:
      - nodes:
        - surge
        objects:
        - default/single
        reason: BudgetNeverAllows
        remedies:
        - command:
          - kubectl
          - drainplan
          - doctor
          - --fix
          - -n
          - default
          - single
          kind: EditBudget
          text: 'in PDB default/single write maxUnavailable: 1 instead of minAvailable:
            1 (its only pod is then down while it is replaced)'
        severity: Error
        summary: PDB default/single blocks surge (BudgetNeverAllows)
        text: 'pod default/single-7579dbdb95-k7jls: PDB default/single (minAvailable
          1 of 2) can never allow an eviction: it requires 1 healthy pod, and Deployment
          single (1 replica) can have 1 at most. Its replacement cannot start first
          (spec.pods.surge): PDB default/single has 1 broken pod, which one more pod
          does not make up for.'
      omitted: 0
    progress: 0/1
    reported:
    - at: "2027-01-09T02:34:12Z"
      cause: BudgetNeverAllows of default/single
    startedAt: "2027-01-09T02:34:10Z"
- apiVersion: drainplan.dev/v1alpha1
  kind: DrainPlan
  metadata:
    creationTimestamp: "2027-01-09T02:31:01Z"
    generation: 1
    labels:
      applied: first
    managedFields:
    - apiVersion: drainplan.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:labels:
            f:applied: {}
        f:spec:
          f:afterDrain:
            f:waitFor: {}
          f:nodes:
            f:names:
              v:"undone": {}
            f:when: {}
          f:pace:
            f:maxUnhealthyNodes: {}
          f:repeat: {}
          f:timeouts:
            f:maintenance: {}
      manager: kubectl
      operation: Apply
      time: "2027-01-09T02:31:01Z"
    - apiVersion: drainplan.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:blockedOn: {}
          f:columns:
            f:nextNode: {}
            f:phase: {}
          f:conditions:
            k:{"type":"DrainBlocked"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"Ready"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"Stalled"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
          f:lastRun:
            f:finishedAt: {}
            f:message: {}
            f:nodeCounts:
              f:blocked: {}
              f:done: {}
              f:draining: {}
              f:failed: {}
              f:maintenance: {}
              f:pending: {}
              f:skipped: {}
              f:total: {}
            f:phase: {}
            f:podsEvicted: {}
            f:run: {}
            f:startedAt: {}
          f:lastSuccess: {}
          f:maintained: {}
          f:needs:
            f:keptOut: {}
            f:needed: {}
            f:nodes: {}
            f:recordedRun: {}
            f:signalled: {}
          f:nodeCounts:
            f:blocked: {}
            f:done: {}
            f:draining: {}
            f:failed: {}
            f:maintenance: {}
            f:pending: {}
            f:skipped: {}
            f:total: {}
          f:nodes: {}
          f:observedGeneration: {}
          f:phase: {}
          f:podCounts:
            f:evicted: {}
            f:terminating: {}
            f:waiting: {}
          f:problems:
            f:items: {}
            f:omitted: {}
          f:progress: {}
          f:reported: {}
          f:run: {}
          f:startedAt: {}
          f:stoppedBy: {}
          f:worseNodes: {}
      manager: drainplan
      operation: Apply
      subresource: status
      time: "2027-01-09T02:32:54Z"
    name: undone
    resourceVersion: "2809"
    uid: 5c48541c-2661-41f0-a00f-ad868afa530c
  spec:
    afterDrain:
      waitFor: Reboot
    nodes:
      names:
      - undone
      when:
      - label: example.com/patched
    pace:
      maxUnhealthyNodes: 100%
    repeat: WhenNeeded
    timeouts:
      maintenance: 15s
  status:
    blockedOn: node undone
    columns:
      nextNode: NodeFailed
      phase: Stalled
    conditions:
    - lastTransitionTime: "2027-01-09T02:32:52Z"
      message: 'undone failed its maintenance: the node is healthy now, and still
        cordoned. It failed at 2027-01-09T02:32:52Z with this cause: the node is not
        Ready (condition Ready is False). Somebody may have undone the update on this
        node, so no other node starts until you act. To maintain only this node again
        once it is healthy: kubectl drainplan retry undone. When the other nodes may
        get their update: kubectl drainplan resume undone --accept'
      observedGeneration: 1
      reason: NodeNotBack
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-09T02:32:52Z"
      message: 'undone failed its maintenance: the node is healthy now, and still
        cordoned. It failed at 2027-01-09T02:32:52Z with this cause: the node is not
        Ready (condition Ready is False). Somebody may have undone the update on this
        node, so no other node starts until you act. To maintain only this node again
        once it is healthy: kubectl drainplan retry undone. When the other nodes may
        get their update: kubectl drainplan resume undone --accept'
      observedGeneration: 1
      reason: NodeNotBack
      status: "True"
      type: Stalled
    - lastTransitionTime: "2027-01-09T02:31:01Z"
      message: no pod waits
      observedGeneration: 1
      reason: NothingWaits
      status: "False"
      type: DrainBlocked
    lastRun:
      finishedAt: "2027-01-09T02:31:09Z"
      message: 1 of 1 node done
      nodeCounts:
        blocked: 0
        done: 1
        draining: 0
        failed: 0
        maintenance: 0
        pending: 0
        skipped: 0
        total: 1
      phase: Completed
      podsEvicted: 0
      run: 1
      startedAt: "2027-01-09T02:31:01Z"
    lastSuccess: "2027-01-09T02:31:07Z"
    maintained:
    - at: "2027-01-09T02:31:07Z"
      name: undone
    needs:
      keptOut: 1
      needed: 0
      nodes:
      - name: undone
        since: "2027-01-09T02:32:52Z"
        state: KeptOut
      recordedRun: 1
      signalled: 0
    nodeCounts:
      blocked: 0
      done: 1
      draining: 0
      failed: 0
      maintenance: 0
      pending: 0
      skipped: 0
      total: 1
    nodes:
    - bootID: first-boot
      deadline: "2027-01-09T02:46:01Z"
      drainedAt: "2027-01-09T02:31:07Z"
      finishedAt: "2027-01-09T02:31:09Z"
      kubeletVersion: kwok-0.8.0
      maintenance:
        capacity:
          cpus: 32
          memory: 274877906944
        lastBootID: 44e76862-e643-442e-8055-c8614874551d
        ordered: Reboot
        readySince: "2027-01-09T02:31:10Z"
      message: rebooted, and the node is Ready
      name: undone
      phase: Done
      podsEvicted: 0
      podsLeft: 0
      startedAt: "2027-01-09T02:31:01Z"
      uid: 6610fef1-8fb4-4b50-9565-916c1f6a90b3
      update:
        after: kwok-0.8.0
        before: kwok-0.8.0
    observedGeneration: 1
    phase: Scheduled
    podCounts:
      evicted: 0
      terminating: 0
      waiting: 0
    problems:
      items:
      - nodes:
        - undone
        reason: NodeNotBack
        remedies:
        - command:
          - kubectl
          - drainplan
          - retry
          - undone
          kind: Other
          text: to maintain only this node again once it is healthy
        - command:
          - kubectl
          - drainplan
          - resume
          - undone
          - --accept
          kind: Other
          text: when the other nodes may get their update
        severity: Error
        since: "2027-01-09T02:32:52Z"
        summary: undone failed its maintenance
        text: 'the node is healthy now, and still cordoned. It failed at 2027-01-09T02:32:52Z
          with this cause: the node is not Ready (condition Ready is False). Somebody
          may have undone the update on this node, so no other node starts until you
          act.'
        times:
        - 58
      omitted: 0
    progress: 1/1
    reported:
    - at: "2027-01-09T02:32:52Z"
      cause: NodeNotBack
    - at: "2027-01-09T02:32:54Z"
      cause: WaitsForYou
      node: undone
    run: 1
    startedAt: "2027-01-09T02:31:01Z"
    stoppedBy:
    - cause: the node is not Ready (condition Ready is False)
      endsBy: Retry
      failedAt: "2027-01-09T02:32:52Z"
      name: undone
      outlook: Somebody may have undone the update on this node, so no other node
        starts until you act.
      plan: undone
    worseNodes:
    - name: undone
      orderedAt: "2027-01-09T02:31:07Z"
      uid: 6610fef1-8fb4-4b50-9565-916c1f6a90b3
- apiVersion: drainplan.dev/v1alpha1
  kind: DrainPlan
  metadata:
    creationTimestamp: "2027-01-09T02:33:34Z"
    finalizers:
    - drainplan.dev/nodes
    generation: 1
    labels:
      applied: afterwards
    managedFields:
    - apiVersion: drainplan.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:labels:
            f:applied: {}
        f:spec:
          f:afterDrain:
            f:waitFor: {}
          f:nodes:
            f:names:
              v:"unlabelled": {}
          f:pods:
            f:unmanaged: {}
      manager: kubectl
      operation: Apply
      time: "2027-01-09T02:33:34Z"
    - apiVersion: drainplan.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:columns:
            f:phase: {}
          f:conditions:
            k:{"type":"DrainBlocked"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"NodesHealthy"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"Ready"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"Reconciling"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
          f:nodeCounts:
            f:blocked: {}
            f:done: {}
            f:draining: {}
            f:failed: {}
            f:maintenance: {}
            f:pending: {}
            f:skipped: {}
            f:total: {}
          f:nodes: {}
          f:observedGeneration: {}
          f:phase: {}
          f:podCounts:
            f:evicted: {}
            f:terminating: {}
            f:waiting: {}
          f:problems:
            f:items: {}
            f:omitted: {}
          f:progress: {}
          f:startedAt: {}
      manager: drainplan
      operation: Apply
      subresource: status
      time: "2027-01-09T02:34:04Z"
    - apiVersion: drainplan.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:finalizers:
            .: {}
            v:"drainplan.dev/nodes": {}
      manager: drainplan
      operation: Update
      time: "2027-01-09T02:33:36Z"
    name: unlabelled
    resourceVersion: "3964"
    uid: f98d8fe1-16ec-4eb3-8010-967533fb012a
  spec:
    afterDrain:
      waitFor: Reboot
    nodes:
      names:
      - unlabelled
    pods:
      unmanaged: Evict
  status:
    columns:
      phase: Running
    conditions:
    - lastTransitionTime: "2027-01-09T02:33:34Z"
      message: '0 of 1 node done, 1 in maintenance; node unlabelled: rebooted, and
        waits to be healthy (afterDrain.awaitNodePods): the node lacks the label disk=ssd
        that its evicted pods select; its deadline is 2027-01-09T03:33:39Z. Set it
        again: kubectl label node unlabelled disk=ssd --overwrite. If all nodes may
        come back like this, even if some pods then find no node: kubectl drainplan
        resume unlabelled --accept'
      observedGeneration: 1
      reason: AwaitingMaintenance
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-09T02:33:34Z"
      message: 0 of 1 node done, 1 in maintenance
      observedGeneration: 1
      reason: AwaitingMaintenance
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2027-01-09T02:33:34Z"
      message: no pod waits
      observedGeneration: 1
      reason: NothingWaits
      status: "False"
      type: DrainBlocked
    - lastTransitionTime: "2027-01-09T02:33:34Z"
      message: 4 of 59 nodes are unhealthy (lost not Ready, mixed-2 not Ready, silent
        Ready Unknown and 1 more), and pace.maxUnhealthyNodes allows 6
      observedGeneration: 1
      reason: FewUnhealthy
      status: "True"
      type: NodesHealthy
    nodeCounts:
      blocked: 0
      done: 0
      draining: 0
      failed: 0
      maintenance: 1
      pending: 0
      skipped: 0
      total: 1
    nodes:
    - bootID: first-boot
      deadline: "2027-01-09T03:33:39Z"
      drainedAt: "2027-01-09T02:33:39Z"
      kubeletVersion: kwok-0.8.0
      maintenance:
        capacity:
          cpus: 32
          memory: 274877906944
        conditions: []
        labels:
          disk:
          - ssd
        lastBootID: second-boot
        ordered: Reboot
        readySince: "2027-01-09T02:33:43Z"
        state: Returning
        taints:
        - example.com/dedicated
      message: 'rebooted, and waits to be healthy (afterDrain.awaitNodePods): the
        node lacks the label disk=ssd that its evicted pods select. Set it again:
        kubectl label node unlabelled disk=ssd --overwrite. If all nodes may come
        back like this, even if some pods then find no node: kubectl drainplan resume
        unlabelled --accept'
      messageParts:
        remedies:
        - command:
          - kubectl
          - label
          - node
          - unlabelled
          - disk=ssd
          - --overwrite
          kind: Other
          text: set it again
        - command:
          - kubectl
          - drainplan
          - resume
          - unlabelled
          - --accept
          kind: Other
          text: if all nodes may come back like this, even if some pods then find
            no node
        text: 'rebooted, and waits to be healthy (afterDrain.awaitNodePods): the node
          lacks the label disk=ssd that its evicted pods select'
      name: unlabelled
      phase: Maintenance
      podsEvicted: 1
      podsLeft: 0
      reason: AwaitingNodePods
      reasonSince: "2027-01-09T02:33:42Z"
      stage: AwaitingNodePods
      startedAt: "2027-01-09T02:33:34Z"
      uid: 0c148013-d2ed-4e6c-b658-f4ae776fddf7
      update:
        after: kwok-0.8.0
        before: kwok-0.8.0
        doneAt: "2027-01-09T02:33:42Z"
    observedGeneration: 1
    phase: Running
    podCounts:
      evicted: 1
      terminating: 0
      waiting: 0
    problems:
      items:
      - nodes:
        - unlabelled
        reason: AwaitingNodePods
        remedies:
        - command:
          - kubectl
          - label
          - node
          - unlabelled
          - disk=ssd
          - --overwrite
          kind: Other
          text: set it again
        - command:
          - kubectl
          - drainplan
          - resume
          - unlabelled
          - --accept
          kind: Other
          text: if all nodes may come back like this, even if some pods then find
            no node
        severity: Info
        text: 'node unlabelled: rebooted, and waits to be healthy (afterDrain.awaitNodePods):
          the node lacks the label disk=ssd that its evicted pods select; its deadline
          is 2027-01-09T03:33:39Z'
        times:
        - 159
      omitted: 0
    progress: 0/1
    startedAt: "2027-01-09T02:33:34Z"
- apiVersion: drainplan.dev/v1alpha1
  kind: DrainPlan
  metadata:
    creationTimestamp: "2027-01-09T02:33:34Z"
    generation: 1
    labels:
      applied: afterwards
    managedFields:
    - apiVersion: drainplan.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:labels:
            f:applied: {}
        f:spec:
          f:afterDrain:
            f:waitFor: {}
          f:nodes:
            f:names:
              v:"unrecorded": {}
            f:when: {}
          f:pace:
            f:maxUnhealthyNodes: {}
          f:pods:
            f:unmanaged: {}
          f:repeat: {}
          f:timeouts:
            f:maintenance: {}
      manager: kubectl
      operation: Apply
      time: "2027-01-09T02:33:34Z"
    - apiVersion: drainplan.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:blockedOn: {}
          f:columns:
            f:nextNode: {}
            f:phase: {}
          f:conditions:
            k:{"type":"DrainBlocked"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"Ready"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"Stalled"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
          f:lastRun:
            f:finishedAt: {}
            f:message: {}
            f:nodeCounts:
              f:blocked: {}
              f:done: {}
              f:draining: {}
              f:failed: {}
              f:maintenance: {}
              f:pending: {}
              f:skipped: {}
              f:total: {}
            f:phase: {}
            f:podsEvicted: {}
            f:run: {}
            f:startedAt: {}
          f:maintained: {}
          f:needs:
            f:keptOut: {}
            f:needed: {}
            f:nodes: {}
            f:recordedRun: {}
            f:signalled: {}
          f:nodeCounts:
            f:blocked: {}
            f:done: {}
            f:draining: {}
            f:failed: {}
            f:maintenance: {}
            f:pending: {}
            f:skipped: {}
            f:total: {}
          f:nodes: {}
          f:observedGeneration: {}
          f:phase: {}
          f:podCounts:
            f:evicted: {}
            f:terminating: {}
            f:waiting: {}
          f:problems:
            f:items: {}
            f:omitted: {}
          f:progress: {}
          f:reported: {}
          f:run: {}
          f:startedAt: {}
          f:stoppedBy: {}
          f:warnings: {}
          f:worseNodes: {}
      manager: drainplan
      operation: Apply
      subresource: status
      time: "2027-01-09T02:34:01Z"
    name: unrecorded
    resourceVersion: "3917"
    uid: 0daa8743-d2b6-4fe8-8666-22de9ec5b801
  spec:
    afterDrain:
      waitFor: Reboot
    nodes:
      names:
      - unrecorded
      when:
      - label: example.com/patched
    pace:
      maxUnhealthyNodes: 100%
    pods:
      unmanaged: Evict
    repeat: WhenNeeded
    timeouts:
      maintenance: 20s
  status:
    blockedOn: node unrecorded
    columns:
      nextNode: NodeFailed
      phase: Stalled
    conditions:
    - lastTransitionTime: "2027-01-09T02:33:35Z"
      message: 'unrecorded failed its maintenance: the node lacks the label disk=ssd
        that its evicted pods select. The node is cordoned. The failure ends by itself
        when the node has been healthy for ten minutes. Set it again: kubectl label
        node unrecorded disk=ssd --overwrite. If all nodes may come back like this,
        even if some pods then find no node: kubectl drainplan resume unrecorded --accept.
        If the update is bad, roll it back on all nodes. After any reboot by hand,
        run: kubectl drainplan retry unrecorded'
      observedGeneration: 1
      reason: NodeNotBack
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-09T02:33:57Z"
      message: 'unrecorded failed its maintenance: the node lacks the label disk=ssd
        that its evicted pods select. The node is cordoned. The failure ends by itself
        when the node has been healthy for ten minutes. Set it again: kubectl label
        node unrecorded disk=ssd --overwrite. If all nodes may come back like this,
        even if some pods then find no node: kubectl drainplan resume unrecorded --accept.
        If the update is bad, roll it back on all nodes. After any reboot by hand,
        run: kubectl drainplan retry unrecorded'
      observedGeneration: 1
      reason: NodeNotBack
      status: "True"
      type: Stalled
    - lastTransitionTime: "2027-01-09T02:33:35Z"
      message: no pod waits
      observedGeneration: 1
      reason: NothingWaits
      status: "False"
      type: DrainBlocked
    lastRun:
      finishedAt: "2027-01-09T02:33:57Z"
      message: '0 of 1 node done, 1 failed; unrecorded failed its maintenance (MaintenanceTimedOut):
        maintenance took longer than 20s (timeouts.maintenance): rebooted, and waits
        to be healthy (afterDrain.awaitNodePods): the node lacks the label disk=ssd
        that its evicted pods select. The node was left cordoned'
      nodeCounts:
        blocked: 0
        done: 0
        draining: 0
        failed: 1
        maintenance: 0
        pending: 0
        skipped: 0
        total: 1
      phase: Failed
      podsEvicted: 1
      run: 1
      startedAt: "2027-01-09T02:33:35Z"
    maintained:
    - at: "2027-01-09T02:33:37Z"
      name: unrecorded
    needs:
      keptOut: 1
      needed: 0
      nodes:
      - cause: label example.com/patched
        name: unrecorded
        since: "2027-01-09T02:33:57Z"
        state: KeptOut
      recordedRun: 1
      signalled: 0
    nodeCounts:
      blocked: 0
      done: 0
      draining: 0
      failed: 1
      maintenance: 0
      pending: 0
      skipped: 0
      total: 1
    nodes:
    - bootID: first-boot
      deadline: "2027-01-09T02:33:57Z"
      drainedAt: "2027-01-09T02:33:37Z"
      finishedAt: "2027-01-09T02:33:57Z"
      kubeletVersion: kwok-0.8.0
      longestWait:
        reason: AwaitingNodePods
        seconds: 17
      maintenance:
        capacity:
          cpus: 32
          memory: 274877906944
        conditions: []
        labels:
          disk:
          - ssd
        lastBootID: second-boot
        leftCordoned: true
        ordered: Reboot
        readySince: "2027-01-09T02:33:41Z"
        taints: []
        workDone: true
      message: 'maintenance took longer than 20s (timeouts.maintenance): rebooted,
        and waits to be healthy (afterDrain.awaitNodePods): the node lacks the label
        disk=ssd that its evicted pods select'
      name: unrecorded
      phase: Failed
      podsEvicted: 1
      podsLeft: 0
      reason: MaintenanceTimedOut
      startedAt: "2027-01-09T02:33:35Z"
      uid: dceb294a-abc5-4db0-b2e4-4b9474fcc4de
      update:
        after: kwok-0.8.0
        before: kwok-0.8.0
        doneAt: "2027-01-09T02:33:40Z"
    observedGeneration: 1
    phase: Scheduled
    podCounts:
      evicted: 1
      terminating: 0
      waiting: 0
    problems:
      items:
      - nodes:
        - unrecorded
        reason: NodeNotBack
        remedies:
        - command:
          - kubectl
          - label
          - node
          - unrecorded
          - disk=ssd
          - --overwrite
          kind: Other
          text: set it again
        - command:
          - kubectl
          - drainplan
          - resume
          - unrecorded
          - --accept
          kind: Other
          text: if all nodes may come back like this, even if some pods then find
            no node
        - command:
          - kubectl
          - drainplan
          - retry
          - unrecorded
          kind: Other
          text: if the update is bad, roll it back on all nodes. After any reboot
            by hand, run
        severity: Error
        since: "2027-01-09T02:33:57Z"
        summary: unrecorded failed its maintenance
        text: the node lacks the label disk=ssd that its evicted pods select. The
          node is cordoned. The failure ends by itself when the node has been healthy
          for ten minutes.
      - foreseen: true
        reason: RebootUnknown
        severity: Warning
        text: 'drainplan knows of nothing that would reboot 1 of 1 node. Unless a
          tool of yours or your provider does that, set jobs.maintenance, or use the
          reboot component with the label drainplan.dev/reboot-required or with afterDrain.reboot:
          Always'
      omitted: 0
    progress: 0/1
    reported:
    - at: "2027-01-09T02:33:58Z"
      cause: RebootUnknown
    - at: "2027-01-09T02:34:00Z"
      cause: NodeNotBack
    run: 1
    startedAt: "2027-01-09T02:33:35Z"
    stoppedBy:
    - cause: the node lacks the label disk=ssd that its evicted pods select
      endsBy: Recovery
      failedAt: "2027-01-09T02:33:57Z"
      name: unrecorded
      outlook: The failure ends by itself when the node has been healthy for ten minutes.
      plan: unrecorded
      problem: the node lacks the label disk=ssd that its evicted pods select
    warnings:
    - message: 'drainplan knows of nothing that would reboot 1 of 1 node. Unless a
        tool of yours or your provider does that, set jobs.maintenance, or use the
        reboot component with the label drainplan.dev/reboot-required or with afterDrain.reboot:
        Always'
      reason: RebootUnknown
    worseNodes:
    - name: unrecorded
      orderedAt: "2027-01-09T02:33:37Z"
      uid: dceb294a-abc5-4db0-b2e4-4b9474fcc4de
- apiVersion: drainplan.dev/v1alpha1
  kind: DrainPlan
  metadata:
    creationTimestamp: "2027-01-09T02:31:01Z"
    finalizers:
    - drainplan.dev/nodes
    generation: 1
    labels:
      applied: first
    managedFields:
    - apiVersion: drainplan.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:labels:
            f:applied: {}
        f:spec:
          f:afterDrain:
            f:awaitVolumesDetached: {}
            f:then: {}
            f:waitFor: {}
          f:nodes:
            f:names:
              v:"upgrade": {}
          f:timeouts:
            f:maintenance: {}
      manager: kubectl
      operation: Apply
      time: "2027-01-09T02:31:01Z"
    - apiVersion: drainplan.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:columns:
            f:phase: {}
          f:conditions:
            k:{"type":"DrainBlocked"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"NodesHealthy"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"Ready"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"Reconciling"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
          f:expectedEnd: {}
          f:nodeCounts:
            f:blocked: {}
            f:done: {}
            f:draining: {}
            f:failed: {}
            f:maintenance: {}
            f:pending: {}
            f:skipped: {}
            f:total: {}
          f:nodes: {}
          f:observedGeneration: {}
          f:phase: {}
          f:podCounts:
            f:evicted: {}
            f:terminating: {}
            f:waiting: {}
          f:problems:
            f:items: {}
            f:omitted: {}
          f:progress: {}
          f:startedAt: {}
      manager: drainplan
      operation: Apply
      subresource: status
      time: "2027-01-09T02:34:04Z"
    - apiVersion: drainplan.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:finalizers:
            .: {}
            v:"drainplan.dev/nodes": {}
      manager: drainplan
      operation: Update
      time: "2027-01-09T02:31:03Z"
    name: upgrade
    resourceVersion: "3956"
    uid: 3a3afbe5-6ef4-4b26-80ac-09ebad0d3bb9
  spec:
    afterDrain:
      awaitVolumesDetached: false
      then: KeepCordoned
      waitFor: Upgrade
    nodes:
      names:
      - upgrade
    timeouts:
      maintenance: 2h
  status:
    columns:
      phase: Running
    conditions:
    - lastTransitionTime: "2027-01-09T02:31:01Z"
      message: '0 of 1 node done, 1 in maintenance; node upgrade: waits for an upgrade;
        the kubelet is still kwok-0.8.0; its deadline is 2027-01-09T04:31:07Z'
      observedGeneration: 1
      reason: AwaitingMaintenance
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-09T02:31:01Z"
      message: 0 of 1 node done, 1 in maintenance
      observedGeneration: 1
      reason: AwaitingMaintenance
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2027-01-09T02:31:01Z"
      message: no pod waits
      observedGeneration: 1
      reason: NothingWaits
      status: "False"
      type: DrainBlocked
    - lastTransitionTime: "2027-01-09T02:31:01Z"
      message: 4 of 59 nodes are unhealthy (lost not Ready, mixed-2 not Ready, silent
        Ready Unknown and 1 more), and pace.maxUnhealthyNodes allows 6
      observedGeneration: 1
      reason: FewUnhealthy
      status: "True"
      type: NodesHealthy
    expectedEnd: "2027-01-09T02:36:07Z"
    nodeCounts:
      blocked: 0
      done: 0
      draining: 0
      failed: 0
      maintenance: 1
      pending: 0
      skipped: 0
      total: 1
    nodes:
    - bootID: first-boot
      deadline: "2027-01-09T04:31:07Z"
      drainedAt: "2027-01-09T02:31:07Z"
      kubeletVersion: kwok-0.8.0
      maintenance:
        capacity:
          cpus: 32
          memory: 274877906944
        conditions: []
        ordered: Upgrade
        state: Requested
        taints: []
      message: waits for an upgrade; the kubelet is still kwok-0.8.0
      name: upgrade
      phase: Maintenance
      podsEvicted: 0
      podsLeft: 0
      stage: AwaitingUpgrade
      startedAt: "2027-01-09T02:31:01Z"
      uid: 63981071-b514-4f56-8438-dae9c7b277d4
      update:
        after: kwok-0.8.0
        before: kwok-0.8.0
    observedGeneration: 1
    phase: Running
    podCounts:
      evicted: 0
      terminating: 0
      waiting: 0
    problems:
      items:
      - nodes:
        - upgrade
        reason: AwaitingUpgrade
        severity: Info
        text: 'node upgrade: waits for an upgrade; the kubelet is still kwok-0.8.0;
          its deadline is 2027-01-09T04:31:07Z'
        times:
        - 85
      omitted: 0
    progress: 0/1
    startedAt: "2027-01-09T02:31:01Z"
- apiVersion: drainplan.dev/v1alpha1
  kind: DrainPlan
  metadata:
    creationTimestamp: "2027-01-09T02:31:01Z"
    generation: 1
    labels:
      applied: first
    managedFields:
    - apiVersion: drainplan.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:labels:
            f:applied: {}
        f:spec:
          f:afterDrain:
            f:waitFor: {}
          f:nodes:
            f:names:
              v:"watched": {}
            f:when: {}
          f:pace:
            f:maxUnhealthyNodes: {}
          f:repeat: {}
          f:timeouts:
            f:maintenance: {}
      manager: kubectl
      operation: Apply
      time: "2027-01-09T02:31:01Z"
    - apiVersion: drainplan.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:columns:
            f:phase: {}
          f:conditions:
            k:{"type":"DrainBlocked"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"Ready"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
          f:lastRun:
            f:finishedAt: {}
            f:message: {}
            f:nodeCounts:
              f:blocked: {}
              f:done: {}
              f:draining: {}
              f:failed: {}
              f:maintenance: {}
              f:pending: {}
              f:skipped: {}
              f:total: {}
            f:phase: {}
            f:podsEvicted: {}
            f:run: {}
            f:startedAt: {}
          f:lastSuccess: {}
          f:maintained: {}
          f:needs:
            f:keptOut: {}
            f:needed: {}
            f:recordedRun: {}
            f:signalled: {}
          f:nodeCounts:
            f:blocked: {}
            f:done: {}
            f:draining: {}
            f:failed: {}
            f:maintenance: {}
            f:pending: {}
            f:skipped: {}
            f:total: {}
          f:nodes: {}
          f:observedGeneration: {}
          f:phase: {}
          f:podCounts:
            f:evicted: {}
            f:terminating: {}
            f:waiting: {}
          f:problems:
            f:omitted: {}
          f:progress: {}
          f:run: {}
          f:startedAt: {}
      manager: drainplan
      operation: Apply
      subresource: status
      time: "2027-01-09T02:31:33Z"
    name: watched
    resourceVersion: "1991"
    uid: 3db0ba91-8a48-46a7-9909-d8d28d50d17b
  spec:
    afterDrain:
      waitFor: Reboot
    nodes:
      names:
      - watched
      when:
      - label: example.com/patched
    pace:
      maxUnhealthyNodes: 100%
    repeat: WhenNeeded
    timeouts:
      maintenance: 1h
  status:
    columns:
      phase: Scheduled
    conditions:
    - lastTransitionTime: "2027-01-09T02:31:33Z"
      message: 'no node needs maintenance; run 1 completed: 1 of 1 node done'
      observedGeneration: 1
      reason: NothingNeeded
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-09T02:31:01Z"
      message: no pod waits
      observedGeneration: 1
      reason: NothingWaits
      status: "False"
      type: DrainBlocked
    lastRun:
      finishedAt: "2027-01-09T02:31:11Z"
      message: 1 of 1 node done
      nodeCounts:
        blocked: 0
        done: 1
        draining: 0
        failed: 0
        maintenance: 0
        pending: 0
        skipped: 0
        total: 1
      phase: Completed
      podsEvicted: 0
      run: 1
      startedAt: "2027-01-09T02:31:01Z"
    lastSuccess: "2027-01-09T02:31:07Z"
    maintained:
    - at: "2027-01-09T02:31:07Z"
      name: watched
    needs:
      keptOut: 0
      needed: 0
      recordedRun: 1
      signalled: 0
    nodeCounts:
      blocked: 0
      done: 1
      draining: 0
      failed: 0
      maintenance: 0
      pending: 0
      skipped: 0
      total: 1
    nodes:
    - bootID: first-boot
      deadline: "2027-01-09T02:46:01Z"
      drainedAt: "2027-01-09T02:31:07Z"
      finishedAt: "2027-01-09T02:31:11Z"
      kubeletVersion: kwok-0.8.0
      maintenance:
        capacity:
          cpus: 32
          memory: 274877906944
        lastBootID: 24e3ba64-8259-4161-8a56-dd8e6d6c249d
        ordered: Reboot
        readySince: "2027-01-09T02:31:12Z"
      message: rebooted, and the node is Ready
      name: watched
      phase: Done
      podsEvicted: 0
      podsLeft: 0
      startedAt: "2027-01-09T02:31:01Z"
      uid: 24ea9c48-4c6c-48df-ae9f-fc62c182668c
      update:
        after: kwok-0.8.0
        before: kwok-0.8.0
    observedGeneration: 1
    phase: Scheduled
    podCounts:
      evicted: 0
      terminating: 0
      waiting: 0
    problems:
      omitted: 0
    progress: 1/1
    run: 1
    startedAt: "2027-01-09T02:31:01Z"
- apiVersion: drainplan.dev/v1alpha1
  kind: DrainPlan
  metadata:
    creationTimestamp: "2027-01-09T02:31:01Z"
    generation: 1
    labels:
      applied: first
    managedFields:
    - apiVersion: drainplan.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:labels:
            f:applied: {}
        f:spec:
          f:afterDrain:
            f:waitFor: {}
          f:nodes:
            f:names:
              v:"worse": {}
            f:when: {}
          f:pace:
            f:maxUnhealthyNodes: {}
          f:repeat: {}
          f:timeouts:
            f:maintenance: {}
      manager: kubectl
      operation: Apply
      time: "2027-01-09T02:31:01Z"
    - apiVersion: drainplan.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:columns:
            f:phase: {}
          f:conditions:
            k:{"type":"DrainBlocked"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"Ready"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
          f:lastRun:
            f:finishedAt: {}
            f:message: {}
            f:nodeCounts:
              f:blocked: {}
              f:done: {}
              f:draining: {}
              f:failed: {}
              f:maintenance: {}
              f:pending: {}
              f:skipped: {}
              f:total: {}
            f:phase: {}
            f:podsEvicted: {}
            f:run: {}
            f:startedAt: {}
          f:lastSuccess: {}
          f:maintained: {}
          f:needs:
            f:keptOut: {}
            f:needed: {}
            f:recordedRun: {}
            f:signalled: {}
          f:nodeCounts:
            f:blocked: {}
            f:done: {}
            f:draining: {}
            f:failed: {}
            f:maintenance: {}
            f:pending: {}
            f:skipped: {}
            f:total: {}
          f:nodes: {}
          f:observedGeneration: {}
          f:phase: {}
          f:podCounts:
            f:evicted: {}
            f:terminating: {}
            f:waiting: {}
          f:problems:
            f:items: {}
            f:omitted: {}
          f:progress: {}
          f:reported: {}
          f:run: {}
          f:startedAt: {}
          f:warnings: {}
          f:worseNodes: {}
      manager: drainplan
      operation: Apply
      subresource: status
      time: "2027-01-09T02:33:31Z"
    name: worse
    resourceVersion: "3299"
    uid: 8eb37c64-fde3-4e38-9082-ac2ffaa8fd81
  spec:
    afterDrain:
      waitFor: Reboot
    nodes:
      names:
      - worse
      when:
      - label: example.com/patched
    pace:
      maxUnhealthyNodes: 100%
    repeat: WhenNeeded
    timeouts:
      maintenance: 1h
  status:
    columns:
      phase: Scheduled
    conditions:
    - lastTransitionTime: "2027-01-09T02:31:33Z"
      message: 'no node needs maintenance; run 1 completed: 1 of 1 node done'
      observedGeneration: 1
      reason: NothingNeeded
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-09T02:31:01Z"
      message: no pod waits
      observedGeneration: 1
      reason: NothingWaits
      status: "False"
      type: DrainBlocked
    lastRun:
      finishedAt: "2027-01-09T02:31:08Z"
      message: 1 of 1 node done
      nodeCounts:
        blocked: 0
        done: 1
        draining: 0
        failed: 0
        maintenance: 0
        pending: 0
        skipped: 0
        total: 1
      phase: Completed
      podsEvicted: 0
      run: 1
      startedAt: "2027-01-09T02:31:01Z"
    lastSuccess: "2027-01-09T02:31:06Z"
    maintained:
    - at: "2027-01-09T02:31:06Z"
      name: worse
    needs:
      keptOut: 0
      needed: 0
      recordedRun: 1
      signalled: 0
    nodeCounts:
      blocked: 0
      done: 1
      draining: 0
      failed: 0
      maintenance: 0
      pending: 0
      skipped: 0
      total: 1
    nodes:
    - bootID: first-boot
      deadline: "2027-01-09T02:46:01Z"
      drainedAt: "2027-01-09T02:31:06Z"
      finishedAt: "2027-01-09T02:31:08Z"
      kubeletVersion: kwok-0.8.0
      maintenance:
        capacity:
          cpus: 32
          memory: 274877906944
        lastBootID: 00e64f92-087b-4b23-a8b9-50eb216cfdd7
        ordered: Reboot
        readySince: "2027-01-09T02:31:09Z"
      message: rebooted, and the node is Ready
      name: worse
      phase: Done
      podsEvicted: 0
      podsLeft: 0
      startedAt: "2027-01-09T02:31:01Z"
      uid: 9ca1e4ad-8ccb-43a9-8f9c-9c31dbb06808
      update:
        after: kwok-0.8.0
        before: kwok-0.8.0
    observedGeneration: 1
    phase: Scheduled
    podCounts:
      evicted: 0
      terminating: 0
      waiting: 0
    problems:
      items:
      - nodes:
        - worse
        reason: WatchedNodeUnhealthy
        remedies:
        - command:
          - kubectl
          - describe
          - node
          - worse
          kind: Other
          text: look at the node
        severity: Error
        since: "2027-01-09T02:32:31Z"
        summary: worse is unhealthy after its maintenance
        text: the node is not Ready (condition Ready is False). Unless it recovers,
          the node can fail at 2027-01-09T03:32:31Z
        times:
        - 91
      omitted: 0
    progress: 1/1
    reported:
    - at: "2027-01-09T02:33:31Z"
      cause: WatchedNodeUnhealthy
      node: worse
    run: 1
    startedAt: "2027-01-09T02:31:01Z"
    warnings:
    - message: 'worse is unhealthy after its maintenance: the node is not Ready (condition
        Ready is False). Unless it recovers, the node can fail at 2027-01-09T03:32:31Z.
        Look at the node: kubectl describe node worse'
      reason: WatchedNodeUnhealthy
    worseNodes:
    - name: worse
      orderedAt: "2027-01-09T02:31:06Z"
      uid: 9ca1e4ad-8ccb-43a9-8f9c-9c31dbb06808
- apiVersion: drainplan.dev/v1alpha1
  kind: DrainPlan
  metadata:
    creationTimestamp: "2027-01-09T02:31:01Z"
    generation: 1
    labels:
      applied: first
    managedFields:
    - apiVersion: drainplan.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:labels:
            f:applied: {}
        f:spec:
          f:afterDrain:
            f:then: {}
          f:nodes:
            f:names:
              v:"yearly": {}
          f:onWindowEnd: {}
          f:repeat: {}
          f:windows: {}
      manager: kubectl
      operation: Apply
      time: "2027-01-09T02:31:01Z"
    - apiVersion: drainplan.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:columns:
            f:nextNode: {}
            f:phase: {}
          f:conditions:
            k:{"type":"DrainBlocked"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"Ready"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"WindowOpen"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
          f:lastRun:
            f:finishedAt: {}
            f:message: {}
            f:nodeCounts:
              f:blocked: {}
              f:done: {}
              f:draining: {}
              f:failed: {}
              f:maintenance: {}
              f:pending: {}
              f:skipped: {}
              f:total: {}
            f:phase: {}
            f:podsEvicted: {}
            f:run: {}
            f:startedAt: {}
          f:nextWindow: {}
          f:nodeCounts:
            f:blocked: {}
            f:done: {}
            f:draining: {}
            f:failed: {}
            f:maintenance: {}
            f:pending: {}
            f:skipped: {}
            f:total: {}
          f:nodes: {}
          f:observedGeneration: {}
          f:phase: {}
          f:podCounts:
            f:evicted: {}
            f:terminating: {}
            f:waiting: {}
          f:problems:
            f:omitted: {}
          f:progress: {}
          f:run: {}
          f:startedAt: {}
      manager: drainplan
      operation: Apply
      subresource: status
      time: "2027-01-09T02:31:07Z"
    name: yearly
    resourceVersion: "1604"
    uid: cdc0557e-4ef2-4b7f-8eb7-b1b3e5024c31
  spec:
    afterDrain:
      then: Uncordon
    nodes:
      names:
      - yearly
    onWindowEnd: Uncordon
    repeat: EachWindow
    windows:
    - duration: 8759h
      schedule: 0 0 1 1 *
      timeZone: Europe/Berlin
  status:
    columns:
      nextNode: "2027-12-31T23:00:00Z"
      phase: Scheduled
    conditions:
    - lastTransitionTime: "2027-01-09T02:31:07Z"
      message: 'run 1 completed: 1 of 1 node done; the next run starts at 2027-12-31T23:00:00Z'
      observedGeneration: 1
      reason: Completed
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-09T02:31:01Z"
      message: no pod waits
      observedGeneration: 1
      reason: NothingWaits
      status: "False"
      type: DrainBlocked
    - lastTransitionTime: "2027-01-09T02:31:01Z"
      message: open until 2027-12-31T22:00:00Z
      observedGeneration: 1
      reason: Open
      status: "True"
      type: WindowOpen
    lastRun:
      finishedAt: "2027-01-09T02:31:07Z"
      message: 1 of 1 node done
      nodeCounts:
        blocked: 0
        done: 1
        draining: 0
        failed: 0
        maintenance: 0
        pending: 0
        skipped: 0
        total: 1
      phase: Completed
      podsEvicted: 0
      run: 1
      startedAt: "2027-01-09T02:31:01Z"
    nextWindow: "2027-12-31T23:00:00Z"
    nodeCounts:
      blocked: 0
      done: 1
      draining: 0
      failed: 0
      maintenance: 0
      pending: 0
      skipped: 0
      total: 1
    nodes:
    - deadline: "2027-01-09T02:46:01Z"
      drainedAt: "2027-01-09T02:31:07Z"
      finishedAt: "2027-01-09T02:31:07Z"
      name: yearly
      phase: Done
      podsEvicted: 0
      podsLeft: 0
      startedAt: "2027-01-09T02:31:01Z"
      uid: 610f82b7-10e0-4370-9ced-b2db4abcde15
    observedGeneration: 1
    phase: Scheduled
    podCounts:
      evicted: 0
      terminating: 0
      waiting: 0
    problems:
      omitted: 0
    progress: 1/1
    run: 1
    startedAt: "2027-01-09T02:31:01Z"
kind: List
metadata:
  resourceVersion: ""
