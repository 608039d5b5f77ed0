// Runs the script of an action on a master, as a systemd unit that survives a lost connection.

import type { ActionContext, Outcome } from '../../../engine/contract/platform.js';
import type { Address } from '../../../model/ensemble.js';
import { activeUnits, forgetDetached, runDetached } from '../../../remote/detached.js';
import { pause } from '../../../remote/pause.js';
import type { Transport } from '../../../remote/transport.js';
import type { HostClient } from '../../../servers/host/run-script.js';
import { actionReport } from '../../../servers/host/shell-libraries.js';
import { explainFailure } from './explain-failure.js';

export interface HostAction {
  readonly address: Address;
  /**
   * The end of the unit's name, `succession-<run>-<step>-<suffix>`. A resumed run finds the unit of the
   * crashed process by this name, also if an earlier release has started it. So a suffix never changes.
   */
  readonly unitSuffix: 'stop' | 'fence' | 'start' | 'install' | 'update' | 'restart' | 'stamp' | 'disks';
  readonly script: string;
  readonly stdin?: string;
  readonly timeoutMs: number;
}

const pollMs = 3000;

/** Waits until earlier actions on the host have ended, then runs this one. Never throws. */
export async function runHostAction(
  transport: Transport,
  { address, unitSuffix, ...action }: HostAction,
  { id, signal, say }: ActionContext,
): Promise<Outcome> {
  const unit = `succession-${id}-${unitSuffix}`;
  const waited = await awaitEarlierActions({ transport, signal }, address, unit, action.timeoutMs);
  if (waited.kind !== 'done') return waited;
  const result = await runDetached(transport, address, {
    ...action,
    unit,
    signal,
    say: (line) => say?.(`${address}: ${actionReport({ stdout: line, stderr: '' }).evidence[0] ?? line}`),
  });
  const report = actionReport(result.kind === 'unknown' ? { stdout: '', stderr: '' } : result);
  const evidence = [...waited.evidence, ...report.evidence];
  if (result.kind !== 'exited')
    return { kind: 'unknown', reason: result.reason, evidence, remedy: `check ${address}` };
  if (result.status === 0) {
    // The files of a failed action stay on the host: they help to find the cause.
    await forgetDetached(transport, address, unit, signal);
    return { kind: 'done', evidence };
  }
  return { kind: 'failed', evidence, ...explainFailure(address, report.code, report.detail) };
}

/**
 * An action that a crashed process has started can still run on the host. It must end first, because the next
 * script decides by the state that it finds there.
 */
async function awaitEarlierActions(
  { transport, signal }: HostClient,
  address: Address,
  unit: string,
  limitMs: number,
): Promise<Outcome> {
  const until = performance.now() + limitMs;
  const awaited = new Set<string>();
  for (;;) {
    const active = await activeUnits(transport, address, signal);
    if (active.kind === 'unknown')
      return { ...active, evidence: [], remedy: `check that commands reach ${address}` };
    const others = active.units.filter((other) => other !== unit);
    if (others.length === 0)
      return { kind: 'done', evidence: [...awaited].map((other) => `waited for ${other} to end`) };
    others.forEach((other) => awaited.add(other));
    if (signal.aborted || performance.now() > until) {
      const reason = `an earlier action still runs on ${address}: ${others.join(', ')}`;
      return {
        kind: 'unknown',
        reason,
        evidence: [],
        remedy: `read journalctl -u ${others[0]} on ${address}`,
      };
    }
    await pause(pollMs, signal);
  }
}
