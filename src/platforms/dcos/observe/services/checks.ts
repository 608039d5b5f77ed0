import type { Address } from '../../../../model/ensemble.js';
import { alsoWithoutRun, type Task } from '../../../../engine/contract/task.js';
import type { DcosHosts } from '../../cluster-file.js';
import { mapConcurrent } from '../../../../remote/map-concurrent.js';
import { clusterVersion } from '../../versions.js';
import { waitUntilReady } from '../../../../servers/host/wait-until-ready.js';
import { checkCommands, readNodeChecks } from './node-checks.js';

/**
 * `dcos_installer/upgrade.py` gives the checks five minutes. A new master starts all of its services first.
 */
export const checksLimitMs = 900_000;

/** Runs DC/OS' own health checks on the masters. */
export function checksTask(
  { cluster, transport }: DcosHosts,
  order: {
    readonly id: string;
    readonly masters: readonly Address[];
    /** Whether the services have just started, so that the checks can fail at first. */
    readonly waits: boolean;
    /** Dead masters without which no service can start. With them, failed checks do not stop the run. */
    readonly blockedBy?: readonly Address[];
  },
): Task {
  const { id, masters, waits, blockedBy = [] } = order;
  const { checkTool } = clusterVersion(cluster);
  const command = checkCommands[checkTool];
  let waited = !waits;
  const check = async (signal: AbortSignal) => {
    const readings = await mapConcurrent(masters, async (address) => {
      const { faults, warnings } = await readNodeChecks({ transport, signal }, address, checkTool);
      const named = (line: string): string => `${address}: ${line}`;
      return { faults: faults.map(named), warnings: warnings.map(named) };
    });
    return {
      faults: readings.flatMap(({ faults }) => faults),
      warnings: readings.flatMap(({ warnings }) => warnings),
    };
  };
  return {
    id,
    kind: 'checks',
    sentence: 'run the health checks of DC/OS on the masters',
    ...alsoWithoutRun(async ({ signal }) => {
      const { faults, warnings } = await check(signal);
      if (faults.length === 0) {
        const result = warnings.length === 0 ? 'passes' : 'reports nothing that stops the run';
        const summary =
          masters.length === 0
            ? 'no master can be checked yet'
            : `${command} ${result} on ${masters.join(', ')}`;
        return {
          kind: 'done',
          evidence: [summary, ...warnings],
          isRoutine: warnings.length === 0 && masters.length > 0,
        };
      }
      if (blockedBy.length > 0) {
        const cause = `${command} does not pass, which is accepted until the run replaces ${blockedBy.join(', ')}`;
        return { kind: 'done', evidence: [cause, ...faults, ...warnings] };
      }
      if (!waited) return { kind: 'to-do', evidence: faults };
      const failure = {
        code: 'checks',
        responsible: waits ? 'cluster' : 'operator',
        message: 'the health checks of DC/OS fail on the masters',
        seen: faults,
        expected: `${command} passes on ${masters.join(', ')}`,
        next: ['correct what the checks name'],
      } as const;
      return { kind: 'refused', failure };
    }),
    perform: async (context) => {
      const { evidence } = await waitUntilReady(context, checksLimitMs, async () => ({
        kind: 'checked',
        missing: (await check(context.signal)).faults,
        remedy: '',
      }));
      // The next look reports checks that still fail. The operator can ignore that report.
      waited = true;
      return { kind: 'done', evidence };
    },
  };
}
