import { expect, test } from 'vitest';
import { examined } from '../../../../../test/support/examination.js';
import { observerService } from '../../../../../test/support/run-model/model-observers.js';
import { ensemble, host } from '../../../../../test/support/run-model/model-plans.js';
import { Crash } from '../../../../../test/support/run-model/model-platform.js';
import { type Ending, type Trial, trialsFolder } from '../../../../../test/support/run-model/model-run.js';
import { edits, planFrom, zookeeperRequest } from '../../../../../test/support/run-model/plan-request.js';
import type { Edits } from '../../../../model/change/edits.js';
import { type Address, describeEnsemble, type Member } from '../../../../model/ensemble.js';
import type { Platform } from '../../../../engine/contract/platform.js';
import { tasksAfterStage, tasksBeforeStage } from './change-observers.js';
import type { Action } from '../../../../engine/contract/action.js';

const trials = trialsFolder();
const [first, second] = ['10.0.9.1', '10.0.9.2'];
const voters = ensemble(3);

interface Server {
  running: boolean;
  enabled: boolean;
  id: number | null;
  observers: readonly Member[];
  stamp: string | null;
}

/** Hosts with a server list in their file, and a process. */
function modelHosts(servers: Map<Address, Server>, actions: string[], wiped: Set<Address>): Platform {
  const at = (address: Address): Server =>
    servers.get(address) ?? { running: false, enabled: false, id: null, observers: [], stamp: null };
  return {
    examine: async (asked) => examined(asked),
    keepFiles: async () => ({ kind: 'no-data' }),
    furtherConditions: async () => [],
    seeds: null,
    dependent: null,
    observeHost: async (address) => {
      const { running, enabled, id, observers, stamp } = at(address);
      const process = running ? 'b/1/1' : null;
      const common = { stamp, hasData: id !== null, ensemble: voters, observers, serverId: id };
      return { kind: 'observed', address, running, enabled, process, start: 'unsupported', ...common };
    },
    observeService: async (address) => observerService(address, at(address).running),
    perform: async (action: Action) => {
      const { kind, address } = action;
      actions.push(`${kind} ${address}`);
      const server = at(address);
      if (kind === 'stop' || kind === 'retire') servers.set(address, { ...server, running: false });
      else if (kind === 'fence') servers.set(address, { ...server, enabled: false });
      else if (kind === 'write-list' && action.observers !== 'unchanged')
        servers.set(address, { ...server, observers: action.observers });
      else if ((kind === 'install' || kind === 'join') && action.observers !== 'unchanged') {
        const { observers, leftovers, stamp } = action;
        if (leftovers === 'wipe' && server.running && server.stamp !== stamp)
          throw new Error(`${address} runs`);
        if (leftovers === 'wipe') wiped.add(address);
        const id = observers.find((one) => one.address === address)?.id ?? null;
        const kept = leftovers === 'keep' ? server.stamp : stamp;
        servers.set(address, { running: true, enabled: true, id, observers, stamp: kept });
      } else throw new Error(`an unexpected ${kind}`);
      return { kind: 'done', evidence: [] };
    },
    roundTrip: () => Promise.reject(new Error('observers take no part in it')),
  };
}

interface ObserverTrial extends Trial {
  readonly servers: ReadonlyMap<Address, Server>;
  readonly actions: readonly string[];
  readonly wiped: ReadonlySet<Address>;
}

/** A run on three voting members and the observer `first`, with the id 4. */
async function trialOf(change: Partial<Edits>): Promise<ObserverTrial> {
  const observers = [{ id: 4, address: first }];
  const request = { ...zookeeperRequest, current: voters, leader: host(3), observers };
  const plan = planFrom({ ...request, change: edits(change) });
  const servers = new Map(
    [...voters, ...observers].map(({ id, address }): [Address, Server] => [
      address,
      { running: true, enabled: true, id, observers, stamp: null },
    ]),
  );
  const actions: string[] = [];
  const wiped = new Set<Address>();
  const known = observers.map((observer) => ({ ...observer, served: true }));
  const work = { platform: modelHosts(servers, actions, wiped), plan, known, limitMs: 60_000 };
  const trial = await trials.of(plan);
  const { platform } = trial.cluster;
  const simulated = { ...platform };
  const platformOf = (address: Address): Platform =>
    [first, second].includes(address) ? work.platform : simulated;
  Object.assign(platform, {
    observeHost: (address: Address, signal: AbortSignal) => platformOf(address).observeHost(address, signal),
    observeService: (address: Address, signal: AbortSignal) =>
      platformOf(address).observeService(address, signal),
  });
  trial.runTasks = {
    beforeRun: () => [],
    beforeStage: (stage) => tasksBeforeStage(work, stage),
    afterStage: (stage) => tasksAfterStage(work, stage),
    afterRun: () => [],
  };
  return Object.assign(trial, { servers, actions, wiped });
}

/** The running observers, and the different lists in the files of running servers. */
function found({ servers }: ObserverTrial): readonly string[] {
  const running = [...servers].filter(([, server]) => server.running);
  const observers = running.filter(([address]) => address.startsWith('10.0.9'));
  return [
    observers.map(([address, { id }]) => `${id}:${address}`).join(),
    ...new Set(running.map(([, server]) => describeEnsemble(server.observers))),
  ];
}

const replaced = { replace: [{ old: first, new: second }] };

test.each([
  ['replaced', replaced, [`5:${second}`, `5:${second}`]],
  ['removed', { remove: [first] }, ['', '']],
  ['rebuilt', { rebuild: [first] }, Array(2).fill(`4:${first}`)],
  [
    'joined by another one',
    { observers: { add: [second], promote: [], demote: [] } },
    Array(2).fill(`4:${first},5:${second}`),
  ],
])('an observer is %s, also when the run dies at any record', async (_, change, expected) => {
  const straight = await trialOf(change);
  expect(await straight.start()).toEqual({ kind: 'finished' });
  expect(found(straight)).toEqual(expected);
  for (let at = 1; at <= straight.records.length; at += 1) {
    const trial = await trialOf(change);
    trial.onRecord = () => {
      if (trial.records.length === at) throw new Crash();
    };
    let end: Ending = await trial.start();
    while (end.kind === 'crashed') end = await trial.resume();
    expect(['finished', 'already-over', 'no-such-run'], `died at record ${at}`).toContain(end.kind);
    expect(found(trial)).toEqual(expected);
  }
});

test('the new observer serves before the old one stops', async () => {
  const { actions, start } = await trialOf(replaced);
  await start();
  expect(actions).toEqual([
    `install ${second}`,
    ...[...voters.map((member) => member.address), second].map((address) => `write-list ${address}`),
    `retire ${first}`,
    `fence ${first}`,
  ]);
});

test('a rebuilt observer stops, and starts with an empty disk', async () => {
  const { actions, servers, start } = await trialOf({ rebuild: [first] });
  await start();
  expect(actions).toEqual([`stop ${first}`, `install ${first}`]);
  expect(servers.get(first)?.stamp).toMatch(/\/1$/);
});

test('a rollback brings the old observer back with its data', async () => {
  const trial = await trialOf(replaced);
  trial.onRecord = (record) => {
    if (record.kind === 'task-acted' && record.id.includes('stop')) throw new Crash();
  };
  expect(await trial.start()).toEqual({ kind: 'crashed' });
  trial.onRecord = () => undefined;
  expect(await trial.rollback()).toEqual({ kind: 'finished' });
  expect(trial.actions).toContain(`join ${first}`);
  expect([...trial.wiped]).toEqual([]);
  expect(found(trial)).toEqual([`4:${first}`, `4:${first}`]);
});
