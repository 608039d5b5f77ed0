// Where the source of a recovery comes from, and where its logs are cut.

import { formatList, countWords } from '../../model/wording.js';
import type { Plan } from '../../planner/plan.js';
import { isLaterZxid } from '../../planner/recovery/choose-disk.js';
import { pastMomentWords, timeWords } from '../../planner/recovery/recovery-wording.js';
import type { Recovery, Cut } from '../../planner/recovery/recovery.js';
import { section, span, type Block, type Section, paragraph, table } from '../text/document.js';

const ofAcls =
  'The servers get its znodes, but not its server list. If its ACLs demand a login, your clients and the cluster file need that.';

/** Empty if the source is on a host. */
export function originBlocks(
  plan: Pick<Plan, 'cluster' | 'zookeeper'>,
  { origin, source }: Recovery,
): readonly Block[] {
  if (origin === undefined)
    return 'path' in source
      ? [
          paragraph([
            span('warn', 'Nothing shows from which cluster it is'),
            `, because it has no manifest. ${ofAcls}`,
          ]),
        ]
      : [];
  const { cluster, zookeeper, members, createdAt, isOtherCluster } = origin;
  const version =
    zookeeper === plan.zookeeper
      ? ''
      : ` It had ZooKeeper ${zookeeper}, and these servers have ${plan.zookeeper}.`;
  const taken = `taken at ${timeWords(createdAt)}.${version}`;
  if (!isOtherCluster && cluster === plan.cluster)
    return [paragraph(`It is a backup of this cluster, ${taken}`)];
  const doubt =
    cluster === plan.cluster
      ? ' Its name is the same, but its members, or the way to them, are not those of your cluster file.'
      : isOtherCluster
        ? ''
        : ' Its members have the addresses of these servers.';
  return [
    paragraph([
      span('bad', 'It is a backup of another cluster'),
      `: ${cluster}, with ${formatList(members)}, ${taken}${doubt} ${ofAcls}`,
    ]),
  ];
}

/** `at least 12 later transactions, among them 9 writes of clients`. Logs can also have gaps. */
export function givenUpCountWords({ givenUpTransactions, givenUpWrites }: Cut): string {
  return `at least ${countWords(givenUpTransactions, 'later transaction')}, among them ${countWords(givenUpWrites, 'write')} of clients`;
}

/** What {@link givenUpCountWords} leaves out. */
export const countCaveat =
  'The count of the given-up transactions is from the time of the plan: writes between the plan and the stop of the servers come on top.';

/** Empty if the recovery keeps all transactions of its source. `now`: as for {@link pastMomentWords}. */
export function cutSections({ source: { cut, last } }: Recovery, now?: number): readonly Section[] {
  if (cut === undefined) return [];
  const rows = [...cut.kept, ...cut.givenUp].map(({ zxid, at, kind, path, znodes }) => [
    // After damage, the data end before the cut.
    isLaterZxid(zxid, last.zxid) ? span('bad', 'given up') : 'kept',
    zxid,
    `${new Date(at).toISOString().slice(0, 10)} ${new Date(at).toISOString().slice(11, 23)}`,
    kind,
    znodes > 1 ? `${path} and ${znodes - 1} more` : (path ?? ''),
  ]);
  return section(
    'Transactions around the cut',
    paragraph(
      `The whole tree goes back to before ${pastMomentWords(cut.moment, now)}. That gives up ${givenUpCountWords(cut)}. ${countCaveat} The table has the two neighbours of the cut, and the nearest writes.`,
    ),
    table(['', 'zxid', "leader's time (UTC)", 'kind', 'path'], rows),
  );
}
