// The three jobs of the runbook on ZooKeeper 3.4.8, 3.4.10 and 3.4.13, while the judge's client makes 500 writes a second.
// @module-tag long

import { readFileSync } from 'node:fs';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { duration } from '../../../src/model/duration.js';
import { planSchema } from '../../../src/planner/plan.js';
import { whyNoHosts } from '../../../tools/dcos-lab/lab/requirements.js';
import { sweep } from '../../support/all-cases.js';
import { type DcosLab, dcosLab } from '../../support/dcos-lab/dcos-lab.js';
import { underLoad } from '../../support/dcos-lab/under-load.js';

const three = ['172.31.27.182', '172.31.27.57', '172.31.31.133'] as const;
/** Each sorts before the second master, so it can take the id 1. */
const firsts = Array.from({ length: 10 }, (_, index) => `172.31.27.${183 + index}`);
const [successor, forLost, ...added] = [
  '172.31.27.183',
  '172.31.27.60',
  '172.31.31.150',
  '172.31.31.160',
] as const;
const agreed = ['--yes', '--confirm', 'test', '--ignore', 'audit', '--soak', '0'];
let lab: DcosLab;
let masters: readonly string[];

function onLab(version: string, spares: readonly string[]): void {
  beforeAll(async () => {
    masters = three;
    const privateAgents = ['172.31.20.11'];
    lab = await dcosLab({ version, variant: 'open', profile: 'coreos', masters, spares, privateAgents });
  });
  afterAll(() => lab.end());
}

async function change(name: string, to: readonly string[], ...options: readonly string[]): Promise<void> {
  const plan = await lab.plan('--target', to.join(), ...options);
  const { expected } = planSchema.parse(JSON.parse(readFileSync(plan, 'utf8')));
  const title = `${name} (plan: ${duration(expected.unavailableMs)})`;
  await underLoad(lab, title, { from: masters, to }, async () => {
    const end = await lab.cli('apply', plan, ...agreed);
    expect(end.status, end.err).toBe(0);
  });
  masters = to;
}

describe.skipIf(whyNoHosts() !== null).for(['1.9.10', '1.10.11', '1.11.6'])('on DC/OS %s', (version) => {
  onLab(version, [successor, forLost, ...added]);

  test('a master is replaced', () => change(`${version}, replace`, masters.with(0, successor)));

  test('a master that has lost its power is replaced', async () => {
    await lab.order('kill', three[1]);
    await change(`${version}, replace a lost master`, masters.with(1, forLost), '--gone', three[1]);
  });

  test('three masters become five', () => change(`${version}, grow`, [...masters, ...added]));
});

describe.skipIf(whyNoHosts() !== null)('ten replacements in a row on DC/OS 1.10.11', sweep, () => {
  onLab('1.10.11', firsts);

  test.for(firsts)('by %s', (first) => change(`by ${first}`, masters.with(0, first)));
});
