// Recognises a host that is named as a new member, but is in use. A typing error is the usual cause, so no advice may stop or empty it.

import { addressesIn, type Ensemble, idOf } from '../../model/ensemble.js';
import type { ServiceObservation } from '../../model/server-report.js';
import type { HostObservation } from '../contract/observation.js';

/** `seen` follows the address in a sentence: `zk6 serves in another ensemble (zk5, zk6, zk7)`. */
export interface OtherUse {
  readonly seen: string;
  readonly remedy: string;
}

const checkName = 'check the name';

/** Null: nothing shows that the host belongs to others than `ours`. `host`: undefined if it can't be observed. */
export function otherUse(
  ours: Ensemble,
  host: HostObservation | undefined,
  service: ServiceObservation | undefined,
): OtherUse | null {
  const mode = service?.mode ?? null;
  // The packages of Debian start such a server when they are installed.
  if (mode === 'standalone')
    return {
      seen: 'serves as a standalone server',
      remedy: `${checkName}. Only if no client uses that server, as after the installation of a package: stop it, and move its data away`,
    };
  const list = service?.ensemble ?? host?.ensemble ?? [];
  const isOurs = list.some(({ address }) => idOf(ours, address) !== undefined);
  if (isOurs) return null;
  const named = `another ensemble (${addressesIn(list).join(', ')})`;
  if (mode !== null)
    return {
      seen: `serves in ${list.length > 0 ? named : 'an ensemble that it does not name'}`,
      remedy: checkName,
    };
  // A member that a run has removed can't start again.
  const canReturn =
    host?.running === true ||
    host?.enabled === true ||
    host?.start === 'allowed' ||
    host?.isStartable === true;
  if (host === undefined || !host.hasData || !canReturn || list.length < 2) return null;
  return { seen: `is a ${host.running ? '' : 'stopped '}member of ${named}`, remedy: checkName };
}
