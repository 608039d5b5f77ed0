// ZooKeeper's own parser: RealParser.java runs it on files.

import { execFile } from 'node:child_process';
import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import type { Distribution } from '../../../../src/lab/processes/zookeeper-distribution.js';
import { canonicalIpv6 } from '../../../../src/model/address.js';
import { quorumOf } from '../../../../src/model/ensemble.js';
import { isQuorumOf, type QuorumGroups } from '../../../../src/model/quorum-groups.js';
import type { ServerList } from '../../../../src/servers/member/zoo-cfg/server-list.js';

const program = fileURLToPath(new URL('RealParser.java', import.meta.url));

/** A `zoo.cfg` without the settings that every file needs. `dynamic`: the text of a file with the server list. */
export interface ParserInput {
  readonly text: string;
  readonly dynamic?: string;
}

/** For each input `refused`, or its servers and quorums. */
export async function askParser(
  { java, classPath }: Distribution,
  inputs: readonly ParserInput[],
): Promise<readonly string[]> {
  const folder = await mkdtemp(join(tmpdir(), 'succession-parser-'));
  // Without this file Java would look up each random name.
  const names = join(folder, 'hosts');
  try {
    await writeFile(names, '127.0.0.1 localhost\n');
    for (const [index, { text, dynamic }] of inputs.entries()) {
      const home = join(folder, String(index));
      await mkdir(home);
      // No line has this id: the parser would add `clientPort` to it.
      await writeFile(join(home, 'myid'), '99\n');
      const settings = `dataDir=${home}\ntickTime=2000\ninitLimit=10\nsyncLimit=5\nclientPort=2181\n`;
      const pointer = dynamic === undefined ? '' : `dynamicConfigFile=${join(home, 'list')}\n`;
      await writeFile(join(home, 'zoo.cfg'), settings + pointer + text, 'latin1');
      if (dynamic !== undefined) await writeFile(join(home, 'list'), dynamic, 'latin1');
    }
    // Servers with several addresses need this option. The same key in `zoo.cfg` comes too late.
    const options = [
      '-XX:TieredStopAtLevel=1',
      '-Dzookeeper.multiAddress.enabled=true',
      `-Djdk.net.hosts.file=${names}`,
    ];
    const { stdout } = await promisify(execFile)(java, [...options, '-cp', classPath, program, folder], {
      maxBuffer: Infinity,
    });
    // Some versions log to standard output.
    return stdout.split('\n').flatMap((line) => (line.startsWith('=> ') ? [line.slice(3)] : []));
  } finally {
    await rm(folder, { recursive: true, force: true });
  }
}

/**
 * Where our reading differs from ZooKeeper's; null: nowhere. We refuse lists that ZooKeeper accepts with ids below 0, with two ids in one
 * form, and with a server without any address, such as `server.1=|`.
 */
export function differenceBetween(
  answer: string,
  list: ServerList,
): { readonly zookeeper: string; readonly ours: string } | null {
  const ours = describeList(list);
  const isOurRule =
    list.kind === 'unsupported' &&
    (/from 0|are one id/.test(list.reason) || /(?:participant|observer) {2}/.test(answer));
  return ours === answer || (isOurRule && answer !== '') ? null : { zookeeper: answer, ours };
}

/** The same text as `askParser` for what our parser reads. */
function describeList(list: ServerList): string {
  if (list.kind === 'unsupported') return 'refused';
  const voters = list.servers.flatMap(({ id, role }) => (role === 'participant' ? [id] : []));
  const servers = list.servers.map(({ id, role, addresses, client }) => {
    const hosts = (port: 'quorumPort' | 'electionPort'): string =>
      [...new Set(addresses.map((address) => `${javaHost(address.host)},${address[port]}`))].sort().join('|');
    const clients = client === null ? '-' : `${javaHost(client.host)},${client.port}`;
    return `${id} ${role} ${hosts('quorumPort')} ${hosts('electionPort')} ${clients}; `;
  });
  return servers.join('') + quorums(voters, list.groups);
}

/** A digit for each set of voters: 1 for a quorum. */
function quorums(voters: readonly number[], groups?: QuorumGroups): string {
  if (voters.length === 0) return '';
  return Array.from({ length: 1 << voters.length }, (_, set) => {
    const members = voters.filter((__, index) => ((set >> index) & 1) === 1);
    const isQuorum =
      groups === undefined ? members.length >= quorumOf(voters.length) : isQuorumOf(groups, members);
    return isQuorum ? '1' : '0';
  }).join('');
}

/** Java prints IPv6 addresses without `::`, numbers as IPv4 addresses, and an empty name as `localhost`. */
function javaHost(host: string): string {
  if (host === '') return 'localhost';
  const ipv6 = canonicalIpv6(host);
  if (/^\d+(?:\.\d+){0,3}$/.test(host)) {
    const parts = host.split('.').map(Number);
    const last = parts.pop() ?? 0;
    const isAddress = parts.every((part) => part < 256) && last < 256 ** (4 - parts.length);
    const number = parts.reduce((sum, part, index) => sum + part * 256 ** (3 - index), last);
    return isAddress ? [3, 2, 1, 0].map((place) => Math.floor(number / 256 ** place) % 256).join('.') : host;
  }
  if (ipv6 === undefined) return host;
  const [head = '', tail] = ipv6.split('::');
  const [before, after] = [head, tail ?? ''].map((part) => part.split(':').filter((group) => group !== ''));
  const zeros = Array.from({ length: 8 - (before?.length ?? 0) - (after?.length ?? 0) }, () => '0');
  return [...(before ?? []), ...zeros, ...(after ?? [])].join(':');
}
