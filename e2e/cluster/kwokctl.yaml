# What kwokctl is told, one cluster at a time: `testbed up` puts the cluster's
# directory in the place of @DIR@, and likewise the other names.
# The later flag of a component wins, so these come after kwokctl's own.
apiVersion: config.kwok.x-k8s.io/v1alpha1
kind: KwokctlConfiguration
options:
  runtime: binary
  bindAddress: 127.0.0.1
  etcdPeerPort: @PEER_PORT@
  # As in production: silent for 40 s is dead. kwokctl would multiply by five.
  heartbeatFactor: 1
  components: [@COMPONENTS@]
  kubeAuthorization: true
  kubeAdmission: true
  # Lifts the client limits of controller manager and scheduler. It also takes
  # priority and fairness from the server, which gets it back below.
  disableQPSLimits: true
componentsPatches:
- name: etcd
  extraArgs:
  # Nothing here outlives the machine, and a killed etcd loses nothing by it.
  - {key: unsafe-no-fsync, value: "true"}
  # The default of 2 GB is too little for 150,000 pods.
  - {key: quota-backend-bytes, value: "8589934592"}
- name: kube-apiserver
  extraArgs:
  # Otherwise the server takes the address of the default route, and ends if there is none. Endpoints must not
  # have a loopback address. This one is reserved for documentation, and nothing connects to it.
  - {key: advertise-address, value: 192.0.2.1}
  - {key: service-cluster-ip-range, value: 10.96.0.0/16}
  - {key: enable-priority-and-fairness, value: "true"}
  - {key: max-requests-inflight, value: "400"}
  - {key: max-mutating-requests-inflight, value: "200"}
  # Users of their own for the components: kwokctl gives all of them the
  # administrator's certificate, and the audit policy could not tell them apart.
  - {key: token-auth-file, value: "@DIR@/tokens.csv"}
  # An event is in the log before its request is answered, and the log is one file.
  - {key: audit-log-mode, value: blocking}
  - {key: audit-log-format, value: json}
  - {key: audit-log-maxsize, value: "100000"}
- name: kube-controller-manager
  extraArgs:
  - {key: kubeconfig, value: "@DIR@/kube-controller-manager.kubeconfig"}
  # There is one of each; a restarted one must not wait for the lease to expire.
  - {key: leader-elect, value: "false"}
- name: kube-scheduler
  extraArgs:
  - {key: kubeconfig, value: "@DIR@/kube-scheduler.kubeconfig"}
  - {key: leader-elect, value: "false"}
- name: kwok-controller
  extraArgs:
  - {key: kubeconfig, value: "@DIR@/simulator.kubeconfig"}
  # A node with this label has no kubelet; node-stages.yaml puts it there.
  - {key: manage-all-nodes, value: "false"}
  - {key: manage-nodes-with-label-selector, value: "sim.drainplan.dev/kubelet!=dead"}
