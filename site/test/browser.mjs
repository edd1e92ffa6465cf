// Starts a browser, and a server for the site.
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { existsSync } from 'node:fs';
import { chromium } from 'playwright-core';

const BUILT = `${process.env.CARGO_TARGET_DIR ?? 'target'}/debug`;
const BROWSERS = ['/usr/bin/chromium', '/usr/bin/chromium-browser', '/usr/bin/google-chrome'];
// No requests of the browser's own.
const FLAGS = ['--no-sandbox', '--disable-gpu', '--disable-quic', '--no-first-run', '--disable-background-networking', '--disable-component-update', '--disable-sync'];

export const firstLine = (program) => new Promise((done, fail) => {
  program.stdout.once('data', (text) => done(String(text).trim()));
  program.once('error', fail);
  program.once('exit', (code) => fail(new Error(`${program.spawnfile} has ended with ${code}`)));
});

export async function start() {
  const executablePath = process.env.CHROMIUM ?? BROWSERS.find(existsSync);
  assert.ok(executablePath, 'this needs Chromium: install it, or set CHROMIUM to its path');
  const server = spawn(`${BUILT}/site`, ['target/site', '0']);
  const address = await firstLine(server);
  return { browser: await chromium.launch({ executablePath, args: FLAGS }), server, address };
}
