// Drives the site in a real browser, and compares what the lab shows with `kubectl drainplan forecast` on the same objects.
//   make test-site NAME=WORD
import assert from 'node:assert/strict';
import { execFileSync, spawn, spawnSync } from 'node:child_process';
import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { get } from 'node:http';
import { createRequire } from 'node:module';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, before, test } from 'node:test';
import { span } from '../lab/dom.js';
import { presets } from '../lab/presets.js';
import { defaults, plan } from '../lab/scenario.js';
import { firstLine, start } from './browser.mjs';
import { dump } from './dump.mjs';

// Without optimizations, the forecast of a large dump takes minutes.
const PLUGIN = `${process.env.CARGO_TARGET_DIR ?? 'target'}/quick/kubectl-drainplan`;
const folder = mkdtempSync(join(tmpdir(), 'site-test-'));
let browser;
let server;
let address;

before(async () => {
  ({ browser, server, address } = await start());
});
after(async () => {
  await browser?.close();
  server?.kill();
  rmSync(folder, { recursive: true });
});

// Opens a page. Errors, blocked content and requests to other hosts fail the test.
async function open(path, options = {}) {
  const context = await browser.newContext({ viewport: { width: 1200, height: 900 }, permissions: ['clipboard-read', 'clipboard-write'], ...options });
  // Keeps what the planner answers, and the changed budgets that each answer is about.
  await context.addInitScript(() => {
    window.answers = [];
    window.requests = 0;
    window.Worker = class extends Worker {
      constructor(...options) {
        super(...options);
        this.addEventListener('message', ({ data }) => window.answers.push({ ...JSON.parse(data), budgets: this.budgets }));
      }
      postMessage(message) {
        window.requests += 1;
        this.budgets = JSON.parse(message.request).budgets;
        super.postMessage(message);
      }
    };
  });
  const page = await context.newPage();
  page.problems = [];
  page.on('console', (message) => message.type() === 'error' && page.problems.push(message.text()));
  page.on('pageerror', (error) => page.problems.push(error.message));
  page.on('request', (request) => {
    if (!/^(http:\/\/127\.0\.0\.1|blob:|data:)/.test(request.url())) page.problems.push(`request to ${request.url()}`);
  });
  await page.goto(new URL(path, address).href);
  return page;
}

async function close(page) {
  assert.deepEqual(page.problems, []);
  await page.context().close();
}

// Waits until a condition holds, and returns its value.
async function until(condition, timeout = 20_000) {
  for (const since = Date.now(); Date.now() - since < timeout; ) {
    const value = await condition();
    if (value) return value;
    await new Promise((done) => setTimeout(done, 50));
  }
  throw new Error(`not within ${timeout / 1000} s: ${condition}`);
}

// Waits for the answer to the last change.
const answered = (page, selector = '#drain') => page.locator(`${selector}[aria-busy="false"]`).waitFor({ state: 'attached', timeout: 300_000 });

function forecast(objects, manifest) {
  const [from, file] = ['objects.json', 'plan.json'].map((name) => join(folder, name));
  writeFileSync(from, objects);
  writeFileSync(file, manifest);
  const run = () => execFileSync(PLUGIN, ['forecast', '--from', from, '-f', file, '-o', 'json'], { stdio: ['ignore', 'pipe', 'ignore'], maxBuffer: 1e9 });
  try {
    return JSON.parse(run());
  } catch (error) {
    // Some nodes are blocked.
    assert.equal(error.status, 3, error.message);
    return JSON.parse(error.stdout);
  }
}

// Times of the day differ, and durations by a second.
const plain = (message) => message?.replace(/\d{4}-\d\d-\d\dT[\d:.]+Z/g, 'TIME');
const outline = ({ nodes, budgets, noRoomFor }) => ({
  nodes: nodes.map((node) => [node.name, node.blocked, node.reason, plain(node.message), node.waits.map((wait) => [wait.reason, wait.budget, wait.pods])]),
  budgets: budgets.map(({ namespace, name }) => `${namespace}/${name}`),
  noRoomFor: noRoomFor.map(({ owner, pods }) => [owner, pods]),
});
function same(shown, expected) {
  assert.deepEqual(outline(shown), outline(expected));
  assert.ok(Math.abs(shown.seconds - expected.seconds) <= 1 + expected.seconds / 1000, `${shown.seconds} s, expected ${expected.seconds} s`);
}

