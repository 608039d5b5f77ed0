// Simple rules for the actions of a run. They use the true state of the simulated servers.

import { type Address, type Ensemble, idOf, quorumOf, sameEnsemble } from '../../../src/model/ensemble.js';
import type { Stage } from '../../../src/planner/plan.js';
import type { Action } from '../../../src/engine/contract/action.js';
import { isSeed, type SimulatedServer } from '../../../src/lab/simulation/server.js';
import type { SimulatedServers } from '../../../src/lab/simulation/servers.js';

/** Why `action` cannot start now, or null. */
function forbidden(servers: SimulatedServers, action: Action, stage: Stage): string | null {
  const { committed } = servers.service;
  if (committed !== null && stage.method === 'reconfigure')
    return forbiddenToRunning(servers, action, committed, stage);
  const host = servers.server(action.address);
  const all = [...servers.servers.values()];
  const serving = all.map((one) => one.address).filter((address) => servers.isSeenServing(address));
  const fences = action.kind === 'fence' || action.kind === 'discard-seed';
  if (fences && host.process !== null && !isSeed(host)) return 'a running server is fenced';
  if (action.kind === 'install' && host.stamp !== action.stamp) {
    const id = idOf(action.ensemble, action.address);
    const holder = all.find((one) => one !== host && one.serverId === id && couldRun(one));
    if (holder !== undefined) return `${holder.address} could still run with the id ${id}`;
    const quorum = quorumOf(servers.server(servers.leader ?? action.address).process?.list.length ?? 0);
    // A single member cannot serve together with a second one that has not joined.
    const alone = stage.from.length === 1 && serving.length === 0;
    if (!alone && serving.filter((address) => address !== action.address).length < quorum)
      return 'an empty disk while no quorum of others serves';
  }
  const takesDown =
    host.process !== null &&
    action.kind !== 'start' &&
    !isSeed(host.process) &&
    action.kind !== 'seed-beside';
  const isIdle = serving.length > 0 && !serving.includes(action.address);
  // In a planned outage, members that stay stop together if their election would stall otherwise.
  const avoidsStall =
    action.kind === 'stop' &&
    serving.length === 0 &&
    stage.steps.some(({ failureTolerance }) => failureTolerance < 0) &&
    idOf(stage.ensemble, action.address) !== undefined;
  if (!takesDown || isIdle || stage.fullStop || avoidsStall) return null;
  const missing = membersToServe(servers, stage).find(
    (address) =>
      address !== action.address &&
      !waitsForOthers(servers, address) &&
      (serving.length > 0 ? !serving.includes(address) : servers.server(address).process === null),
  );
  return missing === undefined ? null : `${missing} does not serve already`;
}

/**
 * The same rules for the actions of one process, in their order. On three releases a run can take a full stop that its stage does
 * not name: in a rollback, with another leader, or for an old plan. So there a `stop` may break a rule, if all stop before any starts.
 */
export function rulesInTurn(servers: SimulatedServers): (action: Action, stage: Stage) => string | null {
  let mustEnd: readonly (readonly [SimulatedServer, SimulatedServer['process']])[] = [];
  return (action, stage) => {
    const breach = forbidden(servers, action, stage);
    const release = servers.server(action.address).version ?? servers.version;
    if (breach !== null && action.kind === 'stop' && ['3.4.10', '3.4.11', '3.5.3'].includes(release)) {
      const voters = [...servers.servers.values()].filter(
        (one) => one.process !== null && !isSeed(one.process),
      );
      mustEnd = voters.map((one) => [one, one.process]);
      return null;
    }
    if (['stop', 'fence', 'discard-seed'].includes(action.kind)) return breach;
    const left = mustEnd.find(([one, process]) => one.process === process && one.address !== action.address);
    return left === undefined ? breach : `${left[0].address} was left out of a full stop`;
  };
}

