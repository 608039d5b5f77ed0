import type { Address } from '../../model/ensemble.js';
import { resolveName, type NameReading } from '../../clients/dns.js';
import { runProgram } from '../../remote/run-program.js';
import type { Task } from '../../engine/contract/task.js';
import type { Outcome } from '../../engine/contract/platform.js';
import type { DcosCluster } from './cluster-file.js';
import { durationText, waitUntilReady } from './wait-until-ready.js';
import { failed } from '../outcome.js';

/**
 * DNS records are cached for minutes. An operator who changes them by hand can need longer, and resumes the
 * run.
 */
const limitMs = 600_000;
const timeoutMs = 5_000;
const hookMs = 300_000;
const remedy = 'change the DNS records, or correct dns.hook in the cluster file';

/** `left`: addresses that were masters before or during the run, and are not any more. */
export interface DnsTarget {
  readonly masters: readonly Address[];
  readonly left: readonly Address[];
}

type DnsSettings = NonNullable<DcosCluster['dns']>;

/** Runs the operator's hook, if there is one, and waits until the names resolve to the new masters. */
export function dnsTask(dns: DnsSettings, target: DnsTarget): Task {
  const { names, partial = [] } = dns;
  const all = [...names, ...partial].join(', ');
  let waited = false;
  return {
    id: 'dns',
    kind: 'dns',
    sentence: `check that ${all} resolve${names.length + partial.length === 1 ? 's' : ''} to the masters only`,
    check: async ({ signal }) => {
      const faults = await dnsFaults(dns, target.masters, signal);
      const source = dns.server ?? 'the name server of this machine';
      if (faults.length === 0)
        return { kind: 'done', evidence: [`${all}: ${source} answers only with masters`] };
      if (!waited) return { kind: 'to-do', evidence: faults };
      const failure = {
        code: 'dns',
        responsible: 'operator',
        message: `DNS names do not resolve to the masters after ${durationText(limitMs)}`,
        seen: faults,
        expected: `names: ${target.masters.join(', ')}; partial names: some of these`,
        next: [remedy],
      } as const;
      return { kind: 'refused', failure };
    },
    perform: async (context) => {
      const outcome = await runHook(dns, target, context.signal);
      if (outcome.kind === 'done')
        await waitUntilReady(context, limitMs, async () => ({
          kind: 'checked',
          missing: await dnsFaults(dns, target.masters, context.signal),
          remedy,
        }));
      // The next look reports names that are still wrong. The operator can ignore that report.
      waited = true;
      return outcome;
    },
  };
}

async function dnsFaults(
  { server, names, partial = [] }: DnsSettings,
  masters: readonly Address[],
  signal: AbortSignal,
): Promise<readonly string[]> {
  const options = { server, timeoutMs, signal };
  const faults = await Promise.all([
    ...names.map(async (name) => nameFault(await resolveName(name, options), masters, 'every')),
    ...partial.map(async (name) => nameFault(await resolveName(name, options), masters, 'some')),
  ]);
  return faults.filter((fault) => fault !== null);
}

/** Null: the name resolves to every master, or to some, and to no other host. */
function nameFault(
  reading: NameReading,
  masters: readonly Address[],
  expected: 'every' | 'some',
): string | null {
  const { name } = reading;
  if (reading.kind === 'unknown') return `${name}: ${reading.reason}`;
  if (reading.addresses.length === 0) return `${name} has no address`;
  const others = reading.addresses.filter((address) => !masters.includes(address));
  const missing = masters.filter((address) => expected === 'every' && !reading.addresses.includes(address));
  const parts = [
    ...(others.length === 0 ? [] : [`resolves to ${others.join(', ')}, which is not a master`]),
    ...(missing.length === 0 ? [] : [`does not resolve to ${missing.join(', ')}`]),
  ];
  return parts.length === 0 ? null : `${name} ${parts.join(', and ')}`;
}

async function runHook(
  { names, partial = [], hook }: DnsSettings,
  { masters, left }: DnsTarget,
  signal: AbortSignal,
): Promise<Outcome> {
  if (hook === undefined) return { kind: 'done', evidence: [] };
  const environment = {
    ...process.env,
    SUCCESSION_DNS_NAMES: [...names, ...partial].join(' '),
    SUCCESSION_DNS_PARTIAL: partial.join(' '),
    SUCCESSION_MASTERS: masters.join(' '),
    SUCCESSION_LEFT: left.join(' '),
  };
  const args = ['-c', hook];
  const end = await runProgram({ program: '/bin/sh', args, environment, timeoutMs: hookMs, signal });
  const evidence = [`${end.stdout}${end.stderr}`.trim().slice(-500)];
  if (end.kind === 'unknown') return { kind: 'unknown', reason: `dns.hook: ${end.reason}`, evidence, remedy };
  const reason = `dns.hook ended with status ${end.status}`;
  return end.status === 0 ? { kind: 'done', evidence: [reason] } : failed(reason, remedy, evidence);
}