for (const [number, preset] of presets.entries()) {
  test(`the example “${preset.name}” shows what kubectl drainplan forecast says`, async () => {
    const page = await open('lab/');
    await answered(page);
    await page.getByRole('button', { name: preset.name, exact: true }).click();
    await answered(page);
    const saved = page.waitForEvent('download');
    await page.getByRole('link', { name: 'Save its objects' }).click();
    const objects = readFileSync(await (await saved).path(), 'utf8');
    const expected = forecast(objects, JSON.stringify(plan({ ...defaults, ...preset.scenario })));
    same(await page.evaluate(() => window.answers.at(-1).forecast), expected);
    const verdict = page.locator('#verdict');
    const blocked = expected.nodes.filter((node) => node.blocked);
    if (blocked.length) {
      assert.equal(await verdict.getAttribute('class'), 'never');
      assert.match(await verdict.textContent(), new RegExp(`${blocked.length} of ${expected.nodes.length} nodes cannot be drained`));
      // The same budget and the same remedy.
      const why = await verdict.locator('span').textContent();
      assert.ok(plain(blocked[0].message).includes(plain(why)), `${blocked[0].message} should contain: ${why}`);
    } else {
      assert.equal(number, 0, 'only the first example works');
      assert.equal(await verdict.getAttribute('class'), 'slow');
      const times = [-1, 0, 1].map((difference) => `after ${span(expected.seconds + difference)}`);
      const shown = await verdict.textContent();
      assert.ok(times.some((time) => shown.includes(time)), `${shown} should contain ${times[1]}`);
      assert.equal(await page.locator('#steps li', { hasText: 'is drained' }).count(), expected.nodes.length);
    }
    await close(page);
  });
}

test('a finished Job under the selector leaves with its node, and the drain ends', async () => {
  const page = await open('lab/');
  await answered(page);
  await page.getByRole('button', { name: 'A Job under the selector' }).click();
  await page.locator('#verdict.never').waitFor();
  await page.locator('select[name=extra]').selectOption('job');
  await page.locator('#verdict', { hasText: 'All 3 nodes are drained' }).waitFor();
  await close(page);
});

test('a slider changes the drain with the keyboard alone, and the link keeps it', async () => {
  const page = await open('lab/');
  await answered(page);
  const before = await page.locator('#verdict').textContent();
  const slider = page.getByRole('slider', { name: 'maxUnavailable' });
  for (let tabs = 0; !(await slider.evaluate((element) => element === document.activeElement)); tabs += 1) {
    assert.ok(tabs < 40, 'the slider cannot be reached with the Tab key');
    await page.keyboard.press('Tab');
  }
  await page.keyboard.press('ArrowRight');
  await until(async () => (await page.locator('#verdict').textContent()) !== before);
  await answered(page);
  const faster = await page.locator('#verdict').textContent();
  assert.match(await page.locator('#manifest').textContent(), /maxUnavailable: 2/);

  await page.getByRole('button', { name: 'Copy a link' }).press('Enter');
  const other = await open(await until(() => page.evaluate(() => navigator.clipboard.readText())));
  await answered(other);
  // The seconds depend on the time of day.
  const minutes = (text) => text.match(/.*? \d+ min/)[0];
  assert.equal(minutes(await other.locator('#verdict').textContent()), minutes(faster));
  await close(other);

  await page.getByRole('slider', { name: 'Step of the drain' }).press('Home');
  assert.equal(await page.locator('#steps [aria-current]').textContent(), '0:00The plan starts');
  await close(page);
});

// Times alone say nothing about a busy machine, so they are compared with others in the same browser: here with ten million steps.
const REFERENCE = `() => {
  const since = performance.now();
  let value = 1;
  for (let number = 0; number < 1e7; number += 1) value = (Math.imul(value, 1103515245) + number) | 0;
  return performance.now() - since + (value === 0.5 ? 1 : 0);
}`;

test('a slider move is answered at once', async () => {
  const page = await open('lab/');
  await answered(page);
  const [time, reference] = await page.evaluate(async (source) => {
    const measure = eval(source);
    const [slider, drain] = ['[name=startup]', '#drain'].map((selector) => document.querySelector(selector));
    const [seen, references] = [[], []];
    for (let value = 10; value < 200; value += 10) {
      references.push(measure());
      const since = performance.now();
      slider.value = value;
      slider.dispatchEvent(new Event('input', { bubbles: true }));
      while (drain.getAttribute('aria-busy') === 'true') await new Promise(requestAnimationFrame);
      seen.push(performance.now() - since);
    }
    return [seen, references].map((times) => times.sort((a, b) => a - b)[Math.floor(times.length / 2)]);
  }, REFERENCE);
  const text = `answered after ${time.toFixed()} ms (median); ten million steps take ${reference.toFixed()} ms`;
  console.log(text);
  assert.ok(time < 2 * reference, text);
  await close(page);
});

