// What the operator must know about members that move.

import { isIpAddress } from '../../model/address.js';
import type { Plan } from '../../planner/plan.js';
import { planTimeline } from '../../planner/timeline/timeline.js';
import type { Move } from '../../planner/work/move.js';
import { moveOf, movesIn } from '../../planner/work/stage-work.js';
import { aboutTime } from './timetable.js';

/** An item of the summary: the longest time from the stop of a member until it serves again. Empty if no member moves. */
export function shortTimeSentences(plan: Plan): readonly string[] {
  const moving = planTimeline(plan).filter(
    ({ stage, step }) => moveOf(stage)?.member === step.host && step.kind !== 'seed',
  );
  const times = plan.stages.map((one) =>
    moving.reduce((sum, { stage, ms }) => sum + (stage === one ? ms : 0), 0),
  );
  const [first, ...others] = movesIn(plan.stages);
  if (first === undefined) return [];
  const what = isIpAddress(first.member) ? 'address' : 'name';
  return [
    `One member is missing for ${aboutTime(Math.max(...times))}${others.length > 0 ? ' in each move' : ''}, and as long as you or moveHook take to move the ${what}. The run says when to move it.`,
  ];
}

export function moveNeeds({ stages }: Plan): readonly Readonly<Record<'when' | 'what', string>>[] {
  return stages.flatMap((stage) => {
    const move = moveOf(stage);
    const step = stage.steps.find(({ kind }) => kind === 'move');
    if (move === null || step === undefined) return [];
    const { member, to } = move;
    const what = isIpAddress(member)
      ? `Give the address ${member} to ${to.host}`
      : `Point the name ${member} at ${to.address}`;
    return [
      {
        when: `in step ${step.id}`,
        what: `${what}, and not earlier. The run waits for that, after it has called moveHook of the cluster file, if there is one.`,
      },
      { when: 'after the run', what: hostKeySentence(move) },
    ];
  });
}

/** What to change in `known_hosts` after these moves. A rollback brings the former machine back. */
export function hostKeySentences(moves: readonly Move[]): readonly string[] {
  const last = new Map(moves.map((move) => [move.member, move]));
  return [...last.values()].filter(({ member, to }) => to.host !== member).map(hostKeySentence);
}

/** What is left on the machines that these moves have left. */
export function formerMachineSentences(moves: readonly Move[]): readonly string[] {
  return moves.map(
    ({ member, from }) =>
      `The former machine of ${member}${from.fixedAddress === undefined ? '' : `, ${from.fixedAddress},`} is fenced, and keeps its data.`,
  );
}

function hostKeySentence({ member, from, to }: Move): string {
  return `${member} has the SSH host key of ${to.host} now. Remove the old key with \`ssh-keygen -R '${from.keyName}'\`. Then copy the line that \`ssh-keygen -F '${to.keyName}'\` prints into known_hosts, with ${from.keyName} as its first word. If ssh_config names a UserKnownHostsFile, add \`-f FILE\` to both.`;
}
