// Servers of two families of joining rules in one ensemble.

import type { ZooKeeperFamily } from '../../model/family.js';
import { type StageEnsembles, topologyOf } from './topology.js';

/**
 * The version families whose proofs together cover every mixture of old and new servers in an upgrade. Null
 * if separate proofs do not cover the mixtures.
 *
 * Three rules differ between the families, and each depends on the version of a single server: whether it
 * calls back a server that has connected to it, whether it adopts a vote, and whose acknowledgements it
 * counts as the leader. The first rule decides which servers hear each other. The other two matter only for
 * servers that a server list lacks. So if the same servers hear each other in both families, and each list
 * has all servers, then a server acts in every mixture as it does among servers of its own version.
 */
export function coveringFamilies(stage: StageEnsembles): readonly ZooKeeperFamily[] | null {
  const { family, nextFamily = family } = stage;
  if (nextFamily === family) return [family];
  const { views, all } = topologyOf(stage);
  const haveAll = [views.from, views.to].every(({ knows }) => knows.from === all && knows.to === all);
  const next = topologyOf({ ...stage, family: nextFamily });
  return haveAll && JSON.stringify(views) === JSON.stringify(next.views) ? [family, nextFamily] : null;
}