const manifestOf = (page) => page.locator('#manifest-of-plan').inputValue();
async function compare(nodes, podsPerNode, answerMilliseconds = [], hasBlockers = true) {
  const objects = JSON.stringify(dump(nodes, podsPerNode, hasBlockers));
  const page = await open('lab/#cluster');
  // The page's clock advances only by the given time of each answer, so the speed of the machine decides nothing.
  await page.evaluate((times) => {
    performance.now = () => times.slice(0, window.answers.length).reduce((sum, time) => sum + time, 0);
  }, answerMilliseconds);
  await page.locator('#files').setInputFiles({ name: 'cluster.json', mimeType: 'application/json', buffer: Buffer.from(objects) });
  await answered(page, '#forecast');
  const expected = forecast(objects, await manifestOf(page));
  const rows = await page.locator('#forecast .timeline .name').count();
  assert.equal(rows, expected.nodes.filter((node) => !node.blocked).length);
  same(await page.evaluate(() => window.answers[0].forecast), expected);
  return { page, expected };
}

test('a dump of 200 nodes gets the forecast of the command line', async () => {
  const { page } = await compare(200, 15);
  await close(page);
});

test('a link holds a cluster, and its sliders say what would be faster', async () => {
  // A plan that fails gets no advice.
  const { page, expected } = await compare(10, 12, [], false);
  const { namespace, name } = expected.budgets.find((budget) => budget.fasterBy.length);
  const slider = page.getByRole('slider', { name: `${namespace}/${name} ` });
  await slider.press('End');
  const most = Number(await slider.getAttribute('max'));
  const seconds = (of) => of.evaluate(([name, most]) => window.answers.find(({ budgets: [change] }) => change?.name === name && change.unavailable === most).forecast.seconds, [name, most]);
  await page.getByText(`With the changed PDB ${namespace}/${name}: `).waitFor({ timeout: 60_000 });
  await page.getByRole('button', { name: 'Copy a link with this cluster' }).click();
  await page.getByText(/^Copied/).waitFor();
  const link = await page.evaluate(() => navigator.clipboard.readText());
  assert.ok(!link.includes('secret'));
  const other = await open(link);
  await answered(other, '#forecast');
  const [before, after] = [expected.seconds, await seconds(page)];
  assert.ok(after < before - 2, `${after} s instead of ${before} s`);
  assert.ok(Math.abs((await seconds(other)) - after) <= 1, 'the link has other budgets');
  assert.equal(await other.locator('#forecast .timeline .name').count(), expected.nodes.filter((node) => !node.blocked).length);
  await close(other);
  await close(page);
});

// Returns what a command prints, whatever its verdict.
const printed = (...words) => spawnSync(PLUGIN, words, { encoding: 'utf8', maxBuffer: 1e9 });
const oneLine = (text) => text.replace(/\s+/g, ' ').trim();

async function withPlugin(file, check, options = {}) {
  const lab = spawn(PLUGIN, ['lab', '--from', file]);
  try {
    const page = await open((await firstLine(lab)).match(/http:\S+/)[0], options);
    await check(page);
    await close(page);
  } finally {
    lab.kill();
  }
}

async function withWebAssembly(file, check, options = {}) {
  const page = await open('lab/#cluster', options);
  await page.locator('#files').setInputFiles(file);
  await check(page);
  await close(page);
}

