// Findings about steps that tolerate no failure or interrupt the service.

import { formatList } from '../../model/wording.js';
import type { Finding, Stage, Step } from '../plan.js';
import { quorumOf } from '../../model/ensemble.js';

/**
 * One warning for steps without a quorum, and one for steps with five or more members that tolerate no
 * failure.
 */
export function* stepFindings(stages: readonly Stage[]): Iterable<Finding> {
  const rolling = stages.filter((stage) => !stage.fullStop);
  const gaps = rolling.flatMap((stage) => stage.steps.filter((step) => step.failureTolerance < 0));
  const critical = rolling
    .filter((stage) => toleratedFailures(stage) >= 2)
    .flatMap((stage) => stage.steps.filter((step) => step.failureTolerance === 0));
  const stops = stages.filter((stage) => stage.fullStop).map((stage) => `stage ${stage.number}`);
  if (stops.length > 0)
    yield {
      rule: 'full-stop',
      severity: 'warning',
      subject: formatList(stops),
      message: `All servers are down at once in ${formatList(stops)}.`,
      remedy: 'Announce the outage.',
    };
  if (gaps.length > 0)
    yield {
      rule: 'quorum-gap',
      severity: 'warning',
      subject: hostsOf(gaps),
      message: `ZooKeeper does not serve while ${stepIdWords(gaps)} ${gaps.length === 1 ? 'runs' : 'run'} on ${hostsOf(gaps)}.`,
      remedy: 'Choose a quiet time. Client sessions must be longer than the gap.',
    };
  if (critical.length > 0)
    yield {
      rule: 'low-failure-tolerance',
      severity: 'warning',
      subject: hostsOf(critical),
      message: `One more failure would stop ZooKeeper during ${stepIdWords(critical)}.`,
      remedy: 'Start only when every member is healthy, and do not pause within these steps.',
    };
}

/** Failures that the smaller of the stage's two ensembles tolerates. */
function toleratedFailures(stage: Stage): number {
  const size = Math.min(stage.from.length, stage.ensemble.length);
  return size - quorumOf(size);
}

function hostsOf(steps: readonly Step[]): string {
  return formatList([...new Set(steps.map((step) => step.host))]);
}

function stepIdWords(steps: readonly Step[]): string {
  return `${steps.length === 1 ? 'step' : 'steps'} ${formatList(steps.map((step) => step.id))}`;
}
