// The next step for a standalone server that someone has begun to turn into an ensemble by hand.

import { rebuildOf, spell } from '../../engine/contract/next-command.js';
import { setAsideAdvice } from '../../model/data-advice.js';
import { formatList } from '../../model/wording.js';
import { traitsOf } from '../../planner/platform-traits.js';
import type { MemberStatus } from './status-schema.js';

/** A voting member by the cluster file. */
type ListedMember = Pick<MemberStatus, 'address' | 'mode' | 'running'>;

/**
 * What to do if one of several members runs standalone, one sentence or step for each line. Empty: that is not the case.
 * Where Exhibitor or a chart writes the server list, there is only the warning.
 */
export function halfGrownLines(platform: string, members: readonly ListedMember[]): readonly string[] {
  const [standalone, second] = members.filter(({ mode }) => mode === 'standalone');
  const others = members.filter((member) => member !== standalone);
  if (standalone === undefined || second !== undefined || others.length === 0) return [];
  const { address } = standalone;
  const names = formatList(others.map((other) => other.address));
  const state = `${address} runs standalone, not in an ensemble with ${names}.`;
  const risk = `${address} can lose all its data when it joins them.`;
  if (!traitsOf(platform).capabilities.editableServerList)
    return [`${state} Do not restart ${address} if the others can form a quorum without it: ${risk}`];
  const running = others.filter((other) => other.running !== false).map((other) => other.address);
  const steps = [
    ...(running.length === 0 ? [] : [`Stop ZooKeeper on ${formatList(running)}.`]),
    `Set their data aside, if they have any: ${setAsideAdvice('data-folders', names)}. What clients have written there will not be in the ensemble.`,
    `Remove all server.N lines from the configuration file of ${address}. The server needs no restart for that.`,
    `Leave only ${address} under \`ensemble\` in the cluster file.`,
    `Run: ${spell({ kind: 'exchange', leaving: [], joining: others.map((other) => other.address) })}`,
  ];
  return [
    `${state} Do not restart ${address}, and do not start another server: ${risk}`,
    `If ${address} has the data that you need:`,
    ...steps.map((step, index) => `${index + 1}. ${step}`),
    `If the ensemble of ${names} has these data instead, stop ${address}, and run: ${spell(rebuildOf([address]))}`,
  ];
}
