// Whether the run can write its own znodes under the access lists of the restored data (`ZooKeeperServer.checkACL`). Pure.

import { createHash, getHashes } from 'node:crypto';
import type { OwnLogin } from '../../host/access/client-access.js';
import { type AclEntry, parentPath } from '../../storage/formats/transaction-format.js';
import type { Tree } from '../../storage/tree/read-tree.js';
import type { LoadSettings } from '../../member/next-start/start-settings.js';

/** `unsure`: it depends on our address, on the name in our certificate, or on options that are not known. */
export type LoginVerdict =
  | { readonly kind: 'allowed' }
  | { readonly kind: 'refused' | 'unsure'; readonly path: string; readonly right: Right };

type Answer = LoginVerdict['kind'];

/** `ZooDefs.Perms`. */
const rights = { read: 1, write: 2, create: 4, delete: 8 } as const;
type Right = keyof typeof rights;

/** What a run does with its own znodes, if the data have them. A new one has an open access list. */
function ownUses(node: string): readonly (readonly [string, Right])[] {
  return [
    [node, 'create'],
    [node, 'delete'],
    [`${node}/lock`, 'read'],
    [`${node}/lock`, 'write'],
    [`${node}/writes`, 'create'],
  ];
}

/** The nearest first, and the root last. */
function ancestorsOf(path: string): readonly string[] {
  return path === '' ? [] : [parentPath(path), ...ancestorsOf(parentPath(path))];
}

/** The znodes whose access lists {@link loginVerdict} needs. */
export function loginPaths(node: string): readonly string[] {
  return [...new Set(ownUses(node).map(([path]) => path)), ...ancestorsOf(node)];
}

/** `node`: our own znode. */
export function loginVerdict(
  { acls }: Pick<Tree, 'acls'>,
  node: string,
  login: OwnLogin,
  server: Pick<LoadSettings, 'settings' | 'options'>,
): LoginVerdict {
  const parent = ancestorsOf(node).find((path) => acls.has(path)) ?? '';
  const uses = acls.has(node) ? ownUses(node) : [[parent, 'create'] as const];
  const verdicts = uses.map(([path, right]) => {
    const acl = acls.get(path) ?? [];
    const entries = acl.filter(({ permissions }) => (permissions & rights[right]) !== 0);
    const answers = [asSuperuser(login, server), ...entries.map((entry) => matches(entry, login, server))];
    return { kind: acl.length === 0 ? 'allowed' : best(answers), path: path || '/', right };
  });
  const worst =
    verdicts.find(({ kind }) => kind === 'refused') ?? verdicts.find(({ kind }) => kind === 'unsure');
  return worst ?? { kind: 'allowed' };
}

function best(answers: readonly Answer[]): Answer {
  return answers.includes('allowed') ? 'allowed' : answers.includes('unsure') ? 'unsure' : 'refused';
}

/** The scheme of a setting that names a superuser. */
const schemeOf = (key: string): string | undefined =>
  key.startsWith('superUser')
    ? 'sasl'
    : {
        'DigestAuthenticationProvider.superDigest': 'digest',
        'X509AuthenticationProvider.superUser': 'x509',
      }[key];

function asSuperuser(login: OwnLogin, server: Pick<LoadSettings, 'settings' | 'options'>): Answer {
  if (server.settings.get('skipACL') === 'yes') return 'allowed';
  const answers = [...server.settings].flatMap(([key, id]) => {
    const scheme = schemeOf(key);
    return scheme === undefined ? [] : [matches({ scheme, id }, login, server)];
  });
  // `SaslServerCallbackHandler`: the password of this user can be in a Java option.
  const asSasl = login.sasl === 'super' ? 'allowed' : 'refused';
  return best([...answers, asSasl, server.options.kind === 'known' ? 'refused' : 'unsure']);
}

function matches(
  { scheme, id }: Pick<AclEntry, 'scheme' | 'id'>,
  { digest, sasl, hasCertificate }: OwnLogin,
  { settings }: Pick<LoadSettings, 'settings'>,
): Answer {
  switch (scheme) {
    case 'world':
      return id === 'anyone' ? 'allowed' : 'refused';
    case 'digest':
      return digest === null
        ? 'refused'
        : hasDigest(id, digest, settings.get('DigestAuthenticationProvider.digestAlg'));
    case 'sasl':
      if (sasl === null) return 'refused';
      // The rules of a server shorten a Kerberos principal.
      return id === sasl ? 'allowed' : /[/@]/.test(`${sasl}${id}`) ? 'unsure' : 'refused';
    case 'ip':
      return 'unsure';
    case 'x509':
      return hasCertificate ? 'unsure' : 'refused';
    default:
      return 'unsure';
  }
}

/** `DigestAuthenticationProvider.generateDigest`. Java names an algorithm `SHA-256` or `SHA3-256`. */
function hasDigest(id: string, credentials: string, algorithm = 'SHA1'): Answer {
  const name = algorithm.toLowerCase().replace(/^sha-/, 'sha');
  if (!getHashes().includes(name)) return 'unsure';
  const own = `${credentials.split(':')[0]}:${createHash(name).update(credentials).digest('base64')}`;
  return id === own ? 'allowed' : 'refused';
}
