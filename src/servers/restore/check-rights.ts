// Asks the servers whether they would accept the writes of a restore. It changes no znode.
//
// Each question is a `multi` whose last part must fail. So the servers judge our logins, and no rule of theirs is copied here.

import { createHash, randomBytes } from 'node:crypto';
import { type NodeAcl, replaceAcl } from '../../clients/zookeeper/client.js';
import type { Connection } from '../../clients/zookeeper/connection.js';
import { hasCode, type ZooKeeperErrorCode } from '../../clients/zookeeper/error.js';
import { logIn } from '../../clients/zookeeper/login.js';
import { type LastingKind, type MultiPart, writeAtOnce } from '../../clients/zookeeper/multi.js';
import { compareVersions } from '../../model/change/upgrade.js';
import { invariant } from '../../model/invariant.js';
import { passingChild } from '../../planner/restore/restore-plan.js';
import { openAcl, parentPath } from '../storage/formats/transaction-format.js';
import { aclKeyOf } from './compare-acls.js';
import type { PresentZnode, ZnodeWork } from './plan-changes.js';
import { askForEach } from './restore-session.js';
import { clientPath } from './wanted-znodes.js';

/**
 * A login of the scheme `digest` that only one run has. An access list from the source can refuse our own logins the
 * children and the version of its znode. Such a znode also gets `id` until the run has written all. `login` is secret.
 */
export interface RunKey {
  readonly login: string;
  readonly id: string;
}

/** Why the servers would refuse a write at `path`. */
export interface RestoreObstacle {
  readonly kind:
    | 'no-create'
    | 'no-delete'
    | 'no-write'
    | 'no-admin'
    | 'ephemeral-parent'
    | 'quota'
    | 'acl'
    | 'ttl'
    | 'container'
    | 'other';
  readonly path: string;
  readonly detail: string;
}

export interface CheckedRights {
  readonly obstacles: readonly RestoreObstacle[];
  readonly key: RunKey | null;
  /** With the key in the access lists that need it. */
  readonly work: readonly ZnodeWork[];
}

const noValue = Buffer.alloc(0);
/** Versions count up from 0, and -1 means any. */
const noVersion = -2;

/** `version`: that of ZooKeeper. `ownPlace`: a znode below which each run creates ours. Rejects with a `ZooKeeperError`. */
export async function checkRights(
  connection: Connection,
  work: readonly ZnodeWork[],
  present: ReadonlyMap<string, PresentZnode>,
  { version, ownPlace }: { readonly version: string; readonly ownPlace: string },
): Promise<CheckedRights> {
  const created = work.filter((one) => one.present === null);
  const parents = [...new Set(created.map(({ path }) => parentPath(path)))];
  const presentParents = parents.filter((path) => present.has(path));
  const ofPresent = await checkPresent(connection, work, presentParents, present);
  const withNewAcl = work.filter(getsAclFirst);
  if (ofPresent.length > 0 || withNewAcl.length === 0) return { obstacles: ofPresent, key: null, work };

  const trial = `${presentParents[0] ?? ownPlace}/${passingChild}`;
  const ofKinds = await askForEach(
    oneForEach(created, ({ life }) => life.kind),
    async ({ path, life }): Promise<readonly RestoreObstacle[]> => {
      if (life.kind === 'persistent') return [];
      const isOld = compareVersions(version, '3.5.3') < 0;
      const refusal = isOld ? null : await refusalOf(connection, [creation(trial, openAcl, life)]);
      return isOld || refusal !== null
        ? [{ kind: life.kind, path, detail: refusal?.code ?? `ZooKeeper ${version}` }]
        : [];
    },
  );
  const keys = new Map([...new Set(withNewAcl.map(({ acl }) => acl))].map((acl) => [acl, aclKeyOf(acl)]));
  const closed = new Set<string | undefined>();
  const ofAcls = await askForEach(
    oneForEach(withNewAcl, ({ acl }) => keys.get(acl)),
    async ({ path, acl }): Promise<readonly RestoreObstacle[]> => {
      const refusal = await refusalOf(connection, allWrites(trial, acl));
      if (refusal?.index === 0) return [{ kind: 'acl', path, detail: refusal.code }];
      if (refusal?.code === 'NOAUTH') closed.add(keys.get(acl));
      return [];
    },
  );
  const obstacles = [...ofKinds, ...ofAcls].flat();
  const withChildren = new Set(parents);
  const needsKey = (one: ZnodeWork): boolean =>
    getsAclFirst(one) &&
    closed.has(keys.get(one.acl)) &&
    (one.sets + one.counts > 0 || withChildren.has(one.path));
  const first = work.find(needsKey);
  if (obstacles.length > 0 || first === undefined) return { obstacles, key: null, work };
  const key = await newKey(connection, trial);
  if (key === null)
    return {
      obstacles: [{ kind: 'no-write', path: first.path, detail: 'its access list in the source' }],
      key,
      work,
    };
  return {
    obstacles,
    key,
    work: work.map((one) => (needsKey(one) ? { ...one, acl: [...one.acl, entryOf(key)] } : one)),
  };
}

/** Whether the access list of the source judges the further writes of this znode. */
const getsAclFirst = ({ present, aclChange }: ZnodeWork): boolean =>
  present === null || aclChange?.when === 'first';

