// The program of the process that speaks to Kerberos. The library reads the paths of its files from the environment, which `ssh` must not
// get. A key server that does not answer blocks it for half a minute.

import { existsSync } from 'node:fs';
import * as modules from 'node:module';
import process from 'node:process';
import { fileURLToPath } from 'node:url';
import { quote } from '../../../remote/quote.js';
import type { KerberosAnswer, KerberosQuestion } from './kerberos-login.js';

/** What we use of the npm package `kerberos`. All messages are in base64. */
interface KerberosPackage {
  readonly GSS_MECH_OID_KRB5: number;
  readonly initializeClient: (
    service: string,
    options: { readonly principal: string; readonly mechOID: number },
  ) => Promise<KerberosContext>;
}

interface KerberosContext {
  readonly contextComplete: boolean;
  readonly step: (message: string) => Promise<string | null>;
  readonly wrap: (message: string) => Promise<string>;
  readonly unwrap: (message: string) => Promise<string | null>;
}

/** The package or the checkout. This program runs from its dist/, or from a folder in its dist/builds/. */
const folder = fileURLToPath(import.meta.url).replace(/\/dist\/(?:builds\/\w+\/)?[^/]+$/, '/');
/** A checkout needs its tools to build itself. */
const omit = existsSync(`${folder}scripts`) ? '' : ' --omit=dev';
const installCommand = `cd ${quote(folder)} && npm install --no-save --save-peer${omit} kerberos`;
/** The archive for Linux has Node, but no npm. */
const installRemedy = existsSync(`${folder}node/node`)
  ? 'The archive lacks it: see `succession help install kerberos`.'
  : `Install it: ${installCommand}`;

const contexts = new Map<number, KerberosContext>();

/** RFC 4752: the tokens of both sides, then the server's offer of security layers. We choose none. */
async function nextMessage({ id, message, service, principal }: KerberosQuestion): Promise<string> {
  let context = contexts.get(id);
  if (context === undefined) {
    // oxlint-disable-next-line typescript/no-unsafe-type-assertion -- the package is optional, so its types are not installed
    const kerberos = modules.createRequire(import.meta.url)('kerberos') as KerberosPackage;
    context = await kerberos.initializeClient(service, { principal, mechOID: kerberos.GSS_MECH_OID_KRB5 });
    contexts.set(id, context);
  }
  if (!context.contextComplete) return (await context.step(message)) ?? '';
  contexts.delete(id);
  const offer = (await context.unwrap(message)) ?? '';
  // The package reads four bytes without a check.
  if (Buffer.from(offer, 'base64').length !== 4) throw new Error('the server offers no security layer');
  return context.wrap(offer);
}

async function answer(question: KerberosQuestion): Promise<KerberosAnswer> {
  const { id } = question;
  try {
    return { id, message: await nextMessage(question) };
  } catch (error) {
    contexts.delete(id);
    const reason = error instanceof Error ? error.message : String(error);
    if (error instanceof Error && 'code' in error && error.code === 'MODULE_NOT_FOUND')
      return {
        id,
        reason: 'Kerberos needs the npm package `kerberos`',
        remedy: installRemedy,
      };
    // A general reason comes first, then the exact one.
    return { id, reason: reason.replace(/^[^:]*: /, '') };
  }
}

process.on('message', (question: KerberosQuestion) => {
  void answer(question).then((reply) => process.send?.(reply));
});
// A normal exit waits for the threads of the library.
process.on('disconnect', () => process.kill(process.pid, 'SIGKILL'));
