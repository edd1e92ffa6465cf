// Prints what "Copy a link with this cluster" copies, with the lab of a release: node link.mjs LINK.JS PLUGIN < cluster.json
import { spawn } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { createInterface } from 'node:readline';

const { pack, shortened } = await import(`data:text/javascript,${encodeURIComponent(readFileSync(process.argv[2], 'utf8'))}`);
const manifest = `apiVersion: drainplan.dev/v1alpha1
kind: DrainPlan
metadata: {name: from-link}
spec:
  nodes: {names: [mid-drain, surge]}
  afterDrain: {then: Uncordon}
`;
const files = [{ name: 'cluster.json', text: readFileSync(0, 'utf8') }];
// Without this move of a slider the node surge is blocked.
const budgets = [{ namespace: 'default', name: 'single', unavailable: 1 }];
const plan = { manifest };

// The page asks the plugin which parts of the files go into a link. Without a display, the plugin opens no browser.
const env = { ...process.env, DISPLAY: undefined, WAYLAND_DISPLAY: undefined };
const lab = spawn(process.argv[3], ['lab'], { env, stdio: ['ignore', 'pipe', 'inherit'] });
try {
  const { value: greeting } = await createInterface(lab.stdout)[Symbol.asyncIterator]().next();
  const address = greeting?.match(/http:\S+/)?.[0];
  if (!address) throw new Error(`the plugin has printed no address: ${greeting}`);
  const body = JSON.stringify({ now: new Date(), files, budgets, plan, want: 'link' });
  const answer = await (await fetch(`${address}answer`, { method: 'POST', body })).json();
  if (!answer.files) throw new Error(JSON.stringify(answer));
  console.log(`http://127.0.0.1:8000/lab/#cluster=${await pack({ files: shortened(answer.files), budgets, plan })}`);
} finally {
  lab.kill();
}