const DUMPS = ['healthy', 'blocked', 'order', 'host-data', 'unreadable-budget', 'karpenter-budget', 'slow-start'].map((name) => `tests/dumps/verdicts/${name}.json`);
for (const [name, opened] of [['the plugin', withPlugin], ['WebAssembly', withWebAssembly]]) {
  for (const file of [...DUMPS, 'tests/dumps/hpa-day.json']) {
    test(`with ${name}, the lab says about ${file} what the terminal says`, () => opened(file, async (page) => {
      await answered(page, '#forecast');
      const terminal = printed('forecast', '--from', file, '--all');
      const { pools, notChecked } = JSON.parse(printed('forecast', '--from', file, '-o', 'json').stdout);
      assert.ok(oneLine(terminal.stdout).startsWith(await page.locator('#forecast h1').textContent()), terminal.stdout);
      const rows = await page.locator('#forecast .pools tr:has(td)').evaluateAll((all) => all.map((row) => [...row.cells].map((cell) => cell.textContent).join(' ')));
      assert.equal(rows.length, pools.length);
      for (const row of rows) assert.ok(oneLine(terminal.stdout).includes(row), `${row} is not in ${terminal.stdout}`);
      const shown = oneLine(await page.locator('#cluster').textContent());
      const problems = pools.flatMap((pool) => [...pool.problems, ...pool.doubts, ...pool.unread]);
      // The first words of a message have neither a time nor the path of the file.
      const start = (text) => text.split(/\d{4}-\d\d|tests\/dumps/)[0].slice(1, 80);
      for (const text of [...problems.map(({ text }) => text), ...notChecked.map(({ message }) => message)]) assert.ok(shown.includes(start(text)), `${text} is not in ${shown}`);
      assert.equal(await page.locator('#loaded span').count(), terminal.stderr.match(/^warning: /gm)?.length ?? 0);

      await page.locator('#plan').selectOption('');
      await page.locator('#forecast h1', { hasText: 'when will it be done?' }).waitFor();
      await answered(page, '#forecast');
      const ofPlan = forecast(readFileSync(file), await manifestOf(page));
      const text = oneLine(await page.locator('#forecast').textContent());
      assert.equal(/will not be drained|will not end/.test(text), ofPlan.result === 'Fails', text);
      assert.equal(text.includes('The plan may fail'), ofPlan.result === 'MayFail', text);
      assert.equal(text.includes('The result is unknown'), Boolean(ofPlan.unread), text);
      for (const { message } of ofPlan.warnings) assert.ok(text.includes(start(message)), `${message} is not in ${text}`);
    }));
  }
}

test('a slider names its field, shows its patch, and outlives an edit of the plan', () => withWebAssembly('tests/dumps/hpa-day.json', async (page) => {
  const slider = page.getByRole('slider', { name: 'd/web minAvailable: 2 of 5' });
  await slider.press('ArrowLeft');
  const patch = page.locator('#patches pre', { hasText: `kubectl patch pdb/web -n d --type merge -p '{"spec":{"minAvailable":3}}'` });
  await patch.waitFor();
  await page.locator('#plan').selectOption('');
  await page.getByText('The plan', { exact: true }).click();
  await page.locator('#manifest-of-plan').fill((await manifestOf(page)).replace('all-workers', 'edited'));
  await page.locator('#forecast h1', { hasText: 'edited' }).waitFor();
  await page.getByRole('slider', { name: 'd/web minAvailable: 3 of 5' }).waitFor();
  assert.match(await page.locator('#forecast').textContent(), /is at its minimum/);
  await page.locator('#manifest-of-plan').fill((await manifestOf(page)).replace('maxConcurrentNodes: 1', 'maxConcurrentNodes: banana'));
  await page.getByText('spec.pace.maxConcurrentNodes must be a number').waitFor();
}));

test('a link of the plugin opens where it was copied, and no link leads nowhere', () => withPlugin('tests/dumps/slow.json', async (page) => {
  await page.getByRole('link', { name: 'Playground' }).click();
  await answered(page);
  await page.getByRole('button', { name: 'Copy a link to this drain' }).click();
  assert.equal(await until(() => page.evaluate(() => navigator.clipboard.readText())), page.url());
  assert.equal(await page.locator('header a[href]:visible').count(), 0);
}));

test('a link with a wrong value says so', async () => {
  const page = await open('lab/#replicas=abc&field=foo&nodes=4');
  await answered(page);
  assert.match(await page.locator('#wrong-link').textContent(), /replicas=abc.*shows replicas=6.*field=foo.*shows field=maxUnavailable\.$/);
  await close(page);
});

// Returns a file with a dump whose objects were changed.
function edited(file, edit) {
  const objects = JSON.parse(readFileSync(file, 'utf8'));
  objects.items.forEach(edit);
  const copy = join(folder, 'edited.json');
  writeFileSync(copy, JSON.stringify(objects));
  return copy;
}

async function assertFits(page) {
  assert.equal(await page.evaluate(() => document.documentElement.scrollWidth - document.documentElement.clientWidth), 0, 'the page scrolls sideways');
  const broken = await page.locator('.pools td:last-child').evaluateAll((cells) => cells.flatMap(({ firstChild: text }) => {
    const isBroken = ({ 0: word, index }) => {
      const range = new Range();
      range.setStart(text, index);
      range.setEnd(text, index + word.length);
      return range.getClientRects().length > 1;
    };
    return [...text.data.matchAll(/\w+/g)].filter(isBroken).map(([word]) => word);
  }));
  assert.deepEqual(broken, []);
}

