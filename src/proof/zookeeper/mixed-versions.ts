// Servers of several families of joining rules in one ensemble.

import type { ZooKeeperFamily } from '../../model/family.js';
import { type StageEnsembles, topologyOf } from './topology.js';

/**
 * The version families whose proofs together cover every mixture of the servers of a stage. Null
 * if separate proofs do not cover the mixtures.
 *
 * Three rules differ between the families, and each depends on the version of a single server: whether it
 * calls back a server that has connected to it, whether it adopts a vote, and whose acknowledgements it
 * counts as the leader. The first rule decides which servers hear each other. The other two matter only for
 * servers that a server list lacks. So if the same servers hear each other in both families, and each list
 * has all servers, then a server acts in every mixture as it does among servers of its own version.
 *
 * The two families of 3.4 hear the same servers, and differ only for ids that a list lacks. Their proofs cover the two
 * extremes, in which all servers count such ids or none does. That this covers the mixtures between them is assumed.
 */
export function coveringFamilies(stage: StageEnsembles): readonly ZooKeeperFamily[] | null {
  const families = [stage.family, ...(stage.otherFamilies ?? [])];
  if (families.length === 1 || !families.includes('3.5.4')) return families;
  const { views, all } = topologyOf(stage);
  const haveAll = [views.from, views.to].every(({ knows }) => knows.from === all && knows.to === all);
  const hearSame = families.every(
    (family) => JSON.stringify(topologyOf({ ...stage, family }).views) === JSON.stringify(views),
  );
  return haveAll && hearSame ? families : null;
}
