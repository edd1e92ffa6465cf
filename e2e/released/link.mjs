// Prints what "Copy a link with this cluster" copies, with the link.js of a release: node link.mjs LINK.JS < cluster.json
import { readFileSync } from 'node:fs';

const { pack, slim } = await import(`data:text/javascript,${encodeURIComponent(readFileSync(process.argv[2], 'utf8'))}`);
const manifest = `apiVersion: drainplan.dev/v1alpha1
kind: DrainPlan
metadata: {name: from-link}
spec:
  nodes: {names: [mid-drain, surge]}
  afterDrain: {then: Uncordon}
`;
const files = [{ name: 'cluster.json', text: slim(readFileSync(0, 'utf8')) }];
// Without this move of a slider the node surge is blocked.
const budgets = [{ namespace: 'default', name: 'single', unavailable: 1 }];
console.log(`http://127.0.0.1:8000/lab/#cluster=${await pack({ files, budgets, plan: { manifest } })}`);
