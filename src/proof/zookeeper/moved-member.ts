// A member that moves, as two machines with one id (docs/internals/proof-model.md).
//
// The server list is the same text on all hosts, but it has two meanings. For a member that has not seen the move, the line
// leads to the old machine: that is the list `from`. For all others it leads to the new one: the list `to`.

import { type Address, type Ensemble } from '../../model/ensemble.js';
import type { MoveState, ServerState } from '../../model/stage.js';
import type { Script } from './script.js';
import { type StageEnsembles, topologyOf } from './topology.js';

/** The names of a member's machines, as a counterexample has them. */
export function machinesOf(member: Address): { readonly old: Address; readonly new: Address } {
  return { old: `the old ${member}`, new: `the new ${member}` };
}

/** The stage as a replacement of one machine by the other. */
export function betweenMachines(
  { from, family, gone = [] }: StageEnsembles,
  member: Address,
): StageEnsembles {
  const machines = machinesOf(member);
  const at = (machine: Address): Ensemble =>
    from.map((server) => (server.address === member ? { ...server, address: machine } : server));
  return { from: at(machines.old), to: at(machines.new), fresh: [machines.new], family, gone };
}

/**
 * The script with both machines. Its step `move` gives the list `to` to all other members at once: {@link coversLateMembers}
 * says why that is enough. Without a second machine that could vote, the script stays as it is.
 */
export function withBothMachines(script: Script): Script {
  const { move, fresh, steps } = script;
  if (move === undefined || move.phase === 'done' || !fresh.includes(move.member)) return script;
  const { member } = move;
  const machines = machinesOf(member);
  const moveIndex = steps.findIndex(({ kind }) => kind === 'move');
  const named = (address: Address, index: number): Address => {
    if (address !== member) return address;
    return steps.slice(0, index + 1).some(({ kind }) => kind === 'install') && index > moveIndex
      ? machines.new
      : machines.old;
  };
  return {
    ...betweenMachines(script, member),
    reseeds: (script.reseeds ?? []).filter((address) => address !== member),
    servers: script.servers.flatMap((server) => serversOf(server, move)),
    leader: script.leader === null ? null : named(script.leader, -1),
    serving: script.serving.map((address) => named(address, -1)),
    steps: steps.map(({ kind, host, serving }, index) => ({
      kind,
      host: kind === 'install' && host === member ? machines.new : named(host, index),
      serving: serving.map((address) => named(address, index)),
    })),
  };
}

function serversOf(server: ServerState, { member }: MoveState): readonly ServerState[] {
  if (server.address !== member) return [{ ...server, holds: 'from' }];
  const { running, fenced } = server;
  const machines = machinesOf(member);
  return [
    { address: machines.old, holds: 'from', running, fenced, installed: true },
    // The copy of its seed counts as an empty disk.
    { address: machines.new, holds: 'nothing', running: false, fenced: false, installed: false },
  ];
}

/**
 * Whether a proof in which all members see the move at once also covers members that see it later, or that change back and forth.
 *
 * The model lets any servers hold an election that can, and never forces a server to take part. So it is enough that, beside
 * the fenced old machine, a late member hears and finds no server that it would not with the list `to`, and counts the same ids.
 */
export function coversLateMembers(stage: StageEnsembles): boolean {
  const { views, survivors, newMembers } = topologyOf(stage);
  const running = survivors | newMembers;
  const isWithin = (late: number, early: number): boolean => (late & running & ~early) === 0;
  return [views.from, views.to].every(
    (view) =>
      view.quorum === views.to.quorum &&
      (['from', 'to'] as const).every(
        (others) =>
          isWithin(view.finds[others], views.to.finds.to) &&
          isWithin(view.knows[others], views.to.knows.to) &&
          view.hears[others].every(
            (heard, server) =>
              (running & (1 << server)) === 0 || isWithin(heard, views.to.hears.to[server] ?? 0),
          ),
      ),
  );
}
