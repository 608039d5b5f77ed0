// The client's side of the SASL mechanism DIGEST-MD5 (RFC 2831), as ZooKeeper's servers speak it.

import { createHash, randomBytes, timingSafeEqual } from 'node:crypto';
import { WireFormatError } from './jute.js';
import type { StartLogin } from './login.js';

/** A user of the servers' JAAS file. Secret. */
export interface SaslUser {
  readonly name: string;
  readonly password: string;
}

/** The same for each server (`SaslServerPrincipal` and `ZooKeeperSaslServer` in Apache ZooKeeper). */
const service = 'zookeeper/zk-sasl-md5';
/** RFC 2831, section 2.1.1. The search for directives takes quadratic time. */
const longestChallenge = 2048;

export function digestLogin(user: SaslUser): StartLogin {
  return () => {
    let answer: DigestAnswer | null = null;
    return Promise.resolve({
      first: Buffer.alloc(0),
      reply: (message) => {
        const text = message.toString('utf8');
        if (answer === null) {
          answer = answerChallenge(text, user);
          return Promise.resolve(Buffer.from(answer.text));
        }
        if (answer.isProof(text)) return Promise.resolve(null);
        return Promise.reject(new Error('the server does not prove that it knows the password'));
      },
    });
  };
}

/** The answer to a challenge, and what a server that knows the password replies to it. */
export interface DigestAnswer {
  readonly text: string;
  readonly isProof: (reply: string) => boolean;
}

/** Answers the first challenge. Throws {@link WireFormatError} when it is another mechanism's. */
export function answerChallenge(
  challenge: string,
  { name, password }: SaslUser,
  clientNonce: string = randomBytes(16).toString('hex'),
): DigestAnswer {
  const fields = directivesIn(challenge);
  const [nonce, realm = ''] = [fields.get('nonce'), fields.get('realm')];
  if (nonce === undefined || fields.get('algorithm') !== 'md5-sess')
    throw new WireFormatError('the server does not use DIGEST-MD5');
  const user = Buffer.concat([
    md5(encoded(`${name}:${realm}:${password}`)),
    encoded(`:${nonce}:${clientNonce}`),
  ]);
  const secret = md5(user).toString('hex');
  const proof = (subject: string): string =>
    md5(
      Buffer.from(
        `${secret}:${nonce}:00000001:${clientNonce}:auth:${md5(Buffer.from(subject)).toString('hex')}`,
      ),
    ).toString('hex');
  const text = [
    'charset=utf-8',
    `username=${quoted(name)}`,
    `realm=${quoted(realm)}`,
    `nonce=${quoted(nonce)}`,
    'nc=00000001',
    `cnonce=${quoted(clientNonce)}`,
    `digest-uri="${service}"`,
    `response=${proof(`AUTHENTICATE:${service}`)}`,
    'qop=auth',
  ].join(',');
  const expected = Buffer.from(proof(`:${service}`));
  return {
    text,
    isProof: (reply) => {
      const found = Buffer.from(directivesIn(reply).get('rspauth') ?? '');
      return found.length === expected.length && timingSafeEqual(found, expected);
    },
  };
}

/** `realm="zk-sasl-md5",algorithm=md5-sess`. */
function directivesIn(text: string): ReadonlyMap<string, string> {
  return new Map(
    [...text.slice(0, longestChallenge).matchAll(/([\w-]+)=(?:"((?:[^"\\]|\\.)*)"|([^\s",]*))/g)].map(
      ([, key = '', inQuotes, plain = '']) => [key, inQuotes?.replace(/\\(.)/g, '$1') ?? plain] as const,
    ),
  );
}

function quoted(text: string): string {
  return `"${text.replace(/["\\]/g, '\\$&')}"`;
}

/** RFC 2831, 2.1.2.1: text is hashed in Latin-1 if that has all its characters. */
function encoded(text: string): Buffer {
  return Buffer.from(text, /^[\0-\xff]*$/.test(text) ? 'latin1' : 'utf8');
}

function md5(bytes: Uint8Array): Buffer {
  return createHash('md5').update(bytes).digest();
}
