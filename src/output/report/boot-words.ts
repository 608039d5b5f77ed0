// The to-do of a report about servers that run, but would not start after a reboot.

import { formatList, withoutFullStop } from '../../model/wording.js';
import type { RunReport } from './report.js';

/** One instruction each: `Nothing on zk4 starts ZooKeeper after a reboot. Add what starts it on the other members.` */
export function bootSentences(tasks: RunReport['tasks']): readonly string[] {
  const failed = tasks.findLast(({ kind }) => kind === 'start-all')?.outputs.notEnabled ?? [];
  const observed =
    tasks.findLast(({ outputs }) => outputs.withoutBoot !== undefined)?.outputs.withoutBoot ?? [];
  const others = observed.filter((address) => failed.every(({ host }) => host !== address));
  return [
    ...failed.map(
      ({ host, reason }) =>
        `Make ZooKeeper on ${host} start after a reboot, because ${withoutFullStop(reason.trim())}.`,
    ),
    ...(others.length === 0
      ? []
      : [
          `Nothing on ${formatList(others)} starts ZooKeeper after a reboot. Add what starts it on the other members.`,
        ]),
  ];
}
