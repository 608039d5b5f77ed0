// Runs the operator's hook, which tells DNS or the clients the addresses of the members.

import type { Outcome } from '../../../engine/contract/platform.js';
import type { Address } from '../../../model/ensemble.js';
import { runProgram } from '../../../remote/run-program.js';
import { failed } from '../../../engine/contract/outcome.js';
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
export function runAddressHook(
  addressing: Addressing,
  target: AddressTarget,
  signal: AbortSignal,
): Promise<Outcome> {
  const { settings, key } = addressing;
  const environment = {
    SUCCESSION_MOMENT: target.moment,
    SUCCESSION_CONNECTION_STRING: target.connectionString,
    SUCCESSION_DNS_NAMES: allNames(settings).join(' '),
    SUCCESSION_DNS_PARTIAL: (settings.partial ?? []).join(' '),
    SUCCESSION_MASTERS: target.members.join(' '),
    SUCCESSION_LEFT: target.left.join(' '),
  };
  return runHook(
    { key: `${key}.hook`, command: settings.hook, environment, remedy: addressRemedy(addressing) },
    signal,
  );
}

/** A shell command of the cluster file that runs on this machine. */
interface Hook {
  /** Its key in the cluster file. */
  readonly key: string;
  readonly command: string | undefined;
  readonly environment: Readonly<Record<string, string>>;
  readonly remedy: string;
}

/** Done at once without a command. Never throws. */
export async function runHook(
  { key, command, remedy, ...hook }: Hook,
  signal: AbortSignal,
): Promise<Outcome> {
  if (command === undefined) return { kind: 'done', evidence: [] };
  const [args, environment] = [['-c', command], { ...process.env, ...hook.environment }];
  const end = await runProgram({ program: '/bin/sh', args, environment, timeoutMs: hookMs, signal });
  const evidence = [`${end.stdout}${end.stderr}`.trim().slice(-500)];
  if (end.kind === 'unknown') return { kind: 'unknown', reason: `${key}: ${end.reason}`, evidence, remedy };
  const reason = `${key} ended with status ${end.status}`;
  return end.status === 0 ? { kind: 'done', evidence: [reason] } : failed(reason, remedy, evidence);
}
