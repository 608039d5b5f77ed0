// What becomes of Mesos' logs, in the words of plans, reports and messages.

import { capital } from '../../model/wording.js';
import type { MesosLogFate, MesosLogName } from './mesos-logs.js';

export const mesosLogTitles: Readonly<Record<MesosLogName, string>> = {
  registry: "Mesos' registry",
  overlay: "the overlay's log",
};

const checkSubnets =
  'Before you add an agent, check that /overlay-master/state of Mesos has each agent with its subnet.';
const losses = {
  registry: {
    copied: 'agents that were added or removed, quotas, weights and maintenance schedules.',
    empty: 'Quotas, weights, maintenance schedules and the record of removed agents are lost.',
  },
  overlay: {
    copied: `the subnet of a new agent, which another agent could then get too. ${checkSubnets}`,
    empty: `If you use the overlay network, an agent can get the subnet of another one. ${checkSubnets}`,
  },
} as const;

/** What becomes of the log, and what it can lack afterwards. */
export function mesosLogSentences(fate: MesosLogFate): readonly string[] {
  const title = mesosLogTitles[fate.log];
  return [
    fateSentence(fate, title),
    ...fate.unusable.map(
      ({ host, reason }) => `The replica of ${title} on ${host} can't be used: ${reason}.`,
    ),
  ];
}

function fateSentence(fate: MesosLogFate, title: string): string {
  switch (fate.kind) {
    case 'stays':
      return `${capital(title)} stays as it is, because a quorum of masters has its last write. It does not go back with ZooKeeper's data.`;
    case 'copied': {
      const [place, missed] =
        fate.backup === undefined
          ? [fate.host, 'what only the lost masters have stored']
          : [`the backup ${fate.backup} on ${fate.host}`, 'all that came later'];
      const last = fate.position === 0 ? 'still empty' : `up to position ${fate.position}`;
      return `All masters get ${title} from ${place} (${last}). It may lack ${missed}: ${losses[fate.log].copied}`;
    }
    case 'begins-empty':
      return `No master has a usable replica of ${title}, so it begins empty. ${losses[fate.log].empty}`;
  }
}
