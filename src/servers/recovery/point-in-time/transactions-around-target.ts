// Lists the transactions on both sides of a cut for the plan, and counts those after it. No value of a znode leaves this file.

import type { ShownTransaction, Cut } from '../../../planner/recovery/recovery.js';
import { zxidText, type DiskFiles } from '../../storage/disk/disk-files.js';
import { requestedChanges, transactionKind, type ZnodeChange } from '../../storage/formats/znode-versions.js';
import { visitRecords, type LogRecord } from '../../storage/disk/log-records.js';

const shownOnEachSide = 5;
/** Among so many transactions before the cut, the last writes are searched. */
const searched = 1000n;
const maxPathLength = 300;

/** Shows the two neighbours of the cut, and apart from them only writes. Throws as `open` does. */
export async function transactionsAroundTarget(
  disk: DiskFiles,
  cut: bigint,
  ownNode: string,
): Promise<Omit<Cut, 'moment' | 'snapshot'>> {
  let kept: readonly ShownTransaction[] = [];
  const givenUp: ShownTransaction[] = [];
  let [previous, givenUpTransactions, givenUpWrites] = [0n, 0, 0];
  await visitRecords(disk, cut - searched, (record) => {
    if (record.zxid <= previous) return 'next';
    previous = record.zxid;
    const changes = requestedChanges(record.content);
    if (record.zxid < cut) {
      kept = [...kept.filter(({ znodes }) => znodes > 0), shown(record, changes)].slice(-shownOnEachSide);
      return 'next';
    }
    if (givenUp.length < (changes.length > 0 ? shownOnEachSide : 1)) givenUp.push(shown(record, changes));
    givenUpTransactions += 1;
    givenUpWrites += Number(changes.some(({ path }) => !`${path}/`.startsWith(`${ownNode}/`)));
    return 'next';
  });
  return { kept, givenUp, givenUpTransactions, givenUpWrites };
}

function shown({ zxid, at, content }: LogRecord, changes: readonly ZnodeChange[]): ShownTransaction {
  const [first] = changes;
  const path = first === undefined ? null : first.path || '/';
  const kind = transactionKind(content);
  const onlyDeletes = first !== undefined && changes.every((change) => change.kind === 'delete');
  return {
    zxid: zxidText(zxid),
    at,
    kind: kind === 'multi' && onlyDeletes ? 'multi delete' : kind,
    path: path !== null && path.length > maxPathLength ? `${path.slice(0, maxPathLength)}…` : path,
    znodes: changes.length,
  };
}
