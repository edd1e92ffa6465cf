# A patch that takes the privileges from the container `machine`: docs/guides/reboots.md#without-privileges. With kustomize, list this file
# under `patches`. The chart applies it with reboot.privileged=false.
apiVersion: apps/v1
kind: DaemonSet
metadata:
  name: drainplan-reboot
  namespace: drainplan-reboot
spec:
  template:
    spec:
      containers:
      - name: machine
        args: [machine, run, --log-format=json, --mounts=/host]
        securityContext:
          privileged: false
          # A process needs no capability to send a signal to another process of its user.
          runAsUser: 0
          runAsGroup: 0
          capabilities: {drop: [ALL]}
          allowPrivilegeEscalation: false
          readOnlyRootFilesystem: true
          seccompProfile: {type: RuntimeDefault}
          # The default profiles allow no signal to a process outside the container.
          appArmorProfile: {type: Unconfined}
          seLinuxOptions: {type: spc_t}
        volumeMounts:
        - {name: run, mountPath: /host/run, readOnly: true, recursiveReadOnly: IfPossible}
        - {name: dpkg, mountPath: /host/var/lib/dpkg, readOnly: true}
        - {name: rpm, mountPath: /host/var/lib/rpm, readOnly: true}
        - {name: kernel, mountPath: /host/etc/kernel, readOnly: true}
        - {name: os-release, mountPath: /host/etc/os-release, readOnly: true}
      volumes:
      # The sentinel, and the inhibitors of systemd
      - {name: run, hostPath: {path: /run, type: Directory}}
      # The locks of package managers. A hostPath cannot be optional, so a missing directory is created empty.
      - {name: dpkg, hostPath: {path: /var/lib/dpkg, type: DirectoryOrCreate}}
      - {name: rpm, hostPath: {path: /var/lib/rpm, type: DirectoryOrCreate}}
      # Whether updates create the sentinel
      - {name: kernel, hostPath: {path: /etc/kernel, type: DirectoryOrCreate}}
      - {name: os-release, hostPath: {path: /etc/os-release, type: File}}
