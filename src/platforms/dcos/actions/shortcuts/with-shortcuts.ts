// Takes the shortcuts of a step around its action. They add evidence, and never change the outcome.

import type { Action } from '../../../../engine/contract/action.js';
import type { ActionContext, Outcome } from '../../../../engine/contract/platform.js';
import type { Address } from '../../../../model/ensemble.js';
import type { DcosHosts } from '../../cluster-file.js';
import { clusterVersion } from '../../versions.js';
import { allowedShortcuts } from './allowed.js';
import { startEarly } from './early-start.js';
import { watchLeaderNode } from './leader-node.js';
import { type Evidence, servesSoon, type ShortcutPorts } from './shortcut-ports.js';
import { removeRoutes, setRoutes } from './unreachable-route.js';

export async function withShortcuts(
  hosts: DcosHosts & Omit<ShortcutPorts, 'signal'>,
  { address }: Action,
  { shortcuts, signal }: ActionContext,
  act: () => Promise<Outcome>,
): Promise<Outcome> {
  if (shortcuts === undefined) return act();
  const ports = { ...hosts, signal };
  const { serving, updated, ensemble, routes } = shortcuts;
  // A plan can be made without the cluster file.
  const kinds = shortcuts.kinds.filter((kind) => allowedShortcuts(hosts.cluster.dcos).includes(kind));
  const isEarly =
    (kinds.includes('early-start') || kinds.includes('early-start-at-new-size')) &&
    clusterVersion(hosts.cluster).bootstrapGate !== 'own';
  const early = async (masters: readonly Address[]): Promise<Evidence> =>
    isEarly ? startEarly(ports, masters, ensemble) : [];
  const endRoutes = async (): Promise<Evidence> => {
    // A step `stop` is over before the election that it causes.
    await Promise.all(routes.map(({ member }) => servesSoon(ports, member)));
    return removeRoutes(ports, routes);
  };

  // The services of an earlier step still wait if its process was killed.
  const before = [...(await early(updated.before)), ...(await setRoutes(ports, routes))];
  const endLeaderNode = kinds.includes('leader-node') ? await watchLeaderNode(ports, address, serving) : null;
  const outcome = await act();
  const after = await Promise.all([
    endLeaderNode?.() ?? [],
    endRoutes(),
    early(outcome.kind === 'done' ? updated.after : []),
  ]);
  return { ...outcome, evidence: [...before, ...outcome.evidence, ...after.flat()] };
}
