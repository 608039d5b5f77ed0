// The manual procedure of DC/OS begins with an edit of config.yaml. A cluster file from that time can have the future masters.

import type { HeldList } from '../../engine/observe/server-lists.js';
import { addressesIn } from '../../model/ensemble.js';
import { formatList } from '../../model/wording.js';
import { traitsOf } from '../../planner/platform-traits.js';

/** `lists`: the server lists of the members, if one differs from the cluster file. Empty unless all members agree. */
export function earlyEditNotes(platform: string, lists: readonly HeldList[]): readonly string[] {
  const [only, ...others] = lists;
  if (only === undefined || others.length > 0 || !traitsOf(platform).capabilities.configurationRollOut)
    return [];
  return [
    `If the cluster file has the future masters of an edited config.yaml, no repair is needed: write ${formatList(addressesIn(only.list))} under \`masters\` in the cluster file.`,
  ];
}
