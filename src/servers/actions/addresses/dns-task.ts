// The task that runs the operator's hook, and waits until the DNS names lead to the members.

import { type NameReading, resolveName } from '../../../clients/dns.js';
import type { Task, TaskReading } from '../../../engine/contract/task.js';
import { isIpAddress } from '../../../model/address.js';
import type { Address } from '../../../model/ensemble.js';
import { durationText, waitUntilReady } from '../../host/wait-until-ready.js';
import { type Addressing, addressRemedy, type AddressTarget, runAddressHook } from './address-hook.js';
import { allNames } from './address-settings.js';

/**
 * DNS records are cached for minutes. An operator who changes them by hand can need longer, and resumes the
 * run.
 */
const limitMs = 600_000;
const timeoutMs = 5_000;

/** What the names must resolve to. */
export type NameRule =
  /** Each name resolves only to the members of the target: to all of them, or to some if it is in `partial`. */
  | { readonly kind: 'members-only' }
  /** Each name resolves to at least one of these hosts. */
  | { readonly kind: 'one-of'; readonly hosts: readonly Address[] };

/** Runs the operator's hook, if there is one, and waits until the names follow the rule. */
export function dnsTask(
  addressing: Addressing,
  target: AddressTarget,
  rule: NameRule = { kind: 'members-only' },
): Task {
  const { settings, key, noun } = addressing;
  const names = allNames(settings);
  const remedy = addressRemedy(addressing);
  const faultsNow = (signal: AbortSignal) => dnsFaults(addressing, target.members, rule, signal);
  const goal = rule.kind === 'one-of' ? `one of ${rule.hosts.join(', ')}` : `the ${noun}s only`;
  const resolves = `${names.join(', ')} resolve${names.length === 1 ? 's' : ''} to ${goal}`;
  let hasActed = false;
  const refusal = (seen: readonly string[]): TaskReading => ({
    kind: 'refused',
    failure: {
      code: 'dns',
      responsible: 'operator',
      message: `DNS names do not resolve to the ${noun}s after ${durationText(limitMs)}`,
      seen,
      expected:
        rule.kind === 'one-of'
          ? resolves
          : `names: ${target.members.join(', ')}; partial names: some of these`,
      next: [remedy],
    },
  });
  return {
    id: 'dns',
    kind: 'dns',
    sentence:
      names.length === 0 ? `run ${key}.hook with the new connection string` : `check that ${resolves}`,
    check: async ({ signal }) => {
      // Without names, nothing but the hook's own status shows that its work is done.
      if (names.length === 0)
        return hasActed
          ? { kind: 'done', evidence: [`${key}.hook has got ${target.connectionString}`] }
          : { kind: 'to-do', evidence: [`${key}.hook has not succeeded yet`] };
      const faults = await faultsNow(signal);
      if (faults.length > 0) return hasActed ? refusal(faults) : { kind: 'to-do', evidence: faults };
      return {
        kind: 'done',
        evidence: [`${resolves}, says ${settings.server ?? 'the name server of this machine'}`],
      };
    },
    perform: async (context) => {
      const outcome = await runAddressHook(addressing, target, context.signal);
      if (outcome.kind === 'done')
        await waitUntilReady(context, limitMs, async () => ({
          kind: 'checked',
          missing: await faultsNow(context.signal),
          remedy,
        }));
      // The next check reports names that are still wrong. The operator can ignore that report.
      hasActed = names.length > 0 || outcome.kind === 'done';
      return outcome;
    },
  };
}

/** A host, and the IP addresses that a DNS name can have for it. */
interface ResolvedHost {
  readonly host: Address;
  readonly addresses: readonly string[];
}

async function dnsFaults(
  { settings, noun }: Addressing,
  members: readonly Address[],
  rule: NameRule,
  signal: AbortSignal,
): Promise<readonly string[]> {
  if (allNames(settings).length === 0) return [];
  const options = { server: settings.server, timeoutMs, signal };
  const hosts = await Promise.all(
    (rule.kind === 'one-of' ? rule.hosts : members).map(async (host): Promise<ResolvedHost> => {
      if (isIpAddress(host)) return { host, addresses: [host] };
      const reading = await resolveName(host, options);
      return { host, addresses: reading.kind === 'unknown' ? [] : reading.addresses };
    }),
  );
  const faults = await Promise.all(
    allNames(settings).map(async (name) => {
      const expected = settings.names.includes(name) ? 'every' : 'some';
      return nameFault(
        await resolveName(name, options),
        hosts,
        rule.kind === 'one-of' ? 'any' : expected,
        noun,
      );
    }),
  );
  return faults.filter((fault) => fault !== null);
}

/** Null if the name is right. With `every` and `some`, it must not resolve to any other host. */
function nameFault(
  reading: NameReading,
  hosts: readonly ResolvedHost[],
  expected: 'every' | 'some' | 'any',
  noun: string,
): string | null {
  const { name } = reading;
  if (reading.kind === 'unknown') return `${name}: ${reading.reason}`;
  if (reading.addresses.length === 0) return `${name} has no address`;
  const missing = hosts
    .filter(({ addresses }) => !addresses.some((address) => reading.addresses.includes(address)))
    .map(({ host }) => host);
  if (expected === 'any')
    return missing.length < hosts.length ? null : `${name} resolves to none of ${missing.join(', ')}`;
  const others = reading.addresses.filter(
    (address) => !hosts.some((host) => host.addresses.includes(address)),
  );
  const parts = [
    ...(others.length === 0 ? [] : [`resolves to ${others.join(', ')}, which is not a ${noun}`]),
    ...(expected === 'some' || missing.length === 0 ? [] : [`does not resolve to ${missing.join(', ')}`]),
  ];
  return parts.length === 0 ? null : `${name} ${parts.join(', and ')}`;
}
