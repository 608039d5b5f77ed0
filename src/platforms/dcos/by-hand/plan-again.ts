// The command that plans the rest of a checklist for another leader.

import { missingFrom } from '../../../model/change.js';
import { compact } from '../../../model/compact.js';
import { type Address, addressesIn } from '../../../model/ensemble.js';
import type { Plan, Stage } from '../../../planner/plan.js';
import { notRebuiltYet } from '../../../planner/stage-state.js';
import type { DcosCluster } from '../cluster-file.js';
import { clusterVersion } from '../versions.js';

/** From the start of `stage`. It lists the masters, because nobody updates a cluster file between the stages. */
export function planAgainCommand(site: Pick<DcosCluster, 'dcos'>, plan: Plan, stage: Stage): string {
  const { to, consents, proof } = plan;
  const [earlier, rest] = [plan.stages.slice(0, stage.number - 1), plan.stages.slice(stage.number - 1)];
  const present = addressesIn(stage.from);
  const stillOf = (hosts: readonly Address[]): readonly Address[] =>
    notRebuiltYet(hosts, earlier).filter((host) => present.includes(host));
  const gone = stillOf(plan.gone);
  const started = earlier.flatMap(({ steps }) => steps.at(-1)?.serving ?? []);
  const rebuilt = rest.flatMap(({ kind, fresh }) => (kind === 'rebuild' ? fresh : []));
  const used = addressesIn(...rest.map(({ ensemble }) => ensemble));
  const lists = {
    current: present,
    // `--target` can't be combined with `--rebuild`.
    ...(rebuilt.length === 0
      ? { target: addressesIn(to) }
      : { remove: missingFrom(to, stage.from), add: missingFrom(stage.from, to), rebuild: rebuilt }),
    gone,
    down: stillOf(plan.down).filter((host) => !gone.includes(host) && !started.includes(host)),
    spare: used.filter((host) => !addressesIn(stage.from, to).includes(host)),
  };
  return compact([
    `succession plan --by-hand ${site.dcos.variant} --dcos ${site.dcos.version}`,
    ...Object.entries(lists).map(([name, hosts]) => hosts.length > 0 && `--${name} ${hosts.join()}`),
    consents.allowRebuild && '--allow-rebuild',
    consents.allowRenumber && '--allow-renumber',
    consents.allowOutage && '--allow-outage',
    plan.shortcuts?.length === 0 && '--no-shortcuts',
    proof.faults !== 1 && `--faults ${proof.faults}`,
    plan.zookeeper !== clusterVersion(site).zookeeper && `--zookeeper ${plan.zookeeper}`,
    '--leader LEADER',
  ]).join(' ');
}
