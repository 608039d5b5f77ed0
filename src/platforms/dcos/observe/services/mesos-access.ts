// Access to Mesos. Under strict security it requires TLS and a token.
//
// Admin Router issues the token (`POST /acs/api/v1/auth/login`); each request sends it as `Authorization:
// token=…` (the manual, security/ent/iam-api). Servers must have a certificate of the cluster's own
// authority. Its certificate is read over SSH, which has checked the key of the host.

import * as z from 'zod';
import type { Address } from '../../../../model/ensemble.js';
import { type RequestJson, requestJson, requestsOver } from '../../../../clients/http.js';
import { quote } from '../../../../remote/quote.js';
import type { HostClient } from '../../../../servers/host/run-script.js';
import { readPasswordFile } from '../../../../cluster-file/secret-file.js';
import type { DcosHosts } from '../../cluster-file.js';
import { connectorOver } from '../../../../servers/host/connections/cluster-connector.js';

/** The token is secret. */
interface Token {
  readonly kind: 'given';
  readonly authority: string;
  readonly token: string;
}

/** `refused`: user or password is wrong. */
export interface NoToken {
  readonly kind: 'refused' | 'failed';
  readonly reason: string;
}

/** Access to all Mesos masters and agents of a cluster. */
export interface MesosAccess {
  /**
   * Sends requests. `through`: masters that can issue a token and forward a connection, in the order of the
   * attempts.
   */
  clientThrough(through: readonly Address[]): RequestJson;
  /** Why there is no token. Null: there is one, or none is necessary. */
  loginFailure(through: readonly Address[], signal: AbortSignal): Promise<NoToken | null>;
}

const bundlePath = '/run/dcos/pki/CA/ca-bundle.crt';
const loginMs = 5000;
/** Pause after a refused password: accounts can be locked. */
const refusedMs = 60_000;
/** Pause after other failures: a service could have started since. */
const failedMs = 3000;
const loginSchema = z.object({ token: z.string().min(1) });

/** Logs in at the first request. */
export function mesosAccess(hosts: DcosHosts, loginPort = 443): MesosAccess {
  // Agents are reached from a master: there can be too many of them for an SSH connection to each.
  const askThrough = (masters: readonly Address[]): RequestJson =>
    requestsOver(connectorOver(hosts.transport).through(masters));
  if (hosts.cluster.dcos.security !== 'strict')
    return { clientThrough: askThrough, loginFailure: () => Promise.resolve(null) };
  let current: Promise<Token | NoToken> | null = null;
  let endedAt = 0;
  /** Simultaneous requests share one login. */
  const tokenFrom = async (through: readonly Address[], signal: AbortSignal): Promise<Token | NoToken> => {
    for (let before = current; before !== null; before = current) {
      const known = await before;
      const pauseMs = known.kind === 'refused' ? refusedMs : failedMs;
      if (known.kind === 'given' || performance.now() - endedAt < pauseMs) return known;
      if (current === before) break;
    }
    current = login({ ...hosts, signal }, loginPort, through).finally(() => {
      endedAt = performance.now();
    });
    return current;
  };
  /** Drops a token that Mesos refused, unless another request has replaced it. */
  const forget = async (old: Token): Promise<void> => {
    const before = current;
    if (before !== null && (await before) === old && current === before) current = null;
  };
  return {
    clientThrough: (through) => async (url, schema, options) => {
      for (let isRetry = false; ; isRetry = true) {
        const given = await tokenFrom(through, options.signal);
        if (given.kind !== 'given') return { kind: 'forbidden', reason: given.reason };
        const { authority, token } = given;
        const question = { ...options, authority, authorization: `token=${token}` };
        const answer = await askThrough(through)(url.replace(/^http:/, 'https:'), schema, question);
        if (isRetry || answer.kind !== 'forbidden' || answer.status !== 401) return answer;
        await forget(given);
      }
    },
    loginFailure: async (through, signal) => {
      const given = await tokenFrom(through, signal);
      return given.kind === 'given' ? null : given;
    },
  };
}

async function login(
  { cluster, transport, signal }: DcosHosts & HostClient,
  port: number,
  through: readonly Address[],
): Promise<Token | NoToken> {
  const { superuser } = cluster;
  if (superuser === undefined) return refused('strict security requires `superuser` in the cluster file');
  const { uid, passwordFile } = superuser;
  const password = await readPasswordFile(passwordFile).catch((error: unknown) =>
    error instanceof Error ? error : new Error(String(error)),
  );
  if (typeof password !== 'string') return refused(`superuser: ${password.message}`);
  const body = JSON.stringify({ uid, password });
  const reasons: string[] = [];
  for (const master of through) {
    const bundle = await transport.run(master, `cat ${quote(bundlePath)}`, { timeoutMs: loginMs, signal });
    if (bundle.kind === 'unknown' || bundle.status !== 0) {
      const reason = bundle.kind === 'unknown' ? bundle.reason : bundle.stderr.trim();
      reasons.push(`can't read ${bundlePath} on ${master}: ${reason}`);
      continue;
    }
    const authority = bundle.stdout;
    const question = { connector: connectorOver(transport), authority, body, timeoutMs: loginMs, signal };
    const answer = await requestJson(
      `https://${master}:${port}/acs/api/v1/auth/login`,
      loginSchema,
      question,
    );
    if (answer.kind === 'answered') return { kind: 'given', authority, token: answer.value.token };
    if (answer.kind === 'forbidden')
      return refused(`${master} refuses the login of ${uid}: ${answer.reason}`);
    reasons.push(`can't log in at ${master}: ${answer.reason}`);
  }
  return { kind: 'failed', reason: reasons.join('; ') || 'no master can issue a token' };
}

function refused(reason: string): NoToken {
  return { kind: 'refused', reason };
}
