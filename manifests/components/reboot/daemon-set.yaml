# On each node: the container `agent` marks the node when the machine needs a reboot, and asks for the reboot when a plan has
# drained the node. It has no rights on the machine. The container `machine` has them, and no access to the API server.
apiVersion: apps/v1
kind: DaemonSet
metadata:
  name: drainplan-reboot
  namespace: drainplan-reboot
spec:
  selector:
    matchLabels: &labels
      app.kubernetes.io/name: drainplan
      app.kubernetes.io/component: reboot
  updateStrategy:
    rollingUpdate: {maxUnavailable: 10%}
  template:
    metadata:
      labels: *labels
    spec:
      serviceAccountName: drainplan-reboot
      # Only the agent gets a token, below.
      automountServiceAccountToken: false
      enableServiceLinks: false
      priorityClassName: system-node-critical
      tolerations:
      - operator: Exists
      nodeSelector:
        kubernetes.io/os: linux
      hostPID: true
      # A new agent must wait until the container `machine` has looked at the locks and at the sentinel.
      initContainers:
      - name: prepare
        image: busybox:1.37
        command: [touch, /shared/busy, /shared/unknown]
        resources:
          requests: {cpu: 1m, memory: 8Mi}
          limits: {memory: 64Mi}
        securityContext:
          allowPrivilegeEscalation: false
          readOnlyRootFilesystem: true
          capabilities: {drop: [ALL]}
          seccompProfile: {type: RuntimeDefault}
        volumeMounts:
        - {name: shared, mountPath: /shared}
      containers:
      - name: agent
        image: drainplan-controller
        args: [reboot-agent, --directory=/shared, --log-format=json]
        env:
        - name: NODE_NAME
          valueFrom: {fieldRef: {fieldPath: spec.nodeName}}
        - name: POD_NAME
          valueFrom: {fieldRef: {fieldPath: metadata.name}}
        resources:
          requests: {cpu: 1m, memory: 16Mi}
          limits: {memory: 64Mi}
        securityContext:
          runAsNonRoot: true
          runAsUser: 65532
          runAsGroup: 65532
          allowPrivilegeEscalation: false
          readOnlyRootFilesystem: true
          capabilities: {drop: [ALL]}
          seccompProfile: {type: RuntimeDefault}
        volumeMounts:
        - {name: shared, mountPath: /shared}
        - {name: token, mountPath: /var/run/secrets/kubernetes.io/serviceaccount, readOnly: true}
      - name: machine
        image: busybox:1.37
        env:
        # Both commands run on the machine itself. The first one exits with 0 if a reboot is needed, and with 1 if not. Anything else
        # is an error. If it is empty, /var/run/reboot-required decides. docs/chart.md has the commands for other systems.
        - {name: IS_REBOOT_REQUIRED, value: ""}
        - {name: REBOOT, value: systemctl reboot}
        - {name: SENTINEL_SECONDS, value: "10"}
        # src/controller/reboot_agent/shared.rs explains the files in /shared.
        command:
        - sh
        - -c
        - |
          # NixOS has its programs in /run/current-system.
          on_machine() {
              nsenter --target 1 --mount --uts --ipc --net -- /bin/sh -c "PATH=\$PATH:/run/current-system/sw/bin; $1" >/state/output 2>&1
          }
          failed() { echo "$1 has failed with exit code $2: $(tail -c 300 /state/output)"; }

          # Prints why the machine cannot be rebooted from here.
          check_reboot() {
              on_machine : || { failed "the machine has no usable /bin/sh, so reboot it with a Job: nsenter" $?; return; }
              program=${REBOOT%%[[:space:];]*}
              case $program in
                  '' | *[!A-Za-z0-9_./-]*) ;;
                  systemctl) on_machine 'command -v systemctl && test -d /run/systemd/system' ||
                      echo "the machine cannot run the reboot command, because it does not run systemd (reboot.rebootCommand)" ;;
                  *) on_machine "command -v $program" || echo "the machine cannot run the reboot command, because it has no $program (reboot.rebootCommand)" ;;
              esac
          }

          # Whether updates create /var/run/reboot-required: with a hook of the kernel's package, on Flatcar, or on MicroOS.
          creates_sentinel() {
              on_machine 'grep -qs reboot-required /etc/kernel/postinst.d/* || grep -qs "^ID=.*flatcar" /etc/os-release ||
                  grep -qs "^REBOOT_METHOD=.*kured" /etc/transactional-update.conf /etc/transactional-update.conf.d/*'
          }

          # Tells the agent whether the machine needs a reboot. Prints what is wrong.
          look() {
              if [ ! -e /state/able ]; then
                  check_reboot | grep . && return
                  touch /state/able
              fi
              if [ -z "$IS_REBOOT_REQUIRED" ] && ! creates_sentinel; then
                  echo "no kernel update creates /var/run/reboot-required here; install unattended-upgrades, or set reboot.sentinelCommand"
              fi
              if [ "$REBOOT" = "systemctl reboot" ] && [ -e /proc/1/root/run/ostree/staged-deployment-locked ]; then
                  echo "a plain reboot would discard the update that Zincati has staged; let rpm-ostree stage updates, or set reboot.rebootCommand"
                  rm -f /shared/required /shared/unknown
                  return
              fi
              on_machine "${IS_REBOOT_REQUIRED:-test -e /var/run/reboot-required}"
              case $? in
                  0) touch /shared/required 2>&1 && rm -f /shared/unknown ;;
                  1) rm -f /shared/required /shared/unknown; [ "$asked" = no ] || touch /shared/declined ;;
                  *) failed "the sentinel command" $? ;;
              esac
          }

          # Prints the locks of package managers. On btrfs, /proc/locks has another device than stat, so the open file decides.
          package_locks() {
              for file in /var/lib/dpkg/lock-frontend /var/lib/dpkg/lock /run/unattended-upgrades.lock /var/lib/rpm/.rpm.lock \
                  /usr/lib/sysimage/rpm/.rpm.lock; do
                  [ -e "/proc/1/root$file" ] || continue
                  inode=$(stat -Lc %i "/proc/1/root$file")
                  sed -n "s/.* WRITE \([-0-9]*\) [0-9a-f:]*:$inode .*/\1/p" /proc/locks | while read -r pid; do
                      [ "$pid" -gt 0 ] || echo "a program holds $file"
                      for open in "/proc/$pid/fd/"*; do
                          [ ! "$open" -ef "/proc/1/root$file" ] || { echo "$(cat "/proc/$pid/comm") holds $file"; break; }
                      done
                  done
              done
          }

          # Prints the blocking inhibitors, which root's `systemctl reboot` ignores before systemd 257.
          inhibitors() {
              set -- /proc/1/root/run/systemd/inhibit/*
              [ -e "$1" ] || return 0
              on_machine 'busctl call org.freedesktop.login1 /org/freedesktop/login1 org.freedesktop.login1.Manager ListInhibitors' ||
                  { failed "listing the inhibitors" $?; return; }
              text='"([^"\]|\\.)*"'
              grep -oE "\"[a-z:-]*shutdown[a-z:-]*\" $text $text \"block(-weak)?\"" /state/output |
                  sed -E 's/^[^ ]* (.*) [^ ]*/systemd has a blocking inhibitor: \1/'
          }

          # Tells the agent what delays an ordered reboot. If nothing does and the agent asks for the reboot, runs the command.
          follow_order() {
              if [ -e /state/able ]; then package_locks; inhibitors; else cat /state/looked; fi >/shared/busy.new
              if [ ! -s /shared/busy.new ] && rm /shared/reboot 2>/dev/null; then
                  if on_machine "$REBOOT"; then
                      touch /state/rebooting
                      : >/state/refused
                  else
                      failed "the reboot command" $? >/state/refused
                  fi
              fi
              if [ -s /shared/busy.new ]; then
                  mv /shared/busy.new /shared/busy
                  rm -f /shared/reboot
              else
                  rm -f /shared/busy
              fi
          }

          # Writes the problems for the readiness probe, and new ones into the log too.
          report() {
              cat /state/looked /state/refused >/state/machine.new
              if [ -e /state/rebooting ] && find /state/rebooting -mmin +10 | grep -q .; then
                  echo "the machine has not rebooted ten minutes after the reboot command; delete this pod to try again" >>/state/machine.new
              fi
              cmp -s /state/machine.new /state/machine || cat /state/machine.new
              mv /state/machine.new /state/machine
          }

          touch /state/refused
          second=0 asked=no
          while :; do
              before=$asked asked=no
              if [ -e /shared/asked ]; then asked=yes; else [ ! -e /shared/declined ] || rm /shared/declined; fi
              if [ $((second % SENTINEL_SECONDS)) = 0 ] || [ "$before $asked" = "no yes" ]; then look >/state/looked; fi
              if [ -e /shared/ordered ] || [ -e /shared/reboot ]; then
                  if [ -e /state/rebooting ]; then rm -f /shared/reboot; else follow_order; fi
              else
                  : >/shared/busy
                  if [ ! -e /shared/required ]; then
                      : >/state/refused
                      [ ! -e /state/rebooting ] || rm /state/rebooting
                  fi
              fi
              [ $((second % 10)) != 0 ] || report
              second=$((second + 1))
              sleep 1
          done
        # Each container writes its problem into a file, or leaves it empty. The kubelet reports what the probe prints in an event.
        readinessProbe:
          exec:
            command:
            - sh
            - -c
            - |
              problems() {
                  for file in /state/machine /shared/agent; do
                      if find "$file" -type f -mmin -3 2>/dev/null | grep -q .; then
                          head -c 500 "$file"
                      else
                          echo "the container ${file##*/} does not report"
                      fi
                  done
              }
              ! problems | grep .
          initialDelaySeconds: 3
          periodSeconds: 10
          timeoutSeconds: 5
          failureThreshold: 1
        resources:
          requests: {cpu: 1m, memory: 8Mi}
          # The sentinel command counts towards this limit.
          limits: {memory: 256Mi}
        securityContext:
          privileged: true
        volumeMounts:
        - {name: shared, mountPath: /shared}
        - {name: state, mountPath: /state}
      volumes:
      # In memory, so that a reboot empties them.
      - name: shared
        emptyDir: {medium: Memory, sizeLimit: 1Mi}
      - name: state
        emptyDir: {medium: Memory, sizeLimit: 1Mi}
      - name: token
        projected:
          sources:
          - serviceAccountToken: {path: token, expirationSeconds: 3607}
          - configMap: {name: kube-root-ca.crt, items: [{key: ca.crt, path: ca.crt}]}
          - downwardAPI: {items: [{path: namespace, fieldRef: {fieldPath: metadata.namespace}}]}
