// Approvals of a run: from its operator, or from other processes by a file in the folder of the run.

import { mkdir, readFile, rename, rm, stat, writeFile } from 'node:fs/promises';
import { hostname } from 'node:os';
import { join } from 'node:path';
import {
  type ApprovalChannel,
  type ApprovalRequest,
  type ApprovalDecision,
  decisionSchema,
} from '../../engine/contract/approvals.js';
import type { RunFolder } from '../../engine/journal/run-folder.js';
import { isSoakRequest } from '../../engine/journal/soak-state.js';
import type { OperationContext } from '../operate.js';

/** An open request. `answer` returns the operator's decision, or throws the error of `approve`. */
interface Question {
  readonly closed: AbortController;
  answer: () => ApprovalDecision | null;
}

/** The approval channel for the operation that drives a run. */
export function approvalChannel(
  { operator, by }: Pick<OperationContext, 'operator' | 'by'>,
  folder: RunFolder,
): ApprovalChannel {
  const questions = new Map<string, Question>();
  const awaitAnswer = async (request: ApprovalRequest, question: Question): Promise<void> => {
    // A program that approves every stage has not asked to skip the soak.
    const decider = isSoakRequest(request) ? 'endSoak' : 'approve';
    if (operator[decider] === undefined) return;
    try {
      const answer = await operator[decider]({ ...request, run: folder.run }, question.closed.signal);
      // In JavaScript an answer can be anything. Only `true` and a complete decision approve.
      const decision: ApprovalDecision = decisionSchema.safeParse(answer).data ?? {
        approved: answer === true,
        by,
        via: 'command',
        from: hostname(),
      };
      question.answer = () => decision;
    } catch (error) {
      question.answer = () => {
        throw error;
      };
    }
  };
  return {
    isAttended: operator.approve !== undefined && operator.canAnswer !== false,
    isWatched: () => isWatched(folder),
    forget: (id) => rm(decisionPath(folder, id), { force: true }),
    open: (request) => {
      if (questions.has(request.id)) return;
      const question = { closed: new AbortController(), answer: () => null };
      questions.set(request.id, question);
      void awaitAnswer(request, question);
    },
    poll: async (id) => questions.get(id)?.answer() ?? (await readDecision(folder, id)),
    close: (id) => {
      questions.get(id)?.closed.abort();
      questions.delete(id);
      void rm(decisionPath(folder, id), { force: true });
    },
  };
}

/** A dashboard renews its mark much more often than this. */
const watchedForMs = 30_000;

/** Tells the process of the run that a person can answer on a dashboard. */
export async function markWatched({ watched }: RunFolder): Promise<void> {
  await writeFile(watched, '', { mode: 0o600 });
}

function isWatched({ watched }: RunFolder): Promise<boolean> {
  return stat(watched).then(
    ({ mtimeMs }) => Math.abs(Date.now() - mtimeMs) < watchedForMs,
    () => false,
  );
}

/** Saves a decision for the process of the run. */
export async function saveDecision(folder: RunFolder, id: string, decision: ApprovalDecision): Promise<void> {
  await mkdir(folder.approvals, { recursive: true, mode: 0o700 });
  const path = decisionPath(folder, id);
  await writeFile(`${path}.new`, `${JSON.stringify(decision)}\n`, { mode: 0o600 });
  await rename(`${path}.new`, path);
}

function decisionPath(folder: RunFolder, id: string): string {
  return join(folder.approvals, `${id}.json`);
}

/** Null when there is no complete decision yet. */
async function readDecision(folder: RunFolder, id: string): Promise<ApprovalDecision | null> {
  try {
    const parsed = decisionSchema.safeParse(JSON.parse(await readFile(decisionPath(folder, id), 'utf8')));
    return parsed.success ? parsed.data : null;
  } catch {
    return null;
  }
}
