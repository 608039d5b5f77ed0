// Whether the services of a master can start (`packages/bootstrap/extra/dcos_internal_utils/exhibitor.py`).

import { mkdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { quorumOf } from '../../../../src/model/ensemble.js';
import type { BootstrapGate } from '../../../../src/platforms/dcos/versions.js';
import { sendFourLetterWord } from '../../../../src/clients/zookeeper/four-letter.js';
import { clientTls, readArtifacts } from '../exhibitor/artifacts.js';
import { ask } from '../web/ask.js';
import { isRecord, type JsonRecord, parseJson } from '../web/json.js';

export interface GateAnswer {
  readonly opens: 'yes' | 'no';
  readonly says: string;
}

export interface GatePlaces {
  readonly statusUrl: string;
  readonly pidFile: string;
  /** Contains the time of the pid file, in nanoseconds, at which ZooKeeper had a quorum. */
  readonly stash: string;
  readonly processes: string;
  readonly zookeeperPort: number;
  /** The client certificate for Exhibitor over TLS. Null without TLS. */
  readonly tls?: () => { readonly ca: string; readonly cert: string; readonly key: string } | null;
}

export const dcosGatePlaces: GatePlaces = {
  statusUrl: 'http://127.0.0.1:8181/exhibitor/v1/cluster/status',
  pidFile: '/var/lib/dcos/exhibitor/zk.pid',
  stash: '/var/lib/dcos/bootstrap/exhibitor_pid_stat',
  processes: '/proc',
  zookeeperPort: 2181,
  tls: () => {
    const artifacts = readArtifacts({ path: (absolute) => absolute });
    return artifacts === null ? null : clientTls(artifacts);
  },
};

/**
 * One try; systemd repeats it. If ZooKeeper still runs with the pid for which it had a quorum once, it needs no quorum
 * now: so services can restart in a cluster without a quorum.
 */
export async function exhibitorWait(
  gate: BootstrapGate,
  masterCount: number,
  places: GatePlaces,
): Promise<GateAnswer> {
  if (gate === 'own') return ownServer(masterCount, places.zookeeperPort);
  if (hasShortcut(places)) {
    return opened('Shortcut succeeeded, assuming local zk is in good config state, not waiting for quorum.');
  }
  const status = await askStatus(places);
  if (typeof status === 'string') return closed(status);
  const serving = status.filter((node) => node['description'] === 'serving').length;
  const leaders = status.filter((node) => node['isLeader'] === true).length;
  const quorum = quorumOf(masterCount);
  const isEnough = gate === 'all' ? serving === masterCount : serving >= quorum;
  if (!isEnough || leaders !== 1) {
    return closed(
      gate === 'all'
        ? `Expected ${masterCount} servers and 1 leader, got ${serving} servers and ${leaders} leaders`
        : `Require ${quorum}+ servers and 1 leader, have ${serving} servers and ${leaders} leaders`,
    );
  }
  stashPid(places);
  return opened(`Serving hosts: ${serving}, leaders: ${leaders}`);
}

async function askStatus(places: GatePlaces): Promise<readonly JsonRecord[] | string> {
  const tls = places.tls?.() ?? undefined;
  const url = tls === undefined ? places.statusUrl : places.statusUrl.replace(/^http:/, 'https:');
  const reply = await ask(url, { tls, connectMs: 10_000, readMs: 30_000 });
  if (reply.kind === 'failed') return `Could not connect to exhibitor: ${reply.reason}`;
  if (reply.status !== 200) return `Could not get exhibitor status: ${url}, Status code: ${reply.status}`;
  const document = parseJson(reply.body);
  return Array.isArray(document) ? document.filter(isRecord) : 'Exhibitor answered with no list';
}

/** From 2.1.1 on, the gate only logs the state of Exhibitor. */
async function ownServer(masterCount: number, port: number): Promise<GateAnswer> {
  const answer = await sendFourLetterWord('127.0.0.1', port, 'srvr', { timeoutMs: 5000 });
  if (answer.kind !== 'answered') return closed(`ZooKeeper on 127.0.0.1:${port}: ${answer.kind}`);
  const mode = /^Mode: (\w+)$/m.exec(answer.text)?.[1];
  const accepted = masterCount === 1 ? ['standalone'] : ['leader', 'follower'];
  if (mode !== undefined && accepted.includes(mode)) return opened(`ZooKeeper is ${mode}`);
  return closed(`ZooKeeper's mode is ${mode ?? 'not known'}, not one of ${accepted.join(', ')}`);
}

function hasShortcut(places: GatePlaces): boolean {
  try {
    const stashed = readFileSync(places.stash, 'utf8').trim();
    if (stashed !== modifiedAt(places.pidFile)) return false;
    const pid = readFileSync(places.pidFile, 'utf8').trim();
    const words = readFileSync(`${places.processes}/${pid}/cmdline`, 'utf8').split('\0').slice(0, -1);
    // A Java process whose last argument is a zoo.cfg. The original checks both full paths.
    return words[0]?.endsWith('java') === true && words.at(-1)?.endsWith('zoo.cfg') === true;
  } catch {
    return false;
  }
}

function stashPid(places: GatePlaces): void {
  try {
    const time = modifiedAt(places.pidFile);
    mkdirSync(dirname(places.stash), { recursive: true });
    writeFileSync(places.stash, time);
  } catch {
    // Without a pid file, ZooKeeper needs a quorum.
  }
}

function modifiedAt(path: string): string {
  return String(statSync(path, { bigint: true }).mtimeNs);
}

function opened(word: string): GateAnswer {
  return { opens: 'yes', says: word };
}

function closed(word: string): GateAnswer {
  return { opens: 'no', says: word };
}
