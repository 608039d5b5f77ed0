// Accidents after which a quorum serves without acknowledged values that one disk or a backup still has.

import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'vitest';
import { waitServing } from '../../../src/lab/processes/lab.js';
import { randomFrom, wholeBetween } from '../../../src/lab/simulation/random.js';
import { oneOf } from '../withstand/campaign.js';
import { type MarkedLab, observer, voters } from './marked-lab.js';
import { filesBelow } from './marks.js';
import type { Operator } from './operator.js';

export type Accident = ReturnType<typeof accidentOf>;

export function accidentOf(seed: number) {
  const random = randomFrom(seed, 'accident');
  const survivor = oneOf(random, ['voter', 'voter', 'voter', 'voter', 'observer', 'none'] as const);
  const fates = [
    'stopped',
    'stopped',
    'stopped',
    'started by hand',
    'started by hand',
    'unreadable',
    'damaged log',
    'wrong epoch',
  ] as const;
  return {
    survivor,
    /** The host that commands name: the survivor, if there is one. */
    host: survivor === 'observer' ? observer : oneOf(random, voters),
    fate: survivor === 'none' ? ('lost too' as const) : oneOf(random, fates),
    /** A copy of stopped servers gives both histories the same next epoch. */
    loss: oneOf(random, ['emptied', 'reverted to a running copy', 'reverted to a stopped copy'] as const),
    /** No session begins or ends after the copy, so the later values look like the last writes of a crashed leader. */
    hasOneSession: random() < 0.5,
    hasEarlierRun: survivor === 'none' || random() < 0.15,
    electionsBefore: oneOf(random, [0, 0, 1]),
    electionsAfter: oneOf(random, [0, 0, 1, 2]),
    earlyWrites: wholeBetween(random, 5, 40),
    lateWrites: oneOf(random, [2, 30, 120]),
    writesAfter: oneOf(random, [0, 5, 200]),
  };
}

/** Values are `early` before the copy of the disks, `late` between the copy and the accident, and `after` it. */
export async function causeAccident(lab: MarkedLab, operator: Operator, accident: Accident): Promise<void> {
  const { host, fate, loss } = accident;
  const losers = voters.filter((voter) => accident.survivor === 'none' || voter !== host);
  const copyOf = (loser: string): string => join(lab.home, `copy-of-${loser}`);

  await lab.elect(accident.electionsBefore, ...lab.hosts);
  await lab.openSession(voters);
  await lab.untilOnDisks(await lab.write('early', accident.earlyWrites), lab.hosts);
  if (!accident.hasOneSession) await lab.closeSession();
  if (loss !== 'emptied') {
    if (loss === 'reverted to a stopped copy') await lab.order('kill', ...lab.hosts);
    for (const loser of losers)
      cpSync(lab.diskOf(loser), copyOf(loser), { recursive: true, preserveTimestamps: true });
    lab.tell(`The disks of ${losers.join()} are copied`);
    await lab.start(...lab.hosts);
  }
  if (!accident.hasOneSession) await lab.openSession(voters);
  await lab.untilOnDisks(await lab.write('late', accident.lateWrites), lab.hosts);
  if (!accident.hasOneSession) await lab.closeSession();
  if (accident.hasEarlierRun) {
    const { status } = await operator.type(operator.onCluster('apply --restart zk1'));
    expect(status, 'the run before the accident').toBe(0);
    // Nobody has the report of that run at hand when the accident happens.
    operator.printed.clear();
  }

  await lab.order('kill', ...lab.hosts);
  await lab.closeSession();
  await lab.emptyDisks(...losers);
  if (loss !== 'emptied')
    for (const loser of losers)
      cpSync(copyOf(loser), lab.diskOf(loser), { recursive: true, preserveTimestamps: true });
  lab.tell(`All servers are killed, and ${losers.join()} are ${loss}`);
  await lab.start(...losers);
  await lab.elect(accident.electionsAfter, ...losers);
  if (accident.writesAfter > 0) {
    await lab.openSession(losers);
    await lab.write('after', accident.writesAfter);
    await lab.closeSession();
  }

  if (fate === 'damaged log') damageValue(lab.diskOf(host), `late-${accident.lateWrites - 1}`);
  if (fate === 'wrong epoch') writeFileSync(join(lab.diskOf(host), 'currentEpoch'), '0');
  if (fate === 'started by hand') {
    await lab.order('start', host);
    // A server never joins a leader with a lower epoch than its own.
    await waitServing(lab.lab.cluster, [host], 5000);
  }
  lab.tell(`${host}: ${fate}`);
}

/** Changes a byte of this value in its log, so that the checksum is wrong. All earlier values can still be loaded. */
function damageValue(disk: string, mark: string): void {
  for (const file of filesBelow(disk).filter((path) => path.includes('/log.')))
    writeFileSync(file, readFileSync(file, 'latin1').replace(`<mark ${mark}>`, `?mark ${mark}>`), 'latin1');
}
