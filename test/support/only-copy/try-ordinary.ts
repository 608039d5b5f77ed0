// One seed of ordinary operation: crashes and purges cause no refusal, no alarm, and no growing number of backups.

import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { quickJava } from '../../../src/lab/processes/quick-java.js';
import { findDistribution } from '../../../src/lab/processes/zookeeper-distribution.js';
import { type Random, randomFrom } from '../../../src/lab/simulation/random.js';
import { inTurn, oneOf, type Tried } from '../withstand/campaign.js';
import { type MarkedLab, markedLab, versionOf, voters } from './marked-lab.js';
import { namesIn, without } from './marks.js';
import { operatorOf } from './operator.js';

const events = [
  'follower crashes',
  'leader crashes under load',
  'unacknowledged tail',
  'long absence',
] as const;
const mostBackups = 3;
const snapCount = 20;
/** More than three snapshots, so that a purge deletes all earlier logs. */
const manyWrites = 5 * snapCount;

export const ordinaryTitle = (seed: number): string =>
  `ordinary ${seed} on ${versionOf(seed)}: crashes and purges`;

export async function tryOrdinary(seed: number): Promise<Tried> {
  const random = randomFrom(seed, 'ordinary');
  const lab = await markedLab(seed, { snapCount });
  const operator = operatorOf(lab);
  const faults: string[] = [];
  const checkStatus = async (moment: string): Promise<void> => {
    const { status, codes } = await operator.status(oneOf(random, ['status', 'status --deep'] as const));
    if (status !== 0 || codes.includes('newer-data') || codes.includes('former-data'))
      faults.push(`${moment}: status exits with ${status}, and finds [${codes.join()}]`);
  };

  // In such a seed, each run saves all members, and no earlier backup overlaps with the logs that are left.
  const collectsBackups = seed % 4 === 0;
  const rounds = collectsBackups ? mostBackups + 1 : 2;
  for (let round = 0; round < rounds; round += 1) {
    const event = inTurn(events, seed + round);
    const down = await crash(lab, random, event, round);
    lab.tell(`${event}: ${down} is down`);
    const others = voters.filter((voter) => voter !== down);
    await lab.start(...others);
    const purges = event === 'long absence' || collectsBackups || random() < 0.25;
    await lab.openSession(others);
    await lab.write(`after${round}`, purges ? manyWrites : 3);
    await lab.closeSession();
    if (purges) await purge(lab, versionOf(seed), others);
    if (collectsBackups || random() < 0.25) {
      await lab.start(down);
      lab.tell(`${down} is started by hand`);
    }

    await checkStatus(event);
    const command = `apply ${oneOf(random, ['--restart', '--restart', '--rebuild'])} ${down}`;
    const { status } = await operator.type(operator.onCluster(command));
    if (status !== 0)
      return { faults: [...faults, `${event}: ${command} exits with ${status}`], lostWrites: 0 };
  }

  await checkStatus('at the end');
  for (const host of voters) {
    const backups = namesIn(lab.backupsOf(host)).filter((name) => !name.startsWith('disk-'));
    if (backups.length > mostBackups) faults.push(`${host} has the backups ${backups.join()}`);
  }
  return { faults, lostWrites: without(lab.acknowledged, await lab.servedMarks()).length };
}

/** Returns the member that stays down. */
async function crash(
  lab: MarkedLab,
  random: Random,
  event: (typeof events)[number],
  round: number,
): Promise<string> {
  await lab.serving(...voters);
  const leader = await lab.leaderOf(voters);
  const followers = voters.filter((voter) => voter !== leader);
  await lab.openSession([leader]);
  await lab.write(`before${round}`, 10);
  switch (event) {
    case 'leader crashes under load':
      await lab.untilOnDisks((await lab.send('load', 300)).slice(0, 1), [leader]);
      await lab.order('kill', leader);
      return leader;
    case 'unacknowledged tail':
      await lab.order('pause', ...followers);
      await lab.untilOnDisks((await lab.send('tail', oneOf(random, [1, 5, 40]))).slice(0, 1), [leader]);
      // A follower that continued would find the proposals in its socket, and log them.
      await lab.order('kill', ...voters);
      return leader;
    case 'long absence':
    case 'follower crashes': {
      const follower = oneOf(random, followers);
      await lab.order('kill', follower);
      return follower;
    }
  }
}

/** Does what autopurge does. */
async function purge(lab: MarkedLab, version: string, hosts: readonly string[]): Promise<void> {
  const found = await findDistribution(version);
  if (found.kind === 'missing') throw new Error(found.what);
  const { java, classPath } = found.distribution;
  const program = [...quickJava, '-cp', classPath, 'org.apache.zookeeper.server.PurgeTxnLog'];
  await Promise.all(
    hosts.map(lab.dataOf).map((data) => promisify(execFile)(java, [...program, data, data, '-n', '3'])),
  );
  lab.tell(`${hosts.join()} are purged`);
}