export function isKeyEntry({ scheme, id }: NodeAcl[number], key: RunKey | null): boolean {
  return scheme === 'digest' && id === key?.id;
}

/** One znode stands for all that have its access list. */
async function checkPresent(
  connection: Connection,
  work: readonly ZnodeWork[],
  parents: readonly string[],
  present: ReadonlyMap<string, PresentZnode>,
): Promise<readonly RestoreObstacle[]> {
  const classOf = (path: string): string => {
    const znode = present.get(path);
    return znode?.kind === 'read' && !znode.isEphemeral ? aclKeyOf(znode.acl) : path;
  };
  const check = async (
    kind: RestoreObstacle['kind'],
    paths: readonly string[],
    parts: (path: string) => readonly MultiPart[],
  ): Promise<readonly RestoreObstacle[]> => {
    const found = await askForEach(oneForEach(paths, classOf), async (path) => {
      const refusal = await refusalOf(connection, parts(path));
      if (refusal === null || refusal.code === 'BADVERSION') return [];
      const kinds: Partial<Record<ZooKeeperErrorCode, RestoreObstacle['kind']>> = {
        NOAUTH: kind,
        NOCHILDRENFOREPHEMERALS: 'ephemeral-parent',
        QUOTAEXCEEDED: 'quota',
      };
      return [{ kind: kinds[refusal.code] ?? 'other', path: clientPath(path), detail: refusal.code }];
    });
    return found.flat();
  };
  const pathsOf = (fits: (one: ZnodeWork) => boolean): readonly string[] =>
    work.filter((one) => one.present !== null && fits(one)).map(({ path }) => path);
  const ofParents = await check('no-create', parents, (path) => [
    creation(`${path}/${passingChild}`, openAcl),
  ]);
  const counted = ofParents.length > 0 ? [] : pathsOf(({ counts }) => counts > 0);
  const changesOfAcls = work.filter(({ aclChange }) => aclChange !== undefined);
  const ofAcls = await askForEach(
    oneForEach(changesOfAcls, ({ path, acl }) => classOf(path) + aclKeyOf(acl)),
    (one) => checkAclChange(connection, one),
  );
  return [
    ...ofParents,
    ...ofAcls.flat(),
    ...(await check('no-delete', counted, childWrites)),
    ...(await check(
      'no-write',
      pathsOf(({ sets }) => sets > 0),
      (path) => [{ kind: 'set', path: clientPath(path), value: noValue, version: noVersion }],
    )),
  ];
}

/** A server judges the list and our right before the version. */
async function checkAclChange(
  connection: Connection,
  { path, acl }: ZnodeWork,
): Promise<readonly RestoreObstacle[]> {
  try {
    await replaceAcl(connection, clientPath(path), acl, noVersion);
  } catch (error) {
    if (hasCode(error, 'NOAUTH')) return [{ kind: 'no-admin', path: clientPath(path), detail: 'NOAUTH' }];
    if (hasCode(error, 'INVALIDACL')) return [{ kind: 'acl', path: clientPath(path), detail: 'INVALIDACL' }];
    if (!hasCode(error, 'BADVERSION', 'NONODE')) throw error;
  }
  return [];
}

/** Null: the servers would accept all these parts. */
async function refusalOf(
  connection: Connection,
  parts: readonly MultiPart[],
): Promise<{ readonly index: number; readonly code: ZooKeeperErrorCode } | null> {
  const end = await writeAtOnce(connection, [...parts, { kind: 'check', path: '/', version: noVersion }]);
  invariant(end.kind === 'refused', `the root has no version ${noVersion}`);
  return end.index === parts.length ? null : end;
}

function creation(path: string, acl: NodeAcl, life: LastingKind = { kind: 'persistent' }): MultiPart {
  return { kind: 'create', path, value: noValue, acl, life };
}

function childWrites(path: string): readonly MultiPart[] {
  const child = `${path}/${passingChild}`;
  return [creation(child, openAcl), { kind: 'delete', path: child, version: 0 }];
}

function allWrites(path: string, acl: NodeAcl): readonly MultiPart[] {
  return [creation(path, acl), ...childWrites(path), { kind: 'set', path, value: noValue, version: 0 }];
}

function entryOf({ id }: RunKey): NodeAcl[number] {
  return { permissions: 31, scheme: 'digest', id };
}

/** From 3.7, `DigestAuthenticationProvider.digestAlg` can name another hash than SHA-1. Null: none of these fits. */
async function newKey(connection: Connection, trial: string): Promise<RunKey | null> {
  const user = 'succession-restore';
  const login = `${user}:${randomBytes(24).toString('hex')}`;
  await logIn(connection, null, login);
  for (const hash of ['sha1', 'sha256', 'sha3-256', 'sha512']) {
    const key = { login, id: `${user}:${createHash(hash).update(login).digest('base64')}` };
    if ((await refusalOf(connection, allWrites(trial, [entryOf(key)]))) === null) return key;
  }
  return null;
}

/** The first item with each key. */
function oneForEach<Item>(items: readonly Item[], keyOf: (item: Item) => unknown): readonly Item[] {
  const firsts = new Map<unknown, Item>();
  for (const item of items) if (!firsts.has(keyOf(item))) firsts.set(keyOf(item), item);
  return [...firsts.values()];
}
