// Checks key stores and login files with java/CheckFiles.java. Their content stays on the host.

import { memberFinding, type MemberFinding, unchecked } from '../../engine/contract/member-checks.js';
import {
  notApplicable,
  notAvailable,
  type CheckVerdict,
  verdictFrom,
} from '../../engine/contract/verdict.js';
import { countWords } from '../../model/wording.js';
import type { HostReach } from '../host/run-script.js';
import { askJava, type FileResult, pathIn, storeFields } from '../java/ask-java.js';
import { type CheckedMember, isSettingOn, restartRemedy, hasProcess, foundOn } from '../read/read-server.js';

/** A request to the program, and what its answer means. */
interface FileRequest {
  readonly fields: readonly string[];
  readonly judge: (result: FileResult) => readonly MemberFinding[];
}

const limitMs = 10_000;

/** Checks the files of a running server. It starts Java only if there is something to check. */
export async function keyFileVerdict(hosts: HostReach, member: CheckedMember): Promise<CheckVerdict> {
  const { address, host } = member;
  const requests = keyRequests(member);
  if (!hasProcess(member)) return notApplicable;
  if (requests.length === 0) return verdictFrom([]);
  if (host.access === undefined) return notAvailable;
  const asked = requests.map(({ fields }) => fields);
  const answer = await askJava(hosts, member, asked, limitMs);
  if (answer.kind === 'known')
    return verdictFrom(answer.results.flatMap((result, index) => requests[index]?.judge(result) ?? []));
  const seen = `the server's Java could not check its files: ${answer.reason}`;
  return verdictFrom([
    unchecked('key-store', address, seen, `let ${host.account} run Java and create a temporary folder`),
  ]);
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
  member: CheckedMember,
  key: string,
  path: string,
  { kind, text }: FileResult,
): readonly MemberFinding[] {
  if (kind === 'good') return [];
  const seen = `its account ${member.host.account} can't load ${path} (${key}): ${text}`;
  return [foundOn(member, 'key-store', seen, { kind: 'restore-store', path })];
}
