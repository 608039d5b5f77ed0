// Finds the servers of the hosts in `/proc` of this machine, so a fault of a host can't hide one.

import { readdirSync, readFileSync, readlinkSync, statSync } from 'node:fs';
import { join } from 'node:path';
import type { ServerProcess } from './rules.js';

/** Returns a function that lists the servers. `networks`: the folder with the network namespace of each address. */
export function processFinder(
  networks: string,
  addresses: readonly string[],
): () => readonly ServerProcess[] {
  const hosts = new Map(addresses.map((one) => [`net:[${statSync(join(networks, one)).ino}]`, one]));
  let known: readonly ServerProcess[] = [];
  const read = (pid: number): ServerProcess | null => {
    const address = hosts.get(readlinkSync(`/proc/${pid}/ns/net`));
    if (address === undefined) return null;
    // A process that has ended has no arguments.
    const [program = '', ...args] = readFileSync(`/proc/${pid}/cmdline`, 'utf8').split('\0');
    const main = args.findIndex((arg) => arg.endsWith('.QuorumPeerMain'));
    if (!program.endsWith('java') || main < 0) return null;
    return known.find((one) => one.pid === pid) ?? { pid, address, id: idOf(pid, args[main + 1] ?? '') };
  };
  return () => {
    const found = readdirSync('/proc').flatMap((name) =>
      /^\d+$/.test(name) ? (unlessGone(() => read(Number(name))) ?? []) : [],
    );
    // A server can end, and its successor start, during one search.
    known = found.filter(({ pid }) => unlessGone(() => read(pid)) !== null);
    return known;
  };
}

function idOf(pid: number, configuration: string): number | null {
  const onHost = (path: string): string => readFileSync(`/proc/${pid}/root/${path}`, 'utf8');
  const folder = /^dataDir=(.*)$/m.exec(onHost(configuration))?.[1] ?? '';
  const id = onHost(`${folder}/myid`).trim();
  return /^\d+$/.test(id) ? Number(id) : null;
}

function unlessGone<Found>(read: () => Found): Found | null {
  try {
    return read();
  } catch {
    return null;
  }
}
