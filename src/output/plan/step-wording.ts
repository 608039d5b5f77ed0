// What a step does, and what the plan expects of the ensemble then.

import type { StepKind } from '../../model/stage.js';
import { countWords, formatList } from '../../model/wording.js';
import type { Step } from '../../planner/plan.js';
import type { RestartFacts } from '../../planner/work/rolling.js';
import { tolerates } from '../status/health-wording.js';
import { type Span, span } from '../text/document.js';

/** What each kind of step does, for a reader who meets the word for the first time. */
export const stepMeanings: Readonly<Record<StepKind | RestartFacts['verb'], string>> = {
  seed: 'start a server that copies all data, but does not vote',
  stop: 'stop the server',
  fence: 'disable the stopped server, so that not even a reboot starts it',
  install: 'start the server as a voting member with the new server list',
  update: 'write the new server list, and restart the server',
  start: 'start the server with the server list that it has',
  restart: 'restart the server without a new server list',
  reboot: 'stop the server, reboot its host, and start the server again',
  join: 'start the server; it copies all data, but does not vote yet',
  add: 'the running ensemble adds the server to its server list',
  remove: 'the running ensemble removes the server from its server list',
  move: 'have the name or address of the member moved to its new machine',
};

/** The service during the step: `tolerates 1 failure`, `no writes`. */
export function duringStep({ failureTolerance }: Step): string | Span {
  if (failureTolerance < 0) return span('bad', 'no writes');
  const words = tolerates(failureTolerance);
  return failureTolerance === 0 ? span('warn', words) : words;
}

/** The ensemble after the step: `4 servers serve, zk3 leads`. */
export function afterStep({ kind, host, leader, serving }: Step): string {
  if (leader === null) return 'no server serves';
  const waits = (kind === 'update' || kind === 'install') && !serving.includes(host);
  return `${countWords(serving.length, 'server')} ${serving.length === 1 ? 'serves' : 'serve'}, ${leader} leads${waits ? `, ${host} can’t join yet` : ''}`;
}

/** `steps 3.3 and 4.4`. */
export function namedSteps(steps: readonly Pick<Step, 'id'>[]): string {
  if (steps.length > 8) return `${steps.length} steps`;
  return `${steps.length === 1 ? 'step' : 'steps'} ${formatList(steps.map((step) => step.id))}`;
}
