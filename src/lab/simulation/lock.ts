// Stand-in for the lock of a cluster. Like the real node, it responds only while a quorum serves.

import type { ClusterLock, LockHolder, Unanswered } from '../../engine/contract/cluster-lock.js';
import type { SimulatedServers } from './servers.js';

/** The lock node, shared by all processes of a simulation. */
export interface SimulatedLockNode {
  by: LockHolder | null;
  /** Tokens of the processes that have a session. */
  readonly connected: Set<string>;
}

export function freeLockNode(): SimulatedLockNode {
  return { by: null, connected: new Set() };
}

/** The lock as seen by one process. All processes share `node`. */
export function simulatedLock(servers: SimulatedServers, node: SimulatedLockNode): ClusterLock {
  const silent = (): Unanswered | null =>
    servers.service.isWritable() ? null : { kind: 'unknown', reason: 'no member answers' };
  let own: string | null = null;
  const held = (by: LockHolder) => ({ kind: 'held', by, connected: node.connected.has(by.token) }) as const;
  return {
    acquire: async (holder, from) => {
      const unknown = silent();
      if (unknown !== null) return unknown;
      if (node.by !== null && node.by.token !== from) return held(node.by);
      own = holder.token;
      node.connected.add(own);
      node.by = holder;
      return { kind: 'acquired' };
    },
    release: async (token) => {
      const unknown = silent();
      if (unknown !== null) return unknown;
      if (node.by?.token !== token) return { kind: 'not-held' };
      node.by = null;
      return { kind: 'released' };
    },
    holder: async () => silent() ?? (node.by === null ? { kind: 'free' } : held(node.by)),
    disconnect: async () => {
      if (own !== null) node.connected.delete(own);
    },
  };
}
