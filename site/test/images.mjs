// Takes the pictures in docs/images.
import { mkdirSync } from 'node:fs';
import { start } from './browser.mjs';
import { dump } from './dump.mjs';

const { browser, server, address } = await start();
mkdirSync('docs/images', { recursive: true });

async function open(path) {
  const page = await browser.newPage({ viewport: { width: 1000, height: 2500 }, deviceScaleFactor: 1.5 });
  await page.goto(new URL(path, address).href);
  return page;
}

// Takes the part of a page from the top of one element to the bottom of another one.
async function take(page, name, from, to) {
  const [first, last] = [await page.locator(from).first().boundingBox(), await page.locator(to).first().boundingBox()];
  const clip = { x: 20, y: first.y - 12, width: 960, height: last.y + last.height - first.y + 24 };
  await page.screenshot({ path: `docs/images/${name}.png`, clip });
}

const drain = await open('lab/');
await drain.locator('#drain[aria-busy="false"]').waitFor();
await take(drain, 'lab', '.presets', '#steps [aria-current]');

const cluster = await open('lab/#cluster');
const buffer = Buffer.from(JSON.stringify(dump(12, 10)));
await cluster.locator('#files').setInputFiles({ name: 'cluster.json', mimeType: 'application/json', buffer });
await cluster.locator('#forecast[aria-busy="false"] .timeline').first().waitFor({ timeout: 120_000 });
await take(cluster, 'lab-cluster', '#sliders', '#forecast .legend');

await browser.close();
server.kill();
