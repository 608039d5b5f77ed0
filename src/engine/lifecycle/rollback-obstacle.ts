// Finds out whether a rollback can be completed, before it changes anything.

import { idOf } from '../../model/ensemble.js';
import type { Stage } from '../../planner/plan.js';
import { schedule } from '../../planner/schedule/schedule.js';
import { goneIn } from '../../planner/stage-state.js';
import type { Failure } from '../contract/failure.js';
import { offer, type OfferedCommand } from '../contract/next-command.js';
import type { RunState } from '../journal/run-state.js';
import { noSchedule } from '../loop/decide.js';
import { downgradeObstacle } from '../observe/check-versions.js';
import { observeServices, servingOf } from '../observe/cluster-snapshot.js';
import { observeStage } from '../observe/observe-stage.js';
import type { Run } from '../run/run.js';

/** Why the run can't execute `stage`, which undoes the stage before it. Null if nothing is in the way. Read-only. */
export async function rollbackObstacle(run: Run, stage: Stage): Promise<Failure | null> {
  // The journal does not have the rollback yet, so the stage is observed as if it had.
  const state: RunState = { ...run.log.state(), undoes: stage.number - 1 };
  const lost = returnObstacle(state, stage);
  if (lost !== null) return lost;
  const reading = await observeStage({ ...run, log: { state: () => state } }, stage);
  if (reading.kind === 'refused') return reading.failure;
  const { stageState } = reading;
  const addresses = stageState.servers.map((server) => server.address);
  const services = await observeServices(run.platform, addresses, run.signal);
  const versionFailure = downgradeObstacle(state, stage, services);
  if (versionFailure !== null) return { ...versionFailure, commands: [commandToResume(state)] };
  const observed = stageState.leader === null ? stageState : { ...stageState, serving: servingOf(services) };
  if (schedule(observed) !== null) return null;
  return { ...noSchedule(stage, stageState), next: [], commands: [commandToResume(state)] };
}

/** A machine that is gone can't return. A rollback would stop the new member and get nothing in its place. */
export function returnObstacle(state: RunState, stage: Stage): Failure | null {
  const lost = goneIn(state.plan, stage).filter(
    (address) => idOf(stage.ensemble, address) !== undefined && idOf(stage.from, address) === undefined,
  );
  if (lost.length === 0) return null;
  return {
    code: 'no-schedule',
    responsible: 'operator',
    message: `no rollback to ${lost.join(' and ')}: ${lost.length === 1 ? 'this member was' : 'these members were'} given up`,
    seen: lost.map((address) => `${address} was named with --gone or --down`),
    expected: 'all members of the ensemble before the stage can serve again',
    next: [],
    commands: [commandToResume(state)],
  };
}

/** The command that leads on from a run that can't be rolled back. */
export function commandToResume({ run }: RunState): OfferedCommand {
  return offer({ kind: 'resume', run }, 'continue towards the target');
}
