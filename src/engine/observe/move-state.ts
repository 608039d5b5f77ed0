// Reads a member that moves. Its name means the machine that `machinesNow` has for it, so each observation is of one machine.

import type { Address } from '../../model/ensemble.js';
import { type MoveState, type ServerState, withSeed } from '../../model/stage.js';
import { type ClusterSnapshot, conditionIn } from './cluster-snapshot.js';
import { seedState } from './seed-state.js';
import { refusedState, type ServerReading, type StageContext } from './stage-reading.js';
import { hostUnknown, memberDown } from './state-failures.js';
import { moveOf } from '../../planner/work/stage-work.js';
import { type Stage } from '../../planner/plan.js';
import { type Failure } from '../contract/failure.js';

/** The new machine, while the run needs its seed and the member's name does not mean it yet. */
export function seedMachines({ rules, seeds }: Pick<StageContext, 'rules' | 'seeds'>): readonly Address[] {
  const move = rules?.move;
  return move?.phase === 'before' && seeds?.planned.includes(move.member) === true ? [move.host] : [];
}

/** `readMachine` reads the member as if it stayed on its present machine. */
export function readMovingMember(
  context: StageContext,
  snapshot: ClusterSnapshot,
  { member, phase }: MoveState,
  readMachine: (context: StageContext) => ServerReading,
): ServerReading {
  const isFresh = context.stage.fresh.includes(member);
  const down: ServerState = {
    address: member,
    holds: 'from',
    running: false,
    fenced: true,
    installed: !isFresh,
  };
  // The machine that it leaves is fenced, or has never voted. The other one need not be reachable before the name has moved.
  if (phase === 'begun' || (phase === 'before' && !isFresh))
    return { kind: 'server', server: withSeed(down, 'second-server') };
  if (!isFresh) return readReturning(context, snapshot, member, readMachine);
  const reading = readMachine(context);
  const [machine] = seedMachines(context);
  if (reading.kind === 'refused' || machine === undefined) return reading;
  const host = snapshot.hosts.get(machine);
  if (host?.kind !== 'observed')
    return refusedState(hostUnknown(machine, host?.reason ?? 'it was not asked'));
  const seed = seedState(context, { ...host, address: member }, conditionIn(snapshot, machine));
  return {
    kind: 'server',
    server: withSeed(reading.server, seed?.seed === 'started' ? 'second-server' : 'none'),
  };
}

/** In a rollback, the old machine starts again as if nothing had happened. It must still have its data for that. */
function readReturning(
  context: StageContext,
  snapshot: ClusterSnapshot,
  member: Address,
  readMachine: (context: StageContext) => ServerReading,
): ServerReading {
  const host = snapshot.hosts.get(member);
  if (host?.kind === 'observed' && !host.running && !host.hasData)
    return refusedState(memberDown(host, snapshot));
  return readMachine({ ...context, stopped: [...(context.stopped ?? []), member] });
}

/** No gate asks the machine that a member has left. A server there shows only as a further follower of the leader. */
export function withFormerMachine(stage: Stage, failure: Failure): Failure {
  const move = moveOf(stage);
  if (move === null || failure.code !== 'unexpected-server') return failure;
  const machine = move.from.fixedAddress ?? move.from.host;
  return {
    ...failure,
    next: [
      `look whether a server runs again on ${machine}, which ${move.member} has left, and stop it`,
      ...failure.next,
    ],
  };
}
