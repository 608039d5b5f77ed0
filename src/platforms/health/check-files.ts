// Checks key stores, snapshots and transaction logs with java/CheckFiles.java. Their content stays on the host.

import {
  type CheckRequest,
  memberFinding,
  type MemberFinding,
  unchecked,
} from '../../engine/contract/member-checks.js';
import { bytesWords, countWords } from '../../model/wording.js';
import type { HostReach } from '../hosts/run-script.js';
import { askJava, type FileResult, pathIn, storeFields } from './java/ask-java.js';
import { type CheckedMember, isSettingOn, rebuildRemedy, restartRemedy } from './read-server.js';

/** A request to the program, and what its answer means. */
interface FileRequest {
  readonly fields: readonly string[];
  readonly judge: (result: FileResult) => readonly MemberFinding[];
}

/** A slow disk reads 10 MB a second, and the logs can be as large as several snapshots. */
const limitMs = { quick: 10_000, deep: 1_800_000 };
/** The operator is told when a member has more data than this. */
const longReadBytes = 50e6;

/** Checks the files of a server, and of a stopped one only its data. It starts Java only if there is something to check. */
export async function fileContentFindings(
  hosts: HostReach,
  member: CheckedMember,
  { depth, say }: Pick<CheckRequest, 'depth' | 'say'>,
): Promise<readonly MemberFinding[]> {
  const { address, host } = member;
  const isDeep = depth === 'deep' || depth === 'every-disk';
  const isStopped = host.account === undefined;
  const requests = [...(isStopped ? [] : keyRequests(member)), ...(isDeep ? [dataRequest(member)] : [])];
  const canRead = isStopped ? host.logs + host.snapshots > 0 : host.access !== undefined;
  if (requests.length === 0 || !canRead) return [];
  const isLong = isDeep && host.snapshotBytes > longReadBytes;
  if (isLong)
    say?.(`${address}: checking a snapshot of ${bytesWords(host.snapshotBytes)} and the logs after it`);
  const asked = requests.map(({ fields }) => fields);
  const answer = await askJava(hosts, member, asked, isDeep ? limitMs.deep : limitMs.quick);
  if (isLong) say?.(`${address}: the check of its files has ended`);
  if (answer.kind === 'known')
    return answer.results.flatMap((result, index) => requests[index]?.judge(result) ?? []);
  const seen = `${isStopped ? 'Java' : "the server's Java"} could not check its files: ${answer.reason}`;
  const remedy = isStopped
    ? 'read the log of its last start. The check of a stopped server needs Java on the host, and no container'
    : `let ${host.account} run Java and create a temporary folder`;
  return [unchecked(isDeep ? 'damaged-data' : 'key-store', address, seen, remedy)];
}

function dataRequest({ address, host, paths, settings }: CheckedMember): FileRequest {
  // `BinaryInputArchive.checkLength`: from 3.5.7, a server reads records of twice `jute.maxbuffer`.
  const bufferBytes = Number(settings.get('jute.maxbuffer')) || 0xf_ff_ff;
  const extraBytes = Number(settings.get('jute.maxbuffer.extrasize')) || bufferBytes;
  // The options of a stopped server are not known. The check has the memory for records of 64 MB.
  const ownLimit = host.account === undefined ? 64 * 1024 ** 2 : bufferBytes + Math.max(1024, extraBytes);
  const longest = Math.min(2 ** 31 - 1, ownLimit);
  return {
    fields: ['data', `${paths.data}/version-2`, `${paths.log}/version-2`, String(longest)],
    judge: ({ kind, text }) => {
      // A running server can still be writing its first snapshot.
      if (kind === 'good' && (text === '' || host.account !== undefined)) return [];
      return kind === 'unknown'
        ? [unchecked('damaged-data', address, text, 'check these files by hand')]
        : [memberFinding('damaged-data', address, text, rebuildRemedy(address))];
    },
  };
}

/** The prefixes of the stores that a server with these settings loads. */
export function storesInUse(settings: ReadonlyMap<string, string>): readonly string[] {
  const isAnyOn = (...keys: readonly string[]): boolean => keys.some((key) => isSettingOn({ settings }, key));
  const forClients = settings.has('secureClientPort') || isAnyOn('client.portUnification');
  const forServers = isAnyOn('sslQuorum', 'portUnification', 'admin.forceHttps', 'admin.portUnification');
  return [...(forClients ? ['ssl.'] : []), ...(forServers ? ['ssl.quorum.'] : [])];
}

function keyRequests(member: CheckedMember): readonly FileRequest[] {
  const { settings } = member;
  const stores = storesInUse(settings).flatMap((prefix) => [`${prefix}keyStore`, `${prefix}trustStore`]);
  const login = 'java.security.auth.login.config';
  return [
    ...stores.flatMap((store) => {
      const path = pathIn(member, `${store}.location`);
      return path === '' ? [] : [storeRequest(member, store, path)];
    }),
    ...[pathIn(member, login)]
      .filter((path) => path !== '')
      .map((path) => ({
        fields: ['read', path],
        judge: (result: FileResult) => unusable(member, login, path, result),
      })),
  ];
}

/** The operator needs some weeks to get and install a new certificate. */
const warningDays = 30;

function storeRequest(member: CheckedMember, store: string, path: string): FileRequest {
  const { address } = member;
  const opened = storeFields(member, store);
  const remedy = restartRemedy(address, `renew the certificate in ${path}, then restart the server`);
  return {
    fields: opened === null ? ['read', path] : ['store', ...opened],
    judge: (result) => {
      // A trust store can have old authorities that nothing uses.
      if (result.kind !== 'good' || result.text === '' || store.endsWith('trustStore'))
        return unusable(member, `${store}.location`, path, result);
      const days = Number(result.text) / 86_400;
      if (days < 0)
        return [memberFinding('key-store', address, `the certificate in ${path} has expired`, remedy)];
      const seen = `the certificate in ${path} ends in ${countWords(Math.floor(days), 'day')}`;
      return days < warningDays ? [memberFinding('certificate-ends', address, seen, remedy)] : [];
    },
  };
}

function unusable(
  { address, host }: CheckedMember,
  key: string,
  path: string,
  { kind, text }: FileResult,
): readonly MemberFinding[] {
  if (kind === 'good') return [];
  const seen = `its account ${host.account} can't load ${path} (${key}): ${text}`;
  return [
    memberFinding('key-store', address, seen, `restore ${path}, or correct its owner, mode or password`),
  ];
}