for (const width of [390, 1200]) {
  const screen = { viewport: { width, height: 900 } };
  const verdictOf = async (settings) => {
    const page = await open(`lab/#${settings}`, screen);
    await answered(page);
    const verdict = page.locator('#verdict');
    const shown = { kind: await verdict.getAttribute('class'), text: await verdict.textContent(), steps: await page.locator('#steps li').allTextContents() };
    await assertFits(page);
    await close(page);
    return shown;
  };

  test(`at ${width} px, a link has the scene also after a visit to the other tab`, async () => {
    const page = await open('lab/#replicas=4&nodes=2', screen);
    await answered(page);
    await page.getByRole('link', { name: 'Your cluster' }).click();
    await page.getByRole('link', { name: 'Playground' }).click();
    await page.getByRole('button', { name: 'Copy a link to this drain' }).click();
    assert.equal(new URL(await until(() => page.evaluate(() => navigator.clipboard.readText()))).hash, '#replicas=4&nodes=2');
    assert.equal(new URL(page.url()).hash, '#replicas=4&nodes=2');
    await close(page);
  });

  test(`at ${width} px, a link with an unknown setting says so, and limits follow from what is shown`, async () => {
    const page = await open('lab/#replcas=3&constructor=1&replicas=50&failing=40&nodes=20&atOnce=10', screen);
    await answered(page);
    const said = await page.locator('#wrong-link').textContent();
    for (const part of ['setting replcas,', 'setting constructor,', 'shows replicas=12.', 'shows failing=12.', 'shows nodes=6.', 'shows atOnce=6.']) assert.ok(said.includes(part), said);
    assert.deepEqual(await Promise.all(['amount', 'failing', 'atOnce'].map((name) => page.locator(`[name=${name}]`).getAttribute('max'))), ['12', '12', '6']);
    await assertFits(page);
    await close(page);
  });

  test(`at ${width} px, a drain that takes all pods down is not green`, async () => {
    const { kind, text } = await verdictOf('replicas=1');
    assert.equal(kind, 'never');
    assert.match(text, /the application is down for (\d+ min )?\d+ s/);
  });

  test(`at ${width} px, the time to start counts when all pods crash`, async () => {
    const crashing = 'replicas=2&failing=2&policy=AlwaysAllow&nodes=2';
    const firstReady = ({ steps }) => steps.find((step) => step.includes('(new pod 1) is Ready'))?.slice(0, 4);
    const [fast, slow] = [await verdictOf(`${crashing}&startup=10`), await verdictOf(`${crashing}&startup=200`)];
    assert.deepEqual([firstReady(fast), firstReady(slow)], ['0:10', undefined]);
    assert.match(fast.text, /down for 10 s/);
    assert.match(slow.text, /still down/);
  });

  test(`at ${width} px, the report and the lab fit, break no word, and put "or" between remedies`, async () => {
    const pool = 'general-purpose-workers-eu-central-1a-20270110093000000000000001';
    const file = edited('tests/dumps/verdicts/order.json', ({ kind, metadata }) => {
      if (kind === 'Node') metadata.labels['eks.amazonaws.com/nodegroup'] = pool;
    });
    const check = async (page) => {
      await page.locator('.pools td', { hasText: pool }).waitFor();
      await assertFits(page);
      assert.match((await page.locator('.problem').first().locator('li').allTextContents()).join('\n'), /^Let replacements start first.*\nOr in PDB acme\/jvm write/);
    };
    await withWebAssembly(file, check, screen);
    const report = await open('about:blank', screen);
    await report.setContent(printed('forecast', '--from', file, '-o', 'html').stdout);
    await check(report);
    await close(report);
  });

  test(`at ${width} px, a changed PDB stays marked after a switch of what is simulated`, () => withWebAssembly('tests/dumps/hpa-day.json', async (page) => {
    await page.getByRole('slider', { name: 'd/web minAvailable: 2 of 5' }).press('ArrowLeft');
    await page.getByText(/^With the changed PDB d\/web: .* node pools succeed/).waitFor();
    await page.locator('#plan').selectOption('');
    await page.locator('#forecast h1', { hasText: 'when will it be done?' }).waitFor();
    await page.getByText(/^With the changed PDB d\/web: /).waitFor();
    assert.equal(await page.locator('.difference').count(), 1);
    await assertFits(page);
  }, screen));

  test(`at ${width} px, each flag is named with its command`, async () => {
    for (const name of ['common-blip', 'nine-nodes', 'slow-stop']) {
      await withPlugin(`tests/dumps/verdicts/${name}.json`, async (page) => {
        await answered(page, '#forecast');
        const sentences = await page.locator('#forecast :is(p, li):not(:has(pre))', { hasText: ' --' }).allTextContents();
        assert.ok(sentences.length);
        for (const sentence of sentences) assert.match(sentence, /^((?! --).)* forecast --/);
      }, screen);
    }
  });

  test(`at ${width} px, the PDB of an operator gets no patch`, () => {
    const file = edited('tests/dumps/hpa-day.json', ({ kind, metadata }) => {
      if (kind === 'PodDisruptionBudget') metadata.ownerReferences = [{ apiVersion: 'example.com/v1', kind: 'Shop', name: 'web', uid: 'shop', controller: true }];
    });
    return withWebAssembly(file, async (page) => {
      await page.getByRole('slider', { name: 'd/web minAvailable: 2 of 5' }).press('ArrowLeft');
      await page.locator('#patches', { hasText: 'An operator writes PDB d/web' }).waitFor();
      assert.ok(!(await page.locator('#cluster').textContent()).includes('kubectl patch'));
    }, screen);
  });
}

