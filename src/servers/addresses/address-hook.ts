// Runs the operator's hook, which tells DNS or the clients the addresses of the members.

import type { Outcome } from '../../engine/contract/platform.js';
import type { Address } from '../../model/ensemble.js';
import { runProgram } from '../../remote/run-program.js';
import { failed } from '../../engine/contract/outcome.js';
import { type AddressSettings, allNames } from './address-settings.js';

const hookMs = 300_000;

/** The settings, and the words of their platform. */
export interface Addressing {
  readonly settings: AddressSettings;
  /** The key of the settings in the cluster file. */
  readonly key: 'dns' | 'clients';
  readonly noun: 'master' | 'member';
}

/** The addresses at one point of the run. */
export interface AddressTarget {
  /** `handover`: the last present member is about to stop. `end`: the last stage is done. */
  readonly moment: 'handover' | 'end';
  /** The members at this point. */
  readonly members: readonly Address[];
  /** Addresses that were members before or during the run, and are not any more. */
  readonly left: readonly Address[];
  /** A connection string that is valid from this point on. */
  readonly connectionString: string;
}

/** What the operator can do about a hook or a name that is wrong. */
export function addressRemedy({ key, settings }: Addressing): string {
  const hook = `correct ${key}.hook in the cluster file`;
  return allNames(settings).length === 0 ? hook : `change the DNS records, or ${hook}`;
}

/** Done at once if there is no hook. Never throws. */
export async function runAddressHook(
  addressing: Addressing,
  target: AddressTarget,
  signal: AbortSignal,
): Promise<Outcome> {
  const { settings, key } = addressing;
  const { partial = [], hook } = settings;
  if (hook === undefined) return { kind: 'done', evidence: [] };
  const environment = {
    ...process.env,
    SUCCESSION_MOMENT: target.moment,
    SUCCESSION_CONNECTION_STRING: target.connectionString,
    SUCCESSION_DNS_NAMES: allNames(settings).join(' '),
    SUCCESSION_DNS_PARTIAL: partial.join(' '),
    SUCCESSION_MASTERS: target.members.join(' '),
    SUCCESSION_LEFT: target.left.join(' '),
  };
  const args = ['-c', hook];
  const end = await runProgram({ program: '/bin/sh', args, environment, timeoutMs: hookMs, signal });
  const evidence = [`${end.stdout}${end.stderr}`.trim().slice(-500)];
  const remedy = addressRemedy(addressing);
  if (end.kind === 'unknown')
    return { kind: 'unknown', reason: `${key}.hook: ${end.reason}`, evidence, remedy };
  const reason = `${key}.hook ended with status ${end.status}`;
  return end.status === 0 ? { kind: 'done', evidence: [reason] } : failed(reason, remedy, evidence);
}
