// The files beside the journal in a run folder of release db89dd94.

import { isObject, object, word } from './json-edits.js';

const ledgerEntry = object(
  { k: 'kind', t: 'at', as: 'incarnation', c: 'client', n: 'number', z: 'czxid' },
  { kind: word('ack', 'acknowledged') },
);

/**
 * A parsed line of a ledger of any release, with today's keys. Release db89dd94 had keys of one letter. It is
 * not validated.
 */
export function currentLedgerEntry(value: unknown): unknown {
  if (!isObject(value) || !('k' in value)) return value;
  // A write that was not acknowledged had no transaction id.
  return ledgerEntry('c' in value ? { z: null, ...value } : value);
}

/**
 * The injected faults among the lines of `events.log`. A simulation of release db89dd94 wrote no
 * `faults.log`.
 */
export function injectedFaultsIn(events: string): readonly string[] {
  return events.split('\n').filter((line) => / s {2}(?:crash|hang ) {2}/.test(line));
}
