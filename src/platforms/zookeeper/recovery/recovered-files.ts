// The zoo.cfg of a server after a recovery.

import { failed } from '../../../engine/contract/outcome.js';
import { type Address, type Ensemble, idOf } from '../../../model/ensemble.js';
import { firstStartFiles, type ListOfServer } from '../actions/prepare-files.js';
import type { ActionTarget } from '../actions/run-script.js';
import { observeHost } from '../../../servers/member/observe-host.js';
import { withEnsembleLimits } from '../server-list/with-list.js';

/** The servers after a recovery, and the hosts whose files can be the model for a host without any. */
export interface RecoveredServers {
  readonly ensemble: Ensemble;
  readonly observers: Ensemble;
  readonly survivors: readonly Address[];
}

/** The server list for the server of `target`. */
export function recoveredList(
  { host }: ActionTarget,
  { ensemble, observers }: RecoveredServers,
): ListOfServer {
  return { address: host.address, ensemble, observers };
}

/**
 * A survivor keeps its own settings, and a host without a server list gets a copy of a survivor's. With
 * `reconfigEnabled=true`, the list moves back into `zoo.cfg` and loses its version: the new leader gives it one.
 */
export function recoveredFiles(
  target: ActionTarget,
  servers: RecoveredServers,
): ReturnType<typeof firstStartFiles> {
  const { hosts, host } = target;
  const { ensemble, observers, survivors } = servers;
  // The ids of the models are not used.
  const models = [...survivors.map((address) => ({ id: 0, address })), ...ensemble];
  return async (ownId) => {
    const own = await observeHost(hosts, host.address);
    // A silent survivor would get the settings of another one.
    if (own.kind === 'unknown' && own.obstacle === 'no-answer')
      return failed(own.reason, `check that commands reach ${host.address}`);
    const hasList = own.kind === 'observed' && (own.ensemble ?? []).length > 0;
    // After the loss of its disk, a member has its zoo.cfg, but no myid that tells its own line.
    const lostId = own.kind === 'observed' && own.serverId === null && ownId === 'as-in-myid';
    const id = lostId ? (idOf([...ensemble, ...observers], host.address) ?? null) : ownId;
    const keepsOwnFiles = hasList && survivors.includes(host.address);
    const made = await firstStartFiles(target, recoveredList(target, servers), keepsOwnFiles, models)(id);
    if (made.kind !== 'files' || ensemble.length === 1) return made;
    const { zooCfg } = made.files;
    return {
      ...made,
      files: { ...made.files, zooCfg: { ...zooCfg, text: withEnsembleLimits(hosts.cluster, zooCfg.text) } },
    };
  };
}