test('the remedy of the crash loop ends the drain, and a PDB of 100 % gets no blame', async () => {
  const page = await open('lab/');
  await page.getByRole('button', { name: 'Crash loop' }).click();
  await page.locator('#verdict.never').waitFor();
  await page.getByLabel('unhealthyPodEvictionPolicy').selectOption('AlwaysAllow');
  await page.locator('#verdict', { hasText: 'All 3 nodes are drained' }).waitFor();
  await page.goto(new URL('lab/#amount=100&unit=percent', address).href);
  await page.locator('#verdict.good', { hasText: 'no eviction is refused' }).waitFor();
  await close(page);
});

test('a link holds the chosen plan of the files', async () => {
  const objects = dump(12, 10);
  const metadata = { name: 'first-node', uid: 'plan', creationTimestamp: new Date().toISOString() };
  const spec = { nodes: { names: ['worker-1'] }, afterDrain: { then: 'Uncordon' } };
  objects.items.push({ apiVersion: 'drainplan.dev/v1alpha1', kind: 'DrainPlan', metadata, spec });
  const page = await open('lab/#cluster');
  await page.locator('#files').setInputFiles({ name: 'cluster.json', mimeType: 'application/json', buffer: Buffer.from(JSON.stringify(objects)) });
  await answered(page, '#forecast');
  await page.locator('#plan').selectOption(metadata.name);
  const nodes = (of) => of.evaluate(() => window.answers.at(-1).forecast.nodes.map(({ name }) => name));
  await until(async () => (await nodes(page)).length === 1, 60_000);
  await page.getByRole('button', { name: 'Copy a link with this cluster' }).click();
  await page.getByText(/^Copied/).waitFor();
  const other = await open(await page.evaluate(() => navigator.clipboard.readText()));
  await answered(other, '#forecast');
  assert.deepEqual([await other.locator('#plan').inputValue(), await nodes(other)], [metadata.name, ['worker-1']]);
  await close(other);
  await close(page);
});

// Waits until the lab asks nothing more, and returns how many moves of the sliders it has prepared.
async function preparedMoves(page) {
  for (;;) {
    const [requests, answers] = await page.evaluate(() => [window.requests, window.answers.length]);
    // The first two answers are the forecast, and what would save time.
    if (requests === answers) return answers - 2;
    assert.ok(answers < 2 + 100, 'the lab prepares more than 100 moves');
    await until(() => page.evaluate((before) => window.answers.length > before, answers), 300_000);
  }
}

test('the lab stops preparing moves of the sliders when they take more than 2 s on average', async () => {
  const { page } = await compare(10, 12, [0, 0, 1000, 2500, 3000]);
  assert.equal(await preparedMoves(page), 3);
  await close(page);
});

