// The forecast of a whole cluster, from files or, with `kubectl drainplan lab`, from the present cluster.
import { element, find, span } from './dom.js';
import { copy, pack, shortened, unpack } from './link.js';
import { isLocal, Planner } from './planner.js';

const ALL_NODES = `apiVersion: drainplan.dev/v1alpha1
kind: DrainPlan
metadata:
  name: all-workers
spec:
  nodes:
    selector:
      matchExpressions:
      - {key: node-role.kubernetes.io/control-plane, operator: DoesNotExist}
  pace: {maxConcurrentNodes: 1}
  afterDrain: {then: Uncordon}
`;

const planner = new Planner();
// A link must not end the forecast that is on its way.
const linker = new Planner();
const text = find('#manifest-of-plan');
const choice = find('#plan');
// What the link holds.
let question = { files: [], budgets: [] };
// The budgets as they are in the files.
let sliders = [];
// The answer for the budgets as they are in the files.
let first;
// The time that all answers about a question are for.
let now;
// Answers for moves of the sliders, by what they change about budgets.
const prepared = new Map();
// How many answers people have asked for.
let asked = 0;

// Forecasts that take longer on average (in milliseconds) are not prepared.
const QUICK = 2000;
// How many moves of the sliders are prepared.
const MOST_PREPARED = 100;

// The choice of the provider's upgrade. No plan can have this name.
const UPGRADE = ':upgrade';

function plan() {
  if (choice.value === UPGRADE) return { upgradeOr: text.value };
  return choice.value ? { name: choice.value } : { manifest: text.value };
}

const about = (budgets, want) => ({ ...question, now, budgets, plan: plan(), want });

// Returns null after an error, and undefined if a newer question has come meanwhile.
async function ask(want) {
  asked += 1;
  const mine = asked;
  const place = find('#forecast');
  place.setAttribute('aria-busy', 'true');
  // What would save time is added to an answer that is right already.
  place.classList.toggle('outdated', want === 'forecast');
  try {
    const ready = want === 'forecast' && prepared.get(JSON.stringify(question.budgets));
    const answer = ready || (await planner.ask(about(question.budgets, want)));
    if (!answer || asked !== mine) return undefined;
    place.innerHTML = answer.html;
    showChanges(answer);
    place.classList.remove('outdated');
    place.setAttribute('aria-busy', 'false');
    return answer;
  } catch (error) {
    if (asked !== mine) return undefined;
    place.replaceChildren(element('p', { className: 'bad' }, error.message));
    place.classList.remove('outdated');
    place.setAttribute('aria-busy', 'false');
    return null;
  }
}

const changed = (answer) => answer.sliders.filter(({ unavailable, real }) => unavailable !== real);

// Says which budgets differ from the real ones, what that changes, and how to change the real ones.
function showChanges(answer) {
  const names = changed(answer).map(({ namespace, name }) => `${namespace}/${name}`);
  const effect = first ? `: ${difference(first, answer)}` : '';
  if (names.length) find('#forecast').prepend(element('p', { className: 'difference' }, `With the changed ${names.length > 1 ? 'PDBs' : 'PDB'} ${names.join(', ')}${effect}.`));
  const patches = [element('p', {}, 'These commands change the real PDBs in the same way:'), element('pre', {}, answer.patches.join('\n'))];
  const operated = changed(answer).filter(({ isOperated }) => isOperated).map(({ namespace, name }) => (
    element('p', {}, `An operator writes PDB ${namespace}/${name}, and would undo a patch. Change the resource of that operator instead.`)));
  find('#patches').replaceChildren(...(answer.patches.length ? patches : []), ...operated);
}

// Returns the changes of budgets when one slider is moved.
const moved = ({ namespace, name }, unavailable) => [
  ...question.budgets.filter((change) => change.namespace !== namespace || change.name !== name),
  { namespace, name, unavailable },
];

// Returns the changes of budgets that one move of a slider would make, small moves first.
function moves() {
  const all = sliders.flatMap((slider) => {
    const present = slider.input.valueAsNumber;
    const others = Array.from({ length: slider.pods + 1 }, (_, unavailable) => unavailable).filter((other) => other !== present);
    return others.map((unavailable) => ({ distance: Math.abs(unavailable - present), budgets: moved(slider, unavailable) }));
  });
  return all.sort((one, other) => one.distance - other.distance).map(({ budgets }) => budgets);
}

// Asks what each move of a slider would change, so that the answer is there at once. The present answer is known.
async function prepare(present) {
  const mine = asked;
  const next = new Map(moves().slice(0, MOST_PREPARED).map((budgets) => [JSON.stringify(budgets), budgets]));
  [...prepared.keys()].filter((key) => !next.has(key)).forEach((key) => prepared.delete(key));
  for (const slider of sliders) prepared.set(JSON.stringify(moved(slider, slider.input.valueAsNumber)), present);
  let deadline = performance.now();
  for (const [key, budgets] of next) {
    if (prepared.has(key)) continue;
    deadline += QUICK;
    const answer = await planner.ask(about(budgets, 'forecast'), 0).catch(() => undefined);
    if (asked !== mine || !answer) return;
    prepared.set(key, answer);
    if (performance.now() > deadline) return;
  }
}

