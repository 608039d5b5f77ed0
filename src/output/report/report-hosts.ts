// What the run did on each host, and how the host was at the end: one row for each, as in Ansible's recap.

import { clock, countWords } from '../../model/wording.js';
import { duration } from '../../model/duration.js';
import { type Inline, pictured, type Section, section, span, table } from '../text/document.js';
import { reportedVerb } from './timed-work.js';
import type { HostReport, RunReport, StepReport } from './report.js';

/** In the order of ids. An outgoing member comes before the new one with its id. */
export function hostsSection({ hosts, stages, recovery, healthSeenAt }: RunReport): readonly Section[] {
  const steps = stages.flatMap((stage) => stage.steps);
  const rows = hosts.toSorted(
    (a, b) => a.id - b.id || Number(a.idBefore === null) - Number(b.idBefore === null),
  );
  const recap = section(
    'Hosts',
    table(
      [
        'id',
        'host',
        'steps',
        'took',
        healthSeenAt === undefined ? 'result' : `as seen at ${clock(healthSeenAt)} UTC`,
      ],
      rows.map((host) => [
        host.id,
        host.address,
        stepsWords(host, stages),
        host.tookMs === 0 ? '-' : duration(host.tookMs),
        recovery?.gone.includes(host.address) === true
          ? 'gone'
          : hostResult(
              host,
              steps.findLast((step) => step.host === host.address),
            ),
      ]),
    ),
  );
  return pictured('ensemble', recap);
}

/** `4 updates, stop, fence`. */
function stepsWords({ steps }: HostReport, stages: RunReport['stages']): string {
  const kinds = [...new Set(steps.map(({ kind }) => kind))];
  return (
    kinds
      .map((kind) => {
        const count = steps.filter((step) => step.kind === kind).length;
        const verb = reportedVerb(kind, stages);
        return count === 1 ? verb : countWords(count, verb);
      })
      .join(', ') || '-'
  );
}

function hostResult(host: HostReport, last: StepReport | undefined): Inline {
  const state = stateWords(host);
  if (host.isMissing) return span('bad', state);
  if (last === undefined || last.gate !== null) return state;
  const result = last.result === 'gate not passed' ? 'not confirmed' : last.result;
  return [state, ', ', span('warn', `step ${last.id} ${result}`)];
}

function stateWords({ role, isMissing, idBefore, idAfter }: HostReport): string {
  if (isMissing) return 'does not serve';
  if (role === 'unknown') return 'not observed';
  if (role !== 'silent') return role;
  return idAfter === null && idBefore !== null ? 'removed' : 'stopped';
}
