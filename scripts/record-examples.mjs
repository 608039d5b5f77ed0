// Records the runs of docs/examples/: rehearsals on real ZooKeeper servers, with their journals and ledgers. Names of
// people and machines are constants.

import { mkdir, readFile, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { gzipSync } from 'node:zlib';
import { operationContext } from '../src/operations/operate.js';
import { saveDecision } from '../src/operations/run/approval-channel.js';
import { beginRun } from '../src/operations/run/drive-run.js';
import { liveZookeeper } from '../src/platforms/zookeeper/live-cluster.js';
import { distributionFor, rehearsalLab } from '../src/operations/rehearsal/rehearsal-lab.js';
import { orderServer, stopLab } from '../src/lab/processes/lab.js';
import { addressesIn, idOf } from '../src/model/ensemble.js';
import { newRunName, runFolder } from '../src/engine/journal/run-folder.js';
import { settingsFor } from '../src/engine/contract/settings.js';

/** @typedef {import('../src/planner/plan.js').Plan} Plan */
/** @typedef {import('../src/engine/journal/events.js').JournalRecord} JournalRecord */
/**
 * @typedef {{ lab: import('../src/lab/processes/lab.js').Lab, folder:
 * import('../src/engine/journal/run-folder.js').RunFolder }} Running
 */

const tickMs = 500;
const load = { clients: 3, pauseMs: 20 };
/** The operator reads before the approval. */
const thinkMs = 4000;

/**
 * Records both runs of the plan.
 *
 * @param {Plan} plan
 * @param {string} home state folder; its path is part of the output of the hosts
 * @param {(name: string) => string} folderOf folder of the recording with this name
 */
export async function recordExamples(plan, home, folderOf) {
  await record(plan, home, folderOf('five-masters'), 'finished', approving());
  await record(plan, home, folderOf('stopped-run'), 'stopped', killing());
}

/**
 * Approves each stage from another machine.
 *
 * @returns {(record: JournalRecord, running: Running) => Promise<void>}
 */
function approving() {
  return async (one, { folder }) => {
    if (one.kind !== 'approval-requested') return;
    await pause(thinkMs);
    const from = 'bastion';
    await saveDecision(folder, one.id, { approved: true, by: 'bo@bastion', via: 'command', from });
  };
}

/**
 * Kills an uninvolved follower at a gate of the second stage.
 *
 * @returns {(record: JournalRecord, running: Running) => Promise<void>}
 */
function killing() {
  /** @type {string[]} */
  let followers = [];
  let worked = '';
  return async (one, { lab }) => {
    if (one.kind === 'step-intent') worked = one.step.host;
    if (one.kind === 'step-done')
      followers = one.gate.servers.flatMap(({ address, mode }) => (mode === 'follower' ? [address] : []));
    if (one.kind !== 'step-acted' || one.id !== '2.2') return;
    const victim = followers.find((address) => address !== worked);
    if (victim === undefined) throw new Error('no follower');
    await orderServer(lab.directory, 'kill', victim);
  };
}

/**
 * Executes the plan on a lab and copies the files of the run.
 *
 * @param {Plan} plan
 * @param {string} home
 * @param {string} kept
 * @param {'finished' | 'stopped'} expected
 * @param {(record: JournalRecord, running: Running) => Promise<void>} meanwhile
 */
async function record(plan, home, kept, expected, meanwhile) {
  const folder = runFolder(home, newRunName(Date.now()));
  /** @type {Promise<void>[]} */
  const actions = [];
  /** @type {Running | null} */
  let running = null;
  const context = operationContext(home, new AbortController().signal, {
    name: 'ana@ops',
    onEvent: (event) => {
      if (event.kind === 'record' && running) actions.push(meanwhile(event.record, running));
    },
  });
  const { lab } = await rehearsalLab(context, folder.run, {
    idPolicy: plan.idPolicy,
    ensemble: plan.from,
    spareAddresses: addressesIn(plan.from, plan.to).filter((one) => idOf(plan.from, one) === undefined),
    distribution: await distributionFor(plan.zookeeper),
    tickMs,
  });
  running = { lab, folder };
  try {
    const end = await beginRun(context, {
      purpose: 'rehearsal',
      folder,
      plan,
      settings: settingsFor(tickMs, plan.expected.unavailableMs),
      servers: { kind: 'live', cluster: liveZookeeper(lab.cluster), observers: [] },
      choices: { backup: true, ignore: [], load, notify: {} },
      clusterFile: lab.clusterFile,
      approvals: expected === 'finished' ? 'stages' : undefined,
    });
    await Promise.all(actions);
    if (end.kind !== expected) throw new Error(`the run has ${end.kind}, and was to be ${expected}`);
    await mkdir(kept, { recursive: true });
    await writeFile(join(kept, 'journal.jsonl'), await readFile(folder.journal));
    await writeFile(join(kept, 'ledger.jsonl.gz'), gzipSync(await readFile(folder.ledger), { level: 9 }));
  } finally {
    await stopLab(lab.directory, 'remove');
    await rm(folder.path, { recursive: true, force: true });
  }
}
