// Questions that the operator must answer before a run starts.

import { confirmedRiskText } from '../../output/plan/confirmed-risk-text.js';
import { confirmedRisks } from '../../planner/confirmed-risks.js';
import type { Plan } from '../../planner/plan.js';
import { badInput, CommandError, exitStatus } from '../exit-status.js';
import type { Terminal } from '../terminal/terminal.js';

/** What the operator gave as options. */
export interface ConsentOptions {
  readonly yes?: true;
  /** The name of the cluster. */
  readonly confirm?: string;
}

/** Gets the operator's consent to the plan. Throws when the operator does not give it. `cluster`: its name. `confirmed`: the command
 * line with the consent to risks. */
export async function askConsent(
  terminal: Terminal,
  plan: Plan,
  cluster: string,
  { yes, confirm }: ConsentOptions,
  confirmed?: string,
): Promise<void> {
  const risks = confirmedRisks(plan).map(confirmedRiskText);
  for (const risk of risks) {
    if (confirm === undefined && !terminal.asks)
      throw badInput(
        risk,
        `  Confirm it with --confirm ${cluster}. --yes does not include this.`,
        ...(confirmed === undefined ? [] : [`  ${confirmed}`]),
      );
    const typed = confirm ?? (await terminal.ask(`${risk}\nType the name of the cluster to confirm: `));
    if (typed.trim() !== cluster)
      throw badInput(`'${typed.trim()}' is not the name of the cluster.`, `  ${risk} Nothing was changed.`);
  }
  if (risks.length > 0 || yes) return;
  if (!terminal.asks)
    throw badInput('apply asks a question before it starts, but there is no terminal.', '  Add --yes.');
  await requireYes(terminal, `Run this plan on ${cluster}`);
}

/** Asks a question, given without its question mark. Throws with exit status 4 unless the answer is yes. */
export async function requireYes(terminal: Pick<Terminal, 'ask'>, question: string): Promise<void> {
  const answer = await terminal.ask(`${question}? [y/N] `);
  if (!/^y(es)?$/i.test(answer.trim())) throw new CommandError(exitStatus.stopped, ['Nothing was started.']);
}
