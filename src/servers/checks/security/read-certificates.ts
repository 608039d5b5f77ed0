// The certificates that a running server presents, beside those in its key stores: requests to CheckFiles.java, and their answers. Pure.
//
// A server keeps the certificate that it has loaded, unless it reloads its files. Only a handshake shows which one that is.
// The server logs one warning for a handshake on its election port, as it does for the test of peer-ports.ts.

import * as z from 'zod';
import { type FileResult, pathIn, storeFields } from '../../storage/java/run-java.js';
import type { ObservedServer } from '../../member/observe-host.js';
import { type CheckedMember, isSettingOn, listensAt } from '../../member/read-server.js';

export interface Certificate {
  readonly kind: 'known';
  /** SHA-256 of the server's own certificate, in lower-case hex. */
  readonly fingerprint: string;
  /** When the first certificate of its chain ends, as an ISO time. */
  readonly endsAt: string;
  /** By the clock of the host. Negative: it has expired. */
  readonly secondsLeft: number;
}

export interface UnreadCertificate {
  readonly kind: 'unread';
  readonly reason: string;
}

/** The running server has no such port with TLS, so it presents no certificate. */
interface TlsOff {
  readonly kind: 'off';
  readonly reason: string;
}

export interface CertificateReading {
  /** `quorum`: the quorum port and the election port. `client`: the port for clients with TLS. */
  readonly use: 'quorum' | 'client';
  /** The key store of its next start. */
  readonly path: string;
  readonly inFile: Certificate | UnreadCertificate;
  readonly served: Certificate | UnreadCertificate | TlsOff;
}

/** `observed` has its `zoo.cfg` without the lines that a plan will add. */
export type TlsMember = CheckedMember & { readonly observed?: Pick<ObservedServer, 'settings'> };

export const storePrefixes = { quorum: 'ssl.quorum.', client: 'ssl.' } as const;

/** Whether the server is known to present another certificate than its next start would. */
export function awaitsRestart({ inFile, served }: CertificateReading): boolean {
  if (inFile.kind === 'unread' || served.kind !== 'known') return false;
  return inFile.fingerprint !== served.fingerprint || inFile.endsAt !== served.endsAt;
}

/** The year 9999, in which certificates without an end have theirs. */
const lastSecond = 253_402_300_799;

const summarySchema = z
  .string()
  .regex(/^[0-9a-f]{64},\d{1,12},-?\d{1,12}$/)
  .transform((text): Certificate => {
    const [fingerprint = '', end, left] = text.split(',');
    const endsAt = new Date(Math.min(Number(end), lastSecond) * 1000).toISOString();
    return { kind: 'known', fingerprint, endsAt, secondsLeft: Number(left) };
  });

const answerSchema = z.enum(['yes', 'no', 'unknown']);

/** A connection with the stores in a member's files to a running server. */
export interface Handshake {
  readonly kind: 'known';
  readonly presented: Certificate;
  /** Whether the running server takes the certificate in the key store. */
  readonly isAccepted: z.infer<typeof answerSchema>;
  /** Whether the trust store takes the certificate that the server presents, and why not. */
  readonly isTrusted: z.infer<typeof answerSchema>;
  readonly distrust: string;
}

const handshakeSchema = z
  .tuple([summarySchema, answerSchema, answerSchema], z.string())
  .transform(([presented, isAccepted, isTrusted, ...words]): Handshake => {
    return { kind: 'known', presented, isAccepted, isTrusted, distrust: words.join(' ').slice(0, 200) };
  });

export function handshakeIn({ kind, text }: FileResult): Handshake | UnreadCertificate {
  if (kind !== 'good') return { kind: 'unread', reason: `a handshake has failed: ${text}` };
  return handshakeSchema.safeParse(text.split(' ')).data ?? noCertificate;
}

const noCertificate: UnreadCertificate = { kind: 'unread', reason: 'Java gave no certificate' };

/** Of several keys in a store, the one that is `served`, or else the one that ends first. */
export function certificateIn(
  { kind, text }: FileResult,
  served: CertificateReading['served'],
): CertificateReading['inFile'] {
  if (kind !== 'good') return { kind: 'unread', reason: text };
  const all = z.array(summarySchema).safeParse(text.split(' ')).data ?? [];
  const same = all.find(({ fingerprint }) => served.kind === 'known' && served.fingerprint === fingerprint);
  return same ?? all.toSorted((a, b) => a.secondsLeft - b.secondsLeft)[0] ?? noCertificate;
}

/** The kinds of connections for which the next start of the member uses TLS. */
export function tlsUses(member: Pick<CheckedMember, 'settings'>): readonly CertificateReading['use'][] {
  const forClients = member.settings.has('secureClientPort') || isSettingOn(member, 'client.portUnification');
  return [...(hasQuorumTls(member) ? ['quorum' as const] : []), ...(forClients ? ['client' as const] : [])];
}

function hasQuorumTls(member: Pick<CheckedMember, 'settings'>): boolean {
  return isSettingOn(member, 'sslQuorum') || isSettingOn(member, 'portUnification');
}

/** A server without TLS would take the first bytes of a handshake for a server id. Releases before 3.5.5 ignore the settings. */
export function acceptsQuorumTls(member: TlsMember): boolean {
  const isTooOld = /^3\.(?:[0-4]\.|5\.[0-4](?!\d))/.test(member.service.version ?? '');
  return hasQuorumTls(member.observed ?? member) && !isTooOld;
}

/** The fields of the trust store. Without one, Java uses its own authorities. A type that Java lacks gives `unknown`. */
export function trustFields(member: CheckedMember, use: CertificateReading['use']): readonly string[] {
  const store = `${storePrefixes[use]}trustStore`;
  if (!member.settings.has(`${store}.location`)) return ['', '', '', ''];
  return storeFields(member, store) ?? ['', 'other', '', ''];
}

/** A handshake with the stores in the files of `member`. `own` never leaves its host. */
export function handshakeRequest(
  member: CheckedMember,
  use: CertificateReading['use'],
  to: { readonly host: string; readonly port: number; readonly whose: 'own' | 'peer' },
): readonly string[] {
  const keys = storeFields(member, `${storePrefixes[use]}keyStore`) ?? ['', 'other', '', ''];
  return ['shake', ...keys, ...trustFields(member, use), to.host, String(to.port), to.whose];
}

/** The handshake of a server with itself, or why there can be none. */
export function ownHandshake(
  member: TlsMember,
  use: CertificateReading['use'],
): readonly string[] | UnreadCertificate | TlsOff {
  const { settings, ports, address } = member;
  const port =
    use === 'quorum'
      ? ports.electionPort
      : Number(settings.get('secureClientPort') ?? settings.get('clientPort') ?? ports.clientPort);
  const [bound] = listensAt(member, port);
  if (bound === undefined)
    return {
      kind: use === 'client' ? 'off' : 'unread',
      reason: `it does not listen on port ${port}`,
    };
  if (use === 'quorum' && !acceptsQuorumTls(member))
    return { kind: 'off', reason: 'it runs without TLS between the servers' };
  const host = ['0.0.0.0', '::'].includes(bound) ? address : bound;
  return handshakeRequest(member, use, { host, port, whose: 'own' });
}

export function keyStorePath(member: CheckedMember, use: CertificateReading['use']): string {
  return pathIn(member, `${storePrefixes[use]}keyStore.location`);
}
