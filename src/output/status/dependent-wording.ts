// The dependent service in a status: Mesos on DC/OS.

import type { ServiceStatus } from '../../engine/contract/service-status.js';
import { capital } from '../../model/wording.js';
import { span, type Span } from '../text/document.js';
import type { HealthWords } from './health-wording.js';
import type { ClusterStatus } from './status-schema.js';

type DependentFinding = NonNullable<ServiceStatus['dependent']>['findings'][number];

/** The status says elsewhere why a whole host is silent, and why a login fails. */
function ownFindings({ services, members }: ClusterStatus): readonly DependentFinding[] {
  const isExplained = ({ host, effect }: DependentFinding): boolean =>
    host !== null &&
    effect === 'unchecked' &&
    (services?.refusals.length !== 0 ||
      members.some(({ address, mode }) => address === host && mode === null));
  return services?.dependent?.findings.filter((finding) => !isExplained(finding)) ?? [];
}

/** Clauses for the verdict, without the services that do not answer: `risksOf` in verdict.ts names those. */
export function dependentReasons(
  status: ClusterStatus,
  effect: Exclude<DependentFinding['effect'], 'outage'>,
): readonly string[] {
  const name = status.services?.dependent?.service.toLowerCase() ?? '';
  const silent = (status.services?.members ?? []).filter(({ states }) => states[name] === null);
  return ownFindings(status)
    .filter(({ lasting }) => lasting !== true)
    .filter((finding) => finding.effect === effect && silent.every(({ address }) => address !== finding.host))
    .map(({ host, seen }) => (host === null ? seen : `${seen} on ${host}`));
}

/** Without a quorum of ZooKeeper, the faults of the dependent service are effects, and their remedies fail. */
export function dependentNotes(status: ClusterStatus): readonly Span[] {
  const { service, works } = status.services?.dependent ?? {};
  if (status.writes === 'no' && works === 'no')
    return [span('bad', `${service} does not work either. It needs ZooKeeper, so repair that first.`)];
  return ownFindings(status).map(({ effect, host, seen, remedy }) =>
    span(
      effect === 'outage' ? 'bad' : 'warn',
      `${host === null ? capital(seen) : `${host}: ${seen}`}. ${capital(remedy)}.`,
    ),
  );
}

/** Null if the words for ZooKeeper are true of the whole cluster. */
export function dependentToleranceWords({ services, writes, members }: ClusterStatus): HealthWords | null {
  if (services?.dependent === undefined || writes !== 'yes') return null;
  const { service, works, failureTolerance, findings } = services.dependent;
  switch (works) {
    case 'no':
      return {
        tone: 'bad',
        text: `The cluster tolerates no failure: ZooKeeper accepts writes, but ${service} does not.`,
      };
    case 'unknown':
      return {
        tone: 'warn',
        text: `The cluster perhaps tolerates no failure: it is unknown whether ${service} works.`,
      };
    case 'yes': {
      const isWeaker = members.some(
        ({ address, mode }) => mode !== null && findings.some(({ host }) => (host ?? address) === address),
      );
      return isWeaker && failureTolerance === 0
        ? { tone: 'warn', text: `The cluster tolerates no failure: the next one can stop ${service}.` }
        : null;
    }
  }
}