test('small moves of the sliders of a cluster with 50 nodes are answered at once', async () => {
  const { page, expected } = await compare(50, 30);
  // A budget that a blocked node has only waited for in passing does not block it.
  const blocking = new Set(expected.nodes.flatMap(({ waits }) => waits).filter(({ reason }) => reason === 'BudgetNeverAllows').map(({ budget }) => budget));
  assert.equal(await page.locator('#sliders input').count(), blocking.size + Math.min(5, expected.budgets.length));
  const moves = await page.locator('#sliders input').evaluateAll((inputs) => inputs.reduce((sum, { max }) => sum + Number(max), 0));
  const since = performance.now();
  assert.equal(await preparedMoves(page), Math.min(100, moves));
  console.log(`the moves of the sliders are prepared after ${((performance.now() - since) / 1000).toFixed(1)} s`);
  const [answers, milliseconds] = await page.evaluate(async () => {
    const [slider] = [...document.querySelectorAll('#sliders input')].sort((one, other) => one.max - other.max);
    const [place, before] = [document.querySelector('#forecast'), window.answers.length];
    const took = [];
    for (let unavailable = 0; unavailable <= Number(slider.max); unavailable += 1) {
      const last = place.querySelector('h1');
      const start = Date.now();
      slider.value = unavailable;
      slider.dispatchEvent(new Event('input'));
      while (place.querySelector('h1') === last) await new Promise(requestAnimationFrame);
      took.push(Date.now() - start);
    }
    return [window.answers.length - before, Math.max(...took)];
  });
  console.log(`a slider of a cluster with 50 nodes is answered after at most ${milliseconds.toFixed()} ms`);
  assert.equal(answers, 0, 'the planner was asked');
  await close(page);
});

test('kubectl drainplan lab shows a cluster, and only to those who know the address', async () => {
  const [objects, file] = [JSON.stringify(dump(12, 10)), join(folder, 'cluster.json')];
  writeFileSync(file, objects);
  const lab = spawn(PLUGIN, ['lab', '--from', file]);
  try {
    const url = (await firstLine(lab)).match(/http:\S+/)[0];
    const page = await open(url);
    await page.locator('#forecast .timeline').waitFor();
    await answered(page, '#forecast');
    const expected = forecast(objects, await manifestOf(page));
    assert.equal(await page.locator('#forecast .timeline .name').count(), expected.nodes.filter((node) => !node.blocked).length);
    await page.getByRole('link', { name: 'Playground' }).click();
    await answered(page);
    assert.equal(await page.locator('#verdict').getAttribute('class'), 'slow');
    assert.equal((await fetch(new URL('/lab/', url))).status, 404);
    await close(page);
  } finally {
    lab.kill();
  }
});

test('the server of the site refuses other sites', async () => {
  const status = (headers) => new Promise((resolve, reject) => {
    get(address, { headers }, (response) => resolve(response.resume().statusCode)).on('error', reject);
  });
  assert.equal(await status({ origin: new URL(address).origin }), 200);
  assert.equal(await status({ host: 'other.example' }), 403);
  assert.equal(await status({ origin: 'http://other.example' }), 403);
});

test('a failure of the planner is said in words', async () => {
  // A module whose _start has one instruction: a trap, or one that does nothing.
  for (const [instruction, cause] of [[0, /unreachable/], [1, /without an answer/]]) {
    const context = await browser.newContext();
    const bytes = [0, 97, 115, 109, 1, 0, 0, 0, 1, 4, 1, 96, 0, 0, 3, 2, 1, 0, 5, 3, 1, 0, 1, 7, 19, 2, 6, 109, 101, 109, 111, 114, 121, 2, 0, 6, 95, 115, 116, 97, 114, 116, 0, 0, 10, 5, 1, 3, 0, instruction, 11];
    await context.route('**/drainplan.wasm', (route) => route.fulfill({ body: Buffer.from(bytes), contentType: 'application/wasm' }));
    const page = await context.newPage();
    await page.goto(new URL('lab/', address).href);
    await answered(page);
    const verdict = await page.locator('#verdict').textContent();
    assert.match(verdict, /The planner has failed\. This is an error in drainplan/);
    assert.match(verdict, cause);
    await context.close();
  }
});

// Returns when a slow phone has painted something.
async function firstPaint(path) {
  const page = await open('about:blank', { viewport: { width: 360, height: 740 } });
  const client = await page.context().newCDPSession(page);
  await client.send('Emulation.setCPUThrottlingRate', { rate: 4 });
  // Slow 4G.
  await client.send('Network.emulateNetworkConditions', { offline: false, latency: 150, downloadThroughput: 200_000, uploadThroughput: 90_000 });
  await page.goto(new URL(path, address).href, { waitUntil: 'commit' });
  const milliseconds = await until(() => page.evaluate(() => performance.getEntriesByName('first-contentful-paint')[0]?.startTime));
  await page.context().close();
  return milliseconds;
}

