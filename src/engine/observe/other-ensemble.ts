// Recognises a host that the operator names as a new member, but that is in use elsewhere.
//
// The usual cause is a typing error. So the advice must never be simply to stop that server or to delete its
// data: that would damage another ensemble.

import { setAsideAdvice } from '../../model/data-advice.js';
import { addressesIn, type Ensemble, idOf } from '../../model/ensemble.js';
import { conditionOf } from '../../model/member-condition.js';
import type { ServiceObservation } from '../../model/server-report.js';
import type { HostObservation } from '../contract/observation.js';
import { isFenced } from './stage-reading.js';

export interface OtherUse {
  /** Follows the address in a sentence: `zk6` + `serves in another ensemble (zk5, zk6, zk7)`. */
  readonly seen: string;
  readonly remedy: string;
}

const checkName = 'check the name';

/**
 * How the host is in use outside the ensemble `ours`, or null if nothing shows such a use. `host` is
 * undefined if only the client port has answered.
 */
export function otherUse(
  ours: Ensemble,
  host: HostObservation | undefined,
  service: ServiceObservation | undefined,
): OtherUse | null {
  const condition = conditionOf({ report: service });
  // Debian's package starts a standalone server as soon as it is installed.
  if (condition.kind === 'serves' && condition.mode === 'standalone')
    return {
      seen: 'serves as a standalone server',
      remedy: `${checkName}. Only if no client uses that server, as after the installation of a package: stop it. Then, ${setAsideAdvice('data-folders', 'that host')}`,
    };
  const list = service?.ensemble ?? host?.ensemble ?? [];
  const isOurs = list.some(({ address }) => idOf(ours, address) !== undefined);
  if (isOurs) return null;
  const named = `another ensemble (${addressesIn(list).join(', ')})`;
  if (condition.kind === 'serves')
    return {
      seen: `serves in ${list.length > 0 ? named : 'an ensemble that it does not name'}`,
      remedy: checkName,
    };
  // A run has removed a fenced member from its ensemble, so that ensemble no longer needs it.
  if (host === undefined || !host.hasData || isFenced(host) || list.length < 2) return null;
  return { seen: `is a ${host.running ? '' : 'stopped '}member of ${named}`, remedy: checkName };
}
