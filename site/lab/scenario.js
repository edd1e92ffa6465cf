// The playground's cluster: from the positions of the controls to Kubernetes objects, which `kubectl drainplan forecast
// --from FILE` reads as well.

export const defaults = {
  replicas: 6,
  nodes: 3,
  startup: 40,
  field: 'maxUnavailable',
  amount: 1,
  unit: 'pods',
  failing: 0,
  policy: 'IfHealthyBudget',
  atOnce: 1,
  free: 10,
  extra: 'nothing',
};

const names = { namespace: 'shop', budget: 'web', deployment: 'web', set: 'web-5d9c7' };
const ago = (now, seconds) => new Date(now - seconds * 1000).toISOString().replace(/\.\d+/, '');

export const isReplica = (pod) => pod.startsWith(names.deployment);

export const nodeNames = (scenario) => Array.from({ length: scenario.nodes }, (_, number) => `node-${number + 1}`);

export const written = (scenario) => (scenario.unit === 'percent' ? `${scenario.amount}%` : scenario.amount);

const budget = (name, scenario) => ({
  apiVersion: 'policy/v1',
  kind: 'PodDisruptionBudget',
  metadata: { namespace: names.namespace, name, uid: `budget-${name}`, generation: 1 },
  spec: {
    [scenario.field]: written(scenario),
    selector: { matchLabels: { app: 'web' } },
    unhealthyPodEvictionPolicy: scenario.policy,
  },
});

const pod = (name, node, now, owner, { status, startup }) => ({
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: {
    namespace: names.namespace,
    name,
    uid: `pod-${name}`,
    labels: { app: 'web' },
    creationTimestamp: ago(now, 7200),
    ownerReferences: [{ ...owner, controller: true }],
  },
  spec: { nodeName: node, terminationGracePeriodSeconds: 5, containers: [{ name: 'main', resources: { requests: { cpu: '100m' } } }] },
  status: {
    ...status,
    conditions: [
      { type: 'PodScheduled', status: 'True', lastTransitionTime: ago(now, 7200) },
      { type: 'Ready', status: startup === undefined ? 'False' : 'True', lastTransitionTime: ago(now, 7200 - (startup ?? 0)) },
    ],
  },
});

// Returns the objects of the cluster at a time.
export function objects(scenario, now) {
  const nodes = nodeNames(scenario);
  const perNode = Math.ceil(scenario.replicas / scenario.nodes);
  const set = { apiVersion: 'apps/v1', kind: 'ReplicaSet', name: names.set, uid: 'set-web' };
  const deployment = { apiVersion: 'apps/v1', kind: 'Deployment', name: names.deployment, uid: 'deployment-web' };
  const replicas = { replicas: scenario.replicas, selector: { matchLabels: { app: 'web' } }, template: { metadata: { labels: { app: 'web' } } } };
  const list = nodes.map((name) => ({
    apiVersion: 'v1',
    kind: 'Node',
    metadata: { name, uid: `uid-${name}`, labels: { 'kubernetes.io/hostname': name } },
    status: {
      allocatable: { cpu: '64', memory: '256Gi', pods: `${perNode + scenario.free}` },
      conditions: [{ type: 'Ready', status: 'True' }],
    },
  }));
  list.push(
    { apiVersion: 'apps/v1', kind: 'Deployment', metadata: { namespace: names.namespace, name: names.deployment, uid: deployment.uid }, spec: replicas },
    {
      apiVersion: 'apps/v1',
      kind: 'ReplicaSet',
      metadata: { namespace: names.namespace, name: names.set, uid: set.uid, ownerReferences: [{ ...deployment, controller: true }] },
      spec: replicas,
    },
    budget(names.budget, scenario),
  );
  for (let number = 0; number < scenario.replicas; number += 1) {
    const fails = number < scenario.failing;
    const waiting = { waiting: { reason: 'CrashLoopBackOff' } };
    const container = { name: 'main', restartCount: fails ? 12 : 0, state: fails ? waiting : { running: {} } };
    const status = { phase: 'Running', containerStatuses: [container] };
    const name = `${names.set}-${'abcdefghijklmnopqrstuvwxyz'[number]}`;
    list.push(pod(name, nodes[number % nodes.length], now, set, { status, startup: fails ? undefined : scenario.startup }));
  }
  if (scenario.extra === 'budget') list.push(budget('team', scenario));
  if (scenario.extra === 'job' || scenario.extra === 'running-job') {
    const finished = scenario.extra === 'job';
    const job = { apiVersion: 'batch/v1', kind: 'Job', name: 'report', uid: 'job-report' };
    const status = finished ? { succeeded: 1, conditions: [{ type: 'Complete', status: 'True' }] } : { active: 1 };
    list.push({ apiVersion: 'batch/v1', kind: 'Job', metadata: { namespace: names.namespace, name: 'report', uid: job.uid }, spec: {}, status });
    list.push(pod('report-x7k2p', nodes[0], now, job, finished ? { status: { phase: 'Succeeded' } } : { status: { phase: 'Running' }, startup: 1 }));
  }
  return { apiVersion: 'v1', kind: 'List', items: list };
}

// Returns the manifest of the plan that drains all nodes.
export const plan = (scenario) => ({
  apiVersion: 'drainplan.dev/v1alpha1',
  kind: 'DrainPlan',
  metadata: { name: 'playground' },
  spec: {
    nodes: { names: nodeNames(scenario) },
    pace: { maxConcurrentNodes: scenario.atOnce },
    afterDrain: { then: 'Uncordon' },
  },
});

export const request = (scenario, now = Date.now()) => ({
  now: new Date(now).toISOString(),
  files: [{ name: 'playground.json', text: JSON.stringify(objects(scenario, now)) }],
  plan: { manifest: JSON.stringify(plan(scenario)) },
  // Pods that all crash do not show this time.
  startup: scenario.startup,
  want: 'steps',
});
