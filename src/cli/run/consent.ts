// Questions that the operator must answer before a run starts.

import type { Confirmation, Review } from '../../operations/operator.js';
import { badInput } from '../../operations/problem.js';
import { confirmedRiskText } from '../../output/plan/confirmed-risk-text.js';
import { CommandError, exitStatus } from '../exit-status.js';
import type { Terminal } from '../terminal/terminal.js';

export interface ConsentOptions {
  readonly yes?: true;
  /** The name of the cluster. */
  readonly confirm?: string;
}

/**
 * The operator's consent to the plan, from options or questions. Throws when a question can't be asked, or a
 * wrong name is typed. `confirmed`: the command line with the consent to risks.
 */
export async function promptForConsent(
  terminal: Terminal,
  { cluster, risks }: Review,
  { yes, confirm }: ConsentOptions,
  confirmed: string,
  command: string = 'apply',
): Promise<Confirmation> {
  for (const risk of risks.map(confirmedRiskText)) {
    if (confirm === undefined && !terminal.canPrompt)
      throw badInput(
        risk,
        `  Confirm it with --confirm ${cluster}. --yes does not include this.`,
        `  ${confirmed}`,
      );
    const typed = confirm ?? (await terminal.prompt(`${risk}\nType the name of the cluster to confirm: `));
    if (typed.trim() !== cluster)
      throw badInput(`'${typed.trim()}' is not the name of the cluster.`, `  ${risk} Nothing was changed.`);
  }
  if (risks.length > 0 || yes) return { acceptedRisks: risks.map(({ kind }) => kind) };
  if (!terminal.canPrompt)
    throw badInput(`${command} asks a question before it starts, but there is no terminal.`, '  Add --yes.');
  return answersYes(terminal, `Run this plan on ${cluster}`);
}

/** Asks a question, given without its question mark. */
export async function answersYes(terminal: Pick<Terminal, 'prompt'>, question: string): Promise<boolean> {
  return /^y(?:es)?$/i.test((await terminal.prompt(`${question}? [y/N] `)).trim());
}

/** Ends a command whose operator has answered no. */
export function declinedError(): CommandError {
  return new CommandError(exitStatus.stopped, ['Nothing was started.']);
}
