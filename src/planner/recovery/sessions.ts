// Whether a recovery ends the sessions in its data. Pure.
//
// A client that keeps its session is not told that the tree went back. Example: A takes a lock after the backup. The restore
// removes its znode, B gets the lock, and both act as its holder. So no session lives through a step back in time.

import { isLaterZxid, newestZxidOf } from './choose-disk.js';
import type { Recovery, SessionChoice } from './recovery.js';

/** `asked`: the value of `--sessions`. `hasRival`: another disk has writes that the source lacks, whatever its zxids are. */
export function sessionChoice(
  recovery: Pick<Recovery, 'source' | 'disks' | 'leaders'>,
  { asked, hasRival }: { readonly asked: SessionChoice['kind'] | undefined; readonly hasRival: boolean },
): SessionChoice {
  if (asked !== undefined) return { kind: asked, because: 'asked' };
  return hasRival || givesUpWrites(recovery)
    ? { kind: 'end', because: 'goes-back' }
    : { kind: 'keep', because: 'current' };
}

/** The lost hosts can have had later writes too, but nothing shows that. */
export function givesUpWrites({
  source,
  disks,
  leaders,
}: Pick<Recovery, 'source' | 'disks' | 'leaders'>): boolean {
  if ((source.kind !== 'best-disk' && source.kind !== 'disk') || source.before !== undefined) return true;
  if (source.integrity?.kind === 'damaged') return true;
  // Clients write on. Only the disk of the leader is sure to have all their writes after the stop.
  if (leaders.length > 0) return leaders.some(({ host }) => host !== source.host);
  return disks.some((disk) => isLaterZxid(newestZxidOf(disk) ?? '0x0', source.last.zxid));
}
