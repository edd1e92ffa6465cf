// A cluster as `kubectl get … -o json` prints it. The same numbers give the same cluster.
export function dump(nodes, podsPerNode, hasBlockers = true) {
  let state = 1;
  const random = (limit) => {
    state = (state * 48271) % 2147483647;
    return state % limit;
  };
  const hex = (length) => Array.from({ length }, () => random(16).toString(16)).join('');
  const uid = () => [8, 4, 4, 4, 12].map(hex).join('-');
  const before = (seconds) => new Date(Date.now() - seconds * 1000).toISOString().replace(/\.\d+/, '');
  const items = Array.from({ length: nodes }, (_, number) => ({
    apiVersion: 'v1',
    kind: 'Node',
    metadata: { name: `worker-${number + 1}`, uid: uid(), labels: { 'kubernetes.io/hostname': `worker-${number + 1}` } },
    spec: {},
    status: { allocatable: { cpu: '16', memory: '64Gi', pods: '110' }, conditions: [{ type: 'Ready', status: 'True' }] },
  }));
  for (let pods = 0, number = 0; pods < nodes * podsPerNode; number += 1) {
    const replicas = Math.min([1, 2, 2, 3, 3, 3, 5, 8, 12][random(9)], nodes * podsPerNode - pods);
    const [namespace, name, labels] = [`team-${number % 17}`, `app-${number}`, { app: `app-${number}` }];
    const deployment = { apiVersion: 'apps/v1', kind: 'Deployment', name, uid: uid(), controller: true };
    const set = { apiVersion: 'apps/v1', kind: 'ReplicaSet', name: `${name}-5c9d7f`, uid: uid(), controller: true };
    const spec = { replicas, selector: { matchLabels: labels }, template: { metadata: { labels } } };
    items.push({ apiVersion: 'apps/v1', kind: 'Deployment', metadata: { namespace, name, uid: deployment.uid }, spec });
    items.push({ apiVersion: 'apps/v1', kind: 'ReplicaSet', metadata: { namespace, name: set.name, uid: set.uid, ownerReferences: [deployment] }, spec });
    if (replicas > 1) {
      const limit = number % 25 || !hasBlockers ? { maxUnavailable: 1 } : { minAvailable: replicas };
      items.push({ apiVersion: 'policy/v1', kind: 'PodDisruptionBudget', metadata: { namespace, name, uid: uid(), generation: 1 }, spec: { ...limit, selector: { matchLabels: labels } } });
    }
    const startup = [5, 10, 20, 40][random(4)];
    for (let replica = 0; replica < replicas; replica += 1, pods += 1) {
      items.push({
        apiVersion: 'v1',
        kind: 'Pod',
        metadata: { namespace, name: `${set.name}-${hex(5)}${replica}`, uid: uid(), labels, creationTimestamp: before(90000), ownerReferences: [set] },
        spec: {
          nodeName: `worker-${((pods * 7) % nodes) + 1}`,
          terminationGracePeriodSeconds: 30,
          containers: [{ name: 'main', env: [{ name: 'PASSWORD', value: 'secret' }], lifecycle: { preStop: { sleep: { seconds: 28 } } }, resources: { requests: { cpu: '100m', memory: '128Mi' } } }],
        },
        status: {
          phase: 'Running',
          containerStatuses: [{ name: 'main', restartCount: 0, state: { running: {} } }],
          conditions: [
            { type: 'PodScheduled', status: 'True', lastTransitionTime: before(90000) },
            { type: 'Ready', status: 'True', lastTransitionTime: before(90000 - startup) },
          ],
        },
      });
    }
  }
  return { apiVersion: 'v1', kind: 'List', items };
}
