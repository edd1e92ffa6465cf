// Links that hold a whole cluster: compressed, behind the #, which browsers never send to a server.

// Kubernetes writes a lot that does not matter for a drain.
const UNUSED = new Set(['args', 'containerID', 'env', 'envFrom', 'hostIP', 'hostIPs', 'image', 'imageID', 'imagePullPolicy', 'images',
  'kubectl.kubernetes.io/last-applied-configuration', 'livenessProbe', 'podIP', 'podIPs', 'securityContext',
  'selfLink', 'startupProbe', 'terminationMessagePath', 'terminationMessagePolicy', 'volumeMounts', 'volumesInUse']);

// Of probes and hooks only the times matter, and of ports those of the node. Commands and headers may be secret.
const TIMES = new Map([
  ['ports', (ports) => (ports?.some?.(({ hostPort }) => hostPort) ? ports : undefined)],
  ['command', (command) => [command].flat().join(' ').match(/\b(sleep)\W+(\d+)s?\b/)?.slice(1)],
  ['lifecycle', (hooks) => (hooks?.preStop ? { preStop: { sleep: hooks.preStop.sleep, exec: hooks.preStop.exec } } : undefined)],
  ['readinessProbe', (probe) => probe && { initialDelaySeconds: probe.initialDelaySeconds, periodSeconds: probe.periodSeconds }],
]);

// Managed fields matter if they say who has cordoned a node, or that drainplan has scaled a Deployment.
const matters = ({ manager, fieldsV1 }) => manager?.startsWith('drainplan') || fieldsV1?.['f:spec']?.['f:unschedulable'];

const UID = /[0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12}/g;

// Returns the text of a file without what the planner does not read, and without what may be secret. Short uids make short links.
export function slim(text) {
  const numbers = new Map();
  const short = (uid) => numbers.get(uid) ?? numbers.set(uid, `u${numbers.size}`).get(uid);
  const keep = (key, value) => (UNUSED.has(key) || (key === 'managedFields' && !value.some(matters)) ? undefined : value);
  const reduce = (key, value) => (TIMES.has(key) && typeof value === 'object' ? TIMES.get(key)(value) : keep(key, value));
  try {
    return JSON.stringify(JSON.parse(text, reduce)).replace(UID, short);
  } catch {
    // YAML stays as it is.
    return text;
  }
}

export async function pack(content) {
  const stream = new Blob([JSON.stringify(content)]).stream().pipeThrough(new CompressionStream('deflate-raw'));
  const bytes = new Uint8Array(await new Response(stream).arrayBuffer());
  let text = '';
  for (const byte of bytes) text += String.fromCharCode(byte);
  return btoa(text).replaceAll('+', '-').replaceAll('/', '_').replace(/=+$/, '');
}

export async function unpack(text) {
  const bytes = Uint8Array.from(atob(text.replaceAll('-', '+').replaceAll('_', '/')), (character) => character.charCodeAt(0));
  const stream = new Blob([bytes]).stream().pipeThrough(new DecompressionStream('deflate-raw'));
  return new Response(stream).json();
}

// Copies the address of this page with another part behind the #, and says so on the button.
export async function copy(button, address) {
  const url = new URL(address, document.location).href;
  const label = button.textContent;
  try {
    await navigator.clipboard.writeText(url);
    button.textContent = url.length > 8000 ? `Copied (${Math.round(url.length / 1000)} KB: some chats cut such links)` : 'Copied';
  } catch {
    // Without permission to write to the clipboard, the address bar has the link.
    document.location.hash = address;
    button.textContent = 'The link is in the address bar';
  }
  setTimeout(() => (button.textContent = label), 4000);
}
