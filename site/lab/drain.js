// Draws a drain step by step: the nodes with their pods, the numbers of the budgets, and what happens.
import { clock, element, find, span } from './dom.js';
import { isReplica } from './scenario.js';

const SIGNS = { Ready: '✓', Starting: '…', Stopping: '×', Failing: '!', Finished: '–' };
const WORDS = { Ready: 'Ready', Starting: 'starting', Stopping: 'stopping', Failing: 'in a crash loop', Finished: 'finished' };
const WAITS = { slow: '◷', unclear: '✕', never: '✕' };
// Milliseconds that a step is shown.
const PACE = 900;

let steps = [];
let player;

export function show(answer) {
  stop();
  const start = new Date(answer.steps[0].at);
  steps = answer.steps.map((step) => ({ ...step, at: (new Date(step.at) - start) / 1000 }));
  const slider = find('#step');
  slider.max = steps.length - 1;
  // The first step in which a pod has to wait shows what this is about.
  slider.value = Math.max(0, steps.findIndex((step) => step.happenings.some(({ why }) => why)));
  find('#stage').hidden = false;
  find('#story').hidden = false;
  find('.player').hidden = steps.length === 1;
  find('#marks').replaceChildren(...steps.map(mark));
  find('#steps').replaceChildren(...steps.map(row));
  verdict(answer.forecast);
  draw();
}

const isDown = (step) => !step.nodes.some(({ pods }) => pods.some(({ name, state }) => state === 'Ready' && isReplica(name)));

// Returns for how many seconds no replica is Ready, until the last step.
const downtime = () => steps.slice(1).reduce((sum, step, number) => sum + (isDown(steps[number]) ? step.at - steps[number].at : 0), 0);

function verdict({ nodes, seconds, budgets }) {
  const blocked = nodes.filter((node) => node.blocked);
  const waits = nodes.flatMap((node) => node.waits);
  let [kind, title, text] = ['good', `✓ Done after ${span(seconds)}`, `All ${nodes.length} nodes are drained, and no pod has to wait.`];
  if (blocked.length) {
    kind = 'never';
    const isSure = blocked.every((node) => node.reason === 'Blocked');
    title = `✕ ${isSure ? 'Never' : 'Stuck'}: ${blocked.length} of ${nodes.length} nodes cannot be drained`;
    text = steps.flatMap((step) => step.happenings).find((happening) => happening.why && happening.kind !== 'slow')?.why ?? blocked[0].message;
  } else if (steps.some(isDown)) {
    kind = 'never';
    const outage = isDown(steps.at(-1)) ? 'still down' : `down for ${span(downtime())}`;
    title = `! Done after ${span(seconds)}, but the application is ${outage}`;
    text = `All ${nodes.length} nodes are drained. The application is down while none of its pods is Ready.`;
  } else if (waits.length && !budgets.length) {
    text = `All ${nodes.length} nodes are drained, and no eviction is refused. Between two nodes, the plan itself waits for the new pods.`;
  } else if (waits.length) {
    const waited = budgets.reduce((sum, budget) => sum + budget.seconds, 0);
    kind = 'slow';
    title = `◷ Slow, but it ends: after ${span(seconds)}`;
    text = `All ${nodes.length} nodes are drained. For ${span(waited)} pods have to wait until replacements are Ready.`;
  }
  const place = find('#verdict');
  place.className = kind;
  place.replaceChildren(element('strong', {}, title), element('span', {}, text));
}

// One column below the slider: whether pods have to wait, and how many evictions the budgets allow.
function mark({ happenings, budgets }) {
  const kind = happenings.map((happening) => happening.kind).find((found) => found in WAITS);
  const allowed = Math.min(...budgets.map((budget) => budget.allowed));
  return element('span', { className: kind ?? '' }, element('b', {}, kind ? WAITS[kind] : '·'), String(allowed));
}

