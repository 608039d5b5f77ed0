// Logs in to servers with Kerberos: SASL with GSSAPI (RFC 4752).

import { type ChildProcess, fork } from 'node:child_process';
import { lookup, lookupService } from 'node:dns/promises';
import process from 'node:process';
import { fileURLToPath } from 'node:url';
import type { StartLogin } from '../../../clients/zookeeper/login.js';
import { quote } from '../../../remote/quote.js';
import { readSecretFile } from '../../../cluster-file/secret-file.js';
import type { KerberosKeys } from './security-keys.js';
import { withoutSecrets } from '../../../remote/run-program.js';

/** One message of a server to our process, in base64. The first one, which is empty, starts a login. */
export interface KerberosQuestion {
  /** Identifies the login. */
  readonly id: number;
  readonly message: string;
  /** `zookeeper@HOST`. */
  readonly service: string;
  readonly principal: string;
}

/** The client's message, or why there is none. Without `remedy`, the cause is in the credentials or the key server. */
export type KerberosAnswer = { readonly id: number } & (
  { readonly message: string } | { readonly reason: string; readonly remedy?: string }
);

/** The library tries a key server that does not answer for half a minute. */
const limitMs = 10_000;
let logins = 0;

/** Logs in with the keytab or the ticket cache that the cluster file names. Rejects with the command that shows the fault. */
export function kerberosLogin(keys: KerberosKeys): StartLogin {
  const { principal, keytabFile, ticketCache } = keys;
  const environment =
    keytabFile === undefined
      ? { KRB5CCNAME: ticketCache ?? process.env['KRB5CCNAME'] }
      : { KRB5CCNAME: 'MEMORY:', KRB5_CLIENT_KTNAME: keytabFile };
  return async (address) => {
    if (keytabFile !== undefined) await readSecretFile(keytabFile);
    const kerberos = processWith(environment);
    const host = await hostNameOf(address);
    const login = { id: (logins += 1), service: `${keys.service}@${host}`, principal };
    const next = async (message: Uint8Array): Promise<Uint8Array> => {
      const answer = await kerberos.request({ ...login, message: Buffer.from(message).toString('base64') });
      if ('message' in answer) return Buffer.from(answer.message, 'base64');
      throw new Error(`${answer.reason}. ${answer.remedy ?? `Try it: ${loginCommand(keys, host)}`}`);
    };
    const first = await next(Buffer.alloc(0));
    return { first, reply: (message) => (message.length === 0 ? Promise.resolve(null) : next(message)) };
  };
}

/** Gets the same tickets as a login. Its message names the cause. */
function loginCommand({ principal, keytabFile, ticketCache, service }: KerberosKeys, host: string): string {
  const cache = ticketCache === undefined ? '' : `-c ${quote(ticketCache)} `;
  const keytab = keytabFile === undefined ? '' : `-k -t ${quote(keytabFile)} `;
  return `kinit ${cache}${keytab}${quote(principal)} && kvno ${cache}${quote(`${service}/${host}`)}`;
}

/** The name in the principal of the server at this address, as `SaslServerPrincipal` in Apache ZooKeeper finds it. */
async function hostNameOf(address: string): Promise<string> {
  try {
    return (await lookupService((await lookup(address)).address, 0)).hostname;
  } catch {
    return address;
  }
}

const processes = new Map<string, KerberosProcess>();

/** One process for all logins with this environment. It keeps their tickets. */
function processWith(environment: NodeJS.ProcessEnv): KerberosProcess {
  const key = JSON.stringify(environment);
  const kerberos = processes.get(key) ?? new KerberosProcess(environment);
  processes.set(key, kerberos);
  return kerberos;
}

/** Starts with the first question, and again if it has ended. */
class KerberosProcess {
  readonly #environment: NodeJS.ProcessEnv;
  readonly #waiting = new Map<number, (answer: KerberosAnswer) => void>();
  #running: ChildProcess | null = null;

  constructor(environment: NodeJS.ProcessEnv) {
    this.#environment = environment;
  }

  request(question: KerberosQuestion): Promise<KerberosAnswer> {
    const { id } = question;
    return new Promise((resolve) => {
      const limit = setTimeout(() => {
        this.#settle({ id, reason: `no answer from Kerberos within ${limitMs / 1000} s` });
      }, limitMs);
      this.#waiting.set(id, (answer) => {
        clearTimeout(limit);
        resolve(answer);
      });
      this.#running ??= this.#start();
      this.#running.send(question);
    });
  }

  #start(): ChildProcess {
    const isSource = import.meta.url.endsWith('.ts');
    const program = isSource ? '../../../../dist/kerberos-program.js' : './kerberos-program.js';
    const child = fork(fileURLToPath(new URL(program, import.meta.url)), {
      env: { ...withoutSecrets(process.env), ...this.#environment },
      stdio: 'ignore',
      execArgv: [],
      // Ctrl-C must not end it: a run finishes its step first.
      detached: true,
    });
    child.on('message', (answer: KerberosAnswer) => this.#settle(answer));
    child.on('error', (error) => this.#end(error.message));
    child.on('exit', () => this.#end('the process for Kerberos has ended'));
    // It does not keep ours from ending.
    child.unref();
    child.channel?.unref();
    return child;
  }

  #settle(answer: KerberosAnswer): void {
    this.#waiting.get(answer.id)?.(answer);
    this.#waiting.delete(answer.id);
  }

  #end(reason: string): void {
    this.#running = null;
    for (const id of this.#waiting.keys()) this.#settle({ id, reason });
  }
}
