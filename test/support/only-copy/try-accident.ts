// One seed: an accident, a command, and the two questions. Is each value still in a file? Can it be served again?

import { chmodSync, statSync } from 'node:fs';
import { randomFrom } from '../../../src/lab/simulation/random.js';
import { inTurn, type Tried } from '../withstand/campaign.js';
import { accidentOf, causeAccident } from './accident.js';
import { type MarkedLab, markedLab, versionOf } from './marked-lab.js';
import { countMarks, filesBelow, without } from './marks.js';
import { type Operator, operatorOf } from './operator.js';
import { serveAgain } from './serve-again.js';

/** Their number is no multiple of three, so each reaction meets each version. */
const reactions = [
  'advice',
  'rebuild',
  'restart',
  'gone and rebuild',
  'two restarts',
  'recover',
  'advice of --deep',
  'restart without backup',
  'restart all',
  'rebuild without backup',
  'recover from another disk',
] as const;

type Reaction = (typeof reactions)[number];

/** If only a backup is left, one restart risks nothing: the second one prunes. */
function reactionOf(seed: number): Reaction {
  const reaction = inTurn(reactions, seed);
  return accidentOf(seed).survivor === 'none' && reaction.startsWith('restart') ? 'two restarts' : reaction;
}

export function accidentTitle(seed: number): string {
  const { loss, survivor, fate } = accidentOf(seed);
  const left = survivor === 'none' ? 'only a backup is left' : `the surviving ${survivor}: ${fate}`;
  return `accident ${seed} on ${versionOf(seed)}: ${loss}; ${left}; ${reactionOf(seed)}`;
}

export async function tryAccident(seed: number): Promise<Tried> {
  const accident = accidentOf(seed);
  const givesUpDisks = randomFrom(seed, 'consent')() < 0.8;
  const lab = await markedLab(seed, { hasObserver: accident.survivor === 'observer' });
  const operator = operatorOf(lab);
  lab.tell(JSON.stringify({ ...accident, givesUpDisks }));
  await causeAccident(lab, operator, accident);

  lab.tellFiles('before the command');
  const inFiles = lab.marksInFiles();
  const marks = lab.acknowledged.filter((mark) => inFiles.has(mark));
  const react = async (): Promise<void> => {
    for (const command of await prepareReaction(lab, operator, reactionOf(seed), accident.host))
      await (givesUpDisks ? operator.insist(command) : operator.type(command));
  };
  await (accident.fate === 'unreadable' ? whileUnreadable(lab, operator, accident.host, react) : react());

  const erased = without(marks, lab.marksInFiles());
  if (erased.length > 0) return outcome('in no file after the command', erased);
  const unserved = await serveAgain(lab, operator, marks);
  const erasedLater = without(marks, lab.marksInFiles());
  if (erasedLater.length > 0) return outcome('in no file after the printed commands', erasedLater);
  return outcome('in a file, but served by no printed command', unserved);
}

function outcome(fault: string, marks: readonly string[]): Tried {
  return { faults: marks.length === 0 ? [] : [`${fault}: ${countMarks(marks)}`], lostWrites: marks.length };
}

/** Stops the servers that the reaction needs stopped, and returns its commands. */
async function prepareReaction(
  lab: MarkedLab,
  { status, onCluster }: Operator,
  reaction: Reaction,
  host: string,
): Promise<readonly string[]> {
  const other = host === 'zk1' ? 'zk2' : 'zk1';
  const restart = onCluster(`apply --restart ${host}`);
  const rebuild = onCluster(`apply --rebuild ${host}`);
  switch (reaction) {
    case 'advice':
      return [(await status('status')).advice[0] ?? restart];
    case 'advice of --deep':
      return [(await status('status --deep')).advice[0] ?? restart];
    case 'restart':
      return [restart];
    case 'restart without backup':
      return [`${restart} --no-backup`];
    case 'restart all':
      return [onCluster('apply --restart')];
    case 'two restarts':
      return [restart, onCluster(`apply --restart ${other}`)];
    case 'rebuild':
      return [rebuild];
    case 'rebuild without backup':
      return [`${rebuild} --no-backup`];
    case 'gone and rebuild':
      await lab.order('kill', host);
      return [`${rebuild} --gone ${host}`];
    case 'recover':
      await lab.order('kill', ...lab.hosts);
      return [onCluster('recover')];
    case 'recover from another disk':
      return [onCluster(`recover --from-disk ${other}`)];
  }
}

/** Afterwards the operator corrects the modes, wherever the files are then. A server that runs as root can read them. */
async function whileUnreadable(
  lab: MarkedLab,
  operator: Operator,
  host: string,
  work: () => Promise<void>,
): Promise<void> {
  for (const file of filesBelow(lab.diskOf(host))) chmodSync(file, 0);
  operator.obeyModes(true);
  try {
    await work();
  } finally {
    operator.obeyModes(false);
    for (const file of filesBelow(lab.dataOf(host)))
      if ((statSync(file).mode & 0o777) === 0) chmodSync(file, 0o644);
  }
}