test('a slow phone paints the lab almost as soon as a single sentence', async () => {
  const sentence = 'target/site/sentence.html';
  writeFileSync(sentence, '<!doctype html><title>Test</title><link rel="stylesheet" href="style.css"><p>One sentence.');
  try {
    const [lab, single] = [[], []];
    for (let round = 0; round < 3; round += 1) {
      lab.push(await firstPaint('lab/'));
      single.push(await firstPaint('sentence.html'));
    }
    const text = `first paint after ${Math.min(...lab).toFixed()} ms; of a single sentence after ${Math.min(...single).toFixed()} ms`;
    console.log(text);
    assert.ok(Math.min(...lab) < 2 * Math.min(...single), text);
  } finally {
    rmSync(sentence);
  }
});

test('the search of the manual leads to the page of a term', async () => {
  for (const [term, path] of [['RBAC', 'reference/security.html'], ['maxFailedNodes', 'reference/drainplan.html'], ['BudgetNeverAllows', 'reference/reasons.html'], ['pace.soak', 'reference/drainplan.html']]) {
    const page = await open('index.html');
    await page.getByLabel('Toggle Searchbar').click();
    await page.getByRole('searchbox').fill(term);
    await page.getByRole('searchbox').press('End');
    await page.locator(`#mdbook-searchresults li:nth-child(-n+3) a[href*="${path}"]`).first().click();
    await page.waitForURL((url) => url.pathname === `/docs/${path}`);
    await close(page);
  }
});

test('on a phone the keyboard opens the menu, which has the chapters of the index', async () => {
  const page = await open('index.html', { viewport: { width: 360, height: 800 } });
  await page.getByRole('button', { name: 'Toggle Table of Contents' }).press('Enter');
  assert.deepEqual(await page.locator('.part-title').allTextContents(), readFileSync('docs/README.md', 'utf8').match(/(?<=^## ).+/gm));
  await page.locator('#mdbook-sidebar').getByRole('link', { name: 'How a plan works' }).click();
  await page.waitForURL('**/docs/start/how-a-plan-works.html');
  await close(page);
});

test('each link of the manual leads to a page and a heading that exist', async () => {
  // toc.html is no page, but a frame with the menu, which each page has too.
  const paths = readdirSync('target/site', { recursive: true }).filter((path) => path.endsWith('.html') && !path.startsWith('lab/') && path !== 'toc.html');
  assert.ok(paths.length > 20, `only ${paths}`);
  const page = await open('index.html');
  const broken = [];
  for (const path of paths) {
    await page.goto(new URL(path, address).href);
    const links = await page.locator('a[href], img').evaluateAll((all) => all.map((link) => link.href ?? link.src));
    for (const link of [...new Set(links)].map((link) => new URL(link)).filter((link) => link.hostname === '127.0.0.1')) {
      const file = `target/site${link.pathname.replace(/\/$/, '/index.html')}`;
      const exists = link.href.startsWith(address) && existsSync(file);
      if (!exists || (link.hash && !readFileSync(file, 'utf8').includes(`id="${link.hash.slice(1)}"`))) broken.push(`${path}: ${link}`);
    }
  }
  assert.deepEqual(broken, []);
  await close(page);
});

const axe = readFileSync(createRequire(import.meta.url).resolve('axe-core/axe.min.js'), 'utf8');
for (const path of ['index.html', 'lab/', 'lab/#cluster', 'docs/start/tutorial.html', 'docs/reference/reasons.html', 'docs/reference/drainplan.html', 'docs/start/how-a-plan-works.html']) {
  for (const [width, colorScheme] of [[360, 'dark'], [1400, 'light']]) {
    test(`${path} is accessible and fits ${width} pixels (${colorScheme})`, async () => {
      const page = await open(path, { viewport: { width, height: 900 }, colorScheme });
      if (path === 'lab/') await answered(page);
      const overflow = await page.evaluate(() => document.documentElement.scrollWidth - document.documentElement.clientWidth);
      assert.equal(overflow, 0, 'the page scrolls sideways');
      await page.evaluate(axe);
      const { violations } = await page.evaluate(() => window.axe.run());
      const found = violations.map(({ id, nodes }) => `${id}: ${nodes.slice(0, 3).map((node) => node.html).join(' ')}`);
      assert.deepEqual(found, []);
      await close(page);
    });
  }
}
