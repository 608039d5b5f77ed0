// What a new member gains that copies the data before the old one stops. `compare.ts` starts this in its own network.

import { execFileSync } from 'node:child_process';
import { parseArgs } from 'node:util';
import { createNode } from '../../src/clients/zookeeper/client.js';
import { withConnection } from '../../src/clients/zookeeper/connection.js';
import { readJournal } from '../../src/engine/journal/read-journal.js';
import { runFolder } from '../../src/engine/journal/run-folder.js';
import type { Lab } from '../../src/lab/processes/lab.js';
import { duration } from '../../src/model/duration.js';
import { type Ensemble, ensembleOf } from '../../src/model/ensemble.js';
import { markdownTable } from '../../src/output/text/document-markdown.js';
import type { Plan } from '../../src/planner/plan.js';
import { bySuccession, measure, signal } from './measure.js';
import { planFor } from './plan-for.js';

/** Of the connections on which the leader sends data to a member that joins. */
const rate = '100mbit';
const nodeBytes = 100_000;
const sizes = [
  { name: 'seed: 1 MB', nodes: 10 },
  { name: 'seed: 100 MB', nodes: 1000 },
  { name: 'seed: 1 GB', nodes: 10_000 },
];

const list = (...ids: readonly (readonly [number, string])[]): Ensemble =>
  ensembleOf(ids.map(([id, address]) => ({ id, address })));
const scenario = {
  from: list([1, 'zk1'], [2, 'zk2'], [3, 'zk3']),
  to: list([1, 'zk1'], [2, 'zk4'], [3, 'zk3']),
  idPolicy: 'explicit',
  leader: 'zk3',
  initLimit: 300,
} as const;

const { values } = parseArgs({
  options: {
    zookeeper: { type: 'string' },
    tick: { type: 'string', default: '2000' },
    only: { type: 'string', default: '' },
  },
});
const tickMs = Number(values.tick);

function shell(script: string): void {
  execFileSync('sh', ['-ec', script], { stdio: ['ignore', 'inherit', 'inherit'] });
}

async function fill({ cluster }: Lab, nodes: number): Promise<void> {
  const address = cluster.hosts.find((host) => host.address === 'zk1')?.standIn ?? '';
  const data = Buffer.alloc(nodeBytes, 'x');
  const numbers = Array.from({ length: nodes }, (_, number) => number).values();
  await withConnection({ address, port: cluster.zookeeper.clientPort, signal }, async (connection) => {
    // Each writer takes the next number from the same iterator.
    const write = async (): Promise<void> => {
      for (const number of numbers) await createNode(connection, `/data-${number}`, data, 'persistent');
    };
    await Promise.all(Array.from({ length: 20 }, write));
  });
}

/** From the stop of the old member until the new one serves, in ms. */
async function replacementMs(home: string): Promise<number> {
  const reading = await readJournal(runFolder(home, 'bench').journal);
  if (reading.kind !== 'read') throw new Error(`the journal of the run is ${reading.kind}`);
  const { records } = reading;
  const stop = records.find((record) => record.kind === 'step-intent' && record.step.kind === 'stop');
  const install = records.findIndex(
    (record) => record.kind === 'step-intent' && record.step.kind === 'install',
  );
  const serves = records.slice(install).find((record) => record.kind === 'step-done');
  if (stop === undefined || serves?.kind !== 'step-done') throw new Error('the old member was not replaced');
  return Date.parse(serves.at) - serves.heldMs - Date.parse(stop.at);
}

/** Time with one member less, in ms. */
async function exposure(plan: Plan, nodes: number): Promise<number> {
  let exposedMs = Number.NaN;
  await measure(
    { name: '', ...scenario },
    values.zookeeper ?? null,
    tickMs,
    async (lab, writeProbe, home) => {
      await fill(lab, nodes);
      shell(`tc qdisc replace dev lo root handle 1: htb default 1
tc class replace dev lo parent 1: classid 1:1 htb rate 10gbit quantum 60000
tc class replace dev lo parent 1: classid 1:2 htb rate ${rate} burst 256k quantum 60000
tc filter replace dev lo parent 1: protocol ip prio 1 u32 match ip sport ${lab.cluster.zookeeper.quorumPort} 0xffff flowid 1:2`);
      const note = await bySuccession(plan, tickMs, scenario.initLimit * tickMs)(lab, writeProbe, home);
      exposedMs = await replacementMs(home);
      shell('tc qdisc del dev lo root');
      return note;
    },
  );
  return exposedMs;
}

shell('ip link set lo up');
const plan = planFor({
  ...(values.zookeeper === undefined ? {} : { zookeeper: values.zookeeper }),
  current: scenario.from,
  change: { kind: 'edits', replace: [{ old: 'zk2', new: 'zk4' }], add: [], remove: [], rebuild: [] },
  leader: scenario.leader,
});
const withoutSeed = {
  ...plan,
  stages: plan.stages.map((stage) => ({
    ...stage,
    steps: stage.steps.filter((step) => step.kind !== 'seed'),
  })),
};
const rows: (readonly string[])[] = [['data', 'empty disk', 'copied before', 'ratio']];
for (const { name, nodes } of sizes.filter((size) => `seed of ${size.name}`.includes(values.only))) {
  const empty = await exposure(withoutSeed, nodes);
  const seeded = await exposure(plan, nodes);
  rows.push([name.replace('seed: ', ''), duration(empty), duration(seeded), (empty / seeded).toFixed(1)]);
}
if (rows.length > 1)
  process.stdout.write(
    `\nFrom the stop of the old member until the new one serves. ${rate} between the members, tickTime ${tickMs} ms\n\n${markdownTable(rows).join('\n')}\n`,
  );
