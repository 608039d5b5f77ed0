// Who has which server list, and the commands that give all members the same one.

import type { OfferedCommand } from '../../engine/contract/lost-member.js';
import type { HeldList } from '../../engine/observe/server-lists.js';
import { type Address, describeEnsemble, type Ensemble } from '../../model/ensemble.js';
import { formatList } from '../../model/wording.js';

/** `zk1 and zk3 have the server list 1:zk1,2:zk2,3:zk3.` */
export function listLines(lists: readonly HeldList[]): readonly string[] {
  return lists.map(({ list, holders }) =>
    holders.length === 0
      ? `The file of a running server has the server list ${describeEnsemble(list)}, which its next start would load.`
      : `${formatList(holders)} ${holders.length === 1 ? 'has' : 'have'} the server list ${describeEnsemble(list)}.`,
  );
}

/** One command for each list, those first that need no silent host. None for more than two lists: no plan starts from there. */
export function targetCommands(
  lists: readonly Ensemble[],
  silent: readonly Address[],
  clusterOption: string,
): readonly OfferedCommand[] {
  if (lists.length > 2) return [];
  const gone = silent.map((address) => ` --gone ${address}`).join('');
  const condition =
    silent.length === 0
      ? ''
      : `if ${formatList(silent)} ${silent.length === 1 ? 'is' : 'are'} gone for good, `;
  const missing = (list: Ensemble): number => list.filter(({ address }) => silent.includes(address)).length;
  return lists
    .toSorted((a, b) => missing(a) - missing(b))
    .map((list, index) => ({
      command: `succession apply --target ${describeEnsemble(list)}${gone}${clusterOption}`,
      purpose:
        lists.length === 1
          ? `${condition}complete the change, and write its members into the cluster file`
          : `${index === 0 ? condition : 'or '}give all members the list with ${formatList(list.map(({ address }) => address))}`,
    }));
}
