// The `version-2` of one member of a ZooKeeper 3.8.0 ensemble, at four times. Each client created three znodes.
//
// | folder   | epoch | what happened before                                                           |
// | `early`  | 1     | one client wrote                                                               |
// | `lost`   | 1     | a second client wrote                                                          |
// | `served` | 3     | the members were reverted to `early`, and a client wrote in each later epoch   |
// | `anew`   | 1     | the members were emptied, and one client wrote: `early` has the same zxids     |

import { contentOf } from './folder-content.js';
import type { Files } from './history-files.js';

const filesIn = (name: string): Files => contentOf(import.meta.dirname, '../../fixtures', name);

export const early = filesIn('histories/early');
export const lost = filesIn('histories/lost');
export const served = filesIn('histories/served');
export const anew = filesIn('histories/anew');
/** See mixed-tree.ts. */
export const standalone = filesIn('mixed-tree');

/** What the leader of `served` reports. */
export const servedEnd = { epoch: 3, zxid: '0x300000005' } as const;

/** `early` with a compressed log, of which nobody knows what it holds. */
export const doubtful: Files = { ...early, 'log.100000007.gz': 'compressed by the operator' };

export function without(files: Files, ...names: readonly string[]): Files {
  return Object.fromEntries(Object.entries(files).filter(([name]) => !names.includes(name)));
}
