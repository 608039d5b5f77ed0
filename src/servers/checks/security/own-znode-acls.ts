// Whether the access lists let a run create its znodes. `status` and `plan` write nothing, so they read the lists.

import { aclRemedy } from '../../../clients/zookeeper/access-remedy.js';
import { type ClientReach, ownNode, serverReach } from '../../../clients/zookeeper/access.js';
import { readAcl } from '../../../clients/zookeeper/client.js';
import { withConnection } from '../../../clients/zookeeper/connection.js';
import { hasCode, ZooKeeperError } from '../../../clients/zookeeper/error.js';
import { memberFinding, type MemberFinding } from '../../../engine/contract/member-checks.js';
import { withLimit } from '../../../time/limit.js';
import { type OwnLogin, ownLogin } from '../../host/access/client-access.js';
import type { AclEntry } from '../../storage/formats/transaction-format.js';
import type { CheckedMember } from '../../member/read-server.js';
import { loginPaths, loginVerdict } from './check-login.js';
import type { ClusterClient } from '../../host/cluster-spec.js';

/** The access list of each znode that exists. `hidden`: our login may not read it. */
export type SeenAcls = ReadonlyMap<string, readonly AclEntry[] | 'hidden'>;

/** Asks one member that serves. A refused login or a silent member gives no finding: the reading of the lock reports those. */
export async function ownAccessFindings(
  { cluster, signal: stop }: Pick<ClusterClient, 'cluster' | 'signal'>,
  reach: ClientReach,
  members: readonly CheckedMember[],
): Promise<readonly MemberFinding[]> {
  const member = members.find(({ service }) => service.mode !== null);
  if (member === undefined) return [];
  try {
    const acls = await withLimit({ limitMs: 3000, stop }, ({ signal }) =>
      withConnection({ ...serverReach(reach, member.address), signal }, async (connection) => {
        const found = loginPaths(ownNode(reach)).map((path) =>
          readAcl(connection, path || '/').then(
            ({ value }) => [[path, value] as const],
            (error: unknown) => {
              if (!hasCode(error, 'NOAUTH', 'NONODE')) throw error;
              return hasCode(error, 'NOAUTH') ? [[path, 'hidden'] as const] : [];
            },
          ),
        );
        return new Map<string, readonly AclEntry[] | 'hidden'>((await Promise.all(found)).flat());
      }),
    );
    return aclFindings(acls, reach, await ownLogin(cluster), member);
  } catch (error) {
    if (error instanceof ZooKeeperError) return [];
    throw error;
  }
}

/** A hidden list gives our login neither `r` nor `a`, and so hardly any other right. Pure. */
export function aclFindings(
  seen: SeenAcls,
  reach: Pick<ClientReach, 'node' | 'loginKeys'>,
  login: OwnLogin,
  { settings }: Pick<CheckedMember, 'settings'>,
): readonly MemberFinding[] {
  const nobody = { permissions: 0, scheme: 'world', id: 'anyone' };
  // Without the right `a`, a server shows `NAME:x` for a digest.
  const masked = `${login.digest?.split(':')[0]}:x`;
  const unmasked = (entry: AclEntry): AclEntry =>
    entry.scheme === 'digest' && entry.id === masked ? { ...nobody, permissions: entry.permissions } : entry;
  const acls = new Map(
    [...seen].map(([path, acl]) => [path, acl === 'hidden' ? [nobody] : acl.map(unmasked)]),
  );
  const verdict = loginVerdict({ acls }, ownNode(reach), login, {
    settings,
    options: { kind: 'known', all: [] },
  });
  if (verdict.kind !== 'refused') return [];
  const { path, right } = verdict;
  const acl = seen.get(path === '/' ? '' : path) ?? 'hidden';
  const takesSasl =
    acl === 'hidden'
      ? settings.has('java.security.auth.login.config') ||
        [...settings.values()].some((value) => value.endsWith('.SASLAuthenticationProvider'))
      : acl.some(({ scheme }) => scheme === 'sasl');
  const evidence =
    acl === 'hidden' ? 'is hidden from Succession' : `does not give Succession the right to ${right}`;
  const text = `a run may lack access to ${ownNode(reach)}, where it keeps its lock: the ACL of ${path} ${evidence}`;
  return [memberFinding('no-access', null, text, aclRemedy(reach, takesSasl))];
}
