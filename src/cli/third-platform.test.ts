// A platform needs its traits and nothing else for `plan`, `verify`, `rehearse` and `show`.

import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { registerPlatforms } from '../planner/platform-traits.js';
import { zookeeperTraits } from '../platforms/zookeeper/traits.js';
import { main } from './main.js';
import { processTerminal } from './terminal/terminal.js';

let home: string;

beforeAll(async () => {
  home = await mkdtemp(join(tmpdir(), 'succession-platform-'));
  registerPlatforms([
    { ...zookeeperTraits, name: 'brokers', title: 'Broker cluster', memberNoun: 'controller', sizes: [3, 5] },
  ]);
});

afterAll(async () => {
  await rm(home, { recursive: true });
});

async function command(...args: readonly string[]) {
  let [out, err] = ['', ''];
  const terminal = {
    ...processTerminal(),
    out: (text: string) => void (out += text),
    err: (text: string) => void (err += text),
  };
  const status = await main([...args, '--home', home], terminal);
  return { status, out, err };
}

const change = ['--platform', 'brokers', '--ensemble', '1:a,2:b,3:c', '--replace', 'c=d'];

test('a third platform is planned, verified, rehearsed and shown', async () => {
  const planned = await command('plan', ...change, '-o', 'json');
  expect(planned).toMatchObject({ status: 0, err: '' });
  expect(JSON.parse(planned.out)).toMatchObject({ platform: 'brokers' });
  const file = join(home, 'plan.json');
  await writeFile(file, planned.out);
  expect((await command('verify', file)).status).toBe(0);
  expect((await command('plan', ...change, '--details')).out).toContain('Broker cluster');
  expect((await command('plan', ...change, '-o', 'markdown')).out).toContain('A controller');
  expect((await command('rehearse', file, '--simulate', '-q')).status).toBe(0);
  const shown = await command('show', '-o', 'json');
  expect(shown.out).toContain('controllers');
  expect(JSON.parse(shown.out)).toMatchObject({ platform: 'brokers' });
});

test('its ensemble sizes are its own', async () => {
  const refused = await command('plan', ...change.slice(0, 4), '--add', 'd');
  expect(refused.status).toBe(2);
  expect(refused.err).toContain('3 or 5 controllers');
});

test('an unknown platform in a plan file is bad input that lists the known ones', async () => {
  const planned = await command('plan', ...change, '-o', 'json');
  const file = join(home, 'unknown.json');
  await writeFile(file, planned.out.replace('"brokers"', '"mesh"'));
  const refused = await command('verify', file);
  expect(refused.status).toBe(2);
  expect(refused.err).toContain('dcos, zookeeper, kubernetes, brokers');
});
