// What a recovery means for the rest of DC/OS. The operator reads it before the run and in its report.

import { compact } from '../../model/compact.js';
import { formatList } from '../../model/wording.js';
import type { Recovery } from '../../planner/recovery/recovery.js';
import { type Section, list, section } from '../text/document.js';
import { mesosLogSentences } from '../../planner/recovery/mesos-wording.js';

/** Empty on other platforms. `short` leaves out what is true of every recovery. */
export function recoveredMastersSection(
  { mesosLogs, installs = [] }: Pick<Recovery, 'mesosLogs' | 'installs'>,
  extent: 'short' | 'full' = 'full',
): readonly Section[] {
  if (mesosLogs === undefined) return [];
  return section(
    'Mesos and DC/OS',
    list(
      compact([
        installs.length > 0 &&
          `The run first installs DC/OS on ${formatList(installs)}. ZooKeeper and Mesos start there only with the data.`,
        ...mesosLogs
          .filter(({ kind, unusable }) => extent === 'full' || kind !== 'stays' || unusable.length > 0)
          .flatMap(mesosLogSentences),
        'Marathon and other frameworks can end tasks that the recovered data do not know.',
        extent === 'full' &&
          'When Mesos has a leader again, the agents have ten minutes to register. `succession status` counts them.',
        (installs.length > 0 || mesosLogs.some(({ kind }) => kind !== 'stays')) &&
          'Never start a lost master with its former disk again: its replicas would vote with another history.',
      ]),
    ),
  );
}