/** The same for an ensemble that manages its own list. */
function forbiddenToRunning(
  servers: SimulatedServers,
  action: Action,
  list: Ensemble,
  { fresh }: Stage,
): string | null {
  const host = servers.server(action.address);
  const isMember = idOf(list, action.address) !== undefined;
  switch (action.kind) {
    case 'fence':
    case 'discard-seed':
      return host.process !== null ? 'a running server is fenced' : isMember ? 'a member is fenced' : null;
    case 'stop':
    case 'retire':
      // The vote of a server with different data is dangerous.
      return isMember && !host.diverged ? 'a server is stopped while it has a vote' : null;
    case 'add-voter':
      // With Kerberos, a member that returns must be on the list first. The leader requires a quorum of that list.
      return servers.isSeenServing(action.address) || isMember || !fresh.includes(action.address)
        ? null
        : 'a server gets a vote before it follows';
    case 'join': {
      const id = idOf(action.ensemble, action.address);
      const holder = [...servers.servers.values()].find(
        (one) => one !== host && one.serverId === id && couldRun(one),
      );
      return holder === undefined ? null : `${holder.address} could still run with the id ${id}`;
    }
    case 'remove-voter':
    case 'change-observers':
    case 'start':
      return null;
    case 'seed':
    case 'install':
    case 'seed-beside':
    case 'seed-moving':
    case 'move':
    case 'install-moved':
    case 'write-list':
    case 'switch-list':
    case 'restart':
    case 'upgrade':
    case 'reboot':
      return `${action.kind} restarts a member`;
  }
}

/** Running servers with another list than the leader. They can be unable to join until others have their list. */
function waitsForOthers(servers: SimulatedServers, address: Address): boolean {
  const list = servers.server(address).process?.list;
  const { leader } = servers.service;
  const led = leader === null ? undefined : servers.server(leader).process?.list;
  return list !== undefined && led !== undefined && !sameEnsemble(list, led);
}

/** Members that stay, except lost members that this stage restores, and machines that are gone. */
function membersToServe(servers: SimulatedServers, stage: Stage): readonly Address[] {
  const staying = stage.from
    .map((one) => one.address)
    .filter((one) => idOf(stage.ensemble, one) !== undefined);
  return staying.filter((address) => {
    const { process, enabled, serverId } = servers.server(address);
    const isGone = !enabled && serverId === null;
    return process !== null || !(stage.fresh.includes(address) || isGone);
  });
}

/** The rule that the servers violate in their present state, or null. */
export function broken(servers: SimulatedServers, stage: Stage): string | null {
  const all = [...servers.servers.values()];
  const ids = all.flatMap((one) => (one.process === null ? [] : [one.process.serverId]));
  const twice = ids.find((id, index) => ids.indexOf(id) !== index);
  if (twice !== undefined) return `two servers run with the id ${twice}`;
  if (servers.service.lostWrites !== null) return servers.service.lostWrites;
  // All serving members have the list in effect.
  if (servers.service.committed !== null) return null;
  return twoQuorums(all.filter(couldRun), stage);
}

function couldRun(server: SimulatedServer): boolean {
  if (isSeed(server.process ?? server)) return false;
  return server.process !== null || (server.enabled && server.list !== null && server.serverId !== null);
}

/** Whether two disjoint groups could each satisfy the quorum of every list that one of them has. */
function twoQuorums(servers: readonly SimulatedServer[], { from, ensemble }: Stage): string | null {
  const holders = (list: Ensemble): number =>
    servers.filter((one) => sameEnsemble(one.process?.list ?? one.list ?? [], list)).length;
  if (sameEnsemble(from, ensemble)) return null;
  const [a, b] = [holders(from), holders(ensemble)];
  const isQuorum = (ofFrom: number, ofTo: number): boolean =>
    ofFrom + ofTo >=
    Math.max(1, ofFrom > 0 ? quorumOf(from.length) : 0, ofTo > 0 ? quorumOf(ensemble.length) : 0);
  for (let ofFrom = 0; ofFrom <= a; ofFrom += 1) {
    for (let ofTo = 0; ofTo <= b; ofTo += 1) {
      if (isQuorum(ofFrom, ofTo) && isQuorum(a - ofFrom, b - ofTo))
        return `two quorums are possible: ${ofFrom} of ${a} on the old list, ${ofTo} of ${b} on the new one`;
    }
  }
  return null;
}
