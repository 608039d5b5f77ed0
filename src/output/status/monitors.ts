// The status for Prometheus and for Nagios. Pure.
/* oxlint-disable no-restricted-properties -- It escapes text for these formats, and reads none. */

import { oneLine } from '../../model/visible.js';
import { unreadFirst, findingLabel } from './check-findings.js';
import { loadGauges, loadLines } from './load-wording.js';
import { conflictWordsIn } from './ports-only-wording.js';
import { type StatusVerdict, type ClusterStatus, verdictNames } from './status-schema.js';
import { judgeStatus, verdictLine } from './verdict.js';

type Labels = Readonly<Record<string, string>>;

/** The text format of Prometheus. `nowMs`: since 1970. */
export function prometheusText(status: ClusterStatus, nowMs: number): string {
  const { cluster, failureTolerance, writes, checks } = status;
  const { verdict } = judgeStatus(status);
  const gauge = (name: string, help: string, samples: readonly (readonly [Labels, number])[]): string => {
    // A series may occur only once.
    const sums = new Map<string, number>();
    for (const [labels, value] of samples) {
      const series = `zookeeper_${name}{${labelText({ cluster, ...labels })}}`;
      sums.set(series, (sums.get(series) ?? 0) + value);
    }
    const lines = [...sums].map(([series, value]) => `${series} ${value}\n`);
    return `# HELP zookeeper_${name} ${help}\n# TYPE zookeeper_${name} gauge\n${lines.join('')}`;
  };
  return [
    gauge(
      'verdict',
      '1 for the verdict of succession status, 0 for the others.',
      verdictNames.map((name) => [{ verdict: name }, Number(name === verdict)]),
    ),
    gauge('failure_tolerance', 'How many further servers can fail, at least. -1: no quorum, or unknown.', [
      [{}, failureTolerance],
    ]),
    gauge('accepts_writes', '1 if clients are known to be able to write.', [[{}, Number(writes === 'yes')]]),
    gauge(
      'findings',
      'The number of findings of the checks.',
      (checks?.findings ?? []).map(({ code, effect, host }) => [{ code, effect, host: host ?? '' }, 1]),
    ),
    ...registrationFigures(status).map(({ hosts, figures }) =>
      gauge(
        `mesos_${hosts}`,
        `The number of ${hosts} that are registered with the Mesos leader, and of the others.`,
        figures.map(([state, count]) => [{ state }, count]),
      ),
    ),
    ...loadGauges.flatMap(([key, name, help]) => {
      const samples = status.members.flatMap(({ address: host, load }) => {
        const value = load?.[key] ?? null;
        return value === null ? [] : [[{ host }, key.endsWith('Ms') ? value / 1000 : value] as const];
      });
      return samples.length === 0 ? [] : gauge(`member_${name}`, help, samples);
    }),
    gauge(
      'load_alarms',
      '1 for each figure of a member that is alarming now.',
      status.members.flatMap(({ address: host, loadAlarms = [] }) =>
        loadAlarms.map(({ kind }) => [{ host, kind }, 1] as const),
      ),
    ),
    gauge('status_timestamp_seconds', 'When the ensemble was checked.', [[{}, Math.floor(nowMs / 1000)]]),
  ].join('');
}

/** Nothing for hosts that were not read. */
function registrationFigures({ services }: ClusterStatus): readonly {
  readonly hosts: string;
  readonly figures: readonly (readonly [string, number])[];
}[] {
  return (services?.registrations ?? [])
    .filter(({ unread }) => unread !== true)
    .map(({ hosts, listed, registered }) => ({
      hosts,
      figures: [
        ['registered', registered],
        ['unregistered', listed - registered],
      ],
    }));
}

function labelText(labels: Labels): string {
  return Object.entries(labels)
    .map(([name, value]) => `${name}="${value.replaceAll(/["\\]/g, '\\$&').replaceAll('\n', '\\n')}"`)
    .join(',');
}

const pluginStates = {
  healthy: ['OK', 0],
  'at-risk': ['WARNING', 1],
  failing: ['CRITICAL', 2],
  unknown: ['UNKNOWN', 3],
} as const;

/** What a plugin of Nagios prints, and its exit status. */
interface PluginResult {
  readonly text: string;
  readonly exitStatus: number;
}

export function nagiosResult(status: ClusterStatus): PluginResult {
  const { cluster, failureTolerance, conflicts, checks } = status;
  const judged = judgeStatus(status);
  const details = unreadFirst(checks?.findings ?? []).map(
    (one) => `${findingLabel(one).text} (${one.code}): ${one.host ?? cluster}: ${one.seen}`,
  );
  const lines = [
    `${cluster}: ${verdictLine(judged).text}`,
    ...conflicts.map((conflict) => conflictWordsIn(status, conflict)),
    ...loadLines(status),
    ...details,
  ];
  const counts = registrationFigures(status).flatMap(({ hosts, figures }) =>
    figures.map(([state, count]) => ` ${hosts}_${state}=${count}`),
  );
  return pluginResult(judged.verdict, lines, ` | failure_tolerance=${failureTolerance}${counts.join('')}`);
}

/** Nagios takes all that follows a `|` for figures. */
export function pluginResult(verdict: StatusVerdict, lines: readonly string[], figures = ''): PluginResult {
  const [state, exitStatus] = pluginStates[verdict];
  const [first = '', ...others] = lines.map((line) => oneLine(line).replaceAll('|', '/'));
  return { text: [`ZOOKEEPER ${state} - ${first}${figures}`, ...others, ''].join('\n'), exitStatus };
}
