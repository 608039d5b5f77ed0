// Runs a script on a host, and parses the values that it prints with `say` (shell/output.sh).

import * as z from 'zod';
import { faultSummary } from '../../model/schema-faults.js';
import type { Address } from '../../model/ensemble.js';
import { withoutNul } from '../../model/visible.js';
import type { HostUnknown } from '../../engine/contract/observation.js';
import { quote } from '../../remote/quote.js';
import { shellScript } from '../../remote/shell-file.js';
import type { CommandOptions, Transport } from '../../remote/transport.js';
import { hostLines, outputLibrary } from './shell-libraries.js';
import { timeAnswer } from '../../time/pace.js';

/** How scripts reach hosts, until `signal` stops them. */
export interface HostClient {
  readonly transport: Transport;
  readonly signal: AbortSignal;
}

interface ScriptOptions extends Omit<CommandOptions, 'signal'> {
  /** Whether the script waits for nothing and reads little, so that its time shows how slow the host is. */
  readonly isBrief?: boolean;
}

/**
 * The values that the script printed. A key can occur again: `lines` has all values of it, `values` the last
 * one.
 */
export type HostAnswer =
  | {
      readonly kind: 'answered';
      readonly lines: ReturnType<typeof hostLines>;
      readonly values: ReadonlyMap<string, string>;
      readonly stderr: string;
    }
  /**
   * `ran`: the script itself failed, so the same script will fail again. Otherwise the host was not reached.
   */
  | { readonly kind: 'unknown'; readonly reason: string; readonly ran: boolean; readonly cause?: string };

/** Runs the script there as root. Never throws. */
export async function runHostScript(
  { transport, signal }: HostClient,
  address: Address,
  script: string,
  { isBrief = false, ...options }: ScriptOptions,
): Promise<HostAnswer> {
  const answered = timeAnswer();
  const result = await transport.run(address, script, { ...options, signal });
  if (result.kind === 'unknown') return { ...result, ran: false };
  if (isBrief && result.status === 0) answered();
  const lines = hostLines(result.stdout);
  const values = new Map(lines.map(([key, value]) => [key, withoutNul(value)]));
  if (result.status === 0) return { kind: 'answered', lines, values, stderr: result.stderr };
  const failure = [values.get('failed') ?? '', values.get('detail') ?? ''].filter((text) => text !== '');
  const reason = failure.join(': ') || `status ${result.status}: ${result.stderr.trim().slice(-300)}`;
  return { kind: 'unknown', reason, ran: true };
}

const raw = z.array(z.string()).min(1);
const lastText = raw.transform((texts) => withoutNul(texts.at(-1) ?? ''));

/**
 * Schemas for the values of one key, which a script can print several times. All but `texts` take the last
 * one.
 */
export const printed = {
  text: lastText,
  texts: z
    .array(z.string())
    .transform((texts) => texts.map(withoutNul))
    .default([]),
  /** The words of a text in which NUL separates them, as in `/proc/PID/cmdline`. */
  words: raw.transform((texts) => (texts.at(-1) ?? '').split('\0').filter((word) => word !== '')),
  /** A file in base64. It becomes Latin-1, as Java reads it, so that it keeps its bytes when it is written again. */
  latin1: lastText.transform((text) => Buffer.from(text, 'base64').toString('latin1')),
  count: lastText.pipe(z.string().regex(/^\d+$/)).transform(Number),
  flag: lastText.pipe(z.enum(['yes', 'no'])).transform((text) => text === 'yes'),
};

/** All values of each key, for a schema of {@link printed}. */
export function byKey(lines: ReturnType<typeof hostLines>): Readonly<Record<string, readonly string[]>> {
  const values = new Map<string, string[]>();
  for (const [key, value] of lines) if (values.get(key)?.push(value) === undefined) values.set(key, [value]);
  return Object.fromEntries(values);
}

/** Values that a host reported. */
export type KnownHost<Values> = Values & { readonly kind: 'known'; readonly address: Address };

/** Runs a read-only script. `schema` has a schema of {@link printed} for each key. Never throws. */
export async function readHost<Values extends object>(
  hosts: HostClient,
  address: Address,
  script: string,
  schema: z.ZodType<Values>,
  options: ScriptOptions,
): Promise<KnownHost<Values> | HostUnknown> {
  const answer = await runHostScript(hosts, address, script, options);
  if (answer.kind === 'unknown') {
    const { ran, ...unknown } = answer;
    return {
      ...unknown,
      address,
      obstacle: ran ? 'script-failed' : 'no-answer',
    };
  }
  const parsed = parseLines(address, answer.lines, schema);
  const error = answer.stderr.trim().split('\n').at(-1)?.slice(-300) ?? '';
  return parsed.kind === 'known' || error === ''
    ? parsed
    : { ...parsed, reason: `${parsed.reason}, after the error: ${error}` };
}

/** Parses the lines that a script has printed, as {@link readHost} does. */
export function parseLines<Values extends object>(
  address: Address,
  lines: ReturnType<typeof hostLines>,
  schema: z.ZodType<Values>,
): KnownHost<Values> | HostUnknown {
  // A few short answers: compiling their parser would take longer.
  const parsed = schema.safeParse(byKey(lines), { jitless: true });
  return parsed.success
    ? { ...parsed.data, kind: 'known', address }
    : {
        kind: 'unknown',
        address,
        obstacle: 'no-answer',
        reason: `unreadable answer: ${faultSummary(schema, byKey(lines), 'it')}`,
      };
}

/**
 * Reads the state of a host's server. `dial`: the address for the transport. Never throws.
 */
export async function readServer<Values extends object>(
  hosts: HostClient,
  { address, dial }: { readonly address: Address; readonly dial: string },
  script: string,
  schema: z.ZodType<Values>,
): Promise<KnownHost<Values> | HostUnknown> {
  const reading = await readHost(hosts, dial, script, schema, {
    timeoutMs: 10_000,
    onlyReads: true,
    isBrief: true,
  });
  if (reading.kind === 'known') return { ...reading, address };
  const reason = `${reading.obstacle === 'script-failed' ? "can't read the state of the server: " : ''}${reading.reason}`;
  return { ...reading, address, reason };
}

/** The text of a file on a host, or the reason why it is not known. */
type HostText =
  { readonly kind: 'text'; readonly text: string } | { readonly kind: 'unknown'; readonly reason: string };

/** Reads a file as root. Never throws. */
export async function textAt(hosts: HostClient, address: Address, path: string): Promise<HostText> {
  const script = shellScript(
    outputLibrary,
    `[ -r ${quote(path)} ] || fail ${quote(`there is no ${path}`)}`,
    `say64 text <${quote(path)}`,
  );
  const answer = await runHostScript(hosts, address, script, { timeoutMs: 30_000, onlyReads: true });
  if (answer.kind === 'unknown') return { kind: 'unknown', reason: `${address}: ${answer.reason}` };
  return { kind: 'text', text: answer.values.get('text') ?? '' };
}
