# The tests on control planes that `make test` runs: one for each capability. `make test-extended` runs all others.
# A number is that of a case in cases/README.md. Add a line only for a new capability, and choose its shortest case.

# Drains
drain within a budget: 1
budget that never allows an eviction: 3
budget with unready pods: 8
pods without a controller, and local data: 13
data in hostPath volumes: 540
finalizers: 14
deleted plan: 17
manual uncordon: 18
suspension: 22
rules for pods: 66
pods of Jobs: 130
dead node: 84
budget that has lost an owner: 110
denial by admission: 134
operators that move their pods: 150
operators that replace their budgets: 450
replacement that starts first: 230
help for the drains of others: 560
restarts: 243
deletion at the deadline: 240
pods that tolerate the cordon: 245
labels of tenants: 254
Events for tenants: 581
room for replacements: 340

# Order and time
pending taint: 60
zones: 62
deadlocks: 65
waiting for replacements: 112
what the next node waits for: 400
exclusions: 70
repeated runs: 100
standing plans: 402
rehearsals: 440
kustomizations: 442
plans that share a workload: 443
nodes that another plan keeps out: 431
drains of others, and the read-only install: 403
preflight: 101
spare capacity: 350
nodes that stay cordoned: 541
resource claims: 393
limit of all plans: 82

# Maintenance
release: 90
reboot: 91
upgrade and deletion: 93
volumes: 97
reboot component: 102
DaemonSet pods after a reboot: 300
marks for autoscalers: 304
load balancers: 305
canary: 307
rollback and accept: 480
control plane: 314
checks on objects: 381
checks on Prometheus: 382
Jobs: 365
results of Jobs: 401

# The controller
schema: 6
examples of the manual: 420
protobuf: 29
crash: 5
permissions: 23
limits of each account: 502
leader election: 80
gaps of watches: 390
metrics: 120
kstatus: 86
notifications: 373
old names: 262
what the last release has stored: 520

# The plugin
drain command: 182
doctor: 185
forecast: 342
forecast with volumes and a database: 452
provider's upgrade, and the minimum of an autoscaler: 506
live view: 370
create and retry: 372
reboot and nodes: 460
impact: 461
dump: 550

# The model of Kubernetes
budgets and the Eviction API: parity
situations from bug reports: C07_at_rest
