// Elapsed time of `plan` for nine members, all replaced, with three spare hosts, and when a terminal first shows progress.
//
// npm run bench:plan [-- --rounds 3]

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';
import { duration } from '../../src/model/duration.js';
import { markdownTable } from '../../src/output/text/document-markdown.js';
import { quote } from '../../src/remote/quote.js';
import { median } from './rounds.js';

const { values } = parseArgs({ options: { rounds: { type: 'string', default: '3' } } });
const succession = fileURLToPath(new URL('../../bin/succession', import.meta.url));

const addresses = (...ends: readonly number[]): string => ends.map((end) => `10.0.0.${end}`).join();
// Some new addresses fit between the same neighbours as an old one, and others only after another replacement.
const change = [
  `--current=${addresses(110, 120, 130, 140, 150, 160, 170, 180, 190)}`,
  `--target=${addresses(101, 102, 125, 135, 136, 137, 175, 195, 196)}`,
  ...[105, 155, 185].map((end) => `--spare=${addresses(end)}`),
];
const platforms = {
  'ZooKeeper 3.8.0': ['--platform=zookeeper', '--zookeeper=3.8.0'],
  'ZooKeeper 3.4.8': ['--platform=zookeeper', '--zookeeper=3.4.8'],
  'DC/OS 1.9.10': ['--dcos=1.9.10'],
  'DC/OS 1.13.9': ['--dcos=1.13.9'],
};

/** In ms from the start of the process. `script` gives it a terminal. Throws when the command fails. */
async function timePlan(options: readonly string[]): Promise<{ firstMs: number; tookMs: number }> {
  const begunMs = performance.now();
  const command = `stty cols 120 rows 40; ${quote(succession, 'plan', ...change, ...options)}`;
  const child = spawn('script', ['-qec', command, '/dev/null'], {
    env: { ...process.env, TERM: 'xterm', CI: undefined },
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  let [firstMs, text] = [Infinity, ''];
  child.stdout.on('data', (chunk) => {
    firstMs = Math.min(firstMs, performance.now() - begunMs);
    text += String(chunk);
  });
  await once(child, 'close');
  if (child.exitCode !== 0 || !text.includes('Duration: ')) throw new Error(`${command} printed ${text}`);
  return { firstMs, tookMs: performance.now() - begunMs };
}

const rows = [['plan', 'faults', 'elapsed', 'first output']];
for (const [name, options] of Object.entries(platforms)) {
  for (const faults of ['1', '2']) {
    const runs = [];
    for (let round = 0; round < Number(values.rounds); round += 1)
      runs.push(await timePlan([...options, `--faults=${faults}`]));
    const times = [runs.map(({ tookMs }) => tookMs), runs.map(({ firstMs }) => firstMs)];
    rows.push([name, faults, ...times.map((all) => duration(median(all)))]);
  }
}
process.stdout.write(`${markdownTable(rows).join('\n')}\n`);
