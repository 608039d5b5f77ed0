// What an unfinished run does, and the commands that lead on. `status`, `runs` and a refused `apply` all use this.

import * as z from 'zod';
import { canRollBack } from '../../engine/journal/can-roll-back.js';
import { offeredCommandSchema } from '../../engine/contract/lost-member-schemas.js';
import { type OfferedCommand, spell } from '../../engine/contract/next-command.js';
import {
  hostsOfOpenSteps,
  isOver,
  lastSafeEnsemble,
  type RunState,
  stoppedHosts,
} from '../../engine/journal/run-state.js';
import { isSoakRequest } from '../../engine/journal/soak-state.js';
import { addressesIn } from '../../model/ensemble.js';
import { moment } from '../../model/wording.js';
import { continuable, nextCommands } from './failure-text.js';
import { runKindOf } from '../../planner/work/run-kind.js';

/** An unfinished run whose journal is on this machine. */
export const openRunSchema = z
  .object({
    run: z.string(),
    isRecovery: z.boolean(),
    /** False once a recovery has begun to stop the servers, or a stage is final. Absent: true, except for a recovery. */
    canRollBack: z.boolean().optional(),
  })
  .and(
    z.discriminatedUnion('state', [
      /** `request`: what its present step has asked the operator to do. */
      z.object({ state: z.literal('running'), request: z.string().optional() }),
      /** `interrupted`: its process has died. */
      z.object({ state: z.enum(['paused', 'interrupted']) }),
      /** `about`: what the operator must know to answer the question of a task. */
      z.object({
        state: z.literal('waits-for-approval'),
        question: z.string(),
        about: z.array(z.string()).readonly(),
      }),
      /** The run only watches the cluster. `until` is in ISO 8601. */
      z.object({ state: z.enum(['soak', 'quiet-time']), until: z.string() }),
      /** `commands`: those that the run has offered at its stop, besides `resume` and `rollback`. */
      z.object({
        state: z.literal('stopped'),
        reason: z.string(),
        /** Set if nothing has failed, and the run waits as planned. */
        isPlanned: z.literal(true).optional(),
        /** Set if it has no open step, and keeps no member stopped. */
        isAtRest: z.literal(true).optional(),
        commands: z.array(offeredCommandSchema).readonly(),
      }),
    ]),
  );

export type OpenRun = z.infer<typeof openRunSchema>;

/** Null if the run is over. `hasProcess`: whether a process of this machine works on it. */
export function openRunOf(journal: RunState, hasProcess: boolean): OpenRun | null {
  const { run, status, failure, approvals, plan } = journal;
  const about =
    runKindOf(plan).kind !== 'recovery'
      ? {
          run,
          isRecovery: false,
          ...(!canRollBack(journal) && { canRollBack: false }),
        }
      : { ...continuable(journal), isRecovery: true };
  if (isOver(journal)) return null;
  if (status === 'stopped' && failure !== null)
    return {
      ...about,
      state: status,
      reason: failure.message,
      ...(failure.isPlanned && { isPlanned: true }),
      ...(!about.isRecovery && keepsNoneDown(journal) && { isAtRest: true }),
      commands: failure.commands ?? [],
    };
  if (status !== 'running') return { ...about, state: 'paused' };
  if (!hasProcess) return { ...about, state: 'interrupted' };
  const request = approvals.findLast(({ isOpen }) => isOpen === true);
  if (request === undefined) return { ...about, state: 'running' };
  if (request.until === undefined)
    return {
      ...about,
      state: 'waits-for-approval',
      question: request.question,
      about: request.task === undefined ? [] : request.about,
    };
  const until = new Date(request.until).toISOString();
  return { ...about, state: isSoakRequest(request) ? 'soak' : 'quiet-time', until };
}

function keepsNoneDown(journal: RunState): boolean {
  const members = addressesIn(lastSafeEnsemble(journal));
  return (
    hostsOfOpenSteps(journal).length === 0 && !stoppedHosts(journal).some((host) => members.includes(host))
  );
}

/** Whether a process works on the run. */
export function hasRunProcess({ state }: OpenRun): boolean {
  return state !== 'paused' && state !== 'interrupted' && state !== 'stopped';
}

/** One or two sentences about the state of the run. */
export function openRunWords(open: OpenRun): string {
  const subject = `${open.isRecovery ? 'The recovery' : 'Run'} ${open.run}`;
  switch (open.state) {
    case 'running':
      return `${subject} is in progress.${open.request === undefined ? '' : ` It has asked: ${open.request}`}`;
    case 'paused':
      return `${subject} is paused.`;
    case 'interrupted':
      return `${subject} was interrupted: its process has ended.`;
    case 'waits-for-approval':
      return [`${subject} waits for an approval: ${open.question}`, ...open.about].join(' ');
    case 'soak':
      return `${subject} has made its changes, and only watches the cluster (the soak) until ${moment(open.until)}.`;
    case 'quiet-time':
      return `${subject} waits before its next step (a quiet time) until ${moment(open.until)}.`;
    case 'stopped':
      return `${subject} ${open.isPlanned === true ? 'is paused' : 'has stopped'}: ${open.reason}.`;
  }
}

/** The commands that lead on. A stopped run has the same ones that it has printed at its stop. */
export function openRunCommands(open: OpenRun): readonly OfferedCommand[] {
  const approve = spell({ kind: 'approve', run: open.run });
  switch (open.state) {
    case 'running':
      return [];
    case 'waits-for-approval':
      return [{ command: approve, purpose: 'if the answer is yes, approve' }];
    case 'soak':
    case 'quiet-time':
      return [{ command: approve, purpose: `end the ${open.state === 'soak' ? 'soak' : 'quiet time'} now` }];
    case 'paused':
    case 'interrupted':
    case 'stopped': {
      const run = { run: open.run, canRollBack: open.canRollBack ?? !open.isRecovery };
      return nextCommands(open.state === 'stopped' ? open : {}, run);
    }
  }
}
