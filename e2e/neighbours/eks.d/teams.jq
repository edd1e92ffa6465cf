# The groups of the script unblock-eks, and their objects. Each workload has its own namespace.
include "objects";

# ── Descriptions

def app($name; $replicas; $budgets):
  {kind: "Deployment", $name, $replicas, $budgets, millis: 10, readyAfter: 10, grace: 30, stopsAfter: 2};

def slow: app("slow"; 12; [{maxUnavailable: 1}]);

# Eleven kinds of PDBs that let a drain fail. Each `$round` is a bit different. `on` has the numbers of the old nodes that a workload may use.
def blocking($round):
  app("one-of-one"; 1; [{minAvailable: 1}]),
  app("two-of-two"; 2; [{minAvailable: 2}]),
  app("none-of-one"; 1; [{maxUnavailable: 0}]),
  app("none-of-three"; 3; [{maxUnavailable: 0}]),
  app("all-percent"; 2; [{minAvailable: "100%"}]),
  app("most-percent"; 2; [{minAvailable: "80%"}]),
  # The PDB works again when the pod of the Job is gone, so that pod is on the last node.
  app("beside-job"; 2; [{maxUnavailable: 1}]) + {on: [1, 2], jobOn: [3]},
  slow + {on: [$round + 1]},
  app("fixed-hpa"; 1; [{minAvailable: 1}]) + {hasAutoscaler: true},
  app("two-budgets"; 2; [{maxUnavailable: 1}, {minAvailable: 1}]),
  if $round == 0 then app("broken-pod"; 1; [{minAvailable: 1}]) + {unready: 1}
  else app("crashing"; 1; [{minAvailable: 1}]) + {unready: 1, crashes: true} end;

def healthy: app("healthy"; 3; [{maxUnavailable: 1}]);

def forty: [blocking(range(3)), (range(7) | healthy)];

def unmovable: [
  (app("stateful"; 1; [{minAvailable: 1}]) + {kind: "StatefulSet", on: [1]}),
  (app("recreate"; 1; [{minAvailable: 1}]) + {strategy: {type: "Recreate"}, on: [1]}),
  (app("no-surge"; 1; [{minAvailable: 1}]) + {strategy: {rollingUpdate: {maxSurge: 0, maxUnavailable: 1}}, on: [2]}),
  (app("one-volume"; 1; [{minAvailable: 1}]) + {hasClaim: true, on: [2]})
  | .staysBlocked = true
];

# The same in namespaces that allow restarts, and a StatefulSet of three. The pods stop slowly, because kubectl would miss one that is back
# under its name within 5 s.
def restartable: [unmovable[] | del(.staysBlocked)] + [app("members"; 3; [{minAvailable: "100%"}]) + {kind: "StatefulSet"}]
  | map(. + {isRestarted: true, stopsAfter: 8});

def group($name; $nodes; $workloads): . + {$name, atOnce: 1, termination: 2, newest: ($nodes - 1)}
  | .nodes = [range($nodes) | {name: "\($name)-n\(. + 1)", zone: "zone-1", cpus: 4}]
  | .order = [.nodes[].name]
  | .workloads = [$workloads | to_entries[] | .value + {namespace: "\($name)-\(.key + 1)"}];

# The input has the times.
def description($name):
  if $name == "alone" then group($name; 3; forty)
  elif $name == "helped" then group($name; 3; forty) | .workloads[range(0; 40; 2)].isInGit = true
  elif $name == "blocked" then group($name; 2; unmovable + [limit(2; blocking(0)), healthy])
  elif $name == "restarted" then group($name; 2; restartable + [limit(2; blocking(0)), healthy])
  # The drains of the race must end, so that they have a time.
  elif $name == "race-wide" then group($name; 1; [slow + {strategy: {rollingUpdate: {maxSurge: "100%"}}}]) | .limit = 900
  else group($name; 1; [slow]) | .limit = 900 end;

# ── Objects. The input is a description.

# Keeps the pods from the other old nodes.
def only_nodes($numbers): [.nodes | del(.[$numbers[] - 1])[].name] as $values | {affinity: {nodeAffinity: {
  requiredDuringSchedulingIgnoredDuringExecution: {nodeSelectorTerms: [{matchExpressions: [{key: "kubernetes.io/hostname", operator: "NotIn", $values}]}]}
}}};

# Applies a filter to a description with only one workload, for each workload, and puts the objects into its namespace.
def in_namespaces(objects): .workloads[] as $app | .workloads = [$app] | objects | del(.. | nulls)
  | if .metadata.namespace then .metadata.namespace = $app.namespace elif .spec.claimRef then .spec.claimRef.namespace = $app.namespace else . end;

def team_workloads: in_namespaces(.workloads[0] as $app |
  object("v1"; "Namespace"; $app.namespace) * if $app.isRestarted then {metadata: {labels: {"drainplan.dev/allow-delete": "true"}}} else {} end,
  (select($app.hasClaim) | bound_volume("data"; "ReadWriteOnce"; {csi: {driver: "ebs.csi.aws.com", volumeHandle: .name}})),
  workload($app) * {spec: {strategy: $app.strategy, template: {spec: (
    if $app.on then only_nodes($app.on) else {} end
    + if $app.hasClaim then {volumes: [{name: "data", persistentVolumeClaim: {claimName: "data"}}]} else {} end
  )}}},
  (select($app.hasAutoscaler) | namespaced("autoscaling/v2"; "HorizontalPodAutoscaler"; $app.name)
    + {spec: {scaleTargetRef: {apiVersion: "apps/v1", kind: "Deployment", name: $app.name}, minReplicas: 1, maxReplicas: 1}}));

def team_budgets: in_namespaces(budgets(""));

def team_jobs: in_namespaces(.workloads[0] as $app | select($app.jobOn) | namespaced("batch/v1"; "Job"; "migration") + {spec: {template: (
  template($app) * {spec: (only_nodes($app.jobOn) + {restartPolicy: "Never"})} | .metadata.annotations = {"sim.drainplan.dev/complete-after": "1s"}
)}});
