// Where the time of one election goes: from the last write before the leader leaves until the first write after it. The logs of the
// servers show the phases.

import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { ActionContext } from '../../src/engine/contract/platform.js';
import { hostDirectory } from '../../src/lab/processes/lab-files.js';
import { type Lab, waitServing } from '../../src/lab/processes/lab.js';
import { type Address, addressesIn, type Ensemble, ensembleOf } from '../../src/model/ensemble.js';
import { familyOf } from '../../src/model/family.js';
import { needsRemedy } from '../../src/model/releases.js';
import { invariant } from '../../src/model/invariant.js';
import { markdownTable } from '../../src/output/text/document-markdown.js';
import { zookeeperPlatform } from '../../src/platforms/zookeeper/platform.js';
import { localTransport } from '../../src/remote/local.js';
import {
  type BenchOptions,
  bySuccession,
  gapsIn,
  ledgerIn,
  measure,
  type Scenario,
  signal,
  sleep,
  type Work,
} from './measure.js';
import { planFor } from './plan-for.js';
import { median } from './rounds.js';

const members = (...ids: readonly number[]): Ensemble =>
  ensembleOf(ids.map((id) => ({ id, address: `zk${id}` })));
const three = members(1, 2, 3);

/** A way to end a leadership. */
interface Way {
  readonly scenario: Scenario;
  readonly work: (options: BenchOptions) => Work;
}

const stopped = { from: three, to: members(1, 2), idPolicy: 'explicit', leader: 'zk3' } as const;

const ways: readonly Way[] = [
  { scenario: { ...stopped, name: 'plain stop' }, work: () => stopLeader(false) },
  {
    scenario: { ...stopped, name: 'stop by succession' },
    // Where a run holds the former leader, its stop leaves the connections of the followers open.
    work: ({ version }) =>
      stopLeader(true, needsRemedy([version], 'hold') ? () => Promise.resolve(null) : undefined),
  },
  {
    // A whole run: the addition before it decides where the clients are.
    scenario: { ...stopped, name: 'reconfiguration', to: members(1, 2, 4), reconfig: true },
    work: ({ version, tickMs }) => {
      const replace = [{ old: 'zk3', new: 'zk4' }];
      const change = { kind: 'edits', replace, add: [], remove: [], rebuild: [] } as const;
      return bySuccession(
        planFor({ zookeeper: version, current: three, leader: 'zk3', reconfigure: true, change }),
        tickMs,
      );
    },
  },
];

/** Each phase ends when the first server logs this line (3.4.8 and 3.8.0). */
const phases = [
  { name: 'detection', line: /(Follower|Learner): shutdown (called|Follower)/ },
  { name: 'vote', line: /QuorumPeer: LEADING$/ },
  { name: 'epoch', line: /LearnerHandler: Synchronizing with (Follower|Learner)/ },
  { name: 'sync', line: /Leader: Have quorum of supporters/ },
] as const;

/** Java compiles the path of a write during this time. */
const warmMs = 1500;

/** Prints the medians of each way that the version has. Each election has new servers. */
export async function compareElections(options: BenchOptions): Promise<void> {
  const { distribution, version, tickMs, only, rounds } = options;
  const canReconfigure = familyOf(version) === '3.5.4' && !needsRemedy([version], 'full-stop-for-list');
  const results = ways
    .filter(({ scenario }) => `elections: ${scenario.name}`.includes(only))
    .filter(({ scenario }) => canReconfigure || scenario.reconfig !== true)
    .map((way) => ({ ...way, runs: new Array<readonly number[]>() }));
  if (results.length === 0) return;
  for (let round = 1; round <= rounds; round += 1) {
    for (const { scenario, work, runs } of results) {
      const { lost, note } = await measure(scenario, distribution, tickMs, async (lab, writeProbe, home) => {
        await work(options)(lab, writeProbe, home);
        runs.push(await phasesIn(lab, addressesIn(scenario.to), ledgerIn(home)));
        return runs.at(-1)?.join(' ') ?? '';
      });
      invariant(lost === 0, `${scenario.name} loses no write: ${lost}`);
      process.stderr.write(`round ${round}, ${scenario.name}: ${note}\n`);
    }
  }
  const names = [...phases.map(({ name }) => name), 'reconnect', 'without writes'];
  const rows = results.map(({ scenario, runs }) => {
    const wholes = runs.map((run) => run.at(-1) ?? Number.NaN);
    const medians = names.map((_, index) => `${median(runs.map((run) => run[index] ?? Number.NaN))}`);
    return [scenario.name, ...medians, `${Math.min(...wholes)} to ${Math.max(...wholes)}`];
  });
  const title = `ZooKeeper ${version}, the leader of three members leaves, 3 clients, medians of ${rounds} in ms`;
  process.stdout.write(
    `\n${title}\n\n${markdownTable([['the leader leaves by', ...names, 'range'], ...rows]).join('\n')}\n`,
  );
}

function stopLeader(isInUse: boolean, awaitSuccessor?: ActionContext['awaitSuccessor']): Work {
  return async (lab, writeProbe) => {
    await writeProbe.start(addressesIn(three));
    await sleep(warmMs);
    const platform = zookeeperPlatform(lab.cluster, localTransport());
    const outcome = await platform.perform(
      { kind: 'stop', address: stopped.leader, isInUse },
      { id: 'bench', outputs: {}, signal, awaitSuccessor },
    );
    invariant(outcome.kind === 'done', `the leader stops: ${JSON.stringify(outcome)}`);
    await waitServing(lab.cluster, addressesIn(stopped.to));
    await sleep(500);
    await writeProbe.stop();
    return '';
  };
}

/** The duration of each phase of the last election, and of its whole gap, in ms. */
async function phasesIn(
  lab: Lab,
  servers: readonly Address[],
  ledgerFile: string,
): Promise<readonly number[]> {
  const logs = await Promise.all(
    servers.map((address) =>
      readFile(join(hostDirectory(lab.directory, address), 'logs', 'zookeeper.log'), 'utf8'),
    ),
  );
  const lines = logs
    .flatMap((log) => log.split('\n'))
    .filter((text) => timeOf(text) > 0)
    .toSorted();
  const electedMs = timeOf(lines.findLast((text) => phases[1].line.test(text)) ?? '');
  const gap = (await gapsIn(ledgerFile, 0)).find(({ toMs }) => toMs > electedMs);
  invariant(gap !== undefined, `a write succeeds after the election at ${electedMs}`);
  const during = lines.filter((text) => timeOf(text) >= gap.fromMs);
  const ends = [...phases.map(({ line }) => timeOf(during.find((text) => line.test(text)) ?? '')), gap.toMs];
  return [...ends.map((end, index) => end - (ends[index - 1] ?? gap.fromMs)), gap.toMs - gap.fromMs];
}

/** A line of a log begins with `2026-01-01 10:00:00,000`. */
const timeOf = (text: string): number => Date.parse(text.slice(0, 23).replace(' ', 'T').replace(',', '.'));