function row({ at, happenings }, number) {
  const lines = happenings.map(({ kind, text, why }) => {
    const sign = kind in WAITS ? [element('b', {}, `${WAITS[kind]} `)] : [];
    return element('span', { className: kind }, ...sign, text, ...(why ? [element('small', {}, why)] : []));
  });
  const content = lines.length ? lines : ['The plan starts'];
  const button = element('button', { type: 'button', onclick: () => go(number) }, element('time', {}, clock(at)), element('span', {}, ...content));
  return element('li', {}, button);
}

function gauge({ expected, healthy, desired }) {
  const dots = Array.from({ length: Math.max(expected, healthy) }, (_, number) => {
    const dot = element('i', { className: number >= healthy ? '' : number >= desired ? 'up spare' : 'up' });
    return number === desired ? [element('b'), dot] : [dot];
  });
  const line = desired >= dots.length ? [element('b')] : [];
  return element('div', { className: 'gauge', 'aria-hidden': 'true' }, ...dots.flat(), ...line);
}

function budget(state) {
  const number = (name, value, className = '') => element('span', { className }, `${name} `, element('b', {}, String(value)));
  const numbers = [
    number('expectedPods', state.expected),
    number('currentHealthy', state.healthy),
    number('desiredHealthy', state.desired),
    number('disruptionsAllowed', state.allowed, state.allowed ? '' : 'zero'),
  ];
  const content = state.failed ? [element('p', { className: 'numbers' }, state.failed)] : [gauge(state), element('p', { className: 'numbers' }, ...numbers)];
  return element('div', { className: 'budget' }, element('h3', {}, `PDB ${state.name}`), ...content);
}

const waiting = { WillClear: 'waits', MayClear: 'waits', NeverClears: 'never' };

function pod({ name, state, waits }) {
  const text = `${name}: ${WORDS[state]}${waits ? `, ${waits === 'NeverClears' ? 'can never be evicted' : 'has to wait'}` : ''}`;
  return element('span', { className: `pod ${state} ${waiting[waits] ?? ''}`, title: text, role: 'img', 'aria-label': text }, SIGNS[state]);
}

function node({ name, cordoned, phase, pods }) {
  const word = phase === 'Done' ? 'done' : cordoned ? 'cordoned' : '';
  return element(
    'div',
    { className: `node ${cordoned ? 'cordoned' : ''}` },
    element('h3', {}, name, element('span', {}, word)),
    element('div', { className: 'pods' }, ...pods.map(pod)),
  );
}

function draw() {
  const number = Number(find('#step').value);
  const step = steps[number];
  const places = step.nodes.map(node);
  if (step.unplaced.length) places.push(node({ name: 'no node', pods: step.unplaced }));
  find('#nodes').replaceChildren(...places);
  find('#budgets').replaceChildren(...step.budgets.map(budget));
  find('#clock').value = clock(step.at);
  find('#step').setAttribute('aria-valuetext', `${clock(step.at)}: ${step.happenings.map(({ text }) => text).join('. ')}`);
  const rows = find('#steps');
  rows.querySelector('[aria-current]')?.removeAttribute('aria-current');
  const row = rows.children[number].firstChild;
  row.setAttribute('aria-current', 'step');
  // Scrolls the list, not the page.
  const [top, bottom] = [row.offsetTop - rows.offsetTop, row.offsetTop - rows.offsetTop + row.offsetHeight];
  if (top < rows.scrollTop) rows.scrollTop = top;
  else if (bottom > rows.scrollTop + rows.clientHeight) rows.scrollTop = bottom - rows.clientHeight;
}

function go(number) {
  find('#step').value = number;
  draw();
}

function stop() {
  clearInterval(player);
  player = undefined;
  find('#play').textContent = '▶';
  find('#play').setAttribute('aria-label', 'Play');
}

function play() {
  const slider = find('#step');
  if (Number(slider.value) === Number(slider.max)) go(0);
  find('#play').textContent = '❚❚';
  find('#play').setAttribute('aria-label', 'Pause');
  player = setInterval(() => {
    go(Number(slider.value) + 1);
    if (Number(slider.value) === Number(slider.max)) stop();
  }, PACE);
}

find('#play').addEventListener('click', () => (player ? stop() : play()));
find('#step').addEventListener('input', () => {
  stop();
  draw();
});
