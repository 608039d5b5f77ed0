// Actions on hosts that survive a lost connection or a crash of this program. Each runs at most once.

import { activeUnitsScript, awaitScript, forgetScript, startScript, stateRoot } from './detached-scripts.js';
import type { CommandResult, Transport } from './transport.js';
import { pause } from './pause.js';
import { base64 } from './quote.js';

export interface DetachedAction {
  /** See {@link detachedUnit}. If an action of this name has run, its result is returned, and nothing runs. */
  readonly unit: string;
  /** Run by the host's `/bin/sh` in a systemd unit. Start daemons through systemd: `forgetDetached` ends others. */
  readonly script: string;
  /** The host keeps it in a file that only root can read, until the script has ended. */
  readonly stdin?: string;
  /** Limit for the whole action. After it the outcome is unknown, and the action continues. */
  readonly timeoutMs: number;
  /** How long one command on the host waits for the end; default 10,000. */
  readonly pollMs?: number;
  readonly signal: AbortSignal;
  /** Called with each new last line of the script's output, and with the reason when the host does not answer. */
  readonly say?: (line: string) => void;
  /** The folder on the host; default `/var/lib/succession`. Tests use another one. */
  readonly root?: string;
}

/**
 * How an action ended, with the last 64 KiB of each output. `cut-off`: it ended without a status, for example by a reboot of
 * the host. `unknown`: it can still run.
 */
export type DetachedResult =
  | { readonly kind: 'exited'; readonly status: number; readonly stdout: string; readonly stderr: string }
  | { readonly kind: 'cut-off'; readonly reason: string; readonly stdout: string; readonly stderr: string }
  | { readonly kind: 'unknown'; readonly reason: string };

/** The state that the host reports. `final`: further questions are useless. */
type DetachedAnswer =
  | (DetachedResult & { readonly kind: 'exited' })
  | { readonly kind: 'running' | 'cut-off'; readonly stdout: string; readonly stderr: string }
  | { readonly kind: 'absent' | 'not-begun' }
  | { readonly kind: 'silent'; readonly reason: string; readonly final: boolean };

/** The name of an action: `succession-<run>-<step>-<kind>`. */
export function detachedUnit(run: string, step: string, kind: string): string {
  return ['succession', run, step, kind].map((part) => part.replaceAll(/[^A-Za-z0-9._]/g, '.')).join('-');
}

/**
 * Starts the action, or finds it if it was started before, and waits for its end. Keeps waiting while the host does not
 * answer.
 *
 * @throws RangeError when `unit` is no valid name.
 */
export async function runDetached(
  transport: Transport,
  host: string,
  action: DetachedAction,
): Promise<DetachedResult> {
  const { unit, script, stdin = '', timeoutMs, pollMs = 10_000, signal, say, root = stateRoot } = action;
  checkUnit(unit);
  const until = performance.now() + timeoutMs;
  const starting = `${base64(script)}\n${base64(stdin)}\n`;
  let found = false;
  let said = '';
  const tell = (line: string): void => {
    if (line === said || line === '') return;
    said = line;
    say?.(line);
  };
  for (;;) {
    const leftMs = until - performance.now();
    if (signal.aborted) return { kind: 'unknown', reason: `stopped while ${unit} ran on ${host}` };
    if (leftMs <= 0) return { kind: 'unknown', reason: ended(unit, host, timeoutMs, said) };
    const waitMs = Math.min(pollMs, leftMs);
    const command = found ? awaitScript(root, unit, waitMs) : startScript(root, unit, waitMs);
    const options = { timeoutMs: waitMs + 30_000, signal, ...(found ? {} : { stdin: starting }) };
    const answer = detachedAnswer(await transport.run(host, command, options));
    switch (answer.kind) {
      case 'exited':
        return answer;
      case 'cut-off':
        return {
          ...answer,
          kind: 'cut-off',
          reason: `${unit} on ${host} was cut off: it ended without a status`,
        };
      case 'running':
        found = true;
        tell(lastLine(answer.stdout));
        break;
      case 'absent':
      case 'not-begun':
        // An action that was found before must not start again: its files were removed, and its result with them.
        if (found) return { kind: 'unknown', reason: `the result of ${unit} on ${host} was removed` };
        await pause(200, signal);
        break;
      case 'silent':
        if (answer.final && !found) return { kind: 'unknown', reason: answer.reason };
        tell(answer.reason);
        await pause(1_000, signal);
        break;
    }
  }
}

