// Finds the hard quotas that a restore would exceed (`Quotas` and `StatsTrack`, from 3.7). Read-only.

import { listChildren, readNode } from '../../clients/zookeeper/client.js';
import type { Connection } from '../../clients/zookeeper/connection.js';
import { hasCode } from '../../clients/zookeeper/error.js';
import { isInSubtree } from '../storage/tree/read-znodes.js';
import type { RestoreObstacle } from './check-rights.js';
import type { PresentZnode, ZnodeWork } from './plan-changes.js';

/** The values of the two znodes of a quota, such as `count=-1,bytes=-1=;byteHardLimit=-1;countHardLimit=5`. */
export interface ZnodeQuota {
  readonly path: string;
  readonly limits: string;
  readonly stats: string;
}

const quotaRoot = '/zookeeper/quota';
const [limitsName, statsName] = ['zookeeper_limits', 'zookeeper_stats'];

/** The quotas above and within `top`. A quota outlives its znode. Rejects with a `ZooKeeperError`. */
export async function readZnodeQuotas(
  connection: Connection,
  top: string,
  path = '',
): Promise<readonly ZnodeQuota[]> {
  const read = async (name: string): Promise<string> =>
    (await readNode(connection, `${quotaRoot}${path}/${name}`)).value.toString();
  try {
    const { value: names } = await listChildren(connection, quotaRoot + path);
    const quotas = names.includes(limitsName)
      ? [{ path, limits: await read(limitsName), stats: await read(statsName) }]
      : [];
    for (const name of names.filter((one) => one !== limitsName && one !== statsName)) {
      const child = `${path}/${name}`;
      if (isInSubtree(child, top) || isInSubtree(top, child))
        quotas.push(...(await readZnodeQuotas(connection, top, child)));
    }
    return quotas;
  } catch (error) {
    if (hasCode(error, 'NONODE')) return [];
    throw error;
  }
}

/** Pure. It also counts what the run needs only within a transaction. */
export function exceededQuotas(
  quotas: readonly ZnodeQuota[],
  work: readonly ZnodeWork[],
  present: ReadonlyMap<string, PresentZnode>,
): readonly RestoreObstacle[] {
  return quotas.flatMap(({ path, limits, stats }) => {
    const added = { count: 0, bytes: 0 };
    const passing = { count: 0, bytes: 0 };
    for (const one of work.filter((znode) => isInSubtree(znode.path, path))) {
      const [now, bytes] = [present.get(one.path), one.value?.length ?? 0];
      added.count += Number(one.present === null);
      added.bytes += Math.max(0, bytes - (now?.kind === 'read' ? (now.value?.length ?? 0) : 0));
      if (one.counts > 0) passing.count = 1;
      // After an empty value, the server counts the real one a second time.
      if (one.sets > 1) passing.bytes = Math.max(passing.bytes, bytes);
    }
    return (
      [
        ['count', 'countHardLimit', 'znodes'],
        ['bytes', 'byteHardLimit', 'bytes'],
      ] as const
    ).flatMap(([what, key, unit]) => {
      const [limit, more] = [numberIn(limits, key), added[what] + passing[what]];
      const needed = (numberIn(stats, what) ?? 0) + more;
      return limit !== null && more > 0 && needed > limit
        ? [
            {
              kind: 'quota',
              path,
              detail: `it allows ${limit} ${unit}, and the restore needs ${needed}`,
            } as const,
          ]
        : [];
    });
  });
}

/** Null also for -1, which means no limit. */
function numberIn(text: string, key: string): number | null {
  const [, digits] = new RegExp(`(?:^|[,;])${key}=(\\d{1,18})`).exec(text) ?? [];
  return digits === undefined ? null : Number(digits);
}
