// Which tasks a round can end. An approval covers the tasks of its question, and no task that begins later.

import type { EndingTask } from '../../../../clients/mesos-agent.js';
import { spell } from '../../../../engine/contract/next-command.js';
import type { Address } from '../../../../model/ensemble.js';
import { countWords } from '../../../../model/wording.js';
import type { AgentsContext, EndingOnAgent } from '../../../contract/cluster-agents.js';
import { endingCountWords, endingLines, endingNote } from './ending-tasks.js';

/** The answers that this process has got. After a crash the round asks again, about the tasks that run then. */
export class TaskConsent {
  /** Who has decided what, one line each. */
  readonly evidence: string[] = [];
  readonly #context: AgentsContext;
  readonly #approved = new Set<string>();
  #isRefused = false;

  constructor(context: AgentsContext) {
    this.#context = context;
  }

  /** Whether a question was declined, or found nobody to answer it. The round then asks no further one. */
  get isRefused(): boolean {
    return this.#isRefused;
  }

  /** Whether the agent can restart while it runs these tasks. */
  covers(agent: Address, tasks: readonly EndingTask[]): boolean {
    return this.#context.allowsTaskLoss || tasks.every((task) => this.#approved.has(keyOf(agent, task)));
  }

  /** Names the tasks, and asks unless an option has allowed their end. `ifDeclined`: what a no leads to. */
  async request(found: readonly EndingOnAgent[], ifDeclined: string): Promise<void> {
    const context = this.#context;
    if (context.allowsTaskLoss) return this.#show(`${endingNote(found)}; --allow-task-loss allows this`);
    const [agents, tasks] = [countWords(found.length, 'agent'), endingCountWords(found)];
    const answer = await context.ask({
      question: `restart ${agents}, which ends ${tasks} there?`,
      about: [...endingLines(found), `without an approval, ${ifDeclined}`],
    });
    if (answer.kind === 'approved') {
      for (const one of found) for (const task of one.tasks) this.#approved.add(keyOf(one.agent, task));
      this.evidence.push(`${answer.by} approved the end of ${tasks} on ${agents}`);
      return;
    }
    this.#isRefused = true;
    const who = answer.kind === 'declined' ? `${answer.by} declined` : 'nobody approved';
    const command = `${spell({ kind: 'agents' }, context.clusterFile)} --yes --allow-task-loss`;
    this.#show(`${endingNote(found)}; ${who} this; to end them later: ${command}`);
  }

  #show(text: string): void {
    this.evidence.push(text);
    this.#context.progress({ kind: 'note', text });
  }
}

/** The id of a task is unique only within its framework. */
function keyOf(agent: Address, { frameworkId, id }: EndingTask): string {
  return JSON.stringify([agent, frameworkId, id]);
}