async function start() {
  now = new Date().toISOString();
  prepared.clear();
  first = undefined;
  const answer = await ask('forecast');
  if (!answer) return answer;
  if (!answer.hasProvider) choice.querySelector(`[value="${UPGRADE}"]`)?.remove();
  text.disabled = Boolean(choice.value);
  const known = [...choice.options].map(({ value }) => value);
  choice.append(...answer.plans.filter((name) => !known.includes(name)).map((name) => element('option', { value: name }, name)));
  find('#loaded').replaceChildren(...answer.warnings.map((warning) => element('span', { className: 'bad' }, `${warning}. `)));
  sliders = answer.sliders.map((budget) => ({ ...budget, input: element('input', { type: 'range', min: 0, max: budget.pods, value: budget.unavailable }) }));
  const title = element('p', {}, 'These PDBs block a node or cost the most time. Further right, a PDB allows more evictions at once:');
  find('#sliders').replaceChildren(...(sliders.length ? [title, ...sliders.map(label)] : []));
  find('#cluster-actions').hidden = isLocal;
  if (changed(answer).length) {
    const mine = asked;
    const unchanged = await planner.ask(about([], 'forecast')).catch(() => undefined);
    if (asked !== mine) return answer;
    first = unchanged;
    find('#forecast .difference').remove();
    showChanges(answer);
  } else {
    first = answer;
  }
  // Says what would save time, which takes longer.
  const savings = sliders.length && (answer.upgrade ? answer : await ask('savings'));
  if (savings) prepare(savings);
  return answer;
}

function label(slider) {
  const { namespace, name, pods, field, input } = slider;
  const value = element('b');
  const show = () => {
    value.textContent = `${field}: ${field === 'maxUnavailable' ? input.valueAsNumber : pods - input.valueAsNumber} of ${pods}`;
    input.setAttribute('aria-valuetext', value.textContent);
  };
  show();
  input.addEventListener('input', async () => {
    show();
    question.budgets = moved(slider, input.valueAsNumber);
    const answer = await ask('forecast');
    if (answer) prepare(answer);
  });
  return element('label', {}, `${namespace}/${name} `, value, input);
}

// Says what the changed budgets change about an answer.
function difference({ forecast: before, upgrade: earlier }, { forecast: after, upgrade }) {
  if (upgrade) {
    const [was, is] = [earlier, upgrade].map(({ pools }) => pools.filter(({ result }) => result === 'Succeeds').length);
    return `${is} of ${upgrade.pools.length} node pools succeed${is === was ? ', as before' : ` instead of ${was}`}`;
  }
  const [blockedBefore, blocked] = [before, after].map(({ nodes }) => nodes.filter((node) => node.blocked).length);
  if (blocked) return `${blocked} of ${after.nodes.length} nodes are blocked`;
  if (blockedBefore) return 'no node is blocked';
  const saved = before.seconds - after.seconds;
  if (!saved) return 'no difference';
  return saved > 0 ? `${span(saved)} earlier` : `${span(-saved)} later`;
}

async function read(files) {
  const texts = await Promise.all([...files].map(async (file) => ({ name: file.name, text: await file.text() })));
  // A file with nothing but a plan is the question, and changes nothing about the cluster.
  const isPlan = ({ text: content }) => /^\s*kind: DrainPlan\s*$/m.test(content) && !/^\s*kind: (List|Node|Pod)\s*$/m.test(content);
  const plans = texts.filter(isPlan);
  const others = texts.filter((file) => !isPlan(file));
  const { files: before } = question;
  if (plans.length) text.value = plans[0].text;
  if (others.length) question.files = others;
  question.budgets = [];
  if (!question.files.length) {
    find('#forecast').replaceChildren(element('p', {}, 'Now drop the objects of the cluster, too.'));
    return;
  }
  // Files that cannot be read do not replace the cluster.
  if ((await begin(plans.length ? '' : UPGRADE)) === null && before.length) question.files = before;
}

// Asks about the upgrade, about a plan of the files or, without a name, about the one in the text.
function begin(name) {
  choice.replaceChildren(element('option', { value: UPGRADE }, 'the next upgrade by the provider'), element('option', { value: '' }, 'the plan below'));
  if (name && name !== UPGRADE) choice.append(element('option', { value: name }, name));
  choice.value = name;
  find('#question').hidden = false;
  find('#ask').hidden = true;
  return start();
}

text.value = ALL_NODES;
text.addEventListener('input', start);
choice.addEventListener('change', start);

const drop = find('#drop');
find('#files').addEventListener('change', (event) => read(event.target.files));
for (const type of ['dragover', 'dragleave', 'drop']) {
  drop.addEventListener(type, (event) => {
    event.preventDefault();
    drop.classList.toggle('over', type === 'dragover');
    if (type === 'drop') read(event.dataTransfer.files);
  });
}

find('#share-cluster').addEventListener('click', async (event) => {
  try {
    const { files } = await linker.ask(about(question.budgets, 'link'));
    copy(event.target, `#cluster=${await pack({ files: shortened(files), budgets: question.budgets, plan: plan() })}`);
  } catch (error) {
    find('#link-problem').textContent = error.message;
  }
});

// Opens a link that holds a cluster.
export async function open(packed) {
  if (isLocal && find('#question').hidden) begin(UPGRADE);
  if (isLocal || !packed) return;
  try {
    const { plan: { manifest, name, upgradeOr }, ...rest } = await unpack(packed);
    question = rest;
    text.value = manifest ?? upgradeOr ?? text.value;
    begin(upgradeOr ? UPGRADE : (name ?? ''));
  } catch {
    find('#forecast').replaceChildren(element('p', { className: 'bad' }, 'This link is not complete. Ask for a new one, or for the file.'));
  }
}
