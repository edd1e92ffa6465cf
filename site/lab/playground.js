// The playground: controls, examples, and the drain that follows from them.
import { element, find } from './dom.js';
import { show } from './drain.js';
import { Planner } from './planner.js';
import { presets } from './presets.js';
import { defaults, objects, request, written } from './scenario.js';

const controls = find('#controls');
const planner = new Planner();
let scenario;
// What the last request was about.
let asked;

// Only what differs from the defaults is in the address.
export const toAddress = () => {
  const changed = Object.entries(scenario).filter(([name, value]) => value !== defaults[name]);
  return changed.length ? `#${new URLSearchParams(changed)}` : '#playground';
};

export function open(address) {
  // Without a scenario in the address, the last one stays.
  if (scenario && !Object.keys(defaults).some((name) => address.has(name))) {
    history.replaceState(undefined, '', toAddress());
  } else {
    scenario = fromAddress(address);
    fill();
    change();
  }
  const describe = ([name, text]) => {
    if (name === 'playground') return [];
    if (!Object.hasOwn(defaults, name)) return `The link has the setting ${name}, which the Playground does not know.`;
    return text === String(scenario[name]) ? [] : `The link has ${name}=${text}, which the Playground cannot show. It shows ${name}=${scenario[name]}.`;
  };
  find('#wrong-link').textContent = [...address].flatMap(describe).join(' ');
}

function fromAddress(address) {
  const given = Object.entries(defaults).map(([name, value]) => {
    const text = address.get(name);
    if (text === null) return [name, value];
    if (typeof value === 'number') return [name, /^\d+$/.test(text) ? Number(text) : value];
    return [name, [...controls.elements[name].options].some((option) => option.value === text) ? text : value];
  });
  return Object.fromEntries(given);
}

// Sets the controls to the scenario.
function fill() {
  const { replicas, nodes, amount, failing, atOnce } = controls.elements;
  // The limits of the others follow from these two, once they are within their own.
  [replicas.value, nodes.value] = [scenario.replicas, scenario.nodes];
  amount.max = scenario.unit === 'percent' ? 100 : replicas.value;
  failing.max = replicas.value;
  atOnce.max = nodes.value;
  for (const [name, value] of Object.entries(scenario)) controls.elements[name].value = value;
  // The browser keeps the values within their limits.
  read();
  for (const slider of controls.querySelectorAll('[type=range]')) slider.parentElement.querySelector('b').textContent = slider.value;
  find('#amount-name').textContent = scenario.field;
  if (scenario.unit === 'percent') controls.elements.amount.parentElement.querySelector('b').textContent += ' %';
  find('#manifest').textContent = `spec:\n  ${scenario.field}: ${written(scenario)}\n  selector: {matchLabels: {app: web}}${
    scenario.policy === 'AlwaysAllow' ? '\n  unhealthyPodEvictionPolicy: AlwaysAllow' : ''}`;
}

function read() {
  for (const [name, value] of Object.entries(defaults)) {
    const { value: text } = controls.elements[name];
    scenario[name] = typeof value === 'number' ? Number(text) : text;
  }
}

async function change() {
  find('#wrong-link').textContent = '';
  const chosen = presets.find((preset) => Object.keys(defaults).every((name) => scenario[name] === { ...defaults, ...preset.scenario }[name]));
  find('#trap').textContent = chosen?.text ?? '';
  for (const button of find('.presets').children) button.setAttribute('aria-pressed', button.textContent === chosen?.name);
  const now = Date.now();
  asked = { scenario: { ...scenario }, now };
  const drain = find('#drain');
  drain.setAttribute('aria-busy', 'true');
  try {
    const answer = await planner.ask(request(scenario, now));
    // A newer request is on its way.
    if (!answer) return;
    show(answer);
  } catch (error) {
    find('#verdict').className = 'never';
    find('#verdict').textContent = error.message;
    find('#stage').hidden = true;
    find('#story').hidden = true;
  }
  drain.setAttribute('aria-busy', 'false');
}

find('#objects').addEventListener('click', ({ currentTarget: link }) => {
  const file = new Blob([JSON.stringify(objects(asked.scenario, asked.now), null, 1)], { type: 'application/json' });
  URL.revokeObjectURL(link.href);
  link.href = URL.createObjectURL(file);
});
controls.addEventListener('submit', (event) => event.preventDefault());
controls.addEventListener('input', () => {
  const { unit } = scenario;
  read();
  // One pod is not one percent.
  if (unit !== scenario.unit) {
    const part = scenario.unit === 'percent' ? 100 / scenario.replicas : scenario.replicas / 100;
    scenario.amount = Math.round(scenario.amount * part);
  }
  fill();
  history.replaceState(undefined, '', toAddress());
  change();
});

find('.presets').replaceChildren(
  ...presets.map((preset) => {
    const choose = () => {
      scenario = { ...defaults, ...preset.scenario };
      fill();
      history.replaceState(undefined, '', toAddress());
      change();
    };
    return element('button', { type: 'button', onclick: choose }, preset.name);
  }),
);
