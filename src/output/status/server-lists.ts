// Who has which server list, and the commands that give all members the same one.

import { offer, type OfferedCommand } from '../../engine/contract/next-command.js';
import type { HeldList } from '../../engine/observe/server-lists.js';
import type { Resize } from '../../model/change/replicas.js';
import {
  type Address,
  addressesIn,
  describeEnsemble,
  type Ensemble,
  idOf,
  sameEnsemble,
} from '../../model/ensemble.js';
import { formatList, countWords } from '../../model/wording.js';
import { traitsOf } from '../../planner/platform-traits.js';

/** `zk1 and zk3 have the server list 1:zk1,2:zk2,3:zk3.` */
export function listLines(lists: readonly HeldList[]): readonly string[] {
  return lists.map(({ list, holders }) =>
    holders.length === 0
      ? `The file of a running server has the server list ${describeEnsemble(list)}, which its next start would load.`
      : `${formatList(holders)} ${holders.length === 1 ? 'has' : 'have'} the server list ${describeEnsemble(list)}.`,
  );
}

/** A server list, and whether the cluster file has it. */
interface MarkedList {
  readonly list: Ensemble;
  readonly isFiled?: boolean | undefined;
}

/** `filed`: the members in the cluster file. */
export function markFiled(lists: readonly HeldList[], filed: Ensemble): readonly (HeldList & MarkedList)[] {
  return lists.map((held) => ({ ...held, isFiled: sameEnsemble(held.list, filed) }));
}

/** Whether `--target` gives all members of this platform one server list. */
export function canJoinLists(platform: string): boolean {
  return traitsOf(platform).refusals?.members === undefined;
}

/** The commands that end a half-done change of size. */
export function resizeCommands(resize: Resize | null, clusterFile: string): readonly OfferedCommand[] {
  if (resize === null) return [];
  return [resize.large, resize.small].map(({ length: count }, index) =>
    offer(
      { kind: 'replicas', count },
      `${index === 0 ? 'end the change of size' : 'or end it'} with ${countWords(count, 'pod')}`,
      clusterFile,
    ),
  );
}

/** One command for each list, those first that need no silent host. None for more than two lists: no plan starts from there. */
export function targetCommands(
  lists: readonly MarkedList[],
  silent: readonly Address[],
  clusterFile: string,
): readonly OfferedCommand[] {
  if (lists.length > 2) return [];
  const condition =
    silent.length === 0
      ? ''
      : `if ${formatList(silent)} ${silent.length === 1 ? 'is' : 'are'} gone for good, `;
  const missing = ({ list }: MarkedList): number =>
    list.filter(({ address }) => silent.includes(address)).length;
  return lists
    .toSorted((a, b) => missing(a) - missing(b))
    .map((target, index) => {
      const other = lists.find((one) => one !== target);
      return offer(
        { kind: 'target', members: describeEnsemble(target.list), gone: silent },
        `${index === 0 ? condition : 'or '}${targetWords(target, other)}`,
        clusterFile,
      );
    });
}

/** `finish the change, so that zk4 is a member and zk2 is not`. `other`: the second list that members have. */
function targetWords(target: MarkedList, other: MarkedList | undefined): string {
  if (other === undefined) return 'complete the change, and write its members into the cluster file';
  const direction = target.isFiled
    ? 'undo the change, and return to the members in the cluster file'
    : other.isFiled
      ? 'finish the change'
      : 'give all members one list';
  const onlyIn = (one: MarkedList, second: MarkedList): readonly Address[] =>
    addressesIn(one.list).filter((address) => idOf(second.list, address) === undefined);
  const [kept, dropped] = [onlyIn(target, other), onlyIn(other, target)];
  const difference = [
    ...(kept.length === 0 ? [] : [`with ${formatList(kept)}`]),
    ...(dropped.length === 0 ? [] : [`without ${formatList(dropped)}`]),
  ];
  return difference.length === 0 ? direction : `${direction} (${difference.join(', ')})`;
}
