// Findings about steps that tolerate no failure or interrupt the service.

import { isIpAddress } from '../../model/address.js';
import { hazardWords } from '../../model/releases.js';
import { shellWord } from '../../model/shell-word.js';
import { formatList, secondsWords } from '../../model/wording.js';
import { hazardOfFullStops } from '../stage-releases.js';
import type { Finding, Stage, Step } from '../plan.js';
import { type Address, quorumOf } from '../../model/ensemble.js';
import type { ZooKeeperFamily } from '../../model/family.js';
import { type SlowElection, slowElectionMs, slowElections } from '../slow-elections.js';

/**
 * One warning for steps without a quorum, one for steps with five or more members that tolerate no failure, and
 * one for elections that a lost machine delays. `gone`: the members whose machines are lost.
 */
export function* stepFindings(
  stages: readonly Stage[],
  gone: readonly Address[],
  family: ZooKeeperFamily,
): Iterable<Finding> {
  const rolling = stages.filter((stage) => !stage.fullStop);
  const gaps = rolling.flatMap((stage) => stage.steps.filter((step) => step.failureTolerance < 0));
  const critical = rolling
    .filter((stage) => toleratedFailures(stage) >= 2)
    .flatMap((stage) => stage.steps.filter((step) => step.failureTolerance === 0));
  const stops = stages.filter((stage) => stage.fullStop).map((stage) => `stage ${stage.number}`);
  const hazard = hazardOfFullStops(stages);
  if (stops.length > 0)
    yield {
      rule: 'full-stop',
      severity: 'warning',
      subject: formatList(stops),
      message: `All servers are down at once in ${formatList(stops)}${hazard === undefined ? '' : `, because ${hazardWords(hazard)}`}.`,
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
  const slow = slowElections(stages, gone, family);
  if (slow.length > 0) yield slowElectionFinding(slow);
}

function slowElectionFinding(elections: readonly SlowElection[]): Finding {
  const silent = [...new Set(elections.flatMap((election) => election.silent))];
  const routes = (verb: 'add' | 'del'): string =>
    silent.map((address) => `ip route ${verb} unreachable ${ipWord(address)}`).join('; ');
  return {
    rule: 'slow-election',
    severity: 'warning',
    subject: formatList(silent),
    message: `An election can take about ${secondsWords(slowElectionMs)} in ${stepIdWords(elections.map(({ step }) => step))}: ZooKeeper 3.4 waits for ${formatList(silent)} in each round of votes.`,
    remedy: `To avoid the wait, run \`${routes('add')}\` as root on the other members before the change, and \`${routes('del')}\` after it.`,
  };
}

/** `ip route` takes no name. Java prefers IPv4. */
function ipWord(address: Address): string {
  return isIpAddress(address) ? address : `$(getent ahostsv4 ${shellWord(address)} | sed 's/ .*//;q')`;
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
