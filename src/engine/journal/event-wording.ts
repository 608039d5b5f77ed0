// The wording of parts of events, so that every view says them in the same way.
// The dashboard loads this file in the browser, so it must not import zod.

import type { Failure } from '../contract/failure.js';
import type { ServerReport } from '../../model/server-report.js';
import type { StepAction } from './events.js';

/** One line for each server: `10.0.0.1: follower, zxid 0x100000004`. */
export function serverLines(
  servers: Iterable<Pick<ServerReport, 'address' | 'evidence'>>,
): readonly string[] {
  return Array.from(servers, ({ address, evidence }) => `${address}: ${evidence}`);
}

/** All evidence of a failure, one line each: what the servers reported, and then everything else. */
export function seenLines({ servers = [], seen }: Failure): readonly string[] {
  return [...serverLines(servers), ...seen];
}

/** `succession 0.2.0 (commit c547619d0a1b)`. The journals of Succession 0.1.0 have no commit. */
export function programWords(version: string, commit: string | undefined): string {
  return `succession ${version}${commit === undefined ? '' : ` (commit ${commit})`}`;
}

/** `update 10.0.0.1`. */
export function stepWords({ kind, host }: StepAction): string {
  return `${kind} ${host}`;
}

/** `on the dashboard (10.0.0.9)`, `by command (ops)`. */
export function decisionPlaceWords({ via, from }: { readonly via: string; readonly from: string }): string {
  if (via === 'terminal') return `at the terminal of the run (${from})`;
  return `${via === 'command' ? 'by command' : 'on the dashboard'} (${from})`;
}

/** `by ana@ops, on the dashboard (10.0.0.9)`, or `the time ran out` if no person has decided. */
export function givenWords(given: {
  readonly by: string;
  readonly via: string;
  readonly from: string;
}): string {
  return given.via === 'timer' ? 'the time ran out' : `by ${given.by}, ${decisionPlaceWords(given)}`;
}