/** The names of the actions that run on a host now. */
export async function activeUnits(
  transport: Transport,
  host: string,
  signal: AbortSignal,
): Promise<
  | { readonly kind: 'known'; readonly units: readonly string[] }
  | { readonly kind: 'unknown'; readonly reason: string }
> {
  const result = await transport.run(host, activeUnitsScript, { timeoutMs: 20_000, signal });
  if (result.kind === 'unknown') return { kind: 'unknown', reason: result.reason };
  if (result.status !== 0) return { kind: 'unknown', reason: result.stderr.trim().slice(-500) };
  const units = result.stdout.split('\n').map((line) => line.replace(/\.service$/, ''));
  return { kind: 'known', units: units.filter((unit) => unit !== '') };
}

/** Removes the files of an action from a host, unless it still runs. Safe to repeat. */
export async function forgetDetached(
  transport: Transport,
  host: string,
  unit: string,
  signal: AbortSignal,
  root: string = stateRoot,
): Promise<{ readonly kind: 'gone' | 'running' } | { readonly kind: 'unknown'; readonly reason: string }> {
  checkUnit(unit);
  const result = await transport.run(host, forgetScript(root, unit), { timeoutMs: 120_000, signal });
  if (result.kind === 'unknown') return { kind: 'unknown', reason: result.reason };
  const state = valueAfterKey(result.stdout, 'state');
  if (result.status === 0 && (state === 'gone' || state === 'running')) return { kind: state };
  return {
    kind: 'unknown',
    reason: valueAfterKey(result.stdout, 'detail') || result.stderr.trim().slice(-500),
  };
}

/** Parses what the scripts about a unit print. */
export function detachedAnswer(result: CommandResult): DetachedAnswer {
  if (result.kind === 'unknown') {
    const { cause, reason } = result;
    const final = cause === 'host-key' || cause === 'authentication' || cause === 'sudo';
    return { kind: 'silent', reason, final };
  }
  const text = (key: string): string =>
    Buffer.from(valueAfterKey(result.stdout, key), 'base64').toString('utf8');
  const [stdout, stderr] = [text('stdout'), text('stderr')];
  const state = valueAfterKey(result.stdout, 'state');
  const status = valueAfterKey(result.stdout, 'status');
  if (state === 'ended' && /^\d+$/.test(status))
    return { kind: 'exited', status: Number(status), stdout, stderr };
  if (state === 'running' || state === 'cut-off') return { kind: state, stdout, stderr };
  if (state === 'absent' || state === 'not-begun') return { kind: state };
  const detail = valueAfterKey(result.stdout, 'detail') || result.stderr.trim().slice(-500);
  return { kind: 'silent', reason: `status ${result.status}: ${detail}`, final: true };
}

function valueAfterKey(output: string, key: string): string {
  const line = output.split('\n').find((candidate) => candidate.startsWith(`${key}=`));
  return line?.slice(key.length + 1) ?? '';
}

function lastLine(text: string): string {
  return text.trimEnd().split('\n').at(-1) ?? '';
}

function ended(unit: string, host: string, timeoutMs: number, said: string): string {
  const last = said === '' ? '' : `; its last output: ${said}`;
  return `${unit} on ${host} has not ended within ${timeoutMs} ms${last}`;
}

function checkUnit(unit: string): void {
  if (!/^succession-[A-Za-z0-9._-]{1,200}$/.test(unit))
    throw new RangeError(`not a valid unit name: '${unit}'`);
}
